using System.Globalization;
using System.Reflection;
using Spectre.Console;
using TaskSwarm.App.Clusters;
using TaskSwarm.App.Output;
using TaskSwarm.Cluster;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Store;

namespace TaskSwarm.App.Runs;

/// <summary>A finished run with the data for its report.</summary>
/// <param name="Run">The run's own name.</param>
/// <param name="Result">Its result.</param>
/// <param name="Settings">The host settings.</param>
/// <param name="WallSeconds">Duration in real time.</param>
/// <param name="Reproduce">The command that repeats the run on the sequential host.</param>
internal sealed record RunReport(
    string Run, RunResult Result, HostSettings Settings, double WallSeconds, string Reproduce)
{
    /// <summary>Whether the run is in a store.</summary>
    public bool IsStored { get; init; }

    /// <summary>Whether its events are kept, which the page needs.</summary>
    public bool HasEvents { get; init; }

    /// <summary>The store's failure; null if the run is stored completely, or was not to be stored.</summary>
    public StoreException? Trouble { get; init; }

    /// <summary>The synchronisation cost of a cluster's nodes; null if the run was not executed on a cluster.</summary>
    public ClusterCost? Cluster { get; init; }

    /// <summary>The program's version with its commit.</summary>
    public static string Version { get; } =
        typeof(RunReport).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion;

    /// <summary>The run's outcome as one word. A run that violated an invariant, or missed its purpose for good,
    /// has failed, even if the kernel completed it.</summary>
    public string Outcome => Result.Outcome switch
    {
        RunOutcome.Failed => "failed",
        _ when Result.Violations.Count > 0 || Shortfall.IsFailure(Result) => "failed",
        RunOutcome.Interrupted => "interrupted",
        _ => "completed",
    };

    /// <summary>What the run did not achieve.</summary>
    public Shortfall Shortfall => Shortfall.Of(Result);

    /// <summary>The exit code, which depends on the outcome and on the store's failure.</summary>
    public int ExitCode => (Outcome, Trouble) switch
    {
        ("failed", _) => App.ExitCode.Failed,
        (_, StoreException trouble) =>
            IsStored && trouble.LeavesRunResumable ? App.ExitCode.Interrupted : App.ExitCode.Failed,
        ("interrupted", _) => App.ExitCode.Interrupted,
        _ => App.ExitCode.Done,
    };

    /// <summary>The report of a new run. A run without a store is named by its scenario, its seed, and its start
    /// time.</summary>
    public static RunReport Of(RecordedRun run, HostSettings settings, string reproduce, ClusterCost? cost = null)
    {
        Simulation simulation = run.Result.Simulation;
        DateTime started = DateTime.UtcNow - run.Wall;
        string name = run.Id ?? string.Create(
            CultureInfo.InvariantCulture, $"{simulation.Name}-{simulation.Seed}-{started:yyyyMMdd'T'HHmmss'.'fff'Z'}");
        return new RunReport(name, run.Result, settings, run.Wall.TotalSeconds, reproduce)
        {
            IsStored = run.Id is not null,
            Trouble = run.Trouble,
            Cluster = cost,
        };
    }
}

/// <summary>Reports runs as a summary or as JSON, and continues stored runs.</summary>
/// <param name="terminal">The terminal.</param>
/// <param name="json">Whether to print one JSON object instead of a summary.</param>
/// <param name="all">Whether a summary has all metrics.</param>
/// <param name="store">The store option; null for the user's default store.</param>
internal sealed class RunOutput(Terminal terminal, bool json, bool all, string? store)
{
    /// <summary>What to suggest beside the steps that every stored run allows.</summary>
    public IReadOnlyList<NextStep> Further { get; init; } = [];

    /// <summary>Resumes or forks a stored run, and reports it.</summary>
    /// <param name="run">The run, or the parent of the fork.</param>
    /// <param name="simulation">The run's last simulation.</param>
    /// <param name="host">The host settings.</param>
    /// <param name="id">The run's id, or that of the new fork.</param>
    /// <param name="make">Executes the run.</param>
    /// <returns>The exit code.</returns>
    public int Make(
        PersistedRun run, Simulation simulation, HostSettings host, string id,
        Func<RunRequest, Task<RecordedRun>> make)
    {
        string reproduce = ShellCommand.Verify(id, store);
        RecordedRun made = ProgressDisplay.During(terminal, simulation, (interrupts, started) => make(new RunRequest
        {
            Id = id,
            File = run.Description.File,
            Host = host,
            Keep = run.Record.Keep,
            Version = RunReport.Version,
            Reproduce = reproduce,
            Started = started,
            Notice = terminal.Error.WriteLine,
            Cancellation = interrupts,
        }).GetAwaiter().GetResult());
        return Show(RunReport.Of(made, host, reproduce) with { HasEvents = run.Gap is null });
    }

