using System.Collections.Immutable;
using System.ComponentModel;
using System.Runtime.CompilerServices;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Routing;

/// <summary>
/// Input of a router: which vehicle moves which loads, in which order of stops (pickup and delivery with time windows).
/// A plan costs the length of all tours, driven parts included, each at its vehicle's rate, plus the fixed cost of
/// every vehicle that leaves or has left its depot, plus working time where it costs something.
/// </summary>
public sealed class RoutingProblem
{
    /// <summary>The available vehicles. Their routes are the initial solution; they keep the loads aboard.</summary>
    public required IReadOnlyList<VehicleState> Vehicles { get; init; }

    /// <summary>The requests that can be given to any vehicle.</summary>
    public required IReadOnlyList<TransportRequest> Requests { get; init; }

    /// <summary>Limit on the insertions into routes that a search tries; the router's own limit applies too.</summary>
    public long EffortLimit { get; init; } = long.MaxValue;

    /// <summary>All places, each once.</summary>
    public IReadOnlyList<Vec3> Places() =>
    [
        .. Requests.SelectMany(r => new[] { (r.Pickup ?? r.Delivery).Place, r.Delivery.Place })
            .Concat(Vehicles.SelectMany(v => new[] { v.Start.Place, v.Vehicle.Depot, v.Vehicle.LastPlace }))
            .Concat(Vehicles.SelectMany(v => v.Stops.Select(s => s.Place)))
            .Distinct(),
    ];
}

