using System.Text.Json.Nodes;
using TaskSwarm.Scenarios.Import.Inference;
using TaskSwarm.Scenarios.Import.Mappings;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Import;

/// <summary>Reads one table by a layout. It takes what the user has declared, has the rest inferred, and then applies
/// that mapping to the rows.</summary>
public sealed class TableReading
{
    private readonly TableChoices? _choices;

    /// <param name="table">The table.</param>
    /// <param name="layout">The columns that are known.</param>
    /// <param name="choices">What the user has said; null where there is no way to say anything.</param>
    public TableReading(TextTable table, TableLayout layout, TableChoices? choices)
    {
        Table = table;
        Layout = layout;
        _choices = choices;
        var options =
            new OptionWriter(table, choices is null ? null : (key, value) => choices.Option(this, key, value));
        Mapper.SetTitles([.. table.Names.Select((_, place) => options.NameOf(place))]);
        Mapper.Fields = [.. layout.Columns.Select(column => column.Key).Union(layout.OtherFields)];
        Mapper.Reading = this;
        Mapper.Option = (key, title, words) =>
            options.AreTaken && key != UnitColumns.Key ? options.Of(key, NotationWords.Join(title, words)) : null;
        choices?.Tables.Add(this);

        // A choice that no table takes is reported later.
        var cells = TableCells.Of(table, layout, mayGuess: options.AreTaken && !layout.KeepsOthers);
        var declared = new Declarations(cells, layout, choices?.Columns ?? []);
        choices?.Columns.RemoveAll(declared.Options.Contains);
        var profile = new TableProfile(cells.Translate(declared.Columns), layout, declared, options)
        {
            HasMap = choices?.Streets is not null && layout.LookUp is not null,
            HasChosenDepot = choices?.Depots.Exists(depot => depot.Key == "") == true,
        };
        Use(Resolver.Resolve(WithNeighbours(profile)));
        Fit = Resolved.Fit;
        table.Refuse([.. declared.Problems(Resolved), .. Resolved.Resolution.Questions.Select(one => one.Problem)]);
        table.Refuse([.. cells.Units.Problems(Resolved)]);
        layout.Review?.Invoke(this);
    }

    /// <summary>The table as text.</summary>
    public TextTable Table { get; }

    /// <summary>The columns that are known.</summary>
    public TableLayout Layout { get; }

    /// <summary>Its rows, without the header.</summary>
    public List<TableRow> Rows { get; } = [];

    /// <summary>The title of each column.</summary>
    public ColumnTitle[] Titles => Resolved.Cells.Titles;

    /// <summary>The number of known columns; 0 if required ones are missing.</summary>
    public int Fit { get; }

    /// <summary>The places of the columns that have no meaning.</summary>
    public IEnumerable<int> Free => Resolved.Free.Select(column => column.Place);

    /// <summary>Receives its mapping, with all that was assumed.</summary>
    public TableMapper Mapper => Table.Mapper;

    /// <summary>Whether the notes say what became of each column.</summary>
    internal bool ListsColumns { get; init; } = true;

    /// <summary>The latest value of the pipeline, for which this class is the facade.</summary>
    internal ResolvedTable Resolved { get; private set; } = null!;

    internal ColumnReader[] Readers { get; private set; } = [];

    /// <summary>Null until the rows are read.</summary>
    internal OrderItems? Items { get; private set; }

    /// <summary>The reader of the column with a meaning; null if the table has none.</summary>
    public ColumnReader? this[string key] => Array.Find(Readers, reader => reader.Column.Key == key);

    /// <summary>Whether the user has named the column of a meaning, or left it out.</summary>
    public bool IsChosen(string key) => Resolved.IsChosen(key);

    /// <summary>How the user would say that a column has a meaning; empty where there is no way to say it.</summary>
    public string Option(string key, string value) => Resolved.Options.Of(key, value);

    /// <summary>What names a column in an option: its title, or its number if another has the same.</summary>
    public string NameOf(int place) => Resolved.Options.NameOf(place);

    /// <summary>Reports a problem, by default in the header, with the option that mends it.</summary>
    public void Ask(string column, string found, string expected, string? remedy, int? line = null) =>
        Table.Refuse(Resolved.Options.Question(column, found, expected, remedy, line));

    /// <summary>Gives a column a meaning in place of its own, before the rows are read.</summary>
    /// <param name="place">The column.</param>
    /// <param name="key">The meaning.</param>
    /// <param name="doubt">The reading as a clause, if the file does not prove it.</param>
    /// <returns>Its reader; null if the user's mapping says otherwise.</returns>
    public ColumnReader? Assign(int place, string key, string? doubt = null)
    {
        if (Mapper.DeclaredAt(place) is not [])
        {
            return null;
        }

        Use(Resolved.With(new Candidate(place, Layout.ColumnOf(key)!, Strength.Neighbours)
        {
            Words = Array.Find(Resolved.Columns, column => column.Place == place)?.Words ?? [],
            Doubt = doubt is null ? null : Choice.AssumedField(key, doubt, TableMapper.Ignored),
        }));
        return Readers[^1];
    }

