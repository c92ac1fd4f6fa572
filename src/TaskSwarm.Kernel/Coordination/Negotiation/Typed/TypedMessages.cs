using System.Globalization;
using System.Text;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

// These are types of their own, not further fields, so that the messages of all other runs keep their stored layout.

/// <summary>What calls and awards say of a typed task or a part.</summary>
/// <param name="Types">The names of the types of input, bid and result; null for an untyped task.</param>
/// <param name="Input">Null for an untyped task.</param>
/// <param name="Part">Null for a task that is no part.</param>
[OfNewScenarios]
internal sealed record TaskTerms(string? Types, Payload? Input, PartTerms? Part = null) : IMessage
{
    public int SizeBytes => (Input?.SizeBytes ?? 0) + PartBytes;

    /// <summary>Bidders get the input's record, but only the winner the data that it stands for.</summary>
    public int BytesInCall => Encoding.UTF8.GetByteCount(Input?.Json ?? "") + PartBytes;

    private int PartBytes => Part is null ? 0 : PartTerms.SizeBytes;

    public static PartTerms? PartOf(IMessage? terms) => (terms as TaskTerms)?.Part;
}

/// <summary>What makes a part the same one, whoever announces it.</summary>
/// <param name="Key">A hash of its parent, its place among the parts, and its content.</param>
/// <param name="Depth">1 for a part of a task that is no part.</param>
/// <param name="IsRepeated">Whether a task above it has had another award, so that it may be done already.</param>
[OfNewScenarios]
internal sealed record PartTerms(long Key, int Depth, bool IsRepeated)
{
    public const int SizeBytes = 12;
}

/// <summary><c>propose</c> with a typed bid, which its receiver turns into the cost, or by an agent that holds or has
/// done the part.</summary>
[OfNewScenarios]
internal sealed record ProposeOffer(ConversationId Conversation, int Round, double Cost, Payload? Offer, bool HasPart)
    : Propose(Conversation, Round, Cost)
{
    public override int SizeBytes => base.SizeBytes + (Offer?.SizeBytes ?? 0);
}

/// <summary><c>inform-result</c> with a value of any type.</summary>
[OfNewScenarios]
internal sealed record InformResult(
    ConversationId Conversation, int Round, int Attempt, SimTime CompletedAt, double? Result, Payload Value)
    : InformDone(Conversation, Round, Attempt, CompletedAt, Result)
{
    public override int SizeBytes => base.SizeBytes + Value.SizeBytes;
}

/// <summary>An initiator has turned a typed bid into a cost; null if it will not take the bid.</summary>
[OfNewScenarios]
internal sealed record BidScored(TaskId Task, AgentId Bidder, Payload Offer, double? Cost) : DomainEvent;

internal static class TaskTypes<TInput, TBid, TResult>
{
    public static readonly string Names =
        $"<{SourceNames.Of(typeof(TInput))}, {SourceNames.Of(typeof(TBid))}, {SourceNames.Of(typeof(TResult))}>";
}

internal static class TypedBids
{
    /// <summary>The score of a manager that has none of its own.</summary>
    public static double CostOf<TBid>(TBid bid, Agent manager) =>
        bid is double or float or decimal or int or long
            ? Convert.ToDouble(bid, CultureInfo.InvariantCulture)
            : throw new InvalidOperationException(
                $"A {SourceNames.Of(typeof(TBid))} is no number, so {SourceNames.Of(manager.GetType())} must override "
                + "Score to compare such bids.");
}
