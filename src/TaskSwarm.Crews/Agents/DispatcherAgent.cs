using TaskSwarm.Crews.Protocols;
using TaskSwarm.Crews.Recovery;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using static TaskSwarm.Crews.CrewAgents;

namespace TaskSwarm.Crews.Agents;

/// <summary>
/// Announces tasks, carries out the decisions of the plan's strategy, and serves the store of outputs. Knows the
/// state of agents from their messages only.
/// </summary>
internal sealed partial class DispatcherAgent : Dispatcher, IInitiatorHost, IBidJudge, IQueuePlanner
{
    private readonly AllocationInitiator _protocol;
    private readonly BidForecast _bids;
    private readonly TaskSplitter _splitter;
    private readonly TaskArrivals _arrivals;
    private readonly CrewQueues _queues;
    private readonly HandOvers _handOvers;
    private readonly WorkerUpdates _updates;
    private readonly StragglerWatch _stragglers;
    private readonly SilentTeams _silentTeams;
    private readonly Excursions _excursions;
    private readonly OutputStore _store;
    private readonly CheckpointStore _checkpoints;
    private readonly LostOutputs _lostOutputs;
    private readonly DeadEnd _deadEnd;
    private readonly WayHome _wayHome;
    private readonly SimTime[] _heardAt;
    private string _strategy;

    public DispatcherAgent(CrewTaskTable tasks)
        : base(WorkersOf(tasks.Plan), tasks.Plan.ContractNet, AllocationInitiator.AwardRuleFor(tasks.Plan))
    {
        Crew = new CrewState(tasks);
        Crew.Promises.FactorOfFailures = ContractNet.FactorOf;
        _protocol = AllocationInitiator.For(Crew, ContractNet);
        _bids = new BidForecast(Crew);
        _splitter = new TaskSplitter(Crew);
        _arrivals = new TaskArrivals(Crew);
        _queues = new CrewQueues(Crew);
        _handOvers = new HandOvers(Crew, ContractNet);
        _updates = new WorkerUpdates(Crew, ContractNet);
        _stragglers = new StragglerWatch(Crew, ContractNet);
        _silentTeams = new SilentTeams(Crew, ContractNet);
        _excursions = new Excursions(Crew, ContractNet);
        _store = new OutputStore(Crew);
        _checkpoints = new CheckpointStore(Crew);
        _lostOutputs = new LostOutputs(Crew, _store);
        _deadEnd = new DeadEnd(Crew, _arrivals);
        _wayHome = new WayHome(Crew);
        _heardAt = new SimTime[Crew.Agents];
        _strategy = Plan.Strategy.Name;
    }

    protected override IAllocationProtocol Protocol => _protocol;

    IQueuePlanner IInitiatorHost.Planner => this;

    private CrewState Crew { get; }

    private CrewPlan Plan => Crew.Plan;

    private CrewTaskTable Tasks => Crew.Tasks;

    public override void OnStart(AgentContext context)
    {
        base.OnStart(context);
        CancelUnwanted(context);
        AwaitTasks(context);
        Settle(context);
    }

    public override void OnRestart(AgentContext context, bool restored)
    {
        base.OnRestart(context, restored);
        AwaitTasks(context);
        foreach (int task in Crew.In(TaskPhase.Running))
        {
            _stragglers.Watch(context, task);
        }

        _silentTeams.OnRestart(context);
        Settle(context);
    }

    public bool CallsAtOnce(AgentContext context, TaskSpec spec) => false;

    /// <summary>
    /// In a large crew, the query favours the agents that have the task's inputs, which saves a transfer, and the
    /// agents at which the task could start soonest by overtaking the queue.
    /// </summary>
    public DirectoryQuery QueryFor(AgentContext context, TaskSpec spec)
    {
        if (!Plan.IsLarge)
        {
            return new DirectoryQuery { DoAllRegister = true };
        }

        int task = spec.Id.Number;
        _queues.UpdateInputs(context.Now, task);
        IReadOnlyList<InputSource> sources = Crew.TermsOf(task).Inputs;
        return new DirectoryQuery
        {
            DoAllRegister = true,
            Skill = Tasks.Abilities.PoolOf(Tasks.WholeOf(task)),
            From = sources.Select(source => source.Expected).Append(Tasks.EarliestOf(task)).Max(),
            Favoured = sources.Where(source => source.Agent >= 0).OrderByDescending(source => source.Expected)
                .Select(source => source.Agent).Concat(_queues.SoonestToOvertake(task)).Select(AgentOf),
        };
    }

