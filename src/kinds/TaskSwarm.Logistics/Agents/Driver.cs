using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Queues;
using TaskSwarm.Logistics.Runs;

namespace TaskSwarm.Logistics.Agents;

/// <summary>
/// Follows a vehicle's route in simulated time. <see cref="GoOn"/> leaves the idle <see cref="DriverMode"/>, and
/// <see cref="Wake"/> all others. It waits before departure rather than at the next stop, so that the route stays open
/// longer, and gives up requests that it cannot serve in time. All times are microseconds.
/// </summary>
/// <remarks>The route never contains the stop that the vehicle has set out for: it starts where and when the vehicle
/// will be free again, so that bids are for what can still change. Each step here therefore moves the route's start.
/// Its files share that state: this one for departures, and one each for legs, stops, breaks and turns.
/// </remarks>
internal sealed partial class Driver(
    FleetPlan plan, int index, OwnedRoute own, Cargo cargo, TourLog tour, WakeTimer timer, PlaceVisit visit)
{
    private readonly VehicleSpec _spec = plan.Fleet[index];
    private readonly DepotStay _depot = new(plan, plan.Fleet[index], own, visit, timer);
    private readonly StopQueue _queue = new(plan, plan.Fleet[index], own.Route, visit);
    private DriverMode _mode;

    /// <summary>The wait of its own choice before the next leg; null for none.</summary>
    private VehicleWaited? _wait;

    /// <summary>Whether it has given up the stop for which it set out last. If it then has no other, it drives home
    /// in a way that lets it turn again; see <see cref="DriverMode.Retreating"/>.</summary>
    private bool _skipsStop;

    /// <summary>Whether it stands where its last tour has ended, outside its depot.</summary>
    private bool _isAtEnd;

    /// <summary>Until when it waits for the award of its next stop.</summary>
    private long? _confirmBy;

    public RouteSteps Steps { get; } = new(plan.Fleet[index], own.Route);

    public OrderWait Wait { get; } = new(plan, plan.Fleet[index], own.Route, tour, timer);

    /// <summary>The stop that the vehicle is driving to or standing at. It is no longer in the route.</summary>
    public Stop? Current { get; private set; }

    /// <summary><see cref="Current"/>, unless it is skipped.</summary>
    public Stop? Goal => _skipsStop ? null : Current;

    public bool IsIdle => _mode == DriverMode.Idle;

    /// <summary>Whether its route starts only after what it is doing now.</summary>
    public bool IsCommitted => _mode is not (DriverMode.Idle or DriverMode.Retreating);

    public bool IsSuspended => _mode == DriverMode.Suspended;

    public bool IsReturning => _mode == DriverMode.Returning;

    public bool IsInDepot => IsIdle && Route.Start.InDepot;

    /// <summary>Whether the vehicle is in its depot, or where its last tour has ended.</summary>
    public bool IsBack => IsInDepot || _isAtEnd;

    private Route Route => own.Route;

    private Odometer Odometer => tour.Odometer;

    /// <summary>Whether the route is part of an open round of a re-auction, and must stay as it is.</summary>
    private bool IsInRound => own.OpenRound != 0;

    /// <summary>Whether it has ended its last tour outside its depot, and has no further stops.</summary>
    private bool IsDone => _isAtEnd && Route.Count == 0;

    private IEnumerable<Stop> StopsOfTour => RouteSteps.StopsOfTour(Route);

    public void Suspend() => Enter(DriverMode.Suspended);

    /// <summary>Takes over a vehicle that is at the start of its route.</summary>
    public void Resume(AgentContext context, bool isTourOver)
    {
        Enter(DriverMode.Idle);
        _clock = Route.Start.Duty?.Clock ?? default;
        _isAtEnd = isTourOver && !Route.Start.InDepot;
        cargo.Carried = Route.Start.Load;
        SendStatus(context);
    }

    /// <summary>Sets out if that is due, or else sets the timer for it; called after every event.</summary>
    public void GoOn(AgentContext context)
    {
        if (_mode == DriverMode.Retreating && Route.Count > 0 && !IsInRound)
        {
            StopHere(context);
        }

        if (!IsInRound && !IsSuspended && RideLimits.TryApply(own, tour.RideBegan))
        {
            GiveUpWhatIsLate(context);
        }

        // A step may take no time, as between two stops at one place.
        bool mayGoOn = true;
        while (mayGoOn && IsIdle && !_depot.IsBusy(context) && !IsInRound && !RestsIfDue(context))
        {
            mayGoOn = Route.IsTourOver ? TryEndTour(context) : TryLeaveForStop(context);
        }

        if (_mode is not (DriverMode.Waiting or DriverMode.Serving or DriverMode.Suspended))
        {
            _queue.Leave(context);
        }
    }

    /// <summary>Ends the leg, the wait or the service for which a timer was set.</summary>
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

    /// <summary>Moves the start of the route to here and now, or to the end of its loading, unless the vehicle is
    /// committed.</summary>
    public void AdvanceTo(long now)
    {
        long ready = now + _depot.LoadingAhead;
        if (!IsCommitted && !IsInRound && Route.Start.Time < ready)
        {
            own.StartFrom(IsIdle ? Route.Start with { Time = ready } : WithBreaks(StartAt(now)));
        }
    }

    /// <summary>When it leaves for its next stop: as the route allows, or as a plan that was taken over says.</summary>
    public long DepartureAt(long now) => ChooseDeparture(now, Steps.DepartureAt(now), Wait.WaitsUntil(now));

    /// <summary>When an idle vehicle leaves for its next stop if it hears nothing more.</summary>
    public long LeavesAt(long now) => Wait.LeavesAt(DepartureAt(now));

    /// <summary>Puts off a departure from the depot, for further loads or for a trade, if nothing gets late.
    /// </summary>
    public void StayUntil(long time)
    {
        RouteStart start = Route.Start;
        if (IsInDepot && start.Time < time && (plan.ImprovesByDay || StopsOfTour.Any(s => s.Kind == StopKind.DropOff)))
        {
            // A trial, which the next line confirms or takes back.
            own.StartFrom(start with { Time = time });
            own.StartFrom(Route.IsFeasible ? Route.Start : start);
        }
    }

    /// <summary>Stops at a breakdown, which may have been at an earlier time. It forgets the timers, which the crash
    /// loses, and completes a pickup in progress.</summary>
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

        // A vehicle that has broken down is pushed aside.
        visit.Leave(context, at);
        _queue.Leave(context);
    }

    /// <summary>After <see cref="Interrupt"/>: a start from there and now, without loads.</summary>
    public RouteStart StopAfterBreakdown(AgentContext context, long at)
    {
        // A repair shortens no break or turnaround. An empty vehicle can turn on its way home.
        long time = Math.Max(context.Now.Micros, IsIdle ? Route.Start.Time : 0);
        _skipsStop |= cargo.Aboard.Count == 0 && !IsReturning;
        LeaveStop();
        context.Publish(Odometer.BodyAt(at));
        return new(Odometer.PositionAt(at), time, LoadVector.Zero, Odometer.Driven, InDepot: false)
        {
            Charged = Odometer.Charged,
        };
    }

    /// <summary>Sets out for the end of the tour, or for a charger on the way; false if it is there.</summary>
    private bool TryEndTour(AgentContext context)
    {
        if (Route.Start.InDepot || IsDone)
        {
            return false;
        }

        // A kept plan may have it stand after its last stop. A vehicle without further tours may be needed where it is.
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

    /// <summary>Sets out for the next stop, or drops stops that it cannot serve; false if it has to wait.</summary>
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
        if (GivesUpForRide(context))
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

    /// <summary>Breaks are placed without regard to rides. So from a later start, they may fall where a ride gets too
    /// long, which must show before that ride begins.</summary>
    /// <returns>Whether the route has lost a stop.</returns>
    private bool GivesUpForRide(AgentContext context)
    {
        int stops = Route.Count;
        if (!Route.IsFeasible && Route.Stops.Any(stop => stop.Request.MaxRideMicros is not null))
        {
            GiveUpWhatIsLate(context);
        }

        return Route.Count < stops;
    }

    /// <summary>The departure, given that which the route allows, and the end of a wait for further orders.</summary>
    private long ChooseDeparture(long now, long planned, long waitsUntil)
    {
        long chosen = Math.Max(plan.Day?.Slack?.DepartureOf(Route, planned, now) ?? planned, waitsUntil);
        return plan.Kept.Times?.DepartureOf(Route, chosen, plan.Kept.IsAsIs) ?? chosen;
    }

    /// <summary>Why the vehicle does not leave as soon as its next stop allows; null without a reason of its own.
    /// </summary>
    private VehicleWaited? OwnWait(long now, long planned, long waitsUntil)
    {
        if (Steps.HoldsRide(now))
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
            GiveUpWhatIsLate(context);
        }
    }

    /// <summary>
    /// Removes stops without an award before departure. An award from a re-auction may still be in transit, so the
    /// vehicle waits for that of each stop once.
    /// </summary>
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
    /// <returns>Whether there were any, so that the departure has to be planned again.</returns>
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
        Enter(DriverMode.Driving);
        BeginLeg(context, Route.Start.Place, stop.Place);
        Current = stop;
        _skipsStop = false;
        RouteStart after = WithBreaks(Steps.AfterServing(stop, Odometer.Leg, Odometer.Arrival));
        if (stop.Kind == StopKind.Charge)
        {
            own.StartFrom(after);
        }
        else
        {
            own.Change(route => route.TakeFirst(after));
        }

        GiveUpWhatIsLate(context);
        if (Odometer.Arrival <= context.Now.Micros)
        {
            Arrive(context);
        }
    }

    /// <summary>Gives back the requests that cannot be served in time even in another sequence. Loads aboard, or
    /// being picked up, are delivered late instead.</summary>
    private void GiveUpWhatIsLate(AgentContext context)
    {
        RideLimits.ApplyTo(own, Goal);
        RideLimits.TryApply(own, tour.RideBegan);
        cargo.Fail(context, own.Reschedule(IsFetching, own.KeepsPosition), ReasonCode.WindowMissed);
    }

    private void Enter(DriverMode next) => _mode = _mode.MayBecome(next)
        ? next
        : throw new InvalidOperationException($"A driver in mode [{_mode}] cannot enter [{next}].");

    /// <summary>Sets the timer; false if the time has come.</summary>
    private bool SleepsUntil(AgentContext context, long at) =>
        IsIdle ? timer.TrySetBy(context, at) : timer.TrySet(context, at);
}
