using TaskSwarm.Experiments.Sweeps;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Store;

namespace TaskSwarm.Experiments.Comparison;

/// <summary>A finished comparison.</summary>
/// <param name="Plan">What was compared.</param>
/// <param name="Runs">Every run, by column and seed.</param>
/// <param name="Metrics">The requested metrics, or the default selection.</param>
/// <param name="Divergences">Where each column diverges from the best one in the first metric that has a best.</param>
internal sealed record ComparisonResult(
    ComparisonPlan Plan, IReadOnlyList<IReadOnlyList<ComparedRun>> Runs, IReadOnlyList<MetricComparison> Metrics,
    IReadOnlyList<Divergence> Divergences)
{
    public IReadOnlyList<ComparisonColumn> Columns => Plan.Columns;

    public IReadOnlyList<ulong> Seeds => Plan.Seeds;

    /// <summary>What a reader must know before any figure; null if there is nothing.</summary>
    public string? Note { get; init; }

    /// <summary>The scenario of the first column, which says what its summaries show; null if it is unknown.</summary>
    public Simulation? Simulation { get; init; }

    /// <summary>The clock of a column. Columns may start at different times, or plan for longer.</summary>
    public Func<int, SimTimeFormatter> ClockOf { get; init; } = static _ => SimTimeFormatter.Elapsed;

    /// <summary>All runs, column by column.</summary>
    public IEnumerable<ComparedRun> All => Runs.SelectMany(c => c);

    /// <summary>The effects of the parameters of a sweep by Morris' design; empty for other comparisons.</summary>
    public IReadOnlyList<ParameterEffect> Effects { get; } =
        Plan.Design is { Method: DesignMethod.Morris } design ? ParameterEffect.Of(design, Metrics) : [];

    /// <summary>Names of all metrics that any run has, in ordinal order.</summary>
    public IReadOnlyList<string> MetricNames => NamesIn(All);

    public MetricLabel LabelOf(string metric) => MetricLabel.Of(Plan.Vocabulary, metric);

    /// <summary>The same runs, compared in other metrics; without any, in the default selection.</summary>
    public ComparisonResult In(IEnumerable<string> metrics) =>
        Of(Plan with { Metrics = [.. metrics] }, Runs) with { Note = Note, Simulation = Simulation, ClockOf = ClockOf };

    /// <inheritdoc cref="In(IEnumerable{string})"/>
    public ComparisonResult In(IEnumerable<MetricComparison> metrics) => In(metrics.Select(static m => m.Metric));

    public static ComparisonResult Of(ComparisonPlan plan, IReadOnlyList<IReadOnlyList<ComparedRun>> runs)
    {
        if (plan.Sample is not null)
        {
            return OverDays(plan, OmittedZeros.Restore(runs));
        }

        runs = MarkIncomplete(OmittedZeros.Restore(runs));
        var catalog = new MetricCatalog(runs.SelectMany(c => c).SelectMany(r => r.Goals).Distinct());
        IReadOnlyList<string> names = plan.Metrics.Count > 0
            ? plan.Metrics
            : catalog.Choose(NamesWithOneMessageCount([.. runs.SelectMany(c => c)]));
        MetricComparison[] metrics =
            [.. names.Select(n => MetricComparison.Of(n, MetricLabel.Of(plan.Vocabulary, n), runs, catalog))];
        return new ComparisonResult(
            plan, runs, metrics, DivergencesOf(runs, metrics.FirstOrDefault(m => m.Best is not null)?.Best ?? 0));
    }

    /// <summary>No day is left out for its undone work, and no metric has a best fleet: service and cost are judged
    /// together.</summary>
    private static ComparisonResult OverDays(ComparisonPlan plan, ComparedRun[][] runs)
    {
        int[][] observations = plan.Sample!.Observations(
            Enumerable.Range(0, plan.Seeds.Count).Where(day => runs.All(column => column[day].Counts)));
        MetricComparison Compare(string metric)
        {
            double? ValueOf(ComparedRun run) => run.Metrics.TryGetValue(metric, out double value) ? value : null;
            double?[][] values = Array.ConvertAll(
                runs, column => Array.ConvertAll(observations, days => days.Average(day => ValueOf(column[day]))));
            Estimate[] estimates = Array.ConvertAll(values, column => Estimate.Of([.. column.OfType<double>()]));
            return new MetricComparison(metric, MetricDirection.Unknown, estimates, Best: null, [])
            {
                Label = MetricLabel.Of(plan.Vocabulary, metric),
                Values = values,
            };
        }

        IReadOnlyList<string> names = plan.Metrics.Count > 0 ? plan.Metrics : NamesIn(runs.SelectMany(c => c));
        return new ComparisonResult(plan, runs, [.. names.Select(Compare)], []);
    }

    /// <summary>Marks runs that completed fewer tasks than another run with the same seed. If no run completed all
    /// tasks, as with arrivals until the end, a difference of up to one percent is ignored.</summary>
    private static ComparedRun[][] MarkIncomplete(ComparedRun[][] runs)
    {
        const double Tolerance = 0.01;
        double LeastShare(int seed)
        {
            double most = runs.Select(column => column[seed]).Where(r => r.Counts).Select(r => r.ShareDone)
                .DefaultIfEmpty().Max();
            return most < 1 ? most - Tolerance : most;
        }

        double[] least = [.. Enumerable.Range(0, runs[0].Length).Select(LeastShare)];
        return
        [
            .. runs.Select(column => column.Select((run, seed) => run with
            {
                LeftMoreUndone = run.Counts && !run.IsTradeoff && run.ShareDone < least[seed],
            }).ToArray()),
        ];
    }

    private static Divergence[] DivergencesOf(IReadOnlyList<IReadOnlyList<ComparedRun>> runs, int reference) =>
    [
        .. from column in Enumerable.Range(0, runs.Count)
           let here = runs[column][0].Awards
           let there = runs[reference][0].Awards
           where column != reference && here?.Count + there?.Count > 0
           select Divergence.Find(column, here!, reference, there!),
    ];

    /// <summary>Heartbeats outnumber bids in most runs, so all messages are compared only if no run negotiates.
    /// </summary>
    private static IEnumerable<string> NamesWithOneMessageCount(ComparedRun[] runs)
    {
        bool negotiates = runs.Any(run => run.Metrics.GetValueOrDefault(CommonMetrics.NegotiationMessages) > 0);
        return NamesIn(runs)
            .Except(negotiates ? [CommonMetrics.NetworkMessages.Key] : CommonMetrics.NegotiationCostKeys);
    }

    private static string[] NamesIn(IEnumerable<ComparedRun> runs) =>
        [.. runs.SelectMany(r => r.Metrics.Keys).Distinct().Order(StringComparer.Ordinal)];
}

