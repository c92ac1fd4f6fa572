using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Agents;

namespace TaskSwarm.Logistics.Queues;

/// <summary>Queues a vehicle at stops whose place has limited capacity. The vehicle joins the queue when its service
/// could begin, and reserves the time for all its consecutive stops at that place. Times are microseconds.</summary>
internal sealed class StopQueue(FleetPlan plan, VehicleSpec spec, Route route, PlaceVisit visit)
{
    /// <summary>The stops covered by the current stay whose service has not begun.</summary>
    private readonly List<(int Request, StopKind Kind)> _queuedFor = [];

    /// <summary>When the service at the next stop in <see cref="_queuedFor"/> begins.</summary>
    private long? _turn;

    /// <summary>Where and when the past of a route sheet ends with an arrival; null once a stop has had its turn.
    /// </summary>
    public (Vec3 Place, long At)? EarlierArrival { get; set; }

    /// <summary>When a vehicle that arrives at a stop joins its queue: not before the order's own window opens.
    /// </summary>
    public static long JoinsAt(FleetPlan plan, Stop stop, long arrival)
    {
        TransportRequest order = plan.Requests[stop.Request.Id];
        ServiceSite? site = stop.Kind == StopKind.Pickup ? order.Pickup : order.Delivery;
        return site?.WithSetupInService().BeginAt(arrival) ?? arrival;
    }

    public void SetTurn(long begin) => _turn = begin;

    /// <summary>When the service at a stop begins; null if the vehicle must wait for its turn, or first for the
    /// time that it has <paramref name="booked"/>.</summary>
    public long? TakeTurn(AgentContext context, Stop stop, long booked)
    {
        long now = context.Now.Micros;
        if (visit.AwaitsBookedTime)
        {
            visit.Enqueue(context, leaveBy: stop.Window.Due);
            return null;
        }

        if (_turn is long turn && _queuedFor is [var next, ..] && next == (stop.Request.Id, stop.Kind))
        {
            _queuedFor.RemoveAt(0);
            _turn = turn + stop.ServiceMicros;
            return turn;
        }

        Leave(context);
        long since = EarlierArrival is var (door, arrival) && door == stop.Place && stop.Kind != StopKind.Charge
            ? Math.Min(now, JoinsAt(plan, stop, arrival))
            : now;
        EarlierArrival = null;
        if (stop.ServiceMicros == 0 || plan.Places.QueueFor(stop) is not { } place)
        {
            return now;
        }

        long end = now + stop.ServiceMicros;
        _queuedFor.Add((stop.Request.Id, stop.Kind));
        foreach (Stop further in stop.Kind == StopKind.Charge ? [] : RouteSteps.StopsOfTour(route))
        {
            if (further.Place != stop.Place || further.Site.BeginAt(end) > end)
            {
                break;
            }

            end += ServiceAfter(stop.Place, further);
            _queuedFor.Add((further.Request.Id, further.Kind));
        }

        visit.Join(context, place, StayFor.Stops, end - now, leaveBy: stop.Window.Due, since, booked);
        return null;
    }

    /// <summary>Frees the vehicle's dock, plug or place in the queue.</summary>
    public void Leave(AgentContext context)
    {
        _queuedFor.Clear();
        _turn = null;
        if (visit.For == StayFor.Stops)
        {
            visit.Leave(context, context.Now.Micros);
        }
    }

    private long ServiceAfter(Vec3 before, Stop stop) => (plan.Day?.Vary(spec, stop, before) ?? stop).ServiceMicros;
}
