using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Days;
using TaskSwarm.Logistics.Reauction;
using TaskSwarm.Logistics.Routing;
using TaskSwarm.Logistics.Runs;
using TaskSwarm.Logistics.Travel;

namespace TaskSwarm.Logistics.Agents;

/// <summary>
/// Follows a vehicle's route in simulated time: departs, drives, waits, serves, takes breaks and returns. It waits
/// before departure rather than at the next stop, so that the route stays open longer, and gives up requests that it
/// cannot serve in time.
/// </summary>
internal sealed partial class Driver(FleetPlan plan, int index, VehicleBidder bidder, Cargo cargo)
{
    private readonly VehicleSpec _spec = plan.Fleet[index];
    private readonly Odometer _odometer = new(plan.Fleet[index].Depot, plan.Fleet[index]);
    private Mode _mode;
    private bool _skipsStop;
    private bool _isAtEnd;
    private long _arrived;
    private long _began;
    private int _wakeNumber;
    private long? _wakeAt;
    private long? _confirmBy;

    private enum Mode
    {
        Idle,
        Driving,
        Waiting,
        Serving,
        Returning,

        /// <summary>On the way home after it has lost its last stop. Its route starts where it is, so that it can turn
        /// again.</summary>
        Retreating,
    }

    public RouteSteps Steps { get; } = new(plan.Fleet[index], bidder.Route);

    /// <summary>The stop that the vehicle is driving to or standing at. It is no longer in the route.</summary>
    public Stop? Current { get; private set; }

    /// <summary><see cref="Current"/>, unless it is skipped.</summary>
    public Stop? Goal => _skipsStop ? null : Current;

    public bool IsIdle => _mode == Mode.Idle;

    /// <summary>Whether its route starts only after what it is doing now.</summary>
    public bool IsCommitted => _mode is not (Mode.Idle or Mode.Retreating);

    public bool IsReturning => _mode == Mode.Returning;

    public bool IsInDepot => IsIdle && Route.Start.InDepot;

    /// <summary>Whether the vehicle is in its depot, or where its last tour has ended.</summary>
    public bool IsBack => IsInDepot || _isAtEnd;

    /// <summary>When it next departs, arrives, or begins or ends a service; null if it waits for nothing.</summary>
    public long? WakeAt => _wakeAt;

    public bool CanTurn => !_odometer.IsMoving || CanTurnBefore(_odometer.Leg.To);

    private Route Route => bidder.Route;

    private IEnumerable<Stop> StopsOfTour => Route.Stops.TakeWhile(s => s.Kind != StopKind.Reload);

    public bool IsHeadingFor(int request) => _mode is Mode.Driving or Mode.Waiting && Current?.Request.Id == request;

    public bool IsFetching(int request) =>
        IsHeadingFor(request) && Current?.Kind is StopKind.Pickup or StopKind.Collection;

    public bool IsServing(int request) => _mode == Mode.Serving && Current?.Request.Id == request;

    public Vec3 PositionAt(SimTime time) => _odometer.PositionAt(OnLeg(time.Micros));

    /// <summary>Takes the next action that is due; called after every event.</summary>
    public void GoOn(AgentContext context)
    {
        long now = context.Now.Micros;
        if (_mode == Mode.Retreating && Route.Count > 0 && bidder.OpenRound == 0)
        {
            StopHere(context);
        }

        while (IsIdle && bidder.OpenRound == 0 && !IsResting(context))
        {
            if (Route.IsTourOver)
            {
                if (Route.Start.InDepot || (_isAtEnd && Route.Count == 0))
                {
                    return;
                }

                if (Route.NextCharge is null)
                {
                    DriveHome(context);
                }
                else
                {
                    Depart(context);
                }

                continue;
            }

            if (WaitsUntil(context, DepartureAt(now)))
            {
                return;
            }

            AdvanceTo(now);
            if (!DropUnconfirmed(context))
            {
                return;
            }

            if (!Route.IsTourOver && !DropMissingInDepot(context))
            {
                Depart(context);
            }
        }
    }

    public void Wake(AgentContext context, VehicleAgent.WakeTag wake)
    {
        if (wake.Number != _wakeNumber)
        {
            return;
        }

        _wakeAt = null;
        switch (_mode)
        {
            case not Mode.Idle when _odometer.IsMoving && NextHalt < _odometer.Arrival:
                PullOver(context);
                break;
            case Mode.Driving:
                Arrive(context);
                break;
            case Mode.Waiting:
                BeginService(context);
                break;
            case Mode.Serving:
                EndService(context);
                break;
            case Mode.Returning or Mode.Retreating:
                ArriveHome(context);
                break;
        }
    }

