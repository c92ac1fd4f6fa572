using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Reports.Accounts;

/// <summary>The state of a task in every view: those of <see cref="TaskState"/> with their numbers, and one more.
/// </summary>
internal enum ReportedState
{
    Announced = TaskState.Announced,
    Awarded = TaskState.Awarded,
    Started = TaskState.Started,
    Done = TaskState.Done,
    Failed = TaskState.Failed,
    Expired = TaskState.Expired,
    Cancelled = TaskState.Cancelled,

    /// <summary>Taken out of the plan, such as the last slot of a formation that has lost a drone. The ledger of the
    /// run has it as done or cancelled.</summary>
    Dropped,
}
