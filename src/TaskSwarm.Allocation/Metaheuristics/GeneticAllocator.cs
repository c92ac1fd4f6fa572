using TaskSwarm.Allocation.GeneralizedAssignment;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Allocation.Metaheuristics;

/// <summary>
/// A memetic algorithm (Holland 1975; Moscato 1989): tournament selection, order-preserving crossover, mutation,
/// elitism, and local search on every individual. If times matter, individuals are activity lists, decoded by a list
/// schedule and improved by forward-backward shifts (Hartmann 1998; Valls et al. 2005), in job shops also by tabu
/// search on the critical path. Where agents travel, children inherit routes, and <see cref="RouteMoves"/> improve
/// them. If only costs and budgets matter, individuals are vectors of agents (Chu and Beasley, Computers and Operations
/// Research 24, 1997), initialised from Lagrangian prices and improved by shifts, swaps and ejections. Not optimal, but
/// never worse than <c>static</c>, <c>load-balancing</c> or <c>heft</c>, whose plans are in the initial population.
/// </summary>
internal sealed class GeneticAllocator(StrategyOptions options) : SearchAllocator("genetic", 1_000_000)
{
    protected override Assignment Schedule(AllocationProblem problem, RandomStream random) =>
        new ScheduleEvolution(problem, random, options).Run();

    protected override Assignment Assign(GapModel model, RandomStream random)
    {
        int size = options.Population > 0 ? Math.Max(4, options.Population) : 30;
        var relaxation = new LagrangianRelaxation(model);
        List<GapSolution> people = [.. relaxation.Solutions(Math.Max(20, (int)(200 * Math.Min(1, options.Effort))))];
        long effort = relaxation.Effort + people.Sum(p => p.Effort);
        people = [.. people.OrderBy(p => p.Value).Take(size)];
        long scale = 4L * model.Tasks * (model.Tasks + model.Agents);
        long children = (long)(options.Effort * Math.Clamp(300_000_000 / scale, 20, 3000));
        if (options.Generations > 0)
        {
            children = (long)options.Generations * size;
        }

        for (long i = 0; i < children && people[0].Value - model.Bound > 1e-9; i++)
        {
            GapSolution child = Child(model, Fitter(people, random), Fitter(people, random), random);
            effort += child.Effort;
            bool isNew = !people.Exists(p => p.Value == child.Value && p.Agent.AsSpan().SequenceEqual(child.Agent));
            if (isNew && (people.Count < size || child.Value < people[^1].Value))
            {
                int at = people.FindIndex(p => p.Value > child.Value);
                people.Insert(at < 0 ? people.Count : at, child);
                people.RemoveRange(Math.Min(size, people.Count), Math.Max(0, people.Count - size));
            }
        }

        return model.Answer(people[0], effort, random);
    }

    private static GapSolution Fitter(List<GapSolution> people, RandomStream random) =>
        people[Math.Min(random.NextInt(people.Count), random.NextInt(people.Count))];

    // Each task keeps the agent of a parent if the budget allows; then some are removed, and the rest placed.
    private static GapSolution Child(GapModel model, GapSolution mother, GapSolution father, RandomStream random)
    {
        var child = new GapSolution(model);
        int[] order = random.Shuffled(Enumerable.Range(0, model.Tasks));
        int torn = random.NextInt(Math.Max(2, model.Tasks / 8));
        for (int i = torn; i < order.Length; i++)
        {
            int task = order[i];
            bool first = random.NextUInt64() >> 63 == 0;
            int one = first ? mother.Agent[task] : father.Agent[task];
            int other = first ? father.Agent[task] : mother.Agent[task];
            int agent = child.Fits(task, one) ? one : other;
            if (child.Fits(task, agent))
            {
                child.Move(task, agent);
            }
        }

        child.SettleRest(order);
        child.Improve();
        return child;
    }
}

/// <summary>The genetic algorithm on activity lists.</summary>
internal sealed class ScheduleEvolution(AllocationProblem problem, RandomStream random, StrategyOptions options)
{
    private const int Elite = 2;
    private readonly ScheduleSearch _search = new(problem, random, options.Effort, isMemetic: true);
    private readonly bool[] _taken = new bool[problem.Tasks.Count];

    /// <summary>Runs until the effort limit.</summary>
    public Assignment Run()
    {
        int size = options.Population > 0 ? Math.Max(Elite + 2, options.Population) : _search.Population;
        List<ActivityList> people = [.. _search.Seeds()];
        while (people.Count < size && !_search.IsOver)
        {
            people.Add(people.Count % 2 == 0 ? _search.Noisy() : Mutated(people[random.NextInt(people.Count)]));
        }

        int generations = options.Generations > 0 ? options.Generations : int.MaxValue;
        for (int g = 0; g < generations && !_search.IsOver; g++)
        {
            List<ActivityList> next = [.. people.OrderBy(p => p.Value).Take(Elite)];
            while (next.Count < size && !_search.IsOver)
            {
                (ActivityList mother, ActivityList father) = (Fittest(people), Fittest(people));
                next.Add(_search.Crossed(mother, father) ?? Child(mother, father));
            }

            people = next;
        }

        return _search.Answer();
    }

    private ActivityList Fittest(List<ActivityList> people)
    {
        ActivityList best = people[random.NextInt(people.Count)];
        for (int i = 0; i < 2; i++)
        {
            ActivityList other = people[random.NextInt(people.Count)];
            if (other.Value < best.Value)
            {
                best = other;
            }
        }

        return best;
    }

    private ActivityList Mutated(ActivityList plan) => _search.Varied(plan, 1 + random.NextInt(4));

    /// <summary>
    /// Two-point crossover that respects precedence (Hartmann, Naval Research Logistics 45, 1998): the first section in
    /// the mother's order, the second in the father's, the rest in the mother's.
    /// </summary>
    private ActivityList Child(ActivityList mother, ActivityList father)
    {
        int count = mother.Order.Length;
        int one = random.NextInt(count + 1);
        int two = random.NextInt(count + 1);
        (one, two) = one < two ? (one, two) : (two, one);
        int[] order = new int[count];
        Array.Clear(_taken);
        int at = 0;
        foreach ((int[] from, int until) in new[] { (mother.Order, one), (father.Order, two), (mother.Order, count) })
        {
            for (int i = 0; i < count && at < until; i++)
            {
                if (!_taken[from[i]])
                {
                    _taken[from[i]] = true;
                    order[at++] = from[i];
                }
            }
        }

        int[] agents = [.. mother.Agents];
        for (int t = 0; t < count; t++)
        {
            if (random.NextUInt64() >> 63 != 0)
            {
                agents[t] = father.Agents[t];
            }
        }

        return _search.Varied(order, agents, random.NextInt(4));
    }
}
