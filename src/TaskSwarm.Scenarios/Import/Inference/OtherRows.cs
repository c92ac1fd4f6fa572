using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Scenarios.Import.Inference;

/// <summary>Finds the rows of a table that are no items: units, totals, footers and repeated headers.</summary>
internal static partial class OtherRows
{
    public const string Units = "units";

    private const string Header = "the header again";
    private const string Sum = "a total";
    private const string Foot = "a footer";

    /// <summary>Whether such a row belongs to the form of an export, and so is there every day.</summary>
    public static bool IsRoutine(string what) => what is Units or Header or Sum or Foot;

    public static bool IsCalledTotal(TableRow row) => Total().IsMatch(row.Cells.FirstOrDefault(cell => cell != "", ""));

    /// <summary>Joins each column of units to the numbers before it, unknown units too, so that these are asked about.
    /// </summary>
    /// <returns>The places of those columns.</returns>
    public static int[] JoinUnits(TextTable table, List<TableRow> rows)
    {
        // A unit can also be a flat or a department.
        int[] places = [.. Enumerable.Range(0, table.Names.Count).Skip(1).Where(at =>
            UnitTitle().Match(TableColumn.Fold(table.Names[at])) is { Success: true } title
            && (title.Groups[1].Success || rows.Exists(row => IsUnit(row.Cells[at]))))];
        foreach ((string[] cells, int at) in rows.SelectMany(_ => places, (row, at) => ((string[])row.Cells, at)))
        {
            cells[at - 1] += IsNumber(cells[at - 1]) && cells[at] != "" ? " " + cells[at] : "";
        }

        return places;
    }

    /// <summary>Removes a row of units below the header.</summary>
    public static TableRow? TakeUnits(List<TableRow> rows)
    {
        if (rows is not [var first, var next, ..] || first.Cells.Any(IsNumber)
            || !first.Cells.Zip(next.Cells).Any(pair => IsUnit(pair.First) && IsNumber(pair.Second)))
        {
            return null;
        }

        rows.RemoveAt(0);
        return first;
    }

