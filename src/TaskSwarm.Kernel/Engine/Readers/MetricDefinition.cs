using System.Reflection;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Kernel.Metrics;

/// <summary>What a metric is called and how it is judged. It converts to its key, so a reader reports it with
/// <c>metrics.Set(definition, value)</c>.</summary>
/// <param name="Key">Its name for scripts: lower-case words with dots, the unit last. One star may stand for a part of
/// the run, such as an agent; see <see cref="Of"/>.</param>
/// <param name="Label">Its name for people, such as <c>max altitude</c>.</param>
/// <param name="Unit">Such as <c>s</c>, <c>km</c>, <c>B</c> or <see cref="Share"/>; empty for a count.</param>
public sealed record MetricDefinition(string Key, string Label, string Unit = "")
{
    /// <summary>The unit of a share from 0 to 1, which is shown in percent.</summary>
    public const string Share = "1";

    /// <summary>Whether more or less is better.</summary>
    public MetricDirection Direction { get; init; }

    /// <summary>Whether it improves if tasks are left undone, as a distance or a cost does. It is compared only between
    /// runs that did as much.</summary>
    public bool GainsByUndoneTasks { get; init; }

    /// <summary>What it is traded against, such as a price. A sweep then also draws it over that.</summary>
    public MetricDefinition? TradedAgainst { get; init; }

    /// <summary>The statistics that are reported instead of one value, such as <see cref="Distribution.Statistics"/>.
    /// </summary>
    public IReadOnlyList<string> Statistics { get; init; } = [];

    /// <summary>What the star stands for, if that is the same in all scenarios.</summary>
    public IReadOnlyList<string> Parts { get; init; } = [];

    /// <summary>Whether a summary shows a value, given all metrics of the run; null for always.</summary>
    public Func<double, MetricSet, bool>? Matters { get; init; }

    /// <summary>Its mean.</summary>
    public MetricDefinition Mean => Statistic("mean")!;

    /// <summary>Its median.</summary>
    public MetricDefinition Median => Statistic("p50")!;

    /// <summary>Its 95th percentile.</summary>
    public MetricDefinition P95 => Statistic("p95")!;

    /// <summary>Its 99th percentile.</summary>
    public MetricDefinition P99 => Statistic("p99")!;

    /// <summary>Its smallest value.</summary>
    public MetricDefinition Min => Statistic("min")!;

    /// <summary>Its largest value.</summary>
    public MetricDefinition Max => Statistic("max")!;

    /// <summary>Whether the summaries of a scenario show it; null for all scenarios.</summary>
    internal Func<Simulation, bool>? AppliesTo { get; init; }

    /// <summary>Whether it would mislead in a run that leaves work undone, so that a summary has to say so.</summary>
    internal bool IsTimeToFinish { get; init; }

    /// <summary>What has replaced the star; empty for a metric of the whole run.</summary>
    internal string Part { get; private init; } = "";

    /// <summary>The keys that runs report, with a star for a name in the scenario.</summary>
    internal IEnumerable<string> Keys =>
        from metric in Parts.Select(Of).DefaultIfEmpty(this)
        from ending in Statistics.Select(static statistic => "." + statistic).DefaultIfEmpty("")
        select metric.Key + ending;

    /// <summary>The key.</summary>
    public static implicit operator string(MetricDefinition metric) => metric.Key;

    /// <summary>The definitions in the static fields of a type, so that they need not be listed again.</summary>
    public static IReadOnlyList<MetricDefinition> AllIn(Type type)
    {
        ArgumentNullException.ThrowIfNull(type);
        FieldInfo[] fields = type.GetFields(BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic);
        return [.. fields.Select(static one => one.GetValue(null)).OfType<MetricDefinition>()];
    }

    /// <summary>The metric of one part of the run, whose name replaces the star.</summary>
    public MetricDefinition Of(string part) =>
        this with { Key = Key.Replace("*", part, StringComparison.Ordinal), Part = part, Parts = [] };

    /// <summary>This metric, or that of one of its parts, if it has a key; otherwise null.</summary>
    public MetricDefinition? For(string key)
    {
        ArgumentNullException.ThrowIfNull(key);
        int star = Key.IndexOf('*', StringComparison.Ordinal);
        if (star < 0)
        {
            return key == Key ? this : null;
        }

        ReadOnlySpan<char> before = Key.AsSpan(0, star);
        ReadOnlySpan<char> after = Key.AsSpan(star + 1);
        bool fits = key.Length >= Key.Length && key.AsSpan().StartsWith(before) && key.AsSpan().EndsWith(after);
        return fits ? Of(key[star..^after.Length]) : null;
    }

    /// <summary>The key.</summary>
    public override string ToString() => Key;

    /// <summary>A statistic by the last word of its key; null if that word is none.</summary>
    internal MetricDefinition? Statistic(string name)
    {
        string? word = name switch
        {
            "mean" or "max" or "min" => name,
            "p50" => "median",
            "p95" or "p99" => $"{name[1..]}th-percentile",
            _ => null,
        };
        return word is null ? null : this with { Key = $"{Key}.{name}", Label = $"{word} {Label}", Statistics = [] };
    }
}

/// <summary>The desired direction of a metric.</summary>
public enum MetricDirection
{
    /// <summary>Unknown, or neither direction is better.</summary>
    Unknown,

    /// <summary>Less is better.</summary>
    Lower,

    /// <summary>More is better.</summary>
    Higher,
}
