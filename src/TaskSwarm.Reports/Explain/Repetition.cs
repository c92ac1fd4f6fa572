namespace TaskSwarm.Reports.Explain;

/// <summary>Entries of a history that come again and again, as the calls and refusals of a task that waits.</summary>
/// <param name="Length">The number of entries that are repeated.</param>
/// <param name="Times">How often they occur in a row; 1 if nothing is repeated.</param>
internal sealed record Repetition(int Length, int Times)
{
    /// <summary>Room for a few rounds of calls, each with several reasons to refuse.</summary>
    private const int MaxLength = 16;

    /// <summary>The shortest repetition that begins at an entry.</summary>
    public static Repetition At(IReadOnlyList<HistoryEntry> entries, int first)
    {
        // Several steps that began with an answer would part it from its call.
        int longest = entries[first].Kind is EntryKind.Call or EntryKind.Reannouncement ? MaxLength : 1;
        for (int length = 1; length <= longest; length++)
        {
            int end = first + length;
            while (end < entries.Count && AreAlike(entries[end], entries[end - length]))
            {
                end++;
            }

            int times = (end - first) / length;
            if (times > 1)
            {
                return new Repetition(length, times);
            }
        }

        return new Repetition(1, 1);
    }

    /// <summary>Each call has its own time for answers, and each crash its own repair, which makes no difference.
    /// </summary>
    private static bool AreAlike(HistoryEntry one, HistoryEntry other) =>
        one.Kind is EntryKind.Call or EntryKind.Failure
            ? one.Sentence.EqualsButForInstants(other.Sentence)
            : one.Sentence == other.Sentence;
}
