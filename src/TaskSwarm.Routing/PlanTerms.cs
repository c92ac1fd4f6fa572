using TaskSwarm.Kernel.Routing;
using TaskSwarm.Routing.Slack;

namespace TaskSwarm.Routing;

/// <summary>What a planner is to respect beside the vehicles' own rules and costs. Prices are in the unit of a route's
/// cost; they steer the search, and are no part of a run's cost.</summary>
internal sealed record PlanTerms
{
    /// <summary>1 of the scenario's currency.</summary>
    public const double Unit = 1e9;

    /// <summary>What a microsecond of waiting counts where costs are equal otherwise: the smallest unit a second.
    /// </summary>
    public const double TieBreakPerMicro = 1e-6;

    public static PlanTerms None { get; } = new();

    /// <summary>The price of a day that is an hour longer than the fleet's mean; it grows with the square.</summary>
    public double Balance { get; init; }

    /// <summary>The price of a second until the last vehicle is back.</summary>
    public double Makespan { get; init; }

    /// <summary>By the number of a request: its tour leaves the depot no earlier than the start of this window, and
    /// does not wait for another request beyond its end. Tours that are under way are not bound.</summary>
    public IReadOnlyDictionary<int, TimeWindow> Departures { get; init; } = new SortedDictionary<int, TimeWindow>();

    /// <summary>Where an earlier plan has a request, by the request's number.</summary>
    public IReadOnlyDictionary<int, Placement> Kept { get; init; } = new SortedDictionary<int, Placement>();

    /// <summary>The price of moving a request of <see cref="Kept"/> to another vehicle or out of its order; null if
    /// such requests move only to make room for others.</summary>
    public long? MovePrice { get; init; }

    /// <summary>Prices the slack that a route lacks if days vary; null if they do not.</summary>
    public SlackTerm? Slack { get; init; }

    /// <summary>Prices the margin that a route lacks before the ends of its windows; null for none.</summary>
    public MarginTerm? Margin { get; init; }

    /// <summary>Whether, at equal cost, a vehicle that stands in its depot counts as starting an hour later. A load
    /// then waits for one on tour, and later orders can share its next tour.</summary>
    public bool PrefersVehiclesOnTour { get; init; }

    /// <summary>Whether a route's price is more than its vehicle's cost.</summary>
    public bool HasPrices => Kept.Count > 0 || Balance > 0 || Makespan > 0 || Slack is not null || Margin is not null;

    /// <summary>Names of the vehicles whose routes neither gain nor lose a stop.</summary>
    public IReadOnlySet<string> PinnedVehicles { get; init; } = new SortedSet<string>(StringComparer.Ordinal);

    /// <summary>Whether several requests outweigh one whose priority is less than the sum of theirs.</summary>
    public bool SumsPriorities { get; init; }

    /// <summary>A request that may stay unserved at a price is less important than all others.</summary>
    public static int PriorityOf(TransportRequest request) =>
        request.CostIfUnserved is null ? request.Priority : short.MinValue;

    /// <summary>The sum of <see cref="TransportRequest.CostIfUnserved"/>.</summary>
    public static double CostOfLeavingOut(IEnumerable<TransportRequest> requests) =>
        requests.Sum(static request => (double)(request.CostIfUnserved ?? 0));

    /// <summary>A request's rank by priority. At equal priority, a request of a kept plan ranks above a new one, so
    /// that it does not give way to a cheaper one.</summary>
    public int RankOf(TransportRequest request) => (2 * PriorityOf(request)) + (Kept.ContainsKey(request.Id) ? 1 : 0);

    /// <summary>What a plan loses by leaving out some requests. Of two such lists, the lexicographically lesser is
    /// better. They hold the ranks, highest first; or the sum of the priorities, the number of requests, and the number
    /// of those that a kept plan has promised. Requests with a price count in <see cref="CostOfLeavingOut"/> instead.
    /// </summary>
    public int[] LossOf(IEnumerable<TransportRequest> leftOut)
    {
        leftOut = leftOut.Where(static request => request.CostIfUnserved is null);
        if (!SumsPriorities)
        {
            int[] ranks = [.. leftOut.Select(RankOf)];
            Array.Sort(ranks);
            Array.Reverse(ranks);
            return ranks;
        }

        (int sum, int count, int promised) = (0, 0, 0);
        foreach (TransportRequest request in leftOut)
        {
            sum += Math.Max(0, request.Priority);
            count++;
            promised += MovePrice != 0 && Kept.ContainsKey(request.Id) ? 1 : 0;
        }

        return count == 0 ? [] : [sum, count, promised];
    }
}

/// <summary>The place of a request in an earlier plan: its vehicle's name, and the index of its last stop in that
/// route. If pinned, it stays there at any price.</summary>
internal readonly record struct Placement(string Vehicle, int Rank, bool IsPinned);