/// <summary>One metric in all columns.</summary>
/// <param name="Metric">Its name.</param>
/// <param name="Direction">Whether higher or lower values are better.</param>
/// <param name="Estimates">Its mean in each column.</param>
/// <param name="Best">The column with the best mean; null if the direction is unknown or all means are equal.</param>
/// <param name="Differences">Every other column compared with the best; empty without a best.</param>
internal sealed record MetricComparison(
    string Metric, MetricDirection Direction, IReadOnlyList<Estimate> Estimates, int? Best,
    IReadOnlyList<PairedDifference> Differences)
{
    public required MetricLabel Label { get; init; }

    /// <summary>Its values by column and seed; null for runs that do not count.</summary>
    public required IReadOnlyList<IReadOnlyList<double?>> Values { get; init; }

    public static MetricComparison Of(
        string metric, MetricLabel label, IReadOnlyList<IReadOnlyList<ComparedRun>> runs, MetricCatalog catalog)
    {
        MetricGoal? goal = catalog.Find(metric);
        MetricComparison all = Of(metric, label, runs, goal, isComparable: goal is not { GainsByUndoneTasks: true });

        // Nobody is the best by leaving more undone. But where that makes a run worse, as in the share of tasks done,
        // a mean without it would hide the loss.
        int sign = all.Direction == MetricDirection.Higher ? -1 : 1;
        bool Gains(int column, int seed) => runs[column][seed].LeftMoreUndone && Enumerable.Range(0, runs.Count).Any(
            c => !runs[c][seed].LeftMoreUndone && sign * all.Values[column][seed] <= sign * all.Values[c][seed]);
        return all.Best is int best && Enumerable.Range(0, runs[best].Count).Any(seed => Gains(best, seed))
            ? Of(metric, label, runs, goal, isComparable: false)
            : all;
    }

    /// <summary>Runs that left more undone than others count only if the metric is comparable.</summary>
    private static MetricComparison Of(
        string metric, MetricLabel label, IReadOnlyList<IReadOnlyList<ComparedRun>> runs, MetricGoal? goal,
        bool isComparable)
    {
        double? ValueOf(ComparedRun run) =>
            run.Counts && (isComparable || !run.LeftMoreUndone)
            && run.Metrics.TryGetValue(metric, out double value)
                ? value
                : null;
        IReadOnlyList<IReadOnlyList<double?>> values =
            [.. runs.Select(column => (IReadOnlyList<double?>)[.. column.Select(ValueOf)])];
        Estimate[] estimates = [.. values.Select(v => Estimate.Of([.. v.OfType<double>()]))];
        MetricDirection direction = goal?.Direction ?? MetricDirection.Unknown;
        int? best = BestOf(direction, estimates);
        return new MetricComparison(
            metric, direction, estimates, best, best is int b ? PairedDifference.Against(b, values) : [])
        {
            Label = label,
            Values = values,
        };
    }

    /// <summary>A column's difference from the best; null for the best itself, or if there is no best.</summary>
    public PairedDifference? DifferenceOf(int column) => Differences.FirstOrDefault(d => d.Column == column);

    private static int? BestOf(MetricDirection direction, Estimate[] estimates)
    {
        int sign = direction == MetricDirection.Higher ? -1 : 1;
        int[] known = [.. Enumerable.Range(0, estimates.Length).Where(c => estimates[c].Count > 0)];
        bool isOpen = direction == MetricDirection.Unknown || known.Length < 2
            || known.All(c => estimates[c].Mean == estimates[known[0]].Mean);
        return isOpen ? null : known.OrderBy(c => sign * estimates[c].Mean).ThenBy(c => c).First();
    }
}

