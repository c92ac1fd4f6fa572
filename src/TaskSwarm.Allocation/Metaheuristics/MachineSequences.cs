using TaskSwarm.Allocation.Scheduling;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Allocation.Metaheuristics;

/// <summary>
/// The disjunctive graph of a schedule (Roy and Sussmann 1964): the sequence of each agent, and for each task the
/// longest path that ends with it and the longest that begins with it.
/// </summary>
internal sealed class MachineSequences(AllocationProblem problem, MachineDecoder decoder)
{
    private readonly TaskInput[][] _successors = new PrecedenceGraph(problem).Successors();
    private readonly long _now = problem.Now.Micros;
    private readonly int _tasks = problem.Tasks.Count;

    // By task: its agent, and its neighbours in the agent's sequence (-1 for none).
    private readonly int[] _agent = new int[problem.Tasks.Count];
    private readonly int[] _before = new int[problem.Tasks.Count];
    private readonly int[] _next = new int[problem.Tasks.Count];
    private readonly long[] _length = new long[problem.Tasks.Count];

    // By agent: the first task.
    private readonly int[] _first = new int[problem.Agents.Count];

    // A topological order, and each task's place in it.
    private readonly int[] _order = new int[problem.Tasks.Count];
    private readonly int[] _place = new int[problem.Tasks.Count];
    private readonly int[] _waiting = new int[problem.Tasks.Count];
    private readonly int[] _sorted = new int[problem.Tasks.Count];

    // By task: its end, and the longest path from its start to the end of the schedule; with and without a task.
    private readonly long[] _end = new long[problem.Tasks.Count];
    private readonly long[] _rest = new long[problem.Tasks.Count];
    private readonly long[] _endWithout = new long[problem.Tasks.Count];
    private readonly long[] _restWithout = new long[problem.Tasks.Count];

    /// <summary>Length of the schedule in microseconds.</summary>
    public long Makespan { get; private set; }

    public int AgentOf(int task) => _agent[task];

    /// <summary>The task before another on its agent; -1 for none.</summary>
    public int BeforeOf(int task) => _before[task];

    /// <summary>The task after another on its agent; -1 for none.</summary>
    public int NextOf(int task) => _next[task];

    public long DurationOf(int task) => _length[task];

    public long EndOf(int task) => _end[task];

    /// <summary>The longest path from the start of a task to the end of the schedule.</summary>
    public long RestOf(int task) => _rest[task];

    /// <summary>When a task could start if its agent had no others.</summary>
    public long ReadyOf(int task) => StartOn(task, _agent[task], _end);

    /// <summary>The longest path behind a task if its agent had no others.</summary>
    public long TailOf(int task) => TailOn(task, _agent[task], _rest);

    /// <summary>End of a task in the graph without the task of the last <see cref="TimeWithout"/>.</summary>
    public long EndWithout(int task) => _endWithout[task];

    /// <summary>The longest path from the start of a task, in the same graph.</summary>
    public long RestWithout(int task) => _restWithout[task];

    /// <summary>Loads the decoder's last schedule; false if it has unplaced tasks.</summary>
    public bool TryLoad()
    {
        Array.Fill(_first, -1);
        int[] last = [.. _first];
        foreach (int task in Enumerable.Range(0, _tasks).OrderBy(decoder.StartOf).ThenBy(decoder.EndOf))
        {
            int agent = decoder.AgentOf(task);
            if (agent < 0)
            {
                return false;
            }

            _agent[task] = agent;
            _length[task] = decoder.DurationOf(agent, task);
            Link(agent, last[agent], task);
            Link(agent, task, -1);
            last[agent] = task;
        }

        return TryTime();
    }

    /// <summary>The order of starts and the agents.</summary>
    public (int[] Order, int[] Agents) Save() => (
        [.. _order.OrderBy(t => _end[t] - _length[t]).ThenBy(t => _place[t])], [.. _agent]);

    /// <summary>Moves a task behind another on an agent. A move that closes a cycle, which only tasks without duration
    /// can do, is undone.</summary>
    public void Move(int task, int agent, int after)
    {
        int from = _agent[task];
        int behind = _before[task];
        Reinsert(task, agent, after);
        if (!TryTime())
        {
            Reinsert(task, from, behind);
            TryTime();
        }
    }

