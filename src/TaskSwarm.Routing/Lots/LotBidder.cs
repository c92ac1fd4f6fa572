using System.Collections.Immutable;
using System.Runtime.InteropServices;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Routing.Lots;

/// <summary>An agent's side of a <see cref="LotAuction"/>. For each lot of a round it keeps a variant of its plan, so
/// that its bids in one lot do not depend on the others. Pure: calls in, replies out.</summary>
/// <param name="newPlan">Makes an empty plan of the agent.</param>
internal sealed class LotBidder(Func<IPricedPlan> newPlan)
{
    /// <summary>Two computations of one price differ by less than this share.</summary>
    private const double Rounding = 1e-6;

    private readonly IPricedPlan _plan = newPlan();

    /// <summary>Its part of the best allocation, if <see cref="_plan"/> has changed since that of its epoch.</summary>
    private readonly IPricedPlan _best = newPlan();
    private readonly Dictionary<int, Variant> _variants = [];
    private int _bestEpoch;
    private double _factor;
    private int _round;

    /// <summary>By task, the bid in lots that have not changed the plan.</summary>
    [Transient]
    private readonly Dictionary<int, double> _bids = [];
    [Transient]
    private readonly List<IPricedPlan> _pool = [];
    [Transient]
    private int _usedOfPool;

    /// <summary>The plan on which it bids. Its owner sets it before <see cref="Open"/>.</summary>
    public IPricedPlan Plan => _plan;

    /// <summary>The price that it states for its plan.</summary>
    public double Price => _factor * _plan.Price;

    /// <summary>Begins an auction, or goes on with other prices.</summary>
    /// <param name="factor">Multiplies all that it states; 1 unless it lies.</param>
    public void Open(double factor)
    {
        _factor = factor;
        _bestEpoch = 0;
        _bids.Clear();
        BeginRound(0);
    }

    /// <summary>Ends an auction.</summary>
    /// <returns>Its part of the best allocation.</returns>
    public IPricedPlan Close(int epoch)
    {
        BeginRound(0);
        _bids.Clear();
        _pool.Clear();
        return _bestEpoch == epoch ? _best : _plan;
    }

    /// <summary>The reply to a call within an auction; null for any other call.</summary>
    public RoundReply? Answer(RoundCall call, RandomStream random)
    {
        if (call.At.Round != _round)
        {
            BeginRound(call.At.Round);
        }

        return call switch
        {
            CallForOffers offers => MakeOffers(offers, random),
            CallForLotBids bids => MakeBids(bids),
            KeepLot keep => Keep(keep),
            ImprovePlan improve => Improve(improve, random),
            _ => null,
        };
    }

    /// <summary>The plan with a share of a sold lot, until the next call; null if the share does not fit.</summary>
    public IPricedPlan? PlanWith(Share share)
    {
        // No variant is used after the bids, so one plan serves all shares.
        _usedOfPool = 0;
        IPricedPlan trial = SparePlan();
        ImmutableArray<int> offered = _variants.GetValueOrDefault(share.Lot)?.Offered ?? [];
        IEnumerable<(int, double)> won = share.Won.Select(static task => (task, double.PositiveInfinity));
        return TryBuild(trial, offered, won) ? trial : null;
    }

    private void BeginRound(int round)
    {
        _round = round;
        _variants.Clear();
        _usedOfPool = 0;
    }

    private OffersMade MakeOffers(CallForOffers call, RandomStream random)
    {
        var offers = new Offer[call.Requests.Length];
        for (int i = 0; i < offers.Length; i++)
        {
            OfferRequest request = call.Requests[i];
            int[] tasks = _plan.TasksAround(request.Task, request.Count, random);
            Array.Sort(tasks);
            IPricedPlan without = SparePlan();
            if (!without.TryCopyWithout(_plan, tasks))
            {
                offers[i] = new Offer([], Saving: 0);
                continue;
            }

            ImmutableArray<int> offered = ImmutableCollectionsMarshal.AsImmutableArray(tasks);
            _variants[request.Lot] = new Variant(offered) { Plan = without };
            offers[i] = new Offer(offered, _factor * (_plan.Price - without.Price));
        }

        return new OffersMade(call.At, ImmutableCollectionsMarshal.AsImmutableArray(offers));
    }

