using System.CommandLine;
using Serilog.Core;
using TaskSwarm.App.Clusters;
using TaskSwarm.App.Comparisons;
using TaskSwarm.App.Learning;
using TaskSwarm.App.Output;
using TaskSwarm.App.Robustness;
using TaskSwarm.App.Scenarios;
using TaskSwarm.App.Viewing;
using TaskSwarm.Cluster.Jobs;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Answers;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Hosting.Telemetry;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Reports.Pictures;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Store;

namespace TaskSwarm.App.Runs;

/// <summary><c>run</c>: runs a scenario and reports the result.</summary>
internal sealed class RunCommand(Terminal terminal, ScenarioCatalog catalog)
{
    private readonly Argument<string> _file =
        Options.FileArgument("Scenario file, a table of orders with --vehicles, or outcomes of models");

    private readonly TableOptions _tables = new();

    private readonly MatrixOption _matrix = new();

    private readonly OutcomeOptions _outcomes = new();

    private readonly Option<string?> _seed = Options.Seed();

    private readonly Option<string?> _strategy = Options.Text(
        "--strategy", "S",
        $"Allocation strategy; see '{CommandLine.Program} kinds' (default: the scenario's)");

    private readonly Option<double?> _effort = Options.NumberAboveZero(
        "--effort", 10_000, "Factor on the work of planning (default: the scenario's, or 1)");

    private readonly Option<string?> _duration = Options.Text(
        "--duration", "T", "Simulated duration, such as 90s or 2h (default: the scenario's)");

    private readonly Option<string[]> _set = Options.Set(
        "Override a scenario value, such as network.loss=1% (repeatable)");

    private readonly OnTimeOptions _onTime = new(terminal);
    private readonly HostOptions _host = new();
    private readonly OutsideOptions _outside = new();

    private readonly Option<string?> _format = Options.Format("a summary");

    private readonly Option<bool> _all = Options.AllMetrics();
    private readonly Option<bool> _strict = RunOutput.StrictOption();

    private readonly Option<string?> _plot = Options.Text(
        "--plot", "FILE.png|svg|csv", "Plot the run, or write its curves as CSV");

    private readonly Option<string?> _plan = Options.Text(
        "--plan", "FILE.json", "Write the executed plan, for benchmark checkers");

    private readonly StoreOption _store = new(terminal, catalog, mayBeNone: true);

    private readonly Option<string?> _keep = Options.Choice(
        "--keep", "Store all events, snapshots and digests, or only the summary (default: events)",
        "events", "snapshots", "summary");

    private readonly Option<bool> _view = ViewCommand.OptionOfRuns();

    private readonly TrainingOptions _training = new();

    private readonly ClusterRunOptions _nodes = new();

    private readonly Option<bool> _restart = Options.Flag(
        "--restart", "With nodes and --store none: restart the run when a node is lost");

    private readonly Option<bool> _detach = Options.Detach();
    private readonly Option<Uri?> _otlp = TelemetryOptions.Otlp();

    private readonly LogOptions _log = new();

    private FleetOptions Fleet => field ??= new(_store);

