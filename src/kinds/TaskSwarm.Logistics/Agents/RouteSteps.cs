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
    /// <summary>The vehicle's next stop: a charger if one is due, otherwise the route's first stop with its set-up time
    /// added to the service time.</summary>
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

    /// <summary>When to depart for the first stop: just in time for its window to open, but not before now. Depot loads
    /// go aboard only at departure, so they can be reassigned until then.</summary>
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

    /// <summary>Whether the vehicle delays its departure to keep the next ride within its time limit.</summary>
    public bool WaitsToShortenRide(long now) => route.LeaveTime > Math.Max(now, route.ReadyTime)
        && !(Start.InDepot && spec.Duty is { LeavesLate: true });

    /// <summary>The route start after driving to <see cref="NextStop"/> and serving it.</summary>
    public RouteStart AfterServing(Stop stop, RoadLeg leg, long arrival) => new(
        stop.Place, EndOfService(stop, arrival), NextLoad + stop.Change, Start.Driven + leg.Millimetres, InDepot: false)
    {
        Collected = Start.Collected + stop.Collected,
        CollectedGoods = Start.CollectedGoods | stop.CollectedGoods,
        Charged = Start.Charged + (route.NextCharge?.Gain ?? 0) - spec.RangeLostTo(NextLoad, leg.Millimetres),
        Duty = DutyOnLeaving(leg.DepartMicros)?.Drive(arrival - leg.DepartMicros, moves: stop.Place != Start.Place)
            .Serve(spec, stop),
    };

    /// <summary>The route start if the vehicle reaches its current stop but does not serve it.</summary>
    public RouteStart Skipping(Stop stop, long arrival) => Start with
    {
        Time = arrival,
        Load = Start.Load - stop.Change,
        Collected = Start.Collected - stop.Collected,
        Duty = DutyWithout(stop),
    };

    /// <summary>The route start after a tour of <paramref name="length"/> millimetres has ended at <see cref="Home"/>.
    /// A vehicle that ends outside its depot still counts as on tour if it gets another request.</summary>
    public RouteStart AtHome(Vec3 home, long arrival, long turnedAround, long length, long charged, long driving)
    {
        long ready = EndsInDepot || spec.HasOneTour ? turnedAround : arrival;
        RouteStart next = EndsInDepot
            ? new(home, ready, LoadVector.Zero, 0, InDepot: true)
            : new(home, ready, LoadVector.Zero, length, InDepot: false) { Charged = charged };
        return next with { Duty = Start.Duty?.Drive(driving) };
    }

    public DutyLog? DutyWithout(Stop? stop) => stop is { } skipped ? Start.Duty?.Skip(spec, skipped) : Start.Duty;

    /// <summary>The stops of the route's first tour, up to the next reload in the depot.</summary>
    public static IEnumerable<Stop> StopsOfTour(Route route) =>
        route.Stops.TakeWhile(stop => stop.Kind != StopKind.Reload);

    public static bool TakesLoadAt(Stop stop) => stop.Kind == StopKind.Pickup || stop.Request.IsReturn;

    /// <summary>The site with its set-up time added to the service time. No set-up is needed if the previous stop,
    /// <paramref name="before"/>, was at the same place.</summary>
    public static ServiceSite SiteAfter(Vec3 before, ServiceSite site) => site switch
    {
        { SetupMicros: 0 } => site,
        _ when before == site.Place => site with { SetupMicros = 0 },
        _ => site.WithSetupInService(),
    };

    public static long EndOfService(Stop stop, long arrival) => stop.Site.BeginAt(arrival) + stop.ServiceMicros;

    /// <summary>A stop whose service begins no sooner than a time.</summary>
    public static Stop NotBefore(Stop stop, long begin)
    {
        TimeWindow From(TimeWindow window) => window with { Ready = Math.Max(window.Ready, begin) };
        TimeWindow[]? windows = stop.Site.Windows?.Where(window => window.Due >= begin).Select(From).ToArray();
        windows = windows is [] ? null : windows;
        return stop with { Site = stop.Site with { Window = From(stop.Window), Windows = windows } };
    }

    private DutyLog? DutyOnLeaving(long at) =>
        Start.InDepot || Start.Duty is null ? spec.Leave(Start.Duty, at) : Start.Duty;

    private Stop WithSetup(Stop stop) => stop with { Site = SiteAfter(Start.Place, stop.Site) };

    /// <summary>For a pickup with a ride limit, opens the time window no earlier than the planned service. If a route
    /// sheet or a break forces an early departure, the vehicle then waits at the pickup instead of lengthening the
    /// ride.</summary>
    private Stop WithRideHeld(Stop stop) =>
        stop is { Kind: StopKind.Pickup, Request.MaxRideMicros: not null } ? NotBefore(stop, route.BeginOf(0)) : stop;

    private bool IsLoading(Stop stop) => stop.Kind == StopKind.Pickup && stop.Place == spec.Depot;
}
