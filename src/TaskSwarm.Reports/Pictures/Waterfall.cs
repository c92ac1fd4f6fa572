using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Explain.Jobs;

namespace TaskSwarm.Reports.Pictures;

/// <summary>A job as Jaeger shows a trace: a row for each span, with a line along the critical path.</summary>
internal static class Waterfall
{
    /// <summary>A row then has less than a pixel.</summary>
    private const int MaxRows = 2000;

    public static Figure Of(RunMetadata facts, JobTrace job)
    {
        JobSpan[] spans = [.. JobTrace.Longest(job.Spans, MaxRows)];
        GanttBar[] Bars(Func<JobSpan, IEnumerable<JobInterval>> intervalsOf) =>
        [
            .. from span in spans.Index()
               from interval in intervalsOf(span.Item)
               select BarOf(span.Index, interval, job.Arrival, span.Item),
        ];
        GanttBar BarOf(int row, JobInterval interval, SimTime origin, JobSpan span)
        {
            (double from, double to) = ((interval.From - origin).Seconds, (interval.Until - origin).Seconds);
            string remark = JobExplanation.RemarkOn(facts, span);
            return interval.Use switch
            {
                JobTimeUse.Queueing => new(row, from, to, ActivityType.Queueing),
                JobTimeUse.Lost => new(row, from, to, ActivityType.Lost),
                JobTimeUse.Computing => new(row, from, to, interval.Use.Label(), remark) { Colour = 0 },
                _ => new(row, from, to, interval.Use.Label()) { Colour = 1 },
            };
        }

        string parts = string.Join(
            ", ", job.Parts.Select(part => $"{part.Use.Label()} {Readable.RoundedTime(part.Took.Seconds)}"));
        string cut = spans.Length < job.Spans.Count ? $", {spans.Length} of {Readable.Count(job.Spans.Count)}" : "";
        string[] rows = [.. spans.Select(span => JobExplanation.TitleOf(job, span))];
        var panel = new GanttPanel($"Steps{cut}; {parts}", rows, Bars(span => span.Intervals), [])
        {
            Subject = "Steps",
            ShowsDurations = true,
            CriticalPath = Bars(span => span.Critical),
        };
        string title = JobExplanation.OutcomeOf(facts, job).ToRoundedText(SimTimeFormatter.Of(facts.Simulation));
        return new Figure(new RunPlot(title, [panel])) { Kind = facts.Simulation.Kind };
    }
}
