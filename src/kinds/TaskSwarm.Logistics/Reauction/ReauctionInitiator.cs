using System.Runtime.InteropServices;
using TaskSwarm.Kernel.Codec;

namespace TaskSwarm.Logistics.Reauction;

/// <summary>
/// Parameters of re-auction. All limits count rounds, never wall time: the run must not depend on the machine.
/// </summary>
/// <param name="Rounds">Rounds of re-auction in a planning session; 0 is the plain contract net.</param>
/// <param name="ClusterSize">Mean number of loads withdrawn in a round; at least 1.</param>
/// <param name="Swaps">Whether pairs of loads are swapped between two vehicles as well.</param>
internal sealed record ReauctionOptions(int Rounds, int ClusterSize = 10, bool Swaps = true)
{
    /// <summary>Maximum length of the string of stops that one vehicle is asked to offer.</summary>
    public int LongestString { get; init; } = 10;

    /// <summary>Probability of ignoring a bid, to diversify repeated auctions.</summary>
    public double BlinkRate { get; init; } = 0.01;

    /// <summary>
    /// Initial tolerance: a worse joint plan is kept if the increase is below this share of a mean request's cost.
    /// </summary>
    public double StartTolerance { get; init; } = 1.0;

    /// <summary>The same at the end of the planning session.</summary>
    public double EndTolerance { get; init; } = 0.01;

    /// <summary>Every n-th round tries to empty the route of a vehicle with few loads; 0 for never.</summary>
    public int FleetRoundEvery { get; init; } = 10;

    /// <summary>Every n-th round is a swap; 0 for never.</summary>
    public int SwapRoundEvery { get; init; } = 10;
}

/// <summary>The kinds of re-auction rounds.</summary>
internal enum RoundKind
{
    /// <summary>No round is in progress.</summary>
    None,

    /// <summary>A cluster of related loads is withdrawn and auctioned, one load after the other.</summary>
    Cluster,

    /// <summary>All loads of a vehicle with few loads are offered to the others.</summary>
    Fleet,

    /// <summary>Two vehicles swap one load each.</summary>
    Swap,

    /// <summary>The vehicles restore the best joint plan.</summary>
    Revert,

    /// <summary>The vehicles report the version and cost of their plans.</summary>
    Poll,
}

/// <summary>
/// The dispatcher's side of re-auction: repeated auctions of clusters of related loads (Heap and Pagnucco 2012) in the
/// manner of slack induction by string removals (Christiaens and Vanden Berghe 2020). In a round some vehicles offer
/// strings of neighbouring stops, all vehicles bid, and the loads are awarded one after the other to the lowest bid.
/// Then the round is kept or undone. A worse joint plan may be kept for a while to escape local optima; the best one is
/// restored at the end.
/// </summary>
/// <remarks>
/// An anytime heuristic without optimality guarantee: the plan is complete after every round. The number of messages
/// per round is proportional to the cluster's size.
/// </remarks>
internal sealed class ReauctionInitiator : RoundInitiator
{
    private readonly ReauctionOptions options;
    [Transient]
    private readonly List<int> bidders = [];
    private readonly List<TransportRequest> cluster = [];
    private readonly SortedDictionary<int, long> costBefore = [];
    private readonly List<(int Request, int Vehicle)> moved = [];
    private readonly Vec3 depot;
    [Transient]
    private RandomStream random = null!;
    [Transient]
    private Relatedness? relatedness;
    private Phase phase;
    private int next;
    private int openBefore;
    private int[] prioritiesBefore = [];
    private int excluded;
    private long limit;
    private long bestCost = long.MaxValue;
    private int bestOpen = int.MaxValue;
    private int epoch;
    private int plannedRounds;
    private int roundsDone;
    private bool kept;
    private bool hasStrangers;

    /// <summary>Creates an initiator over a shared state.</summary>
    /// <param name="state">Requests and their holders.</param>
    /// <param name="options">The parameters of re-auction.</param>
    /// <param name="depot">Reference point for distances when loads are ordered.</param>
    public ReauctionInitiator(AuctionState state, ReauctionOptions options, Vec3 depot)
    {
        State = state;
        this.options = options;
        this.depot = depot;
    }

