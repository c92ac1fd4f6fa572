using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Routing;

namespace TaskSwarm.Logistics.Futures;

/// <summary>Plans all routes for a dispatcher that draws futures under a strategy without a router. Before the day it
/// searches as long as trades would, and during the day only briefly.</summary>
internal sealed class QuickRouter(string name, double effort) : ITermsRouter
{
    private const double SearchPerRequest = 4000;

    /// <summary>A plan during the day goes on from the last one, and the next follows soon.</summary>
    private const double SearchPerRequestAgain = 100;

    /// <summary>Problems with fewer requests need less for each.</summary>
    private const double LargeProblem = 150;

    /// <summary>The table of trips has the square of them.</summary>
    private const int MaxPlaces = 4000;

    public string Name => name;

    public string? Objection(RoutingProblem problem) => problem.Places().Count > MaxPlaces
        ? FormattableString.Invariant($"futures are planned for up to {MaxPlaces} places")
        : null;

    public RoutingPlan Plan(RoutingProblem problem, RandomStream random) =>
        Plan(problem, PlanTerms.None, showsProgress: false, random);

    public RoutingPlan Plan(RoutingProblem problem, PlanTerms terms, bool showsProgress, RandomStream random)
    {
        // Only the plan before the day shows its progress.
        int count = problem.Requests.Count;
        double search = showsProgress ? SearchPerRequest * Math.Min(1, count / LargeProblem) : SearchPerRequestAgain;
        Cooling cooling = showsProgress ? new(2.5, 0.05, 0.7) : new(0.6, 0.05, 0);
        return new RouteSearch(problem, terms) { ShowsProgress = showsProgress, Passes = [cooling] }
            .Run(effort * search * count, random);
    }
}
