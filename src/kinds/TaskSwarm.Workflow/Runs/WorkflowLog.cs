using TaskSwarm.Crews.Runs;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using static System.FormattableString;

namespace TaskSwarm.Workflow.Runs;

/// <summary>
/// Reads a run: the crew's work, splits of tasks, lost work, job metrics, the gap to the best known makespan, the Gantt
/// chart, and the plan in the format of the public checker for task graphs.
/// </summary>
internal sealed class WorkflowLog(CrewLog crew, WorkflowPlans plans, IReadOnlyList<Fault> faults, double? best)
    : IRunReader, IPlanSource, IPlotSource, IActivitySource
{
    private readonly CrewLog _crew = crew;
    private readonly IReadOnlyList<PlannedTask> _tasks = plans.Tasks;
    private readonly SplitMetrics _splits = new(crew);
    private readonly IReadOnlyList<PlannedJob> _jobs = plans.Jobs;
    private readonly List<Moment> _moments = [];
    private readonly IReadOnlyList<Moment> _phases = [.. plans.Phases];

    public void OnEvent(in EventRecord record)
    {
        _crew.OnEvent(record);
        _splits.OnEvent(record);
        if (record.Event is AgentCrashed)
        {
            _moments.Add(new Moment(record.Time.Seconds, $"{_crew.NameOf(record.Agent)} crashes"));
        }
    }

    public void Report(MetricSet metrics)
    {
        _crew.Report(metrics);
        _splits.Report(metrics, _tasks);
        WorkSpan[] lost = [.. _crew.OtherSpans().Where(static span => span.IsLost)];
        ReportLost(
            metrics, lost, AttemptState.Crashed, WorkflowMetrics.LostInCrashes, WorkflowMetrics.LostInCrashesSeconds);
        ReportLost(
            metrics, lost, AttemptState.Stopped, WorkflowMetrics.LostTakenBack, WorkflowMetrics.LostTakenBackSeconds);
        if (_tasks.Any(task => task.Declared.Failure is not null))
        {
            ReportLost(
                metrics, lost, AttemptState.Failed, WorkflowMetrics.LostInFailures,
                WorkflowMetrics.LostInFailuresSeconds);
        }

        JobMetrics.Report(metrics, _jobs, _crew);
        _crew.ReportGap(metrics, best);
    }

    public RunPlot Plot(IReadOnlyList<string> agentNames) => new WorkflowPicture(_tasks, _jobs).Of(
        _crew.Name, _crew.Plan, Executed().Concat(Other()),
        [.. _phases.Concat(SlowDowns()).Concat(_moments).OrderBy(m => m.Seconds)]);

    public IEnumerable<GanttBar> Activities()
    {
        var picture = new WorkflowPicture(_tasks, _jobs);
        return Executed().Concat(Other())
            .Select(work => picture.BarOf(work, work.Unit) with { Task = _crew.IdOf(work.Task, work.Part) })
            .Select(CrewLog.OfAgent).Concat(_crew.Transfers());
    }

    public string PlanJson() => CheckerPlan.Write(_crew.Plan, _tasks, Executed());

    private IEnumerable<Moment> SlowDowns() => faults.OfType<Fault.SlowDown>()
        .Select(f => new Moment(f.At.Seconds, Invariant($"{_crew.NameOf(f.Agent)} x{f.Factor}")));

    private IEnumerable<UnitWork> Executed() =>
        _crew.Done.Select(d => new UnitWork(d.Task, d.Part, d.Agents[0], d.Start, d.End, IsLost: false));

    private IEnumerable<UnitWork> Other() =>
        from span in _crew.OtherSpans()
        let place = _crew.PlaceOf(span.Attempt.Task)
        select new UnitWork(place.Task, place.Part, span.Attempt.Team[0], span.From, span.Until, span.IsLost);

    private void ReportLost(
        MetricSet metrics, WorkSpan[] spans, AttemptState state, MetricDefinition count, MetricDefinition seconds)
    {
        IEnumerable<WorkSpan> lost = spans.Where(span => span.Attempt.State == state);
        metrics.Set(count, _crew.History.All.Count(attempt => attempt.State == state));
        metrics.Set(seconds, lost.Sum(span => (span.Until - span.From).Micros) / 1e6);
    }
}

