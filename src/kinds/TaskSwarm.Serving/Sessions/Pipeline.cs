using System.Collections.Immutable;

namespace TaskSwarm.Serving.Sessions;

/// <summary>The <c>steps</c> of a stream, checked, from which its sessions are drawn.</summary>
/// <param name="Entries">The steps, in the order of the file.</param>
/// <param name="Parts">All of them, each after those that it waits for.</param>
internal sealed record Pipeline(IReadOnlyList<PipelineEntry> Entries, IReadOnlyList<PipelinePart> Parts)
{
    /// <summary>The entries whose prompts and answers later prompts repeat.</summary>
    public IReadOnlySet<int> Continued { get; } =
        Entries.SelectMany(entry => new[] { entry.Continues, entry.Carried }).OfType<int>().ToHashSet();
}

/// <summary>An entry of <c>steps</c>, with indices for its names.</summary>
/// <param name="Section">The entry as it is written.</param>
/// <param name="After">The entries that must have ended.</param>
/// <param name="Continues">The entry whose prompt and answer come before its prompt.</param>
/// <param name="Models">For each of its calls, the models that may answer; empty for any.</param>
/// <param name="From">The first entry of what it repeats as a checker, or as the end of a loop.</param>
/// <param name="Carried">The entry that the next round of its loop continues.</param>
internal sealed record PipelineEntry(
    SessionStepSection Section, IReadOnlyList<int> After, int? Continues, IReadOnlyList<ImmutableArray<int>> Models,
    int? From, int? Carried);

/// <summary>A single step, or all that a checker or a loop repeats.</summary>
/// <param name="Last">The entry of that step, of the checker or of the loop's end.</param>
/// <param name="Entries">All its entries.</param>
/// <param name="Repeated">What is repeated, in order; empty for a single step.</param>
internal sealed record PipelinePart(int Last, IReadOnlySet<int> Entries, IReadOnlyList<PipelinePart> Repeated);
