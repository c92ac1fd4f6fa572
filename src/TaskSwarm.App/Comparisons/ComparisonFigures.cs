using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.App.Comparisons;

/// <summary>The metrics that the text and the pictures of a comparison show, and their order.</summary>
/// <param name="Main">The comparison in the figures that the summary of a run has, the largest difference first; or in
/// the metrics that the user has asked for.</param>
/// <param name="All">In these, and then in the other metrics that the kind compares.</param>
/// <param name="Repeats">The metrics that are left out, each with the one that has the same values.</param>
internal sealed record ComparisonFigures(
    ComparisonResult Main, ComparisonResult All, IReadOnlyList<(MetricComparison Metric, MetricComparison Of)> Repeats)
{
    private const int MaxPanels = 4;

    /// <summary>Two readers may round the same sum differently.</summary>
    private const double Rounding = 1e-9;

    public static ComparisonFigures Of(ComparisonResult result)
    {
        if (result.Plan.Metrics.Count > 0 || result.Metrics is [])
        {
            return new ComparisonFigures(result, result, []);
        }

        MetricComparison[] main = Ranked(result);
        List<MetricComparison> shown = [];
        List<(MetricComparison, MetricComparison)> repeats = [];
        foreach (MetricComparison metric in main.UnionBy(ComparisonSummary.InOrder(result), static one => one.Metric))
        {
            if (shown.Find(one => one.Label.Unit == metric.Label.Unit && IsRepeat(metric, one)) is { } first)
            {
                repeats.Add((metric, first));
            }
            else
            {
                shown.Add(metric);
            }
        }

        return new ComparisonFigures(result.In(main.Intersect(shown)), result.In(shown), repeats);
    }

    /// <summary>The metrics that get a panel: those that were asked for, or else the main figures that differ, each
    /// shape once. If none differs, the first shows that, and other metrics follow.</summary>
    public static ComparisonResult Drawn(ComparisonResult result)
    {
        if (result.Plan.Metrics.Count > 0 || result.Metrics is [])
        {
            return result;
        }

        ComparisonFigures figures = Of(result);
        bool doMainDiffer = figures.Main.Metrics.Any(Differs);
        List<MetricComparison> drawn = doMainDiffer ? [] : [figures.Main.Metrics[0]];
        foreach (MetricComparison metric in (doMainDiffer ? figures.Main : figures.All).Metrics.Where(Differs))
        {
            if (!drawn.Exists(one => IsRepeat(metric, one)))
            {
                drawn.Add(metric);
            }
        }

        return result.In(drawn.Take(MaxPanels));
    }

    /// <summary>Whether the means differ in the digits that are shown.</summary>
    public static bool Differs(MetricComparison metric) =>
        metric.Estimates.Where(static e => e.Count > 0).DistinctBy(e => metric.Label.Write(e.Mean)).Count() > 1;

    /// <summary>How much worse than the best a column is, as a share of the best; infinite if that is 0.</summary>
    public static double GapOf(MetricComparison metric, int column)
    {
        double best = metric.Estimates[metric.Best!.Value].Mean;
        double mean = metric.Estimates[column].Mean;
        return mean == best ? 0 : Math.Abs((mean - best) / best);
    }

    /// <summary>Undone work comes before all else.</summary>
    private static MetricComparison[] Ranked(ComparisonResult result)
    {
        string[] keys = result.Simulation is { } simulation ? KeysOf(simulation, result) : [];
        bool isAllDone = result.All.All(static run => !run.Counts || run.ShareDone >= 1);
        IReadOnlyList<MetricComparison> metrics = keys is []
            ? result.Metrics
            : result.In(isAllDone ? keys : keys.Union([CommonMetrics.CompletionRate.Key])).Metrics;

        // What a summary has only where it occurs, and the kind does not compare, such as the work lost in a crash,
        // is a small part of the other figures, and so differs by large factors without deciding anything.
        bool IsDetail(MetricComparison metric) => result.Plan.Vocabulary.Find(metric.Metric)?.Matters is not null
            && !result.Metrics.Any(compared => compared.Metric == metric.Metric);
        return
        [
            .. from metric in metrics
               let differs = Differs(metric)
               let isUndoneWork = metric.Metric == CommonMetrics.CompletionRate && metric.Best is not null
               orderby !isUndoneWork, !differs, differs && metric.Best is null, IsDetail(metric),
                   differs ? LargestGap(metric) : 0 descending
               select metric,
        ];
    }

    /// <summary>What the summaries of runs with the mean metrics of each column would show.</summary>
    private static string[] KeysOf(Simulation simulation, ComparisonResult result)
    {
        List<string> keys = [];
        foreach (IReadOnlyList<ComparedRun> column in result.Runs)
        {
            IEnumerable<KeyValuePair<string, double>> means = column.Where(static run => run.Counts)
                .SelectMany(static run => run.Metrics).GroupBy(static one => one.Key, static one => one.Value)
                .Select(static values => KeyValuePair.Create(values.Key, Estimate.Of([.. values]).Mean));
            keys.AddRange(SummaryFigures.Of(simulation, SummaryFigures.SetOf(means)).Select(static f => f.Key));
        }

        return [.. keys.Distinct()];
    }

    private static double LargestGap(MetricComparison metric) => metric.Differences
        .Where(d => metric.Estimates[d.Column].Count > 0).Select(d => GapOf(metric, d.Column)).DefaultIfEmpty().Max();

    /// <summary>Metrics that differ in no column are equal by chance, as all those are that are 0.</summary>
    private static bool IsRepeat(MetricComparison metric, MetricComparison other)
    {
        static bool AreEqual(double? a, double? b) =>
            a == b || Math.Abs((a - b) ?? double.NaN) <= Rounding * Math.Abs(a ?? 0);
        return Differs(metric) && metric.Values.SelectMany(static column => column)
            .Zip(other.Values.SelectMany(static column => column), AreEqual).All(static isEqual => isEqual);
    }
}
