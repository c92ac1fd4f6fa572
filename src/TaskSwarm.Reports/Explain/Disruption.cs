using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Reports.Explain;

/// <summary>
/// Time that a task has lost to a failed attempt, a repair or maintenance. The last step of a job spends most of its
/// time waiting for its input even if all goes well, so the cause of its delay may lie in any step before it.
/// </summary>
/// <param name="Task">The task that was disrupted.</param>
/// <param name="Time">The division of its time.</param>
/// <param name="Outages">Those of the run, which tell a crash from maintenance.</param>
internal sealed record Disruption(TaskLife Task, TimeDivision Time, Outages Outages)
{
    /// <summary>Bounds the work of explaining every task of a long chain.</summary>
    private const int MaxSteps = 100;

    public SimDuration Took => Time.Of(TimeUse.Lost) + Time.Of(TimeUse.Repair) + IdleBeforeMaintenance();

    public TimeUse Use => Time.Of(TimeUse.Lost) > Time.Of(TimeUse.Repair) ? TimeUse.Lost : TimeUse.Repair;

    /// <summary>Those of a completed task and of the critical path to it, through each last input.</summary>
    public static List<Disruption> OnPathTo(
        TaskLife task, TimeDivision time, RunTimes times, Func<TaskLife, TimeDivision> divide)
    {
        List<Disruption> path = [new(task, time, times.Outages)];
        while (path.Count < MaxSteps && CriticalInput(path[^1].Time) is TaskId input
            && times.LifeOf(input) is { End: TaskCompleted } before)
        {
            path.Add(new Disruption(before, divide(before), times.Outages));
        }

        return path;
    }

    /// <summary>The input that came last; null if there is none, or if the agent was not free for the task by then.
    /// </summary>
    private static TaskId? CriticalInput(TimeDivision time)
    {
        TimeSpent last = time.Spans(TimeUse.Input).OrderBy(input => input.Until).LastOrDefault();
        TimeUse[] obstacles = [TimeUse.Repair, TimeUse.Busy];
        bool isHeldAnyway = obstacles.SelectMany(time.Spans).Any(s => s.From < last.Until && last.Until < s.Until);
        return isHeldAnyway ? null : last.Task;
    }

    /// <summary>Work is not begun if it would not end before the maintenance.</summary>
    private SimDuration IdleBeforeMaintenance()
    {
        IEnumerable<long> gaps =
            from pair in Time.Counted.Zip(Time.Counted.Skip(1))
            where pair is ({ Use: TimeUse.Planned }, { Use: TimeUse.Repair })
            where Outages.Within(Task.FinalAward!.Winner, pair.Second.From, pair.Second.From) is null
            select Math.Min((pair.First.Until - pair.First.From).Micros, Time.Of(TimeUse.Work).Micros);
        return new SimDuration(gaps.Sum());
    }
}
