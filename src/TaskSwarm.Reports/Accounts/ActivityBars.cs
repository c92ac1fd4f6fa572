using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Reports.Accounts;

/// <summary>Gives the Gantt charts of every kind the outages and transfers that the page shows.</summary>
internal static class ActivityBars
{
    public const string Transfer = "transfer";

    private const string Down = "down";

    /// <param name="plot">The kind's plot.</param>
    /// <param name="result">With the readers of its kind, which have read the whole run.</param>
    public static RunPlot AddTo(RunPlot plot, RunResult result)
    {
        GanttBar[] transfers =
            [.. result.Reader<IActivitySource>()?.Activities().Where(bar => bar.What == Transfer) ?? []];
        GanttBar[] outages = [.. OutagesOf(result)];
        PlotPanel Complete(PlotPanel panel) => panel is GanttPanel { ShowsDurations: false } chart
            ? AddTo(chart, transfers, outages, result.AgentNames)
            : panel;
        return plot with { Panels = [.. plot.Panels.Select(Complete)] };
    }

    private static IEnumerable<GanttBar> OutagesOf(RunResult result)
    {
        foreach ((AgentId agent, Outage outage) in result.Reader<FailureMetrics>()?.Outages.All ?? [])
        {
            var until = SimTime.Min(outage.Until, result.SimulatedTime);
            if (outage.Start is AgentCrashed && until > outage.From)
            {
                yield return new GanttBar(agent.Index, outage.From.Seconds, until.Seconds, Down);
            }
        }
    }

    /// <summary>Work covers a transfer, and an outage covers both. An agent without a row gets one if it was down.
    /// </summary>
    private static GanttPanel AddTo(
        GanttPanel chart, GanttBar[] transfers, GanttBar[] outages, IReadOnlyList<string> agents)
    {
        // The rows of a unit's cores are UNIT/1, UNIT/2 and so on.
        HashSet<string> known = [.. agents];
        string AgentOf(string row) => known.Contains(row) ? row : row[..Math.Max(0, row.LastIndexOf('/'))];
        HashSet<string> shown = [.. chart.Rows.Select(AgentOf)];
        if (chart.Rows.Count > 0 && !shown.Overlaps(known))
        {
            return chart;
        }

        string[] rows = [.. chart.Rows, .. outages.Select(bar => agents[bar.Row]).Except(shown)];
        ILookup<string, int> rowsOf = rows.Index().ToLookup(row => AgentOf(row.Item), row => row.Index);
        IEnumerable<GanttBar> OnRows(GanttBar[] bars) =>
            bars.SelectMany(bar => rowsOf[agents[bar.Row]], (bar, row) => bar with { Row = row });
        return chart with
        {
            Rows = rows,
            Bars = [.. OnRows(transfers), .. chart.Bars.Where(bar => bar.What != Down), .. OnRows(outages)],
        };
    }
}
