using System.Buffers;
using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Monitors;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Peers;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Tasks;

/// <summary>
/// The state machine of all tasks: announced, awarded, started, done, failed, expired, cancelled, re-announced. It
/// reads the committed events and checks that no task is lost or done twice: an undefined transition is a violation.
/// </summary>
public sealed class TaskLedger : IRunMonitor, IRunLedger
{
    private readonly SortedDictionary<int, TaskRecord> _tasks = [];
    private const string Law = "task ledger";

    private readonly ViolationList _violations = new();
    private long _overtaken;
    private long _begunAgain;

    /// <summary>The agents that have acted as interim leaders.</summary>
    private readonly HashSet<AgentId> _interims = [];
    private readonly HashSet<TaskId> _awardedByInterim = [];

    /// <summary>The starts of each open task, latest first. Earlier starts are kept because an agent that was wrongly
    /// suspected may resume its work.</summary>
    private readonly Dictionary<TaskId, Start> _starts = [];

    /// <summary>For each open task, the number of awards that the winner answered with a new bid. Such awards are
    /// numbered, but do not count as attempts.</summary>
    private readonly Dictionary<TaskId, int> _staleAwards = [];

    /// <summary>The agent that announced each open task.</summary>
    private readonly Dictionary<TaskId, AgentId> _initiators = [];
    private readonly Dictionary<AgentId, SimTime> _leftAt = [];
    private readonly TaskTree _tree = new();
    private readonly PaymentLedger _payments = new();

    /// <summary>Creates a ledger from the task records of a run that has ended.</summary>
    public static TaskLedger Of(IEnumerable<TaskRecord> tasks)
    {
        ArgumentNullException.ThrowIfNull(tasks);
        var ledger = new TaskLedger();
        foreach (TaskRecord task in tasks)
        {
            ledger._tasks.Add(task.Id.Number, task);
            ledger.Done += task is { State: TaskState.Done, IsSuperseded: false } ? 1 : 0;
            ledger._tree.SupersededCount += task.IsSuperseded ? 1 : 0;
        }

        return ledger;
    }

    /// <summary>Every task, by number. A part counts once, even if several contractors have announced it.</summary>
    public IEnumerable<TaskRecord> Tasks =>
        _tree.SupersededCount == 0 ? _tasks.Values : _tasks.Values.Where(static task => !task.IsSuperseded);

    /// <summary>How many tasks there are.</summary>
    public int Count => _tasks.Count - _tree.SupersededCount;

    /// <summary>How many tasks are done.</summary>
    public int Done { get; private set; }

    /// <summary>Forbidden state transitions. Empty in a correct run.</summary>
    public IReadOnlyList<Violation> Violations => _violations;

    /// <summary>All records: the <see cref="Tasks"/>, and the superseded records, whose numbers also appear in events.
    /// </summary>
    internal IEnumerable<TaskRecord> Records => _tasks.Values;

    /// <summary>The number of cancelled parts and surplus tasks. They do not count as undone tasks: any loss is counted
    /// for the work that they belong to.</summary>
    internal int CancelledParts => Tasks.Count(static task =>
        task.State == TaskState.Cancelled && (task.Parent is not null || task.Why?.Data is { IsSurplus: true }));

    internal bool IsAllDone => Done + CancelledParts == Count;

    /// <summary>Whether initiators that cannot reach each other may award a task concurrently, or after the task has
    /// ended. A task must still be announced once and end once.</summary>
    [Transient]
    internal bool HasRivalInitiators { get; init; }

    private bool HasInterim => _interims.Count > 0;

    /// <summary>Whether two initiators may award a task at the same time.</summary>
    private bool HasRivals => HasRivalInitiators || HasInterim;

    /// <summary>How many agents could do tasks; 0 if that is unknown.</summary>
    [Transient]
    internal int Workers { get; init; }

    /// <summary>The run's scenario, for the names of those that are paid; null if they are not known.</summary>
    [Transient]
    internal Simulation? Simulation { get; init; }

    /// <summary>Whether the run is a fork, in which an open task may be announced again with another release time or
    /// due date.</summary>
    [Transient]
    internal bool IsOfFork { get; init; }

