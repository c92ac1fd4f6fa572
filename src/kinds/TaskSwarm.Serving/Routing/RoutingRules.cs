using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Serving.Routing;

/// <summary>
/// Strategies that choose an instance for each request by itself, from what the router has heard. An instance has a
/// slot in use (<see cref="AllocationAgent.FreeFrom"/>) for each request that it has not served yet.
/// </summary>
internal abstract class RoutingRule(string name) : IAllocator
{
    /// <summary>The strategies of this kind beside the common ones.</summary>
    public static IReadOnlyList<Strategy> All { get; } =
    [
        Of("round-robin", "one instance after another", name => new RoundRobin(name)),
        Of("least-loaded", "the instance with the fewest requests", name => new LeastLoaded(name)),
        Of("two-choices", "the less loaded of two random instances", name => new TwoChoices(name)),
        Of(Cheapest, "the cheapest model that is good enough", name => new LeastCost(name)),
        Of(Cascade, "the cheapest model first, the next one if its answer is doubtful", name => new LeastCost(name)),
    ];

    public const string Cheapest = "cheapest";

    public const string Cascade = "cascade";

    public string Name => name;

    public string? Objection(AllocationProblem problem) => null;

    public Assignment Allocate(AllocationProblem problem, RandomStream random)
    {
        var placements = new TaskPlacement[problem.Tasks.Count];
        double cost = 0;
        for (int t = 0; t < placements.Length; t++)
        {
            int[] able = [.. Enumerable.Range(0, problem.Agents.Count).Where(a => problem.CanDo(a, t))];
            placements[t] = TaskPlacement.None;
            if (able.Length > 0)
            {
                int chosen = Choose(problem, t, able, random);
                cost += problem.Cost[chosen, t];
                placements[t] = new TaskPlacement(
                    [chosen], problem.Now, problem.Now + new SimDuration((long)problem.Duration[chosen, t]));
            }
        }

        return new Assignment(placements, cost) { Effort = (long)placements.Length * problem.Agents.Count };
    }

    /// <summary>A few instances of a large fleet, including the one that the rule would choose from all. No sort is
    /// empty.</summary>
    public virtual IEnumerable<int> Candidates(IReadOnlyList<ReadyInstances> sorts, RandomStream random) =>
        sorts.Select(static sort => sort.LeastLoaded);

    /// <summary>Chooses an agent for a task among the <paramref name="able"/> ones: at least one, in ascending
    /// order.</summary>
    protected abstract int Choose(AllocationProblem problem, int task, int[] able, RandomStream random);

    private static Strategy Of(string name, string description, Func<string, IAllocator> rule) =>
        new(name, StrategyFamily.Central, description) { Allocator = _ => rule(name) };

    private sealed class RoundRobin(string name) : RoutingRule(name)
    {
        private int _last = -1;

        public override IEnumerable<int> Candidates(IReadOnlyList<ReadyInstances> sorts, RandomStream random) =>
            sorts.Select(sort => _last < 0 ? sort.LeastLoaded : sort.After(_last));

        /// <summary>The next agent by number after the last one, whoever is able.</summary>
        protected override int Choose(AllocationProblem problem, int task, int[] able, RandomStream random)
        {
            int NumberOf(int agent) => problem.Agents[agent].Id.Index;
            int chosen = _last < 0 ? able[0] : able.MinBy(agent => (NumberOf(agent) <= _last, NumberOf(agent)));
            _last = NumberOf(chosen);
            return chosen;
        }
    }

    private sealed class LeastLoaded(string name) : RoutingRule(name)
    {
        protected override int Choose(AllocationProblem problem, int task, int[] able, RandomStream random) =>
            able.MinBy(a => problem.Agents[a].FreeFrom.Count);
    }

    /// <summary>Mitzenmacher, The power of two choices in randomized load balancing, IEEE TPDS 12(10), 2001.</summary>
    private sealed class TwoChoices(string name) : RoutingRule(name)
    {
        public override IEnumerable<int> Candidates(IReadOnlyList<ReadyInstances> sorts, RandomStream random)
        {
            if (sorts.Count == 0)
            {
                return [];
            }

            (int one, int other) = Draw(sorts.Sum(static sort => sort.Count), random);
            return one == other ? [At(one)] : [At(one), At(other)];

            int At(int place)
            {
                int sort = 0;
                while (place >= sorts[sort].Count)
                {
                    place -= sorts[sort++].Count;
                }

                return sorts[sort][place];
            }
        }

        protected override int Choose(AllocationProblem problem, int task, int[] able, RandomStream random)
        {
            (int one, int other) = Draw(able.Length, random);
            return problem.Agents[able[other]].FreeFrom.Count < problem.Agents[able[one]].FreeFrom.Count
                ? able[other]
                : able[one];
        }

        /// <summary>Two numbers below a count, which differ unless the count is 1.</summary>
        private static (int One, int Other) Draw(int count, RandomStream random)
        {
            int one = random.NextInt(count);
            return (one, count == 1 ? one : (one + 1 + random.NextInt(count - 1)) % count);
        }
    }

    private sealed class LeastCost(string name) : RoutingRule(name)
    {
        protected override int Choose(AllocationProblem problem, int task, int[] able, RandomStream random) =>
            able.OrderBy(a => problem.Cost[a, task]).ThenBy(a => problem.Agents[a].FreeFrom.Count).First();
    }
}