    /// <summary>Moves a task behind another of its agent, and updates only what depends on it; a move that closes a
    /// cycle is undone.</summary>
    /// <param name="task">The task.</param>
    /// <param name="after">The task before it afterwards; -1 for none.</param>
    /// <param name="past">The last task that it moves past.</param>
    /// <returns>The number of tasks updated.</returns>
    public int Reorder(int task, int after, int past)
    {
        int behind = _before[task];
        int from = Math.Min(_place[task], _place[past]);
        int to = Math.Max(_place[task], _place[past]);
        Reinsert(task, _agent[task], after);
        if (!TryTime(from, to))
        {
            Reinsert(task, _agent[task], behind);
            return to - from;
        }

        return _tasks + (2 * (to - from));
    }

    /// <summary>Writes a random critical path, and returns its number of tasks.</summary>
    public int CriticalPath(int[] path, RandomStream random)
    {
        int count = 0;
        int task = -1;
        for (int t = 0, ties = 0; t < _tasks; t++)
        {
            long start = _end[t] - _length[t];
            bool isFirst = start == decoder.ReadyOn(t, _agent[t]) && start + _rest[t] - _now == Makespan;
            if (isFirst && random.NextInt(++ties) == 0)
            {
                task = t;
            }
        }

        while (task >= 0)
        {
            path[count++] = task;
            task = NextCritical(task, random);
        }

        return count;
    }

    /// <summary>The times of all tasks if one had no duration and no place in its agent's sequence.</summary>
    public void TimeWithout(int task)
    {
        int at = _place[task];
        _end.CopyTo(_endWithout, 0);
        _rest.CopyTo(_restWithout, 0);
        _endWithout[task] = StartOn(task, _agent[task], _endWithout);
        for (int i = at + 1; i < _tasks; i++)
        {
            int t = _order[i];
            int before = _before[t] == task ? _before[task] : _before[t];
            long start = StartOn(t, _agent[t], _endWithout);
            _endWithout[t] = _length[t] + (before < 0 ? start : Math.Max(start, _endWithout[before]));
        }

        _restWithout[task] = TailOn(task, _agent[task], _restWithout);
        for (int i = at - 1; i >= 0; i--)
        {
            int t = _order[i];
            int next = _next[t] == task ? _next[task] : _next[t];
            long tail = TailOn(t, _agent[t], _restWithout);
            _restWithout[t] = _length[t] + (next < 0 ? tail : Math.Max(tail, _restWithout[next]));
        }
    }

    /// <summary>When a task that is taken out could start on an agent, and the longest path after it.</summary>
    public (long Ready, long Tail) PathsAround(int task, int agent) =>
        (StartOn(task, agent, _endWithout), TailOn(task, agent, _restWithout));

    /// <summary>Writes an agent's sequence without a task to <paramref name="queue"/>, and the task's position in it to
    /// <paramref name="present"/>: -1 if it is on another agent.</summary>
    /// <returns>The length of the sequence.</returns>
    public int SequenceWithout(int task, int agent, int[] queue, out int present)
    {
        int count = 0;
        present = -1;
        for (int t = _first[agent]; t >= 0; t = _next[t])
        {
            if (t == task)
            {
                present = count;
            }
            else
            {
                queue[count++] = t;
            }
        }

        return count;
    }

    private int NextCritical(int task, RandomStream random)
    {
        int chosen = -1;
        int ties = 0;
        if (_next[task] is var next and >= 0 && _rest[task] == _length[task] + _rest[next])
        {
            chosen = next;
            ties = 1;
        }

        foreach (TaskInput successor in _successors[task])
        {
            long way = decoder.TransferMicros(_agent[task], _agent[successor.Task], successor.Bytes);
            if (successor.Task != chosen && _rest[task] == _length[task] + way + _rest[successor.Task]
                && random.NextInt(++ties) == 0)
            {
                chosen = successor.Task;
            }
        }

        return chosen;
    }