    public Command Build() => new DocumentedCommand(
        "run", "Run a scenario", "run v-formation",
        "run city-couriers --seed 7 --plot couriers.png",
        "run orders.csv --vehicles vehicles.csv", "run day.yaml --from-plan last --drop-vehicle van-2",
        "run outcomes.csv --budget 0.15", "run scenario.yaml --set network.loss=1% --set 'faults[0].at=20s'",
        "run scenario.yaml --format json --host sequential > result.json", "run scenario.yaml --nodes 3",
        "run scenario.yaml --store postgresql://me@db/runs --keep snapshots")
    {
        _file, _seed, _strategy, _duration, _set, _view, _plot, _effort,
        new OptionGroup("Results") { _format, _all, _strict, _plan, _store, _keep },
        new OptionGroup("Tables and maps")
        {
            _tables.Vehicles, _tables.Choices, _tables.Mapping.All, _tables.Streets, _matrix.File,
        },
        new OptionGroup("Plans of fleets") { Fleet.All, _onTime.Share, _onTime.Fit },
        new OptionGroup("Models and outside programs") { _outcomes.All, _training.Policy, _outside.All },
        new OptionGroup("Threads and clusters") { _host.All, _nodes.All, _restart, _detach },
        new OptionGroup("Logs and help") { _log.All, _otlp },
    }.Does(parsed => Make(parsed, Read(parsed) with
    {
        Tables = (parsed.GetValue(_tables.Vehicles), _tables.Read(parsed), _tables.Words(parsed)),
        Mapping = _tables.Mapping.Read(parsed),
        Fleet = Fleet.Read(parsed),
        OnTime = parsed.GetValue(_onTime.Share),
    }));

    /// <summary><c>train</c>: the same with agents that learn.</summary>
    public Command BuildTraining() => new DocumentedCommand(
        "train", "Train the agents of a scenario and save their policy as ONNX",
        "train two-players --episodes 60000 --out policy.onnx",
        "run two-players --policy policy.onnx",
        "train signals.yaml --out 'signals/{agent}.onnx' --plot curve.png")
    {
        _file, _training.Out, _training.Episodes, _seed, _strategy, _duration, _set, _training.Policy, _view, _host.All,
        _format, _all, _strict, _plot, _store, _keep, _nodes.All, _restart, _otlp, _log.All,
    }.Does(parsed => Make(parsed, _training.Change(parsed, Read(parsed))));

    private int Make(ParseResult parsed, RunOptions options)
    {
        using TelemetryExport? export = TelemetryOptions.Start(parsed.GetValue(_otlp));
        bool json = parsed.GetValue(_format) == "json";
        bool detaches = JobClient.Detaches(parsed, _detach, options.Nodes);
        var output = new RunOutput(terminal, json, parsed.GetValue(_all), options.Store)
        {
            Nodes = options.Nodes,
            IsStrict = parsed.GetValue(_strict),
            PlanAdvice = file => NextSteps.FromPlan(terminal, options, file),
        };
        ExternalQuerySettings outside = _outside.Read(parsed, terminal, hasNodes: options.Nodes is not null);
        options = options with
        {
            Outside = outside,
            AllowKeys = simulation => _outside.AllowKeys(parsed, terminal, outside.Keys, simulation.ChatEndpoints),
        };
        ReplacedSettings.Warn(terminal, options.Overrides with { Set = parsed.GetValue(_set) ?? [] });
        return new ScenarioRun(terminal, catalog, options, output, detaches).Make();
    }

    private RunOptions Read(ParseResult parsed)
    {
        LogSettings log = _log.Read(parsed, keepsOutputFree: parsed.GetValue(_format) == "json");
        string[] travel = [.. _matrix.Set(parsed), .. _tables.Set(parsed)];
        IEnumerable<string> effort = Options.Given(parsed, [_effort]).Select(words => "allocation.effort=" + words[1]);
        return new RunOptions(
            parsed.GetRequiredValue(_file),
            _training.WithPolicy(parsed, new ScenarioOverrides
            {
                Set =
                [
                    .. travel, .. _outcomes.Set(parsed), .. _onTime.Fitted(parsed), .. parsed.GetValue(_set) ?? [],
                    .. effort,
                ],
                Seed = parsed.GetValue(_seed),
                Duration = parsed.GetValue(_duration),
                Strategy = parsed.GetValue(_strategy),
            }),
            _host.Read(parsed), log)
        {
            Nodes = _nodes.Read(parsed, _host) is { } nodes
                ? nodes with
                {
                    Restarts = parsed.GetValue(_restart),
                    Log = log,
                }
                : null,
            IsWatched = parsed.GetValue(_view),
            Plot = parsed.GetValue(_plot),
            Plan = parsed.GetValue(_plan),
            Store = parsed.GetValue(_store),
            Keep = Enum.Parse<RunKeep>(parsed.GetValue(_keep) ?? "events", ignoreCase: true),
        };
    }
}

