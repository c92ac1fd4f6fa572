using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>A message about several tasks, as in auctions and consensus, whose content can be listed by task.</summary>
internal interface IAuctionMessage : INegotiationMessage
{
    /// <summary>Lists the message's offers or bids by task.</summary>
    AuctionContent Tell();
}

/// <summary>The content of a message about several tasks.</summary>
/// <param name="Market">The kind of market, such as <c>auction</c>.</param>
/// <param name="Round">The round.</param>
/// <param name="IsCall">True for a call for bids, false for an answer to a call.</param>
/// <param name="ReplyBy">Deadline for answers; <see cref="SimTime.Never"/> if the message has none.</param>
/// <param name="Offers">The offered tasks, or the bids for them.</param>
internal sealed record AuctionContent(
    string Market, int Round, bool IsCall, SimTime ReplyBy, IReadOnlyList<AuctionOffer> Offers)
{
    /// <summary>True if the offers' values are scores (the highest wins), false if they are costs.</summary>
    public bool HighestWins { get; init; }
}

/// <summary>An offered task, or a bid for it.</summary>
/// <param name="Task">The task.</param>
/// <param name="Value">Cost or score of a bid; NaN in a call.</param>
/// <param name="Together">Number of tasks in the all-or-nothing bundle; 1 in a call.</param>
/// <param name="Terms">Details of a bid.</param>
internal readonly record struct AuctionOffer(TaskId Task, double Value, int Together, BidTerms? Terms);
