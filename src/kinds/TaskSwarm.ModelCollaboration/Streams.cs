namespace TaskSwarm.ModelCollaboration;

/// <summary>Random streams of members and servers; see <see cref="Kernel.Random.StreamPurposes"/>.</summary>
internal static class Streams
{
    public const string Model = "model";
    public const string Training = "training";

    /// <summary>Selection of the members in a round.</summary>
    public const string Sampling = "sampling";

    /// <summary>Slowdown of a member in a round.</summary>
    public const string Slowness = "troubles";
    public const string DropOuts = "drop-outs";
    public const string Poison = "poison";

    /// <summary>Stochastic rounding of compressed updates.</summary>
    public const string Compression = "compression";

    /// <summary>Keys and masks of secure aggregation.</summary>
    public const string Secrets = "secure";

    /// <summary>The step of secure aggregation at which a member drops out.</summary>
    public const string Leaving = "leaving";

    /// <summary>Time of a member's next exchange.</summary>
    public const string Clock = "clock";
    public const string Neighbour = "neighbour";

    /// <summary>Time of a member's first data collection.</summary>
    public const string Phase = "phase";
}
