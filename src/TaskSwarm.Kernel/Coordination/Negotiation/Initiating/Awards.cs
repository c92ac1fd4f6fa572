using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>Sends awards to their winners, ends awards, and closes tasks. Each award is a lease.</summary>
internal sealed class Awards(
    ContractNetOptions options, IInitiatorHost host, TaskBook tasks, PeerWatch peers, CallGroups? groups,
    Bidders? bidders, ReplyTimes times, AwardAccounts? accounts, BidderRecords records)
{
    /// <summary>The round number of a direct award, which is made without a call for proposals.</summary>
    public const int Direct = 0;

    /// <summary>Whether the timer for the next lease check is set.</summary>
    public bool IsWatching { get; set; }

    /// <summary>When the inputs of all awarded tasks will have left the initiator's link.</summary>
    public SimTime InputsSentAt { get; private set; }

    public void KeepWatching(AgentContext context)
    {
        if (!IsWatching && options.Heartbeat.Micros > 0 && (tasks.Open.Count > 0 || peers.IsActive))
        {
            IsWatching = true;
            context.Schedule(options.Heartbeat, new ContractNetInitiator.WatchTag());
        }
    }

    /// <summary>Prepares a <see cref="Direct"/> award: rejects the pending bids, before their round number is
    /// overwritten, and ends the call.</summary>
    public void EndCall(AgentContext context, OpenTask open)
    {
        open.RejectBids(context);
        tasks.EndRound(open);
        open.Round = Direct;
    }

    /// <summary>Awards a task and rejects the other bids.</summary>
    public Outcome Grant(AgentContext context, OpenTask open, Bid winner, IReadOnlyList<AgentId>? team = null)
    {
        PendingCall? call = open.HasCall ? open.Call : null;
        if (call is not null)
        {
            records.Explain(context, open.Task.Id, winner, call.Bids);
        }

        HandTo(context, open, winner, ReasonCode.Replanned);
        Send(context, open, open.Award.HeardAt);
        ScheduleAwardQuery(context, open);
        foreach (AgentId member in team?.Where(member => member != winner.Bidder) ?? [])
        {
            bidders?.NoteAward(context, member, open.Task, tasks.IsCalling);
        }

        call?.RejectBids(context, open.ConversationOf(context), open.Round, winner.Bidder, team);
        KeepWatching(context);
        return new Outcome.Awarded(open.Task, winner);
    }

    /// <inheritdoc cref="ContractNetInitiator.Transfer"/>
    public void Transfer(AgentContext context, OpenTask task, Bid winner, Reason reason, bool isReturned)
    {
        AgentId earlier = task.Holder;
        int attempt = task.Attempt;
        EndCall(context, task);
        HandTo(context, task, winner, reason);
        KeepWatching(context);
        Send(context, task, task.Award.HeardAt);
        ScheduleAwardQuery(context, task);
        if (!isReturned && earlier != AgentId.None)
        {
            context.Send(earlier, new Cancel(task.ConversationOf(context), task.Round, attempt, reason));
        }
    }

    /// <summary>Sends <c>accept-proposal</c> to the holder.</summary>
    public void Send(AgentContext context, OpenTask open) =>
        Send(context, open, SimTime.Max(context.Now, open.Award.HeardAt));

    /// <summary>Resends an award, without extending its lease, if a heartbeat that the holder sent after the award
    /// should have arrived does not list it.</summary>
    public void RepeatIfLost(AgentContext context, OpenTask open)
    {
        if (peers.HasSeenLoss && open is { IsAwarded: true, AskedBack: null }
            && open.Award.UnconfirmedSince
                < peers.LastSentBy(open.Holder) - options.ReplyWithinAt(context.LongestDelay))
        {
            open.Round = Direct;
            Send(context, open, open.Award.HeardAt);
        }
    }

    /// <summary>Asks the holder whether an unconfirmed award has arrived. Simply resending the award could make the
    /// holder do a short task twice, if the copy arrived after the task's end.</summary>
    public IEnumerable<Outcome> Ask(AgentContext context, AwardQuery query, ResendTimer timer)
    {
        if (FindUnconfirmed(context, query) is OpenTask open)
        {
            context.Send(open.Holder, query);
            timer.Set(context);
        }

        return [];
    }

    public IEnumerable<Outcome> Hear(AgentContext context, AgentId sender, AwardReceipt receipt)
    {
        if (FindUnconfirmed(context, receipt.Query) is not OpenTask open || open.Holder != sender)
        {
            return [];
        }

        if (receipt.HasArrived)
        {
            open.Award.HasReceipt = true;
            accounts?.Confirm(open);
            return [];
        }

        open.Round = Direct;
        Send(context, open, open.Award.HeardAt);
        return [];
    }

    /// <summary>Ends a task's award, if it has one, without notifying the holder. The reason is null if the award ended
    /// with a result.</summary>
    public void End(AgentContext context, OpenTask open, Reason? reason)
    {
        accounts?.End(open, reason);
        groups?.EndAward(open.Holder, context.Now);
        open.EndAward();
    }

    public Outcome GiveUp(AgentContext context, OpenTask open, Reason reason)
    {
        if (host.FallbackFor(open.Task.Id) is FallbackResult result)
        {
            return Complete(context, open, result);
        }

        context.Emit(new TaskFailed(open.Task.Id, reason));
        return Close(context, open, TaskState.Failed, reason);
    }

    public Outcome Expire(AgentContext context, OpenTask open)
    {
        open.CancelAward(context, new TaskReason.DeadlinePassed());
        if (host.FallbackFor(open.Task.Id) is FallbackResult result)
        {
            return Complete(context, open, result);
        }

        context.Emit(new TaskExpired(open.Task.Id));
        return Close(context, open, TaskState.Expired, new TaskReason.DeadlinePassed());
    }

    public Outcome Close(AgentContext context, OpenTask open, TaskState final, Reason? failure = null)
    {
        if (open.IsCalling)
        {
            open.RejectBids(context);
        }

        End(context, open, failure);
        accounts?.Close(open.Task.Id);
        tasks.Close(open, final);
        return new Outcome.Closed(open.Task, final, failure);
    }

    /// <summary>Like any result that was there in time, it counts although the initiator was down at the deadline.
    /// </summary>
    private Outcome Complete(AgentContext context, OpenTask open, FallbackResult result)
    {
        var at = SimTime.Min(context.Now, open.Task.Deadline);
        context.Emit(new TaskCompleted(open.Task.Id, result.Attempt, result.By, at));
        return Close(context, open, TaskState.Done);
    }

    /// <summary>Schedules an <see cref="AwardQuery"/> if the award may be lost or needs a receipt, since waiting for
    /// the holder's next heartbeat would delay the work and the host's accounts.</summary>
    private void ScheduleAwardQuery(AgentContext context, OpenTask open)
    {
        bool needsReceipt = accounts?.AwaitsReceipt(open) == true;
        if (!needsReceipt && !peers.IsLossHeavy && !(options.StatedReplyWithin is null && context.IsNetworkLossy))
        {
            return;
        }

        SimDuration transfer = open.Award.UnconfirmedSince - context.Now;
        SimDuration wait = transfer + context.TimeToSend([], 0) + times.TimeoutOf(context, open.Holder);
        var query = new AwardQuery(open.ConversationOf(context), open.Attempt);
        var timer = new ResendTimer(query, ResendPolicy.BeforeHeartbeat(wait, options.Heartbeat));
        if (needsReceipt)
        {
            // Ask at the earliest time at which the query cannot overtake the award.
            context.Schedule(transfer + context.DelaysTo(open.Holder).Reordering + new SimDuration(1), timer);
        }
        else
        {
            timer.Set(context);
        }
    }

    private OpenTask? FindUnconfirmed(AgentContext context, AwardQuery query) =>
        tasks.Find(query.Conversation.Task) is { IsAwarded: true, AskedBack: null } open
        && open.Attempt == query.Attempt && !open.Award.HasReceipt
        && open.Award.UnconfirmedSince <= context.Now
            ? open
            : null;

    private void Send(AgentContext context, OpenTask open, SimTime leasedFrom)
    {
        open.Award.LeaveSharedLease();
        open.Award.UnconfirmedSince = context.Now;
        IMessage? terms = host.TermsOf(context, open.Task, open.Holder);
        if (InputBytes(context, open.Holder, terms) is int bytes)
        {
            // The holder cannot confirm an award before the task's input has arrived, so the lease starts later.
            SimDuration queue = context.TimeToSend([], 0);
            InputsSentAt = SimTime.Max(InputsSentAt, context.Now + queue)
                + (context.TimeToSend([open.Holder], bytes) - queue);
            open.Award.UnconfirmedSince = InputsSentAt;
            open.Award.HeardAt = leasedFrom = SimTime.Max(leasedFrom, open.Award.UnconfirmedSince);
        }

        bidders?.NoteAward(context, open.Holder, open.Task, tasks.IsCalling);
        var award = new AcceptProposal(open.ConversationOf(context), open.Round, open.Task, open.Attempt)
        {
            LeasedFrom = leasedFrom,
            Terms = terms,
        };
        context.Send(
            open.Holder, open.Price is double price ? new PricedAward(award, price, options.Penalty) : (IMessage)award);
    }

    /// <summary>The size in bytes of an award's typed input, or of other terms that take longer than a heartbeat
    /// interval to send or wait behind a large message; null for an award that leaves soon.</summary>
    private int? InputBytes(AgentContext context, AgentId holder, IMessage? terms) => terms switch
    {
        TaskTerms { Input: Payload input } => input.SizeBytes,
        _ when context.IsSendingLarge => terms?.SizeBytes ?? 0,
        not null when context.TimeToSend([holder], terms.SizeBytes) - context.TimeToSend([], 0) > options.Heartbeat =>
            terms.SizeBytes,
        _ => null,
    };

    private void HandTo(AgentContext context, OpenTask open, Bid winner, Reason cause)
    {
        if (open.Holder != AgentId.None && open.Holder != winner.Bidder)
        {
            context.Emit(new TaskTransferred(open.Task.Id, open.Holder, cause));
        }

        if (options.Payment is PaymentRule rule)
        {
            open.Price = Pricing.PriceOf(rule, open, winner.Bidder) ?? open.Price ?? winner.Cost;
        }

        End(context, open, ReasonCode.Replanned);
        accounts?.Begin(context, open, winner);
        tasks.Move(open, InitiatorPhase.Awarded);
        open.BeginAward(winner.Bidder);
        records.OnAwarded(winner.Bidder, context.Now);
        peers.AllowForLink(context, open.Holder);
        open.Award.HeardAt = LeaseStart(open, context.Now);
        groups?.BeginAward(open, context.Now);

        // The holder is not considered failed before its lease has expired.
        peers.Excuse(open.Holder, open.Award.HeardAt);
        context.Emit(new TaskAwarded(open.Task.Id, open.Attempt, winner.Bidder, winner.Cost));
        if (open.Price is double price)
        {
            context.Emit(new AwardPriced(open.Task.Id, winner.Bidder, price, options.Penalty ?? 0));
        }
    }

    /// <summary>The start of a new award's lease, normally now. A direct award to a holder that has been silent for a
    /// whole lease expires with that holder's earlier awards; otherwise a stream of awards would hide its failure
    /// forever.</summary>
    private SimTime LeaseStart(OpenTask open, SimTime now) =>
        open.Round == Direct && options.Heartbeat.Micros > 0 && peers.WatchOf(open.Holder) is var (since, heard)
        && SimTime.Max(since, peers.LastSentBy(open.Holder)) + peers.GraceOf(open.Holder) < now - options.Lease
            ? heard
            : peers.Trust(open.Holder, now);
}
