namespace TaskSwarm.Logistics.Agents;

/// <content>Driving, waiting and serving.</content>
internal sealed partial class VehicleAgent
{
    private const long NotSet = -1;

    private Mode mode;
    private Vec3 position;
    private Vec3 legFrom;
    private Vec3 legTo;
    private long legDepart;
    private long legArrive;
    private long legLength;
    private long legPlanned;
    private long driven;
    private long charged;
    private Stop? current;
    private bool isVoid;
    private long arrived;
    private long began;
    private int wakeNumber;
    private long wakeAt = NotSet;
    private long confirmBy = NotSet;
    private LoadVector carried;
    private bool isAtEnd;

    private enum Mode
    {
        Idle,
        Driving,
        Waiting,
        Serving,
        Returning,
    }

    private bool IsInDepot => mode == Mode.Idle && Route.Start.InDepot;

    /// <summary>Whether the vehicle is in its depot, or where its last tour has ended.</summary>
    private bool IsBack => IsInDepot || isAtEnd;

    /// <summary>Takes the next action that is due; called after every event.</summary>
    private void GoOn(AgentContext context)
    {
        var now = context.Now.Micros;
        while (mode == Mode.Idle && planner.OpenRound == 0 && !awaitsClearance)
        {
            if (IsResting(context))
            {
                return;
            }

            if (Route.IsTourOver)
            {
                if (Route.Start.InDepot || (isAtEnd && Route.Count == 0))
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

            var departure = DepartureAt(now);
            if (departure > now)
            {
                WakeAt(context, departure);
                return;
            }

            AdvanceTo(now);
            if (!DropUnconfirmed(context))
            {
                return;
            }

            if (!Route.IsTourOver)
            {
                Depart(context);
            }
        }
    }

    /// <summary>Whether the driver has a break on tour, or waits for one; begins it when it is due.</summary>
    private bool IsResting(AgentContext context)
    {
        var (start, now) = (Route.Start, context.Now.Micros);
        if (spec.Duty?.Breaks is not { } breaks || start.InDepot || isAtEnd || start.Duty is not { } log)
        {
            return false;
        }

        if (Route.NextBreak is { } next && next.At <= now && start.Time <= now)
        {
            Route.StartFrom(start with
            {
                Time = now + breaks[next.Break].DurationMicros,
                Duty = log with { Rested = log.Rested | (1UL << next.Break) },
            });
            planner.Rename();
            context.Emit(new BreakBegan(next.Break, position, new SimTime(Route.Start.Time)));
        }

        var until = Math.Max(Route.Start.Time, Route.NextBreak?.At ?? 0);
        if (until > now)
        {
            WakeAt(context, until);
        }

        return until > now;
    }

    private void Wake(AgentContext context, WakeTag wake)
    {
        if (wake.Number != wakeNumber)
        {
            return;
        }

        wakeAt = NotSet;
        switch (mode)
        {
            case Mode.Driving:
                Arrive(context);
                break;
            case Mode.Waiting:
                BeginService(context);
                break;
            case Mode.Serving:
                EndService(context);
                break;
            case Mode.Returning:
                ArriveHome(context);
                break;
        }
    }

    /// <summary>Keeps an earlier timer that is pending: when it fires, the next action is determined again.</summary>
    private void WakeAt(AgentContext context, long at)
    {
        if (wakeAt != NotSet && wakeAt <= at && mode == Mode.Idle)
        {
            return;
        }

        wakeAt = at;
        wakeNumber++;
        context.Schedule(new SimDuration(Math.Max(1, at - context.Now.Micros)), new WakeTag(wakeNumber));
    }

    /// <summary>
    /// Departure to the first stop: as late as the start of its time window allows, but not before now. Loads from the
    /// depot are put aboard when the vehicle leaves it, so that they can be reassigned until then.
    /// </summary>
    private long DepartureAt(long now)
    {
        var first = 0;
        while (Route.Start.InDepot && first < Route.Count - 1 && Route.Stops[first] is { Kind: StopKind.Pickup } stop
            && stop.Place == spec.Depot && stop.Site.Window == TimeWindow.Always)
        {
            first++;
        }

        var earliest = Math.Max(now, Route.Start.Time);
        if (Route.Start.InDepot && spec.Duty is { LeavesLate: true })
        {
            return Math.Max(earliest, Route.LeaveTime);
        }

        var (vehicle, from, site) = (Route.Vehicle, Route.Start.Place, Route.Stops[first].Site);
        var trip = vehicle.TripAt(from, site.Place, earliest);
        var begin = site.BeginAt(earliest + trip.Micros);
        // A vehicle that may have to charge on its way has no time to wait.
        var mayCharge = Route.NextCharge is not null || (first > 0 && spec.ChargeMicros > 0);
        return mayCharge || begin == earliest + trip.Micros
            ? earliest
            : vehicle.LatestDeparture(from, site.Place, begin);
    }

    /// <summary>Moves the start time of an idle vehicle's route to now.</summary>
    private void AdvanceTo(long now)
    {
        if (mode == Mode.Idle && planner.OpenRound == 0 && Route.Start.Time < now)
        {
            Route.StartFrom(Route.Start with { Time = now });
            planner.Rename();
        }
    }

    /// <summary>
    /// Removes stops without an award before departure. An award from a re-auction may still be in transit, so the
    /// vehicle waits for it once.
    /// </summary>
    /// <returns>False if the vehicle has to wait.</returns>
    private bool DropUnconfirmed(AgentContext context)
    {
        var doubtful = new List<int>();
        foreach (var stop in Route.Stops.TakeWhile(s => s.Kind != StopKind.Reload))
        {
            var mustBeHeld = stop.Request.Id == Route.Stops[0].Request.Id
                || (stop.Kind == StopKind.DropOff && Route.Start.InDepot);
            if (mustBeHeld && !aboard.Contains(stop.Request.Id) && !IsAwarded(stop.Request.Id))
            {
                doubtful.Add(stop.Request.Id);
            }
        }

        if (doubtful.Count == 0)
        {
            confirmBy = NotSet;
            return true;
        }

        var now = context.Now.Micros;
        confirmBy = confirmBy == NotSet ? now + plan.ContractNet.ReplyWithin.Micros : confirmBy;
        if (now < confirmBy)
        {
            WakeAt(context, confirmBy);
            return false;
        }

        confirmBy = NotSet;
        Route.RemoveAll(doubtful.Contains);
        planner.Rename();
        return Route.Count == 0 || DropUnconfirmed(context); // The next stop may lack its award as well.
    }

    private void Depart(AgentContext context)
    {
        if (Route.Start.InDepot)
        {
            LeaveDepot(context);
        }

        var (start, charge) = (Route.Start, Route.NextCharge);
        var stop = charge?.Stop ?? WithSetup(Route.Stops[0], start.Place);
        carried = start.InDepot ? Route.InitialLoad : start.Load;
        BeginLeg(context, Mode.Driving, start.Place, stop.Place);
        var after = AfterServing(stop, start) with { Charged = start.Charged + (charge?.Gain ?? 0) };
        if (charge is null)
        {
            Route.TakeFirst(after);
        }
        else
        {
            Route.StartFrom(after);
        }

        (current, isVoid) = (stop, false);
        planner.Rename();
        GiveUpWhatIsLate(context);
        if (legArrive <= context.Now.Micros)
        {
            Arrive(context);
        }
    }

    /// <summary>The stop with its set-up time, if the vehicle needs it, as a part of the service.</summary>
    private static Stop WithSetup(Stop stop, Vec3 from) => stop.Site.SetupMicros == 0
        ? stop
        : stop with { Site = stop.Site with { ServiceMicros = stop.Site.StayAfter(from), SetupMicros = 0 } };

    private RouteStart AfterServing(Stop stop, RouteStart start) => new(
        stop.Place,
        stop.Site.BeginAt(legArrive) + stop.ServiceMicros,
        carried + stop.Change,
        start.Driven + legLength,
        InDepot: false)
    {
        Collected = stop.Kind == StopKind.Collection ? start.Collected + stop.Request.Load : start.Collected,
        Duty = DutyWith(stop, start),
    };

    /// <summary>Whether a stop does not count against the most stops of a shift.</summary>
    private bool IsUncounted(Stop stop) =>
        stop.Kind == StopKind.Charge || (stop.Kind == StopKind.Pickup && stop.Place == spec.Depot);

    /// <summary>What the vehicle has done without the stop that it was to serve next.</summary>
    private DutyLog? WithoutStop(DutyLog? log, Stop stop) =>
        log is null || IsUncounted(stop) ? log : log with { Stops = log.Stops - 1 };

    private DutyLog? DutyWith(Stop stop, RouteStart start)
    {
        return spec.Duty is null ? null : new DutyLog(
            start.Duty?.Since ?? legDepart,
            start.InDepot ? legDepart : start.Duty?.Left ?? legDepart,
            (start.Duty?.Stops ?? 0) + (IsUncounted(stop) ? 0 : 1))
        {
            Rested = start.InDepot ? spec.Duty.RestedBy(start.Duty, legDepart) : start.Duty?.Rested ?? 0,
        };
    }

    /// <summary>Loads all depot deliveries of the tour: from here on they cannot be reassigned.</summary>
    private void LeaveDepot(AgentContext context)
    {
        context.Emit(new TourBegan());
        (driven, charged) = (0, 0);
        foreach (var stop in Route.Stops.TakeWhile(s => s.Kind != StopKind.Reload))
        {
            if (stop.Kind == StopKind.DropOff)
            {
                aboard.Add(stop.Request.Id);
                participant.Start(context, new TaskId(stop.Request.Id));
            }
        }
    }

    private void BeginLeg(AgentContext context, Mode driving, Vec3 from, Vec3 to, Trip? rest = null)
    {
        mode = driving;
        isAtEnd = false;
        legFrom = from;
        legTo = to;
        legDepart = context.Now.Micros;
        (legLength, legPlanned) = rest ?? Route.Vehicle.TripAt(from, to, legDepart);
        legArrive = plan.Traffic.Arrival(new RoadLeg(index, from, to, legLength, legDepart, legPlanned));
        PublishBody(context);
        SendStatus(context);
        if (legArrive > legDepart)
        {
            WakeAt(context, legArrive);
        }
    }

    private void Arrive(AgentContext context)
    {
        EndLeg(context);
        arrived = context.Now.Micros;
        if (isVoid || current!.Value.Site.BeginAt(arrived) <= arrived)
        {
            BeginService(context);
            return;
        }

        mode = Mode.Waiting;
        WakeAt(context, current.Value.Site.BeginAt(arrived));
    }

    private void EndLeg(AgentContext context)
    {
        position = PositionAt(context.Now.Micros);
        context.Emit(new LegDriven(
            legFrom,
            position,
            new SimTime(legDepart),
            LengthAt(context.Now.Micros),
            LoadPermille()));
        driven += LengthAt(context.Now.Micros);
        context.Publish(Body.At(position));
    }

    private void BeginService(AgentContext context)
    {
        began = context.Now.Micros;
        if (isVoid)
        {
            (mode, current) = (Mode.Idle, null);
            return;
        }

        var stop = current!.Value;
        if (stop.Kind is StopKind.Pickup or StopKind.Collection)
        {
            participant.Start(context, new TaskId(stop.Request.Id));
        }

        if (stop.Kind == StopKind.Pickup || stop.Request.IsReturn)
        {
            aboard.Add(stop.Request.Id);
            SendStatus(context);
        }

        mode = Mode.Serving;
        if (stop.ServiceMicros == 0)
        {
            EndService(context);
            return;
        }

        WakeAt(context, began + stop.ServiceMicros);
    }

    private void EndService(AgentContext context)
    {
        var stop = current!.Value;
        if (stop.Kind == StopKind.Charge)
        {
            context.Emit(new VehicleCharged(stop.Place, new SimTime(began), Route.Start.Charged - charged));
            (mode, current, charged) = (Mode.Idle, null, Route.Start.Charged);
            return;
        }

        var id = stop.Request.Id;
        var asked = plan.Requests[id];
        var site = stop.Kind == StopKind.Pickup ? asked.Pickup : asked.Delivery;
        var isOwnSite = site is not null && site.Place == stop.Place;
        context.Emit(new StopServed(
            id,
            stop.Kind,
            isOwnSite ? site!.Node : -1,
            stop.Place,
            new SimTime(arrived),
            new SimTime(began),
            isOwnSite ? Math.Max(0, began - site!.Window.Due) : 0));
        if (stop.Kind != StopKind.Pickup && !stop.Request.IsReturn)
        {
            aboard.Remove(id);
            if (IsAwarded(id))
            {
                participant.Complete(context, new TaskId(id));
            }
        }

        (mode, current) = (Mode.Idle, null);
        carried = Route.Start.Load;
    }

    private void DriveHome(AgentContext context)
    {
        var start = Route.Start;
        carried = start.Load;
        // From an end outside its depot the vehicle goes on as on tour, if it gets another request.
        var isAtHome = Route.Count > 0 || spec.End is null;
        var end = isAtHome ? spec.Depot : spec.IsOpenEnded ? start.Place : spec.LastPlace;
        BeginLeg(context, Mode.Returning, start.Place, end);
        var length = start.Driven + legLength;
        var next = isAtHome
            ? new RouteStart(end, legArrive + spec.TurnaroundAfter(length - charged), LoadVector.Zero, 0, InDepot: true)
            : new RouteStart(end, legArrive, LoadVector.Zero, length, InDepot: false) { Charged = charged };
        Route.StartFrom(next with { Duty = start.Duty is null ? null : start.Duty with { Back = legArrive } });
        planner.Rename();
        if (Route.Count > 0)
        {
            GiveUpWhatIsLate(context);
        }

        if (legArrive <= context.Now.Micros)
        {
            ArriveHome(context);
        }
    }

    private void ArriveHome(AgentContext context)
    {
        EndLeg(context);
        context.Emit(new TourEnded(driven));
        mode = Mode.Idle;
        isAtEnd = !Route.Start.InDepot;
        foreach (var id in aboard.Where(id => plan.Requests[id].IsReturn).ToArray())
        {
            aboard.Remove(id);
            if (IsAwarded(id))
            {
                participant.Complete(context, new TaskId(id));
            }
        }

        SendStatus(context);
    }

    // ---- position -------------------------------------------------------------------------------------------------

    private bool IsMoving => mode is Mode.Driving or Mode.Returning;

    /// <summary>Distance covered on the current leg, millimetres.</summary>
    private long LengthAt(long now)
    {
        if (now >= legArrive || legArrive == legDepart)
        {
            return legLength;
        }

        return (long)(legLength * ((double)(now - legDepart) / (legArrive - legDepart)));
    }

    private Vec3 PositionAt(long now)
    {
        if (!IsMoving)
        {
            return position;
        }

        if (now >= legArrive)
        {
            return legTo;
        }

        var done = (double)(now - legDepart) / (legArrive - legDepart);
        return legFrom + (done * (legTo - legFrom));
    }

    private void PublishBody(AgentContext context)
    {
        var at = PositionAt(context.Now.Micros);
        if (!IsMoving || legArrive <= legDepart)
        {
            context.Publish(Body.At(at));
            return;
        }

        var way = legTo - legFrom;
        context.Publish(new Body(at, way * (1e6 / (legArrive - legDepart))));
    }

    private int LoadPermille()
    {
        var fullest = 0L;
        for (var d = 0; d < LoadVector.MaxDimensions; d++)
        {
            fullest = spec.Capacity[d] > 0 ? Math.Max(fullest, 1000 * carried[d] / spec.Capacity[d]) : fullest;
        }

        return (int)Math.Clamp(fullest, 0, 1000);
    }
}
