using System.Runtime.CompilerServices;
using TaskSwarm.Kernel.Routing.Queues;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Routing.Schedules;

/// <summary>A vehicle and its start state, prepared for schedule computations. Also tells which of the vehicle's rules
/// <see cref="RouteSegments"/> can check; the others are left to the <see cref="RouteEvaluator"/>.</summary>
internal class RouteVehicle
{
    public readonly VehicleSpec Spec;
    public readonly RouteStart Start;

    /// <summary>Creates a vehicle that queries its travel model for each trip, without a precomputed table.</summary>
    public RouteVehicle(VehicleSpec spec, in RouteStart start)
        : this(spec, start, Locate(spec, start.Place), Locate(spec, spec.Depot), Locate(spec, spec.LastPlace),
            hasTripsByHour: spec.Roads is { DependsOnTime: true })
    {
    }

    protected RouteVehicle(
        VehicleSpec spec, in RouteStart start, Waypoint origin, Waypoint depot, Waypoint end, bool hasTripsByHour)
    {
        Spec = spec;
        Start = start;
        HasTripsByHour = hasTripsByHour;
        Origin = new Node(Tours.ReloadAt(start.Place, stayMicros: 0), origin);
        Depot = new Node(Tours.ReloadOf(spec), depot);
        End = new Node(Tours.ReloadAt(spec.LastPlace, stayMicros: 0), end);
        ShiftEnd = new Instant(spec.Shift.Due);
        Charges = HasRoads && spec.ChargeMicros > 0;
        Range = new Distance(spec.RangeMillimetres);
        PerMillimetre = spec.CostPerMillimetre;
        PerDrivingMicro = HasRoads ? (spec.Duty?.CostPerDrivingSecond ?? 0) / 1e6 : 0;
        PerWorkingMicro = (spec.Duty?.CostPerSecond ?? 0) / 1e6;
        HasMaxStops = spec.Duty?.MaxStops < int.MaxValue;
        PerResponseMicro = spec.CostPerResponseSecond / 1e6;
        HasWorkingTimeRules = PerResponseMicro > 0 || (spec.Duty is { } duty && duty != WithoutWorkingTime(duty));

        // Segments assume that a break does not change a trip's duration, so they cannot place it on time-dependent
        // roads.
        if (spec.Duty?.Breaks is [{ DurationMicros: > 0 } only] && start is { InDepot: true, Duty: null }
            && !hasTripsByHour)
        {
            HasOneBreak = true;
            Break = BreakWindow.Of(only);
        }
    }

    /// <summary>Where the route starts.</summary>
    public Node Origin { get; }

    /// <summary>The stop between two tours.</summary>
    public Node Depot { get; }

    /// <summary>Where the last tour ends.</summary>
    public Node End { get; }

    public Instant StartTime => new(Start.Time);

    public Instant ShiftEnd { get; }

    public Distance Range { get; }

    /// <summary>The range already consumed at the start of the route.</summary>
    public Distance Used => new(Start.Driven - Start.Charged);

    public double PerMillimetre { get; }

    public double PerDrivingMicro { get; }

    public double PerWorkingMicro { get; }

    public double PerResponseMicro { get; }

    /// <summary>Whether the vehicle has a travel model; without one, trips are straight lines. Open ends, chargers and
    /// a cost of driving time need a model.</summary>
    public bool HasRoads => Spec.Roads is not null;

    public bool IsOpenEnded => HasRoads && Spec.IsOpenEnded;

    /// <summary>Whether the vehicle can charge during a tour.</summary>
    public bool Charges { get; }

    public bool HasMaxStops { get; }

    /// <summary>Whether the travel times that the vehicle's segments use depend on the departure time.</summary>
    public bool HasTripsByHour { get; }

    /// <summary>Whether segments handle the driver's <see cref="Break"/>. They can if it is the only break, the shift
    /// has not begun, and travel times are constant.</summary>
    public bool HasOneBreak { get; }

    public BreakWindow Break { get; }

    /// <summary>Whether a trip depends only on its end points: the vehicle does not charge, and travel times are
    /// constant.</summary>
    public bool HasFixedTrips => !Charges && Spec.Roads is not { DependsOnTime: true };

    /// <summary>Whether the vehicle's working time has a cost or a limit, or response times have a cost.</summary>
    public bool HasWorkingTimeRules { get; }

    /// <summary>Whether segments cover all of the driver's rules and costs, and the range consumption, which must not
    /// depend on the load. They know no queues.</summary>
    public bool SegmentsKnowRules => !HasWorkingTimeRules && (HasOneBreak || Spec.Duty?.Breaks is null)
        && Spec is { Mass: null, Calendar: null };

    /// <summary>See <see cref="VehicleSpec.Calendar"/>.</summary>
    public virtual PlaceCalendar? Calendar => Spec.Calendar;

    public Node NodeOf(Stop stop) => new(stop, Locate(Spec, stop.Place));

    /// <summary>Creates a node with a tightened time window, only for finding feasible positions; see
    /// <see cref="PendingRideTimeLimits.UsableWindowOf"/>.</summary>
    public Node TrialNodeOf(Stop stop) =>
        new(stop, Locate(Spec, stop.Place), PendingRideTimeLimits.UsableWindowOf(stop));

    /// <summary>The place of a node as the vehicle's travel model knows it.</summary>
    public virtual Waypoint WaypointOf(Node node) => node.At;

    public Trip TripBetween(Node from, Node to, Instant departure)
    {
        if (Spec.Roads is not { } roads)
        {
            return Spec.StraightTrip(from.At.Place, to.At.Place);
        }

        return IsOpenEnded && to == End ? default : roads.Between(Spec, from.At, to.At, departure.Micros);
    }

    /// <summary>The cost of a trip's length and of its driving time.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public double CostOf(Trip trip) => (PerMillimetre * trip.Millimetres) + (PerDrivingMicro * trip.Micros);

    /// <summary>The cost of a request's response time if its service at a node ends at <paramref name="end"/>; 0 unless
    /// the node is the request's last stop.</summary>
    public double CostOfResponse(Node node, Instant end) =>
        node.Stop.Kind is StopKind.Delivery or StopKind.DropOff or StopKind.Collection
            ? PerResponseMicro * Math.Max(0, end.Micros - node.Stop.Request.ReleaseMicros)
            : 0;

    /// <summary>Copies only the rules that do not depend on working time. A newly added rule thus counts as a
    /// working-time rule, and is left to the evaluator without a change here.</summary>
    private static DutyRules WithoutWorkingTime(DutyRules duty) => new()
    {
        CostPerDrivingSecond = duty.CostPerDrivingSecond,
        MaxStops = duty.MaxStops,
        CountsTasks = duty.CountsTasks,
        Breaks = duty.Breaks,
        TakesAllBreaks = duty.TakesAllBreaks,
    };

    private static Waypoint Locate(VehicleSpec spec, Vec3 place) =>
        spec.Roads?.Locate(place) ?? new Waypoint(place, -1);
}
