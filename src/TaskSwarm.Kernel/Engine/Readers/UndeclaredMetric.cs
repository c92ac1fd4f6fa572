namespace TaskSwarm.Kernel.Metrics;

/// <summary>Defines a metric that has only a key: a user's measure, or a metric of an older run that no kind declares
/// any more. This is the only code that gives a meaning to the words of a key.</summary>
internal static class UndeclaredMetric
{
    private const string Share = MetricDefinition.Share;

    private static readonly (string Ending, string Word)[] Statistics =
        [(".mean", "mean"), (".p50", "median"), (".p95", "95 %"), (".p99", "99 %"), (".max", "max"), (".min", "min")];

    // Longer endings first: the first match applies.
    private static readonly (string Ending, string Unit)[] Units =
    [
        (".metres.per.second", "m/s"),
        (".per.second", "1/s"),
        (".seconds", "s"),
        (".hours", "h"),
        (".percent", "%"),
        (".bytes", "B"),
        (".km", "km"),
        (".metres", "m"),
        (".m", "m"),
        (".joules", "J"),
        (".kj", "kJ"),
        (".wh", "Wh"),
        (".rate", Share),
        (".share", Share),
        (".satisfaction", Share),
        (".utilisation", Share),
        (".coverage", Share),
        ("", ""),
    ];

    /// <summary>The definition that a key implies. Its label and unit must not change: <c>--metric</c> accepts that
    /// label for every metric, and both are in the titles of the table of a sweep's curves.</summary>
    public static MetricDefinition Of(string key) =>
        new(key, WordsOf(key), UnitOf(key[..^StatisticOf(key).Ending.Length]).Unit)
        {
            Quantity = string.Join('.', key.Split('.').Take(2)),
            ShareRange = key.Split('.') switch
            {
                [_, .., "load", "share"] => (0, double.PositiveInfinity),
                [_, .., "share"] => (0, 1),
                _ => (double.NegativeInfinity, double.PositiveInfinity),
            },
        };

    /// <summary>The definition of a key such as <c>picker.anna.walked.km</c>, with the agent as its part; null if it
    /// names none of these agents. An agent's name may contain dots.</summary>
    public static MetricDefinition? OfAgent(string key, IReadOnlySet<string> agents)
    {
        int start = key.IndexOf('.', StringComparison.Ordinal) + 1;
        for (int end = start; start > 0 && (end = key.IndexOf('.', end + 1)) > 0;)
        {
            if (agents.Contains(key[start..end]))
            {
                MetricDefinition all = new($"{key[..start]}*{key[end..]}", WordsOf(key[(end + 1)..]), Of(key).Unit);
                return all.Of(key[start..end]) with { IsOfAgent = true };
            }
        }

        return null;
    }

    /// <summary>The heading under which any metric is listed: the first word of its key.</summary>
    public static string GroupOf(string key) => key.Split('.')[0];

    private static string WordsOf(string key)
    {
        if (StatisticOf(key) is ([_, ..] statistic, var word))
        {
            return $"{WordsOf(key[..^statistic.Length])} {word}";
        }

        string group = GroupOf(key);
        string rest = key[group.Length..];
        (string ending, string unit) = UnitOf(rest);

        // An ending such as "bytes" or "rate" also names what is measured, so it stays.
        bool stays = unit is "B" or Share or "h" or "%";
        string words = (stays ? rest : rest[..^ending.Length]).Replace('.', ' ').Trim();
        return words.Length == 0 || words == group ? group : $"{group} {words}";
    }

    private static (string Ending, string Word) StatisticOf(string key) =>
        Statistics.FirstOrDefault(one => key.EndsWith(one.Ending, StringComparison.Ordinal), (Ending: "", Word: ""));

    private static (string Ending, string Unit) UnitOf(string key) =>
        Array.Find(Units, one => key.EndsWith(one.Ending, StringComparison.Ordinal));
}