    /// <summary>Resumes or forks a stored run on cluster nodes, and reports it.</summary>
    /// <param name="nodes">The nodes.</param>
    /// <param name="run">The run, or the parent of the fork.</param>
    /// <param name="scenario">The scenario with which it continues.</param>
    /// <param name="simulation">The simulation of that scenario.</param>
    /// <param name="host">The host settings for the report.</param>
    /// <param name="id">The run's id, or that of the new fork.</param>
    /// <param name="fork">The fork; null to resume the run itself.</param>
    /// <returns>The exit code.</returns>
    public int MakeByNodes(
        ClusterRunSettings nodes, PersistedRun run, ScenarioSegment scenario, Simulation simulation, HostSettings host,
        string id, ForkOrder? fork = null)
    {
        string reproduce = ShellCommand.Verify(id, store);
        var cluster = new ClusterRun(terminal, nodes, store);
        RunOrder order = cluster.Order(id, run.Description.File, scenario, run.Record.Keep, reproduce) with
        {
            Fork = fork,
            IsForked = fork is not null || run.Description.Scenarios.Count > 1,
        };
        return Show(RunReport.Of(cluster.Make(order, simulation), host, reproduce, cluster.Cost) with
        {
            HasEvents = run.Gap is null,
        });
    }

    /// <summary>Shows the summary of a stored run, or how to resume it if it has none.</summary>
    /// <returns>The exit code of the original run.</returns>
    public int Show(PersistedRun run)
    {
        if (run.Ending is StoredEnding ending)
        {
            return Show(new RunReport(
                run.Record.Id, ending.Result, ending.Settings, ending.WallSeconds, ending.Reproduce)
            {
                IsStored = true,
                HasEvents = run.Gap is null,
            });
        }

        terminal.Error.WriteLine($"Run {run.Record.Id} was cut off before its end, so it has no summary yet.");
        terminal.Error.WriteLines(ShellCommand.ResumeHint(terminal, run.Record.Id, store));
        return ExitCode.Interrupted;
    }

    /// <summary>Reports a run, and how to reproduce its failure or to resume it.</summary>
    /// <param name="report">The run.</param>
    /// <param name="logFile">The log with the details of a failure; null if there is none.</param>
    /// <returns>The exit code.</returns>
    public int Show(RunReport report, string? logFile = null)
    {
        if (json)
        {
            terminal.Out.WriteLine(RunJson.Of(report));
        }
        else if (all)
        {
            terminal.DrawOut(console => RunSummary.WriteAll(console, report));
        }
        else
        {
            terminal.DrawOut(console => RunSummary.Write(console, report));

            // An interrupted run has one next step, which follows below.
            NextSteps.Write(
                terminal, report.ExitCode == ExitCode.Interrupted ? [] : [.. NextSteps.Of(report, store, Further)]);
        }

        if (report.Result.Failure is RunFailure failure)
        {
            terminal.DrawError(console => WriteFailure(console, failure, logFile));

            // Not wrapped, so that the command can be copied.
            terminal.Error.WriteLines(
                ["See it again with:", "  " + ShellCommand.AsStarted(terminal, report.Reproduce)]);
        }

        if (report.Trouble is StoreException trouble)
        {
            terminal.Error.WriteLine(trouble.Message);
        }

        if (report.IsStored && report.ExitCode == ExitCode.Interrupted)
        {
            terminal.Error.WriteLines(ShellCommand.ResumeHint(terminal, report.Run, store));
        }

        return report.ExitCode;
    }

    /// <summary>Reports why a run failed, with everything needed to reproduce the failure.</summary>
    /// <param name="console">The console.</param>
    /// <param name="failure">The failure.</param>
    /// <param name="logFile">The log with the details; null to write them to a separate file.</param>
    public static void WriteFailure(IAnsiConsole console, RunFailure failure, string? logFile)
    {
        Grid grid = Terminal.NamedValues();
        void Add(string name, string value) => grid.AddRow(new Text(name), new Text(value));
        Add("agent", failure.Agent);
        Add("at", $"{Readable.Time(failure.Time.Seconds)} of simulated time");
        Add("event", failure.Event);
        Add("error", failure.Message);
        Add("seed", failure.Seed.ToString(CultureInfo.InvariantCulture));
        Add("details", logFile
            ?? FailureDetails.Write($"{failure.Agent} at {failure.Time} on {failure.Event}", failure.Details)
            ?? "not kept: the folder for temporary files cannot be written");
        console.WriteLine();
        console.MarkupLine("[bold red]The run stopped on an error[/]");
        console.Write(grid);
    }
}
