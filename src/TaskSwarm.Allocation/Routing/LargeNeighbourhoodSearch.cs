using TaskSwarm.Kernel.Routing;
using static System.FormattableString;

namespace TaskSwarm.Allocation.Routing;

/// <summary>
/// Insertion and large neighbourhood search for pickup and delivery with time windows: removes strings of neighbouring
/// stops and reinserts their requests at the cheapest position, with blinks; accepts worse plans as in simulated
/// annealing (slack induction by string removals, SISR; Christiaens and Vanden Berghe, Transportation Science 54(2),
/// 2020; after Ropke and Pisinger, Transportation Science 40(4), 2006). If vehicles have a fixed cost, the fleet is
/// minimised first. Requests that fit into no tour get additional tours at the end. No bound on the distance from the
/// optimum.
/// </summary>
internal sealed class LargeNeighbourhoodSearch : IRouter
{
    private const int MaxPlaces = 4000;
    private const int MaxPairs = 4_000_000;

    /// <summary>Base number of steps at effort 1; each request adds more.</summary>
    private const double BaseSteps = 40_000;

    private const double StepsPerRequest = 2000;

    /// <summary>Relative increase of the steps for each stop of the mean route, which has more orders.</summary>
    private const double StepsPerStop = 0.1;

    /// <summary>Share of the steps spent on fleet minimisation; it stops after half of them without success.</summary>
    private const double FleetShare = 0.5;

    /// <summary>Every this many steps, the search tries to eliminate a whole route.</summary>
    private const int RouteStepEvery = 50;

    private readonly double _effort;

    /// <summary>Creates the search with an effort.</summary>
    /// <param name="effort">1 is the default; the number of steps is proportional to it.</param>
    public LargeNeighbourhoodSearch(double effort)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(effort);
        _effort = effort;
    }

    public string Name => "large-neighbourhood-search";

    public string? Objection(RoutingProblem problem)
    {
        long pairs = (long)problem.Requests.Count * problem.Vehicles.Count;
        return pairs > MaxPairs
            ? Invariant($"{Name} supports up to {MaxPairs} load-vehicle pairs, the problem has {pairs}")
            : problem.Places().Count is > MaxPlaces and int places
                ? Invariant($"{Name} supports up to {MaxPlaces} places, the problem has {places}")
                : null;
    }

    public RoutingPlan Plan(RoutingProblem problem, RandomStream random)
    {
        var model = new RoutingModel(problem);
        var search = new RuinAndRecreate(model, random);
        if (search.Movable > 0 && problem.Vehicles.Count > 0)
        {
            search.Recreate(double.PositiveInfinity, opens: true);
            search.Accept();
            Improve(problem, search, random);
            search.AddTours();
        }

        return new RoutingPlan(
            [.. search.Routes.Select(model.StopsOf)], search.Carriers, search.Cost, search.Effort);
    }

    private void Improve(RoutingProblem problem, RuinAndRecreate search, RandomStream random)
    {
        double stops = 2.0 * search.Movable / Math.Max(1, search.Active.Count);
        long steps = (long)(_effort * (BaseSteps + (StepsPerRequest * (1 + (StepsPerStop * stops)) * search.Movable)));
        double rate = problem.Vehicles.Average(v => (double)v.Vehicle.CostPerMillimetre);
        double mean = Math.Max(1, rate * search.Active.Sum(v => search.Routes[v].Length) / search.Movable);
        if (problem.Vehicles.Any(v => v.Vehicle.FixedCost > 0) || search.Absent.Count > 0)
        {
            long share = (long)(FleetShare * steps);
            long limit = search.Effort + (long)(FleetShare * (problem.EffortLimit - search.Effort));
            steps -= new FleetMinimisation(search, random).Run(
                new CoolingSchedule(mean, 0.01 * mean, share, search.Effort, limit), share / 2);
        }

        Anneal(search, random, new CoolingSchedule(mean, 0.01 * mean, steps, search.Effort, problem.EffortLimit));
    }

    private static void Anneal(RuinAndRecreate search, RandomStream random, CoolingSchedule cooling)
    {
        (Stop[][] best, long bestCost, int fewest) = (search.Save(), search.Cost, search.Absent.Count);
        int step = 0;
        while (!cooling.IsOver(search.Effort))
        {
            Interruption.ThrowIfRequested();
            double limit = search.Cost + random.NextExponential(cooling.Next());
            int absent = search.Absent.Count;
            bool isGood = ++step % RouteStepEvery == 0
                ? TryWithout(search, random, limit)
                : TryStrings(search, limit);
            if (!isGood || search.Absent.Count > absent)
            {
                search.Undo();
                continue;
            }

            search.Accept();
            if (search.Absent.Count < fewest || (search.Absent.Count == fewest && search.Cost < bestCost))
            {
                (best, bestCost, fewest) = (search.Save(), search.Cost, search.Absent.Count);
            }
        }

        search.Load(best);
    }

    private static bool TryStrings(RuinAndRecreate search, double limit)
    {
        int absent = search.Absent.Count;
        search.Ruin();
        return search.Recreate(absent > 0 ? double.PositiveInfinity : limit, opens: true)
            && (search.Cost <= limit || search.Absent.Count < absent);
    }

    /// <summary>Tries to move the requests of the shortest of three routes to other routes.</summary>
    private static bool TryWithout(RuinAndRecreate search, RandomStream random, double limit)
    {
        int shortest = -1;
        for (int attempt = 0; attempt < 3 && search.Active.Count > 0; attempt++)
        {
            int v = search.Active[random.NextInt(search.Active.Count)];
            if (search.CanBeEmptied(v) && (shortest < 0 || search.Routes[v].Count < search.Routes[shortest].Count))
            {
                shortest = v;
            }
        }

        if (shortest < 0)
        {
            return false;
        }

        search.Empty(shortest);
        return search.Recreate(limit, opens: false, shortest) && search.Cost <= limit;
    }
}

/// <summary>
/// The cooling schedule of simulated annealing: the temperature falls by a constant factor per step, over a number of
/// steps or of tried insertions, whichever ends first. Temperatures are in units of cost.
/// </summary>
internal sealed class CoolingSchedule(double start, double end, long steps, long effortFrom, long effortTo)
{
    private const int StepsBetweenLooks = 64;

    private long _step;
    private double _temperature;

    public bool IsOver(long effort)
    {
        if (_step % StepsBetweenLooks == 0)
        {
            double bySteps = (double)_step / steps;
            double byEffort = (double)(effort - effortFrom) / Math.Max(1, effortTo - effortFrom);
            _temperature = start * Math.Pow(end / start, Math.Clamp(Math.Max(bySteps, byEffort), 0, 1));
        }

        return _step >= steps || effort >= effortTo;
    }

    /// <summary>Advances one step.</summary>
    /// <returns>The temperature of the step, in units of cost.</returns>
    public double Next()
    {
        _step++;
        return _temperature;
    }
}

/// <summary>The central form of pure routing strategies: rejects every other problem.</summary>
internal sealed class RoutesOnly(string name) : IAllocator
{
    public string Name => name;

    public string? Objection(AllocationProblem problem) =>
        $"{name} plans routes of vehicles that fetch and bring loads; the problem has tasks without loads";

    public Assignment Allocate(AllocationProblem problem, RandomStream random) =>
        throw new InvalidOperationException(Objection(problem));
}
