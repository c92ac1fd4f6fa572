using System.Globalization;
using System.Text;
using TaskSwarm.Crews;
using TaskSwarm.Crews.Runs;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Assignments;

/// <summary>
/// Computes a run's costs or profits in the scenario's units, the gap to the best known solution, the Gantt chart, and
/// the plan in the format of the public checkers for generalised assignment or coalitions.
/// </summary>
internal sealed class AssignmentLog(CrewLog log, PairTable written, bool isProfit, double? best)
    : IRunReader, IPlanSource, IPlotSource, IActivitySource, IRouteSource
{
    private readonly CrewPlan _plan = log.Plan;

    [Transient]
    public required Func<IRouteReader> NewRoutes { get; init; }

    public IRouteReader NewRouteReader() => NewRoutes();

    public void OnEvent(in EventRecord record) => log.OnEvent(record);

    public void Report(MetricSet metrics)
    {
        log.Report(metrics);

        // Work that is done twice costs twice, but earns once.
        double sum = log.Done.Concat(isProfit ? [] : log.Redundant()).OrderBy(d => d.Task)
            .Sum(d => d.Agents.Sum(a => written[a, d.Task]));
        metrics.Set(CrewMetrics.Cost, isProfit ? -sum : sum);
        if (isProfit)
        {
            metrics.Set(CrewKindMetrics.Profit, sum);
        }

        AllocationObjective weights = _plan.Whole.Objective;
        double? reached = null;
        if (weights.Cost > 0)
        {
            reached = sum;
        }
        else if (weights.Worth > 0)
        {
            reached = metrics.Find(CrewMetrics.Worth) ?? double.NaN;
        }

        log.ReportGap(metrics, best, reached, isHigherBetter: weights.Worth > 0 || isProfit);
    }

    public RunPlot Plot(IReadOnlyList<string> agentNames) => log.Plot(agentNames);

    public IEnumerable<GanttBar> Activities() => log.Activities();

    public string PlanJson() => _plan.Whole.HasTravel ? Schedules() : Table();

    /// <summary>Generalised assignment: the agent of each task, null for none.</summary>
    private string Table()
    {
        int?[] agents = new int?[_plan.Whole.Tasks.Count];
        foreach (CrewExecution done in log.Done)
        {
            agents[done.Task] = done.Agents[0];
        }

        IEnumerable<string> entries = agents.Select(a => a?.ToString(CultureInfo.InvariantCulture) ?? "null");
        return $"{{\"instance\": \"{log.Name}\", \"assignment\": [{string.Join(", ", entries)}]}}\n";
    }

    /// <summary>Coalitions: the task sequence of each agent, numbered from 1, with seconds from the opening.</summary>
    private string Schedules()
    {
        var text = new StringBuilder("{\"robot_schedules\": {");
        ILookup<int, CrewExecution> doneBy = CrewLog.ByAgent(log.Done);
        for (int a = 0; a < _plan.Whole.Agents.Count; a++)
        {
            text.Append(a == 0 ? "\n" : ",\n").Append(CultureInfo.InvariantCulture, $"  \"{a}\": [");
            IOrderedEnumerable<CrewExecution> own = doneBy[a].OrderBy(d => d.Start).ThenBy(d => d.Task);
            text.AppendJoin(", ", own.Select(d => string.Create(
                CultureInfo.InvariantCulture,
                $"{{\"task\": {d.Task + 1}, \"start_time\": {(d.Start - _plan.Opening).Seconds}, "
                + $"\"end_time\": {(d.End - _plan.Opening).Seconds}}}")));
            text.Append(']');
        }

        return text.Append("\n}}\n").ToString();
    }
}
