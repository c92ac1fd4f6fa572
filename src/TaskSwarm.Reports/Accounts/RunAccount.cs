using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Peers;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Explain;

namespace TaskSwarm.Reports.Accounts;

/// <summary>
/// What happened in a run, read once from its stored events and messages: the state and holder of each task, why it is
/// undone, the work and outages of agents, the leaders, and the fate of messages. Every view looks its facts up here.
/// </summary>
internal sealed class RunAccount
{
    private readonly Simulation _simulation;
    private readonly StoredEventReconciler _history;
    private readonly IMissLog? _misses;
    private readonly SortedDictionary<int, TaskLife> _lives = [];
    private readonly HashSet<AgentId> _interims = [];

    /// <summary>The first number of each part by its key, and its life by each later number.</summary>
    private readonly Dictionary<long, TaskId> _parts = [];
    private readonly Dictionary<TaskId, TaskLife> _renumbered = [];
    private readonly List<SupervisionStep> _decisions = [];
    private Dictionary<TaskId, UndoneReason>? _whyUndone;
    private bool _isClosed;

    public RunAccount(Simulation simulation)
    {
        _simulation = simulation;
        _history = new StoredEventReconciler(simulation);
        _misses = (simulation.Facts as IServiceLevels)?.NewMissLog();
        Leaders = new LeaderLog(simulation, _history.Kind);
        Fates = new MessageFates(simulation, Outages);
        Jobs = new JobLog(simulation.Facts as IJobs);
    }

    /// <summary>The lives by the tasks' numbers, ascending. A part has one, under its first number.</summary>
    public IReadOnlyDictionary<int, TaskLife> Lives => _lives;

    /// <summary>The ledger after the events so far. It has a dropped task as cancelled.</summary>
    public TaskLedger Ledger => _history.Ledger;

    /// <summary>The number of tasks, with those of the scenario that are not announced yet.</summary>
    public int TaskTotal => Ledger.Count + RunResultBuilder.Unannounced(Ledger, _simulation).Count();

    public Outages Outages { get; } = new();

    /// <summary>What the supervisors have decided. The decisions about one failure go from its squad upwards.</summary>
    public IEnumerable<SupervisionStep> Decisions => FormerDecisions.Of(_simulation, Outages).Concat(_decisions);

    public LeaderLog Leaders { get; }

    public MessageFates Fates { get; }

    public JobLog Jobs { get; }

    private Dictionary<string, AgentId> AgentsByName => field ??= _simulation.Agents.Index()
        .ToDictionary(agent => agent.Item.Name, agent => new AgentId(agent.Index), StringComparer.Ordinal);

    /// <summary>Reads all stored events of a run, without its messages.</summary>
    public static RunAccount Of(IRunHistory history, CancellationToken cancellation)
    {
        var account = new RunAccount(history.Facts.Simulation);
        foreach (EventRecord record in history.Events().TakeWhile(_ => !cancellation.IsCancellationRequested))
        {
            account.OnEvent(record);
        }

        account.Close(history.Facts);
        return account;
    }

    /// <summary>Reads the next stored event, and returns it as it counts; null if it does not count.</summary>
    public EventRecord? OnEvent(in EventRecord stored)
    {
        EventRecord? counted = _history.Read(stored);
        if (counted is EventRecord record)
        {
            Outages.OnEvent(record);
            Leaders.OnEvent(record);
            Jobs.OnEvent(record);
            FollowTasks(record);
        }

        if (stored.Event is SupervisorDecided decided)
        {
            _decisions.Add(new SupervisionStep(stored.Time, stored.Agent, decided));
        }

        return counted;
    }

    public void OnMessage(in MessageRecord record)
    {
        if (!record.IsSent)
        {
            return;
        }

        Fates.OnSent(record.Time, record.Agent, record.Peer, record.Message);
        if (_parts.Count > 0 && record.Message is InformDone done)
        {
            Find(done.Conversation.Task)?.AsPart?.OnReport(record.Agent, done.CompletedAt);
        }
    }

    /// <summary>After the last event of a run that is over, ends the tasks that no initiator is left to close, as the
    /// run's own ledger did. It does nothing for other runs, or the second time.</summary>
    public void Close(RunMetadata facts)
    {
        if (_isClosed || !facts.IsOver)
        {
            return;
        }

        _isClosed = true;
        RunResultBuilder.Close(Ledger, _simulation, facts.SimulatedTime, facts.Ending);
        foreach (TaskRecord task in Ledger.Tasks.Where(task => task.State == TaskState.Failed))
        {
            if (Find(task.Id) is { End: null } orphan)
            {
                var end = new TaskFailed(task.Id, new TaskReason.InitiatorLost());
                OnStep(new EventRecord(task.EndedAt, orphan.Announcer, Ordinal: 0, end), end);
            }
        }
    }

    /// <summary>The tasks that are not done, by the reasons that the summary gives. Needs <see cref="Close"/>.
    /// </summary>
    public UndoneTasks[] Undone(RunMetadata facts) =>
        UndoneTasks.In(_simulation, Ledger, facts.Ending, facts.Audit, facts.IsOver);

    /// <summary>The reason of one of the <see cref="Undone"/> tasks; null for other tasks.</summary>
    public UndoneReason? WhyUndone(RunMetadata facts, TaskId task)
    {
        _whyUndone ??= Undone(facts).SelectMany(alike => alike.Tasks, (alike, one) => (one.Id, alike.Why))
            .ToDictionary();
        return _whyUndone.TryGetValue(Ledger.Resolve(task), out UndoneReason why) ? why : null;
    }

