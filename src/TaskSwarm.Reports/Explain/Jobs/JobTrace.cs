using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Reports.Explain.Jobs;

/// <summary>What became of a job, as a trace in the sense of distributed tracing.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Arrival">When it arrived.</param>
/// <param name="Until">When it ended, or else the run.</param>
/// <param name="End">That it is done or has failed; null if it is open.</param>
/// <param name="Spans">Its calls, tools and pauses, in the order of their beginnings.</param>
internal sealed record JobTrace(
    string Name, SimTime Arrival, SimTime Until, JobFact? End, IReadOnlyList<JobSpan> Spans)
{
    /// <summary>The spans that the job has waited for, one after another.</summary>
    public IEnumerable<JobSpan> CriticalPath => Spans.Where(span => span.Critical.Count > 0);

    /// <summary>The time of the critical path by its uses. It adds up to the time of the job.</summary>
    public IEnumerable<(JobTimeUse Use, SimDuration Took)> Parts =>
        from use in Enum.GetValues<JobTimeUse>()
        let took = new SimDuration(CriticalPath.Sum(span => span.CriticalTime(use).Micros))
        where CriticalPath.Any() && (use != JobTimeUse.Lost || took.Micros > 0)
        select (use, took);

    /// <summary>At most so many of some spans, in their order: the longest of the critical path, then the longest of
    /// the others.</summary>
    public static IEnumerable<JobSpan> Longest(IEnumerable<JobSpan> spans, int most) => spans.Index()
        .OrderByDescending(span => (span.Item.Critical.Count > 0, span.Item.Until - span.Item.From)).Take(most)
        .OrderBy(span => span.Index).Select(span => span.Item);

    /// <summary>The name of a span without that of the job.</summary>
    public string StepOf(JobSpan span) => span.Name[(Name.Length + 1)..];
}

/// <summary>A call, a use of a tool, or a pause.</summary>
/// <param name="Name">Its name, as JOB/STEP.</param>
/// <param name="Agent">Who has done a call, or held it last; none for other spans.</param>
/// <param name="State">What became of it.</param>
/// <param name="From">When it began to wait or to work.</param>
/// <param name="Until">When it ended, or else its job.</param>
/// <param name="Intervals">That time, without gaps.</param>
internal sealed record JobSpan(
    string Name, AgentId Agent, TaskState State, SimTime From, SimTime Until, IReadOnlyList<JobInterval> Intervals)
{
    /// <summary>Its share of the critical path, with the messages before it; empty if it has none.</summary>
    public IReadOnlyList<JobInterval> Critical { get; init; } = [];

    public SimDuration CriticalTime(JobTimeUse use) =>
        new(Critical.Where(part => part.Use == use).Sum(part => (part.Until - part.From).Micros));
}

internal readonly record struct JobInterval(JobTimeUse Use, SimTime From, SimTime Until);

/// <summary>What a job's time is spent on. JSON output has their names.</summary>
internal enum JobTimeUse
{
    /// <summary>Waiting for bids, messages, an instance or a tool.</summary>
    Queueing,
    Computing,

    /// <summary>Tools, and the pauses of a trace, which mostly stand for them.</summary>
    Tools,

    /// <summary>From the beginning of an attempt that has failed until the next award.</summary>
    Lost,
}

internal static class JobTimeWording
{
    public static string Label(this JobTimeUse use) => use switch
    {
        JobTimeUse.Queueing => "queueing",
        JobTimeUse.Computing => "computing",
        JobTimeUse.Tools => "tools",
        _ => "lost",
    };
}
