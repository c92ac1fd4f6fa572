using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Futures;
using TaskSwarm.Logistics.Reauction;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Logistics.Agents;

/// <summary>
/// Receives requests and allocates them by contract net, one call at a time, so that every bid is for the current
/// route. Then <see cref="MarketSession"/>s improve the routes: a long one before the day, a short one after each
/// change during the day. Only awards are binding: the result of a session takes effect when it has been awarded.
/// </summary>
/// <remarks>The <see cref="RequestBook"/> holds the state of each request. A session either improves routes by a trade
/// or a re-auction, or replaces all calls for bids by an auction, a consensus or a central search. The base class runs
/// the contract net, and calls the public methods here through <see cref="IInitiatorHost"/>. Those callbacks share
/// state, so they are one class in four files: this one for the normal flow, and one each for refused requests,
/// breakdowns and forks.</remarks>
internal partial class FleetDispatcher : Dispatcher, IInitiatorHost
{
    /// <summary>The time until a trade begins, expressed as a number of calls for bids.</summary>
    private const int TradeCalls = 2;

    private readonly FleetPlan _plan;
    private readonly FleetState _fleet;

    [FormerName("session"), FormerName("_session")]
    private readonly RouteAgenda _agenda;
    private readonly MarketSession _market;
    private readonly RequestBook _requests = new();

    /// <summary>Whether several calls for bids may be open at once: true with a batch rule, or where sessions replace
    /// the calls.</summary>
    private readonly bool _callsTogether;

    /// <summary>The number of requests that the dispatcher has seen. With <c>_strategy</c>, it reveals whether a fork
    /// has changed the plan.</summary>
    private int _knownRequests;
    private string _strategy;

    /// <summary>When all vehicles know the times that the last winner has booked. No call goes out sooner, since its
    /// bids would count on those times too.</summary>
    private SimTime _bookedAt;

    public FleetDispatcher(FleetPlan plan, IAwardRule rule)
        : base(plan.Vehicles, plan.ContractNet, rule)
    {
        _plan = plan;
        _fleet = new FleetState(plan, ContractNet);
        _agenda = RouteAgenda.For(plan, _fleet, _requests);
        _market = _agenda.NewSession();
        _callsTogether = !plan.HasCalls;
        _knownRequests = plan.Requests.Count;
        _strategy = plan.Strategy;
    }

    /// <summary>A dispatcher that decides all simultaneous calls as one batch: a vehicle wins at most one request of a
    /// batch, and the others are announced again.</summary>
    public FleetDispatcher(FleetPlan plan, IBatchRule batch)
        : base(plan.Vehicles, plan.ContractNet, batch)
    {
        _plan = plan;
        _fleet = new FleetState(plan, ContractNet);
        _agenda = RouteAgenda.For(plan, _fleet, _requests);
        _market = _agenda.NewSession();
        _callsTogether = true;
        _knownRequests = plan.Requests.Count;
        _strategy = plan.Strategy;
    }

    protected FleetPlan Plan => _plan;

    protected FleetState Fleet => _fleet;

    protected override IAllocationProtocol Protocol => _market;

    /// <summary>Whether calls for bids are delayed until the open session ends, instead of reaching no vehicle and
    /// being retried. The delay matters where sessions are long, and where each call counts against a request's limit
    /// of announcements.</summary>
    private bool HoldsCallsBack => _plan.HasCalls && (_plan.Reauction.Bids || !Options.KeepsPossibleTasks);

    private bool AwaitsSession => _market.IsOpen && HoldsCallsBack;

    /// <summary>Whether a call for bids may be made for a queued request now. A re-auction changes the routes, so calls
    /// wait for its end. Under the other strategies a call only queues the request for the next session, and need not
    /// wait.</summary>
    private bool MayCallForQueued(AgentContext context) => _requests.HasQueued && context.Now >= _bookedAt
        && (_callsTogether || !ContractNet.IsCalling)
        && (!_market.IsOpen || !_plan.HasCalls);

    /// <summary>The number of upcoming calls for bids that a winning vehicle should wait for in its depot. The time for
    /// a trade is included, since a trade may reassign the vehicle's request.</summary>
    private int CallsAhead =>
        _requests.Waiting + (_plan.ImprovesByDay && _fleet.Assignable.Skip(1).Any() ? TradeCalls : 0);

    public override void OnStart(AgentContext context)
    {
        base.OnStart(context);
        AnnounceFrom(context, 0);
        AwaitReportedBreakdowns(context);
        Settle(context);
    }

