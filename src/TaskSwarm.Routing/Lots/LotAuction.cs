using System.Runtime.InteropServices;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Routing.Lots;

/// <summary>
/// The auctioneer's side of a re-auction of held tasks, by repeated auctions of clusters (Heap and Pagnucco 2012). A
/// round auctions many <see cref="Lot"/>s side by side, so that it takes no more round trips than one lot, and the
/// agents work on their bids at the same time.
/// </summary>
/// <remarks>Its steps are <see cref="BeginRound"/>, <see cref="Improve"/> and <see cref="Reprice"/>, in any order.
/// </remarks>
/// <param name="tasks">The tasks of the present auction.</param>
internal sealed class LotAuction(ILotTasks tasks) : Market(tasks)
{
    /// <summary>A round takes about so many round trips.</summary>
    public const int StepsOfRound = 15;

    /// <summary>A <see cref="LotOptions.Clearer"/> adds about so many.</summary>
    public const int StepsToClear = 10;

    /// <summary>So often an agent is not asked for a bid, which varies the auctions of equal lots.</summary>
    private const double BlinkRate = 0.01;

    /// <summary>The same for an open task if lots must be cleared: its lowest bid may be one that never is.</summary>
    private const double BlinkRateIfCleared = 0.2;

    /// <summary>Lots are kept in at most so many steps of a round.</summary>
    private const int MaxKeepings = 8;

    private readonly LotAcceptance _acceptance = new();

    /// <summary>The lots of the round by their numbers; those that are still being auctioned; and those that are sold,
    /// and may still be kept.</summary>
    private readonly List<Lot> _lots = [];
    private readonly List<Lot> _selling = [];
    private readonly List<Lot> _sold = [];

    /// <summary>The lots that are kept next, unless they are not cleared.</summary>
    private readonly List<Lot> _chosen = [];

    /// <summary>The agents whose plans have changed since they last improved them.</summary>
    private readonly SortedSet<int> _unimproved = [];
    private LotOptions _options = new(1, 1, 0);
    private Phase _phase;
    private int _keepings;

    [Transient]
    private readonly Dictionary<int, List<BidRequest>> _bidRequests = [];

    private enum Phase
    {
        Repricing,
        Offering,
        Bidding,
        Keeping,
        Improving,
        Trying,
        Clearing,
    }

    public LotCounts Counts { get; private set; }

    /// <summary>Changes the terms of all prices, by a call that agents answer with <see cref="PlanPriced"/>. The
    /// present allocation then counts as the best.</summary>
    public void Reprice(Func<RoundStep, RoundCall> call, RandomStream random)
    {
        _unimproved.UnionWith(Allotment.Agents);
        CallEach(Phase.Repricing, Allotment.Agents, _ => call(Current), random);
    }

    /// <summary>Has the agents whose tasks have changed look for cheaper plans for them.</summary>
    public void Improve(double effort, RandomStream random)
    {
        int[] agents = [.. _unimproved];
        _unimproved.Clear();
        CallEach(Phase.Improving, agents, _ => new ImprovePlan(Current, effort, Allotment.Epoch), random);
    }

    /// <summary>Begins a round; the auction must have a task and an agent.</summary>
    public void BeginRound(LotOptions options, RandomStream random)
    {
        _options = options;
        _lots.Clear();
        _sold.Clear();
        _keepings = 0;
        SortedDictionary<int, List<OfferRequest>> requests = [];
        void Ask(int agent, OfferRequest request)
        {
            if (!requests.TryAdd(agent, [request]))
            {
                requests[agent].Add(request);
            }
        }

        var selection = new LotSelection(Allotment, Tasks, options, random);
        for (int number = 0; number < options.Lots; number++)
        {
            _lots.Add(selection.Draw(number, Ask));
        }

        Counts = Counts with { Rounds = Counts.Rounds + 1, Lots = Counts.Lots + _lots.Count };
        CallEach(Phase.Offering, requests.Keys, agent => new CallForOffers(Current, [.. requests[agent]]), random);
    }

    protected override void OnOpened()
    {
        _acceptance.Clear();
        _unimproved.Clear();
        _unimproved.UnionWith(Allotment.Agents);
        Counts = default;
    }

    protected override void Hear(int agent, RoundCall call, RoundReply reply)
    {
        switch (call, reply)
        {
            case (_, PlanPriced priced):
                Allotment.SetPrice(agent, priced.Price);
                break;
            case (CallForOffers asked, OffersMade made):
                Hear(agent, asked, made);
                break;
            case (CallForLotBids asked, BidsMade made):
                Hear(agent, asked, made);
                break;
            case (TryLot asked, LotTried { Fits: false }):
                _chosen.Remove(_lots[asked.Share.Lot]);
                break;
            case (_, LotsCleared cleared):
                Hear(cleared);
                break;
            case (KeepLot asked, LotKept kept):
                Hear(agent, asked, kept);
                break;
            case (_, PlanImproved improved) when improved.Price != Allotment.PriceOf(agent):
                SetPrice(agent, improved.Price);
                break;
        }
    }

