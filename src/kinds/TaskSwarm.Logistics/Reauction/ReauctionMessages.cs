using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Routing;

namespace TaskSwarm.Logistics.Reauction;

/// <summary>
/// Identifies the round and step of a message, so that late or repeated messages are recognised and retransmission is
/// safe. Both count from 1.
/// </summary>
internal readonly record struct RoundStep(int Round, int Step) : IComparable<RoundStep>
{
    public int CompareTo(RoundStep other) =>
        Round != other.Round ? Round.CompareTo(other.Round) : Step.CompareTo(other.Step);
}

/// <summary>A vehicle's bid on a request: the marginal cost of the best insertion, or
/// <see cref="Insertion.Impossible"/> for a refusal.</summary>
internal readonly record struct InsertionQuote(int Request, long Cost);

/// <summary>A message from the dispatcher to a vehicle in a round of re-auction.</summary>
internal abstract record RoundCall(RoundStep At) : IUnrecordedMessage, IStrategyPart
{
    /// <summary>Size of a call or answer without its lists, bytes.</summary>
    internal const int HeaderBytes = 64;

    /// <summary>Size of a request, bytes.</summary>
    internal const int RequestBytes = 96;

    /// <summary>Size of a bid, bytes.</summary>
    internal const int QuoteBytes = 12;

    public virtual int SizeBytes => HeaderBytes;
}

/// <summary>A vehicle's reply to the call with the same round and step, with the version and current cost of its plan.
/// Bids are valid while the version is unchanged; a restored plan gets its old one back.</summary>
internal abstract record RoundReply(RoundStep At, int Version, long Cost) : IUnrecordedMessage, IStrategyPart
{
    public virtual int SizeBytes => RoundCall.HeaderBytes;
}

/// <summary>
/// Asks a vehicle to offer loads for re-auction: the requests of a string of at most so many neighbouring stops around
/// one request (Christiaens and Vanden Berghe 2020). The vehicle releases them conditionally: <see cref="SettleRound"/>
/// commits or undoes the release (levelled commitment). The epoch is the number of the best joint plan so far.
/// </summary>
internal sealed record OfferLoads(RoundStep At, int Request, int Stops, int Epoch) : RoundCall(At);

/// <summary>The offered requests, and the cost without them. None if the load is aboard already.</summary>
internal sealed record LoadsOffered(RoundStep At, int Version, long Cost, IReadOnlyList<int> Requests)
    : RoundReply(At, Version, Cost);

/// <summary>Call for independent bids on several requests; on none to ask only for version and cost.</summary>
internal sealed record CallForQuotes(RoundStep At, IReadOnlyList<TransportRequest> Requests) : RoundCall(At)
{
    public override int SizeBytes => HeaderBytes + (RequestBytes * Requests.Count);
}

/// <summary>A bid or a refusal for each request, in the order of the call.</summary>
internal sealed record QuotesGiven(RoundStep At, int Version, long Cost, IReadOnlyList<InsertionQuote> Quotes)
    : RoundReply(At, Version, Cost)
{
    public override int SizeBytes => RoundCall.HeaderBytes + (RoundCall.QuoteBytes * Quotes.Count);
}

/// <summary>Awards a request conditionally, and asks for new bids on the requests that are still unassigned.</summary>
internal sealed record AwardOnCondition(
    RoundStep At, TransportRequest Request, IReadOnlyList<TransportRequest> Others, int Epoch) : RoundCall(At)
{
    public override int SizeBytes => HeaderBytes + (RequestBytes * (1 + Others.Count));
}

/// <summary>Whether the award still fits (time has advanced since the bid), and new bids on the others.</summary>
internal sealed record AwardAnswered(
    RoundStep At, int Version, long Cost, bool Taken, IReadOnlyList<InsertionQuote> Quotes)
    : RoundReply(At, Version, Cost)
{
    public override int SizeBytes => RoundCall.HeaderBytes + (RoundCall.QuoteBytes * Quotes.Count);
}

/// <summary>Ends a round: commits or undoes the conditional changes.</summary>
internal sealed record SettleRound(RoundStep At, bool Keep) : RoundCall(At);

internal sealed record RoundSettled(RoundStep At, int Version, long Cost) : RoundReply(At, Version, Cost);

/// <summary>Ends a planning session: the vehicle restores its part of the joint plan with that number.</summary>
internal sealed record RevertToBest(RoundStep At, int Epoch) : RoundCall(At);

/// <summary>The requests that the vehicle holds in the restored plan.</summary>
internal sealed record Reverted(RoundStep At, int Version, long Cost, IReadOnlyList<int> Requests)
    : RoundReply(At, Version, Cost);

/// <summary>Asks a vehicle for its route, for central planning.</summary>
internal sealed record ReportRoute(RoundStep At) : RoundCall(At);

/// <summary>The vehicle's route; null if it is closed to changes.</summary>
internal sealed record RouteReported(RoundStep At, int Version, long Cost, VehicleState? Report)
    : RoundReply(At, Version, Cost)
{
    public override int SizeBytes =>
        RoundCall.HeaderBytes + (RoundCall.RequestBytes * (1 + (Report?.Stops.Count ?? 0)));
}

/// <summary>Replaces a reported route conditionally: <see cref="SettleRound"/> commits or undoes it.</summary>
internal sealed record FollowRoute(RoundStep At, IReadOnlyList<Stop> Before, IReadOnlyList<Stop> Stops) : RoundCall(At)
{
    public override int SizeBytes => HeaderBytes + (RequestBytes * (Before.Count + Stops.Count));
}

/// <summary>The new route is not taken if it is no longer feasible, or the reported one has changed.</summary>
internal sealed record RouteFollowed(RoundStep At, int Version, long Cost, bool Taken) : RoundReply(At, Version, Cost);

/// <summary>Asks a vehicle for a deal among some vehicles, given their routes and the requests that may move. They
/// can act on it from a time on, in microseconds; 0 before the day.</summary>
internal sealed record CallForDeal(
    RoundStep At, IReadOnlyList<int> Vehicles, IReadOnlyList<VehicleState> Routes,
    IReadOnlyList<TransportRequest> Requests, double Effort, Cooling Cooling, long From) : RoundCall(At)
{
    /// <inheritdoc cref="Agents.FleetState.IsDisrupted"/>
    public bool IsDisrupted { get; init; }

    public override int SizeBytes => HeaderBytes + (RequestBytes * (Routes.Count + Requests.Count));
}

/// <summary>New routes for the vehicles of the call, in its order.</summary>
internal sealed record DealProposed(RoundStep At, int Version, long Cost, RoutingPlan Deal)
    : RoundReply(At, Version, Cost)
{
    public override int SizeBytes => RoundCall.HeaderBytes + (RoundCall.QuoteBytes * Deal.Carriers.Count);
}
