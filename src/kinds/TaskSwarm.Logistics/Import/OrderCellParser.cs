using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.Logistics.Import;

/// <summary>Parses the cells of order and vehicle tables to scenario values. The parsers return null for a cell that
/// they cannot read.</summary>
internal static partial class OrderCellParser
{
    /// <summary>The period <c>00:00-00:00</c> as normalised by <see cref="TableColumn.Fold"/>.</summary>
    public const string MidnightToMidnight = "00_00_00_00";

    private const int DateLength = 10;
    private const string Span = @"\d+([.,]\d+)? ?(h|min)";

    /// <summary>The name of a depot, or a place such as <c>48.11, 11.49</c>.</summary>
    public static (Func<string, JsonNode?>, string) Depot { get; } = (
        text => (JsonNode?)PlaceCell.Read(text)
            ?? (text.All(char.IsDigit) || (text.Any(char.IsLetter) && ClockCell.Read(text) is null) ? text : null),
        "the name of a depot, or a place such as 48.15, 11.55; times belong in shift_start and shift_end");

    /// <summary>Parses the type of a row in the order table: <c>delivery</c>, <c>pickup</c> or <c>depot</c>.</summary>
    public static JsonNode? Type(string text) => string.Concat(TableColumn.Fold(text).Split('_').Except(
        ["order", "customer", "client", "goods", "parcel", "shipment", "only", "kunde"])) switch
    {
        "return" or "returns" or "returned" or "pickup" or "pickups" or "pick" or "collect" or "collection" or "retour"
            or "retoure" or "retouren" or "abholung" or "abholen" or "abholauftrag" or "ruckholung" or "rucknahme"
            or "ruckgabe" or "rucksendung" or "rucklieferung" or "returnpickup" or "p" or "col" or "pu"
            or "collections" => "pickup",
        "" or "delivery" or "deliver" or "drop" or "dropoff" or "lieferung" or "zustellung" or "auslieferung"
            or "d" or "del" or "do" or "deliveries" or "dropoffs" or "liefern" => "delivery",
        "depot" => "depot",
        _ => null,
    };

    /// <summary>Parses a priority word. Numbers are rejected, since 1 is the highest priority in some shops and the
    /// lowest in others.</summary>
    public static JsonNode? Priority(string text) => TableColumn.Fold(text) switch
    {
        "low" or "niedrig" => "low",
        "normal" or "standard" or "medium" or "mittel" or "depot" or "" => "normal",
        "high" or "hoch" => "high",
        "express" or "urgent" or "critical" or "emergency" or "eilig" or "dringend" => "express",
        _ => null,
    };

    public static JsonNode? Periods(string text) =>
        TableColumn.Fold(text) is "all_day" or "any" or "anytime" or "any_time" or "24h" or "24_7" or "ganztags"
            or "ganztagig" or MidnightToMidnight ? []
        : All(Listed().Replace(text, "$1-$2"), part => ClockCell.Period(WithBothEnds(part)));

    /// <summary>Parses breaks. <c>12:00-13:00 30min</c> is a 30-minute break that starts within that hour;
    /// <c>12:00-12:30</c> is a break at exactly that time.</summary>
    public static JsonNode? Breaks(string text) => All(text, part =>
    {
        if (ClockCell.Period(part)?.Split('-') is [var from, var to])
        {
            return Break($"{from}-{from}", Invariant($"{((Clock(to) - Clock(from)).TotalMinutes + 1440) % 1440}min"));
        }

        Match both = WithLength().Match(part);
        return Break(ClockCell.Period(both.Groups[1].Value), ClockCell.Duration(both.Groups[2].Value));
    });

    /// <summary>Parses a break rule such as <c>6h 30min</c>, <c>4.5h driving 45min</c> or
    /// <c>6h work 4.5h driving 45min</c>.</summary>
    public static JsonNode? BreakAfter(string text) => Limits().Match(text) is { Success: true } match
        ? new JsonObject(match.Groups.Values.Skip(1).Where(part => part.Success).Select(
            part => KeyValuePair.Create(part.Name, (JsonNode?)(ClockCell.Duration(part.Value) ?? part.Value))))
        : null;

