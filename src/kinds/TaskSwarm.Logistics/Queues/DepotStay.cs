using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Logistics.Agents;

namespace TaskSwarm.Logistics.Queues;

/// <summary>A vehicle's stay in its depot between two tours: charging at a plug after a tour, and loading at a dock
/// before the next. The route starts when both are done. Times are microseconds.</summary>
internal sealed class DepotStay(FleetPlan plan, VehicleSpec spec, OwnedRoute own, PlaceVisit visit, WakeTimer timer)
{
    private readonly long _longestWait = LongestWait(plan, spec);

    private bool _isLoaded;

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
        if (spec.ChargingFor(used) is > 0 and long stay && plan.Places.PlugsAt(spec.Depot) is { } plugs)
        {
            visit.Join(context, plugs, StayFor.Recharging, stay, LatestDeparture());
        }
    }

    public void OnLeft() => _isLoaded = false;

    /// <summary>Ends a loading or charging stay whose time is up, and leaves the queue for a dock if nothing is left to
    /// load. True while the vehicle is queueing, loading or charging.</summary>
    public bool IsBusy(AgentContext context)
    {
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
        return false;
    }

    /// <summary>Joins the loading queue early enough that even the worst-case wait would not delay the departure.
    /// </summary>
    /// <returns>False if it is not time yet.</returns>
    public bool TryBeginLoading(AgentContext context, long departure)
    {
        // A route starts no earlier than the time of replanning, but the sheet's vehicle may be queueing by then.
        bool mayBeQueueing = context.Now.Micros < plan.Kept.Now && plan.Kept.Times is not null;
        long ready = mayBeQueueing ? plan.Kept.PastOf(FleetAgentIds.IndexOf(context.Self))!.Ready : Route.Start.Time;
        long from = Math.Max(ready, departure - _longestWait) - spec.LoadingMicros;
        if (timer.TrySetBy(context, from))
        {
            return false;
        }

        // With a binding route sheet, its departure times give the loading order.
        long leaveBy = plan.Kept.Times is { IsBinding: true } ? departure : LatestDeparture();
        visit.Join(context, plan.Places.DepotAt(spec.Depot)!, StayFor.Loading, spec.LoadingMicros, leaveBy);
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

    private static bool SharesDocks(VehicleSpec one, VehicleSpec other) =>
        other.Depot == one.Depot && other.Shift.Ready <= one.Shift.Due && one.Shift.Ready <= other.Shift.Due;

    private long LatestDeparture() => Route.Count == 0
        ? TimeWindow.Latest
        : Route.Vehicle.LatestDeparture(spec.Depot, Route.Stops[0].Place, Route.LatestOf(0));
}
