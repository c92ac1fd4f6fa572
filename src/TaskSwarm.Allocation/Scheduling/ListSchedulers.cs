using System.Numerics;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Allocation.Scheduling;

/// <summary>
/// A fixed assignment that ignores load: the baseline for all others. Rules: <c>round-robin</c> (task k to agent k
/// modulo agents, or the next capable one), <c>by-skill</c> (round robin among the agents with the fewest surplus
/// skills), <c>table</c> (a fixed table; tasks of agents that are down go round robin).
/// </summary>
internal sealed class StaticAllocator(StrategyOptions options) : IAllocator
{
    public static readonly string[] Rules = ["round-robin", "by-skill", "table"];

    private readonly string _rule = options.RuleAmong(Rules);

    public string Name => "static";

    public string? Objection(AllocationProblem problem) =>
        _rule == "table" && problem.Tasks.FirstOrDefault(t => !options.Table.ContainsKey(t.Name)) is { } missing
            ? $"the table of static names no agent for '{missing.Name}'"
            : null;

    public Assignment Allocate(AllocationProblem problem, RandomStream random)
    {
        var builder = new ScheduleBuilder(problem);
        foreach (int task in new PrecedenceGraph(problem).Order())
        {
            builder.TryPlaceFirst(task, Preference(problem, task));
        }

        return builder.Finish();
    }

    private IEnumerable<int> Preference(AllocationProblem problem, int task)
    {
        // Uses the task's number in the run, so that tasks that arrive one by one rotate too.
        int agents = problem.Agents.Count;
        int first = agents == 0 ? 0 : problem.Tasks[task].Id.Number % agents;
        IEnumerable<int> round = Enumerable.Range(0, agents).Select(i => (first + i) % agents);
        return _rule switch
        {
            "by-skill" => round.OrderBy(
                a => BitOperations.PopCount(problem.Agents[a].Skills & ~problem.Tasks[task].Skills)),
            "table" => round.OrderBy(a => problem.Agents[a].Name == options.Table[problem.Tasks[task].Name] ? 0 : 1),
            _ => round,
        };
    }
}

/// <summary>
/// Highest priority first (then the longest path to the end, then the earliest release), each task to the first agent
/// with sufficient capacity at the earliest time: first fit. Urgent tasks never wait for others; costs are ignored.
/// A task inherits the priority of those that wait for it.
/// </summary>
internal sealed class PriorityAllocator : IAllocator
{
    public string Name => "priority";

    public string? Objection(AllocationProblem problem) => null;

    public Assignment Allocate(AllocationProblem problem, RandomStream random)
    {
        var graph = new PrecedenceGraph(problem);
        double[] path = graph.UpwardRanks();
        int[] priorities = [.. problem.Tasks.Select(task => task.Priority)];
        foreach (int task in Enumerable.Reverse(graph.Order()))
        {
            // A task is as urgent as the most urgent one that waits for it.
            foreach ((int successor, _) in graph.SuccessorsOf(task))
            {
                priorities[task] = Math.Max(priorities[task], priorities[successor]);
            }
        }

        var builder = new ScheduleBuilder(problem);
        foreach (int task in graph.Order(t => (-priorities[t], -path[t], problem.Tasks[t].Release.Micros)))
        {
            builder.TryPlaceWhereLeast(task, (_, start) => start);
        }

        return builder.Finish();
    }
}

