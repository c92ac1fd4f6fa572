using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Allocation;

/// <summary>
/// One agent's task sequence with its times. A <see cref="Timetable"/> has one for each agent; a bidder has its own,
/// cheap to copy, to evaluate bids on many tasks and bundles. All times are microseconds.
/// </summary>
internal sealed class AgentSchedule
{
    private readonly AllocationProblem _problem;
    private readonly AllocationAgent _self;
    private readonly bool _travels;
    private readonly long[] _slots;

    // The intervals in which the agent is busy, sorted by start; null unless idle gaps are tracked.
    private readonly List<(long Start, long End)>? _busy;

    private MemoryAvailabilityTracker _memory;

    /// <summary>An empty schedule, with slots busy as in <see cref="AllocationAgent.FreeFrom"/>.</summary>
    /// <param name="problem">The problem.</param>
    /// <param name="agent">The agent.</param>
    /// <param name="travels"><see cref="AllocationProblem.HasTravel"/>, passed in because it scans every task.</param>
    public AgentSchedule(AllocationProblem problem, int agent, bool travels)
        : this(problem, agent, travels, keepsGaps: false)
    {
    }

    internal AgentSchedule(AllocationProblem problem, int agent, bool travels, bool keepsGaps)
    {
        _problem = problem;
        Agent = agent;
        _self = problem.Agents[agent];
        _travels = travels;
        _slots = new long[_self.Slots];
        // Idle gaps are tracked only for agents with a single slot.
        _busy = keepsGaps && _slots.Length == 1 ? [] : null;
        Clear();
    }

    /// <summary>The agent, as an index into <see cref="AllocationProblem.Agents"/>.</summary>
    public int Agent { get; }

    /// <summary>The task that ends last, or -1.</summary>
    public int Last { get; private set; }

    /// <summary>Number of scheduled tasks.</summary>
    public int Count { get; private set; }

    /// <summary>Total scheduled work, and <see cref="AllocationAgent.Load"/>.</summary>
    public long Load { get; private set; }

    /// <summary>The budget used: the sum of <see cref="AllocationProblem.Need"/> over the scheduled tasks.</summary>
    internal double Used { get; private set; }

    /// <summary>The agent's position after its scheduled tasks; updated only if the objective includes distance.
    /// </summary>
    internal Vec3 Place { get; private set; }

    /// <summary>The metres that the scheduled tasks add to the agent's trip home; updated only if the objective
    /// includes distance.</summary>
    internal double Metres { get; private set; }

    /// <summary>Copies another schedule of the same agent.</summary>
    public void CopyFrom(AgentSchedule other)
    {
        other._slots.CopyTo(_slots, 0);
        _memory = other._memory;
        Used = other.Used;
        Last = other.Last;
        Count = other.Count;
        Load = other.Load;
        Place = other.Place;
        Metres = other.Metres;
    }

    /// <summary>Whether skills, budget and bundle limit allow a task, ignoring its time window.</summary>
    public bool HasRoomFor(int task) => Count < _self.MaxTasks && _problem.CanDo(Agent, task)
        && Used + _problem.Need[Agent, task] <= _self.Limit;

    /// <summary>When this many slots are free at once, after all scheduled tasks.</summary>
    public long FreeAt(int slots) => _slots[slots - 1];

    /// <summary>Travel time between two tasks; see <see cref="AllocationProblem.TravelMicros"/>.</summary>
    public long Travel(int from, int to) => _travels ? _problem.TravelMicros(Agent, from, to) : 0;

    /// <summary>The metres by which appending a task would lengthen the agent's travel.</summary>
    internal double DetourTo(int task) => _self.DetourOf(Place, _problem.Tasks[task].Place, _self.Home);

    /// <summary>The earliest start of a task after all scheduled tasks, and after its inputs are ready.</summary>
    /// <returns>The start, or <see cref="Timetable.Impossible"/>.</returns>
    public long EarliestStart(int task, long ready) =>
        HasRoomFor(task) ? StartFrom(task, ready, mayInsert: false) : Timetable.Impossible;

