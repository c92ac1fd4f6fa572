using TaskSwarm.Experiments.Comparison;
using TaskSwarm.FormationFlight;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;

namespace TaskSwarm.Tests.App;

/// <summary>Comparison results without simulation runs.</summary>
internal static class SomeComparison
{
    /// <summary>A comparison in which all runs of a column have the same metrics, up to a small increase with the
    /// seed.</summary>
    public static ComparisonResult Of(
        string[] columns, (string Metric, double Value)[][] figures, int seeds) => ComparisonResult.Of(
        new ComparisonPlan(
            "some.yaml", "some", "drill", "strategy",
            [.. columns.Select(c => new ComparisonColumn(c, ScenarioOverrides.None))],
            [.. Enumerable.Range(1, seeds).Select(s => (ulong)s)], [])
        {
            Vocabulary = Shipped.Loader.VocabularyOf("formation-flight"),
        },
        [
            .. figures.Select((column, c) => Enumerable.Range(0, seeds).Select(s => new ComparedRun(c, s)
            {
                Outcome = RunState.Completed,
                Metrics = column.ToDictionary(f => f.Metric, f => f.Value * (1 + (1e-6 * s))),
                Goals = new FormationFlightKind().MetricGoals,
            }).ToArray()),
        ]);
}
