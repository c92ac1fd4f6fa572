using TaskSwarm.Kernel.World;

namespace TaskSwarm.Crews;

/// <summary>A time in which an agent is expected to travel or wait before a task of its queue.</summary>
/// <param name="Agent">The agent's index in the plan.</param>
/// <param name="From">When all its slots are free.</param>
/// <param name="Place">The task at whose location it is then; -1 for its initial location.</param>
/// <param name="Previous">The task before the gap in its queue; -1 for none.</param>
/// <param name="Next">The task whose start ends the gap.</param>
internal readonly record struct IdleGap(int Agent, SimTime From, int Place, int Previous, int Next);

/// <summary>The dispatcher's forecast of when each agent becomes free.</summary>
internal sealed class CrewForecast
{
    private readonly CrewState _crew;
    private readonly SimTime _now;
    private readonly Dictionary<int, AgentForecast> _agents = [];
    private readonly List<IdleGap> _gaps = [];

    private CrewForecast(CrewState crew, SimTime now, IEnumerable<int> agents)
    {
        (_crew, _now) = (crew, SimTime.Max(now, crew.Plan.Opening));
        foreach (int a in agents)
        {
            _agents[a] = new AgentForecast(crew.Tasks, a, now, crew.SpeedFactorOf(a), crew.PlaceOf(a));
        }
    }

    public IReadOnlyList<IdleGap> Gaps => _gaps;

    public AgentForecast this[int agent] => _agents[agent];

    /// <summary>Updates the expected start and end of all held tasks.</summary>
    public static void UpdateExpectedTimes(CrewState crew, SimTime now) => Schedule(crew, now);

    /// <summary>Schedules all or some held tasks after running ones, and updates their expected times.</summary>
    public static CrewForecast Schedule(CrewState crew, SimTime now, Func<int, bool>? counts = null)
    {
        var forecast = new CrewForecast(crew, now, Enumerable.Range(0, crew.Agents));
        for (int task = 0; task < crew.Tasks.Count; task++)
        {
            forecast.AddBegun(task);
        }

        return forecast.AppendHeld(crew.In(TaskPhase.Held).Where(t => counts?.Invoke(t) ?? true));
    }

    /// <summary>
    /// Schedules the queues of some agents, in a time that does not grow with the crew. Inputs and coalition members in
    /// other queues are expected when they were last. The forecast has times only, no budgets.
    /// </summary>
    public static CrewForecast ScheduleQueues(CrewState crew, SimTime now, IEnumerable<int> agents)
    {
        int[] covered = [.. agents.Distinct()];
        var forecast = new CrewForecast(crew, now, covered);
        int[] tasks = [.. covered.SelectMany(agent => crew.PendingOf(agent, forecast._now)).Distinct().Order()];
        Array.ForEach(tasks, forecast.AddBegun);
        return forecast.AppendHeld(tasks.Where(t => crew[t].Phase == TaskPhase.Held));
    }

    /// <summary>Appends a task to the queues of its team, and sets its expected times.</summary>
    public void Append(int task, IReadOnlyList<int> team)
    {
        int parts = _crew.PartCountOf(task);
        SimTime start = team.Max(a => _agents.TryGetValue(a, out AgentForecast? queue)
            ? queue.Peek(task, parts, _crew.InputsAt(task, a)).Start
            : _crew[task].Start);
        _crew.Expect(task, team, start);
        foreach (int agent in team.Where(_agents.ContainsKey))
        {
            AgentForecast queue = _agents[agent];
            if (queue.FreeFrom < start)
            {
                _gaps.Add(new IdleGap(agent, queue.FreeFrom, queue.Place, queue.Last, task));
            }

            queue.Add(task, parts, start, _crew[task].End);
        }
    }

    private CrewForecast AppendHeld(IEnumerable<int> tasks)
    {
        foreach (int task in tasks.OrderBy(t => _crew[t].Order).ThenBy(t => t).ToArray())
        {
            Append(task, _crew[task].Team);
        }

        return this;
    }

