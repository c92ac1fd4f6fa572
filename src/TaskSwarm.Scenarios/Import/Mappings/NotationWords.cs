using System.Text.RegularExpressions;

namespace TaskSwarm.Scenarios.Import.Mappings;

/// <summary>What may follow a field in a mapping or a title in <c>--column</c>, apart from units and translations.
/// </summary>
internal static partial class NotationWords
{
    public const string DecimalComma = "decimal-comma";
    public const string DecimalPoint = "decimal-point";
    public const string DayFirst = "day-first";
    public const string MonthFirst = "month-first";
    public const string LonFirst = "lon-lat";
    public const string LatFirst = "lat-lon";
    public const string MinutesAndSeconds = "min-s";
    public const string HoursAndMinutes = "h-min";

    /// <summary>Rows without a value are left out; as a translation, rows with that word.</summary>
    public const string Skip = "skip";

    /// <summary>A cell that cannot be read is ignored with a warning.</summary>
    public const string Lenient = "lenient";

    /// <summary>Rows with one name are the items of one order.</summary>
    public const string Merge = "merge";

    /// <summary>A load is that of one piece, of its row, or of the whole order.</summary>
    public const string PerPiece = "per-piece";
    public const string PerRow = "per-row";
    public const string PerOrder = "per-order";

    public static IReadOnlyList<string> All { get; } =
    [
        DecimalComma, DecimalPoint, DayFirst, MonthFirst, LonFirst, LatFirst, ClockCell.AsClock, MinutesAndSeconds,
        HoursAndMinutes, Skip, Lenient, Merge, PerPiece, PerRow, PerOrder,
    ];

    /// <summary>The words of <c>min:decimal-comma</c> or <c>am=08:00-12:00</c>.</summary>
    public static string[] Split(string text) => ColonOutsideTimes().Split(text);

    public static bool IsTranslation(string word) => word.Contains('=', StringComparison.Ordinal);

    /// <summary>What some translations make of a whole cell; null if none is about it.</summary>
    public static string? MeaningOf(string cell, IEnumerable<string> translations) => translations
        .FirstOrDefault(one => one.StartsWith(cell + "=", StringComparison.OrdinalIgnoreCase))?[(cell.Length + 1)..];

    /// <summary>In <c>a=09:00-11:00:14h=14:00-15:00</c>, a colon after a whole time is one too.</summary>
    [GeneratedRegex(@"(?<![0-9]):|:(?![0-9]{2})|(?<==[^=]*[0-9]:[0-9]{2}):(?=[^:]*=)")]
    private static partial Regex ColonOutsideTimes();
}
