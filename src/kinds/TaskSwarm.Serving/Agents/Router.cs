using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Serving.Requests;
using TaskSwarm.Serving.Routing;
using TaskSwarm.Serving.Sessions;

namespace TaskSwarm.Serving.Agents;

/// <summary>
/// Receives requests and gives them to instances: by calls for proposals, or by a strategy that knows loads only from
/// reports. Its <see cref="SessionScheduler"/> says when each request of a session is sent.
/// </summary>
internal sealed class Router : Dispatcher, IInitiatorHost
{
    private readonly ServingPlan _plan;
    private readonly int _place;
    private readonly int _longest;
    private readonly FleetView _fleet;
    private readonly CentralRouting _routing;
    private readonly Shortlist _shortlist;
    private readonly OpenBids _bids;
    private readonly QueueMoves _moves;
    private readonly ScalingHistory _history;
    private readonly SessionScheduler _sessions;
    private readonly SortedSet<int> _othersDone = [];
    private readonly ExpectedOutputs _outputs;
    private SimTime? _lastRecall;
    private int _planned;
    private string _strategy;

    public Router(ServingPlan plan, IAwardRule rule, IAllocator? allocator, int place)
        : base(plan.Members, plan.Allocation.ContractNet, rule)
    {
        _plan = plan;
        _place = place;
        _longest = plan.LongestContext;
        _fleet = new FleetView(plan, place);
        _shortlist = new Shortlist(plan, _fleet);
        _bids = new OpenBids(_fleet);
        _history = new ScalingHistory(plan, _fleet);
        _outputs = new ExpectedOutputs(plan);
        _sessions = new SessionScheduler(plan, _fleet, ContractNet, _outputs);
        _routing = new CentralRouting(plan, allocator, _fleet, ContractNet, _outputs);
        _moves = new QueueMoves(plan, _fleet, ContractNet, _outputs);
        _planned = plan.Requests.Count;
        _strategy = plan.Allocation.Strategy.Name;
    }

    protected override IAllocationProtocol Protocol => _routing;

    public override void OnStart(AgentContext context)
    {
        base.OnStart(context);
        Expect(0);
        SetTimer(context);
        ScheduleScaling(context);
        FinishIfDone(context);
    }

    public override bool IsOutdated =>
        _planned != _plan.Requests.Count || _strategy != _plan.Allocation.Strategy.Name;

    /// <summary>Requests of an added stream that would have arrived by now arrive at once.</summary>
    public override void OnScenarioChanged(AgentContext context)
    {
        _outputs.AddStreams();
        Expect(_planned);
        _planned = _plan.Requests.Count;
        _strategy = _plan.Allocation.Strategy.Name;
        SetTimer(context);
        Note(AllocationChange.NewTasks);
        if (!_routing.IsUsed)
        {
            CallForWaiting(context);
        }

        Settle(context);
    }

    /// <summary>Takes its share of the sessions from a request on. The routers take turns, but the first one keeps
    /// the queues of all tools with a capacity.</summary>
    private void Expect(int first)
    {
        bool[] sharesTools = [.. _plan.Streams.Select(stream => stream.Steps.Any(step => step.Capacity is not null))];
        foreach ((int turn, Request request) in _plan.SessionsBefore(SimTime.Never).Index())
        {
            int router = sharesTools[request.Stream] ? 0 : turn % _plan.Routing.Routers;
            if (router == _place && request.Number >= first)
            {
                _sessions.Expect(request);
            }
        }
    }

    public override void OnRestart(AgentContext context, bool restored)
    {
        base.OnRestart(context, restored);
        AskForReports(context, _plan.Members);
        SetTimer(context);
        ScheduleScaling(context);
        Settle(context);
        FinishIfDone(context);
    }

    protected override void OnOtherMessage(AgentContext context, AgentId sender, IMessage message)
    {
        switch (message)
        {
            case LoadReport report:
                OnReport(context, sender, report, speed: 1);
                break;
            case SpeedReport changed:
                OnReport(context, sender, changed.Report, changed.Speed);
                break;
            case CallBilled bill:
                _sessions.OnBill(bill);
                break;
            case RouterIsDone:
                _othersDone.Add(sender.Index);
                FinishIfDone(context);
                break;
        }
    }

    protected override void OnOtherTimer(AgentContext context, IMessage tag)
    {
        switch (tag)
        {
            case ArrivalTag:
                _sessions.OnTime(context.Now);
                break;
            case DoneTag:
                FinishIfDone(context);
                break;
            case ScalingTag when _plan.Scaling is null:
                break;
            case ScalingTag:
                Scale(context, followsLoad: _place == 0);
                ScheduleScaling(context);
                break;
            default:
                base.OnOtherTimer(context, tag);
                break;
        }
    }

