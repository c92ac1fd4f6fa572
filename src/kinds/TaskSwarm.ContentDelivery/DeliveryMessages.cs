using System.Collections.Immutable;
using TaskSwarm.ContentDelivery;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;

// Stored runs hold events and messages by their full names, so these keep the namespace of their first kind.
namespace TaskSwarm.ModelCollaboration.ContentDelivery;

/// <summary>A cache requests a content from a neighbour or the origin.</summary>
internal sealed record FetchContent(int Content) : IMessage;

/// <summary>The content. Only its size is simulated.</summary>
internal sealed record ContentSent(int Content, int Bytes) : IDataMessage
{
    string? IDataMessage.Content => "content";

    public int SizeBytes => checked(DeliveryPlan.HeaderBytes + Bytes);
}

/// <summary>Negative answer: the neighbour does not hold the requested content.</summary>
internal sealed record ContentMissing(int Content) : IMessage;

/// <summary>The directory of a cache, sent on every change.</summary>
/// <param name="Version">Increases with every change; older versions are ignored.</param>
/// <param name="Contents">The stored contents, in ascending order.</param>
internal sealed record HoldingsChanged(long Version, ImmutableArray<int> Contents) : IMessage
{
    public int SizeBytes => DeliveryPlan.HeaderBytes + (sizeof(int) * Contents.Length);
}

/// <summary>A cache's heartbeat to neighbours and origin, with its directory and the demand of its clients.</summary>
internal sealed record CacheReport(
    SimTime Born, HoldingsChanged Holdings, ImmutableArray<int> Asked, ImmutableArray<float> PerSecond) : IMessage
{
    /// <summary>Requests per second for each content that is not listed. It is part of the header.</summary>
    public float OthersPerSecond { get; init; }

    public int SizeBytes => Holdings.SizeBytes + ((sizeof(int) + sizeof(float)) * Asked.Length);
}

/// <summary>The origin's call for bids, with the result of the last round.</summary>
/// <param name="Auction">Auction number, from 1.</param>
/// <param name="Round">Round number, from 1.</param>
/// <param name="Lots">The contents on offer.</param>
/// <param name="Won">The content awarded in the round before; -1 in the first.</param>
/// <param name="Winner">The cache that won it; -1 in the first round.</param>
internal sealed record CallForBids(int Auction, int Round, ImmutableArray<int> Lots, int Won, int Winner) : IMessage
{
    public int SizeBytes => DeliveryPlan.HeaderBytes + (sizeof(int) * Lots.Length);

    NegotiationRole IMessage.NegotiationRole => NegotiationRole.Call;
}

/// <summary>A cache's bid for its most valuable content. The saving is the waiting time of clients saved per second if
/// the cache holds it, s; above 0.</summary>
internal sealed record ContentBid(int Auction, int Round, int Content, double Saving) : IMessage
{
    NegotiationRole IMessage.NegotiationRole => NegotiationRole.Reply;
}

/// <summary>A cache has no positive bid for any lot.</summary>
internal sealed record BidRefused(int Auction, int Round) : IMessage
{
    NegotiationRole IMessage.NegotiationRole => NegotiationRole.Reply;
}

/// <summary>The origin awards a content to a cache, which has to fetch and store it.</summary>
internal sealed record AwardContent(int Content) : IMessage
{
    NegotiationRole IMessage.NegotiationRole => NegotiationRole.Notice;
}

/// <summary>A cache has stored the awarded content, or has dropped it for a better award.</summary>
internal sealed record AwardSettled(int Content) : IMessage;

/// <summary>Timer of a cache: next client request.</summary>
internal sealed record ClientTimer : IMessage;

internal sealed record HeartbeatTimer : IMessage;

/// <summary>Timer of the origin: auction due.</summary>
internal sealed record AuctionTimer : IMessage;

/// <summary>Timer of the origin: check for missed reports.</summary>
internal sealed record FailureCheckTimer : IMessage;

/// <summary>A cache started or restarted, empty. Its requests are numbered from 1 again.</summary>
internal sealed record CacheBegan : DomainEvent;

/// <summary>A cache served consecutive requests from its storage. Emitted before its next miss and with each report,
/// since single hits are not events.</summary>
internal sealed record HitsServed(long First, int Count) : DomainEvent;

/// <summary>Cache miss: the client waits.</summary>
internal sealed record RequestMissed(long Number, int Content) : DomainEvent;

/// <summary>A waiting client received its content.</summary>
internal sealed record RequestAnswered(long Number, int Content, SimDuration Waited, AgentId From) : DomainEvent;

/// <summary>A fetch timed out and is retried.</summary>
internal sealed record FetchTimedOut(int Content, AgentId From) : DomainEvent;

/// <summary>A content was sent to a cache.</summary>
internal sealed record ContentServed(int Content, int Bytes, AgentId To) : DomainEvent;

/// <summary>A cache stored a content.</summary>
internal sealed record ContentStored(int Content) : DomainEvent;

/// <summary>A cache evicted a content.</summary>
internal sealed record ContentEvicted(int Content) : DomainEvent;

/// <summary>An auction began.</summary>
internal sealed record AuctionBegan(int Auction, int Lots) : DomainEvent;

/// <summary>A round of an auction awarded a content to the highest bid.</summary>
/// <param name="Auction">Which auction.</param>
/// <param name="Round">Which round, from 1.</param>
/// <param name="Bids">Number of bids.</param>
/// <param name="Content">The content.</param>
/// <param name="Cache">The winner.</param>
/// <param name="Saving">The bid: waiting time of clients saved per second, s.</param>
internal sealed record ContentAwarded(
    int Auction, int Round, int Bids, int Content, AgentId Cache, double Saving) : DomainEvent;

/// <summary>The origin received no confirmation of an award in time.</summary>
/// <param name="Content">The content.</param>
/// <param name="Cache">The cache.</param>
/// <param name="IsGivenUp">Whether the award is given up; else it is repeated.</param>
internal sealed record AwardMissed(int Content, AgentId Cache, bool IsGivenUp) : DomainEvent;

/// <summary>An auction ended: no positive bid was left, or the round limit was reached.</summary>
internal sealed record AuctionEnded(int Auction, int Awards) : DomainEvent;
