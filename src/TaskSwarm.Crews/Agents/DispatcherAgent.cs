using TaskSwarm.Kernel.Codec;
using static TaskSwarm.Crews.CrewAgents;

namespace TaskSwarm.Crews.Agents;

/// <summary>
/// Announces tasks, carries out the decisions of the plan's strategy, and keeps the shared store. Knows the state of
/// agents from their messages only.
/// </summary>
internal sealed partial class DispatcherAgent : Dispatcher, IInitiatorHost
{
    private readonly AllocationInitiator _protocol;
    private readonly TaskSplitter _splitter;
    private readonly SortedSet<int> _unknown = [];
    private readonly SimTime[] _heardAt;
    private int _planned;
    private string _strategy;
    private SimTime _awaited = SimTime.Never;
    [Transient]
    private TaskArrivals? _arrivals;

    public DispatcherAgent(CrewTasks tasks)
        : base(
            [.. Enumerable.Range(0, tasks.Plan.Whole.Agents.Count).Select(AgentOf)], tasks.Plan.ContractNet,
            RuleOf(tasks.Plan))
    {
        Crew = new CrewState(tasks);
        _heardAt = new SimTime[Crew.Agents];
        _protocol = AllocationInitiator.For(Crew, ContractNet);
        _splitter = new TaskSplitter(Crew);
        (_planned, _strategy) = (Plan.Whole.Tasks.Count, Plan.Strategy.Name);
        _unknown.UnionWith(Enumerable.Range(0, _planned));
    }

    /// <summary>Also if a task becomes known earlier than its timer assumes.</summary>
    public override bool IsOutdated => _planned != Plan.Whole.Tasks.Count || _strategy != Plan.Strategy.Name
        || (_awaited < SimTime.Never && _unknown.Any(t => Tasks.KnownFrom(t) < _awaited && !WaitsForInputs(t)));

    protected override IAllocationProtocol Protocol => _protocol;

    private CrewState Crew { get; }

    private CrewPlan Plan => Crew.Tasks.Plan;

    private CrewTasks Tasks => Crew.Tasks;

    public override void OnStart(AgentContext context)
    {
        base.OnStart(context);
        AwaitTasks(context);
        Settle(context);
    }

    public override void OnRestart(AgentContext context, bool restored)
    {
        base.OnRestart(context, restored);
        AwaitTasks(context);
        foreach (int task in Crew.In(TaskPhase.Running).ToArray())
        {
            WatchFor(context, task);
        }

        Settle(context);
    }

    /// <summary>Awards stay; the strategy gets all tasks that are open.</summary>
    public override void OnScenarioChanged(AgentContext context)
    {
        (_planned, _strategy) = (Plan.Whole.Tasks.Count, Plan.Strategy.Name);
        _arrivals = null;
        _unknown.Clear();
        _unknown.UnionWith(Enumerable.Range(0, _planned).Where(t => Crew.PartsOf(t).Count == 0));
        AwaitTasks(context);
        Note(AllocationChange.NewTasks);
        Settle(context);
    }

    protected override void OnHeard(AgentContext context, AgentId sender)
    {
        if (PlaceOf(sender) is >= 0 and var place && place < _heardAt.Length)
        {
            _heardAt[place] = context.Now;
        }
    }

    protected override void OnOtherMessage(AgentContext context, AgentId sender, IMessage message)
    {
        int place = PlaceOf(sender);
        switch (message)
        {
            case Fetch fetch:
                Serve(context, sender, fetch.Task);
                break;
            case WhereIs question:
                (int agent, SimTime expected) = Crew.SourceOf(question.Task);
                context.Send(sender, new SourceIs(question.Task, agent, expected));
                break;
            case WorkStarted started:
                RecordStart(context, place, started);
                break;
            case SpeedChanged speed:
                Crew.SetSpeedFactor(place, speed.Factor);
                _forecast = null;
                Note(AllocationChange.Outdated);
                break;
            case StillWaiting waiting:
                AnswerWaiting(context, place, waiting);
                break;
            case PartDone part:
                AnswerPart(context, place, part);
                break;
            default:
                base.OnOtherMessage(context, sender, message);
                break;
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
                CheckLate(context, late);
                break;
            default:
                base.OnOtherTimer(context, tag);
                break;
        }
    }

