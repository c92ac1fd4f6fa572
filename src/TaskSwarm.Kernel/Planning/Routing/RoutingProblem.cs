using System.Collections.Immutable;
using System.ComponentModel;
using System.Runtime.CompilerServices;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing.Queues;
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

    /// <summary>Where the vehicle's last tour ends; null for its depot.</summary>
    public Vec3? End { get; init; }

    /// <summary>Where the vehicle's last tour ends: <see cref="End"/>, or else its depot.</summary>
    public Vec3 LastPlace => End ?? Depot;

    /// <summary>The cost and limits of the vehicle's working time; null if there are none.</summary>
    public DutyRules? Duty { get; init; }

    /// <summary>The planning cost of each second from the release of a request to the end of its last stop, in the unit
    /// of <see cref="FixedCost"/>. It is included in a <see cref="Route"/>'s cost, but not in <see cref="CostOf"/>.
    /// </summary>
    public long CostPerResponseSecond { get; init; }

    /// <summary>The skills of the vehicle and its driver, as a bit mask; see <see cref="TransportRequest.Requires"/>.
    /// </summary>
    public ulong Skills { get; init; }

    /// <summary>The vehicle's travel model; null for straight lines at its own pace. Charging, open ends and the cost
    /// of driving time apply only with a model. Messages and snapshots omit the model.</summary>
    [Transient]
    public ITravelModel? Roads
    {
        get => _roads;
        init => _roads = value;
    }

    /// <summary>The factor by which the vehicle's travel times exceed those of a matrix: 1.25 if it drives a fifth
    /// slower.</summary>
    public double TimeFactor { get; init; } = 1;

    /// <summary>Time to charge the full range, microseconds; 0 if the range is restored only between tours, instantly.
    /// </summary>
    public long ChargeMicros { get; init; }

    /// <summary>The range that the vehicle has already used at the start of its first tour, millimetres.</summary>
    public long UsedAtStartMillimetres { get; init; }

    /// <summary>Time to load the vehicle before each tour, microseconds. Loading is the last part of
    /// <see cref="TurnaroundMicros"/>.</summary>
    public long LoadingMicros { get; init; }

    /// <summary>The mass of a drone whose range shrinks with its payload; null if the range does not depend on the
    /// load.</summary>
    public DroneMass? Mass { get; init; }

    /// <summary>Whether the vehicle's last tour ends at its last stop instead of at <see cref="LastPlace"/>.</summary>
    public bool IsOpenEnded { get; init; }

    /// <summary>Whether the vehicle starts directly at its first stop. Its <see cref="Depot"/> is then a virtual place:
    /// trips from there have zero length, and no road leads back.</summary>
    public bool HasOpenStart { get; init; }

    /// <summary>The times that are taken at shared docks, plugs and sites; null to plan as if all were free.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public PlaceCalendar? Calendar { get; init; }

    /// <summary>Whether the vehicle can make only one tour, which is expressed as a turnaround at least as long as the
    /// shift.</summary>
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

    /// <summary>The vehicle's trip between two places, for a departure time in microseconds.</summary>
    public Trip TripAt(Vec3 from, Vec3 to, long departure) =>
        Roads?.Between(this, Roads.Locate(from), Roads.Locate(to), departure) ?? StraightTrip(from, to);

    /// <summary>The straight-line trip between two places, by the vehicle's own pace and detour factor.</summary>
    public Trip StraightTrip(Vec3 from, Vec3 to)
    {
        long way = Way(from, to);
        return new Trip(way, TravelMicros(way));
    }

    /// <summary>The vehicle's latest departure to arrive by a given time, both in microseconds.</summary>
    public long LatestDeparture(Vec3 from, Vec3 to, long arrival) =>
        Roads?.LatestDeparture(this, Roads.Locate(from), Roads.Locate(to), arrival)
        ?? arrival - StraightTrip(from, to).Micros;

    /// <summary>The cost of a number of tours, given their total length in millimetres, and their working and driving
    /// time in microseconds.</summary>
    public double CostOf(int tours, long length, long worked, long driving) =>
        ((double)length * CostPerMillimetre) + ((double)tours * FixedCost) + (Duty?.CostOf(worked, driving) ?? 0);

    /// <summary>The extra range that carrying a load consumes over a distance, both in millimetres.</summary>
    public long RangeLostTo(in LoadVector load, long millimetres) =>
        Mass is null ? 0 : (long)(millimetres * Mass.ExtraFor(load));

    /// <summary>Time to charge for a distance, microseconds.</summary>
    public long ChargingFor(long millimetres) =>
        ChargeMicros == 0 ? 0 : (long)((Int128)millimetres * ChargeMicros / Math.Max(1, RangeMillimetres));

    /// <summary>Time between two tours, microseconds. The vehicle charges fully while it is loaded, so the longer of
    /// the two times applies.</summary>
    /// <param name="used">The range used since the last charge, millimetres.</param>
    public long TurnaroundAfter(long used) => Math.Max(TurnaroundMicros, ChargingFor(used));

    /// <summary>Whether the vehicle has all skills that a request requires.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool IsSkilledFor(TransportRequest request) => (request.Requires & ~Skills) == 0;

    /// <summary>Whether a stop counts against <see cref="DutyRules.MaxStops"/>.</summary>
    public bool Counts(in Stop stop) => stop.Kind == StopKind.Pickup
        ? stop.Place != Depot || (Duty is { CountsTasks: true } && stop.Request.Pickup is not null)
        : stop.Kind is not (StopKind.Reload or StopKind.Charge);

    /// <summary>Returns 1 if a stop adds to the stop count, else 0. <paramref name="door"/> is the place of the
    /// previous stop if that stop counted, and is updated.</summary>
    public int StopsFor(in Stop stop, ref Vec3? door)
    {
        Vec3? before = door;
        door = Counts(stop) ? stop.Place : null;
        return door is not null && (door != before || Duty is { CountsTasks: true }) ? 1 : 0;
    }

    /// <summary>True if <paramref name="other"/> would make the same bids while both are in the depot.</summary>
    public bool IsTwinOf(VehicleSpec other) => this with { Name = other.Name } == other;

    /// <summary>Gives a vehicle restored from a snapshot its travel model back. The vehicle is changed in place,
    /// because routes that shared the instance must still share it, or the next snapshot's bytes would differ.
    /// </summary>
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
    /// <summary>Whether the route holds a request that can still be reassigned, because its load is not aboard and is
    /// not about to be loaded.</summary>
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

/// <summary>The input data of a routing problem that an export in VROOM's solution format needs.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IRoutingFacts
{
    /// <summary>The travel model, which knows each place's row in the matrix if there is a matrix; null without a
    /// model.</summary>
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
    /// <summary>The times at shared places with which the routes fit together; null if they are not planned.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public PlaceCalendar? Calendar { get; init; }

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
