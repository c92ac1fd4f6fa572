using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Runs;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Logistics.Reauction;

/// <summary>Allocates all unassigned requests by an auction or a consensus. The awards are final.</summary>
[FormerName("TaskSwarm.Logistics.Reauction.BundleSession")]
internal sealed class BundleAgenda : RouteAgenda
{
    /// <summary>The time limit of a session during the day, though one round is always held. The next session handles
    /// the remaining requests. Vehicles bid on their routes as these will be at the session's end.</summary>
    private const long MaxMicros = 60 * TimeSpan.MicrosecondsPerSecond;

    /// <summary>The time allowed for the last round and the adoption of the routes, in reply timeouts.</summary>
    private const int RepliesToClose = 4;

    private readonly LotOrders _orders;
    private readonly BundleMarket _market;
    private long _deadline;

    public BundleAgenda(FleetPlan plan, FleetState fleet)
        : base(plan, fleet)
    {
        _orders = new LotOrders(plan);
        _market = plan.Bundles!.NewMarket(_orders);
    }

    public override PlanNegotiation Negotiation => _market;

    public override bool TryStep(AgentContext context, List<Decision> decisions)
    {
        if (_market.IsClosed)
        {
            return false;
        }

        if (!_market.TryBeginStep(isTimeUp: context.Now.Micros >= _deadline, context.Stream(StreamPurposes.Market)))
        {
            _market.Close(isWanted: !_market.HasLostAgent);
        }

        return true;
    }

    protected override bool TryBegin(AgentContext context, AllocationChange changes)
    {
        TransportRequest[] open = [.. Fleet.AssignableAmong([]).Select(static one => one.Request)];
        if (open is [])
        {
            return false;
        }

        int[] members = [.. Fleet.Available.Except(Plan.Retired)];
        long now = context.Now.Micros;
        long reply = Plan.ContractNet.ReplyWithin.Micros;
        int callBytes = RoundCall.HeaderBytes + (RoundCall.NumberBytes * open.Length);
        AgentId[] addresses = Array.ConvertAll(members, FleetAgentIds.Vehicle);
        long talk = RoundInitiator.TalkTimeTo(context, addresses, callBytes, Plan.TalkTime).Micros;
        long needed = reply + (2 * talk * _market.StepsFor(open.Length, members.Length));
        bool isBeforeDay = now + Math.Min(needed, MaxMicros) < Plan.PlanningEndMicros;
        _deadline = isBeforeDay ? Plan.PlanningEndMicros : now + Math.Min(needed, MaxMicros);
        long until = isBeforeDay ? 0 : _deadline + (RepliesToClose * reply);
        TransportRequest[] revised = [.. open.Where(request => request != Plan.Requests[request.Id])];
        _orders.Reset(open);
        _market.Open(
            members, open.Select(static request => request.Id),
            (_, at) => new OpenLots(at, Held: [], revised, open.Length, until, Fleet.IsDisrupted));
        return true;
    }

    /// <summary>A request without bids is announced again later. A request left over for lack of time, or whose award
    /// failed, goes into the next session.</summary>
    protected override void Conclude(AgentContext context, List<Decision> decisions)
    {
        Allotment allotment = _market.Allotment;
        bool hasSold = allotment.Open.Count < allotment.Tasks.Count;
        IsUnfinished = hasSold && (!_market.IsAdopted || !_market.IsOver);
        Bidding bidding = Plan.Bundles!.Rule is null ? Bidding.Consensus : Bidding.Auction;
        foreach (int id in allotment.Tasks.Where(id => Fleet.IsHeldBy(id, Allotment.Nobody)))
        {
            if (_market.IsAdopted && allotment.HolderOf(id) != Allotment.Nobody)
            {
                decisions.Add(Sell(context, id, Allotment.Nobody, allotment, bidding));
            }
            else if (!IsUnfinished)
            {
                decisions.Add(new Decision.PutOff(new TaskId(id), NoRoom));
            }
        }
    }
}
