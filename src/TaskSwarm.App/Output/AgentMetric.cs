using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Metrics;

namespace TaskSwarm.App.Output;

/// <summary>The value of a metric that is declared as <c>group.*.figure</c>, and whose part is an agent. Others that
/// name an agent, such as what it would have achieved alone, are not about its work in the run.</summary>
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
            let metric = vocabulary.Find(pair.Key) ?? UndeclaredMetric.OfAgent(pair.Key, names)
            where metric?.Template.Split('.') is [_, "*", _, ..] && names.Contains(metric.Part)
            select new AgentMetric(metric, pair.Value);
        return own.OrderBy(m => m.Agent.TrimEnd(Digits), StringComparer.Ordinal).ThenBy(m => m.Agent.Length)
            .ThenBy(m => m.Agent, StringComparer.Ordinal).ToLookup(m => m.Agent);
    }
}
