using System.Collections.Concurrent;
using System.Collections.Immutable;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Hosting.Stories;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Accounts;

namespace TaskSwarm.Reports.Playback;

/// <summary>An event that is marked on the bar of time; its agent is -1 for none. Among the kinds, a task is taken back
/// from its agent (<c>return</c>), finds none (<c>wait</c>), or is given up (<c>loss</c>). The text, if any, is the
/// cause, the delay of a late task, or a note that continues the agent's name.</summary>
internal sealed record TimelineMark(SimTime At, string Kind, int Agent, TaskId? Task, string Text)
{
    /// <summary>The text without the details that differ from task to task, such as how many agents refused.</summary>
    public string Brief { get; init; } = Text;
}

/// <summary>Faults, losses, late tasks, awards, and what a kind finds notable.</summary>
/// <param name="account">The account of the run; it reads each event first.</param>
/// <param name="clock">Labels the instants in texts.</param>
internal sealed class MomentLog(RunAccount account, SimTimeFormatter clock)
{
    /// <summary>Marks the place of the agent's name in a text, which the page and videos fill in: agents that are
    /// spawned get their names while the run goes on.</summary>
    public const string AgentsName = "{agent}";

    private const int MaxKept = 100_000;

    private readonly Thinned<TimelineMark> _awards = new(MaxKept);
    private readonly Thinned<TimelineMark> _notes = new(MaxKept);
    private readonly Thinned<TimelineMark> _faults = new(MaxKept);
    private readonly FalseAlarmClassifier _detections = new();

    /// <summary>The <see cref="FalseAlarmClassifier"/> that were false alarms.</summary>
    public ImmutableHashSet<(SimTime At, AgentId Suspect)> FalseAlarms { get; private set; } = [];

    /// <summary>The names of the tasks so far, which other threads read while the run goes on.</summary>
    public ConcurrentDictionary<TaskId, string> TaskNames { get; } = new();

    public void OnEvent(in EventRecord record)
    {
        if (record.Event is TaskAnnounced announced)
        {
            TaskNames[announced.Task] = announced.TaskName;
        }

        SimTime at = record.Time;
        int agent = record.Agent.Index;
        TimelineMark? mark = record.Event switch
        {
            TaskAwarded awarded => new(at, "award", awarded.Winner.Index, awarded.Task, ""),
            AgentCrashed crashed => new(at, "crash", agent, null, clock.CauseOf(crashed.Cause)),
            AgentRestarted => new(at, "recovery", agent, null, ""),
            RoleTakenOver taken => new(at, "lead", taken.Holder.Index, null, "takes over the lead"),
            InterimBegan => new(at, "lead", agent, null, "cannot reach the leader's journal, and leads its side"),
            WorkWasRedundant again => new(at, "repetition", again.By.Index, again.Task, ""),
            AgentStopped stopped => new(at, "stop", agent, null, clock.CauseOf(stopped.Reason)),
            FailureDetected detected => Detection(at, record.Agent, detected.Failed),
            TaskReannounced again when account.Find(again.Task)?.LostBy(at, again.Reason) is AgentId holder =>
                Setback(at, "return", again.Task, again.Reason, holder),
            TaskReannounced again => Setback(at, "wait", again.Task, again.Reason, null),
            TaskFailed failed =>
                Setback(at, "loss", failed.Task, failed.Reason, account.Find(failed.Task)?.LostBy(at, null)),
            TaskExpired expired => Setback(at, "loss", expired.Task, new TaskReason.DeadlinePassed(), null),
            TaskCompleted completed when account.Find(completed.Task) is { Late.Micros: > 0 } late
                && late.End == completed =>
                new(late.ShownChanges()[^1].At, "late", -1, late.Id, Readable.Span(late.Late.Seconds)),
            INotableEvent { Note: EventNote note } =>
                new(at, note.IsFault ? "fault" : "note", agent, note.Task, clock.TextOf(note.Words)),
            _ => null,
        };
        if (mark is not null)
        {
            (mark.Kind switch { "award" => _awards, "note" => _notes, _ => _faults }).Add(mark);
        }
    }

    /// <summary>The moments in order of time; some awards and notes among them are left out.</summary>
    public IEnumerable<TimelineMark> Take(PlaybackLimits limits) => _awards.Take(limits.Awards)
        .Concat(_notes.Take(limits.Awards)).Concat(_faults.Take(limits.Faults)).OrderBy(m => m.At);

    private TimelineMark Detection(SimTime at, AgentId by, AgentId failed)
    {
        (SimTime, SimTime)? outage = account.Outages.Find(failed) is [.., var last] ? (last.From, last.Until) : null;
        bool isFalseAlarm = _detections.Add(by, failed, at, outage);
        FalseAlarms = isFalseAlarm ? FalseAlarms.Add((at, failed)) : FalseAlarms;
        return new(at, isFalseAlarm ? "suspicion" : "detection", failed.Index, null, "");
    }

    private TimelineMark Setback(SimTime at, string kind, TaskId task, Reason reason, AgentId? holder)
    {
        string TextOf(Reason why) => clock.TextOf(why.Phrase(holder is null ? null : AgentsName));
        bool needsDetails = reason.Code is ReasonCode.Other or ReasonCode.InputNotDone;
        return new(at, kind, holder?.Index ?? -1, task, TextOf(reason))
        {
            Brief = TextOf(needsDetails ? reason : new Reason(reason.Code)),
        };
    }
}
