using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Hosting.Runs;

/// <summary>The unfinished tasks, run-wide problems and audit findings of a run. Reports list these first, because a
/// run counts as completed when its time is over, however much was done.</summary>
/// <param name="Tasks">Number of all tasks.</param>
/// <param name="Undone">The tasks that are not done, the most frequent reason first.</param>
/// <param name="Troubles">What went wrong with the whole run, such as a gridlock.</param>
internal sealed record Shortfall(int Tasks, IReadOnlyList<UndoneTasks> Undone, IReadOnlyList<string> Troubles)
{
    /// <summary>The first findings of the audit, one sentence each.</summary>
    public IReadOnlyList<string> Findings { get; init; } = [];

    public int FindingCount { get; init; }

    public int Count => Undone.Sum(u => u.Tasks.Count);

    /// <summary>Whether everything was done, and the audit found nothing.</summary>
    public bool IsNone => Undone.Count + Troubles.Count + FindingCount == 0;

    /// <summary>A short summary, such as <c>3 of 20 tasks not done</c>; empty if there is nothing to report.</summary>
    public string Text => TextWith("task");

    /// <summary>As <see cref="Text"/>, with a kind's own word for a task.</summary>
    public string TextWith(string task) => string.Join("; ", Troubles
        .Prepend(FindingCount == 0 ? "" : Readable.Of(FindingCount, "audit finding"))
        .Append(Count == 0 ? "" : $"{Readable.Count(Count)} of {Readable.Of(Tasks, task)} not done")
        .Where(t => t != ""));

    /// <summary>Collects the unfinished tasks and problems of a run. Open tasks of an interrupted run are left out,
    /// since that run can be resumed.</summary>
    public static Shortfall Of(RunResult result)
    {
        bool isOver = result.Outcome != RunOutcome.Interrupted;
        return new Shortfall(result.Ledger.Count, UndoneTasks.Of(result), isOver ? TroublesOf(result) : [])
        {
            Findings = Sentences(result.Audit?.Findings, SimTimeFormatter.Of(result.Simulation).LabelOf),
            FindingCount = result.Audit?.Count ?? 0,
        };
    }

    /// <summary>The problems that affect the whole run. An agent's exception comes first, since it may have caused the
    /// others.</summary>
    public static string[] TroublesOf(RunResult result)
    {
        string[] troubles = [.. result.Readers.OfType<ITroubleSource>().SelectMany(r => r.Troubles)];
        if (AgentError.FirstSurvivedBy(result) is not { } error)
        {
            return troubles;
        }

        string time = SimTimeFormatter.Of(result.Simulation).LabelOf(error.Time);
        return [$"{error.Message} (first error, in {result.AgentNames[error.Agent.Index]} at {time})", .. troubles];
    }

    /// <summary>Whether a run reached its end, but a reader of its scenario kind reports that the mission failed.
    /// </summary>
    public static bool IsFailure(RunResult result) =>
        result.Outcome == RunOutcome.Completed && result.Readers.OfType<ITroubleSource>().Any(r => r.HasFailed);

    /// <summary>Formats each audit finding as a sentence, with its time if it has one.</summary>
    public static string[] Sentences(IEnumerable<AuditFinding>? findings, Func<SimTime, string> timeOf) =>
    [
        .. (findings ?? []).Select(finding => $"{finding.Subject} {finding.Text}"
            + (finding.At is { } at ? $" (at {timeOf(at)})" : "")),
    ];
}
