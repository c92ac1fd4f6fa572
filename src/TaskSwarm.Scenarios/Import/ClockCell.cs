using System.Globalization;
using System.Text.RegularExpressions;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Import;

/// <summary>Converts times in table cells to the notation of scenarios; null for other text.</summary>
public static partial class ClockCell
{
    /// <summary><c>08:30</c> for <c>8:30</c>, <c>8.30 Uhr</c> or <c>8:30:00 AM</c>.</summary>
    public static string? Read(string text)
    {
        Match clock = Clock().Match(text);
        int Part(int group) => clock.Groups[group].Success
            ? int.Parse(clock.Groups[group].ValueSpan, CultureInfo.InvariantCulture)
            : 0;
        int hour = clock.Groups[4].Value.ToUpperInvariant() switch
        {
            "A" => Part(1) % 12,
            "P" => (Part(1) % 12) + 12,
            _ => Part(1),
        };
        return !clock.Success ? null
            : Part(3) > 0 ? Invariant($"{hour:00}:{Part(2):00}:{Part(3):00}") : Invariant($"{hour:00}:{Part(2):00}");
    }

    /// <summary><c>08:00-12:00</c> for <c>8-12</c> or <c>8 am to 12 pm</c>. Not for <c>9-5</c>, which may be a day or a
    /// night, nor for <c>2-4 pm</c>.</summary>
    public static string? Period(string text) =>
        Between().Split(text) is [var begin, var end] && Read(begin) is { } from && Read(end) is { } to
        && Clock().Match(begin).Groups[4].Success == Clock().Match(end).Groups[4].Success
        && (string.CompareOrdinal(from, to) <= 0 || string.CompareOrdinal(from, "13") > 0)
            ? $"{from}-{to}"
            : null;

    /// <summary>A length of time such as <c>5 min</c>, or <c>0:05</c> in hours and minutes.</summary>
    public static string? Duration(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        string plain = Minutes().Replace(text, "min").Replace(" ", "", StringComparison.Ordinal);
        return ClockTimes.ClockOf(text) is { } length ? Invariant($"{length.TotalSeconds}s")
            : TimeText.Parse(plain) is { Micros: >= 0 } ? plain : null;
    }

    /// <summary>The instant that a number stands for: seconds or, where these would end after the year 5000, the
    /// milliseconds, microseconds or nanoseconds since 1970. Null if it is negative or too large for all.</summary>
    public static SimTime? Counted(double number) => number switch
    {
        < 0 => null,
        < WritingHabits.MostSeconds => SimTime.FromSeconds(number),
        < WritingHabits.MostMillis => SimTime.FromSeconds(number / 1000),
        < WritingHabits.MostMillis * 1e3 => new SimTime((long)number),
        < WritingHabits.MostMillis * 1e6 => new SimTime((long)Math.Round(number / 1000)),
        _ => null,
    };

    [GeneratedRegex(
        @"\A\s*([01]?[0-9]|2[0-4])(?:[:.]([0-5][0-9])(?::([0-5][0-9]))?)?\s*(?:([ap])\.?m\.?|uhr|h)?\s*\z",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Clock();

    [GeneratedRegex("[-–—]| to | bis ")]
    private static partial Regex Between();

    [GeneratedRegex(@"[Mm]in(?:ute[sn]?|s|\.)?")]
    private static partial Regex Minutes();
}