    private enum Phase
    {
        Idle,
        Offering,
        Bidding,
        Awarding,
        Settling,
        Reverting,
        Polling,
    }

    public AuctionState State { get; }

    public override bool IsIdle => phase == Phase.Idle;

    /// <summary>The round in progress, or the last one.</summary>
    public RoundKind Kind { get; private set; }

    /// <summary>Rounds finished since the start.</summary>
    public int Rounds { get; private set; }

    /// <summary>Rounds that improved the joint plan.</summary>
    public int Improvements { get; private set; }

    /// <summary>Swaps that improved the joint plan.</summary>
    public int Swaps { get; private set; }

    /// <summary>
    /// Begins a planning session of the given number of rounds, over which the tolerance for worse plans decreases.
    /// </summary>
    public void BeginPlanning(int rounds)
    {
        plannedRounds = rounds;
        roundsDone = 0;
        bestCost = long.MaxValue;
        bestOpen = int.MaxValue;
        relatedness = null;
        RememberBest();
    }

    /// <summary>Invalidates the neighbour lists after a change of the requests.</summary>
    public void ForgetNeighbours() => relatedness = null;

    /// <summary>Begins a round. Does nothing if there is nothing to auction.</summary>
    /// <param name="stream">The dispatcher's random stream.</param>
    public void BeginRound(RandomStream stream)
    {
        random = stream;
        if (!IsIdle)
        {
            throw new InvalidOperationException($"Round [{Current.Round}] is still under way.");
        }

        if (State.Count == 0)
        {
            return;
        }

        OpenRound();
        limit = DrawTolerance();
        Kind = ChooseKind();
        var found = Kind switch
        {
            RoundKind.Fleet => OfferFleet(),
            RoundKind.Swap => OfferSwap(),
            _ => OfferCluster(),
        };
        if (!found)
        {
            Finish();
        }
        else if (Awaited.Count == 0)
        {
            CollectBids();
        }
    }

    /// <summary>Asks every vehicle for the version and cost of its plan: the first step with a new state.</summary>
    public void Poll() => CallAll(RoundKind.Poll, Phase.Polling, () => new CallForQuotes(Current, []));

    /// <summary>Restores the best joint plan of this session on every vehicle.</summary>
    public void RevertToBest()
    {
        foreach (var request in State.Requests.ToArray())
        {
            State.Assign(request.Id, AuctionState.Nobody);
        }

        CallAll(RoundKind.Revert, Phase.Reverting, () => new RevertToBest(Current, epoch));
    }

    /// <summary>Processes a reply.</summary>
    /// <param name="vehicle">The sender.</param>
    /// <param name="answer">The reply.</param>
    /// <param name="stream">The dispatcher's random stream.</param>
    public void Receive(int vehicle, RoundReply answer, RandomStream stream)
    {
        random = stream;
        if (!Take(vehicle, answer))
        {
            return;
        }

        State.SetPlan(vehicle, answer.Version, answer.Cost);
        switch (answer)
        {
            case LoadsOffered offered:
                TakeBack(vehicle, offered);
                break;
            case QuotesGiven given:
                SetQuotes(vehicle, given.Quotes);
                break;
            case AwardAnswered answered:
                TakeAward(vehicle, answered);
                break;
            case Reverted reverted:
                TakeReverted(vehicle, reverted);
                break;
        }

        if (Awaited.Count == 0)
        {
            Continue();
        }
    }

    private void OpenRound()
    {
        NextRound();
        next = 0;
        excluded = AuctionState.Nobody;
        kept = false;
        hasStrangers = false;
        openBefore = State.OpenCount;
        prioritiesBefore = State.OpenPriorities;
        cluster.Clear();
        costBefore.Clear();
        moved.Clear();
    }

    private void CallAll(RoundKind kind, Phase during, Func<RoundCall> call)
    {
        OpenRound();
        (Kind, phase) = (kind, during);
        NextStep();
        foreach (var vehicle in State.Present)
        {
            Call(vehicle, call());
        }

        if (Awaited.Count == 0)
        {
            Finish();
        }
    }

