using System.CommandLine;
using TaskSwarm.App.Clusters;
using TaskSwarm.App.Output;
using TaskSwarm.App.Scenarios;
using TaskSwarm.App.Viewing;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;

namespace TaskSwarm.App.Runs;

/// <summary><c>resume</c>: continues an interrupted run.</summary>
internal sealed class ResumeCommand(Terminal terminal, ScenarioCatalog catalog)
{
    private readonly Argument<string> _run = StoreOption.Run();
    private readonly HostOptions _host = new();
    private readonly ClusterRunOptions _nodes = new();
    private readonly Option<string?> _format = Options.Format("a summary");
    private readonly Option<bool> _all = Options.AllMetrics();
    private readonly Option<bool> _view = ViewCommand.OptionOfRuns();
    private readonly StoreOption _store = new(terminal, catalog);

    public Command Build() => new DocumentedCommand(
        "resume", "Go on with a run that was cut off, from the last epoch that was committed.", "resume k7f2",
        "resume k7f2 --nodes 3")
    {
        _run, _format, _all, _view, _store, _host.All, _nodes.All,
    }.Does(parsed =>
    {
        ClusterRunSettings? nodes = _nodes.Read(parsed, _host);
        return _store.Use(parsed, _run, (archive, run) => Resume(archive, run, parsed, nodes));
    });

    private int Resume(RunArchive archive, PersistedRun run, ParseResult parsed, ClusterRunSettings? nodes)
    {
        var output = new RunOutput(
            terminal, parsed.GetValue(_format) == "json", parsed.GetValue(_all), parsed.GetValue(_store));
        if (run.HasEnded)
        {
            terminal.Error.WriteLine($"Run {run.Record.Id} came to its end; there is nothing to go on with.");
            return output.Show(run);
        }

        // If the user joins a cluster, that cluster may be executing the run; the command then shows its progress.
        if (nodes is { JoinsCluster: false } && run.Record.State == RunState.Running)
        {
            throw new UsageException(
                $"Run {run.Record.Id} is being made by another process. Wait until it ends, or stop it.");
        }

        run.Timeline.RequireFiles();
        Simulation simulation = run.Timeline.Last;
        HostSettings host = HostOptions.For(_host.Read(parsed), simulation);
        string id = run.Record.Id;
        return ViewCommand.Show(terminal, catalog, archive, parsed, (_view, _store), run, id, () => nodes is null
            ? output.Make(run, simulation, host, id, request => archive.ResumeAsync(run, request))
            : output.MakeByNodes(nodes, run, run.Description.Scenarios[^1], simulation, host, id));
    }
}

/// <summary><c>fork</c>: creates a run that shares another run's past and continues with a changed scenario.</summary>
internal sealed class ForkCommand(Terminal terminal, ScenarioCatalog catalog)
{
    private readonly Argument<string> _run = StoreOption.Run();

    private readonly Option<SimTime?> _at = Options.Instant(
        "--at", "From when the new run may differ, in simulated time.");

    private readonly Option<string[]> _set = Options.Set(
        "Change any value of the scenario from then on, such as 'faults[0].at=2h'. May be given several times; without "
        + "it the new run is the old one.");

    private readonly HostOptions _host = new();
    private readonly ClusterRunOptions _nodes = new();
    private readonly Option<string?> _format = Options.Format("a summary");
    private readonly Option<bool> _all = Options.AllMetrics();
    private readonly Option<bool> _view = ViewCommand.OptionOfRuns();
    private readonly StoreOption _store = new(terminal, catalog);

    public Command Build()
    {
        _at.Required = true;
        return new DocumentedCommand(
            "fork", "Make a new run that shares a run's past and differs from an instant on.",
            "fork k7f2 --at 20min --set 'faults[]={ at: 21min, crash: van-2, repair: 5min }'",
            "fork k7f2 --at 20min --set allocation.strategy=mip", "diff k7f2 NEW")
        {
            _run, _at, _set, _format, _all, _view, _store, _host.All, _nodes.All,
        }.Does(parsed =>
        {
            ClusterRunSettings? nodes = _nodes.Read(parsed, _host);
            return _store.Use(parsed, _run, (archive, run) => Fork(archive, run, parsed, nodes));
        });
    }

    private int Fork(RunArchive archive, PersistedRun parent, ParseResult parsed, ClusterRunSettings? nodes)
    {
        var output = new RunOutput(
            terminal, parsed.GetValue(_format) == "json", parsed.GetValue(_all), parsed.GetValue(_store));
        SimTime at = parsed.GetValue(_at)!.Value;
        var changes = new ScenarioOverrides { Set = parsed.GetValue(_set) ?? [] };
        ScenarioResult changed = archive.ForkedScenario(parent, at, changes);
        Simulation simulation = changed.Simulation ?? throw new UsageException(ScenarioCommands.Problems(changed));
        HostSettings host = HostOptions.For(_host.Read(parsed), simulation);
        string id = RunStore.NewId();
        return ViewCommand.Show(terminal, catalog, archive, parsed, (_view, _store), parent, id, () => nodes is null
            ? output.Make(
                parent, simulation, host, id,
                async request => (await archive.ForkAsync(parent, at, changes, request)).Run!)
            : output.MakeByNodes(
                nodes, parent, new ScenarioSegment(at.Micros, changed.Document, changed.Companions, changes.Set),
                simulation, host, id, new ForkOrder(parent.Record.Id, at.Micros, changes.Set)));
    }
}
