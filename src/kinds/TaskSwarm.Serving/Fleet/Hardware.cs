using TaskSwarm.Scenarios.Format;
using TaskSwarm.Serving.Engine;

namespace TaskSwarm.Serving.Fleet;

/// <summary>
/// The shape of a dense transformer, from which the time of a step and the memory of a token follow. Mixture-of-experts
/// models are not covered: the weights that they read depend on the batch.
/// </summary>
[Section("the shape of a model")]
internal sealed record ModelShape(
    [Field("number of layers", Min = 1, Max = 1000)] int Layers,
    [Field("hidden size", Min = 1, Max = 1_000_000)] int Width,
    [Field("width of the feed-forward layers", Min = 1, Max = 10_000_000)] int FeedForward,
    [Field("vocabulary size", Min = 1, Max = 10_000_000)] int Vocabulary,
    [Field("attention heads", Min = 1, Max = 10_000)] int Heads,
    [Field("key and value heads", Min = 1, Max = 10_000)] int KeyValueHeads,
    [Field("size of a head", Min = 1, Max = 10_000, Default = 128)] int HeadSize)
{
    public static IReadOnlyList<(string Name, ModelShape Shape)> Known { get; } =
    [
        ("Qwen2.5-3B", new(36, 2048, 11_008, 151_936, 16, 2, 128)),
        ("Qwen2.5-7B", new(28, 3584, 18_944, 152_064, 28, 4, 128)),
        ("Llama-2-7B", new(32, 4096, 11_008, 32_000, 32, 32, 128)),
        ("Mistral-7B", new(32, 4096, 14_336, 32_000, 32, 8, 128)),
        ("Llama-3.1-8B", new(32, 4096, 14_336, 128_256, 32, 8, 128)),
        ("Mistral-Nemo-12B", new(40, 5120, 14_336, 131_072, 32, 8, 128)),
        ("Qwen3-14B", new(40, 5120, 17_408, 151_936, 40, 8, 128)),
        ("Qwen3-32B", new(64, 5120, 25_600, 151_936, 64, 8, 128)),
        ("CodeLlama-34B", new(48, 8192, 22_016, 32_000, 64, 8, 128)),
        ("Yi-34B", new(60, 7168, 20_480, 64_000, 56, 8, 128)),
        ("Llama-2-70B", new(80, 8192, 28_672, 32_000, 64, 8, 128)),
        ("Llama-3.1-70B", new(80, 8192, 28_672, 128_256, 64, 8, 128)),
    ];

    public double LayerParameters => (double)Layers
        * ((2.0 * Width * Heads * HeadSize) + (2.0 * Width * KeyValueHeads * HeadSize) + (3.0 * Width * FeedForward));

    /// <summary>Bytes of all weights in bf16, with input and output embeddings.</summary>
    public double WeightBytes => 2 * (LayerParameters + (2.0 * Vocabulary * Width));

    /// <summary>Bytes that a token takes in the KV cache, in bf16.</summary>
    public long TokenBytes => 4L * Layers * KeyValueHeads * HeadSize;

    /// <summary>The constants of a step on <paramref name="count"/> accelerators of one kind (tensor parallelism);
    /// DECLARATION.md has the formulas.</summary>
    public StepConstants On(AcceleratorSection accelerator, int count)
    {
        double read = count * accelerator.Bandwidth * 1e12;
        double compute = count * accelerator.Compute * 1e12;
        double perLayer = 0.02 * Layers;
        return new StepConstants(
            Fixed: 0.6 + (2.0 * Vocabulary * Width / (read * accelerator.Reads) * 1e3) + (count > 1 ? perLayer : 0),
            Weights: (2 * LayerParameters / (read * accelerator.Reads) * 1e3) + perLayer,
            Compute: 2 * LayerParameters / (compute * accelerator.Computes) * 1e6,
            Token: 10,
            Traffic: count > 1 ? 13.0 * Width * Layers / (8192 * 80) : 0,
            Context: TokenBytes / (read * 0.8) * 1e6,
            Skew: 0.05,
            Mixed: 1.2,
            Attention: 4.0 * Layers * Heads * HeadSize / (compute * 0.5) * 1e9);
    }

    /// <summary>Tokens for which the KV cache has room beside the weights.</summary>
    public double CapacityOn(AcceleratorSection accelerator, int count) =>
        ((count * ((0.9 * accelerator.Memory) - 1.7) * (1L << 30)) - WeightBytes) / TokenBytes;
}

[Section("an accelerator")]
internal sealed record AcceleratorSection(
    [Name("name of the accelerator")] string Name,
    [Field("usable memory, GiB", Above = 0, Max = 100_000)] double Memory,
    [Field("memory bandwidth, TB/s", Above = 0, Max = 10_000)] double Bandwidth,
    [Field("bf16 performance, TFLOP/s", Above = 0, Max = 1_000_000)] double Compute,
    [Field("share of the bandwidth reached when reading weights", Above = 0, Max = 1, Default = 0.85)] double Reads,
    [Field("share of the peak performance that is reached", Above = 0, Max = 1, Default = 0.6)] double Computes,
    [Field("power draw under load", Max = "100kW", Default = "0W")] double Power,
    [Field("power draw when idle", Max = "100kW", Default = "0W")] double IdlePower)
{
    /// <summary>Accelerators that need no entry. Power while working is the maker's limit; while waiting, assumed.
    /// </summary>
    public static IReadOnlyList<AcceleratorSection> Known { get; } =
    [
        new("H100", 79.6, 3.35, 989.5, 0.85, 0.65, 700, 70),
        new("A100", 79.3, 2.039, 312, 0.75, 0.70, 400, 50),
        new("L40S", 44.5, 0.864, 362, 0.85, 0.60, 350, 35),
    ];
}

/// <summary>The field <c>architecture</c>: the name of a public model.</summary>
internal sealed class KnownModelAttribute() : FieldAttribute("a public model with the same shape")
{
    protected override Shape? ShapeOf(Type type) =>
        type == typeof(ModelShape) ? Scenarios.Format.Shape.Choice([.. ModelShape.Known]) : null;
}
