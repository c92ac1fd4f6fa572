using System.Runtime.CompilerServices;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Routing.Queues;
using TaskSwarm.Kernel.Routing.Schedules;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Routing;

/// <summary>A vehicle in a search, whose trips come from a table.</summary>
internal sealed class SearchVehicle : RouteVehicle
{
    private const long NanosPerMicro = 1000;

    /// <summary>Nanoseconds for each unit of <see cref="TripTable.Time"/>.</summary>
    private readonly long _pace;
    private readonly RoutingModel _model;

    /// <param name="route">Its route before the search.</param>
    /// <param name="trips">A table that suits it.</param>
    /// <param name="locate">Gives a place its number in the table.</param>
    /// <param name="model">The problem of the search.</param>
    public SearchVehicle(Route route, TripTable trips, Func<Vec3, Waypoint> locate, RoutingModel model)
        : base(
            route.Vehicle, route.Start, locate(route.Start.Place), locate(route.Vehicle.Depot),
            EndOf(route.Vehicle, trips, locate), hasTripsByHour: false)
    {
        Trips = trips;
        _model = model;
        HasPrices = model.Terms.HasPrices;
        Reloads = !Spec.HasOneTour;
        _pace = HasRoads ? NanosPerMicro : Spec.PaceNanos;
        MicrosPerTime = (float)_pace / NanosPerMicro;

        // The prices of the terms depend on the working time, of which a break is a part.
        NeedsEvaluator = !HasFixedTrips || !SegmentsKnowRules || (HasOneBreak && HasPrices) || model.NeedsTimes;
        HasExactEstimates = !NeedsEvaluator && !HasPrices && !HasMaxStops;
    }

    public TripTable Trips { get; }

    /// <summary>Microseconds for each unit of <see cref="TripTable.Time"/>.</summary>
    public float MicrosPerTime { get; }

    public int Index { get; init; }

    /// <summary>What its route counts more than that of a vehicle that can start at once, which so wins a tie.
    /// </summary>
    public double CostOfLateStart { get; init; }

    /// <summary>The first vehicle that equals it while both are idle.</summary>
    public int Type { get; init; }

    /// <summary>Whether its route neither gains nor loses a stop.</summary>
    public bool IsPinned { get; init; }

    /// <summary>Whether it may make several tours.</summary>
    public bool Reloads { get; }

    /// <summary>See <see cref="PlanTerms.HasPrices"/>.</summary>
    public bool HasPrices { get; }

    /// <summary>Whether segments alone cannot tell if its routes are feasible, or what they cost.</summary>
    public bool NeedsEvaluator { get; }

    /// <summary>Whether segments judge and price an insertion exactly, and do not only bound it.</summary>
    public bool HasExactEstimates { get; }

    public override PlaceCalendar? Calendar => _model.Calendar;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Trip TripBetween(int from, int to)
    {
        ulong nanos = (ulong)(Trips.Time(from, to) * _pace);
        return new Trip(Trips.Way(from, to), (long)((nanos + NanosPerMicro - 1) / NanosPerMicro));
    }

    /// <summary>The cost of a trip, without working out its time.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public double CostBetween(int from, int to) =>
        (PerMillimetre * Trips.Way(from, to)) + (PerDrivingMicro * Trips.Time(from, to));

    public override Waypoint WaypointOf(Node node) => Trips.Waypoints[node.At.Node];

    private static Waypoint EndOf(VehicleSpec spec, TripTable trips, Func<Vec3, Waypoint> locate) =>
        spec is { IsOpenEnded: true, Roads: not null }
            ? new Waypoint(spec.LastPlace, trips.Nowhere)
            : locate(spec.LastPlace);
}
