using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Reports;
using TaskSwarm.Reports.Explain;
using TaskSwarm.Store;

namespace TaskSwarm.App.Runs;

/// <summary>Why the first late tasks of a stored run were late: the decisive causes that <c>explain</c> gives.
/// </summary>
internal static class LateCauses
{
    private const int MaxTasks = 3;

    /// <summary>The causes take a pass over the stored events, for which the summary of a larger run would wait for
    /// seconds.</summary>
    private const long MaxEvents = 500_000;

    /// <returns>A line by task; empty if the run's events are not at hand.</returns>
    public static Dictionary<TaskId, string> Of(RunReport report, RunArchive? archive)
    {
        if (archive is null || report is not { IsStored: true, HasEvents: true, Trouble: null }
            || report.State != RunState.Completed || report.Result.Events > MaxEvents
            || LateTasks.Known(report.Result).Take(MaxTasks).ToArray() is not [_, ..] late
            || archive.FindAsync(report.Run).GetAwaiter().GetResult() is not { Gap: null } run)
        {
            return [];
        }

        var explainer = new Explainer(new StoredHistory(archive, run), late.Select(task => task.Id), []);
        var clock = SimTimeFormatter.Of(report.Result.Simulation);
        Dictionary<TaskId, string> lines = [];
        foreach (TaskRecord task in late)
        {
            if (explainer.Explain(task.Id, task.Name).Conclusion
                is { Outcome: ExplanationOutcome.Late, Causes: [var cause, ..] } conclusion)
            {
                Sentence line = $"{task.Name}: {conclusion.Late} late, because {cause.Clause}";
                lines[task.Id] = line.ToRoundedText(clock);
            }
        }

        return lines;
    }
}
