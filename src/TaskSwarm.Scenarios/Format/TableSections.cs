using System.ComponentModel;
using System.Text.Json;
using System.Text.Json.Nodes;
using TaskSwarm.Kernel;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Scenarios.Format;

/// <summary>
/// Reads lists of a scenario from tables: <c>requests: { table: orders.csv }</c> becomes the list of its rows, so
/// that a stored run does not need the table.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class TableSections
{
    private const string TableKey = "table";
    private const string ColumnsKey = "columns";
    private const string SheetKey = "sheet";
    private const string NotesKey = "\0notes";

    /// <summary>The same scenario with the rows of its tables.</summary>
    /// <param name="root">The scenario.</param>
    /// <param name="layouts">The tables that its kind knows. Where it knows none, the columns are the fields.</param>
    /// <param name="schema">The schema of its kind, which says what fields are lists.</param>
    /// <param name="files">The files that the scenario may name, and how its tables are read.</param>
    /// <param name="streets">The map in which addresses are looked up, as the scenario names it; null for none.</param>
    /// <param name="problems">Receives errors in the tables.</param>
    /// <param name="notes">Receives what was understood.</param>
    internal static MapNode Read(
        MapNode root, IReadOnlyList<TableLayout> layouts, Lazy<JsonNode?> schema, CompanionFiles files,
        string? streets, Problems problems, List<string> notes) =>
        (MapNode)root.Rewrite(node =>
        {
            if (node is not MapNode map || FileOf(map) is not { } table)
            {
                return null;
            }

            string section = root.Entries.FirstOrDefault(entry => entry.Value == node)?.Key ?? "";
            if (schema.Value?["properties"]?[section]?["properties"]?[TableKey] is not null)
            {
                // The section has a field of that name.
                return null;
            }

            string path = files.Locate(table.Text);
            var errors = new List<Problem>();
            TableChoices choices = ChosenIn(map, streets is null ? null : files.Locate(streets), files.Mappings);
            JsonNode? fields = schema.Value?["properties"]?[section]?["items"];
            var plain = new TableLayout(section, [], ToFields)
            {
                KeepsOthers = true,
                OtherFields = [.. (fields?["properties"] as JsonObject ?? []).Select(field => field.Key)],
            };
            TableLayout[] known = [.. layouts.Where(l => l.Section == section), plain];
            if (choices.Open(path, known[0], errors, notes) is not { } rows)
            {
                foreach (Problem problem in errors)
                {
                    problems.Add(problem);
                }

                return new ListNode(map.Place, []);
            }

            TableLayout layout = LayoutOf(rows, known, choices);
            List<TableItem> read = new TableReading(rows, layout, choices).Read(table.Text, notes);
            errors.AddRange(choices.Unused());
            TableItem[] items = [.. errors.Count > 0 ? read : layout.Gather(read, errors)];
            notes.AddRange(NotesOf(read).Select(note => $"{table.Text}: {note}"));
            foreach (TableItem row in read)
            {
                row.Record.Remove(NotesKey);
            }

            foreach (Problem problem in errors)
            {
                problems.Add(problem);
            }

            return new ListNode(map.Place, [.. items.Select(item => ToNode(item.Record, item.Place, fields))]);
        });

    /// <summary>Says how a row was understood. Equal sentences become one note, which names their rows.</summary>
    public static void Note(JsonObject row, string sentence) =>
        (row[NotesKey] ??= new JsonArray()).AsArray().Add((JsonNode)sentence);

    /// <summary>The first layout that suits a table. The last takes titles for fields, so a table in another language
    /// gets the kind's own layout instead, unless its mapping has fields that only the last one knows.</summary>
    private static TableLayout LayoutOf(TextTable table, TableLayout[] known, TableChoices choices)
    {
        string[] names = [.. table.Names.Concat(choices.Columns.Select(c => c.Key)).Select(TableColumn.Fold)];
        TableLayout suited = known.First(layout => layout.Suits(names));
        bool isForeign = suited.OtherFields is not [] && choices.Columns is []
            && !table.Names.Any(title => suited.OtherFields.Contains(title.Split('.')[0]));
        bool fitsFirst = (table.Mapper.Declared?.Columns ?? [])
            .All(column => column.IsIgnored || column.IsToDo || known[0].ColumnOf(column.Field.Word) is not null);
        return isForeign && fitsFirst ? known[0] : suited;
    }

    private static IEnumerable<string> NotesOf(List<TableItem> rows) =>
        from row in rows
        from sentence in row.Record[NotesKey]?.AsArray() ?? []
        group row.Place.Line by $"{sentence}" into lines
        let some = Listing.Some(lines)
        select lines.Count() == rows.Count ? lines.Key : $"{(lines.Count() > 1 ? "rows" : "row")} {some}: {lines.Key}";

    /// <summary>Reports every table that a scenario names. Those of overrides are not read now, but would be when the
    /// changed scenario is loaded again.</summary>
    internal static void Refuse(SourceNode root, Problems problems) => root.Rewrite(node =>
    {
        if (node is MapNode map && FileOf(map) is { } table)
        {
            problems.Add(CompanionFiles.Refusal(table.Text));
        }

        return null;
    });

    private static ScalarNode? FileOf(MapNode map) =>
        map.Find(TableKey)?.Value is ScalarNode { Kind: ScalarKind.Text } table
        && map.Entries.All(entry => entry.Key is TableKey or ColumnsKey or SheetKey)
            ? table
            : null;

    private static TableChoices ChosenIn(MapNode map, string? streets, TableMappings mappings) => new()
    {
        Mappings = mappings,
        Streets = streets,
        Place = map.Place,
        Sheets = map.Find(SheetKey)?.Value is ScalarNode sheet ? [("", sheet.Text)] : [],
        Columns = [.. ((map.Find(ColumnsKey)?.Value as MapNode)?.Entries ?? [])
            .SelectMany(entry => (entry.Value as ListNode)?.Items ?? [entry.Value],
                (entry, title) => (entry.Key, (title as ScalarNode)?.Text ?? title.Describe()))],
    };

    internal static TableColumn FieldColumn(string key) => new(key, key == "name" ? CellForm.Text : CellForm.Any);

    /// <summary>The item of a row whose keys are fields, with dotted names for nested maps. A cell in brackets or
    /// braces is a list or a map.</summary>
    public static JsonObject ToFields(JsonObject values)
    {
        var record = new JsonObject();
        foreach ((string path, JsonNode? value) in values)
        {
            string[] steps = path.Split('.');
            JsonNode inner = record;
            foreach (string step in steps[..^1])
            {
                inner = inner[step] as JsonObject ?? (inner[step] = new JsonObject());
            }

            inner[steps[^1]] = value is JsonValue && value.ToString() is ['[' or '{', ..] text
                ? YamlReader.Read(new SourceText(path, text), new Problems())?.ToJson() ?? text
                : value?.DeepClone();
        }

        return record;
    }

    /// <summary>Converts JSON to nodes that all have the same source location. Where a schema asks for a list of
    /// texts, a cell such as <c>a; b</c> is one.</summary>
    internal static SourceNode ToNode(JsonNode? node, SourcePlace place, JsonNode? schema = null) => node switch
    {
        JsonObject map => new MapNode(place, [.. map.Select(
            pair => new MapEntry(pair.Key, place, ToNode(pair.Value, place, schema?["properties"]?[pair.Key])))]),
        JsonValue cell when (int?)schema?["minItems"] <= 1 && $"{schema?["items"]?["type"]}" == "string" => ToNode(
            new JsonArray([.. cell.ToString().Split([',', ';', '|'], StringSplitOptions.TrimEntries)]), place),
        JsonArray list => new ListNode(place, [.. list.Select(item => ToNode(item, place))]),
        JsonValue value when value.GetValueKind() == JsonValueKind.String =>
            new ScalarNode(place, value.GetValue<string>(), isQuoted: true),
        JsonValue value when value.TryGetValue(out double number) =>
            new ScalarNode(place, ImportText.Number(number), isQuoted: false),
        _ => new ScalarNode(place, node?.ToJsonString() ?? "", isQuoted: false),
    };
}
