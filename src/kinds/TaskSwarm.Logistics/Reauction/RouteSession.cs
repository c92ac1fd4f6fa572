using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Futures;
using TaskSwarm.Logistics.Runs;
using TaskSwarm.Routing;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Logistics.Reauction;

/// <summary>
/// The dispatcher's side of sessions in which routes are made or improved: the vehicles bid or trade, or a router plans
/// all routes. Routes change conditionally until the session ends.
/// </summary>
internal abstract class RouteSession(FleetPlan plan, FleetState fleet) : IAllocationProtocol
{
    /// <summary>The allocation changes that can start a session, because routes may be improved after them.</summary>
    protected const AllocationChange News = AllocationChange.NewTasks | AllocationChange.Awarded
        | AllocationChange.Lost | AllocationChange.Again | AllocationChange.Back;

    private bool _isWatching;
    private SimTime _began;

    /// <summary>The number and size of the calls and replies since the last session ended.</summary>
    private Volume _traffic;

    /// <summary>The size of the largest reply so far, including replies that came too late.</summary>
    private int _replyBytes;

    public bool IsOpen { get; private set; }

    /// <summary>Whether the last session ended early, so that another session must continue its work.</summary>
    public bool IsUnfinished { get; set; }

    public RoundStep LastRound => Rounds.Current;

    protected FleetPlan Plan => plan;

    protected FleetState Fleet => fleet;

    protected abstract RoundInitiator Rounds { get; }

    /// <summary>The number and size of the messages that vehicles have sent directly to each other in this session.
    /// </summary>
    protected virtual Volume BetweenVehicles => default;

    protected virtual bool HasWork => fleet.HasOpenRequests;

    /// <summary>Creates the kind of session that the plan's strategy needs. A re-auction gets
    /// <paramref name="requests"/> so that it can end early when a request waits to be announced.</summary>
    public static RouteSession For(FleetPlan plan, FleetState fleet, RequestBook requests) =>
        plan switch
        {
            { Outlook: { } outlook } => new FuturesSession(plan, fleet, outlook),
            { Bundles: not null } => new BundleSession(plan, fleet),
            { Router: null } => new TradeSession(plan, fleet, requests),
            _ => new CentralRouteSession(plan, fleet),
        };

    public virtual bool IsReady(AgentContext context) => !IsOpen && context.Now.Micros >= plan.Kept.Now;

    public IReadOnlyList<Decision> OnChange(AgentContext context, AllocationChange changes)
    {
        if ((changes & News) == 0 || !HasWork || !TryBegin(context, changes))
        {
            return [];
        }

        IsOpen = true;
        _began = context.Now;
        Rounds.WatchProgress();
        KeepWatching(context, ResendPolicyOf(context).Timeout);
        return Advance(context);
    }

    public IReadOnlyList<Decision> OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        if (message is not RoundReply reply)
        {
            return [];
        }

        _replyBytes = Math.Max(_replyBytes, reply.SizeBytes);
        if (!IsOpen)
        {
            return [];
        }

