using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Routing;
using static System.FormattableString;

namespace TaskSwarm.Allocation.Routing;

/// <summary>One <see cref="RouteSearch"/> over the whole fleet.</summary>
internal sealed class LargeNeighbourhoodSearch : ITermsRouter
{
    private const int MaxPlaces = 4000;
    private const int MaxPairs = 4_000_000;

    /// <summary>The search at effort 1 grows with the requests up to this, about two minutes.</summary>
    private const double MaxSearch = 40e6;

    /// <summary>Windows and mixed fleets want more heat than tight packings. A long pass can get stuck, too.</summary>
    private static readonly Cooling[] Passes =
        [new(2, 0.05), new(1, 0.01), new(1, 0.03), new(0.4, 0.01), new(0.4, 0.005)];

    private readonly double _effort;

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
        if (pairs > MaxPairs)
        {
            return Invariant($"{Name} supports up to {MaxPairs} load-vehicle pairs, the problem has {pairs}");
        }

        if (problem.Places().Count is > MaxPlaces and int places)
        {
            return Invariant($"{Name} supports up to {MaxPlaces} places, the problem has {places}");
        }

        return null;
    }

    public RoutingPlan Plan(RoutingProblem problem, RandomStream random) =>
        Plan(problem, PlanTerms.None, showsProgress: false, random);

    public RoutingPlan Plan(RoutingProblem problem, PlanTerms terms, bool showsProgress, RandomStream random) =>
        new RouteSearch(problem, terms) { ShowsProgress = showsProgress, Passes = Passes }.Run(
            _effort * SearchFor(problem.Requests.Sum(request => request.Pickup is null ? 1 : 1.5)), random);

    /// <summary>Tuned on the X instances of Uchoa et al. (2017). A pickup counts as half a request.</summary>
    private static double SearchFor(double requests) =>
        Math.Min(MaxSearch, requests * requests * Math.Max(400, 5 * requests));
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
