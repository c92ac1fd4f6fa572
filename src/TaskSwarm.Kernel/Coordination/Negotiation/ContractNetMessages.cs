using System.ComponentModel;
using System.Globalization;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>
/// A message of the FIPA contract net (SC00029H) or its iterated form (SC00030H). Performatives are types; every
/// message carries its conversation and round, so that late ones are recognised and harmless.
/// </summary>
/// <param name="Conversation">The conversation to which the message belongs.</param>
/// <param name="Round">1 in the plain protocol; the iteration in the iterated one.</param>
public abstract record ContractNetMessage(ConversationId Conversation, int Round) : INegotiationMessage
{
    /// <inheritdoc/>
    public virtual int SizeBytes => 96;

    /// <inheritdoc/>
    NegotiationRole IMessage.NegotiationRole => this switch
    {
        CallForProposals => NegotiationRole.Call,
        Propose or Refuse => NegotiationRole.Reply,
        AcceptProposal or RejectProposal => NegotiationRole.Notice,
        _ => NegotiationRole.None,
    };
}

/// <summary><c>cfp</c>: calls for proposals for a task.</summary>
/// <param name="Conversation">The conversation.</param>
/// <param name="Round">The iteration, from 1.</param>
/// <param name="Task">The task.</param>
/// <param name="ReplyBy">Later proposals are rejected as late.</param>
/// <param name="Ceiling">Cost ceiling of later rounds: only lower costs are of interest; infinite in the first.</param>
public sealed record CallForProposals(
    ConversationId Conversation, int Round, TaskSpec Task, SimTime ReplyBy, double Ceiling = double.PositiveInfinity)
    : ContractNetMessage(Conversation, Round)
{
    /// <summary>Kind-specific data for bidders; see <see cref="IInitiatorHost.TermsOf"/>.</summary>
    public IMessage? Terms { get; init; }

    /// <inheritdoc/>
    public override int SizeBytes => 256 + ((Terms as TaskTerms)?.BytesInCall ?? Terms?.SizeBytes ?? 0);
}

/// <summary><c>propose</c>: a bid, binding once it is accepted.</summary>
/// <param name="Conversation">The conversation.</param>
/// <param name="Round">The round it answers.</param>
/// <param name="Cost">Lower is better; the unit is the kind's, such as metres of detour.</param>
public record Propose(ConversationId Conversation, int Round, double Cost)
    : ContractNetMessage(Conversation, Round)
{
    /// <summary>Details of the cost, if provided.</summary>
    public BidTerms? Terms { get; init; }
}

/// <summary><c>refuse</c>: no bid, and the reason.</summary>
/// <param name="Conversation">The conversation.</param>
/// <param name="Round">The round it answers.</param>
/// <param name="Reason">One of a few, so that equal reasons can be counted.</param>
public sealed record Refuse(ConversationId Conversation, int Round, Reason Reason)
    : ContractNetMessage(Conversation, Round)
{
    /// <summary>The unmet constraint, if provided.</summary>
    public UnmetConstraint? UnmetConstraint { get; init; }
}

/// <summary>
/// <c>accept-proposal</c>: awards the task. In round 0 it answers no proposal: it is a direct award, FIPA's
/// <c>request</c> (SC00026H), by a central plan or a re-auction.
/// </summary>
/// <param name="Conversation">The conversation.</param>
/// <param name="Round">The round that was decided; 0 for a direct award.</param>
/// <param name="Task">The task.</param>
/// <param name="Attempt">The number of the award: a fencing token against earlier holders.</param>
public sealed record AcceptProposal(ConversationId Conversation, int Round, TaskSpec Task, int Attempt)
    : ContractNetMessage(Conversation, Round)
{
    /// <summary>Start of the award's lease at the initiator; null: when the message arrives.</summary>
    public SimTime? LeasedFrom { get; init; }

    /// <summary>Kind-specific data for the holder; see <see cref="IInitiatorHost.TermsOf"/>.</summary>
    public IMessage? Terms { get; init; }

    /// <inheritdoc/>
    public override int SizeBytes => 256 + (Terms?.SizeBytes ?? 0);
}

/// <summary><c>reject-proposal</c>: tells a bidder that its bid was rejected, and why.</summary>
public sealed record RejectProposal(ConversationId Conversation, int Round, RejectionReason Reason)
    : ContractNetMessage(Conversation, Round);

