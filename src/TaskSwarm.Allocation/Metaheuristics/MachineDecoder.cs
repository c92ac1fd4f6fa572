using TaskSwarm.Allocation.Scheduling;
using TaskSwarm.Kernel.Allocation;

namespace TaskSwarm.Allocation.Metaheuristics;

/// <summary>
/// Decodes problems of unrelated parallel machines: agents with one slot that do not travel. Inserts tasks into gaps on
/// plain arrays without allocations; some ten times as fast as a timetable.
/// </summary>
internal sealed class MachineDecoder : IDecoder
{
    private readonly AllocationProblem _problem;
    private readonly AllocationObjective _weights;
    private readonly bool _isMakespan;
    private readonly bool _hasTransfers;
    private readonly int _tasks;
    private readonly int _agents;

    // By task.
    private readonly long[] _ready;
    private readonly long[] _latestStart;
    private readonly long[] _deadline;
    private readonly TaskInput[][] _inputs;

    // By agent.
    private readonly long[] _free;
    private readonly double[] _budget;
    private readonly int[] _maxTasks;

    // By agent * tasks + task. Duration: -1 if the agent cannot do the task. Known: the arrival of existing inputs.
    private readonly long[] _duration;
    private readonly double[] _need;
    private readonly long[]? _known;

    // The last schedule: by task, by agent, and the busy intervals of each agent in order.
    private readonly long[] _start;
    private readonly long[] _end;
    private readonly int[] _agent;
    private readonly int[] _count;
    private readonly double[] _used;
    private readonly long[] _load;
    private readonly (long Start, long End)[] _busy;

    public MachineDecoder(AllocationProblem problem)
    {
        _problem = problem;
        _weights = problem.Objective;
        _isMakespan = _weights.IsMakespanAlone();
        IReadOnlyList<AllocationTask> tasks = problem.Tasks;
        IReadOnlyList<AllocationAgent> agents = problem.Agents;
        _tasks = tasks.Count;
        _agents = agents.Count;
        _ready = [.. tasks.Select(t => Math.Max(problem.Now.Micros, t.Release.Micros))];
        _latestStart = [.. tasks.Select(t => t.LatestStart.Micros)];
        _deadline = [.. tasks.Select(t => t.Deadline.Micros)];
        _inputs = [.. tasks.Select(t => t.Inputs.ToArray())];
        _free = [.. agents.Select(a => a.FreeFrom.Append(problem.Now).Max().Micros)];
        _budget = [.. agents.Select(a => a.Limit)];
        _maxTasks = [.. agents.Select(a => a.MaxTasks)];
        _duration = Pairs((a, t) => problem.CanDo(a, t) ? (long)problem.Duration[a, t] : -1);
        _need = Pairs((a, t) => problem.Need[a, t]);
        _known = tasks.Any(t => t.KnownInputs.Count > 0) ? Pairs(KnownReady) : null;
        _start = new long[_tasks];
        _end = new long[_tasks];
        _agent = new int[_tasks];
        _count = new int[_agents];
        _used = new double[_agents];
        _load = new long[_agents];
        _busy = new (long, long)[_agents * _tasks];
        _hasTransfers = problem.HasTransfers();
        IsLimited = agents.Any(a => double.IsFinite(a.Budget) || a.MaxTasks < _tasks);
        AreAgentsAlike = !_hasTransfers && !IsLimited && _known is null
            && Enumerable.Range(0, _duration.Length).All(i => _duration[i] == _duration[i % _tasks]
                && problem.Cost[i / _tasks, i % _tasks] == problem.Cost[0, i % _tasks]);
    }

    /// <summary>Whether agents have budgets or task limits.</summary>
    public bool IsLimited { get; }

    /// <summary>Whether agents differ only in when they become free.</summary>
    public bool AreAgentsAlike { get; }

    public long Effort { get; private set; }

    /// <summary>Whether a problem is one of unrelated parallel machines.</summary>
    public static bool Fits(AllocationProblem problem) => !problem.HasTravel
        && problem.Agents.All(a => a.Slots == 1) && !problem.Tasks.Any(t => t.IsCoalition || t.Slots != 1);

    /// <summary>Duration of a task in microseconds; -1 if the agent cannot do it.</summary>
    public long DurationOf(int agent, int task) => _duration[(agent * _tasks) + task];

    /// <summary>When a task can start on an agent if no other task of the problem delays it.</summary>
    public long ReadyOn(int task, int agent) => Math.Max(
        Math.Max(_ready[task], _free[agent]), _known is null ? 0 : _known[(agent * _tasks) + task]);

    public TaskInput[] InputsOf(int task) => _inputs[task];

    /// <summary>Transfer time between two agents; see <see cref="AllocationProblem.TransferMicros"/>.</summary>
    public long TransferMicros(int from, int to, double bytes) =>
        _hasTransfers ? _problem.TransferMicros(from, to, bytes) : 0;

    public double Decode(int[] order, int[] agents)
    {
        Array.Fill(_agent, -1);
        Array.Clear(_count);
        Array.Clear(_used);
        for (int agent = 0; agent < _agents; agent++)
        {
            _load[agent] = _problem.Agents[agent].Load.Micros;
        }

        foreach (int task in order)
        {
            long ready = ReadyAt(task);
            if (ready == long.MaxValue || (agents[task] >= 0 && TryPlaceOn(task, agents[task], ready)))
            {
                continue;
            }

            PlaceBest(task, ready);
        }

        return Objective();
    }

    /// <summary>Start of a task in the last schedule; <see cref="long.MaxValue"/> if it is not placed.</summary>
    public long StartOf(int task) => _agent[task] < 0 ? long.MaxValue : _start[task];

