using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Reports.Accounts;

/// <summary>Gives the Gantt charts of every kind the outages and transfers that the page shows.</summary>
internal static class ActivityBars
{
    /// <param name="plot">The kind's plot.</param>
    /// <param name="result">With the readers of its kind, which have read the whole run.</param>
    public static RunPlot AddTo(RunPlot plot, RunResult result)
    {
        double end = result.SimulatedTime.Seconds;
        GanttBar[] transfers =
        [
            .. from bar in result.Reader<IActivitySource>()?.Activities() ?? []
               where bar.Type == ActivityType.Transfer && bar.FromSeconds < end
               select bar with { ToSeconds = Math.Min(bar.ToSeconds, end) },
        ];
        GanttBar[] outages = [.. OutagesOf(result)];
        PlotPanel Complete(PlotPanel panel) => panel is GanttPanel { ShowsDurations: false } chart
            ? AddTo(chart, transfers, outages, result.AgentNames)
            : panel;
        return plot with { Panels = [.. plot.Panels.Select(Complete)] };
    }

    /// <summary>When other agents have held the roles of leaders: from a takeover to the role's next outage.</summary>
    public static IEnumerable<(AgentId Role, AgentId Holder, SimTime From, SimTime Until)> Takeovers(
        Outages outages, SimTime end) =>
        from one in outages.All
        where one.Outage.Successor is AgentId successor && successor != one.Agent && one.Outage.Until < end
        let next = outages.Find(one.Agent).FirstOrDefault(outage => outage.From >= one.Outage.Until)
        select (one.Agent, one.Outage.Successor!.Value, one.Outage.Until, SimTime.Min(next?.From ?? end, end));

    private static IEnumerable<GanttBar> OutagesOf(RunResult result)
    {
        SimTime end = result.SimulatedTime;
        Outages outages = result.Reader<FailureMetrics>()?.Outages ?? new Outages();
        foreach ((AgentId agent, Outage outage) in outages.All)
        {
            var until = SimTime.Min(outage.Until, end);
            if (outage.Start is AgentCrashed && until > outage.From)
            {
                yield return new GanttBar(agent.Index, outage.From.Seconds, until.Seconds, ActivityType.Down);
            }
        }

        foreach ((AgentId role, AgentId holder, SimTime from, SimTime until) in Takeovers(outages, end))
        {
            string label = $"role held by {result.AgentNames[holder.Index]}";
            yield return new GanttBar(role.Index, from.Seconds, until.Seconds, ActivityType.TakenOver, label);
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
            Bars =
            [
                .. OnRows(transfers), .. chart.Bars.Where(bar => bar.Type != ActivityType.Down), .. OnRows(outages),
            ],
        };
    }
}