    public AgentDescription Complete(SimTime now, AgentId agent, AgentDescription registered)
    {
        int worker = PlaceOf(agent);
        double pace = Crew.SpeedFactorOf(worker);
        double speed = Plan.Whole.Agents[worker].Speed * pace;
        return registered with
        {
            Place = double.IsFinite(speed)
                ? CrewAvailabilityForecast.QueueOf(Crew, now, worker).Whole.ToAgent().Place
                : null,
            Speed = speed,
            WorkRate = Tasks.Abilities.WorkRateOf(worker) * pace,
        };
    }

    public IMessage? TermsOf(AgentContext context, TaskSpec spec, AgentId winner)
    {
        int task = spec.Id.Number;
        if (winner == AgentId.None)
        {
            // A call states when inputs are expected, so the expected times are updated first.
            Crew.Move(task, Crew[task].Phase, team: []);
            _queues.UpdateInputs(context.Now, task);
            if (Plan.ReauctionsByBids)
            {
                // An offered start means a position only in the queue on which both sides agree.
                _queues.SendOrders(context);
            }
        }
        else if (Crew[task].Phase == TaskPhase.Open)
        {
            _queues.Insert(context.Now, task, PlaceOf(winner));
            Note(AllocationChange.Awarded);
        }

        return Crew.TermsOf(task);
    }

    public double Weigh(AgentId bidder, Propose proposal)
    {
        _queues.NoteOffer(proposal.Conversation.Task.Number, PlaceOf(bidder), proposal.Terms?.Start);
        return Crew.Promises.Weigh(PlaceOf(bidder), proposal);
    }

    public ExpectedBid Revise(AgentContext context, TaskSpec spec, ReceivedBid bid, IReadOnlyList<TaskSpec> ahead) =>
        _bids.Revise(context.Now, spec.Id.Number, bid, ahead);

    public double Predict(AgentContext context, TaskSpec spec, AwaitedBid bid, IReadOnlyList<TaskSpec> ahead) =>
        _bids.Predict(context.Now, spec.Id.Number, bid, ahead);

    public bool AreBidsCoupled(TaskSpec spec) =>
        Plan.SharesLinks && Tasks[spec.Id.Number].Inputs.Any(static input => input.Bytes > 0);

    public double SecondsOf(TaskSpec spec, double lowest) => Crew.MeanSecondsOf(spec.Id.Number);

    public double PremiumOf(AgentContext context, TaskSpec spec, AgentId bidder) =>
        _bids.PremiumOf(context.Now, spec.Id.Number, PlaceOf(bidder));

    public bool Outlasts(AgentContext context, AgentId bidder, IReadOnlyList<TaskSpec> ahead) =>
        _bids.Outlasts(context.DelaysTo(bidder).RoundTrip, ahead);

    /// <summary>Selects the cheapest team for a coalition task, and awards no task that is better left out. Null leaves
    /// other tasks to the award rule.</summary>
    public AwardDecision? Decide(AgentContext context, TaskSpec spec, IReadOnlyList<Bid> bids)
    {
        int task = spec.Id.Number;
        if (!Tasks[task].IsCoalition)
        {
            bool isLoss = !context.HasOutsideAwards && bids.All(bid => Tasks.Objective.IsLoss(bid.Cost));
            return isLoss ? AwardDecision.Nobody : null;
        }

        AwardDecision decision = FailedTeams.Avoid(Plan.Whole, Tasks.WholeOf(task), bids, Crew[task].FailedTeams);
        if (decision.Winner is not null)
        {
            _queues.Append(context.Now, task, FailedTeams.MembersOf(decision));
            Note(AllocationChange.Awarded);
        }

        return decision;
    }

