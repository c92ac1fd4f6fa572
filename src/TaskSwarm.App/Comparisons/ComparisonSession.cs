using System.Reflection;
using Serilog.Core;
using TaskSwarm.App.Clusters;
using TaskSwarm.App.Scenarios;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Experiments.Sweeps;
using TaskSwarm.Hosting.Telemetry;
using TaskSwarm.Kernel.Random;

namespace TaskSwarm.App.Comparisons;

/// <summary>The options shared by <c>compare</c> and <c>sweep</c>.</summary>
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

    public Option<int?> Workers { get; } = Options.ParallelRuns();

    public Option<string?> Results { get; } = Options.Text(
        "--results", "FILE", "Save each finished run to a file; repeating the command skips the saved runs");

    public Option<string?> Format { get; } = Options.Choice(
        "--format", "Output format (default: text)", "text", "json", "csv", "markdown");

    public Option<string?> Out { get; } = Options.Text(
        "--out", "FILE", "Write the report to a file (default: standard output)");

    public IReadOnlyList<Option> All =>
    [
        _seeds, Duration, _metric, Workers, Results, Format, Out, _nodes, _cluster.SeedNodes, _cluster.Config,
        _joinTimeout,
    ];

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
            (null, true) => new ClusterRunSettings(cluster, FreeNodes.MaxNodes, timeout ?? RunOrder.UsualJoinTimeout),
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

    /// <summary>The design of a sweep; null for a comparison of strategies.</summary>
    public SweepDesign? Design { get; init; }

    /// <summary>The seeds, if they are not those of <c>--seeds</c>.</summary>
    public IReadOnlyList<ulong>? Seeds { get; init; }

    public SweepPlot? Plot { get; init; }

    /// <summary>Executes a comparison. A column is a <c>strategy</c> or a <c>setting</c>.</summary>
    /// <returns>The exit code.</returns>
    public int Make(string file, string columnWord, IReadOnlyList<ComparisonColumn> columns)
    {
        OutputFile.Require(parsed.GetValue(options.Out), mayReplace: true, "--out");
        ClusterRunSettings? nodes = options.Nodes(parsed);
        UsageException.ThrowIf(columns is [], "--strategies: found none; expected names, such as contract-net,static");

        string? duration = parsed.GetValue(options.Duration), resultsFile = parsed.GetValue(options.Results);
        columns = [.. columns.Select(c => c with { Overrides = c.Overrides with { Duration = duration } })];
        ReplacedSettings.Check(terminal, columns);
        ScenarioLoader loader = catalog.Loader;
        ComparisonPlan plan = Plan(loader, file, columnWord, columns);
        using Logger log = RunLog.Open(LogSettings.Quiet, terminal.Error);
        using var signals = TerminationSignals.Announced(terminal, "Stopping the active runs");
        bool isKept = true;
        ComparisonResult result;
        using (ResultsFile? results = OpenResults(plan, reason =>
        {
            isKept = false;
            terminal.Error.WriteLine($"{resultsFile}: cannot be written ({reason}); continuing without saving runs");
        }))
        {
            var progress = new ComparisonProgress(plan.Runs, results?.Runs.Count ?? 0);
            using var display = new ProgressDisplay(
                terminal, (elapsed, width) => StatusLine.Of(plan.Scenario, progress, elapsed, width));
            result = nodes is not null
                ? RunOnNodesAsync(plan, nodes, log, progress, results, signals.Token).GetAwaiter().GetResult()
                : new ComparisonService(loader, log).Run(
                    plan, parsed.GetValue(options.Workers) ?? Environment.ProcessorCount, progress, results,
                    signals.Token);
        }

        int code = Show(result);
        if (!signals.Token.IsCancellationRequested)
        {
            return isKept ? code : ExitCode.Failed;
        }

        terminal.Error.WriteLine(resultsFile is not null && isKept
            ? $"The finished runs are saved in {resultsFile}; repeat the command to run the rest."
            : "Use --results FILE to save finished runs and resume after an interruption.");
        return ExitCode.Interrupted;
    }

    /// <summary>Executes the runs on the nodes of a cluster, or on node processes that end with them.</summary>
    private async Task<ComparisonResult> RunOnNodesAsync(
        ComparisonPlan plan, ClusterRunSettings settings, Logger log, ComparisonProgress progress,
        ResultsFile? results, CancellationToken interrupts)
    {
        await using var client = ClusterClient.Start(settings.Cluster);
        using LocalNodes? local = settings.JoinsCluster ? null : new LocalNodes(
            client.Seed, settings.Nodes, settings.Cluster, settings.JoinTimeout);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(interrupts, local?.AllGone ?? default);
        try
        {
            var nodes = new FreeNodes(terminal, client, catalog.Loader);
            nodes.WaitForFirst(settings, stop.Token);
            ComparisonResult result = new ComparisonService(catalog.Loader, log) { Elsewhere = nodes.Make }.Run(
                plan, parsed.GetValue(options.Workers) ?? settings.Nodes, progress, results, stop.Token);
            if (nodes.Objection is string objection)
            {
                // Runs that were made before the nodes changed are still reported.
                terminal.Error.WriteLine(result.All.Any(run => run.Digest is not null)
                    ? objection
                    : throw ClusterException.Usage(objection));
            }

            return local?.StartFailure is string failure ? throw new ClusterException(failure) : result;
        }
        finally
        {
            if (local is { AllGone.IsCancellationRequested: true, StartFailure: null })
            {
                terminal.Error.WriteLine("All node processes exited before the runs finished.");
            }

            await (local?.EndAsync() ?? Task.CompletedTask);
        }
    }

    /// <summary>Opens the file that keeps the runs; null if none is wanted.</summary>
    private ResultsFile? OpenResults(ComparisonPlan plan, Action<string> failed)
    {
        if (parsed.GetValue(options.Results) is not string file)
        {
            return null;
        }

        OutputFile.Require(file, mayReplace: true, "--results");
        string version = ProgramBuild.Of(catalog.Kinds.Single(k => k.Name == plan.Kind));
        ResultsFile results = ResultsFile.Open(file, plan, version, failed, out string objection)
            ?? throw new UsageException($"--results {file}: {objection}");
        if (results.Runs.Count > 0)
        {
            terminal.Error.WriteLine(
                $"{file}: {Readable.Count(results.Runs.Count)} of {Readable.Of(plan.Runs, "run")} already done"
                + OtherBuilds(results));
        }

        if (results.DamagedLines > 0)
        {
            terminal.Error.WriteLine(
                $"{file}: {Readable.Of(results.DamagedLines, "damaged line")}; those runs will be repeated");
        }

        return results;
    }

    /// <summary>Says that other builds made some runs: who has changed the code since may want them anew.</summary>
    private static string OtherBuilds(ResultsFile results) => results.RunsOfOtherBuilds == 0
        ? ""
        : $", {Readable.Count(results.RunsOfOtherBuilds)} of them by another build; use a new file to repeat all runs";

    /// <summary>Reports a finished comparison.</summary>
    /// <returns>The exit code.</returns>
    public int Show(ComparisonResult result)
    {
        result = FindMetrics(result);
        int written = Math.Max(Report(result), Plot?.Save(terminal, result) ?? ExitCode.Done);
        ComparisonPlan plan = result.Plan;
        foreach (ComparedRun run in result.All.Where(r => r.Outcome == "failed"))
        {
            ComparisonColumn column = plan.Columns[run.Column];
            ulong seed = plan.Seeds[run.Seed];
            terminal.Error.WriteLines(plan.File.Length == 0
                ? [$"{plan.ColumnWord} {column.Name}: {run.Reason}"]
                :
                [
                    $"{plan.ColumnWord} {column.Name}, seed {seed}: {run.Reason}",
                    "  " + ShellCommand.Run(plan.File, column.Overrides, seed),
                ]);
        }

        return result.All.All(r => r.IsComplete) ? written : ExitCode.Failed;
    }

    /// <summary>Loads every column once, to report all errors before any run starts.</summary>
    private ComparisonPlan Plan(
        ScenarioLoader loader, string file, string columnWord, IReadOnlyList<ComparisonColumn> columns)
    {
        IReadOnlyList<ulong> seeds = Seeds ?? options.Seeds(parsed);
        string seed = seeds[0].ToString(CultureInfo.InvariantCulture);
        var notes = new List<string>();
        string text = loader.TextOf(file, notes, out IReadOnlyList<Problem> unreadable)
            ?? throw new UsageException(unreadable);
        var companions = new Dictionary<string, string>();
        ScenarioResult Load(ComparisonColumn column) =>
            loader.LoadText(file, text, column.Overrides with { Seed = seed }, companions);

        // Keep nothing of the simulations: there may be a thousand.
        IReadOnlyList<Problem> ProblemsOf(ScenarioResult loaded)
        {
            notes.AddRange(loaded.Notes.Except(notes));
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
            .. ScenarioCommands.Problems(common, first.ProblemCount - first.Problems.Count),
            .. columns.SelectMany((c, i) => problems[i].Except(common).Select(p => Reason(columnWord, c, p)))
                .DistinctBy(r => r.Cause).Take(MaxReasons).Select(r => r.Text),
        ];
        terminal.Error.WriteLines(notes);
        return reasons.Length > 0 || first.Simulation is not Simulation simulation
            ? throw new UsageException(reasons)
            : new ComparisonPlan(
                file, simulation.Name, simulation.Kind, columnWord, columns, seeds, options.Metrics(parsed))
            {
                Text = first.WithTables ?? text,
                Companions = companions,
                Hash = first.Hash,
                Goals = simulation.MetricGoals,
                Design = Design,
                // Between the many settings of a sample they say nothing.
                HasDivergences = Design is null or { Method: DesignMethod.Grid },
            };
    }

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
        string text = parsed.GetValue(options.Format) switch
        {
            "json" => ComparisonJson.Of(result) + Environment.NewLine,
            "csv" => ComparisonReport.Csv(result),
            "markdown" => ComparisonReport.Markdown(result),
            _ => terminal.Render(page => ComparisonText.Write(page, result), file is null && terminal.OutInColour),
        };
        int code = file is null ? ExitCode.Done : OutputFile.Create(terminal, file, text, mayReplace: true);

        // The disk may be full since, and the runs may have taken days.
        terminal.Out.Write(file is null || code != ExitCode.Done ? text : "");
        return code;
    }
}

/// <summary>Parses lists of seeds: <c>1..10</c>, <c>3</c>, <c>1,4,9</c>, or any mixture.</summary>
internal static class SeedList
{
    public const int MaxSeeds = 100_000;

    private const ulong Largest = 9007199254740991;

    /// <summary>Parses a list.</summary>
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
