using System.ComponentModel;
using System.Globalization;
using System.Text.RegularExpressions;

namespace TaskSwarm.Scenarios.Import;

/// <summary>The number and date formats of a table, inferred from its cells.</summary>
/// <param name="HasDecimalComma">Whether the decimal separator is a comma; null if no cell shows it.</param>
/// <param name="HasDayFirst">Whether dates begin with the day, not the month; null if no cell shows it.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record TableLocale(bool? HasDecimalComma, bool? HasDayFirst)
{
    /// <summary>Numbers below this are seconds, and larger ones milliseconds since 1970.</summary>
    internal const double MaxSeconds = 1e11;

    /// <summary>The largest number that can be an instant.</summary>
    internal const double MaxMillis = 1e14;

    private static readonly string[] DayFirst = Formats("d/M");
    private static readonly string[] MonthFirst = Formats("M/d");

    internal static TableLocale Of(IEnumerable<string> cells)
    {
        var locale = new TableLocale(null, null);
        foreach (string cell in cells)
        {
            if (locale is { HasDecimalComma: not null, HasDayFirst: not null })
            {
                break;
            }

            if (cell is not [(>= '0' and <= '9') or '-', ..])
            {
                continue;
            }

            locale = new TableLocale(
                locale.HasDecimalComma ?? DecimalCommaIn(cell), locale.HasDayFirst ?? DayFirstIn(cell));
        }

        return locale;
    }

    /// <summary>Whether a mark may separate thousands or decimals: <c>1,374</c>, <c>1.200</c>.</summary>
    public static bool IsNumberInTwoWays(string text) => Thousand().IsMatch(text);

    /// <summary>Whether a text is a date whose first two numbers may be day or month.</summary>
    internal static bool IsDateInAnyOrder(string text) => ShortDate().IsMatch(text);

    /// <summary>A number; null if the text is invalid or ambiguous. If only whole numbers make sense, <c>1,374</c> can
    /// only be 1374.</summary>
    public double? Number(string text, bool isWhole)
    {
        if (HasDecimalComma is null && !isWhole && IsNumberInTwoWays(text) && text[^4] == ',')
        {
            return null;
        }

        if (GroupedBySpaces().IsMatch(text))
        {
            text = string.Concat(text.Split(' ', '\'', '’'));
        }

        (char thousands, char decimals) = HasDecimalComma == true ? ('.', ',') : (',', '.');
        string plain = text.Contains(thousands, StringComparison.Ordinal) && Grouped(thousands).IsMatch(text)
            ? text.Replace($"{thousands}", "", StringComparison.Ordinal)
            : text;
        bool isPlain = !plain.Contains(thousands, StringComparison.Ordinal);
        return isPlain && double.TryParse(
            plain.Replace(decimals, '.'), NumberStyles.Float, CultureInfo.InvariantCulture, out double value)
            && (!isWhole || value == Math.Floor(value))
            ? value
            : null;
    }

    private static Regex Grouped(char thousands) => thousands == '.' ? GroupedByPoints() : GroupedByCommas();

    /// <summary>A date with an optional time, in UTC if it names no zone; null if invalid or ambiguous.</summary>
    internal DateTimeOffset? Date(string text)
    {
        string day = ShortDate().Match(text).Value;
        if (day.Length == 0)
        {
            return DateTimeOffset.TryParse(
                text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out DateTimeOffset at) ? at : null;
        }

        return HasDayFirst is bool dayFirst && DateTimeOffset.TryParseExact(
            day.Replace('.', '/').Replace('-', '/') + text[day.Length..], dayFirst ? DayFirst : MonthFirst,
            CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal | DateTimeStyles.AllowWhiteSpaces, out DateTimeOffset found) ? found : null;
    }

    private static string[] Formats(string date) =>
    [
        .. from year in (string[])["/yyyy", "/yy"]
           from time in (string[])["", " H:mm", " H:mm:ss", " H:mm:ss.FFFFFFF", " h:mm tt", " h:mm:ss tt"]
           select date + year + time,
    ];

    /// <summary>Whether a number has a decimal comma; null if it does not show it.</summary>
    public static bool? DecimalCommaIn(string cell)
    {
        if (DecimalComma().IsMatch(cell))
        {
            return true;
        }

        return DecimalPoint().IsMatch(cell) ? false : null;
    }

    /// <summary>Whether a date begins with its day; null if it does not show it.</summary>
    internal static bool? DayFirstIn(string cell)
    {
        if (ShortDate().Match(cell) is not { Success: true } date)
        {
            return null;
        }

        if (date.Value.Contains('.', StringComparison.Ordinal))
        {
            return true;
        }

        if (int.Parse(date.Groups[1].ValueSpan, CultureInfo.InvariantCulture) > 12)
        {
            return true;
        }

        return int.Parse(date.Groups[2].ValueSpan, CultureInfo.InvariantCulture) > 12 ? false : null;
    }

    /// <summary>A comma before other than three digits, or after a point: <c>32,7</c>, <c>1.374,50</c>.</summary>
    [GeneratedRegex(@"^-?(\d+,(\d{1,2}|\d{4,})|(0|\d{4,}|\d{1,3}([. ]\d{3})+),\d+)$")]
    private static partial Regex DecimalComma();

    /// <summary>A point that separates no thousands: <c>32.7</c>, <c>1,374.5</c>.</summary>
    [GeneratedRegex(@"^-?(\d+\.(\d{1,2}|\d{4,})|(0|\d{4,})\.\d+|\d{1,3}(,\d{3})+\.\d+)$")]
    private static partial Regex DecimalPoint();

    [GeneratedRegex(@"^-?[1-9]\d{0,2}[.,]\d{3}$")]
    private static partial Regex Thousand();

    [GeneratedRegex(@"^-?\d{1,3}([ '’]\d{3})+([.,]\d+)?$")]
    private static partial Regex GroupedBySpaces();

    [GeneratedRegex(@"^-?\d{1,3}(\.\d{3})+(,\d+)?$")]
    private static partial Regex GroupedByPoints();

    [GeneratedRegex(@"^-?(\d{1,3}(,\d{3})+|\d{1,2}(,\d{2})+,\d{3})(\.\d+)?$")]
    private static partial Regex GroupedByCommas();

    [GeneratedRegex(@"^(\d{1,2})[/.-](\d{1,2})[/.-](\d{4}|\d{2})\b")]
    private static partial Regex ShortDate();
}
