using System.Collections.Immutable;
using TaskSwarm.Crews.Recovery;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Crews;

/// <summary>
/// Forecast of one agent's schedule: its running and held tasks, one after another, by the rules that workers follow.
/// Bids and re-auctions are computed from it.
/// </summary>
internal sealed class AgentScheduleForecast(
    CrewTaskTable tasks, RestorePoints restorePoints, int agent, SimTime now, double speedFactor, Leg leg,
    SimTime freeFrom = default)
{
    private readonly AllocationAgent _self = tasks.Plan.Whole.Agents[agent];

    /// <summary>When each slot is free, in microseconds, ascending.</summary>
    private readonly long[] _slots =
        [.. Enumerable.Repeat(SimTime.Max(now, tasks.Plan.Opening).Micros, tasks.Plan.Whole.Agents[agent].Slots)];

    private MemoryAvailabilityTracker _memory = new(tasks.Plan.Whole.Agents[agent].Memory, []);

    /// <summary>The used and reserved part of the budget.</summary>
    private double _spent;

    /// <summary>Number of finished, running and held tasks.</summary>
    private int _count;

    /// <summary>
    /// Distance travelled to the queued tasks, in metres; counted only if the objective weighs distance.
    /// </summary>
    private double _metres;

    public CrewTaskTable Tasks => tasks;

    /// <summary>The agent's index in the plan.</summary>
    public int Agent => agent;

    /// <summary>The instant at which the forecast is made.</summary>
    public SimTime Now => now;

    public int Slots => _slots.Length;

    public bool IsBeforeOpening => now <= tasks.Plan.Opening;

    /// <summary>The agent's leg of travel at the end of the forecast, which gives its position then.</summary>
    public Leg Leg { get; private set; } = leg;

    /// <summary>The last task of the queue; -1 if it is empty.</summary>
    public int Last { get; private set; } = -1;

    /// <summary>When all slots are free.</summary>
    public SimTime FreeFrom => new(_slots[^1]);

    /// <summary>When the first slot is free.</summary>
    public SimTime FirstFreeFrom => new(_slots[0]);

    /// <summary>Queued work; see <see cref="AllocationTask.LoadOf"/>.</summary>
    public SimDuration Backlog { get; private set; }

    /// <summary>Finished, running and queued work.</summary>
    public SimDuration Load { get; private set; }

    /// <summary>When the agent has finished all tasks and, if it has a home, has returned there.</summary>
    public SimTime Finish => tasks.HasTravel ? HomeAt(Position, FreeFrom) : FreeFrom;

    /// <summary>
    /// Distance travelled until <see cref="Finish"/>, in metres; complete only if the objective weighs distance.
    /// </summary>
    public double Metres => _metres + _self.MetresBetween(Position, _self.Home);

    private Vec3 Position => Leg.PositionAt(FreeFrom);

    public static AgentScheduleForecast Of(CrewTaskTable tasks, RestorePoints restorePoints, SavedForecast saved)
    {
        var forecast = new AgentScheduleForecast(
            tasks, restorePoints, saved.Agent, saved.Now, saved.SpeedFactor, saved.Leg, saved.FreeFrom)
        {
            _memory = saved.Memory,
        };
        saved.Slots.CopyTo(forecast._slots);
        forecast.AddDone(saved.Count, saved.Spent, saved.Load);
        return forecast;
    }

    /// <summary>What further tasks depend on, in a form that an agent's state can hold.</summary>
    public SavedForecast Save() =>
        new(agent, now, speedFactor, Leg, freeFrom, [.. _slots], _memory, _spent, _count, Load);

    public AgentScheduleForecast Copy()
    {
        var copy = new AgentScheduleForecast(tasks, restorePoints, agent, now, speedFactor, Leg, freeFrom);
        copy.CopyFrom(this);
        return copy;
    }

    /// <summary>The <see cref="Finish"/> if a task that ends at the given time is appended.</summary>
    public SimTime FinishWith(int task, SimTime end) => tasks.HasTravel
        ? HomeAt(tasks[task].Place ?? Position, SimTime.Max(FreeFrom, end))
        : SimTime.Max(FreeFrom, end);

    /// <summary>When the agent reaches a task, or is set up for it, from where it is when it gets free.</summary>
    public SimTime ArrivalAt(int task, in Leg from, SimTime free) =>
        from.ArrivalAt(tasks, agent, task, SimTime.Max(free, freeFrom), speedFactor);

    /// <summary>Overwrites this forecast's state with that of another forecast of the same agent and instant.</summary>
    public void CopyFrom(AgentScheduleForecast other)
    {
        other._slots.AsSpan().CopyTo(_slots);
        Leg = other.Leg;
        Last = other.Last;
        Backlog = other.Backlog;
        Load = other.Load;
        _memory = other._memory;
        _spent = other._spent;
        _count = other._count;
        _metres = other._metres;
    }

    /// <summary>The agent for an allocation problem that starts where this forecast ends.</summary>
    public AllocationAgent ToAgent() => _self with
    {
        FreeFrom = [.. _slots.Select(s => tasks.OpenFrom(agent, new SimTime(s)))],
        MemoryUses = _memory.Uses,
        Budget = _self.Budget - _spent,
        MaxTasks = _self.MaxTasks == int.MaxValue ? int.MaxValue : Math.Max(0, _self.MaxTasks - _count),
        Load = tasks.Plan.Whole.Objective.Imbalance > 0 ? Load : SimDuration.Zero,
        Place = Position,
        Speed = _self.Speed * speedFactor,
    };

    /// <summary>Microseconds of travel or set-up that the agent needs to reach a task appended to its queue.</summary>
    public long MicrosTo(int task)
    {
        SimTime leaves = tasks.OpenFrom(agent, FreeFrom);
        return tasks.WorkedOn(task, leaves, Leg.ArrivalAt(tasks, agent, task, leaves, speedFactor)).Micros;
    }

    /// <summary>Straight-line distance from the agent's future location, in metres; null without travel.</summary>
    public double? MetresTo(int task) =>
        tasks[task].Place is Vec3 goal && !double.IsInfinity(_self.Speed) ? (goal - Position).Length : null;

    /// <summary>
    /// The extra metres of visiting a task on the way to <paramref name="next"/>, or on the way home if that is null.
    /// </summary>
    public double DetourTo(int task, Vec3? next) => _self.DetourOf(Position, tasks[task].Place, next ?? _self.Home);

    /// <summary>Microseconds that a task, or one of its parts, takes at the agent's speed.</summary>
    public long WorkOf(int task, int parts) =>
        CrewTaskTable.AtSpeed(tasks.DurationOf(agent, task, parts), SpeedFor(task));

    public double CostOf(int task, int parts) => tasks.CostOf(agent, task, parts, SpeedFor(task));

    /// <inheritdoc cref="RestorePoints.SpeedFor"/>
    public double SpeedFor(int task) => restorePoints.SpeedFor(task, speedFactor);

    /// <summary>Adds finished or running tasks, with their use of the budget and their load.</summary>
    public void AddDone(int count, double need, SimDuration load)
    {
        _count += count;
        _spent += need;
        Load += load;
    }

    /// <summary>Adds a finished or running task.</summary>
    public void AddDone(int task, int parts) => AddDone(
        1, tasks.NeedOf(agent, task, parts), tasks[task].LoadOf(new SimDuration(tasks.DurationOf(agent, task, parts))));

    /// <summary>Reserves the slots and the memory of a running task until an instant.</summary>
    public void Occupy(int task, SimTime until)
    {
        for (int s = 0; s < Math.Min(tasks[task].Slots, _slots.Length); s++)
        {
            _slots[s] = Math.Max(_slots[s], until.Micros);
        }

        if (_slots.Length > 1)
        {
            Array.Sort(_slots);
            _memory = _memory.With(new MemoryUse(tasks[task].Memory, until.Micros), _slots[0]);
        }
    }

    /// <summary>
    /// Whether the agent's budget and task limit allow another task that uses <paramref name="need"/> of the budget.
    /// </summary>
    public bool HasRoomFor(double need) => _spent + need <= _self.Limit && _count < _self.MaxTasks;

    /// <summary>Says whether the task limit or the budget made <see cref="HasRoomFor"/> false.</summary>
    public CrewReason RoomLeft(double need) => _count >= _self.MaxTasks
        ? new CrewReason.TaskLimit(_self.MaxTasks)
        : new CrewReason.BudgetSpent(Math.Max(0, _self.Budget - _spent), need);

    /// <summary>When enough slots and memory are free for a task that is appended.</summary>
    public SimTime RoomFrom(int task) =>
        new(Math.Max(_slots[Math.Min(tasks[task].Slots, _slots.Length) - 1], _memory.FreeAt(tasks[task].Memory)));

    /// <summary>
    /// When a task would start if appended to the queue; <paramref name="work"/> is its duration in microseconds.
    /// </summary>
    public SimTime StartOf(int task, long work, SimTime inputs)
    {
        var free = SimTime.Max(RoomFrom(task), freeFrom);
        SimTime there = tasks.HasTravel ? Leg.ArrivalAt(tasks, agent, task, free, speedFactor) : free;
        return tasks.StartOf(agent, task, SimTime.Max(SimTime.Max(there, inputs), tasks.EarliestOf(task)), work);
    }

    /// <summary>The start and end of a task if it is appended to the queue, given when its inputs arrive.</summary>
    public (SimTime Start, SimTime End) Peek(int task, int parts, SimTime inputs)
    {
        long work = WorkOf(task, parts);
        SimTime start = StartOf(task, work, inputs);
        return (start, tasks.EndOf(task, start, work));
    }

    /// <returns>The start and end of the task.</returns>
    public (SimTime Start, SimTime End) Append(int task, int parts, SimTime inputs)
    {
        (SimTime start, SimTime end) = Peek(task, parts, inputs);
        Add(task, tasks.NeedOf(agent, task, parts), start, end);
        return (start, end);
    }

    public void Add(int task, double need, SimTime start, SimTime end)
    {
        SimDuration load = tasks[task].LoadOf(tasks.WorkedOn(task, start, end));
        if (tasks.Plan.Whole.Objective.Distance > 0)
        {
            _metres += MetresTo(task) ?? 0;
        }

        _spent += need;
        _count++;
        Last = task;
        Backlog += load;
        Load += load;
        Occupy(task, end);
        if (tasks.HasTravel)
        {
            Leg = Leg.After(tasks, task);
        }
    }

    private SimTime HomeAt(Vec3 from, SimTime leaves) => _self.Home is Vec3 home
        ? leaves + new SimDuration(AllocationProblem.PlannedMicros(from.DistanceTo(home) / _self.Speed * 1e6))
        : leaves;
}

/// <summary>See the members of the same names in <see cref="AgentScheduleForecast"/>.</summary>
internal sealed record SavedForecast(
    int Agent, SimTime Now, double SpeedFactor, Leg Leg, SimTime FreeFrom, ImmutableArray<long> Slots,
    MemoryAvailabilityTracker Memory, double Spent, int Count, SimDuration Load);