    private void Reinsert(int task, int agent, int after)
    {
        Link(_agent[task], _before[task], _next[task]);
        int behind = after < 0 ? _first[agent] : _next[after];
        Link(agent, after, task);
        Link(agent, task, behind);
        _agent[task] = agent;
        _length[task] = decoder.DurationOf(agent, task);
    }

    private void Link(int agent, int before, int next)
    {
        if (before < 0)
        {
            _first[agent] = next;
        }
        else
        {
            _next[before] = next;
        }

        if (next >= 0)
        {
            _before[next] = before;
        }
    }

    /// <summary>Sorts the graph topologically (Kahn 1962) and computes all times; false if it contains a cycle. It runs
    /// for every move, so unlike <see cref="TopologicalOrder"/> it allocates nothing.</summary>
    private bool TryTime()
    {
        for (int t = 0; t < _tasks; t++)
        {
            _order[t] = _place[t] = t;
        }

        return TryTime(0, _tasks - 1);
    }

    /// <summary>Sorts a section of the topological order, and updates the times that depend on it; false, without a
    /// change, if it contains a cycle.</summary>
    private bool TryTime(int from, int to)
    {
        int at = 0;
        int count = 0;
        for (int i = from; i <= to; i++)
        {
            int task = _order[i];
            _waiting[task] = _before[task] is var before and >= 0 && _place[before] >= from ? 1 : 0;
            foreach (TaskInput input in decoder.InputsOf(task))
            {
                _waiting[task] += _place[input.Task] >= from ? 1 : 0;
            }

            if (_waiting[task] == 0)
            {
                _sorted[count++] = task;
            }
        }

        for (; at < count; at++)
        {
            int task = _sorted[at];
            if (_next[task] is var next and >= 0 && _place[next] <= to && --_waiting[next] == 0)
            {
                _sorted[count++] = next;
            }

            foreach (TaskInput successor in _successors[task])
            {
                if (_place[successor.Task] <= to && --_waiting[successor.Task] == 0)
                {
                    _sorted[count++] = successor.Task;
                }
            }
        }

        if (count != to - from + 1)
        {
            return false;
        }

        for (int i = 0; i < count; i++)
        {
            _order[from + i] = _sorted[i];
            _place[_sorted[i]] = from + i;
        }

        TimeEnds(from);
        TimeRests(to);
        return true;
    }

    /// <summary>Computes the ends of all tasks from a place of the order on, and the makespan.</summary>
    private void TimeEnds(int from)
    {
        for (int i = from; i < _tasks; i++)
        {
            int t = _order[i];
            long start = StartOn(t, _agent[t], _end);
            _end[t] = _length[t] + (_before[t] < 0 ? start : Math.Max(start, _end[_before[t]]));
        }

        Makespan = Math.Max(_now, _end.Max()) - _now;
    }

    /// <summary>Computes the longest paths behind all tasks up to a place of the order.</summary>
    private void TimeRests(int to)
    {
        for (int i = to; i >= 0; i--)
        {
            int t = _order[i];
            long tail = TailOn(t, _agent[t], _rest);
            _rest[t] = _length[t] + (_next[t] < 0 ? tail : Math.Max(tail, _rest[_next[t]]));
        }
    }

    /// <summary>When a task can start on an agent, apart from the agent's other tasks.</summary>
    private long StartOn(int task, int agent, long[] end)
    {
        long start = decoder.ReadyOn(task, agent);
        foreach (TaskInput input in decoder.InputsOf(task))
        {
            start = Math.Max(
                start, end[input.Task] + decoder.TransferMicros(_agent[input.Task], agent, input.Bytes));
        }

        return start;
    }

    /// <summary>The longest path behind a task on an agent, apart from the agent's other tasks.</summary>
    private long TailOn(int task, int agent, long[] rest)
    {
        long tail = 0;
        foreach (TaskInput successor in _successors[task])
        {
            tail = Math.Max(
                tail,
                rest[successor.Task] + decoder.TransferMicros(agent, _agent[successor.Task], successor.Bytes));
        }

        return tail;
    }
}
