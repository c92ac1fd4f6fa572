using TaskSwarm.Kernel.Time;
using TaskSwarm.Policies;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Serving.Engine;
using TaskSwarm.Serving.Fleet;
using TaskSwarm.Serving.Outcomes;
using TaskSwarm.Serving.Requests;
using static System.FormattableString;

namespace TaskSwarm.Serving;

internal sealed record ServingSections(
    [Field("the language models", MaxItems = 1000, Default = "[]")] IReadOnlyList<ModelSection> Models,
    [Field("accelerators other than H100, A100 and L40S", MaxItems = 1000, Default = "[]")]
    IReadOnlyList<AcceleratorSection> Accelerators,
    [Field("groups of identical instances", MaxItems = 1000, Default = "[]")]
    IReadOnlyList<InstanceSection> Instances,
    [Field("streams of requests", MaxItems = 1000, Default = "[]")] IReadOnlyList<StreamSection> Requests,
    [Field("routing of requests to instances, and what routers know", Default = "{}")] RoutingSection Routing,
    [Field("autoscaling: when standby instances load their model (default: never)")] ScalingSection? Scaling,
    [Field(
        "training of bids for the strategy learned; an episode is one pass over all requests, and every eighth "
        + "episode draws new requests",
        Default = "{}")]
    LearningSection Learning,
    [Field("a team of real models on recorded or live answers, instead of models, instances and requests")]
    OutcomesSection? Outcomes) : ICheckedSection
{
    public void Check(SectionProblems problems)
    {
        (string Member, int Count)[] lists =
            [(nameof(Models), Models.Count), (nameof(Instances), Instances.Count), (nameof(Requests), Requests.Count)];
        foreach ((string member, int count) in lists)
        {
            if (Outcomes is null && count == 0)
            {
                problems.Add(
                    member, "nothing", "a list of at least one item", "only a scenario with outcomes needs none");
            }

            if (Outcomes is not null && count > 0)
            {
                problems.Add(
                    member,
                    "a list beside outcomes",
                    "only one of them",
                    "the models of a team are in its table, or in outcomes.models");
            }
        }
    }
}

[Section("a model")]
internal sealed record ModelSection(
    [Name("name of the model")] string Name,
    [KnownModel] ModelShape? Architecture,
    [Field("shape of the model, instead of architecture")] ModelShape? Shape,
    [Field("price, US dollars per million tokens", Default = "{}")] PriceSection Price,
    [Field("share of correct answers by task; the key any applies to all other tasks", Unit = "%", MaxItems = 1000,
        Default = "{}")]
    IReadOnlyList<KeyValuePair<string, double>> Quality,
    [Field("maximum context, tokens", Min = 2, Max = 10_000_000, Default = 131_072)] int Context) : ICheckedSection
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

    /// <summary>Whether its share of right answers to a task is at least a required one. 56.2% and 0.562 may differ
    /// in their last bit.</summary>
    public bool Reaches(double required, string? task) => QualityOf(task) >= required - 1e-12;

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

            if (key == AnyTask)
            {
                ofAny = quality;
            }
        }

        return ofAny;
    }
}

[Section("a price")]
internal sealed record PriceSection(
    [Field("price of input tokens", Min = 0, Max = 1e6, Default = 0)] double Input,
    [Field("price of output tokens", Min = 0, Max = 1e6, Default = 0)] double Output,
    [Field("price of cached input tokens (default: as input)", Min = 0, Max = 1e6)] double? Cached)
{
    /// <summary>Orders models by price: that of as much input as output.</summary>
    public double Level => Input + Output;

    /// <summary>Price of a thousand requests with some tokens, in US dollars.</summary>
    public double OfThousand(double input, double cached, double output) =>
        (((input - cached) * Input) + (cached * (Cached ?? Input)) + (output * Output)) / 1000;
}

[Section("a group of instances")]
internal sealed record InstanceSection(
    [Name("name of the instance; with a count, the prefix of numbered names")] Located<string> Name,
    [Field("number of instances", Min = 1, Max = 100_000, Default = 1)] int Count,
    [Name("model that it serves")] Located<string> Model,
    [Name("accelerator type")] Located<string> Accelerator,
    [Field("number of accelerators that share the model (tensor parallelism)", Min = 1, Max = 1024, Default = 1)]
    int Parallel,
    [Field("maximum concurrent sequences, max-num-seqs (default: as in vLLM)", Min = 1, Max = 10_000)] int? Sequences,
    [Field("maximum tokens per step, max-num-batched-tokens (default: as in vLLM)", Min = 1, Max = 1_000_000)]
    int? StepTokens,
    [Field("size of the KV cache in tokens, if known", Min = 32, Max = 100_000_000)] int? CacheTokens,
    [Field("measured constants of a step, as from taskswarm model fit")] StepConstants? Step,
    [Duration("time to load the model (default: estimated from its size)", Max = "1d")] SimDuration? Loading,
    [Field("whether it waits without a model until it is needed", Default = false)] bool Standby,
    [Field("US dollars for each hour in which an instance loads or has its model", Min = 0, Max = 1e6, Default = 0)]
    double PricePerHour);

[Section("the routing")]
internal sealed record RoutingSection(
    [Field("number of routers that share the requests", Min = 1, Max = 1000, Default = 1)] int Routers,
    [Duration("interval between load reports", Above = "0s", Max = "1h", Default = "250ms")] SimDuration Reports,
    [Duration("time for which batching strategies collect requests", Above = "0s", Max = "1h", Default = "100ms")]
    SimDuration Batch,
    [Field(
        "expected output tokens until some have been observed (default: the stated mean; 200 for a trace)",
        Min = 1, Max = 1_000_000)]
    int? ExpectedOutput,
    [Field("for the strategy cascade: share of answers that are judged correctly", Unit = "%", Default = 0.8)]
    double JudgeAccuracy,
    [Field(
        "share of requests that are equally hard for all models, so that better models are right whenever worse ones "
        + "are; on the others, models are right independently", Unit = "%", Default = 0.5)]
    double Correlation)
{
    private const int UsualOutput = 200;

    /// <summary>Tokens of output that routers expect before the first answer, given the mean that a stream or a step
    /// states.</summary>
    public int FirstGuessFor(int? mean) => ExpectedOutput ?? mean ?? UsualOutput;
}

[Section("the scaling")]
internal sealed record ScalingSection(
    [Field("open requests, divided by loaded instances, above which more are loaded", Above = 0, Max = 1e6)]
    double Above,
    [Field("open requests, divided by loaded instances, below which some are unloaded", Min = 0, Max = 1e6)]
    double Below,
    [Duration("interval between checks", Above = "0s", Max = "1d", Default = "10s")] SimDuration Every,
    [Duration("time for which the load must stay low before instances are unloaded", Max = "1h", Default = "5min")]
    SimDuration Stabilization) : ICheckedSection
{
    public void Check(SectionProblems problems)
    {
        if (Below >= Above)
        {
            problems.Add(nameof(Below), Invariant($"{Below}"), Invariant($"less than above, which is {Above}"));
        }
    }
}