    public long EndOf(int task) => _agent[task] < 0 ? long.MaxValue : _end[task];

    public int AgentOf(int task) => _agent[task];

    public Assignment Answer()
    {
        var builder = new ScheduleBuilder(_problem) { LeavesLosses = _weights.Makespan <= 0 };
        foreach (int task in Enumerable.Range(0, _tasks).Where(t => _agent[t] >= 0).OrderBy(t => _start[t])
            .ThenBy(t => _end[t]))
        {
            builder.Timetable.Place(task, _agent[task], _start[task]);
        }

        return builder.Finish() with { Effort = Effort };
    }

    private long ReadyAt(int task)
    {
        long ready = _ready[task];
        foreach (TaskInput input in _inputs[task])
        {
            if (_agent[input.Task] < 0)
            {
                return long.MaxValue;
            }

            ready = Math.Max(ready, _end[input.Task]);
        }

        return ready;
    }

    private bool TryPlaceOn(int task, int agent, long ready)
    {
        long start = EarliestStart(task, agent, ready);
        if (start < 0)
        {
            return false;
        }

        Place(task, agent, start);
        return true;
    }

    private void PlaceBest(int task, long ready)
    {
        int best = -1;
        long bestStart = 0;
        long bestEnd = long.MaxValue;
        double least = double.PositiveInfinity;
        for (int agent = 0; agent < _agents; agent++)
        {
            long start = EarliestStart(task, agent, ready);
            if (start < 0)
            {
                continue;
            }

            long end = start + _duration[(agent * _tasks) + task];
            double added = _isMakespan ? 0 : AddedBy(task, agent, start, end);
            if (best < 0 || added < least || (added == least && end < bestEnd))
            {
                best = agent;
                bestStart = start;
                bestEnd = end;
                least = added;
            }
        }

        if (best >= 0 && (_weights.Makespan > 0 || least <= _weights.Unplaced))
        {
            Place(task, best, bestStart);
        }
    }

    private long EarliestStart(int task, int agent, long ready)
    {
        Effort++;
        int pair = (agent * _tasks) + task;
        long duration = _duration[pair];
        if (duration < 0 || (IsLimited
            && (_count[agent] >= _maxTasks[agent] || _used[agent] + _need[pair] > _budget[agent])))
        {
            return -1;
        }

        long from = Math.Max(ready, _free[agent]);
        if (_hasTransfers)
        {
            from = Math.Max(from, InputsThere(task, agent));
        }

        if (_known is not null)
        {
            from = Math.Max(from, _known[pair]);
        }

        int first = agent * _tasks;
        int last = first + _count[agent];
        if (last > first && _busy[last - 1].End > from)
        {
            for (int i = first; i < last && from + duration > _busy[i].Start; i++)
            {
                from = Math.Max(from, _busy[i].End);
            }
        }

        return from > _latestStart[task] || from + duration > _deadline[task] ? -1 : from;
    }

    private long InputsThere(int task, int agent)
    {
        long there = 0;
        foreach (TaskInput input in _inputs[task])
        {
            there = Math.Max(
                there, _end[input.Task] + _problem.TransferMicros(_agent[input.Task], agent, input.Bytes));
        }

        return there;
    }

    private void Place(int task, int agent, long start)
    {
        int pair = (agent * _tasks) + task;
        long end = start + _duration[pair];
        _agent[task] = agent;
        _start[task] = start;
        _end[task] = end;
        int first = agent * _tasks;
        int at = first + _count[agent];
        for (; at > first && _busy[at - 1].CompareTo((start, end)) > 0; at--)
        {
            _busy[at] = _busy[at - 1];
        }

        _busy[at] = (start, end);
        _count[agent]++;
        _used[agent] += _need[pair];
        _load[agent] += end - start;
    }

    private double AddedBy(int task, int agent, long start, long end) => ValueOf(task, agent, start, end)
        + (_weights.Makespan * ((end - _problem.Now.Micros) / 1e6))
        + (_weights.Imbalance * ((_load[agent] + end - start) / 1e6));

    private double Objective()
    {
        double sum = 0;
        long last = _problem.Now.Micros;
        for (int t = 0; t < _agent.Length; t++)
        {
            if (_agent[t] < 0)
            {
                sum += _weights.Unplaced;
                continue;
            }

            last = Math.Max(last, _end[t]);
            sum += _isMakespan ? 0 : ValueOf(t, _agent[t], _start[t], _end[t]);
        }

        if (_weights.Imbalance > 0 && _agents > 0)
        {
            sum += _weights.Imbalance * ((_load.Max() - _load.Average()) / 1e6);
        }

        return sum + (_weights.Makespan * ((last - _problem.Now.Micros) / 1e6));
    }

    private double ValueOf(int task, int agent, long start, long end)
    {
        AllocationTask t = _problem.Tasks[task];
        double sum = _weights.Cost > 0 ? _weights.Cost * _problem.Cost[agent, task] : 0;
        sum = _weights.AddDelay(sum, t, end);
        return _weights.Worth > 0 ? sum - (_weights.Worth * PlacementBid.Worth(t, start)) : sum;
    }

    private long KnownReady(int agent, int task) => _problem.Tasks[task].KnownInputs
        .Select(k => k.ReadyAt.Micros + _problem.TransferMicros(k.Agent, agent, k.Bytes)).DefaultIfEmpty(0).Max();

    private T[] Pairs<T>(Func<int, int, T> of) =>
        [.. Enumerable.Range(0, _agents * _tasks).Select(i => of(i / _tasks, i % _tasks))];
}
