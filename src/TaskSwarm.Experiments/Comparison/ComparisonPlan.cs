using System.Globalization;
using System.Text.Json.Serialization;
using TaskSwarm.Experiments.Fleets;
using TaskSwarm.Experiments.Robustness;
using TaskSwarm.Experiments.Storms;
using TaskSwarm.Experiments.Stress;
using TaskSwarm.Experiments.Sweeps;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;

namespace TaskSwarm.Experiments.Comparison;

/// <summary>A scenario with the texts of its files, which any machine can load.</summary>
internal sealed record TrialScenario(string File, string Text, IReadOnlyDictionary<string, string> Companions)
{
    public ScenarioResult Load(ScenarioLoader loader, ScenarioOverrides overrides) =>
        loader.LoadText(File, Text, overrides, Companions);
}

/// <summary>One run of a plan, with its seed among the overrides, and what its result has beside metrics.</summary>
internal sealed record PlannedTrial(
    int Number, string Name, ScenarioOverrides Overrides, bool HasAwards, bool HasFacts, SimTime SameUntil = default)
{
    /// <inheritdoc cref="ComparisonColumn.Days"/>
    public DayRange? Days { get; init; }

    /// <summary>The storms that it runs; null for a single run.</summary>
    public StormRange? Storms { get; init; }

    /// <inheritdoc cref="ComparisonColumn.Scenario"/>
    public int Scenario { get; init; }

    /// <summary>For a trial with a trouble, the changes of the calm run, of which it is a fork; else null.</summary>
    public ScenarioOverrides? Calm { get; init; }

    /// <summary>The keys or labels of the only metrics that its result has; null for all.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Metrics { get; init; }

    public ulong Seed => ulong.Parse(Overrides.Seed!, CultureInfo.InvariantCulture);

    public ResultsLine Failure(string reason) => new(Name, Seed, RunState.Failed, reason, null, [], null);
}