    /// <summary>The items of the rows. The notes receive what was understood and what was not.</summary>
    public List<TableItem> Read(string file, ICollection<string> notes)
    {
        TableProfile profile = WithNeighbours(Resolved.Profile);
        profile = Rows.SequenceEqual(Resolved.Rows) ? profile : profile.With(profile.Cells with { Rows = [.. Rows] });
        var items = ItemRows.Of(new ResolvedTable(profile, Resolved.Resolution));
        var account = new TableAccount(this, file);
        Use(items.Table);
        account.OfSelection(items);
        if (items.UnfitName() is var (unnamed, expected) && this["name"] is { } names)
        {
            names.Warn(unnamed, $"cannot name a row, so all are numbered; expected {expected}", names.LeaveOut);
            Use(Resolved.Without("name"));
        }

        Items = new OrderItems(Resolved);
        account.OfStates();
        IAddressLookup? lookup = profile.HasMap ? Layout.LookUp!(this, _choices!.Streets!) : null;
        JsonObject[] values = ReadRows(lookup);
        account.OfColumns(values);
        account.OfRows(items.Skipped, lookup?.Report() ?? []);
        Report(notes);
        if (Table.HasProblems)
        {
            return [];
        }

        for (int i = 0; Layout.Numbered is { } noun && i < values.Length; i++)
        {
            values[i]["name"] ??= Invariant($"{noun}-{i + 1}");
        }

        return [.. Rows.Select((row, i) => new TableItem(Table.PlaceOf(row.Line), Layout.ToRecord(values[i])))];
    }

    /// <summary>Completes the mapping, and adds its notes and warnings. <see cref="Read"/> does so itself.</summary>
    public void Report(ICollection<string> notes)
    {
        foreach ((int place, Choice field, IReadOnlyList<Choice> notation) in Resolved.Cells.Units.Entries(Resolved))
        {
            Mapper.Record(place, field, notation);
        }

        foreach (ColumnProfile column in Resolved.LeftOut)
        {
            var unused = new UnusedColumn(Resolved, column);
            Mapper.Record(column.Place, unused.Decision, unused.Notation);
            if (unused.HasRecords)
            {
                Mapper.Assume(
                    column.Name, "its lists of records are ignored",
                    "to have them read, give each record a row, or each value a column");
            }
        }

        foreach (ResolvedColumn column in Resolved.Columns)
        {
            Mapper.Record(
                column.Place, column.Candidate.Decision, [.. column.Decisions, .. Items?.InferredFor(column) ?? []]);
        }

        Mapper.Report(notes);
    }

    private TableProfile WithNeighbours(TableProfile profile) => _choices is null ? profile : profile with
    {
        Earlier = [.. _choices.Tables.TakeWhile(other => other != this).Select(other => other.Resolved)],
        Later = [.. _choices.Tables.SkipWhile(other => other != this).Skip(1).Select(other => other.Resolved)],
    };

    private void Use(ResolvedTable table)
    {
        if (table.Rows != Resolved?.Rows)
        {
            Rows.Clear();
            Rows.AddRange(table.Rows);
        }

        Resolved = table;
        Readers = Array.ConvertAll(table.Columns, column => new ColumnReader(this, column));
    }

    /// <summary>The values of the rows, by the keys of their columns. Removes the rows that are skipped since their
    /// address is not found.</summary>
    private JsonObject[] ReadRows(IAddressLookup? lookup)
    {
        Dictionary<string, int> names = [];
        List<(TableRow Row, JsonObject Values)> kept = [];
        foreach (TableRow row in Rows)
        {
            JsonObject values = ValuesOf(row, names);
            if (lookup?.Locate(row, values) != false)
            {
                Layout.Check?.Invoke(this, row, values);
                kept.Add((row, values));
            }
        }

        Rows.Clear();
        Rows.AddRange(kept.Select(one => one.Row));
        return [.. kept.Select(one => one.Values)];
    }

    private JsonObject ValuesOf(TableRow row, Dictionary<string, int> names)
    {
        var values = new JsonObject();
        foreach (ColumnReader reader in Readers)
        {
            TableColumn column = reader.Column;
            if (Items!.Read(reader, row) is not { } value)
            {
                continue;
            }

            values[column.Key] = column.Form == CellForm.Words && values[column.Key] is JsonArray earlier
                ? new JsonArray([.. earlier.Concat(value.AsArray()).Select(word => word!.DeepClone())])
                : value;
            if (column.IsKey && !names.TryAdd(value.ToString(), row.Line))
            {
                int first = names[value.ToString()];
                string remedy = $"{reader.LeaveOut}, so that each row counts by itself, with all its amounts"
                    + (Layout.Loads is [] ? "" : $"; {reader.With(NotationWords.Merge)} makes one order of such rows");
                reader.Refuse(
                    row, Invariant($"a name of its own; row {first} has the same"),
                    DatedVehicles.RemedyFor(Resolved, row, first) ?? remedy);
            }
        }

        return values;
    }
}
