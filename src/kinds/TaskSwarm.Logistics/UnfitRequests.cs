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

        IReadOnlyList<RequestDeclaration> requests = scenario.Sections.Requests ?? [];
        scenario.Warn(requests.Select(r => (r.Name, groups.Any(g => Fits(r, g)) ? null : Misfit(r, groups))));
        scenario.Warn(requests.Select(r => (r.Name, IsOffDuty(r.Pickup) || IsOffDuty(r.Delivery)
            ? "has its window outside all shifts; check its times and date"
            : null)));
    }

    private static bool Fits(RequestDeclaration request, VehicleGroup group) =>
        (request.Load?.Value ?? []).All(load => load.Value <= Room(group, load.Key))
        && (request.Requires ?? []).All(skill => group.Skills?.Any(own => own.Value == skill.Value) == true);

    private static double Room(VehicleGroup group, string dimension) =>
        group.Capacity?.Value.FirstOrDefault(c => c.Key == dimension).Value ?? double.MaxValue;

    private static string Misfit(RequestDeclaration request, VehicleGroup[] groups) =>
        "fits no vehicle: none has " + string.Join(" and ", (request.Load?.Value ?? [])
            .Select(load => Invariant($"room for {load.Value:0.###} {load.Key}")
                + (groups.Max(g => Room(g, load.Key)) is var max && max < load.Value
                    ? Invariant($" (the largest takes {max:0.###})")
                    : ""))
            .Concat(request.Requires?.Select(skill => $"the skill {skill.Value}") ?? []));
}