    /// <summary>Whether the run was ended because no open task could ever be done.</summary>
    [Transient]
    internal bool IsHopeless { get; set; }

    /// <summary>A task's record, or null.</summary>
    public TaskRecord? Find(TaskId task) => _tasks.GetValueOrDefault(task.Number);

    /// <summary>How many tasks are in a state.</summary>
    public int CountOf(TaskState state) => Tasks.Count(t => t.State == state);

    /// <inheritdoc cref="TaskTree.Resolve"/>
    internal TaskId Resolve(TaskId task) => _tree.Resolve(task);

    /// <summary>The tasks that are neither done nor cancelled, grouped by the text of the reason; the largest group
    /// first.</summary>
    /// <param name="isOver">Whether the run has ended; otherwise tasks that are still open are left out.</param>
    public IEnumerable<IGrouping<string, TaskRecord>> Undone(bool isOver) => UndoneByReason(isOver)
        .SelectMany(static same => same.GroupBy(_ => same.Key.Text));

    internal IEnumerable<IGrouping<UndoneReason, TaskRecord>> UndoneByReason(bool isOver)
    {
        HashSet<AgentId> busy = [.. Tasks.Where(static t => t.State == TaskState.Started).Select(static t => t.Holder)];
        return Tasks
            .Where(t => t.State is not (TaskState.Done or TaskState.Cancelled) && (isOver || t.IsFinal))
            .GroupBy(t => WhyUndone(t, busy.Contains(t.Holder)))
            .OrderByDescending(static g => g.Count());
    }

    /// <summary>Adds the tasks that were never announced when a run ends, so that the ledger's totals match the
    /// scenario.</summary>
    internal void AddUnannounced(IEnumerable<TaskSpec> tasks, SimTime end)
    {
        foreach (TaskSpec task in tasks.ToArray())
        {
            _tasks.Add(task.Id.Number, new TaskRecord(task.Id, task.Name, task.Release, task.Due, SimTime.Never)
            {
                Why = task.Release > end ? new TaskReason.ReleasedAfterEnd() : (Reason)new TaskReason.NeverAnnounced(),
            });
        }
    }

    /// <summary>Closes the open tasks whose initiator has left the run without a successor, and cancels open parts
    /// whose parent task has ended.</summary>
    internal void FailOrphans(Predicate<AgentId> isLeader)
    {
        foreach (TaskRecord task in _leftAt.Count == 0 || HasRivals ? [] : Tasks)
        {
            if (_initiators.TryGetValue(task.Id, out AgentId initiator) && !task.IsFinal
                && _leftAt.TryGetValue(initiator, out SimTime leftAt) && !isLeader(initiator))
            {
                SimTime last = task.StartedAt < SimTime.Never ? SimTime.Max(leftAt, task.StartedAt) : leftAt;
                TaskState final = task.Parent is null ? TaskState.Failed : TaskState.Cancelled;
                End(task, final, last, new TaskReason.InitiatorLost());
            }
        }

        // Cancel the open parts of ended tasks: the run may end before their contractor learns that the parent has
        // ended.
        foreach (TaskRecord part in _tree.Parts)
        {
            TaskRecord parent = Find(Resolve(part.Parent!.Value))!;
            part.Parent = parent.Id;
            if (parent.IsFinal && !part.IsFinal)
            {
                SimTime last = part.StartedAt < SimTime.Never ? part.StartedAt : part.AnnouncedAt;
                End(part, TaskState.Cancelled, SimTime.Max(parent.EndedAt, last), new TaskReason.ParentEnded());
            }
        }
    }

    private static UndoneReason WhyUndone(TaskRecord task, bool isHolderBusy) => task.State switch
    {
        TaskState.Announced when task.AnnouncedAt == SimTime.Never => new(null, task.Why),

        // The ledger cannot tell an agent that still works from one whose report was lost.
        TaskState.Awarded => new(task.State, Why: null, isHolderBusy),
        TaskState.Started => new(task.State, Why: null),
        _ => new(task.State, task.Why),
    };

