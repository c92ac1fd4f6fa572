using TaskSwarm.Kernel.Routing;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Logistics.Plans;

/// <summary>Decides which departures and breaks of a plan are kept.</summary>
internal sealed partial class PlanInput
{
    private readonly WorkingDays _days = new(scenario);

    /// <summary>All times, because the scenario asks for them.</summary>
    private PlannedTimes TimesOf(ILookup<int, Entry> entries)
    {
        var times = new PlannedTimes(isBinding: true);
        foreach (IGrouping<int, Entry> own in entries)
        {
            VehicleSpec van = plan.Fleet[own.Key];
            AddTimes(times, van, own);
            if (own.FirstOrDefault(e => e.Row.Timing.Departure is not null && DelayOf(van, e) is null) is { } off)
            {
                Warn(off.Row, $"this tour of {van.Name} begins outside its shift; its departure is planned anew");
            }

            if (own.FirstOrDefault(e => e.Row is { IsEdited: true, Timing.Departure: not null }) is { } edited)
            {
                Warn(edited.Row, $"the rows of {van.Name} were edited, but it leaves as they say; "
                    + "a run with --from-plan gives it new times");
            }
        }

        if (entries.Any(own => own.First().Row.Timing.Departure is null))
        {
            scenario.Note($"{_section.File.Value}: tours without a start row and its departure leave as we would plan");
        }

        return times;
    }

    /// <summary>The times of the vehicles for which they still describe the day; null if there are none.</summary>
    private PlannedTimes? TimesThatFit(ILookup<int, Entry> entries, Route[] routes, List<PlanRow> rows)
    {
        PlannedTimes? times = null;
        ILookup<string, PlanRow> written =
            rows.Where(row => row.Order != "").ToLookup(row => row.Vehicle, StringComparer.OrdinalIgnoreCase);
        foreach (IGrouping<int, Entry> own in entries.Where(own => own.Any(e => e.Row.Timing.Departure is not null)))
        {
            Route route = routes[own.Key];
            if (WhyStale(route, [.. own], written[own.First().Row.Vehicle]) is { } reason)
            {
                scenario.Note($"{_section.File.Value}: the times of {route.Vehicle.Name} are planned anew: {reason}");
                continue;
            }

            times ??= new PlannedTimes(isBinding: false);
            AddTimes(times, route.Vehicle, own);
        }

        string[] unstarted =
        [
            .. entries.Where(own => own.All(e => e.Row.Timing.Departure is null))
                .Where(own => own.Any(e => (e.Row.Arrival ?? e.Row.Departure) is not null))
                .Select(own => plan.Fleet[own.Key].Name),
        ];
        if (unstarted.Length > 0)
        {
            scenario.Note($"{_section.File.Value}: the times of {TableReading.Some(unstarted)} are planned anew: "
                + "no start row gives a departure");
        }

        return times;
    }

    /// <summary>Why the times of a vehicle do not fit its route, as a clause; null if they do.</summary>
    private string? WhyStale(Route route, Entry[] entries, IEnumerable<PlanRow> written)
    {
        VehicleSpec van = route.Vehicle;
        if (Array.Exists(entries, e => e.Row.IsEdited))
        {
            return "its rows were edited";
        }

        // A departure is chosen for the first stop, so a later one may be cancelled without harm.
        HashSet<int> kept = [.. route.Stops.Select(stop => stop.Request.Id)];
        HashSet<PlanRow> used = [.. entries.Select(e => e.Row)];
        if (!Array.TrueForAll(entries, e => kept.Contains(e.Request.Id))
            || !written.DistinctBy(row => row.Tour).All(used.Contains))
        {
            return "it has lost an order";
        }

        if (Array.Exists(entries, e => DelayOf(van, e) is null))
        {
            return "a tour has no departure within its shift";
        }

        if (RouteFaults.KeepsRules(route) && Array.Find(entries, e => MissesWindow(van, e)) is { } missed)
        {
            return $"they miss the window of {missed.Request.Name}";
        }

        long? duty = entries[0].Row.Back - entries[0].Row.Timing.Departure;
        return duty - PlannedTimes.Minute > van.Duty?.MaxDutyMicros ? "they exceed its maxDuty" : null;
    }

    private bool MissesWindow(VehicleSpec van, Entry entry)
    {
        // A row may stand for a pickup too, but its times are those of the delivery.
        bool isPickup = entry.Kind == StopKind.Pickup;
        if (isPickup && entry.Row.What != PlanRow.Pickup)
        {
            return false;
        }

        TimeWindow window = (isPickup ? entry.Request.Pickup! : entry.Request.Delivery).Window;
        long? delay = DelayOf(van, entry);
        return entry.Row.Arrival + delay - PlannedTimes.Minute > window.Due
            || entry.Row.Departure + delay + PlannedTimes.Minute < window.Ready;
    }

    private void AddTimes(PlannedTimes times, VehicleSpec van, IEnumerable<Entry> entries)
    {
        StopTiming OnItsDay(Entry entry)
        {
            StopTiming timing = entry.Row.Timing;
            long? delay = DelayOf(van, entry);
            return timing with { Departure = timing.Departure + delay, SetsOut = timing.SetsOut + delay };
        }

        times.Add(van, [.. entries.Select(e => (OnItsDay(e), e.Request.Id, e.Kind))]);
    }

    /// <summary>The whole days, in microseconds, that move a row's tour into a shift; null if none do.</summary>
    private long? DelayOf(VehicleSpec van, Entry entry) =>
        _days.Within(van.Shift, entry.Row.Timing.Departure) - entry.Row.Timing.Departure;
}