        _traffic += Volume.Of(reply);
        Receive(context, FleetAgentIds.IndexOf(sender), reply);
        return Advance(context);
    }

    public virtual IReadOnlyList<Decision> OnTimer(AgentContext context, IMessage tag)
    {
        _isWatching &= tag is not WatchdogTag;
        if (!IsOpen || tag is not WatchdogTag)
        {
            return [];
        }

        Rounds.CheckProgress(ResendPolicyOf(context));
        KeepWatching(context, ResendPolicyOf(context).Timeout);
        return Advance(context);
    }

    /// <summary>Continues the round numbers after <paramref name="last"/>, the last round of the previous strategy's
    /// sessions.</summary>
    public void ResumeAfter(RoundStep last) => Rounds.ResumeAfter(last);

    public void OnRestart()
    {
        Rounds.Abort();
        IsOpen = false;
        _isWatching = false;
    }

    /// <summary>Sends the session's pending calls. Must run after the awards have been sent, since the calls depend on
    /// them.</summary>
    /// <remarks><paramref name="isAwaited"/> means that a session should begin as soon as possible, so a timer is set
    /// for when the open calls for bids end.</remarks>
    public void SendCalls(AgentContext context, bool isAwaited)
    {
        foreach ((int vehicle, RoundCall call) in Rounds.Outbox)
        {
            context.Send(FleetAgentIds.Vehicle(vehicle), call);
            _traffic += Volume.Of(call);
        }

        Rounds.Outbox.Clear();
        if (isAwaited && !IsOpen && fleet.IsCalling(context))
        {
            KeepWatching(context, fleet.CallsEndAt - context.Now);
        }
    }

    /// <summary>Begins a session, if there is anything to improve.</summary>
    protected abstract bool TryBegin(AgentContext context, AllocationChange changes);

    protected abstract void Receive(AgentContext context, int vehicle, RoundReply reply);

    /// <summary>Begins the next round if the last one is over, or ends the session.</summary>
    protected abstract IReadOnlyList<Decision> Advance(AgentContext context);

    /// <summary>Ends the session and records its message volume. <paramref name="isByBids"/> means that no vehicle has
    /// disclosed its route.</summary>
    protected void End(AgentContext context, bool isByBids)
    {
        (long messages, long bytes) = _traffic + BetweenVehicles;
        context.Emit(new SessionEnded(_began, messages, bytes, isByBids));
        _traffic = default;
        IsOpen = false;
    }

    /// <summary>Awards a request to its auction winner, and records the winning and the second-best bid.</summary>
    protected Decision.Transfer Sell(AgentContext context, int request, int from, Allotment allotment, Bidding bidding)
    {
        int winner = allotment.HolderOf(request);
        WinningBid bid = allotment.BidOn(request);
        bool hasRival = bid.RunnerUp != Allotment.Nobody;
        context.Emit(new OrderAuctioned(
            request, bidding, bid.Round, bid.Together, plan.Fleet[winner].Name, bid.Price / PlanTerms.Unit,
            hasRival ? plan.Fleet[bid.RunnerUp].Name : null, hasRival ? bid.NextPrice / PlanTerms.Unit : 0,
            -bid.Change / PlanTerms.Unit));
        return Move(request, from, winner, bid.Price / PlanTerms.Unit);
    }

    protected static Decision.Transfer Move(int request, int from, int to, double bid = 0) => new(
        new TaskId(request), FleetAgentIds.Vehicle(from), new Bid(FleetAgentIds.Vehicle(to), bid),
        new FleetReason.Traded());

    /// <summary>The resend policy for the session's calls, with timeouts that include transmission time. On a slow
    /// radio, earlier resends would congest the channel until all vehicles count as silent.</summary>
    private ResendPolicy ResendPolicyOf(AgentContext context)
    {
        SimDuration airtime = Rounds.AirtimeOfStep(context, FleetAgentIds.Vehicle, _replyBytes);
        return Rounds.ResendsFor(plan.ContractNet.ReplyWithin + (airtime * 2), plan.TalkTime + airtime);
    }

    private void KeepWatching(AgentContext context, SimDuration delay)
    {
        if (!_isWatching)
        {
            _isWatching = true;
            context.Schedule(delay, new WatchdogTag());
        }
    }

    private sealed record WatchdogTag : IMessage, IStrategyPart;
}

/// <summary>A session in which a router plans the routes of all vehicles, which takes simulated time.</summary>
internal class CentralRouteSession(FleetPlan plan, FleetState fleet) : RouteSession(plan, fleet)
{
    /// <summary>The limit on planning time during the day, in reply timeouts. Vehicles that must act sooner are
    /// excluded from the session.</summary>
    private const int DayThinkingReplies = 2;

    /// <summary>Limit on the effort of a session during the day.</summary>
    private const long DayEffort = 60_000;

    private const long RepeatedEffort = 200;

    /// <summary>A vehicle that refuses this many plans is left out of the session and keeps its route. Otherwise the
    /// session might never end.</summary>
    private const int MaxRefusals = 2;

    private static readonly Reason NoRoom = new(ReasonCode.NoBids) { Data = new FleetReason.FitsNoRoute() };

    private readonly CentralRoutePlanner _planner = new();
    private readonly SortedDictionary<int, int> _refusals = [];
    private readonly SortedDictionary<int, int> _holders = [];

    /// <summary>Whether the only change since the last plan is that requests which fitted into no route were announced
    /// again.</summary>
    private bool _isRepeated;

    protected override RoundInitiator Rounds => _planner;

    public override IReadOnlyList<Decision> OnTimer(AgentContext context, IMessage tag)
    {
        if (tag is not ThoughtTag thought)
        {
            return base.OnTimer(context, tag);
        }

        if (!IsOpen || thought.At != _planner.Current)
        {
            return [];
        }

        _planner.SendRoutes();
        return Advance(context);
    }

    protected override bool TryBegin(AgentContext context, AllocationChange changes)
    {
        _isRepeated = _planner.IsKept && (changes & ~(AllocationChange.Again | AllocationChange.Awarded) & News) == 0
            && Fleet.Holdings.Of(Allotment.Nobody).ToArray().All(_planner.Unplaced.Contains);
        _refusals.Clear();
        _planner.Begin(Fleet.Available);
        return true;
    }

