using System.CommandLine;
using System.Globalization;
using System.Reflection;
using TaskSwarm.App.Clusters;
using TaskSwarm.App.Output;
using TaskSwarm.App.Runs;
using TaskSwarm.App.Scenarios;
using TaskSwarm.Cluster;
using TaskSwarm.Cluster.Jobs;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Experiments.Stress;
using TaskSwarm.Experiments.Sweeps;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Answers;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Answers;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;

namespace TaskSwarm.App.Comparisons;

/// <summary>The options shared by <c>compare</c>, <c>sweep</c>, <c>stress</c> and <c>jobs attach</c>.</summary>
internal sealed class ComparisonOptions
{
    private readonly Option<IReadOnlyList<ulong>?> _seeds = Options.Of(
        "--seeds", "LIST", "Seeds to run, such as 1..10 or 1,4,9 (default: 1..10)", SeedList.Parse,
        "distinct seeds, such as 1..10 or 3 or 1,4,9");

    private readonly Option<string[]> _metric = Options.Repeated(
        "--metric", "NAME", "Metric to show (repeatable; default: the main metrics)");

    private readonly Option<int?> _nodes = Options.WholeNumber(
        "--nodes", ClusterRunOptions.MaxLocalNodes, "Distribute the runs over N local node processes");

    private readonly ClusterOptions _cluster = new(
        $"Distribute the runs over the nodes of this cluster (see '{CommandLine.Program} node')");

    private readonly Option<TimeSpan?> _joinTimeout = Options.Timeout(
        "--join-timeout", "Time to wait for the first node (default: 1min; 5min for local nodes)");

    public Option<string?> Duration { get; } = Options.Text(
        "--duration", "T", "Simulated time of each run (default: the scenario's)");

    public Option<int?> Workers { get; } = Options.WholeNumber(
        "--workers", HostSettings.MaxWorkers, "Number of parallel runs (default: number of processors)");

    public Option<bool> Detach { get; } = Options.Detach();

    public Option<bool> Strict { get; } = Options.Flag("--strict", "Exit as 'run --strict' or 'stress --strict' would");

    public Option<string?> Plot { get; } = Options.Text(
        "--plot", "FILE", "Plot the metrics to a .png or .svg file, or write the curves to a .csv file");

    public Option<string?> Over { get; } = Options.Text(
        "--over", "path", "Setting on the plot's x axis (default: the first range)");

    public Option<string?> Results { get; } = Options.Text(
        "--results", "FILE", "Save each finished run to a file; repeating the command skips the saved runs");

    public Option<string?> Format { get; init; } = Options.Choice(
        "--format", "Output format (default: text)", "text", "json", "csv", "markdown");

    public Option<string?> Out { get; } = Options.Text(
        "--out", "FILE", "Write the report to a file (default: standard output)");

    public OutsideOptions Outside { get; } = new();

    public Option[] All => [_seeds, Duration, _metric, Results, Format, Out, .. OfNodes, .. Outside.All];

    public Option[] OfNodes => [Workers, _nodes, _cluster.SeedNodes, _cluster.Config, _joinTimeout, Detach];

    public Option[] OfReport => [_metric, Results, Format, Out, Plot, Over, Strict];

    /// <summary>Refuses what the report of <c>run</c> or <c>stress</c> does not have.</summary>
    public void RequireOnly(ParseResult parsed, string command, params Option[] known)
    {
        string[]? other = Options.Given(parsed, OfReport.Except([Strict, .. known]))
            .FirstOrDefault(words => words is not ["--format", "text" or "json"]);
        if (other is not null)
        {
            throw new UsageException($"{string.Join(' ', other ?? [])}: not for a job of '{command}'");
        }
    }