    /// <summary>Sorts the district's requests for announcement: by priority, then by polar angle around the depot, as
    /// in the sweep algorithm of Gillett and Miller (1974). Neighbours are then announced in succession and end up in
    /// the same routes. The angle is that of the pickup, or of the delivery if the load lies in one of several depots.
    /// </summary>
    public static IEnumerable<TransportRequest> InOrder(FleetPlan plan, IEnumerable<TransportRequest> requests)
    {
        var depots = plan.Fleet.Select(v => v.Depot).ToHashSet();
        Vec3 depot = plan.Depot;
        Vec3 PlaceOf(TransportRequest r) =>
            r.Pickup is { Place: var from } && (depots.Count == 1 || !depots.Contains(from)) ? from : r.Delivery.Place;
        return requests.Where(r => (plan.Districts?.OfRequest[r.Id] ?? 0) == plan.District)
            .OrderByDescending(r => r.Priority).ThenBy(r => FleetPlan.Bearing(PlaceOf(r) - depot)).ThenBy(r => r.Id);
    }

    private void AnnounceFrom(AgentContext context, int first)
    {
        foreach (TransportRequest request in InOrder(_plan, _plan.Requests.Skip(first)))
        {
            if (_plan.Cancelled.Contains(request.Id))
            {
                ContractNet.Withdraw(context, FleetPlan.TaskOf(request, _plan.Day));
            }
            else
            {
                Announce(context, FleetPlan.TaskOf(request, _plan.Day));
            }
        }
    }

    public override void OnRestart(AgentContext context, bool restored)
    {
        base.OnRestart(context, restored);
        Settle(context);
    }

    /// <summary>Queues a released request for its call for bids, unless the kept plan has already awarded or excluded
    /// it.</summary>
    protected override void OnReleased(AgentContext context, TaskSpec task)
    {
        if (!IsDecidedByPlan(context, task))
        {
            _requests.Queue(task.Id.Number);
            return;
        }

        ContractNet.Announce(context, _plan.Kept.AsPlanned(task));
        CarryOut(context, _plan.Kept.HolderOf(task.Id.Number) is int vehicle
            ? new Decision.Award(task.Id, new Bid(FleetAgentIds.Vehicle(vehicle), 0))
            : new Decision.Abandon(task.Id, new FleetReason.NotInPlan()));
    }

    /// <summary>Whether the kept plan decides a request's first award, so that no call for bids is made.</summary>
    private bool IsDecidedByPlan(AgentContext context, TaskSpec task) => ContractNet.AttemptOf(task.Id) == 0
        && (_plan.Kept.IsAsIs
            || (context.Now.Micros <= _plan.Kept.Now && _plan.Kept.HolderOf(task.Id.Number) is not null));

    /// <summary>Runs after every event: makes the calls that are due, starts or continues a session, and ends the run
    /// when all is done.</summary>
    protected override void Settle(AgentContext context)
    {
        foreach (TaskId task in _fleet.Traced)
        {
            ContractNet.Reannounce(context, task, new FleetReason.LoadElsewhere());
        }

        CallForReturned(context);
        CallForQueued(context);
        if (_agenda.IsUnfinished)
        {
            _agenda.IsUnfinished = false;
            Note(AllocationChange.Back);
        }

        base.Settle(context);
        if (HoldsCallsBack && MayCallForReturned(context))
        {
            // A session has just ended, and returned requests were waiting for that. The second pass makes their calls,
            // so the recursion stops there.
            Settle(context);
            return;
        }

        _market.SendCalls(context);
        if (HasChanges && !_requests.HasQueued && !_market.IsOpen && _fleet.IsCalling(context))
        {
            // A session is due, and can begin when the calls for bids end.
            _market.WakeAfter(context, _fleet.CallsEndAt - context.Now);
        }

        _fleet.LastRound = _agenda.Negotiation.Current;
        if (OpenTasks == 0 && !_requests.HasQueued && !_fleet.IsAnyOnTour(context))
        {
            OnIdle(context);
        }
    }

    private bool MayCallForReturned(AgentContext context) =>
        _requests.HasReturned && !ContractNet.IsCalling && !AwaitsSession && context.Now.Micros >= _plan.Kept.Now
        && context.Now >= _bookedAt;

    private void CallForReturned(AgentContext context)
    {
        while (MayCallForReturned(context))
        {
            CallIfWaiting(context, new TaskId(_requests.TakeReturned()));
        }
    }

