using System.ComponentModel;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Runs;

/// <summary>A run reader of a kind whose agents drive from stop to stop; provides the data for route sheets.</summary>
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
/// <param name="Tours">All tours, grouped by vehicle, and in chronological order for each vehicle.</param>
/// <param name="Orders">All orders, done or not.</param>
/// <param name="Dimensions">The name of each load dimension.</param>
/// <param name="Day">The instant from which the scenario counts times of the day.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record DrivenRoutes(
    IReadOnlyList<DrivenTour> Tours, IReadOnlyList<RouteOrder> Orders, IReadOnlyList<string> Dimensions, SimTime Day)
{
    /// <summary>The breakdowns of vehicles that were not on tour, each with the name of its vehicle.</summary>
    public IReadOnlyList<(string Vehicle, RouteStop Stop)> BreakdownsOffTour { get; init; } = [];

    /// <summary>The cost of the stops that were late at a price, which no tour includes.</summary>
    public double CostOfLateness { get; init; }

    /// <summary>The delays that a kept plan has reported, which a later plan must not mistake for breaks.</summary>
    public IReadOnlyList<RouteDelay> Delays { get; init; } = [];
}

/// <summary>A period in which a driver was held up. At least one of its ends is known.</summary>
/// <param name="Vehicle">The vehicle's name.</param>
/// <param name="From">Its start; null if it is unknown.</param>
/// <param name="Until">Its end; null if it is unknown.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record RouteDelay(string Vehicle, SimTime? From, SimTime? Until);

/// <summary>A transport order.</summary>
/// <param name="Task">The task that represents the order.</param>
/// <param name="Name">Its name in the scenario.</param>
/// <param name="Pickup">The pickup location; null if the load is put aboard in the depot.</param>
/// <param name="Delivery">The delivery location.</param>
/// <param name="Load">Its size in each dimension, in the scenario's units.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record RouteOrder(TaskId Task, string Name, Vec3? Pickup, Vec3 Delivery, IReadOnlyList<double> Load)
{
    /// <summary>The external id and address of the order's pickup stop.</summary>
    public StopLabel PickupLabel { get; init; }

    /// <summary>The external id and address of the order's delivery stop, or of its only stop.</summary>
    public StopLabel DeliveryLabel { get; init; }
}

/// <summary>The external name of a stop, for route sheets and other programs.</summary>
/// <param name="Id">The stop's id in the imported problem; null if it has none.</param>
/// <param name="Address">Customer and address; null if they are unknown.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct StopLabel(long? Id, string? Address)
{
    /// <summary>Notes for the driver, by their titles; null for none. At the start of a tour, these are the vehicle's
    /// notes.</summary>
    public IReadOnlyList<KeyValuePair<string, string>>? Notes { get; init; }
}

/// <summary>One tour that a vehicle drove, from leaving its depot to its return.</summary>
/// <param name="Vehicle">The vehicle's name.</param>
/// <param name="Number">The vehicle's own id, or its index from 0 if it has no id.</param>
/// <param name="Tour">Which of the vehicle's tours it is, from 1.</param>
/// <param name="Cost">Its cost, in the scenario's unit.</param>
/// <param name="Stops">The start, the stops in order, and the return if there was one.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record DrivenTour(string Vehicle, long Number, int Tour, double Cost, IReadOnlyList<RouteStop> Stops)
{
    /// <summary>Whether the vehicle has a shift on each of several days, so that <see cref="Number"/> does not say in
    /// which one the tour is driven. <see cref="Vehicle"/> then names the shift.</summary>
    public bool HasSeveralShifts { get; init; }
}

/// <summary>A stop of a tour.</summary>
/// <param name="Kind">The activity at the stop.</param>
/// <param name="Place">Its position.</param>
/// <param name="Arrived">The arrival time; at the start of a tour, the departure time.</param>
/// <param name="Began">Begin of service.</param>
/// <param name="Served">End of service.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record RouteStop(RouteStopKind Kind, Vec3 Place, SimTime Arrived, SimTime Began, SimTime Served)
{
    /// <summary>Departure; null at the end of a tour, and where a vehicle stayed until the run ended.</summary>
    public SimTime? Left { get; init; }

    /// <summary>The order that was picked up or delivered; null at the start and the end of a tour.</summary>
    public RouteOrder? Order { get; init; }

    /// <summary>The order and the reason of a failed service attempt; null at other stops.</summary>
    public (RouteOrder Order, string Reason)? Failure { get; init; }

    /// <summary>The stop's external id and address.</summary>
    public StopLabel Label { get; init; }

    /// <summary>The name of the broken-down vehicle from which the load is picked up; null at other stops.</summary>
    public string? TakenFrom { get; init; }

    /// <summary>The loads that stay at the place of a breakdown, until another vehicle fetches them.</summary>
    public IReadOnlyList<RouteOrder> Stranded { get; init; } = [];

    /// <summary>The set-up time: the first part of the service, spent on parking.</summary>
    public SimDuration Setup { get; init; }

    /// <summary>When service was allowed to begin at the earliest; null for any time.</summary>
    public SimTime? Opens { get; init; }

    /// <summary>When service had to begin at the latest; null for any time.</summary>
    public SimTime? Closes { get; init; }

    /// <summary>How late the service began; zero if it began on time.</summary>
    public SimDuration Late { get; init; }

    /// <summary>The statistics of punctuality at this stop; null unless the routes were simulated on many random days.
    /// </summary>
    internal StopPunctuality? Risk { get; init; }

    /// <summary>The vehicle's load after the stop in each dimension, in the scenario's units.</summary>
    public IReadOnlyList<double> Aboard { get; init; } = [];

    /// <summary>Distance from the previous stop, metres.</summary>
    public double Metres { get; init; }

    /// <summary>The intermediate points of the path from the previous stop; empty for a straight line.</summary>
    public IReadOnlyList<Vec3> Way { get; init; } = [];

    /// <summary>Time spent driving since the stop before.</summary>
    public SimDuration Driving { get; init; }

    /// <summary>Time spent in queues since the stop before, as the driver expected it on joining them.</summary>
    public SimDuration Queued { get; init; }
}

/// <summary>What a vehicle does at a stop.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum RouteStopKind
{
    /// <summary>The vehicle leaves its depot.</summary>
    Start,

    /// <summary>The vehicle picks up a load.</summary>
    Pickup,

    /// <summary>The vehicle delivers a load.</summary>
    Delivery,

    /// <summary>The vehicle ends its tour.</summary>
    End,

    /// <summary>The vehicle serves a place without loading or unloading.</summary>
    Visit,

    /// <summary>The driver takes a break.</summary>
    Break,

    /// <summary>The vehicle charges its battery.</summary>
    Charge,

    /// <summary>The vehicle changes direction on the road, or at a place that it no longer has to serve.</summary>
    Turn,

    /// <summary>The vehicle breaks down; permanently, if the stop has no departure time.</summary>
    Breakdown,

    /// <summary>The vehicle reaches a stop, but the service attempt fails.</summary>
    Failed,
}