    /// <summary>Merges the events of the leaders on both sides of a network partition into one history: a task is
    /// announced once, a leader cannot withdraw the other leader's award, and the first result counts even if the other
    /// side has given up.</summary>
    /// <returns>The event to record, possibly rewritten; null if the event is to be dropped.</returns>
    internal EventRecord? Reconcile(in EventRecord record)
    {
        if (!HasInterim)
        {
            return record;
        }

        if (record.Event is WorkWasRedundant repeated && Find(repeated.Task)?.Holder == repeated.By)
        {
            // Drop the event: this agent's result is the one that counted, since the other side received it first.
            return null;
        }

        if (record.Event is not TaskEvent step || Find(step.Task) is not TaskRecord task)
        {
            return record;
        }

        return step switch
        {
            TaskAnnounced again when (again.Release, again.Due) == (task.Release, task.Due) => null,
            TaskCompleted again when task.State == TaskState.Done && again.By != task.Holder =>
                record with { Event = new WorkWasRedundant(task.Id, again.By) },
            TaskCompleted when task.State is TaskState.Done or TaskState.Cancelled => null,
            TaskFailed or TaskExpired or TaskCancelled when task.IsFinal => null,
            TaskReannounced when _awardedByInterim.Contains(task.Id) => null,
            _ => record,
        };
    }

    EventRecord? IRunLedger.Reconcile(in EventRecord record) => Reconcile(record);

    /// <inheritdoc/>
    public void OnEvent(in EventRecord record)
    {
        if (record.Event is AwardPriced || !_payments.IsEmpty)
        {
            _payments.OnEvent(record);
        }

        if (record.Event is InterimBegan)
        {
            _interims.Add(record.Agent);
        }

        if (record.Event is AgentStopped)
        {
            _leftAt[record.Agent] = record.Time;
        }

        if (record.Event is TaskStalled stalled && Find(stalled.Task) is { IsFinal: false } open)
        {
            Stall(open, stalled.Obstacle);
        }

        if (record.Event is not TaskEvent taskEvent)
        {
            AddDetail(record.Event);
            return;
        }

        TaskRecord? task = Find(taskEvent.Task);
        if (taskEvent is TaskAnnounced announced)
        {
            Announce(record, announced, task);
        }
        else if (task is null)
        {
            Add(record, taskEvent.Task.ToString(), $"{taskEvent.Name} before it was announced");
        }
        else if (!task.IsFinal)
        {
            Step(record, task, taskEvent);
        }
        else if (HasInterim && taskEvent is TaskCompleted result && task.State != TaskState.Done)
        {
            Complete(task, result);
        }
        else if (taskEvent is TaskStarted)
        {
            // A start event that arrives after the task has ended is not a second execution.
            _overtaken++;
        }
        else if (!HasRivals || taskEvent is not (TaskAwarded or TaskReannounced))
        {
            Forbid(record, task, taskEvent);
        }
    }

    /// <inheritdoc/>
    public void Report(MetricSet metrics)
    {
        TaskMetrics.Report(this, metrics);
        metrics.Set(CommonMetrics.TasksViolations, _violations.Count);
        metrics.Set(CommonMetrics.TasksStartsOvertaken, _overtaken);
        metrics.Set(CommonMetrics.TasksStartsRepeated, _begunAgain);
        if (!_payments.IsEmpty && Simulation is { } run)
        {
            _payments.Report(
                metrics, run.Facts?.Workers ?? [],
                agent => run.Agents.ElementAtOrDefault(agent.Index)?.Name ?? agent.ToString());
        }
    }

    private void AddDetail(DomainEvent detail)
    {
        switch (detail)
        {
            case PartAnnounced announced when Find(announced.Task) is TaskRecord part:
                _tree.Add(part, announced);
                break;
            case PartAdopted adopted when Find(adopted.Task) is { IsFinal: false } part:
                part.Continue(Find(adopted.Earlier) ?? part);
                break;
            case ResultReceived received:
                Find(received.Task)?.Result = received.Result;
                break;
        }
    }

    private void Announce(in EventRecord record, TaskAnnounced announced, TaskRecord? known)
    {
        if (IsOfFork && known is { IsFinal: false } && (known.Release, known.Due) != (announced.Release, announced.Due))
        {
            known.Release = announced.Release;
            known.Due = announced.Due;
        }
        else if (_tasks.TryAdd(announced.Task.Number, new TaskRecord(
            announced.Task, announced.TaskName, announced.Release, announced.Due, record.Time)))
        {
            _initiators[announced.Task] = record.Agent;
        }
        else
        {
            Add(record, announced.Task.ToString(), "announced a second time");
        }
    }

