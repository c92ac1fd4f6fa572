using TaskSwarm.Kernel.Routing;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Routing;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Format.Sections;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.Logistics.Plans;

/// <summary>
/// Takes over an earlier plan, and says by row what cannot be kept. <see cref="PlanRowReader"/> reads its rows,
/// <see cref="PlanMatcher"/> finds the stops that they stand for, this class makes routes of those, and
/// <see cref="PlanTimes"/> decides which departures and breaks are kept.
/// </summary>
internal sealed class PlanInput(ScenarioReading<LogisticsSections> scenario, FleetPlan plan, RouteFaults faults)
{
    /// <summary>So many orders that the plan lacks are named; a message is one line.</summary>
    private const int MaxNamed = 10;

    private readonly PlanSection _section = scenario.Sections.FromPlan!;
    private readonly PlanWarnings _warnings = new(scenario.Sections.FromPlan!.AsIs);
    private readonly SortedDictionary<int, Placement> _placements = [];
    private readonly SortedSet<string> _pinnedVehicles = new(StringComparer.Ordinal);
    private readonly HashSet<int> _pinnedOrders = [];

    public static Stop ReloadOf(VehicleSpec van) =>
        new(Tours.NoRequest, StopKind.Reload, new(van.Depot, TimeWindow.Always, van.TurnaroundMicros));

    /// <summary>The scenario with its plan; unchanged if problems were reported.</summary>
    public FleetPlan Read()
    {
        try
        {
            return Keep(new PlanRowReader(scenario, plan, _section.File.Value).Read());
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
        var matcher = new PlanMatcher(scenario, plan, _warnings);
        PlanStop[] known = matcher.Identify(rows);
        _pinnedOrders.UnionWith(known.Where(stop => stop.Row.IsPinned).Select(stop => stop.Request.Id));
        _pinnedVehicles.UnionWith(matcher.VehiclesPinnedBy(rows));

        ILookup<int, PlanStop> stops = matcher.StopsByVehicle(known);
        var routes = new Route[plan.Fleet.Count];
        for (int vehicle = 0; vehicle < routes.Length; vehicle++)
        {
            routes[vehicle] = RouteOf(plan.Fleet[vehicle], [.. stops[vehicle]]);
        }

        PlannedTimes? times = new PlanTimes(scenario, plan, _warnings).Choose(stops, routes, rows);
        Report(known, routes, times);
        return With(routes, known, times);
    }

    private void Report(PlanStop[] known, Route[] routes, PlannedTimes? times)
    {
        foreach (string warning in _warnings.First(Problems.Limit))
        {
            scenario.Note(warning);
        }

        HashSet<int> settled = [.. known.Select(stop => stop.Request.Id), .. plan.Cancelled];
        string[] others = [.. plan.Requests.Where(order => !settled.Contains(order.Id)).Select(order => order.Name)];
        int count = routes.Sum(route => route.Stops.Count(s => s.Kind is not (StopKind.Pickup or StopKind.Reload)));
        string summary = Invariant($"{_section.File.Value}: {count} of {plan.Requests.Count} orders taken over");
        if (others.Length > 0)
        {
            summary += $"; not in the plan, and {_warnings.Fate}: {string.Join(", ", others.Take(MaxNamed))}";
            summary += others.Length > MaxNamed ? " ..." : "";
        }

        scenario.Note(_warnings.Count > Problems.Limit ? summary + "; more rows are wrong" : summary);
        if (times is { IsBinding: false } && others.Length > 0 && !_section.AsIs)
        {
            scenario.Note($"{_section.File.Value}: a vehicle that gets another order also gets new times");
        }
    }

    private FleetPlan With(Route[] routes, PlanStop[] known, PlannedTimes? times)
    {
        long? movePrice = (long?)(_section.MovePrice * PlanTerms.Unit);
        PlanTerms terms =
            plan.Terms with { Kept = _placements, MovePrice = movePrice, PinnedVehicles = _pinnedVehicles };
        Stop[][] stops = [.. routes.Select(route => route.Stops.ToArray())];
        ILookup<int, int> named = known.ToLookup(stop => stop.Request.Id, stop => stop.Vehicle);

        // Without a price, a move has to cost more than it can save.
        var kept = new KeptPlan(stops, terms, _section.AsIs, movePrice ?? routes.Max(route => route.Cost), named)
        {
            Times = times,
        };
        FleetPlan keeping = plan with { Terms = terms, Kept = kept.For(plan.Requests) };
        return _section.AsIs ? keeping with { Router = null, Reauction = new(0) } : keeping;
    }

    /// <summary>Notes the vehicles and orders that the scenario pins: the first keep their routes, the others their
    /// vehicles.</summary>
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

    /// <summary>The route of a vehicle, without the orders that it cannot keep.</summary>
    private Route RouteOf(VehicleSpec van, PlanStop[] stops)
    {
        PlanRow RowOf(int order) => stops.Last(stop => stop.Request.Id == order).Row;
        Route route = WithLooseOrders(ToursOf(van, stops), stops);

        // A plan that is driven as it is may break rules; it only needs roads.
        int[] culprits = RouteFaults.Culprits(
            route, _section.AsIs ? RouteFaults.HasRoads : RouteFaults.KeepsRules,
            order => (_pinnedOrders.Contains(order), plan.Requests[order].Priority));
        foreach (int order in culprits)
        {
            // The fault is named as it shows with this order alone, unless it takes several.
            Route alone = RouteFaults.Without(route, culprits.Except([order]));
            string fault = faults.Of(RouteFaults.KeepsRules(alone) ? route : alone)[0].Text;
            _warnings.Add(
                RowOf(order), $"with {plan.Requests[order].Name}, {fault}; it is taken out and {_warnings.Fate}");
        }

        NotePlacements(route, culprits);
        route.RemoveAll(culprits.Contains);

        // Our schedule knows no break on the road; the audit judges such a route as it is driven.
        bool restsOnRoad = _section.Timed == true && stops.Any(stop => stop.Row.Timing.RestsOnRoad);
        if (!RouteFaults.KeepsRules(route) && !restsOnRoad)
        {
            foreach ((int order, string fault) in faults.Of(route))
            {
                _warnings.Add(RowOf(order), fault);
            }
        }

        return route;
    }

    private static Route ToursOf(VehicleSpec van, PlanStop[] stops)
    {
        var route = new Route(van);
        List<Stop> all = [];
        foreach (IGrouping<int, PlanStop> tour in stops.Where(s => !s.Row.IsLoose).GroupBy(s => s.Row.Tour))
        {
            if (all.Count > 0)
            {
                all.Add(ReloadOf(van));
            }

            all.AddRange(tour.Select(stop => stop.On(route)));
        }

        route.Reset(route.Start, all);
        return route;
    }

    /// <summary>Adds the orders whose rows stand outside the tours of their vehicle, each where it costs least.
    /// </summary>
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

    /// <summary>Notes where the plan wants each order, also one that is taken out: it may fit in again.</summary>
    private void NotePlacements(Route route, int[] takenOut)
    {
        string van = route.Vehicle.Name;
        foreach ((int rank, Stop stop) in route.Stops.Index().Where(stop => stop.Item.Kind != StopKind.Reload))
        {
            int order = stop.Request.Id;
            bool isPinned = _pinnedOrders.Contains(order) || _pinnedVehicles.Contains(van);
            _placements[order] = new Placement(van, rank, isPinned && !takenOut.Contains(order));
        }
    }

    /// <summary>Says where a loose order went, given the route with it; that is null if it fits nowhere.</summary>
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