    /// <summary>With a shortlist, twice as many as in the call before; all that are near, if it knows of none that
    /// is able.</summary>
    protected override IReadOnlyList<AgentId> ParticipantsFor(AgentContext context, TaskSpec task)
    {
        Request request = _plan.Requests[task.Id.Number];
        IEnumerable<AgentId> called = _plan.FirstCalled is int first && _shortlist.For(
            context, request, _outputs.Of(request),
            Math.Max(first, 2 * ContractNet.CalledFor(task.Id).Count)) is { Count: > 0 } chosen
            ? chosen.Select(static i => new AgentId(i)).Where(instance => !ContractNet.IsFailed(instance))
            : base.ParticipantsFor(context, task).Where(instance => !_fleet.IsDistant(instance.Index));

        // Only the router knows what is left of a job's budget.
        bool IsAdmitted(AgentId instance) => _fleet.Admits(request, _plan.Instances[instance.Index].Model);
        return [.. request.Role is null ? called : called.Where(IsAdmitted)];
    }

    /// <summary>Sending or cancelling a request may close it, which may let a session go on.</summary>
    protected override void Settle(AgentContext context)
    {
        do
        {
            ActForSessions(context);
            base.Settle(context);
        }
        while (_sessions.HasActions || _sessions.NeedsTimer);
    }

    protected override void OnAwarded(AgentContext context, TaskSpec task, Bid winner)
    {
        Request request = _plan.Requests[task.Id.Number];
        _moves.NoteAward(request.Number, winner.Bidder.Index);
        if (_plan.IsByBids)
        {
            _bids.NoteAward(winner.Bidder.Index, request);
            _fleet.NoteAward(context.Now, winner.Bidder, request);
        }

        if (_plan.FirstCalled is not null || _plan.SkipsDistant)
        {
            _shortlist.NoteAward(winner.Bidder.Index, request);
        }

        int model = _plan.Instances[winner.Bidder.Index].Model;
        _sessions.OnAwarded(request, model);
        bool IsBetter(AgentId other) =>
            _plan.IsDearer(_plan.Instances[other.Index], model) && !ContractNet.IsFailed(other);
        if (_plan.CanEscalate(model, request) && !AbleFor(task).Any(IsBetter))
        {
            context.Send(winner.Bidder, new LastResort(task.Id.Number));
        }
    }

    void IInitiatorHost.OnFailureDetected(AgentContext context, AgentId failed)
    {
        ExcludeIfFailed(failed);
        _sessions.OnFleetChanged(context.Now);
    }

    bool IInitiatorHost.CallsAtOnce(AgentContext context, TaskSpec task)
    {
        Request request = _plan.Requests[task.Id.Number];
        if (_routing.IsUsed || IsTooLong(request))
        {
            return false;
        }

        if (_plan.SkipsDistant
            && _shortlist.DistantWinner(context, request, _outputs.Of(request)) is Bid distant)
        {
            Enqueue(new Decision.Award(task.Id, distant));
            return false;
        }

        return true;
    }

    void IInitiatorHost.OnReturned(AgentContext context, TaskSpec task, bool wasHeld, Decision next) =>
        Enqueue(_moves.OnReturned(context.Now, (Decision.Award)next, wasHeld));

    void IInitiatorHost.OnBack(AgentContext context, AgentId agent)
    {
        AskForReports(context, [agent]);
        _sessions.OnFleetChanged(context.Now);
    }

    void IInitiatorHost.OnKept(AgentContext context, AgentId by, CancelAnswer answer) =>
        _moves.NoteAnswer(context.Now, answer.Conversation.Task.Number, by);

    IMessage? IInitiatorHost.TermsOf(AgentContext context, TaskSpec task, AgentId winner)
    {
        Request request = _plan.Requests[task.Id.Number];
        if (winner == AgentId.None)
        {
            _bids.NoteCall(request.Number);
        }

        return new RequestTerms(request.Number, _outputs.Of(request), request.Prompt);
    }

    AwardDecision? IInitiatorHost.Decide(AgentContext context, TaskSpec task, IReadOnlyList<Bid> bids)
    {
        Request request = _plan.Requests[task.Id.Number];
        if (bids.Count == 0)
        {
            _bids.Forget(request);
            return null;
        }

        return AwardDecision.Award(_bids.Best(context.Now, request, _outputs.Of(request), bids));
    }

    /// <summary>An instance that is silent may be in repair.</summary>
    bool IInitiatorHost.MayStillBeDone(AgentContext context, TaskSpec task)
    {
        bool isPossible = AbleFor(task).Any();
        if (isPossible)
        {
            EndRunAtDeadEnd(context);
        }

        return isPossible;
    }

