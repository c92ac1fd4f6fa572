using System.Text;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import.Inference;
using TaskSwarm.Scenarios.Import.Mappings;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Import;

/// <summary>Finds the table in a file: its format, sheet and header, as a mapping declares them or as the content
/// shows.</summary>
internal sealed class TableSource(TableMapper mapper, List<Problem> problems)
{
    private const int LongestLine = 4 << 20;

    /// <summary>The first bytes, which tell the format.</summary>
    private const int Glance = 4096;

    public TableMapper Mapper => mapper;

    /// <summary>The sheet or list that the user wants, by its name or its number from 1.</summary>
    public string? Sheet { get => field ?? Declared?.Sheet?.Word; init; }

    /// <summary>How well the columns of a sheet fit, 0 for not at all.</summary>
    public Func<TextTable, int>? Fit { get; init; }

    /// <summary>Ranks the sheets that do not fit by their titles, the likeliest highest.</summary>
    public Func<TextTable, int>? FitOfCells { get; init; }

    /// <inheritdoc cref="TableLayout.Unnamed"/>
    public IReadOnlyList<string> Unnamed { get; init; } = [];

    public bool HasRowLimit { get; init; } = true;

    private string Path => mapper.Path;

    /// <summary>Sheet and header of a mapping do not hold for the same table in another format.</summary>
    private TableMapping? Declared =>
        (mapper.Declared?.Format ?? mapper.Source.Format) == mapper.Source.Format ? mapper.Declared : null;

    /// <summary>Null if errors were reported.</summary>
    public TextTable? Open(byte[] bytes)
    {
        try
        {
            string start = TextBytes.Decode(bytes.AsSpan(0, Math.Min(bytes.Length, Glance))).TrimStart();
            if (IsWorkbook(start, bytes))
            {
                return Open(TableMapping.Workbook, () => Workbook.Read(bytes, this));
            }

            byte[] text = TextBytes.IsUnicode(bytes) ? bytes : Encoding.UTF8.GetBytes(mapper.Decode(bytes));
            if (mapper.Source.Encoding is null or { Basis: Basis.Proven } && TextBytes.Guess(bytes) is { } guess)
            {
                bool canDeclare = mapper.CodePage is not null && mapper.Name != "";
                string other = canDeclare ? ", or write a line such as \"encoding: windows-1250\" in a --mapping" : "";
                mapper.Note($"{mapper.File}: {guess}{other}");
            }

            return start is ['{' or '[', ..]
                ? Open(TableMapping.Json, () => JsonTable.Read(text, this))
                : OfText(text);
        }
        catch (InputException e)
        {
            problems.AddRange(e.Problems);
            return null;
        }
    }

    /// <summary>How well a sheet fits by its first rows; -1 if it is no table.</summary>
    public int FitOf(RawRow[] head) => TableOf(head) is { } table ? Fit?.Invoke(table) ?? 1 : -1;

    /// <inheritdoc cref="FitOfCells"/>
    public int RankByCells(RawRow[] head) =>
        FitOfCells is not null && TableOf(head) is { } table ? FitOfCells(table) : 0;

    /// <summary>Records which of several sheets or lists is read.</summary>
    /// <param name="noun">What it is: a sheet, a hidden sheet or a list.</param>
    /// <param name="name">Its name.</param>
    /// <param name="rivals">The others that could as well be the table.</param>
    public void Record(string noun, string name, string[] rivals)
    {
        string sheet = $"the {noun} {InstanceText.Quoted(name)}";
        mapper.Note($"{mapper.File}: read {sheet}");
        mapper.Source = mapper.Source with
        {
            Sheet = rivals is []
                ? new Choice(name, Sheet is null ? Basis.Proven : Basis.Declared)
                : Choice.Assumed(name, $"only {sheet} is read", rivals.Select(other => (other, "reads that one"))),
        };
    }

    private TextTable? TableOf(RawRow[] head) =>
        TextTable.Of(new TableMapper(mapper.Name, Path, mapper.Declared), () => head, null, []);

    /// <exception cref="InputException">The file is of a format that holds no table.</exception>
    private bool IsWorkbook(string start, byte[] bytes)
    {
        FileFormat? format = start is ['<', ..] ? FileFormat.Of(start) : FileFormat.OfBinary(bytes);

        // As a table of places, which may lack a header, a log is the track that was flown.
        format ??= Unnamed is [] ? FileFormat.OfFlight(start) : null;
        return format is null || format == FileFormat.Excel
            ? format is not null || TableFile.IsWorkbook(Path)
            : throw new InputException([format.InsteadOf("a table as CSV, .xlsx, JSON or GeoJSON", Path)]);
    }

    private TextTable? Open(string format, Func<RawRow[]> read)
    {
        mapper.Source = mapper.Source with { Format = format };
        RawRow[] rows = read();
        return TextTable.Of(mapper, () => rows, Declared, problems);
    }

    private TextTable? OfText(byte[] bytes)
    {
        CheckSize(bytes);
        string text = TextBytes.Decode(bytes);
        string separator = HeaderInference.SeparatorOf(text, mapper.Declared?.Format);
        if (Unnamed.Count > 0 && text.AsSpan().TrimStart() is [(>= '0' and <= '9') or '-' or '+' or '.', ..])
        {
            return OfNumbers(text, separator);
        }

        mapper.Source = mapper.Source with { Format = TableMapping.TextFormats.GetValueOrDefault(separator, "csv") };
        var table = TextTable.Of(mapper, () => CsvText.Rows(text, separator), Declared, problems);
        table?.Separator = separator;
        return table;
    }

    /// <summary>In a list of numbers with another separator, commas are decimal commas.</summary>
    private TextTable? OfNumbers(string text, string likeliest)
    {
        string separator = CsvText.Separators.Skip(1)
            .FirstOrDefault(other => text.Contains(other, StringComparison.Ordinal), likeliest);
        int width = CsvText.Rows(text, separator).Take(TextTable.TitleRows).Max(row => row.Filled);
        string[] names = [.. Enumerable.Range(0, width).Select(i => Unnamed.ElementAtOrDefault(i) ?? $"no. {i + 1}")];
        return TextTable.Of(mapper, () => CsvText.Rows(text, separator).Prepend(new RawRow(0, names)), null, problems);
    }

    private void CheckSize(byte[] bytes)
    {
        int lines = 0;
        foreach (Range line in ((ReadOnlySpan<byte>)bytes).SplitAny("\r\n"u8))
        {
            int length = bytes.AsSpan(line).Length;
            if (length > LongestLine)
            {
                throw new InputException(Path, "a longer line", Invariant($"lines of at most {LongestLine >> 20} MB"));
            }

            lines += length > 0 ? 1 : 0;
        }

        if (HasRowLimit && lines > TableFile.MaxRowsRead)
        {
            TableFile.CheckSize(Path, CsvText.Rows(() => TextBytes.Reader(bytes), ',')
                .Where(row => row.Cells.Any(cell => cell.Any(char.IsLetterOrDigit)))
                .Take(TableFile.MaxRowsRead + 1).Count());
        }
    }
}
