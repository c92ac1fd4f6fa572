namespace TaskSwarm.Serving.Requests;

/// <summary>An entry of <c>requests</c>: requests of one sort, from a trace or drawn at random.</summary>
[Section("a stream of requests")]
internal sealed record StreamSection(
    [Name("what the names of its requests begin with")] string Name,
    [Field("a recorded trace")] TraceSection? Trace,
    [Field("arrivals drawn at random")] ArrivalsSection? Arrivals,
    [Field("what is asked, for the quality of the models")] Located<string>? Task,
    [Field("service level (SLO): time to the first token", Above = "0s", Max = "1d", Default = "2s")]
    SimDuration FirstToken,
    [Field("service level: time per output token after the first", Above = "0s", Max = "1h", Default = "100ms")]
    SimDuration PerToken,
    [Field("time after which a request without its answer is given up; never if left out", Above = "0s", Max = "365d")]
    SimDuration? Deadline,
    [Field("wanted quality: the strategy cheapest takes the cheapest model that has it", Unit = "%", Default = 0)]
    double Quality,
    [Field("what a right answer is worth, US dollars for 1,000", Min = 0, Max = 1e6, Default = 0)] double Worth,
    [Field("what an answer loses by using up its service level, US dollars for 1,000", Min = 0, Max = 1e6, Default = 1)]
    double Late,
    [Field("the most that an answer may cost, US dollars for 1,000", Above = 0, Max = 1e6)] double? Budget)
    : ICheckedSection
{
    public void Check(SectionProblems problems)
    {
        if ((Trace is null) == (Arrivals is null))
        {
            problems.Add(
                nameof(Trace), Trace is null ? "neither a trace nor arrivals" : "a trace and arrivals", "one of them");
        }
    }

    /// <summary>Whether an answer of some tokens met the service level.</summary>
    public bool IsWithinLevel(SimTime arrival, SimTime firstToken, SimTime end, int output) =>
        firstToken - arrival <= FirstToken
        && (end - firstToken).Seconds / Math.Max(1, output - 1) <= PerToken.Seconds;

    /// <summary>Time within which an answer of some tokens meets the service level.</summary>
    public SimDuration LevelFor(int output) => FirstToken + (PerToken * (output - 1));
}

/// <summary>The section <c>trace</c>.</summary>
[Section("a trace")]
internal sealed record TraceSection(
    [Field(
        "a CSV file with TIMESTAMP, ContextTokens and GeneratedTokens (Azure) or as of BurstGPT, or JSON lines with "
        + "timestamp in ms, input_length, output_length and hash_ids (Mooncake), packed (.gz) or not")]
    string File,
    [Field("tokens of a prompt for each of its hash_ids", Min = 1, Max = 1_000_000, Default = 512)] int Block,
    [Field("the most requests that are taken; all if left out", Min = 1, Max = RequestReader.Most)] int? Most,
    [Field("where in the trace to begin", Max = "3650d", Default = "0s")] SimDuration From,
    [Field("how much of the trace's time is taken; all if left out", Above = "0s", Max = "3650d")] SimDuration? For,
    [Field("factor on the load: gaps between arrivals are divided by it", Above = 0, Max = 1e6, Default = 1)]
    double Load);

/// <summary>The section <c>arrivals</c>.</summary>
[Section("arrivals")]
internal sealed record ArrivalsSection(
    [Field("mean time between two of them", Above = "0s", Max = "3650d")] SimDuration Every,
    [Field("how many there are; each may begin a conversation", Min = 1, Max = RequestReader.MostDrawn)] int Count,
    [Field("when they begin", Max = "3650d", Default = "0s")] SimDuration From,
    [Field("coefficient of variation of the gaps: 1 is Poisson, more comes in bursts", Min = 1, Max = 100, Default = 1)]
    double Burstiness,
    [Field("mean tokens of a prompt", Min = 1, Max = 1_000_000)] int Prompt,
    [Field("mean tokens of an output", Min = 1, Max = 1_000_000)] int Output,
    [Field("coefficient of variation of both lengths, which are lognormal", Min = 0, Max = 10, Default = 0.5)]
    double Spread,
    [Field("mean turns of a conversation", Min = 1, Max = 1000, Default = 1)] double Turns,
    [Field("mean time between an answer and the next turn", Max = "1d", Default = "10s")] SimDuration Pause);
