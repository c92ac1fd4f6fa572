using System.Collections.Immutable;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>
/// A drone's side of the station's allocation sessions. It bids on a draft of its route, from where it will be when the
/// session takes effect. Points that it will begin before then are not offered.
/// </summary>
internal sealed class DroneBidder : IStrategyPart
{
    private readonly FlightPlan _plan;
    private readonly DroneRoute _route;
    private readonly RouteTerms _terms;
    private readonly LotBidder _lots;
    private readonly AuctionBidder _auction;
    private readonly ConsensusBidder _consensus;

    private SessionId _session = new(-1, SimTime.Zero);
    private RoundStep _lastAt;
    private RoundReply? _lastAnswer;

    /// <summary>Whether the drone takes part in the current session.</summary>
    private bool _isOpen;
    private double _factor;

    /// <summary>The points that it flies before the draft.</summary>
    private int[] _fixed = [];
    private int[] _adopted = [];

    public DroneBidder(FlightPlan plan, int number, DroneRoute route)
    {
        _plan = plan;
        _route = route;
        var terms = new RouteTerms(plan, number);
        _terms = terms;
        IPricedPlan NewDraft() => new VisitRoute(terms);
        _lots = new LotBidder(NewDraft);
        _auction = new AuctionBidder(_lots.Plan, NewDraft);
        _consensus = new ConsensusBidder(_lots.Plan, NewDraft, (self, points) => BeliefsOf(plan, self, points));
    }

    private VisitRoute Draft => (VisitRoute)_lots.Plan;

    /// <summary>Leaves the current session, since the restored checkpoint may lack some of its steps.</summary>
    public void OnRestart() => _isOpen = false;

    public void Hear(BeliefsShared shared) => _consensus.Hear(shared);

    /// <summary>
    /// Answers a session call. A repeat of the last call gets the same answer again; older calls are ignored.
    /// </summary>
    public void Answer(AgentContext context, IParticipantHost drone, AgentId station, SessionCall message)
    {
        (SessionId session, RoundCall call) = message;
        _terms.OwnBid.FindRule(context);
        if (call is OpenPoints open && session != _session && session.Began >= _session.Began)
        {
            _session = session;
            _lastAt = call.At;
            _terms.OwnBid.Open(context, drone);
            _lastAnswer = Open(context, open);
        }
        else if (session == _session && _isOpen && call.At.CompareTo(_lastAt) > 0)
        {
            _lastAt = call.At;
            _lastAnswer = Answer(context, call);
        }

        if (session == _session && call.At == _lastAt && _lastAnswer is { } answer)
        {
            context.Send(station, new SessionReply(session, answer));
        }
    }

    /// <summary>
    /// Creates the consensus state with a limit on the bundle size, since bids for all points would take long and
    /// mostly lose. Unsold points go into the next session.
    /// </summary>
    private static IBundleConsensus BeliefsOf(FlightPlan plan, AgentId self, int points)
    {
        const int LeastLimit = 20, Shares = 3;
        return plan.Visits!.Bundles!.Consensus!(self, Math.Max(LeastLimit, Shares * points / plan.Drones.Count));
    }

    private RoundReply? Answer(AgentContext context, RoundCall call) => call switch
    {
        SetTarget target => Retarget(target),
        CallForBundles bundles => _auction.Answer(bundles, _factor),
        CallForConsensus round => _consensus.Answer(context, round, static drone => new AgentId(drone)),
        TakeBundle won =>
            Taken(won.At, _consensus.IsOpen ? _consensus.TryTake(won.Tasks) : _auction.TryTake(won.Tasks)),
        TakePlan plan => new BundleTaken(plan.At, Math.Min(Draft.Reset(plan.Tasks).Price, double.MaxValue)),
        AdoptPlan adopt => Adopt(context, adopt),
        SettleRound settle => Settle(context, settle),
        _ => _lots.Answer(call, context.Stream(StreamPurposes.Market)),
    };

    private PlanPriced Open(AgentContext context, OpenPoints call)
    {
        var leg = (VisitLeg)_plan.Legs[_session.Leg];
        RouteTerms now = _route.TermsNow(context, leg, _session.Began);
        ImmutableArray<(int Point, FlightReason Reason)> refused =
        [
            .. from point in _plan.Visits!.IsCentral ? call.Open.Concat(call.Held) : call.Open
               let reason = point == _route.Begun ? null : _route.Objection(now, point)
               where reason is not null
               select (point, reason),
        ];

        // For a central plan, fix the route up to the last point that is not offered: the planner cannot place that
        // point among the others.
        IReadOnlyList<int> waiting = _route.DraftOn(now).Points;
        int least = _plan.Visits.IsCentral ? waiting.Index().Where(one => !call.Held.Contains(one.Item))
            .Select(static one => one.Index + 1).LastOrDefault() : 0;
        now.IsStrict = false;
        (int count, DroneStart start) = SessionStartPredictor.Of(now, [.. waiting], least, call.Until);
        _fixed = [.. _route.Points.SkipLast(waiting.Count - count)];
        _terms.Begin(leg.Number, start, _session.Began, now);
        _terms.Excluded.UnionWith([.. now.Excluded, .. _fixed, .. refused.Select(static one => one.Point)]);
        _terms.LastTeam = _fixed.Select(point => leg.Points[point].Team).LastOrDefault(team => team is not null);

        // The station may have taken a point back, with its message still under way.
        _terms.Excluded.UnionWith(waiting.Except(call.Held));
        _terms.IsStrict = Draft.Reset(waiting.Skip(count)).Forecast.Failure is null;
        _isOpen = _route.Absence is null && Draft.Reset(waiting.Skip(count)).Forecast.Failure is null;
        if (!_isOpen)
        {
            return new PlanPriced(call.At, Price: 0, Tasks: default);
        }

        _factor = context.BidFactor;
        _lots.Open(_factor);
        _auction.Open();
        _consensus.Close();
        return new PointsPriced(
            call.At, _lots.Price, [.. call.Held.Intersect(Draft.Points)], Draft.Forecast.Done - _session.Began.Seconds,
            refused, _plan.Visits.IsCentral ? start : null);
    }

    private PlanPriced Retarget(SetTarget call)
    {
        _terms.Target = call.Seconds;
        Draft.Reset(Draft.Points);
        _lots.Open(_factor);
        return new PlanPriced(call.At, _lots.Price, []);
    }

    private BundleTaken Taken(RoundStep at, bool fits) => new(at, fits ? _lots.Price : double.PositiveInfinity);

    /// <summary>
    /// Accepts the session's plan, unless that takes away a point at which the drone has arrived sooner than expected.
    /// </summary>
    private PlanAdopted Adopt(AgentContext context, AdoptPlan call)
    {
        _adopted = [.. _fixed.Union(((VisitRoute)_lots.Close(call.Epoch)).Points)];
        bool isTaken = _route.Begun is not int begun || _adopted.Contains(begun);
        if (isTaken)
        {
            _route.HoldBackAllBut(_adopted, context.Now + VisitAgenda.AwardsWithin);
        }

        return new PlanAdopted(call.At, isTaken);
    }

    private RoundSettled Settle(AgentContext context, SettleRound call)
    {
        if (call.Keep)
        {
            _route.Follow(context, _terms.Leg, _adopted);
        }
        else
        {
            _route.HoldBackAllBut(_route.Points, context.Now);
        }

        return new RoundSettled(call.At);
    }
}