    /// <summary>The leaders at an instant: roles that are up, and interim leaders of sides that do not reach them.
    /// </summary>
    public IEnumerable<LeaderTerm> LeadersAt(SimTime at) => Leaders.All.Where(
        term => term.From <= at && at < term.Until && (term.IsInterim || Outages.Within(term.Role, at, at) is null));

    public TaskLife? Find(TaskId task) => _lives.GetValueOrDefault(task.Number) ?? _renumbered.GetValueOrDefault(task);

    /// <summary>The life of a task, which may not have begun.</summary>
    public TaskLife Of(TaskId task) =>
        Find(task) ?? _lives.GetOrAdd(task.Number, _ => new TaskLife(task, _simulation.Facts));

    public void Forget(TaskId task) => _lives.Remove(task.Number);

    /// <summary>The parts of a task on all levels.</summary>
    public IEnumerable<TaskLife> PartsBelow(TaskLife task) => task.Waits is null
        ? []
        : task.Waits.Parts.Select(Find).OfType<TaskLife>().Distinct().SelectMany(p => PartsBelow(p).Prepend(p));

    /// <summary>The life of a task begins with its announcement.</summary>
    private void FollowTasks(in EventRecord record)
    {
        _misses?.OnEvent(record);
        if (record.Event is IExplainedEvent stated && stated.Work() is { Task: TaskId worked } interval)
        {
            foreach (AgentId agent in interval.Agents ?? [record.Agent])
            {
                Find(worked)?.OnWork(agent, interval.From, interval.Until ?? record.Time);
            }
        }

        if (record.Event is TaskStalled { Obstacle: not null } stalled)
        {
            Find(stalled.Task)?.OnStalled(record.Time);
        }

        if (record.Event is TaskEvent step)
        {
            OnStep(record, step);
            if (step is TaskAwarded && _interims.Contains(record.Agent) && Find(step.Task)?.Awards is [.., var award]
                && award.Initiator == record.Agent)
            {
                award.IsByInterim = true;
            }
        }
        else if (record.Event is TaskTransferred transfer)
        {
            Find(transfer.Task)?.OnTransfer(transfer);
        }
        else if (record.Event is PartAnnounced part)
        {
            OnPart(record, part);
        }
        else if (record.Event is PartAdopted adopted)
        {
            Find(adopted.Task)?.AsPart?.OnAdopted(record, adopted);
        }
        else if (record.Event is ITaskTeamEvent work && Find(work.Task)?.LastAward is { } last
            && work.Members.Contains(last.Winner))
        {
            last.Partners = last.Partners.Union(work.Members.Where(member => member != last.Winner));
        }
        else if (record.Event is InterimBegan)
        {
            _interims.Add(record.Agent);
        }
        else if (record.Event is IExplainedEvent explained && explained.Explain() is { Task: TaskId task } told
            && Find(task) is { } life)
        {
            life.OnNote(record.Time, told);
            if (told.Bids.Count > 0)
            {
                life.OnSale(SaleOf(record, told));
            }

            if (_misses?.MissedBy(record.Event, life.Release) is { } missed)
            {
                life.OnMiss(record.Agent, missed);
            }
        }
    }

    private TaskSale SaleOf(in EventRecord record, EventExplanation told) => new(
        record.Time, record.Agent, new Quote(told.Words),
        [.. told.Bids.Select(bid => (AgentsByName.GetValueOrDefault(bid.Agent, AgentId.None), bid.Cost))]);

    private void OnStep(in EventRecord record, TaskEvent step)
    {
        TaskLife? life = step is TaskAnnounced ? Of(step.Task) : Find(step.Task);
        bool isEnd = step is TaskCompleted or TaskFailed or TaskExpired or TaskCancelled;
        if (life?.AsPart is PartLife part)
        {
            part.OnStep(record, step);
        }
        else
        {
            life?.OnStep(record, step);
        }

        if (!isEnd || life is null)
        {
            return;
        }

        life.AsPart?.Parent.Waits!.End(step.Task, record.Time);
        foreach (TaskLife below in life.End is null ? [] : PartsBelow(life))
        {
            below.AsPart!.OnParentEnded(record);
        }
    }

    private void OnPart(in EventRecord record, PartAnnounced part)
    {
        if (Find(part.Task) is not TaskLife life || Find(part.Parent) is not TaskLife parent)
        {
            return;
        }

        TaskEvent? end = life.End;
        if (_parts.TryGetValue(part.Key, out TaskId first) && Find(first) is TaskLife known)
        {
            Forget(part.Task);
            _renumbered[part.Task] = life = known;
            known.AsPart!.OnAnnouncedAgain(record, part.Task);
        }
        else
        {
            _parts[part.Key] = part.Task;
            life.AsPart = new PartLife(life, parent);
        }

        PartWaits waits = life.AsPart!.Parent.Waits ??= new PartWaits();
        waits.Begin(part.Task, record.Agent, record.Time);
        if (end is not null)
        {
            // It has ended with its announcement.
            OnStep(record, end);
        }
    }
}

/// <summary>A supervisor's decision about the failure of an agent.</summary>
internal sealed record SupervisionStep(SimTime At, AgentId Failed, SupervisorDecided Made);