    /// <summary>Offers and bids change no plan, so a silent agent can sit out the rest of a round.</summary>
    protected override bool TrySkip(int[] agents)
    {
        if (_phase is not (Phase.Offering or Phase.Bidding))
        {
            return false;
        }

        foreach (Lot lot in _lots)
        {
            lot.Bidders.RemoveAll(agents.Contains);
        }

        _selling.RemoveAll(lot => agents.Any(lot.Changes));
        _sold.RemoveAll(lot => agents.Any(lot.Changes));
        return true;
    }

    protected override void OnAnswered(RandomStream random)
    {
        switch (_phase)
        {
            case Phase.Repricing:
                Allotment.MarkAsBest(Tasks);
                break;
            case Phase.Improving:
                NoteIfBest();
                break;
            case Phase.Offering:
                BeginSelling(random);
                SellOrKeep(random);
                break;
            case Phase.Bidding:
                SellNextTasks();
                SellOrKeep(random);
                break;
            case Phase.Trying when _chosen.Count > 0:
                CallForClearance();
                break;
            case Phase.Clearing when _chosen.Count > 0:
                KeepChosenLots();
                break;
            case Phase.Trying or Phase.Clearing:
                KeepBestLots();
                break;
            case Phase.Keeping when !HasLostAgent:
                NoteIfBest();
                KeepBestLots();
                break;
        }
    }

    private void Hear(int agent, CallForOffers call, OffersMade made)
    {
        for (int i = 0; i < made.Offers.Length; i++)
        {
            _lots[call.Requests[i].Lot].Take(agent, made.Offers[i]);
        }
    }

    private void Hear(int agent, CallForLotBids call, BidsMade made)
    {
        for (int i = 0; i < made.Bids.Length; i++)
        {
            BidRequest request = call.Requests[i];
            Lot lot = _lots[request.Lot];

            // The last winner is always asked, to tell it of its award.
            if (double.IsFinite(made.Bids[i]) && (request.Won == Lot.NoTask || MayBid(lot, agent)))
            {
                lot.Hear(agent, made.Bids[i]);
            }
        }
    }

    private void Hear(int agent, KeepLot call, LotKept kept)
    {
        SetPrice(agent, kept.Price);
        for (int i = 0; i < kept.Changes.Length; i++)
        {
            _lots[call.Others[i].Lot].Requote(agent, kept.Changes[i]);
        }
    }

    private void Hear(LotsCleared cleared)
    {
        for (int i = _chosen.Count - 1; i >= 0; i--)
        {
            if (double.IsFinite(cleared.Changes[i]))
            {
                Allotment.SharedPrice += cleared.Changes[i];
            }
            else
            {
                _chosen.RemoveAt(i);
            }
        }
    }

    private void SellOrKeep(RandomStream random)
    {
        if (_selling.Count > 0)
        {
            CallForBids(random);
        }
        else
        {
            KeepBestLots();
        }
    }

    private void BeginSelling(RandomStream random)
    {
        _acceptance.CountAbsences(Allotment.Open);
        _acceptance.DrawTolerances(_lots, _options.Heat, random);
        _selling.Clear();
        Predicate<int> hasPrice = task => Tasks.PriceOfLeavingOut(task) is not null;
        foreach (Lot lot in _lots.Where(static lot => lot.Tasks.Count > 0))
        {
            Span<int> order = CollectionsMarshal.AsSpan(lot.Tasks);
            if (lot.OpenBefore > 0)
            {
                int highest = lot.Tasks.Take(lot.OpenBefore).Max(Tasks.RankOf);
                lot.MaxDisplaced = lot.Tasks.Count(task => Tasks.RankOf(task) < highest);
            }

            // In half of the lots with open tasks, those have the first choice.
            Tasks.Sort(lot.OpenBefore > 0 && random.NextInt(2) == 0 ? order[lot.OpenBefore..] : order, random);
            lot.HasReservePrices = lot.Tasks.Exists(hasPrice) && random.NextInt(2) == 0;
            _selling.Add(lot);
        }
    }

    private void SellNextTasks()
    {
        int left = 0;
        for (int i = 0; i < _selling.Count; i++)
        {
            Lot lot = _selling[i];
            lot.Sell(Allotment.HolderOf(lot.NextTask), Tasks.PriceOfLeavingOut(lot.NextTask));
            if (lot.IsHopeless)
            {
                continue;
            }

            if (lot.IsSold)
            {
                lot.Settle();
                _sold.Add(lot);
            }
            else
            {
                _selling[left++] = lot;
            }
        }

        _selling.RemoveRange(left, _selling.Count - left);
    }