    /// <summary>Announces all tasks that become known at the same time, so that they are planned together.</summary>
    private void AwaitTasks(AgentContext context)
    {
        _arrivals ??= new TaskArrivals(Tasks);
        foreach (int task in _arrivals.TakeUntil(context.Now))
        {
            Reveal(context, task);
        }

        SimTime next = _arrivals.Next(_unknown.Contains);
        _awaited = next;
        if (next < SimTime.Never)
        {
            context.Schedule(next - context.Now, new KnownTag());
        }
    }

    /// <summary>Announces a new task. A divisible one waits for its inputs, and is split only then.</summary>
    private void Reveal(AgentContext context, int whole)
    {
        if (!_unknown.Contains(whole))
        {
            return;
        }

        // Only a fork adds tasks to inputs that have failed already.
        int failed = Plan.Whole.Tasks[whole].Inputs.SelectMany(i => Crew.PartsOf(i.Task))
            .FirstOrDefault(t => Crew[t].Phase == TaskPhase.Failed, -1);
        if (failed >= 0)
        {
            Doom(context, whole, new Reason(ReasonCode.InputNotDone, Tasks.NameOf(failed)));
            return;
        }

        if (WaitsForInputs(whole))
        {
            return;
        }

        Announce(context, whole, _splitter.PartsFor(context, whole));
        Note(AllocationChange.NewTasks);
    }

    private bool WaitsForInputs(int whole) => Tasks.DivisibleOf(whole) is not null
        && !Plan.Whole.Tasks[whole].Inputs.All(i => Crew.IsDone(i.Task));

    private void Announce(AgentContext context, int whole, int parts)
    {
        _unknown.Remove(whole);
        Crew.Split(whole, parts);
        foreach (int task in Crew.PartsOf(whole))
        {
            Crew.Move(task, TaskPhase.Open);
            ContractNet.Announce(context, Tasks.SpecOf(task));
        }
    }

    protected override void Settle(AgentContext context)
    {
        base.Settle(context);
        TellOrders(context);

        // A forecast is only valid within one reaction; later its times are outdated.
        _forecast = null;
        if (_unknown.Count == 0 && ContractNet.OpenCount == 0)
        {
            context.FinishRun("every task is closed");
        }
    }

    /// <summary>Records work that was done twice, since it uses budget twice.</summary>
    public void OnDoneAgain(AgentContext context, AgentId by, InformDone report)
    {
        TaskProgress progress = Crew[report.Conversation.Task.Number];
        (int Attempt, int Agent) work = (report.Attempt, PlaceOf(by));
        bool isKnown = progress.Redundant.Contains(work)
            || (progress.Phase == TaskPhase.Done && work == (progress.DoneAttempt, progress.Team[0]));
        if (!isKnown)
        {
            progress.Redundant.Add(work);
        }
    }

    private void Serve(AgentContext context, AgentId consumer, int task)
    {
        if (Crew[task].Phase == TaskPhase.Done)
        {
            context.Send(consumer, new Output(task, SimTime.Max(Crew[task].End, context.Now)));
        }
    }

    /// <summary>The award rule; unused by strategies that award directly, without calls for proposals.</summary>
    private static IAwardRule RuleOf(CrewPlan plan) => plan.Strategy.Family == StrategyFamily.ContractNet
        ? plan.Strategies.CreateAwardRule(plan.Strategy.Name, plan.Options)
        : new LowestCost();

    // ---- callbacks of the contract net ----------------------------------------------------------------------------

    public TaskSpec Revise(AgentContext context, TaskSpec spec, AgentId lastHolder, Reason reason)
    {
        int task = spec.Id.Number;
        TaskProgress progress = Crew[task];
        DisbandTeam(context, task);
        Crew.Move(task, TaskPhase.Open, team: []);
        (progress.Start, progress.End) = (SimTime.Never, SimTime.Never);
        progress.Repeat += reason.Code == ReasonCode.Overrun ? 1 : 0;
        if (reason.Code == ReasonCode.Scrapped)
        {
            Enqueue(new Decision.Abandon(spec.Id, reason));
        }

        _forecast = null;
        Note(lastHolder == AgentId.None ? AllocationChange.Again : AllocationChange.Lost);
        return spec;
    }

