using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Allocation;

/// <summary>
/// Input of an allocation strategy: which agent does which tasks, in which order. The model covers generalised
/// assignment (<see cref="Cost"/>, <see cref="Need"/>, budgets), task graphs on heterogeneous processors
/// (<see cref="Duration"/>, inputs, transfers, slots) and mobile coalitions (positions, skills). Immutable while a
/// strategy runs.
/// </summary>
public sealed class AllocationProblem
{
    /// <summary>Planning time: nothing can start earlier.</summary>
    public SimTime Now { get; init; }

    /// <summary>The agents that are up.</summary>
    public required IReadOnlyList<AllocationAgent> Agents { get; init; }

    /// <summary>The tasks to allocate. Their precedence graph is acyclic.</summary>
    public required IReadOnlyList<AllocationTask> Tasks { get; init; }

    /// <summary>Execution time in whole microseconds; infinite if the agent cannot do the task.</summary>
    public PairTable Duration { get; init; } = PairTable.Same(0);

    /// <summary>Cost of an assignment, in the scenario's unit.</summary>
    public PairTable Cost { get; init; } = PairTable.Same(0);

    /// <summary>Amount of the agent's <see cref="AllocationAgent.Budget"/> that a task consumes.</summary>
    public PairTable Need { get; init; } = PairTable.Same(0);

    /// <summary>The objective to minimise.</summary>
    public AllocationObjective Objective { get; init; } = AllocationObjective.ForMakespan;

    /// <summary>
    /// Travel times other than straight lines: whole microseconds for (agent, from task, to task), where -1 is the
    /// agent's position as the first and its home as the second. Null: computed from positions and speeds.
    /// </summary>
    public Func<int, int, int, long>? Travel { get; init; }

    /// <summary>The latencies of the links over which task inputs are transferred; null if no link adds a delay.
    /// </summary>
    internal LinkLatencies? Latencies { get; set; }

    /// <summary>Whether agents need travel time between tasks.</summary>
    public bool HasTravel => Travel is not null || (Tasks.Any(t => t.Place is not null)
        && Agents.Any(a => double.IsFinite(a.Speed)));

    /// <summary>Whether agents travel in straight lines.</summary>
    internal bool HasPlaces => Travel is null && HasTravel;

    /// <summary>Whether any task has precedence constraints.</summary>
    public bool HasPrecedence => Tasks.Any(t => t.Inputs.Count > 0);

    /// <summary>Whether an agent is eligible for a task by duration, skills, slots, memory and budget alone.</summary>
    public bool CanDo(int agent, int task) => IneligibilityOf(agent, task) == Ineligibility.None;

    /// <summary>The one rule of eligibility, for bids and central plans alike.</summary>
    internal Ineligibility IneligibilityOf(int agent, int task)
    {
        AllocationAgent a = Agents[agent];
        AllocationTask t = Tasks[task];
        bool skilled = t.IsCoalition
            ? t.Skills == 0 || (a.Skills & t.Skills) != 0
            : (a.Skills & t.Skills) == t.Skills;
        return skilled switch
        {
            false => Ineligibility.Skills,
            _ when !double.IsFinite(Duration[agent, task]) => Ineligibility.Excluded,
            _ when a.Memory < t.Memory => Ineligibility.Memory,
            _ when a.Slots < t.Slots => Ineligibility.Slots,
            _ when Need[agent, task] > a.Limit => Ineligibility.Budget,
            _ => Ineligibility.None,
        };
    }

    /// <summary>What some agents lack to do a task together.</summary>
    internal SkillDemand LackOf(IEnumerable<int> team, int task) =>
        Tasks[task].Demand.Less(team.Select(agent => Agents[agent]));

    /// <summary>Forms a task's team: candidates with a missing skill join, and then redundant members leave, the last
    /// to join first. Null if the candidates lack a skill.</summary>
    /// <param name="task">The task.</param>
    /// <param name="candidates">In the order of preference. One that is named again joins only once.</param>
    /// <param name="isAvailable">Asked only of the candidates that would join.</param>
    internal List<int>? TeamOf(int task, IEnumerable<int> candidates, Predicate<int>? isAvailable = null)
    {
        SkillDemand missing = Tasks[task].Demand;
        var members = new List<int>();
        foreach (int agent in candidates.TakeWhile(_ => !missing.IsMet || members.Count == 0))
        {
            if ((missing.IsMet || (missing.Skills & Agents[agent].Skills) != 0) && !members.Contains(agent)
                && isAvailable?.Invoke(agent) != false)
            {
                members.Add(agent);
                missing = missing.Less(Agents[agent].Skills);
            }
        }

        if (!missing.IsMet || members.Count == 0)
        {
            return null;
        }

        for (int at = members.Count - 1; at >= 0 && members.Count > 1; at--)
        {
            int member = members[at];
            if (LackOf(members.Where(other => other != member), task).IsMet)
            {
                members.RemoveAt(at);
            }
        }

        return members;
    }