    private void AddBegun(int task)
    {
        TaskProgress progress = _crew[task];
        int parts = _crew.PartCountOf(task);
        foreach ((int attempt, int leader) in progress.Redundant)
        {
            foreach (int agent in progress.TeamOf(attempt, leader))
            {
                _agents.GetValueOrDefault(agent)?.AddDone(1, _crew.Tasks.NeedOf(agent, task, parts));
            }
        }

        if (progress.Phase is not (TaskPhase.Running or TaskPhase.Done))
        {
            return;
        }

        foreach (int agent in progress.Team)
        {
            AgentForecast? queue = _agents.GetValueOrDefault(agent);
            queue?.AddDone(1, _crew.Tasks.NeedOf(agent, task, parts));
            if (progress.Phase == TaskPhase.Running || progress.End > _now)
            {
                queue?.Occupy(task, SimTime.Max(_now, progress.End));
            }
        }
    }
}

/// <summary>
/// Forecast of one agent's schedule: its running and held tasks, one after another, by the rules of
/// <see cref="Timetable"/>. Bids are computed from it.
/// </summary>
internal sealed class AgentForecast(
    CrewTasks tasks, int agent, SimTime now, double speedFactor, int place, SimTime placeFrom = default)
{
    /// <summary>When each slot is free, in microseconds, ascending.</summary>
    private readonly long[] _slots = SlotsOf(tasks.Plan, agent, now);

    /// <summary>The task at whose location the agent will be; -1 for its initial location.</summary>
    public int Place { get; private set; } = place;

    /// <summary>The last task of the queue; -1 if it is empty.</summary>
    public int Last { get; private set; } = -1;

    /// <summary>When all slots are free.</summary>
    public SimTime FreeFrom => new(_slots[^1]);

    /// <summary>Queued work; see <see cref="AllocationTask.LoadOf"/>.</summary>
    private SimDuration Load { get; set; }

    /// <summary>The used and reserved part of the budget.</summary>
    private double Spent { get; set; }

    /// <summary>Number of finished, running and held tasks.</summary>
    private int Count { get; set; }

    private AllocationAgent Self => tasks.Plan.Whole.Agents[agent];

    private Vec3 Position => (Place < 0 ? null : tasks.Plan.Whole.Tasks[Place].Place) ?? Self.Place;

    /// <summary>The agent for an allocation problem that starts where this forecast ends.</summary>
    public AllocationAgent ToAgent() => Self with
    {
        FreeFrom = [.. _slots.Select(s => tasks.OpenFrom(agent, new SimTime(s)))],
        Budget = Self.Budget - Spent,
        MaxTasks = Self.MaxTasks == int.MaxValue ? int.MaxValue : Math.Max(0, Self.MaxTasks - Count),
        Place = Position,
    };

    /// <summary>Adds finished or running tasks and their budget use.</summary>
    public void AddDone(int count, double need) => (Count, Spent) = (Count + count, Spent + need);

    /// <summary>Reserves the slots of a running task until an instant.</summary>
    public void Occupy(int task, SimTime until)
    {
        for (int s = 0; s < Math.Min(tasks[task].Slots, _slots.Length); s++)
        {
            _slots[s] = Math.Max(_slots[s], until.Micros);
        }

        Array.Sort(_slots);
    }

    /// <summary>The start and end of a task if it is appended to the queue, given when its inputs arrive.</summary>
    public (SimTime Start, SimTime End) Peek(int task, int parts, SimTime inputs)
    {
        long free = Math.Max(_slots[Math.Min(tasks[task].Slots, _slots.Length) - 1], placeFrom.Micros);
        long there = free + tasks.Plan.Whole.TravelMicros(agent, Place, tasks.WholeOf(task));
        long ready = Math.Max(Math.Max(there, inputs.Micros), tasks.EarliestOf(task).Micros);
        long work = CrewTasks.AtSpeed(tasks.DurationOf(agent, task, parts), speedFactor);
        long start = tasks.OpenFrom(agent, new SimTime(ready), work).Micros;
        return (new SimTime(start), new SimTime(start + work));
    }

    public void Append(int task, int parts, SimTime inputs)
    {
        (SimTime start, SimTime end) = Peek(task, parts, inputs);
        Add(task, parts, start, end);
    }

    /// <summary>Appends a task with given start and end, as a coalition needs.</summary>
    public void Add(int task, int parts, SimTime start, SimTime end)
    {
        Spent += tasks.NeedOf(agent, task, parts);
        Load += tasks[task].LoadOf(end - start);
        Count++;
        Last = task;
        Occupy(task, end);
        Place = tasks.HasPlace(task) ? tasks.WholeOf(task) : Place;
    }

    /// <summary>Bids for a task appended to the queue: its marginal cost by the plan's objective.</summary>
    public BidDecision Bid(int task, int parts, SimTime inputs)
    {
        if (!tasks.CanDo(agent, task))
        {
            return BidDecision.Refuse("cannot do it", CrewFacts.Why(tasks.Plan, agent, tasks.WholeOf(task)));
        }

        if (Spent + tasks.NeedOf(agent, task, parts) > Self.Limit || Count >= Self.MaxTasks)
        {
            return BidDecision.Refuse("full", new UnmetConstraint(Obstacle.Room, RoomLeft(task, parts)));
        }

        (SimTime start, SimTime end) = Peek(task, parts, inputs);
        return tasks.IsTooLate(task, start, end)
            ? BidDecision.Refuse("too late", new UnmetConstraint(Obstacle.Time,
                Invariant($"could do it from {start} to {end} only")))
            : BidDecision.Propose(CostOf(task, parts, start, end), new BidTerms
            {
                Metres = WayTo(tasks[task]),
                Backlog = Load,
                Start = start,
                End = end,
            });
    }

    private static long[] SlotsOf(CrewPlan plan, int agent, SimTime now) =>
        Enumerable.Repeat(SimTime.Max(now, plan.Opening).Micros, plan.Whole.Agents[agent].Slots).ToArray();

    private string RoomLeft(int task, int parts) => Count >= Self.MaxTasks
        ? Invariant($"has the {Self.MaxTasks} tasks that it may do")
        : Invariant($"has {Math.Max(0, Self.Budget - Spent):0.###} of its budget left where it takes ")
            + Invariant($"{tasks.NeedOf(agent, task, parts):0.###}");

    /// <summary>Straight-line distance from the agent's future location, in metres; null without travel.</summary>
    private double? WayTo(AllocationTask task) =>
        task.Place is Vec3 goal && !double.IsInfinity(Self.Speed) ? (goal - Position).Length : null;

    private double CostOf(int task, int parts, SimTime start, SimTime end)
    {
        AllocationObjective weights = tasks.Plan.Whole.Objective;
        AllocationTask declared = tasks[task];
        double cost = weights.Cost * tasks.CostOf(agent, task, parts);
        cost += weights.Makespan * (end - tasks.Plan.Opening).Seconds;
        cost += weights.Response * (end.Micros - declared.Release.Micros) / 1e6;
        cost += weights.Imbalance * (Load + declared.LoadOf(end - start)).Seconds;
        cost += declared.Due < SimTime.Never ? weights.Tardiness * Math.Max(0, (end - declared.Due).Micros) / 1e6 : 0;
        double waited = Math.Max(0, (start - declared.Release).Micros) / 1e6;
        cost -= weights.Worth > 0 ? weights.Worth * declared.Value / parts * Math.Exp(-declared.Decay * waited) : 0;

        // Equal costs are common if times do not matter or nothing is late yet; ties go to the earlier end.
        return cost + (1e-9 * (end - tasks.Plan.Opening).Seconds);
    }
}