    protected override void Receive(AgentContext context, int vehicle, RoundReply reply)
    {
        if (reply is PlanAdopted { Taken: false })
        {
            _refusals[vehicle] = _refusals.GetValueOrDefault(vehicle) + 1;
        }

        _planner.Receive(vehicle, reply);
    }

    protected override IReadOnlyList<Decision> Advance(AgentContext context)
    {
        var decisions = new List<Decision>();
        while (IsOpen)
        {
            if (_planner.IsPolled)
            {
                PlanRoutes(context);
            }

            if (!_planner.IsIdle)
            {
                break;
            }

            decisions.AddRange(Result());
            if (_planner.IsKept || _planner.Holders.Count == 0)
            {
                End(context, isByBids: false);
                OnAgreed(context);
            }
            else
            {
                // A route has changed meanwhile, so the plan was refused.
                _planner.Begin([.. Fleet.Available.Where(v => _refusals.GetValueOrDefault(v) < MaxRefusals)]);
            }
        }

        return decisions;
    }

    /// <summary>A planner that replaces the strategy's router for the given vehicles in this session; null to use the
    /// router.</summary>
    protected virtual Func<RoutingProblem, RoutingPlan>? PlannerFor(
        AgentContext context, IReadOnlyList<int> vehicles) => null;

    /// <summary>Called when a session has ended.</summary>
    protected virtual void OnAgreed(AgentContext context)
    {
    }

    private void PlanRoutes(AgentContext context)
    {
        long now = context.Now.Micros;
        long reply = Plan.ContractNet.ReplyWithin.Micros;
        long step = Plan.ThinkingStep.Micros;
        (long from, long effort) = now < Plan.PlanningEndMicros
            ? (Plan.PlanningEndMicros, step == 0 ? long.MaxValue : (Plan.PlanningEndMicros - now) / step)
            : (now + (2 * DayThinkingReplies * reply),
                Math.Min(DayEffort, step == 0 ? DayEffort : DayThinkingReplies * reply / step));
        List<TransportRequest> open = OpenRequests();
        if (_isRepeated)
        {
            effort = Math.Min(effort, RepeatedEffort);
        }

        Func<RoutingProblem, RoutingPlan>? own = PlannerFor(context, [.. _planner.Reports.Keys]);
        RandomStream random = context.Stream(StreamPurposes.Market);
        if (_planner.Plan(Plan, open, from, effort, random, Fleet.IsDisrupted, own) is { } made)
        {
            context.Emit(new RoutesPlanned(open.Count, made.Unplaced.Count, made.Effort, made.Cost));

            // The built-in search overruns its effort limit by its last step. Cap the simulated time at the limit,
            // because the plan assumes that vehicles have their routes by then.
            long steps = Plan.Router is ITermsRouter || own is not null ? Math.Min(effort, made.Effort) : made.Effort;
            context.Schedule(new SimDuration(Math.Max(1, step * steps)), new ThoughtTag(_planner.Current));
        }
    }

    /// <summary>The requests that can be given to any vehicle; records their current holders.</summary>
    private List<TransportRequest> OpenRequests()
    {
        _holders.Clear();
        var open = new List<TransportRequest>();
        foreach ((TransportRequest request, int holder) in Fleet.Assignable)
        {
            if (holder == Allotment.Nobody && Plan.Kept.PinOf(request.Id) is not null
                && Fleet.OnlyVehicleFor(request.Id) is { } only && !_planner.Reports.ContainsKey(only))
            {
                // The request is pinned to a working vehicle that takes no part in this session.
                _holders[request.Id] = holder;
                _planner.Unplaced.Add(request.Id);
            }
            else if (holder == Allotment.Nobody || _planner.MayMove(holder, request.Id))
            {
                _holders[request.Id] = holder;
                open.Add(request);
            }
        }

        return open;
    }

    /// <summary>Awards reassigned requests to their new vehicles, and defers those that fit into no route.</summary>
    private IEnumerable<Decision> Result()
    {
        foreach ((int id, int held) in _holders)
        {
            bool isUnplaced = _planner.Unplaced.Contains(id);
            if (_planner.IsKept && _planner.Holders.TryGetValue(id, out int vehicle) && !isUnplaced)
            {
                if (vehicle != held)
                {
                    yield return Move(id, held, vehicle);
                }
            }
            else if (isUnplaced && held == Allotment.Nobody)
            {
                yield return new Decision.PutOff(new TaskId(id), NoRoom);
            }
            else if (isUnplaced && _planner.IsKept && Fleet.IsHeldBy(id, held))
            {
                yield return new Decision.Reannounce(new TaskId(id), NoRoom);
            }
        }
    }

    private sealed record ThoughtTag(RoundStep At) : IMessage, IStrategyPart;
}
