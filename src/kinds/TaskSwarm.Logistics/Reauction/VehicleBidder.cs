using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Futures;
using TaskSwarm.Logistics.Plans;
using TaskSwarm.Logistics.Routing;

namespace TaskSwarm.Logistics.Reauction;

/// <summary>
/// A vehicle's side of the negotiation: it owns its route, bids the marginal cost of the best insertion, and releases
/// loads only conditionally. Pure: calls in, replies out; the agent sends and drives.
/// </summary>
internal sealed class VehicleBidder(VehicleSpec vehicle)
{
    /// <summary>A route may take this share of the rest of the shift; time beyond it counts twice.</summary>
    private const double FreeShare = 0.5;

    private readonly SortedDictionary<int, long> _unplanned = [];
    private int _lastVersion;
    private Plan? _undo;
    private Plan? _best;
    private RoundReply? _lastAnswer;
    private RoundStep _lastAt;

    /// <summary>The current route, conditional changes included.</summary>
    public Route Route { get; } = new(vehicle);

    public int Version => Route.Version;

    /// <summary>
    /// The round whose outcome is pending, or 0: while it is pending the vehicle must not act on its route.
    /// </summary>
    public int OpenRound { get; private set; }

    /// <summary>Whether the vehicle refuses all negotiations for now.</summary>
    public bool IsClosed { get; set; }

    /// <summary>Whether it has been called for a pickup that came in during the day, and so expects more. For loads
    /// from the depot no reserve is needed on the road: a vehicle that waits there is the best one.</summary>
    public bool ExpectsMore { get; set; }

    /// <summary>What the current route is worth in negotiations.</summary>
    public long Price => Route.Cost + SurchargeOn(Route);

    public KeptPlan? Kept { get; init; }

    /// <summary>
    /// Numbers of the requests whose loads are aboard: they are never released. The agent maintains the set.
    /// </summary>
    public IReadOnlySet<int> Aboard { get; init; } = new HashSet<int>();

    /// <summary>
    /// Answers a call. A repeated call gets the same answer again; a call older than the last one answered gets none.
    /// </summary>
    /// <param name="call">The call.</param>
    /// <param name="random">The vehicle's stream.</param>
    /// <param name="plan">The scenario, which only a deal needs.</param>
    /// <param name="turning">The route to report in place of the current one; null for that.</param>
    /// <param name="arrivals">The orders that the vehicle has heard of, which only a deal needs.</param>
    public RoundReply? Answer(
        RoundCall call, RandomStream random, FleetPlan? plan = null, Route? turning = null,
        ArrivalsSoFar? arrivals = null)
    {
        if (call.At.CompareTo(_lastAt) <= 0)
        {
            return call.At == _lastAt ? _lastAnswer : null;
        }

        _lastAt = call.At;
        return _lastAnswer = call switch
        {
            OfferLoads offer => Offer(offer, random),
            CallForQuotes cfp => new QuotesGiven(cfp.At, Version, Price, QuotesFor(cfp.Requests)),
            AwardOnCondition award => Take(award),
            SettleRound settle => Settle(settle),
            RevertToBest revert => Revert(revert),
            ReportRoute report => Report(report, turning ?? Route),
            FollowRoute follow => Follow(follow),
            CallForDeal deal when plan is not null =>
                new DealProposed(deal.At, Version, Price, Deals.For(deal, plan, random, arrivals)),
            _ => throw new ArgumentException(
                $"A vehicle does not know the call [{call.GetType().Name}].", nameof(call)),
        };
    }

    public bool IsPinned(int request) => Kept?.PinOf(request) == Route.Vehicle.Name;

    public long SurchargeOn(Route route) => ReserveUsedBy(route) + (Kept?.PriceOfMoves(route) ?? 0);

    /// <summary>
    /// The surcharge on a route that leaves little time for requests to come. By cost alone one vehicle is booked until
    /// the evening while another stands, and the idle hours are missing when the next requests arrive.
    /// </summary>
    private long ReserveUsedBy(Route route)
    {
        if (!ExpectsMore)
        {
            return 0;
        }

        VehicleSpec spec = route.Vehicle;
        long booked = spec.TravelMicros(route.Length) + route.Stops.Sum(static stop => stop.ServiceMicros);
        double excess = booked - (FreeShare * Math.Max(0, spec.Shift.Due - route.Start.Time));
        return excess <= 0 ? 0 : (long)(excess / booked * spec.CostOf(0, route.Length, booked, booked));
    }

    /// <summary>
    /// Inserts a request outside of any round, as in the plain contract net. False if it does not fit.
    /// </summary>
    public bool TryTake(TransportRequest request)
    {
        if (Route.IndexOf(request.Id) >= 0)
        {
            return true;
        }

        Insertion at = Route.BestInsertion(request);
        if (!at.IsFeasible)
        {
            return false;
        }

        Route.Insert(request, at);
        NextVersion();
        return true;
    }

