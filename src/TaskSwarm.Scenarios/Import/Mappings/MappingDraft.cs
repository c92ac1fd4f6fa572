using TaskSwarm.Scenarios.Import.Inference;

namespace TaskSwarm.Scenarios.Import.Mappings;

/// <summary>The mapping of tables that were refused, for the user to fill in. What is open in them stays open until
/// it is edited, so that a question does not count as answered.</summary>
internal static class MappingDraft
{
    public const string Instructions = """
        # Replace each "todo" with a field or "ignore". A unit and translations of cells may follow the field, as in
        # kg:lb, type:Retrait=pickup or status:Annulé=skip.

        """;

    private const int MaxSamples = 3;

    /// <summary>So few different cells may be words to translate, and are all shown.</summary>
    private const int MaxWords = 6;

    /// <summary>The same for texts that repeat or that only some rows have, such as states and remarks.</summary>
    private const int MaxRemarks = 30;

    /// <summary>The section of a table; empty if it has no columns.</summary>
    public static string Of(TableMapper mapper)
    {
        if (mapper.Titles is [])
        {
            return "";
        }

        IEnumerable<ColumnMapping> At(string title, int column) => mapper.IsOpen(column)
            ? [WithHelp(new(title, ToDoFor(mapper.MappingsAt(column)[0]), []), mapper, column)]
            : mapper.MappingsAt(column);
        TableMapping draft = mapper.Source with
        {
            Columns = [.. mapper.Titles.SelectMany(At)],
            Confirmed = [.. (mapper.Declared?.Confirmed ?? []).Union(mapper.SkippedRows)],
        };
        return MappingFile.Write(draft, mapper.File);
    }

    /// <summary>Opens a table that no reader has got to, so that it has a section too.</summary>
    public static TableMapper Open(TableMappings mappings, string purpose, string path, IReadOnlyList<string> fields)
    {
        TableMapper mapper = mappings.Begin(purpose, path);

        // A pipe has no length, and cannot be read again.
        if (mapper.Declared is null && File.Exists(path) && new FileInfo(path).Length > 0
            && InstanceFile.ReadContent(path, out _, TableFile.MaxBytes) is { } bytes
            && mapper.Open(bytes, []) is { } table)
        {
            mapper.Begin(table.Names, fields);
        }

        return mapper;
    }

    /// <summary>An entry with some cells of its column, and every field that they could be.</summary>
    public static ColumnMapping WithHelp(ColumnMapping entry, TableMapper mapper, int column)
    {
        string[] possible =
        [
            .. entry.Field.Others.Select(other => other.Word).Prepend(entry.Field.Word)
                .Concat(mapper.Reading?.FieldsFor(column) ?? mapper.Fields)
                .Except([TableMapper.Ignored, TableMapper.ToDo]),
        ];
        bool hasLikelyField = possible is not [] && entry is not { IsIgnored: true, Field.Basis: Basis.Proven };
        return entry with
        {
            Samples = SamplesOf(mapper, column),
            Possible = possible,
            Unread = hasLikelyField ? mapper.Reading?.Unread.Of(column, possible[0]) ?? [] : [],
        };
    }

    /// <summary>Keeps the fields that the warnings offer, which are the likeliest.</summary>
    private static Choice ToDoFor(ColumnMapping entry) => entry.Field with { Word = TableMapper.ToDo };

    private static string SamplesOf(TableMapper mapper, int column)
    {
        string[] cells = mapper.Reading?.ContentOf(column).Texts
            ?? [.. mapper.FirstRows.Select(row => row.ElementAtOrDefault(column) ?? "").Except([""])];
        bool areRemarks = mapper.Reading is { } table && table.ContentOf(column).Kind == CellKind.Text
            && cells.Length < table.Rows.Count;
        IEnumerable<string> shown = cells.Length > (areRemarks ? MaxRemarks : MaxWords)
            ? cells.Take(MaxSamples).Select(cell => InstanceText.Quoted(cell)).Append("...")
            : cells.Select(cell => InstanceText.Quoted(cell));
        return cells is [] ? "no cells" : $"cells: {string.Join(", ", shown)}";
    }
}