/// <summary>
/// List scheduling by a dispatching rule (Graham 1966; Panwalkar and Iskander 1977): whenever an agent is free, the
/// first startable task in the order of the rule goes where it adds least to the objective, then where it ends first.
/// Without transfers and on identical agents, the makespan is at most twice the optimum. In a shop, where agents can do
/// different tasks, each agent chooses among the tasks that wait for it (<see cref="ShopDispatch"/>).
/// </summary>
internal sealed class ListScheduler(string name, Func<AllocationProblem, PrecedenceGraph, DispatchRule> makeRule)
    : IAllocator
{
    // The look-ahead of apparent tardiness cost, in mean durations, that its authors recommend for job shops.
    private const double LookAhead = 3;

    /// <summary>Whether the order of tasks changes while they wait, so that each choice compares them again.</summary>
    private bool IsDynamic { get; init; }

    public string Name => name;

    /// <summary>Shortest processing time first: minimises the mean response time on one agent.</summary>
    public static ListScheduler ShortestFirst() => new("spt", (_, graph) =>
    {
        double[] mean = graph.MeanDurations();
        return (task, _, _) => mean[task];
    });

    /// <summary>Earliest due date first: minimises the maximum lateness on one agent (Jackson 1955).</summary>
    public static ListScheduler EarliestDueFirst() => new("edd", (_, graph) =>
    {
        long[] due = graph.DueDates();
        return (task, _, _) => due[task];
    });

    /// <summary>Longest remaining path first: the critical path rule (Hu 1961).</summary>
    public static ListScheduler LongestPathFirst() => new("longest-path", (_, graph) =>
    {
        double[] rank = graph.UpwardRanks();
        return (task, _, _) => -rank[task];
    });

    /// <summary>First in, first out: tasks in the order in which their inputs are done.</summary>
    public static ListScheduler FirstInFirstOut() => new("fifo", (_, _) => (_, ready, _) => ready);

    /// <summary>Apparent tardiness cost (Vepsalainen and Morton, Management Science 33(8), 1987): value by duration,
    /// which decays exponentially with the slack that is left. Aims at the weighted tardiness.</summary>
    public static ListScheduler ApparentTardinessCost() => new("atc", ApparentTardiness) { IsDynamic = true };

    public string? Objection(AllocationProblem problem) => null;

    public Assignment Allocate(AllocationProblem problem, RandomStream random)
    {
        var builder = new ScheduleBuilder(problem);
        var graph = new PrecedenceGraph(problem);
        DispatchRule rule = makeRule(problem, graph);
        if (IsDynamic || ShopDispatch.Fits(problem))
        {
            new ShopDispatch(problem, builder, graph, rule).Run();
            return builder.Finish();
        }

        var coming = new PriorityQueue<int, (long Ready, int Task)>();
        var ready = new PriorityQueue<int, (double Key, int Task)>();
        Await(graph.Sources());
        while (ready.Count + coming.Count > 0)
        {
            long clock = builder.Agents.Select(builder.Timetable.FreeAt).DefaultIfEmpty(long.MaxValue).Min();
            while (coming.TryPeek(out int task, out (long Ready, int) at) && (at.Ready <= clock || ready.Count == 0))
            {
                clock = Math.Max(clock, at.Ready);
                ready.Enqueue(coming.Dequeue(), (rule(task, at.Ready, clock), task));
            }

            int next = ready.Dequeue();
            builder.TryPlaceBest(next);
            Await(graph.Complete(next));
        }

        return builder.Finish();

        void Await(IEnumerable<int> tasks) =>
            coming.EnqueueRange(tasks.Select(t => (t, (graph.ReadyAt(t, builder.Timetable), t))));
    }

    // Compares logarithms, since the index itself underflows where there is much slack.
    private static DispatchRule ApparentTardiness(AllocationProblem problem, PrecedenceGraph graph)
    {
        double[] mean = graph.MeanDurations();
        double[] latest = graph.LatestStarts();
        double scale = LookAhead * Math.Max(1, mean.DefaultIfEmpty(1).Average());
        double[] urgency =
            [.. problem.Tasks.Select((task, t) => StableMath.Log(Math.Max(1e-9, task.Value) / Math.Max(1, mean[t])))];
        return (task, _, now) => (Math.Max(0, latest[task] - now) / scale) - urgency[task];
    }
}

/// <summary>The priority of a startable task, lowest first, from when its inputs were done and when it could start, in
/// microseconds.</summary>
internal delegate double DispatchRule(int task, long ready, long now);