    private void CallForQueued(AgentContext context)
    {
        while (MayCallForQueued(context))
        {
            TaskSpec task = FleetPlan.TaskOf(_plan.Requests[_requests.TakeQueued()], _plan.Day);
            if (ContractNet.Knows(task.Id))
            {
                CallIfWaiting(context, task.Id);
                continue;
            }

            Note(AllocationChange.NewTasks);
            ContractNet.Announce(context, task);
            _fleet.Track(task.Id);
        }
    }

    private void CallIfWaiting(AgentContext context, TaskId task)
    {
        if (ContractNet.IsWaiting(task) && !_fleet.IsMissing(task.Number))
        {
            ContractNet.CallFor(context, task);
        }
    }

    /// <summary>Whether the call for bids on a task goes out immediately. It does not under a router, auction or
    /// consensus, where the request waits for the next session, nor while the load is missing.</summary>
    public bool CallsAtOnce(AgentContext context, TaskSpec task) =>
        _plan.HasCalls && !IsDecidedByPlan(context, task)
        && !_requests.IsReturned(task.Id.Number) && !_fleet.IsMissing(task.Id.Number);

    /// <summary>The vehicles to call for bids: none during a session or while the load is missing, and only one vehicle
    /// if that vehicle carries the load or the request is pinned to it.</summary>
    protected override IReadOnlyList<AgentId> ParticipantsFor(AgentContext context, TaskSpec task)
    {
        if (_market.IsOpen)
        {
            return []; // A session is changing the routes; the call is repeated after the retry time.
        }

        if (_fleet.IsMissing(task.Id.Number))
        {
            return [];
        }

        return _fleet.OnlyVehicleFor(task.Id.Number) is { } only
            ? [FleetAgentIds.Vehicle(only)]
            : [.. base.ParticipantsFor(context, task), .. OthersFor(context, task)];
    }

    protected override bool MayCall(AgentContext context, TaskSpec task, AgentId agent) =>
        !_market.IsOpen && !_fleet.IsMissing(task.Id.Number)
        && (_fleet.OnlyVehicleFor(task.Id.Number) is not { } only || FleetAgentIds.Vehicle(only) == agent);

    /// <summary>The vehicles that a directory proposes for a call, nearest first.</summary>
    public IEnumerable<AgentId> Recommend(AgentContext context, TaskSpec task, int count, Predicate<AgentId> isWanted)
        => _fleet.Recommend(context, task, count, isWanted).Select(FleetAgentIds.Vehicle);

    /// <summary>Can decide a call for bids before the award rule runs, by widening the call or withholding the award.
    /// Null leaves the decision to the award rule.</summary>
    public AwardDecision? Decide(AgentContext context, TaskSpec task, IReadOnlyList<Bid> bids)
    {
        if (bids.Count == 0)
        {
            return TryWidenCall(context, task) ? AwardDecision.AskAgain(ceiling: double.PositiveInfinity) : null;
        }

        if (AreAllTooDear(context, task, bids))
        {
            return TryWidenCall(context, task) ? AwardDecision.AskAgain(double.PositiveInfinity) : AwardDecision.Nobody;
        }

        // If only the nearest vehicles were called and another might bid less, withhold the award to get a wider call.
        return !_market.IsOpen && _fleet.MayBeUndercut(task.Id, bids) ? AwardDecision.Nobody : null;
    }

    /// <summary>The extra terms sent with a call for bids or an award. They say how a vehicle may make room for the
    /// request. If more calls follow, a winner gets their number instead, so that it waits for them.</summary>
    public IMessage? TermsOf(AgentContext context, TaskSpec task, AgentId winner)
    {
        if (winner != AgentId.None && context.Now.Micros >= _plan.PlanningEndMicros && CallsAhead is > 0 and int calls)
        {
            return new MoreCalls(calls);
        }

        return _requests.TermsOf(task.Id.Number) switch
        {
            CallTerms.AdditionalTours => AdditionalTours.Instance,
            CallTerms.PlacesOfOthers => PlacesOfOthers.Instance,
            _ => null,
        };
    }

    protected override void CarryOut(AgentContext context, Decision decision)
    {
        base.CarryOut(context, decision);
        _fleet.Track(decision.Task);
    }

    protected override void OnAwarded(AgentContext context, TaskSpec task, Bid winner)
    {
        _fleet.Track(task.Id);
        _fleet.Called.Add(winner.Bidder);
        Note(AllocationChange.Awarded);
        if (_plan.Places.HasQueues && !_callsTogether && context.Now.Micros >= _plan.Kept.Now)
        {
            _bookedAt = context.Now + (_plan.TalkTime * 2);
            context.Schedule(_bookedAt - context.Now, new BookedTag());
        }
    }

