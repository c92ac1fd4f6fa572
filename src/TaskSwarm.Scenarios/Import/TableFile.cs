using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using MiniExcelLibs;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Import;

/// <summary>Reads tables of every common form: text with separators, Excel workbooks, JSON, JSON Lines and GeoJSON.
/// </summary>
internal static class TableFile
{
    /// <summary>Bytes of a table that are read at most: 200,000 orders with twenty columns.</summary>
    private const int MostBytes = 64 * 1024 * 1024;

    /// <summary>Rows of a table: no list of a scenario is longer.</summary>
    private const int MostRows = 200_000;

    /// <summary>The limit on rows, including titles and the header.</summary>
    private const int MostRowsRead = MostRows + TextTable.TitleRows;

    /// <summary>Different keys in the objects of JSON; each becomes a cell of every row.</summary>
    private const int MostKeys = 1000;

    /// <summary>Reads a table with all its columns, and notes a guessed encoding; null if errors were reported.
    /// </summary>
    public static TextTable? Open(string path, List<Problem> problems, ICollection<string> notes)
    {
        if (path.EndsWithIgnoringCase(".xlsx"))
        {
            return OpenWorkbook(path, () => File.OpenRead(path), problems);
        }

        if (InstanceFile.ReadContent(path, out Problem? error, MostBytes) is not { } bytes)
        {
            problems.Add(error!);
            return null;
        }

        return PackedFile.InnerName(path).EndsWithIgnoringCase(".xlsx")
            ? OpenWorkbook(path, () => new MemoryStream(bytes), problems)
            : RecordCount.Of(bytes, MostRowsRead) > MostRowsRead
                ? Refuse(path, "rows", MostRows, problems)
                : OpenText(path, TextBytes.Decode(bytes, path, notes), [], problems);
    }

    /// <summary>The same for the content of a file; see <see cref="TableLayout.Unnamed"/>.</summary>
    public static TextTable? Open(string path, byte[] bytes, IReadOnlyList<string> unnamed, List<Problem> problems) =>
        path.EndsWithIgnoringCase(".xlsx")
            ? OpenWorkbook(path, () => new MemoryStream(bytes), problems)
            : OpenText(path, TextBytes.Decode(bytes), unnamed, problems);

    private static TextTable? OpenText(
        string path, string text, IReadOnlyList<string> unnamed, List<Problem> problems) =>
        text.AsSpan().TrimStart() is ['{' or '[', ..]
            ? OpenJson(path, text, problems)
            : TextTable.OpenAny(path, text, problems, unnamed);

    private static TextTable? Refuse(string path, string what, int most, List<Problem> problems)
    {
        problems.Add(new Problem(new SourcePlace(path, 0, 0), "file", $"more {what}", Invariant($"at most {most}")));
        return null;
    }

    public static bool EndsWithIgnoringCase(this string path, string ending) =>
        path.EndsWith(ending, StringComparison.OrdinalIgnoreCase);

    private static TextTable? OpenWorkbook(string path, Func<Stream> open, List<Problem> problems)
    {
        try
        {
            using Stream file = open();
            RawRow[] rows = [.. file.Query(useHeaderRow: false).Cast<IDictionary<string, object?>>()
                .Select((row, i) => new RawRow(i + 1, [.. row.Values.Select(TextOf)]))
                .Where(row => Array.Exists(row.Cells, cell => cell.Length > 0)).Take(MostRowsRead + 1)];
            return rows.Length > MostRowsRead
                ? Refuse(path, "rows", MostRows, problems)
                : TextTable.OpenAny(path, () => rows, problems);
        }
        catch (Exception e) when (
            e is IOException or UnauthorizedAccessException or InvalidDataException or NotSupportedException
            or System.Xml.XmlException or InvalidOperationException or FormatException)
        {
            problems.Add(new Problem(
                new SourcePlace(path, 0, 0), "file", e is FileNotFoundException ? "no such file" : "no Excel workbook",
                "a workbook that Excel or LibreOffice has saved as .xlsx"));
            return null;
        }
    }

    private static string TextOf(object? cell) => cell switch
    {
        null => "",
        // A workbook keeps a time of the day as a part of its first day.
        DateTime { Year: < 1901 } time => time.ToString("HH:mm:ss", CultureInfo.InvariantCulture),
        DateTime { TimeOfDay.Ticks: 0 } date => date.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture),
        DateTime date => date.ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture),
        double number => ImportText.Number(number),
        _ => Convert.ToString(cell, CultureInfo.InvariantCulture)!.Trim(),
    };

    private static TextTable? OpenJson(string path, string text, List<Problem> problems)
    {
        try
        {
            JsonNode?[] records = RecordsOf(text);
            var names = new List<string>();
            var cells = records.Select(record => CellsOf(record, names))
                .TakeWhile(_ => names.Count <= MostKeys).ToList();
            if (names.Count > MostKeys)
            {
                return Refuse(path, "different keys", MostKeys, problems);
            }

            RawRow[] rows =
            [
                new RawRow(0, [.. names]),
                .. cells.Select((row, i) => new RawRow(
                    i + 1, [.. names.Select(name => row.GetValueOrDefault(name, ""))])),
            ];
            return TextTable.OpenAny(path, () => rows, problems);
        }
        catch (JsonException e)
        {
            problems.Add(JsonInstance.NotJson(e, path, "file", "a list of objects, one object a line, or GeoJSON"));
            return null;
        }
    }

    /// <summary>The objects of a list, of the first list in an object, or of lines.</summary>
    private static JsonNode?[] RecordsOf(string text)
    {
        JsonNode? root;
        try
        {
            root = JsonNode.Parse(text);
        }
        catch (JsonException) when (text.AsSpan().Trim().Contains('\n'))
        {
            return
            [
                .. text.Split('\n').Where(line => !string.IsNullOrWhiteSpace(line))
                    .Select(line => JsonNode.Parse(line)),
            ];
        }

        return root switch
        {
            JsonArray list => [.. list],
            JsonObject map when map.Select(pair => pair.Value).OfType<JsonArray>().FirstOrDefault() is { } list =>
                [.. list],
            _ => [root],
        };
    }

    /// <summary>The values of an object by their paths; those of a GeoJSON feature are its properties and its place.
    /// </summary>
    private static Dictionary<string, string> CellsOf(JsonNode? record, List<string> names)
    {
        var cells = new Dictionary<string, string>(StringComparer.Ordinal);
        if (record is JsonObject feature && feature["properties"] is JsonObject properties
            && feature["geometry"]?["coordinates"] is JsonArray { Count: >= 2 } place && place[0] is JsonValue)
        {
            Add(properties, "");
            Add(new JsonObject { ["lon"] = place[0]!.DeepClone(), ["lat"] = place[1]!.DeepClone() }, "");
        }
        else
        {
            Add(record, "");
        }

        return cells;

        void Add(JsonNode? node, string path)
        {
            if (node is JsonObject map)
            {
                foreach ((string key, JsonNode? value) in map)
                {
                    Add(value, path.Length == 0 ? key : Invariant($"{path}.{key}"));
                }

                return;
            }

            string name = path.Length == 0 ? "value" : path;
            if (names.Count <= MostKeys && !names.Contains(name))
            {
                names.Add(name);
            }

            cells[name] = node is JsonArray list ? TableImport.ToYaml(list) : node?.ToString() ?? "";
        }
    }
}
