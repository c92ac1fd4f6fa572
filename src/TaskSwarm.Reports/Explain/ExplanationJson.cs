using System.Text.Json;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Hosting.Stories;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Explain.Jobs;

namespace TaskSwarm.Reports.Explain;

/// <summary>An explanation as the object of <c>explain --format json</c>. Instants are seconds since the start of the
/// run, as in exports, and texts are those of the terminal.</summary>
internal sealed class ExplanationJson(RunMetadata facts, SimTimeFormatter clock, string version)
{
    public object Of(Explanation explanation)
    {
        Conclusion conclusion = explanation.Conclusion;
        TimeDivision? time = conclusion.Divide?.Invoke();
        SimTime end = conclusion.At ?? facts.SimulatedTime;
        IEnumerable<object> parts = time?.Parts.Select(p => Part(Word(p.Use), time.WordsFor(p.Use), p.Took.Seconds))
            ?? explanation.Job?.Parts.Select(p => Part(Word(p.Use), p.Use.Label(), p.Took.Seconds))
            ?? conclusion.AgentTime.Where(p => p.Took.Micros > 0).OrderByDescending(p => p.Took)
                .Select(p => Part(Word(p.Use), Readable.Words(p.Use.ToString()), p.Took.Seconds));
        return new
        {
            version,
            run = facts.Name,
            subject = explanation.Subject,
            outcome = Word(conclusion.Outcome),
            text = conclusion.Sentence.ToRoundedText(clock),
            agent = conclusion.Outcome == ExplanationOutcome.Agent ? explanation.Subject : NameOf(conclusion.Agent),
            simulatedSeconds = end.Seconds,
            time = clock.LabelOf(end),
            lateSeconds = conclusion.Late.Seconds,
            causes = conclusion.Causes.Select(CauseOf),
            parts,
            spans = time is null ? [] : Spans(time).Select(span => SpanOf(time, span.Time, span.Holder)),
            history = explanation.Lines.Select(EntryOf),
            tree = explanation.Tree?.All().Select(NodeOf) ?? [],
            job = explanation.Job?.Name,
            steps = explanation.Job?.Spans.Select(StepOf) ?? [],
        };
    }

    private static object IntervalOf(JobInterval interval) =>
        new { use = Word(interval.Use), fromSeconds = interval.From.Seconds, untilSeconds = interval.Until.Seconds };

    private static object Part(string use, string text, double seconds) => new { use, text, seconds };

    private static object NodeOf(PartTree node) => new
    {
        task = node.Task.Name,
        parent = node.Parent,
        state = Word(node.Task.State),
        agent = node.Agent,
        fromSeconds = SecondsOf(node.Task.StartedAt),
        untilSeconds = SecondsOf(node.Task.EndedAt),
        input = node.Input?.ToNode(),
        result = node.Task.Result?.ToNode(),
    };

    private static double? SecondsOf(SimTime instant) => instant < SimTime.Never ? instant.Seconds : null;

    private object StepOf(JobSpan span) => new
    {
        step = span.Name,
        state = Word(span.State),
        agent = NameOf(span.Agent),
        fromSeconds = span.From.Seconds,
        untilSeconds = span.Until.Seconds,
        spans = span.Intervals.Select(IntervalOf),
        critical = span.Critical.Select(IntervalOf),
    };

    private object CauseOf(Diagnosis cause) => new
    {
        cause = Word(cause.Cause),
        text = cause.Clause.ToRoundedText(clock),
        seconds = cause.Took?.Seconds,
        agents = NamesIn(cause.Clause, ofAgents: true),
        tasks = NamesIn(cause.Clause, ofAgents: false),
        instants = InstantsIn(cause.Clause),
    };

    private object EntryOf(HistoryEntry entry) => new
    {
        simulatedSeconds = entry.At.Seconds,
        time = clock.LabelOf(entry.At),
        step = Word(entry.Kind),
        text = entry.Sentence.ToRoundedText(clock),
        agents = new[] { NameOf(entry.Agent) }.OfType<string>().Union(NamesIn(entry.Sentence, ofAgents: true)),
        tasks = NamesIn(entry.Sentence, ofAgents: false),
        instants = InstantsIn(entry.Sentence),
    };

    private object SpanOf(TimeDivision time, TimeSpent span, AgentId holder) => new
    {
        use = Word(span.Use),
        fromSeconds = span.From.Seconds,
        untilSeconds = span.Until.Seconds,
        agent = NameOf(holder),
        task = span.Task is TaskId task ? time.NameOf(task) : null,
    };

    /// <summary>The time without gaps, with the holder and with the task that it waited for.</summary>
    private static List<(TimeSpent Time, AgentId Holder)> Spans(TimeDivision time)
    {
        TimeUse[] waits = [TimeUse.Busy, TimeUse.Input, TimeUse.Transfer];
        TimeSpent[] named = [.. waits.SelectMany(time.Spans).Where(s => s.Task is not null).OrderBy(s => s.Until)];
        List<(TimeSpent Time, AgentId Holder)> spans = [];
        foreach (TimeSpent part in time.Counted)
        {
            bool IsWithin(SimTime from, SimTime until) => from <= part.From && part.Until <= until;
            TaskId? task = Array.FindLast(named, s => s.Use == part.Use && IsWithin(s.From, s.Until)).Task;
            AgentId holder = time.Holdings.LastOrDefault(h => IsWithin(h.From, h.Until))?.Agent ?? AgentId.None;
            if (spans is [.., var (last, by)] && (last.Use, last.Task, by) == (part.Use, task, holder))
            {
                spans[^1] = (last with { Until = part.Until }, holder);
            }
            else
            {
                spans.Add((part with { Task = task }, holder));
            }
        }

        return spans;
    }

    private static IEnumerable<string> NamesIn(Sentence sentence, bool ofAgents) =>
        sentence.Values<Mention>().Where(m => m.IsOfAgents == ofAgents).SelectMany(m => m.Names).Distinct();

    private static IEnumerable<double> InstantsIn(Sentence sentence) =>
        sentence.Values<SimTime>().Where(SimTimeFormatter.HasLabel).Select(instant => instant.Seconds);

    private static string Word(Enum member) => JsonNamingPolicy.KebabCaseLower.ConvertName(member.ToString());

    private string? NameOf(AgentId agent) => agent == AgentId.None ? null : facts.NameOf(agent);
}
