using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Accounts;

namespace TaskSwarm.Reports.Explain;

/// <summary>A change of a task's state, with the agent that holds, does or has done it, if any.</summary>
internal readonly record struct TaskChange(SimTime At, TaskChangeKind Kind, AgentId Agent)
{
    /// <summary>The state of the task from this change on.</summary>
    public ReportedState State => Kind switch
    {
        TaskChangeKind.Awarded => ReportedState.Awarded,
        TaskChangeKind.Started => ReportedState.Started,
        TaskChangeKind.Completed => ReportedState.Done,
        TaskChangeKind.Failed => ReportedState.Failed,
        TaskChangeKind.Expired => ReportedState.Expired,
        TaskChangeKind.Cancelled => ReportedState.Cancelled,
        TaskChangeKind.Dropped => ReportedState.Dropped,
        _ => ReportedState.Announced,
    };

    public bool IsFinal => State >= ReportedState.Done;
}

/// <summary>Kinds of changes, in the order of the words in the file of a playback.</summary>
internal enum TaskChangeKind : byte
{
    Announced,
    Awarded,
    Started,
    Completed,
    Failed,
    Expired,
    Cancelled,
    Reannounced,
    Dropped,
}

/// <summary>The life of one task as its events tell it, and the negotiations for it as its messages do.</summary>
internal sealed partial class TaskLife(TaskId id, IScenarioFacts? scenario)
{
    private Dictionary<AgentId, MissedLevel>? _misses;
    private TaskSale? _lastSale;
    private Reason? _causeOfNextAward;

    /// <summary>Whether the next award goes to an earlier holder that is still at work.</summary>
    private bool _isResuming;

    public TaskId Id { get; } = id;

    /// <summary>Its name; null until it is announced.</summary>
    public string? Name { get; private set; }

    public AgentId Announcer { get; private set; } = AgentId.None;
    public SimTime AnnouncedAt { get; private set; } = SimTime.Never;
    public SimTime Release { get; private set; }
    public SimTime Due { get; private set; } = SimTime.Never;

    /// <summary>All changes of its state, in order of time. A start that became known only after the award had been
    /// withdrawn is not among them.</summary>
    public List<TaskChange> Changes { get; } = [];

    public List<AwardRecord> Awards { get; } = [];

    public List<(SimTime At, Reason Reason)> Reannouncements { get; } = [];

    /// <summary>The bidders that have lost a call for it because of their records.</summary>
    public List<(SimTime At, AgentId Agent)> PassedOver => field ??= [];

    /// <summary>The event that ended it; null while it is open.</summary>
    public TaskEvent? End { get; private set; }

    public bool IsDropped => End is TaskCancelled { Reason.Data: TaskReason.Dropped };

    /// <summary>When the task ended; for a completed task, when the work ended.</summary>
    public SimTime EndedAt { get; private set; } = SimTime.Never;

    /// <summary>The tardiness at a stop with a time window.</summary>
    public SimDuration LateAtStop { get; private set; }

    /// <summary>When the service at that stop ended.</summary>
    public SimTime LateStopAt { get; private set; } = SimTime.Never;

    /// <summary>The limits that the agent which completed it has missed; null for none.</summary>
    public MissedLevel? Missed => End is TaskCompleted completed ? _misses?.GetValueOrDefault(completed.By) : null;

    public SimDuration Late => Missed?.Late ?? (EndedAt > Due ? EndedAt - Due : LateAtStop);

    /// <summary>Number of parts into which the task was split; 0 if it was not.</summary>
    public int Parts { get; private set; }

    /// <summary>Null unless it is a part that a contractor has announced.</summary>
    public PartLife? AsPart { get; set; }

    /// <summary>Null unless a contractor has announced parts of it.</summary>
    public PartWaits? Waits { get; set; }

    /// <summary>The current or last award; null if there was none.</summary>
    public AwardRecord? LastAward => Awards.Count == 0 ? null : Awards[^1];

    /// <summary>The award under which the task was done, or else its last one. They differ if an agent that was taken
    /// for lost has finished the task.</summary>
    public AwardRecord? FinalAward => End is TaskCompleted done
        ? Awards.Where(a => a.Winner == done.By).OrderBy(a => (a.At <= EndedAt, a.Attempt == done.Attempt))
            .LastOrDefault(LastAward)
        : LastAward;

    /// <summary>The awards up to the final one. Later ones have cost the task no time.</summary>
    public List<AwardRecord> CountedAwards => FinalAward is { } final ? Awards[..(Awards.IndexOf(final) + 1)] : [];

    /// <summary>When the holder of the final award last began it; <see cref="SimTime.Never"/> if it did not. A vehicle
    /// that gets it again with the load aboard does not begin again.</summary>
    public SimTime BegunAt => FinalAward is { } final
        ? CountedAwards.FindLast(a => a.Winner == final.Winner && a.BegunAt < SimTime.Never)?.BegunAt ?? SimTime.Never
        : SimTime.Never;

