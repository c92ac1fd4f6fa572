using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Forks;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Travel;

namespace TaskSwarm.Logistics.Forks;

/// <summary>
/// Fits a vehicle's route to a fork. Loads aboard stay, and get the best place for a changed delivery. Other changed
/// requests are given back, and so is what no longer fits.
/// </summary>
/// <remarks><see cref="FleetRevision"/> asks the vehicle of the parent run for an <see cref="Objection"/>, and gives
/// that of the fork a <see cref="Note"/>. The vehicle calls <see cref="Apply"/> in its next turn.</remarks>
internal sealed class RouteRefit(FleetPlan plan, int index, OwnedRoute own, Cargo cargo, Driver driver)
{
    /// <summary>Its requests that forks have changed since it last followed one.</summary>
    private readonly SortedSet<int> _changed = [];

    /// <summary>Whether they have changed the vehicle itself, or its roads.</summary>
    private bool _isOtherVehicle;

    /// <summary>Whether they have changed the traffic on its leg.</summary>
    private bool _hasOtherTraffic;

    /// <summary>Whether something was noted that is still to be applied.</summary>
    public bool IsDue { get; private set; }

    private Route Route => own.Route;

    /// <summary>The stop for which it has set out, if the service there has not begun; never a charger.</summary>
    private Stop? NextGoal =>
        driver.Goal is { Kind: not StopKind.Charge } goal && driver.IsHeadingFor(goal.Request.Id) ? goal : null;

    /// <summary>The stops whose service has not begun.</summary>
    private IEnumerable<Stop> Ahead => NextGoal is { } goal ? Route.Stops.Prepend(goal) : Route.Stops;

    public bool IsUnloading(int request) => driver.IsServing(request) && driver.Current?.Kind != StopKind.Pickup;

    public bool HasRested(int breakNumber) => ((Route.Start.Duty?.Rested >> breakNumber) & 1) == 1;

    /// <summary>Whether the jams, rush hours or closures of a changed plan may change the arrival of its leg.</summary>
    public bool MeetsOtherTraffic(FleetPlan changed, long now)
    {
        if (driver.RestAt(now) is not { UsualMicros: >= 1 } rest)
        {
            return false;
        }

        ITravelModel? before = plan.Fleet[index].Roads;
        ITravelModel? after = changed.Fleet[index].Roads;
        bool mayTurn = !StreetTravel.CloseAlike(before, after)
            && StreetTravel.Of(after)?.MeetsClosure(rest.Leg.From, rest.Leg.To) == true;
        return mayTurn || rest.Arrival(plan.Traffic, before) != rest.Arrival(changed.Traffic, after);
    }

    /// <summary>What the vehicle would lack under a changed plan to end its tour, even late; null if nothing.
    /// It continues "the fork leaves the vehicle". A limit that needs no state belongs in <see cref="FleetForks"/>.
    /// </summary>
    public string? Objection(FleetPlan changed, DutyLog? duty, long now)
    {
        VehicleSpec old = plan.Fleet[index];
        VehicleSpec spec = changed.Fleet[index];
        TransportRequest[] aboard = [.. cargo.Aboard.Select(id => changed.Requests[id])];
        Stop[] stops = [.. Ahead.Where(IsAboard)];
        bool isHomeward = driver.IsReturning || (driver.IsBack && !driver.IsInDepot);
        Vec3? charger = driver.Goal is { Kind: StopKind.Charge } charge ? charge.Place : null;
        LoadVector load = aboard.Aggregate(cargo.TakenBack, (sum, request) => sum + request.Load);
        if (!load.FitsIn(spec.Capacity))
        {
            return "less capacity than it has aboard";
        }

        if (duty is not null && old.Duty?.BreakAfter != spec.Duty?.BreakAfter)
        {
            return "with another breakAfter than the one with which it has set out";
        }

        if (old.Capacity != spec.Capacity && !FitsAfterEach(stops, load, spec.Capacity))
        {
            return "less capacity than it needs for what it takes back";
        }

        if (Array.Find(aboard, request => !spec.IsSkilledFor(request)) is { } needy)
        {
            return $"without a skill for {needy.Name}, which it has aboard";
        }

        if (duty is not null && spec.Duty is { } rules
            && (rules.MaxStops, rules.CountsTasks) != (old.Duty?.MaxStops, old.Duty?.CountsTasks)
            && duty.Stops + CountedStops(stops, spec, now) > rules.MaxStops)
        {
            return "fewer stops than it has served or has loads aboard for";
        }

        if (charger is not null
            && (old.ChargeMicros, old.RangeMillimetres) != (spec.ChargeMicros, spec.RangeMillimetres))
        {
            return "with another range or chargeTime for the charging stop for which it has set out";
        }

        if (charger is { } at && at != spec.Depot && spec.Roads?.Chargers.Any(c => c.Place == at) != true)
        {
            return "without the charger for which it has set out";
        }

        if (!IsInRange(changed, stops, now) && IsInRange(plan, stops, now))
        {
            return "too little range for the tour that it is on";
        }

        if (isHomeward && (old.End, old.IsOpenEnded) != (spec.End, spec.IsOpenEnded))
        {
            return "with another end than the one for which it has set out";
        }

        return null;
    }