    private BidsMade MakeBids(CallForLotBids call)
    {
        double[] bids = new double[call.Requests.Length];
        for (int i = 0; i < bids.Length; i++)
        {
            BidRequest request = call.Requests[i];
            double price = BidIn(request);
            bids[i] = double.IsFinite(price) ? _factor * price : price;
        }

        return new BidsMade(call.At, ImmutableCollectionsMarshal.AsImmutableArray(bids));
    }

    private double UsualBid(int task)
    {
        if (!_bids.TryGetValue(task, out double bid))
        {
            bid = _plan.PriceOfAdding(task, double.PositiveInfinity);
            _bids[task] = bid;
        }

        return bid;
    }

    private LotKept Keep(KeepLot keep)
    {
        if (PlanWith(keep.Kept) is not { } kept)
        {
            return new LotKept(keep.At, double.PositiveInfinity, []);
        }

        PrepareChange(keep.Epoch);
        _plan.CopyFrom(kept);
        double ChangeBy(Share share) =>
            PlanWith(share) is { } trial ? _factor * (trial.Price - _plan.Price) : double.PositiveInfinity;
        return new LotKept(keep.At, Price, [.. keep.Others.Select(ChangeBy)]);
    }

    private PlanImproved Improve(ImprovePlan improve, RandomStream random)
    {
        PrepareChange(improve.Epoch);
        _plan.Improve(improve.Effort, random);
        return new PlanImproved(improve.At, Price);
    }

    private void PrepareChange(int epoch)
    {
        _bids.Clear();
        if (_bestEpoch != epoch)
        {
            _bestEpoch = epoch;
            _best.CopyFrom(_plan);
        }
    }

    private double BidIn(BidRequest request)
    {
        if (!_variants.TryGetValue(request.Lot, out Variant? variant))
        {
            if (request.Won == Lot.NoTask)
            {
                return UsualBid(request.Task);
            }

            // Its own bid as the limit finds the place again quickly.
            double bid = UsualBid(request.Won);
            variant = new Variant([]) { LastLimit = bid + (Rounding * Math.Abs(bid)) + 1 };
            _variants[request.Lot] = variant;
        }

        if (variant.Plan is null)
        {
            variant.Plan = SparePlan();
            TryBuild(variant.Plan, variant.Offered, variant.Won);
        }

        if (request.Won != Lot.NoTask)
        {
            variant.Won.Add((request.Won, variant.LastLimit));
            variant.Plan.TryAdd(request.Won, variant.LastLimit);
        }

        variant.LastLimit = request.Ceiling / _factor;
        return variant.Plan.PriceOfAdding(request.Task, variant.LastLimit);
    }

    /// <summary>Makes a plan its own without some tasks, and with others; false if that is not feasible.</summary>
    private bool TryBuild(IPricedPlan plan, ImmutableArray<int> offered, IEnumerable<(int Task, double Limit)> won)
    {
        bool isFeasible = plan.TryCopyWithout(_plan, offered.AsSpan());
        foreach ((int task, double limit) in won)
        {
            isFeasible = isFeasible && plan.TryAdd(task, limit);
        }

        return isFeasible;
    }

    private IPricedPlan SparePlan()
    {
        if (_usedOfPool == _pool.Count)
        {
            _pool.Add(newPlan());
        }

        return _pool[_usedOfPool++];
    }

    /// <summary>How a lot has changed the plan.</summary>
    private sealed class Variant(ImmutableArray<int> offered)
    {
        public ImmutableArray<int> Offered { get; } = offered;

        public List<(int Task, double Limit)> Won { get; } = [];

        /// <summary>The limit under which it has found its last bid.</summary>
        public double LastLimit { get; set; }

        /// <summary>Null after a restore.</summary>
        [field: Transient]
        public IPricedPlan? Plan { get; set; }
    }
}
