using System.IO.Enumeration;
using TaskSwarm.Kernel.Metrics;

namespace TaskSwarm.Hosting;

/// <summary>
/// The directions of metrics, and the default selection for comparisons: first the goals of the scenario's kind, then
/// those common to all kinds. The first pattern that matches a name applies.
/// </summary>
internal sealed class MetricCatalog(IEnumerable<MetricGoal> ofKind)
{
    public const string CompletionRate = "tasks.success.rate";

    private static readonly MetricGoal TasksDone = new(CompletionRate, MetricDirection.Higher);

    private static readonly MetricGoal[] OfAllKinds =
    [
        new("objective*", MetricDirection.Lower),
        new("makespan.seconds", MetricDirection.Lower) { GainsByUndoneTasks = true },
        new("tasks.makespan.seconds", MetricDirection.Lower) { GainsByUndoneTasks = true },
        new("gap.*", MetricDirection.Lower),
        new("*best.known.gap.percent", MetricDirection.Lower),
        new("*best.known", MetricDirection.Unknown),
        new("*best.known.*", MetricDirection.Unknown),
        new("cost.*", MetricDirection.Lower) { GainsByUndoneTasks = true },
        new("worth.*", MetricDirection.Higher),
        new("tasks.response.seconds.mean", MetricDirection.Lower) { GainsByUndoneTasks = true },
        new("tasks.response.seconds.p95", MetricDirection.Lower) { GainsByUndoneTasks = true },
        new("tardiness.*", MetricDirection.Lower) { GainsByUndoneTasks = true },
        new("tasks.tardiness.total.seconds", MetricDirection.Lower) { GainsByUndoneTasks = true },
        new("tasks.satisfaction", MetricDirection.Higher),
        new("tasks.fairness.jain", MetricDirection.Higher, IsShown: false),
        new("tasks.throughput.per.second", MetricDirection.Higher, IsShown: false),
        new("*.utilisation*", MetricDirection.Higher),
        new("*utilisation*", MetricDirection.Higher),
        new("network.messages", MetricDirection.Lower) { GainsByUndoneTasks = true },
        new("*thinking*", MetricDirection.Lower),
        new("network.bytes", MetricDirection.Lower, IsShown: false) { GainsByUndoneTasks = true },
        new("tasks.response.*", MetricDirection.Lower, IsShown: false) { GainsByUndoneTasks = true },
        new("tasks.waiting.*", MetricDirection.Lower, IsShown: false) { GainsByUndoneTasks = true },
        new("tasks.negotiation.*", MetricDirection.Lower, IsShown: false) { GainsByUndoneTasks = true },
        new("tasks.deadline.misses", MetricDirection.Lower, IsShown: false),
        new("tasks.reannouncements", MetricDirection.Lower, IsShown: false),
        new("tasks.reallocations", MetricDirection.Lower, IsShown: false),
        new("tasks.redundant", MetricDirection.Lower, IsShown: false),
        new("tasks.violations", MetricDirection.Lower, IsShown: false),
        new("negotiation.late", MetricDirection.Lower, IsShown: false),
        new("failures.recovery.*", MetricDirection.Lower, IsShown: false),
        new("failures.detection.*", MetricDirection.Lower, IsShown: false),
        new("failures.lost.work.seconds", MetricDirection.Lower, IsShown: false),
        new("failures.false.alarms", MetricDirection.Lower, IsShown: false),
    ];

    /// <summary>In display order.</summary>
    private readonly MetricGoal[] _goals = [TasksDone, .. ofKind, .. OfAllKinds];

    /// <summary>The goal of a metric; null if it has none.</summary>
    public MetricGoal? Find(string name) => Array.Find(
        _goals, goal => FileSystemName.MatchesSimpleExpression(goal.Pattern, name, ignoreCase: false));

    /// <summary>The direction in which a metric improves, <c>lower</c> or <c>higher</c>; null if it is unknown.
    /// </summary>
    public string? Better(string name) =>
        Find(name) is { Direction: not MetricDirection.Unknown } goal ? goal.Direction.Word() : null;

    /// <summary>The default selection from the metrics of some runs, in display order.</summary>
    public IReadOnlyList<string> Choose(IEnumerable<string> names) =>
    [
        .. names.Where(n => Find(n) is { IsShown: true })
            .OrderBy(n => Array.IndexOf(_goals, Find(n))).ThenBy(n => n, StringComparer.Ordinal),
    ];

    /// <summary>The metrics that tell how a run went: the kind's default selection, its other goals, then the common
    /// selection.</summary>
    public IEnumerable<string> Rank(IEnumerable<string> names) =>
        from name in names
        let goal = Find(name)
        where goal is { Direction: not MetricDirection.Unknown }
        let isCommon = OfAllKinds.Contains(goal)
        where goal.IsShown || !isCommon
        orderby isCommon, !goal.IsShown, Array.IndexOf(_goals, goal)
        select name;
}

/// <summary>Units of metrics, derived from the last words of their names.</summary>
internal static class MetricUnit
{
    /// <summary>The unit of a share from 0 to 1.</summary>
    public const string ShareOfOne = "1";

    private static readonly string[] Statistics = [".mean", ".p50", ".p95", ".p99", ".max", ".min"];

    // Longer suffixes first: the first match applies.
    private static readonly (string Ending, string? Unit)[] Endings =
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
        (".rate", ShareOfOne),
        (".share", ShareOfOne),
        (".satisfaction", ShareOfOne),
        (".utilisation", ShareOfOne),
        (".coverage", ShareOfOne),
        ("", null),
    ];

    /// <summary>The unit of a metric, or of a statistic of it; null for counts and for the scenario's own
    /// units.</summary>
    public static string? Of(string name) => Find(
        Statistics.FirstOrDefault(s => name.EndsWith(s, StringComparison.Ordinal)) is string statistic
            ? name[..^statistic.Length]
            : name).Unit;

    /// <summary>The suffix of a metric's name that determines the unit, and the unit.</summary>
    public static (string Ending, string? Unit) Find(string name) =>
        Array.Find(Endings, e => name.EndsWith(e.Ending, StringComparison.Ordinal));
}
