using System.Collections.Immutable;
using TaskSwarm.Kernel.Answers;

namespace TaskSwarm.Hosting.Answers;

/// <summary>The user's permission for a run to query language models and external programs, with spending limits. The
/// limits decide where a run stops, but never change its result.</summary>
internal sealed record ExternalQuerySettings
{
    public const long UsualMaxTokens = 1_000_000;
    public const double UsualMaxUsd = 1;

    /// <summary>The maximum number of input and output tokens of a run, including those used before the run was
    /// resumed.</summary>
    public long MaxTokens { get; init; } = UsualMaxTokens;

    /// <summary>The maximum that language models may cost in a run, in US dollars.</summary>
    public double MaxUsd { get; init; } = UsualMaxUsd;

    /// <summary>The servers to which API keys may go.</summary>
    public AllowedKeys Keys { get; init; } = new();

    /// <summary>The external program that computes bids and awards; null for none.</summary>
    public IResponder? Rules { get; init; }

    /// <summary>Factories for the chat clients that the user's program has registered, by model name.</summary>
    public IReadOnlyDictionary<string, Func<ChatConnection>> Clients { get; init; } =
        ImmutableDictionary<string, Func<ChatConnection>>.Empty;

    /// <summary>Callback for status messages and warnings to the user; may be called on any thread.</summary>
    public Action<string> Notice { get; init; } = static _ => { };
}
