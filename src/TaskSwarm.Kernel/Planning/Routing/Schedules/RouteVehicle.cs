using System.Runtime.CompilerServices;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Routing.Schedules;

/// <summary>A vehicle at the start of its route, as schedules read it. It says which of the vehicle's rules
/// <see cref="RouteSegments"/> can check; the others are left to the <see cref="RouteEvaluator"/>.</summary>
internal class RouteVehicle
{
    public readonly VehicleSpec Spec;
    public readonly RouteStart Start;

    /// <summary>A vehicle that asks its travel model for each trip.</summary>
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

        // By the hour, a trip after the break does not take as long as the one before it, which segments assume.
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

    /// <summary>The range that is used at the start.</summary>
    public Distance Used => new(Start.Driven - Start.Charged);

    public double PerMillimetre { get; }

    public double PerDrivingMicro { get; }

    public double PerWorkingMicro { get; }

    public double PerResponseMicro { get; }

    /// <summary>Whether a travel model times its trips. Open ends, chargers and a price of driving time need one;
    /// without it, trips are straight lines.</summary>
    public bool HasRoads => Spec.Roads is not null;

    public bool IsOpenEnded => HasRoads && Spec.IsOpenEnded;

    /// <summary>Whether it can charge on a tour.</summary>
    public bool Charges { get; }

    public bool HasMaxStops { get; }

    /// <summary>Whether the trips that its segments are given depend on the departure.</summary>
    public bool HasTripsByHour { get; }

    /// <summary>Whether segments place its <see cref="Break"/>: the only one, of a day that has not begun.</summary>
    public bool HasOneBreak { get; }

    public BreakWindow Break { get; }

    /// <summary>Whether its trips follow from their ends alone, without chargers and rush hours.</summary>
    public bool HasFixedTrips => !Charges && Spec.Roads is not { DependsOnTime: true };

    /// <summary>Whether its working time has a cost or a limit, or the times of its stops have a cost.</summary>
    public bool HasWorkingTimeRules { get; }

    /// <summary>Whether segments know all rules and costs of its driver, and what its tours take of its range.
    /// </summary>
    public bool SegmentsKnowRules =>
        !HasWorkingTimeRules && (HasOneBreak || Spec.Duty?.Breaks is null) && Spec.Mass is null;

    public Node NodeOf(Stop stop) => new(stop, Locate(Spec, stop.Place));

    /// <summary>A node that serves only to find feasible positions; see <see cref="Rides.UsableWindowOf"/>.</summary>
    public Node TrialNodeOf(Stop stop) => new(stop, Locate(Spec, stop.Place), Rides.UsableWindowOf(stop));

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

    /// <summary>What the wait of a node's request costs if its service ends at a time; nothing if it goes on there.
    /// </summary>
    public double CostOfResponse(Node node, Instant end) =>
        node.Stop.Kind is StopKind.Delivery or StopKind.DropOff or StopKind.Collection
            ? PerResponseMicro * Math.Max(0, end.Micros - node.Stop.Request.ReleaseMicros)
            : 0;

    /// <summary>This names the other rules, so that a new one goes to the evaluator without a change here.</summary>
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
