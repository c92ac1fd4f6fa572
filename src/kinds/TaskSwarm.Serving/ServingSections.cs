using TaskSwarm.Serving.Fleet;
using TaskSwarm.Serving.Requests;

namespace TaskSwarm.Serving;

internal sealed record ServingSections(
    [Field("the language models", MinItems = 1, MaxItems = 1000)] IReadOnlyList<ModelSection> Models,
    [Field("accelerators beside H100, A100 and L40S", MaxItems = 1000, Default = "[]")]
    IReadOnlyList<AcceleratorSection> Accelerators,
    [Field("groups of instances that are alike", MinItems = 1, MaxItems = 1000)]
    IReadOnlyList<InstanceSection> Instances,
    [Field("streams of requests", MinItems = 1, MaxItems = 1000)] IReadOnlyList<StreamSection> Requests,
    [Field("who gives requests to instances, and what it knows", Default = "{}")] RoutingSection Routing,
    [Field("when instances on standby load their model; never if left out")] ScalingSection? Scaling,
    [Field(
        "how instances learn what to bid, with the strategy learned; an episode is all requests once, and every eighth "
        + "one draws new ones",
        Default = "{}")]
    LearningSection Learning);

/// <summary>An entry of <c>models</c>.</summary>
[Section("a model")]
internal sealed record ModelSection(
    [Name("its name")] string Name,
    [KnownModel] ModelShape? Architecture,
    [Field("its shape, instead of architecture")] ModelShape? Shape,
    [Field("its price, US dollars for a million tokens", Default = "{}")] PriceSection Price,
    [Field("share of right answers by task; other tasks have the value of any", Unit = "%", MaxItems = 1000,
        Default = "{}")]
    IReadOnlyList<KeyValuePair<string, double>> Quality,
    [Field("the longest context, tokens", Min = 2, Max = 10_000_000, Default = 131_072)] int Context) : ICheckedSection
{
    /// <summary>The entry of <see cref="Quality"/> for tasks that have none.</summary>
    public const string AnyTask = "any";

    public void Check(SectionProblems problems)
    {
        if ((Architecture is null) == (Shape is null))
        {
            problems.Add(
                nameof(Architecture), Shape is null ? "no shape" : "two shapes", "either architecture or shape");
        }
    }

    /// <summary>Share of right answers to a task; 1 if nothing is said about it.</summary>
    public double QualityOf(string? task)
    {
        double ofAny = 1;
        foreach ((string key, double quality) in Quality)
        {
            if (key == task)
            {
                return quality;
            }

            ofAny = key == AnyTask ? quality : ofAny;
        }

        return ofAny;
    }
}

/// <summary>The section <c>price</c> of a model.</summary>
[Section("a price")]
internal sealed record PriceSection(
    [Field("of input tokens", Min = 0, Max = 1e6, Default = 0)] double Input,
    [Field("of output tokens", Min = 0, Max = 1e6, Default = 0)] double Output,
    [Field("of input tokens that are cached; as other input if left out", Min = 0, Max = 1e6)] double? Cached)
{
    /// <summary>Orders models by price: that of as much input as output.</summary>
    public double Level => Input + Output;

    /// <summary>Price of a thousand requests with some tokens, in US dollars.</summary>
    public double OfThousand(double input, double cached, double output) =>
        (((input - cached) * Input) + (cached * (Cached ?? Input)) + (output * Output)) / 1000;
}

/// <summary>An entry of <c>instances</c>: a group of identical instances of a model.</summary>
[Section("a group of instances")]
internal sealed record InstanceSection(
    [Name("name of the instance; with a count, what the numbered names begin with")] Located<string> Name,
    [Field("how many there are", Min = 1, Max = 100_000, Default = 1)] int Count,
    [Name("its model")] Located<string> Model,
    [Name("its accelerators")] Located<string> Accelerator,
    [Field("how many accelerators share the model (tensor parallelism)", Min = 1, Max = 1024, Default = 1)]
    int Parallel,
    [Field("most sequences at once (max-num-seqs); as vLLM chooses if left out", Min = 1, Max = 10_000)] int? Sequences,
    [Field("most tokens of a step (max-num-batched-tokens); as vLLM chooses if left out", Min = 1, Max = 1_000_000)]
    int? StepTokens,
    [Field("tokens in the KV cache, if they are known", Min = 32, Max = 100_000_000)] int? CacheTokens,
    [Field("measured constants of a step, as from taskswarm model fit")] StepConstants? Step,
    [Field("time to load the model; by its size if left out", Max = "1d")] SimDuration? Loading,
    [Field("whether it waits without a model until it is needed", Default = false)] bool Standby);

/// <summary>The section <c>routing</c>.</summary>
[Section("the routing")]
internal sealed record RoutingSection(
    [Field("how many routers share the requests", Min = 1, Max = 1000, Default = 1)] int Routers,
    [Field("how often an instance tells its load", Above = "0s", Max = "1h", Default = "250ms")] SimDuration Reports,
    [Field("how long strategies that plan batches collect requests", Above = "0s", Max = "1h", Default = "100ms")]
    SimDuration Batch,
    [Field("output tokens that are expected before any are known", Min = 1, Max = 1_000_000, Default = 200)]
    int ExpectedOutput,
    [Field("with the strategy cascade, share of answers whose judge is right", Unit = "%", Default = 0.8)]
    double JudgeAccuracy,
    [Field(
        "share of requests that are as hard for all models, so that the better ones are right where others are; "
        + "otherwise models are right independently", Unit = "%", Default = 0.5)]
    double Correlation);

/// <summary>The section <c>scaling</c>.</summary>
[Section("the scaling")]
internal sealed record ScalingSection(
    [Field("requests for each loaded instance from which one more is loaded", Above = 0, Max = 1e6)] double Above,
    [Field("requests for each loaded instance below which one is unloaded", Min = 0, Max = 1e6)] double Below,
    [Field("how often this is looked at", Above = "0s", Max = "1d", Default = "10s")] SimDuration Every)
    : ICheckedSection
{
    public void Check(SectionProblems problems)
    {
        if (Below >= Above)
        {
            problems.Add(nameof(Below), Invariant($"{Below}"), Invariant($"less than above, which is {Above}"));
        }
    }
}
