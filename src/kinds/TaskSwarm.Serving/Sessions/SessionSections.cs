using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Serving.Sessions;

[Section("a step")]
internal sealed record SessionStepSection(
    [Name("name of the step")] Located<string> Name,
    [Name("steps that must have ended", OrSingle = true, MaxItems = 1000, Default = "[]")]
    IReadOnlyList<Located<string>> After,
    [Duration("makes it a tool, which needs no instance: its time", Max = "365d")] SimDuration? Takes,
    [Field("most sessions that can use the tool at once; others queue (default: no limit)", Min = 1, Max = 1_000_000)]
    int? Capacity,
    [Field("makes it a call of a model: mean tokens of its prompt", Min = 1, Max = 1_000_000)] int? Prompt,
    [Field("mean tokens of a call's output", Min = 1, Max = 1_000_000)] int? Output,
    [Field("type of task (default: the stream's)")] string? Task,
    [Name("models that may answer (default: all)", OrSingle = true, MaxItems = 1000, Default = "[]")]
    IReadOnlyList<Located<string>> Only,
    [Name("earlier step whose prompt and answer come before prompt, and may be cached")] Located<string>? Continues,
    [Field("calls at once; if only names as many models, each gets one", Min = 1, Max = 1000, Default = 1)] int Count,
    [Field("answers after which the step ends, and its other calls are cancelled (default: all)", Min = 1, Max = 1000)]
    int? First,
    [Field(
        "instead of count: so many different models are asked at once, until a majority agrees", Min = 1, Max = 99)]
    Located<int>? Votes,
    [Field("makes it judge an earlier step, and have that done again")] StepCheckerSection? Checker,
    [Field("makes it the end of a loop, whose number of rounds is drawn for each session")] LoopSection? Loop)
    : ICheckedSection
{
    private static readonly string[] FieldsOfCalls =
    [
        nameof(Prompt), nameof(Output), nameof(Task), nameof(Only), nameof(Continues), nameof(Count), nameof(First),
        nameof(Votes),
    ];

    /// <summary>Whether the step uses the answers of all its calls.</summary>
    public bool UsesAllAnswers => Votes is null && (First ?? Count) == Count;

    public void Check(SectionProblems problems)
    {
        if (Takes is null)
        {
            CheckCall(problems);
        }
        else if (Array.Find(FieldsOfCalls, problems.States) is { } member)
        {
            problems.Add(
                member, "a field of a call beside takes", "either a tool or a call", "make two steps of them");
        }

        if (Checker is not null && Loop is not null)
        {
            problems.Add(nameof(Loop), "a loop and a checker", "one of them", "end the loop with a step of its own");
        }
    }

    private void CheckCall(SectionProblems problems)
    {
        if (Prompt is null || Output is null)
        {
            problems.Add(
                Prompt is null ? nameof(Prompt) : nameof(Output), "nothing", "a number of tokens",
                "a call has prompt and output, and a tool has takes");
        }

        if (Capacity is not null)
        {
            problems.Add(
                nameof(Capacity), "the capacity of a call", "it only beside takes",
                "instances[].sequences limits calls");
        }

        if (Votes is not null && (Count > 1 || First is not null))
        {
            problems.Add(
                nameof(Votes), "votes beside count or first", "one of them", "a vote ends when a majority agrees");
        }
        else if (First > Count)
        {
            problems.Add(nameof(First), Invariant($"{First}"), Invariant($"at most count, which is {Count}"));
        }

        if (Checker is not null && (Count > 1 || Votes is not null))
        {
            problems.Add(nameof(Checker), "a checker with several calls", "one call", "delete count or votes");
        }
    }
}

[Section("a checker")]
internal sealed record StepCheckerSection(
    [Name("the step whose answers it judges; the steps between the two are repeated too")] Located<string> Of,
    [Field("share of attempts with a wrong answer that pass", Unit = "%", Default = 0)] double FalseAccept,
    [Field("share of right attempts that fail", Unit = "%", Default = 0)] double FalseReject,
    [Field("further attempts, after which the session fails", Min = 0, Max = 1000, Default = 3)] int Retries);

[Section("a loop")]
internal sealed record LoopSection(
    [Name("the first step of each round, which may be this one")] Located<string> From,
    [Field("mean number of rounds; those beyond min are geometric", Min = 1, Max = 1000)] double Mean,
    [Field("fewest rounds", Min = 1, Max = 1000, Default = 1)] int Min,
    [Field("rounds after which it is cut short (default: no limit)", Min = 1, Max = 100_000)] int? Max,
    [Name("step of the loop whose prompt and answer the next round's first step continues")]
    Located<string>? Continues) : ICheckedSection
{
    public void Check(SectionProblems problems)
    {
        if (Mean < Min || Mean > Max)
        {
            problems.Add(nameof(Mean), Invariant($"{Mean}"), "a number from min to max");
        }
    }
}
