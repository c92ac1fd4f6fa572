using TaskSwarm.Allocation.Scheduling;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Allocation.Metaheuristics;

/// <summary>An individual of the schedule search: an activity list with modes (Hartmann 1998).</summary>
/// <param name="Order">The tasks, each after its predecessors.</param>
/// <param name="Agents">The agent of each task; -1 for the best at that point.</param>
/// <param name="Value">The objective of the schedule.</param>
internal sealed record ActivityList(int[] Order, int[] Agents, double Value);

/// <summary>The search space of schedules, with evaluation and moves; shared by the metaheuristics.</summary>
internal sealed class ScheduleSearch
{
    private const long PlacementsOfArrays = 20_000_000;
    private const long PlacementsOfTimetables = 2_000_000;
    private const int MovesOfChild = 30;

    private readonly AllocationProblem _problem;
    private readonly PrecedenceGraph _graph;
    private readonly IDecoder _decoder;
    private readonly MachineDecoder? _mirror;
    private readonly CriticalPathSearch? _critical;
    private readonly RouteMoves? _routes;
    private readonly bool _choosesAgents;
    private readonly bool _isAlone;
    private readonly RandomStream _random;
    private readonly int[] _none;
    private readonly long _maxPlacements;
    private readonly double _leastPossible;
    private long _decodesLeft;

    /// <summary>Effort 1 is the default. A search that is alone selects all agents, and competes with <c>static</c>
    /// only; a memetic one improves every plan of a job shop on its critical path.</summary>
    public ScheduleSearch(
        AllocationProblem problem, RandomStream random, double effort, bool isAlone = false, bool isMemetic = false)
    {
        _problem = problem;
        _random = random;
        _isAlone = isAlone;
        _graph = new PrecedenceGraph(problem);
        int tasks = problem.Tasks.Count;
        _none = [.. Enumerable.Repeat(-1, tasks)];
        _decodesLeft = (long)(Math.Max(20, 200L * tasks) * effort);
        if (!MachineDecoder.Fits(problem))
        {
            _decoder = new TimetableDecoder(problem);
            _routes = !isAlone && RouteMoves.Fits(problem) ? new RouteMoves(problem, random) : null;
            _choosesAgents = true;
            _maxPlacements = (long)(PlacementsOfTimetables * effort);
            _leastPossible = LowerBound(isUniform: false);
            return;
        }

        var decoder = new MachineDecoder(problem);
        _decoder = decoder;
        _choosesAgents = isAlone || !decoder.AreAgentsAlike;
        _maxPlacements = (long)(PlacementsOfArrays * effort);
        bool isMakespan = problem.Objective is { Makespan: > 0, Tardiness: 0, Response: 0, Worth: 0, Cost: 0 };
        _mirror = isMakespan && !decoder.IsLimited ? new MachineDecoder(Mirrored()) : null;
        _critical = isMemetic && CriticalPathSearch.Fits(problem, decoder)
            ? new CriticalPathSearch(problem, decoder, random)
            : null;
        _leastPossible = LowerBound(decoder.AreAgentsAlike
            && problem.Tasks.All(t => t.Release <= problem.Now) && problem.Agents.All(a => a.FreeFrom.Count == 0));
    }

    /// <summary>Placements tried so far.</summary>
    public long Effort =>
        _decoder.Effort + (_mirror?.Effort ?? 0) + (_critical?.Effort ?? 0) + (_routes?.Effort ?? 0);

    /// <summary>The size of a population. A small one suffices if each plan is improved on its critical path, or
    /// on its routes.</summary>
    public int Population
    {
        get
        {
            if (_critical is null)
            {
                return _routes is null ? 30 : 8;
            }

            return _critical.HasCheapMoves ? 6 : 12;
        }
    }

    public ActivityList? Best { get; private set; }

    /// <summary>Whether to stop: the effort is spent, or the best plan reaches the lower bound.</summary>
    public bool IsOver => _decodesLeft <= 0 || Effort >= _maxPlacements || Best?.Value <= _leastPossible;

    /// <summary>The tasks in descending order of their upward rank.</summary>
    public int[] RankOrder => field ??= _graph.RankOrder();