/// <summary>A validated comparison: every column can run, with at least one seed. A column is a <c>strategy</c>, a
/// <c>setting</c> or a <c>run</c>. Empty metrics mean the default selection.</summary>
internal sealed record ComparisonPlan(
    string File, string Scenario, string Kind, string ColumnWord, IReadOnlyList<ComparisonColumn> Columns,
    IReadOnlyList<ulong> Seeds, IReadOnlyList<string> Metrics)
{
    /// <summary>The scenario's text: a pipe can be read only once, and a file may change meanwhile.</summary>
    public string Text { get; init; } = "";

    /// <summary>The texts of referenced files; see <see cref="ScenarioResult.Companions"/>.</summary>
    public IReadOnlyDictionary<string, string> Companions { get; init; } = new Dictionary<string, string>();

    /// <summary>The scenarios of columns that do not run <see cref="Text"/>.</summary>
    public IReadOnlyList<TrialScenario> OtherScenarios { get; init; } = [];

    [JsonIgnore]
    public IReadOnlyList<TrialScenario> Scenarios => [new(File, Text, Companions), .. OtherScenarios];

    /// <summary>The hash of the resolved scenario of the first column and seed; see <see cref="ScenarioResult.Hash"/>.
    /// </summary>
    public string Hash { get; init; } = "";

    /// <summary>The <see cref="ResultsHeader.Hash"/> of the user's files, if the plan holds them in another form.
    /// </summary>
    public string? InputsHash { get; init; }

    /// <summary>The directions of the kind's metrics.</summary>
    public IReadOnlyList<MetricGoal> Goals { get; init; } = [];

    /// <summary>The words for its report. They are not stored with a job.</summary>
    internal KindVocabulary Vocabulary { get; init; } = KindVocabulary.Default;

    /// <summary>The design of a sweep, whose points are the columns; null for other comparisons.</summary>
    public SweepDesign? Design { get; init; }

    /// <summary>Whether the first different awards are reported.</summary>
    public bool HasDivergences { get; init; } = true;

    /// <summary>For a search for troubles of the only column and seed: most runs with one. Else null.</summary>
    public int? StressRuns { get; init; }

    /// <summary>For a search by storms, their number; <see cref="StressRuns"/> then counts their trials.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Storms { get; init; }

    /// <summary>The days that its seeds stand for; null if all seeds have the same orders.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public SampledDays? Sample { get; init; }

    /// <inheritdoc cref="ComparisonResult.Note"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Note { get; init; }

    public int Runs => StressRuns + 1 ?? (Columns.Count * Seeds.Count);

    /// <summary>Trials are numbered seed by seed, so that an interrupted comparison still has complete pairs.</summary>
    public int NumberOf(int column, int seed) => (seed * Columns.Count) + column;

    /// <summary>The trials in order, as far as the results so far determine them.</summary>
    public IEnumerable<PlannedTrial> Trials(IReadOnlyDictionary<int, ResultsLine> results)
    {
        IEnumerable<PlannedTrial> trials = Seeds.SelectMany((_, seed) => Columns.Select((_, c) => TrialOf(c, seed)));
        ScenarioOverrides calm = trials.First().Overrides;
        if (Storms is int storms)
        {
            return trials.Concat(new StormTrials(storms, results).Trials(calm));
        }

        return trials.Concat(StressSearch.Of(this, results)?.Wanted.Select((trouble, i) => new PlannedTrial(
            i + 1, trouble.TextBy(SimTimeFormatter.Elapsed), calm with { Set = [.. calm.Set, .. trouble.Settings] },
            HasAwards: false, HasFacts: true, trouble.SameUntil)
        { Calm = calm }) ?? []);
    }

    /// <summary>The results to forget so that the trials are repeated which their machines have failed. A run that has
    /// failed by itself would do so again. A search has chosen its later trials by such a result, so they go too.
    /// </summary>
    public int[] ToRetry(IReadOnlyDictionary<int, ResultsLine> results)
    {
        int[] failed = [.. results.Where(static r => r.Value.Digest is null && !r.Value.IsComplete).Select(r => r.Key)];
        return StressRuns is null || failed is [] ? failed : [.. results.Keys.Where(trial => trial >= failed.Min())];
    }

    /// <summary>The trials to make before asking again; none at the end.</summary>
    public PlannedTrial[] Next(IReadOnlyDictionary<int, ResultsLine> results) =>
        [.. Trials(results).Where(trial => !results.ContainsKey(trial.Number))];

    /// <summary>The comparison of the runs that one build has made; it lists the others without counting them.
    /// </summary>
    public ComparisonResult ResultOf(IReadOnlyDictionary<int, ResultsLine> results, CountedBuild build)
    {
        ComparedRun RunOf(int column, int seed) => results.GetValueOrDefault(NumberOf(column, seed)) switch
        {
            null => new ComparedRun(column, seed),
            var line when build.HasMade(line) => line.ToRun(column, seed, this),
            var line => line.ToRun(column, seed, this) with { IsOfOtherBuild = true, Awards = null },
        };
        return ComparisonResult.Of(
            this, [.. Columns.Select((_, column) => Seeds.Select((_, seed) => RunOf(column, seed)).ToArray())]);
    }

    /// <summary>The changes that make a trial of the user's files.</summary>
    public ScenarioOverrides OverridesOf(int column, int seed)
    {
        ComparisonColumn own = Columns[column];

        // Plans that are driven through days keep the seeds of their scenarios.
        string? kept = own.Days is null ? null : own.Overrides.Seed;
        return own.Overrides with
        {
            Set = Sample is null ? own.Overrides.Set : [.. own.Overrides.Set, .. Sample.SettingsOf(seed, Seeds[seed])],
            Seed = kept ?? Seeds[seed].ToString(CultureInfo.InvariantCulture),
        };
    }

    public PlannedTrial TrialOf(int column, int seed)
    {
        ComparisonColumn own = Columns[column];
        ScenarioOverrides overrides = OverridesOf(column, seed);
        if (Sample is not null)
        {
            overrides = overrides with { Set = [.. Sample.OrdersOf(own.Scenario, seed), .. overrides.Set] };
        }

        return new(NumberOf(column, seed), own.Name, overrides, HasDivergences && seed == 0, StressRuns is not null)
        {
            Days = own.Days,
            Scenario = own.Scenario,
            Metrics = Sample is null ? null : [.. SampledDays.Metrics, .. Metrics],
        };
    }
}

/// <summary>One alternative of a comparison: a strategy, or a set of scenario values, without the seed.</summary>
internal sealed record ComparisonColumn(string Name, ScenarioOverrides Overrides)
{
    /// <summary>The paths of the settings of which its name consists; empty if it has another name. Not stored.
    /// </summary>
    [JsonIgnore]
    public IReadOnlyList<string> NamedPaths { get; init; } = [];

    /// <summary>The days through which its plan is driven; null for a single run.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DayRange? Days { get; init; }

    /// <summary>The options with which <c>run</c> reads its tables; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? TableWords { get; init; }

    /// <summary>The index of its scenario in <see cref="ComparisonPlan.Scenarios"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Scenario { get; init; }
}