    private void Continue()
    {
        switch (phase)
        {
            case Phase.Offering:
                CollectBids();
                break;
            case Phase.Bidding:
            case Phase.Awarding:
                AwardNext();
                break;
            case Phase.Settling:
            case Phase.Reverting:
            case Phase.Polling:
                Finish();
                break;
        }
    }

    // ---- offering -------------------------------------------------------------------------------------------------

    private RoundKind ChooseKind()
    {
        if (options.FleetRoundEvery > 0 && Current.Round % options.FleetRoundEvery == 0)
        {
            return RoundKind.Fleet;
        }

        // Offset by half a period from the fleet rounds, which would otherwise take precedence over the swaps.
        var every = options.SwapRoundEvery;
        return options.Swaps && every > 0 && Current.Round % every == every / 2
            ? RoundKind.Swap
            : RoundKind.Cluster;
    }

    private IReadOnlyList<int> Around(TransportRequest request) =>
        (relatedness ??= new Relatedness([.. State.Requests.Select(State.WithoutDepot)], 12 * options.ClusterSize))
            .Around(State.WithoutDepot(request), delivery: random.NextInt(2) == 0);

    private TransportRequest AnyRequest() => State.Requests.ElementAt(random.NextInt(State.Count));

    private bool OfferCluster()
    {
        phase = Phase.Offering;
        NextStep();
        cluster.AddRange(State.Open.Select(State.Request));
        var used = Math.Max(1, State.VehiclesUsed);
        var meanStops = Math.Max(1.0, 2.0 * State.Count / used);
        var longest = Math.Min(options.LongestString, meanStops);
        var mostStrings = (4.0 * options.ClusterSize / (1 + longest)) - 1;
        var strings = Math.Max(1, (int)random.NextUniform(1, mostStrings + 1));
        var seed = cluster.Count > 0 ? cluster[random.NextInt(cluster.Count)] : AnyRequest();
        foreach (var id in Around(seed))
        {
            if (Awaited.Count >= strings)
            {
                break;
            }

            var holder = State.Knows(id) ? State.HolderOf(id) : AuctionState.Nobody;
            if (holder != AuctionState.Nobody && !State.IsAbsent(holder) && !Awaited.ContainsKey(holder))
            {
                var most = Math.Min(2.0 * State.HeldBy(holder), longest);
                AskForLoads(holder, id, (int)random.NextUniform(1, most + 1));
            }
        }

        return Awaited.Count > 0 || cluster.Count > 0;
    }

    private bool OfferFleet()
    {
        phase = Phase.Offering;
        NextStep();
        var smallest = AuctionState.Nobody;
        for (var attempt = 0; attempt < 3; attempt++)
        {
            var holder = State.HolderOf(AnyRequest().Id);
            if (holder != AuctionState.Nobody && !State.IsAbsent(holder)
                && (smallest == AuctionState.Nobody || State.HeldBy(holder) < State.HeldBy(smallest)))
            {
                smallest = holder;
            }
        }

        if (smallest == AuctionState.Nobody)
        {
            return false;
        }

        excluded = smallest;
        AskForLoads(smallest, State.Requests.First(r => State.HolderOf(r.Id) == smallest).Id, int.MaxValue);
        return true;
    }

    private bool OfferSwap()
    {
        phase = Phase.Offering;
        NextStep();
        var first = AnyRequest();
        var holder = State.HolderOf(first.Id);
        var other = Around(first)
            .Where(id => State.Knows(id) && State.HolderOf(id) != holder && IsPresent(State.HolderOf(id)))
            .Take(8).ToArray();
        if (!IsPresent(holder) || other.Length == 0)
        {
            return false;
        }

        var second = other[random.NextInt(other.Length)];
        AskForLoads(holder, first.Id, 1);
        AskForLoads(State.HolderOf(second), second, 1);
        return true;
    }

    private bool IsPresent(int holder) => holder != AuctionState.Nobody && !State.IsAbsent(holder);

    private void AskForLoads(int vehicle, int request, int stops)
    {
        Touch(vehicle);
        Call(vehicle, new OfferLoads(Current, request, stops, epoch));
    }