    /// <summary>
    /// Undoes an open round locally, as after a crash or when its outcome is overdue. If the dispatcher kept the round,
    /// awards and cancellations of the contract net restore its result.
    /// </summary>
    public void AbandonRound()
    {
        if (OpenRound != 0)
        {
            GoBackTo(_undo!);
            OpenRound = 0;
            _undo = null;
        }
    }

    /// <summary>Forgets all plans of a session that will not go on.</summary>
    public void LeaveSession()
    {
        AbandonRound();
        _best = null;
    }

    /// <summary>True if the vehicle has a request, or gets it back if the open round is undone.</summary>
    public bool Has(int request) =>
        Route.IndexOf(request) >= 0 || (_undo is not null && Array.Exists(_undo.Stops, s => s.Request.Id == request));

    /// <summary>Whether the route has a request whose load is neither aboard nor about to be.</summary>
    public bool IsOpen(int request) => State.IsOpen(request);

    /// <summary>
    /// Finds awards that no stop of the route serves. A re-auction may take a load away before its award is cancelled;
    /// if the cancellation does not follow, as after a crash of the dispatcher, nobody would ever serve the request.
    /// </summary>
    /// <returns>The awarded requests that have had no stop for <paramref name="timeout"/> microseconds.</returns>
    public IReadOnlyList<int> FindUnplanned(IEnumerable<int> awarded, long now, long timeout)
    {
        int[] missing = awarded.Where(id => !Has(id) && !Aboard.Contains(id)).ToArray();
        foreach (int id in _unplanned.Keys.Except(missing).ToArray())
        {
            _unplanned.Remove(id);
        }

        foreach (int id in missing)
        {
            _unplanned.TryAdd(id, now);
        }

        return [.. _unplanned.Where(u => now - u.Value >= timeout).Select(u => u.Key)];
    }

    /// <summary>Invalidates the bids made so far; to be called after a change of the route.</summary>
    public void NextVersion() => Route.Version = ++_lastVersion;

    public void StartFrom(RouteStart start)
    {
        Route.StartFrom(start);
        NextVersion();
    }

    /// <summary>Removes the stops of a request, unless its load is aboard.</summary>
    public void Drop(int request)
    {
        if (!Aboard.Contains(request) && Route.Remove(request))
        {
            NextVersion();
        }
    }

    /// <summary>Whether the stops of a request keep their places in a route that is late.</summary>
    public bool KeepsPosition(int request) => IsPinned(request) || Kept?.Times is { IsBinding: true };

    /// <summary>Puts the stops of a late tour into a better sequence, if there is one.</summary>
    public void Resequence(Func<int, bool> keepsPosition)
    {
        if (Resequencing.Of(Route, keepsPosition) is { } better)
        {
            Route.Reset(Route.Start, better.Stops);
            NextVersion();
        }
    }

    /// <summary>Makes up for a delay: first by another sequence, then by <see cref="DropLate"/>.</summary>
    /// <returns>The requests that were removed.</returns>
    public List<int> Reschedule(Func<int, bool> isCommitted, Func<int, bool> keepsPosition)
    {
        if (Route.FirstLate() >= 0)
        {
            Resequence(keepsPosition);
        }

        List<int> dropped = DropLate(isCommitted);
        if (dropped.Count > 0)
        {
            Resequence(keepsPosition);
            dropped.AddRange(DropLate(isCommitted));
        }

        return dropped;
    }

    /// <summary>
    /// Removes requests until no stop is late, starting with the last one before the first late stop, so that the
    /// others stay feasible. Loads aboard, committed and pinned requests stay, and may be late.
    /// </summary>
    public List<int> DropLate(Func<int, bool> isCommitted)
    {
        List<int> dropped = [];
        while (Route.FirstLate() is >= 0 and int late)
        {
            int victim = Route.Stops.Take(late + 1).Select(s => s.Request.Id)
                .LastOrDefault(id => id >= 0 && !Aboard.Contains(id) && !isCommitted(id) && !IsPinned(id), -1);
            if (victim < 0)
            {
                Route.AllowLateness();
                break;
            }

            Route.Remove(victim);
            dropped.Add(victim);
        }

        NextVersion();
        return dropped;
    }

    private VehicleState State => StateOf(Route);

    private VehicleState StateOf(Route route) => new(route.Vehicle, route.Start, [.. route.Stops], [.. Aboard.Order()]);

    private LoadsOffered Offer(OfferLoads offer, RandomStream random)
    {
        VehicleState state = State;
        if (IsClosed || !state.IsOpen(offer.Request))
        {
            return new LoadsOffered(offer.At, Version, Price, []);
        }

        int seed = SeedStop(offer.Request, random);
        OpenFor(offer.At.Round, offer.Epoch);
        int length = Math.Min(Math.Max(offer.Stops, 1), Route.Count);
        List<int> offered = length == 1 ? [offer.Request] : StringAround(seed, length, state, random);
        offered.RemoveAll(IsPinned);
        bool isRemoved = Route.TryRemoveAll(offered.Contains);
        NextVersion();
        return new LoadsOffered(offer.At, Version, Price, isRemoved ? offered : []);
    }

