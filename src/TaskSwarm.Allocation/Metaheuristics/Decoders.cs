using TaskSwarm.Allocation.Scheduling;
using TaskSwarm.Kernel.Allocation;

namespace TaskSwarm.Allocation.Metaheuristics;

/// <summary>
/// Decodes an activity list into a schedule (serial schedule generation scheme; Kolisch, EJOR 90, 1996): each task in
/// turn starts as early as possible.
/// </summary>
internal interface IDecoder
{
    /// <summary>Placements tried so far.</summary>
    long Effort { get; }

    /// <summary>Returns the objective of the schedule; see <see cref="AllocationObjective"/>.</summary>
    /// <param name="order">The tasks, each after its predecessors.</param>
    /// <param name="agents">The agent of each task; -1 for the best at that point.</param>
    double Decode(int[] order, int[] agents);

    /// <summary>End of a task in the last schedule; <see cref="long.MaxValue"/> if it is not placed.</summary>
    long EndOf(int task);

    /// <summary>Agent of a task in the last schedule (first member of a coalition); -1 if unplaced.</summary>
    int AgentOf(int task);

    Assignment Answer();
}

/// <summary>Decodes all kinds of problems with a timetable.</summary>
internal sealed class TimetableDecoder(AllocationProblem problem) : IDecoder
{
    private readonly ScheduleBuilder _builder = new(problem) { LeavesLosses = problem.Objective.Makespan <= 0 };

    public long Effort => _builder.Effort;

    public double Decode(int[] order, int[] agents)
    {
        _builder.Timetable.Clear();
        foreach (int task in order)
        {
            if (agents[task] < 0 || !_builder.TryPlaceFirst(task, Preference(task, agents[task]), mayInsert: true))
            {
                _builder.TryPlaceBest(task, mayInsert: true);
            }
        }

        return _builder.Timetable.Objective();
    }

    public long EndOf(int task) =>
        _builder.Timetable.IsPlaced(task) ? _builder.Timetable.EndOf(task) : long.MaxValue;

    public int AgentOf(int task) => _builder.Timetable.AgentsOf(task) is [int first, ..] ? first : -1;

    public Assignment Answer() => _builder.Finish();

    private IEnumerable<int> Preference(int task, int agent) => problem.Tasks[task].IsCoalition
        ? _builder.Agents.Skip(agent).Concat(_builder.Agents.Take(agent))
        : [agent];
}
