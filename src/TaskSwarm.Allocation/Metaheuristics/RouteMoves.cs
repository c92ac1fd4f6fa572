using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Allocation.Metaheuristics;

/// <summary>
/// The moves of a <see cref="ScheduleSearch"/> where agents travel: ruin and recreate (Schrimpf et al., Journal of
/// Computational Physics 159, 2000). A task that is shifted at random lands far from its neighbours, so that almost
/// every such move is lost.
/// </summary>
internal sealed class RouteMoves
{
    private const int MaxRemoved = 10;

    private readonly AllocationProblem _problem;
    private readonly RandomStream _random;
    private readonly QueueValuation[] _valuations;
    private readonly List<int>[] _routes;
    private readonly QueueValue[] _values;
    private readonly bool _isDetourEnough;
    private long _sorted;

    public RouteMoves(AllocationProblem problem, RandomStream random)
    {
        _problem = problem;
        _random = random;
        var empty = new Timetable(problem);
        _valuations =
        [
            .. problem.Agents.Select((_, agent) => new QueueValuation(
                problem, agent, travels: true, task => empty.InputsAt(task, agent),
                (task, start, end) => problem.Objective.AddTask(0, problem.Tasks[task], start, end))),
        ];
        _routes = [.. problem.Agents.Select(_ => new List<int>())];
        _values = new QueueValue[_routes.Length];
        _isDetourEnough = QueueValuation.IsDetourEnough(problem);
    }

    /// <summary>Placements tried so far.</summary>
    public long Effort => _sorted + _valuations.Sum(valuation => valuation.Effort);

    /// <summary>Whether agents travel in straight lines, and no route depends on the times of another.</summary>
    public static bool Fits(AllocationProblem problem) => problem.HasPlaces && !problem.HasPrecedence
        && !problem.Tasks.Any(task => task.IsCoalition) && problem.Agents.All(agent => agent.Slots == 1);

    /// <summary>A plan in which each task in turn goes where it adds least.</summary>
    public (int[] Order, int[] Agents) Built(IEnumerable<int> order) => Recreate([], [.. order]);

    /// <summary>Takes a few tasks that are near each other out of a plan, and inserts them again.</summary>
    public (int[] Order, int[] Agents) Varied(ActivityList plan)
    {
        int seed = _random.NextInt(plan.Order.Length);
        int agent = Math.Max(0, plan.Agents[seed]);
        int count = 1 + _random.NextInt(MaxRemoved);
        IEnumerable<int> open = _random.Shuffled(plan.Order.Where(task => plan.Agents[task] < 0));

        // Near tasks mend detours; any tasks balance the routes.
        int[] removed = _random.NextInt(3) == 0
            ? [.. _random.Shuffled(plan.Order).Take(count)]
            : [.. plan.Order.OrderBy(task => _problem.TravelMicros(agent, seed, task)).Take(count)];
        _sorted += plan.Order.Length;
        return Recreate(
            plan.Order.Except(removed).Select(task => (task, plan.Agents[task])),
            _random.Shuffled(removed.Union(open.Take(MaxRemoved))));
    }

    /// <summary>A child with some routes of its mother, and the other agents' routes of its father (after Nagata and
    /// Kobayashi, PPSN XI, 2010).</summary>
    public (int[] Order, int[] Agents) Crossed(ActivityList mother, ActivityList father)
    {
        bool[] isMothers = [.. _routes.Select(_ => _random.NextInt(2) == 0)];
        bool IsKept(int task) => mother.Agents[task] >= 0 && isMothers[mother.Agents[task]];
        bool IsInherited(int task) => !IsKept(task) && father.Agents[task] >= 0 && !isMothers[father.Agents[task]];
        return Recreate(
            [
                .. mother.Order.Where(IsKept).Select(task => (task, mother.Agents[task])),
                .. father.Order.Where(IsInherited).Select(task => (task, father.Agents[task])),
            ],
            _random.Shuffled(mother.Order.Where(task => !IsKept(task) && !IsInherited(task))));
    }

    private static double Power(double x)
    {
        double square = x * x;
        return square * square * square * square;
    }

    /// <summary>How much the 8-norm of some amounts rises as one of them changes. Unlike their maximum, it rises with
    /// each.</summary>
    private static double RiseOfNorm(double sumOfPowers, double before, double after)
    {
        static double Root(double x) => Math.Sqrt(Math.Sqrt(Math.Sqrt(x)));
        return Root(Math.Max(0, sumOfPowers - Power(before)) + Power(after)) - Root(sumOfPowers);
    }

    private (int[] Order, int[] Agents) Recreate(IEnumerable<(int Task, int Agent)> kept, int[] removed)
    {
        foreach (List<int> route in _routes)
        {
            route.Clear();
        }

        foreach ((int task, int agent) in kept.Where(one => one.Agent >= 0))
        {
            _routes[agent].Add(task);
        }

        for (int agent = 0; agent < _routes.Length; agent++)
        {
            _values[agent] = _valuations[agent].ValueOf(_routes[agent]) ?? default;
        }

        foreach (int task in removed)
        {
            Insert(task);
        }

        int[] agents = [.. _problem.Tasks.Select(_ => -1)];
        foreach ((int agent, List<int> route) in _routes.Index())
        {
            route.ForEach(task => agents[task] = agent);
        }

        return ([.. _routes.SelectMany(route => route).Union(Enumerable.Range(0, agents.Length))], agents);
    }

    private void Insert(int task)
    {
        AllocationObjective weights = _problem.Objective;
        double ends = _values.Sum(value => Power(value.Seconds));
        double loads = _values.Sum(value => Power(value.Load));
        (double Rise, int Agent, int Place, QueueValue Value) best = (weights.Unplaced, -1, 0, default);
        for (int agent = 0; agent < _routes.Length; agent++)
        {
            QueueValue before = _values[agent];
            foreach (int place in _problem.CanDo(agent, task) ? PlacesFor(task, agent) : [])
            {
                if (_valuations[agent].ValueWith(_routes[agent], task, place) is { } after && after.Sum - before.Sum
                    + (weights.Makespan * RiseOfNorm(ends, before.Seconds, after.Seconds))
                    + (weights.Imbalance * RiseOfNorm(loads, before.Load, after.Load)) is var rise && rise <= best.Rise)
                {
                    best = (rise, agent, place, after);
                }
            }
        }

        if (best.Agent >= 0)
        {
            _routes[best.Agent].Insert(best.Place, task);
            _values[best.Agent] = best.Value;
        }
    }

    private IEnumerable<int> PlacesFor(int task, int agent) => _isDetourEnough
        ? [_valuations[agent].PlaceOfLeastDetour(_routes[agent], task)]
        : Enumerable.Range(0, _routes[agent].Count + 1);
}