    TaskSpec IInitiatorHost.Revise(AgentContext context, TaskSpec task, AgentId lastHolder, Reason reason)
    {
        Note(AllocationChange.Again);
        _moves.Forget(task.Id.Number);
        _fleet.EndCall(_plan.Requests[task.Id.Number]);
        if (reason.Code == ReasonCode.Doubtful && lastHolder != AgentId.None)
        {
            _fleet.Escalate(task.Id.Number, lastHolder);
            NoteArrival(_plan.Requests[task.Id.Number]);
        }
        else if (reason.Data is ServingReason.BidChanged)
        {
            _moves.NoteDeclined();
        }
        else if (lastHolder != AgentId.None && reason.Code != ReasonCode.Replanned)
        {
            _fleet.NoteFailure(lastHolder);
        }

        // A doubtful answer is better than none, if the dearer models have fallen silent.
        if (_fleet.IsEscalated(task.Id.Number) && AbleFor(task).All(ContractNet.IsFailed))
        {
            _fleet.EndEscalation(task.Id.Number);
        }

        return task;
    }

    void IInitiatorHost.OnDone(AgentContext context, TaskSpec task, AgentId by, InformDone done)
    {
        _fleet.NoteUse(by, context.Now);
        Request request = _plan.Requests[task.Id.Number];
        _outputs.Note(request, (long)done.Result!.Value);
        _sessions.OnAnswer(context.Now, request, _plan.Instances[by.Index].Model);
    }

    protected override void OnClosed(AgentContext context, TaskSpec task, TaskState final)
    {
        Request request = _plan.Requests[task.Id.Number];
        _fleet.Forget(request.Number);
        _bids.Forget(request);
        _moves.Forget(request.Number);
        if (final is TaskState.Expired or TaskState.Cancelled)
        {
            _lastRecall = context.Now;
        }

        if (final != TaskState.Done)
        {
            _sessions.OnGivenUp(context.Now, request);
        }

        if (_sessions.NeedsTimer)
        {
            SetTimer(context);
        }

        FinishIfDone(context);
    }

    /// <summary>The instances that may answer a request as soon as they are up and have their models.</summary>
    private IEnumerable<AgentId> AbleFor(TaskSpec task)
    {
        Request request = _plan.Requests[task.Id.Number];
        double output = _outputs.Of(request);
        return _plan.Members.Where(instance => _fleet.MayAnswer(instance.Index, request, output));
    }

    /// <summary>Ends a run in which all that is left waits for instances that are lost for good. No router could know
    /// that, so this is the act of an observer: it decides nothing, and only cuts the run short.</summary>
    private void EndRunAtDeadEnd(AgentContext context)
    {
        if (_sessions.HasPlans || context.Now < _plan.EarliestEnd)
        {
            return;
        }

        bool IsStranded(TaskSpec task) => ContractNet.HolderOf(task.Id) == AgentId.None
            && !_fleet.IsEscalated(task.Id.Number) && AbleFor(task).All(context.World.HasLeft);
        bool areOthersThrough = _othersDone.Count == _plan.Routing.Routers - 1
            || _plan.Members.All(context.World.HasLeft);
        if (areOthersThrough && ContractNet.OpenTasks.All(IsStranded))
        {
            context.FinishRun(new CommonEnding.Hopeless());
        }
    }

    private void SetTimer(AgentContext context)
    {
        _sessions.NeedsTimer = false;
        if (_sessions.NextTime is SimTime next)
        {
            context.Schedule(new(Math.Max(1, (next - context.Now).Micros)), new ArrivalTag());
        }
    }

    private void ActForSessions(AgentContext context)
    {
        while (_sessions.HasActions)
        {
            switch (_sessions.TakeAction())
            {
                case SessionAction.Send send:
                    Send(context, send);
                    break;
                case SessionAction.Cancel cancel:
                    ContractNet.CancelTask(context, new TaskId(cancel.Request), new SessionReason.NoLongerNeeded());
                    break;
                case SessionAction.Emit emit:
                    context.Emit(emit.Event);
                    FinishIfDone(context);
                    break;
            }
        }

        if (_sessions.NeedsTimer)
        {
            SetTimer(context);
        }
    }

    private void Send(AgentContext context, SessionAction.Send send)
    {
        Request request = _plan.Requests[send.Request];
        NoteArrival(request);
        var task = new TaskSpec(new TaskId(request.Number), _plan.NameOf(request))
        {
            Release = send.Release,
            // For metrics; nobody decides by it, since it reveals the length of the output.
            Due = send.Release + _plan.StreamOf(request).LevelFor(request.Output),
            Deadline = send.Deadline,
            Priority = send.Priority,
        };
        ContractNet.Announce(context, task);
        Note(AllocationChange.NewTasks);
        if (IsTooLong(request))
        {
            var tooLong = new ServingReason.BeyondEveryContext(request.Prompt, request.Output, LongestFor(request));
            ContractNet.Abandon(context, task.Id, tooLong);
        }
        else if (_plan.Scaling is not null && NeedsColdStart(task))
        {
            Scale(context, followsLoad: false);
        }
    }

