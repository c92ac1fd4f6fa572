using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Routing;
using TaskSwarm.Logistics.Travel;

namespace TaskSwarm.Logistics.Agents;

/// <content>Driving: a leg leads to a stop, a charger or the end of the tour. A change of speed or a break splits it.
/// </content>
internal sealed partial class Driver
{
    /// <summary>The endpoints of the last trip that the vehicle began between two places of the travel matrix. Cleared
    /// when the vehicle sets out for another destination.</summary>
    private (Vec3 From, Vec3 To)? _road;

    /// <summary>The range that the vehicle will have used by the end of the current leg, in millimetres.</summary>
    public long UsedOnArrival => Odometer.DrivenAt(Odometer.Arrival) - Odometer.Charged;

    /// <summary>The range that the vehicle has used by a given time, in millimetres. The extra range that the load
    /// costs on a leg is counted in full from the start of that leg.</summary>
    public long UsedAt(long now) =>
        IsInDepot ? -Route.Start.Charged : Odometer.DrivenAt(tour.NotBeforeDeparture(now)) - Odometer.Charged;

    /// <summary>Whether the vehicle can change its destination now, instead of driving to the end of its leg first.
    /// </summary>
    public bool CanTurn => !Odometer.IsMoving || CanTurnBefore(Odometer.Leg.To);

    /// <summary>When the current leg began, or will begin after a break.</summary>
    private long Departure => Odometer.Leg.DepartMicros;

    public Vec3 PositionAt(SimTime time) => tour.PositionAt(time);

    /// <summary>The remainder of the current leg; null if the vehicle is not moving.</summary>
    public RemainingLeg? RestAt(long now) =>
        Odometer.IsMoving ? Odometer.Progress.RestAt(tour.NotBeforeDeparture(now)) : null;

    /// <summary>The route start that results if the vehicle abandons the stop <paramref name="goal"/> now, or as soon
    /// as it can turn.</summary>
    public RouteStart StartBefore(Stop goal, long now) =>
        (CanTurn ? StartAt(now) : Route.Start) with { Load = Route.Start.Load - goal.Change };

    /// <summary>Adapts the current leg and the route when a fault that slows the vehicle begins or ends.</summary>
    public void ChangeSpeed(AgentContext context)
    {
        double slowdown = Retime(context, Route.Vehicle);

        // A leg that is replayed from a route sheet already includes the slowdown, so it is not split.
        if (Odometer.IsMoving && !IsSuspended)
        {
            SplitLeg(context, RestOfLeg(context.Now.Micros, slowdown));
            TryPostponeGoal(context);
        }

        GiveUpLateRequests(context);
    }

    /// <summary>Adapts the current leg and the route to a fork that has changed the vehicle or its roads.</summary>
    /// <param name="context">The vehicle's context.</param>
    /// <param name="vehicle">The vehicle's specification in the fork.</param>
    /// <param name="hasOtherTraffic">Whether the fork has changed the traffic on the rest of the leg.</param>
    public void Respecify(AgentContext context, VehicleSpec vehicle, bool hasOtherTraffic)
    {
        VehicleSpec before = Route.Vehicle;
        double slowdown = Retime(context, vehicle);
        if (!Odometer.IsMoving)
        {
            return;
        }

        bool hasOtherTurnaround =
            IsReturning && before.TurnaroundAfter(UsedOnArrival) != vehicle.TurnaroundAfter(UsedOnArrival);
        if (slowdown != 1 || hasOtherTraffic || hasOtherTurnaround)
        {
            SplitLeg(context, RestOfLeg(context.Now.Micros, slowdown));
        }
    }

    /// <summary>Re-times the route for a vehicle specification, at the speed that the scenario and the faults now
    /// allow. A fork creates a new driver, so <see cref="_spec"/> always belongs to the current scenario.</summary>
    /// <returns>The factor by which the travel time of the current leg has grown.</returns>
    private double Retime(AgentContext context, VehicleSpec vehicle)
    {
        AdvanceTo(context.Now.Micros);
        VehicleSpec before = Route.Vehicle;
        VehicleSpec after = AtSpeed(vehicle, context.SpeedFactor);
        own.Change(route => route.Retime(after));
        bool isByPace = after.TimeFactor == before.TimeFactor && !IsInMatrix(Odometer.Leg.To);
        return isByPace ? (double)after.PaceNanos / before.PaceNanos : after.TimeFactor / before.TimeFactor;
    }

