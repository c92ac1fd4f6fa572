using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Metrics;

namespace TaskSwarm.App.Output;

/// <summary>The value of a metric that <see cref="MetricDefinition.IsOfAgent"/>.</summary>
internal sealed record AgentMetric(MetricDefinition Metric, double Value)
{
    private static readonly char[] Digits = [.. "0123456789"];

    /// <summary>The key with <c>NAME</c> for the agent.</summary>
    public string Pattern => Metric.Template.Replace("*", "NAME", StringComparison.Ordinal);

    /// <summary>The value with its unit.</summary>
    public string Text => MetricLabel.Of(Metric).Write(Value);

    private string Agent => Metric.Part;

    /// <summary>The metrics of single agents, by the agent's name; <c>van-2</c> comes before <c>van-10</c>.</summary>
    public static ILookup<string, AgentMetric> Of(
        IReadOnlyDictionary<string, double> metrics, KindVocabulary vocabulary, IReadOnlyList<string> agents)
    {
        var names = agents.ToHashSet(StringComparer.Ordinal);
        IEnumerable<AgentMetric> own =
            from pair in metrics
            let metric = vocabulary.FindOfAgent(pair.Key, names)
            where metric is not null
            select new AgentMetric(metric, pair.Value);
        return own.OrderBy(m => m.Agent.TrimEnd(Digits), StringComparer.Ordinal).ThenBy(m => m.Agent.Length)
            .ThenBy(m => m.Agent, StringComparer.Ordinal).ToLookup(m => m.Agent);
    }
}
