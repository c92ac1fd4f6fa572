using TaskSwarm.Crews.Protocols;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews;

/// <summary>
/// A snapshot of the open tasks as an allocation problem for a central strategy. <c>Agents</c> and <c>Tasks</c> map the
/// problem's indices to the crew's; <c>Forecast</c> covers the work that is not reallocated.
/// </summary>
internal sealed record OpenTaskProblem(
    AllocationProblem Problem, IReadOnlyList<int> Agents, IReadOnlyList<int> Tasks, CrewAvailabilityForecast Forecast)
{
    /// <summary>
    /// The problem of all open tasks; with <paramref name="replan"/>, also of held tasks that are not about to start.
    /// </summary>
    public static OpenTaskProblem Of(CrewState crew, SimTime now, bool replan)
    {
        HashSet<int> starting = replan ? [.. crew.In(TaskPhase.Held).Where(t => IsAboutToStart(crew, t, now))] : [];
        bool Stays(int task) => !replan || starting.Contains(task);
        OpenTaskProblem snapshot = Of(crew, now, t => crew[t].Phase == TaskPhase.Open || !Stays(t), (_, t) => Stays(t));
        return crew.Plan is { Shifts: { } shifts, Strategy.Family: StrategyFamily.Central }
            ? snapshot with { Problem = InWorkingTime(snapshot.Problem, shifts, crew.Plan.Opening), HasBreaks = true }
            : snapshot;
    }

    /// <summary>The problem of some open and held tasks; all others keep their placement.</summary>
    public static OpenTaskProblem Of(CrewState crew, SimTime now, Func<int, bool> isFree) =>
        Of(crew, now, isFree, (tasks, t) => Array.BinarySearch(tasks, t) < 0);

    /// <summary>Whether the problem is stated in working time, from which breaks between shifts are left out.</summary>
    private bool HasBreaks { get; init; }

    /// <summary>Converts a solution to awards, in the order of planned starts.</summary>
    public IEnumerable<PlannedAward> AwardsOf(Assignment answer, CrewTaskTable tasks) => Tasks
        .Zip(answer.Placements, (task, placement) => new PlannedAward(
            new TaskId(task), placement.IsPlaced ? [.. placement.Agents.Select(a => Agents[a])] : [],
            OrderOf(placement, tasks, task)))
        .OrderBy(a => a.Order).ThenBy(a => a.Task.Number);

    private QueuePosition OrderOf(TaskPlacement placement, CrewTaskTable tasks, int task)
    {
        SimTime start = HasBreaks && placement.IsPlaced
            ? tasks.Plan.Shifts!.After(placement.Start - tasks.Plan.Opening, tasks.Plan.Opening)
            : placement.Start;
        return new QueuePosition(start, start + (placement.End - placement.Start), tasks.RankOf(task));
    }

    /// <summary>
    /// Converts all times to working time, without the breaks between shifts, so that a strategy sees how little time
    /// is left until a due date after a break. Work that runs into a break is modelled as continuing after the break,
    /// although it really ends earlier.
    /// </summary>
    public static AllocationProblem InWorkingTime(AllocationProblem problem, ShiftCalendar shifts, SimTime opening)
    {
        return new AllocationProblem
        {
            Now = At(problem.Now),
            Agents = [.. problem.Agents.Select(a => a with { FreeFrom = [.. a.FreeFrom.Select(At)] })],
            Tasks =
            [
                .. problem.Tasks.Select(t => t with
                {
                    Release = At(t.Release),
                    Due = At(t.Due),
                    Deadline = At(t.Deadline),
                    LatestStart = At(t.LatestStart),
                    KnownInputs = [.. t.KnownInputs.Select(k => k with { ReadyAt = At(k.ReadyAt) })],
                }),
            ],
            Duration = problem.Duration,
            Cost = problem.Cost,
            Need = problem.Need,
            Objective = problem.Objective,
            Travel = problem.Travel,
            Latencies = problem.Latencies,
        };

        SimTime At(SimTime at) => at == SimTime.Never ? at : opening + shifts.LengthUntil(at, opening);
    }

    private static OpenTaskProblem Of(
        CrewState crew, SimTime now, Func<int, bool> isFree, Func<int[], int, bool> staysHeld)
    {
        SimTime from = crew.Tasks.OpenFrom(SimTime.Max(now, crew.Plan.Opening));

        // A holder that is out of range cannot be asked for its tasks.
        int[] tasks = TasksToPlace(
            crew, t => isFree(t) && (crew[t].Phase == TaskPhase.Open || crew[t].Team.All(crew.IsUp)));
        var forecast = CrewAvailabilityForecast.Schedule(crew, from, t => staysHeld(tasks, t));
        AllocationProblem whole = crew.Plan.Whole;
        int[] agents = [.. crew.Up];
        int[] agentAt = Inverse(agents, crew.Agents);
        int[] taskAt = Inverse(tasks, crew.Tasks.Count);
        var problem = new AllocationProblem
        {
            Now = from,
            Agents = [.. agents.Select(a => AfterAward(crew.Plan, forecast[a], now))],
            Tasks = [.. tasks.Select(t => TaskOf(crew, t, agentAt, taskAt, from))],
            Duration = TableOf(crew, agents, tasks, whole.Duration, (a, t) =>
                crew.Tasks.DurationOf(a, t, crew.PartCountOf(t), crew.SpeedFor(a, t))),
            Cost = TableOf(crew, agents, tasks, whole.Cost, crew.CostOf),
            Need = TableOf(crew, agents, tasks, whole.Need, (a, t) => crew.Tasks.NeedOf(a, t, crew.PartCountOf(t))),
            Objective = whole.Objective,
            Latencies = whole.Latencies,
            Travel = whole.Travel is null ? null : (a, f, t) => f < 0 && t >= 0
                ? forecast[agents[a]].MicrosTo(tasks[t])
                : whole.TravelMicros(
                    agents[a], f < 0 ? forecast[agents[a]].Leg.Goal : crew.Tasks.WholeOf(tasks[f]),
                    t < 0 ? -1 : crew.Tasks.WholeOf(tasks[t])),
        };
        return new OpenTaskProblem(problem, agents, tasks, forecast);
    }

    /// <summary>
    /// Whether a held task would start before it could be handed to another agent, or the report of its start is in
    /// transit. Moving such tasks with each new plan would keep a stream of short tasks in transit.
    /// </summary>
    private static bool IsAboutToStart(CrewState crew, int task, SimTime now)
    {
        SimDuration handOver = crew.Plan.RoundTripTo(crew[task].Team[0]) + crew.Plan.Latency;
        return Math.Abs((crew[task].Start - now).Micros) <= handOver.Micros;
    }

    /// <summary>The agent with its free times delayed until an award sent now would reach it.</summary>
    private static AllocationAgent AfterAward(CrewPlan plan, AgentScheduleForecast queue, SimTime now)
    {
        AllocationAgent agent = queue.ToAgent();
        SimTime arrival = now + plan.LatencyOf(-1, queue.Agent);
        return plan.Latencies is null
            ? agent
            : agent with { FreeFrom = [.. agent.FreeFrom.Select(free => SimTime.Max(free, arrival))] };
    }

    /// <summary>The tasks that can be planned: their inputs are all known, and placed or to be placed.</summary>
    public static int[] TasksToPlace(CrewState crew, Func<int, bool> isFree)
    {
        HashSet<int> chosen = [];
        foreach (int task in crew.In(TaskPhase.Open).Concat(crew.In(TaskPhase.Held)).Where(isFree)
            .OrderBy(crew.Tasks.RankOf).ThenBy(t => t))
        {
            if (crew.HasKnownInputs(task) && crew.InputsOf(task).All(i => chosen.Contains(i.Task)
                || crew[i.Task].Phase is TaskPhase.Done or TaskPhase.Running
                || (crew[i.Task].Phase == TaskPhase.Held && !isFree(i.Task))))
            {
                chosen.Add(task);
            }
        }

        return [.. chosen.Order()];
    }

    public static int[] Inverse(IReadOnlyList<int> places, int count)
    {
        int[] inverse = [.. Enumerable.Repeat(-1, count)];
        for (int i = 0; i < places.Count; i++)
        {
            inverse[places[i]] = i;
        }

        return inverse;
    }

    private static AllocationTask TaskOf(CrewState crew, int task, int[] agentAt, int[] taskAt, SimTime now)
    {
        var inputs = new List<TaskInput>();
        var known = new List<KnownInput>();
        foreach ((int maker, double bytes) in crew.InputsOf(task))
        {
            if (taskAt[maker] >= 0)
            {
                inputs.Add(new TaskInput(taskAt[maker], bytes));
                continue;
            }

            (_, _, int from, SimTime end) = crew.SourceOf(maker);
            if (bytes > 0 && crew[maker].Phase == TaskPhase.Done && crew[task] is { Phase: TaskPhase.Held } held)
            {
                // The transfer to the holder has begun; a transfer to any other agent would have to start from zero.
                from = held.Team[0];
                end = crew.InputsAt(task, held.Team[0], now, input => input == maker);
            }

            bool isThere = crew[maker].Phase == TaskPhase.Done && bytes == 0;
            known.Add(new KnownInput(from >= 0 ? agentAt[from] : -1, bytes, isThere ? end : SimTime.Max(end, now)));
        }

        AllocationTask declared = crew.Tasks[task];
        return declared with
        {
            Id = new TaskId(task),
            Name = crew.Tasks.NameOf(task),
            Inputs = inputs,
            KnownInputs = known,
            Value = declared.Value / crew.PartCountOf(task),
            Holder = crew[task].Phase == TaskPhase.Held ? agentAt[crew[task].Team[0]] : -1,
        };
    }

    /// <summary>Reuses the plan's table, which may be more compact, if the problem covers the whole plan.</summary>
    private static PairTable TableOf(
        CrewState crew, int[] agents, int[] tasks, PairTable whole, Func<int, int, double> value)
    {
        bool same = agents.Length == crew.Agents && tasks.Length == crew.Tasks.Count
            && crew.Plan.Divisible.Count == 0 && crew.RestorePoints.IsEmpty
            && agents.All(a => crew.SpeedFactorOf(a) == 1);
        IReadOnlyList<int> types = crew.Plan.AgentTypes;

        // An agent that is faster or slower than planned is a type of its own.
        int TypeOf(int agent) =>
            types.Count > 0 && crew.SpeedFactorOf(agent) == 1 ? types[agent] : int.MinValue + agent;
        return same
            ? whole
            : PairTable.Computed(
                agents.Length, tasks.Length, (a, i) => value(agents[a], tasks[i]), a => TypeOf(agents[a]));
    }
}
