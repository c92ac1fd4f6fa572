using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Experiments.Comparison;

/// <summary>A task's first award and its end.</summary>
/// <param name="Task">The task's name.</param>
/// <param name="At">Time of the award.</param>
/// <param name="Agent">The winner.</param>
/// <param name="Cost">The winner's cost.</param>
/// <param name="Start">When the successful work began; <see cref="SimTime.Never"/> if none did.</param>
/// <param name="End">When the task ended; <see cref="SimTime.Never"/> if it did not.</param>
/// <param name="Due">Its deadline.</param>
/// <param name="State">Its state at the end of the run, as a word.</param>
internal sealed record FirstAward(
    string Task, SimTime At, string Agent, double Cost, SimTime Start, SimTime End, SimTime Due, string State)
{
    /// <summary>The agent that did the task instead of the winner; null if none did.</summary>
    public string? DoneBy { get; init; }

    /// <summary>The task's tardiness; zero if it was on time.</summary>
    public SimDuration Late => End < SimTime.Never && End > Due ? End - Due : SimDuration.Zero;
}

/// <summary>Records the first award of every task of a run.</summary>
internal sealed class AwardLog : IRunReader
{
    private readonly List<EventRecord> _awards = [];

    public void OnEvent(in EventRecord record)
    {
        if (record.Event is TaskAwarded { Attempt: 1 })
        {
            _awards.Add(record);
        }
    }

    /// <summary>The awards in order, with the outcome of their tasks.</summary>
    public IReadOnlyList<FirstAward> Awards(RunResult result) =>
    [
        .. _awards.Select(record =>
        {
            var award = (TaskAwarded)record.Event;
            TaskRecord? task = result.Ledger.Find(award.Task);
            return new FirstAward(
                task?.Name ?? award.Task.ToString(), record.Time,
                result.AgentNames.ElementAtOrDefault(award.Winner.Index) ?? award.Winner.ToString(), award.Cost,
                task?.StartedAt ?? SimTime.Never, task?.EndedAt ?? SimTime.Never, task?.Due ?? SimTime.Never,
                (task?.State ?? TaskState.Awarded).Word())
            {
                DoneBy = task is { State: TaskState.Done } && task.Holder != award.Winner
                    ? result.AgentNames.ElementAtOrDefault(task.Holder.Index)
                    : null,
            };
        }),
    ];
}

/// <summary>The first different award of two columns, at the first seed.</summary>
/// <param name="Column">The column.</param>
/// <param name="Reference">The column with which it is compared.</param>
/// <param name="Task">The task that went to another agent; null if there is none.</param>
/// <param name="Here">Its award in the column; null if it was never awarded there.</param>
/// <param name="There">Its award in the reference; null if it was never awarded there.</param>
internal sealed record Divergence(int Column, int Reference, string? Task, FirstAward? Here, FirstAward? There)
{
    /// <summary>The time of the divergence: the earlier of the two awards.</summary>
    public SimTime At => SimTime.Min(Here?.At ?? SimTime.Never, There?.At ?? SimTime.Never);

    /// <summary>
    /// Finds the earliest first award whose task went to another agent, or to none, in the other run. Different award
    /// times alone do not count: strategies differ in computation time.
    /// </summary>
    public static Divergence Find(
        int column, IReadOnlyList<FirstAward> here, int reference, IReadOnlyList<FirstAward> there)
    {
        var hereByTask = here.DistinctBy(a => a.Task).ToDictionary(a => a.Task);
        var thereByTask = there.DistinctBy(a => a.Task).ToDictionary(a => a.Task);
        string? task = here.Where(a => thereByTask.GetValueOrDefault(a.Task)?.Agent != a.Agent)
            .Concat(there.Where(a => hereByTask.GetValueOrDefault(a.Task)?.Agent != a.Agent))
            .MinBy(a => a.At)?.Task;
        return new Divergence(
            column, reference, task, hereByTask.GetValueOrDefault(task ?? ""),
            thereByTask.GetValueOrDefault(task ?? ""));
    }
}
