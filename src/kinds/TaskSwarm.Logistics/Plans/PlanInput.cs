using System.Text.RegularExpressions;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Routing;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Format.Sections;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.Logistics.Plans;

/// <summary>Makes routes of the rows of a plan, and says by row what cannot be kept.</summary>
internal sealed partial class PlanInput(ScenarioReading<LogisticsSections> scenario, FleetPlan plan, RouteFaults faults)
{
    private readonly PlanSection _section = scenario.Sections.FromPlan!;
    private readonly List<(SourcePlace Place, string Text)> _warnings = [];
    private readonly SortedDictionary<int, Placement> _kept = [];
    private readonly SortedSet<string> _pinnedVehicles = new(StringComparer.Ordinal);
    private readonly HashSet<int> _pinned = [];

    private string Fate => _section.AsIs ? "left unserved" : "planned anew";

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
        Entry[] known = [.. Identify(rows)];
        ILookup<int, Entry> entries = known.Where(e => e.Vehicle >= 0 && !plan.Retired.Contains(e.Vehicle))
            .GroupBy(e => e.Request.Id).SelectMany(StopsOf).OrderBy(e => (e.Row.Tour, e.Position))
            .ToLookup(e => e.Vehicle);
        Route[] routes = [.. plan.Fleet.Select((van, v) => RouteOf(van, [.. entries[v]]))];
        PlannedTimes? times = _section.Timed switch
        {
            true => TimesOf(entries),
            false => null,
            null => TimesThatFit(entries, routes, rows),
        };
        string[] others = [.. plan.Requests.ExceptBy(known.Select(e => e.Request.Id).Concat(plan.Cancelled), r => r.Id)
            .Select(request => request.Name)];
        foreach ((SourcePlace Place, string Text) w in _warnings.OrderBy(w => w.Place.Line).Take(Problems.Limit))
        {
            scenario.Note($"{w.Place}: warning: {w.Text}");
        }

        int count = routes.Sum(route => route.Stops.Count(s => s.Kind is not (StopKind.Pickup or StopKind.Reload)));
        scenario.Note(Invariant($"{_section.File.Value}: {count} of {plan.Requests.Count} orders taken over")
            + (others is [] ? "" : $"; not in the plan, and {Fate}: {string.Join(", ", others.Take(10))}")
            + (others.Length > 10 ? " ..." : "") + (_warnings.Count > Problems.Limit ? "; more rows are wrong" : ""));
        if (times is { IsBinding: false } && others is not [] && !_section.AsIs)
        {
            scenario.Note($"{_section.File.Value}: a vehicle that gets another order also gets new times");
        }

