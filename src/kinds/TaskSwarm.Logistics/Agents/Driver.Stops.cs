using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Routing.Queues;
using TaskSwarm.Logistics.Queues;
using TaskSwarm.Logistics.Routing;

namespace TaskSwarm.Logistics.Agents;

/// <content>What the driver does at a stop: arrive, wait for the time window or in the queue, and serve or skip the
/// stop.</content>
internal sealed partial class Driver
{
    /// <summary>The actual service time at the current stop, with random variation. The driver learns it only on
    /// arrival.</summary>
    private long _actualService;

    /// <summary>The stay that the vehicle drives to or waits for; null if there is none.</summary>
    private PlaceStay? NextStay
    {
        get
        {
            bool isAhead = IsReturning || _depot.AwaitsPlug
                || (_mode is DriverMode.Driving or DriverMode.Waiting && Goal is not null && visit.Stay is null);
            long ready = Goal?.Site.BeginAt(Odometer.Arrival) ?? Odometer.Arrival;
            return isAhead && bookings.Next is { } stay
                ? stay with { Begin = Math.Max(stay.Begin, ready), Earliest = ready, IsFixed = true }
                : null;
        }
    }

    public bool IsHeadingFor(int request) =>
        _mode is DriverMode.Driving or DriverMode.Waiting && Current?.Request.Id == request;

    /// <summary>Whether the vehicle is driving to, or waiting at, the stop where it picks up a request's load.
    /// </summary>
    public bool IsFetching(int request) =>
        IsHeadingFor(request) && Current?.Kind is StopKind.Pickup or StopKind.Collection;

    public bool IsServing(int request) => _mode == DriverMode.Serving && Current?.Request.Id == request;

    /// <summary>Skips the current stop, for example because its load has gone to another vehicle. The vehicle turns
    /// away as soon as it can.</summary>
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

    /// <summary>Handles a queue's message that says when the vehicle's turn begins, or that the turn has moved forward.
    /// Waiting in a queue is treated like any other delay.</summary>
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

    /// <summary>After a delay on the way to a stop, postpones that stop if serving other stops first makes fewer stops
    /// late.</summary>
    private bool TryPostponeGoal(AgentContext context)
    {
        if (Goal is not { Kind: not StopKind.Charge } goal || IsInRound || !CanTurn
            || LateTourResequencer.LateStopsOf(Route) == 0)
        {
            return false;
        }

        RouteStart here = StartAt(context.Now.Micros);
        RouteStart start = Steps.Skipping(goal, here.Time) with { Place = here.Place, Driven = here.Driven };
        var whole = new Route(Route.Vehicle, start, [.. StopsAhead(), .. Route.Stops]);
        if (LateTourResequencer.Of(whole, own.KeepsPosition) is not { } better
            || better.Stops[0].Request.Id == goal.Request.Id
            || LateTourResequencer.LateStopsOf(better) >= LateTourResequencer.LateStopsOf(whole))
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
        GiveUpLateRequests(context);
    }

    private void Arrive(AgentContext context)
    {
        LearnService(context);
        EndLeg(context);
        Enter(DriverMode.Waiting);
        tour.Arrived = context.Now.Micros;
        if (IsHeldUp && TryPostponeGoal(context))
        {
            GiveUpLateRequests(context);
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

    /// <summary>The place that the vehicle drives to or waits for is free sooner than it had booked.</summary>
    private void MoveUpTo(AgentContext context, long begin)
    {
        if (visit.AwaitsBookedTime)
        {
            AwaitTurn(context, Goal!.Value, begin);
        }
        else if (!IsIdle)
        {
            own.StartFrom(WithBreaks(Route.Start with { Time = FreeAfterLeg(context.Now.Micros) }));
        }
        else
        {
            own.StartFrom(Route.Start with { Time = _depot.ReadyAfter(Odometer.Arrival, UsedOnArrival) });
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
            GiveUpLateRequests(context);
        }

        _queue.SetTurn(begin);
        if (begin > turn)
        {
            // A break falls due, or a time window closes, before the vehicle's turn. It leaves the queue and rejoins
            // later.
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

        long booked = bookings.Next?.Begin ?? 0;
        if (_queue.TakeTurn(context, stop, booked) is not long begin)
        {
            if (visit.AwaitsBookedTime)
            {
                AwaitTurn(context, stop, booked);
            }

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