    private void TakeBack(int vehicle, LoadsOffered offered)
    {
        foreach (var request in offered.Requests)
        {
            if (State.Knows(request) && State.HolderOf(request) == vehicle)
            {
                State.Assign(request, AuctionState.Nobody);
                moved.Add((request, vehicle));
                cluster.Add(State.Request(request));
            }
            else
            {
                hasStrangers = true; // Not in this auction, so it cannot be awarded: undo the round.
            }
        }
    }

    // ---- bidding --------------------------------------------------------------------------------------------------

    private void CollectBids()
    {
        if (hasStrangers || cluster.Count == 0 || (Kind == RoundKind.Swap && cluster.Count < 2))
        {
            Settle(keep: false);
            return;
        }

        InsertionOrder.Sort(CollectionsMarshal.AsSpan(cluster), depot, random);
        phase = Phase.Bidding;
        NextStep();
        AskForMissingQuotes(AuctionState.Nobody);
        if (Awaited.Count == 0)
        {
            AwardNext();
        }
    }

    private void AskForMissingQuotes(int except)
    {
        State.CollectBidders(bidders);
        var quotes = cluster.ConvertAll(request => State.QuotesOn(request.Id));
        foreach (var vehicle in bidders.Where(v => v != except && v != excluded))
        {
            List<TransportRequest>? missing = null;
            for (var i = next; i < cluster.Count; i++)
            {
                if (quotes[i].Of(vehicle) is null && MayHold(vehicle, cluster[i].Id))
                {
                    (missing ??= []).Add(cluster[i]);
                }
            }

            if (missing is not null)
            {
                Call(vehicle, new CallForQuotes(Current, missing));
            }
        }
    }

    /// <summary>
    /// In a swap each of the two loads goes to the other's vehicle; a fleet round uses no additional vehicle.
    /// </summary>
    private bool MayHold(int vehicle, int request) => Kind switch
    {
        RoundKind.Swap => HasOffered(vehicle) && !moved.Contains((request, vehicle)),
        RoundKind.Fleet => State.HeldBy(vehicle) > 0,
        _ => true,
    };

    private bool HasOffered(int vehicle) => moved.Exists(m => m.Vehicle == vehicle);

    private void SetQuotes(int vehicle, IReadOnlyList<InsertionQuote> quotes)
    {
        foreach (var quote in quotes)
        {
            State.SetQuote(vehicle, quote);
        }
    }

    // ---- awarding -------------------------------------------------------------------------------------------------

    private void AwardNext()
    {
        while (next < cluster.Count)
        {
            if (IsLostAlready())
            {
                Settle(keep: false);
                return;
            }

            var request = cluster[next];
            next++;
            var winner = BestBidder(request.Id);
            if (winner == AuctionState.Nobody)
            {
                continue;
            }

            Award(winner, request);
            return;
        }

        Settle(IsKept());
    }

    private int BestBidder(int request)
    {
        State.CollectBidders(bidders);
        var winner = AuctionState.Nobody;
        var lowest = Insertion.Impossible;
        var passedOver = AuctionState.Nobody;
        var quotes = State.QuotesOn(request);
        foreach (var vehicle in bidders)
        {
            var quote = vehicle == excluded || !MayHold(vehicle, request)
                ? Insertion.Impossible
                : quotes.Of(vehicle) ?? Insertion.Impossible;
            if (quote >= lowest)
            {
                continue;
            }

            if (options.BlinkRate > 0 && random.NextDouble() < options.BlinkRate)
            {
                passedOver = vehicle;
                continue;
            }

            lowest = quote;
            winner = vehicle;
        }

        return winner == AuctionState.Nobody ? passedOver : winner;
    }

    private void Award(int winner, TransportRequest request)
    {
        phase = Phase.Awarding;
        NextStep();
        Touch(winner);
        State.Assign(request.Id, winner);
        var others = cluster.GetRange(next, cluster.Count - next);
        Call(winner, new AwardOnCondition(Current, request, others, epoch));
        AskForMissingQuotes(winner);
    }

