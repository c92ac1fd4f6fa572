using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Reports;

/// <summary>Which figures head a run. Its summary in the terminal has them all; the page and its list of runs show the
/// first few, and no measure that the summary lacks.</summary>
internal static class KeyFigureRules
{
    /// <summary>Figures that the page shows of one run.</summary>
    private const int MaxFigures = 5;

    private const int MaxRanked = 4;

    /// <summary>The measures of a run's summary, in order.</summary>
    public static IEnumerable<(MetricDefinition Metric, double Value)> Summarised(Simulation run, MetricSet metrics) =>
        from declared in Declared(run, metrics)
        from pair in metrics.Values
        let metric = declared.For(pair.Key)
        where metric is not null && metric.AppliesTo?.Invoke(run) != false
            && metric.Matters?.Invoke(pair.Value, metrics) != false
        select (metric, pair.Value);

    /// <summary>The first figures that have a value, and mean something for tasks with these due times: the kind's key
    /// figures, and then the other measures of the summary. Of several with one label, the first counts. A run that
    /// goes on has no results yet, and shows the key figures.</summary>
    public static T[] Shown<T>(
        Simulation run, IReadOnlyDictionary<string, double> results, SimTime[] due, int late,
        Func<KeyFigure, int, T?> show)
    {
        var metrics = new MetricSet();
        foreach ((string key, double value) in results)
        {
            metrics.Set(key, value);
        }

        string[] summary = [.. Summarised(run, metrics).Select(one => one.Metric.Key)];
        bool hasDueTimes = late > 0 || Array.Exists(due, time => time != SimTime.Never);
        bool Applies(KeyFigure figure) => (hasDueTimes || (figure.Role != FigureRole.Late && figure != KeyFigure.Delay))
            && (due.Length > 0 || figure.Metric is not null || figure.Role == FigureRole.Faults)
            && (results.Count == 0 || MeasureOf(figure, run.Vocabulary) is not string key || summary.Contains(key));
        return
        [
            .. run.KeyFigures.Concat(summary.Select(KeyFigure.Of))
                .Select((f, i) => (Figure: f, Shown: Applies(f) ? show(f, i) : default))
                .Where(one => one.Shown is not null).DistinctBy(one => one.Figure.Title(run.Vocabulary))
                .Take(MaxFigures).OrderBy(one => one.Figure.Role == FigureRole.Faults).Select(one => one.Shown!),
        ];
    }

    /// <summary>A measure as the summary writes it; null for a count, and without results.</summary>
    public static string? Final(
        this KeyFigure figure, KindVocabulary vocabulary, IReadOnlyDictionary<string, double> results) =>
        !figure.IsShare && MeasureOf(figure, vocabulary) is string key && results.TryGetValue(key, out double value)
            ? MetricLabel.Of(vocabulary, key).WriteRounded(value)
            : null;

    /// <summary>The figure's label; where that is the name of a metric, the label of the metric.</summary>
    public static string Title(this KeyFigure figure, KindVocabulary vocabulary) => figure.Label == figure.Metric
        ? MetricLabel.Of(vocabulary, figure.Label).Title
        : MetricLabel.Find(vocabulary, figure.Label)?.Title ?? figure.Label;

    /// <summary>The figure's unit, as of a metric; empty for a count.</summary>
    public static string Unit(this KeyFigure figure, KindVocabulary vocabulary) =>
        figure.IsShare ? MetricDefinition.Share : MetricLabel.Of(vocabulary, figure.Metric ?? "").Unit;

    /// <summary>The direction of improvement, <c>lower</c> or <c>higher</c>; null if it is unknown.</summary>
    public static string? Better(this KeyFigure figure, MetricCatalog goals) => figure.Role switch
    {
        FigureRole.Measure => goals.Better(figure.Metric ?? ""),
        FigureRole.Done => "higher",
        _ => "lower",
    };

    /// <summary>The metric that a measure ends with; null for a count. If its label names a metric, its own metric only
    /// stands in for that one while the run plays.</summary>
    private static string? MeasureOf(KeyFigure figure, KindVocabulary vocabulary) => figure switch
    {
        { Role: not FigureRole.Measure } => null,
        _ when vocabulary.Find(figure.Label) is not null => figure.Label,
        _ => figure.Metric,
    };

    /// <summary>The kind's summary, then the goals that ask for a line, and the key figures that the kind has chosen.
    /// </summary>
    private static List<MetricDefinition> Declared(Simulation run, MetricSet metrics)
    {
        KindVocabulary vocabulary = run.Vocabulary;
        List<MetricDefinition> declared =
            [.. vocabulary.Summary ?? Ranked(run, metrics).Select(vocabulary.DefinitionOf)];
        IEnumerable<string> further = run.MetricGoals.Where(goal => goal.IsSummarised).Select(goal => goal.Pattern)
            .Concat(run.KeyFigures.Except(KeyFigure.Usual).Select(f => MeasureOf(f, vocabulary)).OfType<string>());
        foreach (string key in further)
        {
            if (metrics.Find(key) is not null && !declared.Exists(metric => metric.Key == key))
            {
                declared.Add(vocabulary.DefinitionOf(key));
            }
        }

        return declared;
    }

    /// <summary>The kind's first goals, one of each quantity: a mean is not followed by its percentiles.</summary>
    private static IEnumerable<string> Ranked(Simulation run, MetricSet metrics) =>
        new MetricCatalog(run.MetricGoals).Rank(metrics.Values.Keys)
            .Where(key => key != CommonMetrics.CompletionRate && key != CommonMetrics.NetworkMessages)
            .Except(CommonMetrics.NegotiationCostKeys)
            .DistinctBy(key => run.Vocabulary.DefinitionOf(key).Quantity)
            .Take(MaxRanked).Union([CommonMetrics.CostTotal.Key]);
}
