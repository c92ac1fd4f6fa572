using static System.FormattableString;

namespace TaskSwarm.Scenarios.Format;

/// <summary>Finds windows and shifts that pass midnight but are too long for a night, as <c>11:00-09:00</c>.</summary>
internal static class ReversedWindows
{
    /// <summary>What a working day of eight hours leaves.</summary>
    private static readonly TimeSpan LongestNight = TimeSpan.FromHours(16);

    /// <summary>A warning for each, in a value whose <see cref="ClockTimes"/> have been read.</summary>
    public static IEnumerable<Located<string?>> In(SourceNode node, NodePath path)
    {
        if (ClockTimes.EndsOf(node) is not [ScalarNode { Time: not null } from, ScalarNode { Time: not null } to])
        {
            return node.Children(path).SelectMany(child => In(child.Node, child.Path));
        }

        return WarningOf(from.Text, to.Text) is string warning ? [new(warning, node.Place, path.ToString())] : [];
    }

    private static string? WarningOf(string from, string to)
    {
        // An end at 00:00 is the usual way to write the end of the day.
        if (ClockTimes.ClockOf(from) is not { } first || ClockTimes.ClockOf(to) is not { Ticks: > 0 } last)
        {
            return null;
        }

        TimeSpan length = last + TimeSpan.FromDays(1) - first;
        return last < first && length > LongestNight
            ? Invariant($"{from}-{to} is read as {length.TotalHours:0.#} hours, until {to} on the next day; ")
                + "for one day, write the earlier time first, on the 24-hour clock"
            : null;
    }
}