    public void OnPutOff(AgentContext context, TaskSpec spec, Reason reason)
    {
        int task = spec.Id.Number;
        Crew[task].PutOffAt = context.Now;
        Note(AllocationChange.PutOff);

        // The limit on attempts stops repeated awards to an agent that finds its gap shorter than the forecast does.
        // Workers that bid for everything have already tried their gaps.
        if (!Plan.ReauctionsByBids && !Tasks[task].IsCoalition && Tasks.HasWindow(task)
            && ContractNet.AttemptOf(spec.Id) <= Plan.ContractNet.MaxReannouncements)
        {
            // Enqueued after the other decisions of this reaction, which may fill the gaps.
            Enqueue(new Backfill(spec.Id));
        }
    }

    /// <summary>Whether a silent or busy agent could do a task later. A silent agent may only be in repair.</summary>
    public bool MayStillBeDone(AgentContext context, TaskSpec spec)
    {
        int task = spec.Id.Number;
        int[] able =
        [
            .. Tasks.Abilities.AbleFor(Tasks.WholeOf(task))
                .Where(agent => !Plan.Retired.Contains(agent) && Crew.HasRoomFor(agent, task)),
        ];
        if (context.Now > Tasks[task].LatestStart || !MayBeDoneBy(able, task))
        {
            return false;
        }

        _deadEnd.NoteKept(context, task, able, some => MayBeDoneBy(some, task));
        return true;
    }

    /// <summary>
    /// Handles a task that its holders have returned: awards it to the planned new holders if they are all up, and
    /// otherwise announces it again.
    /// </summary>
    public void OnReturned(AgentContext context, TaskSpec spec, bool wasHeld, Decision next)
    {
        if (next is not PlannedAward award || !award.Team.All(Crew.IsUp))
        {
            ContractNet.Reannounce(context, spec.Id, ReasonCode.HolderLost);
            return;
        }

        if (!wasHeld)
        {
            // The holder may have begun it, and forgotten it in a crash: that attempt has to be ended first.
            ContractNet.Reannounce(context, spec.Id, new CrewReason.AwardUnknown());
            Enqueue(next);
            return;
        }

        Crew.Move(spec.Id.Number, TaskPhase.Open);
        Enqueue(next);

        // A session that began before this return is begun anew, but only after the last one of its plan.
        if ((_protocol.IsInSession && !Crew.In(TaskPhase.Held).Any(task => ContractNet.IsAskedBack(new TaskId(task))))
            || TasksOf(award.Team, TaskPhase.Running).Any(t => _queues.Overtakes(t, spec.Id.Number, award.Order)))
        {
            Note(AllocationChange.Outdated);
        }
    }

    public TaskSpec Revise(AgentContext context, TaskSpec spec, AgentId lastHolder, Reason reason)
    {
        int task = spec.Id.Number;
        TaskProgress progress = Crew[task];
        if (reason.Data is CrewReason.TeamNotTogether or CrewReason.PartMissing)
        {
            progress.FailedTeams.Add([.. progress.Team.Order()]);
        }

        _updates.DisbandTeam(context, task);
        Crew.Move(task, TaskPhase.Open, team: []);
        progress.Start = SimTime.Never;
        progress.End = SimTime.Never;
        progress.Repeat += reason.Code == ReasonCode.Overrun ? 1 : 0;
        if (lastHolder != AgentId.None)
        {
            _checkpoints.OnInterrupted(context, task, reason);
        }

        if (reason.IsFinal)
        {
            Enqueue(new Decision.Abandon(spec.Id, reason));
        }

        _queues.DiscardForecast();
        Note(lastHolder == AgentId.None ? AllocationChange.Again : AllocationChange.Lost);
        return spec;
    }