/// <summary>The capabilities and costs of a vehicle. Immutable and shared.</summary>
/// <param name="Name">The agent's name.</param>
/// <param name="Depot">Start and end of its tours; the last one can end elsewhere, see <see cref="End"/>.</param>
/// <param name="Capacity">Capacity in each dimension.</param>
/// <param name="PaceNanos">Nanoseconds per millimetre of road: 60,000 at 60 km/h.</param>
/// <param name="DetourPermille">Ratio of driven to straight-line distance, thousandths: 1,000 for a drone.</param>
/// <param name="RangeMillimetres">Maximum length of a tour before it returns to the depot.</param>
/// <param name="Shift">Its shift: it leaves the depot no earlier and returns no later.</param>
/// <param name="CostPerMillimetre">Cost per millimetre, in the scenario's smallest unit of cost.</param>
/// <param name="FixedCost">Cost of a tour regardless of its length, same unit.</param>
/// <param name="TurnaroundMicros">Time between two tours (reload, swap the battery), microseconds.</param>
public sealed record VehicleSpec(
    string Name,
    Vec3 Depot,
    LoadVector Capacity,
    long PaceNanos,
    long DetourPermille,
    long RangeMillimetres,
    TimeWindow Shift,
    long CostPerMillimetre,
    long FixedCost,
    long TurnaroundMicros = 0)
{
    [Transient]
    private ITravelModel? _roads;

    /// <summary>Where its last tour ends; null for its depot.</summary>
    public Vec3? End { get; init; }

    /// <summary>Where its last tour ends.</summary>
    public Vec3 LastPlace => End ?? Depot;

    /// <summary>Cost and limits of its working time; null if there are none.</summary>
    public DutyRules? Duty { get; init; }

    /// <summary>What plans count for each second from the release of a request to the end of its last stop, in the
    /// unit of <see cref="FixedCost"/>. It is a part of a <see cref="Route"/>'s cost, but not of <see cref="CostOf"/>.
    /// </summary>
    public long CostPerResponseSecond { get; init; }

    /// <summary>The skills of the vehicle and its driver, one bit for each that requests require.</summary>
    public ulong Skills { get; init; }

    /// <summary>Its travel times and lengths; null for straight lines at its pace. Charging, open ends and the
    /// cost of driving time count only with a model. Messages and snapshots do not carry it.</summary>
    [Transient]
    public ITravelModel? Roads
    {
        get => _roads;
        init => _roads = value;
    }

    /// <summary>Its travel times over those of a matrix: 1.25 if it drives a fifth slower.</summary>
    public double TimeFactor { get; init; } = 1;

    /// <summary>Time to charge its whole range, microseconds; 0 if it gets its range back only between two tours, in no
    /// time.</summary>
    public long ChargeMicros { get; init; }

    /// <summary>The range that it lacks at the start of its first tour, millimetres.</summary>
    public long UsedAtStartMillimetres { get; init; }

    /// <summary>Time to load it before each tour, microseconds. It is the last part of <see cref="TurnaroundMicros"/>.
    /// </summary>
    public long LoadingMicros { get; init; }

    /// <summary>Null unless it is a drone whose range holds only without a load.</summary>
    public DroneMass? Mass { get; init; }

    /// <summary>Whether its last tour ends at its last stop instead of <see cref="LastPlace"/>.</summary>
    public bool IsOpenEnded { get; init; }

    /// <summary>Whether it appears at its first stop. Its <see cref="Depot"/> is then a place from which the roads have
    /// no length, and to which none leads.</summary>
    public bool HasOpenStart { get; init; }

    /// <summary>A turnaround as long as the shift stands for one tour only.</summary>
    public bool HasOneTour => Shift.Ready + TurnaroundMicros >= Shift.Due;

    /// <summary>A range that never restricts a tour.</summary>
    public const long Unlimited = long.MaxValue / 8;

    /// <summary>Straight-line distance in whole millimetres, rounded up, so that a feasible plan is also feasible with
    /// the exact distance. Symmetric; zero only between equal places.</summary>
    public static long StraightWay(Vec3 from, Vec3 to) => (long)Math.Ceiling(1000.0 * from.DistanceTo(to));

    /// <summary>Distance for this vehicle between two places, millimetres, rounded up.</summary>
    public long Way(Vec3 from, Vec3 to)
    {
        long straight = VehicleSpec.StraightWay(from, to);
        return DetourPermille == 1000 ? straight : ((straight * DetourPermille) + 999) / 1000;
    }

    /// <summary>Travel time for a distance at the vehicle's own speed, microseconds, rounded up.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public long TravelMicros(long millimetres) => ((millimetres * PaceNanos) + 999) / 1000;

    /// <summary>Its trip between two places if it leaves at a time, in microseconds.</summary>
    public Trip TripAt(Vec3 from, Vec3 to, long departure) =>
        Roads?.Between(this, Roads.Locate(from), Roads.Locate(to), departure) ?? StraightTrip(from, to);

    /// <summary>Its trip between two places by its own pace and detour.</summary>
    public Trip StraightTrip(Vec3 from, Vec3 to)
    {
        long way = Way(from, to);
        return new Trip(way, TravelMicros(way));
    }

    /// <summary>Its latest departure to arrive by a time, both in microseconds.</summary>
    public long LatestDeparture(Vec3 from, Vec3 to, long arrival) =>
        Roads?.LatestDeparture(this, Roads.Locate(from), Roads.Locate(to), arrival)
        ?? arrival - StraightTrip(from, to).Micros;

    /// <summary>Cost of some tours: of their length in millimetres, and their working and driving time in
    /// microseconds.</summary>
    public double CostOf(int tours, long length, long worked, long driving) =>
        ((double)length * CostPerMillimetre) + ((double)tours * FixedCost) + (Duty?.CostOf(worked, driving) ?? 0);

    /// <summary>The range that a load takes on a way beyond its length, both in millimetres.</summary>
    public long RangeLostTo(in LoadVector load, long millimetres) =>
        Mass is null ? 0 : (long)(millimetres * Mass.ExtraFor(load));

    /// <summary>Time to charge for a distance, microseconds.</summary>
    public long ChargingFor(long millimetres) =>
        ChargeMicros == 0 ? 0 : (long)((Int128)millimetres * ChargeMicros / Math.Max(1, RangeMillimetres));

    /// <summary>Time between two tours, microseconds: it is charged fully while it is loaded.</summary>
    /// <param name="used">The range used since the last charge, millimetres.</param>
    public long TurnaroundAfter(long used) => Math.Max(TurnaroundMicros, ChargingFor(used));

    /// <summary>Whether it has all skills that a request requires.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool IsSkilledFor(TransportRequest request) => (request.Requires & ~Skills) == 0;

    /// <summary>Whether a stop counts against <see cref="DutyRules.MaxStops"/>.</summary>
    public bool Counts(in Stop stop) => stop.Kind == StopKind.Pickup
        ? stop.Place != Depot || (Duty is { CountsTasks: true } && stop.Request.Pickup is not null)
        : stop.Kind is not (StopKind.Reload or StopKind.Charge);

    /// <summary>What a stop adds to the count after one that counted at <paramref name="door"/>.</summary>
    public int StopsFor(in Stop stop, ref Vec3? door)
    {
        Vec3? before = door;
        door = Counts(stop) ? stop.Place : null;
        return door is not null && (door != before || Duty is { CountsTasks: true }) ? 1 : 0;
    }

    /// <summary>True if <paramref name="other"/> would make the same bids while both are in the depot.</summary>
    public bool IsTwinOf(VehicleSpec other) => this with { Name = other.Name } == other;

    /// <summary>Gives a vehicle from a snapshot its travel model back. A copy would not do: routes that have shared
    /// the vehicle must still share it, or the next snapshot would have other bytes.</summary>
    internal void RestoreRoads(ITravelModel? roads) => _roads ??= roads;
}