    /// <summary>A copy of the vehicle at <paramref name="speedFactor"/> times the scenario's speed. It scales both the
    /// pace, which times straight lines, and the time factor, which times the trips of a matrix.</summary>
    public VehicleSpec AtSpeed(VehicleSpec vehicle, double speedFactor) => vehicle with
    {
        PaceNanos = Math.Max(1, (long)Math.Ceiling(_spec.PaceNanos / speedFactor)),
        TimeFactor = _spec.TimeFactor / speedFactor,
    };

    private Trip RestOfLeg(long now, double slowdown)
    {
        RemainingLeg rest = RestAt(now)!;
        long length = Odometer.LengthLeftAt(rest.At);
        return new Trip(
            length, _spec.Roads is null ? Route.Vehicle.TravelMicros(length) : rest.FreeMicros(_spec.Roads, slowdown));
    }

    public void ReportPosition(AgentContext context)
    {
        tour.PublishPlace(context);
        SendStatus(context);
    }

    /// <summary>Publishes the vehicle's position to the network, unless the timer was set for a leg that has ended
    /// since.</summary>
    public void ShowPlace(AgentContext context, VehicleAgent.PlaceTag tag)
    {
        if (Odometer.IsMoving && (tag.To, tag.Arrival) == (Odometer.Leg.To, Odometer.Arrival))
        {
            tour.PublishPlace(context);
            SchedulePositionUpdate(context);
        }
    }

    public void SendStatus(AgentContext context) => tour.SendStatus(context, isOnTour: !IsBack);

    /// <summary>Begins a leg, after any break that is due, and sets the timer for the arrival or the next break.
    /// </summary>
    /// <param name="context">The vehicle's context.</param>
    /// <param name="from">The vehicle's position.</param>
    /// <param name="to">The leg's destination.</param>
    /// <param name="rest">The remainder of a leg that was split; null for a new trip.</param>
    private void BeginLeg(AgentContext context, Vec3 from, Vec3 to, Trip? rest = null)
    {
        _isAtEnd = false;
        _wait = null;
        Wait.ForgetAdvice();
        long now = context.Now.Micros;
        long afterBreak = Rule?.Departure(_clock, now) ?? now;
        _road = RoadOf(from, to);
        Trip trip = rest ?? RestOfRoad(from, afterBreak) ?? TripOnThisDay(from, to, afterBreak);
        var leg = new RoadLeg(index, from, to, trip.Millimetres, trip.Micros > 0 ? afterBreak : now, trip.Micros);
        if (StreetPathFinder.Of(_spec.Roads) is { } streets)
        {
            leg = streets.AroundClosures(leg, Route.Vehicle, plan.Traffic, _clock);
        }

        Odometer.BeginLeg(plan.Traffic.ProgressOn(leg, _spec.Roads));
        Odometer.Charged -= _spec.RangeLostTo(cargo.Carried, leg.Millimetres);
        RecordBreakBefore(context, Departure);
        ReportPosition(context);
        SchedulePositionUpdate(context);
        SleepsUntil(context, NextPause);
    }

    private (Vec3 From, Vec3 To)? RoadOf(Vec3 from, Vec3 to)
    {
        if (IsInMatrix(from) && IsInMatrix(to) && StreetPathFinder.Of(_spec.Roads) is null)
        {
            return (from, to);
        }

        return _road?.To == to ? _road : null;
    }

    /// <summary>After a breakdown between two places of a travel matrix, returns the remaining share of that trip. The
    /// matrix has no entry for a point on the road, and a straight line from there would be too short.</summary>
    private Trip? RestOfRoad(Vec3 here, long departure)
    {
        if (_road is not var (from, to) || here == from)
        {
            return null;
        }

        Trip whole = TripOnThisDay(from, to, departure);
        double share = here.DistanceTo(to) / from.DistanceTo(to);
        var road = new RoadLeg(index, from, to, whole.Millimetres, departure, whole.Micros);
        var speeds = LegSpeedProfile.On(road, _spec.Roads);
        long micros = speeds.MicrosFor(share * speeds.UsualMicrosOf(road), departure);
        return new Trip((long)Math.Round(share * whole.Millimetres), micros);
    }

    /// <summary>The actual trip between two places. If the scenario has random variation, its time differs from the
    /// planned time.</summary>
    private Trip TripOnThisDay(Vec3 from, Vec3 to, long departure)
    {
        Trip planned = Route.Vehicle.TripAt(from, to, departure);
        return plan.Day?.Vary(_spec, from, to, planned) ?? planned;
    }

    /// <summary>Ends the leg at the vehicle's position now, or at the earlier time <paramref name="at"/>, and records
    /// the distance driven.</summary>
    private void EndLeg(AgentContext context, long? at = null)
    {
        long until = at ?? context.Now.Micros;
        Rule?.Drive(ref _clock, Departure, until - Departure);
        tour.EndLeg(context, until);
    }

