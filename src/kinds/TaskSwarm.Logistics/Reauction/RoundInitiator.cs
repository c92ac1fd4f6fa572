namespace TaskSwarm.Logistics.Reauction;

/// <summary>
/// The dispatcher's side of a negotiation in rounds: keeps the unanswered calls for retransmission. Pure: replies
/// arrive through methods, calls leave through <see cref="Outbox"/>.
/// </summary>
internal abstract class RoundInitiator
{
    /// <summary>Number of repeats of a call before its vehicle is excluded.</summary>
    private const int MaxRepeats = 3;

    private RoundStep _watched;
    private int _repeats;

    /// <summary>Calls to be sent, by vehicle. The owner empties it.</summary>
    public List<(int Vehicle, RoundCall Call)> Outbox { get; } = [];

    /// <summary>Current round and step.</summary>
    public RoundStep Current { get; private set; }

    /// <summary>Whether no round is in progress.</summary>
    public abstract bool IsIdle { get; }

    /// <summary>Unanswered calls, by vehicle.</summary>
    protected SortedDictionary<int, RoundCall> Awaited { get; } = [];

    /// <summary>Numbers the next round after one of another initiator.</summary>
    public void GoOnAfter(RoundStep last) => Current = last;

    /// <summary>Starts to watch the progress of a session.</summary>
    public void WatchProgress() => (_watched, _repeats) = (Current, 0);

    /// <summary>
    /// Detects lost messages or vehicles; called at intervals of the reply time. If the step has not changed since, its
    /// unanswered calls are repeated, and at last it is completed without the silent vehicles.
    /// </summary>
    public void CheckProgress()
    {
        if (Current != _watched)
        {
            WatchProgress();
        }
        else if (_repeats < MaxRepeats)
        {
            _repeats++;
            Outbox.AddRange(Awaited.Select(a => (a.Key, a.Value)));
        }
        else
        {
            _repeats = 0;
            GoOnWithoutSilent();
        }
    }

    /// <summary>Drops the round in progress, as after a restart: the vehicles undo it by themselves.</summary>
    public virtual void Abort()
    {
        Awaited.Clear();
        Outbox.Clear();
    }

    /// <summary>Continues without the vehicles that have not answered.</summary>
    protected abstract void GoOnWithoutSilent();

    protected void NextRound() => Current = new RoundStep(Current.Round + 1, 0);

    protected void NextStep() => Current = Current with { Step = Current.Step + 1 };

    /// <summary>Accepts an expected reply once; false for repeated or late ones.</summary>
    protected bool Take(int vehicle, RoundReply reply) => reply.At == Current && Awaited.Remove(vehicle);

    protected void Call(int vehicle, RoundCall call)
    {
        Awaited[vehicle] = call;
        Outbox.Add((vehicle, call));
    }
}