    private void Step(in EventRecord record, TaskRecord task, TaskEvent step)
    {
        SimTime at = record.Time;
        if (step is TaskStarted)
        {
            _starts[task.Id] = new Start(record.Agent, at, _starts.GetValueOrDefault(task.Id));
        }

        int awards = task.Attempts + _staleAwards.GetValueOrDefault(task.Id);
        switch (step)
        {
            case TaskAwarded awarded when HasRivals
                ? awarded.Attempt <= awards + 1
                : task.State != TaskState.Started && awarded.Attempt == awards + 1:
                bool resumes = task is { State: TaskState.Announced, Why.Data: TaskReason.WorkResumed };
                task.State = resumes ? TaskState.Started : TaskState.Awarded;
                task.StartedAt = (resumes ? _starts.GetValueOrDefault(task.Id)?.Of(awarded.Winner) : null)
                    ?? task.StartedAt;
                task.Attempts++;
                task.Holder = awarded.Winner;
                task.FirstAwardAt = SimTime.Min(task.FirstAwardAt, at);
                NoteAwarder(task.Id, record.Agent);
                break;
            case TaskStarted started when HasRivals && started.Attempt <= awards:
                task.State = TaskState.Started;
                task.Holder = record.Agent;
                task.StartedAt = at;
                break;
            case TaskStarted started when started.Attempt < awards || task.State == TaskState.Announced:
                _overtaken++;
                break;
            case TaskStarted started when started.Attempt == awards && task.State == TaskState.Awarded:
                task.State = TaskState.Started;
                task.StartedAt = at;
                break;
            case TaskStarted started when started.Attempt == awards && task.State == TaskState.Started:
                // The holder crashed and started the same award again from an older checkpoint.
                _begunAgain++;
                break;
            case TaskReannounced { Reason.Data: TaskReason.StaleBid }:
                task.State = TaskState.Announced;
                task.Holder = AgentId.None;
                task.Attempts--;
                _staleAwards[task.Id] = awards - task.Attempts;
                break;
            case TaskReannounced again:
                task.State = TaskState.Announced;
                task.Holder = AgentId.None;
                task.Reannouncements++;
                task.Why = again.Reason;
                break;
            case TaskCompleted completed when completed.Attempt <= awards && completed.Attempt > 0:
                Complete(task, completed);
                break;
            case TaskFailed failed:
                End(task, TaskState.Failed, at, failed.Reason);
                break;
            case TaskExpired:
                End(task, TaskState.Expired, at, new TaskReason.DeadlinePassed());
                break;
            case TaskCancelled cancelled:
                End(task, TaskState.Cancelled, at, cancelled.Reason);
                break;
            default:
                Forbid(record, task, step);
                break;
        }
    }

    private void NoteAwarder(TaskId task, AgentId awarder)
    {
        if (_interims.Contains(awarder))
        {
            _awardedByInterim.Add(task);
        }
        else
        {
            _awardedByInterim.Remove(task);
        }
    }

    private void Complete(TaskRecord task, TaskCompleted result)
    {
        task.Holder = result.By;
        End(task, TaskState.Done, result.CompletedAt, null);
        Done += _tree.TryPrefer(task) ? 1 : 0;
    }

    private static void Stall(TaskRecord task, Reason? obstacle)
    {
        task.Why = obstacle;
        if (obstacle is not null)
        {
            task.State = TaskState.Announced;
            task.Holder = AgentId.None;
        }
    }

    private void End(TaskRecord task, TaskState state, SimTime at, Reason? reason)
    {
        _starts.Remove(task.Id);
        _staleAwards.Remove(task.Id);
        _initiators.Remove(task.Id);
        task.State = state;
        task.EndedAt = at;
        task.Why = reason ?? task.Why;
    }

    private void Forbid(in EventRecord record, TaskRecord task, TaskEvent step) =>
        Add(record, task.Name, $"{step} while it was {task.State} (award {task.Attempts})");

