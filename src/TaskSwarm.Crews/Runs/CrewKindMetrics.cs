using TaskSwarm.Kernel.Metrics;
using static TaskSwarm.Kernel.Metrics.MetricDirection;

namespace TaskSwarm.Crews.Runs;

/// <summary>Metrics that only some crew kinds report. They are defined here because several kinds or the objective
/// refer to them.</summary>
internal static class CrewKindMetrics
{
    public static readonly MetricDefinition Profit = new("assignment.profit", "profit") { Direction = Higher };

    public static readonly MetricDefinition JobsDone = new("jobs.done", "jobs done") { Direction = Higher };

    public static readonly MetricDefinition JobsTardinessSeconds =
        new("jobs.tardiness.seconds", "total lateness of jobs", "s") { Matters = static (value, _) => value != 0 };

    public static readonly MetricDefinition JobsTardinessWeighted =
        new("jobs.tardiness.weighted", "weighted lateness", "s") { Direction = Lower, GainsByUndoneTasks = true };

    public static readonly MetricDefinition JobsTotal = new("jobs.total", "jobs");
}
