using System.CommandLine;
using System.Globalization;
using TaskSwarm.App.Clusters;
using TaskSwarm.App.Fleets;
using TaskSwarm.App.Output;
using TaskSwarm.App.Runs;
using TaskSwarm.App.Scenarios;
using TaskSwarm.Cluster.Jobs;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Experiments.Storms;
using TaskSwarm.Experiments.Stress;
using TaskSwarm.Experiments.Sweeps;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Answers;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Answers;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;

namespace TaskSwarm.App.Comparisons;

/// <summary>One comparison from the command line: validates everything first, shows progress, and writes the
/// report.</summary>
internal sealed class ComparisonSession(
    Terminal terminal, ScenarioCatalog catalog, ComparisonOptions options, ParseResult parsed)
{
    private const int MaxHints = 8;

    private (JobClient Client, string Job)? _attached;

    /// <inheritdoc cref="ComparisonResult.Note"/>
    private string? _note;

    /// <summary>The scenario of the first column, if this command has planned the runs.</summary>
    private Simulation? _simulation;

    /// <summary>The design of a sweep; null for a comparison of strategies.</summary>
    public SweepDesign? Design { get; init; }

    /// <summary>The seeds, if they are not those of <c>--seeds</c>.</summary>
    public IReadOnlyList<ulong>? Seeds { get; init; }

    public int? StressRuns { get; init; }

    public int? Storms { get; init; }

    /// <summary>Executes a comparison. A column is a <c>strategy</c> or a <c>setting</c>.</summary>
    /// <returns>The exit code.</returns>
    public int Make(string file, string columnWord, IReadOnlyList<ComparisonColumn> columns) =>
        Make(options.Inputs.Of(parsed, [file]), columnWord, columns);

    /// <summary>Executes a comparison of each input with each column.</summary>
    /// <returns>The exit code.</returns>
    public int Make(IReadOnlyList<ComparedInput> inputs, string columnWord, IReadOnlyList<ComparisonColumn> columns)
    {
        string file = inputs[0].File;
        bool hasDays = options.Days.AreGiven(parsed);
        _ = options.Check(parsed, Design, StressRuns, hasDays);
        ClusterRunSettings? nodes = options.Nodes(parsed);
        bool detaches = JobClient.Detaches(parsed, options.Detach, nodes);
        if (columns is [])
        {
            throw new UsageException("--strategies: found none; expected names, such as contract-net,static");
        }

        string? duration = parsed.GetValue(options.Duration);
        columns = [.. columns.Select(c => c with { Overrides = c.Overrides with { Duration = duration } })];
        ReplacedSettings.Check(terminal, StressRuns is null ? columns : []);
        var planner = new ComparisonPlanner(
            terminal, catalog, options, parsed, StressRuns is null ? options.Seeds(parsed, Seeds) : null);
        ComparisonPlan plan = planner.Plan(inputs, columnWord, columns) with
        {
            Design = Design,
            StressRuns = StressRuns,
            Storms = Storms,

            // Between the many settings of a sample they say nothing, nor on one of many days.
            HasDivergences = StressRuns is null && !hasDays && Design is null or { Method: DesignMethod.Grid },
        };
        _simulation = planner.Simulation;
        if (planner.AsksOutside && Storms is not null && !parsed.GetValue(options.Outside.Stdio))
        {
            throw new UsageException(
                $"{file} asks outside its runs; storms can do that only with --ask-stdio, as through "
                + "taskswarm.stress. A C# class that is registered by AddBid or AddProtocol needs neither");
        }

        int? workers = parsed.GetValue(options.Workers);
        ExternalQuerySettings access = options.Outside.Read(parsed, terminal, hasNodes: nodes is not null);
        if (nodes is null)
        {
            options.Outside.AllowKeys(parsed, terminal, access.Keys, planner.ChatEndpoints);
            return MakeHere(plan, workers ?? Environment.ProcessorCount, access);
        }

        if (planner.AsksOutside)
        {
            throw new UsageException(
                $"{file} asks outside its runs, which share one limit; expected no --nodes or --seed-nodes");
        }

        JobChange job = options.JobOf(parsed, plan, catalog.Loader);
        using var client = new JobClient(terminal, nodes);
        return detaches
            ? client.Detach(job, parsed.GetValue(options.Format) == "json")
            : Make(plan, (made, stop) => client.Collect(job with { Results = [.. made.Results] }, made, stop));
    }

    private int MakeHere(ComparisonPlan plan, int workers, ExternalQuerySettings access)
    {
        using var outside = new ResponderSession(access, new ResponseCache());
        var here = new ComparisonService(catalog.Loader, plan.Scenarios)
        {
            TrialLimit = parsed.GetValue(options.TrialTimeout),
            GatewayFor = outside.GatewayFor,
        };
        int code = Make(plan, (made, stop) => here.Run(plan, workers, made, stop));
        terminal.Error.WriteLines(outside.Troubles.Select(static trouble => $"Runs have stopped: {trouble}"));
        if (code == ExitCode.Done)
        {
            outside.WarnOfUnusedRules();
        }

        return code;
    }

    /// <summary>Waits for a job of another command, and reports it as that would have.</summary>
    public int Attach(JobClient client, JobChange job)
    {
        _attached = (client, job.Row.Job);
        ComparisonPlan plan = job.Job!.Plan! with { Vocabulary = catalog.Loader.VocabularyOf(job.Job.Plan.Kind) };
        return Make(plan with { Metrics = options.Metrics(parsed) is [_, ..] own ? own : plan.Metrics }, (made, stop) =>
        {
            foreach (KeyValuePair<int, ResultsLine> result in job.Results)
            {
                made.End(result.Key, result.Value);
            }

            made.Earlier = made.Ended;
            client.Collect(job with { Job = null }, made, stop);
        });
    }

    private int Make(ComparisonPlan plan, Action<ComparisonProgress, CancellationToken> make)
    {
        if (plan.Storms is not null && parsed.GetValue(options.Plot) is string picture)
        {
            throw new UsageException($"--plot {picture}: storms have no plot; add it to the command of a failed storm");
        }

        SweepPlot? plot = options.Check(parsed, plan.Design, plan.StressRuns, plan.Sample is not null);
        string? resultsFile = parsed.GetValue(options.Results);
        using var signals = TerminationSignals.Announced(
            terminal, _attached is null ? "Stopping the active runs" : "Detaching from the job, which goes on");
        bool isKept = true;
        ComparisonProgress progress;
        using (ResultsFile? results = OpenResults(plan, reason =>
        {
            isKept = false;
            terminal.Error.WriteLine($"{resultsFile}: cannot be written ({reason}); continuing without saving runs");
        }))
        {
            progress = new ComparisonProgress(plan.Runs, results);
            if (results?.FormerRelease is string release)
            {
                _note = $"These runs are of {plan.Scenario} as version {release} shipped it. This version has changed "
                    + "the scenario, so no run was added. To run today's scenario, give --results another file.";
            }
            else
            {
                using var display = new ProgressDisplay(
                    terminal,
                    (elapsed, width) => plan.Storms is int storms
                        ? StatusLine.Of(plan.Scenario, new StormTrials(storms, progress.Results), elapsed, width)
                        : StatusLine.Of(plan.Scenario, progress, elapsed, width));
                make(progress, signals.Token);
            }
        }

        int code = plan.StressRuns is null
            ? Show(ResultOf(plan, progress.Results), plot)
            : Show(plan, progress.Results);
        if (!signals.Token.IsCancellationRequested)
        {
            return isKept ? code : ExitCode.Failed;
        }

        if (plan.StressRuns is null && _attached is null)
        {
            terminal.Error.WriteLine(resultsFile is not null && isKept
                ? $"The finished runs are saved in {resultsFile}; repeat the command to run the rest."
                : "Use --results FILE to save finished runs and resume after an interruption.");
        }

        return ExitCode.Interrupted;
    }

    private ComparisonResult ResultOf(ComparisonPlan plan, IReadOnlyDictionary<int, ResultsLine> results)
    {
        var build = new CountedBuild(results.Values, RunReport.Version);
        _note ??= build.Note is null ? null : $"{build.Note} {plan.Note}".TrimEnd();
        ComparisonResult result = plan.ResultOf(results, build);
        bool isForPrograms =
            options.FormatOf(parsed) is "json" or "csv" && parsed.GetValue(options.Plot) is null;
        if (plan.Sample is not null || isForPrograms)
        {
            return result;
        }

        // Few columns are asked for their clock, and a sweep may have a thousand.
        Lazy<SimTimeFormatter>[] clocks = [.. plan.Columns.Select((_, column) => new Lazy<SimTimeFormatter>(
            () => SimulationOf(plan, column) is { } simulation
                ? SimTimeFormatter.Of(simulation)
                : SimTimeFormatter.Elapsed))];
        return result with { Simulation = SimulationOf(plan, 0), ClockOf = column => clocks[column].Value };
    }

    /// <summary>Null if the scenario of a cluster's job needs a data set that this machine lacks.</summary>
    private Simulation? SimulationOf(ComparisonPlan plan, int column)
    {
        PlannedTrial trial = plan.TrialOf(column, 0);
        return (column == 0 ? _simulation : null)
            ?? plan.Scenarios[trial.Scenario].Load(catalog.Loader, trial.Overrides).Simulation;
    }

    /// <summary>A hash of the <see cref="ProgramData"/> of all columns; empty for a shipped kind.</summary>
    private string DataOf(ComparisonPlan plan)
    {
        if (!ProgramData.IsOfProgram(plan.Kind, catalog.Loader))
        {
            return "";
        }

        IEnumerable<string> columns = plan.Columns.Select((_, column) => SimulationOf(plan, column))
            .OfType<Simulation>().Select(simulation => ProgramData.HashOf(simulation, catalog.Loader));
        return StableHash.Of(string.Concat(columns)).ToString("x16", CultureInfo.InvariantCulture);
    }

    /// <summary>Reports a search for troubles.</summary>
    private int Show(ComparisonPlan plan, IReadOnlyDictionary<int, ResultsLine> results)
    {
        if (results.GetValueOrDefault(0) is not { Outcome: not RunState.Interrupted } calm)
        {
            return ExitCode.Interrupted;
        }

        if (calm.Digest is null)
        {
            throw new ClusterException($"{plan.File}: the run without a fault has no result: {calm.Reason}");
        }

        CalmRun CalmRun() => new(plan, calm, SimulationOf(plan, 0));
        if (plan.Storms is int storms && calm.Facts is { Error: null })
        {
            return Show(new StormReport(plan, CalmRun(), new StormTrials(storms, results)));
        }

        StressResult result = StressSearch.Of(plan, results) ?? throw new UsageException(
            $"{plan.File}: " + (calm.Facts is { Error: null }
                ? $"does no task, so there is no work to lose; '{CommandLine.Program} sweep' compares any metric"
                : $"fails without any further fault: {calm.Facts?.Error ?? calm.Reason}"));
        var report = new StressReport(plan, CalmRun(), result);
        terminal.Out.WriteLines(parsed.GetValue(options.Format) == "json" ? [report.Json()] : report.Lines());
        string? plot = parsed.GetValue(options.Plot);
        int written = plot is null ? ExitCode.Done : OutputFile.SavePlot(terminal, plot, report.Plot());
        bool loses = result.Worst.Any(trial => trial.Harm is { Fails: true } or { Undone: > 0 });
        return plan.Next(results) is not [] || (loses && parsed.GetValue(options.Strict)) ? ExitCode.Failed : written;
    }

    private int Show(StormReport report)
    {
        bool isJson = parsed.GetValue(options.Format) == "json";
        if (isJson && report.Unjudged is string warning)
        {
            terminal.Error.WriteLine(warning);
        }

        terminal.Out.WriteLines(isJson ? [report.Json()] : report.Lines());
        bool hasFailed = !report.IsComplete || (report.Failed > 0 && parsed.GetValue(options.Strict));
        return hasFailed ? ExitCode.Failed : ExitCode.Done;
    }

    /// <summary>Opens the file that keeps the runs; null if none is wanted.</summary>
    private ResultsFile? OpenResults(ComparisonPlan plan, Action<string> failed)
    {
        if (parsed.GetValue(options.Results) is not string file)
        {
            return null;
        }

        OutputFile.Require(file, mayReplace: true, "--results");
        if (new[] { options.Out, options.Plot }.FirstOrDefault(output => parsed.GetValue(output) is string path
            && Path.GetFullPath(path) == Path.GetFullPath(file)) is { } rival)
        {
            throw new UsageException($"--results {file}: {rival.Name} would overwrite it; name another file");
        }

        IScenarioKind kind = catalog.Kinds.Single(k => k.Name == plan.Kind);
        bool isShipped = plan.Text == kind.Template || ShippedScenarios.Has(plan.File, plan.Text);
        ResultsFile results =
            ResultsFile.Open(file, plan, ProgramBuild.Of(kind), DataOf(plan), isShipped, failed, out string why)
            ?? throw new UsageException($"--results {file}: {why}");
        if (results.FormerRelease is not null)
        {
            terminal.Error.WriteLine($"{file}: reporting its {Readable.Count(results.Runs.Count)} of "
                + $"{Readable.Of(plan.Runs, "run")}, made before an update changed {plan.Scenario}");
            return results;
        }

        if (results.Runs.Count > 0)
        {
            terminal.Error.WriteLine(
                $"{file}: {Readable.Count(results.Runs.Count)} of {Readable.Of(plan.Runs, "run")} already done"
                + (results.RunsOfOtherVersions is > 0 and int others
                    ? $", {Readable.Count(others)} of them by another build; use a new file to repeat all runs"
                    : ""));
        }

        if (results.OutdatedRuns > 0)
        {
            terminal.Error.WriteLine($"{file}: repeating {Readable.Of(results.OutdatedRuns, "run")} from before this "
                + "program or its data changed; the file keeps both");
        }

        if (results.DamagedLines > 0)
        {
            terminal.Error.WriteLine(
                $"{file}: {Readable.Of(results.DamagedLines, "damaged line")}; those runs will be repeated");
        }

        return results;
    }

    /// <returns>The exit code.</returns>
    public int Show(ComparisonResult result, SweepPlot? plot = null)
    {
        result = FindMetrics(result) with { Note = _note ?? result.Plan.Note };
        int written = Math.Max(Report(result), SavePlot(result, plot));
        ComparisonPlan plan = result.Plan;

        // The report counts the failed missions, which may be thousands; one of each column is enough to look into.
        IEnumerable<ComparedRun> missions = result.All.Where(r => r.HasMissedPurpose).DistinctBy(r => r.Column);
        IEnumerable<ComparedRun> broken = result.All.Where(r => r.Outcome == RunState.Failed && !r.HasMissedPurpose);
        foreach (ComparedRun run in broken.Concat(missions.Take(ComparisonPlanner.MaxReasons)))
        {
            ComparisonColumn column = plan.Columns[run.Column];
            ulong seed = plan.Seeds[run.Seed];
            terminal.Error.WriteLines(plan.File.Length == 0
                ? [$"{plan.ColumnWord} {column.Name}: {run.Reason}"]
                :
                [
                    $"{plan.ColumnWord} {column.Name}, seed {seed}: {run.Reason}",
                    "  " + (_attached is var (client, job)
                        ? client.CommandOf("replay", job, $"{plan.NumberOf(run.Column, run.Seed)}")
                        : TrialCommand.Sequential(plan, run)),
                ]);
        }

        if (_attached is var (attached, id) && broken.Any(static run => run.Digest is null))
        {
            terminal.Error.WriteLines(["Repeat the runs that have no result:", "  " + attached.CommandOf("retry", id)]);
        }

        return result.All.All(r => r.IsComplete) ? written : ExitCode.Failed;
    }

    /// <summary>Finds the requested metrics, also by the names that tables show. If no run has any of them, the result
    /// has the default selection: a long comparison is not made in vain for a wrong name.</summary>
    private ComparisonResult FindMetrics(ComparisonResult result)
    {
        IReadOnlyList<string> known = result.MetricNames;
        if (known.Count == 0 || result.Plan.Metrics.All(known.Contains))
        {
            return result;
        }

        var found = new List<string>();
        foreach (string metric in result.Plan.Metrics)
        {
            string[] names = [.. known.Where(key => key == metric || UndeclaredMetric.Of(key).Label == metric)];
            if (names.Length == 0)
            {
                names = [.. known.Where(key => result.LabelOf(key).Title == metric)];
            }

            found.AddRange(names);
            if (names.Length == 0)
            {
                string hint = Suggestion.DidYouMean(metric, known) ?? "expected a name such as " + string.Join(
                    ", ", known.OrderByDescending(n => n.AsSpan().CommonPrefixLength(metric)).Take(MaxHints));
                terminal.Error.WriteLine($"--metric {metric}: no such metric; {hint}");
            }
        }

        return result.In(found.Distinct());
    }

    private int SavePlot(ComparisonResult result, SweepPlot? sweep)
    {
        if (parsed.GetValue(options.Plot) is not string file)
        {
            return ExitCode.Done;
        }

        RunPlot plot = result.Plan.Sample is null
            ? sweep?.Of(result) ?? ComparisonPlot.Of(result, file)
            : new FleetReport(result).Plot();
        return OutputFile.SavePlot(terminal, file, plot);
    }

    private int Report(ComparisonResult result)
    {
        string? file = parsed.GetValue(options.Out);
        var page = new StringWriter(CultureInfo.InvariantCulture);
        Terminal screen = file is null
            ? terminal
            : new Terminal { Out = page, Error = terminal.Error, Width = terminal.Width };
        FleetReport? fleets = result.Plan.Sample is null ? null : new FleetReport(result);
        switch (options.FormatOf(parsed))
        {
            case "json":
                screen.Out.WriteLine(ComparisonJson.Of(result));
                break;
            case "csv":
                screen.Out.Write(ComparisonReport.Csv(result));
                break;
            case "markdown":
                screen.Out.Write(fleets?.Markdown() ?? ComparisonReport.Markdown(result));
                break;
            case "text" when fleets is not null:
                fleets.Write(screen);
                break;
            default:
                screen.DrawOut(console => ComparisonText.Write(console, result, parsed.GetValue(options.Details)));
                break;
        }

        int code = file is null
            ? ExitCode.Done
            : OutputFile.Create(terminal, file, page.ToString(), mayReplace: true);
        if (code != ExitCode.Done)
        {
            // The disk may be full since, and the runs may have taken days.
            terminal.Out.Write(page);
        }

        return code;
    }
}