/// <summary>A vehicle and the part of its tour that can still change.</summary>
/// <param name="Vehicle">Its current capabilities.</param>
/// <param name="Start">Place, time and load from which its route continues.</param>
/// <param name="Stops">Its route.</param>
/// <param name="Aboard">Numbers of the requests whose loads are aboard.</param>
public sealed record VehicleState(
    VehicleSpec Vehicle, RouteStart Start, IReadOnlyList<Stop> Stops, IReadOnlyList<int> Aboard)
{
    /// <summary>Whether the route holds a request that can still be reassigned: its load is neither aboard nor about to
    /// be.</summary>
    public bool IsOpen(int request)
    {
        int first = -1;
        for (int k = 0; k < Stops.Count && first < 0; k++)
        {
            first = Stops[k].Request.Id == request ? k : -1;
        }

        return first >= 0 && !Aboard.Contains(request)
            && (Stops[first].Kind is StopKind.Pickup or StopKind.Collection
            || (Stops[first].Kind == StopKind.DropOff
                && (Start.InDepot || Stops.Take(first).Any(static s => s.Kind == StopKind.Reload))));
    }
}

/// <summary>What a solution in VROOM's format repeats of its problem.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IRoutingFacts
{
    /// <summary>Knows the row of each place in the matrix, if there is one.</summary>
    ITravelModel? Roads { get; }

    /// <summary>The request of a task; null if there is none.</summary>
    TransportRequest? RequestOf(TaskId task);

    /// <summary>The vehicle of an agent; null if it has none, or if that is not known.</summary>
    VehicleSpec? VehicleOf(AgentId agent) => null;
}

/// <summary>The plan of a router.</summary>
/// <param name="Routes">The stops of each vehicle in order, in the vehicles' order.</param>
/// <param name="Carriers">The vehicle of each request, as indices into the problem's lists; -1 for a request that fits
/// into no route.</param>
/// <param name="Cost">Total cost; see <see cref="RoutingProblem"/>.</param>
/// <param name="Effort">Computational effort in insertions tried: equal on every machine, so that it may cost simulated
/// time.</param>
public sealed record RoutingPlan(
    IReadOnlyList<IReadOnlyList<Stop>> Routes, IReadOnlyList<int> Carriers, long Cost, long Effort)
{
    /// <summary>Indices of the requests that fit into no route, ascending.</summary>
    public IReadOnlyList<int> Unplaced => [.. Enumerable.Range(0, Carriers.Count).Where(r => Carriers[r] < 0)];
}

/// <summary>
/// A centralised strategy for pickup and delivery. Deterministic: the same problem and random stream state give the
/// same plan on every machine.
/// </summary>
public interface IRouter : IStrategyPart
{
    /// <summary>The strategy's name in scenario files.</summary>
    string Name { get; }

    /// <summary>Why the router does not support a problem, naming the missing feature or the size limit; null if it
    /// does.</summary>
    string? Objection(RoutingProblem problem);

    /// <summary>Computes a plan.</summary>
    /// <param name="problem">A problem that the router supports.</param>
    /// <param name="random">The strategy's own stream.</param>
    /// <returns>A plan that respects time windows, capacities, ranges and working times. Loads already aboard are
    /// delivered even if late.</returns>
    RoutingPlan Plan(RoutingProblem problem, RandomStream random);
}
