using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Forks;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Travel;

namespace TaskSwarm.Logistics.Forks;

/// <summary>Adapts a vehicle's route to the changes of a fork. Loads aboard stay, and a changed delivery is moved to
/// its best position. Other changed requests, and requests that no longer fit, are given back to the dispatcher.
/// </summary>
/// <remarks><see cref="FleetForkChangeFinder"/> calls <see cref="Objection"/> on the parent run's vehicle, and
/// <see cref="Note"/> on the forked run's vehicle. That vehicle calls <see cref="Apply"/> in its next turn.</remarks>
internal sealed class RouteRefit(FleetPlan plan, int index, OwnedRoute own, Cargo cargo, Driver driver)
{
    /// <summary>This vehicle's requests that forks have changed since the last <see cref="Apply"/>.</summary>
    private readonly SortedSet<int> _changed = [];

    /// <summary>Whether a fork has changed the vehicle's own properties or its travel model.</summary>
    private bool _isOtherVehicle;

    /// <summary>Whether a fork has changed the traffic on the vehicle's current leg.</summary>
    private bool _hasOtherTraffic;

    /// <summary>Whether a fork's changes are waiting for <see cref="Apply"/>.</summary>
    public bool IsDue { get; private set; }

    private Route Route => own.Route;

    /// <summary>The stop that the vehicle is heading for, if its service has not begun; never a charging stop.
    /// </summary>
    private Stop? NextGoal =>
        driver.Goal is { Kind: not StopKind.Charge } goal && driver.IsHeadingFor(goal.Request.Id) ? goal : null;

    /// <summary>The stops whose service has not begun.</summary>
    private IEnumerable<Stop> Ahead => NextGoal is { } goal ? Route.Stops.Prepend(goal) : Route.Stops;

    public bool IsUnloading(int request) => driver.IsServing(request) && driver.Current?.Kind != StopKind.Pickup;

    public bool HasRested(int breakNumber) => ((Route.Start.Duty?.Rested >> breakNumber) & 1) == 1;

    /// <summary>Whether the jams, rush hours or closures of a changed plan may change the arrival time of the current
    /// leg.</summary>
    public bool MeetsOtherTraffic(FleetPlan changed, long now)
    {
        if (driver.RestAt(now) is not { UsualMicros: >= 1 } rest)
        {
            return false;
        }

        ITravelModel? before = plan.Fleet[index].Roads;
        ITravelModel? after = changed.Fleet[index].Roads;
        bool mayTurn = !StreetPathFinder.CloseAtSameTimes(before, after)
            && StreetPathFinder.Of(after)?.MeetsClosure(rest.Leg.From, rest.Leg.To) == true;
        return mayTurn || rest.Arrival(plan.Traffic, before) != rest.Arrival(changed.Traffic, after);
    }

    /// <summary>Why the vehicle could not finish its tour under a changed plan, even late; null if it can. The text
    /// continues the sentence "the fork leaves the vehicle ...". A check that needs no vehicle state belongs in
    /// <see cref="FleetForkPolicy"/>.</summary>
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

    /// <summary>Records a fork's changes for <see cref="Apply"/>. A vehicle that is broken down applies them after its
    /// repair.</summary>
    /// <param name="requests">All requests that the fork changes.</param>
    /// <param name="isOtherVehicle">Whether the fork changes this vehicle.</param>
    /// <param name="duty">The vehicle's duty log, rebuilt from the run's events; null if it has not left its depot.
    /// </param>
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
            // The vehicle had no working-time rules before the fork, and so no duty log. The route starts after the
            // stop that the vehicle is heading for, so that stop is counted too.
            int goal = driver.Goal is { } stop && plan.Fleet[index].Counts(stop) ? 1 : 0;
            own.StartFrom(Route.Start with { Duty = duty with { Stops = duty.Stops + goal, AtDoor = goal } });
        }

        if (isOtherVehicle && duty is null)
        {
            own.StartFrom(Route.StartInDepot(plan.Fleet[index], nowMicros: 0));
        }
    }

    /// <summary>Applies the recorded changes to the route, and gives back the requests that are no longer in it.
    /// </summary>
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

    /// <summary>Whether the vehicle must give up a request: it was changed, the vehicle is retired, or it was never
    /// awarded because the fork interrupted a negotiation. Loads aboard and reload stops are never given up.</summary>
    private bool MustGiveUp(int request) => request != Tours.NoRequest.Id && !cargo.Aboard.Contains(request)
        && (_changed.Contains(request) || plan.Retired.Contains(index) || !cargo.IsAwarded(request));

    /// <summary>Whether the vehicle must abandon the drive to its next stop, because that stop may no longer be the
    /// next one.</summary>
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

    /// <summary>Local search: moves the deliveries of loads aboard within the tour, one at a time, until no move helps.
    /// Unlike the search after a delay, it also reduces cost when no stop is late, since a delivery's place may have
    /// changed.</summary>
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

    /// <summary>Moves a stop to the best of the route's first <paramref name="positions"/> positions; false if no
    /// position is better.</summary>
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

    /// <summary>The sort key for routes, lower being better: feasible routes first, then by total lateness, then by
    /// cost.</summary>
    private static (bool IsInfeasible, long Late, long Cost) Badness(Route route) => (
        !route.IsFeasible, route.Stops.Select((stop, k) => Math.Max(0, route.BeginOf(k) - stop.Site.Deadline)).Sum(),
        route.Cost);

    /// <summary>Rebuilds the route from the loads aboard, late if necessary, and then reinserts as many other requests
    /// as fit, by priority.</summary>
    private void KeepWhatFits()
    {
        TransportRequest[] open =
        [
            .. Route.Stops.Select(stop => stop.Request).Where(request => request.Id >= 0 && !IsCommitted(request.Id))
                .DistinctBy(request => request.Id).OrderByDescending(request => request.Priority),
        ];

        // This also removes the reload stops; reinserting a request adds any reload that it needs.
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

    /// <summary>How many stops count towards <c>maxStops</c> if the vehicle serves <paramref name="stops"/> from its
    /// current position.</summary>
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

    /// <summary>Updates the delivery stop of a load aboard to the request and site in the plan
    /// <paramref name="under"/>.</summary>
    private static Stop DeliveryUnder(Stop stop, FleetPlan under) =>
        stop with { Request = under.Requests[stop.Request.Id], Site = under.Requests[stop.Request.Id].Delivery };

    /// <summary>Separates a stop's setup time from its service again, undoing <see cref="RouteSteps.NextStop"/>.
    /// </summary>
    private static Stop WithSetupApart(Stop stop) =>
        (stop.Kind == StopKind.Pickup ? stop.Request.Pickup : stop.Request.Delivery) is { SetupMicros: > 0 } site
            ? stop with { Site = site.WithDeadline(stop.Site.Deadline) }
            : stop;

    private bool IsAboard(Stop stop) => cargo.Aboard.Contains(stop.Request.Id);

    /// <summary>Whether a request can no longer be given back: its load is aboard, or the vehicle is heading for its
    /// stop.</summary>
    private bool IsCommitted(int request) => cargo.Aboard.Contains(request) || driver.Goal?.Request.Id == request;

    private bool Fits() => Route.IsFeasible && Ahead.All(stop => Route.Vehicle.IsSkilledFor(stop.Request));
}
