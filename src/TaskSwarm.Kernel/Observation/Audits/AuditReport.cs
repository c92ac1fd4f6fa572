using System.ComponentModel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Monitors;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using static System.FormattableString;

namespace TaskSwarm.Kernel.Audits;

/// <summary>The rules that a run's audits checked, and the violations that they found.</summary>
/// <param name="Rules">The names of the rules that were checked.</param>
/// <param name="Count">Number of findings, listed or not.</param>
/// <param name="Findings">The first findings, in the order of time.</param>
/// <param name="Delays">The first findings with <see cref="AuditFinding.IsDelay"/>, which do not count as violations.
/// </param>
/// <param name="Causes">Why some tasks were not done, or were late on the way.</param>
internal sealed record AuditReport(
    IReadOnlyList<string> Rules, int Count, IReadOnlyList<AuditFinding> Findings, IReadOnlyList<AuditFinding> Delays,
    IReadOnlyList<TaskCause> Causes)
{
    /// <summary>Limits the length of each list, since a faulty agent may cause a finding with every event.</summary>
    public const int MaxListed = 1000;

    /// <summary>Audits a run of any kind; null if it has not reached its end.</summary>
    public static AuditReport? Of(RunResult result)
    {
        if (result.Outcome != RunOutcome.Completed)
        {
            return null;
        }

        RunAudit[] audits = [.. result.Readers.OfType<RunAudit>()];
        AuditFinding[] all =
        [
            .. audits.SelectMany(audit => audit.Found.Concat(audit.Conclude(result))), .. CheckTasks(result),
            .. CheckShares(result),
        ];
        ILookup<bool, AuditFinding> delays = all.OrderBy(f => f.At ?? SimTime.Never).ToLookup(f => f.IsDelay);
        string[] common = [AuditFinding.Tasks, AuditFinding.Totals];
        IEnumerable<TaskCause> causes = UnreportedCompletions(result)
            .Concat(audits.SelectMany(audit => audit.Causes(result))).Concat(FailuresBeforeFork(result));
        return new AuditReport(
            [.. common.Union(audits.SelectMany(a => a.Rules))], delays[false].Count() + audits.Sum(a => a.Unlisted),
            [.. delays[false].Take(MaxListed)], [.. delays[true].Take(MaxListed)],
            [.. causes.Take(MaxListed)]);
    }

    /// <summary>Why a task was not done; null if nothing more is known than the ledger says.</summary>
    public string? CauseOf(TaskId task) => Causes.FirstOrDefault(cause => cause.Task == task).Text;

    /// <summary>Causes for the tasks that were done but are offered again, because no leader received the completion
    /// report.</summary>
    private static IEnumerable<TaskCause> UnreportedCompletions(RunResult result)
    {
        ContractNetMonitor? monitor = result.Readers.OfType<ContractNetMonitor>().FirstOrDefault();
        foreach (TaskRecord task in result.Ledger.Tasks.Where(static task => task.State == TaskState.Announced))
        {
            if (monitor?.UnheardFinisherOf(task.Id) is AgentId by)
            {
                string name = result.AgentNames[by.Index];
                yield return new TaskCause(task.Id, $"{name} did it, but no leader heard of that");
            }
        }
    }

    private static IEnumerable<TaskCause> FailuresBeforeFork(RunResult result) =>
        result.Simulation.Past is [.., var (fork, _)]
            ? result.Ledger.Tasks.Where(task => task.State == TaskState.Failed && task.EndedAt < fork)
                .Select(task => new TaskCause(task.Id, $"{task.Reason}; that was before the fork, so fork earlier"))
            : [];

    private static IEnumerable<AuditFinding> CheckTasks(RunResult result)
    {
        foreach (TaskRecord task in result.Ledger.Tasks)
        {
            string? wrong = null;
            if (task.State != TaskState.Done)
            {
                wrong = null;
            }
            else if (task.EndedAt < task.Release)
            {
                wrong = $"is done {(task.Release - task.EndedAt).InWords()} before its release";
            }
            else if (task.EndedAt > result.SimulatedTime)
            {
                wrong = "counts as done, but its work ends after the run";
            }

            if (wrong is not null)
            {
                yield return new AuditFinding(AuditFinding.Tasks, task.Name, wrong, task.EndedAt);
            }
        }
    }

    /// <summary>Finds shares outside their <see cref="MetricDefinition.ShareRange"/>.</summary>
    private static IEnumerable<AuditFinding> CheckShares(RunResult result)
    {
        const double Tolerance = 1e-6;
        foreach ((string key, double value) in result.Metrics.Values)
        {
            if (result.Simulation.Vocabulary.DefinitionOf(key) is { Unit: MetricDefinition.Share } share
                && (value < share.ShareRange.Min - Tolerance || value > share.ShareRange.Max + Tolerance))
            {
                yield return new AuditFinding(
                    AuditFinding.Totals, key, Invariant($"is {100 * value:0.##} %, which no share can be"));
            }
        }
    }
}

/// <summary>An explanation of why a task was not done, and of what would help.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct TaskCause(TaskId Task, string Text)
{
    /// <summary>Whether it names a queue for which the summary says that it has made the task late.</summary>
    public bool IsQueue { get; init; }
}
