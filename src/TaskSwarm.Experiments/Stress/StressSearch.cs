using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Store;

namespace TaskSwarm.Experiments.Stress;

/// <summary>A trouble that has been tried.</summary>
internal sealed record Trial(Trouble Trouble, Achievement Achievement, Harm Harm);

/// <summary>The result of a search for troubles.</summary>
/// <param name="Calm">The run without a trouble.</param>
/// <param name="Tried">Every trial, in the order of the search.</param>
/// <param name="Worst">The troubles that cost most, each as mild as the search could make it; the worst first.</param>
/// <param name="Untried">How many single troubles the limit on runs has left out.</param>
/// <param name="Wanted">The troubles of the trials from 1 on, up to the first round that lacks a result.</param>
internal sealed record StressResult(
    Achievement Calm, IReadOnlyList<Trial> Tried, IReadOnlyList<Trial> Worst, int Untried, List<Trouble> Wanted)
{
    /// <summary>For each condition, how far the scenario's safeguard holds; empty if it has none, or if that fails in
    /// the calm run.</summary>
    public IReadOnlyList<StrainLimit> Limits { get; init; } = [];
}

/// <summary>
/// Searches for what breaks a swarm: tries single troubles, then pairs of the worst, and shrinks those that cost most,
/// as property testing does (Claessen and Hughes, ICFP 2000). The result does not depend on the number of workers.
/// </summary>
/// <remarks>It runs nothing, but is repeated on the results so far, so that any process can continue it.</remarks>
internal sealed class StressSearch(int budget, IReadOnlyDictionary<int, ResultsLine> results)
{
    private const int MaxReported = 5;
    private const int MaxPaired = 3;

    /// <summary>The share of the runs that single troubles get.</summary>
    private const double ForSingles = 0.65;

    /// <summary>The share of the runs that the limits of a safeguard may take beforehand.</summary>
    private const double ForLimits = 0.5;

    private readonly List<Trial> _tried = [];
    private readonly List<Trouble> _wanted = [];

    /// <summary>The trials that are ranked by their harm: those that look for a limit have another question.</summary>
    private IEnumerable<Trial> Ranked => _tried.Where(static trial => trial.Trouble is not Trouble.Strained);

    /// <returns>Null if the plan is no search, or has no calm run with work or a safeguard to lose.</returns>
    public static StressResult? Of(ComparisonPlan plan, IReadOnlyDictionary<int, ResultsLine> results) =>
        results.GetValueOrDefault(0) is { Outcome: not RunState.Interrupted, Facts: { Error: null } calm }
        && (calm.Achievement.Done > 0 || calm.Safeguard is not null)
            ? new StressSearch(plan.StressRuns ?? 0, results).From(calm)
            : null;

    private StressResult From(StressFacts calm)
    {
        Achievement reference = calm.Achievement;
        StrainLimit[] limits = calm.Safeguard is { } safeguard && !(reference.Distance < safeguard.Least)
            ? LimitsOf(safeguard, reference)
            : [];
        Trouble[] singles = reference.Done > 0 ? [.. calm.FirstTroubles()] : [];
        Try(singles.Take((int)Math.Ceiling(ForSingles * (budget - _tried.Count))), reference);
        int untried = singles.Length - Ranked.Count();
        Trial[] paired = [.. WorstOf(Ranked).Take(MaxPaired)];
        Try(
            paired.SelectMany((first, i) => paired.Skip(i + 1).Select(
                second => new Trouble.Pair(first.Trouble, second.Trouble))),
            reference);

        Trial[] worst = [.. WorstOf(Ranked.Where(IsWorseThanItsParts)).Take(MaxReported)];
        Shrink(worst, reference);
        return new StressResult(
            reference, [.. Ranked], [.. worst.OrderByDescending(static trial => trial.Harm.Rank)], untried, _wanted)
        {
            Limits = limits,
        };
    }

    /// <summary>In each round, every condition whose limit is still open gets one trial.</summary>
    private StrainLimit[] LimitsOf(Safeguard safeguard, Achievement calm)
    {
        LimitSearch[] searches =
            [.. safeguard.Strains.Select(strain => new LimitSearch(safeguard, strain, calm, Find))];
        for (int tried = -1; tried < _tried.Count;)
        {
            tried = _tried.Count;
            int left = (int)Math.Ceiling(ForLimits * budget) - tried;
            Try([.. searches.Select(search => search.Next).OfType<Trouble>().Take(left)], calm);
        }

        return [.. searches.Select(search => search.Limit)];
    }

    private static IEnumerable<Trial> WorstOf(IEnumerable<Trial> trials) => trials
        .Where(static trial => trial.Harm != default).OrderByDescending(static trial => trial.Harm.Rank)
        .DistinctBy(static trial => trial.Trouble.Subject);

    private bool IsWorseThanItsParts(Trial trial) => trial.Trouble is not Trouble.Pair(var first, var second)
        || !(Find(first)!.Harm.IsLike(trial.Harm) || Find(second)!.Harm.IsLike(trial.Harm));

    private Trial? Find(Trouble trouble) => _tried.Find(trial => trial.Trouble == trouble);

    /// <summary>Replaces each trial by milder ones for as long as they do the harm of the first.</summary>
    private void Shrink(Trial[] worst, Achievement calm)
    {
        Harm[] harms = [.. worst.Select(static trial => trial.Harm)];
        for (bool isMilder = true; isMilder;)
        {
            Try(worst.SelectMany(static trial => trial.Trouble.NextMilder), calm);
            isMilder = false;
            for (int i = 0; i < worst.Length; i++)
            {
                if (worst[i].Trouble.NextMilder.Select(Find)
                    .FirstOrDefault(trial => trial?.Harm.IsLike(harms[i]) == true) is Trial milder)
                {
                    worst[i] = milder;
                    isMilder = true;
                }
            }
        }
    }

    /// <summary>Tries those of some troubles that are new, as far as the budget goes.</summary>
    private void Try(IEnumerable<Trouble> troubles, Achievement calm)
    {
        int left = _tried.Count == _wanted.Count ? budget - _tried.Count : 0;
        foreach (Trouble trouble in troubles.Except(_wanted).Take(left).ToArray())
        {
            _wanted.Add(trouble);
            if (results.GetValueOrDefault(_wanted.Count) is { Outcome: not RunState.Interrupted } line)
            {
                // A bug that one trouble reveals is a finding.
                Achievement achieved = line.Facts?.Achievement ?? new(0, calm.Done + calm.Undone, 0, 0, line.Reason);
                _tried.Add(new Trial(trouble, achieved, Harm.Of(achieved, calm)));
            }
        }
    }
}