    /// <summary>The task may have been done under an earlier award.</summary>
    public void OnDone(AgentContext context, TaskSpec spec, AgentId by, InformDone report)
    {
        TaskProgress progress = Crew[spec.Id.Number];
        Crew.Move(spec.Id.Number, progress.Phase, progress.TeamOf(report.Attempt, PlaceOf(by)));
        (progress.End, progress.DoneAttempt) = (report.CompletedAt, report.Attempt);
    }

    protected override void OnClosed(AgentContext context, TaskSpec spec, TaskState final)
    {
        int task = spec.Id.Number;
        TaskProgress progress = Crew[task];
        _forecast = null;
        if (final != TaskState.Done)
        {
            DisbandTeam(context, task);
            Crew.Move(task, TaskPhase.Failed);
            foreach (int successor in Tasks.SuccessorsOf(Tasks.WholeOf(task)))
            {
                Doom(context, successor, new Reason(ReasonCode.InputNotDone, spec.Name));
            }

            Note(AllocationChange.Lost);
            return;
        }

        Crew.Move(task, TaskPhase.Done);
        RecordPlaces(task);
        TellConsumers(context, task);
        _splitter.Learn(context, task);
        _protocol.OnDone(task);
        RevealSuccessors(context, task);
        Note(progress.Team.Any(Crew.IsIdle) ? AllocationChange.Idle : AllocationChange.None);
        NoteProgress();
    }

    public void OnFailureDetected(AgentContext context, AgentId failed)
    {
        int lost = failed.Index - 1;
        Crew.SetUp(lost, false);
        _forecast = null;
        Note(AllocationChange.Lost);
        foreach (int task in Crew.AllOf(lost))
        {
            TaskProgress progress = Crew[task];
            if (progress.Phase is TaskPhase.Held or TaskPhase.Running && progress.Team[0] != lost)
            {
                Enqueue(new Decision.Reannounce(new TaskId(task), ReasonCode.TeamMemberLost));
            }
            else if (progress.Phase == TaskPhase.Done && progress.Team[0] == lost)
            {
                TellConsumers(context, task);
            }
        }
    }

    public void OnBack(AgentContext context, AgentId agent)
    {
        Crew.SetUp(PlaceOf(agent), true);
        Note(AllocationChange.Back);
    }

    /// <summary>Closes tasks that can never be done because an input failed.</summary>
    private void Doom(AgentContext context, int whole, Reason reason)
    {
        if (Crew.PartsOf(whole).Count == 0)
        {
            Announce(context, whole, parts: 1);
        }

        foreach (int task in Crew.PartsOf(whole).Where(t => Crew[t].Phase < TaskPhase.Done))
        {
            Enqueue(new Decision.Abandon(new TaskId(task), reason));
        }
    }

    private void RevealSuccessors(AgentContext context, int task)
    {
        foreach (int whole in Tasks.SuccessorsOf(Tasks.WholeOf(task)))
        {
            if (Tasks.DivisibleOf(whole) is not null && Tasks.KnownFrom(whole) <= context.Now)
            {
                Reveal(context, whole);
            }
        }
    }

    private void RecordPlaces(int task)
    {
        if (Tasks[task].Place is not null || Plan.Whole.Travel is not null)
        {
            foreach (int agent in Crew[task].Team)
            {
                Crew.SetPlace(agent, Tasks.WholeOf(task));
            }
        }
    }

    private void RecordStart(AgentContext context, int place, WorkStarted started)
    {
        TaskProgress progress = Crew[started.Task];
        if (progress.Phase != TaskPhase.Held || progress.Team[0] != place
            || ContractNet.AttemptOf(new TaskId(started.Task)) != started.Attempt)
        {
            return;
        }

        _forecast = null;
        Crew.Move(started.Task, TaskPhase.Running);
        progress.Start = started.Start;
        NoteProgress();
        progress.End = started.Start + new SimDuration(progress.Team.Max(a => Crew.ExpectedMicros(a, started.Task)));
        RecordPlaces(started.Task);
        WatchFor(context, started.Task);
        foreach (int held in Tasks.HasWindows ? TasksOf(progress.Team, TaskPhase.Held) : [])
        {
            NoteOvertaking(started.Task, held, Crew[held].Team, Crew[held].Order);
        }
    }

