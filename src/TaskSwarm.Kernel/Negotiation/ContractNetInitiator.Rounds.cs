using System.Globalization;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Negotiation;

/// <content>Calls, bids and awards.</content>
public sealed partial class ContractNetInitiator
{
    private void Begin(AgentContext context, OpenTask open, bool waits = false)
    {
        open.Announcement++;
        open.Round = 0;
        SetCalling(open, false);
        open.IsPutOff = false;
        open.Bids.Clear();
        open.Ceiling = double.PositiveInfinity;
        if (!waits && _host.CallsAtOnce(context, open.Task))
        {
            Call(context, open);
        }
    }

    private void Call(AgentContext context, OpenTask open)
    {
        open.ForgetAnswers();
        open.Asked.Clear();
        open.Ends.Clear();
        open.Groups = 0;
        CallGroup(context, open, IsAskingDirectory
            ? NextGroup(context, open)
            : _host.ParticipantsFor(context, open.Task));
    }

    private void CallGroup(AgentContext context, OpenTask open, IReadOnlyList<AgentId> group)
    {
        open.Called.Clear();
        open.Called.AddRange(group);
        LastCallAt = open.Called.Count > 0 ? context.Now : LastCallAt;
        NextRound(context, open, double.PositiveInfinity);
    }

    private void NextRound(AgentContext context, OpenTask open, double ceiling)
    {
        open.Round++;
        SetCalling(open, true);
        open.Awaited.Clear();
        open.Awaited.UnionWith(open.Called);
        open.RefusalsOfRound = 0;
        open.ReplyBy = context.Now + _options.ReplyWithin;
        if (open.Called.Count == 0)
        {
            DecideAlone(context, open);
            return;
        }

        ConversationId conversation = ConversationOf(context, open);
        context.Broadcast(open.Called, new CallForProposals(
            conversation, open.Round, open.Task, open.ReplyBy, ceiling)
        {
            Terms = _host.TermsOf(context, open.Task, AgentId.None),
        });
        context.Schedule(_options.ReplyWithin, new ReplyByTag(conversation, open.Round));
    }

    private bool IsCurrent(ConversationId conversation, int round, out OpenTask open) =>
        _open.TryGetValue(conversation.Task.Number, out open!) && open.Calling
        && open.Announcement == conversation.Announcement && open.Round == round;

    private void Propose(AgentContext context, AgentId bidder, Propose propose)
    {
        if (!IsCurrent(propose.Conversation, propose.Round, out OpenTask open))
        {
            context.Emit(new BidCameLate(propose.Conversation.Task, bidder));
            context.Send(bidder, new RejectProposal(propose.Conversation, propose.Round, RejectionReason.Late));
            return;
        }

        if (!open.Awaited.Contains(bidder) || !double.IsFinite(propose.Cost))
        {
            context.Send(bidder, new NotUnderstood(
                propose.Conversation, propose.Round, "a proposal needs a call, comes once and has a finite cost"));
            return;
        }

        open.Awaited.Remove(bidder);
        open.Bids[bidder.Index] = propose.Cost;
        HearProposal(context, open, bidder, propose);
        DecideIfComplete(context, open);
    }

    private void Refuse(AgentContext context, AgentId bidder, Refuse refuse)
    {
        if (!IsCurrent(refuse.Conversation, refuse.Round, out OpenTask open) || !open.Awaited.Remove(bidder))
        {
            return;
        }

        HearRefusal(context, bidder, refuse);
        open.RefusalsOfRound++;
        open.Refusals[refuse.Reason] = open.Refusals.GetValueOrDefault(refuse.Reason) + 1;
        DecideIfComplete(context, open);
    }

    private void DecideIfComplete(AgentContext context, OpenTask open)
    {
        if (open.Awaited.Count == 0)
        {
            Decide(context, open);
        }
    }

    private void Decide(AgentContext context, OpenTask open)
    {
        if (_batch is not null)
        {
            DecideBatch(context);
        }
        else
        {
            DecideAlone(context, open);
        }
    }