    /// <summary>Moves the start of the route to here and now, unless the vehicle is committed.</summary>
    public void AdvanceTo(long now)
    {
        if (!IsCommitted && bidder.OpenRound == 0 && Route.Start.Time < now)
        {
            bidder.StartFrom(IsIdle ? Route.Start with { Time = now } : WithBreaks(StartAt(now)));
        }
    }

    /// <summary>Puts off a departure with loads from the depot, so that more can join them, if nothing gets late.
    /// </summary>
    public void StayUntil(long time)
    {
        RouteStart start = Route.Start;
        if (IsInDepot && start.Time < time && StopsOfTour.Any(s => s.Kind == StopKind.DropOff))
        {
            Route.StartFrom(start with { Time = time });
            bidder.StartFrom(Route.IsFeasible ? Route.Start : start);
        }
    }

    /// <summary>Gives up the current stop, whose load has gone to another vehicle, and turns as soon as it can.
    /// </summary>
    public void SkipStop(AgentContext context)
    {
        _skipsStop = true;
        long free = _mode switch
        {
            Mode.Waiting => _arrived,
            Mode.Serving => context.Now.Micros,
            _ => _odometer.Arrival,
        };
        Route.StartFrom(WithBreaks(Steps.Skipping(Current!.Value, free)));
        if (_mode is Mode.Waiting or Mode.Serving)
        {
            LeaveStop();
        }
        else if (CanTurnBefore(Current.Value.Place))
        {
            StopHere(context);
        }
    }

    /// <summary>Forgets the timers, which a crash has lost, and completes a pickup in progress.</summary>
    public void Interrupt(AgentContext context)
    {
        _wakeAt = null;
        _confirmBy = null;
        if (_mode == Mode.Serving && RouteSteps.TakesLoadAt(Current!.Value))
        {
            EndService(context);
        }
    }

    /// <summary>Stops where the vehicle was at an earlier time.</summary>
    /// <returns>A start from there and now, without loads.</returns>
    public RouteStart Halt(AgentContext context, long at)
    {
        if (_odometer.IsMoving)
        {
            EndLeg(context, at);
        }

        // A repair shortens no break or turnaround. An empty vehicle can turn on its way home.
        long time = Math.Max(context.Now.Micros, IsIdle ? Route.Start.Time : 0);
        _skipsStop |= cargo.Aboard.Count == 0 && !IsReturning;
        LeaveStop();
        context.Publish(_odometer.BodyAt(at));
        return new(_odometer.PositionAt(at), time, LoadVector.Zero, _odometer.Driven, InDepot: false)
        {
            Charged = _odometer.Charged,
        };
    }

    public void ReportPosition(AgentContext context)
    {
        PublishPlace(context);
        SendStatus(context);
    }

    /// <summary>Shows the network where the vehicle is, unless it has left the leg for which the timer was set.
    /// </summary>
    public void ShowPlace(AgentContext context, VehicleAgent.PlaceTag tag)
    {
        if (_odometer.IsMoving && (tag.To, tag.Arrival) == (_odometer.Leg.To, _odometer.Arrival))
        {
            PublishPlace(context);
            AwaitNextPlace(context);
        }
    }

    public void SendStatus(AgentContext context) =>
        context.Send(plan.Dispatcher, new VehicleStatus(PositionAt(context.Now), !IsBack, cargo.Loads()));

    /// <summary>A matrix has no times from the middle of a road.</summary>
    private bool CanTurnBefore(Vec3 place) => _spec.Roads?.Locate(place).Node is null or < 0;

    private RouteStart StartAt(long now) =>
        Route.Start with { Place = PositionAt(new(now)), Time = now, Driven = _odometer.DrivenAt(OnLeg(now)) };

    private void StopHere(AgentContext context)
    {
        EndLeg(context);
        LeaveStop();
        bidder.StartFrom(WithBreaks(StartAt(context.Now.Micros)));
    }

    /// <summary>Sets the timer, unless the time has come. An idle vehicle keeps an earlier timer that is pending: when
    /// it fires, the next action is determined again.</summary>
    private bool WaitsUntil(AgentContext context, long at)
    {
        long delay = at - context.Now.Micros;
        if (delay > 0 && !(IsIdle && _wakeAt <= at))
        {
            _wakeAt = at;
            context.Schedule(new SimDuration(delay), new VehicleAgent.WakeTag(++_wakeNumber));
        }

        return delay > 0;
    }