/// <summary>Metrics of the jobs that arrived during the run: in total, per phase and per template.</summary>
internal static class JobMetrics
{
    public static void Report(MetricSet metrics, IReadOnlyList<PlannedJob> jobs, CrewLog crew)
    {
        jobs = [.. jobs.Where(job => !Enumerable.Range(job.FirstTask, job.Tasks).Any(crew.Plan.Cancelled.Contains))];
        if (jobs.Count == 0)
        {
            return;
        }

        Dictionary<int, SimTime> ends = crew.Ends();
        (PlannedJob Job, SimTime End)[] ended =
        [
            .. jobs.Select(job => (job, Enumerable.Range(job.FirstTask, job.Tasks)
                .Max(t => ends.GetValueOrDefault(t, SimTime.Never)))),
        ];
        metrics.Set(CrewKindMetrics.JobsTotal, jobs.Count);
        metrics.Set(CrewKindMetrics.JobsDone, ended.Count(j => j.End < SimTime.Never));
        Report(metrics, WorkflowMetrics.JobsResponseSeconds, ended);
        foreach (IGrouping<string, (PlannedJob Job, SimTime End)> phase in ended.GroupBy(j => j.Job.Phase))
        {
            Report(metrics, WorkflowMetrics.JobsPhaseResponseSeconds.Of(phase.Key), phase);
        }

        WorkflowMetrics.ByTemplate.Report(
            metrics,
            from one in ended
            let job = one.Job
            where job.Arrival <= metrics.At
            select (
                job.Template, one.End < SimTime.Never ? (one.End - job.Arrival).Seconds : (double?)null,
                crew.IsOnTime(job.FirstTask, job.Tasks, job.Due, one.End, metrics.At)));
        if (jobs.Any(j => j.Due < SimTime.Never))
        {
            metrics.Set(WorkflowMetrics.JobsDeadlineMisses, ended.Count(
                j => crew.IsLate(j.Job.FirstTask, j.Job.Tasks, j.Job.Due, SimTime.Min(j.End, metrics.At))));
            metrics.Set(CrewKindMetrics.JobsTardinessSeconds, ended.Sum(
                j => Math.Max(0, SimTime.Min(j.End, metrics.At).Micros - j.Job.Due.Micros)) / 1e6);
        }
    }

    private static void Report(MetricSet metrics, string name, IEnumerable<(PlannedJob Job, SimTime End)> jobs) =>
        jobs.Where(j => j.End < SimTime.Never).Select(j => (j.End - j.Job.Arrival).Seconds)
            .ToDistribution().Report(metrics, name);
}

/// <summary>
/// How divisible tasks were split, in order, and the assessment of each split: too coarse if units idled, too fine if
/// overhead was too high. The learnt grain is the number of parts per idle core.
/// </summary>
internal sealed class SplitMetrics(CrewLog crew)
{
    // Limits the splits listed in the summary; the totals include all.
    private const int MaxListed = 12;

    private readonly List<TaskSplit> _splits = [];
    private readonly SortedDictionary<int, SplitJudged> _judged = [];

    public void OnEvent(in EventRecord record)
    {
        switch (record.Event)
        {
            case TaskSplit split:
                _splits.Add(split);
                break;
            case SplitJudged judged:
                _judged[IndexOf(judged.Task)] = judged;
                break;
        }
    }

    public void Report(MetricSet metrics, IReadOnlyList<PlannedTask> tasks)
    {
        metrics.Set(WorkflowMetrics.Splits, _splits.Count);
        int[] steps =
        [
            .. _splits.GroupBy(split => tasks[IndexOf(split.Task)].Declared.Family, split => split.Grain)
                .SelectMany(grains => grains.Zip(grains.Skip(1), (before, after) => after.CompareTo(before))),
        ];
        metrics.Set(WorkflowMetrics.SplitsMadeFiner, steps.Count(step => step > 0));
        metrics.Set(WorkflowMetrics.SplitsMadeCoarser, steps.Count(step => step < 0));
        for (int s = 0; s < Math.Min(_splits.Count, MaxListed); s++)
        {
            TaskSplit split = _splits[s];
            string name = Invariant($"{s + 1:00}.{tasks[IndexOf(split.Task)].Name}");
            metrics.Set(WorkflowMetrics.SplitParts.Of(name), split.Parts);
            metrics.Set(WorkflowMetrics.SplitGrain.Of(name), split.Grain);
            if (_judged.TryGetValue(IndexOf(split.Task), out SplitJudged? judged))
            {
                metrics.Set(WorkflowMetrics.SplitIdleShare.Of(name), judged.IdleShare);
                metrics.Set(WorkflowMetrics.SplitOverheadShare.Of(name), judged.OverheadShare);
            }
        }
    }

    private int IndexOf(TaskId task) => crew.PlaceOf(task).Task;
}
