using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Audits;
using TaskSwarm.Logistics.Reauction;
using TaskSwarm.Logistics.Runs;

namespace TaskSwarm.Logistics.Agents;

/// <summary>
/// Receives requests and allocates them by contract net, one call at a time, so that every bid is for the current
/// route. Then <see cref="RouteSession"/>s improve the routes: a long one before the day, a short one after each change
/// during the day. Only awards are binding: the result of a session takes effect when it has been awarded.
/// </summary>
internal partial class FleetDispatcher : Dispatcher, IInitiatorHost
{
    private readonly FleetPlan _plan;
    private readonly FleetState _fleet;
    private readonly RouteSession _session;
    private readonly Queue<int> _waiting = new();
    private readonly SortedSet<int> _withoutRoom = [];
    private readonly SortedSet<int> _replacing = [];
    private readonly SortedSet<int> _kept = [];

    /// <summary>Requests that have lost their holder during a call, and wait for its end.</summary>
    private readonly SortedSet<int> _returned = [];
    private readonly bool _callsTogether;
    private int _planned;
    private string _strategy;

    public FleetDispatcher(FleetPlan plan, IAwardRule rule)
        : base(plan.Vehicles, plan.ContractNet, rule)
    {
        _plan = plan;
        _fleet = new FleetState(plan, ContractNet);
        _session = RouteSession.For(plan, _fleet, _waiting);
        _callsTogether = plan.Router is not null;
        _planned = plan.Requests.Count;
        _strategy = plan.Strategy;
    }

    /// <summary>A dispatcher that decides all simultaneous calls as one batch: a vehicle wins at most one request of a
    /// batch, and the others are announced again.</summary>
    public FleetDispatcher(FleetPlan plan, IBatchRule batch)
        : base(plan.Vehicles, plan.ContractNet, batch)
    {
        _plan = plan;
        _fleet = new FleetState(plan, ContractNet);
        _session = RouteSession.For(plan, _fleet, _waiting);
        _callsTogether = true;
        _planned = plan.Requests.Count;
        _strategy = plan.Strategy;
    }

    protected FleetPlan Plan => _plan;

    protected FleetState Fleet => _fleet;

    protected override IAllocationProtocol Protocol => _session;

    /// <summary>Nobody can be called during a session, and a stated limit of announcements is not spent on that.
    /// </summary>
    private bool AwaitsSession => _session.IsOpen && _plan is { Router: null, ContractNet.KeepsPossibleTasks: false };

    public override void OnStart(AgentContext context)
    {
        base.OnStart(context);
        AnnounceFrom(context, 0);
        Settle(context);
    }

    /// <summary>
    /// Requests are announced by their polar angle around the depot, as in the sweep algorithm of Gillett and Miller
    /// (1974): neighbours are announced in succession and end in the same routes. Of loads that lie in one of several
    /// depots, the delivery counts.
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

    protected override void OnOtherMessage(AgentContext context, AgentId sender, IMessage message)
    {
        switch (message)
        {
            case VehicleStatus status:
                Record(context, FleetDirectory.IndexOf(sender), status);
                break;
            case VehicleRepaired repaired:
                Clear(context, FleetDirectory.IndexOf(sender), repaired);
                break;
            default:
                base.OnOtherMessage(context, sender, message);
                break;
        }
    }

    protected override void OnHeard(AgentContext context, AgentId sender) => _fleet.Hear(sender);

    protected override void CarryOut(AgentContext context, Decision decision)
    {
        base.CarryOut(context, decision);
        _fleet.Track(decision.Task);
    }