internal sealed record RunOptions(string File, ScenarioOverrides Overrides, HostSettings Host, LogSettings Log)
{
    /// <summary>For a table of orders: that of vehicles, how to read both, and the options that say so.</summary>
    public (string? Vehicles, TableChoices? Choices, string[] Words) Tables { get; init; } = (null, null, []);

    public ExternalQuerySettings Outside { get; init; } = new();

    /// <summary>Lets the user allow the API keys of the loaded scenario.</summary>
    public Action<Simulation> AllowKeys { get; init; } = static _ => { };

    public MappingRequest Mapping { get; init; } = new();

    public FleetChanges Fleet { get; init; } = new([]);

    /// <summary>The share of days on which each stop is to be in time; null to plan without slack.</summary>
    public double? OnTime { get; init; }

    public bool IsWatched { get; init; }

    /// <summary>The file for the plot; null for none.</summary>
    public string? Plot { get; init; }

    /// <summary>The file for the plan; null for none.</summary>
    public string? Plan { get; init; }

    /// <summary>The file for the trained policy; null if agents do not learn.</summary>
    public string? TrainedPolicy { get; init; }

    /// <summary>The store; null for the user's default store, <c>none</c> for no store.</summary>
    public string? Store { get; init; }

    public RunKeep Keep { get; init; }

    /// <summary>The nodes that execute the run; null for this process alone.</summary>
    public ClusterRunSettings? Nodes { get; init; }
}