    /// <summary>Removes all others, and says what they are.</summary>
    public static List<(int Line, string What)> Take(TableReading table, List<ColumnReader> readers)
    {
        List<TableRow> rows = table.Rows;
        List<ColumnReader> places = readers.FindAll(
            r => r.Column.HasPlaces || r.Column.Form is CellForm.Degrees or CellForm.Metres);
        if (table.HasAddresses)
        {
            places.Add(table[IAddressLookup.Address]!);
        }

        List<ColumnReader> choosers = readers.FindAll(reader => reader.Words is not []);
        bool hasPlaces = places.Exists(place => place.Cells.Any());
        List<(int Line, string What)> taken = [];
        List<TableRow> kept = [];
        foreach (TableRow row in rows)
        {
            // Where the columns are a kind's fields, a task may well be called sum.
            string? what;
            if (row.Cells.SequenceEqual(table.Table.Names))
            {
                what = Header;
            }
            else if (choosers.Select(reader => reader.WhySkipped(row))
                .FirstOrDefault(why => why is not null) is { } reason)
            {
                what = reason;
            }
            else if (table.Layout.KeepsOthers && !hasPlaces)
            {
                what = null;
            }
            else
            {
                what = KindOf(row, [.. row.Cells.Where(cell => cell != "")]);
            }

            if (what is not null)
            {
                taken.Add((row.Line, what));
            }
            else
            {
                kept.Add(row);
            }
        }

        rows.Clear();
        rows.AddRange(kept);
        return taken;

        string? KindOf(TableRow row, string[] cells)
        {
            // Any first word passes for the name of a depot.
            bool isPlaced = places.Exists(place => place.Peek(row) is { } value
                && (value.GetValueKind() != JsonValueKind.String || row.Cells[place.Place] != cells.FirstOrDefault()));
            Match total = Total().Match(cells.FirstOrDefault(""));
            bool isNamed = cells.Any(cell => char.IsLetter(cell[0])) || table["name"]?.TextIn(row) is not (null or "");
            if (total.Success
                ? (!isPlaced && (hasPlaces || total.Length == cells[0].Length)) || IsSum(row) || SumsDegrees(row)
                : !isPlaced && !isNamed && (hasPlaces || table["name"] is not null) && IsSum(row))
            {
                return Sum;
            }

            if (isPlaced)
            {
                return null;
            }

            if (row == rows[^1] && cells is [var word, .. var sums] && !word.Any(char.IsDigit) && sums.All(IsNumber)
                && IsSum(row) && table.Language.IsForeignTable)
            {
                table.Mapper.Assume(
                    "", $"{InstanceText.Quoted(word)} is skipped as a total", "if it is none, move it up", row.Line);
                return Sum;
            }

            if (cells is [] || Footer().IsMatch(cells[0]))
            {
                return Foot;
            }

            // A name alone can be a vehicle, or an order that lacks its place.
            bool isApart = kept is [.., var last] && cells is [{ Length: > 1 } text, ..]
                && (row.Line > last.Line + 1 || (hasPlaces && text.Contains(' ', StringComparison.Ordinal)))
                && !last.Cells.Any(cell => cell.StartsWith(text[..2], StringComparison.Ordinal));
            bool isPlainList = readers.Count < 2 && !table.Language.IsForeignTable;
            if (isPlainList || cells.Distinct().Count() > 1 || !(isApart || cells[0].Count(' ') > 3))
            {
                return null;
            }

            table.Mapper.Assume(
                "", $"{InstanceText.Quoted(cells[0])} is skipped as a footer", "if it is none, fill in its row",
                row.Line);
            return Foot;
        }

        // Among the last rows only, or the time would grow with the square of their number.
        bool IsSum(TableRow row) => kept.Count > 1 && rows.TakeLast(3).Contains(row) && readers.Exists(reader =>
            reader.Column.Form == CellForm.Number && (double?)(reader.Peek(row) as JsonValue) is > 0 and var sum
            && Math.Abs(kept.Sum(other => (double?)reader.Peek(other) ?? 0) - sum) < 1e-6 * sum);

        // A spreadsheet adds up any column of numbers, and shows the sum with fewer digits.
        bool SumsDegrees(TableRow row) => kept.Count > 1 && rows.TakeLast(3).Contains(row)
            && places.FindAll(place => place.Column.Form == CellForm.Degrees) is [_, ..] degrees
            && degrees.TrueForAll(reader => ColumnReader.NumberOf(row.Cells[reader.Place]) is { } sum
                && Math.Abs(kept.Sum(other => (double?)reader.Peek(other) ?? 0) - sum) < 0.1);
    }

    private static bool IsUnit(string cell) => cell == "°" || Quantity.Of(ColumnTitle.Fold(cell)) is not null;

    private static bool IsNumber(string cell) => cell.TrimStart('-') is [>= '0' and <= '9', ..];

    [GeneratedRegex(
        @"(?:(uom|unit_of_meas[a-z_]*|(?:weight|volume)_?unit|gewichtseinheit)|unit|weight_units|einheit)\z")]
    private static partial Regex UnitTitle();

    [GeneratedRegex(
        @"\b(?:(?:grand |sub-?|fleet )?totals?|sum|average|(?:zwischen|gesamt|end)?summe|(?:ins)?gesamt(?:ergebnis)?)\b"
        + @"\s?(?::.*|\(.*)?", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Total();

    [GeneratedRegex(
        @"\A(?:[*©] |# |--|```|(?:exported|generated|printed|created|(?:last )?updated|end of|confidential|erstellt"
        + @"|gedruckt|exportiert|(?:page|seite) \d+|\(?\d+ (?:rows?|records|orders|vehicles|zeilen|fahrzeuge))\b"
        + "|(?:source|notes?|stand|quelle|hinweis):)", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Footer();
}
