using System.Text;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Explain.Jobs;
using TaskSwarm.Reports.Playback;

namespace TaskSwarm.Reports.Explain;

/// <summary>The history of one task or agent in simulated time, and a conclusion that names the cause.</summary>
internal sealed record Explanation(string Subject, IReadOnlyList<HistoryEntry> Lines, Conclusion Conclusion)
{
    /// <summary>The history as the text has it, where one entry may stand for several.</summary>
    public IReadOnlyList<HistoryEntry> Shown { get; init; } = Lines;

    /// <summary>Null unless the subject is a typed task, a part, or has parts.</summary>
    public PartTree? Tree { get; init; }

    /// <summary>Null unless the subject is a task that was announced.</summary>
    public TaskCalls? Calls { get; init; }

    /// <summary>The job that is the subject, or of which the subject is a call; else null.</summary>
    public JobTrace? Job { get; init; }

    /// <summary>The critical path of a job as lines of text; empty for other subjects.</summary>
    public string Table { get; init; } = "";

    /// <summary>The explanation as text: the conclusion, where the time went, and the history.</summary>
    /// <param name="clock">Labels instants; null for the time since the start of the run.</param>
    public string ToText(SimTimeFormatter? clock = null)
    {
        clock ??= SimTimeFormatter.Elapsed;
        StringBuilder text = new StringBuilder(Conclusion.Sentence.ToRoundedText(clock)).Append('\n');
        AppendParts(text);
        text.Append(Table.Length > 0 ? "\n" : "").Append(Table);
        AppendTree(text, clock);
        AppendHistory(text, clock);
        return text.ToString();
    }

    private void AppendParts(StringBuilder text)
    {
        if (Conclusion.Parts.Count == 0)
        {
            return;
        }

        text.Append("\nWhere the time went:\n");
        int width = Conclusion.Parts.Max(part => part.Use.Length);
        foreach (TimePart part in Conclusion.Parts)
        {
            text.Append("  ").Append(part.Use.PadRight(width)).Append("  ");
            text.Append(Readable.RoundedTime(part.Seconds)).Append('\n');
        }
    }

    private void AppendTree(StringBuilder text, SimTimeFormatter clock)
    {
        if (Tree is null)
        {
            return;
        }

        static string NameOf(TreeLine line) => new string(' ', 2 * line.Depth) + Readable.OneLine(line.Task ?? "");
        string StateOf(TreeLine line) => Readable.OneLine(line.State.ToRoundedText(clock));
        TreeLine[] lines = [.. Tree.Lines()];
        int names = lines.Max(line => NameOf(line).Length);
        int states = lines.Max(line => StateOf(line).Length);
        text.Append("\nTree of ").Append(Subject).Append(Tree.Parent is null ? ":" : $", a part of {Tree.Parent}:");
        foreach (TreeLine line in lines)
        {
            string row = line.Task is null
                ? NameOf(line) + StateOf(line)
                : $"{NameOf(line).PadRight(names)}  {StateOf(line).PadRight(states)}  {line.Values}";
            text.Append("\n  ").Append(row.TrimEnd());
        }

        text.Append('\n');
    }

    private void AppendHistory(StringBuilder text, SimTimeFormatter clock)
    {
        if (Shown.Count == 0)
        {
            return;
        }

        string TimeOf(HistoryEntry line) => clock.LabelOf(line.At);
        int width = Shown.Max(line => TimeOf(line).Length);
        text.Append("\nHistory of ").Append(Subject).Append(':');
        int next = 0;
        while (next < Shown.Count)
        {
            (int length, int times) = Repetition.At(Shown, next);
            foreach (HistoryEntry line in Shown.Skip(next).Take(length))
            {
                string time = clock.HasClockTimes ? TimeOf(line).PadRight(width) : TimeOf(line).PadLeft(width);
                text.Append("\n  ").Append(time).Append("  ").Append(line.Sentence.ToRoundedText(clock));
            }

            next += length * times;
            if (times > 1)
            {
                string often = $"{Readable.Count(times)} times, until {TimeOf(Shown[next - 1])}";
                string indent = new(' ', width);
                text.Append(length == 1 ? $" ({often})" : $"\n  {indent}  (these {length} steps {often})");
            }
        }

        text.Append('\n');
    }
}

/// <summary>An entry of a history, with the agent that acted or is affected, if any.</summary>
internal sealed record HistoryEntry(SimTime At, EntryKind Kind, AgentId Agent, Sentence Sentence)
{
    /// <summary>Why an agent refused a call, missed it or lost a task; null for other entries. Neighbours with the same
    /// reason are merged.</summary>
    public Sentence? Reason { get; init; }
}

