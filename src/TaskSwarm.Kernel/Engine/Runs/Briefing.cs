using System.ComponentModel;

namespace TaskSwarm.Kernel.Runs;

/// <summary>What a user should read before a run, such as a pre-flight report.</summary>
/// <param name="Lines">The text.</param>
/// <param name="HasWarnings">Whether it warns of something. It is then also shown beside JSON.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record Briefing(IReadOnlyList<string> Lines, bool HasWarnings = false);