    private void Add(in EventRecord record, string task, string message) =>
        _violations.Add(new Violation(Law, record.Time, record.Agent, task, message));

    private sealed record Start(AgentId Agent, SimTime At, Start? Earlier)
    {
        public SimTime? Of(AgentId agent) => Agent == agent ? At : Earlier?.Of(agent);
    }
}

/// <summary>The ledger's record of one task.</summary>
public sealed class TaskRecord
{
    internal TaskRecord(TaskId id, string name, SimTime release, SimTime due, SimTime announced)
    {
        Id = id;
        Name = name;
        Release = release;
        Due = due;
        AnnouncedAt = announced;
    }

    /// <summary>The task's number.</summary>
    public TaskId Id { get; }

    /// <summary>The task's display name.</summary>
    public string Name { get; }

    /// <summary>Release time.</summary>
    public SimTime Release { get; internal set; }

    /// <summary>Due date.</summary>
    public SimTime Due { get; internal set; }

    /// <summary>When the task was first announced; <see cref="SimTime.Never"/> if the run ended before that.</summary>
    public SimTime AnnouncedAt { get; private set; }

    /// <summary>Current state.</summary>
    public TaskState State { get; internal set; } = TaskState.Announced;

    /// <summary>Number of awards, without those that the winner has answered with a new bid.</summary>
    public int Attempts { get; internal set; }

    /// <summary>The agent that holds or has done the task; <see cref="AgentId.None"/> if there is none.</summary>
    public AgentId Holder { get; internal set; } = AgentId.None;

    /// <summary>Time of the first award; <see cref="SimTime.Never"/> without one.</summary>
    public SimTime FirstAwardAt { get; internal set; } = SimTime.Never;

    /// <summary>Start of the last attempt; <see cref="SimTime.Never"/> without one.</summary>
    public SimTime StartedAt { get; internal set; } = SimTime.Never;

    /// <summary>When the task reached a final state; for a done task, when the work ended.</summary>
    public SimTime EndedAt { get; internal set; } = SimTime.Never;

    /// <summary>Number of re-announcements.</summary>
    public int Reannouncements { get; internal set; }

    /// <summary>Why the last attempt, or the task, failed.</summary>
    [field: FormerName("Reason")]
    public Reason? Why { get; internal set; }

    /// <summary><see cref="Why"/> in words, for display.</summary>
    public string? Reason => Why?.Text;

    /// <summary>Whether the task is done, failed, expired or cancelled.</summary>
    public bool IsFinal => State >= TaskState.Done;

    /// <summary>The task of which this task is a subcontracted part; null for a top-level task.</summary>
    public TaskId? Parent { get; internal set; }

    internal Payload? Result { get; set; }

    /// <summary>Whether another record of the same part is counted instead of this record; see <see cref="TaskTree"/>.
    /// </summary>
    internal bool IsSuperseded { get; set; }

    /// <summary>Copies the release, announcement, award and start times from an earlier record of the same part.
    /// </summary>
    internal void Continue(TaskRecord earlier)
    {
        Release = earlier.Release;
        AnnouncedAt = earlier.AnnouncedAt;
        FirstAwardAt = earlier.FirstAwardAt;
        StartedAt = earlier.StartedAt;
    }

    /// <summary>The completion time of a done task; <paramref name="now"/> for any other task.</summary>
    internal SimTime DoneBy(SimTime now) => State == TaskState.Done ? EndedAt : now;
}

/// <summary>The states of a task in the ledger.</summary>
public enum TaskState
{
    /// <summary>The task is waiting for an award.</summary>
    Announced,

    /// <summary>An agent has accepted the task.</summary>
    Awarded,

    /// <summary>The holder is working on the task.</summary>
    Started,

    /// <summary>The task is completed; a final state.</summary>
    Done,

    /// <summary>No agent can do the task, or all attempts failed; a final state.</summary>
    Failed,

    /// <summary>The task's deadline has passed; a final state.</summary>
    Expired,

    /// <summary>The task is no longer wanted; a final state.</summary>
    Cancelled,
}

