using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Metrics;

namespace TaskSwarm.App.Output;

/// <summary>A metric of a single agent, named <c>group.agent.figure</c>.</summary>
internal sealed record AgentMetric(string Key, string Agent, double Value)
{
    private static readonly char[] Digits = [.. "0123456789"];

    /// <summary>The key with <c>NAME</c> for the agent.</summary>
    public string Pattern => $"{Group}.NAME.{Figure}";

    /// <summary>Its text does not name the agent.</summary>
    public MetricLabel LabelIn(KindVocabulary vocabulary) => MetricLabel.Find(vocabulary, Key)
        ?? MetricLabel.Of(vocabulary, Figure) with { Unit = MetricUnit.Of(Key) ?? "" };

    private string Group => Key[..Key.IndexOf('.', StringComparison.Ordinal)];

    private string Figure => Key[(Group.Length + Agent.Length + 2)..];

    /// <summary>The metrics of single agents, by the agent's name; <c>van-2</c> comes before <c>van-10</c>.</summary>
    public static ILookup<string, AgentMetric> Of(
        IReadOnlyDictionary<string, double> metrics, IReadOnlyList<string> agents)
    {
        var names = agents.ToHashSet(StringComparer.Ordinal);
        return metrics.Select(m => new AgentMetric(m.Key, AgentIn(m.Key, names), m.Value))
            .Where(m => m.Agent.Length > 0)
            .OrderBy(m => m.Agent.TrimEnd(Digits), StringComparer.Ordinal).ThenBy(m => m.Agent.Length)
            .ThenBy(m => m.Agent, StringComparer.Ordinal).ToLookup(m => m.Agent);
    }

    /// <summary>The agent in a metric's name; empty if there is none. An agent's name may contain dots.</summary>
    private static string AgentIn(string metric, HashSet<string> agents)
    {
        int start = metric.IndexOf('.', StringComparison.Ordinal) + 1;
        for (int end = start; start > 0 && (end = metric.IndexOf('.', end + 1)) > 0;)
        {
            if (agents.Contains(metric[start..end]))
            {
                return metric[start..end];
            }
        }

        return "";
    }
}
