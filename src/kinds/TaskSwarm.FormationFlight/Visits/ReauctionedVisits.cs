using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Ground;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>
/// The contract net's re-auction: after calls for bids, and when a drone becomes free, the drones auction lots of the
/// points that they hold. Under the rule <c>plain</c> there are no re-auctions.
/// </summary>
internal sealed class ReauctionedVisits : VisitAgenda
{
    /// <summary>Drones get new routes only if that saves this share of their price.</summary>
    private const double LeastGain = 0.002;

    /// <summary>The least time between sessions that are started because a drone is free.</summary>
    private static readonly SimDuration Rest = SimDuration.FromMillis(2000);

    private readonly LotAuction _auction;
    private LotRounds? _rounds;
    private Step _next;
    private (double Price, int[] Open) _before = (0, []);

    /// <summary>
    /// How many points calls have awarded since the last session. The next field counts the new points that the current
    /// sessions are for.
    /// </summary>
    private int _awarded;
    private int _fresh;

    /// <summary>The sessions since the last change: how many were held, and how many are wanted.</summary>
    private int _held;
    private int _wanted;
    private bool _isDroneFree;

    public ReauctionedVisits(FlightPlan plan, Fleet fleet, ContractNetInitiator contracts, PointBook book)
        : base(plan, fleet, contracts, book) => _auction = new LotAuction(Points);

    private enum Step
    {
        SetTarget,
        Improve,
        Round,
        Close,
    }

    protected override Market Market => _auction;

    public override void OnAwarded() => _awarded++;

    public override void OnDroneFree(AgentContext context, bool isBack)
    {
        _isDroneFree = true;
        if (isBack && Settings.Method == VisitAllocationMethod.Calls)
        {
            RecallWaiting(context);
        }
    }

    protected override (SimTime Until, bool OffersHeld)? Prepare(AgentContext context)
    {
        if (_awarded > 0 || (_isDroneFree && _held >= _wanted && context.Now >= Began + Rest))
        {
            _fresh = _awarded + (_held < _wanted ? _fresh : 0);
            _wanted = LotRounds.SessionsAfter(_fresh);
            _held = 0;
            _awarded = 0;
        }

        if (Settings.Method != VisitAllocationMethod.Reauction || _held >= _wanted || Book.Holders.Count == 0)
        {
            return null;
        }

        _isDroneFree = false;
        _next = Step.SetTarget;
        _rounds = LotRounds.Of(
            Settings.Effort, _held++, (Book.Holders.Count + Book.PutOff.Count, _fresh), context.Now, TalkTime(context));
        return (_rounds.Until, true);
    }

    protected override bool TryBeginStep(AgentContext context)
    {
        RandomStream random = context.Stream(StreamPurposes.Market);
        switch (_next)
        {
            case Step.SetTarget:
                double target = RouteTerms.TargetFor([.. Members.Values.Select(static member => member.Seconds)]);
                _next = Step.Improve;
                _auction.Reprice(at => new SetTarget(at, target), random);
                return true;
            case Step.Improve:
                _before = (_auction.Allotment.BestPrice, _auction.Allotment.BestOpen);
                _next = Step.Round;
                _auction.Improve(Settings.Effort, random);
                return true;
            case Step.Round when HasTimeForRound(context.Now):
                _auction.BeginRound(_rounds!.OptionsAfter(_auction.Counts.Rounds), random);
                return true;
            case Step.Round:
                _next = Step.Close;
                _auction.Improve(Settings.Effort, random);
                return true;
            default:
                return false;
        }
    }

    protected override bool IsWanted() => !_auction.HasLostAgent && _next == Step.Close
        && (!_auction.Allotment.BestOpen.SequenceEqual(_before.Open)
            || _auction.Allotment.BestPrice < _before.Price - (LeastGain * Math.Abs(_before.Price)));

    /// <summary>Whether to hold another round. A session ends early if a point is waiting for its call.</summary>
    private bool HasTimeForRound(SimTime now) => _auction.Counts.Rounds < _rounds!.Rounds
        && (_auction.Counts.Rounds == 0 || now < _rounds.Until) && !Book.Waiting.Any();
}
