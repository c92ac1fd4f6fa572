using System.CommandLine;
using Serilog.Core;
using TaskSwarm.App.Clusters;
using TaskSwarm.App.Output;
using TaskSwarm.App.Scenarios;
using TaskSwarm.App.Swarms;
using TaskSwarm.App.Viewing;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Hosting.Telemetry;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;

namespace TaskSwarm.App.Runs;

/// <summary><c>resume</c>: continues an interrupted run.</summary>
internal sealed class ResumeCommand(Terminal terminal, ScenarioCatalog catalog)
{
    private readonly ContinuationOptions _options = new(terminal, catalog);

    public Command Build() => new DocumentedCommand(
        "resume", "Resume an interrupted run", "resume k7f2",
        "resume k7f2 --nodes 3")
    {
        _options.Run, _options.All,
    }.Does(parsed => _options.Use(parsed, Resume));

    private int Resume(Continuation from)
    {
        PersistedRun run = from.Run;
        if (run.HasEnded)
        {
            terminal.Error.WriteLine($"Run {run.Record.Id} has ended; there is nothing to resume.");
            return _options.Output(from).Show(run, from.Archive);
        }

        // If the user joins a cluster, that cluster may be executing the run; the command then shows its progress.
        if (from.Nodes is { JoinsCluster: false } && run.Record.State == RunState.Running)
        {
            throw new UsageException(
                $"Run {run.Record.Id} is running in another process. Wait until it ends, or stop it.");
        }

        run.Timeline.RequireFiles();
        return _options.Execute(
            from, run.Timeline.Last, run.Description.Scenarios[^1], fork: null,
            request => from.Archive.ResumeAsync(run, request));
    }
}

/// <summary><c>fork</c>: creates a run that shares another run's past and continues with a changed scenario.</summary>
internal sealed class ForkCommand(Terminal terminal, ScenarioCatalog catalog)
{
    private readonly ContinuationOptions _options = new(terminal, catalog);

    private readonly Option<WrittenInstant?> _at = WrittenInstant.OptionOf(
        "--at", "Simulated time or clock time at which to fork: 20min, 11:00");

    private readonly Option<string[]> _set = Options.Set(
        "Override a scenario value from then on, such as 'faults[0].at=2h' (repeatable)");

    public Command Build()
    {
        _at.Required = true;
        return new DocumentedCommand(
            "fork", "Fork a stored run at a given time, with changes to its scenario",
            "fork k7f2 --at 20min --set 'faults[]={ at: 21min, crash: van-2, repair: 5min }'",
            "fork k7f2 --at 20min --set allocation.strategy=mip", "diff k7f2 NEW")
        {
            _options.Run, _at, _set, _options.All,
        }.Does(parsed => _options.Use(parsed, Fork));
    }

    private int Fork(Continuation from)
    {
        SimTime at = from.Parsed.GetValue(_at)!.In(from.Run, terminal.Error);
        var changes = new ScenarioOverrides { Set = from.Parsed.GetValue(_set) ?? [] };
        ScenarioResult changed = from.Archive.ForkedScenario(from.Run, at, changes);
        if (changed.Notes.Count > 0)
        {
            ScenarioResult same = from.Archive.ForkedScenario(from.Run, at, ScenarioOverrides.None);
            terminal.Error.WriteLines(changed.Notes.Except(same.Notes));
        }

        return _options.Execute(
            from, changed.Simulation ?? throw new UsageException(ScenarioCommands.Problems(changed)),
            new ScenarioSegment(at.Micros, changed.Document, changed.Companions, changes.Set),
            new ForkOrder(from.Run.Record.Id, at.Micros, changes.Set),
            async request => (await from.Archive.ForkAsync(from.Run, at, changes, request)).Run!);
    }
}

internal sealed class ContinuationOptions(Terminal terminal, ScenarioCatalog catalog)
{
    private readonly HostOptions _host = new();
    private readonly ClusterRunOptions _nodes = new();
    private readonly OutsideOptions _outside = new();
    private readonly LogOptions _log = new();
    private readonly Option<string?> _format = Options.Format("a summary");
    private readonly Option<bool> _all = Options.AllMetrics();
    private readonly Option<bool> _strict = RunOutput.StrictOption();
    private readonly Option<bool> _view = ViewCommand.OptionOfRuns();
    private readonly StoreOption _store = new(terminal, catalog);

    public Argument<string> Run { get; } = StoreOption.Run();

    public IReadOnlyList<Option> All =>
        [_format, _all, _strict, _view, _store, .. _host.All, .. _nodes.All, .. _outside.All, .. _log.All];