        long? price = (long?)(_section.MovePrice * PlanTerms.Unit);
        PlanTerms terms = plan.Terms with { Kept = _kept, MovePrice = price, PinnedVehicles = _pinnedVehicles };
        Stop[][] stops = [.. routes.Select(route => route.Stops.ToArray())];
        ILookup<int, int> named = known.ToLookup(e => e.Request.Id, e => e.Vehicle);
        var kept = new KeptPlan(stops, terms, _section.AsIs, price ?? routes.Max(route => route.Cost), named)
        {
            Times = times,
        };
        FleetPlan keeping = plan with { Terms = terms, Kept = kept.For(plan.Requests) };
        return _section.AsIs ? keeping with { Router = null, Reauction = new(0) } : keeping;
    }

    private void ReadPins()
    {
        string[] vehicles = [.. plan.Fleet.Select(v => v.Name)];
        string[] names = [.. vehicles, .. plan.Requests.Select(r => r.Name)];
        _pinnedVehicles.UnionWith(_section.AsIs ? vehicles : []);
        foreach (Located<string> pin in _section.Pinned ?? [])
        {
            bool Matches(string name) => Roster.Matches(pin.Value, name) || Roster.Matches(pin.Value + "/day-*", name);
            _pinnedVehicles.UnionWith(vehicles.Where(Matches));
            _pinned.UnionWith(plan.Requests.Where(r => Matches(r.Name)).Select(r => r.Id));
            if (!names.Any(Matches))
            {
                scenario.Problem(pin.Problem(
                    $"\"{pin.Value}\"", "an order, a vehicle or a pattern", Suggestion.DidYouMean(pin.Value, names)));
            }
        }
    }

    /// <summary>The rows of wanted orders; their vehicle is -1 if it is unknown.</summary>
    private IEnumerable<Entry> Identify(List<PlanRow> rows)
    {
        Func<string, int> vehicles = IndexOf(plan.Fleet.Select(v => v.Name), GroupNumbering());
        Func<string, int> orders = IndexOf(plan.Requests.Select(r => r.Name), LeadingZeros());
        HashSet<string> missed = [];
        foreach ((int position, PlanRow row) in rows.Index())
        {
            int v = vehicles(row.Vehicle);
            int id = orders(row.Order);
            bool isGone = v < 0 || plan.Retired.Contains(v);
            if (isGone && missed.Add(row.Vehicle))
            {
                string state = v < 0 ? "unknown" : "retired";
                Warn(row, $"vehicle {InstanceText.Quoted(row.Vehicle)} is {state}; its orders are {Fate}");
            }

            if (row.Order == "")
            {
                _pinnedVehicles.UnionWith(isGone ? [] : [plan.Fleet[v].Name]);
            }
            else if (id < 0 || plan.Cancelled.Contains(id))
            {
                Warn(row, $"order {InstanceText.Quoted(row.Order)} is {(id < 0 ? "unknown" : "cancelled")}; skipped");
            }
            else
            {
                _pinned.UnionWith(row.IsPinned ? [id] : []);
                yield return new Entry(row, position, v, plan.Requests[id]);
            }
        }
    }

    /// <summary>Finds a name, or else the only one that differs in case and in what is ignored; -1 for none.</summary>
    private static Func<string, int> IndexOf(IEnumerable<string> names, Regex ignored)
    {
        ILookup<string, (int Index, string Item)> alike =
            names.Index().ToLookup(name => ignored.Replace(name.Item, ""), StringComparer.OrdinalIgnoreCase);
        return name => alike[ignored.Replace(name, "")].ToArray() is var found && found is [var only]
            ? only.Index
            : found.FirstOrDefault(other => other.Item == name, (Index: -1, Item: "")).Index;
    }

    /// <summary>The stops of an order; none if its rows contradict each other. A single row stands for the pickup too:
    /// at the start of the tour if the load lies in a depot, else just before the delivery.</summary>
    private Entry[] StopsOf(IEnumerable<Entry> rows)
    {
        Entry[] all = [.. rows];
        TransportRequest order = all[0].Request;
        bool isInDepot = order.Pickup is null || scenario.Sections.Requests?[order.Id] is { Pickup: null };

        // After a breakdown two vehicles have picked it up; the one that delivered has more rows.
        Entry? pickup = order.IsCollected ? null : all.Where(e => e.Row.What == PlanRow.Pickup)
            .GroupBy(e => e.Vehicle).MaxBy(own => all.Count(e => e.Vehicle == own.Key))?.First()
            ?? (order.Pickup is not null && all is [{ Row.What: not PlanRow.Delivery }, _, ..] ? all[0] : null);
        Entry? last = Array.Find(all, e => e != pickup && (order.IsCollected || e.Row.What != PlanRow.Pickup));
        foreach (Entry again in all.Where(e => e != pickup && e != last))
        {
            Warn(again.Row, Invariant($"{order.Name} is also in line {(last ?? pickup)!.Row.Place.Line}; skipped"));
        }

        if ((pickup is { Row.IsLoose: true } ? pickup : last) is { Row.IsLoose: true } loose)
        {
            pickup = null;
            last = loose with { Row = loose.Row with { What = "" } };
        }

        string? fault = null;
        if (last is null)
        {
            fault = "has no delivery";
        }
        else if (pickup is null)
        {
            fault = isInDepot || last.Row.What != PlanRow.Delivery ? null : "has no pickup";
        }
        else if ((pickup.Vehicle, pickup.Row.Tour) != (last.Vehicle, last.Row.Tour))
        {
            fault = "is picked up on another tour";
        }
        else if (pickup.Position > last.Position)
        {
            fault = "is delivered before its pickup";
        }

        if (fault is not null)
        {
            Warn((last ?? all[0]).Row, $"{order.Name} {fault}; it is {Fate}");
            return [];
        }

        pickup ??= order.Pickup is null ? null : last! with { Position = isInDepot ? -1 : last.Position };
        return pickup is null
            ? [last! with { Kind = order.IsCollected ? StopKind.Collection : StopKind.DropOff }]
            : [pickup with { Kind = StopKind.Pickup }, last!];
    }

    private Route RouteOf(VehicleSpec van, Entry[] entries)
    {
        var route = new Route(van);
        Stop StopOf(Entry e) =>
            e.Kind == StopKind.Pickup ? route.PickupOf(e.Request) : new Stop(e.Request, e.Kind, e.Request.Delivery);
        PlanRow RowOf(int id) => entries.Last(e => e.Request.Id == id).Row;
        route.Reset(route.Start, [.. entries.Where(e => !e.Row.IsLoose).GroupBy(e => e.Row.Tour)
            .SelectMany(tour => tour.Select(StopOf).Prepend(ReloadOf(van))).Skip(1)]);
        foreach (IGrouping<TransportRequest, Entry> loose in entries.Where(e => e.Row.IsLoose).GroupBy(e => e.Request))
        {
            Route? with = _section.AsIs && !route.BestInsertion(loose.Key).IsFeasible ? null : route.With(loose.Key);
            Warn(loose.First().Row, $"{loose.Key.Name} stands outside the tours of {van.Name}; {Placing(route, with)}");
            route = with ?? new Route(van, route.Start, [.. route.Stops, .. loose.Select(StopOf)]);
        }

        int[] culprits = RouteFaults.Culprits(
            route, _section.AsIs ? RouteFaults.HasRoads : RouteFaults.KeepsRules,
            id => (_pinned.Contains(id), plan.Requests[id].Priority));
        foreach (int id in culprits)
        {
            Route with = RouteFaults.Without(route, culprits.Except([id]));
            string fault = faults.Of(RouteFaults.KeepsRules(with) ? route : with)[0].Text;
            Warn(RowOf(id), $"with {plan.Requests[id].Name}, {fault}; it is taken out and {Fate}");
        }

        foreach ((int rank, int id) in route.Stops.Select(stop => stop.Request.Id).Index().Where(id => id.Item >= 0))
        {
            bool isPinned = !culprits.Contains(id) && (_pinned.Contains(id) || _pinnedVehicles.Contains(van.Name));
            _kept[id] = new Placement(van.Name, rank, isPinned);
        }

        route.RemoveAll(culprits.Contains);

        // Our schedule knows no break on the road; the audit judges such a route as it is driven.
        bool isGood = RouteFaults.KeepsRules(route)
            || (_section.Timed == true && entries.Any(e => e.Row.Timing.RestsOnRoad));
        if (!isGood)
        {
            foreach ((int Request, string Text) f in faults.Of(route))
            {
                Warn(RowOf(f.Request), f.Text);
            }
        }

        return route;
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

    private void Warn(PlanRow row, string text) => _warnings.Add((row.Place, text));

    /// <summary>Spreadsheets drop them.</summary>
    [GeneratedRegex(@"\A0+(?=[0-9]+\z)")]
    private static partial Regex LeadingZeros();

    /// <summary>With the size of its group, <c>van</c> becomes <c>van-1</c> and <c>van-01</c>.</summary>
    [GeneratedRegex(@"-0*1(?=/|\z)|(?<![0-9])0+(?=[0-9])")]
    private static partial Regex GroupNumbering();

    private sealed record Entry(
        PlanRow Row, int Position, int Vehicle, TransportRequest Request, StopKind Kind = StopKind.Delivery);
}
