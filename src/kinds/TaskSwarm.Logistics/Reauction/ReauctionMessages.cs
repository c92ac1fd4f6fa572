using System.Collections.Immutable;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Routing.Queues;
using TaskSwarm.Routing;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Logistics.Reauction;

/// <summary>Begins a re-auction, in which requests are named by their numbers.</summary>
/// <param name="At">The round and step of this call.</param>
/// <param name="Held">The requests that the vehicle holds, and that other vehicles could take.</param>
/// <param name="Revised">The requests of the re-auction whose place or window has changed since their release.</param>
/// <param name="NewRequests">How many requests were not in the last re-auction. Their descriptions count towards the
/// message's size, but vehicles look them up in the scenario, which saves a copy per vehicle.</param>
/// <param name="Until">When new routes can take effect, microseconds; 0 before the day.</param>
/// <param name="IsDisrupted">See <see cref="Agents.FleetState.IsDisrupted"/>.</param>
internal sealed record OpenLots(
    RoundStep At, ImmutableArray<int> Held, IReadOnlyList<TransportRequest> Revised, int NewRequests, long Until,
    bool IsDisrupted) : RoundCall(At)
{
    /// <summary>The share that is added to the vehicle's prices for the awards that it has failed.</summary>
    public double Surcharge { get; init; }

    public override int SizeBytes =>
        HeaderBytes + (NumberBytes * Held.Length) + (TaskBytes * (Revised.Count + NewRequests));
}

internal sealed record SetDayTargets(RoundStep At, DayTargets Targets) : RoundCall(At);

/// <summary>The price of a route, with the quotes from which <see cref="DayTargets"/> are chosen.</summary>
internal sealed record RoutePriced(
    RoundStep At, double Price, ImmutableArray<int> Tasks, ImmutableArray<double> QuotesByHours,
    ImmutableArray<double> QuotesByEnd) : PlanPriced(At, Price, Tasks)
{
    public override int SizeBytes =>
        base.SizeBytes + (RoundCall.PriceBytes * (QuotesByHours.Length + QuotesByEnd.Length));
}

/// <summary>Asks a vehicle for its route, for central planning.</summary>
internal sealed record ReportRoute(RoundStep At) : RoundCall(At);

/// <summary>A vehicle's route and its cost. The report is null if the vehicle accepts no changes now.</summary>
internal sealed record RouteReported(RoundStep At, long Cost, VehicleState? Report) : RoundReply(At)
{
    public override int SizeBytes =>
        RoundCall.HeaderBytes + (RoundCall.TaskBytes * (1 + (Report?.Stops.Count ?? 0)));
}

/// <summary>Replaces a reported route conditionally: <see cref="SettleRound"/> commits or undoes it. The answer is
/// <see cref="PlanAdopted"/>.</summary>
internal sealed record FollowRoute(RoundStep At, IReadOnlyList<Stop> Before, IReadOnlyList<Stop> Stops) : RoundCall(At)
{
    /// <summary>The times at shared places with which the route was planned; null without queues.</summary>
    public PlaceCalendar? Calendar { get; init; }

    public override int SizeBytes => HeaderBytes + (TaskBytes * (Before.Count + Stops.Count));
}

/// <summary>Asks a vehicle to search for cheaper routes for a group, given the group's routes and the requests that may
/// be reassigned. <c>From</c> is when the new routes can take effect, in microseconds; 0 before the day.</summary>
internal sealed record CallForDeal(
    RoundStep At, IReadOnlyList<int> Vehicles, IReadOnlyList<VehicleState> Routes,
    IReadOnlyList<TransportRequest> Requests, double Effort, Cooling Cooling, long From) : RoundCall(At)
{
    /// <inheritdoc cref="Agents.FleetState.IsDisrupted"/>
    public bool IsDisrupted { get; init; }

    public override int SizeBytes => HeaderBytes + (TaskBytes * (Routes.Count + Requests.Count));
}

/// <summary>The answer to <see cref="CallForDeal"/>: new routes for the group's vehicles, in the call's order.
/// </summary>
internal sealed record DealProposed(RoundStep At, RoutingPlan Deal) : RoundReply(At)
{
    public override int SizeBytes =>
        RoundCall.HeaderBytes + ((RoundCall.NumberBytes + RoundCall.PriceBytes) * Deal.Carriers.Count);
}