    /// <summary>Opens the stored run for a command, and returns its exit code.</summary>
    public int Use(ParseResult parsed, Func<Continuation, int> use)
    {
        LogSettings log = _log.Read(parsed, keepsOutputFree: parsed.GetValue(_format) == "json");
        ClusterRunSettings? nodes = _nodes.Read(parsed, _host) is { } given ? given with { Log = log } : null;
        Task<Logger> logging = Task.Run(() => OpenLog(log));
        try
        {
            return _store.Use(
                parsed, Run, (archive, run) => use(new Continuation(parsed, archive, run, nodes)), logging);
        }
        finally
        {
            LoggingSetup.Close(logging);
        }
    }

    /// <summary>A bad configuration does not keep a stored run from going on, unless a log is asked for.</summary>
    private Logger OpenLog(LogSettings log)
    {
        try
        {
            return LoggingSetup.Open(log, terminal.Error);
        }
        catch (LogSetupException e) when (log is { Level: null, File: null })
        {
            terminal.Error.WriteLine($"warning: {e.Message}");
            return LoggingSetup.Open(LogSettings.Quiet, terminal.Error);
        }
    }

    public RunOutput Output(Continuation from) => new(
        terminal, from.Parsed.GetValue(_format) == "json", from.Parsed.GetValue(_all), from.Parsed.GetValue(_store))
    {
        Nodes = from.Nodes,
        IsStrict = from.Parsed.GetValue(_strict),
    };

    /// <summary>Continues the run or a fork of it, here or on nodes, and returns the exit code.</summary>
    /// <param name="from">The stored run.</param>
    /// <param name="simulation">The simulation with which it continues.</param>
    /// <param name="scenario">The scenario of that simulation.</param>
    /// <param name="fork">The fork; null to resume the run itself.</param>
    /// <param name="make">Executes the run in this process.</param>
    public int Execute(
        Continuation from, Simulation simulation, ScenarioSegment scenario, ForkOrder? fork,
        Func<RunRequest, Task<RecordedRun>> make)
    {
        (ParseResult parsed, RunArchive archive, PersistedRun run, ClusterRunSettings? nodes) = from;
        string? store = parsed.GetValue(_store);
        string id = fork is null ? run.Record.Id : RunStore.NewId();
        var spec = new RunSpec(RunReport.Version)
        {
            Id = id,
            File = run.Description.File,
            Keep = run.Record.Keep,
            Reproduce = ShellCommand.Verify(id, store),
        };
        var request = new RunRequest(spec, HostOptions.For(_host.Read(parsed), simulation))
        {
            Outside = _outside.Read(parsed, terminal, hasNodes: nodes is not null),
        };
        _outside.AllowKeys(parsed, terminal, request.Outside.Keys, simulation.ChatEndpoints);
        VersionCheck? versions = run.HasSameBuildAs(spec) ? null : new(terminal, from, store);
        terminal.Error.WriteLines(versions is null ? [] : KeptValues.Warnings(run, catalog));
        if (fork is not null && versions?.BeforeFork(fork, id) == false)
        {
            return ExitCode.Interrupted;
        }

        RunOutput output = Output(from);
        RunReport OnNodes(ClusterRun cluster)
        {
            bool isForked = fork is not null || run.Description.Scenarios.Count > 1;
            RunOrder order = cluster.Order(request, scenario) with { Fork = fork, IsForked = isForked };
            return cluster.Make(request, order, simulation);
        }

        int Show(RunReport report)
        {
            if (fork is not null && scenario.Changes.Count > 0 && report.Result.Digest == run.Record.Digest)
            {
                terminal.Error.WriteLine($"The changes had no effect on any agent of run {run.Record.Id}.");
            }

            return output.Show(
                (fork is null ? versions?.AfterResume(report) : versions?.AfterFork(report)) ?? report, archive);
        }

        request = request with { HasWarnedOfVersion = versions?.HasWarned == true };
        int Make() =>
            Show(nodes is null ? output.Follow(request, simulation, make) : OnNodes(new(terminal, nodes, store)));
        if (!parsed.GetValue(_view))
        {
            return Make();
        }

        _ = ViewCommand.Watchable(run);
        return RunPage.During(terminal, catalog, archive, store, id, Make);
    }
}

/// <summary>A command line with the stored run that it continues, and its nodes; null for this process.</summary>
internal sealed record Continuation(
    ParseResult Parsed, RunArchive Archive, PersistedRun Run, ClusterRunSettings? Nodes);
