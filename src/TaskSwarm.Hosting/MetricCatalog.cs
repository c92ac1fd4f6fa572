using TaskSwarm.Kernel.Metrics;

namespace TaskSwarm.Hosting;

/// <summary>Knows whether each metric is better when lower or higher, and which metrics comparisons show by default.
/// The goals of the scenario's kind come before the common goals, and the first pattern that matches a name applies.
/// </summary>
internal sealed class MetricCatalog(IEnumerable<MetricGoal> ofKind)
{
    /// <summary>All metric goals, in display order.</summary>
    private readonly MetricGoal[] _goals =
        [MetricGoal.Of(CommonMetrics.CompletionRate), .. ofKind, .. CommonMetricGoals.All];

    /// <summary>The goal of a metric; null if it has none.</summary>
    public MetricGoal? Find(string name) => Array.Find(_goals, goal => goal.Matches(name));

    /// <summary>The direction in which a metric improves, <c>lower</c> or <c>higher</c>; null if it is unknown.
    /// </summary>
    public string? Better(string name) =>
        Find(name) is { Direction: not MetricDirection.Unknown } goal ? goal.Direction.Word() : null;

    /// <summary>Selects from the given metric names those that are shown by default, in display order.</summary>
    public IReadOnlyList<string> Choose(IEnumerable<string> names) =>
    [
        .. names.Where(n => Find(n) is { IsShown: true })
            .OrderBy(n => Array.IndexOf(_goals, Find(n))).ThenBy(n => n, StringComparer.Ordinal),
    ];

    /// <summary>Orders the metrics that have a known direction by importance: the kind's default metrics, the kind's
    /// other goals, then the common default metrics.</summary>
    public IEnumerable<string> Rank(IEnumerable<string> names) =>
        from name in names
        let goal = Find(name)
        where goal is { Direction: not MetricDirection.Unknown }
        let isCommon = CommonMetricGoals.All.Contains(goal)
        where goal.IsShown || !isCommon
        orderby isCommon, !goal.IsShown, Array.IndexOf(_goals, goal)
        select name;
}
