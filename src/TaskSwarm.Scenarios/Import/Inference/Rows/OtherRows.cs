using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Scenarios.Import.Inference;

/// <summary>Finds the rows of a table that are no items: units, totals, footers and repeated headers.</summary>
internal sealed partial class OtherRows(ResolvedTable table, ResolvedColumn[] columns)
{
    public const string Units = "units";

    private const string Header = "the header again";
    private const string Sum = "a total";
    private const string Foot = "a footer";

    /// <summary>Only so many rows are tried as sums, or the time would grow with the square of their number.</summary>
    private const int LastRows = 3;

    /// <summary>The relative errors of a sum with all its digits, and of one that is shown with fewer.</summary>
    private const double Exact = 1e-6;
    private const double Rounded = 1e-3;

    private static readonly TableLocale[] Locales = [new(true, null), new(false, null)];

    private readonly ResolvedColumn[] _choosers = Array.FindAll(columns, column => column.Words is not []);
    private readonly ResolvedColumn[] _places =
    [
        .. columns.Where(column => column.Field.HasDegrees || column.Field.Form == CellForm.Metres),
        .. table.HasAddresses ? [table[IAddressLookup.Address]!] : Array.Empty<ResolvedColumn>(),
    ];

    private readonly List<TableRow> _kept = [];

    /// <summary>The kept rows and those that the user skips, which a total may count too.</summary>
    private readonly List<TableRow> _items = [];
    private bool _hasPlaces;

    private IReadOnlyList<TableRow> Rows => table.Rows;

    /// <summary>Whether such a row belongs to the form of an export, and so is there every day.</summary>
    public static bool IsRoutine(string what) => what is Units or Header or Sum or Foot;

    public static bool IsCalledTotal(TableRow row) =>
        Total().IsMatch(row.Written.FirstOrDefault(cell => cell != "", ""));

    public static bool BeginWithUnits(IReadOnlyList<TableRow> rows) => rows is [var first, var next, ..]
        && !first.Cells.Any(IsNumber)
        && first.Cells.Zip(next.Cells).Any(pair => IsUnit(pair.First) && IsNumber(pair.Second));

    public (List<TableRow> Kept, List<SkippedRow> Skipped) Split()
    {
        _hasPlaces = _places.Any(place => place.Cells.Any());
        List<SkippedRow> skipped = [];
        foreach (TableRow row in Rows)
        {
            SkippedRow? other = WhatIs(row);
            if (other is null || !IsRoutine(other.What))
            {
                _items.Add(row);
            }

            if (other is null)
            {
                _kept.Add(row);
            }
            else
            {
                skipped.Add(other);
            }
        }

        return (_kept, skipped);
    }

    private SkippedRow? WhatIs(TableRow row)
    {
        string? reason = row.Written.SequenceEqual(table.Cells.Table.Names)
            ? Header
            : _choosers.Select(column => column.WhySkipped(row)).FirstOrDefault(why => why is not null);
        if (reason is not null)
        {
            return new(row.Line, reason);
        }

        // Where the columns are a kind's fields, a task may well be called sum.
        return table.Layout.KeepsOthers && !_hasPlaces ? null : KindOf(row, [.. row.Written.Where(cell => cell != "")]);
    }

