using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Reports.Explain;

/// <summary>
/// The wait of a task that was ready, but stood behind others in the queue of its agent. Nights are the longest part of
/// any long wait, but they are not its cause once the agent has had time for the task.
/// </summary>
/// <param name="Ahead">The tasks that came first.</param>
/// <param name="Open">How long the agent was at work or idle meanwhile.</param>
/// <param name="Busy">How much of that it worked.</param>
/// <param name="Chance">By when it had had time for the task: idle, or at tasks that are due later. Never if it had
/// not.</param>
/// <param name="Closed">How long its shift was closed after that.</param>
internal sealed record QueueWait(
    IReadOnlyList<TaskId> Ahead, SimDuration Open, SimDuration Busy, SimTime Chance, SimDuration Closed)
{
    /// <summary>The wait for the holder of an award; null if no other task came first.</summary>
    public static QueueWait? Of(TaskLife task, AwardRecord award, TimeDivision time, RunTimes times)
    {
        TimeSpent[] others = [.. time.Spans(TimeUse.Busy).Where(other => other.Task is not null)];
        TimeSpent[] wait = [.. time.Counted.Where(part => part.From >= award.At && part.Until <= award.StartedAt)];
        SimTime turn = wait.LastOrDefault(part => part.Use == TimeUse.Busy).Until;
        long needed = Math.Max(time.Of(TimeUse.Work).Micros, task.Spec is { Duration: { } work } ? work.Micros : 0);
        List<TaskId> ahead = [];
        SimTime chance = SimTime.Never;
        long open = 0;
        long busy = 0;
        long closed = 0;
        foreach (TimeSpent part in wait)
        {
            long length = (part.Until - part.From).Micros;
            closed += part.Use == TimeUse.Shift && part.From >= chance ? length : 0;
            if (part.Use is not (TimeUse.Busy or TimeUse.Planned or TimeUse.Transfer) || part.From >= turn)
            {
                continue;
            }

            open += length;
            if (Array.Find(others, o => o.From <= part.From && o.Until > part.From).Task is TaskId other)
            {
                ahead.Add(other);
                busy += length;
                if (times.DueOf(other) <= task.Due)
                {
                    continue;
                }
            }

            // Its own input may have been on its way.
            if (part.Use == TimeUse.Transfer)
            {
                continue;
            }

            if (chance == SimTime.Never && length >= needed)
            {
                chance = part.From + new SimDuration(needed);
            }

            needed -= length;
        }

        return ahead.Count == 0
            ? null
            : new QueueWait([.. ahead.Distinct()], new(open), new(busy), chance, new(closed));
    }

    /// <summary>Whether the order, rather than the longest part of the task's time, made it late.</summary>
    public bool Outweighs(TimeUse main, TimeDivision time, TaskLife task) => Chance < SimTime.Never && main switch
    {
        TimeUse.Shift => Closed.Micros > 0 && (Chance <= task.Due || Open + Closed > time.Of(main) - Closed),
        TimeUse.Planned => (Open - Busy) * 2 > time.Of(main),
        TimeUse.Input =>
            task is { End: TaskCompleted, Late.Micros: > 0 }
            && (Chance <= task.Due || (Open + Closed) * 2 > task.Late),
        _ => false,
    };
}