    /// <summary>Adds a task with its start time.</summary>
    public void Add(int task, long start) => Add(task, start, start + (long)_problem.Duration[Agent, task]);

    internal void Add(int task, long start, long end)
    {
        int slots = _problem.Tasks[task].Slots;
        Count++;
        Used += _problem.Need[Agent, task];
        Load = (new SimDuration(Load) + _problem.Tasks[task].LoadOf(new SimDuration(end - start))).Micros;
        if (_problem.Objective.Distance > 0)
        {
            Metres += DetourTo(task);
            Place = _problem.Tasks[task].Place ?? Place;
        }

        if (end >= _slots[^1])
        {
            Last = task;
        }

        if (_slots.Length == 1)
        {
            _slots[0] = Math.Max(_slots[0], end);
            Occupy(start, end);
            return;
        }

        Array.Fill(_slots, end, 0, slots);
        Array.Sort(_slots);
        _memory = _memory.With(new MemoryUse(_problem.Tasks[task].Memory, end), _slots[0]);
    }

    internal void Clear()
    {
        Last = -1;
        Count = 0;
        Used = 0;
        Place = _self.Place;
        Metres = 0;
        Load = _self.Load.Micros;
        _memory = new MemoryAvailabilityTracker(_self.Memory, _self.MemoryUses);
        _busy?.Clear();
        for (int s = 0; s < _slots.Length; s++)
        {
            long free = s < _self.FreeFrom.Count ? _self.FreeFrom[s].Micros : 0;
            _slots[s] = Math.Max(_problem.Now.Micros, free);
        }

        Array.Sort(_slots);
    }

    /// <summary>The earliest start of a task within its time window, or <see cref="Timetable.Impossible"/>. Does not
    /// check <see cref="HasRoomFor"/>.</summary>
    internal long StartFrom(int task, long ready, bool mayInsert)
    {
        if (ready == Timetable.Impossible)
        {
            return Timetable.Impossible;
        }

        AllocationTask t = _problem.Tasks[task];
        long duration = (long)_problem.Duration[Agent, task];
        long start = mayInsert && _busy is not null && !_travels
            ? FindGap(ready, duration)
            : StartIfAppended(task, ready);
        return start > t.LatestStart.Micros || start + duration > t.Deadline.Micros ? Timetable.Impossible : start;
    }

    /// <summary>The earliest start of a task, ignoring its time window.</summary>
    internal long StartIfAppended(int task, long ready)
    {
        AllocationTask t = _problem.Tasks[task];
        long earliest = Math.Max(ready, Math.Max(_problem.Now.Micros, t.Release.Micros));
        return Math.Max(earliest, FreeFor(t) + Travel(Last, task));
    }

    /// <summary>When the slots and the memory for a task are free, after all scheduled tasks.</summary>
    internal long FreeFor(AllocationTask task) => Math.Max(_slots[task.Slots - 1], _memory.FreeAt(task.Memory));

    /// <summary>The mean time for which the agent's slots remain busy after the given time.</summary>
    internal double BacklogAt(long at)
    {
        double sum = 0;
        for (int s = _slots.Length - 1; s >= 0 && _slots[s] > at; s--)
        {
            sum += _slots[s] - at;
        }

        return sum / _slots.Length;
    }

    /// <summary>The start of the first idle gap from <paramref name="ready"/> on that is long enough for the duration.
    /// </summary>
    private long FindGap(long ready, long duration)
    {
        long from = _self.FreeFrom.Count > 0 ? Math.Max(ready, _self.FreeFrom[0].Micros) : ready;
        foreach ((long start, long end) in _busy!)
        {
            if (from + duration <= start)
            {
                return from;
            }

            from = Math.Max(from, end);
        }

        return from;
    }

    private void Occupy(long start, long end)
    {
        int at = _busy?.Count ?? 0;
        while (at > 0 && _busy![at - 1].Start > start)
        {
            at--;
        }

        _busy?.Insert(at, (start, end));
    }
}
