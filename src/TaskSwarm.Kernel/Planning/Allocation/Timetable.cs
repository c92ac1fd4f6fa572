using System.Collections.Immutable;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Allocation;

/// <summary>
/// A schedule under construction: tasks are placed one after another, each as early as its agent, inputs, transfers and
/// travel allow. Strategies, audits and runs all compute a plan's times with it.
/// </summary>
internal sealed class Timetable
{
    /// <summary>The start time returned for a task that has no feasible start.</summary>
    public const long Impossible = long.MaxValue;

    private readonly AllocationProblem _problem;
    private readonly bool _travels;
    private readonly AgentSchedule[] _schedules;
    private readonly long[] _start;
    private readonly long[] _end;
    private readonly int[][] _agents;

    /// <summary>An empty plan.</summary>
    public Timetable(AllocationProblem problem)
    {
        _problem = problem;
        _travels = problem.HasTravel;
        _schedules =
        [
            .. problem.Agents.Select((_, agent) => new AgentSchedule(problem, agent, _travels, keepsGaps: true)),
        ];
        _start = new long[problem.Tasks.Count];
        _end = new long[problem.Tasks.Count];
        _agents = new int[problem.Tasks.Count][];
        Array.Fill(_agents, []);
    }

    /// <summary>Removes all placements.</summary>
    public void Clear()
    {
        foreach (AgentSchedule schedule in _schedules)
        {
            schedule.Clear();
        }

        Array.Fill(_agents, []);
    }

    /// <summary>Whether a task has been placed.</summary>
    public bool IsPlaced(int task) => _agents[task].Length > 0;

    /// <summary>End of a placed task in microseconds.</summary>
    public long EndOf(int task) => _end[task];

    /// <summary>The agents assigned to a task; empty if it is not placed.</summary>
    public IReadOnlyList<int> AgentsOf(int task) => _agents[task];

    /// <summary>When an agent has finished all tasks placed on it so far, in microseconds.</summary>
    public long FreeAt(int agent) => _schedules[agent].FreeAt(1);

    /// <summary>Microseconds of work placed on an agent so far.</summary>
    public long LoadOf(int agent) => _schedules[agent].Load;

    internal AgentSchedule ScheduleOf(int agent) => _schedules[agent];

    /// <summary>When a task is released and all its inputs are at an agent, ignoring the agent's schedule.</summary>
    /// <returns>Microseconds, or <see cref="Impossible"/> if an input is not placed.</returns>
    public long InputsAt(int task, int agent)
    {
        AllocationTask t = _problem.Tasks[task];
        long ready = Math.Max(_problem.Now.Micros, t.Release.Micros);
        // Indexed loops avoid allocating enumerators: searches call this method millions of times.
        for (int i = 0; i < t.Inputs.Count; i++)
        {
            TaskInput input = t.Inputs[i];
            int[] makers = _agents[input.Task];
            if (makers.Length == 0)
            {
                return Impossible;
            }

            int from = makers.Length > 1 && makers.Contains(agent) ? agent : makers[0];
            ready = Math.Max(ready, _end[input.Task] + _problem.TransferMicros(from, agent, input.Bytes));
        }

        for (int i = 0; i < t.KnownInputs.Count; i++)
        {
            KnownInput input = t.KnownInputs[i];
            ready = Math.Max(ready, input.ReadyAt.Micros + _problem.TransferMicros(input.Agent, agent, input.Bytes));
        }

        return ready;
    }

    /// <summary>The earliest start of a task on an agent, after all tasks placed there.</summary>
    /// <param name="task">A task whose inputs have all been placed.</param>
    /// <param name="agent">An agent.</param>
    /// <param name="mayInsert">Whether the task may fill an idle gap between earlier placements (the insertion policy
    /// of HEFT); only for agents with one slot that do not travel.</param>
    /// <returns>Microseconds, or <see cref="Impossible"/>.</returns>
    public long EarliestStart(int task, int agent, bool mayInsert = false)
    {
        AgentSchedule schedule = _schedules[agent];
        return schedule.HasRoomFor(task) ? schedule.StartFrom(task, InputsAt(task, agent), mayInsert) : Impossible;
    }