/// <summary>One run from the command line: validates the input, shows progress, and reports the result.</summary>
internal sealed class ScenarioRun(
    Terminal terminal, ScenarioCatalog catalog, RunOptions options, RunOutput output, bool detaches)
{
    private bool _isPunctual = true;

    private bool NeedsReaders => options.Plot is not null || options.Plan is not null;

    /// <returns>The exit code.</returns>
    /// <exception cref="UsageException">The options cannot be fulfilled; nothing was started.</exception>
    public int Make()
    {
        if (options is { IsWatched: true, Store: StoreOption.None })
        {
            throw new UsageException("--view: the page reads the run from its store; expected no --store none");
        }

        if (options is { IsWatched: true, Keep: not RunKeep.Events })
        {
            throw new UsageException(
                $"--view: the page shows the run's events; expected no --keep {options.Keep.Word()}");
        }

        OutputFile.RequirePlot(options.Plot);
        OutputFile.Require(options.Plan, mayReplace: true, "--plan");
        OutputFile.Require(options.TrainedPolicy, mayReplace: true, "--out");

        // Open the database and the log while the scenario is loaded: each takes about as long.
        Task<RunStore>? opening = options.Store == StoreOption.None || detaches
            ? null
            : Task.Run(() => StoreOption.OpenAsync(terminal, options.Store, create: true));
        Task<Logger> logging = Task.Run(() => LoggingSetup.Open(options.Log, terminal.Error));
        HostSettings host = options.Host;
        if (options.Nodes is null)
        {
            host = host.Started(logging, terminal.Outside);
            Rehearsal.Begin(host with { Actors = null, Pace = null }, isStored: opening is not null);
        }

        try
        {
            return Make(logging, opening, host);
        }
        catch (Exception e) when (CommandLine.IsBug(e))
        {
            LoggingSetup.WriteFailure(
                logging.GetAwaiter().GetResult(), $"{e.GetType().Name}: {e.Message}", e.ToString());
            throw;
        }
        finally
        {
            CloseAsync(opening).GetAwaiter().GetResult();
            LoggingSetup.Close(logging);
        }
    }

    private static async Task CloseAsync(Task<RunStore>? opening)
    {
        try
        {
            await (opening is null ? ValueTask.CompletedTask : (await opening).DisposeAsync());
        }
        catch (StoreException)
        {
            // The failure has already been reported where the store was used.
        }
    }

    private int Make(Task<Logger> logging, Task<RunStore>? opening, HostSettings host)
    {
        var input = new InputFile(catalog, options.File)
        {
            Other = options.Tables.Vehicles,
            Choices = options.Tables.Choices,
            Mapping = options.Mapping,
            Overrides = options.Overrides,
            MostWarnings = detaches ? int.MaxValue : output.LeaveAssumptionsToWarnings(),
        };
        ImportResult read = input.Read();
        ScenarioResult loaded = input.Load(terminal, read, options.Fleet);
        Simulation simulation = loaded.Simulation ?? throw new UsageException(
            (read.ScenarioAt(options.File) is { } text ? TrainedPolicies.Objection(catalog, options, text) : null)
            ?? ScenarioCommands.Problems(loaded));

        // Check before the run, which may take long, whether the requested outputs are possible.
        if (options.Plan is not null && !simulation.CreateReaders().OfType<IPlanSource>().Any())
        {
            throw new UsageException($"--plan: scenarios of kind {simulation.Kind} have no plan to write");
        }

        simulation = (loaded = WithSlack(loaded)).Simulation!;
        LearningDisplay? learning = null;
        if (options.TrainedPolicy is { } policy)
        {
            TrainedPolicies.Require(simulation, policy);
            simulation = (learning = new LearningDisplay(simulation)).Simulation;
            loaded = loaded with { Simulation = simulation };
        }

        Brief(simulation.Briefing?.Invoke());
        RunStore? store = Opened(opening);
        var service = new RunService(logging.GetAwaiter().GetResult());
        RunArchive? archive = store is null ? null : new RunArchive(store, catalog.Loader, service);
        var spec = new RunSpec(RunReport.Version)
        {
            File = options.File,
            Keep = options.Keep,
            Reproduce = ShellCommand.Run(options.File, options.Overrides, simulation.Seed)
                + string.Concat(options.Tables.Words.Concat(options.Fleet.Words)
                    .Concat(options.OnTime is { } share ? ["--on-time", FormattableString.Invariant($"{share}")] : [])
                    .Concat(options.Fleet.Run is null ? [] : ShellCommand.StoreWithoutPassword(options.Store))
                    .Select(word => " " + ShellCommand.Quote(word))),
        };
        options.AllowKeys(simulation);
        var request = new RunRequest(spec, HostOptions.For(host, simulation)) { Outside = options.Outside };
        var scenario = new ScenarioSegment(0, loaded.Document, loaded.Companions, []);
        ClusterRun? cluster = options.Nodes is null ? null : new(terminal, options.Nodes, options.Store);
        if (detaches)
        {
            using var client = new JobClient(terminal, options.Nodes!);
            if (DivisionAdvice.For(simulation, options.Nodes!) is string advice)
            {
                terminal.Error.WriteLine(advice);
            }

            var job = new JobOrder(null, cluster!.Order(request, scenario) with { Store = null });
            var row = new JobRow(spec.Id, "run", simulation.Name) { Submission = Submission.Now() };
            return client.Detach(new JobChange(row, [], job), output.IsJson, options.Store);
        }

        int Execute() => Report(archive, cluster is not null
            ? cluster.Make(request, cluster.Order(request, scenario) with { OmitsReaders = !NeedsReaders }, simulation)
            : output.Follow(
                request, simulation,
                followed => archive?.RunAsync(loaded, followed) ?? Task.FromResult(service.Run(simulation, followed)),
                learning is null ? null : learning.Line));
        return options.IsWatched
            ? RunPage.During(terminal, catalog, archive!, options.Store, spec.Id, Execute)
            : Execute();
    }

    private ScenarioResult WithSlack(ScenarioResult loaded)
    {
        if (options.OnTime is { } share)
        {
            (loaded, string[] verdict, _isPunctual) =
                OnTimeOptions.Plan(terminal, PortableScenario.Of(catalog.Loader, options.File, loaded), share);
            (output.IsJson || detaches ? terminal.Error : terminal.Out).WriteLines([.. verdict, ""]);
        }

        return loaded;
    }

    /// <summary>JSON has the output to itself, and scripts expect no other text unless something is wrong.</summary>
    private void Brief(Briefing? briefing)
    {
        if (briefing is { Lines: [_, ..] lines } && (briefing.HasWarnings || !output.IsJson))
        {
            (output.IsJson || detaches ? terminal.Error : terminal.Out).WriteLines([.. lines, ""]);
        }
    }

    /// <summary>The store, if the run is to be stored. Throws if it cannot be used.</summary>
    private static RunStore? Opened(Task<RunStore>? opening)
    {
        try
        {
            return opening?.GetAwaiter().GetResult();
        }
        catch (StoreException e)
        {
            throw new UsageException(e.Message, "To run without a store, use --store none.");
        }
    }

    /// <summary>Writes the requested files and reports the run. If a file cannot be written, the command
    /// fails.</summary>
    private int Report(RunArchive? archive, RunReport report)
    {
        bool isWritten = true;
        void Try(string? file, Func<string, string?> write) =>
            isWritten &= file is null || OutputFile.Report(terminal, file, write(file), written: null) == ExitCode.Done;

        Try(options.Plot, file => OutputFile.Write(file, draft =>
        {
            Figure[] figures = [RunPicture.Of(report.Result)];
            RunPicture.WarnOfMissingLetters(terminal, file, figures);
            PlotFile.Save(figures, draft);
        }));
        Try(options.TrainedPolicy, file => TrainedPolicies.Write(terminal, report.Result, file));
        Try(options.Plan, file => report.Result.Reader<IPlanSource>() is IPlanSource plans
            ? OutputFile.WriteText(file, plans.PlanJson())
            : "the node that had the plan was lost; repeat the run");
        int code = output.Show(
            report, archive, options.Log.File,
            options.Fleet.Run is string earlier
                ? [new("changes", ["diff", earlier, report.Run, .. ShellCommand.StoreWithoutPassword(options.Store)])]
                : Comparisons(report));
        if (code == ExitCode.Interrupted)
        {
            terminal.Error.WriteLines(Unfinished(report));
        }

        return code == ExitCode.Done && (!isWritten || (output.IsStrict && !_isPunctual)) ? ExitCode.Failed : code;
    }

    /// <summary>Says that the files of an interrupted run stay as they are, and how to get its final policy.</summary>
    private IEnumerable<string> Unfinished(RunReport report)
    {
        foreach (string file in new[] { options.Plot, options.Plan, options.TrainedPolicy }.OfType<string>())
        {
            yield return $"{file} has only the run so far; resuming does not write it again.";
        }

        if (report.IsStored && options.TrainedPolicy is string policy)
        {
            yield return "After resuming, save the policy with:";
            yield return "  " + ShellCommand.AsStarted(terminal, ShellCommand.Of(
                ["policy", report.Run, "--out", policy, .. ShellCommand.StoreWithoutPassword(options.Store)]));
        }
    }

    private NextStep[] Comparisons(RunReport report)
    {
        Simulation simulation = report.Result.Simulation;
        if (simulation.Sweep is string values)
        {
            return NextSteps.Sweep(options, values);
        }

        return IsComparable(report) ? NextSteps.Compare(catalog, options, simulation) : [];
    }

    /// <summary>Whether <c>compare</c> can repeat the run: it takes scenario files only, and does not train.</summary>
    private bool IsComparable(RunReport report) =>
        report.Result.Failure is null && options is { TrainedPolicy: null, OnTime: null }
            && !ShellCommand.IsPipe(options.File)
        && options.Fleet.Given is [] && Path.GetExtension(options.File).ToLowerInvariant() is ".yaml" or ".yml" or "";
}