    private void NoteProgress() => Note(Tasks.AreCalledLate ? AllocationChange.Again : AllocationChange.None);

    // ---- stragglers -----------------------------------------------------------------------------------------------

    private void WatchFor(AgentContext context, int task)
    {
        TaskProgress progress = Crew[task];
        int attempt = ContractNet.AttemptOf(new TaskId(task));
        double expected = (progress.End - progress.Start).Micros;
        if (Plan.Strategy.Replans)
        {
            SimTime at = progress.End + new SimDuration((long)(expected / 4) + 1);
            Schedule(context, at, new LateTag(task, attempt, TakesBack: false));
        }

        if (Plan.Stragglers is { TakeBackAfter: > 0 } model && progress.Team.Count == 1)
        {
            SimTime at = progress.Start + new SimDuration((long)(expected * model.TakeBackAfter) + 1);
            Schedule(context, at, new LateTag(task, attempt, TakesBack: true));
        }
    }

    private static void Schedule(AgentContext context, SimTime at, LateTag tag) =>
        context.Schedule(new SimDuration(Math.Max(1, (at - context.Now).Micros)), tag);

    private void CheckLate(AgentContext context, LateTag late)
    {
        TaskProgress progress = Crew[late.Task];
        if (progress.Phase != TaskPhase.Running || ContractNet.AttemptOf(new TaskId(late.Task)) != late.Attempt)
        {
            return;
        }

        if (!late.TakesBack)
        {
            Note(AllocationChange.Outdated);
            return;
        }

        if (Enumerable.Range(0, Crew.Agents).Any(
            a => Crew.IsIdle(a) && Plan.Whole.CanDo(a, Tasks.WholeOf(late.Task))))
        {
            context.Emit(new StragglerTakenBack(new TaskId(late.Task), progress.Team[0]));
            ContractNet.Reannounce(context, new TaskId(late.Task), ReasonCode.Overrun);
        }
        else
        {
            long pause = Math.Max(1, (progress.End - progress.Start).Micros / 4);
            Schedule(context, context.Now + new SimDuration(pause), late);
        }
    }

    // ---- coalitions -----------------------------------------------------------------------------------------------

    private void DisbandTeam(AgentContext context, int task)
    {
        int attempt = ContractNet.AttemptOf(new TaskId(task));
        foreach (int member in Crew[task].Team.Skip(1))
        {
            context.Send(AgentOf(member), new Disband(task, attempt));
        }
    }

    /// <summary>
    /// Answers an agent whose task is still waiting: a message with a new queue position or the end of the award may be
    /// lost.
    /// </summary>
    private void AnswerWaiting(AgentContext context, int place, StillWaiting waiting)
    {
        TaskProgress progress = Crew[waiting.Task];
        bool isHeld = progress.Phase is TaskPhase.Held or TaskPhase.Running && progress.Team.Contains(place)
            && ContractNet.AttemptOf(new TaskId(waiting.Task)) == waiting.Attempt;
        if (!isHeld)
        {
            // The holder of an award also learns this from its heartbeats.
            context.Send(AgentOf(place), new Disband(waiting.Task, waiting.Attempt));
        }
        else if (progress.Order != waiting.Order)
        {
            context.Send(AgentOf(place), new QueueChanged([(waiting.Task, progress.Order)]));
        }
    }

    /// <summary>Tells a coalition member whether its part counts, since its leader may have failed.</summary>
    private void AnswerPart(AgentContext context, int place, PartDone part)
    {
        TaskProgress progress = Crew[part.Task];
        if (progress.Phase == TaskPhase.Done && progress.DoneAttempt == part.Attempt && progress.Team.Contains(place))
        {
            context.Send(AgentOf(place), new TeamDone(part.Task, part.Attempt, progress.End));
        }
        else if (progress.Phase >= TaskPhase.Done)
        {
            context.Send(AgentOf(place), new PartWasted(part.Task, part.Attempt));
        }
    }

    private sealed record KnownTag : IMessage;

    private sealed record LateTag(int Task, int Attempt, bool TakesBack) : IMessage;
}