    /// <summary>Combines a "from" and a "to" cell into a list with one period. Either cell may be empty or have a date.
    /// </summary>
    public static JsonArray? Between(string? from, string? to)
    {
        if ((from ?? to) is null)
        {
            return null;
        }

        if (from is [.., 's'] || to is [.., 's'])
        {
            return [new JsonArray(from ?? "0s", to ?? "3650d")];
        }

        // An end date without a time means the end of that day. But if the period starts on the day before, after
        // 00:00, the end really is midnight.
        if (DateOf(to) is { TimeOfDay.Ticks: 0 } last && to!.EndsWith(" 00:00:00", StringComparison.Ordinal)
            && (last - DateOf(from))?.TotalDays is not (> 0 and < 1))
        {
            to = ClockCell.LastOfDay(to);
        }

        return new JsonArray(from?.Length > DateLength || to?.Length > DateLength
            ? new JsonArray(from ?? "0s", to?.Length > DateLength ? to : $"{from![..DateLength]} {to ?? "23:59:59"}")
            : (JsonNode)$"{from ?? "00:00"}-{(to is null || (from, to) is ("00:00", "00:00") ? "24:00" : to)}");
    }

    /// <summary>Parses a date and time as written, ignoring its time zone; null for a time without a date.</summary>
    public static DateTime? DateOf(string? time) => time is [_, _, _, _, '-', ..]
        ? DateTimeOffset.Parse(time, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal).DateTime
        : null;

    /// <summary>Prefixes a clock time with the date of <paramref name="other"/>, if <paramref name="other"/> has a date
    /// and <paramref name="time"/> has none.</summary>
    public static string OnDayOf(string? other, string time) =>
        DateOf(other) is not null && time is [_, _, ':', ..] ? $"{other![..DateLength]} {time}" : time;

    public static JsonNode OnDate(JsonNode period, string? date)
    {
        if (date is null || period is not JsonValue || period.ToString().Split('-') is not [var from, var to])
        {
            return period.DeepClone();
        }

        var day = DateTime.Parse(date, CultureInfo.InvariantCulture);
        DateTime begin = day + Clock(from);
        DateTime end = day.AddDays(Clock(to) < Clock(from) ? 1 : 0) + Clock(to);
        return new JsonArray(Invariant($"{begin:yyyy-MM-dd HH:mm}"), Invariant($"{end:yyyy-MM-dd HH:mm}"));
    }

    /// <summary>Completes open-ended periods such as <c>-12:00</c> and <c>14:00-</c>. A negative number such as
    /// <c>-1</c> is left unchanged.</summary>
    private static string WithBothEnds(string period) => period switch
    {
        ['-' or '–', _, ..] when ColumnReader.NumberOf(period) is null => "00:00" + period,
        [.., _, '-' or '–'] => period + "24:00",
        _ => period,
    };

    private static JsonArray? All(string text, Func<string, JsonNode?> read)
    {
        JsonNode?[] items = [.. Separator().Split(text.Trim('[', ']')).Select(read)];
        return items.Contains(null) ? null : new JsonArray(items);
    }

    private static JsonObject? Break(string? window, string? duration) =>
        window is null || duration is null ? null : new JsonObject { ["window"] = window, ["duration"] = duration };

    private static TimeSpan Clock(string text) => TimeSpan.FromHours(
        int.Parse(text[..2], CultureInfo.InvariantCulture), int.Parse(text[3..5], CultureInfo.InvariantCulture));

    /// <summary>Matches the separator between two periods in a cell.</summary>
    [GeneratedRegex(@"\s*(?:[/,;|&\n]|and|und|u\.)\s*(?=[^-–,/]+(?:[-–]| to | bis ))")]
    private static partial Regex Separator();

    /// <summary>Matches a period written as a JSON array, such as <c>["08:00", "12:00"]</c>.</summary>
    [GeneratedRegex("""\["([\d:]+)", "([\d:]+)"\]""")]
    private static partial Regex Listed();

    [GeneratedRegex(@"\A(.+?),?\s+\(?([\d.]+\s?\p{L}+\.?)\)?\z")]
    private static partial Regex WithLength();

    [GeneratedRegex(
        $@"(?in)\A(?!{Span}\z)((?<work>{Span})( work)?[ ,/]+)?((?<driving>{Span}) driving[ ,/]+)?(?<takes>{Span})\z")]
    private static partial Regex Limits();
}
