using static TaskSwarm.Kernel.Metrics.CommonMetrics;
using static TaskSwarm.Kernel.Metrics.MetricDirection;

namespace TaskSwarm.Kernel.Metrics;

/// <summary>What comparisons show of every kind, after the kind's own metrics.</summary>
internal static class CommonGoals
{
    /// <summary>In display order; the first that matches a key applies. The patterns are naming conventions, by which
    /// a metric without a definition gets a direction.</summary>
    private static readonly MetricGoal[] Shown =
    [
        new("objective*", Lower),
        new("makespan.seconds", Lower) { GainsByUndoneTasks = true },
        MetricGoal.Of(TasksMakespanSeconds),
        new("gap.*", Lower),
        new("*best.known.gap.percent", Lower),
        new("*best.known", Unknown),
        new("*best.known.*", Unknown),
        new("cost.*", Lower) { GainsByUndoneTasks = true },
        new("worth.*", Higher),
        MetricGoal.Of(TasksResponseSeconds.Mean),
        MetricGoal.Of(TasksResponseSeconds.P95),
        new("tardiness.*", Lower) { GainsByUndoneTasks = true },
        MetricGoal.Of(TasksTardinessTotalSeconds),
        MetricGoal.Of(TasksSatisfaction),
        new("*.utilisation*", Higher),
        new("*utilisation*", Higher),
        MetricGoal.Of(NetworkMessages),
        new("*thinking*", Lower),
    ];

    /// <summary>Those that are shown by default, and then the directions of the other common metrics.</summary>
    public static MetricGoal[] All { get; } =
    [
        .. Shown,
        .. CommonMetrics.All.Where(NeedsGoal).Select(static metric => MetricGoal.Of(metric, isShown: false)),
    ];

    /// <summary>Only a kind knows whether its agents should travel little.</summary>
    private static bool NeedsGoal(MetricDefinition metric) =>
        metric.Direction != Unknown && metric.Key != DistanceKm.Key && metric.Key != DistanceMaxKm.Key
        && !Array.Exists(Shown, goal => goal.Matches(metric));
}
