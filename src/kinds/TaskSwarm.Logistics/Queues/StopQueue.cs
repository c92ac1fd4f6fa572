using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Agents;

namespace TaskSwarm.Logistics.Queues;

/// <summary>A vehicle's turns at a stop whose place has a capacity. It joins the queue when it could begin, and asks
/// for the time of all stops that it has there in a row. Times are microseconds.</summary>
internal sealed class StopQueue(FleetPlan plan, VehicleSpec spec, Route route, PlaceVisit visit)
{
    /// <summary>The stops of the present stay that have not begun.</summary>
    private readonly List<(int Request, StopKind Kind)> _queuedFor = [];

    /// <summary>When the next of them begins.</summary>
    private long? _turn;

    public void SetTurn(long begin) => _turn = begin;

    /// <summary>When the service at a stop begins; null if the vehicle has to ask for its turn first.</summary>
    public long? TakeTurn(AgentContext context, Stop stop)
    {
        long now = context.Now.Micros;
        if (_turn is long turn && _queuedFor is [var next, ..] && next == (stop.Request.Id, stop.Kind))
        {
            _queuedFor.RemoveAt(0);
            _turn = turn + stop.ServiceMicros;
            return turn;
        }

        Leave(context);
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

        visit.Join(context, place, StayFor.Stops, end - now, leaveBy: stop.Window.Due);
        return null;
    }

    /// <summary>Frees its dock or plug, or its place in the queue.</summary>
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
