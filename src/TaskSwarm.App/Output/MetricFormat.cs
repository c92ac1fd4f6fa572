using TaskSwarm.Hosting;

namespace TaskSwarm.App.Output;

/// <summary>Derives a metric's format from its name: the first word is the group, and the words between that and the
/// unit are the label.</summary>
internal sealed record MetricFormat(string Group, string Label, Func<double, string> Write)
{
    private static readonly (string Ending, string Word)[] Statistics =
        [(".mean", "mean"), (".p50", "median"), (".p95", "95 %"), (".p99", "99 %"), (".max", "max"), (".min", "min")];

    public static MetricFormat Of(string name)
    {
        (string statistic, string word) = Array.Find(
            Statistics, s => name.EndsWith(s.Ending, StringComparison.Ordinal));
        if (statistic is not null)
        {
            MetricFormat whole = Of(name[..^statistic.Length]);
            return whole with { Label = $"{(whole.Label == whole.Group ? "" : whole.Label)} {word}".Trim() };
        }

        int dot = name.IndexOf('.', StringComparison.Ordinal);
        string group = dot < 0 ? name : name[..dot];
        string rest = dot < 0 ? "" : name[dot..];
        (string ending, string? unit) = MetricUnit.Find(rest);

        // If the last words also name the measured quantity, not only the unit, they stay in the label.
        bool stays = unit is null or "B" or "1" or "h" or "%";
        string label = (stays ? rest : rest[..^ending.Length]).Replace('.', ' ').Trim();
        return new MetricFormat(group, label.Length == 0 ? group : label, unit switch
        {
            "1/s" => PerSecond,
            "s" => Readable.Time,
            "B" => v => Readable.Prefixed(v, "B"),
            "J" => Joules,
            "kJ" => v => Joules(v * 1000),
            "1" => Percent,
            null or "h" or "%" => Readable.Digits,
            _ => v => $"{Readable.Digits(v)} {unit}",
        });
    }

    /// <summary>The group, and the label if that says more.</summary>
    public string Title(string separator) => Label == Group ? Group : Group + separator + Label;

    private static string PerSecond(double rate) => Math.Abs(rate) is > 0 and < 0.01
        ? Readable.Digits(rate * 3600) + "/h"
        : Readable.Digits(rate) + "/s";

    private static string Percent(double share) => Readable.Digits(share * 100) + " %";

    private static string Joules(double joules) => Readable.Prefixed(joules, "J", hasGiga: false);
}

/// <summary>A row of the table of metrics: one value; or mean, median, 95th percentile and maximum.</summary>
internal sealed record MetricRow(MetricFormat Format, IReadOnlyList<double> Figures)
{
    private static readonly string[] Parts = [".mean", ".p50", ".p95", ".max"];

    // Metrics common to all runs are the least interesting.
    private static readonly string[] LastGroups = ["tasks", "failures", "network", "kernel"];

    /// <summary>The metrics that are not shown elsewhere: first those of the kind, then those of all runs.</summary>
    public static IReadOnlyList<MetricRow> Of(
        IReadOnlyDictionary<string, double> metrics, IReadOnlyCollection<string> without)
    {
        var rows = new List<MetricRow>();
        foreach ((string name, double value) in metrics.Where(m => !without.Contains(m.Key)))
        {
            string? part = Array.Find(Parts, p => name.EndsWith(p, StringComparison.Ordinal));
            string stem = part is null ? name : name[..^part.Length];
            bool whole = part is not null && Parts.All(p => metrics.ContainsKey(stem + p));
            if (!whole)
            {
                rows.Add(new MetricRow(MetricFormat.Of(name), [value]));
            }
            else if (part == Parts[0])
            {
                rows.Add(new MetricRow(MetricFormat.Of(stem), [.. Parts.Select(p => metrics[stem + p])]));
            }
        }

        return [.. rows.OrderBy(r => Array.IndexOf(LastGroups, r.Format.Group))
            .ThenBy(r => r.Format.Group, StringComparer.Ordinal)
            .ThenBy(r => r.Figures.Count)];
    }
}

/// <summary>A metric of a single agent, named <c>group.agent.figure</c>.</summary>
internal sealed record AgentMetric(string Name, MetricFormat Format, double Value)
{
    private static readonly char[] Digits = [.. "0123456789"];

    /// <summary>The metrics of single agents, by the agent's name; <c>van-2</c> comes before <c>van-10</c>.</summary>
    public static ILookup<string, AgentMetric> Of(
        IReadOnlyDictionary<string, double> metrics, IReadOnlyList<string> agents)
    {
        var names = agents.ToHashSet(StringComparer.Ordinal);
        return metrics.Select(m => (Agent: AgentIn(m.Key, names), m.Key, m.Value)).Where(m => m.Agent.Length > 0)
            .OrderBy(m => m.Agent.TrimEnd(Digits), StringComparer.Ordinal).ThenBy(m => m.Agent.Length)
            .ThenBy(m => m.Agent, StringComparer.Ordinal)
            .ToLookup(m => m.Agent, m => new AgentMetric(
                m.Key, MetricFormat.Of(m.Key.Remove(m.Key.IndexOf('.', StringComparison.Ordinal), m.Agent.Length + 1)),
                m.Value));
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
