using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Ground;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>Allocates the points without a holder by a bundle auction or by consensus. The awards are final.</summary>
internal sealed class BundleVisits : VisitAgenda
{
    /// <summary>
    /// An auction closes after this many round trips, so that its first winners can set out; the next auction sells the
    /// rest. A consensus cannot be split in this way.
    /// </summary>
    private const int StepsOfAuction = 40;

    private static readonly SimDuration LongestConsensus = SimDuration.FromMillis(60_000);

    private readonly BundleMarket _market;
    private SimTime _deadline;

    public BundleVisits(FlightPlan plan, Fleet fleet, ContractNetInitiator contracts, PointBook book)
        : base(plan, fleet, contracts, book) => _market = plan.Visits!.Bundles!.NewMarket(Points);

    protected override Market Market => _market;

    /// <summary>True only if no point was sold; otherwise the unsold points go into the next session.</summary>
    protected override bool HasOfferedAll => _market.Allotment.Open.Count == _market.Allotment.Tasks.Count;

    public override void OnDroneFree(AgentContext context, bool isBack)
    {
        if (isBack)
        {
            RecallWaiting(context);
        }
    }

    protected override (SimTime Until, bool OffersHeld)? Prepare(AgentContext context)
    {
        if (!Book.Waiting.Any())
        {
            return null;
        }

        SimDuration roundTrip = TalkTime(context) * 2;
        int steps = _market.StepsFor(Book.Open.Count(), Plan.DronesOf(Book.Leg).Count);
        bool isAuction = _market is BundleAuction;
        _deadline = context.Now + (isAuction ? roundTrip * StepsOfAuction : LongestConsensus);
        return (SimTime.Min(_deadline, context.Now + (roundTrip * steps)), false);
    }

    protected override bool TryBeginStep(AgentContext context) =>
        _market.TryBeginStep(isTimeUp: context.Now >= _deadline, context.Stream(StreamPurposes.Market));
}