    private void DecideAlone(AgentContext context, OpenTask open)
    {
        Bid[] bids = EndRound(context, open);
        AwardDecision decision = _host.Decide(context, open.Task, bids)
            ?? _rule.Decide(open.Round - open.Groups, bids, open.Ceiling);
        if (decision.Winner is Bid winner)
        {
            Conclude(context, open, winner, decision.Team);
        }
        else if (decision.Ceiling is double ceiling)
        {
            // Without a ceiling it is a new call, to which all may answer.
            LastCallAt = double.IsPositiveInfinity(ceiling) ? context.Now : LastCallAt;
            open.Ceiling = ceiling;
            open.ForgetAnswers();
            NextRound(context, open, ceiling);
        }
        else if (!CallMore(context, open))
        {
            Reason reason = bids.Length > 0 ? ReasonCode.NoSufficientBid : WhyNobody(open);
            RejectAll(context, open, AgentId.None, RejectionReason.NotWanted);
            Retry(context, open, reason);
        }
    }

    /// <summary>Closes the current round.</summary>
    /// <returns>The valid bids: a bid of an earlier round is binding until it is rejected, unless its bidder has failed
    /// since.</returns>
    private Bid[] EndRound(AgentContext context, OpenTask open)
    {
        SetCalling(open, false);
        int answered = open.Called.Count - open.Awaited.Count;
        context.Emit(new RoundDecided(
            open.Task.Id, open.Round, open.Called.Count, answered - open.RefusalsOfRound, open.RefusalsOfRound));
        open.Silent += open.Awaited.Count;
        NoteSilent(context, open);
        return
        [
            .. open.Bids.Where(b => !IsFailed(new AgentId(b.Key))).Select(b => new Bid(new AgentId(b.Key), b.Value)),
        ];
    }

    private void Conclude(AgentContext context, OpenTask open, Bid winner, IReadOnlyList<AgentId>? team = null)
    {
        HandTo(context, open, winner);
        SendAward(context, open);
        RejectAll(context, open, winner.Bidder, RejectionReason.Outbid, team);
        KeepWatching(context);
        Recover(context, open);
        _host.OnAwarded(context, open.Task, winner);
    }

    private void HandTo(AgentContext context, OpenTask open, Bid winner)
    {
        EndAward(context, open);
        open.State = TaskState.Awarded;
        _unawarded?.Remove(open.Task.Id.Number);
        open.Holder = winner.Bidder;
        open.AskedBack = null;
        open.IsPutOff = false;
        BeginAward(context, open);
        Lease(context, open);
        open.Attempt++;
        context.Emit(new TaskAwarded(open.Task.Id, open.Attempt, winner.Bidder, winner.Cost));
    }

    private void SendAward(AgentContext context, OpenTask open) => context.Send(
        open.Holder, new AcceptProposal(ConversationOf(context, open), open.Round, open.Task, open.Attempt)
        {
            LeasedFrom = context.Now,
            Terms = _host.TermsOf(context, open.Task, open.Holder),
        });

    private static ConversationId ConversationOf(AgentContext context, OpenTask open) =>
        new(context.Self, open.Task.Id, open.Announcement);

    private static void RejectAll(
        AgentContext context,
        OpenTask open,
        AgentId winner,
        RejectionReason reason,
        IReadOnlyList<AgentId>? team = null)
    {
        ConversationId conversation = ConversationOf(context, open);
        foreach (int bidder in open.Bids.Keys)
        {
            if (bidder != winner.Index)
            {
                bool joins = team is not null && team.Contains(new AgentId(bidder));
                context.Send(new AgentId(bidder), new RejectProposal(
                    conversation, open.Round, joins ? RejectionReason.Joined : reason));
            }
        }

        open.Bids.Clear();
    }

    private void Retry(AgentContext context, OpenTask open, Reason reason)
    {
        if (IsHopeless(context, open, isRefused: true))
        {
            GiveUp(context, open, reason);
            return;
        }

        Postpone(context, open, reason);
    }

    private void Postpone(AgentContext context, OpenTask open, Reason reason)
    {
        (open.IsPutOff, open.PutOffFor) = (true, reason);
        context.Schedule(PauseOf(context, open), new RetryTag(open.Task.Id, open.Announcement, reason));
        _host.OnPutOff(context, open.Task, reason);
    }

    private static Reason WhyNobody(OpenTask open)
    {
        if (open.Called.Count == 0)
        {
            return ReasonCode.NobodyToCall;
        }

        IEnumerable<string> reasons = open.Refusals.Select(
            r => string.Create(CultureInfo.InvariantCulture, $"{r.Value} refused: {r.Key}"));
        IEnumerable<string> silence = open.Silent > 0
            ? [string.Create(CultureInfo.InvariantCulture, $"{open.Silent} silent")]
            : [];
        return new Reason(ReasonCode.NoBids, string.Join(", ", reasons.Concat(silence)));
    }