/// <summary>The task metrics of every run.</summary>
internal static class TaskMetrics
{
    public static void Report(TaskLedger ledger, MetricSet metrics)
    {
        int total = ledger.Count;
        if (total == 0)
        {
            return;
        }

        int wanted = total - ledger.Tasks.Count(IsRemovedFromScenario) - ledger.CancelledParts;
        metrics.Set(CommonMetrics.CompletionRate, wanted == 0 ? 1 : (double)ledger.Done / wanted);
        metrics.Set(CommonMetrics.TasksReannouncements, ledger.Tasks.Sum(t => t.Reannouncements));
        metrics.Set(CommonMetrics.TasksReallocations, ledger.Tasks.Sum(t => Math.Max(0, t.Attempts - 1)));

        // A default of 0; readers that detect duplicate work report later, and overwrite it.
        metrics.Set(CommonMetrics.TasksRedundant, 0);
        Times(ledger, metrics);
        Lateness(ledger, metrics);
        Fairness(ledger, metrics);
    }

    private static bool IsRemovedFromScenario(TaskRecord task) =>
        task.State == TaskState.Cancelled && task.Why?.Data is TaskReason.RemovedFromScenario;

    private static void Times(TaskLedger ledger, MetricSet metrics)
    {
        void ReportSpans(string name, IEnumerable<(SimTime From, SimTime Until)> spans) => spans
            .Where(span => span.Until < SimTime.Never).Select(span => (span.Until - span.From).Seconds)
            .ToDistribution().Report(metrics, name);

        TaskRecord[] tasks = [.. ledger.Tasks];
        TaskRecord[] done = Array.FindAll(tasks, t => t.State == TaskState.Done);
        ReportSpans(CommonMetrics.TasksNegotiationSeconds, tasks.Select(t => (t.AnnouncedAt, t.FirstAwardAt)));
        ReportSpans(CommonMetrics.TasksWaitingSeconds, tasks.Select(t => (t.Release, t.StartedAt)));
        ReportSpans(CommonMetrics.TasksResponseSeconds, done.Select(t => (t.Release, t.EndedAt)));
        if (done.Length > 0)
        {
            double makespan = (done.Max(t => t.EndedAt) - tasks.Min(t => t.Release)).Seconds;
            metrics.Set(CommonMetrics.TasksMakespanSeconds, makespan);
            metrics.Set(CommonMetrics.TasksThroughputPerSecond, makespan > 0 ? ledger.Done / makespan : double.NaN);
        }
        else
        {
            metrics.Set(CommonMetrics.TasksThroughputPerSecond, 0);
        }
    }

    /// <summary>Reports tardiness and deadline misses. An unfinished task counts as late from its due date until now;
    /// otherwise a run would score better by leaving tasks undone.</summary>
    private static void Lateness(TaskLedger ledger, MetricSet metrics)
    {
        long tardiness = 0;
        int misses = 0;
        foreach (TaskRecord task in ledger.Tasks.Where(t => t.State != TaskState.Cancelled))
        {
            long late = Math.Max(0, (task.DoneBy(metrics.At) - task.Due).Micros);
            bool isGivenUp = task.IsFinal ? task.State != TaskState.Done : ledger.IsHopeless;
            misses += late > 0 || isGivenUp ? 1 : 0;
            tardiness += late;
        }

        metrics.Set(CommonMetrics.TasksTardinessTotalSeconds, tardiness / 1e6);
        metrics.Set(CommonMetrics.TasksDeadlineMisses, misses);
        metrics.Set(CommonMetrics.TasksSatisfaction, 1 - ((double)misses / ledger.Count));
    }

    /// <summary>Fairness index of Jain, Chiu and Hawe 1984: (sum x)^2 / (n sum x^2), over all workers, or over those
    /// that did a task if no others are known.</summary>
    private static void Fairness(TaskLedger ledger, MetricSet metrics)
    {
        double[] loads = [.. ledger.Tasks.Where(t => t.State == TaskState.Done)
            .CountBy(t => t.Holder.Index).Select(load => (double)load.Value)];
        double sum = loads.Sum();
        double squares = loads.Sum(x => x * x);
        metrics.Set(CommonMetrics.TasksFairnessJain, sum * sum / (Math.Max(ledger.Workers, loads.Length) * squares));
    }
}
