using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Accounts;
using TaskSwarm.Reports.Explain;

namespace TaskSwarm.Reports.Export;

/// <summary>An award of a task, and what came of it. Times that have not come are <see cref="SimTime.Never"/>.
/// </summary>
internal sealed record TaskAttempt(
    TaskRecord Task, int Number, AwardRecord Award, SimTime StartedAt, SimTime EndedAt, string Outcome);

/// <summary>A task with its attempts. The ledger alone has the latest start by any agent, which is another agent's if
/// one that was taken for lost has finished the task.</summary>
internal sealed class ExportedTask
{
    private readonly List<AwardRecord> _awards;
    private readonly AwardRecord? _described;

    /// <param name="task">The task's entry in the ledger.</param>
    /// <param name="life">Its life from the events; null if those were not stored.</param>
    /// <param name="auditedCause">Why the audit finds it undone, as the summary says; null if it does not.</param>
    public ExportedTask(TaskRecord task, TaskLife? life, string? auditedCause)
    {
        Task = task;
        string? dropCause = ((life?.End as TaskCancelled)?.Reason.Data as TaskReason.Dropped)?.Why;
        State = dropCause is null ? (ReportedState)task.State : ReportedState.Dropped;
        Holder = task.Holder;
        if (!task.IsFinal && life is { End: null, AsPart: null, Changes: [.., TaskChange last] })
        {
            // With rival leaders, the ledger also counts a start that came after the award was withdrawn.
            (State, Holder) = (last.State, last.Agent);
        }

        EndedAt = dropCause is null ? task.EndedAt : life!.EndedAt;
        Why = dropCause ?? (task.State == TaskState.Done ? null : auditedCause) ?? task.Reason;

        // An award that was answered with a new bid is no attempt.
        _awards = life?.Awards.FindAll(static award => award.Reason?.Data is not TaskReason.StaleBid) ?? [];
        bool IsOfHolder(AwardRecord award) => Holder == AgentId.None || award.Winner == Holder;
        _described = _awards.Find(award => ReferenceEquals(award, life!.FinalAward) && IsOfHolder(award))
            ?? _awards.FindLast(IsOfHolder);
        Attempts = [.. _awards.Select(AttemptOf)];
        Described = Array.Find(Attempts, attempt => ReferenceEquals(attempt.Award, _described));
    }

    public TaskRecord Task { get; }

    public ReportedState State { get; }

    /// <summary>The agent that did the task, or held it at the end; <see cref="AgentId.None"/> for nobody.</summary>
    public AgentId Holder { get; }

    public SimTime EndedAt { get; }

    /// <summary>Why the task ended undone, or else why it was last offered again; null if neither happened.</summary>
    public string? Why { get; }

    public TaskAttempt[] Attempts { get; }

    /// <summary>The attempt that did the task, or else the last of its holder; null if none is known.</summary>
    public TaskAttempt? Described { get; }

    public SimTime StartedAt => Described?.StartedAt ?? Task.StartedAt;

    private TaskAttempt AttemptOf(AwardRecord award, int index)
    {
        bool isDescribed = ReferenceEquals(award, _described);
        string outcome = award switch
        {
            _ when isDescribed && Task.State == TaskState.Done => State.Word(),
            { Reason: not null } => "taken back",
            _ when !isDescribed && index < _awards.Count - 1 => "moved",
            _ when State == ReportedState.Done => "overtaken",
            _ => Task.IsFinal ? State.Word() : "open",
        };
        bool endsWithTask = award.OverAt == SimTime.Never || (isDescribed && Task.State == TaskState.Done);
        SimTime end = endsWithTask ? EndedAt : award.OverAt;

        // A vehicle that gets an order again with the load aboard does not begin again.
        AwardRecord? begun = isDescribed
            ? _awards.FindLast(a => a.At <= award.At && a.Winner == award.Winner && a.BegunAt < SimTime.Never)
            : award;
        SimTime start = begun?.BegunAt ?? SimTime.Never;

        // Behind a partition, an agent may begin a task that is over for the ledger.
        bool isEndUnknown = start < SimTime.Never && start > end;
        return new TaskAttempt(Task, index + 1, award, start, isEndUnknown ? SimTime.Never : end, outcome);
    }
}
