using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Experiments.Comparison;

/// <summary>The award under which a task first began, and its state at the end of the run. <c>Start</c> is when the
/// successful work began; a start or an end that did not happen is <see cref="SimTime.Never"/>.</summary>
internal sealed record FirstAward(
    string Task, SimTime At, string Agent, double Cost, SimTime Start, SimTime End, SimTime Due, TaskState State)
{
    /// <summary>The agent that did the task instead of the winner; null if none did.</summary>
    public string? DoneBy { get; init; }

    /// <summary>The task's tardiness; zero if it was on time.</summary>
    public SimDuration Late => End < SimTime.Never && End > Due ? End - Due : SimDuration.Zero;
}

/// <summary>Records for every task of a run the award under which it first began. Earlier awards are steps of a
/// negotiation.</summary>
internal sealed class AwardLog : IRunReader
{
    private readonly List<EventRecord> _awards = [];
    private readonly HashSet<TaskId> _begun = [];

    public void OnEvent(in EventRecord record)
    {
        if (record.Event is TaskAwarded award && !_begun.Contains(award.Task))
        {
            _awards.Add(record);
        }
        else if (record.Event is TaskStarted started)
        {
            _begun.Add(started.Task);
        }
    }

    /// <summary>The awards in order, with the outcome of their tasks, except those that failed unbegun.</summary>
    public IReadOnlyList<FirstAward> Awards(RunResult result)
    {
        ILookup<string, TaskRecord> parts = result.Ledger.Tasks.Where(t => t.Parent is not null).ToLookup(t => t.Name);
        static TaskId TaskOf(EventRecord record) => ((TaskAwarded)record.Event).Task;
        List<EventRecord> latest =
        [
            .. Enumerable.Reverse(_awards).DistinctBy(TaskOf).Reverse().Where(record => _begun.Contains(TaskOf(record))
                || result.Ledger.Find(TaskOf(record))?.State != TaskState.Failed),
        ];
        return latest.ConvertAll(record =>
        {
            var award = (TaskAwarded)record.Event;
            TaskRecord? task = result.Ledger.Find(award.Task);
            task = task is { IsSuperseded: true } ? parts[task.Name].First() : task;
            return new FirstAward(
                task?.Name ?? award.Task.ToString(), record.Time,
                result.AgentNames.ElementAtOrDefault(award.Winner.Index) ?? award.Winner.ToString(), award.Cost,
                task?.StartedAt ?? SimTime.Never, task?.EndedAt ?? SimTime.Never, task?.Due ?? SimTime.Never,
                task?.State ?? TaskState.Awarded)
            {
                DoneBy = task is { State: TaskState.Done } && task.Holder != award.Winner
                    ? result.AgentNames.ElementAtOrDefault(task.Holder.Index)
                    : null,
            };
        });
    }
}

/// <summary>The first task that went to another agent in a column (here) than in the reference (there), at the first
/// seed. The task is null if there is none, an award if it was never made.</summary>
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
        // Several peers can take a task at once.
        here = [.. here.DistinctBy(a => Unpadded(a.Task))];
        there = [.. there.DistinctBy(a => Unpadded(a.Task))];
        var hereByTask = here.ToDictionary(a => Unpadded(a.Task));
        var thereByTask = there.ToDictionary(a => Unpadded(a.Task));
        static bool Differs(FirstAward award, Dictionary<string, FirstAward> others) =>
            !others.TryGetValue(Unpadded(award.Task), out FirstAward? other)
            || Unpadded(other.Agent) != Unpadded(award.Agent);

        string? task = here.Where(a => Differs(a, thereByTask)).Concat(there.Where(a => Differs(a, hereByTask)))
            .MinBy(a => a.At)?.Task;
        return new Divergence(
            column, reference, task, hereByTask.GetValueOrDefault(Unpadded(task ?? "")),
            thereByTask.GetValueOrDefault(Unpadded(task ?? "")));
    }

    /// <summary>The numbers of a group are padded to its count, so <c>robot-9</c> of nine is <c>robot-09</c> of ten.
    /// </summary>
    private static string Unpadded(string name)
    {
        int number = name.LastIndexOf('-') + 1;
        return name[..number] + name[number..].TrimStart('0');
    }
}