    protected override void Settle(AgentContext context)
    {
        foreach (TaskId task in _fleet.Traced)
        {
            ContractNet.Reannounce(context, task, "its load was reported elsewhere");
        }

        while (_returned.Count > 0 && !ContractNet.IsCalling && !AwaitsSession)
        {
            var id = new TaskId(_returned.Min);
            _returned.Remove(id.Number);
            CallIfWaiting(context, id);
        }

        while (_waiting.Count > 0 && (_callsTogether || !ContractNet.IsCalling)
            && (!_session.IsOpen || _plan.Router is not null))
        {
            TaskSpec task = FleetPlan.TaskOf(_plan.Requests[_waiting.Dequeue()], _plan.Day);
            if (ContractNet.Knows(task.Id))
            {
                CallIfWaiting(context, task.Id);
                continue;
            }

            Note(AllocationChange.NewTasks);
            ContractNet.Announce(context, task);
            _fleet.Track(task.Id);
        }

        base.Settle(context);
        if (!Options.KeepsPossibleTasks && _returned.Count > 0 && !ContractNet.IsCalling && !AwaitsSession)
        {
            // A session has just ended.
            Settle(context);
            return;
        }

        _session.SendCalls(context, isAwaited: HasChanges && _waiting.Count == 0);
        _fleet.LastRound = _session.LastRound;
        if (OpenTasks + _waiting.Count == 0 && !_fleet.IsAnyOnTour(context))
        {
            OnIdle(context);
        }
    }

    protected virtual void OnIdle(AgentContext context) => context.FinishRun(FleetAudit.AllAreBack);

    /// <summary>The vehicles of other dispatchers to call for a task.</summary>
    protected virtual IEnumerable<AgentId> OthersFor(AgentContext context, TaskSpec task) => [];

    /// <summary>Extends a call without bids to more vehicles; false if there are none.</summary>
    protected virtual bool CallsFurther(AgentContext context, TaskSpec task) => false;

    /// <summary>Asks for a load back whose request has passed to another dispatcher; false if it has not.</summary>
    protected virtual bool Recalls(AgentContext context, AgentId carrier, LoadAboard load) => false;

    /// <summary>Queues a request that another dispatcher has announced.</summary>
    protected void AwaitCall(TaskId task)
    {
        _fleet.Track(task);
        _waiting.Enqueue(task.Number);
    }

    /// <summary>Whether a load is aboard some vehicle. One that is silent may be repaired, or only cut off.</summary>
    private bool IsCarried(TaskSpec task) =>
        _fleet.LastCarrierOf(task.Id.Number).Vehicle != AuctionState.Nobody || _fleet.IsMissing(task.Id.Number);

    private void CallIfWaiting(AgentContext context, TaskId task)
    {
        if (ContractNet.IsWaiting(task) && !_fleet.IsMissing(task.Number))
        {
            ContractNet.CallFor(context, task);
        }
    }

    /// <summary>What a kept plan has decided needs no call.</summary>
    protected override void OnReleased(AgentContext context, TaskSpec task)
    {
        int id = task.Id.Number;
        if (_plan.Kept is not { } kept || !(kept.IsAsIs || (kept.HolderOf(id) is not null && context.Now.Micros == 0)))
        {
            _waiting.Enqueue(id);
            return;
        }

        _returned.Add(id);
        ContractNet.Announce(context, task);
        _returned.Remove(id);
        CarryOut(context, kept.HolderOf(id) is { } vehicle
            ? new Decision.Award(task.Id, new Bid(FleetDirectory.Vehicle(vehicle), 0))
            : new Decision.Abandon(task.Id, "it is not in the plan"));
    }

    /// <summary>With a router, requests are not announced: they wait for the next planning session. One whose load
    /// is missing waits for news of it.</summary>
    public bool CallsAtOnce(AgentContext context, TaskSpec task) =>
        _plan.Router is null && !_returned.Contains(task.Id.Number) && !_fleet.IsMissing(task.Id.Number);

    protected override IReadOnlyList<AgentId> ParticipantsFor(AgentContext context, TaskSpec task)
    {
        if (_session.IsOpen)
        {
            return []; // Routes are changing conditionally: the call is repeated after the retry time.
        }

        if (_fleet.IsMissing(task.Id.Number))
        {
            return [];
        }

        return _fleet.OnlyVehicleFor(task.Id.Number) is { } only
            ? [FleetDirectory.Vehicle(only)]
            : [.. base.ParticipantsFor(context, task), .. OthersFor(context, task)];
    }

