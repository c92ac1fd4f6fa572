using System.Runtime.ExceptionServices;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;

namespace TaskSwarm.Routing.Futures;

/// <summary>What <see cref="SampledFutures"/> has decided.</summary>
/// <param name="Plan">Routes for all known requests, also for those that wait.</param>
/// <param name="Stays">By vehicle, whether it waits for the next decision: in its depot with its first tour, or on the
/// road after its last stop. Its route allows that.</param>
/// <param name="Futures">The number of futures.</param>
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
/// settled first, and bind all futures in the next round (after Lan et al., Transportation Science 59, 2025). Futures
/// are planned on all cores; the result depends only on the input and the random stream.
/// </summary>
/// <param name="draw">Draws the requests of one future, each with its <see cref="TransportRequest.ReleaseMicros"/>.
/// Their numbers do not matter.</param>
public sealed class SampledFutures(Func<RandomStream, IReadOnlyList<TransportRequest>> draw)
{
    /// <summary>The futures at effort 1, and the fewest that make a vote.</summary>
    private const double UsualFutures = 30;
    private const int FewestFutures = 7;

    /// <summary>There is a round for so many futures.</summary>
    private const double FuturesForRound = 6;
    private const int MaxRounds = 8;

    /// <summary>The search of a future in a round, for each of its requests, at effort 1. Beyond so many requests it
    /// grows no further, which bounds the time of a decision.</summary>
    private const double SearchPerRequest = 120;
    private const int MaxCounted = 200;

    /// <summary>The plan that is driven gets this share of the futures' search, and at least that of so many futures;
    /// if nothing may wait, it gets all.</summary>
    private const double FinalShare = 0.15;
    private const double FewestFinalSearches = 4;

    /// <summary>In the first round, a vote settles a request only if it differs from a tie by this share of the
    /// futures. The margin falls to nothing in the last.</summary>
    private const double FirstMargin = 0.35;

    private static readonly Cooling First = new(1, 0.08, Fleet: 0);
    private static readonly Cooling Again = new(0.6, 0.08, Fleet: 0);

    /// <summary>Scales the work of a decision, which is about ten seconds of processor time for 100 known and 100 drawn
    /// requests at 1. More effort buys more futures, more rounds and better plans.</summary>
    public double Effort
    {
        get;
        init => field = value > 0 ? value : throw new ArgumentOutOfRangeException(nameof(value), "must be above 0");
    } = 1;

    internal PlanTerms Terms { get; init; } = PlanTerms.None;

    /// <summary>An odd number, so that no vote is a tie.</summary>
    private int Futures => (int)Math.Max(FewestFutures, UsualFutures * StableMath.Pow(Effort, 1.0 / 3)) | 1;

    private int Rounds => (int)Math.Clamp(Futures / FuturesForRound, 1, MaxRounds);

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
        RoutingPlan start = choices.Search(null, [], mayWait ? search : search * Futures * Rounds, First, searches);
        if (!mayWait)
        {
            return DispatchPlan.Without(start);
        }

        Future[] futures = [.. Enumerable.Range(0, Futures).Select(_ => new Future(choices, draw(draws), start))];
        int[] votesToWait = Vote(choices, futures, searches);
        double finalSearch = search * Math.Max(FewestFinalSearches, FinalShare * Futures * Rounds);
        RoutingPlan plan = choices.Search(start, [], finalSearch, First, searches);
        bool Stays(VehicleState vehicle, int index) => vehicle.Start.InDepot
            ? choices.WaitsInDepot(plan, index)
            : plan.Routes[index].Count == 0 && 2 * futures.Count(future => future.HasMoreFor(index)) > Futures
                && choices.Delayed(plan, index).IsFeasible;

        // No saving is worth a request.
        return plan.Unplaced.Count > start.Unplaced.Count
            ? DispatchPlan.Without(start)
            : new DispatchPlan(plan, [.. problem.Vehicles.Select(Stays)], Futures, votesToWait);
    }

    private static void OnAllCores(int count, Action<int> work)
    {
        try
        {
#pragma warning disable RS0030 // Each future has its own stream and its own plan, so their order does not matter.
            Parallel.For(0, count, work);
#pragma warning restore RS0030
        }
        catch (AggregateException e)
        {
            ExceptionDispatchInfo.Throw(e.InnerExceptions[0]);
        }
    }

    /// <summary>The search of one future in one round; all together grow with the effort.</summary>
    private double SearchFor(int requests) => Effort * SearchPerRequest * Math.Min(requests, MaxCounted)
        * (UsualFutures / Futures) * (UsualFutures / FuturesForRound / Rounds);

    /// <summary>Sends or holds each known request.</summary>
    /// <returns>See <see cref="DispatchPlan.VotesToWait"/>.</returns>
    private int[] Vote(DispatchChoices choices, Future[] futures, RandomStream random)
    {
        int[] votesToWait = new int[choices.Known.Count];
        for (int round = 1; round == 1 || choices.Undecided.Length > 0; round++)
        {
            Cooling cooling = round == 1 ? First : Again;
            ulong seed = random.NextUInt64();
            OnAllCores(futures.Length, index =>
                futures[index].Plan(SearchFor(futures[index].Size), cooling, new RandomStream(seed, (ulong)index)));

            double margin = FirstMargin * (Rounds - round) / Math.Max(1, Rounds - 1);
            foreach (int request in choices.Undecided)
            {
                votesToWait[request] = futures.Count(future => !future.Leaving.Contains(choices.Known[request].Id));
                double share = (double)votesToWait[request] / futures.Length;
                if (share > 0.5 + margin)
                {
                    choices.Hold(request);
                }
                else if (share < 0.5 - margin)
                {
                    choices.Send(request);
                }
            }
        }

        return votesToWait;
    }
}
