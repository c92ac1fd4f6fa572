using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using TaskSwarm.Scenarios.Format;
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

    /// <summary>Whether it is meant for a table with these columns, folded, and keys of <c>columns</c>. Otherwise the
    /// next layout of the section is asked, and at last the columns are taken for the fields.</summary>
    internal Func<IReadOnlyList<string>, bool> Suits { get; init; } = _ => true;

    /// <summary>Whether columns that it does not know are fields, as in <see cref="TableSections.ToFields"/>.</summary>
    internal bool KeepsOthers { get; init; }

    /// <summary>Makes the list from the items of all rows, if these have no errors, and may add problems.</summary>
    internal Func<IReadOnlyList<TableItem>, ICollection<Problem>, IEnumerable<TableItem>> Gather { get; init; } =
        (items, _) => items;

    /// <summary>The items that a table describes, each with the location of its row.</summary>
    /// <param name="table">The table.</param>
    /// <param name="chosen">Column names by key that the scenario sets instead of the known ones.</param>
    /// <param name="file">The file's name, for the note.</param>
    /// <param name="notes">Receives a note on unknown columns, after the last item.</param>
    internal IEnumerable<TableItem> Read(
        TextTable table, IReadOnlyDictionary<string, string> chosen, string file, ICollection<string> notes)
    {
        (int Place, TableColumn Column, string Unit)[] found = [.. Find(table, chosen)];
        var keys = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (TableRow row in table.Rows)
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

            yield return new(table.PlaceOf(row.Line), ToRecord(values));
        }

        string[] unused = [.. table.Names.Where((_, place) => !Array.Exists(found, known => known.Place == place))];
        if (unused.Length > 0)
        {
            notes.Add($"{file}: left out the columns {string.Join(", ", unused)}");
        }
    }

    /// <summary>If several columns match, the one whose name comes first among the known names is used:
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

        foreach (int place in free.Select(other => other.Place).Where(_ => KeepsOthers))
        {
            yield return (place, TableSections.FieldColumn(table.Names[place]), "");
        }
    }
}

/// <summary>An item of a list, and the row that it comes from.</summary>
internal readonly record struct TableItem(SourcePlace Place, JsonObject Record);

/// <summary>A column that a kind knows.</summary>
/// <param name="Key">What it is called for <c>columns</c> in a scenario.</param>
/// <param name="Form">How its cells are read.</param>
/// <param name="Names">The names by which it is found: in lower case, with <c>_</c> between words, without units.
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

    /// <summary>A name in lower case without accents, with <c>_</c> for everything else.</summary>
    public static string Fold(string name) => Others().Replace(
        string.Concat(name.Normalize(NormalizationForm.FormKD).Where(
            c => CharUnicodeInfo.GetUnicodeCategory(c) != UnicodeCategory.NonSpacingMark)).ToLowerInvariant(),
        "_").Trim('_');

    /// <summary>Whether two folded names are equal apart from underscores.</summary>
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
        CellForm.Degrees => row.Coordinate(place, 180, "degrees, such as 48.15"),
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

    /// <summary>The size of a unit in kg, km or km/h.</summary>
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

    /// <summary>Words with commas, semicolons or bars between them; in lower case.</summary>
    Words,

    /// <summary>A date; its day and month in the order of the whole table.</summary>
    Date,

    /// <summary>A time of the day, with or without a date.</summary>
    Clock,

    /// <summary>A coordinate in metres, of either sign.</summary>
    Metres,
}
