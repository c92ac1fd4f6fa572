using System.Text.Json;
using System.Text.Json.Nodes;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Import;

/// <summary>Makes rows of JSON, JSON Lines and GeoJSON: a column for each path of keys.</summary>
internal sealed class JsonTable(string path)
{
    /// <summary>Different keys in the objects; each becomes a cell of every row.</summary>
    private const int MaxKeys = 1000;

    private const string Expected = "a list of objects, one object a line, or GeoJSON";

    private readonly OrderedDictionary<string, string> _cells = new(StringComparer.Ordinal);

    /// <summary>The names of the columns, and a row for each record. Several lists are like sheets.</summary>
    /// <exception cref="InputException">The file is no such table.</exception>
    public static RawRow[] Read(byte[] bytes, TableSource source)
    {
        string path = source.Mapper.Path;
        var table = new JsonTable(path);
        if (table.CountDocuments(bytes) > 1)
        {
            return table.RowsOf(TextBytes.Lines(() => TextBytes.Reader(bytes))
                .Select(line => JsonInstance.Read(path, line.Text, Expected, line.Number)));
        }

        JsonPart root = JsonInstance.Read(path, TextBytes.Decode(bytes), Expected);
        (string Key, JsonPart Value)[] lists = [.. root.Members.Where(member => member.Value[0].IsObject)];
        string key = "";
        string[] rivals = [];
        JsonPart list;
        if (lists is [])
        {
            list = root.Members.Select(m => m.Value).FirstOrDefault(value => value.IsList && !value[0].Exists, root);
        }
        else if (source.Sheet is { } wanted)
        {
            (key, list) = Named(path, root, wanted);
        }
        else
        {
            int FitOf((string Key, JsonPart Value) one) => one.Key == "features"
                ? int.MaxValue
                : source.FitOf(new JsonTable(path).RowsOf(one.Value.Items.Take(TextTable.TitleRows)));
            (key, list) = lists.MaxBy(FitOf);
            rivals = [.. lists.Where(other => other.Key != key && FitOf(other) > 0).Select(other => other.Key)];
        }

        if (lists.Length > 1)
        {
            source.Record("list", key, rivals);
        }

        return table.RowsOf(list.IsList ? list.Items : [root]);
    }

    /// <summary>A list of records by its key in any case, or by its number from 1, as for a sheet.</summary>
    private static (string Key, JsonPart Value) Named(string path, JsonPart root, string wanted)
    {
        (string Key, JsonPart Value)[] lists =
            [.. root.Members.Where(m => m.Value.IsList && (m.Value[0].IsObject || !m.Value[0].Exists))];
        return lists.Where((l, i) => wanted.Equals(l.Key, StringComparison.OrdinalIgnoreCase) || wanted == $"{i + 1}")
            .OrderBy(l => l.Key != wanted).ToArray() is [var named, ..]
            ? named
            : throw new InputException(
                path, $"no list {InstanceText.Quoted(wanted)}",
                $"one of {string.Join(", ", lists.Select(l => InstanceText.Quoted(l.Key)))}");
    }

    private RawRow[] RowsOf(IEnumerable<JsonPart> records)
    {
        RawRow[] rows = [.. records.Select(RowOf)];

        // Where records share a line, their numbers tell more.
        bool haveLines = rows.DistinctBy(row => row.Line).Count() == rows.Length;
        return [new(0, [.. _cells.Keys]), .. rows.Select((row, i) => haveLines ? row : new(i + 1, row.Cells))];
    }

    /// <summary>Also refuses a file that is too long, before it takes many times its size in memory.</summary>
    private int CountDocuments(byte[] bytes)
    {
        var reader = new Utf8JsonReader(TextBytes.Narrow(bytes), new JsonReaderOptions
        {
            AllowMultipleValues = true,
            AllowTrailingCommas = true,
            CommentHandling = JsonCommentHandling.Skip,
        });
        int documents = 0;
        int items = 0;
        int depthOfItems = -1;
        try
        {
            for (int tokens = 0; reader.Read(); tokens++)
            {
                if (reader is { TokenType: JsonTokenType.StartArray, CurrentDepth: <= 1 })
                {
                    items = 0;
                    depthOfItems = reader.CurrentDepth + 1;
                }
                else if (reader.TokenType == JsonTokenType.StartObject)
                {
                    documents += reader.CurrentDepth == 0 ? 1 : 0;
                    items += reader.CurrentDepth == depthOfItems ? 1 : 0;
                }

                TableFile.CheckSize(path, Math.Max(documents, items), tokens);
            }
        }
        catch (JsonException)
        {
            // Reading the records reports it, with its place.
        }

        return documents;
    }

    private RawRow RowOf(JsonPart record, int index)
    {
        TableFile.CheckSize(path, index, (long)index * _cells.Count);
        for (int column = 0; column < _cells.Count; column++)
        {
            _cells.SetAt(column, "");
        }

        bool isFeature = record["type"].Text == "Feature"
            || (record["properties"].IsObject && record["geometry"]["coordinates"].IsList);
        if (isFeature && record["id"].Exists)
        {
            Add(record["id"], "id");
        }

        Add(isFeature ? record["properties"] : record, "");
        if (isFeature && GeoJson.ShapesOf(record).SelectMany(shape => shape.Positions).Take(2).ToArray() is [var place])
        {
            _ = GeoJson.PointOf(place);
            Add(place[0], "lon");
            Add(place[1], "lat");
        }

        return new RawRow(record.Place.Line, [.. _cells.Values]);
    }

    private void Add(JsonPart part, string name)
    {
        if (part.IsObject || (name.Length == 0 && !part.Exists))
        {
            foreach ((string key, JsonPart value) in part.Members)
            {
                Add(value, name.Length == 0 ? key : $"{name}.{key}");
            }

            return;
        }

        _cells[name.Length == 0 ? "value" : name] = part switch
        {
            { Text: string text } => text,
            { IsList: true } => YamlOf(part),
            { Exists: true } => TableFile.CellOf(part.Value.GetRawText()),
            _ => "",
        };
        if (_cells.Count > MaxKeys)
        {
            throw new InputException(path, "more different keys", Invariant($"at most {MaxKeys}"));
        }
    }

    private static string YamlOf(JsonPart part)
    {
        if (part.IsList)
        {
            return ImportText.List(part.Items.Select(YamlOf));
        }

        if (part.IsObject)
        {
            IEnumerable<string> fields = part.Members.Select(m => $"{TableImport.ToYaml(m.Key)}: {YamlOf(m.Value)}");
            return $"{{ {string.Join(", ", fields)} }}";
        }

        return TableImport.ToYaml(JsonValue.Create(part.Value));
    }
}
