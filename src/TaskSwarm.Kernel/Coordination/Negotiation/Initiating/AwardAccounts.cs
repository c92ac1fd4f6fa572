using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>
/// Tells a host that keeps accounts of each award that a worker has got, and of each such award that ends without a
/// result. So every task that is done leaves it with exactly one award, and every other closed task with none.
/// </summary>
/// <remarks>Where messages are lost, or a worker may answer an award with a new bid, an award counts only when its
/// winner has confirmed it. A host that scores bids then makes one award at a time, so that each score knows of all
/// earlier awards. Elsewhere an award counts at once.</remarks>
internal sealed class AwardAccounts(ContractNetOptions options, IInitiatorHost host, CallWindow? window)
{
    private readonly Dictionary<TaskId, Account> _accounts = [];

    /// <summary>What the host has yet to hear in this reaction.</summary>
    [Transient]
    private Queue<Outcome>? _news;
    private int _unconfirmed;
    private bool? _hasRivals;

    /// <summary>Whether no bid may win now.</summary>
    public bool HoldsBackAwards => _unconfirmed > 0 && host.ScoresBids;

    public Outcome? TakeNews() => _news is { Count: > 0 } ? _news.Dequeue() : null;

    public bool AwaitsReceipt(OpenTask open) =>
        _accounts.GetValueOrDefault(open.Task.Id) is { Award: not null, IsConfirmed: false };

    public void Begin(AgentContext context, OpenTask open, Bid winner)
    {
        Account account = _accounts.GetOrAdd(open.Task.Id, static _ => new Account());
        Payload? earlier = account.Winners.GetValueOrDefault(winner.Bidder).Offer;
        account.Winners[winner.Bidder] = (winner.Cost, open.Offers?.GetValueOrDefault(winner.Bidder) ?? earlier);
        account.Award = winner;
        account.IsConfirmed = false;
        _unconfirmed++;
        if (!NeedsReceipts(context))
        {
            Confirm(open);
        }
    }

    /// <summary>Notes that the holder has shown that it has got the award.</summary>
    public void Confirm(OpenTask open)
    {
        if (_accounts.GetValueOrDefault(open.Task.Id) is { Award: Bid award, IsConfirmed: false } account)
        {
            account.IsConfirmed = true;
            EndWait();
            Tell(new Outcome.Confirmed(open.Task, award));
        }
    }

    /// <summary>Ends the present award, if there is one; the reason is null after its result.</summary>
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

    /// <summary>The bid with which an earlier holder, whose award the host has written off, wins the task again.
    /// </summary>
    /// <returns>Null if it may not now.</returns>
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

    /// <summary>Gives the sender of a result the award that the result belongs to.</summary>
    /// <returns>False if the result cannot be taken now.</returns>
    public bool TryCredit(AgentContext context, OpenTask open, AgentId by)
    {
        if (open.Holder != by)
        {
            if (Readmit(context, open, by) is not Bid again)
            {
                return false;
            }

            End(open, Reason.DoneByAnother);
            Begin(context, open, again);
        }

        Confirm(open);
        return true;
    }

    /// <summary>Without heartbeats, nothing would end the wait for a dead winner.</summary>
    private bool NeedsReceipts(AgentContext context)
    {
        if (options.Heartbeat.Micros == 0 || options.StaleBids == StaleBidPolicy.Trust)
        {
            return false;
        }

        _hasRivals ??= context.HasOtherAgent(AgentClasses.IsManager);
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
        /// <summary>The last winning bid of each agent that has had an award of the task.</summary>
        public Dictionary<AgentId, (double Cost, Payload? Offer)> Winners { get; } = [];

        public Bid? Award { get; set; }

        public bool IsConfirmed { get; set; }
    }
}
