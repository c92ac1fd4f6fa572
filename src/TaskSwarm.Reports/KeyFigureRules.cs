using TaskSwarm.Kernel.Metrics;

namespace TaskSwarm.Reports;

/// <summary>Which key figures are shown, and how: the same while a run plays and in the list of runs.</summary>
internal static class KeyFigureRules
{
    /// <summary>Figures that are shown of one run.</summary>
    public const int MaxFigures = 5;

    /// <summary>Whether a figure means nothing in a run in which no task is due.</summary>
    public static bool NeedsDueTimes(this KeyFigure figure) =>
        figure.Role == FigureRole.Late || figure == KeyFigure.Delay;

    /// <summary>The figure's unit, as of a metric; empty for a count.</summary>
    public static string Unit(this KeyFigure figure) =>
        figure.IsShare ? MetricUnit.ShareOfOne : MetricUnit.Of(figure.Metric ?? "") ?? "";

    /// <summary>The direction of improvement, <c>lower</c> or <c>higher</c>; null if it is unknown.</summary>
    public static string? Better(this KeyFigure figure, MetricCatalog goals) => figure.Role switch
    {
        FigureRole.Measure => goals.Better(figure.Metric ?? ""),
        FigureRole.Done => "higher",
        _ => "lower",
    };
}