    /// <summary>Records a completion report, which may belong to an earlier award of the task.</summary>
    public void OnDone(AgentContext context, TaskSpec spec, AgentId by, InformDone report)
    {
        TaskProgress progress = Crew[spec.Id.Number];
        Note(Crew.Promises.Judge(context, PlaceOf(by), report));
        Crew.Move(spec.Id.Number, progress.Phase, progress.TeamOf(report.Attempt, PlaceOf(by)));
        progress.End = report.CompletedAt;
        progress.DoneAttempt = report.Attempt;
    }

    public void OnDoneAgain(AgentContext context, AgentId by, InformDone report) =>
        Crew[report.Conversation.Task.Number].RecordRedundant(report.Attempt, PlaceOf(by));

    public void OnFailureDetected(AgentContext context, AgentId failed)
    {
        int lost = PlaceOf(failed);
        Crew.SetUp(lost, false);
        _queues.DiscardForecast();
        Note(AllocationChange.Lost);
        foreach (int task in Crew.AllOf(lost))
        {
            // If the agent is not marked as failed, it has reported a restart, so its work is certainly lost.
            TaskProgress progress = Crew[task];
            bool isKept = ContractNet.IsFailed(failed)
                && (_excursions.Keep(context, lost, task) || _silentTeams.Keep(context, task));
            if (progress.IsAwarded && progress.Team[0] != lost && !isKept)
            {
                Enqueue(new Decision.Reannounce(new TaskId(task), ReasonCode.TeamMemberLost));
            }
            else if (progress.Phase == TaskPhase.Done && progress.Team[0] == lost)
            {
                _updates.SendSource(context, task);
            }
        }
    }

    public void OnBack(AgentContext context, AgentId agent)
    {
        Crew.SetUp(PlaceOf(agent), true);
        Note(AllocationChange.Back);
    }

    public void OnResuming(AgentContext context, AgentId holder, AwardProgress progress) =>
        _queues.Resume(context.Now, PlaceOf(holder), progress);

    public bool KeepsAward(AgentContext context, TaskId task, AgentId holder) =>
        _silentTeams.IsKept(task.Number) || _excursions.Keep(context, PlaceOf(holder), task.Number);

    protected override IReadOnlyList<AgentId> ParticipantsFor(AgentContext context, TaskSpec spec) =>
        [.. Tasks.Abilities.AbleFor(Tasks.WholeOf(spec.Id.Number)).Where(Crew.IsUp).Select(AgentOf)];

    protected override bool MayCall(AgentContext context, TaskSpec spec, AgentId agent) =>
        Tasks.CanDo(PlaceOf(agent), spec.Id.Number) && !Plan.Retired.Contains(PlaceOf(agent));

    protected override void OnHeard(AgentContext context, AgentId sender)
    {
        if (PlaceOf(sender) is >= 0 and int place && place < _heardAt.Length)
        {
            _heardAt[place] = context.Now;
            _excursions.OnHeard(context.Now, place);
            _store.OnHeard(context, place);
            foreach (int task in _lostOutputs.CancelFor(context, place))
            {
                _updates.SendSource(context, task);
            }
        }
    }

    protected override void OnOtherMessage(AgentContext context, AgentId sender, IMessage message)
    {
        if (message is WorkStarted started)
        {
            RecordStart(context, PlaceOf(sender), started);
        }
        else if (message is LegChanged leg)
        {
            Crew.RecordLeg(PlaceOf(sender), leg.Leg, leg.At);
        }
        else if (message is SpeedChanged speed)
        {
            _stragglers.OnSpeedChanging(context.Now, PlaceOf(sender), speed.Factor);
            Crew.SetSpeedFactor(PlaceOf(sender), speed.Factor, isNews: true);
            Note(AllocationChange.Outdated);
        }
        else if (message is ArrivalExpected arrival)
        {
            ReportedTimes.Record(Crew, PlaceOf(sender), arrival);
        }
        else if (message is TimesExpected times)
        {
            ReportedTimes.Record(Crew, PlaceOf(sender), times);
            Note(times.IsNews ? AllocationChange.Outdated : AllocationChange.None);
        }
        else if (message is QueueNoticeHeard heard)
        {
            _queues.Notices.OnHeard(PlaceOf(sender), heard);
        }
        else if (message is TeamBroken broken)
        {
            _silentTeams.OnBroken(context, broken);
        }
        else if (message is CheckpointUploaded upload)
        {
            _checkpoints.Save(context, sender, upload);
        }
        else if (message is RestoreQuery query)
        {
            _checkpoints.Answer(context, sender, query.Task);
        }
        else if (message is Fetch fetch)
        {
            Supply(context, PlaceOf(sender), fetch.Task);
        }
        else if (message is FetchRest rest)
        {
            _store.OnBroken(PlaceOf(sender), rest);
            Supply(context, PlaceOf(sender), rest.Task);
        }
        else if (message is WhereIs input && _lostOutputs.IsOrdered(input.Task))
        {
            Supply(context, PlaceOf(sender), input.Task);
        }
        else if (_updates.AnswerTo(message, PlaceOf(sender)) is IMessage answer)
        {
            context.Send(sender, answer);
        }
        else
        {
            base.OnOtherMessage(context, sender, message);
        }
    }

