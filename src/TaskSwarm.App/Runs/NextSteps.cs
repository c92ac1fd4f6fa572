using TaskSwarm.App.Output;
using TaskSwarm.App.Scenarios;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Reports;
using TaskSwarm.Scenarios;

namespace TaskSwarm.App.Runs;

/// <summary>A command that a summary suggests: what it is good for, in a word or two, and its arguments.</summary>
internal sealed record NextStep(string Purpose, IReadOnlyList<string> Words);

/// <summary>What to do after a run: commands that work for it as they stand.</summary>
internal static class NextSteps
{
    /// <summary>The steps that a stored run allows, with further ones that only the command which made it
    /// knows.</summary>
    public static IEnumerable<NextStep> Of(RunReport report, string? store, IReadOnlyList<NextStep> further)
    {
        if (!report.IsStored || report.Trouble is not null)
        {
            return further;
        }

        string[] where = ShellCommand.StoreWithoutPassword(store);
        NextStep[] watch = report.HasEvents ? [new("watch", ["view", report.Run, .. where])] : [];
        NextStep[] explain = Subject(report) is { Length: > 0 } subject
            ? [new("ask why", ["explain", report.Run, .. subject, .. where])]
            : [];
        return [.. watch, .. explain, .. further, new("see all", ["runs", "show", report.Run, "--all", .. where])];
    }

    /// <summary>The comparison of a run's strategy with another one of its kind, or of peers with a centre; empty if
    /// there is none.</summary>
    public static NextStep[] Compare(ScenarioCatalog catalog, RunOptions options, Simulation simulation)
    {
        string[] compare =
            ["compare", ShippedScenarios.AsTyped(options.File), .. ShellCommand.Changes(options.Overrides)];
        if (simulation.HasPeers)
        {
            return [new("compare", [.. compare, "--initiators", "centre,election,peers"])];
        }

        // "learned" needs a policy, and "static" may need a table.
        string? other = catalog.Kinds.FirstOrDefault(k => k.Name == simulation.Kind)?.StrategiesFrom(catalog.Strategies)
            .Select(s => s.Name).Except([simulation.Strategy, "learned", "static"]).FirstOrDefault();
        return other is null ? [] : [new("compare", [.. compare, "--strategies", $"{simulation.Strategy},{other}"])];
    }

    /// <summary>The sweep over some values, <c>path=a,b,c</c>, with the other changes of a run; none for no values.
    /// </summary>
    public static NextStep[] Sweep(RunOptions options, string values)
    {
        if (values.Length == 0)
        {
            return [];
        }

        string path = values.Split('=')[0];
        IEnumerable<string> others = options.Overrides.Set.Where(set => set.Split('=')[0] != path);
        string[] changes = ShellCommand.Changes(options.Overrides with { Set = [.. others, values] });
        return [new("sweep", ["sweep", ShippedScenarios.AsTyped(options.File), .. changes, "--plot", "sweep.png"])];
    }

    /// <summary>The commands that go on from the plan of an interrupted run.</summary>
    public static string[] FromPlan(Terminal terminal, RunOptions options, string file)
    {
        string Run(params IEnumerable<string> words) => "  " + ShellCommand.AsStarted(terminal, ShellCommand.Of(
        [
            .. ShellCommand.RunWords(ShippedScenarios.AsTyped(options.File), options.Overrides),
            .. options.Tables.Words, .. ShellCommand.StoreWithoutPassword(options.Store), "--from-plan", file, .. words,
        ]));

        // Whoever started from a plan still wants few changes.
        string[] price =
            options.Fleet.Words.Intersect(["--from-plan", "--move-price"]).Any() ? [] : ["--move-price", "0"];
        return
        [
            "Drive it with:", Run(options.Fleet.Without("--from-plan", "--move-price", "--pin").Append("--as-is")),
            "Improve it with:", Run(options.Fleet.Without("--from-plan").Concat(price)),
        ];
    }

    /// <summary>Writes the steps, never wrapped, so that they can be copied.</summary>
    public static void Write(Terminal terminal, IReadOnlyList<NextStep> steps)
    {
        if (steps.Count > 0)
        {
            terminal.Out.WriteLines(["", "Next:"]);
            terminal.Out.WriteLines(steps.Select(
                step => $"  {step.Purpose,-8}  {ShellCommand.AsStarted(terminal, ShellCommand.Of(step.Words))}"));
        }
    }

    /// <summary>What is most worth explaining: the agent that threw, a task that is not done, a late one, or the one
    /// that took longest; without tasks, an agent. Where tasks are steps of jobs, it is a job.</summary>
    private static string[] Subject(RunReport report)
    {
        static TaskRecord? Longest(IEnumerable<TaskRecord> tasks) => tasks.MaxBy(t => t.EndedAt - t.Release);

        RunResult result = report.Result;
        if (result.Failure is RunFailure failure && result.AgentNames.Contains(failure.Agent))
        {
            return ["--agent", failure.Agent];
        }

        if (report.HasEvents && result.Simulation.Facts is IJobs jobs && WorstJob(jobs, report) is int job)
        {
            return [jobs.GraphOf(job).Name];
        }

        TaskRecord? task = report.Shortfall.Undone is [var undone, ..]
            ? undone.Tasks[0]
            : Longest(LateTasks.Known(result)) ?? Longest(result.Ledger.Tasks.Where(t => t.State == TaskState.Done));
        if (task is not null)
        {
            return [task.Name];
        }

        return result.AgentNames is [string first, ..] ? ["--agent", first] : [];
    }

    /// <summary>The job of an undone task, or else the one whose tasks took longest together, or else the first.
    /// </summary>
    private static int? WorstJob(IJobs jobs, RunReport report) => report.Shortfall.Undone is [var undone, ..]
        ? jobs.JobOf(undone.Tasks[0].Id)
        : report.Result.Ledger.Tasks.Where(task => jobs.JobOf(task.Id) is not null).GroupBy(task => jobs.JobOf(task.Id))
            .MaxBy(tasks => tasks.Max(task => task.EndedAt) - tasks.Min(task => task.Release))?.Key
            ?? jobs.Jobs.Min(job => (int?)job.Job);
}
