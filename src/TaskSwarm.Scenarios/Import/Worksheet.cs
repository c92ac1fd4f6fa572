using System.Globalization;
using System.Xml;
using TaskSwarm.Kernel;

namespace TaskSwarm.Scenarios.Import;

/// <summary>Reads the rows of one sheet of a workbook, without the rows and columns that are empty.</summary>
internal sealed class Worksheet(Workbook book)
{
    /// <summary>The marks by which the user can have rows skipped.</summary>
    public const string Hidden = "hidden";

    /// <inheritdoc cref="Hidden"/>
    public const string Struck = "struck";

    public const string SkipOption = "--skip-rows";

    /// <summary>Rows that are read to choose a sheet. Merged cells are listed behind the last.</summary>
    private const int HeadRows = 2000;

    /// <summary>Stands for the result of a formula that was never calculated, so that it passes for no empty cell.
    /// </summary>
    private const string NoValue = "=formula without a value";

    private static readonly CellFormat General = new("General", false);

    private readonly List<(int Line, List<(int Column, string Text, bool IsStruck)> Cells)> _rows = [];
    private readonly List<((int Line, int Column) From, (int Line, int Column) To)> _merged = [];
    private readonly HashSet<int> _hidden = [];
    private readonly HashSet<int> _filled = [];
    private readonly HashSet<int> _columns = [];

    public RawRow[] Head(string? part) => Rows(book.Elements(part).TakeWhile(_ => _rows.Count <= HeadRows));

    public RawRow[] Read(string? part, TableMapper mapper)
    {
        RawRow[] rows = Rows(book.Elements(part));
        HashSet<int> struck = [.. _rows.Where(row => IsStruck(row.Cells)).Select(row => row.Line)];
        HashSet<int> corrected = [.. _rows.Where(row => row.Cells.Exists(c => c.IsStruck)).Select(row => row.Line)];
        corrected.ExceptWith(struck);
        (string Mark, string Name, HashSet<int> Lines)[] marked =
            [(Hidden, "hidden rows", _hidden), (Struck, "struck-out rows", struck)];
        foreach ((string mark, string name, HashSet<int> lines) in marked.OrderBy(one => !IsSkipped(one.Mark)))
        {
            if (!IsSkipped(mark))
            {
                string option = mapper.SkippedMarks is null ? "" : $"{SkipOption} {mark} skips them, or ";
                string remedy = option + "delete those that do not count";
                Note(row => lines.Contains(row.Line), $"{name} are read too", remedy);
            }
            else if (rows.Select(row => row.Line).Intersect(lines).ToArray() is [_, ..] skipped)
            {
                mapper.NoteAlways($"{mapper.File}: skipped the {name}: {Listing.Some(skipped)}");
                rows = Array.FindAll(rows, row => !lines.Contains(row.Line));
            }
        }

        Note(row => corrected.Contains(row.Line), "struck-out cells are read too", "clear those that do not count");
        Note(row => _filled.Contains(row.Line), "merged cells count in each of their rows", "split those with sums");
        Note(row => row.Cells.Contains(NoValue), "formulas have no values", "save it in Excel or LibreOffice");
        return rows;

        bool IsSkipped(string mark) => mapper.SkippedMarks?.Contains(mark) == true;

        void Note(Predicate<RawRow> applies, string fact, string remedy)
        {
            if (Array.FindAll(rows, applies) is [_, ..] all)
            {
                mapper.Assume("", fact, remedy, all.Select(row => row.Line));
            }
        }
    }

    /// <summary>People strike out a row's first cell, or all but a remark.</summary>
    private static bool IsStruck(List<(int Column, string Text, bool IsStruck)> cells) =>
        cells[0].IsStruck || 2 * cells.Count(cell => cell.IsStruck) > cells.Count;

    /// <summary>Row and column of a name such as <c>B7</c>, both from 1.</summary>
    private static (int Line, int Column) PlaceOf(string name)
    {
        int letters = 0;
        int column = 0;
        for (; letters < name.Length && char.IsAsciiLetter(name[letters]); letters++)
        {
            column = (26 * column) + char.ToUpperInvariant(name[letters]) - 'A' + 1;
        }

        return (int.TryParse(name.AsSpan(letters), out int line) ? line : 0, column);
    }

