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

    /// <summary>The values that are possible if the unit is <see cref="Share"/>; the audit reports any other. The
    /// default is 0 to 1, which does not suit a relative change or a load that may exceed its capacity.</summary>
    public (double Min, double Max) ShareRange { get; init; } = (0, 1);

    /// <summary>Whether more or less is better.</summary>
    public MetricDirection Direction { get; init; }

    /// <summary>Whether the metric improves if tasks are left undone, as a distance or a cost does. Such a metric is
    /// compared only between runs that did the same amount of work.</summary>
    public bool GainsByUndoneTasks { get; init; }

    /// <summary>The metric that this one is traded against, such as a price. A sweep then also plots this metric
    /// against that one.</summary>
    public MetricDefinition? TradedAgainst { get; init; }

    /// <summary>The statistics that are reported instead of one value, such as <see cref="Distribution.Statistics"/>.
    /// </summary>
    public IReadOnlyList<string> Statistics { get; init; } = [];

    /// <summary>The names that replace the star in <see cref="Key"/>, if they are the same in all scenarios.</summary>
    public IReadOnlyList<string> Parts { get; init; } = [];

    /// <summary>Whether the star stands for an agent, and the metric is about its work in the run. Tables then have a
    /// row for each agent.</summary>
    public bool IsOfAgent { get; init; }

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

    /// <summary>Whether the summaries of a scenario show the metric; null for all scenarios.</summary>
    internal Func<Simulation, bool>? AppliesTo { get; init; }

    /// <summary>Whether the metric is a time to finish. That misleads in a run that leaves work undone, so the summary
    /// has to say so.</summary>
    internal bool IsTimeToFinish { get; init; }

    /// <summary>
    /// The name that has replaced the star in <see cref="Key"/>; empty for a metric of the whole run.
    /// </summary>
    public string Part { get; private init; } = "";

    /// <summary>The key with the star in place of <see cref="Part"/>.</summary>
    internal string Template { get => field ?? Key; private init; }

    /// <summary>What is measured: the declared key, which all parts and statistics of a metric have in common.
    /// </summary>
    internal string Quantity { get => field ?? Key; init; }

    /// <summary>
    /// All keys that runs report for this metric. A star remains where the name depends on the scenario.
    /// </summary>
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
    public MetricDefinition Of(string part) => this with
    {
        Key = Key.Replace("*", part, StringComparison.Ordinal),
        Template = Template,
        Quantity = Quantity,
        Part = part,
        Parts = [],
    };

    /// <summary>
    /// The definition that matches a reported key: this metric, or the metric of one of its parts; otherwise null.
    /// </summary>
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

    /// <summary>The definition of a statistic of this metric, such as <c>p95</c>; null for an unknown name.</summary>
    internal MetricDefinition? Statistic(string name)
    {
        string? word = name switch
        {
            "mean" or "max" or "min" => name,
            "p50" => "median",
            "p95" or "p99" => $"{name[1..]}th-percentile",
            _ => null,
        };
        return word is null ? null : this with
        {
            Key = $"{Key}.{name}",
            Template = $"{Template}.{name}",
            Quantity = Quantity,
            Label = $"{word} {Label}",
            Statistics = [],
        };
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
