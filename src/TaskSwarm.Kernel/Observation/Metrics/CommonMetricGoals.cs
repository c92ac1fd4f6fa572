using static TaskSwarm.Kernel.Metrics.CommonMetrics;
using static TaskSwarm.Kernel.Metrics.MetricDirection;

namespace TaskSwarm.Kernel.Metrics;

/// <summary>The metric goals that comparisons use for every kind, after the kind's own metrics.</summary>
internal static class CommonMetricGoals
{
    /// <summary>The goals shown by default, in display order; the first that matches a key applies. The patterns are
    /// naming conventions that give a direction to metrics without a definition.</summary>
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
        MetricGoal.Of(NegotiationMessages),
        MetricGoal.Of(NegotiationBytes),
        MetricGoal.Of(NegotiationSeconds),
        MetricGoal.Of(NetworkMessages),
        new("*thinking*", Lower),
    ];

    /// <summary>The goals that are shown by default, followed by hidden goals for the other common metrics.</summary>
    public static MetricGoal[] All { get; } =
    [
        .. Shown,
        .. CommonMetrics.All.Where(NeedsGoal).Select(static metric => MetricGoal.Of(metric, isShown: false)),
    ];

    /// <summary>Whether a common metric needs a hidden goal. Distances get none: only the kind knows whether less
    /// travel is better.</summary>
    private static bool NeedsGoal(MetricDefinition metric) =>
        metric.Direction != Unknown && metric.Key != DistanceKm.Key && metric.Key != DistanceMaxKm.Key
        && !Array.Exists(Shown, goal => goal.Matches(metric));
}