    /// <summary>The pickup or the delivery of a request, drawn at random.</summary>
    private int SeedStop(int request, RandomStream random)
    {
        int first = Route.IndexOf(request);
        int second = Route.IndexOf(request, first + 1);
        return second >= 0 && random.NextInt(2) == 1 ? second : first;
    }

    /// <summary>The requests of a string of stops that can be released.</summary>
    private List<int> StringAround(int seed, int length, VehicleState state, RandomStream random)
    {
        int earliest = Math.Max(0, seed - length + 1);
        int last = Math.Min(seed, Route.Count - length);
        int from = earliest + random.NextInt(last - earliest + 1);
        return [.. Route.Stops.Skip(from).Take(length).Select(s => s.Request.Id).Distinct().Where(state.IsOpen)];
    }

    private AwardAnswered Take(AwardOnCondition award)
    {
        bool isOpen = !IsClosed && Route.IndexOf(award.Request.Id) < 0;
        Insertion at = isOpen ? Route.BestInsertion(award.Request) : Insertion.None;
        if (at.IsFeasible)
        {
            OpenFor(award.At.Round, award.Epoch);
            Route.Insert(award.Request, at);
            NextVersion();
        }

        return new AwardAnswered(award.At, Version, Price, at.IsFeasible, QuotesFor(award.Others));
    }

    private InsertionQuote[] QuotesFor(IReadOnlyList<TransportRequest> requests) =>
        [.. requests.Select(r => new InsertionQuote(r.Id, IsClosed ? Insertion.Impossible : QuoteFor(r)))];

    private long QuoteFor(TransportRequest request)
    {
        bool isBarred = Kept is not null && !IsPinned(request.Id)
            && (Kept.PinOf(request.Id) is not null || Kept.Bars(Route.Vehicle.Name, request.Id));
        Insertion at = isBarred ? Insertion.None : Route.BestInsertion(request);
        if ((!ExpectsMore && Kept is null) || !at.IsFeasible)
        {
            return at.Cost;
        }

        Route with = Route.Copy();
        with.Insert(request, at);
        return at.Cost + SurchargeOn(with) - SurchargeOn(Route);
    }

    private RoundSettled Settle(SettleRound settle)
    {
        if (OpenRound == settle.At.Round)
        {
            if (!settle.Keep)
            {
                GoBackTo(_undo!);
            }

            OpenRound = 0;
            _undo = null;
        }

        return new RoundSettled(settle.At, Version, Price);
    }

    private Reverted Revert(RevertToBest revert)
    {
        if (_best?.Epoch == revert.Epoch)
        {
            GoBackTo(_best);
        }

        _best = null;
        int[] held = Route.Stops.Select(s => s.Request.Id).Distinct().ToArray();
        return new Reverted(revert.At, Version, Price, held);
    }

    /// <summary>The report has no roads, just as after a snapshot or on another node.</summary>
    private RouteReported Report(ReportRoute report, Route route) => new(
        report.At, Version, Route.Cost,
        IsClosed || OpenRound != 0 ? null : StateOf(route) with { Vehicle = Route.Vehicle with { Roads = null } });

    /// <summary>
    /// Refuses the new route if the current one has changed since it was reported. With loads aboard the new route may
    /// be late, as the old one could be.
    /// </summary>
    private RouteFollowed Follow(FollowRoute follow)
    {
        bool isTaken = !IsClosed && OpenRound == 0 && CentralRoutePlanner.IsSame(Route.Stops, follow.Before);
        if (isTaken)
        {
            OpenFor(follow.At.Round, epoch: 0);
            Route.Reset(Route.Start, follow.Stops);
            isTaken = Route.IsFeasible || Aboard.Count > 0;
            NextVersion();
            if (!isTaken)
            {
                AbandonRound();
            }
        }

        return new RouteFollowed(follow.At, Version, Price, isTaken);
    }

    /// <summary>
    /// Saves the plan before the first change of a round, and before the first change since the best joint plan: a
    /// vehicle without changes since then still has its part of the best plan.
    /// </summary>
    private void OpenFor(int round, int epoch)
    {
        if (OpenRound != round)
        {
            _undo = new Plan(epoch, Version, Route.Start, [.. Route.Stops]);
            OpenRound = round;
        }

        if (epoch > 0 && (_best is null || _best.Epoch < epoch))
        {
            _best = _undo! with { Epoch = epoch };
        }
    }

    private void GoBackTo(Plan plan)
    {
        Route.Reset(plan.Start, plan.Stops);
        Route.Version = plan.Version;
    }

    private sealed record Plan(int Epoch, int Version, RouteStart Start, Stop[] Stops);
}
