using TaskSwarm.App.Output;
using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Metrics;

namespace TaskSwarm.App.Runs;

/// <summary>The table in the summary of a run with payments: a row for each agent, the largest profit or loss first.
/// </summary>
internal static class AccountTable
{
    /// <summary>Bids break ties by billionths, which are no money.</summary>
    private const int Decimals = 6;

    public static void Write(ScreenText screen, MetricSet metrics)
    {
        string[] agents =
            [.. metrics.Values.Keys.Select(key => CommonMetrics.AccountProfit.For(key)?.Part).OfType<string>()];
        if (agents is [])
        {
            return;
        }

        double ValueOf(MetricDefinition metric, string agent) =>
            Math.Round(metrics.Find(metric.Of(agent)) ?? 0, Decimals);
        MetricDefinition[] penalties =
            metrics.Find(CommonMetrics.PaymentsPenalties) > 0 ? [CommonMetrics.AccountPenalties] : [];
        MetricDefinition[] columns =
            [CommonMetrics.AccountIncome, CommonMetrics.AccountCost, .. penalties, CommonMetrics.AccountProfit];
        List<string[]> rows = [["agent", .. columns.Select(column => column.Label)]];
        foreach (string agent in agents.OrderByDescending(one => Math.Abs(ValueOf(CommonMetrics.AccountProfit, one)))
            .Take(RunSummary.MaxListed))
        {
            rows.Add([agent, .. columns.Select(column => MetricLabel.Of(column).WriteRounded(ValueOf(column, agent)))]);
        }

        MetricTables.WriteTable(screen, rows);
        screen.Rest(agents.Length - RunSummary.MaxListed);
        screen.Paragraph();
    }
}
