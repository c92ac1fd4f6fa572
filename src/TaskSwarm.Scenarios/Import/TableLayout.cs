using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Import;

/// <summary>How a table becomes a list of a scenario: the columns that are known, and what a row of them means.
/// </summary>
/// <param name="Section">The field of the scenario: <c>requests</c>.</param>
/// <param name="Columns">The known columns.</param>
/// <param name="ToRecord">Makes an item of the list from the values of a row, by the keys of their columns; empty cells
/// have none.</param>
public sealed record TableLayout(
    string Section, IReadOnlyList<TableColumn> Columns, Func<JsonObject, JsonObject> ToRecord)
{
    /// <summary>The keys of the columns of a text that begins with numbers, in order; none if a table must name its
    /// columns.</summary>
    public IReadOnlyList<string> Unnamed { get; init; } = [];

    /// <summary>The items that a table describes.</summary>
    /// <param name="table">The table.</param>
    /// <param name="chosen">The names of columns by key, for those that people choose themselves.</param>
    /// <param name="unused">The columns that mean nothing here.</param>
    internal IEnumerable<(TableRow Row, JsonObject Record)> Read(
        TextTable table, IReadOnlyDictionary<string, string> chosen, out IReadOnlyList<string> unused)
    {
        (int Place, TableColumn Column, string Unit)[] found = [.. Find(table, chosen)];
        unused = [.. table.Names.Where((_, place) => !Array.Exists(found, known => known.Place == place))];
        var keys = new Dictionary<string, int>(StringComparer.Ordinal);
        return table.Rows.Select(row =>
        {
            var values = new JsonObject();
            foreach ((int place, TableColumn column, string unit) in found)
            {
                if (row.Cells[place].Length > 0)
                {
                    values[column.Key] = column.Read(row, place, unit);
                    if (column.IsKey && !keys.TryAdd(row.Cells[place], row.Line))
                    {
                        row.Refuse(place, Invariant($"a name of its own; row {keys[row.Cells[place]]} has the same"));
                    }
                }
                else if (column.IsRequired)
                {
                    row.Refuse(place, "a value in every row");
                }
            }

            return (row, ToRecord(values));
        });
    }

    /// <summary>Of several columns that could be meant, the one with the earliest of the known names counts:
    /// <c>order_id</c> before <c>name</c>.</summary>
    private IEnumerable<(int Place, TableColumn Column, string Unit)> Find(
        TextTable table, IReadOnlyDictionary<string, string> chosen)
    {
        var free = table.Names.Select(
            (name, place) => (Place: place, Whole: TableColumn.Fold(name), Parts: TableColumn.Split(name))).ToList();
        foreach (TableColumn column in Columns.OrderBy(column => !chosen.ContainsKey(column.Key)))
        {
            string[] names = chosen.TryGetValue(column.Key, out string? own) ? [TableColumn.Fold(own)] : column.Names;
            int at = names.Select(name => free.FindIndex(
                c => TableColumn.IsSame(c.Whole, name) || TableColumn.IsSame(c.Parts.Name, name)))
                .FirstOrDefault(index => index >= 0, -1);
            if (at >= 0)
            {
                yield return (free[at].Place, column, free[at].Parts.Unit);
                free.RemoveAt(at);
            }
            else if (column.IsRequired || own is not null)
            {
                table.RefuseWithout(own ?? names[0]);
            }
        }
    }
}

/// <summary>A column that a kind knows.</summary>
/// <param name="Key">What it is called for <c>columns</c> in a scenario.</param>
/// <param name="Form">How its cells are read.</param>
/// <param name="Names">The names by which it is found: in small letters, with <c>_</c> between words, without units.
/// </param>
public sealed partial record TableColumn(string Key, CellForm Form, params string[] Names)
{
    private const double MostNumber = 1e12;

    /// <summary>Whether every row needs a value.</summary>
    public bool IsRequired { get; init; }

    /// <summary>Whether no two rows may have the same value; for one column at most.</summary>
    public bool IsKey { get; init; }

    /// <summary>For a column with a notation of its own: the value of a cell, or null if it has none, and what would be
    /// right, as a noun phrase.</summary>
    public (Func<string, JsonNode?> Read, string Expected)? Notation { get; init; }

    /// <summary>A name in small letters without accents, with <c>_</c> for everything else.</summary>
    public static string Fold(string name) => Others().Replace(
        string.Concat(name.Normalize(NormalizationForm.FormD).Where(
            c => CharUnicodeInfo.GetUnicodeCategory(c) != UnicodeCategory.NonSpacingMark)).ToLowerInvariant(),
        "_").Trim('_');

