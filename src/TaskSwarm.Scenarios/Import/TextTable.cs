using System.Globalization;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import.Inference;
using TaskSwarm.Scenarios.Import.Mappings;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Import;

/// <summary>
/// A table of text as spreadsheets and databases write it: with commas, semicolons or tabs, with quotes, title rows and
/// empty rows, columns in any order and beside others. How numbers and dates are written is decided by the whole table.
/// </summary>
public sealed class TextTable
{
    /// <summary>The header is among this many first rows.</summary>
    public const int TitleRows = 20;

    private const int RowsShown = 5;

    private static readonly TableLocale NoLocale = new(null, null);
    private static readonly TableLocale DecimalComma = new(true, null);

    private readonly string _file;
    private readonly Func<IEnumerable<RawRow>> _rows;
    private readonly int _titles;
    private readonly int _width;
    private readonly bool?[] _serialDates;
    private readonly bool?[] _pointsInThousands;
    private readonly int[] _places;
    private readonly string[] _names;
    private readonly List<Problem> _problems;

    private TextTable(
        string file, Func<IEnumerable<RawRow>> rows, int titles, int[] places, string[] names, List<Problem> problems)
    {
        _file = file;
        _rows = rows;
        _titles = titles;
        _places = places;
        _names = names;
        _problems = problems;
        _serialDates = new bool?[places.Length];
        _pointsInThousands = new bool?[places.Length];
        _width = rows().ElementAt(titles - 1).Cells.Length;
    }

    /// <summary>The names of the columns, as they were asked for or as the file has them.</summary>
    public IReadOnlyList<string> Names => _names;

    /// <summary>The rows that are not empty, until there are too many errors.</summary>
    public IEnumerable<TableRow> Rows =>
        Records().TakeWhile(_ => _problems.Count < InstanceLimits.MaxErrors).Where(FitsNames).Select(ToRow);

    /// <summary>What separates the cells; null unless it is a text.</summary>
    public string? Separator { get; internal set; }

    /// <summary>Whether a problem has been reported.</summary>
    public bool HasProblems => _problems.Count > 0;

    internal int HeaderLine => _rows().ElementAt(_titles - 1).Line;

    internal TableMapper Mapper { get => field ??= new TableMapper("", _file); private init; }

    internal TableLocale Locale => field ??= TableLocale.Of(AllCells);

    /// <summary>How numbers are written. Stops at the first unambiguous number, whereas <see cref="Locale"/> may read
    /// the whole table.</summary>
    private TableLocale NumberLocale => field ??= AllCells.Where(HasMarks).Select(cell => TableLocale.Of([cell]))
        .FirstOrDefault(locale => locale.HasDecimalComma is not null, NoLocale);

    private IEnumerable<string> AllCells => Records().SelectMany(row => ToRow(row).Cells);

    /// <summary>A table with the columns of the first header that the file has; otherwise reports an error and returns
    /// null.</summary>
    /// <param name="file">The file's name, for messages.</param>
    /// <param name="text">Its text.</param>
    /// <param name="problems">Receives errors.</param>
    /// <param name="expected">What would be right, for the error.</param>
    /// <param name="headers">The names of the columns; case does not matter.</param>
    public static TextTable? Open(
        string file, string text, List<Problem> problems, string expected, params string[][] headers) =>
        Open(file, () => new StringReader(text), problems, expected, headers);

    /// <summary>The same for a text that is too long for a string; rows are read on demand. <paramref name="text"/>
    /// opens the text at its start, and is called several times.</summary>
    public static TextTable? Open(
        string file, Func<TextReader> text, List<Problem> problems, string expected, params string[][] headers)
    {
        ArgumentNullException.ThrowIfNull(text);
        ArgumentNullException.ThrowIfNull(problems);
        IEnumerable<TextTable> tables =
            from separator in CsvText.Separators
            from row in CsvText.Rows(text, separator[0]).Take(TitleRows).Index()
            from names in headers
            let places = Array.ConvertAll(names, name => PlaceIn(row.Item.Cells, name))
            where !places.Contains(-1)
            select new TextTable(file, () => CsvText.Rows(text, separator[0]), row.Index + 1, places, names, problems);
        if (tables.FirstOrDefault() is { } table)
        {
            return table;
        }

        string first = TextBytes.Lines(text).Select(line => line.Text.TrimEnd()).FirstOrDefault("");
        problems.Add(new Problem(new SourcePlace(file, 1, 1), "first line", InstanceText.Quoted(first), expected));
        return null;
    }

    /// <summary>A table from <c>Open</c> with further columns after its own: those of some names that the file has.
    /// </summary>
    public TextTable Including(IEnumerable<string> names)
    {
        string[] header = _rows().ElementAt(_titles - 1).Cells;
        string[] all = [.. _names, .. names.Where(name => PlaceIn(header, name) >= 0)];
        return new TextTable(
            _file, _rows, _titles, Array.ConvertAll(all, name => PlaceIn(header, name)), all, _problems);
    }