    protected override void OnOtherTimer(AgentContext context, IMessage tag)
    {
        switch (tag)
        {
            case KnownTag:
                AwaitTasks(context);
                break;
            case LateTag late:
                Note(_stragglers.OnLate(context, late));
                break;
            case QueueNotices.RepeatTag repeat:
                _queues.Notices.OnTimer(context, repeat, _updates);
                break;
            case HandOvers.RepeatTag again:
                _handOvers.OnTimer(context, again);
                break;
            case SilentTeams.AskTag ask:
                _silentTeams.OnTimer(context, ask);
                break;
            default:
                base.OnOtherTimer(context, tag);
                break;
        }
    }

    protected override void CarryOut(AgentContext context, Decision decision)
    {
        int task = decision.Task.Number;
        switch (decision)
        {
            case PlannedAward award:
                Award(context, WithoutFailedTeam(award));
                break;
            case Backfill when new Backfilling(Crew, _queues).Find(context.Now, task) is PlannedAward inGap:
                Award(context, inGap);
                Note(AllocationChange.Decided);
                break;
            case Decision.PutOff when Tasks.IsTooLate(task, context.Now, context.Now):
                ContractNet.Abandon(context, decision.Task, ReasonCode.TooLate);
                break;
            default:
                base.CarryOut(context, decision);
                break;
        }
    }

    protected override void OnAwarded(AgentContext context, TaskSpec spec, Bid winner)
    {
        _updates.FormTeam(context, spec.Id.Number);
        _queues.Notices.OnTeamFormed(context, spec.Id.Number);
        _updates.SendSource(context, spec.Id.Number);
        _queues.PushBack(spec.Id.Number);
    }

    protected override void OnClosed(AgentContext context, TaskSpec spec, TaskState final)
    {
        int task = spec.Id.Number;
        IEnumerable<int> successors = Tasks.SuccessorsOf(Tasks.WholeOf(task));
        _queues.DiscardForecast();
        _queues.ForgetOffers(task);
        Crew.RestorePoints.Remove(task);
        if (final != TaskState.Done)
        {
            _updates.DisbandTeam(context, task);
            Crew.Move(task, TaskPhase.Failed);
            foreach (int successor in successors)
            {
                AbandonParts(context, successor, new Reason(ReasonCode.InputNotDone, spec.Name));
            }

            Note(AllocationChange.Lost);
            return;
        }

        Crew.Move(task, TaskPhase.Done);
        _store.OnDone(context.Now, task);
        Crew.Transfers.OnDone(task);
        Crew.RecordPlace(task, Crew[task].End - new SimDuration(1));
        _updates.SendSource(context, task);
        _splitter.Learn(context, task);
        _protocol.OnDone(task);
        Note(_stragglers.OnDone(task));
        foreach (int whole in successors
            .Where(s => Tasks.DivisibleOf(s) is not null && Tasks.KnownFrom(s) <= context.Now))
        {
            AnnounceIfReady(context, whole);
        }

        Note(Crew[task].Team.Any(Crew.IsIdle) ? AllocationChange.Idle : AllocationChange.None);
        NoteProgress();
    }