    /// <summary>Whether two folded names differ at most in where words are divided.</summary>
    internal static bool IsSame(string name, string other) =>
        name.Replace("_", "", StringComparison.Ordinal) == other.Replace("_", "", StringComparison.Ordinal);

    /// <summary>A folded name and the unit behind it: <c>weight_kg</c>, <c>Standzeit (min)</c>.</summary>
    internal static (string Name, string Unit) Split(string name)
    {
        string folded = Fold(name);
        Match unit = Units().Match(folded);
        return unit.Success ? (folded[..unit.Index], unit.Groups[1].Value) : (folded, "");
    }

    internal JsonNode? Read(TableRow row, int place, string unit) => Form switch
    {
        _ when Notation is { } own => own.Read(row.Cells[place]) ?? Refused(row, place, own.Expected),
        CellForm.Date => row.Date(place)?.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture),
        CellForm.Clock => ClockCell.Read(row.Cells[place]) ?? (row.Cells[place].Length < "1.1.2026".Length
            ? Refused(row, place, "a time such as 08:30")
            : row.Date(place)?.ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture)),
        CellForm.Number when WithUnit().Match(row.Cells[place]) is { Success: true } mass
            && row.Table.Habits.Number(mass.Groups[1].Value, isWhole: false) is { } value =>
                value * SizeOf(mass.Groups[2].Value.ToLowerInvariant()),
        CellForm.Number => row.Number(place, MostNumber) * SizeOf(unit),
        CellForm.Degrees => row.Degrees(place),
        CellForm.Metres => row.Coordinate(place, 1e6, "metres within 1000 km, such as -12.5"),
        CellForm.Any when row.Cells[place] is not ['0', >= '0' and <= '9', ..]
            && row.Table.Habits.Number(row.Cells[place], isWhole: false) is { } number => number,
        CellForm.Any when bool.TryParse(row.Cells[place], out bool truth) => truth,
        CellForm.Time when row.Table.Habits.Number(row.Cells[place], isWhole: false) is not null =>
            ImportText.Number(row.Number(place, MostNumber)) + unit switch
            {
                "s" or "sec" or "seconds" => "s",
                "h" => "h",
                _ => "min",
            },
        CellForm.Time => ClockCell.Duration(row.Cells[place]) ?? Refused(row, place, "a time such as 5min or 0:05"),
        CellForm.Words => new JsonArray([.. row.Cells[place].ToLowerInvariant().Split(
            [',', ';', '|', '[', ']', '"'], StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)]),
        _ => row.Cells[place],
    };

    private static JsonNode? Refused(TableRow row, int place, string expected)
    {
        row.Refuse(place, expected);
        return null;
    }

    /// <summary>Kilograms, kilometres or kilometres an hour in a unit.</summary>
    private static double SizeOf(string unit) => unit switch
    {
        "g" => 0.001,
        "t" => 1000,
        "lb" or "lbs" => 0.45359237,
        "mi" or "miles" or "mph" => 1.609344,
        _ => 1,
    };

    [GeneratedRegex(
        @"\A[€$£]?\s?([\d.,]+)\s?(kg|g|t|lbs?|km|km/h|mi|mph|€|eur|(?<=[€$£].*))\z", RegexOptions.IgnoreCase)]
    private static partial Regex WithUnit();

    [GeneratedRegex(@"[^\p{L}\p{N}]+")]
    private static partial Regex Others();

    [GeneratedRegex(@"_(kg|g|t|lbs?|min|mins|minutes|s|sec|seconds|h|km|mi|miles|mph|kmh|km_h|eur|usd|gbp|chf)$")]
    private static partial Regex Units();
}

/// <summary>How the cells of a column are read.</summary>
public enum CellForm
{
    /// <summary>As they are.</summary>
    Text,

    /// <summary>A number that is not negative; masses in kilograms.</summary>
    Number,

    /// <summary>A number if it is one, otherwise text.</summary>
    Any,

    /// <summary>Degrees of latitude or longitude.</summary>
    Degrees,

    /// <summary>A duration; in minutes where neither cell nor column says otherwise.</summary>
    Time,

    /// <summary>Words with commas, semicolons or bars between them; in small letters.</summary>
    Words,

    /// <summary>A date; its day and month in the order of the whole table.</summary>
    Date,

    /// <summary>A time of the day, with or without a date.</summary>
    Clock,

    /// <summary>A coordinate in metres, of either sign.</summary>
    Metres,
}
