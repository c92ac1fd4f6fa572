using TaskSwarm.Experiments.Comparison;

namespace TaskSwarm.Experiments.Stress;

/// <summary>A trouble that has been tried.</summary>
internal sealed record Trial(Trouble Trouble, Achievement Achievement, Harm Harm);

/// <summary>The result of a search for troubles.</summary>
/// <param name="Calm">The run without a trouble.</param>
/// <param name="Tried">Every trial, in the order of the search.</param>
/// <param name="Worst">The troubles that cost most, each as mild as the search could make it; the worst first.</param>
/// <param name="Untried">How many single troubles the limit on runs has left out.</param>
internal sealed record StressResult(
    Achievement Calm, IReadOnlyList<Trial> Tried, IReadOnlyList<Trial> Worst, int Untried);

/// <summary>
/// Searches for what breaks a swarm: tries single troubles, then pairs of the worst, and shrinks those that cost most,
/// as property testing does (Claessen and Hughes, ICFP 2000). The result does not depend on the number of workers.
/// </summary>
/// <param name="run">Runs the scenario with a trouble; called on several threads.</param>
/// <param name="budget">Most runs with a trouble.</param>
/// <param name="workers">Number of concurrent runs.</param>
/// <param name="cancellation">Ends the search with the trials so far.</param>
internal sealed class StressSearch(
    Func<Trouble, RunResult> run, int budget, int workers, CancellationToken cancellation)
{
    private const int MaxReported = 5;
    private const int MaxPaired = 3;

    /// <summary>The share of the runs that single troubles get.</summary>
    private const double ForSingles = 0.65;

    private readonly List<Trial> _tried = [];

    /// <summary>Searches.</summary>
    public StressResult From(RunResult calm)
    {
        var reference = Achievement.Of(calm);
        Trouble[] singles = [.. FirstTroubles.For(calm)];
        int tried = Try(singles.Take((int)Math.Ceiling(ForSingles * budget)), reference).Count;
        Trial[] paired = [.. WorstOf(_tried).Take(MaxPaired)];
        Try(
            paired.SelectMany((first, i) => paired.Skip(i + 1).Select(
                second => new Trouble.Pair(first.Trouble, second.Trouble))),
            reference);

        Trial[] worst = [.. WorstOf(_tried.Where(IsWorseThanItsParts)).Take(MaxReported)];
        Shrink(worst, reference);
        return new StressResult(
            reference, _tried, [.. worst.OrderByDescending(static trial => trial.Harm.Rank)], singles.Length - tried);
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
            Try(worst.SelectMany(static trial => trial.Trouble.Milder), calm);
            isMilder = false;
            for (int i = 0; i < worst.Length; i++)
            {
                if (worst[i].Trouble.Milder.Select(Find).FirstOrDefault(trial => trial?.Harm.IsLike(harms[i]) == true)
                    is Trial milder)
                {
                    (worst[i], isMilder) = (milder, true);
                }
            }
        }
    }

    /// <summary>Tries those of some troubles that are new, as far as the budget goes.</summary>
    private List<Trial> Try(IEnumerable<Trouble> troubles, Achievement calm)
    {
        Trouble[] open = [.. troubles.Distinct().Where(trouble => Find(trouble) is null).Take(budget - _tried.Count)];
        var trials = new Trial?[open.Length];
        RunThreads.ForEach(open.Length, workers, number =>
        {
            if (AchievementUnder(open[number], calm) is Achievement achievement)
            {
                trials[number] = new Trial(open[number], achievement, Harm.Of(achievement, calm));
            }
        }, cancellation);
        List<Trial> made = [.. trials.OfType<Trial>()];
        _tried.AddRange(made);
        return made;
    }

    /// <returns>Null if the run was interrupted.</returns>
    private Achievement? AchievementUnder(Trouble trouble, Achievement calm)
    {
        try
        {
            RunResult result = run(trouble);
            return result.Outcome == RunOutcome.Interrupted ? null : Achievement.Of(result);
        }
        catch (Exception e)
        {
            // A bug that one trouble reveals is a finding, and must not discard the others.
            return new Achievement(0, calm.Done + calm.Undone, 0, 0, e.Message.ReplaceLineEndings(" "));
        }
    }
}