    /// <summary>The changes that views show. A task is done from the end of its work, so they leave out what its leader
    /// did with it before hearing of that.</summary>
    public List<TaskChange> ShownChanges()
    {
        int first = Changes.FindIndex(change => change.Kind == TaskChangeKind.Completed);
        if (End is not TaskCompleted || first < 0)
        {
            return Changes;
        }

        var at = SimTime.Max(AnnouncedAt, SimTime.Min(EndedAt, Changes[first].At));
        return [.. Changes.Take(first).Where(change => change.At <= at), Changes[first] with { At = at }];
    }

    /// <summary>The last shown change up to an instant, which has the state and the holder; null before the
    /// announcement.</summary>
    public TaskChange? At(SimTime at) =>
        ShownChanges().Where(change => change.At <= at).Select(change => (TaskChange?)change).LastOrDefault();

    public AwardRecord? Find(int attempt) => Awards.FindLast(a => a.Attempt == attempt);

    /// <summary>Peers that do not hear each other can take a task under the same number.</summary>
    private AwardRecord? Find(TaskId number, int attempt, AgentId holder) => AsPart is null
        ? Awards.FindLast(a => a.Attempt == attempt && a.Winner == holder) ?? Find(attempt)
        : Awards.FindLast(a => a.Attempt == attempt && a.Number == number);

    /// <summary>The agent that lost the task at an instant; null if none held it. The reason is why the task was
    /// announced again; null if it ended.</summary>
    public AgentId? LostBy(SimTime at, Reason? reason) =>
        Awards.FindLast(a => a.OverAt == at && a.Reason == reason)?.Winner;

    /// <summary>Why the task was last announced again up to an instant; null if it was not.</summary>
    public Reason? LastReason(SimTime until) =>
        Reannouncements.Where(r => r.At <= until).Select(r => (Reason?)r.Reason).LastOrDefault();

    /// <summary>The outage of its announcer for whose end the released task has had to wait; null for none.</summary>
    public Outage? OutageBeforeAnnouncement(Outages outages) =>
        outages.Find(Announcer).FirstOrDefault(outage => outage.Until == AnnouncedAt && outage.Until > Release);

    /// <summary>When agents held the task: from each award to the next change, but for starts.</summary>
    public IEnumerable<(AgentId Agent, SimTime From, SimTime Until)> Held => Since(TaskChangeKind.Awarded);

    /// <summary>When agents were at the task: from each start on, for as long as they held it and were up.</summary>
    public IEnumerable<(AgentId Agent, SimTime From, SimTime Until)> UnderWay(Outages outages) =>
        from w in Since(TaskChangeKind.Started)
        let until = SimTime.Min(w.Until, AsPart?.FinishedAt(w.Agent, w.From) ?? SimTime.Never)
        select w with { Until = outages.Within(w.Agent, w.From, until)?.From ?? until };

    /// <summary>The same without the waits for its parts.</summary>
    public IEnumerable<(AgentId Agent, SimTime From, SimTime Until)> Work(Outages outages) => Waits is PartWaits waits
        ? UnderWay(outages).SelectMany(w => waits.Outside(w.Agent, w.From, w.Until))
        : UnderWay(outages);

    /// <summary>Takes the end of a part back: it begins anew if it was over, and else has gone on.</summary>
    public void Reopen(bool wasOver, SimTime now)
    {
        if (wasOver)
        {
            Change(now, TaskChangeKind.Announced);
        }
        else
        {
            Changes.RemoveAt(Changes.Count - 1);
            Awards.FindLast(award => award.OverAt == EndedAt)?.OverAt = SimTime.Never;
        }

        End = null;
        EndedAt = SimTime.Never;
    }

