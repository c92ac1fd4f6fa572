using System.Text.RegularExpressions;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Regret;

namespace TaskSwarm.Tests.AllKinds.Quality;

/// <summary>The rows of the table of quality. The seed of a <see cref="RegretKind"/> also chooses the sort of its
/// scenario: with a multiple of three, a fleet knows its orders in the morning, and a flight is a search.</summary>
internal static class QualityUses
{
    private const string CentralSearch = "allocation.strategy=large-neighbourhood-search";

    /// <summary>Every fifth seed, so that few scenarios differ in each trait.</summary>
    private static readonly int[] AllSorts = [1, 6, 11, 16, 21, 26, 31, 36];

    private static readonly int[] Arriving = [1, 5, 7, 11, 13, 17, 19, 23];

    public static IReadOnlyList<QualityUse> All { get; } =
    [
        new("assignment", AllSorts.Select(new AssignmentRegret().Draw)),
        new("content-delivery", Reseeded("content-delivery/edge-caches", Metric("delivery.latency.mean.seconds")))
        {
            Undone = run => run.Metrics.Values["delivery.requests.lost"],
        },
        new("foraging", Reseeded("foraging/two-players", Metric("foraging.steps.mean")))
        {
            Undone = run => 1 - run.Metrics.Values["foraging.loads.collected.share"],
        },
        new("formation-flight formation", Arriving.Select(new FormationRegret().Draw)),
        new("formation-flight survey", Seeds(4).Select(seed => new FormationRegret().Draw(3 * seed))),
        new("formation-flight lost drone", Seeds(6).Select(new LostDroneRegret().Draw)),
        Fleet("morning plan", Seeds(8).Select(seed => new LogisticsRegret().Draw(3 * seed))),
        Fleet("arrivals from the depot", FromDepot(12)),
        Fleet("arrivals with pickups", Seeds(12).Select(seed => RandomDays.WithArrivals(seed, hasPickups: true))),
        Fleet("arrivals on busy days", Arriving.Select(new LogisticsRegret().Draw)),
        Fleet("arrivals for response", Arriving.Select(new ResponseRegret().Draw)),
        Fleet("arrivals by central search", FromDepot(6), CentralSearch, "allocation.effort=0.02"),
        Fleet("breakdown", Seeds(6).Select(RandomDays.WithBreakdown)),
        new("manufacturing", AllSorts.Select(new ManufacturingRegret().Draw)),
        new(
            "model-collaboration", Reseeded("model-collaboration/phones", Metric("model.loss")),
            "collaboration.rounds=8", "model.hidden=[16]")
        {
            Undone = run => run.Metrics.Find("learning.rounds.void") ?? 0,
        },
        new("serving", AllSorts.Select(new ServingRegret().Draw)),
        new("serving team", Reseeded("serving/help-desk", metrics => 1 - metrics.Values["outcomes.correct.share"])),
        new("traffic", Reseeded("traffic/crossing", Metric("traffic.travel.seconds.mean")))
        {
            Undone = run => run.Metrics.Values["traffic.vehicles.underway"],
        },
        new("workflow", AllSorts.Select(new WorkflowRegret().Draw)),
    ];

    private static IEnumerable<int> Seeds(int count) => Enumerable.Range(1, count);

    private static IEnumerable<RegretCase> FromDepot(int days) =>
        Seeds(days).Select(seed => RandomDays.WithArrivals(seed, hasPickups: false));

    private static QualityUse Fleet(string use, IEnumerable<RegretCase> days, params string[] set) =>
        new($"logistics {use}", days, set) { Undone = UnservedOrLate };

    private static double UnservedOrLate(RunResult run) => run.Metrics.Values["requests.total"]
        - run.Metrics.Values["requests.served"] + run.Metrics.Values["stops.late"];

    private static Func<MetricSet, double> Metric(string name) => metrics => metrics.Values[name];

    /// <summary>A shipped scenario with three seeds.</summary>
    private static IEnumerable<RegretCase> Reseeded(string scenario, Func<MetricSet, double> objective) =>
        from seed in Seeds(3)
        let text = File.ReadAllText(WorkingCopy.PathOf("scenarios", scenario + ".yaml"))
        select new RegretCase("", Regex.Replace(text, @"(?m)^seed: \d+", $"seed: {seed}"), objective);
}