    /// <summary>A duration for planning: whole microseconds, rounded up, at most <see cref="SimDuration.LongestRun"/>.
    /// A longer task never ends in a run, and sums of thousands of such durations still fit in 64 bits.</summary>
    public static long PlannedMicros(double micros) =>
        (long)Math.Ceiling(Math.Min(micros, SimDuration.LongestRun.Micros));

    /// <summary>Microseconds from the end of one task to the start of another at a different place.</summary>
    /// <param name="agent">The travelling agent.</param>
    /// <param name="from">A task, or -1 for the agent's position.</param>
    /// <param name="to">A task, or -1 for the agent's home.</param>
    public long TravelMicros(int agent, int from, int to)
    {
        if (Travel is not null)
        {
            return Travel(agent, from, to);
        }

        AllocationAgent a = Agents[agent];
        if (!double.IsFinite(a.Speed))
        {
            return 0;
        }

        Vec3 start = from < 0 ? a.Place : Tasks[from].Place ?? a.Place;
        Vec3? goal = to < 0 ? a.Home : Tasks[to].Place;
        return goal is Vec3 g
            ? PlannedMicros(start.DistanceTo(g) / a.Speed * 1e6)
            : 0;
    }

    /// <summary>Transfer time in microseconds from one agent, or the shared store (-1), to another; 0 on the same
    /// agent. If the link's latency exceeds the default latency, the transfer takes at least that excess, even without
    /// data.</summary>
    public long TransferMicros(int from, int to, double bytes)
    {
        if (from == to)
        {
            return 0;
        }

        long latency = Latencies is null || from < 0 ? 0 : Latencies.ExcessMicros(Agents[from].Id, Agents[to].Id);
        if (bytes <= 0)
        {
            return latency;
        }

        double sender = from < 0 ? double.PositiveInfinity : Agents[from].BytesPerSecond;
        double rate = Math.Min(sender, Agents[to].BytesPerSecond);
        return Math.Max(latency, double.IsFinite(rate) ? PlannedMicros(bytes / rate * 1e6) : 0);
    }

    /// <summary>The same problem with other <see cref="Latencies"/>.</summary>
    internal AllocationProblem With(LinkLatencies? latencies)
    {
        var copy = (AllocationProblem)MemberwiseClone();
        copy.Latencies = latencies;
        return copy;
    }
}

/// <summary>An agent in an allocation problem.</summary>
/// <param name="Id">Its number in the run.</param>
/// <param name="Name">Its name.</param>
public sealed record AllocationAgent(AgentId Id, string Name)
{
    /// <summary>Skills as a bit mask; see <see cref="AllocationTask.Skills"/>.</summary>
    public ulong Skills { get; init; }

    /// <summary>Capacity for concurrent tasks, in units of <see cref="AllocationTask.Slots"/>; at least 1.</summary>
    public int Slots { get; init; } = 1;

    /// <summary>
    /// When each slot is free from its current work; empty if all are free at <see cref="AllocationProblem.Now"/>.
    /// </summary>
    public IReadOnlyList<SimTime> FreeFrom { get; init; } = [];

    /// <summary>The bytes that the <see cref="AllocationTask.Memory"/> of concurrent tasks may add up to;
    /// <see cref="long.MaxValue"/> without a limit.</summary>
    public long Memory { get; init; } = long.MaxValue;

    /// <summary>The memory used by the agent's running tasks, sorted by end time.</summary>
    internal IReadOnlyList<MemoryUse> MemoryUses { get; init; } = [];

    /// <summary>Remaining budget, consumed by <see cref="AllocationProblem.Need"/>; infinite without a limit.</summary>
    public double Budget { get; init; } = double.PositiveInfinity;

    /// <summary>
    /// The budget plus a tolerance of one billionth, for rounding errors in sums of needs. Strategies, audits and runs
    /// all use this limit.
    /// </summary>
    public double Limit => Budget + (1e-9 * Math.Max(1, Math.Abs(Budget)));

    /// <summary>The time of the work that the agent has done or still holds; counts towards
    /// <see cref="AllocationObjective.Imbalance"/>.</summary>
    public SimDuration Load { get; init; }

    /// <summary>Maximum number of tasks: the bundle limit of CBBA.</summary>
    public int MaxTasks { get; init; } = int.MaxValue;

