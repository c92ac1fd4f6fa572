using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Reports;

namespace TaskSwarm.App.Comparisons;

/// <summary>The figures that the summary of <c>run</c> shows, for a run of which only the metrics are known.</summary>
internal static class SummaryFigures
{
    public static MetricSet SetOf(IEnumerable<KeyValuePair<string, double>> values)
    {
        var metrics = new MetricSet();
        foreach ((string key, double value) in values.Where(static one => double.IsFinite(one.Value)))
        {
            metrics.Set(key, value);
        }

        return metrics;
    }

    public static List<MetricDefinition> Of(Simulation simulation, MetricSet metrics) =>
        [.. KeyFigureRules.Summarised(simulation, metrics).Select(static figure => figure.Metric)];
}
