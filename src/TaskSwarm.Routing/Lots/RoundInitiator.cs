using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Routing.Lots;

/// <summary>
/// The initiator's side of a negotiation in rounds: keeps the unanswered calls for retransmission. Pure: replies
/// arrive through methods, calls leave through <see cref="Outbox"/>.
/// </summary>
internal abstract class RoundInitiator
{
    private const int MaxChecksPerReplyTime = 20;

    /// <summary>Reply times for which a call is repeated before its agent is excluded.</summary>
    private const int MaxReplyTimes = 3;

    /// <summary>The same on a network that is known to lose messages, since it may do so in bursts.</summary>
    private const int MaxReplyTimesIfLossy = 20;

    /// <summary>If a fifth of all messages are lost by chance, so many calls in a row fail once in 170 times.
    /// </summary>
    private const int RepeatsOfLinkDown = 5;

    private bool _expectsLoss;
    private RoundStep _watched;
    private int _repeats;

    /// <summary>Calls to be sent, by agent. The owner empties it.</summary>
    public List<(int Agent, RoundCall Call)> Outbox { get; } = [];

    public RoundStep Current { get; private set; }

    /// <summary>Whether no round is in progress.</summary>
    public abstract bool IsIdle { get; }

    /// <summary>Whether a repeated call has been answered, so that messages get lost.</summary>
    public bool HasSeenLoss { get; private set; }

    /// <summary>Whether the unanswered calls have been repeated so often that their links seem to be down for a while.
    /// </summary>
    protected bool AreLinksDown => _expectsLoss && _watched == Current && _repeats >= RepeatsOfLinkDown;

    /// <summary>Unanswered calls, by agent.</summary>
    protected SortedDictionary<int, RoundCall> Awaited { get; } = [];

    /// <summary>Whether a reply is neither repeated nor late.</summary>
    public bool Awaits(int agent, RoundReply reply) => reply.At == Current && Awaited.ContainsKey(agent);

    /// <summary>Repeats calls early from the start, and for longer, if the network is known to lose messages. This
    /// suits an owner that aborts a round when an agent fails, and does not wait for its end.</summary>
    public void ExpectLoss(bool isLossy) => (_expectsLoss, HasSeenLoss) = (isLossy, HasSeenLoss || isLossy);

    /// <summary>Numbers the next round after one of another initiator.</summary>
    public void ResumeAfter(RoundStep last) => Current = last;

    /// <summary>How often to <see cref="CheckProgress"/>. Where messages get lost, a call is repeated as soon as its
    /// answer is overdue. Waiting a reply time for each would stretch a session to minutes, in which nobody can be
    /// called.</summary>
    /// <param name="replyWithin">The usual deadline of a call.</param>
    /// <param name="talkTime">The longest delay of a message.</param>
    public ResendPolicy ResendsFor(SimDuration replyWithin, SimDuration talkTime)
    {
        long roundTrip = (2 * talkTime.Micros) + 1;
        int checks = HasSeenLoss ? (int)Math.Clamp(replyWithin.Micros / roundTrip, 1, MaxChecksPerReplyTime) : 1;
        int replyTimes = _expectsLoss ? MaxReplyTimesIfLossy : MaxReplyTimes;
        return new ResendPolicy(new SimDuration(replyWithin.Micros / checks)) { MaxRepeats = replyTimes * checks };
    }

    /// <summary>How long the radio needs for what it has queued, and for the unanswered calls or their replies,
    /// whichever are larger; zero if the bandwidth is unlimited.</summary>
    public SimDuration AirtimeOfStep(AgentContext context, Func<int, AgentId> addressOf, int replyBytes) =>
        context.TimeToSend(
            [.. Awaited.Keys.Select(addressOf)],
            Awaited.Values.Select(call => call.SizeBytes).Append(replyBytes).Max());

    /// <summary>The longest time for a message to each of some agents: its delay, its airtime and that of the messages
    /// that the radio has queued.</summary>
    public static SimDuration TalkTimeTo(
        AgentContext context, IReadOnlyList<AgentId> agents, int bytes, SimDuration delay) =>
        delay + context.TimeToSend(agents, bytes);

    public void WatchProgress()
    {
        _watched = Current;
        _repeats = 0;
    }

    /// <summary>
    /// Detects lost messages or agents. If the step has not changed since the last check, its unanswered calls are
    /// repeated, and at last it is completed without the silent agents.
    /// </summary>
    /// <remarks>A session has thousands of short steps, so they share one timer.</remarks>
    public void CheckProgress(ResendPolicy policy)
    {
        if (Current != _watched)
        {
            WatchProgress();
        }
        else if (_repeats < policy.MaxRepeats)
        {
            _repeats++;
            Outbox.AddRange(Awaited.Select(a => (a.Key, a.Value)));
        }
        else
        {
            _repeats = 0;
            ContinueWithoutSilent();
        }
    }

    /// <summary>Drops the round in progress, as after a restart: the agents undo it by themselves.</summary>
    public virtual void Abort()
    {
        Awaited.Clear();
        Outbox.Clear();
    }

    /// <summary>Continues without the agents that have not answered.</summary>
    protected abstract void ContinueWithoutSilent();

    protected void NextRound() => Current = new RoundStep(Current.Round + 1, 0);

    protected void NextStep() => Current = Current with { Step = Current.Step + 1 };

    /// <summary>Accepts an expected reply once; false for repeated or late ones.</summary>
    protected bool Take(int agent, RoundReply reply)
    {
        bool isExpected = reply.At == Current && Awaited.Remove(agent);
        HasSeenLoss |= isExpected && _repeats > 0 && _watched == Current;
        return isExpected;
    }

    protected void Call(int agent, RoundCall call)
    {
        Awaited[agent] = call;
        Outbox.Add((agent, call));
    }
}
