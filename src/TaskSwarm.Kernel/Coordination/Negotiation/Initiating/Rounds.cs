using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Answers;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>Calls for proposals, collects the answers, and decides each round: by <paramref name="rule"/>, or all
/// pending rounds together by <paramref name="batch"/>. If <paramref name="window"/> is given,
/// <see cref="ConcurrentCalls"/> determines when a round is decided.</summary>
internal sealed class Rounds(
    ContractNetOptions options, IAwardRule? rule, IBatchRule? batch, IInitiatorHost host, TaskBook tasks,
    PeerWatch peers, CallGroups? groups, Awards awards, BackOff backOff, CallWindow? window,
    Prerequisites? prerequisites, OverdueAnswers? overdue, BidderRecords records)
{
    /// <summary>How often a call without bids is repeated immediately if answers may have been lost.</summary>
    private const int QuickRepeats = 3;

    private const string TiesStream = "contested ties";

    public SimTime? LastCallAt { get; private set; }

    public bool HasHeardChangedBid { get; private set; }

    /// <summary>Opens a new conversation about a task. Also calls for proposals, unless <paramref name="waits"/> is
    /// true or the host schedules the call itself.</summary>
    public Outcome? Announce(AgentContext context, OpenTask open, bool waits = false)
    {
        open.Announcement++;
        open.Round = 0;
        open.RetryReason = null;
        open.LastCall.Ceiling = double.PositiveInfinity;
        open.EndCall();
        return !waits && host.CallsAtOnce(context, open.Task) ? CallIfReady(context, open) : null;
    }

    public Outcome? CallIfReady(AgentContext context, OpenTask open)
    {
        if (prerequisites?.Check(context, open) is Reason obstacle)
        {
            return awards.GiveUp(context, open, obstacle);
        }

        return open.Phase == InitiatorPhase.Blocked || window?.Defers(open) == true ? null : Call(context, open);
    }

    public Outcome? AnnounceAgain(AgentContext context, OpenTask open, Reason reason)
    {
        if (backOff.ShouldGiveUp(context, open, isRefused: false) || backOff.IsGivenUpByAll(context, open))
        {
            return awards.GiveUp(context, open, reason);
        }

        AgentId holder = open.Holder;
        Reopen(context, open, reason);

        // Beyond its announcement limit, a returned task is postponed, so that repeated returns cannot cause a busy
        // loop.
        bool waits = backOff.IsKept(open) && holder != AgentId.None;
        Outcome? outcome = Announce(context, open, waits);
        return waits ? backOff.PutOff(context, open, reason) : outcome;
    }

    /// <summary>Announces a task again without counting that towards its limit on re-announcements.</summary>
    public Outcome? OfferAgain(AgentContext context, OpenTask open, Reason reason, bool waits = false)
    {
        open.Resumptions++;
        Reopen(context, open, reason);
        return Announce(context, open, waits);
    }

    /// <summary>Handles a winner's reply that its bid was stale. The winner gets the task again if no other bid was
    /// lower than its new bid; otherwise all agents are called again, since their bids may be stale too.</summary>
    public Outcome? OnStaleAward(AgentContext context, OpenTask open, NewBid? renewed)
    {
        AgentId winner = open.Holder;
        double? newCost = renewed?.Offer is Payload offer ? Score(context, open, winner, offer) : renewed?.Cost;
        open.Setbacks.IsContested = true;
        if (newCost is not double cost || !IsLowestCost(context, open) || open.LastCall.Concurrent is not CallState call
            || call.Bids.Any(bid => bid.Key != winner.Index && bid.Value.Cost < cost))
        {
            return OfferAgain(context, open, new TaskReason.StaleBid());
        }

        OfferAgain(context, open, new TaskReason.StaleBid(), waits: true);
        open.BeginCall().Offers = renewed!.Offer is Payload kept ? new() { [winner] = kept } : null;
        return awards.Grant(context, open, new Bid(winner, cost));
    }

    /// <summary>Whether the lowest bid is sure to win: the rule is <see cref="LowestCost"/>, no external function
    /// chooses winners, and the task needs no team.</summary>
    public bool IsLowestCost(AgentContext context, OpenTask open) =>
        rule is LowestCost && !context.HasOutsideAwards && !open.Task.IsTeamwork;

    /// <summary>Whether a bid that cannot win still matters, since it may set the price.</summary>
    public bool HasSecondPrice => options.Payment == PaymentRule.SecondPrice;

    /// <summary>Ends the call or the award of a task, before it is announced again.</summary>
    public void Reopen(AgentContext context, OpenTask open, Reason reason)
    {
        if (open.IsCalling)
        {
            open.RejectBids(context);
        }

        AgentId holder = open.Holder;
        awards.End(context, open, reason);
        tasks.Move(open, InitiatorPhase.Waiting);
        context.Emit(new TaskReannounced(open.Task.Id, reason));
        open.Task = host.Revise(context, open.Task, holder, reason);
    }

    public Outcome? Call(AgentContext context, OpenTask open)
    {
        open.RejectBids(context);
        open.BeginCall();
        open.LastCall.ForgetAnswers();
        open.LastCall.Ends.Clear();
        window?.Begin(open, context.Now);
        IReadOnlyList<AgentId> first = groups?.Next(context, open, 0) ?? host.ParticipantsFor(context, open.Task);
        return CallGroup(context, open, first);
    }

    /// <summary>Postpones a task that no agent takes, or closes it as failed if no retry is left.</summary>
    public Outcome Retry(AgentContext context, OpenTask open, Reason reason) =>
        backOff.ShouldGiveUp(context, open, isRefused: true)
            ? awards.GiveUp(context, open, reason)
            : backOff.PutOff(context, open, reason);

    public IEnumerable<Outcome> Hear(AgentContext context, AgentId bidder, Propose propose)
    {
        window?.Hear(bidder, propose);
        if (tasks.FindPending(propose.Conversation, propose.Round) is not OpenTask open)
        {
            overdue?.Times.HearLate(context, bidder, propose);
            context.Emit(new BidCameLate(propose.Conversation.Task, bidder));
            context.Send(bidder, new RejectProposal(propose.Conversation, propose.Round, RejectionReason.Late));
            return [];
        }

        if (!double.IsFinite(propose.Cost) || !open.Call.Awaited.Remove(bidder))
        {
            context.Send(bidder, new NotUnderstood(
                propose.Conversation, propose.Round, "a proposal needs a call, comes once and has a finite cost"));
            return [];
        }

        open.Setbacks.Unable.Remove(bidder);
        double cost = host is IBidJudge judge ? judge.Weigh(bidder, propose) : propose.Cost;
        open.Call.Bids[bidder.Index] = propose is ProposeOffer ? cost : records.Expected(bidder, cost);
        if (options.Payment is not null)
        {
            (open.Call.Stated ??= [])[bidder] = propose.Cost;
        }

        window?.Record(open, bidder, propose.Terms?.End);
        groups?.NoteProposal(open, bidder, propose);
        return AfterAnswer(context, open, bidder);
    }

    /// <summary>Handles a typed bid as a proposal whose cost is the host's score for it. An unacceptable bid counts as
    /// a refusal.</summary>
    public IEnumerable<Outcome> HearOffer(AgentContext context, AgentId bidder, ProposeOffer propose)
    {
        double? cost = propose.Cost;
        if (propose.Offer is Payload offer)
        {
            cost = tasks.Find(propose.Conversation.Task) is OpenTask task ? Score(context, task, bidder, offer) : null;
        }

        if (tasks.FindPending(propose.Conversation, propose.Round) is not OpenTask open)
        {
            return Hear(context, bidder, propose with { Cost = cost ?? double.NaN });
        }

        if (propose.Offer is not null && open.Call.Awaited.Contains(bidder))
        {
            (open.Call.Offers ??= [])[bidder] = propose.Offer;
        }

        if (propose.HasPart)
        {
            open.Call.Keeper = bidder;
            cost ??= 0;
        }

        return cost is double acceptable
            ? Hear(context, bidder, propose with { Cost = acceptable })
            : Hear(context, bidder, new Refuse(propose.Conversation, propose.Round, new CommonRefusal.Unacceptable()));
    }

    public IEnumerable<Outcome> Hear(AgentContext context, AgentId bidder, Refuse refuse)
    {
        window?.HearRefusal(bidder);
        if (tasks.FindPending(refuse.Conversation, refuse.Round) is not OpenTask open
            || !open.Call.Awaited.Remove(bidder))
        {
            overdue?.Times.HearLate(context, bidder, refuse);
            return [];
        }

        groups?.NoteRefusal(bidder, refuse, context.Now);
        if (open.LastCall.Concurrent is CallState call && refuse.UnmetConstraint == UnmetConstraint.BusyForAnother)
        {
            call.IsAnyBusyForAnother = true;
            call.Unavailable.Add(bidder);
        }

        open.Call.RefusalsOfRound++;
        open.LastCall.CountRefusal(refuse.Reason);
        return AfterAnswer(context, open, bidder);
    }

    public IEnumerable<Outcome> Hear(AgentContext context, AgentId bidder, ChangedBid changed)
    {
        HasHeardChangedBid = true;
        return changed.Content is Propose propose
            ? Hear(context, bidder, propose)
            : Hear(context, bidder, (Refuse)changed.Content);
    }

    /// <summary>Decides a round whose answers are complete or whose deadline has come.</summary>
    public IEnumerable<Outcome> Decide(AgentContext context, OpenTask open)
    {
        if (AsksSilentAgain(context, open))
        {
            return [];
        }

        if (window is not null)
        {
            CloseRound(context, open);
            return [];
        }

        return batch is null ? Outcome.Of(DecideAlone(context, open)) : DecideBatch(context, batch);
    }

    /// <summary>Begins the next round of a call: sends the call for proposals and sets its deadline.</summary>
    /// <param name="context">The initiator's context.</param>
    /// <param name="open">The task.</param>
    /// <param name="agents">The agents to ask: all or some of <see cref="CallRecord.Called"/>.</param>
    /// <param name="ceiling">See <see cref="CallForProposals.Ceiling"/>.</param>
    public Outcome? Ask(AgentContext context, OpenTask open, IReadOnlyList<AgentId> agents, double ceiling)
    {
        open.Round++;
        tasks.Move(open, InitiatorPhase.Calling);
        open.Call.BeginRound(agents);
        ConversationId conversation = open.ConversationOf(context);
        open.Call.Sent = new SentRound(
            conversation, open.Round, context.Now, context.Now + options.ReplyWithinAt(context.LongestDelay));
        if (agents.Count == 0)
        {
            return DecideAlone(context, open);
        }

        var call = new CallForProposals(conversation, open.Round, open.Task, open.Call.ReplyBy, ceiling)
        {
            Terms = host.TermsOf(context, open.Task, AgentId.None),
        };
        open.LastCall.Part = TaskTerms.PartOf(call.Terms);

        // Extend the deadline by the time to send the call on a slow link. Otherwise late bids would cause further
        // calls, which would congest the link permanently.
        SimTime left = context.Now + (context.TimeToSend(agents, call.SizeBytes) * 2);
        SimTime needed = left;
        if (overdue is not null)
        {
            SimDuration roundTrip = left > context.Now ? agents.Max(context.LongestRoundTripTo) : default;
            needed = SimTime.Max(left + roundTrip, left + overdue.Times.TimeoutOfLate(context, agents));
        }

        open.Call.Sent = open.Call.Sent with { LeftAt = left, ReplyBy = SimTime.Max(open.Call.ReplyBy, needed) };
        if (open.Call.ReplyBy > call.ReplyBy)
        {
            call = call with { ReplyBy = open.Call.ReplyBy };
        }

        window?.BeginRound(context, open, call.SizeBytes);
        context.Broadcast(agents, call);
        context.Schedule(call.ReplyBy - context.Now, new ContractNetInitiator.ReplyByTag(conversation, open.Round));
        overdue?.Watch(context, open);
        return null;
    }

    /// <summary>Stops accepting answers for the current round. If the round is closed early, missing answers do not
    /// count as silence of their agents or as message loss.</summary>
    public void CloseRound(AgentContext context, OpenTask open, bool isEarly = false)
    {
        PendingCall call = open.Call;
        int answered = call.AskedInRound - call.Awaited.Count;
        context.Emit(new RoundDecided(
            open.Task.Id, open.Round, call.AskedInRound, answered - call.RefusalsOfRound, call.RefusalsOfRound));
        if (call.Awaited.Count > 0)
        {
            overdue?.Times.End(context, call.Sent, isEarly ? call.Overdue : call.Awaited);
        }

        open.LastCall.RoundsInVain =
            call.Awaited.Count > 0 && call.Bids.Count == 0 ? open.LastCall.RoundsInVain + 1 : 0;
        if (isEarly)
        {
            call.Awaited.Clear();
        }

        open.LastCall.Silent += call.Awaited.Count;
        peers.CountAnswers(answered + call.Awaited.Count, call.Awaited.Count);
        groups?.NoteSilent(open, context.Now);
        window?.CloseRound(context, open);
    }

    /// <summary>The bids that may win, including unrejected bids of earlier rounds, but not those of failed agents. If
    /// a bidder already has the part, only its bid is returned. Otherwise only the bidders that have failed this task
    /// least often remain.</summary>
    public Bid[] ValidBids(OpenTask open)
    {
        Bid[] valid =
        [
            .. open.Call.Bids.Select(static bid => new Bid(new AgentId(bid.Key), bid.Value))
                .Where(bid => !peers.IsSuspected(bid.Bidder) && open.Setbacks.GivenUpBy?.Contains(bid.Bidder) != true),
        ];
        if (open.Call.Keeper != AgentId.None
            && Array.FindAll(valid, bid => bid.Bidder == open.Call.Keeper) is [Bid kept])
        {
            return [kept];
        }

        if (open.Setbacks.FailedBy.Count == 0 || valid.Length == 0)
        {
            return valid;
        }

        int FailuresOf(Bid bid) => open.Setbacks.FailedBy.Count(agent => agent == bid.Bidder);
        int fewest = backOff.IsOverFailureLimit(open) ? 0 : valid.Min(FailuresOf);
        return Array.FindAll(valid, bid => FailuresOf(bid) == fewest);
    }

    /// <summary>Decides among the valid bids: by the host if it makes a decision, otherwise by the award rule.
    /// </summary>
    public AwardDecision Choose(AgentContext context, OpenTask open, Bid[] valid)
    {
        bool drawsLots = open.Setbacks.IsContested && valid.Length > 1 && IsLowestCost(context, open);
        Bid[] bids = OutsideRules.Narrow(context, open.Task, drawsLots ? WithoutTies(context, valid) : valid);
        return host.Decide(context, open.Task, bids)
            ?? rule?.Decide(open.Iteration, bids, open.LastCall.Ceiling) ?? AwardDecision.Nobody;
    }

    /// <summary>Scores the winning typed bid again, since the host may have spent its budget meanwhile. If that score
    /// has changed, scores all bids again, and rejects those that are no longer acceptable.</summary>
    /// <returns>Whether the decision has to be made again.</returns>
    public bool Rescore(AgentContext context, OpenTask open, AwardDecision decision)
    {
        if (decision.Winner is not { Bidder: AgentId winner } || winner == open.Call.Keeper
            || open.Call.Offers?.GetValueOrDefault(winner) is not Payload best
            || host.Score(context, open.Task.Id, best, winner) == open.Call.Bids[winner.Index])
        {
            return false;
        }

        foreach (AgentId bidder in open.Call.Offers.Keys.Where(a => open.Call.Bids.ContainsKey(a.Index)).Order())
        {
            if (Score(context, open, bidder, open.Call.Offers[bidder]) is double cost)
            {
                open.Call.Bids[bidder.Index] = cost;
                CallState? call = open.LastCall.Concurrent;
                call?.Bids[bidder.Index] = call.Bids[bidder.Index] with { Cost = cost };
            }
            else
            {
                open.RejectBid(context, bidder, open.Round);
                open.LastCall.CountRefusal(new CommonRefusal.Unacceptable());
            }
        }

        return true;
    }

    /// <summary>Carries out a decision: awards the task, calls for proposals again, or postpones the task.</summary>
    public Outcome? CarryOut(AgentContext context, OpenTask open, AwardDecision decision, bool hasBids)
    {
        if (decision.Winner is Bid winner)
        {
            return IsPassedOn(context, open, winner) ? null : awards.Grant(context, open, winner, decision.Team);
        }

        if (decision.Ceiling is not double ceiling)
        {
            return CallMoreOrRetry(context, open, hasBids);
        }

        // A round without a cost ceiling counts as a new call, which every agent may answer with a bid.
        if (double.IsPositiveInfinity(ceiling))
        {
            LastCallAt = context.Now;
        }

        open.LastCall.Ceiling = ceiling;
        open.LastCall.ForgetAnswers();
        return Ask(context, open, open.LastCall.Called, ceiling);
    }

    /// <summary>Breaks a tie for the lowest cost at random, by removing the other tied bids. Otherwise all initiators
    /// would choose the same agent again.</summary>
    private static Bid[] WithoutTies(AgentContext context, Bid[] bids)
    {
        double lowest = bids.Min(static bid => bid.Cost);
        Bid[] tied = Array.FindAll(bids, bid => bid.Cost == lowest);
        Bid drawn = tied[context.Stream(TiesStream).NextInt(tied.Length)];
        return Array.FindAll(bids, bid => bid == drawn || bid.Cost > lowest);
    }

    /// <summary>Repeats a call to the agents that have not answered, if the decision depends on them: one may have done
    /// a subcontracted part already, or a bid would win, however dear, just because the others were lost.</summary>
    /// <returns>Whether the call was repeated.</returns>
    private bool AsksSilentAgain(AgentContext context, OpenTask open)
    {
        PendingCall call = open.Call;
        bool lacksRival = context.IsNetworkLossy && options.StatedReplyWithin is null
            && (open.Task.IsTeamwork ? call.Bids.Count > 0 : call.Bids.Count == 1);
        if (window is null || call.Repeats >= QuickRepeats || !(open.SeeksKeeper || lacksRival)
            || open.LastCall.Concurrent is not { Renewals: 0 } || call.Awaited.All(window.Bidders.IsSilent))
        {
            return false;
        }

        // Keep the counts, so that the RoundDecided event includes the answers from before the repeat.
        (int asked, int refusals) = (call.AskedInRound, call.RefusalsOfRound);
        call.Repeats++;
        Ask(context, open, [.. call.Awaited], double.PositiveInfinity);
        (call.AskedInRound, call.RefusalsOfRound) = (asked, refusals);
        return true;
    }

    private double? Score(AgentContext context, OpenTask open, AgentId bidder, Payload offer)
    {
        double score = host.Score(context, open.Task.Id, offer, bidder);
        double? cost = double.IsFinite(score) ? score : null;
        context.Emit(new BidScored(open.Task.Id, bidder, offer, cost));
        return cost;
    }

    private IEnumerable<Outcome> AfterAnswer(AgentContext context, OpenTask open, AgentId bidder)
    {
        overdue?.Times.Hear(context, bidder, open.Call.Sent);
        open.Call.Overdue.Remove(bidder);
        window?.NoteAnswer(open, bidder);
        if (peers.IsSuspected(bidder))
        {
            return HandleRecovery(context, open, bidder);
        }

        return open.Call.ExpectsAnswers ? [] : Decide(context, open);
    }

    /// <summary>Handles an answer from an agent that was considered failed: reports its recovery, and decides the round
    /// if no other answer is expected.</summary>
    private IEnumerable<Outcome> HandleRecovery(AgentContext context, OpenTask open, AgentId bidder)
    {
        peers.Hear(bidder, context.Now);
        yield return new Outcome.Back(bidder);
        backOff.OnAgentBack(context);
        if (open.HasCall && !open.Call.ExpectsAnswers)
        {
            foreach (Outcome outcome in Decide(context, open))
            {
                yield return outcome;
            }
        }
    }

    private Outcome? CallGroup(AgentContext context, OpenTask open, IReadOnlyList<AgentId> group)
    {
        open.LastCall.Called.Clear();
        open.LastCall.Called.AddRange(group);
        if (open.LastCall.Called.Count > 0)
        {
            LastCallAt = context.Now;
        }

        return Ask(context, open, open.LastCall.Called, double.PositiveInfinity);
    }

    private Outcome? DecideAlone(AgentContext context, OpenTask open)
    {
        Bid[] valid = EndRound(context, open);
        AwardDecision decision = Choose(context, open, valid);
        if (Rescore(context, open, decision))
        {
            valid = ValidBids(open);
            decision = Choose(context, open, valid);
        }

        return CarryOut(context, open, decision, hasBids: valid.Length > 0);
    }

    private bool IsPassedOn(AgentContext context, OpenTask open, Bid winner) =>
        host is IDelegatingHost delegating && delegating.PassesOn(context, open.Task, winner);

    private Outcome? CallMoreOrRetry(AgentContext context, OpenTask open, bool hasBids)
    {
        if (groups?.Next(context, open, open.Call.Groups + 1) is { Count: > 0 } group)
        {
            open.Call.Groups++;
            return CallGroup(context, open, group);
        }

        open.RejectBids(context);
        IEnumerable<AgentId> missed =
            overdue is not null && context.IsNetworkLossy ? open.Call.Awaited : open.Call.Overdue;
        bool mayBeLost = peers.IsLossHeavy || missed.Any(agent => !overdue!.Times.IsAbsent(agent));
        if (mayBeLost && open.Call.Awaited.Count > 0 && open.Iteration <= QuickRepeats)
        {
            // Call again without back-off: waiting for the lost answers has already delayed the task.
            open.LastCall.ForgetAnswers();
            return CallGroup(
                context, open, groups is null ? host.ParticipantsFor(context, open.Task) : [.. open.LastCall.Called]);
        }

        return Retry(context, open, hasBids ? ReasonCode.NoSufficientBid : open.NoBidReason());
    }

    private Bid[] EndRound(AgentContext context, OpenTask open)
    {
        tasks.EndRound(open);
        CloseRound(context, open);
        return ValidBids(open);
    }

    /// <summary>Decides together all calls that are fully answered or past their deadlines. It waits until every
    /// pending call is fully answered or some deadline has passed, so lost bids delay a batch no longer than a single
    /// call. Tasks with bids but no winner are called again at once, provided that the batch awarded some task.
    /// </summary>
    private IEnumerable<Outcome> DecideBatch(AgentContext context, IBatchRule together)
    {
        OpenTask[] calling = [.. tasks.Calling];
        OpenTask[] ready = [.. calling.Where(o => !o.Call.ExpectsAnswers || o.Call.ReplyBy <= context.Now)];
        if (ready.Length < calling.Length && !Array.Exists(calling, o => o.Call.ReplyBy <= context.Now))
        {
            yield break;
        }

        var calls = new BatchCall[ready.Length];
        for (int t = 0; t < ready.Length; t++)
        {
            TaskSpec task = ready[t].Task;
            calls[t] = new BatchCall(task, OutsideRules.Narrow(context, task, EndRound(context, ready[t])));
        }

        IReadOnlyList<Bid?> winners = together.Decide(calls, context.Now, context.Stream(StreamPurposes.Batch));
        bool isAwarded = false;
        for (int t = 0; t < ready.Length; t++)
        {
            if (winners[t] is Bid winner && IsUndecided(ready[t]))
            {
                isAwarded = true;
                if (!IsPassedOn(context, ready[t], winner))
                {
                    yield return awards.Grant(context, ready[t], winner);
                }
            }
        }

        for (int t = 0; t < ready.Length; t++)
        {
            if (winners[t] is null && IsUndecided(ready[t])
                && CallAgain(context, ready[t], calls[t].Bids.Count > 0, isAwarded) is Outcome outcome)
            {
                yield return outcome;
            }
        }
    }

    /// <summary>Whether a task of the batch still needs a decision. The host may have closed it or called for it again
    /// while reacting to another award.</summary>
    private static bool IsUndecided(OpenTask open) => open is { HasCall: true, IsCalling: false };

    private Outcome? CallAgain(AgentContext context, OpenTask open, bool hasBids, bool isAnotherAwarded)
    {
        if (hasBids ? !isAnotherAwarded : host.Decide(context, open.Task, []) is not { Ceiling: not null })
        {
            return CallMoreOrRetry(context, open, hasBids: false);
        }

        return Call(context, open);
    }
}
