using TaskSwarm.Crews.Runs;
using TaskSwarm.Kernel.Metrics;

namespace TaskSwarm.Manufacturing;

/// <summary>Counts late jobs, since only the last operation of a job is due.</summary>
internal sealed class ShopSummaryRules : CrewSummaryRules
{
    public override (long Count, string Noun)? Late(MetricSet metrics, int tasks) =>
        metrics.Find(ShopMetrics.JobsLate) >= tasks ? (tasks, "job") : null;
}