    /// <summary>Notes what a fork changes. A vehicle that is broken down follows when it is repaired.</summary>
    /// <param name="requests">All requests that the fork changes.</param>
    /// <param name="isOtherVehicle">Whether it changes this vehicle.</param>
    /// <param name="duty">Its shift so far, by the run's events; null if it has not left its depot.</param>
    /// <param name="hasOtherTraffic">See <see cref="MeetsOtherTraffic"/>.</param>
    public void Note(IReadOnlySet<int> requests, bool isOtherVehicle, DutyLog? duty, bool hasOtherTraffic)
    {
        _hasOtherTraffic |= hasOtherTraffic;
        own.UndoRound();
        _changed.UnionWith(cargo.Awarded.Concat(cargo.Aboard).Where(requests.Contains));
        IsDue = true;
        _isOtherVehicle = _isOtherVehicle || isOtherVehicle;
        if (Route.Start.Duty is null && duty is not null && plan.Fleet[index].Duty is not null)
        {
            // It had no rules for its driver, so it has kept no log. The route starts after its goal.
            int goal = driver.Goal is { } stop && plan.Fleet[index].Counts(stop) ? 1 : 0;
            own.StartFrom(Route.Start with { Duty = duty with { Stops = duty.Stops + goal, AtDoor = goal } });
        }

        if (isOtherVehicle && duty is null)
        {
            own.StartFrom(Route.StartInDepot(plan.Fleet[index], nowMicros: 0));
        }
    }

    /// <summary>Changes the route as noted, and gives back the requests that are no longer in it.</summary>
    public void Apply(AgentContext context)
    {
        if (_isOtherVehicle)
        {
            driver.Respecify(context, plan.Fleet[index], _hasOtherTraffic);
        }

        own.Change(route => route.RemoveAll(MustGiveUp));
        if (NextGoal is { } goal && HasToTurnFrom(goal.Request.Id))
        {
            driver.SkipStop(context);
            own.Reset(
                Route.Start, MustGiveUp(goal.Request.Id) ? [.. Route.Stops] : [WithSetupApart(goal), .. Route.Stops]);
        }

        driver.AdvanceTo(context.Now.Micros);
        own.Reset(
            Route.Start, [.. Route.Stops.Select(s => _changed.Contains(s.Request.Id) ? DeliveryUnder(s, plan) : s)]);
        if (_changed.Overlaps(cargo.Aboard) || (_isOtherVehicle && !Route.IsFeasible))
        {
            Rearrange();
        }

        if (!Fits())
        {
            KeepWhatFits();
        }

        cargo.Fail(context, [.. cargo.Awarded.Where(id => !own.Has(id) && !IsCommitted(id))], Revision.Changed);
        _changed.Clear();
        IsDue = false;
        _isOtherVehicle = false;
        _hasOtherTraffic = false;
    }

    /// <summary>Whether the vehicle gives up a request. The session that the fork has ended may have left stops without
    /// awards. A load aboard is never given up, and a reload has no request.</summary>
    private bool MustGiveUp(int request) => request != Tours.NoRequest.Id && !cargo.Aboard.Contains(request)
        && (_changed.Contains(request) || plan.Retired.Contains(index) || !cargo.IsAwarded(request));

    /// <summary>Whether the stop for which it has set out is no longer sure to be the next.</summary>
    private bool HasToTurnFrom(int request)
    {
        if (MustGiveUp(request) || _changed.Contains(request))
        {
            return true;
        }

        bool mayNotFit = driver.IsFetching(request) && !Fits();
        bool mayDeliverFirst = _changed.Overlaps(cargo.Aboard) && driver.CanTurn;
        return mayNotFit || mayDeliverFirst;
    }

    /// <summary>Moves deliveries of loads aboard within the tour, one at a time, as long as that helps. Unlike
    /// the search after a delay, this also saves cost where nothing is late, since a delivery may have moved.</summary>
    private void Rearrange()
    {
        int stopsOfTour = RouteSteps.StopsOfTour(Route).Count();
        bool hasImproved = true;
        while (hasImproved)
        {
            hasImproved = false;
            foreach (Stop stop in Route.Stops.Take(stopsOfTour).Where(IsAboard).ToArray())
            {
                hasImproved |= TryMove(stop, stopsOfTour);
            }
        }
    }

