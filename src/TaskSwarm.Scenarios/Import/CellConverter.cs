using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import.Inference;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Import;

/// <summary>How the cells of a column are written. What is null or empty is not decided.</summary>
/// <param name="Unit">The unit of bare numbers, folded.</param>
/// <param name="Locale">The marks in numbers, and the order in dates.</param>
internal sealed record CellNotation(string Unit, TableLocale Locale)
{
    public bool? HasLonFirst { get; init; }

    /// <summary>Whether <c>05:30</c> is minutes and seconds.</summary>
    public bool HasMinutesFirst { get; init; }

    /// <summary>Whether a spreadsheet has made <c>05:30:00</c> of such a time.</summary>
    public bool HasPaddedTimes { get; init; }

    public bool IsInUtc { get; init; }

    /// <summary>Whether prices are in cents, or for a hundred.</summary>
    public bool IsInHundredths { get; init; }

    /// <summary>What the pieces of a count are called, such as <c>crates</c>.</summary>
    public string? Pieces { get; init; }

    /// <summary>The sizes of the folded units in cells that the user has translated to multiples.</summary>
    public ILookup<string, double?>? LocalUnits { get; init; }

    /// <summary>The word that a yes stands for in a column of yes and no.</summary>
    public string? Flag { get; init; }

    /// <summary>Whether a yes stands for the unusual one of the field's two words, and a no for the usual one.
    /// </summary>
    public bool IsAnswer { get; init; }
}

/// <summary>The decision that a cell needs and its notation lacks.</summary>
internal enum Undecided
{
    Nothing,
    Unit,
    UnitInCell,
    DecimalMark,
    DateOrder,
    DegreeOrder,
}

/// <summary>The value of a cell, or else what was expected there, as a noun phrase.</summary>
internal sealed record CellValue(JsonNode? Value, string? Expected = null, Undecided Lacks = Undecided.Nothing);

/// <summary>Converts cells by a notation. It sees neither the title nor other cells, and so cannot guess.</summary>
internal sealed partial class CellConverter(TableColumn column, CellNotation notation)
{
    private const double MaxNumber = 1e12;
    private const double MaxMetres = 1e6;
    private const string ATime = "a time such as 08:30";

    /// <summary>That in which spreadsheets begin. An earlier one is of another calendar, or the 1 of an unset date.
    /// </summary>
    private const int FirstYear = 1899;

    private static readonly CellValue WithoutUnit = new(null, "a unit for these numbers", Undecided.Unit);

    private readonly double? _bareSize = column.SizeOf(notation.Unit);

    public static bool IsYesOrNo(string text) => YesOrNo().IsMatch(text);

    /// <summary>The words of a list, in lower case.</summary>
    public static IEnumerable<string> WordsIn(string text) =>
        BetweenWords().Split(text.ToLowerInvariant()).Select(word => word.Trim().Trim('\'')).Where(word => word != "");

    /// <summary>Whether a number shows a decimal comma. In a column of numbers, a repeated mark separates thousands.
    /// </summary>
    public static bool? DecimalCommaIn(string number) => (number.Count('.'), number.Count(',')) switch
    {
        (0, 0) => null,
        ( > 1, _) => true,
        (_, > 1) => false,
        _ => TableLocale.DecimalCommaIn(number),
    };

    public CellValue Convert(string text) => column.Form switch
    {
        CellForm.Clock when ClockCell.WithDash(text) is { } clock => new(clock),
        _ when column.HasClocks && ClockCell.NumbersIn(text) is [_, ..] numbers => Clocks(numbers),
        _ when notation.IsAnswer && column.Notation is { } words && words.Read(text) is null =>
            new(words.Read(RowStates.IsYes(text) ? words.Expected : "")),
        _ when column.Notation is { } own => column.HasPlaces ? Pair(text) : Or(own.Read(text), own.Expected),
        CellForm.Date => Date(ForeignDate.WithDashes(text), "yyyy-MM-dd", "a date such as 2026-03-02"),
        CellForm.Clock => ClockCell.Read(text) is { } clock
            ? new(clock)
            : Date(text, "yyyy-MM-dd HH:mm:ss" + (Zone().IsMatch(text) || notation.IsInUtc ? "zzz" : ""), ATime),
        CellForm.Degrees => Or(PlaceCell.Degrees(text), "degrees, such as 48.15"),
        CellForm.Time => Duration(notation.HasPaddedTimes && text.Count(':') == 2 ? text[..^":00".Length] : text),
        CellForm.Number when column.Units is not ["pcs"] => Amount(Fraction().Replace(text, AsDecimal)),
        CellForm.Number or CellForm.Metres => Amount(text),
        CellForm.Any when text is not ['0', >= '0' and <= '9', ..]
            && notation.Locale.Number(text, isWhole: false) is { } number => new(number),
        CellForm.Any when bool.TryParse(text, out bool truth) => new(truth),
        CellForm.Words when notation.Flag is { } flag =>
            new(YesOrNo().Match(text).Groups[1].Success ? new JsonArray(flag) : []),
        CellForm.Words => new(new JsonArray([.. WordsIn(text)])),
        _ => new(text),
    };

    private static CellValue Or(JsonNode? value, string expected) => new(value, value is null ? expected : null);

    private static CellValue OnEarth(JsonObject place) =>
        Or(PlaceCell.IsBeyondPole(place) ? null : place, "a latitude within 90 degrees");

    private static string AsDecimal(Match fraction) =>
        fraction.Groups[1].Value.PadLeft(1, '0') + fraction.Groups[2].Value switch
        {
            "1/4" => ".25",
            "1/2" => ".5",
            _ => ".75",
        };

