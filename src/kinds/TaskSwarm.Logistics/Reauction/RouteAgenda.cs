using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Futures;
using TaskSwarm.Logistics.Runs;
using TaskSwarm.Routing;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Logistics.Reauction;

/// <summary>
/// The agenda of a dispatcher's <see cref="MarketSession"/>, in which routes are made or improved: the vehicles bid or
/// trade, or a router plans all routes.
/// </summary>
internal abstract class RouteAgenda(FleetPlan plan, FleetState fleet) : ISessionAgenda
{
    /// <summary>The allocation changes that can start a session, because routes may be improved after them.</summary>
    protected const AllocationChange News = AllocationChange.NewTasks | AllocationChange.Awarded
        | AllocationChange.Lost | AllocationChange.Again | AllocationChange.Back;

    protected static readonly Reason NoRoom = new(ReasonCode.NoBids) { Data = new FleetReason.FitsNoRoute() };

    public abstract PlanNegotiation Negotiation { get; }

    /// <summary>Whether the last session ended early, so that another session must continue its work.</summary>
    public bool IsUnfinished { get; set; }

    protected FleetPlan Plan => plan;

    protected FleetState Fleet => fleet;

    protected virtual bool HasWork => fleet.HasOpenRequests;

    /// <summary>Creates the agenda of the plan's strategy. A re-auction gets <paramref name="requests"/> so that it can
    /// end early when a request waits to be announced.</summary>
    public static RouteAgenda For(FleetPlan plan, FleetState fleet, RequestBook requests) =>
        plan switch
        {
            { Outlook: { } outlook } => new FuturesAgenda(plan, fleet, outlook),
            { Bundles: not null } => new BundleAgenda(plan, fleet),
            { Router: null } => new TradeAgenda(plan, fleet, requests),
            _ => new CentralRouteAgenda(plan, fleet),
        };

    public MarketSession NewSession() => new(this, new DispatcherSessionLink(
        FleetAgentIds.Vehicle, FleetAgentIds.IndexOf, plan.ContractNet.ReplyWithin, plan.TalkTime));

    public virtual bool IsReady(AgentContext context) => context.Now.Micros >= plan.Kept.Now;

    public bool TryOpen(AgentContext context, AllocationChange changes) =>
        (changes & News) != 0 && HasWork && TryBegin(context, changes);

    public virtual void Note(int agent, RoundReply reply)
    {
    }

    public virtual bool OnTimer(IMessage tag) => false;

    public abstract bool TryStep(AgentContext context, List<Decision> decisions);

    public void Conclude(AgentContext context, SimTime began, Volume traffic, List<Decision> decisions)
    {
        context.Emit(new SessionEnded(began, traffic.Messages, traffic.Bytes, IsByBids: Negotiation is Market));
        Conclude(context, decisions);
    }

    /// <summary>Opens the negotiation, if there is anything to improve.</summary>
    protected abstract bool TryBegin(AgentContext context, AllocationChange changes);

    /// <summary>Records the result of the session, and adds its awards.</summary>
    protected abstract void Conclude(AgentContext context, List<Decision> decisions);

    /// <summary>Awards a request to its auction winner, and records the winning and the second-best bid.</summary>
    protected Decision.Transfer Sell(AgentContext context, int request, int from, Allotment allotment, Bidding bidding)
    {
        int winner = allotment.HolderOf(request);
        WinningBid bid = allotment.BidOn(request);
        bool hasRival = bid.RunnerUp != Allotment.Nobody;
        string? rival = hasRival ? plan.Fleet[bid.RunnerUp].Name : null;
        double rivalPrice = hasRival ? bid.NextPrice / PlanTerms.Unit : 0;
        double price = bid.Price / PlanTerms.Unit;
        context.Emit(new OrderAuctioned(
            request, bidding, bid.Round, bid.Together, plan.Fleet[winner].Name, price, rival, rivalPrice,
            -bid.Change / PlanTerms.Unit));
        return Move(request, from, winner, price);
    }

    /// <summary>Why a session gives a request no vehicle: its price, if it has one.</summary>
    protected Reason WhyLeftOut(int request, Reason otherwise) => plan.Requests[request].CostIfUnserved is null
        ? otherwise
        : new Reason(ReasonCode.NotPlanned) { Data = new FleetReason.NotWorthServing() };

    protected static Decision.Transfer Move(int request, int from, int to, double bid = 0) => new(
        new TaskId(request), FleetAgentIds.Vehicle(from), new Bid(FleetAgentIds.Vehicle(to), bid),
        new FleetReason.Traded());
}