    protected override bool MayCall(AgentContext context, TaskSpec task, AgentId agent) =>
        !_session.IsOpen && !_fleet.IsMissing(task.Id.Number)
        && (_fleet.OnlyVehicleFor(task.Id.Number) is not { } only || FleetDirectory.Vehicle(only) == agent);

    public IEnumerable<AgentId> Recommend(AgentContext context, TaskSpec task, int count, Predicate<AgentId> isWanted)
        => _fleet.Recommend(context, task, count, isWanted).Select(FleetDirectory.Vehicle);

    protected override void OnAwarded(AgentContext context, TaskSpec task, Bid winner)
    {
        _fleet.Track(task.Id);
        _fleet.Called.Add(winner.Bidder);
        Note(AllocationChange.Awarded);
    }

    protected override void OnClosed(AgentContext context, TaskSpec task, TaskState final)
    {
        _fleet.Track(task.Id);
        _fleet.Forget(task.Id.Number);
        _withoutRoom.Remove(task.Id.Number);
        _replacing.Remove(task.Id.Number);
        _kept.Remove(task.Id.Number);
    }

    /// <summary>A vehicle that is back and holds no request has time for those that nobody has taken.</summary>
    private void Record(AgentContext context, int vehicle, VehicleStatus status)
    {
        bool wasOnTour = _fleet.IsOnTour(vehicle);
        _fleet.Record(context.Now, vehicle, status.Position, status.OnTour, status.Aboard);
        if (wasOnTour && !status.OnTour && _kept.Count > 0 && !_fleet.HoldsAny(vehicle))
        {
            ContractNet.HurryKeptTasks(
                context, task => BeginOf(context, vehicle, Late(_plan.RequestOf(task))) is not null);
        }
    }

    /// <summary>With a directory, more vehicles are called while one of them might bid less.</summary>
    public AwardDecision? Decide(AgentContext context, TaskSpec task, IReadOnlyList<Bid> bids) => bids.Count switch
    {
        0 when MakeRoom(context, task) => AwardDecision.AskAgain(double.PositiveInfinity),
        > 0 when !_session.IsOpen && _fleet.MayBeUndercut(task.Id, bids) => AwardDecision.Nobody,
        _ => null,
    };

    /// <summary>If no vehicle has room for a request in its tours, they are called again at once, for additional tours,
    /// then with those of all districts, and then for the places of less important requests. Not in the first call: an
    /// idle vehicle is as cheap, and such bids take much longer to compute.</summary>
    /// <returns>False if all that has been tried.</returns>
    private bool MakeRoom(AgentContext context, TaskSpec task) => ContractNet.CalledFor(task.Id).Count == 0
        ? CallsFurther(context, task)
        : _withoutRoom.Add(task.Id.Number) || CallsFurther(context, task)
            || (HasLessImportant(task) && _replacing.Add(task.Id.Number));

    public IMessage? TermsOf(AgentContext context, TaskSpec task, AgentId winner)
    {
        int waiting = _waiting.Count + _returned.Count;
        if (winner != AgentId.None && waiting > 0 && context.Now.Micros >= _plan.PlanningEndMicros)
        {
            return new MoreCalls(waiting);
        }

        if (_replacing.Contains(task.Id.Number))
        {
            return PlacesOfOthers.Instance;
        }

        return _withoutRoom.Contains(task.Id.Number) ? AdditionalTours.Instance : null;
    }

    private bool HasLessImportant(TaskSpec task) => _plan.Requests.Any(r => r.Priority < task.Priority);

    /// <summary>Whether a vehicle that is in repair or on tour could serve a request later, or has its load aboard.
    /// </summary>
    public bool MayStillBeDone(AgentContext context, TaskSpec task)
    {
        // Late is better than never, as long as a shift lasts.
        _kept.Add(task.Id.Number);
        TransportRequest request = Late(_plan.RequestOf(task));
        return Enumerable.Range(0, _plan.Fleet.Count).Any(v => BeginOf(context, v, request) is not null)
            || IsCarried(task);
    }

