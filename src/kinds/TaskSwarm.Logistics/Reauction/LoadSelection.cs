using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;

namespace TaskSwarm.Logistics.Reauction;

internal enum RoundKind
{
    /// <summary>A cluster of related loads is withdrawn and auctioned, one load after the other.</summary>
    Cluster,

    /// <summary>All loads of a vehicle with few loads are offered to the others.</summary>
    Fleet,

    /// <summary>Two vehicles swap one load each.</summary>
    Swap,
}

/// <summary>A string of stops around a request that a vehicle is asked to offer.</summary>
internal readonly record struct StringOfStops(int Vehicle, int Request, int Stops);

/// <summary>Chooses the loads that are withdrawn in a round of re-auction.</summary>
internal sealed class LoadSelection(AuctionState state, ReauctionOptions options)
{
    /// <summary>Maximum length of the string of stops that one vehicle is asked to offer.</summary>
    private const int LongestString = 10;

    /// <summary>One in so many rounds is a fleet round, and one a swap.</summary>
    private const int Period = 10;

    [Transient]
    private Relatedness? _relatedness;

    public RoundKind KindOf(int round) => (round % Period) switch
    {
        0 => RoundKind.Fleet,
        Period / 2 when options.Swaps => RoundKind.Swap,
        _ => RoundKind.Cluster,
    };

    /// <summary>At most one string for each vehicle; none if no vehicle has suitable loads.</summary>
    public List<StringOfStops> Choose(RoundKind kind, RandomStream random) => kind switch
    {
        RoundKind.Fleet => SmallRoute(random),
        RoundKind.Swap => Pair(random),
        _ => Cluster(random),
    };

    /// <summary>Invalidates the neighbour lists after a change of the requests.</summary>
    public void ForgetNeighbours() => _relatedness = null;

    private List<StringOfStops> Cluster(RandomStream random)
    {
        double meanStops = Math.Max(1.0, 2.0 * state.Count / Math.Max(1, state.VehiclesUsed));
        double longest = Math.Min(LongestString, meanStops);
        double maxStrings = (4.0 * options.ClusterSize / (1 + longest)) - 1;
        int count = Math.Max(1, (int)random.NextUniform(1, maxStrings + 1));
        TransportRequest seed = state.OpenCount > 0
            ? state.Request(state.Open.ElementAt(random.NextInt(state.OpenCount)))
            : AnyRequest(random);
        return
        [
            .. HeldAround(seed, random).DistinctBy(state.HolderOf).Take(count).Select(id =>
            {
                double max = Math.Min(2.0 * state.HeldBy(state.HolderOf(id)), longest);
                return StringAt(id, (int)random.NextUniform(1, max + 1));
            }),
        ];
    }

    /// <summary>The whole route with the fewest loads among the holders of three random requests.</summary>
    private List<StringOfStops> SmallRoute(RandomStream random)
    {
        int[] holders = [.. Enumerable.Range(0, 3).Select(_ => AnyRequest(random).Id).Where(IsHeld)
            .Select(state.HolderOf).OrderBy(state.HeldBy)];
        return holders is [int smallest, ..]
            ? [StringAt(state.Requests.First(r => state.HolderOf(r.Id) == smallest).Id, int.MaxValue)]
            : [];
    }

    private List<StringOfStops> Pair(RandomStream random)
    {
        TransportRequest first = AnyRequest(random);
        int holder = state.HolderOf(first.Id);
        int[] others = [.. HeldAround(first, random).Where(id => state.HolderOf(id) != holder).Take(8)];
        return IsHeld(first.Id) && others.Length > 0
            ? [StringAt(first.Id, 1), StringAt(others[random.NextInt(others.Length)], 1)]
            : [];
    }

    private StringOfStops StringAt(int request, int stops) => new(state.HolderOf(request), request, stops);

    private TransportRequest AnyRequest(RandomStream random) => state.Requests.ElementAt(random.NextInt(state.Count));

    /// <summary>The held requests near a random end of a request, nearest first.</summary>
    private IEnumerable<int> HeldAround(TransportRequest request, RandomStream random)
    {
        _relatedness ??= new Relatedness([.. state.Requests.Select(state.WithoutDepot)], 12 * options.ClusterSize);
        return _relatedness.Around(state.WithoutDepot(request), delivery: random.NextInt(2) == 0).Where(IsHeld);
    }

    /// <summary>Whether a vehicle that answers holds a request.</summary>
    private bool IsHeld(int request) =>
        state.Knows(request) && state.HolderOf(request) is not AuctionState.Nobody and int holder
        && !state.IsAbsent(holder);
}
