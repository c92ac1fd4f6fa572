using System.Text.Json.Serialization;

namespace TaskSwarm.Experiments.Storms;

/// <summary>How a storm is judged, the gravest first.</summary>
internal enum StormVerdict
{
    /// <summary>Something happened that must never happen.</summary>
    Safety,

    /// <summary>The core has left work undone that was possible for it.</summary>
    Liveness,

    /// <summary>Work is undone under a limit, such as a deadline, that may or may not have ruled it out.</summary>
    Undecided,

    /// <summary>No protocol could have done better, or only a deadline has kept work from being done.</summary>
    Excused,
}

/// <summary>The gravest thing that a storm has caused.</summary>
/// <param name="Verdict">How it is judged.</param>
/// <param name="Sort">The same for findings that differ only in names and numbers. For a breach it is only a key;
/// otherwise it is the reason for the verdict.</param>
/// <param name="Text">What happened.</param>
internal sealed record StormFinding(StormVerdict Verdict, string Sort, string Text)
{
    [JsonIgnore]
    public bool IsBreach => Verdict <= StormVerdict.Liveness;

    public bool IsLike(StormFinding? other) => Verdict == other?.Verdict && Sort == other.Sort;
}

/// <summary>A storm by its number from 1, with its faults in words and as changes of the scenario.</summary>
/// <param name="Number">Its number.</param>
/// <param name="Finding">What it has caused.</param>
/// <param name="Faults">A clause for each fault.</param>
/// <param name="Settings">The assignments for <c>--set</c>.</param>
/// <param name="Duration">The value for <c>--duration</c>; null if the scenario's own was long enough.</param>
internal sealed record StormExample(
    int Number, StormFinding Finding, string[] Faults, string[] Settings, string? Duration)
{
    /// <summary>Whether the finding is that of a second run, whose settings also remove the deadlines.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsWithoutDeadlines { get; init; }
}

/// <summary>How many storms have had like findings, and the one of them with the fewest faults.</summary>
internal sealed record StormGroup(int Count, StormExample Example)
{
    /// <summary>Joins like groups. The gravest come first, and of those the largest.</summary>
    public static StormGroup[] Merge(IEnumerable<StormGroup> groups) =>
    [
        .. groups.GroupBy(static group => (group.Example.Finding.Verdict, group.Example.Finding.Sort))
            .Select(static like => new StormGroup(
                like.Sum(static group => group.Count),
                like.Select(static group => group.Example).MinBy(static storm => (storm.Faults.Length, storm.Number))!))
            .OrderBy(static group => (group.Example.Finding.Verdict, -group.Count, group.Example.Number)),
    ];
}
