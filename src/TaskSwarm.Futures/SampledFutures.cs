using System.Runtime.ExceptionServices;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Routing;

namespace TaskSwarm.Futures;

/// <summary>What <see cref="SampledFutures"/> has decided.</summary>
/// <param name="Plan">Routes for all known requests, also for those that wait.</param>
/// <param name="Stays">By vehicle, whether it waits for the next decision: in its depot with its first tour, or on the
/// road after its last stop. Its route allows that.</param>
/// <param name="Futures">The number of futures in a vote.</param>
/// <param name="VotesToWait">By request, in how many of them it did not leave now when that was settled.</param>
public sealed record DispatchPlan(
    RoutingPlan Plan, IReadOnlyList<bool> Stays, int Futures, IReadOnlyList<int> VotesToWait)
{
    /// <summary>A plan without futures, in which nothing waits.</summary>
    internal static DispatchPlan Without(RoutingPlan plan) =>
        new(plan, new bool[plan.Routes.Count], Futures: 0, new int[plan.Carriers.Count]);
}

/// <summary>
/// Decides which requests leave now, and which wait for others that may still come. It draws futures, and plans each
/// together with the known requests. A request leaves if it does so in most of these plans. The clearest votes are
/// settled first, and bind the futures of the next round (after Lan et al., Transportation Science 58, 2024). Futures
/// are planned on all cores; the result depends only on the input and the random stream.
/// </summary>
/// <param name="draw">Draws the requests of one future, each with its <see cref="TransportRequest.ReleaseMicros"/>.
/// Their numbers do not matter.</param>
public sealed class SampledFutures(Func<RandomStream, IReadOnlyList<TransportRequest>> draw)
{
    /// <summary>The rounds at effort 1, and the futures in each. They grow with these powers of the effort, and the
    /// search of a future with the rest.</summary>
    private const double UsualRounds = 7;
    private const double UsualFutures = 17;
    private const double GrowthOfRounds = 0.25;
    private const double GrowthOfFutures = 0.35;
    private const int FewestFutures = 7;

    /// <summary>The search of a future, for each of its requests, at effort 1. Beyond so many requests it
    /// grows no further, which bounds the time of a decision.</summary>
    private const double SearchPerRequest = 160;
    private const int MaxCounted = 200;

    /// <summary>The plan that is driven gets this share of the futures' search, and at least that of so many futures;
    /// if nothing may wait, it gets all.</summary>
    private const double FinalShare = 0.1;
    private const double FewestFinalSearches = 4;

    /// <summary>In the first round, a request is sent only if at most this share of the futures hold it, and held only
    /// if as few send it. Both bounds close in on the last share, which is above a half: requests that are held one by
    /// one would leave the tours that must go half empty.</summary>
    private const double FirstDissent = 0.15;
    private const double LastShareToHold = 0.55;

    private static readonly Cooling Cooling = new(1, 0.08, Fleet: 0);

    /// <summary>Scales the work of a decision, which is about ten seconds of processor time for 100 known and 100 drawn
    /// requests at 1. More effort buys more futures, more rounds and better plans.</summary>
    public double Effort
    {
        get;
        init => field = value > 0 ? value : throw new ArgumentOutOfRangeException(nameof(value), "must be above 0");
    } = 1;

    internal PlanTerms Terms { get; init; } = PlanTerms.None;

    private int Rounds => (int)Math.Max(1, UsualRounds * StableMath.Pow(Effort, GrowthOfRounds));

    private int Futures => (int)Math.Max(FewestFutures, UsualFutures * StableMath.Pow(Effort, GrowthOfFutures));

