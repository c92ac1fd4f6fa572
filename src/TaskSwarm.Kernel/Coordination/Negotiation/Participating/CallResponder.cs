using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Answers;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>Answers calls for proposals with the host's bids, and bids again if an award rests on a stale one.
/// </summary>
internal sealed class CallResponder(ContractNetOptions options, IParticipantHost host, HeldAwards awards)
{
    /// <summary>Null if bids stand whatever the agent wins.</summary>
    private readonly PendingBids? _bids = options.StaleBids == StaleBidPolicy.Renew ? new PendingBids(options) : null;

    /// <summary>Whether it refuses all calls: it has declined an award for lack of time, and no task has ended since.
    /// </summary>
    public bool IsFull { get; set; }

    /// <inheritdoc cref="ContractNetParticipant.FlagsChangedBids"/>
    public bool FlagsChangedBids { get; set; }

    /// <summary>The host's own bid, before any rule or lie changes it.</summary>
    public BidDecision Evaluate(AgentContext context, CallForProposals call) =>
        IsFull ? BidDecision.Refuse("busy") : host.Evaluate(context, call);

    /// <summary>Sends a proposal or a refusal. It is not repeated: the initiator calls again if it needs to.</summary>
    /// <param name="context">The agent's context.</param>
    /// <param name="initiator">The sender of the call.</param>
    /// <param name="call">The call.</param>
    /// <param name="builtIn">What <see cref="Evaluate"/> has said.</param>
    /// <param name="isWorthWaitingFor">The awards whose end the caller should wait for; null for those of others.
    /// </param>
    public void Answer(
        AgentContext context, AgentId initiator, CallForProposals call, BidDecision builtIn,
        Func<HeldTask, bool>? isWorthWaitingFor = null)
    {
        BidDecision decision = OutsideRules.Reconsider(context, call.Task, builtIn, host, call);
        string? refusal = decision.Refusal;
        double cost = decision.Cost * context.BidFactor;
        if (refusal is null && cost >= call.Ceiling)
        {
            refusal = "not below the ceiling";
        }
        else
        {
            _bids?.OnAnswered(context.Now, call, refusal is null ? cost : null, decision.Offer);
        }

        ContractNetMessage answer = (refusal, decision.Offer) switch
        {
            (string reason, _) => new Refuse(call.Conversation, call.Round, reason)
            {
                UnmetConstraint = ObstacleFor(call.Conversation.Initiator, decision, isWorthWaitingFor),
            },
            (_, Payload offer) => new ProposeOffer(call.Conversation, call.Round, cost, offer, HasPart: false),
            _ => new Propose(call.Conversation, call.Round, cost)
            {
                Terms = options.HidesBidTerms ? null : AsPromised(decision.Terms, context),
            },
        };
        bool isChanged = context.BidFactor != 1 || (context.BidRule is not null && decision != builtIn);
        context.Send(initiator, FlagsChangedBids && isChanged ? new ChangedBid(answer) : (IMessage)answer);
    }

    public void OnRejected(AgentContext context, RejectProposal reject)
    {
        _bids?.OnRejected(reject);
        host.OnRejected(context, reject);
    }

    /// <summary>The answer to an award, if another initiator's award has raised the bid. Only the initiator can tell
    /// that of a typed bid, so any change counts.</summary>
    /// <returns>Null if the bid stands.</returns>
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
        var failure = new InformFailure(accept.Conversation, accept.Round, accept.Attempt, Reason.StaleBid);
        return new NewBid(failure, cost, decision.Offer);
    }

    /// <inheritdoc cref="PendingBids.OnAccepted"/>
    public void OnAccepted(AgentId initiator) => _bids?.OnAccepted(initiator);

    /// <summary>Called when a task of an initiator has ended here. Those whom it has refused meanwhile are told.
    /// </summary>
    public void OnFreed(AgentContext context, AgentId initiator)
    {
        IsFull = false;
        _bids?.OnFreed(context, initiator);
    }

    /// <returns>Whether the timer is its own.</returns>
    public bool OnTimer(AgentContext context, IMessage tag) => _bids?.OnTimer(context, tag) == true;

    /// <summary>An agent that bids too little promises to work that much faster.</summary>
    private static BidTerms? AsPromised(BidTerms? terms, AgentContext context) =>
        terms is { Start: SimTime start, End: SimTime end } && context.BidFactor < 1
            ? terms with { End = start + new SimDuration((long)((end - start).Micros * context.BidFactor)) }
            : terms;

    /// <summary>An initiator has to be told of others' awards, or it would give up a task that can be done later.
    /// </summary>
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
