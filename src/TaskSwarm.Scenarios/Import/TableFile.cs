using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Import;

/// <summary>Reads tables of every common form: text with separators, Excel workbooks, JSON, JSON Lines and GeoJSON.
/// </summary>
public static class TableFile
{
    /// <summary>Cells of a workbook or of JSON, where empty ones take memory but no room in the file.</summary>
    private const int MaxCells = 10_000_000;

    /// <summary>Bytes of a table that are read at most: 200,000 orders with twenty columns.</summary>
    private const int MaxBytes = 64 * 1024 * 1024;

    /// <summary>Rows of a table: no list of a scenario is longer.</summary>
    private const int MaxRows = 200_000;

    /// <summary>The limit on rows, including titles and the header.</summary>
    private const int MaxRowsRead = MaxRows + TextTable.TitleRows;

    private const int LongestLine = 4 << 20;

    /// <summary>Reads a table with all its columns; null if errors were reported.</summary>
    /// <param name="path">The file.</param>
    /// <param name="problems">Receives errors.</param>
    /// <param name="notes">Receives what was guessed or left out.</param>
    /// <param name="sheet">The sheet of a workbook, by its name or its number from 1; or a list in JSON.</param>
    /// <param name="fit">How well a table's columns fit, 0 for not at all. Unless a sheet is named, the first visible
    /// one of those that fit best is read.</param>
    public static TextTable? Open(
        string path, List<Problem> problems, ICollection<string> notes, string? sheet = null,
        Func<TextTable, int>? fit = null)
    {
        if (InstanceFile.ReadContent(path, out Problem? error, MaxBytes) is { } bytes)
        {
            return Open(path, bytes, [], problems, notes, sheet, fit);
        }

        problems.Add(error!);
        return null;
    }

    /// <summary>The same for the content of a file; see <see cref="TableLayout.Unnamed"/>. A text whose rows
    /// do not become a list of a scenario may have more of them.</summary>
    public static TextTable? Open(
        string path, byte[] bytes, IReadOnlyList<string> unnamed, List<Problem> problems,
        ICollection<string>? notes = null, string? sheet = null, Func<TextTable, int>? fit = null,
        bool hasRowLimit = true)
    {
        int FitOf(RawRow[] head) => TextTable.OpenAny(path, () => head, []) is { } table ? fit?.Invoke(table) ?? 1 : -1;
        try
        {
            string start = TextBytes.Decode(bytes.AsSpan(0, Math.Min(bytes.Length, 4096))).TrimStart();
            FileFormat? format = start is ['<', ..] ? FileFormat.Of(start) : FileFormat.OfBinary(bytes);

            // As a table of places, which may lack a header, a log is the track that was flown.
            format ??= unnamed is [] ? FileFormat.OfFlight(start) : null;
            if (format is not null && format != FileFormat.Excel)
            {
                throw new InputException([format.InsteadOf("a table as CSV, .xlsx, JSON or GeoJSON", path)]);
            }

            RawRow[]? rows = null;
            if (format is not null || IsWorkbook(path))
            {
                rows = Workbook.Read(path, bytes, notes ?? [], sheet, FitOf);
            }
            else if (start is ['{' or '[', ..])
            {
                rows = JsonTable.Read(path, bytes, notes ?? [], sheet, FitOf);
            }

            if (rows is not null)
            {
                return TextTable.OpenAny(path, () => rows, problems);
            }

            int lines = 0;
            foreach (Range line in ((ReadOnlySpan<byte>)bytes).SplitAny("\r\n"u8))
            {
                lines += bytes.AsSpan(line).Length <= LongestLine ? 1 : throw new InputException(
                    path, "a longer line", Invariant($"lines of at most {LongestLine >> 20} MB"));
            }

            if (hasRowLimit && lines > MaxRowsRead)
            {
                CheckSize(path, CsvText.Rows(() => TextBytes.Reader(bytes), ",")
                    .Where(row => row.Cells.Any(cell => cell.Any(char.IsLetterOrDigit)))
                    .Take(MaxRowsRead + 1).Count());
            }

            return TextTable.OpenAny(path, TextBytes.Decode(bytes, path, notes), problems, unnamed);
        }
        catch (InputException e)
        {
            problems.AddRange(e.Problems);
            return null;
        }
    }

    /// <summary>Whether a file's name is that of a workbook.</summary>
    public static bool IsWorkbook(string path) =>
        Path.GetExtension(PackedFile.InnerName(path)).ToUpperInvariant() is ".XLSX" or ".XLSM";

    internal static bool EndsWithIgnoringCase(this string path, string ending) =>
        path.EndsWith(ending, StringComparison.OrdinalIgnoreCase);

    /// <summary>The cell for a value that is known to be a number: <c>1.234</c> gets a fourth decimal, so that its
    /// point cannot pass for a separator of thousands.</summary>
    internal static string CellOf(string number) =>
        number.TrimStart('-') is [not '0', .., '.', _, _, _] and { Length: <= 7 } digits
        && digits[^3..].All(char.IsAsciiDigit) ? number + "0" : number;

    /// <exception cref="InputException">The table is too large.</exception>
    internal static void CheckSize(string path, int rows, long cells = 0)
    {
        if (rows > MaxRowsRead || cells > MaxCells)
        {
            (string what, int max) = rows > MaxRowsRead ? ("rows", MaxRows) : ("cells", MaxCells);
            throw new InputException(path, $"more {what}", Invariant($"at most {max}"));
        }
    }
}