/// <summary><c>inform-done</c> or, with a result, <c>inform-result</c>: the task is done.</summary>
/// <param name="Conversation">The conversation.</param>
/// <param name="Round">The round that was decided.</param>
/// <param name="Attempt">The award under which it was done.</param>
/// <param name="CompletedAt">When the work ended.</param>
/// <param name="Result">The result in the kind's unit; null for a plain <c>inform-done</c>.</param>
public record InformDone(
    ConversationId Conversation, int Round, int Attempt, SimTime CompletedAt, double? Result = null)
    : ContractNetMessage(Conversation, Round);

/// <summary><c>failure</c>: the holder cannot complete the task of the award numbered <c>Attempt</c>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record InformFailure(ConversationId Conversation, int Round, int Attempt, Reason Reason)
    : ContractNetMessage(Conversation, Round);

/// <summary><c>cancel</c>: withdraws the award numbered <c>Attempt</c>; answered by <see cref="CancelAnswer"/> (FIPA
/// cancel meta-protocol).</summary>
internal sealed record Cancel(ConversationId Conversation, int Round, int Attempt, Reason Reason)
    : ContractNetMessage(Conversation, Round);

/// <summary>The answer to <see cref="Cancel"/>. <c>GivenUp</c> is true if the holder has given up the task (FIPA's
/// <c>inform-done</c>), and false if the cancellation came too late (<c>failure</c>).</summary>
public sealed record CancelAnswer(ConversationId Conversation, int Round, int Attempt, bool GivenUp)
    : ContractNetMessage(Conversation, Round)
{
    /// <summary>False if the participant did not hold the award, because the award message was lost or the participant
    /// crashed.</summary>
    public bool WasHeld { get; init; } = true;
}

/// <summary><c>not-understood</c>: the reply to a message that fits no known conversation. It echoes that message's
/// conversation and round.</summary>
internal sealed record NotUnderstood(ConversationId Conversation, int Round, string Reason)
    : ContractNetMessage(Conversation, Round);

/// <summary>Acknowledges the result or failure of an award; the participant stops repeating its report.</summary>
internal sealed record Acknowledge(ConversationId Conversation, int Round, int Attempt)
    : ContractNetMessage(Conversation, Round), IUrgentMessage;

/// <summary>A participant's heartbeat: lists its awards and renews their leases.</summary>
/// <param name="UpSince">When the sender last started; a change reveals a crash.</param>
/// <param name="SentAt">Send time, from which leases count.</param>
/// <param name="Held">Conversation and attempt of each held award.</param>
internal sealed record ParticipantHeartbeat(
    SimTime UpSince, SimTime SentAt, IReadOnlyList<(ConversationId Conversation, int Attempt)> Held)
    : IUnrecordedMessage, IUrgentMessage, IHeartbeatMessage
{
    /// <summary>Registers the sender with the receiver's directory; null if the receiver has none.</summary>
    public AgentDescription? Description { get; init; }

    /// <summary>The <see cref="AwardList.Checksum"/> of the listed awards; 0 if the sender computes none.</summary>
    internal ulong Checksum { get; init; }

    /// <summary>The sender's progress on those of its awards whose leases have expired.</summary>
    internal IReadOnlyList<AwardProgress> Lapsed { get; init; } = [];

    /// <summary>The awards that have ended, but whose reports this heartbeat may overtake. Their leases go on.
    /// </summary>
    internal IReadOnlyList<(ConversationId Conversation, int Attempt)> Reporting { get; init; } = [];

    /// <inheritdoc/>
    public int SizeBytes => 48 + (16 * (Held.Count + Reporting.Count)) + (AwardProgress.SizeBytes * Lapsed.Count)
        + (Description?.SizeBytes ?? 0);
}

/// <summary>Wraps the heartbeat of a participant whose previous heartbeats got no answer from the initiator.</summary>
internal sealed record UnansweredHeartbeat(ParticipantHeartbeat Heartbeat)
    : IUnrecordedMessage, IUrgentMessage, IHeartbeatMessage
{
    public int SizeBytes => Heartbeat.SizeBytes;
}

/// <summary>A winner's reply to an award that was made on a stale bid. It carries the new cost (null for a refusal) and
/// the typed bid, if any. It is sent once; retransmissions carry only <c>Failure</c>.</summary>
internal sealed record NewBid(InformFailure Failure, double? Cost, Payload? Offer) : INegotiationWrapper
{
    public IMessage Content => Failure;

    public int SizeBytes => Failure.SizeBytes + (Offer?.SizeBytes ?? 0);
}