    /// <summary>Revises a request before it is announced again, after a call without bids or the loss of its holder. If
    /// the load is in a broken-down vehicle, the pickup moves there. A time window that no vehicle can meet is
    /// extended.</summary>
    public TaskSpec Revise(AgentContext context, TaskSpec task, AgentId lastHolder, Reason reason)
    {
        Note(AllocationChange.Again);
        _fleet.Track(task.Id);
        _fleet.HasMissedWindow |= reason.Code == ReasonCode.WindowMissed;
        _requests.AnnounceAgain(task.Id.Number);
        NoteIfTooDear(task, reason);
        bool isReturned = lastHolder != AgentId.None || _changedByFork.ContainsKey(task.Id.Number);
        if (AwaitsSession || (isReturned && !_callsTogether && ContractNet.IsCalling))
        {
            _requests.Return(task.Id.Number);
        }

        if (lastHolder != AgentId.None && reason == Reason.LoadMissing)
        {
            _fleet.RecordMiss(lastHolder, task);
        }

        TaskSpec revised = Relocate(context, task, lastHolder);
        if (reason.Code is ReasonCode.NoBids or ReasonCode.NoSufficientBid)
        {
            revised = AfterRefusal(context, revised);
        }

        return _requests.IsUntaken(task.Id.Number) ? AllowLateness(context, revised) : revised;
    }

    protected override void OnClosed(AgentContext context, TaskSpec task, TaskState final)
    {
        _fleet.Track(task.Id);
        _fleet.Forget(task.Id.Number);
        _requests.Close(task.Id.Number);
    }

    protected override void OnOtherMessage(AgentContext context, AgentId sender, IMessage message)
    {
        switch (message)
        {
            case VehicleStatus status:
                OnStatus(context, FleetAgentIds.IndexOf(sender), status);
                break;
            case VehicleRepaired repaired:
                OnRepaired(context, FleetAgentIds.IndexOf(sender), repaired);
                break;
            case ReadyToLeave:
                OnReadyToLeave(context, FleetAgentIds.IndexOf(sender));
                break;
            default:
                base.OnOtherMessage(context, sender, message);
                break;
        }
    }

    protected override void OnHeard(AgentContext context, AgentId sender) => _fleet.Hear(sender);

    private void OnReadyToLeave(AgentContext context, int vehicle)
    {
        if (_agenda is FuturesAgenda futures && futures.Hear(context, vehicle))
        {
            Note(AllocationChange.Back);
        }
    }

    /// <summary>Records a vehicle's status. If the vehicle has just returned and holds no request, the refused requests
    /// that it could serve are retried early.</summary>
    private void OnStatus(AgentContext context, int vehicle, VehicleStatus status)
    {
        bool wasOnTour = _fleet.IsOnTour(vehicle);
        _fleet.Record(context.Now, vehicle, status.Position, status.OnTour, status.Aboard);
        if (wasOnTour && !status.OnTour && _requests.HasUntaken && !_fleet.HoldsAny(vehicle))
        {
            ContractNet.HurryKeptTasks(
                context, task => BeginOf(context, vehicle, Late(_plan.RequestOf(task))) is not null);
        }
    }

    protected bool IsNegotiating(AgentContext context) => _market.IsOpen || _fleet.IsCalling(context);

    protected virtual void OnIdle(AgentContext context) => context.FinishRun(new FleetEnding.AllBack());

    /// <summary>The vehicles of other districts to include in the call for bids on a task.</summary>
    protected virtual IEnumerable<AgentId> OthersFor(AgentContext context, TaskSpec task) => [];

    /// <summary>Extends a call without bids to more vehicles; false if there are none.</summary>
    protected virtual bool TryCallMoreVehicles(AgentContext context, TaskSpec task) => false;

    /// <summary>If a load's request has passed to another dispatcher, asks that dispatcher to return the request. False
    /// if the request has not passed on.</summary>
    protected virtual bool Recalls(AgentContext context, AgentId carrier, LoadAboard load) => false;

    /// <summary>Queues a request that another dispatcher has announced.</summary>
    protected void AwaitCall(TaskId task)
    {
        _fleet.Track(task);
        _requests.Queue(task.Number);
    }

    private sealed record BookedTag : IUnrecordedMessage;
}