    private void TakeAward(int vehicle, AwardAnswered answer)
    {
        SetQuotes(vehicle, answer.Quotes);
        if (!answer.Taken)
        {
            State.Assign(cluster[next - 1].Id, AuctionState.Nobody);
        }
    }

    // ---- settling -------------------------------------------------------------------------------------------------

    private long Change() => costBefore.Sum(c => State.CostOf(c.Key) - c.Value);

    /// <summary>Further awards only add cost, so a round that already exceeds the limit can be ended.</summary>
    private bool IsLostAlready() => openBefore == 0 && (State.OpenCount > cluster.Count - next || Change() > limit);

    /// <summary>Whether the round leaves less important requests unassigned than before, or fewer, or as important ones
    /// at a tolerable cost.</summary>
    private bool IsKept()
    {
        var (before, now) = (prioritiesBefore, State.OpenPriorities);
        var order = now.AsSpan().SequenceCompareTo(before);
        return order == 0 ? Change() <= limit && !BreaksPromise() : order < 0;
    }

    /// <summary>Whether a request has lost its place during the day. A lower cost is no reason for that: the hours in
    /// which it could have been served otherwise may have passed while it had an award.</summary>
    private bool BreaksPromise() =>
        plannedRounds == 0 && moved.Exists(m => State.HolderOf(m.Request) == AuctionState.Nobody);

    private void Settle(bool keep)
    {
        kept = keep;
        phase = Phase.Settling;
        NextStep();
        if (!keep)
        {
            foreach (var (request, vehicle) in moved)
            {
                State.Assign(request, vehicle);
            }

            foreach (var request in cluster)
            {
                if (!moved.Exists(m => m.Request == request.Id))
                {
                    State.Assign(request.Id, AuctionState.Nobody);
                }
            }
        }
        else if (Change() < 0)
        {
            Improvements++;
            Swaps += Kind == RoundKind.Swap ? 1 : 0;
        }

        foreach (var vehicle in costBefore.Keys)
        {
            Call(vehicle, new SettleRound(Current, keep));
        }

        if (Awaited.Count == 0)
        {
            Finish();
        }
    }

    private void Finish()
    {
        phase = Phase.Idle;
        Rounds += Kind is RoundKind.Poll or RoundKind.Revert ? 0 : 1;
        roundsDone++;
        if (kept)
        {
            RememberBest();
        }
    }

    private void RememberBest()
    {
        if (State.OpenCount < bestOpen || (State.OpenCount == bestOpen && State.TotalCost < bestCost))
        {
            bestOpen = State.OpenCount;
            bestCost = State.TotalCost;
            epoch++;
        }
    }

    private void TakeReverted(int vehicle, Reverted reverted)
    {
        foreach (var request in reverted.Requests)
        {
            if (State.Knows(request))
            {
                State.Assign(request, vehicle);
            }
        }
    }

    /// <summary>Draws the cost increase tolerated in this round; it decreases over the planning session.</summary>
    private long DrawTolerance()
    {
        if (plannedRounds == 0 || roundsDone >= plannedRounds || State.Count == 0)
        {
            return -1;
        }

        var left = 1.0 - ((double)roundsDone / plannedRounds);
        var share = options.EndTolerance + ((options.StartTolerance - options.EndTolerance) * left * left * left);
        var mean = (double)State.TotalCost / State.Count;
        return (long)random.NextExponential(share * mean) - 1;
    }

    private void Touch(int vehicle) => costBefore.TryAdd(vehicle, State.CostOf(vehicle));

    /// <summary>
    /// Excludes the vehicles that have not answered and undoes the round, unless its outcome has been sent already.
    /// </summary>
    protected override void GoOnWithoutSilent()
    {
        foreach (var vehicle in Awaited.Keys)
        {
            State.SetAbsent(vehicle);
            costBefore.Remove(vehicle);
        }

        Awaited.Clear();
        switch (phase)
        {
            case Phase.Idle:
                break;
            case Phase.Settling or Phase.Polling or Phase.Reverting:
                Finish();
                break;
            default:
                Settle(keep: false);
                break;
        }
    }

    public override void Abort()
    {
        base.Abort();
        phase = Phase.Idle;
    }
}