    private RawRow[] Rows(IEnumerable<XmlReader> elements)
    {
        int line = 0;
        int column = 0;
        int cells = 0;
        foreach (XmlReader xml in elements)
        {
            if (xml.LocalName == "c")
            {
                column = xml["r"] is { } name ? PlaceOf(name).Column : column + 1;
                if (TextIn(xml, out bool isStruck) is { Length: > 0 } text)
                {
                    Add(line, column, text, isStruck);
                    TableFile.CheckSize(book.File, _rows.Count, Math.Max(++cells, (long)_rows.Count * _columns.Count));
                }
            }
            else if (xml.LocalName == "row")
            {
                line = xml["r"] is { } number ? XmlConvert.ToInt32(number) : line + 1;
                column = 0;
                _ = (xml["hidden"] is "1" or "true" || xml["ht"] == "0") && _hidden.Add(line);
            }
            else if (xml.LocalName == "mergeCell" && xml["ref"]?.Split(':') is [var from, var to])
            {
                _merged.Add((PlaceOf(from), PlaceOf(to)));
            }
        }

        int[] columns = [.. _columns.Order()];
        RawRow[] rows = [.. _rows.Select(row =>
        {
            string[] texts = Array.ConvertAll(columns, _ => "");
            foreach ((int at, string text, _) in row.Cells)
            {
                texts[Array.BinarySearch(columns, at)] = text;
            }

            return new RawRow(row.Line, texts);
        })];
        return Unmerged(rows, columns);
    }

    private void Add(int line, int column, string text, bool isStruck)
    {
        if (_rows is [] || _rows[^1].Line != line)
        {
            _rows.Add((line, new(_columns.Count)));
        }

        _rows[^1].Cells.Add((column, text, isStruck));
        _columns.Add(column);
    }

    private string TextIn(XmlReader cell, out bool isStruck)
    {
        string? type = cell["t"];
        string? style = cell["s"];
        string? value = book.ValueIn(cell, out isStruck);
        isStruck |= (int.TryParse(style ?? "0", out int format) && book.StruckFormats.Contains(format))
            || (type == "s" && int.TryParse(value, out int shared) && book.StruckTexts.Contains(shared));
        return (type, value) switch
        {
            ("str", null) or (_, "") => "",
            (_, null) => NoValue,
            ("s", var index) => book.Texts[XmlConvert.ToInt32(index)],
            ("b", var truth) => truth is "1" or "true" ? bool.TrueString : bool.FalseString,
            ("d", [_, _, _, _, '-', .., not 'Z'] date) =>
                date.Replace("T00:00:00", "", StringComparison.Ordinal).Replace('T', ' ').Split('.')[0],
            (null or "n", var text) when double.TryParse(
                text, NumberStyles.Float, CultureInfo.InvariantCulture, out double number) =>
                (book.Formats.ElementAtOrDefault(XmlConvert.ToInt32(style ?? "0")) ?? General).TextOf(number),
            (_, var text) => text,
        };
    }

    /// <summary>Gives the value of a merged cell to each of its rows, and makes one row of a header of two.</summary>
    private RawRow[] Unmerged(RawRow[] rows, int[] columns)
    {
        static bool IsName(string cell) => cell.Length == 0 || (!char.IsDigit(cell[0]) && cell.Any(char.IsLetter));
        static bool IsWide(RawRow row) => row.Cells.Count(cell => cell.Length > 0) > 2;
        int[] lines = Array.ConvertAll(rows, row => row.Line);

        // The header is the last of the rows of names that come first; a title may stand beside a date.
        int header = Array.FindIndex(rows, row => !row.Cells.All(IsName) && IsWide(row)) - 1;
        string?[] groups = new string?[columns.Length];
        foreach (((int top, int left), (int bottom, int right)) in _merged)
        {
            int row = Array.BinarySearch(lines, top);
            int column = Array.BinarySearch(columns, left);
            if (row < 0 || column < 0)
            {
                continue;
            }

            for (int below = row + 1; below < rows.Length && lines[below] <= bottom; below++)
            {
                rows[below].Cells[column] = rows[row].Cells[column];
                _ = below != header && _filled.Add(lines[below]);
            }

            for (int c = column; row == header - 1 && c < columns.Length && columns[c] <= right; c++)
            {
                groups[c] = rows[row].Cells[column];
            }
        }

        if (groups.All(group => group is null) || lines[header - 1] + 1 != lines[header]
            || !rows[header - 1].Cells.All(IsName) || rows.Take(header - 1).Any(IsWide))
        {
            return rows;
        }

        string[] above = rows[header - 1].Cells;
        string[] names = rows[header].Cells;
        string NameOf(string name, int column) => (groups[column] ?? above[column]) switch
        {
            var group when name.Length == 0 || name == group => above[column],
            var group => $"{group} {name}".Trim(),
        };
        return above.Count(cell => cell.Length > 0) == 1 && groups[0] is not null
            ? rows
            : [new RawRow(lines[header], [.. names.Select(NameOf)]), .. rows[(header + 1)..]];
    }
}