    /// <summary>Checks that a report can be written, and returns the plot of a sweep; null for none.</summary>
    public SweepPlot? Check(ParseResult parsed, SweepDesign? sweep, int? stressRuns)
    {
        string? file = parsed.GetValue(Plot);
        string? over = parsed.GetValue(Over);
        OutputFile.Require(parsed.GetValue(Out), mayReplace: true, "--out");
        OutputFile.RequirePlot(file);
        if (file is null && over is not null)
        {
            throw new UsageException($"--over {over}: requires --plot FILE");
        }

        RequireOnly(parsed, "stress", stressRuns is null ? OfReport : [Plot]);
        if (file is null || stressRuns is not null)
        {
            return null;
        }

        SweepDesign design = sweep ?? throw new UsageException(
            $"--plot {file}: cannot plot seeds or strategies; expected another setting to --set or --vary");
        string[] paths = [.. design.Parameters.Select(p => p.Path)];
        over ??= design.Parameters.OrderBy(p => p.IsFixed).ThenByDescending(p => p is RangeParameter).First().Path;
        return paths.Contains(over)
            ? new SweepPlot(file, Array.IndexOf(paths, over))
            : throw new UsageException($"--over {over}: expected one of {string.Join(", ", paths)}");
    }

    public IReadOnlyList<ulong> Seeds(ParseResult parsed) => parsed.GetValue(_seeds) ?? SeedList.Parse("1..10")!;

    public bool HasSeeds(ParseResult parsed) => parsed.GetValue(_seeds) is not null;

    /// <summary>The metrics; empty for the default selection.</summary>
    public string[] Metrics(ParseResult parsed) => [.. (parsed.GetValue(_metric) ?? []).Distinct()];

    /// <summary>The nodes that make the runs; null if this process makes them.</summary>
    /// <exception cref="UsageException">The options are incompatible, or a file cannot be read.</exception>
    public ClusterRunSettings? Nodes(ParseResult parsed)
    {
        ClusterSettings cluster = _cluster.Read(parsed);
        TimeSpan? timeout = parsed.GetValue(_joinTimeout);
        return (parsed.GetValue(_nodes), cluster.SeedNodes.Count > 0) switch
        {
            (null, false) => null,
            (null, true) => new ClusterRunSettings(cluster, 1, timeout ?? RunOrder.UsualJoinTimeout),
            (int nodes, false) => new ClusterRunSettings(cluster, nodes, timeout ?? ClusterRunOptions.LocalJoinTimeout),
            _ => throw new UsageException("--nodes starts local nodes and --seed-nodes joins a cluster; use only one"),
        };
    }
}