    private void CallForBids(RandomStream random)
    {
        foreach (Lot lot in _selling)
        {
            double rate = lot.OpenBefore > 0 && _options.Clearer is not null ? BlinkRateIfCleared : BlinkRate;
            int skipped = random.NextDouble() < rate * lot.Bidders.Count
                ? lot.Bidders[random.NextInt(lot.Bidders.Count)]
                : Allotment.Nobody;
            foreach (int agent in lot.Bidders)
            {
                int won = lot.JustWonBy(agent);
                if (won != Lot.NoTask || (agent != skipped && MayBid(lot, agent)))
                {
                    RequestsOf(agent).Add(new BidRequest(lot.Number, lot.NextTask, won, lot.Ceiling));
                }
            }
        }

        BeginStep();
        _phase = Phase.Bidding;
        foreach (int agent in Allotment.Agents)
        {
            if (RequestsOf(agent) is { Count: > 0 } requests)
            {
                Call(agent, new CallForLotBids(Current, [.. requests]));
                requests.Clear();
            }
        }
    }

    private List<BidRequest> RequestsOf(int agent) =>
        CollectionsMarshal.GetValueRefOrAddDefault(_bidRequests, agent, out _) ??= [];

    private bool MayBid(Lot lot, int agent)
    {
        if (lot.Newcomer != Allotment.Nobody && lot.Sales.Count == 0)
        {
            return agent == lot.Newcomer;
        }

        return !lot.MustMove || Allotment.HolderOf(lot.NextTask) != agent;
    }

    /// <summary>Keeps the best lots that have no agent in common. It is repeated with the others' new prices.</summary>
    private void KeepBestLots()
    {
        _chosen.Clear();
        _chosen.AddRange(_acceptance.TakeBest(_sold, Tasks, _options));
        _keepings++;
        if (_keepings == MaxKeepings)
        {
            _sold.Clear();
        }

        if (_chosen.Count == 0)
        {
            return;
        }

        if (_options.Clearer is null)
        {
            KeepChosenLots();
            return;
        }

        BeginStep();
        _phase = Phase.Trying;
        foreach (Lot lot in _chosen)
        {
            foreach (int agent in lot.Agents)
            {
                Call(agent, new TryLot(Current, lot.ShareOf(agent)));
            }
        }
    }

    private void CallForClearance()
    {
        BeginStep();
        _phase = Phase.Clearing;
        IEnumerable<LotToClear> lots = _chosen.Select(static lot => new LotToClear([.. lot.Agents], lot.Room));
        Call(_options.Clearer!.Value, new CallForClearance(Current, [.. Allotment.Agents], [.. lots]));
    }

    private void KeepChosenLots()
    {
        HashSet<int> moved = [.. _chosen.SelectMany(static lot => lot.Moves, static (_, sale) => sale.Task)];
        _sold.RemoveAll(lot => moved.Overlaps(lot.Tasks));
        BeginStep();
        _phase = Phase.Keeping;
        foreach (Lot lot in _chosen)
        {
            foreach (Sale sale in lot.Moves)
            {
                Allotment.Move(
                    sale.Task, sale.Winner,
                    sale.Bid with { Round = Counts.Rounds, Together = lot.Tasks.Count, Change = lot.Change });
            }

            foreach (int agent in lot.Agents)
            {
                IEnumerable<Lot> others = _sold.Where(other => other.Changes(agent));
                _unimproved.Add(agent);
                Call(agent, new KeepLot(
                    Current, lot.ShareOf(agent), [.. others.Select(other => other.ShareOf(agent))], Allotment.Epoch));
            }

            Counts = Counts with { Swaps = Counts.Swaps + (lot is { IsSwap: true, Change: < 0 } ? 1 : 0) };
        }
    }

    /// <summary>Begins a round with a call to each of some agents.</summary>
    private void CallEach(Phase phase, IEnumerable<int> agents, Func<int, RoundCall> call, RandomStream random)
    {
        NextRound();
        BeginStep();
        _phase = phase;
        foreach (int agent in agents)
        {
            Call(agent, call(agent));
        }

        Advance(random);
    }

    private void NoteIfBest() =>
        Counts = Counts with { Improvements = Counts.Improvements + (Allotment.MarkIfBest(Tasks) ? 1 : 0) };
}

/// <summary>What an auction has done so far.</summary>
/// <param name="Rounds">Its rounds.</param>
/// <param name="Lots">The lots of all rounds.</param>
/// <param name="Improvements">How often it has found a new best allocation.</param>
/// <param name="Swaps">The kept swaps that have lowered the price.</param>
internal readonly record struct LotCounts(int Rounds, long Lots, int Improvements, int Swaps);
