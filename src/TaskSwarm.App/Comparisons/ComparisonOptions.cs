using System.CommandLine;
using System.Globalization;
using TaskSwarm.App.Clusters;
using TaskSwarm.App.Fleets;
using TaskSwarm.App.Output;
using TaskSwarm.App.Runs;
using TaskSwarm.Cluster;
using TaskSwarm.Cluster.Jobs;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Experiments.Sweeps;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;

namespace TaskSwarm.App.Comparisons;

/// <summary>The options shared by <c>compare</c>, <c>sweep</c>, <c>stress</c> and <c>jobs attach</c>.</summary>
internal sealed class ComparisonOptions
{
    private readonly Option<IReadOnlyList<ulong>?> _seeds = Options.Lists(
        "--seeds", "LIST", "Seeds to run, such as 1..10 or 1,4,9 (default: 1..10)", SeedList.Parse,
        "distinct seeds, such as 1..10 or 3 or 1,4,9");

    private readonly Option<string[]> _metric = Options.Repeated(
        "--metric", "NAME", "Key or label of a metric, as 'run --all' lists them (repeatable; default: the main ones)");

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

    public Option<TimeSpan?> TrialTimeout { get; } = Options.Timeout(
        "--trial-timeout", "Real time after which one of the runs is stopped, and counts as failed (default: none)");

    public Option<bool> Detach { get; } = Options.Detach();

    public Option<bool> Strict { get; } = Options.Flag("--strict", "Exit as 'run --strict' or 'stress --strict' would");

    public Option<string?> Plot { get; } = Options.Text(
        "--plot", "FILE", "Plot the metrics to a .png or .svg file, or write the curves to a .csv file");

    public Option<bool> Details { get; } = Options.Flag("--all", "Also show the other metrics, tests and divergences");

    public Option<string?> Over { get; } = Options.Text(
        "--over", "path", "Setting on the plot's x axis (default: the first range)");

    public Option<string?> Results { get; } = Options.Text(
        "--results", "FILE", "Save each finished run to a file; repeating the command skips the saved runs");

    public Option<string?> Format { get; init; } = Options.Choice(
        "--format", "Output format (default: by the ending of --out, else text)", "text", "json", "csv", "markdown");

    public Option<string?> Out { get; } = Options.Text(
        "--out", "FILE", "Write the report to a file (default: standard output)");

    public OutsideOptions Outside { get; } = new();

    public ComparedInputs Inputs { get; } = new();

    public DayOptions Days { get; } = new();

    public Option[] All =>
    [
        _seeds, .. Days.All, Duration, Inputs.Effort, _metric, Details, Results, Format, Out, .. Inputs.All,
        .. OfNodes, .. Outside.All,
    ];

    public Option[] OfNodes =>
        [Workers, TrialTimeout, _nodes, _cluster.SeedNodes, _cluster.Config, _joinTimeout, Detach];

    public Option[] OfReport => [_metric, Details, Results, Format, Out, Plot, Over, Strict];

    /// <summary>The report's format: as stated, or else by the ending of its file.</summary>
    public string FormatOf(ParseResult parsed) =>
        parsed.GetValue(Format) ?? Path.GetExtension(parsed.GetValue(Out))?.ToLowerInvariant() switch
        {
            ".json" => "json",
            ".csv" => "csv",
            ".md" => "markdown",
            _ => "text",
        };

    /// <summary>Refuses what the report of <c>run</c> or <c>stress</c> does not have.</summary>
    public void RequireOnly(ParseResult parsed, string command, params Option[] known)
    {
        string[]? other = Options.Given(parsed, OfReport.Except([Strict, .. known]))
            .FirstOrDefault(words => words is not ["--format", "text" or "json"]);
        if (other is not null)
        {
            string remedy = command == "run" ? "; its run is in the nodes' store, for 'view' and 'export'" : "";
            throw new UsageException($"{string.Join(' ', other)}: not for a job of '{command}'{remedy}");
        }
    }

    /// <summary>Checks that a report can be written, and returns the plot of a sweep; null for none.</summary>
    public SweepPlot? Check(ParseResult parsed, SweepDesign? sweep, int? stressRuns, bool hasDays)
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
        if (hasDays && over is not null)
        {
            throw new UsageException($"--over {over}: with --days, the plot shows service over cost");
        }

        if (file is null || stressRuns is not null || hasDays)
        {
            return null;
        }

        if (sweep is null && over is null && parsed.CommandResult.Command.Name != "sweep")
        {
            return null;
        }

        SweepDesign design = sweep ?? throw new UsageException(
            $"--plot {file}: cannot plot seeds or strategies over a setting; expected a sweep with --set or --vary");
        string[] paths = [.. design.Parameters.Select(p => p.Path)];
        over ??= design.Parameters.OrderBy(p => p.IsFixed).ThenByDescending(p => p is RangeParameter).First().Path;
        return paths.Contains(over)
            ? new SweepPlot(file, Array.IndexOf(paths, over))
            : throw new UsageException($"--over {over}: expected one of {string.Join(", ", paths)}");
    }

    public IReadOnlyList<ulong> Seeds(ParseResult parsed, IReadOnlyList<ulong>? given) =>
        Days.SeedsOf(parsed, given ?? parsed.GetValue(_seeds)) ?? SeedList.Parse("1..10")!;

    public bool HasSeeds(ParseResult parsed) => parsed.GetValue(_seeds) is not null;

    /// <summary>The metrics; empty for the default selection.</summary>
    public string[] Metrics(ParseResult parsed) => [.. (parsed.GetValue(_metric) ?? []).Distinct()];

    /// <summary>The first change of the job that makes the trials of a plan.</summary>
    public JobChange JobOf(ParseResult parsed, ComparisonPlan plan, ScenarioLoader loader) => new(
        new JobRow(RunStore.NewId(), parsed.CommandResult.Command.Name, plan.Scenario, Trials: plan.Runs)
        {
            Submission = Submission.Now(),
            TrialSeconds = parsed.GetValue(TrialTimeout)?.TotalSeconds,
        },
        [], new JobOrder(plan, null, TrialVersion.Of(loader, plan.Kind), parsed.GetValue(Workers)));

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