    private SkippedRow? KindOf(TableRow row, string[] cells)
    {
        // Any first word passes for the name of a depot.
        bool isPlaced = _places.Any(place => place.Peek(row) is { } value
            && (value.GetValueKind() != JsonValueKind.String || row.Written[place.Place] != cells.FirstOrDefault()));
        Match total = Total().Match(cells.FirstOrDefault(""));
        bool isNamed = cells.Any(cell => char.IsLetter(cell[0])) || table["name"]?.TextIn(row) is not (null or "");
        if (total.Success
            ? (!isPlaced && (_hasPlaces || total.Length == cells[0].Length)) || IsSum(row) || SumsDegrees(row)
            : !isPlaced && !isNamed && (_hasPlaces || table["name"] is not null) && IsSum(row))
        {
            return new(row.Line, Sum);
        }

        if (isPlaced)
        {
            return null;
        }

        if (IsUnknownTotal(row, cells))
        {
            string label = Array.Find(cells, cell => !IsNumber(cell)) ?? cells[0];
            return new(row.Line, Sum, (label, "if it is none, move it up"));
        }

        if (cells is [] || Footer().IsMatch(cells[0]))
        {
            return new(row.Line, Foot);
        }

        // A name alone can be a vehicle, or an order that lacks its place.
        bool isApart = _kept is [.., var last] && cells is [{ Length: > 1 } text, ..]
            && (row.Line > last.Line + 1 || (_hasPlaces && text.Contains(' ', StringComparison.Ordinal)))
            && !last.Written.Any(cell => cell.StartsWith(text[..2], StringComparison.Ordinal));
        bool isPlainList = columns.Length < 2 && !table.Language.IsForeignTable;
        if (isPlainList || cells.Distinct().Count() > 1 || !(isApart || cells[0].Count(' ') > 3))
        {
            return null;
        }

        return new(row.Line, Foot, (cells[0], "if it is none, fill in its row"));
    }

    // A word with a digit is more likely the id of a row that lacks its place.
    private bool IsUnknownTotal(TableRow row, string[] cells)
    {
        string[] labels = Array.FindAll(cells, cell => !IsNumber(cell));
        if (!IsNearEnd(row) || labels.Any(label => label.Split(' ')[0].Any(char.IsDigit)))
        {
            return false;
        }

        // Until the places are known, only its empty cells tell a total from an order.
        bool lacksPlace = _hasPlaces || (table.Cells.Table.HasProblems && cells.Length < row.Cells.Count);
        bool isBelowPlaces = lacksPlace && table.Layout.Loads is not [] && !Rows.TakeLast(LastRows).Any(
            other => other.Line > row.Line && _places.Any(place => place.Peek(other) is not null));
        if (isBelowPlaces && HasMostlySums(row))
        {
            return true;
        }

        return row == Rows[^1] && labels is [var word] && word == cells[0] && !word.Any(char.IsDigit)
            && IsSum(row) && table.Language.IsForeignTable;
    }

    private bool IsSum(TableRow row) => IsNearEnd(row) && columns.Any(column =>
        column.Field.Form == CellForm.Number && AddsUp(row, one => (double?)(column.Peek(one) as JsonValue), Exact));

    /// <summary>Whether at least half of a row's cells after its label are the sums of their columns, whose meanings
    /// and notations may be unknown.</summary>
    private bool HasMostlySums(TableRow total)
    {
        static double? NumberIn(string cell, TableLocale locale) =>
            locale.Number(ColumnReader.Split(ForeignCell.Rewrite(cell)).Number, isWhole: false);
        int[] filled = [.. Enumerable.Range(0, total.Cells.Count).Where(place => total.Written[place] != "")];
        int sums = filled.Count(
            place => Locales.Any(locale => AddsUp(total, row => NumberIn(row.Cells[place], locale), Rounded)));
        return sums > 0 && 2 * sums >= filled.Length - 1;
    }

    private bool AddsUp(TableRow total, Func<TableRow, double?> numberIn, double tolerance) =>
        numberIn(total) is > 0 and var sum && new[] { _kept, _items }.Any(
            parts => parts.Count > 1 && Math.Abs(parts.Sum(row => numberIn(row) ?? 0) - sum) < tolerance * sum);

    // A spreadsheet adds up any column of numbers, and shows the sum with fewer digits.
    private bool SumsDegrees(TableRow row) => _kept.Count > 1 && IsNearEnd(row)
        && Array.FindAll(_places, place => place.Field.Form == CellForm.Degrees) is [_, ..] degrees
        && degrees.All(column => ColumnReader.NumberOf(row.Cells[column.Place]) is { } sum
            && Math.Abs(_kept.Sum(other => (double?)column.Peek(other) ?? 0) - sum) < 0.1);

    private bool IsNearEnd(TableRow row) => Rows.TakeLast(LastRows).Contains(row);

    public static bool IsUnit(string cell) => cell == "°" || Quantity.Of(ColumnTitle.Fold(cell)) is not null;

    public static bool IsNumber(string cell) => cell.TrimStart('-') is [>= '0' and <= '9', ..];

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
