using TaskSwarm.Kernel.Routing;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Logistics;

/// <summary>Warns before a run of requests that no vehicle can serve as written, which is mostly a slip in a table.
/// </summary>
internal static class UnfitRequests
{
    public static void Warn(ScenarioReading<LogisticsSections> scenario, IReadOnlyList<VehicleSpec> fleet)
    {
        // With the largest vehicles and the longest shifts first, a search mostly ends at once.
        VehicleGroup[] groups = [.. (scenario.Sections.Vehicles ?? [])
            .OrderByDescending(g => g.Capacity?.Value.Sum(c => c.Value) ?? double.MaxValue)];
        TimeWindow[] shifts = [.. fleet.Select(v => v.Shift).Distinct().OrderByDescending(s => s.Due - s.Ready)];
        var days = new WorkingDays(scenario);
        bool IsOffDuty(SiteDeclaration? site) => site?.ToSite(days, 0) is { } stop
            && !(stop.Windows ?? [stop.Window]).Any(w => shifts.Any(s => s.Ready <= w.Due && w.Ready <= s.Due));
        bool IsPickedUpTooLate(RequestDeclaration request) =>
            request.Pickup?.ToSite(days, 0) is { } pickup && request.Delivery?.ToSite(days, 0) is { } delivery
            && pickup.Window.Ready > delivery.Window.Due;

        IReadOnlyList<RequestDeclaration> requests = scenario.Sections.Requests ?? [];
        scenario.Warn(requests.Select(r => (r.Name, groups.Any(g => Fits(r, g)) ? null : Misfit(r, groups))));
        scenario.Warn(requests.Select(r => (r.Name, IsOffDuty(r.Pickup) || IsOffDuty(r.Delivery)
            ? "has its window outside all shifts; check its times and date"
            : null)));
        scenario.Warn(requests.Select(r => (r.Name, IsPickedUpTooLate(r)
            ? "cannot be on time: its pickup opens after its delivery window has closed"
            : null)));
    }

    private static bool Fits(RequestDeclaration request, VehicleGroup group) =>
        (request.Load?.Value ?? []).All(load => load.Value <= Room(group, load.Key))
        && (request.Requires ?? []).All(skill => Has(group, skill.Value));

    private static bool Has(VehicleGroup group, string skill) => group.Skills?.Any(own => own.Value == skill) == true;

    private static double Room(VehicleGroup group, string dimension) =>
        group.Capacity?.Value.FirstOrDefault(c => c.Key == dimension).Value ?? double.MaxValue;

    /// <summary>Names the needs that no vehicle meets, or else those that none meets together.</summary>
    private static string Misfit(RequestDeclaration request, VehicleGroup[] groups)
    {
        List<(string Text, int Groups)> needs = [];
        foreach ((string unit, double amount) in request.Load?.Value ?? [])
        {
            double max = groups.Max(g => Room(g, unit));
            string largest = max < amount ? Invariant($" (the largest takes {max:0.###})") : "";
            needs.Add((
                Invariant($"room for {amount:0.###} {unit}{largest}"),
                groups.Count(g => amount <= Room(g, unit))));
        }

        foreach (string skill in (request.Requires ?? []).Select(skill => skill.Value))
        {
            needs.Add(($"the skill {skill}", groups.Count(g => Has(g, skill))));
        }

        string[] unmet = [.. needs.Where(need => need.Groups == 0).Select(need => need.Text)];
        IEnumerable<string> scarce = needs.Where(need => need.Groups < groups.Length).Select(need => need.Text);
        return "fits no vehicle: none has "
            + (unmet is [] ? string.Join(" and ", scarce) + " together" : string.Join(" or ", unmet));
    }
}