    protected override void Settle(AgentContext context)
    {
        _excursions.Review(context);
        base.Settle(context);
        _queues.SendOrders(context);

        // A forecast is only valid within one reaction; later its times are outdated.
        _queues.DiscardForecast();
        if (_arrivals.Unknown.Count > 0 || ContractNet.OpenCount > 0)
        {
            _wayHome.Reset();
        }
        else if (_wayHome.IsOver(context))
        {
            context.FinishRun(new CommonEnding.AllClosed());
        }

        _deadEnd.EndRunIfReached(context);
    }

    /// <summary>Announces all tasks that become known at the same time, so that they are planned together.</summary>
    private void AwaitTasks(AgentContext context)
    {
        foreach (int task in _arrivals.TakeUntil(context.Now))
        {
            AnnounceIfReady(context, task);
        }

        if (_arrivals.AwaitNext() is SimTime next && next < SimTime.Never)
        {
            context.Schedule(next - context.Now, new KnownTag());
        }
    }

    private void AnnounceIfReady(AgentContext context, int whole)
    {
        if (_arrivals.Unknown.Contains(whole) && !AbandonIfInputFailed(context, whole)
            && !_arrivals.WaitsForInputs(whole))
        {
            Announce(context, whole, _splitter.PartsFor(context, whole));
            Note(AllocationChange.NewTasks);
        }
    }

    private void Announce(AgentContext context, int whole, int parts)
    {
        _arrivals.Unknown.Remove(whole);
        Crew.Split(whole, parts);
        foreach (int task in Crew.PartsOf(whole))
        {
            Crew.Move(task, TaskPhase.Open);
            if (context.Now > Plan.Opening)
            {
                Crew.Load.Add(task);
            }

            ContractNet.Announce(context, Tasks.SpecOf(task));
        }
    }

    /// <summary>
    /// The parts of a task of the plan. If the task is not announced yet, announces it as a single part.
    /// </summary>
    private IReadOnlyList<int> AnnouncedPartsOf(AgentContext context, int whole)
    {
        if (Crew.PartsOf(whole).Count == 0)
        {
            Announce(context, whole, parts: 1);
        }

        return Crew.PartsOf(whole);
    }

    /// <summary>Closes tasks that can never be done because an input failed.</summary>
    private void AbandonParts(AgentContext context, int whole, Reason reason)
    {
        foreach (int task in AnnouncedPartsOf(context, whole).Where(t => Crew[t].Phase < TaskPhase.Done))
        {
            Enqueue(new Decision.Abandon(new TaskId(task), reason));
        }
    }

    /// <summary>
    /// Assigns a task to agents. An open task is awarded at once. If other agents hold it, they are asked to return it,
    /// and keep it if they have started. If the same agents hold it, only its queue position changes.
    /// </summary>
    private void Award(AgentContext context, PlannedAward award)
    {
        int task = award.Task.Number;
        TaskProgress progress = Crew[task];
        if (progress.Phase == TaskPhase.Open)
        {
            _queues.Hold(context.Now, task, award.Team, award.Order);
            _queues.DiscardForecast();
            double cost = Plan.Whole.Objective.Cost > 0 ? Crew.CostOf(task) : (award.Order.End - Plan.Opening).Seconds;
            ContractNet.Award(context, award.Task, new Bid(AgentOf(award.Team[0]), cost));
        }
        else if (progress.Phase == TaskPhase.Held
            && (!progress.Team.SequenceEqual(award.Team) || ContractNet.IsAskedBack(award.Task)))
        {
            // Record the new position now, so that successors are queued behind it while the task is being returned.
            progress.Schedule(_queues.BehindInputs(task, award.Order));
            _handOvers.Begin(context, award);
        }
        else if (progress.Phase == TaskPhase.Held)
        {
            _queues.Reorder(task, award.Order);
        }
    }

