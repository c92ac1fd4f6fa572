using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.ModelCollaboration;

/// <summary>Accuracy of the shared model of round-based training, over simulated time.</summary>
internal sealed class LearningCurve
{
    private readonly List<double> _seconds = [];
    private readonly List<RoundJudged> _rounds = [];

    public IReadOnlyList<RoundJudged> Rounds => _rounds;

    public void Add(double seconds, RoundJudged judged)
    {
        _seconds.Add(seconds);
        _rounds.Add(judged);
    }

    /// <summary>The round in which a target was reached, as in McMahan et al. (2017, section 3): the curve is made
    /// monotone by the best accuracy so far, and the crossing is interpolated between two rounds. The rounds must be in
    /// order. Null if the target, an accuracy from 0 to 1, was not reached.</summary>
    public static double? RoundsTo(IReadOnlyList<RoundValidated> rounds, double target)
    {
        (int Round, double Accuracy)? before = null;
        foreach (RoundValidated round in rounds)
        {
            if (round.Accuracy >= target)
            {
                return before is { } last
                    ? last.Round + ((round.Round - last.Round) * (target - last.Accuracy)
                        / (round.Accuracy - last.Accuracy))
                    : round.Round;
            }

            before = (round.Round, Math.Max(round.Accuracy, before?.Accuracy ?? round.Accuracy));
        }

        return null;
    }

    public void Report(MetricSet metrics)
    {
        metrics.Set(ModelMetrics.LearningRounds, _rounds.Count);
        if (_rounds.Count > 0)
        {
            metrics.Set(ModelMetrics.ModelAccuracy, _rounds[^1].Accuracy);
            metrics.Set(ModelMetrics.ModelAccuracyBest, _rounds.Max(r => r.Accuracy));
            metrics.Set(ModelMetrics.ModelLoss, _rounds[^1].Loss >= 0 ? _rounds[^1].Loss : double.NaN);
        }
    }

    public RunPlot Plot(string title, IReadOnlyList<Moment> moments)
    {
        double best = 0;
        (double Seconds, RoundJudged Round)[] points = [.. _seconds.Zip(_rounds)];
        Series accuracy = points.AsSeries("after each round", p => (p.Seconds, p.Round.Accuracy));
        Series bestSoFar = points.AsSeries("best so far", p => (p.Seconds, best = Math.Max(best, p.Round.Accuracy)));
        Series loss = points.Where(p => p.Round.Loss >= 0).AsSeries("after each round", p => (p.Seconds, p.Round.Loss));
        return new RunPlot(
            title,
            [
                new SeriesPanel("Accuracy on test images", "share", [accuracy, bestSoFar], moments),
                new SeriesPanel("Loss on test images", "cross-entropy, nats", [loss], moments)
                {
                    Caption = ModelMetrics.ModelLoss.Label,
                },
            ]);
    }
}

internal static class Curves
{
    public static Series AsSeries<T>(this IEnumerable<T> items, string name, Func<T, (double, double)> point)
    {
        (double Seconds, double Value)[] points = [.. items.Select(point)];
        return new Series(name, [.. points.Select(p => p.Seconds)], [.. points.Select(p => p.Value)]);
    }
}

/// <summary>Accuracy of the members' models in decentralised protocols before and after collaboration, from each
/// member's last evaluation.</summary>
internal sealed class PeerEvaluations
{
    private readonly SortedDictionary<int, double> _before = [];
    private readonly SortedDictionary<int, double> _after = [];

    public void Add(AgentId member, ModelJudged judged) =>
        (judged.IsFinal ? _after : _before)[member.Index] = judged.Accuracy;

    public void Report(MetricSet metrics)
    {
        metrics.Set(ModelMetrics.ModelAccuracyAloneMean, _before.Values.DefaultIfEmpty(double.NaN).Average());
        metrics.Set(ModelMetrics.ModelAccuracyAloneBest, _before.Values.DefaultIfEmpty(double.NaN).Max());
        metrics.Set(ModelMetrics.ModelAccuracyMean, _after.Values.DefaultIfEmpty(double.NaN).Average());
        metrics.Set(ModelMetrics.ModelAccuracyBest, _after.Values.DefaultIfEmpty(double.NaN).Max());
    }
}

internal static class Disagreement
{
    /// <summary>Sum of squared distances of all models from their mean.</summary>
    public static double Squared(IReadOnlyCollection<double[]> models) => Mean(models).Index()
        .Sum(mean => models.Sum(m => (m[mean.Index] - mean.Item) * (m[mean.Index] - mean.Item)));

    /// <summary>The mean of all models, per projection.</summary>
    public static double[] Mean(IReadOnlyCollection<double[]> models) =>
        [.. Enumerable.Range(0, models.First().Length).Select(direction => models.Average(m => m[direction]))];
}

/// <summary>Decides when round-based training ends: at the target accuracy (0 to 1) on the held-out images, or after
/// the last round. The server handles stagnating accuracy.</summary>
internal sealed class EarlyStopping(double target, int rounds)
{
    /// <summary>The share of the training images that is held out if only this needs them.</summary>
    public const double HeldOutShare = 0.1;

    private double _latest;
    private double _best;
    private int _bestRound;

    /// <summary>Whether an accuracy meets a target. A target of 1 is none.</summary>
    public static bool Meets(double accuracy, double target) => target < 1 && accuracy >= target;

    /// <summary>Notes a round's accuracy on the held-out images, which alone decides how the training goes on.
    /// </summary>
    public void Validate(AgentContext context, int round, double accuracy)
    {
        context.Emit(new RoundValidated(round, accuracy));
        _latest = accuracy;
        if (accuracy > _best)
        {
            _best = accuracy;
            _bestRound = round;
        }
    }

    /// <summary>Finishes the run, and returns true, if the round was the last one needed.</summary>
    public bool Finishes(AgentContext context, int round)
    {
        bool isMet = Meets(_latest, target);
        if (!isMet && round < rounds)
        {
            return false;
        }

        context.FinishRun(
                isMet ? new CollaborationEnding.TargetMet() : (Reason)new CollaborationEnding.RoundsOver());
        return true;
    }

    /// <summary>Rounds since the best held-out accuracy, or since <see cref="Restart"/>.</summary>
    public int Stalled(int round) => round - _bestRound;

    /// <summary>Restarts the count of stalled rounds after a change of the training terms.</summary>
    public void Restart(int round) => _bestRound = round;
}
