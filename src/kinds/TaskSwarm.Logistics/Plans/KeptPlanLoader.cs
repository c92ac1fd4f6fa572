using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Queues;
using TaskSwarm.Logistics.Reauction;
using TaskSwarm.Logistics.Routing;
using TaskSwarm.Routing;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Format.Sections;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.Logistics.Plans;

/// <summary>Loads an earlier plan (<c>fromPlan</c>), and warns about each row that cannot be kept.
/// <see cref="PlanRowReader"/> reads the rows, <see cref="PlanMatcher"/> matches them with the scenario's stops, this
/// class builds the routes, and <see cref="PlannedTimesSelector"/> decides which departures and breaks are kept.
/// </summary>
internal sealed class KeptPlanLoader(
    ScenarioReading<LogisticsSections> scenario, FleetPlan plan, RouteViolationDiagnosis faults, Fault[] stated)
{
    private readonly FromPlanSection _section = scenario.Sections.FromPlan!;
    private readonly PlanRowReader _rows = new(scenario, plan, scenario.Sections.FromPlan!.File.Value);
    private readonly PlanWarnings _warnings = new(scenario.Sections.FromPlan!.AsIs);
    private readonly SortedDictionary<int, Placement> _placements = [];
    private readonly SortedSet<string> _pinnedVehicles = new(StringComparer.Ordinal);
    private readonly HashSet<int> _pinnedOrders = [];
    private readonly Func<string, int> _orderOf = PlanMatcher.OrderIndexOf(plan);

    /// <summary>Where and from when on each vehicle can drive to any order; null for a vehicle that is lost.</summary>
    private Lazy<RouteStart?[]> _starts = new([]);
    private bool _hasNewOrders;

    private SheetBreakdownReader Breakdowns => field ??= new(plan, scenario.Sections.NowMicros, _warnings);

    private PlanMatcher Matcher => field ??= new(scenario, plan, _warnings, Breakdowns, _orderOf);

    public static Stop ReloadOf(VehicleSpec van) =>
        new(Tours.NoRequest, StopKind.Reload, new(van.Depot, TimeWindow.Always, van.TurnaroundMicros));

    /// <summary>The fleet plan with the earlier plan added; unchanged if the file cannot be read, which is reported as
    /// a problem.</summary>
    public FleetPlan Read()
    {
        try
        {
            return Keep(_rows.Read(_warnings));
        }
        catch (InputException e)
        {
            foreach (Problem problem in e.Problems)
            {
                scenario.Problem(problem);
            }
        }
        catch (InvalidDataException e)
        {
            scenario.Problem(_section.File.Problem($"\"{_section.File.Value}\" ({e.Message})", "a file with routes"));
        }

        return plan;
    }

    private FleetPlan Keep(List<PlanRow> rows)
    {
        ReadPins();
        long? now = scenario.Sections.NowMicros;
        PlanStop[] known = Matcher.Identify(rows);
        _pinnedOrders.UnionWith(known.Where(stop => stop.Row.IsPinned).Select(stop => stop.Request.Id));
        _pinnedVehicles.UnionWith(Matcher.VehiclesPinnedBy(rows));

        if (_section.AsIs && rows.Find(row => row.What == PlanRow.Turn && !(row.Arrival <= now)) is { } turn)
        {
            scenario.Note($"{turn.Place}: turns are not driven again, so the distance may be less than the sheet's");
        }

        ILookup<int, PlanStop> stops = Matcher.StopsByVehicle(known);
        _hasNewOrders = plan.Requests.Select(order => order.Id).Except(plan.Cancelled)
            .Except(known.Select(stop => stop.Request.Id)).Any();
        _starts = new(() =>
        [
            .. plan.Fleet.Select(
                (_, vehicle) => StartOf(vehicle, [.. stops[vehicle]], Breakdowns.OthersOf(vehicle), now!.Value)),
        ]);
        var routes = new Route[plan.Fleet.Count];
        List<VehicleDayHistory> pasts = [];
        for (int vehicle = 0; vehicle < routes.Length; vehicle++)
        {
            if (now is null)
            {
                routes[vehicle] = RouteOf(new Route(plan.Fleet[vehicle]), [.. stops[vehicle]]);
                continue;
            }

            (VehicleDayHistory done, routes[vehicle]) =
                DivideDay(vehicle, [.. stops[vehicle]], Breakdowns.OthersOf(vehicle), now.Value);
            pasts.Add(done);
        }

        // Planned times are kept only for vehicles that have not set out yet.
        DaySoFar? past = now is null ? null : new DaySoFar(now.Value, pasts);
        ILookup<int, PlanStop> unstarted = stops.Where(own => past?.Vehicles[own.Key].Steps is null or [])
            .SelectMany(own => own).ToLookup(stop => stop.Vehicle);
        PlannedTimes? times = _rows.IsStartOfSearch
            ? null
            : new PlannedTimesSelector(scenario, plan, _warnings).Choose(unstarted, routes, rows);
        Report(known, routes, times, past);
        return With(routes, known, times, past);
    }

    /// <summary>Splits a vehicle's day into its past and its remaining route. Loads that are aboard stay in the route,
    /// even if they will be late.</summary>
    private (VehicleDayHistory Past, Route Ahead) DivideDay(
        int vehicle, PlanStop[] stops, PlanRow[] others, long now, bool losesGoal = false)
    {
        VehicleSpec van = plan.Fleet[vehicle];
        PlanRow[] breakdowns = BreakdownsOf(vehicle, others, now);
        (VehicleDayHistory past, PlanStop[] underWay, PlanStop[] later) =
            ProgressOf(vehicle, stops, others, now, losesGoal);
        var empty = new Route(van, past.Start, []);
        if (breakdowns is [.., { Departure: null }])
        {
            scenario.Note($"{van.Name} has broken down; its open orders are {_warnings.Fate}");
            if (past.Start.Load != LoadVector.Zero)
            {
                _warnings.Add(breakdowns[^1], $"what {van.Name} has taken back from customers stays aboard");
            }

            return (past with { DownUntil = SimTime.Never }, empty);
        }

        if (breakdowns.LastOrDefault()?.Departure - now is > 0 and long repair)
        {
            scenario.Note(Invariant($"{van.Name} is in repair for another {repair / PlannedTimes.Minute} min"));
        }

        new PlannedTimesSelector(scenario, plan, _warnings)
            .WarnOfEditedBreaks(empty, past.Steps is [] ? [] : stops, now);

        if (past.Start.InDepot)
        {
            return (past, RouteOf(empty, later));
        }

        // Remaining stops cannot be served before now, even if the vehicle's recorded past ends earlier.
        Stop NotYet(Stop stop) => stop.Kind == StopKind.Reload ? stop : stop with { Site = stop.Site.NotBefore(now) };
        Stop[] ahead = [.. underWay.Select(stop => stop.On(empty)), ReloadOf(van), .. ToursOf(empty, later)];
        past = Unrounded(past, van, [.. ahead.Select(NotYet)]);
        var own = new OwnedRoute(van) { Aboard = past.Aboard.ToHashSet() };
        own.Reset(past.Start, ahead.Select(NotYet));
        Route route = WithLooseOrders(own.Route, later);
        own.Reset(past.Start, route.Stops.Select(NotYet).ToArray());
        Route whole = own.Route.Copy();
        if (underWay is [var next, ..] && !past.Aboard.Contains(next.Request.Id)
            && KeptAlthoughLate(vehicle, whole, next.Request, now) is { } kept)
        {
            _warnings.Add(next.Row, $"{van.Name} is too late for {kept.Name}, but no other vehicle gets there sooner");
            stops = Array.ConvertAll(stops, stop => stop.Request == next.Request ? stop with { Request = kept } : stop);
            return DivideDay(vehicle, stops, others, now, losesGoal);
        }

        List<int> late = own.Reschedule(
            isCommitted: order => _section.AsIs || _pinnedOrders.Contains(order),
            keepsPosition: order => _section.Timed == true || IsPinned(van.Name, order));

        // The past must include the drive up to now if the route would otherwise change it: by adding a break to an
        // exported sheet (which lists all breaks), by changing the next stop, or by waiting for that stop's release.
        long setsOut = Math.Min(now, past.Start.Time);
        bool leavesItsWay = (own.Route.NextBreak?.At < now && others.Any(row => row.LegMillimetres is not null))
            || (underWay is [{ Request: var goal }, ..] && (own.Route.IndexOf(goal.Id) != whole.IndexOf(goal.Id)
                || goal.ReleaseMicros > setsOut));
        if (leavesItsWay && !losesGoal)
        {
            return DivideDay(vehicle, stops, others, now, losesGoal: true);
        }

        foreach (int order in late)
        {
            _warnings.Add(
                stops.Last(stop => stop.Request.Id == order).Row,
                $"{van.Name} is too late for {plan.Requests[order].Name}; it is taken out and {_warnings.Fate}");
        }

        WarnOfWaitForBreak(own.Route, stops, now);
        NotePlacements(whole, [.. late]);
        if (!CentralRoutePlanner.IsSame(RouteViolationDiagnosis.Without(whole, late).Stops, own.Route.Stops))
        {
            scenario.Note($"{van.Name} is behind, so its stops get a new sequence; pin it to keep the old one");
            NotePlacements(own.Route, []);
        }

        // Other vehicles may take over the loads only if waiting for the repair would make the route late.
        if (breakdowns is [.., { Departure: long repaired }] && repaired > now && past.Aboard.Count > 0
            && (LateTourResequencer.LateStopsOf(own.Route) > 0 || own.Route.Vehicle != van))
        {
            past = past with { DownUntil = new SimTime(repaired) };
        }

        return (past, own.Route);
    }

    private PlanRow[] BreakdownsOf(int vehicle, PlanRow[] others, long now) =>
        ReportedBreakdowns.Of(others, CrashesOf(vehicle, now), now, _section.File.Place);

    private (VehicleDayHistory Past, PlanStop[] UnderWay, PlanStop[] Later) ProgressOf(
        int vehicle, PlanStop[] stops, PlanRow[] others, long now, bool losesGoal)
    {
        VehicleSpec van = plan.Fleet[vehicle];
        PlanRow[] breakdowns = BreakdownsOf(vehicle, others, now);
        var reader = new VehicleProgressReader(van, vehicle, now, TrafficOf(vehicle), _warnings, breakdowns)
        {
            LosesGoal = losesGoal,
            HasNewOrders = _hasNewOrders,
            LongestWait = DepotStay.LongestWait(plan, van),
            CancelledLoadOf = tour => Matcher.CancelledLoadOf(vehicle, tour),
            OrderOf = name => _orderOf(name) is >= 0 and int order ? order : null,
        };
        return reader.Read(stops, others, Positions.ElementAtOrDefault(vehicle));
    }

    private RouteStart? StartOf(int vehicle, PlanStop[] stops, PlanRow[] others, long now) =>
        BreakdownsOf(vehicle, others, now) is [.., { Departure: null }]
            ? null
            : ProgressOf(vehicle, stops, others, now, losesGoal: true).Past.Start;

    /// <summary>The order of a route's next stop with a longer window, if only that order is late, and no other vehicle
    /// gets there sooner; else null. A vehicle that gave it back would drive off, win it again, and turn round.
    /// </summary>
    private TransportRequest? KeptAlthoughLate(int vehicle, Route route, TransportRequest goal, long now)
    {
        if (route.IsFeasible || !plan.ServesLate || _section.AsIs || _pinnedOrders.Contains(goal.Id))
        {
            return null;
        }

        Stop Unbounded(Stop stop) =>
            stop with { Site = stop.Site.WithDeadline(TimeWindow.Latest) };
        Stop[] stops = [.. route.Stops.Select(stop => stop.Request.Id == goal.Id ? Unbounded(stop) : stop)];
        var late = new Route(route.Vehicle, route.Start, stops);
        if (!late.IsFeasible || stops[0].Request.Id != goal.Id)
        {
            return null;
        }

        long begin = late.BeginOf(Array.FindLastIndex(stops, stop => stop.Request.Id == goal.Id));
        bool IsSooner(RouteStart? start, int other) => other != vehicle && start is { } from
            && plan.Fleet[other].TripAt(from.Place, stops[0].Place, from.Time) is { Exists: true } trip
            && Math.Max(now, from.Time) + trip.Micros < late.BeginOf(0);
        return begin > goal.Delivery.Deadline && !_starts.Value.Where(IsSooner).Any()
            ? PlanMatcher.OpenUntil(plan, goal, begin)
            : null;
    }

    /// <summary>The traffic model for one vehicle: the scenario's jams, plus the slowdown faults of that vehicle.
    /// </summary>
    private TrafficModel TrafficOf(int vehicle) => new(
    [
        .. plan.Traffic.Jams,
        .. from slow in stated.OfType<Fault.SlowDown>()
           where slow.Agent == FleetAgentIds.Vehicle(vehicle)
           select new TrafficJam(slow.At.Micros, slow.Until.Micros, slow.Factor) { IsOfVehicle = true },
    ]);

    /// <summary>Warns if the route has the driver wait at the last done stop for a break, although the sheet notes an
    /// earlier departure.</summary>
    private void WarnOfWaitForBreak(Route route, PlanStop[] stops, long now)
    {
        long left = route.Start.Time;
        bool waits = left + PlannedTimes.Minute < Math.Min(now, route.NextBreak?.At ?? 0);
        if (waits && Array.Find(stops, stop => stop.Row.IsDone == true && stop.Row.Departure == left) is { } last)
        {
            _warnings.Add(
                last.Row,
                $"{route.Vehicle.Name} is taken to wait here for its break; if it has left, give its position");
        }
    }

    /// <summary>A vehicle's crash faults. A vehicle that is dropped when replanning counts as permanently crashed now.
    /// </summary>
    private IEnumerable<Fault.Crash> CrashesOf(int vehicle, long now)
    {
        AgentId agent = FleetAgentIds.Vehicle(vehicle);
        IEnumerable<Fault.Crash> own = stated.OfType<Fault.Crash>().Where(crash => crash.Agent == agent);
        var dropped = new Fault.Crash(agent, new SimTime(now), new FleetReason.VehicleDropped()) { Permanent = true };
        return RetiredAtStart.Contains(vehicle) ? own.Append(dropped) : own;
    }

    /// <summary>Ends the past half a second earlier if that makes the remaining route feasible. Sheets round times to
    /// the second, which must not make a tour without slack late.</summary>
    private static VehicleDayHistory Unrounded(VehicleDayHistory past, VehicleSpec van, Stop[] ahead)
    {
        VehicleDayHistory earlier = past.OverBy(Math.Max(0, past.Start.Time - (PlannedTimes.Rounding / 2)));
        bool helps = !new Route(van, past.Start, ahead).IsFeasible && new Route(van, earlier.Start, ahead).IsFeasible;
        return helps ? earlier : past;
    }

    /// <summary>The vehicles that are retired from the start of the run, without those that a fork retires later.
    /// </summary>
    private IReadOnlySet<int> RetiredAtStart => field ??= FindRetiredAtStart();

    private IReadOnlySet<int> FindRetiredAtStart()
    {
        IReadOnlyList<Located<string>> names = scenario.Sections.Retired;
        int count = scenario.CountAtStart(nameof(LogisticsSections.Retired), names.Count);
        return count == names.Count
            ? plan.Retired
            : ForkEdits.Find(scenario, [.. names.Take(count)], plan.Fleet.Select(van => van.Name), "a vehicle");
    }

    /// <summary>Where the scenario says that each vehicle is now.</summary>
    private Vec3?[] Positions => field ??=
    [
        .. (scenario.Sections.Vehicles ?? []).SelectMany(
            group => Enumerable.Repeat(group.Position, group.Count * group.ShiftsOn(new TimeOfDayConverter(scenario)))),
    ];

    private void Report(PlanStop[] known, Route[] routes, PlannedTimes? times, DaySoFar? past)
    {
        foreach (string warning in _warnings.First(Problems.Limit))
        {
            scenario.Note(warning);
        }

        HashSet<int> settled = [.. known.Select(stop => stop.Request.Id), .. plan.Cancelled];
        string[] others = [.. plan.Requests.Where(order => !settled.Contains(order.Id)).Select(order => order.Name)];
        int count = routes.Sum(route => route.Stops.Count(s => s.Kind is not (StopKind.Pickup or StopKind.Reload)));
        string summary = $"{_section.File.Value}: " + (past is null
            ? Invariant($"{count} of {plan.Requests.Count} orders taken over")
            : StateOf(past, routes));
        string unplanned = others is [] ? "" : $"; not in the plan, and {_warnings.Fate}: {Listing.Some(others)}";
        string unlisted = _warnings.Count > Problems.Limit ? "; more rows are wrong" : "";
        if (unplanned + unlisted is [_, ..] remarks)
        {
            scenario.Note(summary + remarks);
        }
        else
        {
            scenario.NoteOn(NoteTopic.Confirmation, summary);
        }

        if (times is { IsBinding: false } && others.Length > 0 && !_section.AsIs)
        {
            scenario.Note($"{_section.File.Value}: a vehicle that gets another order also gets new times");
        }
    }

    /// <summary>Says how many orders are done, aboard, stranded and still open.</summary>
    private string StateOf(DaySoFar past, Route[] routes)
    {
        int[] planned = [.. routes.SelectMany(route => route.Stops).Select(s => s.Request.Id).Where(id => id >= 0)];
        int[] begun = [.. past.Vehicles.SelectMany(vehicle => vehicle.Begun, (_, taken) => taken.Request).Distinct()];
        int aboard = past.Vehicles.SelectMany(vehicle => vehicle.Aboard).Intersect(planned).Count();
        int stranded = past.Vehicles.SelectMany(vehicle => vehicle.Steps).OfType<PastVehicleAction.Breakdown>()
            .Sum(breakdown => breakdown.Stranded.Count(request => past.BeginOf(request, breakdown.At) is null));
        int done = begun.Length - aboard - stranded;
        return Invariant($"of {plan.Requests.Count} orders, {done} {(done == 1 ? "is" : "are")} done by now, ")
            + Invariant($"{aboard} aboard, ") + (stranded > 0 ? Invariant($"{stranded} stranded, ") : "")
            + Invariant($"and {planned.Except(begun).Count()} more taken over");
    }

    /// <summary>The requests with release times that fit the past. A request missing from the plan is released no
    /// earlier than now; a request already begun is released early enough to be awarded before its start.</summary>
    private TransportRequest[] RequestsAfter(DaySoFar past, Route[] routes)
    {
        HashSet<int> kept = [.. routes.SelectMany(route => route.Stops).Select(stop => stop.Request.Id)];
        long ReleaseOf(TransportRequest request) => past.BeginOf(request.Id) switch
        {
            { Since: var since } => Math.Clamp(since - plan.ContractNet.ReplyWithin.Micros, 0, request.ReleaseMicros),
            null when kept.Contains(request.Id) => request.ReleaseMicros,
            null => Math.Max(request.ReleaseMicros, past.Now),
        };
        return [.. plan.Requests.Select(request => request with { ReleaseMicros = ReleaseOf(request) })];
    }

    private FleetPlan With(Route[] routes, PlanStop[] known, PlannedTimes? times, DaySoFar? past)
    {
        long? movePrice = (long?)(_section.MovePrice * PlanTerms.Unit) ?? (_rows.IsStartOfSearch ? 0 : null);
        PlanTerms terms =
            plan.Terms with { Kept = _placements, MovePrice = movePrice, PinnedVehicles = _pinnedVehicles };
        Stop[][] stops = [.. routes.Select(route => route.Stops.ToArray())];
        ILookup<int, int> named = known.ToLookup(stop => stop.Request.Id, stop => stop.Vehicle);

        // If the scenario sets no move price, the cost of the most expensive route is used, so that no move pays off.
        var kept = new KeptPlan(stops, terms, _section.AsIs, movePrice ?? routes.Max(route => route.Cost), named)
        {
            Times = times,
            Past = past,
        };
        FleetPlan keeping = past is null ? plan : plan with
        {
            Requests = RequestsAfter(past, routes),
            PlanningEndMicros = 0,
            Retired = new SortedSet<int>(plan.Retired.Concat(
                Enumerable.Range(0, routes.Length).Where(v => past.Vehicles[v].DownUntil == SimTime.Never))),
        };
        keeping = keeping with { Terms = terms, Kept = kept.For(keeping.Requests) };
        return _section.AsIs ? keeping with { Router = null, Reauction = ReauctionOptions.None } : keeping;
    }

    /// <summary>Reads the scenario's pins: a pinned vehicle keeps its route, and a pinned order keeps its vehicle.
    /// </summary>
    private void ReadPins()
    {
        string[] vehicles = [.. plan.Fleet.Select(v => v.Name)];
        string[] names = [.. vehicles, .. plan.Requests.Select(r => r.Name)];
        if (_section.AsIs)
        {
            _pinnedVehicles.UnionWith(vehicles);
        }

        foreach (Located<string> pin in _section.Pinned ?? [])
        {
            bool Matches(string name) => Roster.Matches(pin.Value, name) || Roster.Matches(pin.Value + "/day-*", name);
            _pinnedVehicles.UnionWith(vehicles.Where(Matches));
            _pinnedOrders.UnionWith(plan.Requests.Where(r => Matches(r.Name)).Select(r => r.Id));
            if (!names.Any(Matches))
            {
                scenario.Problem(pin.Problem(
                    $"\"{pin.Value}\"", "an order, a vehicle or a pattern", Suggestion.DidYouMean(pin.Value, names)));
            }
        }
    }

    /// <summary>Builds the route of a vehicle that is in its depot. Orders that make the route infeasible are removed,
    /// with a warning.</summary>
    private Route RouteOf(Route empty, PlanStop[] stops)
    {
        PlanRow RowOf(int order) => stops.Last(stop => stop.Request.Id == order).Row;
        Route route = WithLooseOrders(new Route(empty.Vehicle, empty.Start, ToursOf(empty, stops)), stops);

        // A plan that is driven as is may violate constraints; only orders that no road leads to are removed.
        int[] culprits = RouteViolationDiagnosis.Culprits(
            route, _section.AsIs ? RouteViolationDiagnosis.HasRoads : RouteViolationDiagnosis.KeepsRules,
            order => (_pinnedOrders.Contains(order), plan.Requests[order].Priority));
        foreach (int order in culprits)
        {
            // Reports the violation that this order causes by itself, or else the first violation of the whole route.
            Route alone = RouteViolationDiagnosis.Without(route, culprits.Except([order]));
            string fault = faults.Of(RouteViolationDiagnosis.KeepsRules(alone) ? route : alone)[0].Text;
            _warnings.Add(
                RowOf(order), $"with {plan.Requests[order].Name}, {fault}; it is taken out and {_warnings.Fate}");
        }

        NotePlacements(route, culprits);
        route.RemoveAll(culprits.Contains);

        // A route's schedule cannot model a break in the middle of a leg, so such a route is checked only by the audit,
        // as it is driven.
        bool restsOnRoad = _section.Timed == true && stops.Any(stop => stop.Row.Timing.RestsOnRoad);
        if (!RouteViolationDiagnosis.KeepsRules(route) && !restsOnRoad)
        {
            foreach ((int order, string fault) in faults.Of(route))
            {
                _warnings.Add(RowOf(order), fault);
            }
        }

        return route;
    }

    private static List<Stop> ToursOf(Route empty, PlanStop[] stops)
    {
        List<Stop> all = [];
        foreach (IGrouping<int, PlanStop> tour in stops.Where(s => !s.Row.IsLoose).GroupBy(s => s.Row.Tour))
        {
            if (all.Count > 0)
            {
                all.Add(ReloadOf(empty.Vehicle));
            }

            all.AddRange(tour.Select(stop => stop.On(empty)));
        }

        return all;
    }

    /// <summary>Adds the orders whose rows stand outside their vehicle's tours: each by cheapest insertion, or at the
    /// end if it fits nowhere.</summary>
    private Route WithLooseOrders(Route route, PlanStop[] stops)
    {
        VehicleSpec van = route.Vehicle;
        IEnumerable<PlanStop> allLoose = stops.Where(stop => stop.Row.IsLoose);
        foreach (IGrouping<TransportRequest, PlanStop> loose in allLoose.GroupBy(stop => stop.Request))
        {
            TransportRequest order = loose.Key;
            bool mayAdd = !_section.AsIs || route.BestInsertion(order).IsFeasible;
            Route? longer = mayAdd ? route.With(order) : null;
            _warnings.Add(
                loose.First().Row, $"{order.Name} stands outside the tours of {van.Name}; {Placing(route, longer)}");
            route = longer ?? new Route(van, route.Start, [.. route.Stops, .. loose.Select(stop => stop.On(route))]);
        }

        return route;
    }

    /// <summary>Records each order's planned vehicle and position. Removed orders are included, because they may fit in
    /// again.</summary>
    private void NotePlacements(Route route, int[] takenOut)
    {
        string van = route.Vehicle.Name;
        foreach ((int rank, Stop stop) in route.Stops.Index().Where(stop => stop.Item.Kind != StopKind.Reload))
        {
            int order = stop.Request.Id;
            _placements[order] = new Placement(van, rank, IsPinned(van, order) && !takenOut.Contains(order));
        }
    }

    private bool IsPinned(string van, int order) => _pinnedOrders.Contains(order) || _pinnedVehicles.Contains(van);

    /// <summary>The message part that says where an order from outside the tours was inserted. <paramref name="with"/>
    /// is the route with that order; null if it fits nowhere.</summary>
    private static string Placing(Route before, Route? with)
    {
        static int Reloads(Route route) => route.Stops.Count(stop => stop.Kind == StopKind.Reload);
        if (with is null)
        {
            return "it is put at their end";
        }

        return Reloads(with) > Reloads(before)
            ? "it fits into none of them, so the vehicle returns to its depot once more, which may split a tour"
            : "it is put where it costs least in them";
    }
}