/// <summary>One run of a comparison, by the indices of its column and its seed.</summary>
internal sealed record ComparedRun(int Column, int Seed)
{
    /// <summary>Completed, failed or interrupted; null if it was not started.</summary>
    public RunState? Outcome { get; init; }

    /// <summary>The outcome as written in JSON and tables.</summary>
    public string OutcomeWord => Outcome?.Word() ?? "not run";

    /// <summary>Why it did not complete, for display; empty if it completed.</summary>
    public string Reason { get; init; } = "";

    /// <inheritdoc cref="RunVerdict.HasMissedPurpose"/>
    public bool HasMissedPurpose { get; init; }

    /// <summary>How many findings its audit has, such as an overloaded vehicle.</summary>
    public int Findings { get; init; }

    /// <inheritdoc cref="RunWarnings.Of"/>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    public string? Digest { get; init; }

    /// <summary>The version that made it, if it comes from a store or a results file; else null.</summary>
    public string? Version { get; init; }

    /// <summary>Whether another than the <see cref="CountedBuild"/> has made it.</summary>
    public bool IsOfOtherBuild { get; init; }

    /// <summary>The metrics up to the run's end; see <see cref="Counts"/>.</summary>
    public IReadOnlyDictionary<string, double> Metrics { get; init; } = new SortedDictionary<string, double>();

    /// <summary>The directions of its kind's metrics.</summary>
    public IReadOnlyList<MetricGoal> Goals { get; init; } = [];

    /// <summary>The share of completed tasks; 1 without tasks.</summary>
    public double ShareDone => Metrics.GetValueOrDefault(CommonMetrics.CompletionRate, 1);

    /// <summary>Whether it has a metric that is traded against another, so that doing less for less is the point.
    /// </summary>
    public bool IsTradeoff => Goals.Any(goal => goal.TradedAgainst is not null && Metrics.ContainsKey(goal.Pattern));

    /// <summary>Whether it completed fewer tasks than another run with the same seed. Its makespan, costs etc. are then
    /// not comparable; see <see cref="MetricGoal.GainsByUndoneTasks"/>.</summary>
    public bool LeftMoreUndone { get; init; }

    /// <summary>The first award of each task, for the first seed; null for the others.</summary>
    public IReadOnlyList<FirstAward>? Awards { get; init; }

    /// <summary>This run with its result. The first awards, if known, are asked for only if it counts.</summary>
    internal ComparedRun Ended(RunResult result, Func<IReadOnlyList<FirstAward>>? awards)
    {
        var verdict = RunVerdict.Of(result);
        ComparedRun run = this with
        {
            Outcome = verdict.State,
            Reason = verdict.Reason,
            HasMissedPurpose = verdict.HasMissedPurpose,
            Findings = result.Audit?.Count ?? 0,
            Digest = result.Digest,
            Metrics = result.Metrics.Values,
            Goals = result.Simulation.MetricGoals,
        };
        return run.Counts ? run with { Awards = awards?.Invoke(), Warnings = RunWarnings.Of(result) } : run;
    }

    public bool IsComplete => Outcome == RunState.Completed;

    public bool IsStarted => Outcome is not null;

    /// <summary>Whether its metrics are compared. Those of a failed mission are: a mean of collisions without the runs
    /// that collided would be zero.</summary>
    public bool Counts => (IsComplete || HasMissedPurpose) && !IsOfOtherBuild;
}
