using System.Collections.Immutable;
using TaskSwarm.Kernel.Answers;

namespace TaskSwarm.Hosting.Answers;

/// <summary>The user's leave to ask outside a run, and its limits. They decide where a run stops, never its result.
/// </summary>
internal sealed record OutsideAccess
{
    public const long UsualMaxTokens = 1_000_000;
    public const double UsualMaxUsd = 1;

    /// <summary>Most tokens that language models may read and write for a run, also before it was resumed.</summary>
    public long MaxTokens { get; init; } = UsualMaxTokens;

    /// <summary>Most US dollars that they may cost.</summary>
    public double MaxUsd { get; init; } = UsualMaxUsd;

    /// <summary>False for a copied run, until the user allows it: its scenario decides which key goes where.</summary>
    public bool MayAskModels { get; init; } = true;

    /// <summary>The program that makes bids and awards; null for none.</summary>
    public IResponder? Rules { get; init; }

    /// <summary>The clients that the program has added, by the names of their models.</summary>
    public IReadOnlyDictionary<string, Func<ChatConnection>> Clients { get; init; } =
        ImmutableDictionary<string, Func<ChatConnection>>.Empty;

    /// <summary>Receives sentences for the user, on any thread.</summary>
    public Action<string> Notice { get; init; } = static _ => { };
}
