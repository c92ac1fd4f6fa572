namespace TaskSwarm.Logistics.Agents;

/// <summary>
/// Receives requests and allocates them by contract net, one call at a time, so that every bid is for the current
/// route. Then <see cref="RouteSession"/>s improve the routes: a long one before the day, a short one after each change
/// during the day. Only awards are binding: the result of a session takes effect when it has been awarded.
/// </summary>
internal sealed class FleetDispatcher : Dispatcher, IInitiatorHost
{
    private readonly FleetPlan plan;
    private readonly FleetState fleet;
    private readonly RouteSession session;
    private readonly Queue<int> waiting = new();
    private readonly SortedSet<int> withoutRoom = [];
    private readonly SortedSet<int> replacing = [];
    private readonly SortedSet<int> kept = [];
    private readonly bool callsTogether;
    private int planned;
    private string strategy;

    public FleetDispatcher(FleetPlan plan, IAwardRule rule)
        : base(plan.Vehicles, plan.ContractNet, rule)
    {
        this.plan = plan;
        fleet = new FleetState(plan, ContractNet);
        session = RouteSession.For(plan, fleet, waiting);
        callsTogether = plan.Router is not null;
        (planned, strategy) = (plan.Requests.Count, plan.Strategy);
    }

    /// <summary>A dispatcher that decides all simultaneous calls as one batch: a vehicle wins at most one request of a
    /// batch, and the others are announced again.</summary>
    public FleetDispatcher(FleetPlan plan, IBatchRule batch)
        : base(plan.Vehicles, plan.ContractNet, batch)
    {
        this.plan = plan;
        fleet = new FleetState(plan, ContractNet);
        session = RouteSession.For(plan, fleet, waiting);
        callsTogether = true;
        (planned, strategy) = (plan.Requests.Count, plan.Strategy);
    }

    protected override IAllocationProtocol Protocol => session;

    public override bool IsOutdated => planned != plan.Requests.Count || strategy != plan.Strategy;

    public override void OnStart(AgentContext context)
    {
        base.OnStart(context);
        AnnounceFrom(context, 0);
        Settle(context);
    }

    public override void OnScenarioChanged(AgentContext context)
    {
        if (strategy != plan.Strategy)
        {
            session.GoOnAfter(fleet.LastRound);
            Note(AllocationChange.NewTasks);
            if (plan.Router is null)
            {
                CallForWaiting(context);
            }
        }

        AnnounceFrom(context, planned);
        (planned, strategy) = (plan.Requests.Count, plan.Strategy);
        Settle(context);
    }

