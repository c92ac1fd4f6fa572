using System.Collections;
using System.Globalization;
using System.Text.RegularExpressions;

namespace TaskSwarm.Streets;

/// <summary>The minutes of the week in which a street is open, from a conditional tag such as
/// <c>delivery @ (Mo-Fr 06:00-11:00; Sa 06:00-09:00)</c>.</summary>
internal sealed partial class DeliveryHours
{
    private const int DayMinutes = 24 * 60;
    private const int Week = 7;

    /// <summary>In the order of <see cref="DayOfWeek"/>.</summary>
    private static readonly string[] Days = ["Su", "Mo", "Tu", "We", "Th", "Fr", "Sa"];

    private readonly BitArray _isOpen = new(Week * DayMinutes);
    private readonly List<string> _conditions = [];
    private bool _saysWhenClosed;

    /// <summary>The hours of a closed street; null if the tag opens it at no time that is understood.</summary>
    public static DeliveryHours? WhenOpened(string tag) => Of(tag, "yes", "delivery", "destination", "permissive");

    /// <summary>The hours of an open street; null if the tag closes it at no time that is understood.</summary>
    public static DeliveryHours? UnlessClosed(string tag)
    {
        DeliveryHours? hours = Of(tag, "no", "private");
        hours?._isOpen.Not();
        hours?._saysWhenClosed = true;
        return hours;
    }

    /// <summary>The open periods of a day, in minutes since its midnight.</summary>
    public IEnumerable<(int From, int To)> On(DayOfWeek day)
    {
        int midnight = (int)day * DayMinutes;
        for (int minute = 0; minute < DayMinutes; minute++)
        {
            int from = minute;
            while (minute < DayMinutes && _isOpen[midnight + minute])
            {
                minute++;
            }

            if (minute > from)
            {
                yield return (from, minute);
            }
        }
    }

    /// <summary>Such as <c>open Mo-Fr 06:00-11:00</c>.</summary>
    public override string ToString() => $"{(_saysWhenClosed ? "closed" : "open")} {string.Join("; ", _conditions)}";

    private static DeliveryHours? Of(string tag, params string[] values)
    {
        var hours = new DeliveryHours();
        foreach (ConditionalRule rule in ConditionalRule.AllIn(tag).Where(rule => values.Contains(rule.Value)))
        {
            // Seasons, weights and the like would be guessed at.
            if (rule.Hours is not { } condition || Times().Replace(condition, "").AsSpan().ContainsAnyExcept(" ,;"))
            {
                continue;
            }

            hours._conditions.Add(condition);
            foreach (Match times in Times().Matches(condition).Where(times => times.Length > 0))
            {
                hours.Add(times);
            }
        }

        return hours._isOpen.HasAnySet() ? hours : null;
    }

    private static IEnumerable<int> DaysOf(string range)
    {
        int[] ends = [.. range.Split('-').Select(day => Array.IndexOf(Days, day))];
        return ends[0] < 0 ? [] : Enumerable.Range(ends[0], 1 + ((ends[^1] - ends[0] + Week) % Week));
    }

    private static int MinuteOf(Capture clock) =>
        clock.Value.Split(':').Aggregate(0, (sum, part) => (60 * sum) + int.Parse(part, CultureInfo.InvariantCulture));

    private void Add(Match times)
    {
        CaptureCollection ranges = times.Groups["days"].Captures;
        IEnumerable<int> days = ranges.Count == 0 ? Enumerable.Range(0, Week) : ranges.SelectMany(r => DaysOf(r.Value));
        (int From, int To)[] periods =
            [.. times.Groups["from"].Captures.Select(MinuteOf).Zip(times.Groups["to"].Captures.Select(MinuteOf))];
        foreach (int day in days)
        {
            foreach ((int from, int to) in periods.DefaultIfEmpty((0, DayMinutes)))
            {
                int end = to > from ? to : to + DayMinutes;
                for (int minute = from; minute < end; minute++)
                {
                    _isOpen[((day * DayMinutes) + minute) % _isOpen.Length] = !times.Groups["off"].Success;
                }
            }
        }
    }

    /// <summary>Days, times or both. Public holidays (PH) are read, but no day counts as one.</summary>
    [GeneratedRegex("""
        (?:(?<days>(?:Mo|Tu|We|Th|Fr|Sa|Su)(?:-(?:Mo|Tu|We|Th|Fr|Sa|Su))?|PH)[ ,]*)*
        (?:(?<from>[0-9]{1,2}:[0-9]{2})[ ]?-[ ]?(?<to>[0-9]{1,2}:[0-9]{2})[ ,]*)*
        (?<off>off)?
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Times();
}