/// <summary>The kinds of entries. Entries with equal times are shown in this order. JSON output has their names.
/// </summary>
internal enum EntryKind
{
    /// <summary>A task became known.</summary>
    Release,

    /// <summary>An agent crashed, restarted or left.</summary>
    Failure,
    Reannouncement,
    Plan,
    Call,
    Bid,
    Refusal,

    /// <summary>A message was lost or arrived too late.</summary>
    Loss,
    Award,
    Defeat,
    Work,
    End,
}

/// <summary>Why a task was late or not completed, or a summary of an agent's work.</summary>
internal sealed record Conclusion(ExplanationOutcome Outcome, Cause Cause, Sentence Sentence)
{
    /// <summary>Where the time of a late task went, from its announcement on; empty for other outcomes.</summary>
    public IReadOnlyList<TimePart> Parts { get; init; } = [];

    /// <summary>The decisive one first.</summary>
    public IReadOnlyList<Diagnosis> Causes { get; init; } = [];

    /// <summary>Who did the task or held it last, or the agent that is explained.</summary>
    public AgentId Agent { get; init; } = AgentId.None;

    /// <summary>When the task ended; null for the end of the run.</summary>
    public SimTime? At { get; init; }

    public SimDuration Late { get; init; }

    /// <summary>Divides the time of a task, which few readers need; null if its events are unknown.</summary>
    public Func<TimeDivision>? Divide { get; init; }

    /// <summary>How an agent spent the run.</summary>
    public IReadOnlyList<(AgentTimeUse Use, SimDuration Took)> AgentTime { get; init; } = [];
}

/// <summary>How an agent spends its time. JSON output has their names.</summary>
internal enum AgentTimeUse
{
    Work,
    Down,
    OffDuty,
    Idle,
}

/// <summary>What a part of a task's time was spent on, in words, and how long it was.</summary>
internal sealed record TimePart(string Use, double Seconds);

internal enum ExplanationOutcome
{
    /// <summary>The task was completed, before its deadline if it had one.</summary>
    Done,
    Late,
    NotDone,

    /// <summary>The run has no such task or agent.</summary>
    Unknown,

    /// <summary>The explanation is about an agent.</summary>
    Agent,
}

/// <summary>Causes for the outcome of a task or a bid. JSON output has their names.</summary>
internal enum Cause
{
    None,
    OutOfRange,

    /// <summary>Agents lack a skill, or are not permitted to do the task.</summary>
    NoSkill,

    /// <summary>Agents have no capacity or budget left.</summary>
    Full,

    /// <summary>The task could not be completed within its time window.</summary>
    TooLate,
    MessageLost,

    /// <summary>A bid arrived after the round was decided.</summary>
    BidTooLate,
    Crash,
    /// <summary>Another agent's bid was better.</summary>
    Outbid,
    NobodyCalled,

    /// <summary>A central plan omitted the task or scheduled it late.</summary>
    Plan,

    /// <summary>The task waited for a predecessor.</summary>
    Input,

    /// <summary>The holder did other tasks first.</summary>
    Queue,

    /// <summary>The duration of the work itself.</summary>
    Work,

    /// <summary>The time window of the task was not open.</summary>
    Window,
    Travel,
    Traffic,
    SetUp,

    /// <summary>Data or parts were on their way to the holder.</summary>
    Transfer,

    /// <summary>The holder's shift was closed.</summary>
    Shift,
    Maintenance,
    SlowDown,

    /// <summary>The task waited with an agent that did not do it.</summary>
    EarlierHolder,

    /// <summary>What the run's audit has found out from the whole run.</summary>
    Audit,
    Cancelled,
    RunEnded,

    /// <summary>A user's bid function refused the task.</summary>
    Declined,
    Other,
}

/// <summary>Sorts entries by time, then by <see cref="EntryKind"/>, then by insertion.</summary>
internal sealed class Timeline
{
    private readonly List<HistoryEntry> _entries = [];

    public IReadOnlyList<HistoryEntry> Entries => [.. _entries.OrderBy(e => e.At).ThenBy(e => e.Kind)];

    public void Add(SimTime at, EntryKind kind, AgentId agent, Sentence text, Sentence? reason = null) =>
        _entries.Add(new HistoryEntry(at, kind, agent, text) { Reason = reason });

    /// <summary>Adds a step that may not have been reached: its time is then <see cref="SimTime.Never"/>.</summary>
    public void AddIfReached(SimTime at, EntryKind kind, AgentId agent, Sentence text)
    {
        if (at < SimTime.Never)
        {
            _entries.Add(new HistoryEntry(at, kind, agent, text));
        }
    }
}