/// <summary>One comparison from the command line: validates everything first, shows progress, and writes the
/// report.</summary>
internal sealed class ComparisonSession(
    Terminal terminal, ScenarioCatalog catalog, ComparisonOptions options, ParseResult parsed)
{
    /// <summary>The settings of a range fail for the same reason.</summary>
    private const int MaxReasons = 10;

    private const int MaxHints = 8;

    private (JobClient Client, string Job)? _attached;

    private bool _asksOutside;

    /// <inheritdoc cref="ComparisonResult.Note"/>
    private string? _note;

    /// <summary>The design of a sweep; null for a comparison of strategies.</summary>
    public SweepDesign? Design { get; init; }

    /// <summary>The seeds, if they are not those of <c>--seeds</c>.</summary>
    public IReadOnlyList<ulong>? Seeds { get; init; }

    public int? StressRuns { get; init; }

    /// <summary>Executes a comparison. A column is a <c>strategy</c> or a <c>setting</c>.</summary>
    /// <returns>The exit code.</returns>
    public int Make(string file, string columnWord, IReadOnlyList<ComparisonColumn> columns)
    {
        _ = options.Check(parsed, Design, StressRuns);
        ClusterRunSettings? nodes = options.Nodes(parsed);
        bool detaches = JobClient.Detaches(parsed, options.Detach, nodes);
        if (columns is [])
        {
            throw new UsageException("--strategies: found none; expected names, such as contract-net,static");
        }

        string? duration = parsed.GetValue(options.Duration);
        columns = [.. columns.Select(c => c with { Overrides = c.Overrides with { Duration = duration } })];
        ReplacedSettings.Check(terminal, StressRuns is null ? columns : []);
        ComparisonPlan plan = Plan(catalog.Loader, file, columnWord, columns);
        int? workers = parsed.GetValue(options.Workers);
        OutsideAccess access = options.Outside.Read(parsed, terminal, hasNodes: nodes is not null);
        if (nodes is null)
        {
            return MakeHere(plan, workers ?? Environment.ProcessorCount, access);
        }

        if (_asksOutside)
        {
            throw new UsageException(
                $"{file} asks outside its runs, which share one limit; expected no --nodes or --seed-nodes");
        }

        var job = new JobChange(
            new JobRow(RunStore.NewId(), parsed.CommandResult.Command.Name, plan.Scenario, Trials: plan.Runs), [],
            new JobOrder(plan, null, SingleRun.VersionOf(catalog.Loader, plan.Kind), workers));
        using var client = new JobClient(terminal, nodes);
        return detaches
            ? client.Detach(job, parsed.GetValue(options.Format) == "json")
            : Make(plan, (made, stop) => client.Collect(job with { Results = [.. made.Results] }, made, stop));
    }

    private int MakeHere(ComparisonPlan plan, int workers, OutsideAccess access)
    {
        using var outside = new OutsideSession(access, new AnswerShelf());
        var here = new ComparisonService(catalog.Loader, plan.File, plan.Text, plan.Companions)
        {
            DoorFor = outside.DoorFor,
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
        ComparisonPlan plan = job.Job!.Plan!;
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
        SweepPlot? plot = options.Check(parsed, plan.Design, plan.StressRuns);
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
                    terminal, (elapsed, width) => StatusLine.Of(plan.Scenario, progress, elapsed, width));
                make(progress, signals.Token);
            }
        }

        int code = plan.StressRuns is null ? Show(plan.ResultOf(progress.Results), plot) : Show(plan, progress.Results);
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

    /// <summary>Reports a search for troubles.</summary>
    private int Show(ComparisonPlan plan, IReadOnlyDictionary<int, ResultsLine> results)
    {
        if (results.GetValueOrDefault(0) is not { Outcome: not "interrupted" } calm)
        {
            return ExitCode.Interrupted;
        }

        StressResult result = StressSearch.Of(plan, results) ?? throw new UsageException(
            $"{plan.File}: " + (calm.Facts is { Error: null }
                ? $"does no task, so there is no work to lose; '{CommandLine.Program} sweep' compares any metric"
                : $"fails without any trouble: {calm.Facts?.Error ?? calm.Reason}"));
        var report = new StressReport(plan, calm.Facts!, result);
        terminal.Out.WriteLines(parsed.GetValue(options.Format) == "json" ? [report.Json()] : report.Lines());
        string? plot = parsed.GetValue(options.Plot);
        int written = plot is null ? ExitCode.Done : OutputFile.SavePlot(terminal, plot, report.Plot());
        bool loses = result.Worst.Any(trial => trial.Harm is { Fails: true } or { Undone: > 0 });
        return plan.Next(results) is not [] || (loses && parsed.GetValue(options.Strict)) ? ExitCode.Failed : written;
    }

    /// <summary>Opens the file that keeps the runs; null if none is wanted.</summary>
    private ResultsFile? OpenResults(ComparisonPlan plan, Action<string> failed)
    {
        if (parsed.GetValue(options.Results) is not string file)
        {
            return null;
        }

        OutputFile.Require(file, mayReplace: true, "--results");
        IScenarioKind kind = catalog.Kinds.Single(k => k.Name == plan.Kind);
        bool isShipped = plan.Text == kind.Template || ShippedScenarios.Has(plan.File, plan.Text);
        ResultsFile results = ResultsFile.Open(file, plan, ProgramBuild.Of(kind), isShipped, failed, out string why)
            ?? throw new UsageException($"--results {file}: {why}");
        if (results.FormerRelease is not null)
        {
            terminal.Error.WriteLine($"{file}: reporting its {Readable.Count(results.Runs.Count)} of "
                + $"{Readable.Of(plan.Runs, "run")}, made before an update changed {plan.Scenario}");
            return results;
        }

        if (results.Runs.Count > 0)
        {
            // Who has changed the code since may want the runs of other builds anew.
            terminal.Error.WriteLine(
                $"{file}: {Readable.Count(results.Runs.Count)} of {Readable.Of(plan.Runs, "run")} already done"
                + (results.RunsOfOtherBuilds is > 0 and int others
                    ? $", {Readable.Count(others)} of them by another build; use a new file to repeat all runs"
                    : ""));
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
        result = FindMetrics(result) with { Note = _note };
        int written = Math.Max(
            Report(result), plot is null ? ExitCode.Done : OutputFile.SavePlot(terminal, plot.File, plot.Of(result)));
        ComparisonPlan plan = result.Plan;

        // The report counts the failed missions, which may be thousands; one of each column is enough to look into.
        IEnumerable<ComparedRun> missions = result.All.Where(r => r.HasMissedPurpose).DistinctBy(r => r.Column);
        IEnumerable<ComparedRun> broken = result.All.Where(r => r.Outcome == "failed" && !r.Counts);
        foreach (ComparedRun run in broken.Concat(missions.Take(MaxReasons)))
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
                        : ShellCommand.Run(plan.File, column.Overrides, seed)),
                ]);
        }

        return result.All.All(r => r.IsComplete) ? written : ExitCode.Failed;
    }

    /// <summary>Loads every column once, to report all errors before any run starts.</summary>
    private ComparisonPlan Plan(
        ScenarioLoader loader, string file, string columnWord, IReadOnlyList<ComparisonColumn> columns)
    {
        IReadOnlyList<ulong>? seeds = StressRuns is null ? Seeds ?? options.Seeds(parsed) : null;
        string? seed = seeds?[0].ToString(CultureInfo.InvariantCulture) ?? columns[0].Overrides.Seed;
        var notes = new List<string>();
        string text = TextOf(loader, file, columns[0], notes);
        var companions = new Dictionary<string, string>();
        ScenarioResult Load(ComparisonColumn column) =>
            loader.LoadText(file, text, column.Overrides with { Seed = seed }, companions);

        // Keep nothing of the simulations: there may be a thousand.
        IReadOnlyList<Problem> ProblemsOf(ScenarioResult loaded)
        {
            notes.AddRange(loaded.Notes.Except(notes));
            _asksOutside |= loaded.Simulation?.AsksOutside == true;
            foreach ((string name, string content) in loaded.Companions)
            {
                companions.TryAdd(name, content);
            }

            return loaded.Problems;
        }

        // If the first column lacks a data set that can be downloaded, offer this once for all columns.
        ScenarioResult first = MissingData.Load(terminal, () => Load(columns[0]));
        IReadOnlyList<Problem>[] problems =
            [ProblemsOf(first), .. columns.Skip(1).Select(column => ProblemsOf(Load(column)))];

        // Report problems common to all columns only once: they belong to the scenario.
        Problem[] common = [.. problems[0].Where(p => problems.All(other => other.Contains(p)))];
        string[] reasons =
        [
            .. Readable.Problems(common, first.ProblemCount - first.Problems.Count),
            .. columns.SelectMany((c, i) => problems[i].Except(common).Select(p => Reason(columnWord, c, p)))
                .DistinctBy(r => r.Cause).Take(MaxReasons).Select(r => r.Text),
        ];
        terminal.Error.WriteLines(notes);
        return reasons.Length > 0 || first.Simulation is not Simulation simulation
            ? throw new UsageException(reasons)
            : new ComparisonPlan(
                file, simulation.Name, simulation.Kind, columnWord, columns, seeds ?? [simulation.Seed],
                options.Metrics(parsed))
            {
                Text = first.WithTables ?? text,
                Companions = companions,
                Hash = first.Hash,
                Goals = simulation.MetricGoals,
                Design = Design,
                StressRuns = StressRuns,
                // Between the many settings of a sample they say nothing.
                HasDivergences = StressRuns is null && Design is null or { Method: DesignMethod.Grid },
            };
    }

    private string TextOf(ScenarioLoader loader, string file, ComparisonColumn column, List<string> notes) =>
        OutcomeOptions.Import(catalog, file, column.Overrides.Set)?.Scenario
        ?? loader.TextOf(file, notes, out IReadOnlyList<Problem> unreadable)
        ?? throw new UsageException(unreadable);

    /// <summary>A problem of one column, and what it has in common with those of others: a wrong path is wrong with
    /// every value.</summary>
    private static (string Text, object Cause) Reason(string columnWord, ComparisonColumn column, Problem problem)
    {
        string? change = column.Overrides.Set.FirstOrDefault(s => problem.Place.File == $"--set {s}");
        string text = $"{columnWord} {column.Name}: {problem}";
        return change is null
            ? (text, text)
            : (problem.ToString(), (change.Split('=')[0], problem with { Place = default }));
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
            string[] names = [.. known.Where(n => n == metric || ComparisonSummary.NameOf(n) == metric)];
            found.AddRange(names);
            if (names.Length == 0)
            {
                string hint = Suggestion.DidYouMean(metric, known) ?? "expected a name such as " + string.Join(
                    ", ", known.OrderByDescending(n => n.AsSpan().CommonPrefixLength(metric)).Take(MaxHints));
                terminal.Error.WriteLine($"--metric {metric}: no such metric; {hint}");
            }
        }

        return ComparisonResult.Of(result.Plan with { Metrics = [.. found.Distinct()] }, result.Runs);
    }

    private int Report(ComparisonResult result)
    {
        string? file = parsed.GetValue(options.Out);
        var page = new StringWriter(CultureInfo.InvariantCulture);
        Terminal screen = file is null
            ? terminal
            : new Terminal { Out = page, Error = terminal.Error, Width = terminal.Width };
        switch (parsed.GetValue(options.Format))
        {
            case "json":
                screen.Out.WriteLine(ComparisonJson.Of(result));
                break;
            case "csv":
                screen.Out.Write(ComparisonReport.Csv(result));
                break;
            case "markdown":
                screen.Out.Write(ComparisonReport.Markdown(result));
                break;
            default:
                screen.DrawOut(console => ComparisonText.Write(console, result));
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

/// <summary>Parses lists of seeds: <c>1..10</c>, <c>3</c>, <c>1,4,9</c>, or any mixture.</summary>
internal static class SeedList
{
    public const int MaxSeeds = 100_000;

    private const ulong Largest = 9007199254740991;

    /// <returns>The seeds in the order given; null if the text is invalid or has duplicate or too many seeds.</returns>
    public static IReadOnlyList<ulong>? Parse(string text)
    {
        var seeds = new List<ulong>();
        foreach (string part in text.Split(','))
        {
            string[] ends = part.Split("..");
            if (ends.Length > 2 || !TryRead(ends[0], out ulong first) || !TryRead(ends[^1], out ulong last)
                || last < first || last - first >= MaxSeeds || seeds.Count + (int)(last - first) >= MaxSeeds)
            {
                return null;
            }

            seeds.AddRange(Enumerable.Sequence(first, last, 1UL));
        }

        return seeds.Distinct().Count() == seeds.Count ? seeds : null;
    }

    private static bool TryRead(string text, out ulong seed) =>
        ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out seed) && seed <= Largest;
}

/// <summary>Identifies the code that made a result.</summary>
internal static class ProgramBuild
{
    /// <summary>The version, and a hash of the assemblies that a kind's runs depend on. It changes with their source,
    /// also under the same version.</summary>
    public static string Of(IScenarioKind kind)
    {
        var modules = new SortedDictionary<string, Guid>(StringComparer.Ordinal);
        void Visit(Assembly assembly)
        {
            if (modules.TryAdd(assembly.GetName().Name!, assembly.ManifestModule.ModuleVersionId))
            {
                foreach (AssemblyName other in assembly.GetReferencedAssemblies()
                    .Where(a => a.Name!.StartsWith("TaskSwarm", StringComparison.Ordinal)))
                {
                    Visit(Assembly.Load(other));
                }
            }
        }

        Visit(kind.GetType().Assembly);
        Visit(typeof(ProgramBuild).Assembly);
        Visit(Assembly.GetEntryAssembly() ?? typeof(ProgramBuild).Assembly);
        ulong hash = modules.Values.Aggregate(
            StableHash.Seed, (h, module) => StableHash.Combine(h, StableHash.Of(module.ToString())));
        return string.Create(CultureInfo.InvariantCulture, $"{RunReport.Version}, build {hash:x16}");
    }
}