    /// <summary>Requests that no instance took do not wait out their back-off when a model has been loaded.</summary>
    private void OnReport(AgentContext context, AgentId instance, LoadReport report, double speed)
    {
        bool wasReady = _fleet.IsReady(instance.Index);
        _fleet.OnReport(instance, report, speed);
        ExcludeIfFailed(instance);
        _moves.Check(context, instance.Index, report);
        if (wasReady || !_fleet.IsReady(instance.Index))
        {
            return;
        }

        _moves.NoteLoaded(context.Now);
        foreach (TaskSpec task in ContractNet.OpenTasks)
        {
            if (ContractNet.IsPutOff(task.Id))
            {
                Enqueue(new Decision.Reannounce(task.Id, new ServingReason.ModelLoaded()));
            }
        }
    }

    /// <summary>Replaces reports that may have been lost, where idle instances would send no more.</summary>
    private void AskForReports(AgentContext context, IReadOnlyList<AgentId> instances)
    {
        if (!_plan.NeedsReports)
        {
            context.Broadcast(instances, new ReportRequest());
        }
    }

    /// <summary>Whether only instances on standby, without their models, may answer a request.</summary>
    private bool NeedsColdStart(TaskSpec task)
    {
        IEnumerable<int> able =
            AbleFor(task).Where(instance => !ContractNet.IsFailed(instance)).Select(instance => instance.Index);
        return !able.Any(instance => _fleet.ModelOf(instance) is ModelState.Ready or ModelState.Loading)
            && able.Any(instance => _plan.Instances[instance].IsStandby);
    }

    private void Scale(AgentContext context, bool followsLoad)
    {
        IEnumerable<(Request, double)> open = ContractNet.OpenTasks.Select(task => _plan.Requests[task.Id.Number])
            .Select(request => (request, _outputs.Of(request)));
        int[] up = [.. _plan.Members.Where(instance => !ContractNet.IsFailed(instance)).Select(one => one.Index)];
        new Scaler(_plan, _fleet, _history, _history.Sample(context.Now, open), up).Scale(context, followsLoad);
    }

    private void NoteArrival(Request request)
    {
        if (_plan.Scaling is not null)
        {
            _history.NoteArrival(request, _outputs.Of(request));
        }
    }

    /// <summary>A failed instance gets no requests, so it would stay the least loaded one of its sort.</summary>
    private void ExcludeIfFailed(AgentId instance)
    {
        if (ContractNet.IsFailed(instance))
        {
            _fleet.NoteFailure(instance);
        }
    }

    private bool IsTooLong(Request request) => request.Prompt + request.Output > LongestFor(request);

    private int LongestFor(Request request) =>
        request.Models.IsEmpty ? _longest : request.Models.Max(_plan.LongestContextOf);

    private void ScheduleScaling(AgentContext context)
    {
        if (_plan.Scaling is { } scaling)
        {
            context.Schedule(scaling.Every, new ScalingTag());
        }
    }

    /// <summary>Ends the run when all routers are done: the others report to the first one until then.</summary>
    private void FinishIfDone(AgentContext context)
    {
        if (_sessions.HasPlans || ContractNet.OpenCount > 0)
        {
            return;
        }

        SimTime end = EarliestEnd(context);
        if (context.Now < end)
        {
            context.Schedule(end - context.Now, new DoneTag());
        }
        else if (_place > 0)
        {
            context.Send(_plan.Routers[0], new RouterIsDone());
            context.Schedule(1.Seconds(), new DoneTag());
        }
        else if (_othersDone.Count == _plan.Routing.Routers - 1)
        {
            context.FinishRun(new ServingEnding.RequestsClosed());
        }
    }

    /// <summary>An expired or cancelled request is billed when its instance hears of that, so the run lasts a round
    /// trip longer.</summary>
    private SimTime EarliestEnd(AgentContext context)
    {
        if (_lastRecall is not SimTime recall)
        {
            return _plan.EarliestEnd;
        }

        SimDuration way = _plan.Members.Max(instance => _plan.Links.LongestDelayOf(context.Self, instance.Index));
        return SimTime.Max(_plan.EarliestEnd, recall + (way * 2));
    }

    private sealed record ArrivalTag : IMessage;

    private sealed record DoneTag : IMessage;

    private sealed record ScalingTag : IMessage;
}
