using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Routing.Queues;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Queues;
using TaskSwarm.Logistics.Runs;

namespace TaskSwarm.Logistics.Agents;

/// <summary>Drives a vehicle along its route in simulated time. <see cref="Advance"/> moves an idle driver on, and
/// <see cref="Wake"/> ends every other <see cref="DriverMode"/>. An early vehicle waits before departure rather than at
/// the next stop, so that its route can change for longer. Requests that cannot be served in time are given up. All
/// times are microseconds.</summary>
/// <remarks>The route never contains the stop that the vehicle has set out for. The route starts where and when the
/// vehicle will be free again, so that bids cover only what can still change. Each step of the driver therefore moves
/// the route's start. This file handles departures; the other files of the class handle legs, stops, breaks and turns.
/// </remarks>
internal sealed partial class Driver(
    FleetPlan plan, int index, OwnedRoute own, Cargo cargo, TourLog tour, WakeTimer timer, PlaceVisit visit,
    VehicleBookings bookings)
{
    private readonly VehicleSpec _spec = plan.Fleet[index];
    private readonly DepotStay _depot = new(plan, plan.Fleet[index], own, visit, timer, bookings);
    private readonly StopQueue _queue = new(plan, plan.Fleet[index], own.Route, visit);
    private DriverMode _mode;

    /// <summary>A voluntary wait before the next leg, to be recorded at departure; null for none.</summary>
    private VehicleWaited? _wait;

    /// <summary>Whether the vehicle has given up the stop that it last set out for. If no other stop is left, the
    /// vehicle drives home but can still turn; see <see cref="DriverMode.Retreating"/>.</summary>
    private bool _skipsStop;

    /// <summary>Whether the vehicle stands outside its depot, at the place where its last tour ended.</summary>
    private bool _isAtEnd;

    /// <summary>The deadline until which the vehicle waits for a missing award of its next stop.</summary>
    private long? _confirmBy;

    public RouteSteps Steps { get; } = new(plan.Fleet[index], own.Route);

    public OrderWait Wait { get; } = new(plan, plan.Fleet[index], own.Route, tour, timer);

    /// <summary>The stop that the vehicle is driving to or standing at. It is no longer in the route.</summary>
    public Stop? Current { get; private set; }

    /// <summary>The stop that the vehicle is about to serve: <see cref="Current"/>, or null if that stop is being
    /// skipped.</summary>
    public Stop? Goal => _skipsStop ? null : Current;

    public bool IsIdle => _mode == DriverMode.Idle;

    /// <summary>Whether the vehicle must finish its current leg or stop before its route starts.</summary>
    public bool IsCommitted => _mode is not (DriverMode.Idle or DriverMode.Retreating);

    public bool IsSuspended => _mode == DriverMode.Suspended;

    public bool IsReturning => _mode == DriverMode.Returning;

    public bool IsInDepot => IsIdle && Route.Start.InDepot;

    /// <summary>Whether the vehicle is in its depot, or where its last tour has ended.</summary>
    public bool IsBack => IsInDepot || _isAtEnd;

    private Route Route => own.Route;

    /// <summary>The <see cref="Goal"/> with the time that the vehicle has booked there.</summary>
    private Stop? BookedGoal => Goal is { } goal ? bookings.AtBookedTime(goal) : null;

    private Odometer Odometer => tour.Odometer;

    /// <summary>Whether the route is part of an open re-auction round, and so must not be changed.</summary>
    private bool IsInRound => own.OpenRound != 0;

    /// <summary>Whether the vehicle has ended its last tour outside its depot, and has no further stops.</summary>
    private bool IsDone => _isAtEnd && Route.Count == 0;

    private IEnumerable<Stop> StopsOfTour => RouteSteps.StopsOfTour(Route);

    public void Suspend() => Enter(DriverMode.Suspended);

    /// <summary>Ends the driver's suspension after a route sheet has been replayed. The vehicle is then at the start of
    /// its route. <paramref name="arrived"/> is when it got there, if it has done nothing since.</summary>
    public void Resume(AgentContext context, bool isTourOver, long? arrived)
    {
        Enter(DriverMode.Idle);
        _queue.EarlierArrival = arrived is long at ? (Route.Start.Place, at) : null;
        _clock = Route.Start.Duty?.Clock ?? default;
        _isAtEnd = isTourOver && !Route.Start.InDepot;
        cargo.Carried = Route.Start.Load;
        SendStatus(context);
    }

    /// <inheritdoc cref="DepotStay.OnBack" path="/summary"/>
    public void QueueForPlug(AgentContext context) => _depot.OnBack(context, Odometer.Driven - Odometer.Charged);

    /// <summary>Departs if the departure is due, and otherwise sets the timer for it. Called after every event.
    /// </summary>
    public void Advance(AgentContext context)
    {
        if (_mode == DriverMode.Retreating && Route.Count > 0 && !IsInRound)
        {
            StopHere(context);
        }

        if (!IsInRound && !IsSuspended && RideTimeLimiter.TryApply(own, tour.RideBegan))
        {
            GiveUpLateRequests(context);
        }

        // Loop, because a step may take no time, for example between two stops at the same place.
        bool mayAdvance = true;
        while (mayAdvance && IsIdle && !_depot.IsBusy(context) && !IsInRound && !TakesBreakIfDue(context))
        {
            mayAdvance = Route.IsTourOver ? TryEndTour(context) : TryLeaveForStop(context);
        }

        if (_mode is not (DriverMode.Waiting or DriverMode.Serving or DriverMode.Suspended))
        {
            _queue.Leave(context);
        }
    }

    /// <summary>Takes up the times that the shared places have granted. A later time is a delay like any other.
    /// </summary>
    public void TakeBookedTimes(AgentContext context)
    {
        long? before = bookings.Next?.Begin;
        if (IsInRound || !bookings.TryTakeAnswer() || IsSuspended)
        {
            return;
        }

        if (bookings.Next?.Begin < before && NextStay is { } stay)
        {
            MoveUpTo(context, Math.Max(context.Now.Micros, stay.Begin));
        }

        GiveUpLateRequests(context);
    }

    /// <summary>The stays at shared places that the vehicle needs, beginning with the one that it has or drives to.
    /// </summary>
    public ImmutableArray<PlaceStay> StaysAhead(long now)
    {
        if (!IsInRound)
        {
            _depot.UpdateRoute(now);
        }

        PlaceStay[] stays = [.. Route.Itinerary().Stays];
        if (stays is [{ Key.Kind: StayKind.Loading } first, ..] && _depot.LoadingAhead > 0 && IsIdle)
        {
            stays[0] = _depot.LoadingFor(first, DepartureAt(now));
        }

        return (visit.Stay ?? NextStay) is { } present ? [present, .. stays] : [.. stays];
    }

    /// <summary>Handles the driver's timer: ends the current leg, wait or service.</summary>
    public void Wake(AgentContext context)
    {
        if (!IsIdle && Odometer.IsMoving && NextPause < Odometer.Arrival)
        {
            PullOver(context);
            return;
        }

        switch (_mode)
        {
            case DriverMode.Driving:
                Arrive(context);
                break;
            case DriverMode.Waiting:
                BeginService(context);
                break;
            case DriverMode.Serving:
                EndService(context);
                break;
            case DriverMode.Turning:
                EndLeg(context);
                LeaveStop();
                break;
            case DriverMode.Returning or DriverMode.Retreating:
                ArriveHome(context);
                break;
        }
    }

    /// <summary>Moves the route's start to the vehicle's current position and time, plus any loading time still to
    /// come. Does nothing if the vehicle is committed to a leg or stop, or is in a re-auction round.</summary>
    public void AdvanceTo(long now)
    {
        long ready = now + _depot.LoadingAhead;
        if (!IsCommitted && !IsInRound && Route.Start.Time < ready)
        {
            own.StartFrom(IsIdle ? Route.Start with { Time = ready } : WithBreaks(StartAt(now)));
        }
    }

    /// <summary>When the vehicle leaves for its next stop, as given by the route, by a wait for further orders, or by a
    /// kept plan.</summary>
    public long DepartureAt(long now) => ChooseDeparture(now, Steps.DepartureAt(now), Wait.WaitsUntil(now));

    /// <summary>When an idle vehicle leaves for its next stop if no further message arrives.</summary>
    public long LeavesAt(long now) => Wait.LeavesAt(DepartureAt(now));

    /// <summary>Delays the departure from the depot until <paramref name="time"/>, to wait for further loads or a
    /// trade, unless that makes the route infeasible or a stop later at a price.</summary>
    public void StayUntil(long time)
    {
        RouteStart start = Route.Start;
        if (IsInDepot && start.Time < time && (plan.ImprovesByDay || StopsOfTour.Any(s => s.Kind == StopKind.DropOff)))
        {
            // Try the later start; the second call reverts it if need be.
            long lateness = Route.CostOfLateness;
            own.StartFrom(start with { Time = time });
            own.StartFrom(Route.IsFeasible && Route.CostOfLateness <= lateness ? Route.Start : start);
        }
    }

    /// <summary>Stops the vehicle at a breakdown at time <paramref name="at"/>, which may be in the past. Clears the
    /// timers, since a crash loses them, and completes a pickup in progress.</summary>
    public void Interrupt(AgentContext context, long at)
    {
        timer.Clear();
        _confirmBy = null;
        if (_mode == DriverMode.Serving && RouteSteps.TakesLoadAt(Current!.Value))
        {
            EndService(context);
        }

        if (Odometer.IsMoving)
        {
            EndLeg(context, at);
        }

        // A broken-down vehicle frees its dock, plug or place in the queue.
        visit.Leave(context, at);
        _depot.OnBreakdown();
        bookings.Next = null;
        _queue.Leave(context);
    }

    /// <summary>After <see cref="Interrupt"/>, makes the driver idle, and returns a route start at the place of the
    /// breakdown, without loads.</summary>
    public RouteStart StopAfterBreakdown(AgentContext context, long at)
    {
        // A repair does not shorten a break or a turnaround. An empty vehicle may turn on its way home.
        long time = Math.Max(context.Now.Micros, IsIdle ? Route.Start.Time : 0);
        _skipsStop |= cargo.Aboard.Count == 0 && !IsReturning;
        LeaveStop();
        context.Publish(Odometer.BodyAt(at));
        return new(Odometer.PositionAt(at), time, LoadVector.Zero, Odometer.Driven, InDepot: false)
        {
            Charged = Odometer.Charged,
        };
    }

    /// <summary>Sets out for the end of the tour, or for a charger on the way. False if the vehicle is already there or
    /// has to wait.</summary>
    private bool TryEndTour(AgentContext context)
    {
        if (Route.Start.InDepot || IsDone)
        {
            return false;
        }

        // A kept plan may schedule a wait after the last stop. A vehicle without further tours may wait for new orders.
        if (SleepsUntil(context, Route.Start.Time) || (Route.Count == 0 && Wait.StaysOut(context)))
        {
            return false;
        }

        AdvanceTo(context.Now.Micros);
        if (Route.NextCharge is null)
        {
            DriveHome(context);
        }
        else
        {
            Depart(context);
        }

        return true;
    }

    /// <summary>Sets out for the next stop, or drops stops that cannot be served. False if the vehicle has to wait.
    /// </summary>
    private bool TryLeaveForStop(AgentContext context)
    {
        long now = context.Now.Micros;
        long planned = Steps.DepartureAt(now);
        long waitsUntil = Wait.WaitsUntil(now);
        _wait ??= OwnWait(now, planned, waitsUntil);
        long departure = ChooseDeparture(now, planned, waitsUntil);
        if (_depot.LoadingAhead > 0)
        {
            return TryBeginLoading(context, departure);
        }

        if (SleepsUntil(context, departure))
        {
            return false;
        }

        if (Route.Start.InDepot && Wait.AwaitsAdvice(context))
        {
            _wait ??= new VehicleWaited(context.Now, WaitFor.FurtherOrders);
            return false;
        }

        AdvanceTo(now);
        if (GivesUpForRideLimit(context))
        {
            return true;
        }

        if (!TryConfirmStops(context))
        {
            return false;
        }

        if (!Route.IsTourOver && !DropMissingInDepot(context))
        {
            Depart(context);
        }

        return true;
    }

    /// <summary>Gives up requests if the route has become infeasible and has ride time limits. Breaks are placed
    /// without regard to those limits, so after a delay a break can make a ride too long. That must be noticed before
    /// the ride begins.</summary>
    /// <returns>Whether the route has lost a stop.</returns>
    private bool GivesUpForRideLimit(AgentContext context)
    {
        int stops = Route.Count;
        if (!Route.IsFeasible && Route.Stops.Any(stop => stop.Request.MaxRideMicros is not null))
        {
            GiveUpLateRequests(context);
        }

        return Route.Count < stops;
    }

    /// <summary>The departure time: the route's <paramref name="planned"/> time, adjusted for slack, for a wait for
    /// further orders, and for the times of a kept plan.</summary>
    private long ChooseDeparture(long now, long planned, long waitsUntil)
    {
        long chosen = Math.Max(plan.Day?.Slack?.DepartureOf(Route, planned, now) ?? planned, waitsUntil);
        return plan.Kept.Times?.DepartureOf(Route, chosen, plan.Kept.IsAsIs) ?? chosen;
    }

    /// <summary>The event for a voluntary wait before the next leg, to shorten a ride or for further orders; null if
    /// there is no such wait.</summary>
    private VehicleWaited? OwnWait(long now, long planned, long waitsUntil)
    {
        if (Steps.WaitsToShortenRide(now))
        {
            return new VehicleWaited(new SimTime(Math.Max(now, Route.Start.Time)), WaitFor.ShortRide);
        }

        return waitsUntil > Math.Max(now, planned)
            ? new VehicleWaited(new SimTime(planned), WaitFor.FurtherOrders)
            : null;
    }

    private bool TryBeginLoading(AgentContext context, long departure)
    {
        if (!_depot.TryBeginLoading(context, departure))
        {
            return false;
        }

        AwaitDepot(context, earlierEnd: null);
        return true;
    }

    private void AwaitDepot(AgentContext context, long? earlierEnd)
    {
        if (_depot.TryMoveStart(earlierEnd))
        {
            GiveUpLateRequests(context);
        }
    }

    /// <summary>Before departure, removes stops whose requests have no award. An award from a re-auction may still be
    /// in transit, so the vehicle first waits one reply timeout for each such stop.</summary>
    /// <returns>False if the vehicle has to wait.</returns>
    private bool TryConfirmStops(AgentContext context)
    {
        int[] doubtful =
        [
            .. from stop in StopsOfTour
               let id = stop.Request.Id
               where id == Route.Stops[0].Request.Id || (stop.Kind == StopKind.DropOff && Route.Start.InDepot)
               where !cargo.Aboard.Contains(id) && !cargo.IsAwarded(id)
               select id,
        ];
        if (doubtful.Length == 0)
        {
            _confirmBy = null;
            return true;
        }

        _confirmBy ??= context.Now.Micros + plan.ContractNet.ReplyWithin.Micros;
        if (SleepsUntil(context, _confirmBy.Value))
        {
            return false;
        }

        _confirmBy = null;
        own.Change(route => route.RemoveAll(doubtful.Contains));
        return Route.Count == 0 || TryConfirmStops(context); // The next stop may lack its award as well.
    }

    /// <summary>Gives up the deliveries of the next tour whose loads are no longer in the depot.</summary>
    /// <returns>Whether any load was missing, so that the departure has to be planned again.</returns>
    private bool DropMissingInDepot(AgentContext context)
    {
        if (!Route.Start.InDepot)
        {
            return false;
        }

        int[] missing =
        [
            .. from stop in StopsOfTour
               where stop.Kind == StopKind.DropOff && !cargo.Finds(context, stop.Request.Id, _spec.Depot)
               select stop.Request.Id,
        ];
        foreach (int request in missing)
        {
            own.Drop(request);
            cargo.Miss(context, request, _spec.Depot);
        }

        return missing.Length > 0;
    }

    /// <summary>Commits the vehicle to its next stop or charger: the route then starts after the service
    /// there.</summary>
    private void Depart(AgentContext context)
    {
        if (_wait is { } wait && wait.Since < context.Now)
        {
            context.Emit(wait);
        }

        if (Route.Start.InDepot)
        {
            _depot.OnLeft();
            tour.BeginTour(context, StopsOfTour.Where(s => s.Kind == StopKind.DropOff).Select(s => s.Request.Id));
        }

        Stop planned = Steps.NextStop;
        Stop drawn = plan.Day?.Vary(_spec, planned, Route.Start.Place) ?? planned;
        Stop stop = WithService(drawn, planned.ServiceMicros);
        _actualService = drawn.ServiceMicros;
        cargo.Carried = Steps.NextLoad;
        bookings.Next = Route.NextStay;
        Enter(DriverMode.Driving);
        BeginLeg(context, Route.Start.Place, stop.Place);
        Current = stop;
        _skipsStop = false;
        RouteStart after = WithBreaks(Steps.AfterServing(bookings.AtBookedTime(stop), Odometer.Leg, Odometer.Arrival));
        if (stop.Kind == StopKind.Charge)
        {
            own.StartFrom(after);
        }
        else
        {
            own.Change(route => route.TakeFirst(after));
        }

        GiveUpLateRequests(context);
        if (Odometer.Arrival <= context.Now.Micros)
        {
            Arrive(context);
        }
    }

    /// <summary>Gives back the requests that cannot be served in time even after reordering the stops. Loads that are
    /// aboard or being picked up are delivered late instead.</summary>
    private void GiveUpLateRequests(AgentContext context)
    {
        RideTimeLimiter.ApplyTo(own, Goal);
        RideTimeLimiter.TryApply(own, tour.RideBegan);
        cargo.Fail(context, own.Reschedule(IsFetching, own.KeepsPosition), ReasonCode.WindowMissed);
    }

    private void Enter(DriverMode next) => _mode = _mode.MayBecome(next)
        ? next
        : throw new InvalidOperationException($"A driver in mode [{_mode}] cannot enter [{next}].");

    /// <summary>Sets the timer for time <paramref name="at"/>; false if that time has already been reached.</summary>
    private bool SleepsUntil(AgentContext context, long at) =>
        IsIdle ? timer.TrySetBy(context, at) : timer.TrySet(context, at);
}