    /// <summary>Places a task.</summary>
    /// <param name="task">A task that has not been placed.</param>
    /// <param name="agent">The assigned agent.</param>
    /// <param name="start">The result of <see cref="EarliestStart(int, int, bool)"/>, or later.</param>
    public void Place(int task, int agent, long start)
    {
        long end = start + (long)_problem.Duration[agent, task];
        _start[task] = start;
        _end[task] = end;
        _agents[task] = [agent];
        _schedules[agent].Add(task, start, end);
    }

    /// <summary>The earliest common start of a coalition. Idle gaps are not used.</summary>
    /// <returns>Microseconds, or <see cref="Impossible"/>.</returns>
    public long EarliestStart(int task, IReadOnlyList<int> members)
    {
        long start = 0;
        long duration = 0;
        foreach (int member in members)
        {
            start = Math.Max(start, EarliestStart(task, member));
            duration = start == Impossible ? 0 : Math.Max(duration, (long)_problem.Duration[member, task]);
        }

        // Check the deadline again: the slowest member may have to wait for another member that becomes available
        // later.
        return start == Impossible || start + duration > _problem.Tasks[task].Deadline.Micros ? Impossible : start;
    }

    /// <summary>Places a coalition's task; its duration is that of the slowest member.</summary>
    /// <param name="task">A task that has not been placed.</param>
    /// <param name="members">The members, ascending.</param>
    /// <param name="start">The result of <see cref="EarliestStart(int, IReadOnlyList{int})"/>, or later.</param>
    public void Place(int task, IReadOnlyList<int> members, long start)
    {
        long end = start;
        foreach (int member in members)
        {
            end = Math.Max(end, start + (long)_problem.Duration[member, task]);
        }

        _start[task] = start;
        _end[task] = end;
        _agents[task] = [.. members];
        foreach (int member in members)
        {
            _schedules[member].Add(task, start, end);
        }
    }

    /// <summary>Objective value of the placements so far; see <see cref="AllocationObjective"/>.</summary>
    public double Objective()
    {
        AllocationObjective weights = _problem.Objective;
        double sum = 0;
        for (int t = 0; t < _agents.Length; t++)
        {
            sum += _agents[t].Length == 0 ? weights.Unplaced : ValueOf(t, weights);
        }

        sum += weights.Makespan > 0 ? weights.Makespan * (Makespan() / 1e6) : 0;
        sum += weights.Imbalance > 0 ? weights.Imbalance * (Imbalance() / 1e6) : 0;
        sum += weights.Distance > 0 ? weights.Distance * _schedules.Sum(static schedule => schedule.Metres) : 0;
        return sum;
    }

    /// <summary>Microseconds from now until all tasks are done and all agents are home.</summary>
    public long Makespan()
    {
        long last = _problem.Now.Micros;
        for (int t = 0; t < _agents.Length; t++)
        {
            if (_agents[t].Length > 0)
            {
                last = Math.Max(last, _end[t]);
            }
        }

        for (int a = 0; _travels && a < _schedules.Length; a++)
        {
            if (_problem.Agents[a].Home is not null || _problem.Travel is not null)
            {
                last = Math.Max(last, _schedules[a].FreeAt(1) + _problem.TravelMicros(a, _schedules[a].Last, -1));
            }
        }

        return last - _problem.Now.Micros;
    }

    /// <summary>Converts the schedule to an assignment.</summary>
    public Assignment ToAssignment(long effort) => new(
        [
            .. Enumerable.Range(0, _agents.Length).Select(t => _agents[t].Length == 0
                ? TaskPlacement.None
                : new TaskPlacement(_agents[t], new SimTime(_start[t]), new SimTime(_end[t]))),
        ],
        Objective())
    {
        Effort = effort,
    };

    private double ValueOf(int task, AllocationObjective weights)
    {
        double sum = 0;
        if (weights.Cost > 0)
        {
            foreach (int agent in _agents[task])
            {
                sum += weights.Cost * _problem.Cost[agent, task];
            }
        }

        return weights.AddTask(sum, _problem.Tasks[task], _start[task], _end[task]);
    }

    private double Imbalance()
    {
        double max = 0;
        double sum = 0;
        foreach (AgentSchedule schedule in _schedules)
        {
            max = Math.Max(max, schedule.Load);
            sum += schedule.Load;
        }

        return _schedules.Length == 0 ? 0 : max - (sum / _schedules.Length);
    }
}
