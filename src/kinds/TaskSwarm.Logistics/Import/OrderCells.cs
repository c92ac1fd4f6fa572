using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace TaskSwarm.Logistics.Import;

/// <summary>The notations in tables of orders and vehicles, as values of a scenario. Null is a cell that cannot be
/// read.</summary>
internal static partial class OrderCells
{
    private const int DateLength = 10;

    /// <summary>The name of a depot, or a place such as <c>48.11, 11.49</c>.</summary>
    public static (Func<string, JsonNode?>, string) Depot { get; } = (
        text => Degrees().Match(text) is { Success: true } place
            ? new JsonObject { ["lat"] = Number(place.Groups[1]), ["lon"] = Number(place.Groups[2]) }
            : text.Any(char.IsLetter) || text.All(char.IsDigit) ? text : null,
        "the name of a depot, or a place such as 48.15, 11.55; times belong in shift_start and shift_end");

    /// <summary>A name without the number sign of shops. A row of sums would pass for a very large vehicle.</summary>
    public static JsonNode? Name(string text) =>
        text.ToLowerInvariant().TrimEnd(':') is "total" or "totals" or "sum" or "summe" or "gesamt" or "grand total"
            ? null
            : text.TrimStart('#');

    /// <summary>Numbers are refused: some shops count up, others down.</summary>
    public static JsonNode? Priority(string text) => TableColumn.Fold(text) switch
    {
        "low" or "niedrig" => "low",
        "normal" or "standard" or "medium" or "mittel" or "" => "normal",
        "high" or "hoch" => "high",
        "express" or "urgent" or "eilig" or "dringend" => "express",
        _ => null,
    };

    public static JsonNode? Periods(string text) =>
        All(Listed().Replace(text, "$1-$2"), part => ClockCell.Period(part));

    /// <summary><c>12:00-13:00 30min</c> begins within that hour; <c>12:00-12:30</c> is the break itself.</summary>
    public static JsonNode? Breaks(string text) => All(text, part =>
    {
        if (ClockCell.Period(part)?.Split('-') is [var from, var to])
        {
            return Break($"{from}-{from}", Invariant($"{(Clock(to) - Clock(from)).TotalMinutes}min"));
        }

        Match both = WithLength().Match(part);
        return Break(ClockCell.Period(both.Groups[1].Value), ClockCell.Duration(both.Groups[2].Value));
    });

    /// <summary>The period of two columns, either of which may be empty or have a date, as a list of one.</summary>
    public static JsonArray? Between(string? from, string? to)
    {
        if ((from ?? to) is null)
        {
            return null;
        }

        // A last day without a time lasts to its end.
        to = to?.Replace(" 00:00:00", " 23:59:59", StringComparison.Ordinal);
        return new JsonArray(from?.Length > DateLength || to?.Length > DateLength
            ? new JsonArray(from ?? "0s", to?.Length > DateLength ? to : $"{from![..DateLength]} {to ?? "23:59:59"}")
            : (JsonNode)$"{from ?? "00:00"}-{to ?? "24:00"}");
    }

    /// <summary>A period of the day on a date, if there is one.</summary>
    public static JsonNode OnDate(JsonNode period, string? date)
    {
        if (date is null || period is not JsonValue || period.ToString().Split('-') is not [var from, var to])
        {
            return period.DeepClone();
        }

        var day = DateTime.Parse(date, CultureInfo.InvariantCulture);
        DateTime begin = day + Clock(from), end = day.AddDays(Clock(to) < Clock(from) ? 1 : 0) + Clock(to);
        return new JsonArray(Invariant($"{begin:yyyy-MM-dd HH:mm}"), Invariant($"{end:yyyy-MM-dd HH:mm}"));
    }

    private static JsonArray? All(string text, Func<string, JsonNode?> read)
    {
        JsonNode?[] items = text is "-" or "–" ? [] : [.. Separator().Split(text.Trim('[', ']')).Select(read)];
        return items.Contains(null) ? null : new JsonArray(items);
    }

    private static JsonObject? Break(string? window, string? duration) =>
        window is null || duration is null ? null : new JsonObject { ["window"] = window, ["duration"] = duration };

    private static TimeSpan Clock(string text) => TimeSpan.FromHours(
        int.Parse(text[..2], CultureInfo.InvariantCulture), int.Parse(text[3..5], CultureInfo.InvariantCulture));

    private static double Number(Group text) =>
        double.Parse(text.Value.Replace(',', '.'), CultureInfo.InvariantCulture);

    [GeneratedRegex(@"\A\(?(-?[0-9]{1,2}[.,][0-9]+)\s*[,;/ ]\s*(-?[0-9]{1,3}[.,][0-9]+)\)?\z")]
    private static partial Regex Degrees();

    /// <summary>What stands before another period.</summary>
    [GeneratedRegex(@"\s*(?:[/,;|&\n]|and|und)\s*(?=[^-–,/]+(?:[-–]| to | bis ))")]
    private static partial Regex Separator();

    /// <summary>A period as a list of JSON.</summary>
    [GeneratedRegex("""\["([\d:]+)", "([\d:]+)"\]""")]
    private static partial Regex Listed();

    [GeneratedRegex(@"\A(.+?),?\s+\(?([\d.]+\s?\p{L}+\.?)\)?\z")]
    private static partial Regex WithLength();
}
