using System.Globalization;
using TaskSwarm.Crews.Runs;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Manufacturing.Runs;

/// <summary>
/// Reads a run: the tardiness and flow time of jobs, what each machine did, the gap to the best known makespan, and the
/// schedule in the format of the public checker for job shops.
/// </summary>
internal sealed class ManufacturingLog(CrewLog crew, IReadOnlyList<ShopJob> jobs, double? best)
    : IRunReader, IPlanSource, IPlotSource, IActivitySource
{
    /// <summary>The states of a machine in the order of its bar, with their keys in metrics.</summary>
    private static readonly (string Key, ActivityType Activity)[] States =
    [
        ("busy", ActivityType.Busy), ("setup", ActivityType.SetUp), ("blocked", ActivityType.Blocked),
        ("starved", ActivityType.Idle), ("down", ActivityType.Down),
    ];

    private readonly MachineHistory _machines = new(crew.Plan, () => crew.Periods);
    private SimTime _now;
    private int _reworked;
    private int _scrapped;

    public void OnEvent(in EventRecord record)
    {
        _now = record.Time;
        crew.OnEvent(record);
        _machines.OnEvent(record);
        _reworked += record.Event is CheckFailed { IsScrap: false } ? 1 : 0;
        _scrapped += record.Event is CheckFailed { IsScrap: true } ? 1 : 0;
    }

    public void Report(MetricSet metrics)
    {
        crew.Report(metrics);
        var flow = new Distribution();
        int late = 0;
        long tardy = 0;
        double weighted = 0;
        Dictionary<int, SimTime> ends = crew.Ends();
        int lastOperation = -1;
        int wanted = 0;
        List<(string, double?, bool?)> orders = [];
        foreach (ShopJob job in jobs)
        {
            lastOperation += job.Operations;
            if (crew.Plan.Cancelled.Contains(lastOperation))
            {
                continue;
            }

            wanted++;
            bool isDone = ends.TryGetValue(lastOperation, out SimTime end);
            SimTime until = isDone ? end : metrics.At;
            long over = Math.Max(0, (until - job.Due).Micros);
            int first = lastOperation + 1 - job.Operations;
            late += crew.IsLate(first, job.Operations, job.Due, until) ? 1 : 0;
            tardy += over;
            weighted += over / 1e6 * job.Routing.Weight;
            if (isDone)
            {
                flow.Add((end - job.Release).Seconds);
            }

            if (job.Name != job.Product && job.Release <= metrics.At)
            {
                orders.Add((
                    job.Product, isDone ? (end - job.Release).Seconds : null,
                    crew.IsOnTime(first, job.Operations, job.Due, isDone ? end : SimTime.Never, metrics.At)));
            }
        }

        ShopMetrics.ByProduct.Report(metrics, orders);
        metrics.Set(CrewKindMetrics.JobsTotal, wanted);
        metrics.Set(CrewKindMetrics.JobsDone, flow.Count);
        flow.Report(metrics, ShopMetrics.JobsFlowSeconds);
        metrics.Set(ShopMetrics.OperationsReworked, _reworked);
        metrics.Set(ShopMetrics.OperationsScrapped, _scrapped);
        if (jobs.Any(j => j.Due < SimTime.Never))
        {
            metrics.Set(ShopMetrics.JobsLate, late);
            metrics.Set(CrewKindMetrics.JobsTardinessSeconds, tardy / 1e6);
            metrics.Set(CrewKindMetrics.JobsTardinessWeighted, weighted);
        }

        _machines.Report(metrics, _machines.IsWorking ? SimTime.Max(metrics.At, End()) : End());
        crew.ReportGap(metrics, best);
    }

    public RunPlot Plot(IReadOnlyList<string> agentNames)
    {
        string[] rows = [.. crew.Plan.Whole.Agents.Select(a => a.Name)];
        SimTime end = End();
        var panels = new List<PlotPanel>
        {
            new GanttPanel("Machines", rows, [.. Bars(end)], []),
            new GanttPanel("Time by state", rows, Totals(end), []) { ShowsDurations = true },
        };
        Series[] degradation = [.. _machines.Degradation];
        if (degradation.Length > 0)
        {
            panels.Add(new SeriesPanel("Measured condition", "degradation (1 = worn out)", degradation, []));
        }

        return new RunPlot(crew.Name, panels);
    }

    public IEnumerable<GanttBar> Activities() => Bars(End()).Select(CrewLog.OfAgent);

    /// <summary>Jobs, operations and machines numbered from 0; times in seconds from the opening.</summary>
    public string PlanJson()
    {
        (int Job, int Operation)[] places =
            [.. jobs.SelectMany((job, j) => Enumerable.Range(0, job.Operations).Select(o => (j, o)))];
        IEnumerable<string> entries = crew.Done.OrderBy(d => d.Task).Select(d => string.Create(
            CultureInfo.InvariantCulture,
            $"  {{\"job\": {places[d.Task].Job}, \"op\": {places[d.Task].Operation}, \"machine\": {d.Agents[0]}, "
            + $"\"start\": {(d.Start - crew.Plan.Opening).Seconds}, \"name\": \"{jobs[places[d.Task].Job].Name}\"}}"));
        return $"{{\"schedule\": [\n{string.Join(",\n", entries)}\n]}}\n";
    }

    private SimTime End() => crew.Done.Select(d => d.End).Concat(_machines.WasteEnds)
        .Append(_machines.IsWorking ? _now : crew.Plan.Opening).Max();

    private IEnumerable<GanttBar> Bars(SimTime end)
    {
        string[] products = [.. jobs.SelectMany(j => Enumerable.Repeat(j.Product, j.Operations))];
        Dictionary<string, int> colours = ColoursOfProducts();
        foreach (MachineSpan span in _machines.SpansUntil(end).OrderBy(s => s.State).ThenBy(s => s.From))
        {
            (double from, double to) = (span.From.Seconds, span.Until.Seconds);
            GanttBar bar = span.State == MachineState.Busy
                ? new(span.Machine, from, to, products[span.Task]) { Colour = colours[products[span.Task]] }
                : new(span.Machine, from, to, ActivityOf(span.State));
            yield return span.IsWork
                ? bar with { Label = crew.Plan.Whole.Tasks[span.Task].Name, Task = crew.IdOf(span.Task, part: 0) }
                : bar;
        }
    }

    /// <summary>Products follow the alphabet, since the order of their jobs may depend on the seed. Jobs with routings
    /// of their own come last, so that one which a fork adds changes no colour.</summary>
    private Dictionary<string, int> ColoursOfProducts() => jobs
        .Where(job => job.Product != job.Name).Select(job => job.Product).Order(StringComparer.Ordinal)
        .Union(jobs.Select(job => job.Product)).Index().ToDictionary(product => product.Item, product => product.Index);

    /// <summary>A stacked bar for each machine: how long it was in each state.</summary>
    private List<GanttBar> Totals(SimTime end)
    {
        var bars = new List<GanttBar>();
        double length = _machines.OpenUntil(end).Seconds;
        foreach ((int machine, SortedDictionary<string, double> shares) in _machines.Shares(end).Index())
        {
            double from = 0;
            foreach ((string state, ActivityType activity) in States.Where(state => shares[state.Key] > 0))
            {
                bars.Add(new GanttBar(
                    machine, from, from + (shares[state] * length), activity,
                    shares[state].ToString("0 %", CultureInfo.InvariantCulture)));
                from += shares[state] * length;
            }
        }

        return bars;
    }

    private static ActivityType ActivityOf(MachineState state) => state switch
    {
        MachineState.Rework => ActivityType.FailedCheck,
        MachineState.Lost => ActivityType.Lost,
        MachineState.Setup => ActivityType.SetUp,
        MachineState.Blocked => ActivityType.Blocked,
        MachineState.Down => ActivityType.Down,
        _ => ActivityType.Maintenance,
    };
}
