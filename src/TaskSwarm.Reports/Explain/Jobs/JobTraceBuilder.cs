using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Reports.Explain.Jobs;

/// <summary>Makes the trace of a job from the account of its run. Its critical path is found from the end: each span
/// has waited for the last of those before it, other than cancelled ones.</summary>
internal sealed class JobTraceBuilder
{
    private readonly RunTimes _times;
    private readonly DelayDiagnosis _delays;
    private readonly int _job;
    private readonly JobGraph _graph;
    private readonly SimTime _until;

    /// <summary>The spans of each step; none if it has not begun.</summary>
    private readonly List<JobSpan[]> _spans = [];

    private JobTraceBuilder(RunMetadata facts, RunTimes times, int job)
    {
        _times = times;
        _delays = new DelayDiagnosis(facts, times);
        _job = job;
        _graph = times.Account.Jobs.GraphOf(job);
        _until = times.Account.Jobs.EndOf(job) switch
        {
            JobFact.Done done => done.At,
            JobFact.Failed failed => failed.At,
            _ => SimTime.Max(_graph.Arrival, facts.SimulatedTime),
        };
    }

    public static JobTrace Of(RunMetadata facts, RunTimes times, int job) =>
        new JobTraceBuilder(facts, times, job).Build();

    /// <summary>Covers a time without gaps. What no interval explains is queueing.</summary>
    private static List<JobInterval> Cover(SimTime from, SimTime until, IEnumerable<JobInterval> intervals)
    {
        List<JobInterval> covered = [];
        void Extend(JobTimeUse use, SimTime to)
        {
            to = SimTime.Min(to, until);
            if (to > from && covered is [.., var last] && last.Use == use)
            {
                covered[^1] = last with { Until = to };
            }
            else if (to > from)
            {
                covered.Add(new JobInterval(use, from, to));
            }

            from = SimTime.Max(from, to);
        }

        foreach (JobInterval interval in intervals)
        {
            Extend(JobTimeUse.Queueing, interval.From);
            Extend(interval.Use, interval.Until);
        }

        Extend(JobTimeUse.Queueing, until);
        return covered;
    }

    private JobTrace Build()
    {
        foreach ((int index, JobStep step) in _graph.Steps.Index())
        {
            _spans.Add(SpansOf(index, step));
        }

        SimTime until = _until;
        for ((int Step, int Place)? at = LastOf(Enumerable.Range(0, _spans.Count)); at is var (step, place);)
        {
            at = LastOf(_graph.Steps[step].After);
            SimTime from = at is var (before, its) ? SimTime.Min(_spans[before][its].Until, until) : _graph.Arrival;
            JobSpan span = _spans[step][place];
            _spans[step][place] = span with { Critical = Cover(from, until, span.Intervals) };
            until = from;
        }

        IEnumerable<JobSpan> shown = _spans.SelectMany(spans => spans)
            .Where(span => span.Until > span.From || span.Critical.Count > 0 || span.State != TaskState.Done);
        return new JobTrace(
            _graph.Name, _graph.Arrival, _until, _times.Account.Jobs.EndOf(_job), [.. shown.OrderBy(s => s.From)]);
    }

    private (int Step, int Place)? LastOf(IEnumerable<int> steps) => steps
        .SelectMany(step => _spans[step].Index(), (step, span) => (step, span.Index, span.Item))
        .OrderBy(one => (one.Item.State != TaskState.Cancelled, one.Item.Until, one.Item.State != TaskState.Done))
        .Select(one => ((int, int)?)(one.step, one.Index)).LastOrDefault();

    private JobSpan[] SpansOf(int index, JobStep step)
    {
        if (_times.Account.Jobs.ToolOf(_job, index) is { } tool)
        {
            TaskState state = tool switch
            {
                _ when tool.Ended <= _until => TaskState.Done,
                _ when tool.Began <= _until => TaskState.Started,
                _ => TaskState.Announced,
            };
            JobInterval work = new(JobTimeUse.Tools, tool.Began, tool.Ended);
            return [Span(step.Tool!, AgentId.None, state, step, tool.Asked, tool.Ended, [work])];
        }

        JobSpan[] calls = [.. step.Tasks.Select(_times.LifeOf).Where(life => life?.Name is not null)
            .Select(life => CallOf(life!, step))];
        bool isPause = step.Delay.Micros > 0 || step.Delayed is not null;
        return calls.Length == 0 && isPause ? PauseOf(step) : calls;
    }

    private JobSpan CallOf(TaskLife call, JobStep step)
    {
        IEnumerable<JobInterval> work =
            from time in _delays.Divide(call).Counted
            where time.Use is TimeUse.Work or TimeUse.Lost
            let use = time.Use == TimeUse.Work ? JobTimeUse.Computing : JobTimeUse.Lost
            select new JobInterval(use, time.From, time.Until);
        if (call is { End: not TaskCompleted, FinalAward: { HasFailed: true } last } && last.StartedAt < SimTime.Never)
        {
            // No award has followed the failed attempt.
            work = work.Where(part => part.Until <= last.StartedAt)
                .Append(new JobInterval(JobTimeUse.Lost, last.StartedAt, call.EndedAt));
        }

        AgentId agent = call.FinalAward?.Winner ?? AgentId.None;
        TaskState state = _times.Account.Ledger.Find(call.Id)!.State;
        return Span(call.Name!, agent, state, step, call.Release, call.EndedAt, work);
    }

    /// <summary>A pause has no events. It begins when all that it waits for is done.</summary>
    private JobSpan[] PauseOf(JobStep step)
    {
        if (!step.After.All(before => Array.Exists(_spans[before], span => span.State == TaskState.Done)))
        {
            return [];
        }

        SimTime from = LastOf(step.After) is var (last, place) ? _spans[last][place].Until : _graph.Arrival;
        SimTime end = from + step.Delay;
        TaskState state = end <= _until ? TaskState.Done : TaskState.Started;
        string delayed = step.Delayed ?? step.Tool ?? _times.NameOf(step.Tasks[0]);
        return [Span($"{delayed} (delay)", AgentId.None, state, step, end, end, [])];
    }

    /// <summary>A span that includes the delay of its step.</summary>
    private JobSpan Span(
        string name, AgentId agent, TaskState state, JobStep step, SimTime due, SimTime end,
        IEnumerable<JobInterval> work)
    {
        var from = new SimTime(due.Micros - step.Delay.Micros);
        var until = SimTime.Max(from, SimTime.Min(end, _until));
        return new JobSpan(
            name, agent, state, from, until, Cover(from, until, work.Prepend(new(JobTimeUse.Tools, from, due))));
    }
}