    /// <summary>A table with all columns of some rows, which each call of <paramref name="rows"/> reads again.
    /// </summary>
    internal static TextTable? Of(
        TableMapper mapper, Func<IEnumerable<RawRow>> rows, TableMapping? declared, List<Problem> problems)
    {
        int titles = HeaderInference.HeaderOf(rows(), declared);
        if (titles < 0)
        {
            problems.Add(new Problem(
                new(mapper.Path, 0, 0), "first row", "no names of columns", "a table whose first row names them"));
            return null;
        }

        (titles, string[] header) = TwoRowHeader.Join(rows(), titles, mapper.Declared);

        // Before the first title stand row numbers. Later columns without one are called by their own number.
        RawRow[] first = [.. rows().Skip(titles).Take(Math.Max(1, TitleRows - titles))];
        int[] places = [.. Enumerable.Range(0, Array.FindLastIndex(header, HasText) + 1)
            .SkipWhile(i => !HasText(header[i]))
            .Where(i => first.Any(row => HasText(row.Cells.ElementAtOrDefault(i) ?? "")))];
        string[] called = Array.ConvertAll(places, i => HasText(header[i]) ? header[i] : Invariant($"#{i + 1}"));
        mapper.Source = mapper.Source with { HeaderRow = first[0].Line };
        var table = new TextTable(mapper.Path, rows, titles + 1, places, called, problems) { Mapper = mapper };
        mapper.FirstRows = [.. first.Skip(1).Take(RowsShown).Select(row => table.ToRow(row).Cells)];
        return table;
    }

    /// <summary>The lines with text in a column that is not among <see cref="Names"/>, row numbers apart.</summary>
    internal IEnumerable<int> LinesWithUntitledCells()
    {
        int[] untitled = [.. Enumerable.Range(0, _width).Skip(_places.Min()).Except(_places)];
        return untitled is [] ? [] : Records()
            .Where(row => untitled.Any(i => i < row.Cells.Length && HasText(row.Cells[i]))).Select(row => row.Line);
    }

    internal void Refuse(params IEnumerable<Problem> problems) => _problems.AddRange(problems);

    /// <summary>A column's number in the file, empty ones counted: <c>#4</c>.</summary>
    internal string NumberOf(int column) => Invariant($"#{_places[column] + 1}");

    /// <summary>The cells of one line.</summary>
    public static string[] CellsOf(string line, char separator)
    {
        ArgumentNullException.ThrowIfNull(line);
        return line.Contains('"', StringComparison.Ordinal)
            ? CsvText.Rows(line, $"{separator}").FirstOrDefault().Cells ?? []
            : line.Split(separator, StringSplitOptions.TrimEntries);
    }

    private static int PlaceIn(string[] header, string name) =>
        Array.FindIndex(header, cell => TableColumn.IsSame(TableColumn.Fold(cell), TableColumn.Fold(name)));

    private static bool HasText(string cell) => cell.Length > 0;

    private static bool HasMarks(string cell) => cell.AsSpan().ContainsAny('.', ',');

    /// <summary>The number in a cell; null if it is invalid or ambiguous. Other cells are read only to resolve an
    /// ambiguity.</summary>
    public double? NumberIn(string cell, bool isWhole)
    {
        if (long.TryParse(cell, NumberStyles.None, CultureInfo.InvariantCulture, out long digits))
        {
            return digits;
        }

        if (cell is [_, _, _, _, '-', _, _, '-', ..])
        {
            return null;
        }

        return (HasMarks(cell) ? NumberLocale : NoLocale).Number(cell, isWhole);
    }

    /// <summary>The integer in a cell of a column of integers; null if it is invalid. If no cell shows the decimal
    /// separator, a value such as <c>2.396</c> means that the column has points as thousands separators.</summary>
    internal double? WholeIn(string cell, int column) =>
        cell.Contains('.', StringComparison.Ordinal) && NumberLocale.HasDecimalComma is null
        && (_pointsInThousands[column] ??= CellsIn(column).Any(
            other => NoLocale.Number(other, isWhole: true) is null && DecimalComma.Number(other, isWhole: true) > 0))
            ? DecimalComma.Number(cell, isWhole: true)
            : NumberIn(cell, isWhole: true);

    /// <summary>The date in a cell; null if it is invalid or ambiguous.</summary>
    internal DateTimeOffset? DateIn(string cell) =>
        (TableLocale.IsDateInAnyOrder(cell) ? Locale : NoLocale).Date(cell);

    /// <summary>Reports an error in a line, or else in the header.</summary>
    internal void Refuse(int? line, string column, string found, string expected, string? hint) =>
        _problems.Add(new Problem(PlaceOf(line ?? HeaderLine), column, found, expected, hint));

    /// <summary>Whether all numbers of a column could be dates of 2009 to 2036 as spreadsheets count them, in days and
    /// with more decimals than seconds would have.</summary>
    internal bool HasSerialDates(int column) => _serialDates[column] ??=
        CellsIn(column).All(cell => NumberIn(cell, isWhole: false) is > 40_000 and < 50_000)
        && CellsIn(column).Any(cell => cell.Length > "45000.000".Length);

