using System.Collections.Immutable;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Serving.Engine;

namespace TaskSwarm.Serving.Requests;

/// <summary>A request to a language model, as it arrives; who routes it learns the length of its output only at the
/// end.</summary>
/// <param name="Number">Its index in the scenario, and the number of its task.</param>
/// <param name="Stream">Index of the entry of <c>requests</c> that it belongs to.</param>
/// <param name="Arrival">When it arrives; in a conversation, after the first turn: see <see cref="Turns"/>.</param>
/// <param name="Prompt">Tokens of its prompt, at least 1.</param>
/// <param name="Output">Tokens of its output, at least 1.</param>
internal sealed record Request(int Number, int Stream, SimTime Arrival, int Prompt, int Output)
{
    /// <summary>The segments of the prompt that other requests may share, from its first token on.</summary>
    public ImmutableArray<PrefixSegment> Prefix { get; init; } = [];

    /// <summary>The index of the model that it asks for, and which alone may answer it; null for any.</summary>
    public int? Model { get; init; }

    /// <summary>Whether the last segment is the prompt's end and the next turn of the conversation goes on after its
    /// output.</summary>
    public bool KeepsOutput { get; init; }

    /// <summary>Turns of the conversation that follow, as the next numbers.</summary>
    public int Turns { get; init; }

    /// <summary>Time from the answer to the turn before until this one.</summary>
    public SimDuration Pause { get; init; }

    /// <summary>Determines which models answer correctly; see <see cref="ServingPlan.IsRight"/>.</summary>
    public ulong AnswerSeed { get; init; }
}