    private double? SizeOf(string unit) => notation.LocalUnits?[unit].FirstOrDefault() ?? column.SizeOf(unit);

    private CellValue Duration(string text)
    {
        if (notation.HasMinutesFirst && text.Count(':') == 1)
        {
            return Or(ClockCell.Duration("0:" + text.PadLeft(5, '0')), "minutes and seconds, such as 05:30");
        }

        text = Fraction().Replace(text, AsDecimal);
        string unit = ColumnReader.Split(text).Unit;
        bool isAmount = unit == "" ? !text.Any(c => c == ':' || char.IsLetter(c)) : SizeOf(unit) is not null;
        return isAmount ? Amount(text) : Or(ClockCell.Duration(text), "a time such as 5min or 0:05");
    }

    private CellValue Amount(string text)
    {
        (string digits, string unit) = ColumnReader.Split(text);
        bool isPlace = column.Form == CellForm.Metres;
        bool? comma = DecimalCommaIn(digits) ?? notation.Locale.HasDecimalComma;
        if (!isPlace && comma is null && TableLocale.IsNumberInTwoWays(digits))
        {
            return new(null, "a number that can be read in one way only", Undecided.DecimalMark);
        }

        double? number = isPlace ? ColumnReader.NumberOf(digits) : new TableLocale(comma, null).Number(digits, false);
        if (number is not { } value || !(Math.Abs(value) <= MaxNumber) || (value < 0 && !isPlace))
        {
            return new(null, isPlace ? "metres, such as -12.5" : Invariant($"a number from 0 to {MaxNumber}"));
        }

        return (column.Form, unit == "" ? _bareSize : SizeOf(unit)) switch
        {
            (_, null) when unit == "" => WithoutUnit,
            (_, null) when Quantity.Of(unit) is null =>
                unit == notation.Pieces ? new(value) : new(null, "a known unit", Undecided.UnitInCell),
            (_, null) =>
                new(null, $"{Quantity.Of(TableColumn.Fold(column.Units[0]))!.Name}, such as 5 {column.Units[0]}"),
            (CellForm.Time, 1) when value * 60 % 1 == 0 => new(ImportText.Number(value) + "min"),
            (CellForm.Time, 60) when value * 60 % 1 == 0 => new(ImportText.Number(value) + "h"),
            (CellForm.Time, double size) => new(ImportText.Number(Math.Round(value * size * 60, 6)) + "s"),
            (CellForm.Metres, double size) when Math.Abs(value * size) > MaxMetres && column.BareUnit is null =>
                new(null, "metres within 1000 km, such as -12.5"),
            _ when notation.IsInHundredths => new(value / 100),
            (_, double size) => new(value * size),
        };
    }

    private CellValue Clocks(string[] numbers)
    {
        if (notation.Unit == "")
        {
            return WithoutUnit;
        }

        string?[] times = [.. numbers.Select(number => ClockCell.InUnit(number, notation.Unit))];
        if (column.Notation is not { } own)
        {
            return Or(times is [var time] ? time : null, ATime);
        }

        string?[] ends =
            notation.Unit == ClockCell.AsClock ? [.. numbers.Select(end => ClockCell.WithSeconds(end) ?? end)] : times;
        return Or(own.Read(string.Join('-', ends)), own.Expected);
    }

    /// <summary>Lists of JSON have the longitude first as often as the latitude.</summary>
    private CellValue Pair(string text) => (column.Notation!.Value.Read(text), notation.HasLonFirst) switch
    {
        (JsonObject at, { } isLonFirst) => OnEarth(isLonFirst ? PlaceCell.Swapped(at) : at),
        (JsonObject at, null) when text[0] == '[' || PlaceCell.IsBeyondPole(at) =>
            new(null, "to know which is the latitude", Undecided.DegreeOrder),
        (var value, _) => Or(value, column.Notation.Value.Expected),
    };

    private CellValue Date(string text, string format, string expected)
    {
        // The next day at 00:00 would pass for a date without a time, and last to its end.
        text = EndOfDay().Replace(text, "23:59:59");

        // The parser would take today for a date that is left out.
        if (HasYear().IsMatch(text) && notation.Locale.Date(text) is { Year: 1 or >= FirstYear } at)
        {
            return new(at.ToString(format, CultureInfo.InvariantCulture));
        }

        return TableLocale.IsDateInAnyOrder(text) && notation.Locale.HasDayFirst is null
            ? new(null, "a date whose day and month cannot be confused, such as 2024-05-10", Undecided.DateOrder)
            : new(null, expected);
    }

    [GeneratedRegex(
        @"\A(?:(x|y|yes|true|ja)|n|no|false|nein)\z", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex YesOrNo();

    /// <summary>Without a unit, <c>1/2</c> may be the first of two.</summary>
    [GeneratedRegex(@"\A(?:([0-9]+) )?(1/2|[13]/4)(?= ?\p{L})")]
    private static partial Regex Fraction();

    [GeneratedRegex("(?<=[T ])24:00(?::00)?(?![:0-9])")]
    private static partial Regex EndOfDay();

    /// <summary>Not the slash of <c>a/c</c>.</summary>
    [GeneratedRegex("""[,;|\[\]"]|(?<=\p{L}{3}) ?/ ?(?=\p{L}{3})""")]
    private static partial Regex BetweenWords();

    [GeneratedRegex(@":[0-9.]+ ?(?:Z|GMT|[+-][0-9]{2}(?::?[0-9]{2})?)\z")]
    private static partial Regex Zone();

    [GeneratedRegex(@"\A[^:]*(?:[0-9]{4}|[0-9][-./ ]\w+[-./ ][0-9]{2})")]
    private static partial Regex HasYear();
}