    private bool MayBeServedAfterRepair(AgentContext context, TaskSpec task)
    {
        TransportRequest request = _plan.RequestOf(task);
        return Enumerable.Range(0, _plan.Fleet.Count)
            .Any(v => !_fleet.IsAvailable(v) && BeginOf(context, v, request) is not null);
    }

    /// <summary>When a vehicle would begin the delivery of a request if it were in its depot now, without other stops,
    /// in microseconds; null if it could not serve it in time.</summary>
    private long? BeginOf(AgentContext context, int vehicle, TransportRequest request)
    {
        VehicleSpec spec = _plan.Fleet[vehicle];
        var route = new Route(spec, Route.StartInDepot(spec, context.Now.Micros), []);
        bool isBarred = _plan.Kept?.Bars(spec.Name, request.Id) == true;
        Insertion at = isBarred ? Insertion.None : route.BestInsertion(request);
        if (_plan.Retired.Contains(vehicle) || !at.IsFeasible)
        {
            return null;
        }

        route.Insert(request, at);
        return route.BeginOf(route.Count - 1);
    }

    /// <summary>The request without ends of its time windows, if it may be served late.</summary>
    private TransportRequest Late(TransportRequest request) =>
        _plan.ServesLate ? RemedySearch.Later(request, TimeWindow.Latest) : request;

    /// <summary>Extends the window of a request that no vehicle can keep any longer, so that the next one with time
    /// serves it late.</summary>
    private TaskSpec AllowLateness(AgentContext context, TaskSpec task)
    {
        TransportRequest request = _plan.RequestOf(task);
        long? Earliest(TransportRequest wanted) =>
            Enumerable.Range(0, _plan.Fleet.Count).Min(v => BeginOf(context, v, wanted));
        if (Earliest(request) is not null || Earliest(Late(request)) is not { } begin)
        {
            return task;
        }

        // A later end than before also opens the pickup's window, which alone may have passed.
        SimTime end = new SimTime(begin) + SimDuration.FromMillis(900_000);
        return task with { WindowEnd = SimTime.Max(end, task.WindowEnd + new SimDuration(1)) };
    }

    public void OnFailureDetected(AgentContext context, AgentId failed) => Note(AllocationChange.Lost);

    public void OnBack(AgentContext context, AgentId agent) =>
        _fleet.ExcuseReports(context.Now, FleetDirectory.IndexOf(agent));

    /// <summary>
    /// A load in a broken-down vehicle is to be picked up there. If no vehicle can serve a request in time, not even
    /// with an additional tour or after a repair, its window is extended with each announcement: late is better than
    /// never.
    /// </summary>
    public TaskSpec Revise(AgentContext context, TaskSpec task, AgentId lastHolder, Reason reason)
    {
        Note(AllocationChange.Again);
        _fleet.Track(task.Id);
        _replacing.Remove(task.Id.Number);
        bool isReturned = lastHolder != AgentId.None || _revised.ContainsKey(task.Id.Number);
        if (AwaitsSession || (isReturned && !_callsTogether && ContractNet.IsCalling))
        {
            _returned.Add(task.Id.Number);
        }

        if (lastHolder != AgentId.None && reason == Reason.LoadMissing)
        {
            _fleet.RecordMiss(lastHolder, task);
        }

        TaskSpec revised = Relocate(context, task, lastHolder);
        bool isRefused = reason.Code is ReasonCode.NoBids or ReasonCode.NoSufficientBid;
        if (isRefused && !_withoutRoom.Add(task.Id.Number) && context.Now.Micros >= _plan.PlanningEndMicros
            && _plan.ServesLate && !MayBeServedAfterRepair(context, revised))
        {
            var from = SimTime.Max(task.WindowEnd, context.Now);
            SimTime end = from + SimDuration.FromMillis(300_000 + ((from - task.WindowStart).Micros / 4000));
            revised = revised with { WindowEnd = end.Micros <= TimeWindow.Latest ? end : task.WindowEnd };
        }

        return _kept.Contains(task.Id.Number) ? AllowLateness(context, revised) : revised;
    }