    /// <summary>
    /// Replaces an award's team if that team has failed at the task before. Strategies do not know of such failures,
    /// and would choose the same team again.
    /// </summary>
    private PlannedAward WithoutFailedTeam(PlannedAward award)
    {
        int task = award.Task.Number;
        TaskProgress progress = Crew[task];
        if (!progress.FailedTeams.Exists(award.Team.Order().SequenceEqual))
        {
            return award;
        }

        IEnumerable<Bid> bids = Tasks.Abilities.AbleFor(Tasks.WholeOf(task))
            .Where(agent => Crew.IsUp(agent) && Crew.HasRoomFor(agent, task))
            .Select(agent => new Bid(AgentOf(agent), Crew.CurrentOf(agent).Count));
        IReadOnlyList<int> team = progress.IsAwarded
            ? progress.Team
            : FailedTeams.MembersOf(FailedTeams.Avoid(Plan.Whole, Tasks.WholeOf(task), bids, progress.FailedTeams));
        return team.Count > 0 ? award with { Team = team } : award;
    }

    private void RecordStart(AgentContext context, int place, WorkStarted started)
    {
        (int task, int attempt, SimTime start) = started;
        TaskProgress progress = Crew[task];
        if (progress.Phase != TaskPhase.Held || progress.Team[0] != place
            || ContractNet.AttemptOf(new TaskId(task)) != attempt)
        {
            return;
        }

        Crew.Move(task, TaskPhase.Running);
        Crew.Expect(task, progress.Team, start);
        Crew.RecordPlace(task, start);
        NoteProgress();
        _stragglers.Watch(context, task);
        if (Tasks.HasWindows
            && TasksOf(progress.Team, TaskPhase.Held).Any(t => _queues.Overtakes(task, t, Crew[t].Order)))
        {
            Note(AllocationChange.Outdated);
        }
    }

    /// <summary>Answers a worker that lacks an input and does not get it from the producer.</summary>
    private void Supply(AgentContext context, int worker, int task)
    {
        if (Crew[task].Phase != TaskPhase.Done)
        {
            return;
        }

        IMessage? answer = null;
        if (_store.CanServe(worker, task, context.Now))
        {
            answer = _store.Download(worker, task, context.Now);
        }
        else if (_lostOutputs.IsProducerSilent(task, context.Now))
        {
            answer = _lostOutputs.Order(context, worker, task);
            _deadEnd.NoteLacking(context, worker, task);
        }

        if (answer is not null)
        {
            context.Send(AgentOf(worker), answer);
        }
    }

    /// <summary>
    /// Whether the given agents may still do a task. If its inputs are done and all these agents are idle and
    /// responsive, they have declined it for good.
    /// </summary>
    private bool MayBeDoneBy(int[] able, int task)
    {
        if (able.Length == 0 || !Plan.Whole.LackOf(able, Tasks.WholeOf(task)).IsMet)
        {
            return false;
        }

        return Array.Exists(able, agent => !Crew.IsIdle(agent) || IsSilent(agent, task))
            || Tasks[task].Inputs.Any(input => !Crew.IsDone(input.Task));
    }

    private void NoteProgress() => Note(Tasks.AreCalledLate ? AllocationChange.Again : AllocationChange.None);

    private IEnumerable<int> TasksOf(IReadOnlyList<int> team, TaskPhase phase) =>
        team.SelectMany(Crew.CurrentOf).Where(task => Crew[task].Phase == phase);

    /// <summary>
    /// Whether an agent has sent nothing since a task was last postponed. The agent may have crashed: the retries can
    /// run out before the failure detector notices. Always false for central strategies, which ask for no bids.
    /// </summary>
    private bool IsSilent(int agent, int task) => _protocol is not CentralPlanner
        && Plan.ContractNet.Heartbeat.Micros > 0 && _heardAt[agent] < Crew[task].PutOffAt;

    internal sealed record LateTag(int Task, int Attempt, bool TakesBack) : IMessage;

    private sealed record KnownTag : IMessage;

    private sealed record Backfill(TaskId Task) : Decision(Task);
}
