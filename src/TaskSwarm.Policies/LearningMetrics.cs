using TaskSwarm.Kernel.Metrics;
using static TaskSwarm.Kernel.Metrics.MetricDirection;

namespace TaskSwarm.Policies;

/// <summary>The metrics of a run that trains policies.</summary>
internal static class LearningMetrics
{
    public static readonly MetricDefinition Episodes = new("learning.episodes", "training episodes");
    public static readonly MetricDefinition Exploration = new("learning.exploration", "final exploration");
    public static readonly MetricDefinition Loss = new("learning.loss", "final training loss");
    public static readonly MetricDefinition ReturnFirst = new("learning.return.first", "reward early in training");

    public static readonly MetricDefinition ReturnMean =
        new("learning.return.mean", "reward late in training") { Direction = Higher };

    public static readonly MetricDefinition Updates = new("learning.updates", "policy updates");

    public static KindVocabulary Vocabulary => field ??= new()
    {
        Metrics = MetricDefinition.AllIn(typeof(LearningMetrics)),
        Compared = [ReturnMean],
        Secondary = [ReturnFirst, Loss, Exploration, Episodes, Updates],
    };
}
