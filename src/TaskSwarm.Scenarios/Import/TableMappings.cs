using System.Text.Json;
using System.Text.Json.Serialization;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios.Import.Encodings;
using TaskSwarm.Scenarios.Import.Mappings;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Import;

/// <summary>The mappings of all tables of one scenario: those that the user has declared, and those that were used.
/// </summary>
public sealed class TableMappings
{
    /// <summary>Its name among the files that a run stores and sends to other nodes.</summary>
    internal const string Companion = "(mappings)";

    private static readonly JsonSerializerOptions Whole = new() { RespectRequiredConstructorParameters = true };

    private readonly StoredMappings _stored;
    private readonly TableMapping[] _declared;
    private readonly OrderedDictionary<string, (string Purpose, TableMapper Mapper)> _mappers = [];

    /// <summary>Mappings of which nothing is declared.</summary>
    public TableMappings()
        : this("", "")
    {
    }

    /// <summary>The mappings that a file declares.</summary>
    /// <exception cref="InputException">The text is no mapping.</exception>
    internal TableMappings(
        string file, string text, bool listsColumns = false, IReadOnlyList<string>? skippedMarks = null)
        : this(new StoredMappings(file, text, listsColumns, []) { SkippedMarks = skippedMarks })
    {
    }

    private TableMappings(StoredMappings stored)
    {
        _stored = stored;
        _declared = MappingFile.Read(stored.File, stored.Text);
    }

    internal IReadOnlyList<InputTableAssumption> Assumptions => [.. Tables().SelectMany(table => table.Assumptions)];

    /// <summary>The table that was begun last; null if there is none.</summary>
    internal string? LastPath => _mappers.Values.LastOrDefault().Mapper?.Path;

    internal IEnumerable<TableMapper> Mappers => _mappers.Values.Select(one => one.Mapper);

    /// <summary>The sections of a mapping file for all tables.</summary>
    internal string Text => string.Concat(Tables().Select(table => table.Text));

    /// <summary>The sections for the tables that have assumptions and are not declared.</summary>
    internal string Additions => string.Concat(
        Tables().Where(table => table.Assumptions.Count > 0 && !Declares(table.Name)).Select(t => t.Text));

    /// <summary>Begins the mapping of a table, in place of an earlier one of the same purpose and path.</summary>
    /// <param name="purpose">What the table is for, such as <c>prices</c>. It names its section in a mapping file.
    /// </param>
    /// <param name="path">The file.</param>
    public TableMapper Begin(string purpose, string path)
    {
        List<string> paths =
        [
            .. _stored.Tables.Where(table => table.Purpose == purpose).Select(table => table.Path)
                .Union(_mappers.Values.Where(one => one.Purpose == purpose).Select(one => one.Mapper.Path))
                .Union([path]),
        ];
        string name = paths[0] == path ? purpose : Invariant($"{purpose}-{paths.IndexOf(path) + 1}");
        var mapper = new TableMapper(name, path, Declared(name))
        {
            IsQuiet = Declares(name) && !_stored.ListsColumns,
            Encoding = EncodingOf(purpose, name),
            SkippedMarks = _stored.SkippedMarks ?? [],
        };
        _mappers[name] = (purpose, mapper);
        return mapper;
    }

    /// <summary>Whether the table of a purpose had a column for a field; null if there was no such table.</summary>
    /// <param name="purpose">What the table is for, such as <c>orders</c>.</param>
    /// <param name="field">The field, such as <c>name</c>.</param>
    public bool? HasColumn(string purpose, string field) =>
        Tables().FirstOrDefault(table => table.Purpose == purpose) is { } used
            ? MappingFile.Read(used.Path, used.Text).SelectMany(m => m.Columns).Any(one => one.Field.Word == field)
            : null;

    /// <summary>Those that came with a scenario.</summary>
    /// <exception cref="InputException">What is stored is damaged.</exception>
    internal static TableMappings In(IReadOnlyDictionary<string, string> companions)
    {
        try
        {
            return companions.TryGetValue(Companion, out string? json)
                ? new TableMappings(JsonSerializer.Deserialize<StoredMappings>(json, Whole)!)
                : new TableMappings();
        }
        catch (JsonException)
        {
            throw new InputException(Companion, "damaged data", "the mappings that the run was stored with");
        }
    }

    /// <summary>Adds them to the files of a scenario, unless there are none.</summary>
    internal void AddTo(IDictionary<string, string> companions)
    {
        if (_declared.Length + _stored.Tables.Count + _mappers.Count > 0 || _stored.SkippedMarks is not null)
        {
            companions[Companion] = JsonSerializer.Serialize(_stored with { Tables = [.. Tables()] }, Whole);
        }
    }

    /// <inheritdoc cref="TableMapper.Report"/>
    internal void Report(ICollection<string> notes)
    {
        foreach ((_, TableMapper mapper) in _mappers.Values)
        {
            mapper.Report(notes);
        }
    }

    internal bool Declares(string name) => Declared(name) is not null;

    /// <summary>A table that a run has read is decoded as it was then, whatever a detector says today; versions that
    /// recorded no code page knew only one. A plan or a matrix must spell names as the other tables do.</summary>
    private TableEncoding EncodingOf(string purpose, string name)
    {
        if (_stored.Tables.FirstOrDefault(table => table.Name == name) is { } earlier)
        {
            return new TableEncoding(Fixed: MappingFile.CodePageIn(earlier.Text) ?? CodePage.Western);
        }

        CodePage? related = _stored.Tables.Select(table => MappingFile.CodePageIn(table.Text))
            .Concat(Mappers.Select(mapper => mapper.CodePage)).FirstOrDefault(page => page is not null);
        return purpose is "plan" or "matrix" ? new TableEncoding(Fixed: related) : new TableEncoding(Related: related);
    }

    private TableMapping? Declared(string name) => Array.Find(_declared, mapping => mapping.Name == name);

    private IEnumerable<UsedMapping> Tables() => _stored.Tables
        .Concat(_mappers.Values.Select(one => new UsedMapping(
            one.Purpose, one.Mapper.Name, one.Mapper.Path, one.Mapper.ToText(), [.. one.Mapper.Assumptions()])))
        .GroupBy(table => table.Name).Select(same => same.Last());
}

/// <summary>What a run stores: the user's mapping file, since some tables are read again when it is resumed, and how
/// each table was read. The names of the properties are part of the stored form.</summary>
internal sealed record StoredMappings(string File, string Text, bool ListsColumns, IReadOnlyList<UsedMapping> Tables)
{
    /// <summary>The marks of a <see cref="Worksheet"/> whose rows are skipped; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? SkippedMarks { get; init; }
}

internal sealed record UsedMapping(
    string Purpose, string Name, string Path, string Text, IReadOnlyList<InputTableAssumption> Assumptions);
