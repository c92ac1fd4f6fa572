using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Futures;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Logistics.Reauction;

/// <summary>
/// A vehicle's side of the sessions that make or improve routes. It bids on drafts of its route, or reports the route
/// itself, and follows a new one only conditionally. The agent sends its replies, and drives.
/// </summary>
internal sealed class VehicleBidder
{
    private readonly FleetPlan _plan;
    private readonly OwnedRoute _own;
    private readonly DraftTerms _terms;
    private readonly LotBidder _lots;
    private readonly AuctionBidder _auction;
    private readonly ConsensusBidder _consensus;
    private RoundReply? _lastAnswer;
    private RoundStep _lastAt;
    private double _bidFactor = 1;
    private long _until;

    public VehicleBidder(FleetPlan plan, int index, OwnedRoute own)
    {
        _plan = plan;
        _own = own;
        _terms = new DraftTerms(plan, index);
        DraftTerms terms = _terms;
        IPricedPlan NewDraft() => new RouteDraft(plan.Fleet[index], terms);
        _lots = new LotBidder(NewDraft);
        _auction = new AuctionBidder(_lots.Plan, NewDraft);
        _consensus = new ConsensusBidder(_lots.Plan, NewDraft, (self, limit) => plan.Bundles!.Consensus!(self, limit));
    }

    /// <summary>Whether the vehicle refuses all negotiations for now.</summary>
    public bool IsClosed { get; set; }

    /// <summary>Whether it has been called for a pickup that came in during the day, and so expects more. For loads
    /// from the depot no reserve is needed on the road: a vehicle that waits there is the best one.</summary>
    public bool ExpectsMore { get; private set; }

    private Route Route => _own.Route;

    private RouteDraft Draft => (RouteDraft)_lots.Plan;

    /// <summary>Whether a call is later than all that it has answered.</summary>
    public bool IsNew(RoundCall call) => call.At.CompareTo(_lastAt) > 0;

    /// <summary>The answer to a call that is not new: the last one gets the same again, an older one none.</summary>
    public RoundReply? AnswerAgain(RoundCall call) => call.At == _lastAt ? _lastAnswer : null;

    /// <summary>Answers a new call; null for a call of a re-auction that it has not begun.</summary>
    /// <param name="context">The vehicle's context.</param>
    /// <param name="vehicle">The vehicle, whose state the user's own bid may ask for.</param>
    /// <param name="call">The call.</param>
    /// <param name="turning">The route to bid on or to report in place of the current one; null for that.</param>
    /// <param name="arrivals">The orders that the vehicle has heard of, which only a deal needs.</param>
    public RoundReply? Answer(
        AgentContext context, IParticipantHost vehicle, RoundCall call, Route? turning, ArrivalsSoFar arrivals)
    {
        _terms.OwnBid.FindRule(context);
        if (call is OpenLots)
        {
            _terms.OwnBid.Open(context, vehicle);
        }

        if (call is not CallForConsensus round)
        {
            return Answer(call, context.Stream(StreamPurposes.Market), turning, arrivals, context.BidFactor);
        }

        _lastAt = call.At;
        return _lastAnswer = _consensus.Answer(context, round, FleetDirectory.Vehicle);
    }

    /// <summary>Answers a call that needs no message to other vehicles. The factor multiplies its prices in a session
    /// that begins.</summary>
    public RoundReply? Answer(
        RoundCall call, RandomStream random, Route? turning = null, ArrivalsSoFar? arrivals = null,
        double bidFactor = 1)
    {
        _lastAt = call.At;
        return _lastAnswer = call switch
        {
            OpenLots open => Open(open, turning ?? Route, arrivals, bidFactor),
            SettleRound settle => Settle(settle),
            ReportRoute report => Report(report, turning ?? Route),
            FollowRoute follow => new PlanAdopted(follow.At, TryFollow(follow)),
            CallForDeal deal => new DealProposed(deal.At, Deals.For(deal, _plan, random, arrivals)),
            _ when _terms.OpeningStops is null => null,
            SetDayTargets set => Retarget(set),
            CallForBundles bundles => _auction.Answer(bundles, _bidFactor),
            TakeBundle won => Take(won),
            _ => _lots.Answer(call, random),
        };
    }

