using System.CommandLine;
using System.Globalization;
using System.Reflection;
using Spectre.Console;
using TaskSwarm.App.Clusters;
using TaskSwarm.App.Output;
using TaskSwarm.Cluster;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Store;

namespace TaskSwarm.App.Runs;

internal sealed record RunReport(string Run, StoredRunResult Ending)
{
    public RunResult Result => Ending.Result;

    public HostSettings Settings => Ending.Settings;

    public double WallSeconds => Ending.WallSeconds;

    public bool IsStored { get; init; }

    /// <summary>Whether its events are kept, which the page needs.</summary>
    public bool HasEvents { get; init; }

    /// <summary>The store's failure; null if the run is stored completely, or was not to be stored.</summary>
    public StoreException? Trouble { get; init; }

    /// <summary>The synchronisation cost of a cluster's nodes; null if the run was not executed on a cluster.</summary>
    public ClusterCost? Cluster { get; init; }

    /// <summary>The planning during which the run was interrupted; null if there was none.</summary>
    public PlanningProgress? Planning { get; init; }

    /// <summary>See <see cref="LateCauses"/>.</summary>
    public IReadOnlyDictionary<TaskId, string> WhyLate { get; init; } = new Dictionary<TaskId, string>();

    /// <summary>The program's version with its commit.</summary>
    public static string Version { get; } =
        typeof(RunReport).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion;

    /// <summary>The version that made the run: for a stored run it need not be this program's.</summary>
    public string MadeBy { get; init; } = Version;

    /// <summary>Null unless it continues the run of another version, from which it may differ.</summary>
    public VersionAdvice? VersionAdvice { get; init; }

    /// <summary>Completed, failed or interrupted.</summary>
    public RunState State => RunVerdict.Of(Result).State;

    /// <summary>The run's outcome as one word.</summary>
    public string Outcome => State.Word();

    /// <inheritdoc cref="SummaryRules.Planning"/>
    public string? RoutePlanning => SummaryFacts.RulesOf(Result).Planning(Result.Metrics);

    public Shortfall Shortfall => Shortfall.Of(Result);

    /// <summary>What the audit found to be late, a sentence each.</summary>
    public string[] Delays => Shortfall.Sentences(Result.Audit?.Delays, SimTimeFormatter.Of(Result.Simulation).LabelOf);

    public bool IsLate => SummaryFacts.Late(Result).Length > 0 || Delays.Length > 0;

    /// <summary>The exit code, which depends on the outcome and on the store's failure. A run that has stopped for
    /// want of an answer is lost without a store.</summary>
    public int ExitCode => (State, Trouble) switch
    {
        (RunState.Failed, _) => App.ExitCode.Failed,
        (_, StoreException trouble) =>
            IsStored && trouble.LeavesRunResumable ? App.ExitCode.Interrupted : App.ExitCode.Failed,
        (RunState.Interrupted, _) when !IsStored && Result.Ending.Data is not CommonEnding.Interrupted =>
            App.ExitCode.Failed,
        (RunState.Interrupted, _) => App.ExitCode.Interrupted,
        _ => App.ExitCode.Done,
    };

    /// <summary>The report of a new run. A run without a store is named by its scenario, its seed, and its start
    /// time.</summary>
    public static RunReport Of(RecordedRun run, RunKeep keep)
    {
        Simulation simulation = run.Result.Simulation;
        DateTime started = DateTime.UtcNow - TimeSpan.FromSeconds(run.Ending.WallSeconds);
        string name = run.Id ?? string.Create(
            CultureInfo.InvariantCulture, $"{simulation.Name}-{simulation.Seed}-{started:yyyyMMdd'T'HHmmss'.'fff'Z'}");
        return new RunReport(name, run.Ending)
        {
            IsStored = run.Id is not null,
            Trouble = run.Trouble,
            HasEvents = keep == RunKeep.Events,
        };
    }
}

/// <summary>Shows runs while they go on, and reports them as a summary or as JSON.</summary>
/// <param name="terminal">The terminal.</param>
/// <param name="json">Whether to print one JSON object instead of a summary.</param>
/// <param name="all">Whether a summary has all metrics.</param>
/// <param name="store">The store option; null for the user's default store.</param>
internal sealed class RunOutput(Terminal terminal, bool json, bool all, string? store)
{
    private int _warned;

    public bool IsJson => json;

    /// <summary>Whether a finding of the audit, a shortfall or lateness makes the exit code 1.</summary>
    public bool IsStrict { get; init; }

    /// <summary>The nodes that execute the run; null for this process.</summary>
    public ClusterRunSettings? Nodes { get; init; }

    /// <summary>Says how to go on from the file of an interrupted planning.</summary>
    public Func<string, IEnumerable<string>> PlanAdvice { get; init; } =
        static _ => ["Run the scenario from it: --as-is drives it, --move-price 0 improves it."];

    /// <summary>Executes a run in this process, with a progress display that stops it on Ctrl-C.</summary>
    /// <param name="request">The run.</param>
    /// <param name="simulation">Its last simulation.</param>
    /// <param name="make">Executes it.</param>
    /// <param name="line">The line of the display; null for the usual one.</param>
    public RunReport Follow(
        RunRequest request, Simulation simulation, Func<RunRequest, Task<RecordedRun>> make,
        Func<TimeSpan, int, string>? line = null)
    {
        RunProgress? progress = null;
        RecordedRun made = ProgressDisplay.During(terminal, simulation, (interrupts, started) => make(
            request with
            {
                Started = begun => started(progress = begun),
                Notice = terminal.Error.WriteLine,
                Cancellation = interrupts,
            }).GetAwaiter().GetResult(), line);
        return RunReport.Of(made, request.Spec.Keep) with { Planning = progress?.Computation as PlanningProgress };
    }

