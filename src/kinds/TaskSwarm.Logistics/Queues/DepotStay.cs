using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Routing.Queues;
using TaskSwarm.Logistics.Agents;

namespace TaskSwarm.Logistics.Queues;

/// <summary>A vehicle's stay in its depot between two tours: charging at a plug after a tour, and loading at a dock
/// before the next. The route starts when both are done. Times are microseconds.</summary>
internal sealed class DepotStay(
    FleetPlan plan, VehicleSpec spec, OwnedRoute own, PlaceVisit visit, WakeTimer timer, VehicleBookings bookings)
{
    private readonly long _longestWait = LongestWait(plan, spec);

    private bool _isLoaded;

    /// <summary>Since when the vehicle waits for the time that it has booked at a dock.</summary>
    private long? _waitsSince;

    /// <summary>When the vehicle came back, and how long it must charge, until it queues for a plug.</summary>
    private (long Since, long Length)? _recharge;

    /// <summary>Whether the vehicle waits for the time that it has booked at a plug.</summary>
    public bool AwaitsPlug => _recharge is not null;

    /// <summary>The loading time still needed before departure; 0 once loading has been requested or is done.</summary>
    public long LoadingAhead =>
        Route.Start.InDepot && !_isLoaded && visit.For != StayFor.Loading ? spec.LoadingMicros : 0;

    private Route Route => own.Route;

    /// <summary>The worst-case wait for a dock, when all other vehicles of the depot are loaded first.</summary>
    public static long LongestWait(FleetPlan plan, VehicleSpec spec) =>
        plan.Places.DepotAt(spec.Depot)?.Capacity is int docks
            ? (plan.Fleet.Count(other => SharesDocks(spec, other)) - 1) / docks * spec.LoadingMicros
            : 0;

    /// <summary>On return to the depot, queues for a charging plug if the number of plugs is limited.</summary>
    /// <param name="context">The vehicle's context.</param>
    /// <param name="used">The range to recharge, in millimetres.</param>
    public void OnBack(AgentContext context, long used)
    {
        if (spec.ChargingFor(used) is > 0 and long stay && plan.Places.PlugsAt(spec.Depot) is not null)
        {
            _recharge = (context.Now.Micros, stay);
            QueueForPlugIfDue(context);
        }
    }

    public void OnLeft() => _isLoaded = false;

    public void OnBreakdown() => (_waitsSince, _recharge) = (null, null);

    /// <summary>When a vehicle that is back at a time is ready for its next tour, with the wait for its plug.</summary>
    public long ReadyAfter(long arrival, long used) => Math.Max(
        arrival + spec.TurnaroundAfter(used),
        bookings.Next is { } plug ? Math.Max(arrival, plug.Begin) + spec.ChargingFor(used) + spec.LoadingMicros : 0);

    /// <summary>Tells the route whether the vehicle still has to book a dock.</summary>
    public void UpdateRoute(long now)
    {
        bool isLoaded = Route.Start.InDepot && spec.LoadingMicros > 0 && (LoadingAhead == 0 || IsPast(now));
        if (Route.Start.IsLoaded != isLoaded)
        {
            own.StartFrom(Route.Start with { IsLoaded = isLoaded });
        }
    }

    /// <summary>The stay at the dock for a departure: no sooner than need be, so that later orders can join the tour,
    /// and in time for a binding route sheet.</summary>
    public PlaceStay LoadingFor(PlaceStay loading, long departure)
    {
        long earliest = Math.Max(loading.Earliest, departure - _longestWait - spec.LoadingMicros);
        return loading with
        {
            Begin = Math.Max(loading.Begin, earliest),
            Earliest = earliest,
            Latest = DueBySheet(departure) - spec.LoadingMicros ?? loading.Latest,
        };
    }

    /// <summary>Ends a loading or charging stay whose time is up, and leaves the queue for a dock if nothing is left to
    /// load. True while the vehicle is queueing, loading or charging.</summary>
    public bool IsBusy(AgentContext context)
    {
        if (!QueueForPlugIfDue(context))
        {
            return true;
        }

        // The route keeps its late start, so that the vehicle does not bid again as if a dock were free.
        if (visit.For == StayFor.Loading && visit.Begin > context.Now.Micros && Route.Count == 0 && own.OpenRound == 0)
        {
            visit.Leave(context, context.Now.Micros);
        }

        if (visit.For is StayFor.Loading or StayFor.Recharging)
        {
            if (visit.End is not long end || timer.TrySetBy(context, end))
            {
                return true;
            }

            _isLoaded = visit.For == StayFor.Loading;
            visit.Leave(context, context.Now.Micros);
        }

        _isLoaded &= Route.Count > 0;
        _waitsSince = Route.Count > 0 ? _waitsSince : null;
        return false;
    }

    /// <summary>Joins the loading queue at the booked time, or else early enough that even the worst-case wait would
    /// not delay the departure.</summary>
    /// <returns>False if it is not time yet.</returns>
    public bool TryBeginLoading(AgentContext context, long departure)
    {
        // A route starts no earlier than the time of replanning, but the sheet's vehicle may be queueing by then.
        long ready = IsPast(context.Now.Micros)
            ? plan.Kept.PastOf(FleetAgentIds.IndexOf(context.Self))!.Ready
            : Route.Start.Time;
        long from = Math.Max(ready, departure - _longestWait) - spec.LoadingMicros;
        if (timer.TrySetBy(context, from))
        {
            _waitsSince = null;
            return false;
        }

        if (Route.ReadyTime > Route.Start.Time && timer.TrySetBy(context, Route.ReadyTime - spec.LoadingMicros))
        {
            _waitsSince ??= context.Now.Micros;
            return false;
        }

        long leaveBy = DueBySheet(departure) ?? LatestDeparture();
        SharedPlace depot = plan.Places.DepotAt(spec.Depot)!;
        visit.Join(context, depot, StayFor.Loading, spec.LoadingMicros, leaveBy, _waitsSince);
        visit.CountEarlierWait();
        _waitsSince = null;
        return true;
    }

    /// <summary>Moves the route's start so that it is no earlier than the end of the depot stay.</summary>
    /// <param name="earlierEnd">The stay's expected end before the queue's latest message; null if unknown.</param>
    /// <returns>Whether the route's start was set.</returns>
    public bool TryMoveStart(long? earlierEnd)
    {
        bool wasHeldUp = Route.Start.Time == earlierEnd && visit.For == StayFor.Loading;
        if (visit.End is not long end || (!wasHeldUp && end <= Route.Start.Time))
        {
            return false;
        }

        own.StartFrom(Route.Start with { Time = end });
        return true;
    }

    /// <returns>False if the vehicle still waits for the time that it has booked.</returns>
    private bool QueueForPlugIfDue(AgentContext context)
    {
        if (_recharge is not var (since, length))
        {
            return true;
        }

        if (timer.TrySetBy(context, bookings.Next?.Begin ?? 0))
        {
            return false;
        }

        _recharge = null;
        visit.Join(context, plan.Places.PlugsAt(spec.Depot)!, StayFor.Recharging, length, LatestDeparture(), since);
        visit.CountEarlierWait();
        return true;
    }

    /// <summary>Whether a route sheet is still being replayed, in which vehicles queue as they did.</summary>
    private bool IsPast(long now) => now < plan.Kept.Now && plan.Kept.Times is not null;

    private static bool SharesDocks(VehicleSpec one, VehicleSpec other) =>
        other.Depot == one.Depot && other.Shift.Ready <= one.Shift.Due && one.Shift.Ready <= other.Shift.Due;

    /// <summary>The departures of a binding route sheet give the order of loading, also if a vehicle would leave sooner
    /// by itself; null without such a sheet.</summary>
    private long? DueBySheet(long departure) => plan.Kept.Times is { IsBinding: true } times
        ? Math.Max(departure, Math.Min(times.DepartureOf(Route, departure, isAsIs: true), LatestDeparture()))
        : null;

    private long LatestDeparture() => Route.Count == 0
        ? TimeWindow.Latest
        : Route.Vehicle.LatestDeparture(spec.Depot, Route.Stops[0].Place, Route.LatestOf(0));
}