/// <summary>Tells an initiator that an agent which refused its call while busy has finished another initiator's task
/// (Smith's node availability announcement).</summary>
internal sealed record Available : IUnrecordedMessage;

/// <summary>Tells an initiator that the sender's speed has changed, so the bids that won the sender's awards are
/// outdated.</summary>
internal sealed record BidsOutdated : IUnrecordedMessage;

/// <summary>Asks a silent agent to send heartbeats, since it may have forgotten the initiator in a crash.</summary>
internal sealed record HeartbeatWanted : IUnrecordedMessage, IHeartbeatMessage;

/// <summary>Asks a winner whether its award message has arrived.</summary>
internal sealed record AwardQuery(ConversationId Conversation, int Attempt) : IUnrecordedMessage;

/// <summary>The answer to an <see cref="AwardQuery"/>.</summary>
internal sealed record AwardReceipt(AwardQuery Query, bool HasArrived) : IUnrecordedMessage;

/// <summary>Acknowledges a heartbeat and renews the leases of the confirmed awards.</summary>
/// <param name="SentAt">Start of the renewed leases: the send time of the acknowledged heartbeat, plus a grace period
/// on a lossy network. The initiator counts from the arrival, so a holder never overestimates its lease.</param>
/// <param name="Confirmed">Conversation and attempt of each award that the participant still holds.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record HeartbeatHeard(
    SimTime SentAt, IReadOnlyList<(ConversationId Conversation, int Attempt)> Confirmed)
    : IUrgentMessage, IHeartbeatMessage
{
    /// <inheritdoc/>
    public int SizeBytes => 48 + (16 * Confirmed.Count);
}

/// <summary>Identifies a conversation, as FIPA's <c>conversation-id</c> does: set by the initiator, carried by every
/// message, unique in the run. Each announcement of a task, counted from 1, opens a new conversation.</summary>
public readonly record struct ConversationId(AgentId Initiator, TaskId Task, int Announcement)
{
    /// <summary>The text <c>initiator/task/announcement</c>, as three numbers.</summary>
    public override string ToString() => string.Create(
        CultureInfo.InvariantCulture, $"{Initiator.Index}/{Task.Number}/{Announcement}");
}

/// <summary>Why a proposal was rejected.</summary>
public enum RejectionReason
{
    /// <summary>Another bid was better.</summary>
    Outbid,

    /// <summary>The proposal arrived after its round had ended.</summary>
    Late,

    /// <summary>No bid was good enough, or the task is no longer wanted.</summary>
    NotWanted,

    /// <summary>The bidder is in the winning team, whose leader will request its work.</summary>
    Joined,
}

/// <summary>Details of a bid, for explaining why it won or lost. They do not affect the choice of the winner; a
/// directory estimates the winner's load from <see cref="End"/>.</summary>
public sealed record BidTerms
{
    /// <summary>Additional travel distance in metres; null where nothing moves.</summary>
    public double? Metres { get; init; }

    /// <summary>The bidder's highest capacity utilisation with the task, 0 to 1; null where nothing is
    /// carried.</summary>
    public double? Load { get; init; }

    /// <summary>Work queued at the bidder; null if the bidder does only one task at a time.</summary>
    public SimDuration? Backlog { get; init; }

    /// <summary>Expected start, if known.</summary>
    public SimTime? Start { get; init; }

    /// <summary>Expected end, if known.</summary>
    public SimTime? End { get; init; }
}

/// <summary>The constraint of a task that an agent does not meet, for explanations. It affects no decision.</summary>
/// <param name="Obstacle">Category.</param>
/// <param name="Detail">What is shown after the agent's name, such as <c>lacks the skill weld</c>.</param>
public sealed record UnmetConstraint(Obstacle Obstacle, Reason Detail)
{
    /// <summary>The only constraint that affects a decision: the bidder is busy for another initiator, so the initiator
    /// keeps the refused task open.</summary>
    internal static UnmetConstraint BusyForAnother { get; } =
        new(Obstacle.Other, new CommonRefusal.BusyForAnother());
}

/// <summary>Category of an unmet constraint.</summary>
public enum Obstacle
{
    /// <summary>No specific category; see the reason of the refusal.</summary>
    Other,

    /// <summary>The agent lacks a skill, or is not eligible.</summary>
    Skill,

    /// <summary>The task is out of range.</summary>
    Range,

    /// <summary>No capacity, budget or free slot is left.</summary>
    Room,

    /// <summary>The task could not be done in time.</summary>
    Time,
}
