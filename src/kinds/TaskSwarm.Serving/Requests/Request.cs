using System.Collections.Immutable;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Serving.Engine;
using TaskSwarm.Serving.Sessions;

namespace TaskSwarm.Serving.Requests;

/// <summary>A request to a language model, as it arrives; who routes it learns the length of its output only at the
/// end.</summary>
/// <param name="Number">Its index in the scenario, and the number of its task.</param>
/// <param name="Stream">Index of the entry of <c>requests</c> that it belongs to.</param>
/// <param name="Arrival">When its session arrives.</param>
/// <param name="Prompt">Tokens of its prompt, at least 1.</param>
/// <param name="Output">Tokens of its output, at least 1.</param>
internal sealed record Request(int Number, int Stream, SimTime Arrival, int Prompt, int Output)
{
    /// <summary>The segments of the prompt that other requests may share, from its first token on. Where a later
    /// prompt repeats the answer, they go on into the output.</summary>
    public ImmutableArray<PrefixSegment> Prefix { get; init; } = [];

    /// <summary>The indices of the models that alone may answer it; empty for any.</summary>
    public ImmutableArray<int> Models { get; init; } = [];

    /// <summary>The requests of its session that come before it, as the numbers before its own.</summary>
    public int Place { get; init; }

    /// <summary>Its part in a job; null for an independent request, and for a turn of a conversation.</summary>
    public CallRole? Role { get; init; }

    /// <summary>Determines which models answer correctly; see <see cref="ServingPlan.IsRight"/>.</summary>
    public ulong AnswerSeed { get; init; }

    /// <summary>The number of its session, which is that of the session's first request.</summary>
    public int Session => Number - Place;

    /// <summary>The index of its step in the <see cref="SessionGraph"/>.</summary>
    public int Step => Role?.Step ?? Place;

    /// <inheritdoc cref="SessionStep.Entry"/>
    public int Entry => Role?.Entry ?? 0;

    /// <summary>Whether it is sent at its <see cref="Arrival"/>, whatever has happened before.</summary>
    public bool IsUnconditional => Place == 0 && Role is null;

    public bool Allows(int model) => Models.IsEmpty || Models.Contains(model);
}
