using TaskSwarm.App.Output;
using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.App.Runs;

/// <summary>The few metrics that a summary shows, as the kind declares them.</summary>
internal static class MainFigures
{
    private const int MaxRanked = 4;

    public static void AddTo(List<Fact> facts, RunResult result)
    {
        foreach (MetricDefinition declared in Chosen(result))
        {
            foreach ((string key, double value) in result.Metrics.Values)
            {
                if (declared.For(key) is { } metric && metric.AppliesTo?.Invoke(result.Simulation) != false
                    && metric.Matters?.Invoke(value, result.Metrics) != false)
                {
                    facts.Add(FactOf(metric, value, result.Metrics));
                }
            }
        }
    }

    private static Fact FactOf(MetricDefinition metric, double value, MetricSet metrics)
    {
        var label = MetricLabel.Of(metric);
        string text = label.WriteRounded(value);
        return metric.IsTimeToFinish && metrics.Find(CommonMetrics.CompletionRate) < 1
            ? new Fact(label.Title, $"unfinished ({text} for what was done)", Ink.Warning)
            : new Fact(label.Title, text);
    }

    private static List<MetricDefinition> Chosen(RunResult result)
    {
        KindVocabulary vocabulary = result.Simulation.Vocabulary;
        MetricDefinition DefinitionOf(string key) => vocabulary.Find(key) ?? MetricLabel.DefaultDefinition(key);
        List<MetricDefinition> chosen = [.. vocabulary.Summary ?? Ranked(result).Select(DefinitionOf)];
        foreach (MetricGoal goal in result.Simulation.MetricGoals)
        {
            if (goal.IsSummarised && result.Metrics.Find(goal.Pattern) is not null
                && !chosen.Exists(metric => metric.Key == goal.Pattern))
            {
                chosen.Add(DefinitionOf(goal.Pattern));
            }
        }

        return chosen;
    }

    /// <summary>The kind's first goals, one of each quantity: a mean is not followed by its percentiles.</summary>
    private static IEnumerable<string> Ranked(RunResult result) =>
        new MetricCatalog(result.Simulation.MetricGoals).Rank(result.Metrics.Values.Keys)
            .Where(key => key != CommonMetrics.CompletionRate && key != CommonMetrics.NetworkMessages)
            .DistinctBy(key => string.Join('.', key.Split('.').Take(2)))
            .Take(MaxRanked).Union([CommonMetrics.CostTotal.Key]);
}