/// <summary>
/// Dispatching in a shop (a non-delay schedule; Giffler and Thompson 1960): the task that can start first is placed, on
/// the agent where it ends first; if several can start at once, the rule decides. No agent waits while it could work.
/// </summary>
internal sealed class ShopDispatch(
    AllocationProblem problem, ScheduleBuilder builder, PrecedenceGraph graph, DispatchRule rule)
{
    private readonly List<Candidate> _waiting = [];

    /// <summary>Whether tasks depend on each other and some agent cannot do some task.</summary>
    public static bool Fits(AllocationProblem problem) => problem.HasPrecedence && problem.Agents
        .Select((_, a) => a).Any(a => problem.Tasks.Select((_, t) => t).Any(t => !problem.CanDo(a, t)));

    /// <summary>Places all tasks that an agent can do alone.</summary>
    public void Run()
    {
        Await(graph.Sources());
        while (_waiting.Count > 0)
        {
            int best = 0;
            for (int i = 1; i < _waiting.Count; i++)
            {
                if (IsBefore(_waiting[i], _waiting[best]))
                {
                    best = i;
                }
            }

            Candidate next = _waiting[best];
            _waiting.RemoveAt(best);
            if (next.Agent >= 0)
            {
                builder.Timetable.Place(next.Task, next.Agent, next.Start);
            }
            else
            {
                builder.TryPlaceBest(next.Task);
            }

            // Only tasks that were to go to the same agent can start later than before.
            for (int i = 0; i < _waiting.Count; i++)
            {
                Candidate other = _waiting[i];
                _waiting[i] = other.Agent == next.Agent || next.Agent < 0 ? Find(other.Task, other.Ready) : other;
            }

            Await(graph.Complete(next.Task));
        }
    }

    private void Await(IEnumerable<int> tasks) =>
        _waiting.AddRange(tasks.Select(t => Find(t, graph.ReadyAt(t, builder.Timetable))));

    private bool IsBefore(Candidate a, Candidate b)
    {
        if (a.Start != b.Start)
        {
            return a.Start < b.Start;
        }

        double one = rule(a.Task, a.Ready, a.Start);
        double other = rule(b.Task, b.Ready, b.Start);
        if (one != other)
        {
            return one < other;
        }

        return a.End != b.End ? a.End < b.End : a.Task < b.Task;
    }

    /// <summary>The agent on which a task ends first; none for coalitions, which are placed when nothing else can
    /// start.</summary>
    private Candidate Find(int task, long ready)
    {
        var best = new Candidate(task, ready, -1, Timetable.Impossible, Timetable.Impossible);
        for (int agent = 0; agent < problem.Agents.Count && !problem.Tasks[task].IsCoalition; agent++)
        {
            long start = problem.CanDo(agent, task) ? builder.StartOn(task, agent) : Timetable.Impossible;
            if (start != Timetable.Impossible && start + (long)problem.Duration[agent, task] is var end
                && end < best.End)
            {
                best = new Candidate(task, ready, agent, start, end);
            }
        }

        return best;
    }

    private readonly record struct Candidate(int Task, long Ready, int Agent, long Start, long End);
}

/// <summary>
/// Heterogeneous earliest finish time (Topcuoglu, Hariri and Wu, IEEE TPDS 13(3), 2002): tasks in descending order of
/// their upward rank, each to the agent with the earliest finish time, using idle gaps. O(tasks * agents * inputs); no
/// bound on the distance from the optimum, but a strong heuristic if transfers matter.
/// </summary>
internal sealed class Heft : IAllocator
{
    public string Name => "heft";

    public string? Objection(AllocationProblem problem) => problem.Objective.IsTimed
        ? null
        : "heft places tasks by when they end, and nothing in this problem's objective depends on time";

    public Assignment Allocate(AllocationProblem problem, RandomStream random)
    {
        var builder = new ScheduleBuilder(problem);
        foreach (int task in new PrecedenceGraph(problem).RankOrder())
        {
            builder.TryPlaceWhereLeast(
                task, (agent, start) => start + (long)problem.Duration[agent, task], mayInsert: true);
        }

        return builder.Finish();
    }
}
