using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Logistics.Plans;

/// <summary>Decides which departures and breaks of a plan are kept.</summary>
/// <remarks>Charging stops are always planned again, and a break's length comes from the scenario. A row <c>turn</c>,
/// where a vehicle changed course, is not driven again. With faults or late releases, the day's cost may therefore
/// differ from the sheet's.</remarks>
internal sealed class PlannedTimesSelector(
    ScenarioReading<LogisticsSections> scenario, FleetPlan plan, PlanWarnings warnings)
{
    private readonly FromPlanSection _section = scenario.Sections.FromPlan!;
    private readonly TimeOfDayConverter _days = new(scenario);

    /// <summary>The times to keep, by <c>fromPlan.timed</c>: all, none, or by default those that still fit the routes.
    /// Null if no times are kept.</summary>
    public PlannedTimes? Choose(ILookup<int, PlanStop> stops, Route[] routes, List<PlanRow> rows) =>
        _section.Timed switch
        {
            true => TimesOf(stops),
            false => null,
            null => TimesThatFit(stops, routes, rows),
        };

    /// <summary>Keeps all times as binding, for <c>timed: true</c>.</summary>
    private PlannedTimes TimesOf(ILookup<int, PlanStop> stops)
    {
        var times = new PlannedTimes(isBinding: true);
        foreach (IGrouping<int, PlanStop> own in stops)
        {
            VehicleSpec van = plan.Fleet[own.Key];
            AddTimes(times, van, own);
            if (own.FirstOrDefault(s => s.Row.Timing.Departure is not null && DelayOf(van, s) is null) is { } off)
            {
                warnings.Add(
                    off.Row, $"this tour of {van.Name} begins outside its shift; its departure is planned again");
            }

            if (own.FirstOrDefault(s => s.Row is { IsEdited: true, Timing.Departure: not null }) is { } edited)
            {
                warnings.Add(edited.Row, $"the rows of {van.Name} were edited, but it leaves as they say; "
                    + "a run with --from-plan gives it new times");
            }
        }

        if (stops.Any(own => own.First().Row.Timing.Departure is null))
        {
            scenario.Note($"{_section.File.Value}: tours without a start row and its departure leave as we would plan");
        }

        return times;
    }

    /// <summary>The times of the vehicles whose routes they still fit; null if there is no such vehicle.</summary>
    private PlannedTimes? TimesThatFit(ILookup<int, PlanStop> stops, Route[] routes, List<PlanRow> rows)
    {
        PlannedTimes? times = null;
        ILookup<string, PlanRow> written =
            rows.Where(row => row.Order != "").ToLookup(row => row.Vehicle, StringComparer.OrdinalIgnoreCase);
        foreach (IGrouping<int, PlanStop> own in stops.Where(own => own.Any(s => s.Row.Timing.Departure is not null)))
        {
            Route route = routes[own.Key];
            if (WhyStale(route, [.. own], written[own.First().Row.Vehicle]) is { } reason)
            {
                scenario.Note($"{_section.File.Value}: the times of {route.Vehicle.Name} are planned again: {reason}");
                continue;
            }

            times ??= new PlannedTimes(isBinding: false);
            AddTimes(times, route.Vehicle, own);
            WarnOfEditedBreaks(route, own, after: -1);
        }

        string[] unstarted =
        [
            .. stops.Where(own => own.All(s => s.Row.Timing.Departure is null))
                .Where(own => own.Any(s => (s.Row.Arrival ?? s.Row.Departure) is not null))
                .Select(own => plan.Fleet[own.Key].Name),
        ];
        if (unstarted.Length > 0)
        {
            scenario.Note($"{_section.File.Value}: the times of {Listing.Some(unstarted)} are planned again: "
                + "no start row gives a departure");
        }

        return times;
    }

    /// <summary>Why the times of a vehicle do not fit its route, as a clause; null if they do.</summary>
    private string? WhyStale(Route route, PlanStop[] stops, IEnumerable<PlanRow> written)
    {
        VehicleSpec van = route.Vehicle;
        if (Array.Exists(stops, s => s.Row.IsEdited))
        {
            return "its rows were edited";
        }

        if (stops[0].Row.Others.Any(row => row.What == PlanRow.Breakdown))
        {
            return "they include a breakdown";
        }

        // A tour's departure depends on its first stop, so the times stay valid if a later stop was cancelled.
        HashSet<int> kept = [.. route.Stops.Select(stop => stop.Request.Id)];
        HashSet<PlanRow> used = [.. stops.Select(s => s.Row)];
        if (!Array.TrueForAll(stops, s => kept.Contains(s.Request.Id))
            || !written.DistinctBy(row => row.Tour).All(used.Contains))
        {
            return "it has lost an order";
        }

        if (Array.Exists(stops, s => DelayOf(van, s) is null))
        {
            return "a tour has no departure within its shift";
        }

        if (RouteViolationDiagnosis.KeepsRules(route) && Array.Find(stops, s => MissesWindow(van, s)) is { } missed)
        {
            return $"they miss the window of {missed.Request.Name}";
        }

        long? duty = stops[0].Row.Back - stops[0].Row.Timing.Departure;
        return duty - PlannedTimes.Minute > van.Duty?.MaxDutyMicros ? "they exceed its maxDuty" : null;
    }

    /// <summary>Warns of break rows whose times were edited: a moved break overlaps a stop, and a lengthened break
    /// leaves no time for the drive. A sheet sets only a break's position among the stops, not its length or time.
    /// </summary>
    public void WarnOfEditedBreaks(Route route, IEnumerable<PlanStop> all, long after)
    {
        PlanStop[] stops = [.. all.Where(stop => stop is { HasOwnRow: true, Row.IsDone: not true })];
        VehicleSpec van = route.Vehicle;
        long longest = (van.Duty?.Breaks ?? []).Select(rest => rest.DurationMicros)
            .Append(van.Duty?.BreakAfter?.Takes ?? 0).Max();
        long? SpareBetween(PlanStop from, PlanStop to) => to.Row.Arrival - from.Row.Departure
            - van.TripAt(from.On(route).Place, to.On(route).Place, from.Row.Departure ?? 0).Micros;
        IEnumerable<PlanRow> others = stops.FirstOrDefault()?.Row.Others ?? [];
        foreach (PlanRow rest in others.Where(row => row.What == "break" && row.Arrival > after))
        {
            long? begin = rest.Arrival + PlannedTimes.Minute;
            long? end = rest.Departure - PlannedTimes.Minute;
            bool overlaps = stops.Any(stop => stop.Row.Arrival < end && stop.Row.Departure > begin);
            bool isTooLong = end - begin > longest && stops.Zip(stops.Skip(1)).Any(
                pair => pair.First.Row.Departure <= begin && pair.Second.Row.Arrival >= end
                    && SpareBetween(pair.First, pair.Second) < end - begin);
            if (overlaps || isTooLong)
            {
                warnings.Add(
                    rest, "the times of this break do not fit its stops, and are ignored; to lengthen or move it, "
                    + $"change the breaks of {van.Name}");
            }
        }
    }

    private bool MissesWindow(VehicleSpec van, PlanStop stop)
    {
        // An implied pickup shares the delivery's row, whose times say nothing about the pickup's window.
        bool isPickup = stop.Kind == StopKind.Pickup;
        if (isPickup && (stop.Row.What != PlanRow.Pickup || stop.Request.Pickup is null))
        {
            return false;
        }

        TimeWindow window = (isPickup ? stop.Request.Pickup! : stop.Request.Delivery).Window;
        long? delay = DelayOf(van, stop);
        return stop.Row.Arrival + delay - PlannedTimes.Minute > window.Due
            || stop.Row.Departure + delay + PlannedTimes.Minute < window.Ready;
    }

    private void AddTimes(PlannedTimes times, VehicleSpec van, IEnumerable<PlanStop> stops)
    {
        DeparturesAndBreaks OnItsDay(PlanStop stop)
        {
            DeparturesAndBreaks timing = stop.Row.Timing;
            long? delay = DelayOf(van, stop);
            return timing with { Departure = timing.Departure + delay, SetsOut = timing.SetsOut + delay };
        }

        times.Add(van, [.. stops.Select(s => (OnItsDay(s), s.Request.Id, s.Kind))]);
    }

    /// <summary>The offset of whole days, in microseconds, that moves the departure of a row's tour into the vehicle's
    /// shift; null if there is none.</summary>
    private long? DelayOf(VehicleSpec van, PlanStop stop) =>
        _days.Within(van.Shift, stop.Row.Timing.Departure) - stop.Row.Timing.Departure;
}