    /// <summary>Ends the leg at the current position, and begins a new leg for the remainder.</summary>
    private void SplitLeg(AgentContext context, Trip rest)
    {
        EndLeg(context);
        BeginLeg(context, PositionAt(context.Now), Odometer.Leg.To, rest);
        own.StartFrom(WithBreaks(Route.Start with { Time = FreeAfterLeg(context.Now.Micros) }));
    }

    /// <summary>When the vehicle is free again after the current leg and the service or turnaround at its end, ignoring
    /// breaks.</summary>
    private long FreeAfterLeg(long now)
    {
        if (IsReturning)
        {
            bool turnsAround = Route.Start.InDepot || _spec.HasOneTour;
            return turnsAround ? _depot.ReadyAfter(Odometer.Arrival, UsedOnArrival) : Odometer.Arrival;
        }

        if (BookedGoal is { } stop)
        {
            return RouteSteps.EndOfService(stop, Odometer.Arrival);
        }

        // The vehicle must finish a leg to a skipped stop or a turning point, but can break off a leg to its depot.
        return _mode == DriverMode.Retreating ? now : Odometer.Arrival;
    }

    private void StopHere(AgentContext context)
    {
        EndLeg(context);
        LeaveStop();
        own.StartFrom(WithBreaks(StartAt(context.Now.Micros)));
    }

    /// <summary>Sets out for the end of the tour. If the vehicle has just lost its last stop, it stays able to turn for
    /// new requests on the way.</summary>
    private void DriveHome(AgentContext context)
    {
        cargo.Carried = Route.Start.Load;
        bookings.Next = Route.NextStay;
        bool mayTurn = _skipsStop && Route.Count == 0 && CanTurnBefore(Steps.Home);
        Enter(mayTurn ? DriverMode.Retreating : DriverMode.Returning);
        BeginLeg(context, Route.Start.Place, Steps.Home);
        if (IsReturning)
        {
            MoveStartHome();
        }

        if (Route.Count > 0)
        {
            GiveUpLateRequests(context);
        }

        if (Odometer.Arrival <= context.Now.Micros)
        {
            ArriveHome(context);
        }
    }

    /// <summary>Moves the route's start to the end of the tour: after the arrival and the turnaround there.</summary>
    private void MoveStartHome() => own.Change(route => route.StartFrom(WithBreaks(Steps.AtHome(
        Odometer.Leg.To, Odometer.Arrival, _depot.ReadyAfter(Odometer.Arrival, UsedOnArrival),
        Odometer.DrivenAt(Odometer.Arrival), Odometer.Charged, Odometer.Arrival - Departure))));

    private void ArriveHome(AgentContext context)
    {
        if (_mode == DriverMode.Retreating)
        {
            Enter(DriverMode.Returning);
            MoveStartHome();
        }

        EndLeg(context);
        _clock = Route.Start.Duty?.Clock ?? _clock;
        Enter(DriverMode.Idle);
        _isAtEnd = !Route.Start.InDepot;
        tour.EndTour(context);
        if (Route.Start.InDepot)
        {
            QueueForPlug(context);
        }

        SendStatus(context);
    }

    /// <summary>Whether the vehicle can turn on its way to a place. It cannot if the place is in the travel matrix,
    /// which has no times from the middle of a road.</summary>
    private bool CanTurnBefore(Vec3 place) => !IsInMatrix(place);

    private bool IsInMatrix(Vec3 place) => _spec.Roads?.Locate(place).Node >= 0;

    /// <summary>The route start that results if the vehicle stops at its position at time <paramref name="now"/>.
    /// </summary>
    private RouteStart StartAt(long now) => Route.Start with
    {
        Place = PositionAt(new SimTime(now)),
        Time = now,
        Driven = Odometer.DrivenAt(tour.NotBeforeDeparture(now)),
    };

    /// <summary>Sets the timer for the next position update. With radios of limited range, the network must know where
    /// a moving vehicle is.</summary>
    private void SchedulePositionUpdate(AgentContext context)
    {
        if (plan.RadioReach is not double reach)
        {
            return;
        }

        RoadLeg leg = Odometer.Leg;
        var takes = new SimDuration(Odometer.Arrival - leg.DepartMicros);
        SimDuration interval = PlaceUpdates.IntervalOf(leg.Millimetres / 1000.0, takes, reach);
        long next = Math.Max(context.Now.Micros, leg.DepartMicros) + interval.Micros;
        if (next < Odometer.Arrival)
        {
            context.Schedule(new SimTime(next) - context.Now, new VehicleAgent.PlaceTag(leg.To, Odometer.Arrival));
        }
    }
}
