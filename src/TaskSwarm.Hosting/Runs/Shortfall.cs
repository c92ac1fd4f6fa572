using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Hosting.Runs;

/// <summary>
/// What a run did not achieve, with reasons. Reports begin with it, because a run completes when its time is over,
/// whatever was done by then.
/// </summary>
/// <param name="Tasks">Number of all tasks.</param>
/// <param name="Undone">The tasks that are not done, the most frequent reason first.</param>
/// <param name="Troubles">What the scenario's kind says of the whole run, such as a gridlock.</param>
internal sealed record Shortfall(int Tasks, IReadOnlyList<UndoneTasks> Undone, IReadOnlyList<string> Troubles)
{
    /// <summary>Number of tasks that are not done.</summary>
    public int Count => Undone.Sum(u => u.Tasks.Count);

    /// <summary>Whether everything was done.</summary>
    public bool IsNone => Undone.Count + Troubles.Count == 0;

    /// <summary>The shortfall in a few words; empty without one.</summary>
    public string Text => string.Join("; ", Troubles.Append(
        Count == 0 ? "" : $"{Readable.Count(Count)} of {Readable.Of(Tasks, "task")} not done").Where(t => t != ""));

    /// <summary>The shortfall of a run. Tasks that are open in an interrupted run are not part of it: it can go on.
    /// </summary>
    public static Shortfall Of(RunResult result)
    {
        bool isOver = result.Outcome != RunOutcome.Interrupted;
        return new Shortfall(
            result.Ledger.Count,
            [.. result.Ledger.Undone(isOver).Select(g => new UndoneTasks(g.Key, [.. g]))],
            isOver ? [.. result.Readers.OfType<ITroubleSource>().SelectMany(r => r.Troubles)] : []);
    }

    /// <summary>Whether a run reached its end, but its kind calls it a failure.</summary>
    public static bool IsFailure(RunResult result) =>
        result.Outcome == RunOutcome.Completed && result.Readers.OfType<ITroubleSource>().Any(r => r.HasFailed);
}

/// <summary>Tasks that are not done for the same reason.</summary>
/// <param name="Reason">The reason.</param>
/// <param name="Tasks">The tasks, by number.</param>
internal sealed record UndoneTasks(string Reason, IReadOnlyList<TaskRecord> Tasks);
