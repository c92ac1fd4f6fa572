using System.Collections.Immutable;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Serving.Engine;
using TaskSwarm.Serving.Sessions;

namespace TaskSwarm.Serving.Requests;

[Section("a stream of requests")]
internal sealed record StreamSection(
    [Name("prefix of the names of its requests")] string Name,
    [Field("a recorded trace")] TraceSection? Trace,
    [Field("arrivals drawn at random")] ArrivalsSection? Arrivals,
    [Field(
        "makes each arrival a session of these calls and tools", MaxItems = 1000, Default = "[]",
        FixedAtStart = "sessions are drawn at the start, and some may be under way")]
    IReadOnlyList<SessionStepSection> Steps,
    [Field("type of task, which determines each model's quality")] Located<string>? Task,
    [Duration("service level (SLO): time to the first token", Above = "0s", Max = "1d", Default = "2s")]
    SimDuration FirstToken,
    [Duration("service level: time per output token after the first", Above = "0s", Max = "1h", Default = "100ms")]
    SimDuration PerToken,
    [Duration(
        "time after which an unanswered request, or with steps an unfinished session, is abandoned (default: never)",
        Above = "0s", Max = "365d")]
    SimDuration? Deadline,
    [Field(
        "required quality: only models that reach it may answer; if none does, only the best", Unit = "%", Default = 0)]
    Located<double> Quality,
    [Field("value of 1,000 correct answers, US dollars", Min = 0, Max = 1e6, Default = 0)] double Worth,
    [Field(
        "price of delay, in US dollars per 1,000 answers; a bid adds all of it for a delay as long as firstToken, "
        + "and likewise for perToken", Min = 0, Max = StreamSection.MaxLate,
        Default = 1)]
    double Late,
    [Field("maximum cost of an answer, or with steps of a session, in US dollars per 1,000", Above = 0, Max = 1e6)]
    double? Budget) : ICheckedSection
{
    public const double MaxLate = 1e6;

    public void Check(SectionProblems problems)
    {
        if ((Trace is null) == (Arrivals is null))
        {
            problems.Add(
                nameof(Trace), Trace is null ? "neither a trace nor arrivals" : "a trace and arrivals", "one of them");
        }
        else if (Steps.Count > 0)
        {
            CheckSteps(problems);
        }
        else if (Arrivals is { Prompt: null } or { Output: null })
        {
            problems.Add(
                nameof(Arrivals), Arrivals.Prompt is null ? "no prompt" : "no output",
                "the mean tokens of prompt and output", "only a stream with steps needs neither");
        }
    }

    /// <summary>Whether an answer of some tokens met the service level.</summary>
    public bool IsWithinLevel(SimTime arrival, SimTime firstToken, SimTime end, int output) =>
        firstToken - arrival <= FirstToken
        && end - firstToken <= PerToken * Math.Max(1, output - 1);

    /// <summary>Time within which an answer of some tokens meets the service level.</summary>
    public SimDuration LevelFor(int output) => FirstToken + (PerToken * (output - 1));

    private void CheckSteps(SectionProblems problems)
    {
        if (Arrivals is null)
        {
            problems.Add(nameof(Steps), "steps beside a trace", "arrivals", "a trace has its own requests");
        }
        else if (Arrivals is { Prompt: not null } or { Output: not null } or { Turns: > 1 })
        {
            problems.Add(
                nameof(Arrivals), "prompt, output or turns beside steps", "none of them",
                "each step has its own prompt and output, and a loop repeats steps");
        }

        if (Steps.All(step => step.Takes is not null))
        {
            problems.Add(nameof(Steps), "only tools", "at least one step with a prompt");
        }
    }
}

[Section("a trace")]
internal sealed record TraceSection(
    [Field(
        "CSV file with TIMESTAMP, ContextTokens and GeneratedTokens (Azure) or in BurstGPT's format, or JSON lines "
        + "with timestamp in ms, input_length, output_length and hash_ids (Mooncake), or a trace of agents "
        + "(OpenTelemetry, Dynamo, LLMServingSim); plain or compressed (.gz)")]
    string File,
    [Field("prompt tokens per entry of hash_ids", Min = 1, Max = 1_000_000, Default = 512)] int Block,
    [Field("maximum number of requests or sessions (default: all)", Min = 1, Max = RequestReader.MaxRequests)]
    int? Most,
    [Duration("start time in the trace", Max = "3650d", Default = "0s")] SimDuration From,
    [Duration("length of the excerpt (default: the whole trace)", Above = "0s", Max = "3650d")] SimDuration? For,
    [Field("factor on the load: gaps between arrivals are divided by it", Above = 0, Max = 1e6, Default = 1)]
    double Load);

[Section("arrivals")]
internal sealed record ArrivalsSection(
    [Duration("mean time between arrivals", Above = "0s", Max = "3650d")] SimDuration Every,
    [Field("number of arrivals; each may start a session", Min = 1, Max = RequestReader.MaxDrawn)] int Count,
    [Instant("start time", Max = "3650d", Default = "0s")] SimDuration From,
    [Field("coefficient of variation of the gaps: 1 is Poisson, higher is burstier", Min = 1, Max = 100, Default = 1)]
    double Burstiness,
    [Field("mean tokens of a prompt; required without steps", Min = 1, Max = 1_000_000)] int? Prompt,
    [Field("mean tokens of an output; required without steps", Min = 1, Max = 1_000_000)] int? Output,
    [Field("coefficient of variation of both lengths, which are lognormal", Min = 0, Max = 10, Default = 0.5)]
    double Spread,
    [Field("mean turns of a conversation", Min = 1, Max = 1000, Default = 1)] double Turns,
    [Duration("mean time between an answer and the next turn", Max = "1d", Default = "10s")] SimDuration Pause,
    [Field("further tokens with which all prompts of the stream begin, and which may be cached", Min = 0,
        Max = 1_000_000, Default = 0)]
    int SystemPrompt)
{
    /// <summary>The system prompt of a stream, given by its index, as the start of a prompt.</summary>
    public ImmutableArray<PrefixSegment> PrefixOf(int stream) => SystemPrompt == 0
        ? []
        : [new PrefixSegment((long)StableHash.Combine((ulong)SystemPrompt, (ulong)stream), SystemPrompt)];
}