    /// <summary>Whether the driver has a break on tour, or waits for one; begins it when it is due.</summary>
    private bool IsResting(AgentContext context)
    {
        RouteStart start = Route.Start;
        long now = context.Now.Micros;
        if (_spec.Duty?.Breaks is not { } breaks || start.InDepot || start.Duty is not { } log
            || (_isAtEnd && Route.Count == 0))
        {
            return false;
        }

        if (NextBreak is { } next && next.At <= now && start.Time <= now)
        {
            _isAtEnd = false;
            bidder.StartFrom(start with
            {
                Time = now + breaks[next.Break].DurationMicros,
                Duty = log with { Rested = log.Rested | (1UL << next.Break) },
            });
            context.Emit(new BreakBegan(next.Break, PositionAt(context.Now), new SimTime(Route.Start.Time)));
        }

        return WaitsUntil(context, Math.Max(Route.Start.Time, NextBreak?.At ?? 0));
    }

    /// <summary>
    /// Removes stops without an award before departure. An award from a re-auction may still be in transit, so the
    /// vehicle waits for it once.
    /// </summary>
    /// <returns>False if the vehicle has to wait.</returns>
    private bool DropUnconfirmed(AgentContext context)
    {
        int[] doubtful =
        [
            .. from stop in StopsOfTour
               let id = stop.Request.Id
               where id == Route.Stops[0].Request.Id || (stop.Kind == StopKind.DropOff && Route.Start.InDepot)
               where !cargo.Aboard.Contains(id) && !cargo.IsAwarded(id)
               select id,
        ];
        if (doubtful.Length > 0
            && WaitsUntil(context, _confirmBy ??= context.Now.Micros + plan.ContractNet.ReplyWithin.Micros))
        {
            return false;
        }

        _confirmBy = null;
        if (doubtful.Length == 0)
        {
            return true;
        }

        Route.RemoveAll(doubtful.Contains);
        bidder.NextVersion();
        return Route.Count == 0 || DropUnconfirmed(context); // The next stop may lack its award as well.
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
            bidder.Drop(request);
            cargo.Miss(context, request, _spec.Depot);
        }

