using TaskSwarm.App.Output;
using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Reports;

namespace TaskSwarm.App.Runs;

/// <summary>The few metrics that a summary shows, as the kind declares them.</summary>
internal static class MainFigures
{
    public static void AddTo(List<Fact> facts, RunResult result) => facts.AddRange(
        KeyFigureRules.Summarised(result.Simulation, result.Metrics)
            .Select(one => FactOf(one.Metric, one.Value, result.Metrics)));

    private static Fact FactOf(MetricDefinition metric, double value, MetricSet metrics)
    {
        var label = MetricLabel.Of(metric);
        string text = label.WriteRounded(value);
        return metric.IsTimeToFinish && metrics.Find(CommonMetrics.CompletionRate) < 1
            ? new Fact(label.Title, $"unfinished ({text} for what was done)", Ink.Warning)
            : new Fact(label.Title, text);
    }
}