    /// <summary>Makes a stored run of a trial, which has no scenario file of its own.</summary>
    public RunReport Repeat(RunArchive archive, string file, ScenarioResult loaded)
    {
        Simulation simulation = loaded.Simulation ?? throw new UsageException(loaded.Problems);
        var spec = new RunSpec(RunReport.Version) { File = file };
        var request = new RunRequest(
            spec with { Reproduce = ShellCommand.Verify(spec.Id, store) }, new HostSettings(HostKind.Sequential, 1, 1));
        return Follow(request, simulation, followed => archive.RunAsync(loaded, followed));
    }

    /// <summary>Each assumption is printed once: in the summary, unless that goes to a file or a pipe, where people
    /// may not see it.</summary>
    /// <returns>How many of the first ones the caller is to warn of.</returns>
    public int LeaveAssumptionsToWarnings()
    {
        _warned = all || (terminal.Error.IsWatched && terminal.OutInColour) ? 0 : RunSummary.MaxAssumptions;
        return json ? int.MaxValue : _warned;
    }

    /// <summary>Shows the summary of a stored run, or how to resume it if it has none.</summary>
    /// <returns>The exit code of the original run.</returns>
    public int Show(PersistedRun run, RunArchive? archive)
    {
        if (run.Ending is StoredRunResult ending)
        {
            var report = RunReport.Of(new RecordedRun(run.Record.Id, ending), run.Record.Keep);
            return Show(report with { MadeBy = run.Record.Version }, archive);
        }

        terminal.Error.WriteLine($"Run {run.Record.Id} was interrupted, so it has no summary yet.");
        terminal.Error.WriteLines(ShellCommand.ResumeHint(terminal, run.Record.Id, store, Nodes));
        return ExitCode.Interrupted;
    }

    /// <summary>Reports a run, and how to reproduce its failure or to resume it.</summary>
    /// <param name="report">The run.</param>
    /// <param name="archive">Has the run's events; null if none has.</param>
    /// <param name="logFile">The log with the details of a failure; null if there is none.</param>
    /// <param name="further">What to suggest beside the steps that every stored run allows.</param>
    /// <returns>The exit code.</returns>
    public int Show(
        RunReport report, RunArchive? archive, string? logFile = null, params IReadOnlyList<NextStep> further)
    {
        report = json ? report : report with { WhyLate = LateCauses.Of(report, archive) };
        if (json)
        {
            terminal.Out.WriteLine(RunJson.Of(report));
        }
        else if (all)
        {
            RunSummary.Write(terminal, report, all: true);
        }
        else
        {
            RunSummary.Write(terminal, report, store: store, warned: _warned);

            // An interrupted run has one next step, which follows below.
            NextSteps.Write(
                terminal, report.ExitCode == ExitCode.Interrupted ? [] : [.. NextSteps.Of(report, store, further)]);
        }

        if (report.Result.Failure is RunFailure failure)
        {
            terminal.DrawError(
                console => WriteFailure(console, failure, logFile, SimTimeFormatter.Of(report.Result.Simulation)));

            // Not wrapped, so that the command can be copied.
            terminal.Error.WriteLines(
                ["To reproduce:", "  " + ShellCommand.AsStarted(terminal, report.Ending.Reproduce)]);
        }

        if (report.Trouble is StoreException trouble)
        {
            terminal.Error.WriteLine(trouble.Message);
        }

        bool isCorrectable =
            report is { Trouble: null, Result: { Failure: not null, Outcome: RunOutcome.Interrupted } };
        if (report.IsStored && (report.ExitCode == ExitCode.Interrupted || isCorrectable))
        {
            terminal.Error.WriteLines(ShellCommand.ResumeHint(terminal, report.Run, store, Nodes));
        }

        if (report is { State: RunState.Interrupted, Planning: { } planning }
            && InterruptedPlan.Save(terminal, planning, ImportText.SafeName(report.Result.Simulation.Name)) is { } file)
        {
            terminal.Error.WriteLines(PlanAdvice(file));
        }

        return IsStrict && report.ExitCode == ExitCode.Done && (!report.Shortfall.IsNone || report.IsLate)
            ? ExitCode.Failed
            : report.ExitCode;
    }

    public static Option<bool> StrictOption() =>
        Options.Flag("--strict", "Exit with 1 if the audit finds something, or anything is undone or late");

    /// <summary>Reports why a run failed, with everything needed to reproduce the failure.</summary>
    /// <param name="console">The console.</param>
    /// <param name="failure">The failure.</param>
    /// <param name="logFile">The log with the details; null to write them to a separate file.</param>
    /// <param name="clock">The clock of the run.</param>
    public static void WriteFailure(IAnsiConsole console, RunFailure failure, string? logFile, SimTimeFormatter clock)
    {
        Grid grid = Terminal.NamedValues();
        void Add(string name, string value) => grid.AddRow(new Text(name), new Text(value));
        Add("agent", failure.Agent);
        Add("at", clock.LabelOf(failure.Time) + (clock.HasClockTimes ? "" : " of simulated time"));
        Add("event", failure.Event);
        Add("error", failure.Message);
        Add("seed", failure.Seed.ToString(CultureInfo.InvariantCulture));
        Add("details", logFile
            ?? FailureDetails.Write($"{failure.Agent} at {failure.Time} on {failure.Event}", failure.Details)
            ?? "not saved: the temporary folder is not writable");
        console.WriteLine();
        console.MarkupLine("[bold red]The run stopped on an error[/]");
        console.Write(grid);
    }
}
