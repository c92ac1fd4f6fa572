using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Reports;

/// <summary>Which key figures are shown, and how: the same while a run plays and in the list of runs.</summary>
internal static class KeyFigureRules
{
    /// <summary>Figures that are shown of one run.</summary>
    private const int MaxFigures = 5;

    /// <summary>The first figures that have a value, and mean something for tasks with these due times. Of several with
    /// one label, the first counts.</summary>
    public static T[] Shown<T>(Simulation run, SimTime[] due, int late, Func<KeyFigure, int, T?> show)
    {
        bool hasDueTimes = late > 0 || Array.Exists(due, time => time != SimTime.Never);
        bool Applies(KeyFigure figure) => (hasDueTimes || (figure.Role != FigureRole.Late && figure != KeyFigure.Delay))
            && (due.Length > 0 || figure.Metric is not null || figure.Role == FigureRole.Faults);
        return
        [
            .. run.KeyFigures
                .Select((f, i) => (Label: f.Title(run.Vocabulary), Shown: Applies(f) ? show(f, i) : default))
                .Where(one => one.Shown is not null).DistinctBy(one => one.Label).Select(one => one.Shown!)
                .Take(MaxFigures),
        ];
    }

    /// <summary>The figure's label; where that is the name of a metric, the label of the metric.</summary>
    public static string Title(this KeyFigure figure, KindVocabulary vocabulary) => figure.Label == figure.Metric
        ? MetricLabel.Of(vocabulary, figure.Label).Title
        : MetricLabel.Find(vocabulary, figure.Label)?.Title ?? figure.Label;

    /// <summary>The figure's unit, as of a metric; empty for a count.</summary>
    public static string Unit(this KeyFigure figure, KindVocabulary vocabulary) =>
        figure.IsShare ? MetricUnit.ShareOfOne : MetricLabel.Of(vocabulary, figure.Metric ?? "").Unit;

    /// <summary>The direction of improvement, <c>lower</c> or <c>higher</c>; null if it is unknown.</summary>
    public static string? Better(this KeyFigure figure, MetricCatalog goals) => figure.Role switch
    {
        FigureRole.Measure => goals.Better(figure.Metric ?? ""),
        FigureRole.Done => "higher",
        _ => "lower",
    };
}
