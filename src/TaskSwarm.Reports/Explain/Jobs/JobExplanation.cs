using System.Text;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Accounts;
using static TaskSwarm.Reports.Explain.ExplanationText;

namespace TaskSwarm.Reports.Explain.Jobs;

/// <summary>Words the trace of a job.</summary>
internal static class JobExplanation
{
    private const int MaxRows = 40;

    /// <summary>The history has what went wrong with its calls; each of them has an explanation of its own.</summary>
    public static Explanation Of(RunMetadata facts, RunAccount account, int number, JobTrace job)
    {
        var history = new Timeline();
        if (job.Arrival <= facts.SimulatedTime)
        {
            history.Add(job.Arrival, EntryKind.Release, AgentId.None, $"arrives");
        }

        IEnumerable<TaskId> tasks = account.Jobs.GraphOf(number).Steps.SelectMany(step => step.Tasks);
        TaskLife[] calls = [.. tasks.Select(account.Find).OfType<TaskLife>().Where(call => call.Name is not null)];
        foreach (TaskLife call in calls)
        {
            AddSetbacks(facts, call, history);
        }

        Sentence text = $"{OutcomeOf(facts, job)}.";
        foreach (AgentId router in calls.Select(call => call.Announcer).Distinct())
        {
            Outage[] outages =
                [.. account.Outages.Find(router).Where(one => one.From < job.Until && one.Until > job.Arrival)];
            foreach (Outage outage in outages)
            {
                history.Add(outage.From, EntryKind.Failure, router, $"{facts.Mention(router)} is down");
                history.AddIfReached(outage.Until, EntryKind.Work, router, $"{facts.Mention(router)} goes on");
            }

            var down = new SimDuration(
                outages.Sum(o => (SimTime.Min(o.Until, job.Until) - SimTime.Max(o.From, job.Arrival)).Micros));
            Sentence remark = $" No step could begin in the {down} that {facts.Mention(router)} was down.";
            text = $"{text}{If(down.Micros > 0, remark)}";
        }

        if (job.End is not null)
        {
            Sentence end = job.End is JobFact.Failed failed ? (Sentence)$"given up: {failed.Why}" : $"done";
            history.Add(job.Until, EntryKind.End, AgentId.None, end);
        }

        ExplanationOutcome outcome = job.End is JobFact.Done ? ExplanationOutcome.Done : ExplanationOutcome.NotDone;
        var conclusion = new Conclusion(outcome, Cause.None, text)
        {
            At = SimTime.Min(job.Until, facts.SimulatedTime),
            Parts = [.. job.Parts.Select(part => new TimePart(part.Use.Label(), part.Took.Seconds))],
        };
        return new Explanation(job.Name, history.Entries, conclusion) { Job = job, Table = TableOf(facts, job) };
    }

    public static Sentence OutcomeOf(RunMetadata facts, JobTrace job) => job.End switch
    {
        JobFact.Done done => $"{job.Name} was done at {done.At}, {done.At - job.Arrival} after its arrival, "
            + $"with {(done.IsRight ? "right answers" : "a wrong answer")}",
        JobFact.Failed failed => $"{job.Name} was given up at {failed.At}: {failed.Why}",
        _ when job.Arrival > facts.SimulatedTime => $"{job.Name} arrives only at {Ahead(facts, job.Arrival)}",
        _ => $"{job.Name} was not done at {job.Until}, {job.Until - job.Arrival} after its arrival ({EndOf(facts)})",
    };

    /// <summary>Who has done a span, and what became of it unless it is done.</summary>
    public static string RemarkOn(RunMetadata facts, JobSpan span)
    {
        string? agent = span.Agent == AgentId.None ? null : facts.NameOf(span.Agent);
        return string.Join(", ", new[] { agent, StateOf(span) }.OfType<string>());
    }

    /// <summary>The head of a span's row in a waterfall.</summary>
    public static string TitleOf(JobTrace job, JobSpan span) =>
        StateOf(span) is string state ? $"{job.StepOf(span)} ({state})" : job.StepOf(span);

    private static string? StateOf(JobSpan span) => span.State switch
    {
        TaskState.Done => null,
        TaskState.Started => "not finished",
        TaskState.Announced or TaskState.Awarded => "waiting",
        _ => span.State.Word(),
    };

    private static void AddSetbacks(RunMetadata facts, TaskLife call, Timeline history)
    {
        var name = Mention.OfTasks(call.Name!);
        foreach (AwardRecord award in call.Awards.Where(award => award is { HasFailed: true, Reason: not null }))
        {
            Quote why = Plainly(award.Reason!.Value, facts.NameOf(award.Winner));
            history.Add(award.OverAt, EntryKind.Reannouncement, award.Winner, $"{name} is offered again: {why}");
        }

        if (call.End is TaskFailed failed)
        {
            history.Add(call.EndedAt, EntryKind.Failure, AgentId.None, $"{name} fails: {Plainly(failed.Reason, null)}");
        }
    }

    private static string TableOf(RunMetadata facts, JobTrace job)
    {
        JobSpan[] path = [.. job.CriticalPath];
        JobTimeUse[] uses = [.. job.Parts.Select(part => part.Use)];
        static string Cell(SimDuration took) => took.Micros == 0 ? "" : Readable.RoundedTime(took.Seconds);
        string[][] rows =
        [
            ["step", .. uses.Select(use => use.Label()), "by"],
            .. JobTrace.Longest(path, MaxRows).Select(span => (string[])
            [
                Readable.OneLine(job.StepOf(span)), .. uses.Select(use => Cell(span.CriticalTime(use))),
                RemarkOn(facts, span),
            ]),
        ];
        int[] widths = [.. rows[0].Select((_, column) => rows.Max(row => row[column].Length))];
        string Pad(string cell, int column) =>
            column == 0 || column > uses.Length ? cell.PadRight(widths[column]) : cell.PadLeft(widths[column]);
        string cut = path.Length > MaxRows ? $", the {MaxRows} longest of {Readable.Of(path.Length, "step")}" : "";
        var text = new StringBuilder($"Critical path of {job.Name}{cut}:\n");
        foreach (string[] row in rows)
        {
            text.Append("  ").Append(string.Join("  ", row.Select(Pad)).TrimEnd()).Append('\n');
        }

        return path.Length == 0 ? "" : text.ToString();
    }
}