    /// <summary>Bandwidth in bytes per second, sending and receiving; infinite where transfers cost nothing.</summary>
    public double BytesPerSecond { get; init; } = double.PositiveInfinity;

    /// <summary>Position at which a mobile agent becomes free.</summary>
    public Vec3 Place { get; init; }

    /// <summary>Required final position; null for none.</summary>
    public Vec3? Home { get; init; }

    /// <summary>Speed in metres per second; infinite for agents that need no travel time.</summary>
    public double Speed { get; init; } = double.PositiveInfinity;

    /// <summary>The distance in metres between two places; 0 if the destination is null or the agent needs no travel
    /// time.</summary>
    internal double MetresBetween(Vec3 from, Vec3? to) =>
        to is Vec3 goal && double.IsFinite(Speed) ? from.DistanceTo(goal) : 0;

    /// <summary>The extra metres of travelling through <paramref name="via"/> instead of directly.</summary>
    internal double DetourOf(Vec3 from, Vec3? via, Vec3? to) =>
        MetresBetween(from, via) + MetresBetween(via ?? from, to) - MetresBetween(from, to);
}

/// <summary>A task in an allocation problem. All times are absolute simulated time.</summary>
/// <param name="Id">Its number in the run.</param>
/// <param name="Name">Its name.</param>
public sealed record AllocationTask(TaskId Id, string Name)
{
    private readonly SkillDemand _repeats;

    /// <summary>Required skills as a bit mask. A single agent must have them all; a coalition must cover them
    /// jointly. Setting it asks for each skill once.</summary>
    public ulong Skills
    {
        get;
        init
        {
            field = value;
            _repeats = default;
        }
    }

    /// <summary>How many members of a coalition must have each of the <see cref="Skills"/>.</summary>
    public SkillDemand Demand
    {
        get => _repeats.IsMet ? new(Skills) : _repeats;
        init
        {
            Skills = value.Skills;
            _repeats = value.HasRepeats ? value : default;
        }
    }

    /// <summary>
    /// Whether a coalition may do the task: each member contributes at least one required skill, and all are present
    /// from the common start to the common end.
    /// </summary>
    public bool IsCoalition { get; init; }

    /// <summary>Number of the agent's slots that the task occupies; at least 1.</summary>
    public int Slots { get; init; } = 1;

    /// <summary>Bytes of the agent's memory that the task occupies while it runs.</summary>
    public long Memory { get; init; }

    /// <summary>Earliest start.</summary>
    public SimTime Release { get; init; }

    /// <summary>Due date: later completion is tardy.</summary>
    public SimTime Due { get; init; } = SimTime.Never;

    /// <summary>The factor by which the task's tardiness is weighted in the objective; above 0.</summary>
    public double Weight { get; init; } = 1;

    /// <summary>Latest allowed completion.</summary>
    public SimTime Deadline { get; init; } = SimTime.Never;

    /// <summary>Latest allowed start.</summary>
    public SimTime LatestStart { get; init; } = SimTime.Never;

    /// <summary>Higher is more urgent.</summary>
    public int Priority { get; init; }

    /// <summary>Value if started at <see cref="Release"/>.</summary>
    public double Value { get; init; } = 1;

    /// <summary>Decay rate: the value is Value * exp(-Decay * seconds from <see cref="Release"/> to the
    /// start).</summary>
    public double Decay { get; init; }

    /// <summary>Location; null if the task can be done anywhere.</summary>
    public Vec3? Place { get; init; }

    /// <summary>Predecessors in the same problem.</summary>
    public IReadOnlyList<TaskInput> Inputs { get; init; } = [];

    /// <summary>Inputs from tasks outside the problem.</summary>
    public IReadOnlyList<KnownInput> KnownInputs { get; init; } = [];

    /// <summary>Current holder, as an index into <see cref="AllocationProblem.Agents"/>; -1 for none.</summary>
    public int Holder { get; init; } = -1;

    /// <summary>The load that the task adds to its agent: its duration times the number of slots that it occupies.
    /// </summary>
    public SimDuration LoadOf(SimDuration time) => time * Slots;
}

/// <summary>A predecessor in the same problem, and the data transferred from it.</summary>
/// <param name="Task">The predecessor, as an index into <see cref="AllocationProblem.Tasks"/>.</param>
/// <param name="Bytes">Data transferred if the two tasks are on different agents; 0 for pure precedence.</param>
public readonly record struct TaskInput(int Task, double Bytes);

/// <summary>An input from a task that is done or running, and therefore not part of the problem.</summary>
/// <param name="Agent">The agent that stores the data, as an index into <see cref="AllocationProblem.Agents"/>; -1 for
/// the shared store, from which each agent reads at its own bandwidth.</param>
/// <param name="Bytes">Amount of data.</param>
/// <param name="ReadyAt">When the data is available.</param>
public readonly record struct KnownInput(int Agent, double Bytes, SimTime ReadyAt);

