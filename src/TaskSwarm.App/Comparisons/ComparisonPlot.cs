using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Reports.Pictures;

namespace TaskSwarm.App.Comparisons;

/// <summary>Draws the columns of a comparison, such as strategies, with their 95 % confidence intervals.</summary>
internal static class ComparisonPlot
{
    /// <summary>More dots would hide each other, and the interval.</summary>
    private const int MaxDots = 50;

    /// <summary>One panel for each metric; for a table, with the keys and units of the metrics.</summary>
    public static RunPlot Of(ComparisonResult result, string file)
    {
        string[] names = [.. result.Columns.Select(static column => column.Name)];
        if (file.EndsWith(".csv", StringComparison.OrdinalIgnoreCase))
        {
            return new RunPlot(
                result.Plan.Scenario, [.. ComparisonFigures.Of(result).All.Metrics.Select(m => TableOf(m, names))]);
        }

        string dots = result.Seeds.Count is > 1 and <= MaxDots ? "; small dots are single runs" : "";
        return new RunPlot(
            TitleOf(result, "intervals") + dots,
            [.. ComparisonFigures.Drawn(result).Metrics.Select(metric => PanelOf(result, metric, names))]);
    }

    /// <summary>The title of a picture, which says what its means and their intervals or bands are.</summary>
    public static string TitleOf(ComparisonResult result, string intervals) => result.Seeds.Count == 1
        ? $"{result.Plan.Scenario}: one run each"
        : $"{result.Plan.Scenario}: means of {Readable.Count(result.Seeds.Count)} seeds "
            + $"with 95 % confidence {intervals}";

    private static BandPanel TableOf(MetricComparison metric, string[] names)
    {
        IEnumerable<BandPoint> points = metric.Estimates.Index().Where(static one => one.Item.Count > 0)
            .Select(static one => new BandPoint(one.Index, one.Item.Mean, HalfWidthOf(one.Item)));
        return new BandPanel(metric.Metric, "", "", [new Band("", [.. points])]) { Categories = names };
    }

    private static IntervalPanel PanelOf(ComparisonResult result, MetricComparison metric, string[] names)
    {
        double largest = metric.Estimates.Where(static e => e.Count > 0).Select(static e => Math.Abs(e.Mean))
            .DefaultIfEmpty().Max();
        (string unit, double scale) = UnitOf(metric.Label.Unit, largest);
        bool hasDots = result.Seeds.Count <= MaxDots;
        IntervalRow RowOf(Estimate estimate, int column) => new(
            names[column], scale * estimate.Mean, scale * HalfWidthOf(estimate),
            estimate.Count == 0 ? "no comparable run" : ComparisonSummary.Mean(metric, column))
        {
            IsBest = metric.Best == column,
            Runs = [.. metric.Values[column].OfType<double>().Where(_ => hasDots).Select(value => scale * value)],
        };

        string better = metric.Direction == MetricDirection.Unknown
            ? ""
            : $": {metric.Direction.Word()} is better";
        return new IntervalPanel(
            metric.Label.Title + better, unit.Length == 0 ? metric.Label.Text : $"{metric.Label.Text} ({unit})",
            [.. metric.Estimates.Select(RowOf)]);
    }

    /// <summary>The unit in which an axis has short numbers, and the factor that converts to it.</summary>
    private static (string Unit, double Scale) UnitOf(string unit, double largest) => (unit, largest) switch
    {
        (MetricDefinition.Share, _) => ("%", 100),
        ("s", >= 7200) => ("h", 1 / 3600.0),
        ("s", >= 600) => ("min", 1 / 60.0),
        ("s", > 0 and < 1) => ("ms", 1000),
        ("B", >= 1e9) => ("GB", 1e-9),
        ("B", >= 1e6) => ("MB", 1e-6),
        ("kJ", _) => ("Wh", 1 / 3.6),
        _ => (unit, 1),
    };

    private static double HalfWidthOf(Estimate estimate) => double.IsNaN(estimate.HalfWidth) ? 0 : estimate.HalfWidth;
}
