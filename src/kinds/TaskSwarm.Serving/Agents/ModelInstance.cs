using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Answers;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Forks;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Serving.Engine;
using TaskSwarm.Serving.Fleet;
using TaskSwarm.Serving.Requests;
using TaskSwarm.Serving.Sessions;

namespace TaskSwarm.Serving.Agents;

/// <summary>
/// An instance of a model on its accelerators: bids for requests, serves them by its engine, and reports its load.
/// A crash loses all requests in the engine; the model must be loaded again.
/// </summary>
internal sealed class ModelInstance : Agent, IParticipantHost, IMeteredAgent
{
    /// <summary>Work is reported at the latest after this time, so that long work shows while it goes on.</summary>
    private static readonly SimDuration LongestWork = 1.Seconds();

    /// <summary>Reports after the last request: the first may seem to a router to be older than its last award.
    /// </summary>
    private const int IdleReports = 2;

    private readonly ServingPlan _plan;
    private readonly InstancePlan _self;
    private readonly ContractNetParticipant _participant;
    private readonly InferenceEngine _engine;
    private readonly LearnedBids? _learned;

    /// <summary>The requests for which a router will take a doubtful answer.</summary>
    private readonly SortedSet<int> _lastResorts = [];
    private ModelState _model;
    private SimTime _wakeAt = SimTime.Never;
    private TimerId _wake;
    private SimTime? _worksSince;

    /// <summary>Whether the timer for the next report is set.</summary>
    private bool _reports;

    /// <summary>Reports that are still to be sent, where idle instances are silent.</summary>
    private int _reportsLeft;

    /// <summary>The time of the engine's steps at full speed.</summary>
    private StepTime _time;

    public ModelInstance(ServingPlan plan, int index)
    {
        _plan = plan;
        _self = plan.Instances[index];
        _participant = new ContractNetParticipant(plan.Allocation.ContractNet, this) { FlagsChangedBids = true };
        _time = StepTime.Of(_self.Constants);
        _engine = new InferenceEngine(_self.Limits, _time);
        _model = _self.IsStandby ? ModelState.Unloaded : ModelState.Ready;
        _learned = plan.Learning is null ? null : new LearnedBids(plan, _self);
    }

    /// <summary>Reports of answers survive a crash; otherwise they would be computed twice.</summary>
    public override bool KeepsJournal => true;

    public override void OnStart(AgentContext context)
    {
        foreach (AgentId router in _plan.Routers)
        {
            _participant.Register(context, router);
        }

        if (_model == ModelState.Ready)
        {
            context.Emit(new ModelLoaded(IsReady: true));
        }

        ScheduleReport(context);
        _learned?.Start(context);
    }

    public IEnumerable<Request> Requests => _engine.Requests;

    public override bool IsOutdated => OwesReports || OwesModel || HasOtherHardware;

    private bool OwesReports => _plan.NeedsReports && !_reports;

    private bool OwesModel => !_self.IsStandby && _model is ModelState.Unloaded or ModelState.Draining;

    private bool HasOtherHardware => _time != StepTime.Of(_self.Constants) || Requests.Any(ExceedsMemory);

    public override void OnScenarioChanged(AgentContext context)
    {
        if (HasOtherHardware)
        {
            foreach (Request request in Requests.Where(ExceedsMemory).ToArray())
            {
                Abort(context, request.Number);
                _participant.Fail(context, new TaskId(request.Number), Revision.Changed);
            }

            _time = StepTime.Of(_self.Constants);
            OnSpeedChanged(context);
        }

        if (OwesModel)
        {
            Scale(context, loads: true);
        }

        if (OwesReports)
        {
            ReportLoad(context);
            ScheduleReport(context);
        }
    }

    public override void OnRestart(AgentContext context, bool restored)
    {
        _wakeAt = SimTime.Never;
        _worksSince = null;
        _engine.Reset();

        // A fault of its speed may have begun or ended while it was down.
        _engine.ChangeTime(StepTime.Of(_self.Constants, context.SpeedFactor), context.Now);
        _participant.FailAll(context, ReasonCode.HolderCrashed);
        _participant.OnRestart(context);
        if (_model is ModelState.Ready or ModelState.Loading)
        {
            Load(context);
        }
        else
        {
            _model = ModelState.Unloaded;
        }

        ReportLoad(context);
        ScheduleReport(context);
        _learned?.Start(context);
    }

    public override void OnSpeedChanged(AgentContext context)
    {
        _engine.ChangeTime(StepTime.Of(_self.Constants, context.SpeedFactor), context.Now);
        Continue(context);
    }

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        // The engine's past must not depend on the message.
        ReportProgress(context);
        if (message is ScaleOrder order)
        {
            Scale(context, order.Loads);
        }
        else if (message is ReportRequest)
        {
            ReportLoad(context);
        }
        else if (message is LastResort last)
        {
            _lastResorts.Add(last.Request);
        }
        else if (_learned?.OnMessage(context, message) != true)
        {
            _participant.OnMessage(context, sender, message);
        }

