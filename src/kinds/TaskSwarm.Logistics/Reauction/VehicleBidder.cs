using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Routing.Queues;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Futures;
using TaskSwarm.Logistics.Queues;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Logistics.Reauction;

/// <summary>A vehicle's side of the sessions that plan or improve routes. It bids on working copies of the route or
/// reports the route itself, and adopts a new route tentatively until the round is settled. <see cref="VehicleAgent"/>
/// sends the replies.</summary>
internal sealed class VehicleBidder
{
    private readonly FleetPlan _plan;
    private readonly OwnedRoute _own;
    private readonly VehicleBookings _bookings;
    private readonly DraftTerms _terms;
    private readonly LotBidder _lots;
    private readonly AuctionBidder _auction;
    private readonly ConsensusBidder _consensus;
    private RoundReply? _lastAnswer;
    private RoundStep _lastAt;
    private double _bidFactor = 1;
    private long _until;

    public VehicleBidder(FleetPlan plan, int index, OwnedRoute own, VehicleBookings bookings)
    {
        _plan = plan;
        _own = own;
        _bookings = bookings;
        _terms = new DraftTerms(plan, index);
        DraftTerms terms = _terms;
        IPricedPlan NewDraft() => new RouteDraft(plan.Fleet[index], terms);
        _lots = new LotBidder(NewDraft);
        _auction = new AuctionBidder(_lots.Plan, NewDraft);
        _consensus = new ConsensusBidder(_lots.Plan, NewDraft, (self, limit) => plan.Bundles!.Consensus!(self, limit));
    }

    /// <summary>Whether the vehicle refuses all negotiations for now.</summary>
    public bool IsClosed { get; set; }

    /// <summary>Whether the vehicle has been called for a pickup released during the day, and so keeps time free for
    /// more. Depot loads do not count: a vehicle waiting in the depot serves those best.</summary>
    public bool ExpectsMore { get; private set; }

    private Route Route => _own.Route;

    private RouteDraft Draft => (RouteDraft)_lots.Plan;

    /// <summary>Whether a call is newer than every call that the vehicle has answered.</summary>
    public bool IsNew(RoundCall call) => call.At.CompareTo(_lastAt) > 0;

    /// <summary>The answer to a repeated call: the cached answer for the latest call, and null for an older call.
    /// </summary>
    public RoundReply? AnswerAgain(RoundCall call) => call.At == _lastAt ? _lastAnswer : null;

    /// <summary>Answers a new call; null if the call belongs to a re-auction that the vehicle has not joined.</summary>
    /// <param name="context">The vehicle's context.</param>
    /// <param name="vehicle">The vehicle, whose state a user-defined bid rule may read.</param>
    /// <param name="call">The call.</param>
    /// <param name="turning">The route from a turning point, to bid on or report; null to use the current route.
    /// </param>
    /// <param name="arrivals">The orders that the vehicle has heard of so far, used to detect an overload.</param>
    public RoundReply? Answer(
        AgentContext context, IParticipantHost vehicle, RoundCall call, Route? turning, ArrivalsSoFar arrivals)
    {
        _terms.OwnBid.FindRule(context);
        if (call is OpenLots)
        {
            _terms.OwnBid.Open(context, vehicle);
        }

        if (call is CallForConsensus or TryLot)
        {
            _lastAt = call.At;
            return _lastAnswer = call is TryLot lot
                ? new LotTried(call.At, TellStays(context, _lots.PlanWith(lot.Share), isTrial: true))
                : _consensus.Answer(context, (CallForConsensus)call, FleetAgentIds.Vehicle);
        }

        RoundReply? reply = Answer(call, context.Stream(StreamPurposes.Market), turning, arrivals, context.BidFactor);
        if (_plan.ClearsLots && (reply is LotKept || (call is OpenLots && reply is RoutePriced)))
        {
            TellStays(context, Draft, isTrial: false);
        }

        return reply;
    }