    /// <summary>The place of a line of the table's file.</summary>
    public SourcePlace PlaceOf(int line) => new(_file, line, 1);

    private IEnumerable<RawRow> Records() => _rows().Skip(_titles).Where(row => Array.Exists(row.Cells, HasText));

    private IEnumerable<string> CellsIn(int column) => Records().Select(row => ToRow(row).Cells[column]);

    private TableRow ToRow(RawRow row)
    {
        string[] cells = new string[_places.Length];
        for (int column = 0; column < cells.Length; column++)
        {
            int place = _places[column];
            cells[column] = Mapper.Translated(column, place < row.Cells.Length ? Plain(row.Cells[place]) : "");
        }

        return new TableRow(this, row.Line, cells);
    }

    /// <summary>A cell with its no-break spaces replaced by ordinary ones.</summary>
    private static string Plain(string cell) => cell.Replace('\u00A0', ' ').Replace('\u202F', ' ').Trim();

    /// <summary>Refuses a row with more cells than there are columns: some of them are in the wrong one.</summary>
    private bool FitsNames(RawRow row)
    {
        int width = Array.FindLastIndex(row.Cells, HasText) + 1;
        if (width > _width)
        {
            Refuse(
                row.Line, "row", Invariant($"{width} cells"), Invariant($"{_width}, one for each column"),
                $"the row has {(width == _width + 1 ? "a cell" : "cells")} too many: "
                + "a text or number with the separator in it needs quotation marks");
        }

        return width <= _width;
    }
}

/// <summary>A row of a file, before the columns are known.</summary>
internal readonly record struct RawRow(int Line, string[] Cells)
{
    /// <summary>The number of cells with text.</summary>
    public int Filled => Cells.Count(cell => cell.Length > 0);
}

/// <summary>A row of a table.</summary>
/// <param name="Table">The table.</param>
/// <param name="Line">Its line in the file.</param>
/// <param name="Cells">The texts of the columns that were asked for; empty where the row is too short.</param>
public readonly record struct TableRow(TextTable Table, int Line, IReadOnlyList<string> Cells)
{
    /// <summary>Characters before the exponent of a long number that a spreadsheet has saved: <c>1.71539E+12</c>.
    /// </summary>
    private const int RoundedLength = 7;

    /// <summary>Its cells before the user's translations, for messages and copies.</summary>
    internal IReadOnlyList<string> Written { get => field ?? Cells; init; }

    /// <summary>The same row with what a cell means in place of what is written there.</summary>
    internal TableRow With(int column, string cell)
    {
        string[] cells = [.. Cells];
        cells[column] = cell;
        return this with { Cells = cells, Written = Written };
    }

    /// <summary>The number in a cell, from 0 to a maximum; otherwise reports an error and returns 0.</summary>
    public double Number(int column, double max) =>
        Read(column, max, isWhole: false, Invariant($"a number from 0 to {max}"));

    /// <summary>The whole number in a cell, from 0 to a maximum; otherwise reports an error and returns 0.</summary>
    public int Whole(int column, int max) =>
        (int)Read(column, max, isWhole: true, Invariant($"a whole number from 0 to {max}"));

    /// <summary>The instant in a cell: a date with time, or a number as <see cref="ClockCell.Counted"/> reads it;
    /// otherwise reports an error and returns zero.</summary>
    public SimTime Instant(int column)
    {
        string text = Cells[column];
        if (Table.NumberIn(text, isWhole: false) is double number && ClockCell.Counted(number) is SimTime instant)
        {
            if (Table.HasSerialDates(column))
            {
                Refuse(column, "a date with time: these numbers may be the days of a spreadsheet, or seconds");
            }
            else if (number >= 1e9 && text.IndexOf("E+", StringComparison.Ordinal) is > 0 and <= RoundedLength)
            {
                Refuse(column, "all digits of the time: a spreadsheet has rounded it; format the column as a number");
            }

            return instant;
        }

        if (Table.DateIn(text) is DateTimeOffset at)
        {
            return new SimTime(at.UtcTicks / TimeSpan.TicksPerMicrosecond);
        }

        Refuse(column, TableLocale.IsDateInAnyOrder(text)
            ? "a date whose day and month cannot be confused, such as 2024-05-10"
            : "a date with time, or a number of seconds");
        return SimTime.Zero;
    }

    /// <summary>Reports an error in a cell.</summary>
    public void Refuse(int column, string expected) =>
        Table.Refuse(Line, Table.Names[column], InstanceText.Quoted(Cells[column]), expected, null);

    private double Read(int column, double max, bool isWhole, string expected)
    {
        double? number = isWhole ? Table.WholeIn(Cells[column], column) : Table.NumberIn(Cells[column], isWhole);
        if (number is double value && value >= 0 && value <= max)
        {
            return value;
        }

        Refuse(column, TableLocale.IsNumberInTwoWays(Cells[column]) && Cells[column][^4] == ','
            ? $"{expected}, without a separator of thousands that could be a decimal comma"
            : expected);
        return 0;
    }
}