    /// <summary>Moves the pickup to where the carrier of the load was last heard, if that carrier has just lost the
    /// award, or the load was not found elsewhere.</summary>
    private TaskSpec Relocate(AgentContext context, TaskSpec task, AgentId lastHolder)
    {
        int id = task.Id.Number;
        Vec3? heardAt = lastHolder != AgentId.None && _fleet.IsAboard(lastHolder, id)
            ? _fleet.PositionOf(FleetDirectory.IndexOf(lastHolder))
            : _fleet.TraceOf(id);
        if (heardAt is not Vec3 at)
        {
            return task;
        }

        _fleet.ForgetMiss(id);
        context.Emit(new LoadStranded(id, at));
        return task with { Locations = [at, task.Locations[^1]] };
    }

    protected bool IsNegotiating(AgentContext context) => _session.IsOpen || _fleet.IsCalling(context);

    /// <summary>
    /// Handles a vehicle's return after a breakdown. It gets loads back that are not reassigned; for the others the new
    /// award is cancelled, which fails only if the load has been picked up already.
    /// </summary>
    private void Clear(AgentContext context, int vehicle, VehicleRepaired repaired)
    {
        _fleet.Record(context.Now, vehicle, repaired.Position, onTour: true, repaired.Aboard);
        if (IsNegotiating(context))
        {
            return; // Their reassignment may be under negotiation; the vehicle will ask again.
        }

        AgentId self = FleetDirectory.Vehicle(vehicle);
        bool isComplete = true;
        var fetched = new List<int>();
        var kept = new List<LoadAboard>();
        foreach ((int id, int attempt) in repaired.Aboard)
        {
            if (Recalls(context, self, new LoadAboard(id, attempt)))
            {
                isComplete = false;
            }
            else if (!_fleet.IsOpen(id) || !_fleet.IsAboard(self, id))
            {
                fetched.Add(id);
            }
            else if (Reclaim(context, id, self))
            {
                kept.Add(new LoadAboard(id, ContractNet.AttemptOf(new TaskId(id))));
            }
            else
            {
                isComplete = false;
            }
        }

        if (isComplete)
        {
            Note(AllocationChange.Back);
            context.Send(self, new ResumeTour(fetched, kept));
        }
    }

    /// <summary>Ensures that a load is awarded to the vehicle that carries it.</summary>
    /// <returns>False if another vehicle holds the award and has to give it up first.</returns>
    private bool Reclaim(AgentContext context, int id, AgentId carrier)
    {
        var task = new TaskId(id);
        AgentId holder = ContractNet.HolderOf(task);
        var award = new Bid(carrier, 0);
        if (holder == AgentId.None)
        {
            ContractNet.Transfer(context, task, award, reason: null);
            _fleet.Track(task);
        }
        else if (holder == carrier)
        {
            ContractNet.RepeatAward(context, task);
        }
        else
        {
            ContractNet.AskBack(
                context, task, "its vehicle is back", new Decision.Transfer(task, holder, award, Reason: null));
        }

        return holder == AgentId.None || holder == carrier;
    }

    /// <summary>
    /// A vehicle refuses to give up a load that it has aboard. If no other vehicle has it, the sender was wrongly taken
    /// to have failed and gets the award back.
    /// </summary>
    public void OnKept(AgentContext context, AgentId by, CancelAnswer answer)
    {
        int id = answer.Conversation.Task.Number;
        if (_fleet.IsOpen(id))
        {
            _fleet.RecordLoads(FleetDirectory.IndexOf(by), [new LoadAboard(id, answer.Attempt)]);
        }
        else if (Recalls(context, by, new LoadAboard(id, answer.Attempt)))
        {
            return;
        }

        if (!_fleet.IsOpen(id) || !_fleet.IsAboard(by, id))
        {
            context.Send(by, new LoadIsGone(id));
        }
        else if (!IsNegotiating(context) && ContractNet.HolderOf(new TaskId(id)) != by)
        {
            Reclaim(context, id, by);
        }
    }
}