/// <summary>The objective that an allocation strategy minimises: a weighted sum. Weights are 0 or more.</summary>
public sealed record AllocationObjective
{
    /// <summary>Weight of the total <see cref="AllocationProblem.Cost"/>.</summary>
    public double Cost { get; init; }

    /// <summary>Weight of the makespan in seconds: until all tasks are done and all agents are home.</summary>
    public double Makespan { get; init; }

    /// <summary>Weight of sum(<see cref="AllocationTask.Weight"/> * max(end - due, 0)) in seconds.</summary>
    public double Tardiness { get; init; }

    /// <summary>Weight of sum(end - release) in seconds.</summary>
    public double Response { get; init; }

    /// <summary>Weight of the busiest agent's load above the mean, in seconds; see <see cref="AllocationTask.LoadOf"/>.
    /// </summary>
    public double Imbalance { get; init; }

    /// <summary>Weight of the tasks' value, a negative cost; see <see cref="AllocationTask.Decay"/>.</summary>
    public double Worth { get; init; }

    /// <summary>Weight of the metres that all agents travel, including their trips home.</summary>
    public double Distance { get; init; }

    /// <summary>Penalty for each unassigned task. Zero where tasks are optional.</summary>
    public double Unplaced { get; init; } = 1e9;

    /// <summary>Minimises the makespan.</summary>
    public static AllocationObjective ForMakespan { get; } = new() { Makespan = 1 };

    /// <summary>Minimises the total cost.</summary>
    public static AllocationObjective ForCost { get; } = new() { Cost = 1 };

    /// <summary>Whether the objective depends on the times or the order of tasks, not only on the assignment.
    /// </summary>
    public bool IsTimed => Makespan > 0 || Tardiness > 0 || Response > 0 || Worth > 0 || Distance > 0;

    /// <summary>Adds the weighted tardiness and response time of a task to a sum.</summary>
    /// <param name="sum">The sum so far. It is passed in because the order of additions decides the last bit.</param>
    /// <param name="task">The task.</param>
    /// <param name="end">The task's end time, in microseconds.</param>
    public double AddDelay(double sum, AllocationTask task, double end) =>
        sum + (Tardiness * task.Weight * (Math.Max(0, end - task.Due.Micros) / 1e6))
            + (Response * ((end - task.Release.Micros) / 1e6));

    /// <summary>Adds <see cref="AddDelay"/> to a sum, and subtracts the weighted value of the task. Its start and end
    /// are in microseconds.</summary>
    public double AddTask(double sum, AllocationTask task, long start, long end) =>
        AddDelay(sum, task, end) - (Worth > 0 ? Worth * task.Value * PlacementBid.Decayed(task, start) : 0);
}

/// <summary>An agent's bid for a task in contract nets and auctions: the contribution of one assignment to the
/// <see cref="AllocationObjective"/>. The makespan depends only on the last task, so the bid uses the task's own
/// completion time: the earliest finish wins.</summary>
internal static class PlacementBid
{
    /// <summary>The bid; lower is better. The start and the agent's current load are in microseconds; see
    /// <see cref="AllocationTask.LoadOf"/>.</summary>
    public static double Of(AllocationProblem problem, int task, int agent, long start, long load)
    {
        AllocationObjective weights = problem.Objective;
        AllocationTask t = problem.Tasks[task];
        double duration = problem.Duration[agent, task];
        double end = start + duration;
        double bid = weights.Cost > 0 ? weights.Cost * problem.Cost[agent, task] : 0;
        bid += weights.Makespan * ((end - problem.Now.Micros) / 1e6);
        bid = weights.AddDelay(bid, t, end);
        bid += weights.Imbalance > 0
            ? weights.Imbalance * ((load + t.LoadOf(new SimDuration((long)duration)).Micros) / 1e6)
            : 0;
        return weights.Worth > 0 ? bid - (weights.Worth * Worth(t, start)) : bid;
    }

    /// <summary>A task's value if it starts at an instant; see <see cref="AllocationTask.Decay"/>.</summary>
    public static double Worth(AllocationTask task, long start) => task.Value * Decayed(task, start);

    internal static double Decayed(AllocationTask task, long start) =>
        StableMath.Exp(-task.Decay * (Math.Max(0, start - task.Release.Micros) / 1e6));
}

/// <summary>Why an agent cannot take part in a task, even with nothing else to do.</summary>
internal enum Ineligibility
{
    None,
    Skills,
    Excluded,
    Memory,
    Slots,
    Budget,
}
