using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>Notifies a host of each award that its winner has received, and of each such award that ends without a
/// result. In the host's books, a task that is done therefore ends with exactly one award, and any other closed task
/// with none.</summary>
/// <remarks>If messages can be lost, or a winner may answer an award with a new bid, an award counts only when the
/// winner has confirmed it. A host that scores bids then makes one award at a time, so that each score accounts for all
/// earlier awards. Otherwise an award counts at once.</remarks>
internal sealed class AwardAccounts(ContractNetOptions options, IInitiatorHost host, CallWindow? window)
{
    private readonly Dictionary<TaskId, Account> _accounts = [];

    /// <summary>Notifications that the host has yet to get while the current message or timer is handled.</summary>
    [Transient]
    private Queue<Outcome>? _news;
    private int _unconfirmed;
    private bool? _hasRivals;

    /// <summary>Whether new awards must wait, because the host scores bids and an earlier award is still unconfirmed.
    /// </summary>
    public bool HoldsBackAwards => _unconfirmed > 0 && host.ScoresBids;

    public Outcome? DequeueOutcome() => _news is { Count: > 0 } ? _news.Dequeue() : null;

    public bool AwaitsReceipt(OpenTask open) =>
        _accounts.GetValueOrDefault(open.Task.Id) is { Award: not null, IsConfirmed: false };

    public void Begin(AgentContext context, OpenTask open, Bid winner)
    {
        Account account = _accounts.GetOrAdd(open.Task.Id, static _ => new Account());
        Payload? earlier = account.Winners.GetValueOrDefault(winner.Bidder).Offer;
        Payload? offer = open.HasCall ? open.Call.Offers?.GetValueOrDefault(winner.Bidder) : null;
        account.Winners[winner.Bidder] = (winner.Cost, offer ?? earlier);
        account.Award = winner;
        account.IsConfirmed = false;
        _unconfirmed++;
        if (!NeedsReceipts(context))
        {
            Confirm(open);
        }
    }

    /// <summary>Records that the holder has received the award, and queues the notification for the host.</summary>
    public void Confirm(OpenTask open)
    {
        if (_accounts.GetValueOrDefault(open.Task.Id) is { Award: Bid award, IsConfirmed: false } account)
        {
            account.IsConfirmed = true;
            EndWait();
            Tell(new Outcome.Confirmed(open.Task, award));
        }
    }

    /// <summary>Ends the task's current award, if there is one. The reason is null if the award ended with a result.
    /// </summary>
    public void End(OpenTask open, Reason? reason)
    {
        if (_accounts.GetValueOrDefault(open.Task.Id) is not { Award: Bid award } account)
        {
            return;
        }

        account.Award = null;
        if (!account.IsConfirmed)
        {
            EndWait();
        }
        else if (reason is Reason why)
        {
            Tell(new Outcome.Lost(open.Task, award, why));
        }
    }

    public void Close(TaskId task) => _accounts.Remove(task);

    /// <summary>The bid with which a task is awarded again to an earlier holder, whose award the host counts as lost.
    /// </summary>
    /// <returns>Null if the holder's typed bid is not acceptable, or awards are held back.</returns>
    public Bid? Readmit(AgentContext context, OpenTask open, AgentId holder)
    {
        (double cost, Payload? offer) =
            _accounts.GetValueOrDefault(open.Task.Id)?.Winners.GetValueOrDefault(holder) ?? default;
        if (offer is null)
        {
            return new Bid(holder, cost);
        }

        cost = HoldsBackAwards ? double.PositiveInfinity : host.Score(context, open.Task.Id, offer, holder);
        return double.IsFinite(cost) ? new Bid(holder, cost) : null;
    }

    /// <summary>Credits the task's award to the agent that has sent a result, awarding the task again if that agent is
    /// not the current holder.</summary>
    /// <returns>False if the result cannot be accepted now.</returns>
    public bool TryCredit(AgentContext context, OpenTask open, AgentId by)
    {
        if (open.Holder != by)
        {
            if (Readmit(context, open, by) is not Bid again)
            {
                return false;
            }

            End(open, new TaskReason.DoneByAnother());
            Begin(context, open, again);
        }

        Confirm(open);
        return true;
    }

    /// <summary>Whether an award counts only after its winner's receipt. Never without heartbeats, since the wait for a
    /// crashed winner would not end.</summary>
    private bool NeedsReceipts(AgentContext context)
    {
        if (options.Heartbeat.Micros == 0 || options.StaleBids == StaleBidPolicy.Trust)
        {
            return false;
        }

        _hasRivals ??= context.HasOtherAgent(CallbackOverrideDetector.IsManager);
        return _hasRivals.Value || context.IsNetworkLossy;
    }

    private void EndWait()
    {
        _unconfirmed--;
        window?.NoteChange();
    }

    private void Tell(Outcome news) => (_news ??= []).Enqueue(news);

    private sealed class Account
    {
        /// <summary>The last winning bid of each agent that the task has been awarded to.</summary>
        public Dictionary<AgentId, (double Cost, Payload? Offer)> Winners { get; } = [];

        public Bid? Award { get; set; }

        public bool IsConfirmed { get; set; }
    }
}