    public void OnStep(in EventRecord record, TaskEvent step)
    {
        switch (step)
        {
            case TaskAnnounced changed when Name is not null:
                // A fork has changed its times; whoever holds it keeps it.
                Release = changed.Release;
                Due = changed.Due;
                break;
            case TaskAnnounced announced:
                Name = announced.TaskName;
                Release = announced.Release;
                Due = announced.Due;
                AnnouncedAt = record.Time;
                Announcer = record.Agent;
                Change(record.Time, TaskChangeKind.Announced);
                break;
            case TaskAwarded or TaskReannounced when End is not null:
                // By a peer that has not heard of the end.
                break;
            case TaskAwarded rival when LastAward is { } last && last.At == record.Time && last.Attempt == rival.Attempt
                && last.Cost <= rival.Cost:
                // Of peers that take it at once, the lower bidder keeps it.
                Awards.Insert(Awards.Count - 1, new(rival.Attempt, record.Time, rival.Winner, rival.Cost)
                {
                    Initiator = record.Agent,
                    OverAt = record.Time,
                });
                break;
            case TaskAwarded awarded:
                CloseAward(record, null);
                Awards.Add(new(awarded.Attempt, record.Time, awarded.Winner, awarded.Cost)
                {
                    Initiator = record.Agent,
                    Number = awarded.Task,
                    Sale = _lastSale?.Bids[0].Agent == awarded.Winner ? _lastSale : null,
                    Cause = _causeOfNextAward,
                });
                (_causeOfNextAward, _lastSale) = (null, null);
                Change(record.Time, TaskChangeKind.Awarded, awarded.Winner);
                NoteResumption(Awards[^1]);
                break;
            case TaskStarted started when Find(started.Task, started.Attempt, record.Agent) is AwardRecord award:
                award.StartedAt = SimTime.Min(award.StartedAt, record.Time);
                if (award.OverAt == SimTime.Never)
                {
                    Change(record.Time, TaskChangeKind.Started, record.Agent);
                }

                break;
            case TaskStarted:
                break;
            case TaskReannounced { Reason.Data: TaskReason.WorkResumed or TaskReason.HolderBack } back
                when LastAward?.OverAt < SimTime.Never:
                // Nobody loses the task, and nobody is called for it.
                _isResuming = back.Reason.Data is TaskReason.WorkResumed;
                break;
            case TaskReannounced again:
                _isResuming = again.Reason.Data is TaskReason.WorkResumed;
                CloseAward(record, again.Reason);
                Reannouncements.Add((record.Time, again.Reason));
                Change(record.Time, TaskChangeKind.Reannounced);
                break;
            default:
                CloseAward(record, null);
                End = step;
                EndedAt = (step as TaskCompleted)?.CompletedAt ?? record.Time;
                Changes.Add(step switch
                {
                    TaskCompleted completed => new(
                        SimTime.Max(SimTime.Min(EndedAt, record.Time), Changes.LastOrDefault().At),
                        TaskChangeKind.Completed, completed.By),
                    TaskFailed => new(record.Time, TaskChangeKind.Failed, AgentId.None),
                    TaskExpired => new(record.Time, TaskChangeKind.Expired, AgentId.None),
                    _ when IsDropped => new(record.Time, TaskChangeKind.Dropped, AgentId.None),
                    _ => new(record.Time, TaskChangeKind.Cancelled, AgentId.None),
                });
                break;
        }
    }

    /// <summary>Notes the work that an event states for an agent which has begun the task.</summary>
    public void OnWork(AgentId agent, SimTime from, SimTime until)
    {
        if (Awards.FindLast(award => award.Winner == agent && award.StartedAt <= until) is not AwardRecord begun)
        {
            return;
        }

        begun.WorkedUntil = SimTime.Max(begun.WorkedUntil, until);
        if (Changes[^1] is { Kind: TaskChangeKind.Awarded } again && again.Agent == agent && again.At <= from)
        {
            // A vehicle that gets an order again with the load aboard does not report another start.
            Change(again.At, TaskChangeKind.Started, agent);
        }
    }

    /// <summary>Notes that peers cannot go on with the task, so that nobody holds it.</summary>
    public void OnStalled(SimTime at)
    {
        if (End is null && Changes is [.., { State: not ReportedState.Announced }])
        {
            Change(at, TaskChangeKind.Announced);
        }
    }

    /// <summary>Reads what an event of a kind says of the task.</summary>
    public void OnNote(SimTime at, EventExplanation told)
    {
        Parts = Math.Max(Parts, told.Parts);
        if (told.Late > LateAtStop)
        {
            LateAtStop = told.Late;
            LateStopAt = at;
        }
    }

    public void OnTransfer(TaskTransferred transfer) => _causeOfNextAward = transfer.Cause;

    /// <summary>Notes the bids for the next award, which may have to wait until the holder has returned the task.
    /// </summary>
    public void OnSale(TaskSale sale) => _lastSale = sale;

    /// <summary>Notes that the work of an agent has missed the task's service level.</summary>
    public void OnMiss(AgentId agent, MissedLevel missed) => (_misses ??= [])[agent] = missed;

    private void NoteResumption(AwardRecord award)
    {
        if (_isResuming)
        {
            _isResuming = false;
            award.Resumes = Awards.FindLast(a => a.Winner == award.Winner && a.StartedAt < SimTime.Never);
            award.StartedAt = award.At;
            Change(award.At, TaskChangeKind.Started, award.Winner);
        }
    }

    /// <summary>The spans from each change of a kind to the next one that is no start.</summary>
    private IEnumerable<(AgentId Agent, SimTime From, SimTime Until)> Since(TaskChangeKind kind) =>
        Changes.Index().Where(c => c.Item.Kind == kind).Select(c => (
            c.Item.Agent, c.Item.At, Changes.Skip(c.Index + 1).Where(n => n.Kind != TaskChangeKind.Started)
                .Select(n => n.At).FirstOrDefault(SimTime.Never)));

    private void Change(SimTime at, TaskChangeKind kind, AgentId? agent = null) =>
        Changes.Add(new TaskChange(at, kind, agent ?? AgentId.None));

    private void CloseAward(in EventRecord record, Reason? reason)
    {
        if (LastAward is AwardRecord last && last.OverAt == SimTime.Never)
        {
            last.OverAt = record.Time;
            last.EndedBy = record.Agent;
            last.Reason = reason;
        }
    }
}