    public void Hear(BeliefsShared shared) => _consensus.Hear(shared);

    /// <summary>Ends a re-auction.</summary>
    /// <returns>The call to follow its part of the best allocation.</returns>
    public FollowRoute Close(AdoptPlan adopt) =>
        new(adopt.At, _terms.OpeningStops ?? [], [.. ((RouteDraft)_lots.Close(adopt.Epoch)).Route.Stops]);

    /// <summary>This changes its prices, so the route gets a new version.</summary>
    public void ExpectMore() => _own.Change(_ => ExpectsMore = true);

    public long SurchargeOn(Route route) =>
        (ExpectsMore ? RouteReserve.PriceOf(route) : 0) + _own.Kept.PriceOfMoves(route);

    private PlanPriced Open(OpenLots call, Route route, ArrivalsSoFar? arrivals, double bidFactor)
    {
        VehicleSpec vehicle = call.Until > 0 && _plan.VehiclesWait && arrivals?.IsOverloadAt(call.Until) == true
            ? Deals.WithPriceOnWaits(route.Vehicle, FleetObjective.CostOfDrivingSecond(route.Vehicle))
            : route.Vehicle;
        var later = new Route(
            vehicle, route.Start with { Time = Math.Max(route.Start.Time, call.Until) }, route.Stops);
        if (IsClosed || _own.OpenRound != 0 || !later.IsFeasible)
        {
            return new PlanPriced(call.At, Price: 0, Tasks: default);
        }

        int[] movable = _terms.Open(call, _own.StateOf(later), ExpectsMore);
        _bidFactor = bidFactor;
        _until = call.Until;
        Draft.Reset(later);
        _auction.Open();
        _consensus.Close();
        return Priced(call.At, movable);
    }

    private BundleTaken Take(TakeBundle won)
    {
        bool fits = _consensus.IsOpen ? _consensus.TryTake(won.Tasks) : _auction.TryTake(won.Tasks);
        return new BundleTaken(won.At, fits ? _lots.Price : double.PositiveInfinity);
    }

    private RoutePriced Retarget(SetDayTargets call)
    {
        _terms.Targets = call.Targets;
        Draft.Reprice();
        return Priced(call.At, []);
    }

    private RoutePriced Priced(RoundStep at, int[] movable)
    {
        _lots.Open(_bidFactor);
        return new RoutePriced(
            at, _lots.Price, [.. movable], DayTargets.QuotesByHours(Draft.Route, _plan),
            DayTargets.QuotesByEnd(Draft.Route, _plan, _until));
    }

    private RoundSettled Settle(SettleRound settle)
    {
        if (_own.OpenRound == settle.At.Round && settle.Keep)
        {
            _own.KeepRound();
        }
        else if (_own.OpenRound == settle.At.Round)
        {
            _own.UndoRound();
        }

        return new RoundSettled(settle.At);
    }

    /// <summary>The report has no roads, just as after a snapshot or on another node.</summary>
    private RouteReported Report(ReportRoute report, Route route) => new(
        report.At, Route.Cost,
        IsClosed || _own.OpenRound != 0
            ? null
            : _own.StateOf(route) with { Vehicle = Route.Vehicle with { Roads = null } });

    /// <summary>
    /// Refuses the new route if the current one has changed since the session began. The same stops do not rule that
    /// out: the vehicle may have won another request, and left for it. With loads aboard the new route may be late, as
    /// the old one could be.
    /// </summary>
    private bool TryFollow(FollowRoute follow)
    {
        bool isUnchanged = CentralRoutePlanner.IsSame(Route.Stops, follow.Before) && _own.HasSameLoads(follow.Stops);
        if (IsClosed || _own.OpenRound != 0 || !isUnchanged)
        {
            return false;
        }

        _own.ChangeInRound(follow.At.Round, route => route.Reset(route.Start, follow.Stops));
        if (Route.IsFeasible || _own.Aboard.Count > 0)
        {
            return true;
        }

        _own.UndoRound();
        return false;
    }
}
