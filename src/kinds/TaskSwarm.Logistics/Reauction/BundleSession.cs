using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Runs;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Logistics.Reauction;

/// <summary>A session that allocates all unassigned requests by an auction or a consensus. Its awards are final.
/// </summary>
internal sealed class BundleSession : RouteSession
{
    /// <summary>The time limit of a session during the day, though one round is always held. The next session handles
    /// the remaining requests. Vehicles bid on their routes as these will be at the session's end.</summary>
    private const long MaxMicros = 60 * TimeSpan.MicrosecondsPerSecond;

    /// <summary>The time allowed for the last round and the adoption of the routes, in reply timeouts.</summary>
    private const int RepliesToClose = 4;

    private static readonly Reason NoRoom = new(ReasonCode.NoBids) { Data = new FleetReason.FitsNoRoute() };

    private readonly LotOrders _orders;
    private readonly BundleMarket _market;
    private long _deadline;
    private Step _next;

    public BundleSession(FleetPlan plan, FleetState fleet)
        : base(plan, fleet)
    {
        _orders = new LotOrders(plan);
        _market = plan.Bundles!.NewMarket(_orders);
    }

    /// <summary>The session's next step, taken once all vehicles have answered.</summary>
    private enum Step
    {
        Round,
        Close,
        End,
    }

    protected override RoundInitiator Rounds => _market;

    protected override Volume BetweenVehicles => (_market as ConsensusMarket)?.BetweenAgents ?? default;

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
        _next = Step.Round;
        _orders.Reset(open);
        _market.Open(
            members, open.Select(static request => request.Id),
            (_, at) => new OpenLots(at, Held: [], revised, open.Length, until, Fleet.IsDisrupted));
        return true;
    }

    protected override void Receive(AgentContext context, int vehicle, RoundReply reply) =>
        _market.Receive(vehicle, reply, context.Stream(StreamPurposes.Market));

    protected override IReadOnlyList<Decision> Advance(AgentContext context)
    {
        while (IsOpen && _market.IsIdle)
        {
            switch (_next)
            {
                case Step.Round:
                    HoldRound(context.Now.Micros, context.Stream(StreamPurposes.Market));
                    break;
                case Step.Close:
                    _next = Step.End;
                    _market.Close(isWanted: !_market.HasLostAgent);
                    break;
                default:
                    return EndSession(context);
            }
        }

        return [];
    }

    private void HoldRound(long now, RandomStream random)
    {
        if (_market.IsOver || _market.HasLostAgent)
        {
            _next = Step.Close;
        }
        else if (now >= _deadline && _market.Rounds > 0)
        {
            _next = Step.Close;
            _market.Hurry(random);
        }
        else
        {
            _market.BeginRound(random);
        }
    }

    /// <summary>Ends the session and returns its awards. A request without bids is announced again later. A request
    /// left over for lack of time, or whose award failed, goes into the next session.</summary>
    private List<Decision> EndSession(AgentContext context)
    {
        End(context, isByBids: true);
        Allotment allotment = _market.Allotment;
        bool hasSold = allotment.Open.Count < allotment.Tasks.Count;
        IsUnfinished = hasSold && (!_market.IsAdopted || !_market.IsOver);
        Bidding bidding = Plan.Bundles!.Rule is null ? Bidding.Consensus : Bidding.Auction;
        List<Decision> decisions = [];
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

        return decisions;
    }
}
