using System.Text.Json;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Reports.Differences;
using TaskSwarm.Reports.Explain;
using TaskSwarm.Reports.Explain.Jobs;
using TaskSwarm.Reports.Playback;

namespace TaskSwarm.Web;

/// <summary>A run in the list of the store. The types in this file are those of <c>backend.ts</c>.</summary>
internal sealed record RunEntry(
    string Id, string Name, string Kind, string Strategy, string Seed, string State, DateTimeOffset Started);

/// <summary>A committed event: its name and fields, and a sentence for people.</summary>
internal sealed record EventLine(double At, string Agent, string Text, string Sentence);

/// <summary>A run's scenario, with the strategies that its kind can use.</summary>
internal sealed record ScenarioAnswer(JsonElement Document, IEnumerable<string> Strategies);

/// <summary>A fork to make: its time in simulated seconds, and changes such as <c>network.loss=1%</c>.</summary>
internal sealed record ForkRequest(double At, IReadOnlyList<string> Set);

/// <summary>The history of an agent or a task.</summary>
internal sealed record Story(
    string Subject, IEnumerable<StoryLine> Lines, string Outcome, string Conclusion, IEnumerable<TimePart> Parts,
    StoryTree? Tree, IReadOnlyList<TaskCall> Calls)
{
    public static Story Of(RunMetadata facts, Explanation explanation) => new(
        explanation.Subject,
        explanation.Lines.Select(line => new StoryLine(
            line.At.Seconds, Word(line.Kind), line.Agent == AgentId.None ? null : facts.NameOf(line.Agent),
            line.Sentence.ToPageText())),
        Word(explanation.Conclusion.Outcome), explanation.Conclusion.Sentence.ToPageText(),
        explanation.Conclusion.Parts, explanation.Tree is PartTree tree ? StoryTree.Of(tree) : null,
        explanation.Calls?.List() ?? [])
    {
        Job = explanation.Job is JobTrace job ? StoryJob.Of(facts, job) : null,
    };

    /// <summary>The job of which a task is a step; else null.</summary>
    public StoryJob? Job { get; private init; }

    /// <summary>An enumeration's value as the page writes it, such as <c>not-done</c>.</summary>
    private static string Word(Enum value) => JsonNamingPolicy.KebabCaseLower.ConvertName(value.ToString());
}

internal sealed record StoryLine(double At, string Kind, string? Agent, string Text);

/// <summary>A task with its parts, and the name of the task that it is a part of.</summary>
internal sealed record StoryTree(string? Parent, IEnumerable<StoryTreeLine> Lines)
{
    public static StoryTree Of(PartTree tree) => new(tree.Parent, tree.Lines().Select(
        line => new StoryTreeLine(line.Depth, line.Task, line.State.ToPageText(), line.Values)));
}

internal sealed record StoryTreeLine(int Depth, string? Task, string State, string Values);

/// <summary>A job as a waterfall, with times in seconds of the run.</summary>
internal sealed record StoryJob(
    string Outcome, double From, double Until, IEnumerable<StoryTime> Parts, IEnumerable<StorySpan> Spans, int LeftOut)
{
    private const int MaxSpans = 300;

    public static StoryJob Of(RunMetadata facts, JobTrace job) => new(
        JobExplanation.OutcomeOf(facts, job).ToPageText(), job.Arrival.Seconds, job.Until.Seconds,
        job.Parts.Select(part => new StoryTime(part.Use.Word(), part.Use.Label(), part.Took.Seconds)),
        JobTrace.Longest(job.Spans, MaxSpans).Select(span => new StorySpan(
            span.Name, JobExplanation.TitleOf(job, span), JobExplanation.RemarkOn(facts, span),
            span.Intervals.Select(IntervalOf),
            span.Critical is [var first, ..] ? [first.From.Seconds, span.Critical[^1].Until.Seconds] : null)),
        Math.Max(0, job.Spans.Count - MaxSpans));

    private static StoryInterval IntervalOf(JobInterval interval) =>
        new(interval.Use.Word(), interval.From.Seconds, interval.Until.Seconds);
}

internal sealed record StoryTime(string Use, string Label, double Seconds);

/// <summary>A step of a job; <c>Critical</c> has the ends of its share of the critical path, if it has one.</summary>
internal sealed record StorySpan(
    string Name, string Step, string Remark, IEnumerable<StoryInterval> Intervals, double[]? Critical);

internal sealed record StoryInterval(string Use, double From, double Until);

/// <summary>How two runs differ.</summary>
internal sealed record Difference(FirstDifference? Event, IEnumerable<MetricPair> Metrics)
{
    /// <summary>Null unless two versions have made the runs.</summary>
    public VersionNote? VersionWarning { get; init; }

    public static Difference Of(RunDifference difference)
    {
        static double? Finite(double? value) => value is double number && double.IsFinite(number) ? number : null;
        MetricLabel LabelOf(string key) => MetricLabel.Of(difference.First.Simulation.Vocabulary, key);
        var goals = new MetricCatalog(difference.First.Simulation.MetricGoals);
        HashSet<string> ofAgents = difference.MetricsOfAgents();
        return new Difference(
            difference.Event is EventDifference e
                ? new FirstDifference(
                    e.At.Seconds, (e.First ?? e.Second)!.Agent, e.First?.Text, e.Second?.Text,
                    e.First?.Words.ToPageText(), e.Second?.Words.ToPageText(),
                    [e.First?.IsCrash == true, e.Second?.IsCrash == true])
                : null,
            difference.AllMetrics.Select(m => new MetricPair(
                m.Name, LabelOf(m.Name).Title, LabelOf(m.Name).Unit, Finite(m.First), Finite(m.Second),
                goals.Better(m.Name), ofAgents.Contains(m.Name))));
    }
}

/// <summary>A <see cref="VersionWarning"/>, with the command that repeats the earlier run.</summary>
internal sealed record VersionNote(string Message, string Command)
{
    public static VersionNote? Of(PersistedRun one, PersistedRun other, RunDifference difference)
    {
        (PersistedRun old, PersistedRun later) =
            one.Record.StartedAt <= other.Record.StartedAt ? (one, other) : (other, one);
        return VersionWarning.Between(one, other, difference) is { } warning
            ? new(warning.Message, $"taskswarm fork {old.Record.Id} --at {VersionWarning.RepeatAt(old, later)}")
            : null;
    }
}

/// <summary>The first event that differs between two runs; null where a run has none.</summary>
internal sealed record FirstDifference(
    double At, string Agent, string? First, string? Second, string? FirstSentence, string? SecondSentence,
    bool[] AreCrashes);

/// <summary>A metric of two runs; null where a run has none. <c>Better</c> is the direction of improvement, if it is
/// known: <c>lower</c> or <c>higher</c>.</summary>
internal sealed record MetricPair(
    string Name, string Label, string Unit, double? First, double? Second, string? Better, bool IsOfAgent);
