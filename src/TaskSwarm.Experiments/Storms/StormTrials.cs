using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;
using static System.FormattableString;

namespace TaskSwarm.Experiments.Storms;

/// <summary>The storms of one trial, by their numbers from 1: a batch to run, or one to shrink.</summary>
internal sealed record StormRange(int First, int Count, bool IsShrunk = false)
{
    /// <summary>The metric in which the storm to shrink is costly; null if it is shrunk for its finding.</summary>
    public string? CostlyIn { get; init; }
}

/// <summary>
/// Divides a number of storms into trials, which any process can make: the calm run, then batches, and then one for
/// each group of breaches to shrink, and one for the costliest storm. Their number is limited, so the memory of their
/// results is too.
/// </summary>
internal sealed class StormTrials(int storms, IReadOnlyDictionary<int, ResultsLine> results)
{
    /// <summary>How many groups of breaches get a shrunk example.</summary>
    public const int MaxShrunk = 10;

    private const int MaxBatches = 200;

    public int Storms => storms;

    /// <summary>How many storms have been judged.</summary>
    public int Judged => Batches.Where((_, i) => GroupsOf(i + 1) is not null).Sum(static batch => batch.Count);

    /// <summary>Why the first trial has failed that did; null if none has.</summary>
    public string? Error => results.Where(static result => result is { Key: > 0, Value.Outcome: RunState.Failed })
        .OrderBy(static result => result.Key).Select(static result => result.Value.Reason).FirstOrDefault();

    /// <summary>The findings so far, with the examples that have been shrunk.</summary>
    public StormGroup[] Groups =>
    [
        .. Found.Select((group, i) =>
            GroupsOf(Batches.Length + i + 1) is [var shrunk] ? group with { Example = shrunk.Example } : group),
    ];

    /// <summary>The price of the storms so far; null before the first.</summary>
    public StormPrice? Price => Batches.Select((_, i) => results.GetValueOrDefault(i + 1)?.Price).OfType<StormPrice>()
        .Aggregate(default(StormPrice), static (total, price) => total?.Plus(price) ?? price);

    /// <summary>Null until it has been shrunk, and if no storm costs anything.</summary>
    public CostlyStorm? Costliest =>
        results.Values.Select(static result => result.Costliest).FirstOrDefault(static storm => storm is not null);

    private StormRange[] Batches { get; } = BatchesOf(storms);

    private StormGroup[] Found => StormGroup.Merge(Batches.SelectMany((_, i) => GroupsOf(i + 1) ?? []));

    /// <summary>The most trials that some storms take, beside the calm run.</summary>
    public static int CountFor(int storms) => BatchesOf(storms).Length + MaxShrunk + 1;

    /// <summary>The trials after the calm run, as far as the results so far determine them.</summary>
    public IEnumerable<PlannedTrial> Trials(ScenarioOverrides calm)
    {
        if (results.GetValueOrDefault(0) is not { Outcome: not RunState.Interrupted, Facts.Error: null })
        {
            return [];
        }

        bool hasAll = Enumerable.Range(1, Batches.Length).All(results.ContainsKey);
        return Batches.Concat(hasAll ? ToShrink() : []).Select((range, i) =>
            new PlannedTrial(i + 1, NameOf(range), calm, HasAwards: false, HasFacts: false) { Storms = range });
    }

    private static string NameOf(StormRange range) => range.IsShrunk
        ? Invariant($"shrink storm {range.First}")
        : Invariant($"storms {range.First} to {range.First + range.Count - 1}");

    private static StormRange[] BatchesOf(int storms)
    {
        int size = ((storms - 1) / MaxBatches) + 1;
        return
        [
            .. Enumerable.Sequence(1, storms, size)
                .Select(first => new StormRange(first, Math.Min(size, storms - first + 1))),
        ];
    }

    private IEnumerable<StormRange> ToShrink()
    {
        foreach (StormGroup group in Found.Where(static group => group.Example.Finding.IsBreach).Take(MaxShrunk))
        {
            yield return new StormRange(group.Example.Number, 1, IsShrunk: true);
        }

        if (Price?.Deciding() is { Costliest: { } storm } loss)
        {
            yield return new StormRange(storm.Number, 1, IsShrunk: true) { CostlyIn = loss.Measure.Metric };
        }
    }

    private StormGroup[]? GroupsOf(int trial) => results.GetValueOrDefault(trial)?.Storms;
}