    /// <summary>Decides for the vehicles that can leave before the next decision.</summary>
    /// <param name="problem">The vehicles as they are, and the known requests.</param>
    /// <param name="nextDecision">When a vehicle that stays can leave next, microseconds;
    /// <see cref="TimeWindow.Latest"/> if nothing may wait.</param>
    /// <param name="random">The dispatcher's stream.</param>
    public DispatchPlan Decide(RoutingProblem problem, long nextDecision, RandomStream random)
    {
        ArgumentNullException.ThrowIfNull(problem);
        ArgumentNullException.ThrowIfNull(random);

        // Futures have a stream of their own, so they are the same however long the searches are.
        var draws = new RandomStream(random.NextUInt64(), 0);
        var searches = new RandomStream(random.NextUInt64(), 0);
        var choices = new DispatchChoices(problem, Terms, nextDecision);
        double search = SearchFor(choices.Known.Count);
        bool mayWait = nextDecision < TimeWindow.Latest;
        RoutingPlan start = choices.Search(null, [], mayWait ? search : search * Futures * Rounds, Cooling, searches);
        if (!mayWait)
        {
            return DispatchPlan.Without(start);
        }

        int[] votesToWait = new int[choices.Known.Count];
        Future[] futures = [];
        for (int round = 1; round == 1 || choices.Undecided.Length > 0; round++)
        {
            futures = PlanFutures(choices, start, draws, searches.NextUInt64());
            Vote(choices, futures, votesToWait, progress: Rounds == 1 ? 1 : (round - 1.0) / (Rounds - 1));
        }

        double finalSearch = search * Math.Max(FewestFinalSearches, FinalShare * Futures * Rounds);
        RoutingPlan plan = choices.Search(start, [], finalSearch, Cooling, searches);
        bool Stays(VehicleState vehicle, int index) => vehicle.Start.InDepot
            ? choices.WaitsInDepot(plan, index)
            : plan.Routes[index].Count == 0 && 2 * futures.Count(future => future.HasMoreFor(index)) > Futures
                && choices.Delayed(plan, index).IsFeasible;

        // No saving is worth a request.
        return plan.Unplaced.Count > start.Unplaced.Count
            ? DispatchPlan.Without(start)
            : new DispatchPlan(plan, [.. problem.Vehicles.Select(Stays)], Futures, votesToWait);
    }

    /// <summary>Sends or holds the requests whose votes are clear enough for the progress, from 0 to 1.</summary>
    private static void Vote(DispatchChoices choices, Future[] futures, int[] votesToWait, double progress)
    {
        double open = (1 - progress) * (1 - (2 * FirstDissent));
        double sendUpTo = FirstDissent + (progress * (LastShareToHold - FirstDissent));
        foreach (int request in choices.Undecided)
        {
            votesToWait[request] = futures.Count(future => !future.Leaving.Contains(choices.Known[request].Id));
            double share = (double)votesToWait[request] / futures.Length;
            if (share <= sendUpTo)
            {
                choices.Send(request);
            }
            else if (share > sendUpTo + open)
            {
                choices.Hold(request);
            }
        }
    }

    private static void OnAllCores(int count, Action<int> work)
    {
        try
        {
            // Each future has its own stream and its own plan, so their order does not matter.
            Parallel.For(0, count, work);
        }
        catch (AggregateException e)
        {
            ExceptionDispatchInfo.Throw(e.InnerExceptions[0]);
        }
    }

    /// <summary>The search of one future; all together grow with the effort.</summary>
    private double SearchFor(int requests) => Effort * SearchPerRequest * Math.Min(requests, MaxCounted)
        * (UsualFutures / Futures) * (UsualRounds / Rounds);

    private Future[] PlanFutures(DispatchChoices choices, RoutingPlan start, RandomStream draws, ulong seed)
    {
        IReadOnlyList<TransportRequest>[] drawn = [.. Enumerable.Range(0, Futures).Select(_ => draw(draws))];
        var futures = new Future[drawn.Length];
        OnAllCores(futures.Length, index =>
        {
            TransportRequest[] requests = Future.Numbered(drawn[index], choices);
            double search = SearchFor(choices.Known.Count + requests.Length);
            RoutingPlan plan = choices.Search(start, requests, search, Cooling, new RandomStream(seed, (ulong)index));
            futures[index] = new Future(choices, plan);
        });
        return futures;
    }
}
