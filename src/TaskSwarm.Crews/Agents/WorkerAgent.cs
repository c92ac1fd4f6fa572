using TaskSwarm.Crews.Machines;
using TaskSwarm.Crews.Protocols;
using TaskSwarm.Crews.Recovery;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Forks;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using static TaskSwarm.Crews.CrewAgents;

namespace TaskSwarm.Crews.Agents;

/// <summary>
/// Bids for tasks and queues the tasks that it wins; components such as <see cref="JobRunner"/> execute them. Keeps a
/// journal of finished work; a crash loses all unfinished tasks.
/// </summary>
internal sealed class WorkerAgent : Agent, IParticipantHost, IInterimWorker, IStopsAtCrash, IProgressParticipant
{
    private readonly IReadOnlyList<string> _skills;
    private readonly ContractNetParticipant _participant;
    private readonly AllocationParticipant? _protocol;
    private readonly Alarms _alarms;
    private readonly WorkQueue _queue;
    private readonly Supplies _supplies;
    private readonly WorkerReports _reports;
    private readonly RadioContact _contact;
    private readonly Journey _journey;
    private readonly Teamwork _teamwork;
    private readonly Upkeep _upkeep;
    private readonly Workpieces _workpieces;
    private readonly Attempts _attempts;
    private readonly JobRunner _runner;

    /// <summary>The tasks to give back; null unless a fork has changed the crew's plan.</summary>
    private int[]? _revised;

    public WorkerAgent(WorkerPlanView member)
    {
        Member = member;
        _skills = member.Plan.SkillsOf(member.Self.Skills);
        ContractNetOptions options = member.Plan.ContractNet with { OffersOnlyTimes = member.Plan.PlansByBids };
        _participant = new ContractNetParticipant(options, this) { FlagsChangedBids = true };
        _protocol = AllocationParticipant.For(this);
        _alarms = new Alarms(member.Plan.ContractNet.RetryAfter);
        _queue = new WorkQueue(member);
        _supplies = new Supplies(member, _queue);
        _reports = new WorkerReports(member, _queue);
        _contact = new RadioContact(member, _supplies, _alarms, _reports);
        _journey = new Journey(member, _queue, _alarms, _contact, _reports);
        _teamwork = new Teamwork(member, _queue, _supplies, _alarms, _participant);
        _upkeep = new Upkeep(member, _queue, _supplies, _journey, _alarms);
        _workpieces = new Workpieces(member.Plan, _queue, _supplies);
        _attempts = new Attempts(member, _queue, _teamwork);
        _runner = new JobRunner(
            member, _queue, _supplies, _journey, _teamwork, _upkeep, _alarms, _participant, _workpieces, _attempts);
    }

    public override bool KeepsJournal => true;

    public override bool IsOutdated => _revised is not null;

    public WorkerPlanView Member { get; }

    public ContractNetParticipant Participant => _participant;

    public bool IsBroken => _upkeep.IsBroken;

    public IReadOnlyList<Job> Jobs => _queue.Jobs;

    public bool IsIdle => _queue.Jobs.Count + _queue.Parts.Count == 0;

    /// <summary>Whether the worker is travelling home, or will have to after a committed job.</summary>
    public bool IsAwayFromHome => _journey.IsHomeward || (Member.Self.Home is not null && Jobs.Any(j => j.Committed));

    public override void OnStart(AgentContext context)
    {
        _participant.Register(context, DispatcherId);
        _protocol?.OnStart(context);
    }

    public void OnCrash(AgentContext context, bool isLost) => _workpieces.PutBack(context, hasStopped: true);

