using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Logistics.Queues;
using TaskSwarm.Logistics.Routing;

namespace TaskSwarm.Logistics.Agents;

/// <content>At a stop: arriving, waiting for its window or its turn, serving it, or giving it up.</content>
internal sealed partial class Driver
{
    /// <summary>How long the service at the current stop takes on this day. The driver learns it only on arrival.
    /// </summary>
    private long _actualService;

    public bool IsHeadingFor(int request) =>
        _mode is DriverMode.Driving or DriverMode.Waiting && Current?.Request.Id == request;

    /// <summary>Whether it is driving to, or waiting at, the place where it takes on the load of a request.</summary>
    public bool IsFetching(int request) =>
        IsHeadingFor(request) && Current?.Kind is StopKind.Pickup or StopKind.Collection;

    public bool IsServing(int request) => _mode == DriverMode.Serving && Current?.Request.Id == request;

    /// <summary>Gives up the current stop, whose load has gone to another vehicle, and turns as soon as it can.
    /// </summary>
    public void SkipStop(AgentContext context)
    {
        _skipsStop = true;
        _queue.Leave(context);
        long free = _mode switch
        {
            DriverMode.Waiting => tour.Arrived,
            DriverMode.Serving => context.Now.Micros,
            _ => Odometer.Arrival,
        };
        own.StartFrom(WithBreaks(Steps.Skipping(Current!.Value, free)));
        if (_mode is DriverMode.Waiting or DriverMode.Serving)
        {
            LeaveStop();
        }
        else if (CanTurnBefore(Current.Value.Place))
        {
            StopHere(context);
        }
    }

    /// <summary>Learns when its stay begins, or that this has come forward. The wait is a delay like any other.
    /// </summary>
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

    /// <summary>After a delay on the way to a stop, serves others first if fewer stops are late then.</summary>
    private bool TryPostponeGoal(AgentContext context)
    {
        if (Goal is not { Kind: not StopKind.Charge } goal || IsInRound || !CanTurn
            || Resequencing.LateStopsOf(Route) == 0)
        {
            return false;
        }

        RouteStart here = StartAt(context.Now.Micros);
        RouteStart start = Steps.Skipping(goal, here.Time) with { Place = here.Place, Driven = here.Driven };
        var whole = new Route(Route.Vehicle, start, [.. StopsAhead(), .. Route.Stops]);
        if (Resequencing.Of(whole, own.KeepsPosition) is not { } better
            || better.Stops[0].Request.Id == goal.Request.Id
            || Resequencing.LateStopsOf(better) >= Resequencing.LateStopsOf(whole))
        {
            return false;
        }

        SkipStop(context);
        own.Reset(Route.Start, better.Stops);
        return true;
    }

    private static Stop WithService(Stop stop, long micros) =>
        micros == stop.ServiceMicros ? stop : stop with { Site = stop.Site with { ServiceMicros = micros } };

    private void LearnService(AgentContext context)
    {
        if (Goal is not { } goal || goal.ServiceMicros == _actualService)
        {
            return;
        }

        Current = WithService(goal, _actualService);
        own.StartFrom(WithBreaks(Route.Start with { Time = FreeAfterLeg(context.Now.Micros) }));
        GiveUpWhatIsLate(context);
    }

    private void Arrive(AgentContext context)
    {
        LearnService(context);
        EndLeg(context);
        Enter(DriverMode.Waiting);
        tour.Arrived = context.Now.Micros;
        if (IsHeldUp && TryPostponeGoal(context))
        {
            GiveUpWhatIsLate(context);
            return;
        }

        long begin = Goal is { } stop ? BeginAfterBreaks(context, stop) : tour.Arrived;
        RecordBreakBefore(context, begin);
        if (SleepsUntil(context, begin))
        {
            _queue.Leave(context);
        }
        else
        {
            BeginService(context);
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

        _queue.SetTurn(begin);
        if (begin > turn)
        {
            // A break falls due, or a window closes, before its turn. It queues again afterwards.
            _queue.Leave(context);
            RecordBreakBefore(context, begin);
        }

        if (!SleepsUntil(context, begin))
        {
            BeginService(context);
        }
    }

    private void BeginService(AgentContext context)
    {
        if (Goal is not { } stop)
        {
            LeaveStop();
            return;
        }

        if (RouteSteps.TakesLoadAt(stop) && !cargo.Finds(context, stop.Request.Id, stop.Place))
        {
            SkipStop(context);
            own.Drop(stop.Request.Id);
            cargo.Miss(context, stop.Request.Id, stop.Place);
            return;
        }

        if (_queue.TakeTurn(context, stop) is not long begin)
        {
            return;
        }

        Enter(DriverMode.Serving);
        Rule?.Serve(ref _clock, null, begin, stop.ServiceMicros);
        tour.BeginService(context, stop, begin);
        if (!SleepsUntil(context, begin + stop.ServiceMicros))
        {
            EndService(context);
        }
    }

    private void EndService(AgentContext context)
    {
        Stop stop = Current!.Value;
        LeaveStop();
        if (stop.Kind == StopKind.Charge)
        {
            tour.EndCharge(context, stop.Place, Route.Start.Charged - Odometer.Charged);
            return;
        }

        tour.EndService(context, stop);
        cargo.Carried = Route.Start.Load;
    }

    private void LeaveStop()
    {
        Enter(DriverMode.Idle);
        Current = null;
    }
}
