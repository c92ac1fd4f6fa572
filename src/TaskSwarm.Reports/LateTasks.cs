using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Explain;

namespace TaskSwarm.Reports;

/// <summary>
/// What "late" means in the summary and on the pages: a task that was done, but missed its due time or a limit on the
/// way, such as the window of its pickup or the time to its first token. A task that is not done is counted as that.
/// </summary>
internal static class LateTasks
{
    /// <summary>The count by kinds with limits on the way, of which the ledger knows nothing.</summary>
    public static string Metric => CommonMetrics.RequestsLate;

    public static int CountOf(RunResult result) => (int?)result.Metrics.Find(Metric) ?? PastDue(result).Count();

    public static IEnumerable<TaskRecord> PastDue(RunResult result) =>
        result.Ledger.Tasks.Where(static task => task.State == TaskState.Done && task.EndedAt > task.Due);

    /// <summary>Those that are past due, and those of which an audit says that they were late on the way.</summary>
    public static IEnumerable<TaskRecord> Known(RunResult result)
    {
        HashSet<TaskId> audited = [.. result.Audit?.Causes.Select(static cause => cause.Task) ?? []];
        return result.Ledger.Tasks.Where(
            task => task.State == TaskState.Done && (task.EndedAt > task.Due || audited.Contains(task.Id)));
    }

    /// <summary>By how much a task is late. In a run that has ended without the metric, as those of older versions
    /// have, only due times count, so that its events agree with its ending. A running one has no metrics.</summary>
    public static SimDuration DelayOf(TaskLife task, IReadOnlyDictionary<string, double> metrics) =>
        task.End is TaskCompleted && (task.EndedAt > task.Due || metrics.Count == 0 || metrics.ContainsKey(Metric))
            ? task.Late
            : SimDuration.Zero;
}
