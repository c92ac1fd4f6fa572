using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Runs;

/// <summary>Tasks that are not done for the same reason. The reasons need no events, so the summary of a run that
/// stores nothing has the same ones as the account of a stored run.</summary>
internal sealed record UndoneTasks(UndoneReason Why, IReadOnlyList<TaskRecord> Tasks)
{
    public string Reason => Why.Text;

    /// <inheritdoc cref="In"/>
    public static UndoneTasks[] Of(RunResult result) => In(
        result.Simulation, result.Ledger, result.Ending, result.Audit,
        isOver: result.Outcome != RunOutcome.Interrupted);

    /// <summary>The undone tasks of a run, the most frequent reason first. Open tasks count only if the run is over,
    /// since it can be resumed otherwise.</summary>
    public static UndoneTasks[] In(
        Simulation simulation, TaskLedger ledger, Reason ending, AuditReport? audit, bool isOver)
    {
        bool IsLeftOut(TaskRecord task) =>
            task.State == TaskState.Failed && simulation.Vocabulary.IsLeftOut(simulation, task);
        UndoneReason ReasonOf(TaskRecord task, UndoneReason known) => audit?.CauseOf(task.Id) is { } cause
            ? new UndoneReason(State: null, Kernel.Tasks.Reason.FromText(cause)) { IsAudited = true }
            : known with { Ending = ending.Data, IsLeftOut = IsLeftOut(task) };
        IEnumerable<UndoneTasks> undone =
            from same in ledger.UndoneByReason(isOver)
            from task in same
            group task by ReasonOf(task, same.Key) into alike
            select new UndoneTasks(alike.Key, [.. alike]);
        return [.. undone.OrderByDescending(static alike => alike.Tasks.Count)];
    }
}
