using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Scenarios;

namespace TaskSwarm.Tests.Manual;

/// <summary>The metrics that the kernel and the kinds declare, each once, below the kinds that have it.</summary>
internal static class MetricReference
{
    public static string Of(IReadOnlyList<IScenarioKind> kinds)
    {
        IEnumerable<string> tables =
            from kind in kinds
            from metric in kind.Vocabulary.Metrics.Except(CommonMetrics.All)
            group kind by metric into owners
            group RowOf(owners.Key, owners) by string.Join(", ", owners.Select(kind => kind.Name)) into rows
            select TableOf(rows.Key, rows);
        return string.Join("\n\n", tables.Prepend(TableOf("Any kind", CommonMetrics.All.Select(m => RowOf(m, kinds)))));
    }

    private static string TableOf(string title, IEnumerable<string> rows) =>
        $"## {title}\n\n| key | label | unit | better |\n|---|---|---|---|\n"
        + string.Join('\n', rows.Order(StringComparer.Ordinal));

    private static string RowOf(MetricDefinition metric, IEnumerable<IScenarioKind> kinds)
    {
        string statistics = metric.Statistics is [] ? "" : $" ({string.Join(", ", metric.Statistics)})";
        string unit = metric.Unit == MetricDefinition.Share ? "share" : metric.Unit;
        string? better = kinds.Select(kind => new MetricCatalog(kind.MetricGoals).Better(metric.Keys.First()))
            .OfType<string>().FirstOrDefault();
        return $"| `{metric.Key}`{statistics} | {metric.Label} | {unit} | {better} |";
    }
}