        return missing.Length > 0;
    }

    private void Depart(AgentContext context)
    {
        if (Route.Start.InDepot)
        {
            LeaveDepot(context);
        }

        Stop stop = NextStop;
        cargo.Carried = Steps.NextLoad;
        BeginLeg(context, Mode.Driving, Route.Start.Place, stop.Place);
        Current = stop;
        _skipsStop = false;
        RouteStart after = WithBreaks(Steps.AfterServing(stop, _odometer.Leg, _odometer.Arrival));
        if (stop.Kind == StopKind.Charge)
        {
            Route.StartFrom(after);
        }
        else
        {
            Route.TakeFirst(after);
        }

        bidder.NextVersion();
        GiveUpWhatIsLate(context);
        if (_odometer.Arrival <= context.Now.Micros)
        {
            Arrive(context);
        }
    }

    /// <summary>Loads all depot deliveries of the tour: from here on they cannot be reassigned.</summary>
    private void LeaveDepot(AgentContext context)
    {
        context.Emit(new TourBegan());
        _odometer.BeginTour();
        foreach (Stop stop in StopsOfTour.Where(s => s.Kind == StopKind.DropOff))
        {
            cargo.Load(context, stop.Request.Id, _spec.Depot);
            cargo.Start(context, stop.Request.Id);
        }
    }

    /// <summary>Loads aboard, or being picked up, are delivered late instead.</summary>
    private void GiveUpWhatIsLate(AgentContext context) =>
        cargo.Fail(context, bidder.DropLate(IsFetching), ReasonCode.WindowMissed);

    private void BeginLeg(AgentContext context, Mode mode, Vec3 from, Vec3 to, Trip? rest = null)
    {
        _mode = mode;
        _isAtEnd = false;
        long departure = Rule?.Departure(_clock, context.Now.Micros) ?? context.Now.Micros;
        Trip trip = rest ?? Actual(from, to, Route.Vehicle.TripAt(from, to, departure));
        departure = trip.Micros > 0 ? departure : context.Now.Micros;
        var leg = new RoadLeg(index, from, to, trip.Millimetres, departure, trip.Micros);
        leg = StreetTravel.Of(_spec.Roads)?.AroundClosures(leg, Route.Vehicle, plan.Traffic, _clock) ?? leg;
        _odometer.BeginLeg(leg, plan.Traffic.Arrival(leg));
        RestUntil(context, Departure);
        ReportPosition(context);
        AwaitNextPlace(context);
        WaitsUntil(context, NextHalt);
    }

    private void PublishPlace(AgentContext context)
    {
        long now = context.Now.Micros;
        context.Publish(now < Departure ? Body.At(PositionAt(context.Now)) : _odometer.BodyAt(now));
    }

    private void AwaitNextPlace(AgentContext context)
    {
        if (plan.RadioReach is not double reach)
        {
            return;
        }

        RoadLeg leg = _odometer.Leg;
        var takes = new SimDuration(_odometer.Arrival - leg.DepartMicros);
        SimDuration interval = PlaceUpdates.IntervalOf(leg.Millimetres / 1000.0, takes, reach);
        long next = Math.Max(context.Now.Micros, leg.DepartMicros) + interval.Micros;
        if (next < _odometer.Arrival)
        {
            context.Schedule(new SimTime(next) - context.Now, new VehicleAgent.PlaceTag(leg.To, _odometer.Arrival));
        }
    }

    private void EndLeg(AgentContext context, long? at = null)
    {
        long until = at ?? context.Now.Micros;
        Rule?.Drive(ref _clock, Departure, until - Departure);
        LegDriven leg = _odometer.EndLeg(OnLeg(until), cargo.PermilleOf(_spec.Capacity));
        context.Publish(_odometer.BodyAt(until));
        if (until >= Departure)
        {
            context.Emit(leg);
        }
    }

    private void Arrive(AgentContext context)
    {
        EndLeg(context);
        _mode = Mode.Waiting;
        _arrived = context.Now.Micros;
        WorkClock clock = _clock;
        long begin = Goal is not { } stop ? _arrived
            : Rule?.Serve(ref clock, stop.Site, _arrived, stop.ServiceMicros) ?? BeginAtDoor(context, stop);
        RestUntil(context, begin);
        if (!WaitsUntil(context, begin))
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
            bidder.AbandonRound();
            SkipStop(context);
            bidder.Drop(stop.Request.Id);
            bidder.NextVersion();
            cargo.Miss(context, stop.Request.Id, stop.Place);
            return;
        }

        _mode = Mode.Serving;
        _began = context.Now.Micros;
        Rule?.Serve(ref _clock, null, _began, stop.ServiceMicros);
        if (stop.Kind is StopKind.Pickup or StopKind.Collection)
        {
            cargo.Start(context, stop.Request.Id);
        }

        if (RouteSteps.TakesLoadAt(stop))
        {
            cargo.Load(context, stop.Request.Id, stop.Place);
            SendStatus(context);
        }

        if (!WaitsUntil(context, _began + stop.ServiceMicros))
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
            context.Emit(new VehicleCharged(stop.Place, new SimTime(_began), Route.Start.Charged - _odometer.Charged));
            _odometer.Charged = Route.Start.Charged;
            return;
        }

        // A load that is fetched from a broken-down vehicle has no node and no window there.
        TransportRequest asked = plan.Requests[stop.Request.Id];
        ServiceSite? site = stop.Kind == StopKind.Pickup ? asked.Pickup : asked.Delivery;
        if (site?.Place != stop.Place)
        {
            site = null;
        }
        else if (plan.Day is not null)
        {
            site = DrawnDay.InShift(site, _spec);
        }

        context.Emit(new StopServed(
            asked.Id, stop.Kind, site?.Node ?? -1, stop.Place, new SimTime(_arrived), new SimTime(_began),
            Math.Max(0, _began - site?.Window.Due ?? 0)));
        if (!RouteSteps.TakesLoadAt(stop))
        {
            cargo.Deliver(context, asked.Id);
            cargo.TakenBack += asked.TakenBack;
        }

        cargo.Carried = Route.Start.Load;
    }

    private void LeaveStop()
    {
        _mode = Mode.Idle;
        Current = null;
    }

    private void DriveHome(AgentContext context)
    {
        cargo.Carried = Route.Start.Load;
        bool mayTurn = _skipsStop && Route.Count == 0 && CanTurnBefore(Steps.Home);
        BeginLeg(context, mayTurn ? Mode.Retreating : Mode.Returning, Route.Start.Place, Steps.Home);
        if (IsReturning)
        {
            StartAtHome();
        }

        if (Route.Count > 0)
        {
            GiveUpWhatIsLate(context);
        }

        if (_odometer.Arrival <= context.Now.Micros)
        {
            ArriveHome(context);
        }
    }

    private void StartAtHome() => bidder.StartFrom(WithBreaks(Steps.AtHome(
        _odometer.Leg.To, _odometer.Arrival, _odometer.DrivenAt(_odometer.Arrival), _odometer.Charged,
        _odometer.Arrival - Departure)));

    private void ArriveHome(AgentContext context)
    {
        if (_mode == Mode.Retreating)
        {
            bidder.AbandonRound();
            _mode = Mode.Returning;
            StartAtHome();
        }

        EndLeg(context);
        _clock = Route.Start.Duty?.Clock ?? _clock;
        context.Emit(new TourEnded(_odometer.Driven));
        (_mode, _isAtEnd, cargo.TakenBack) = (Mode.Idle, !Route.Start.InDepot, LoadVector.Zero);
        foreach (int id in cargo.Aboard.Where(id => plan.Requests[id].IsReturn).ToArray())
        {
            cargo.Deliver(context, id);
        }

        SendStatus(context);
    }
}
