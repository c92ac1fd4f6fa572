using System.Runtime.InteropServices;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Logistics.Reauction;

/// <summary>The auction of one round: withdrawn loads are awarded one after the other to the lowest bid. The depot is
/// the reference point for their order.</summary>
internal sealed class ClusterAuction(AuctionState state, Vec3 depot)
{
    /// <summary>Probability of ignoring a bid, to diversify repeated auctions.</summary>
    private const double BlinkRate = 0.01;

    private readonly List<TransportRequest> _cluster = [];
    private readonly List<(int Request, int Vehicle)> _withdrawn = [];
    [Transient]
    private readonly List<int> _bidders = [];
    private int _next;
    private int _excluded;
    private bool _hasStrangers;

    public RoundKind Kind { get; private set; }

    /// <summary>The vehicles whose plans the round has changed, with their costs before it.</summary>
    public SortedDictionary<int, long> CostsBefore { get; } = [];

    /// <summary>Change of the joint plan's cost in this round.</summary>
    public long Change => CostsBefore.Sum(c => state.CostOf(c.Key) - c.Value);

    public int Left => _cluster.Count - _next;

    /// <summary>Whether a withdrawn load has no vehicle.</summary>
    public bool HasDropped => _withdrawn.Exists(w => state.HolderOf(w.Request) == AuctionState.Nobody);

    /// <summary>Begins a round in which some strings are asked for. A cluster includes the unassigned loads.</summary>
    public void Open(RoundKind kind, List<StringOfStops> strings)
    {
        Kind = kind;
        _next = 0;
        _hasStrangers = false;
        _excluded = kind == RoundKind.Fleet && strings is [var emptied] ? emptied.Vehicle : AuctionState.Nobody;
        _withdrawn.Clear();
        _cluster.Clear();
        if (kind == RoundKind.Cluster)
        {
            _cluster.AddRange(state.Open.Select(state.Request));
        }

        CostsBefore.Clear();
        foreach (StringOfStops s in strings)
        {
            Touch(s.Vehicle);
        }
    }

    public void Withdraw(int vehicle, IReadOnlyList<int> requests)
    {
        foreach (int request in requests)
        {
            if (state.Knows(request) && state.HolderOf(request) == vehicle)
            {
                state.Assign(request, AuctionState.Nobody);
                _withdrawn.Add((request, vehicle));
                _cluster.Add(state.Request(request));
            }
            else
            {
                _hasStrangers = true; // Not in this auction, so it cannot be awarded: undo the round.
            }
        }
    }

    /// <summary>Draws the order of the awards; false if the withdrawn loads cannot be auctioned.</summary>
    public bool TryBeginBidding(RandomStream random)
    {
        if (_hasStrangers || _cluster.Count < (Kind == RoundKind.Swap ? 2 : 1))
        {
            return false;
        }

        InsertionOrder.Sort(CollectionsMarshal.AsSpan(_cluster), depot, random);
        return true;
    }

    /// <summary>The loads still to be auctioned.</summary>
    public List<TransportRequest> Others() => _cluster[_next..];

    /// <summary>The bidders that have no valid bid on some of the loads left, with those loads.</summary>
    public IEnumerable<(int Vehicle, List<TransportRequest> Requests)> MissingQuotes(int except)
    {
        state.CollectBidders(_bidders);
        List<AuctionState.Quotes> quotes = _cluster.ConvertAll(request => state.QuotesOn(request.Id));
        foreach (int vehicle in _bidders)
        {
            List<TransportRequest>? missing = null;
            for (int i = _next; i < _cluster.Count && vehicle != except; i++)
            {
                if (quotes[i].Of(vehicle) is null && MayHold(vehicle, _cluster[i].Id))
                {
                    (missing ??= []).Add(_cluster[i]);
                }
            }

            if (missing is not null)
            {
                yield return (vehicle, missing);
            }
        }
    }

    /// <summary>Awards the next load; null if nobody can take it, and it stays unassigned.</summary>
    public (int Winner, TransportRequest Request)? AwardNext(RandomStream random)
    {
        TransportRequest request = _cluster[_next++];
        int winner = BestBidder(request.Id, random);
        if (winner == AuctionState.Nobody)
        {
            return null;
        }

        Touch(winner);
        state.Assign(request.Id, winner);
        return (winner, request);
    }

    public void ConfirmAward(bool isTaken)
    {
        if (!isTaken)
        {
            state.Assign(_cluster[_next - 1].Id, AuctionState.Nobody);
        }
    }

    /// <summary>Gives each load back to the holder that it had before the round.</summary>
    public void Undo()
    {
        foreach (TransportRequest request in _cluster)
        {
            state.Assign(request.Id, AuctionState.Nobody);
        }

        foreach ((int Request, int Vehicle) w in _withdrawn)
        {
            state.Assign(w.Request, w.Vehicle);
        }
    }

    private int BestBidder(int request, RandomStream random)
    {
        state.CollectBidders(_bidders);
        int winner = AuctionState.Nobody;
        int passedOver = AuctionState.Nobody;
        long lowest = Insertion.Impossible;
        AuctionState.Quotes quotes = state.QuotesOn(request);
        foreach (int vehicle in _bidders)
        {
            if (!MayHold(vehicle, request) || quotes.Of(vehicle) is not { } quote || quote >= lowest)
            {
                continue;
            }

            if (random.NextDouble() < BlinkRate)
            {
                passedOver = vehicle;
                continue;
            }

            winner = vehicle;
            lowest = quote;
        }

        return winner == AuctionState.Nobody ? passedOver : winner;
    }

    /// <summary>In a swap each of the two loads goes to the other's vehicle; a fleet round uses neither the emptied
    /// vehicle nor an additional one.</summary>
    private bool MayHold(int vehicle, int request) => Kind switch
    {
        RoundKind.Swap => HasOffered(vehicle) && !_withdrawn.Contains((request, vehicle)),
        RoundKind.Fleet => vehicle != _excluded && state.HeldBy(vehicle) > 0,
        _ => true,
    };

    private bool HasOffered(int vehicle) => _withdrawn.Exists(w => w.Vehicle == vehicle);

    private void Touch(int vehicle) => CostsBefore.TryAdd(vehicle, state.CostOf(vehicle));
}
