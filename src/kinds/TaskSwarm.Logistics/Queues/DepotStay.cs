using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Logistics.Agents;

namespace TaskSwarm.Logistics.Queues;

/// <summary>What a vehicle needs of its depot between two tours: a plug after the one, and a dock before the other. Its
/// route starts when both are done. Times are microseconds.</summary>
internal sealed class DepotStay(FleetPlan plan, VehicleSpec spec, OwnedRoute own, PlaceVisit visit, WakeTimer timer)
{
    /// <summary>The longest wait for a dock, which is when all other vehicles of the depot are loaded first.</summary>
    private readonly long _longestWait = plan.Places.DepotAt(spec.Depot)?.Capacity is int docks
        ? (plan.Fleet.Count(other => SharesDocks(spec, other)) - 1) / docks * spec.LoadingMicros
        : 0;

    private bool _isLoaded;

    /// <summary>How long the loading that has not begun will take.</summary>
    public long LoadingAhead =>
        Route.Start.InDepot && !_isLoaded && visit.For != StayFor.Loading ? spec.LoadingMicros : 0;

    private Route Route => own.Route;

    /// <summary>Queues for a plug, if they are limited.</summary>
    /// <param name="context">The vehicle's context.</param>
    /// <param name="used">The range that it lacks, millimetres.</param>
    public void OnBack(AgentContext context, long used)
    {
        if (spec.ChargingFor(used) is > 0 and long stay && plan.Places.PlugsAt(spec.Depot) is { } plugs)
        {
            visit.Join(context, plugs, StayFor.Recharging, stay, LatestDeparture());
        }
    }

    public void OnLeft() => _isLoaded = false;

    /// <summary>Ends a stay that is over. True while the vehicle queues, is loaded or charges.</summary>
    public bool IsBusy(AgentContext context)
    {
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

    /// <summary>Joins the queue so early that even the longest wait would not delay a departure.</summary>
    /// <returns>False if it is not time yet.</returns>
    public bool TryBeginLoading(AgentContext context, long departure)
    {
        long from = Math.Max(Route.Start.Time, departure - _longestWait) - spec.LoadingMicros;
        if (timer.TrySetBy(context, from))
        {
            return false;
        }

        // The times of a sheet say in which order its vehicles were loaded.
        long leaveBy = plan.Kept.Times is { IsBinding: true } ? departure : LatestDeparture();
        visit.Join(context, plan.Places.DepotAt(spec.Depot)!, StayFor.Loading, spec.LoadingMicros, leaveBy);
        return true;
    }

    /// <summary>Lets the route start no sooner than the stay ends.</summary>
    /// <param name="earlierEnd">When the stay was to end before the last news of its turn; null if unknown.</param>
    /// <returns>Whether it has set the start of the route.</returns>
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