    private void AnnounceAgain(AgentContext context, OpenTask open, Reason reason)
    {
        if (IsHopeless(context, open, isRefused: false))
        {
            GiveUp(context, open, reason);
            return;
        }

        if (open.Calling)
        {
            RejectAll(context, open, AgentId.None, RejectionReason.NotWanted);
        }

        AgentId holder = open.Holder;
        EndAward(context, open);
        open.State = TaskState.Announced;
        _unawarded?.Add(open.Task.Id.Number);
        open.AskedBack = null;
        context.Emit(new TaskReannounced(open.Task.Id, reason));
        open.Task = _host.Revise(context, open.Task, holder, reason);

        // Agents that keep returning a task must not keep the initiator busy.
        bool waits = IsKept(open) && holder != AgentId.None;
        Begin(context, open, waits);
        if (waits)
        {
            Postpone(context, open, reason);
        }
    }

    private void GiveUp(AgentContext context, OpenTask open, Reason reason)
    {
        context.Emit(new TaskFailed(open.Task.Id, reason));
        Close(context, open, TaskState.Failed);
    }

    private void Expire(AgentContext context, TaskId task)
    {
        if (_open.TryGetValue(task.Number, out OpenTask? open))
        {
            TellHolder(context, open, "deadline passed");
            context.Emit(new TaskExpired(task));
            Close(context, open, TaskState.Expired);
        }
    }

    private void Close(AgentContext context, OpenTask open, TaskState final)
    {
        if (open.Calling)
        {
            RejectAll(context, open, AgentId.None, RejectionReason.NotWanted);
        }

        SetCalling(open, false);
        EndAward(context, open);
        _open.Remove(open.Task.Id.Number);
        _unawarded?.Remove(open.Task.Id.Number);
        _closed.Add(open.Task.Id.Number);
        Recover(context, open);
        _host.OnClosed(context, open.Task, final);
    }

    /// <summary>
    /// Decides all calls that are fully answered or due, once no call is pending whose answers may still arrive before
    /// its deadline: lost bids delay a batch no longer than a single call. Tasks with bids but without a winner are
    /// called for again at once, as long as a batch awards something.
    /// </summary>
    private void DecideBatch(AgentContext context)
    {
        OpenTask[] calling = [.. _calling.Select(task => _open[task])];
        bool isDue = Array.Exists(calling, o => o.ReplyBy <= context.Now);
        OpenTask[] ready = [.. calling.Where(
            o => o.Awaited.Count == 0 || o.ReplyBy <= context.Now)];
        if (!isDue && ready.Length < calling.Length)
        {
            return;
        }

        BatchCall[] calls = [.. ready.Select(o => new BatchCall(o.Task, EndRound(context, o)))];
        IReadOnlyList<Bid?> winners = _batch!.Decide(calls, context.Now, context.Stream(StreamPurposes.Batch));
        bool isAwarded = false;
        for (int t = 0; t < ready.Length; t++)
        {
            if (winners[t] is Bid winner && IsStillOpen(ready[t]))
            {
                isAwarded = true;
                Conclude(context, ready[t], winner);
            }
        }

        for (int t = 0; t < ready.Length; t++)
        {
            if (winners[t] is null && IsStillOpen(ready[t]))
            {
                CallAgain(context, ready[t], calls[t].Bids.Count > 0
                    ? isAwarded
                    : _host.Decide(context, ready[t].Task, []) is { Ceiling: not null });
            }
        }
    }

    /// <summary>The host may have closed or called for the task while another was awarded.</summary>
    private bool IsStillOpen(OpenTask open) => open.State == TaskState.Announced && !open.Calling
        && _open.TryGetValue(open.Task.Id.Number, out OpenTask? known) && ReferenceEquals(known, open);

    private void CallAgain(AgentContext context, OpenTask open, bool atOnce)
    {
        if (!atOnce && CallMore(context, open))
        {
            return;
        }

        RejectAll(context, open, AgentId.None, RejectionReason.NotWanted);
        if (!atOnce)
        {
            Retry(context, open, WhyNobody(open));
            return;
        }

        Call(context, open);
    }
}