    /// <summary>Initial plans: lists by several priority rules, and the assignments of simple strategies.</summary>
    public IEnumerable<ActivityList> Seeds()
    {
        double[] mean = _graph.MeanDurations();
        IReadOnlyList<AllocationTask> tasks = _problem.Tasks;
        if (_routes?.Built(RankOrder) is var (order, agents))
        {
            yield return Measure(order, agents);
        }

        yield return Measure(RankOrder, _none);
        yield return Measure(_graph.Order(t => mean[t]), _none);
        yield return Measure(_graph.Order(t => (double)Math.Min(tasks[t].Due.Micros, tasks[t].Deadline.Micros)), _none);
        yield return Measure(_graph.Order(t => -(long)tasks[t].Priority), _none);
        yield return Measure(
            _graph.Order(t => (double)Math.Min(tasks[t].Release.Micros, tasks[t].LatestStart.Micros)), _none);
        foreach (IAllocator simple in Simple())
        {
            yield return Measure(simple.Allocate(_problem, _random));
        }
    }

    /// <summary>A longest-path-first list with random noise on the path lengths.</summary>
    public ActivityList Noisy()
    {
        double[] rank = _graph.UpwardRanks();
        double share = 0.1 + (0.4 * _random.NextDouble());
        for (int t = 0; t < rank.Length; t++)
        {
            rank[t] = -rank[t] * (1 + (share * ((2 * _random.NextDouble()) - 1)));
        }

        return Measure(_graph.Order(t => rank[t]), _none);
    }

    /// <summary>Evaluates a plan, applies forward-backward improvement if it may shorten the schedule (Valls, Ballestin
    /// and Quintanilla, EJOR 165, 2005), and updates the best plan.</summary>
    public ActivityList Measure(int[] order, int[] agents)
    {
        ActivityList found = Decode(order, agents);
        if (_mirror is not null)
        {
            int[] modes = _choosesAgents ? [.. found.Order.Select((_, t) => _decoder.AgentOf(t))] : _none;
            _decodesLeft--;
            _mirror.Decode(Sorted(found.Order, t => -_decoder.EndOf(t), reverseTies: true), modes);
            ActivityList justified = Decode(Sorted(found.Order, t => -_mirror.EndOf(t), reverseTies: false), modes);
            if (justified.Value < found.Value)
            {
                found = justified;
            }
        }

        if (_critical is not null)
        {
            found = Improved(found);
        }

        if (Best is null || found.Value < Best.Value)
        {
            Best = found;
        }

        return found;
    }

    /// <summary>A plan that differs in some changes, or in one part of its routes.</summary>
    public ActivityList Varied(ActivityList plan, int changes) => _routes?.Varied(plan) is var (order, agents)
        ? Measure(order, agents)
        : Varied(plan.Order, plan.Agents, changes);

    /// <summary>A child of the routes of two plans, after a short descent; null if the plans have no routes.</summary>
    public ActivityList? Crossed(ActivityList mother, ActivityList father)
    {
        if (_routes?.Crossed(mother, father) is not var (order, agents))
        {
            return null;
        }

        ActivityList child = Measure(order, agents);
        for (int move = 0; move < MovesOfChild && !IsOver; move++)
        {
            child = Varied(child, 1) is var next && next.Value <= child.Value ? next : child;
        }

        return child;
    }

    /// <summary>Moves some tasks in the order, within precedence, and reassigns some to other agents.</summary>
    public ActivityList Varied(int[] order, int[] agents, int changes)
    {
        int[] newOrder = [.. order];
        int[] newAgents = [.. agents];
        for (int i = 0; i < changes; i++)
        {
            if (_choosesAgents && _random.NextInt(2) == 0)
            {
                newAgents[_random.NextInt(order.Length)] = _random.NextInt(_problem.Agents.Count + 1) - 1;
            }
            else
            {
                _graph.Shift(newOrder, _random);
            }
        }

        return Measure(newOrder, newAgents);
    }

    /// <summary>The best plan as an assignment, or that of a simple strategy if it is better.</summary>
    public Assignment Answer()
    {
        Assignment best = BestSimple();
        if (Best is not null)
        {
            _decoder.Decode(Best.Order, Best.Agents);
            Assignment found = _decoder.Answer();
            if (found.Objective <= best.Objective)
            {
                best = found;
            }
        }

        return best with { Effort = Effort };
    }

    private Assignment BestSimple() => Simple().Take(_isAlone ? 1 : int.MaxValue)
        .Select(s => s.Allocate(_problem, new RandomStream(0, s.Name, "seed"))).MinBy(a => a.Objective)!;

    private IEnumerable<IAllocator> Simple() => new IAllocator[]
    {
        new StaticAllocator(new StrategyOptions()), new LoadBalancer(new StrategyOptions()), new Heft(),
        ListScheduler.LongestPathFirst(),
    }.Where(s => s.Objection(_problem) is null);

    private ActivityList Measure(Assignment assignment)
    {
        int[] agents = [.. assignment.Placements.Select(p => p.IsPlaced ? p.Agents[0] : -1)];
        return Measure(Sorted(_graph.Order(), t => assignment.Placements[t].Start.Micros, false), agents);
    }