    /// <summary>Answers a call that needs no messages to other vehicles. If the call opens a session,
    /// <paramref name="bidFactor"/> multiplies the vehicle's prices in that session.</summary>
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
            CallForDeal deal => new DealProposed(deal.At, TradeRouteSearch.For(deal, _plan, random, arrivals)),
            _ when _terms.OpeningStops is null => null,
            SetDayTargets set => Retarget(set),
            CallForBundles bundles => _auction.Answer(bundles, _bidFactor),
            TakeBundle won => Take(won),
            _ => _lots.Answer(call, random),
        };
    }

    public void Hear(BeliefsShared shared) => _consensus.Hear(shared);

    /// <summary>Ends a re-auction.</summary>
    /// <returns>A <see cref="FollowRoute"/> call with this vehicle's route in the best allocation found.</returns>
    public FollowRoute Close(AdoptPlan adopt) =>
        new(adopt.At, _terms.OpeningStops ?? [], [.. ((RouteDraft)_lots.Close(adopt.Epoch)).Route.Stops])
        {
            Calendar = _plan.ClearsLots ? PlaceCalendar.EmptyFor(_plan.Places) : _bookings.Calendar,
        };

    /// <summary>Sets <see cref="ExpectsMore"/>. That changes the vehicle's prices, so the route gets a new version.
    /// </summary>
    public void ExpectMore() => _own.Change(_ => ExpectsMore = true);

    public long SurchargeOn(Route route) =>
        (ExpectsMore ? BusyRouteSurcharge.PriceOf(route) : 0) + _own.Kept.PriceOfMoves(route);

    private PlanPriced Open(OpenLots call, Route route, ArrivalsSoFar? arrivals, double bidFactor)
    {
        VehicleSpec vehicle = call.Until > 0 && _plan.VehiclesWait && arrivals?.IsOverloadAt(call.Until) == true
            ? TradeRouteSearch.WithPriceOnWaits(route.Vehicle, FleetObjective.CostOfDrivingSecond(route.Vehicle))
            : route.Vehicle;

        // A lot may need times that others give up for it, so the desk judges its queues, and not the bidder.
        PlaceCalendar? calendar = _plan.ClearsLots ? null : _bookings.Calendar;
        vehicle = _plan.Places.HasQueues ? vehicle with { Calendar = calendar } : vehicle;
        var later = new Route(
            vehicle, route.Start with { Time = Math.Max(route.Start.Time, call.Until) }, route.Stops);
        if (IsClosed || _own.OpenRound != 0 || !later.IsFeasible)
        {
            return new PlanPriced(call.At, Price: 0, Tasks: default);
        }

        int[] movable = _terms.Open(call, _own.StateOf(later), ExpectsMore);
        _bidFactor = bidFactor * (1 + call.Surcharge);
        _until = call.Until;
        Draft.Reset(later);
        _auction.Open();
        _consensus.Close();
        return Priced(call.At, movable);
    }

    /// <summary>Tells the booking desk which stays a draft needs; false if it is not feasible even without queues.
    /// </summary>
    private bool TellStays(AgentContext context, IPricedPlan? draft, bool isTrial)
    {
        Route? route = ((RouteDraft?)draft)?.Route.TimedBy(PlaceCalendar.EmptyFor(_plan.Places));
        context.Send(_plan.Queues, new DraftStays(route?.Itinerary().Stays ?? [], isTrial));
        return route is { IsFeasible: true };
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

    /// <summary>Reports the route without the road model, which a snapshot or a transfer to another node would drop
    /// too.</summary>
    private RouteReported Report(ReportRoute report, Route route)
    {
        VehicleSpec vehicle = Route.Vehicle with { Roads = null, Calendar = _bookings.Calendar };
        bool takesPart = !IsClosed && _own.OpenRound == 0;
        return new(report.At, Route.Cost, takesPart ? _own.StateOf(route) with { Vehicle = vehicle } : null);
    }

    /// <summary>Adopts a new route tentatively, unless the current route has changed since the session began. Equal
    /// stops are not proof of that: the vehicle may have won another request and left for it, so loads are compared
    /// too. A late route is accepted only if loads are aboard.</summary>
    private bool TryFollow(FollowRoute follow)
    {
        bool isUnchanged = CentralRoutePlanner.IsSame(Route.Stops, follow.Before) && _own.HasSameLoads(follow.Stops);
        if (IsClosed || _own.OpenRound != 0 || !isUnchanged)
        {
            return false;
        }

        _own.ChangeInRound(follow.At.Round, route => OwnedRoute.Replace(route, follow.Stops, follow.Calendar));
        _bookings.AskAgain();
        if (Route.IsFeasible || _own.Aboard.Count > 0)
        {
            return true;
        }

        _own.UndoRound();
        return false;
    }
}
