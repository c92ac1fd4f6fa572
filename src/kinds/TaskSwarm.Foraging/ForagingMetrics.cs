using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Policies;
using static TaskSwarm.Kernel.Metrics.MetricDirection;

namespace TaskSwarm.Foraging;

/// <summary>The metrics of the kind <c>foraging</c>, and how its runs are described.</summary>
internal static class ForagingMetrics
{
    public static readonly MetricDefinition CompleteShare =
        new("foraging.complete.share", "episodes with all loads", MetricDefinition.Share) { Direction = Higher };

    public static readonly MetricDefinition Episodes = new("foraging.episodes", "episodes");

    public static readonly MetricDefinition LoadsCollectedShare =
        new("foraging.loads.collected.share", "loads collected", MetricDefinition.Share) { Direction = Higher };

    public static readonly MetricDefinition ReturnDeviation = new("foraging.return.deviation", "spread of the reward");

    public static readonly MetricDefinition ReturnMean =
        new("foraging.return.mean", "mean reward per episode") { Direction = Higher };

    public static readonly MetricDefinition Steps = new("foraging.steps", "steps");

    public static readonly MetricDefinition StepsMean =
        new("foraging.steps.mean", "steps per episode") { Direction = Lower, GainsByUndoneTasks = true };

    public static KindVocabulary Vocabulary => field ??= new()
    {
        Metrics = [.. MetricDefinition.AllIn(typeof(ForagingMetrics)), .. LearningMetrics.Vocabulary.Metrics],
        Summary =
        [
            Episodes, LoadsCollectedShare, ReturnMean, StepsMean, LearningMetrics.ReturnFirst,
            LearningMetrics.ReturnMean,
        ],
        Compared = [ReturnMean, StepsMean, LoadsCollectedShare, .. LearningMetrics.Vocabulary.Compared],
        Secondary = [CompleteShare, Episodes, ReturnDeviation, Steps, .. LearningMetrics.Vocabulary.Secondary],
    };
}
