using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Answers;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>Answers calls for proposals with the host's bids, and bids again if an award was made on a stale bid.
/// </summary>
internal sealed class CallResponder(ContractNetOptions options, IParticipantHost host, HeldAwards awards)
{
    /// <summary>Tracks which sent bids have become stale; null under <see cref="StaleBidPolicy.Trust"/>.</summary>
    private readonly PendingBids? _bids = options.StaleBids == StaleBidPolicy.Renew ? new PendingBids(options) : null;

    /// <summary>With payments, the built-in bid for each task until its call is decided.</summary>
    private readonly Dictionary<TaskId, double> _trueCosts = [];

    /// <summary>Whether the agent refuses all calls, because it has declined an award for lack of time and no task has
    /// ended since.</summary>
    public bool IsFull { get; set; }

    /// <inheritdoc cref="ContractNetParticipant.FlagsChangedBids"/>
    public bool FlagsChangedBids { get; set; }

    /// <summary>The host's own bid, before any rule or lie changes it.</summary>
    public BidDecision Evaluate(AgentContext context, CallForProposals call) =>
        IsFull ? BidDecision.Refuse(new CommonRefusal.Busy()) : host.Evaluate(context, call);

    /// <summary>Sends a proposal or a refusal. The answer is not retransmitted; the initiator calls again if necessary.
    /// </summary>
    /// <param name="context">The agent's context.</param>
    /// <param name="initiator">The sender of the call.</param>
    /// <param name="call">The call.</param>
    /// <param name="builtIn">The bid that <see cref="Evaluate"/> returned.</param>
    /// <param name="isWorthWaitingFor">Selects the held awards that make a refusal count as "busy", so that the
    /// initiator tries again later; null selects the awards of other initiators.</param>
    public void Answer(
        AgentContext context, AgentId initiator, CallForProposals call, BidDecision builtIn,
        Func<HeldTask, bool>? isWorthWaitingFor = null)
    {
        if (options.Payment is not null && builtIn.Refusal is null)
        {
            _trueCosts[call.Task.Id] = builtIn.Cost;
        }

        BidDecision decision = OutsideRules.Reconsider(context, call.Task, builtIn, host, call);
        Reason? refusal = decision.Refusal;
        double cost = decision.Cost * context.BidFactor;
        if (refusal is null && cost >= call.Ceiling)
        {
            refusal = new CommonRefusal.AboveCeiling();
        }
        else
        {
            _bids?.OnAnswered(context.Now, call, refusal is null ? cost : null, decision.Offer);
        }

        ContractNetMessage answer = (refusal, decision.Offer) switch
        {
            (Reason reason, _) => new Refuse(call.Conversation, call.Round, reason)
            {
                UnmetConstraint = ObstacleFor(call.Conversation.Initiator, decision, isWorthWaitingFor),
            },
            (_, Payload offer) => new ProposeOffer(call.Conversation, call.Round, cost, offer, HasPart: false),
            _ => new Propose(call.Conversation, call.Round, cost) { Terms = Disclosed(decision.Terms, context) },
        };
        bool isChanged = context.BidFactor != 1 || (context.BidRule is not null && decision != builtIn);
        context.Send(initiator, FlagsChangedBids && isChanged ? new ChangedBid(answer) : (IMessage)answer);
    }

    public void OnRejected(AgentContext context, RejectProposal reject)
    {
        _bids?.OnRejected(reject);
        if (reject.Reason == RejectionReason.Outbid)
        {
            _trueCosts.Remove(reject.Conversation.Task);
        }

        host.OnRejected(context, reject);
    }

    /// <summary>Bids again for an awarded task if another initiator's award has made the winning bid stale. Returns the
    /// new bid if it is higher or a refusal. For a typed bid any change counts, since only the initiator can score it.
    /// </summary>
    /// <returns>Null if the old bid is still valid.</returns>
    public NewBid? Renew(AgentContext context, AcceptProposal accept)
    {
        if (_bids?.Take(accept.Conversation) is not { IsStale: true } stale)
        {
            return null;
        }

        CallForProposals call = stale.Call;
        BidDecision decision = OutsideRules.Reconsider(context, call.Task, Evaluate(context, call), host, call);
        double? cost = decision.Refusal is null ? decision.Cost * context.BidFactor : null;
        if (cost <= stale.Cost && decision.Offer == stale.Offer)
        {
            return null;
        }

        _bids.OnAnswered(context.Now, call, cost, decision.Offer);
        var failure = new InformFailure(accept.Conversation, accept.Round, accept.Attempt, new TaskReason.StaleBid());
        return new NewBid(failure, cost, decision.Offer);
    }

    /// <summary>Records what an awarded task truly costs the agent.</summary>
    /// <returns>Whether giving the task back costs less than doing it.</returns>
    public bool IsUnprofitable(AgentContext context, PricedAward priced)
    {
        if (!_trueCosts.Remove(priced.Award.Task.Id, out double cost))
        {
            return false;
        }

        context.Emit(new AwardCosted(priced.Award.Task.Id, cost));
        return cost - priced.Price > priced.Penalty;
    }

    /// <inheritdoc cref="PendingBids.OnAccepted"/>
    public void OnAccepted(AgentId initiator) => _bids?.OnAccepted(initiator);

    /// <summary>Called when a held task has ended; notifies the other initiators whose calls were refused while the
    /// agent was busy.</summary>
    public void OnFreed(AgentContext context, AgentId initiator)
    {
        IsFull = false;
        _bids?.OnFreed(context, initiator);
    }

    /// <returns>Whether the timer was handled.</returns>
    public bool OnTimer(AgentContext context, IMessage tag) => _bids?.OnTimer(context, tag) == true;

    /// <summary>Shortens the stated duration by the bid factor if the agent underbids, so that its terms match its
    /// false cost.</summary>
    private static BidTerms? AsPromised(BidTerms? terms, AgentContext context) =>
        terms is { Start: SimTime start, End: SimTime end } && context.BidFactor < 1
            ? terms with { End = start + new SimDuration((long)((end - start).Micros * context.BidFactor)) }
            : terms;

    private BidTerms? Disclosed(BidTerms? terms, AgentContext context)
    {
        if (options.HidesBidTerms || AsPromised(terms, context) is not BidTerms promised)
        {
            return null;
        }

        return options.OffersOnlyTimes && !context.HasOutsideAwards
            ? new BidTerms { Start = promised.Start, End = promised.End }
            : promised;
    }

    /// <summary>The unmet constraint to send with a refusal. It says "busy" if the agent works for another initiator,
    /// since the caller would otherwise give up a task that can be done later.</summary>
    private UnmetConstraint? ObstacleFor(AgentId initiator, BidDecision refusal, Func<HeldTask, bool>? isWorthTelling)
    {
        if (_bids is null || refusal.UnmetConstraint?.Obstacle is Obstacle.Skill or Obstacle.Range
            || !awards.All.Any(isWorthTelling ?? (held => held.Conversation.Initiator != initiator)))
        {
            return refusal.UnmetConstraint;
        }

        _bids.OnRefusedWhileBusy(initiator);
        return UnmetConstraint.BusyForAnother;
    }
}