    /// <summary>Moves a stop to its best place among the first few; false if it is there already.</summary>
    private bool TryMove(Stop stop, int positions)
    {
        Stop[] others = [.. Route.Stops.Where(other => other.Request.Id != stop.Request.Id)];
        Route trial = Route.Copy();
        bool hasMoved = false;
        for (int at = 0; at < positions; at++)
        {
            trial.Reset(Route.Start, [.. others[..at], stop, .. others[at..]]);
            if (Badness(trial).CompareTo(Badness(Route)) < 0)
            {
                own.Reset(Route.Start, trial.Stops);
                hasMoved = true;
            }
        }

        return hasMoved;
    }

    /// <summary>Orders routes: the feasible first, then by the sum of their lateness, then by cost.</summary>
    private static (bool IsInfeasible, long Late, long Cost) Badness(Route route) => (
        !route.IsFeasible, route.Stops.Select((stop, k) => Math.Max(0, route.BeginOf(k) - stop.Window.Due)).Sum(),
        route.Cost);

    /// <summary>Plans the loads aboard, late if need be, and then as many of the other requests as fit.</summary>
    private void KeepWhatFits()
    {
        TransportRequest[] open =
        [
            .. Route.Stops.Select(stop => stop.Request).Where(request => request.Id >= 0 && !IsCommitted(request.Id))
                .DistinctBy(request => request.Id).OrderByDescending(request => request.Priority),
        ];

        // Reloads go too; the requests that fit in again bring their own.
        own.Change(route => route.RemoveAll(id => !IsCommitted(id)));
        Rearrange();
        if (!Route.IsIdle)
        {
            own.Change(route => route.AllowLateness());
        }

        foreach (TransportRequest request in open)
        {
            own.TryTake(request);
        }
    }

    private static bool FitsAfterEach(Stop[] stops, LoadVector load, LoadVector capacity)
    {
        foreach (Stop stop in stops)
        {
            load += stop.Change;
            if (!load.FitsIn(capacity))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>How many stops of a shift some stops are, served from where the vehicle is.</summary>
    private int CountedStops(Stop[] stops, VehicleSpec spec, long now)
    {
        Vec3? door = driver.PositionAt(new SimTime(now));
        int count = 0;
        foreach (Stop stop in stops)
        {
            count += spec.StopsFor(stop, ref door);
        }

        return count;
    }

    /// <summary>Whether the range and the chargers of a plan let the vehicle deliver its loads and end its tour,
    /// however late.</summary>
    private bool IsInRange(FleetPlan under, Stop[] stops, long now)
    {
        VehicleSpec spec = under.Fleet[index] with { Shift = TimeWindow.Always, Duty = null };
        if (driver.IsReturning)
        {
            return driver.UsedOnArrival <= spec.RangeMillimetres;
        }

        RouteStart start = stops is [var next, ..] && driver.IsHeadingFor(next.Request.Id)
            ? driver.StartBefore(next, now)
            : Route.Start;
        var route = new Route(spec, start, stops.Select(stop => DeliveryUnder(stop, under))
            .Select(stop => stop with { Site = new ServiceSite(stop.Place, TimeWindow.Always, 0) }));
        long needed = start.Driven - start.Charged + route.Length;
        bool isShort = spec.Mass is null && needed <= spec.RangeMillimetres;
        return isShort || ((spec.ChargeMicros > 0 || spec.Mass is not null) && route.IsFeasible);
    }

    /// <summary>The delivery of a load aboard as a plan has it.</summary>
    private static Stop DeliveryUnder(Stop stop, FleetPlan under) =>
        stop with { Request = under.Requests[stop.Request.Id], Site = under.Requests[stop.Request.Id].Delivery };

    /// <summary>Undoes what <see cref="RouteSteps.NextStop"/> does to a stop.</summary>
    private static Stop WithSetupApart(Stop stop) =>
        (stop.Kind == StopKind.Pickup ? stop.Request.Pickup : stop.Request.Delivery) is { SetupMicros: > 0 } site
            ? stop with { Site = site with { Window = site.Window with { Due = stop.Window.Due } } }
            : stop;

    private bool IsAboard(Stop stop) => cargo.Aboard.Contains(stop.Request.Id);

    /// <summary>Whether a request can no longer be given back: it is aboard, or the vehicle has set out for
    /// it.</summary>
    private bool IsCommitted(int request) => cargo.Aboard.Contains(request) || driver.Goal?.Request.Id == request;

    private bool Fits() => Route.IsFeasible && Ahead.All(stop => Route.Vehicle.IsSkilledFor(stop.Request));
}