    private void AnnounceFrom(AgentContext context, int first)
    {
        var depots = plan.Fleet.Select(v => v.Depot).ToHashSet();
        foreach (var request in plan.Requests.Skip(first)
            .OrderByDescending(r => r.Priority)
            .ThenBy(r => Bearing(r, plan.Fleet[0].Depot, depots)).ThenBy(r => r.Id))
        {
            Announce(context, FleetPlan.TaskOf(request));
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

    protected override void OnHeard(AgentContext context, AgentId sender) => fleet.Hear(sender);

    protected override void CarryOut(AgentContext context, Decision decision)
    {
        base.CarryOut(context, decision);
        fleet.Track(decision.Task);
    }

    protected override void Settle(AgentContext context)
    {
        while (waiting.Count > 0 && (callsTogether || !ContractNet.IsCalling)
            && (!session.IsOpen || plan.Router is not null))
        {
            Note(AllocationChange.NewTasks);
            var task = FleetPlan.TaskOf(plan.Requests[waiting.Dequeue()]);
            ContractNet.Announce(context, task);
            fleet.Track(task.Id);
        }

        base.Settle(context);
        session.SendCalls(context, isAwaited: HasChanges && waiting.Count == 0);
        fleet.LastRound = session.LastRound;
        if (OpenTasks + waiting.Count == 0 && !fleet.IsAnyOnTour)
        {
            context.FinishRun("every request is closed and the vehicles are back");
        }
    }

    protected override void OnReleased(AgentContext context, TaskSpec task) => waiting.Enqueue(task.Id.Number);

    /// <summary>With a router, requests are not announced: they wait for the next planning session.</summary>
    public bool CallsAtOnce(AgentContext context, TaskSpec task) => plan.Router is null;

    protected override IReadOnlyList<AgentId> ParticipantsFor(AgentContext context, TaskSpec task)
    {
        if (session.IsOpen)
        {
            return []; // Routes are changing conditionally: the call is repeated after the retry time.
        }

        return fleet.CarrierOf(task.Id.Number) is { } carrier
            ? [FleetDirectory.Vehicle(carrier)] // Only the carrier can deliver the load.
            : base.ParticipantsFor(context, task);
    }

    protected override bool MayCall(AgentContext context, TaskSpec task, AgentId agent) => !session.IsOpen
        && (fleet.CarrierOf(task.Id.Number) is not { } carrier || FleetDirectory.Vehicle(carrier) == agent);

    public IEnumerable<AgentId> Recommend(AgentContext context, TaskSpec task, int count, Predicate<AgentId> isWanted)
        => fleet.Recommend(context, task, count, isWanted).Select(FleetDirectory.Vehicle);

    protected override void OnAwarded(AgentContext context, TaskSpec task, Bid winner)
    {
        fleet.Track(task.Id);
        fleet.Called.Add(winner.Bidder);
        Note(AllocationChange.Awarded);
    }

    protected override void OnClosed(AgentContext context, TaskSpec task, TaskState final)
    {
        fleet.Track(task.Id);
        fleet.Forget(task.Id.Number);
        withoutRoom.Remove(task.Id.Number);
        replacing.Remove(task.Id.Number);
        kept.Remove(task.Id.Number);
    }

    /// <summary>A vehicle that is back and holds no request has time for those that nobody has taken.</summary>
    private void Record(AgentContext context, int vehicle, VehicleStatus status)
    {
        var wasOnTour = fleet.IsOnTour(vehicle);
        fleet.Record(vehicle, status.Position, status.OnTour, status.Aboard);
        if (wasOnTour && !status.OnTour && kept.Count > 0 && !fleet.HoldsAny(vehicle))
        {
            ContractNet.HurryKeptTasks(
                context, task => BeginOf(context, vehicle, Late(plan.RequestOf(task))) is not null);
        }
    }

    /// <summary>With a directory, more vehicles are called while one of them might bid less.</summary>
    public AwardDecision? Decide(AgentContext context, TaskSpec task, IReadOnlyList<Bid> bids)
    {
        if (bids.Count == 0)
        {
            return MakeRoom(task) ? AwardDecision.AskAgain(double.PositiveInfinity) : null;
        }

        return !session.IsOpen && fleet.MayBeUndercut(task.Id, bids) ? AwardDecision.Nobody : null;
    }

    /// <summary>If no vehicle has room for a request in its tours, they are called again at once, for additional tours,
    /// and then for the places of less important requests. Not in the first call: an idle vehicle is as cheap, and such
    /// bids take much longer to compute.</summary>
    /// <returns>False if both have been tried.</returns>
    private bool MakeRoom(TaskSpec task) => ContractNet.CalledFor(task.Id).Count > 0
        && (withoutRoom.Add(task.Id.Number) || (HasLessImportant(task) && replacing.Add(task.Id.Number)));

    public IMessage? TermsOf(AgentContext context, TaskSpec task, AgentId winner) =>
        replacing.Contains(task.Id.Number) ? PlacesOfOthers.Instance
        : withoutRoom.Contains(task.Id.Number) ? AdditionalTours.Instance : null;

    private bool HasLessImportant(TaskSpec task) => plan.Requests.Any(r => r.Priority < task.Priority);

    /// <summary>Whether a vehicle that is in repair or on tour could serve a request later, or has its load aboard.
    /// </summary>
    public bool MayStillBeDone(AgentContext context, TaskSpec task)
    {
        // Late is better than never, as long as a shift lasts.
        kept.Add(task.Id.Number);
        var request = Late(plan.RequestOf(task));
        return Enumerable.Range(0, plan.Fleet.Count).Any(v => BeginOf(context, v, request) is not null
            || (fleet.IsAboard(FleetDirectory.Vehicle(v), task.Id.Number)
                && !context.World.HasLeft(FleetDirectory.Vehicle(v))));
    }

    private bool MayBeServedAfterRepair(AgentContext context, TaskSpec task)
    {
        var request = plan.RequestOf(task);
        return Enumerable.Range(0, plan.Fleet.Count)
            .Any(v => !fleet.IsAvailable(v) && BeginOf(context, v, request) is not null);
    }

    /// <summary>When a vehicle would begin the delivery of a request if it were in its depot now, without other stops,
    /// in microseconds; null if it could not serve it in time.</summary>
    private long? BeginOf(AgentContext context, int vehicle, TransportRequest request)
    {
        var spec = plan.Fleet[vehicle];
        var route = new Route(spec, Route.StartInDepot(spec, context.Now.Micros), []);
        var at = route.BestInsertion(request);
        if (context.World.HasLeft(FleetDirectory.Vehicle(vehicle)) || !at.IsFeasible)
        {
            return null;
        }

        route.Insert(request, at);
        return route.BeginOf(route.Count - 1);
    }

    /// <summary>The request without ends of its time windows, if it may be served late.</summary>
    private TransportRequest Late(TransportRequest request)
    {
        static ServiceSite Open(ServiceSite site) =>
            site with { Window = site.Window with { Due = TimeWindow.Latest } };
        return !plan.ServesLate ? request : request with
        {
            Pickup = request.Pickup is { } pickup ? Open(pickup) : null,
            Delivery = Open(request.Delivery),
        };
    }

    /// <summary>Extends the window of a request that no vehicle can keep any longer, so that the next one with time
    /// serves it late.</summary>
    private TaskSpec AllowLateness(AgentContext context, TaskSpec task)
    {
        var request = plan.RequestOf(task);
        long? Earliest(TransportRequest wanted) =>
            Enumerable.Range(0, plan.Fleet.Count).Min(v => BeginOf(context, v, wanted));
        if (Earliest(request) is not null || Earliest(Late(request)) is not { } begin)
        {
            return task;
        }

        // A later end than before also opens the pickup's window, which alone may have passed.
        SimTime end = new SimTime(begin) + SimDuration.FromMillis(900_000);
        return task with { WindowEnd = SimTime.Max(end, task.WindowEnd + new SimDuration(1)) };
    }

    public void OnFailureDetected(AgentContext context, AgentId failed) => Note(AllocationChange.Lost);

    /// <summary>
    /// A load in a broken-down vehicle is to be picked up there. If no vehicle can serve a request in time, not even
    /// with an additional tour or after a repair, its window is extended with each announcement: late is better than
    /// never.
    /// </summary>
    public TaskSpec Revise(AgentContext context, TaskSpec task, AgentId lastHolder, Reason reason)
    {
        Note(AllocationChange.Again);
        fleet.Track(task.Id);
        replacing.Remove(task.Id.Number);
        var revised = task;
        if (lastHolder != AgentId.None && fleet.IsAboard(lastHolder, task.Id.Number))
        {
            var at = fleet.PositionOf(FleetDirectory.IndexOf(lastHolder));
            revised = revised with { Locations = [at, task.Locations[^1]] };
            context.Emit(new LoadStranded(task.Id.Number, at));
        }

        var isRefused = reason.Code is ReasonCode.NoBids or ReasonCode.NoSufficientBid;
        if (isRefused && !withoutRoom.Add(task.Id.Number) && context.Now.Micros >= plan.PlanningEndMicros
            && plan.ServesLate && !MayBeServedAfterRepair(context, revised))
        {
            SimTime from = SimTime.Max(task.WindowEnd, context.Now);
            SimTime end = from + SimDuration.FromMillis(300_000 + ((from - task.WindowStart).Micros / 4000));
            revised = revised with { WindowEnd = end.Micros <= TimeWindow.Latest ? end : task.WindowEnd };
        }

        return kept.Contains(task.Id.Number) ? AllowLateness(context, revised) : revised;
    }

    /// <summary>
    /// Requests are announced by their polar angle around the depot, as in the sweep algorithm of Gillett and Miller
    /// (1974): neighbours are announced in succession and end in the same routes. The measure increases with the angle
    /// from 0 to 4 and needs no trigonometry, so it is the same on every machine. Of loads that lie in one of several
    /// depots, the delivery counts.
    /// </summary>
    private static double Bearing(TransportRequest request, Vec3 depot, HashSet<Vec3> depots)
    {
        var isFetched = request.Pickup is { } pickup && (depots.Count == 1 || !depots.Contains(pickup.Place));
        var place = (isFetched ? request.Pickup! : request.Delivery).Place;
        var (x, y) = (place.X - depot.X, place.Y - depot.Y);
        var sum = Math.Abs(x) + Math.Abs(y);
        if (sum == 0)
        {
            return 0;
        }

        var turn = x >= 0 ? y / sum : 2 - (y / sum);
        return turn < 0 ? turn + 4 : turn;
    }

    private bool IsNegotiating(AgentContext context) => session.IsOpen || fleet.IsCalling(context);

    /// <summary>
    /// Handles a vehicle's return after a breakdown. It gets loads back that are not reassigned; for the others the new
    /// award is cancelled, which fails only if the load has been picked up already.
    /// </summary>
    private void Clear(AgentContext context, int vehicle, VehicleRepaired repaired)
    {
        fleet.Record(vehicle, repaired.Position, onTour: true, repaired.Aboard);
        if (IsNegotiating(context))
        {
            return; // Their reassignment may be under negotiation; the vehicle will ask again.
        }

        var self = FleetDirectory.Vehicle(vehicle);
        var isComplete = true;
        var fetched = new List<int>();
        var kept = new List<LoadAboard>();
        foreach (var (id, _) in repaired.Aboard)
        {
            if (!fleet.IsOpen(id) || !fleet.IsAboard(self, id))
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
        var holder = ContractNet.HolderOf(task);
        var award = new Bid(carrier, 0);
        if (holder == AgentId.None)
        {
            ContractNet.Transfer(context, task, award, reason: null);
            fleet.Track(task);
        }
        else if (holder == carrier)
        {
            ContractNet.RepeatAward(context, task);
        }
        else
        {
            ContractNet.AskBack(
                context, task, "its vehicle is back", new Decision.Transfer(task, holder, award, Reason: null));
            return false;
        }

        return true;
    }

    /// <summary>
    /// A vehicle refuses to give up a load that it has aboard. If no other vehicle has it, the sender was wrongly taken
    /// to have failed and gets the award back.
    /// </summary>
    public void OnKept(AgentContext context, AgentId by, CancelAnswer answer)
    {
        var id = answer.Conversation.Task.Number;
        if (fleet.IsOpen(id))
        {
            fleet.RecordLoads(FleetDirectory.IndexOf(by), [new LoadAboard(id, answer.Attempt)]);
        }

        if (!fleet.IsOpen(id) || !fleet.IsAboard(by, id))
        {
            context.Send(by, new LoadIsGone(id));
        }
        else if (!IsNegotiating(context) && ContractNet.HolderOf(new TaskId(id)) != by)
        {
            Reclaim(context, id, by);
        }
    }
}
