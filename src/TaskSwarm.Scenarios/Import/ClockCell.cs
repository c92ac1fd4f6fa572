using System.ComponentModel;
using System.Globalization;
using System.Text.RegularExpressions;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Import;

/// <summary>Converts times in table cells to the notation of scenarios; null for other text.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static partial class ClockCell
{
    /// <summary>Stands for a unit where <c>830</c> and <c>8.30</c> are half past eight.</summary>
    internal const string AsClock = "clock";

    /// <summary><c>08:30</c> for <c>8:30</c>, <c>830</c>, <c>8.30 Uhr</c> or <c>8:30:00 AM</c>.</summary>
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
        if (!clock.Success)
        {
            return null;
        }

        return Part(3) > 0 ? Invariant($"{hour:00}:{Part(2):00}:{Part(3):00}") : Invariant($"{hour:00}:{Part(2):00}");
    }

    /// <summary>A last day without a time lasts to its end.</summary>
    public static string? LastOfDay(string? at) => at?.Replace(" 00:00:00", " 23:59:59", StringComparison.Ordinal);

    /// <summary><c>08:00-12:00</c> for <c>8-12</c> or <c>8 am to 12 pm</c>; also <c>9-5pm</c> and <c>before 12</c>. Not
    /// for <c>9-5</c>, which may be a day or a night.</summary>
    public static string? Period(string text) => PlainPeriod(text)
        ?? (DashedTimes().IsMatch(text) ? PlainPeriod(Dashed().Replace(text, "$1:$2")) : null);

    /// <summary><c>14:30</c> for <c>14-30</c>, but nothing for <c>9-15</c>, which may be a period.</summary>
    internal static string? WithDash(string text) =>
        text is [.., '-', '0', '0'] or [.., '-', >= '3', _] ? Read(text.Replace('-', ':')) : null;

    /// <summary><c>08:30</c> for <c>083000</c>, whose first zero a spreadsheet may have dropped.</summary>
    internal static string? WithSeconds(string number) => number.Length is 5 or 6 && number.All(char.IsAsciiDigit)
        ? Read($"{number[..^4]}:{number[^4..^2]}:{number[^2..]}")
        : null;

    private static string? PlainPeriod(string text)
    {
        text = ShortHalves().Replace(Noon().Replace(text, "12pm"), "$1m$2m");
        text = Postposition().Replace(text, "$2 $1");
        text = After().Replace(Before().Replace(FromUntil().Replace(text, "$1-$2"), "00:00-"), "$1-24:00");
        if (Between().Split(text) is not [var begin, var end] || Read(begin) is not { } from)
        {
            return null;
        }

        if (Read(end) is not { } to)
        {
            return EndOnNextDay(from, end) is { } next ? $"{from}-{next}" : null;
        }

        static bool IsCertain(string time) => Clock().Match(time).Groups[4].Success || time.Trim() is ['0', ..];
        if (!IsCertain(begin) && Clock().Match(end).Groups[4].Value is [_] half)
        {
            // 2-4 pm begins in the afternoon, 9-5 pm and 10-2 am in the other half of the day.
            string? same = Read($"{from} {half}m");
            string? other = Read(from + (half is "p" or "P" ? " am" : " pm"));
            if (string.CompareOrdinal(from, "13") <= 0)
            {
                from = string.CompareOrdinal(same, to) < 0 ? same! : other!;
            }
        }

        return string.CompareOrdinal(from, to) <= 0 || string.CompareOrdinal(from, "13") > 0 || IsCertain(end)
            ? $"{from}-{to}"
            : null;
    }

    /// <summary><c>01:00</c> for the end <c>25:00</c>. Null unless that is before the start, which is how a scenario
    /// tells the next day.</summary>
    internal static string? EndOnNextDay(string from, string end)
    {
        if (AfterMidnight().Match(end) is not { Success: true } late)
        {
            return null;
        }

        string to = Invariant($"{ColumnReader.NumberOf(late.Groups[1].Value) - TimeSpan.HoursPerDay:00}")
            + late.Groups[2].Value;
        return string.CompareOrdinal(to, from) < 0 ? to : null;
    }

    /// <summary>The number of a cell such as <c>480</c>, or both of <c>480-720</c> or <c>(480, 720)</c>.</summary>
    internal static string[] NumbersIn(string text) =>
        [.. Numbers().Match(text).Groups["n"].Captures.Select(n => n.Value)];

    /// <summary>The time of a number that counts from midnight or, if it is that large, from 1970; days count as in
    /// spreadsheets.</summary>
    internal static string? InUnit(string number, string unit)
    {
        double value = ColumnReader.NumberOf(number) ?? 0;
        double size = Quantity.SizeOf(unit, "s") ?? 0;

        // 0.3333 of a day is eight o'clock.
        return (long)(size >= 3600 ? Math.Round(value * size / 60) * 60 : Math.Round(value * size)) switch
        {
            _ when unit == AsClock =>
                WithSeconds(number) ?? Read(value % 1 > 0 ? Invariant($"{value:0.00#}") : number.Split('.', ',')[0]),
            <= 86_400 and var time => Read(Invariant($"{time / 3600}:{time / 60 % 60:00}:{time % 60:00}")),
            < 100_000_000 and var time => Invariant($"{time}s"),
            < 6_000_000_000 and var time when size == 86_400 =>
                Invariant($"{DateTime.FromOADate(0).AddSeconds(time):yyyy-MM-dd HH:mm:ss}"),
            < 4_000_000_000 and var time when size <= 1 => Invariant($"{DateTime.UnixEpoch.AddSeconds(time):u}"),
            _ => null,
        };
    }

    /// <summary>A length of time such as <c>5 min</c>, <c>PT5M</c>, <c>1h15</c> or <c>1:15</c>.</summary>
    public static string? Duration(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        if (text.StartsWith("PT", StringComparison.Ordinal))
        {
            text = text[2..].ToLowerInvariant();
        }

        string plain = Minutes().Replace(text, "min").Replace(" ", "", StringComparison.Ordinal);
        if (ClockTimes.ClockOf(HoursAndMinutes().Replace(text, "$1:$2")) is { } length)
        {
            return Invariant($"{length.TotalSeconds}s");
        }

        return TimeText.Parse(plain) is { Micros: >= 0 } ? plain : null;
    }

    /// <summary>The instant that a number stands for: seconds or, where these would end after the year 5000, the
    /// milliseconds, microseconds or nanoseconds since 1970. Null if it is negative or too large for all.</summary>
    public static SimTime? Counted(double number) => number switch
    {
        < 0 => null,
        < TableLocale.MaxSeconds => SimTime.FromSeconds(number),
        < TableLocale.MaxMillis => SimTime.FromSeconds(number / 1000),
        < TableLocale.MaxMillis * 1e3 => new SimTime((long)number),
        < TableLocale.MaxMillis * 1e6 => new SimTime((long)Math.Round(number / 1000)),
        _ => null,
    };

    [GeneratedRegex(
        @"\A\s*([01]?[0-9]|2[0-4])(?:[:.h]?([0-5][0-9])(?::([0-5][0-9]))?)?\s*"
        + @"(?:(?:uhr|h|(?<=h[0-9]{2} ?)min|(?<=(?:[0-9]{2}|:)[0-9]{2} ?)hrs?\.?)\s*)?(?:([ap])\.? ?m\.?\s*)?\z",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Clock();

    [GeneratedRegex(
        @"\A(?:(?<n>[0-9]{1,2},[0-9]+|[45][0-9]{4},[0-9]{6,})"
        + @"|[(\[]?(?<n>[0-9]+(?:\.[0-9]+)?)(?: ?[-–,] ?(?<n>[0-9]+(?:\.[0-9]+)?))?[)\]]?)\z")]
    private static partial Regex Numbers();

    [GeneratedRegex(
        @"\A(?:before|by|until|till|bis|vor|<)\s*", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Before();

    [GeneratedRegex(
        @"\A(?:after|not before|from|ab|nach|>)(.+)", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex After();

    [GeneratedRegex(
        @"\A(?:after|from|between|ab|von)\s*([0-9].*?)(?:[-–]|before|until|till|to|and|bis)(.+)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex FromUntil();

    [GeneratedRegex(@"\A\s*(2[5-9]|3[0-9]|4[0-7])(:[0-5][0-9])(?::00)?\s*\z")]
    private static partial Regex AfterMidnight();

    [GeneratedRegex(@"\A([0-9]{1,2}) ?[hH] ?([0-5][0-9])\z")]
    private static partial Regex HoursAndMinutes();

    [GeneratedRegex(@"\b(?:12(?::00)? ?)?noon\b", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Noon();

    /// <summary><c>7a-3p</c>, but not the bays <c>1A-3A</c>.</summary>
    [GeneratedRegex(@"\A([0-9:]+[apAP])( ?(?:[-–]|to) ?[0-9:]+[apP])\z")]
    private static partial Regex ShortHalves();

    /// <summary>Many languages put the word behind the time, where it stays when it is translated.</summary>
    [GeneratedRegex(@"\A([0-9][0-9:.]*)[-' ]?(before|until|after|from)\z")]
    private static partial Regex Postposition();

    [GeneratedRegex("([0-9]{1,2})-([0-5][05])")]
    private static partial Regex Dashed();

    [GeneratedRegex(@"\A[^0-9]*(?:[0-9]{1,2}-[0-5][05](?:[^0-9]+|\z)){1,2}\z")]
    private static partial Regex DashedTimes();

    [GeneratedRegex("(?i:[-–—~～〜]| to | until | till | bis )", RegexOptions.CultureInvariant)]
    private static partial Regex Between();

    [GeneratedRegex(@"[Mm]in(?:ute[sn]?|s|\.)?")]
    private static partial Regex Minutes();
}