        Continue(context);
    }

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        switch (tag)
        {
            case StepTag:
                _wakeAt = SimTime.Never;
                break;
            case LoadedTag:
                _model = ModelState.Ready;
                context.Emit(new ModelLoaded(IsReady: true));
                ReportLoad(context);
                break;
            case ReportTag:
                _reportsLeft = _engine.IsBusy ? IdleReports : Math.Max(0, _reportsLeft - 1);
                ReportLoad(context);
                ScheduleReport(context);
                break;
            default:
                if (_learned?.OnTimer(context, tag) != true)
                {
                    _participant.OnTimer(context, tag);
                }

                break;
        }

        Continue(context);
    }

    BidDecision IParticipantHost.Evaluate(AgentContext context, CallForProposals call) => _model == ModelState.Ready
        ? BidFor(context, call.Conversation.Initiator, (RequestTerms)call.Terms!)
        : BidDecision.Refuse(new ServingReason.NoModel());

    private BidDecision BidFor(AgentContext context, AgentId router, RequestTerms terms)
    {
        Request request = _plan.Requests[terms.Request];
        if (!_self.CanHold(request))
        {
            return BidDecision.Refuse(
                new ServingReason.TooLong(), new UnmetConstraint(Obstacle.Other, new ServingReason.ContextTooSmall()));
        }

        if (!_self.CanServe(request))
        {
            return BidDecision.Refuse(
                new ServingReason.OtherModel(), new UnmetConstraint(Obstacle.Other, new ServingReason.LacksModel()));
        }

        if (!_plan.IsGoodEnough(_self.Model, request, terms.ExpectedOutput))
        {
            return BidDecision.Refuse(
                new ServingReason.BelowQuality(),
                new UnmetConstraint(Obstacle.Other, new ServingReason.LacksQuality()));
        }

        int cached = _engine.Cache.CachedTokens(request);
        EngineLoad load = _engine.Load;
        LatencyEstimate expected = _self.Expect(load, request.Prompt, cached, terms.ExpectedOutput).Adjusted(
            context.SpeedFactor, _plan.Links.DelayOf(router, context.Self.Index, request.Prompt));
        double price = _plan.PriceOf(_self).OfThousand(request.Prompt, cached, terms.ExpectedOutput);
        StreamSection stream = _plan.StreamOf(request);
        if (price > _plan.BudgetOf(request))
        {
            return BidDecision.Refuse(
                new ServingReason.BeyondBudget(), new UnmetConstraint(Obstacle.Other, new ServingReason.TooDear()));
        }

        double cost = _plan.CostOf(_self, request, expected, cached, terms.ExpectedOutput);
        return BidDecision.Propose(
            cost * (_learned?.FactorFor(context, stream, expected, load) ?? 1),
            new BidTerms
            {
                Start = context.Now + SimDuration.FromSeconds(expected.FirstToken),
                End = context.Now + SimDuration.FromSeconds(
                    expected.FirstToken + (expected.PerToken * terms.ExpectedOutput)),
            });
    }

    bool IParticipantHost.OnAwarded(AgentContext context, HeldTask held)
    {
        Request request = _plan.Requests[held.Task.Id.Number];
        bool isServed = _model is ModelState.Ready or ModelState.Draining && !ExceedsMemory(request);
        if (isServed && IsAgainstRule(context, held))
        {
            _participant.Fail(context, held.Task.Id, new ServingReason.BidChanged());
            return false;
        }

        if (isServed)
        {
            SimTime target = held.Task.Release + new SimDuration(-1000L * held.Task.Priority);
            _engine.Add(request, context.Now, _plan.RanksCalls ? target : null);
            _reportsLeft = IdleReports;
            if (!_reports)
            {
                ScheduleReport(context);
            }
        }

        return isServed;
    }

    bool IParticipantHost.OnCancelled(AgentContext context, HeldTask held, Reason reason)
    {
        if (held.Started && reason.Code == ReasonCode.Replanned)
        {
            return false;
        }

        RequestDropped? usage = Abort(context, held.Task.Id.Number);
        SendBill(context, held, usage?.Input ?? 0, usage?.Cached ?? 0, usage?.Output ?? 0);
        _lastResorts.Remove(held.Task.Id.Number);
        return true;
    }

    IEnumerable<DomainEvent> IMeteredAgent.UsageAtCrash(SimTime now)
    {
        // A step that ends at this instant is lost too, and must not take its requests out of the engine.
        _engine.Advance(new SimTime(now.Micros - 1));
        return UsageOf(_engine.Sequences);
    }

    private static IEnumerable<RequestDropped> UsageOf(IEnumerable<Sequence> sequences) =>
        from sequence in sequences
        where sequence.Input > 0
        select new RequestDropped(
            new TaskId(sequence.Request.Number), sequence.Input, Math.Min(sequence.Cached, sequence.Input),
            sequence.Generated);

    /// <returns>What the request has used; null if nothing.</returns>
    private RequestDropped? Abort(AgentContext context, int request)
    {
        _engine.Advance(context.Now);
        RequestDropped[] used = [.. UsageOf(_engine.Sequences.Where(one => one.Request.Number == request))];
        foreach (RequestDropped usage in used)
        {
            context.Emit(usage);
        }

        _engine.Abort(request, context.Now);
        return used.FirstOrDefault();
    }

    /// <summary>Tells the router what some tokens of a call have cost, if its job has a budget.</summary>
    private void SendBill(AgentContext context, HeldTask held, int input, int cached, int output)
    {
        int number = held.Task.Id.Number;
        if (_plan.SessionBudgetOf(_plan.Requests[number]) is not null)
        {
            double price = _plan.PriceOf(_self).OfThousand(input, cached, output);
            context.Send(held.Conversation.Initiator, new CallBilled(number, price));
        }
    }

    /// <summary>Whether an award without a call assumes a bid that the user's rule, or a liar, would not make. A
    /// distant instance gets no other awards, so its lie does not count.</summary>
    private bool IsAgainstRule(AgentContext context, HeldTask held)
    {
        if (!_plan.PredictsBids || held is not { Round: 0, Terms: RequestTerms terms })
        {
            return false;
        }

        return (context.BidFactor != 1 && !_plan.SkipsDistant) || (_plan.HasOutsideRules
            && OutsideRules.RuleChanges(context, held.Task, BidFor(context, held.Conversation.Initiator, terms)));
    }

    /// <summary>Possible only after a fork. Such a request would block the queue for ever.</summary>
    private bool ExceedsMemory(Request request) =>
        KvCache.BlocksFor(request.Prompt + request.Output) > _self.Limits.Blocks;

    /// <summary>Reports what has begun and ended in the engine, and sets a timer for its next change.</summary>
    private void Continue(AgentContext context)
    {
        ReportProgress(context);
        if (_model == ModelState.Draining && !_engine.IsBusy)
        {
            _model = ModelState.Unloaded;
            context.Emit(new ModelUnloaded());
        }

        SimTime next = _engine.IsBusy ? _engine.PlanEnd : SimTime.Never;
        if (next != _wakeAt)
        {
            if (_wakeAt != SimTime.Never)
            {
                context.Cancel(_wake);
            }

            _wakeAt = next;
            if (next != SimTime.Never)
            {
                _wake = context.Schedule(next - context.Now, new StepTag());
            }
        }
    }

    private void ReportProgress(AgentContext context)
    {
        _engine.Advance(context.Now);
        foreach (int request in _engine.TakeAdmitted())
        {
            if (_participant.Find(new TaskId(request)) is { Started: false })
            {
                _participant.Start(context, new TaskId(request));
            }
        }

        foreach (ServedRequest served in _engine.TakeServed())
        {
            Answer(context, served);
        }

        if (_worksSince is SimTime since && (!_engine.IsBusy || context.Now - since >= LongestWork))
        {
            SimTime until = _engine.IsBusy ? context.Now : _engine.IdleSince;
            context.Emit(new EngineWorked(since, until));
            _worksSince = null;
        }

        if (_engine.IsBusy)
        {
            _worksSince ??= context.Now;
        }
    }

    private void Answer(AgentContext context, ServedRequest served)
    {
        var task = new TaskId(served.Request);
        if (_participant.Find(task) is not { } held)
        {
            return;
        }

        Request request = _plan.Requests[served.Request];
        _learned?.OnAnswer(context, _plan.StreamOf(request), held.Task.Release, served, request.Output);
        bool isLastResort = _lastResorts.Remove(served.Request);
        bool isAccepted = isLastResort || !_plan.CanEscalate(_self.Model, request)
            || _plan.IsAccepted(_self.Model, request);
        context.Emit(new RequestAnswered(
            task, served.FirstToken, served.End, served.Cached, served.Preemptions, isAccepted));
        SendBill(context, held, request.Prompt, served.Cached, request.Output);
        if (isAccepted)
        {
            _participant.Complete(context, task, request.Output, served.End);
        }
        else
        {
            _participant.Fail(context, task, ReasonCode.Doubtful);
        }
    }

    private void Load(AgentContext context)
    {
        _model = ModelState.Loading;
        context.Emit(new ModelLoaded(IsReady: false));
        context.Schedule(_self.Loading, new LoadedTag());
    }

    /// <summary>Loads the model, or drains the instance.</summary>
    private void Scale(AgentContext context, bool loads)
    {
        switch (_model)
        {
            case ModelState.Unloaded when loads:
                Load(context);
                break;
            case ModelState.Draining when loads:
                _model = ModelState.Ready;
                break;
            case ModelState.Ready when !loads:
                _model = ModelState.Draining;
                break;
        }

        ReportLoad(context);
    }

    private void ScheduleReport(AgentContext context)
    {
        _reports = _plan.NeedsReports || _reportsLeft > 0;
        if (_reports)
        {
            context.Schedule(_plan.Routing.Reports, new ReportTag());
        }
    }

    private void ReportLoad(AgentContext context)
    {
        var report = new LoadReport(context.Now, _model, _engine.Load);
        double speed = context.SpeedFactor;
        context.Broadcast(_plan.Routers, speed == 1 ? report : new SpeedReport(report, speed));
    }

    private sealed record StepTag : IMessage;

    private sealed record LoadedTag : IMessage;

    private sealed record ReportTag : IMessage;
}
