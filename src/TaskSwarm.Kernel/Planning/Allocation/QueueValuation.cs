using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Allocation;

/// <summary>What one agent's queue contributes to an <see cref="AllocationObjective"/>.</summary>
/// <param name="Sum">The weighted terms that add up over agents.</param>
/// <param name="Seconds">The time from the problem's start until the agent is done, and home.</param>
/// <param name="Load">Its seconds of work.</param>
internal readonly record struct QueueValue(double Sum, double Seconds, double Load);

/// <summary>Values the queues that one agent could have, of tasks that depend on no other agent.</summary>
/// <param name="problem">The problem.</param>
/// <param name="agent">The agent.</param>
/// <param name="travels"><see cref="AllocationProblem.HasTravel"/>, passed in because it scans every task.</param>
/// <param name="readyAt">When the inputs of a task are there, in microseconds.</param>
/// <param name="valueOf">What the start and the end of a task add, which are in microseconds.</param>
internal sealed class QueueValuation(
    AllocationProblem problem, int agent, bool travels, Func<int, long> readyAt, Func<int, long, long, double> valueOf)
{
    private readonly AgentSchedule _schedule = new(problem, agent, travels);

    /// <summary>Placements tried so far.</summary>
    public long Effort { get; private set; }

    /// <summary>Whether the detour alone decides where a task is best within a queue.</summary>
    public static bool IsDetourEnough(AllocationProblem problem) =>
        problem.Objective is { Tardiness: 0, Response: 0, Worth: 0 } && problem.Tasks.All(task =>
            task.Release <= problem.Now && task.Deadline == SimTime.Never && task.LatestStart == SimTime.Never
            && task.KnownInputs.Count == 0);

    /// <summary>Null if the queue breaks a limit.</summary>
    /// <param name="queue">The tasks in their order.</param>
    /// <param name="times">Receives the start and end of each.</param>
    public QueueValue? ValueOf(List<int> queue, List<(SimTime Start, SimTime End)>? times = null)
    {
        AllocationObjective weights = problem.Objective;
        _schedule.Clear();
        double sum = 0;
        foreach (int task in queue)
        {
            Effort++;
            long start = _schedule.EarliestStart(task, readyAt(task));
            if (start == Timetable.Impossible)
            {
                return null;
            }

            long end = start + (long)problem.Duration[agent, task];
            _schedule.Add(task, start, end);
            times?.Add((new SimTime(start), new SimTime(end)));
            sum += valueOf(task, start, end) + (weights.Cost > 0 ? weights.Cost * problem.Cost[agent, task] : 0);
        }

        var home = new SimTime(_schedule.FreeAt(1) + _schedule.Travel(_schedule.Last, -1));
        return new QueueValue(
            sum + (weights.Distance * _schedule.Metres), (home - problem.Now).Seconds, _schedule.Load / 1e6);
    }

    /// <summary>The value of a queue with a task at a position.</summary>
    public QueueValue? ValueWith(List<int> queue, int task, int place)
    {
        queue.Insert(place, task);
        QueueValue? value = ValueOf(queue);
        queue.RemoveAt(place);
        return value;
    }

    /// <summary>The position at which a task adds least travel; the last of equal ones.</summary>
    public int PlaceOfLeastDetour(List<int> queue, int task)
    {
        (long Detour, int Place) best = (long.MaxValue, queue.Count);
        for (int place = 0; travels && place <= queue.Count; place++)
        {
            int from = place == 0 ? -1 : queue[place - 1];
            int to = place == queue.Count ? -1 : queue[place];
            long detour = _schedule.Travel(from, task) + _schedule.Travel(task, to) - _schedule.Travel(from, to);
            best = detour <= best.Detour ? (detour, place) : best;
        }

        return best.Place;
    }
}
