using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Routing;

namespace TaskSwarm.Logistics.Agents;

/// <summary>
/// Computes a vehicle's next step and the start of its route after it, without changing anything. A stop leaves the
/// route when the vehicle departs for it, so the route starts where the vehicle will be, not where it is.
/// </summary>
internal sealed class RouteSteps(VehicleSpec spec, Route route)
{
    /// <summary>The next charger, or else the first stop with its set-up time as a part of the service.</summary>
    public Stop NextStop => route.NextCharge?.Stop ?? WithRideHeld(WithSetup(route.Stops[0]));

    public LoadVector NextLoad => Start.InDepot ? route.InitialLoad : Start.Load;

    /// <summary>Where the current tour ends.</summary>
    public Vec3 Home
    {
        get
        {
            if (EndsInDepot)
            {
                return spec.Depot;
            }

            return spec.IsOpenEnded ? Start.Place : spec.LastPlace;
        }
    }

    private RouteStart Start => route.Start;

    private bool EndsInDepot => route.Count > 0 || spec.End is null;

    /// <summary>
    /// Departure to the first stop: as late as the start of its time window allows, but not before now. Loads from the
    /// depot are put aboard when the vehicle leaves it, so that they can be reassigned until then.
    /// </summary>
    public long DepartureAt(long now)
    {
        long earliest = Math.Max(now, route.LeaveTime);
        if ((Start.InDepot && spec.Duty is { LeavesLate: true }) || spec.Duty?.BreakAfter is not null)
        {
            return earliest;
        }

        int first = 0;
        while (Start.InDepot && first < route.Count - 1 && route.Stops[first] is var stop && IsLoading(stop)
            && stop.Window == TimeWindow.Always)
        {
            first++;
        }

        ServiceSite site = SiteAfter(Start.Place, route.Stops[first].Site);
        long arrival = earliest + route.Vehicle.TripAt(Start.Place, site.Place, earliest).Micros;
        long begin = site.BeginAt(arrival);

        // A vehicle that may have to charge on its way has no time to wait.
        bool mayCharge = route.NextCharge is not null || (first > 0 && spec.ChargeMicros > 0);
        return mayCharge || begin == arrival ? earliest : route.Vehicle.LatestDeparture(Start.Place, site.Place, begin);
    }

    /// <summary>Whether the vehicle waits so that a ride that begins next is short enough.</summary>
    public bool HoldsRide(long now) => route.LeaveTime > Math.Max(now, Start.Time)
        && !(Start.InDepot && spec.Duty is { LeavesLate: true });

    /// <summary>The start after the leg to <see cref="NextStop"/> and the service there.</summary>
    public RouteStart AfterServing(Stop stop, RoadLeg leg, long arrival) => new(
        stop.Place, EndOfService(stop, arrival), NextLoad + stop.Change, Start.Driven + leg.Millimetres, InDepot: false)
    {
        Collected = Start.Collected + stop.Collected,
        Charged = Start.Charged + (route.NextCharge?.Gain ?? 0) - spec.RangeLostTo(NextLoad, leg.Millimetres),
        Duty = DutyOnLeaving(leg.DepartMicros)?.Drive(arrival - leg.DepartMicros, moves: stop.Place != Start.Place)
            .Serve(spec, stop),
    };

    /// <summary>The start if the vehicle reaches its current stop but does not serve it.</summary>
    public RouteStart Skipping(Stop stop, long arrival) => Start with
    {
        Time = arrival,
        Load = Start.Load - stop.Change,
        Collected = Start.Collected - stop.Collected,
        Duty = DutyWithout(stop),
    };

    /// <summary>The start at <see cref="Home"/>, after a tour of a length in millimetres. From an end outside its depot
    /// the vehicle goes on as on tour, if it gets another request.</summary>
    public RouteStart AtHome(Vec3 home, long arrival, long length, long charged, long driving)
    {
        long ready = arrival + (EndsInDepot || spec.HasOneTour ? spec.TurnaroundAfter(length - charged) : 0);
        RouteStart next = EndsInDepot
            ? new(home, ready, LoadVector.Zero, 0, InDepot: true)
            : new(home, ready, LoadVector.Zero, length, InDepot: false) { Charged = charged };
        return next with { Duty = Start.Duty?.Drive(driving) };
    }

    public DutyLog? DutyWithout(Stop? stop) => stop is { } skipped ? Start.Duty?.Skip(spec, skipped) : Start.Duty;

    /// <summary>The stops until the vehicle is next in its depot between two tours.</summary>
    public static IEnumerable<Stop> StopsOfTour(Route route) =>
        route.Stops.TakeWhile(stop => stop.Kind != StopKind.Reload);

    public static bool TakesLoadAt(Stop stop) => stop.Kind == StopKind.Pickup || stop.Request.IsReturn;

    /// <summary>A site as a vehicle from a place serves it: its set-up, if any is due, is a part of the service.
    /// </summary>
    public static ServiceSite SiteAfter(Vec3 before, ServiceSite site) => site switch
    {
        { SetupMicros: 0 } => site,
        _ when before == site.Place => site with { SetupMicros = 0 },
        _ => site.WithSetupInService(),
    };

    public static long EndOfService(Stop stop, long arrival) => stop.Site.BeginAt(arrival) + stop.ServiceMicros;

    private DutyLog? DutyOnLeaving(long at) =>
        Start.InDepot || Start.Duty is null ? spec.Leave(Start.Duty, at) : Start.Duty;

    private Stop WithSetup(Stop stop) => stop with { Site = SiteAfter(Start.Place, stop.Site) };

    /// <summary>A vehicle that has to leave early, as a sheet or a break may demand, waits at the door instead.
    /// </summary>
    private Stop WithRideHeld(Stop stop)
    {
        if (stop is not { Kind: StopKind.Pickup, Request.MaxRideMicros: not null })
        {
            return stop;
        }

        long begin = route.BeginOf(0);
        TimeWindow From(TimeWindow window) => window with { Ready = Math.Max(window.Ready, begin) };
        TimeWindow[]? windows = stop.Site.Windows?.Where(window => window.Due >= begin).Select(From).ToArray();
        return stop with { Site = stop.Site with { Window = From(stop.Window), Windows = windows } };
    }

    private bool IsLoading(Stop stop) => stop.Kind == StopKind.Pickup && stop.Place == spec.Depot;
}