    /// <summary>The journal restores finished work; running and queued jobs are lost.</summary>
    public override void OnRestart(AgentContext context, bool restored)
    {
        _upkeep.AwaitRepair(context);
        if (_upkeep.IsBroken)
        {
            return;
        }

        _alarms.OnRestart();
        _journey.FreeFrom = SimTime.Max(_journey.FreeFrom, context.Now);
        var crashedAt = SimTime.Min(context.World.DownSince(context.Self), context.Now);
        _journey.Stop(context, crashedAt);
        _supplies.OnRestart(context, crashedAt);
        _attempts.Transfers.OnRestart();
        List<Job> lost = _queue.LoseUncommitted(context.Now);
        foreach (Job job in _queue.Jobs)
        {
            context.Schedule(job.End - context.Now, new EndTag(job.Task, job.Version));
        }

        _participant.FailAll(context, ReasonCode.HolderCrashed);
        _participant.OnRestart(context);
        _participant.Register(context, DispatcherId);
        foreach (Job job in lost)
        {
            _teamwork.Tell(context, job, new Disband(job.Task, job.Attempt));
        }

        if (_queue.Parts.Count > 0)
        {
            _alarms.ArmRetry(context);
        }

        _protocol?.OnStart(context);
        _runner.StartWhatCan(context);
    }

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        if (!_upkeep.IsBroken)
        {
            _contact.Hear(context, sender, message, _journey.Leg);
            Handle(context, sender, message);
            SendTimesIfDue(context);
            _runner.StartWhatCan(context);
        }
    }

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        if (_upkeep.IsBroken && tag is not RepairedTag)
        {
            return;
        }

        switch (tag)
        {
            case RepairedTag:
                context.Emit(new AgentRestarted(FromCheckpoint: true, SimDuration.Zero));
                OnRestart(context, restored: true);
                return;
            case BreakdownTag breakdown:
                _upkeep.BreakDown(context, breakdown);
                _workpieces.PutBack(context, hasStopped: _upkeep.IsBroken);
                return;
            case PlaceTag place:
                _journey.ShowPlace(context, place.Leg);
                return;
            case RetryTag:
                if (_alarms.OnRetry(context.Now))
                {
                    Retry(context);
                }

                return;
            case WakeTag wake:
                _alarms.OnWake(wake.At);
                break;
            case CommitTag commit when _queue.FindRunning(commit.Task, commit.Version) is { Committed: false } job:
                _runner.Commit(context, job);
                break;
            case Attempts.ProgressTag progress when _queue.FindRunning(progress.Task, progress.Version) is Job job:
                _attempts.OnProgress(context, job);
                break;
            case CheckpointTransfers.UploadTag upload:
                _attempts.Transfers.OnUploaded(context, upload);
                return;
            case CheckpointTransfers.AnswerDueTag sent:
                _attempts.Transfers.OnAnswerDue(context, sent);
                return;
            case EndTag end when _queue.FindRunning(end.Task, end.Version) is { Committed: true } job:
                _queue.Remove(job);
                break;
            default:
                if (!_participant.OnTimer(context, tag))
                {
                    _protocol?.OnTimer(context, tag);
                }

                break;
        }

        _runner.StartWhatCan(context);
    }

    public override void OnSpeedChanged(AgentContext context)
    {
        if (!_upkeep.IsBroken)
        {
            _reports.OnSpeedChanged(context);
            _journey.OnSpeedChanged(context);
            _runner.OnSpeedChanged(context);
            SendTimesIfDue(context);
            _runner.StartWhatCan(context);
        }
    }

    /// <summary>Records which of the worker's tasks a fork reallocates.</summary>
    public void Revise(IReadOnlySet<int> tasks) => _revised = [.. Jobs.Select(job => job.Task).Where(tasks.Contains)];

    public override void OnScenarioChanged(AgentContext context)
    {
        if (!_upkeep.IsBroken)
        {
            foreach (Job job in _revised!.Select(task => _queue.Find(task)).OfType<Job>())
            {
                _teamwork.GiveUp(context, job, Revision.Changed);
            }

            _runner.OnSpeedChanged(context);
            _runner.StartWhatCan(context);
        }

        _revised = null;
    }

    /// <inheritdoc cref="WorkQueue.IsWithin"/>
    public bool IsWithin(AllocationAgent limits, SimTime now) => _queue.IsWithin(limits, now);

    public Supplies Supplies => _supplies;

    public RestorePoints RestorePoints => _queue.RestorePoints;

    public Workpieces Workpieces => _workpieces;

    public bool Holds(int task) => _queue.Jobs.Any(j => j.Task == task);

    public SimTime ExpectedAt(CrewTerms terms, SimTime now) => _supplies.ExpectedAt(terms, now);

    public Vec3 PositionAt(SimTime at) => _journey.Leg.PositionAt(at);

    public Vec3? BidderPosition(SimTime now) => Member.Tasks.HasTravel && Member.Plan.Whole.Travel is null
        ? PositionAt(now)
        : null;

    internal override double? MetresUntil(SimTime at) => _journey.MetresUntil(at);

    /// <inheritdoc cref="RadioContact.MeetingPlace"/>
    public void MeetAt(AgentContext context, Vec3? place)
    {
        if (_contact.MeetingPlace != place)
        {
            _contact.MeetingPlace = place;
            _runner.StartWhatCan(context);
        }
    }

    public void Reorder(IEnumerable<(int Task, QueuePosition Order)> orders) => _queue.Reorder(orders);

    public AgentScheduleForecast Forecast(AgentContext context) => ForecastQueue(context).Whole;

    /// <summary>
    /// The progress of running and queued jobs. Running coalition jobs are left out, because <see cref="SilentTeams"/>
    /// keeps their awards through an outage.
    /// </summary>
    public IEnumerable<AwardProgress> ProgressOf(AgentContext context) =>
    [
        .. from job in Jobs
           where job is { Running: true, Committed: false, IsTeamwork: false, IsRemake: false }
           let end = _queue.ExpectedEndOf(job, context.Now, context.SpeedFactor)
           select new AwardProgress(job.Id, job.Start, end, HasBegun: true),
        .. from queued in ForecastQueue(context).Positions
           select new AwardProgress(new TaskId(queued.Task), queued.Order.Start, queued.Order.End, HasBegun: false),
    ];

    /// <summary>Neither place nor rates are disclosed; the dispatcher adds those that it expects.</summary>
    public AgentDescription Describe(AgentContext context) => new()
    {
        Skills = Member.Plan.IsLarge ? [.. _skills, .. Member.Tasks.Abilities.PoolsOf(Member.Index)] : _skills,
        FreeFrom = Forecast(context).ToAgent().FreeFrom[0],
    };

    public BidDecision Evaluate(AgentContext context, CallForProposals call)
    {
        if (call.Terms is not CrewTerms terms)
        {
            return BidDecision.Refuse(new CrewReason.NoTerms());
        }

        SimTime ready = _supplies.ReadyAfterAward(terms, context.Now + Member.Plan.RoundTripTo(Member.Index));
        return ForecastQueue(context).Bid(call.Task.Id.Number, terms.Parts, ready);
    }

    /// <summary>
    /// A bid for an interim leader; null to decline. Declines coalition tasks, because only the dispatcher forms teams.
    /// Also declines while out of range: the worker will ask the dispatcher when it is back.
    /// </summary>
    public double? Quote(AgentContext context, CallForProposals call)
    {
        bool isAble = !IsBroken && !call.Task.IsTeamwork && !Member.Plan.Retired.Contains(Member.Index)
            && Member.Tasks.CanDo(Member.Index, call.Task.Id.Number) && !_contact.IsAway(context.Now);
        return isAble && Evaluate(context, call with { Terms = OwnTerms(call.Terms) }) is { Refusal: null } bid
            ? bid.Cost
            : null;
    }

    /// <summary>
    /// Accepts an interim leader's award. That leader tracks no queues, so the worker chooses the queue position.
    /// </summary>
    public void Take(AgentContext context, AcceptProposal award)
    {
        int task = award.Task.Id.Number;
        if (!IsBroken && !Holds(task))
        {
            CrewTerms terms = OwnTerms(award.Terms);
            QueuePosition order = MakeRoom(context, task, terms.Parts, ExpectedAt(terms, context.Now));
            OnMessage(context, DispatcherId, award with { Terms = terms with { Order = order } });
        }
    }

    /// <summary>Reorders the queue to insert a task where the bid for it assumed.</summary>
    /// <returns>The queue position of the inserted task.</returns>
    public QueuePosition MakeRoom(AgentContext context, int task, int parts, SimTime inputsAt)
    {
        (int Task, QueuePosition Order)[] orders =
            [.. ForecastQueue(context).With(new QueuedTask(task, parts, inputsAt, IsFixed: false)).Positions];
        Reorder(orders);
        return orders.First(each => each.Task == task).Order;
    }

    public bool OnAwarded(AgentContext context, HeldTask held)
    {
        int task = held.Task.Id.Number;
        var terms = (CrewTerms)held.Terms!;
        if (_supplies.Made(task) is { } made)
        {
            // The task was done under an earlier award, whose report is still in transit.
            _participant.Complete(context, held.Task.Id, at: made.End);
            return false;
        }

        // The worker may have an uncommitted part of this task in another coalition.
        _queue.Remove(_queue.Find(task));
        if (!_queue.HasRoomFor(task, terms))
        {
            return false;
        }

        if (held.Round == 0)
        {
            _runner.AwaitRestOfPlan(context);
        }

        _supplies.Subscribe(context, _queue.Add(task, held.Attempt, terms));
        return true;
    }

    /// <summary>
    /// Handles a repeated award of a task that the worker still has, after the dispatcher gave up on the earlier award.
    /// A single worker continues under the new award; a coalition is formed again.
    /// </summary>
    public void OnAwardedAgain(AgentContext context, HeldTask held)
    {
        Job job = _queue.Find(held.Task.Id.Number)!;
        var terms = (CrewTerms)held.Terms!;
        if (job.IsTeamwork || terms.Team.Count > 1)
        {
            _teamwork.Dissolve(context, job, ReasonCode.TeamMemberLost);
            _supplies.Subscribe(context, _queue.Add(job.Task, held.Attempt, terms));
            return;
        }

        job.Attempt = held.Attempt;
        if (job.Running)
        {
            context.Send(DispatcherId, new WorkStarted(job.Task, job.Attempt, job.Start));
        }
        else
        {
            _queue.Revise(job, terms);
            _supplies.Subscribe(context, job);
        }
    }

    public bool OnCancelled(AgentContext context, HeldTask held, Reason reason)
    {
        if (_queue.Find(held.Task.Id.Number, held.Attempt) is not Job job)
        {
            return true;
        }

        if (reason == ContractNetParticipant.LeaseExpired && _contact.IsAway(context.Now))
        {
            return false;
        }

        if (!job.HasStart || reason.Code != ReasonCode.Replanned)
        {
            _runner.AwaitRestOfPlan(context);
            _teamwork.Dissolve(context, job, reason);
            _supplies.Unsubscribe(context, job);
            return true;
        }

        if (job.Running)
        {
            // The earlier notice of the start may have been lost.
            context.Send(DispatcherId, new WorkStarted(job.Task, job.Attempt, job.Start));
        }

        return false;
    }

    public QueueForecast ForecastQueue(AgentContext context) =>
        _queue.Forecast(context.Now, context.SpeedFactor, _journey, _supplies);

    /// <summary>
    /// The terms for doing a task alone, adapted from earlier terms. Without earlier terms, the task has no inputs.
    /// </summary>
    private CrewTerms OwnTerms(IMessage? earlier) => earlier is CrewTerms terms
        ? terms with { Team = [Member.Index] }
        : new CrewTerms(Parts: 1, Inputs: [], Order: default, [Member.Index], Repeat: 0);

    private void SendTimesIfDue(AgentContext context)
    {
        if (_reports.AreTimesDue)
        {
            _reports.SendTimes(context, ForecastQueue(context));
        }
    }

    private void Handle(AgentContext context, AgentId sender, IMessage message)
    {
        switch (message)
        {
            case Fetch fetch:
                _supplies.Serve(context, sender, fetch.Task);
                break;
            case FetchByTurn fetch:
                _supplies.Serve(context, sender, fetch);
                break;
            case FetchRest rest:
                _supplies.Serve(context, sender, rest);
                break;
            case FetchWithdrawn withdrawn:
                _supplies.OnWithdrawn(sender, withdrawn.Task);
                break;
            case OutputByTurn output:
                _supplies.Receive(context, PlaceOf(sender), new Output(output.Task, output.Turn), output.Ready);
                break;
            case Output output:
                _supplies.Receive(context, PlaceOf(sender), output);
                break;
            case SourceIs source:
                _supplies.Redirect(context, source);
                break;
            case RestorePoint point:
                _attempts.OnAnswer(context, point);
                break;
            case Remake order:
                Queue(context, order);
                break;
            case RemakeCancelled cancelled when _queue.Find(cancelled.Task) is { IsRemake: true } job:
                _teamwork.Dissolve(context, job, new CrewReason.ProducerBack());
                break;
            case AnotherWasQuicker quicker when _queue.Find(quicker.Load) is { Running: true } job:
                _teamwork.GiveUp(context, job, new CrewReason.PartElsewhere());
                break;
            case OutputTaken taken:
                _upkeep.OnOutputTaken(taken.Task);
                break;
            case QueueChanged changed:
                _runner.AwaitRestOfPlan(context);
                _queue.Reorder(changed.Orders);
                _supplies.OnReordered(context, changed.Orders.Select(static order => order.Task));
                break;
            case QueueNotice notice:
                // An award that is still to come has its former position, so the notice must be repeated after it.
                if (notice.Change.Orders.All(order => Holds(order.Task)))
                {
                    context.Send(sender, new QueueNoticeHeard(notice.Number));
                }

                Handle(context, sender, notice.Change);
                break;
            case Join join:
                _teamwork.OnJoin(context, join);
                break;
            case Present present:
                _teamwork.OnPresent(context, PlaceOf(sender), present);
                break;
            case StartTogether start:
                _teamwork.OnStartTogether(context, sender, start);
                break;
            case PartDone part when _teamwork.OnPartDone(context, PlaceOf(sender), part) is Job complete:
                _runner.Commit(context, complete);
                break;
            case TeamDone done when _queue.Parts.Remove((done.Task, done.Attempt), out (int Leader, double Need) part):
                _runner.RecordDone(context, done, part.Need);
                break;
            case PartWasted wasted:
                _queue.Parts.Remove((wasted.Task, wasted.Attempt));
                break;
            case TeamQuery query:
                _teamwork.OnQuery(context, query);
                break;
            case Disband disband:
                _teamwork.OnDisband(context, PlaceOf(sender), disband);
                break;
            default:
                if (!_participant.OnMessage(context, sender, message))
                {
                    _protocol?.OnMessage(context, sender, message);
                }

                break;
        }
    }

    private void Queue(AgentContext context, Remake order)
    {
        if (_supplies.Made(order.Task) is null && _queue.Find(order.Task) is null)
        {
            _supplies.Subscribe(context, _queue.Add(order));
        }
    }

    /// <summary>Repeats requests for overdue inputs and replies.</summary>
    private void Retry(AgentContext context)
    {
        _runner.StartWhatCan(context);
        foreach (Job job in _queue.Jobs.ToArray())
        {
            if (job is { Running: true, Committed: false, IsTeamwork: true } && job.End <= context.Now)
            {
                _teamwork.AwaitParts(context, job);
            }
            else if (_contact.WaitsInVain(context, job, _journey.Leg))
            {
                _teamwork.GiveUp(context, job, new CrewReason.TeamNotTogether());
            }
            else if (!job.Running && job.WaitingSince < SimTime.Never
                && (_supplies.AskAgain(context, job) || (job.IsTeamwork && context.Now >= job.Order.Start)))
            {
                if (!job.IsRemake)
                {
                    context.Send(DispatcherId, new StillWaiting(job.Task, job.Attempt, job.Order));
                }

                _teamwork.AskAgain(context, job);
            }
        }

        _teamwork.RepeatParts(context);
    }

    internal sealed record WakeTag(SimTime At) : IMessage;

    internal sealed record CommitTag(int Task, int Version) : IMessage;

    internal sealed record EndTag(int Task, int Version) : IMessage;

    internal sealed record PlaceTag(Leg Leg) : IUnrecordedMessage;

    internal sealed record RetryTag : IMessage;

    internal sealed record BreakdownTag(int Task, SimTime Start) : IMessage;

    internal sealed record RepairedTag : IMessage;
}
