using System.ComponentModel;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Runs;

/// <summary>A run reader of a kind whose agents drive from stop to stop. Route sheets are made with it.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IRouteSource
{
    /// <summary>A new reader that records the routes, for the events of a run from its start.</summary>
    IRouteReader NewRouteReader();
}

/// <summary>Records the stops of all vehicles. It reads stored events, and is not part of a run.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IRouteReader
{
    /// <summary>Called for each event of the run, in order.</summary>
    void OnEvent(in EventRecord record);

    /// <summary>The routes so far.</summary>
    DrivenRoutes Routes { get; }
}

/// <summary>The routes of a run, as driven.</summary>
/// <param name="Tours">The tours: those of the first vehicle in their order, then those of the next one.</param>
/// <param name="Orders">All orders, done or not.</param>
/// <param name="Dimensions">What each dimension of a load is called.</param>
/// <param name="Day">The instant from which the scenario counts times of the day.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record DrivenRoutes(
    IReadOnlyList<DrivenTour> Tours, IReadOnlyList<RouteOrder> Orders, IReadOnlyList<string> Dimensions, SimTime Day)
{
    /// <summary>The breakdowns of vehicles that were not on tour, each with the name of its vehicle.</summary>
    public IReadOnlyList<(string Vehicle, RouteStop Stop)> BreakdownsOffTour { get; init; } = [];
}

/// <summary>A transport order.</summary>
/// <param name="Task">Its task.</param>
/// <param name="Name">Its name in the scenario.</param>
/// <param name="Pickup">Where it is fetched; null if vehicles leave their depot with it.</param>
/// <param name="Delivery">Where it goes.</param>
/// <param name="Load">Its size in each dimension, in the scenario's units.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record RouteOrder(TaskId Task, string Name, Vec3? Pickup, Vec3 Delivery, IReadOnlyList<double> Load)
{
    /// <summary>The external name of its pickup.</summary>
    public StopLabel PickupLabel { get; init; }

    /// <summary>The external name of its delivery, or of its only stop.</summary>
    public StopLabel DeliveryLabel { get; init; }
}

/// <summary>The external name of a stop, for route sheets and other programs.</summary>
/// <param name="Id">Its number in the problem that was imported; null if it has none.</param>
/// <param name="Address">Customer and address; null if they are unknown.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct StopLabel(long? Id, string? Address)
{
    /// <summary>Further texts for the driver, by their titles; null for none. Those of a start are the vehicle's.
    /// </summary>
    public IReadOnlyList<KeyValuePair<string, string>>? Notes { get; init; }
}

/// <summary>What a vehicle did from leaving its depot to its return.</summary>
/// <param name="Vehicle">The vehicle's name.</param>
/// <param name="Number">The vehicle's number: its own, or else from 0.</param>
/// <param name="Tour">Which of the vehicle's tours it is, from 1.</param>
/// <param name="Cost">Its cost, in the scenario's unit.</param>
/// <param name="Stops">The start, the stops in order, and the return if there was one.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record DrivenTour(string Vehicle, long Number, int Tour, double Cost, IReadOnlyList<RouteStop> Stops);

/// <summary>A stop of a tour.</summary>
/// <param name="Kind">What happened there.</param>
/// <param name="Place">Its position.</param>
/// <param name="Arrived">Arrival; at the start, the departure.</param>
/// <param name="Began">Begin of service.</param>
/// <param name="Served">End of service.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record RouteStop(RouteStopKind Kind, Vec3 Place, SimTime Arrived, SimTime Began, SimTime Served)
{
    /// <summary>Departure; null at the end of a tour, and where a vehicle stayed until the run ended.</summary>
    public SimTime? Left { get; init; }

    /// <summary>What was fetched or brought; null at the start and the end.</summary>
    public RouteOrder? Order { get; init; }

    /// <summary>The order of an attempt that has failed, and why it has; null at other stops.</summary>
    public (RouteOrder Order, string Reason)? Failure { get; init; }

    /// <summary>What it is called.</summary>
    public StopLabel Label { get; init; }

    /// <summary>The vehicle that broke down with the load, if it is fetched there.</summary>
    public string? TakenFrom { get; init; }

    /// <summary>The loads that stay at the place of a breakdown, until another vehicle fetches them.</summary>
    public IReadOnlyList<RouteOrder> Stranded { get; init; } = [];

    /// <summary>The first part of the service, in which the vehicle was parked.</summary>
    public SimDuration Setup { get; init; }

    /// <summary>When service was allowed to begin at the earliest; null for any time.</summary>
    public SimTime? Opens { get; init; }

    /// <summary>When service had to begin at the latest; null for any time.</summary>
    public SimTime? Closes { get; init; }

    /// <summary>By how much service began too late; zero if in time.</summary>
    public SimDuration Late { get; init; }

    /// <summary>Null unless the stop was driven to on many days.</summary>
    internal StopRisk? Risk { get; init; }

    /// <summary>What is aboard after the stop in each dimension, in the scenario's units.</summary>
    public IReadOnlyList<double> Aboard { get; init; } = [];

    /// <summary>Distance from the previous stop, metres.</summary>
    public double Metres { get; init; }

    /// <summary>The corners between the previous stop and this one; empty for a straight line.</summary>
    public IReadOnlyList<Vec3> Way { get; init; } = [];

    /// <summary>Time spent driving since the stop before.</summary>
    public SimDuration Driving { get; init; }
}

/// <summary>What a vehicle does at a stop.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum RouteStopKind
{
    /// <summary>It leaves its depot.</summary>
    Start,

    /// <summary>It fetches a load.</summary>
    Pickup,

    /// <summary>It brings a load.</summary>
    Delivery,

    /// <summary>Its tour ends.</summary>
    End,

    /// <summary>It serves a place without moving a load.</summary>
    Visit,

    /// <summary>Its driver has a break.</summary>
    Break,

    /// <summary>It charges its battery.</summary>
    Charge,

    /// <summary>It turns on the road, or at a place where it has nothing to do any more.</summary>
    Turn,

    /// <summary>It breaks down. Without a departure, that is for good.</summary>
    Breakdown,

    /// <summary>It is at a stop in vain.</summary>
    Failed,
}
