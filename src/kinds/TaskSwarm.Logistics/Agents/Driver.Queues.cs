using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Queues;

namespace TaskSwarm.Logistics.Agents;

/// <content>At a place with a capacity. The vehicle joins its queue when it could begin, and asks for the time of all
/// stops that it has there in a row. The wait is a delay like any other.</content>
internal sealed partial class Driver
{
    /// <summary>The stops of the present stay that have not begun.</summary>
    private readonly List<(int Request, StopKind Kind)> _queuedFor = [];

    /// <summary>When the next of them begins.</summary>
    private long? _turn;

    /// <summary>Learns when its stay begins, or that this has come forward.</summary>
    public void Hear(AgentContext context, QueueTurn turn)
    {
        long? earlierEnd = visit.End;
        if (!visit.Hear(context, turn) || IsSuspended)
        {
            return;
        }

        if (visit.For != StayFor.Stops)
        {
            AwaitDepot(context, earlierEnd);
        }
        else if (_mode == DriverMode.Waiting && Goal is { } stop)
        {
            AwaitTurn(context, stop, turn.Begin);
        }
    }

    private bool TryBeginLoading(AgentContext context)
    {
        if (!_depot.TryBeginLoading(context, DepartureAt(context.Now.Micros)))
        {
            return false;
        }

        AwaitDepot(context, earlierEnd: null);
        return true;
    }

    /// <summary>Lets the route start no sooner than the stay in the depot ends.</summary>
    private void AwaitDepot(AgentContext context, long? earlierEnd)
    {
        bool wasHeldUp = Route.Start.Time == earlierEnd && visit.For == StayFor.Loading;
        if (visit.End is long end && (wasHeldUp || end > Route.Start.Time))
        {
            own.StartFrom(Route.Start with { Time = end });
            GiveUpWhatIsLate(context);
        }
    }

    private void AwaitTurn(AgentContext context, Stop stop, long turn)
    {
        WorkClock clock = _clock;
        long begin = Rule?.Serve(ref clock, stop.Site, turn, stop.ServiceMicros) ?? stop.Site.BeginAt(turn);
        long free = begin + stop.ServiceMicros;
        if (free != Route.Start.Time)
        {
            own.StartFrom(Route.Start with { Time = free, Duty = Route.Start.Duty?.Work(clock) });
            GiveUpWhatIsLate(context);
        }

        _turn = begin;
        if (begin > turn)
        {
            // A break falls due, or a window closes, before its turn. It queues again afterwards.
            LeaveQueue(context);
            RecordBreakBefore(context, begin);
        }

        if (!SleepsUntil(context, begin))
        {
            BeginService(context);
        }
    }

    /// <summary>When the service at a stop begins; null if the vehicle has to ask for its turn first.</summary>
    private long? TakeTurn(AgentContext context, Stop stop)
    {
        long now = context.Now.Micros;
        if (_turn is long turn && _queuedFor is [var next, ..] && next == (stop.Request.Id, stop.Kind))
        {
            _queuedFor.RemoveAt(0);
            _turn = turn + stop.ServiceMicros;
            return turn;
        }

        LeaveQueue(context);
        if (stop.ServiceMicros == 0 || plan.Places.QueueFor(stop) is not { } place)
        {
            return now;
        }

        long end = now + stop.ServiceMicros;
        _queuedFor.Add((stop.Request.Id, stop.Kind));
        foreach (Stop further in stop.Kind == StopKind.Charge ? [] : StopsOfTour)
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

    private long ServiceAfter(Vec3 before, Stop stop) => (plan.Day?.Vary(_spec, stop, before) ?? stop).ServiceMicros;

    /// <summary>Frees its dock or plug, or its place in the queue, after stops.</summary>
    private void LeaveQueue(AgentContext context)
    {
        _queuedFor.Clear();
        _turn = null;
        if (visit.For == StayFor.Stops)
        {
            visit.Leave(context, context.Now.Micros);
        }
    }
}