    private ActivityList Improved(ActivityList found)
    {
        Decode(found.Order, found.Agents);
        long target = (long)Math.Ceiling(_leastPossible / _problem.Objective.Makespan * 1e6);
        return _critical!.Improve(target) is (int[] order, int[] agents)
            && Decode(order, agents) is var improved && improved.Value < found.Value
                ? improved
                : found;
    }

    private ActivityList Decode(int[] order, int[] agents)
    {
        ReactionCancellation.ThrowIfRequested();
        _decodesLeft--;
        double value = _decoder.Decode(order, agents);

        // Moves of routes need to know where the decoder has put the tasks that had no agent.
        return new ActivityList(
            order, _routes is null ? agents : [.. agents.Select((_, task) => _decoder.AgentOf(task))], value);
    }

    private static int[] Sorted(int[] order, Func<int, long> key, bool reverseTies)
    {
        int[] sorted = [.. order];
        (long Key, int Place)[] keys = new (long, int)[order.Length];
        for (int i = 0; i < order.Length; i++)
        {
            keys[i] = (key(order[i]), reverseTies ? -i : i);
        }

        Array.Sort(keys, sorted);
        return sorted;
    }

    /// <summary>The time-reversed problem, without windows: precedence is inverted.</summary>
    private AllocationProblem Mirrored() => new()
    {
        Agents = [.. _problem.Agents.Select(a => a with { FreeFrom = [], MemoryUses = [] })],
        Tasks =
        [
            .. _problem.Tasks.Select((t, i) => new AllocationTask(t.Id, t.Name)
            {
                Skills = t.Skills,
                Inputs = _graph.SuccessorsOf(i),
            }),
        ],
        Duration = _problem.Duration,
        Need = _problem.Need,
        Latencies = _problem.Latencies,
    };

    /// <summary>
    /// Lower bound on the objective if only the makespan matters: the longest path, the total work shared evenly, and
    /// the work that only one agent can do, between the shortest paths before and after it. Negative infinity
    /// otherwise.
    /// </summary>
    /// <param name="isUniform">Whether all agents are equally fast and start together: then all ends are multiples of
    /// the durations' common divisor.</param>
    private double LowerBound(bool isUniform)
    {
        if (!_problem.Objective.IsMakespanAlone() || _problem.Tasks.Count == 0)
        {
            return double.NegativeInfinity;
        }

        long[] shortest = [.. _problem.Tasks.Select((_, t) => _problem.AgentsFor(t)
            .Select(a => (long)_problem.Duration[a, t]).DefaultIfEmpty(-1).Min())];
        if (shortest.Contains(-1))
        {
            // Some task must stay unplaced; the bound would have to know which.
            return double.NegativeInfinity;
        }

        long[] end = new long[shortest.Length];
        foreach (int task in _graph.Order())
        {
            AllocationTask t = _problem.Tasks[task];
            end[task] = shortest[task] + t.Inputs.Select(i => end[i.Task])
                .Append(Math.Max(0, t.Release.Micros - _problem.Now.Micros)).Max();
        }

        long slots = _problem.Agents.Sum(a => (long)a.Slots);
        long share = (shortest.Select((least, t) => least * _problem.Tasks[t].Slots).Sum() + slots - 1) / slots;
        long unit = isUniform ? shortest.GreatestCommonDivisor() : 1;
        long longest = Math.Max(end.Max(), (share + unit - 1) / unit * unit);
        return _problem.Objective.Makespan * (Math.Max(longest, LongestSequence(shortest, end)) / 1e6);
    }

    /// <summary>The longest time that an agent with one slot needs for the tasks that no other can do.</summary>
    private long LongestSequence(long[] shortest, long[] end)
    {
        long[] tail = new long[end.Length];
        foreach (int task in Enumerable.Reverse(_graph.Order()))
        {
            tail[task] = _graph.SuccessorsOf(task).Select(s => tail[s.Task] + shortest[s.Task]).DefaultIfEmpty(0).Max();
        }

        int[] only = [.. end.Select((_, t) => _problem.AgentsFor(t).Take(2).ToArray() is [int one] ? one : -1)];
        return Enumerable.Range(0, end.Length).Where(t => only[t] >= 0 && _problem.Agents[only[t]].Slots == 1)
            .GroupBy(t => only[t])
            .Select(own => own.Min(t => end[t] - shortest[t]) + own.Sum(t => shortest[t]) + own.Min(t => tail[t]))
            .DefaultIfEmpty(0).Max();
    }
}
