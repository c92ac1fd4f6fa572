using System.Globalization;
using System.Text;
using System.Text.Json;
using Parquet;
using Parquet.Schema;
using TaskSwarm.Reports.Export;

namespace TaskSwarm.Tests.Reports.Export;

/// <summary>Reads exported files back, each format with a parser independent of the writer.</summary>
internal static class ExportedRows
{
    /// <summary>The rows of a table, values as double, int, long, string or null.</summary>
    public static async Task<IReadOnlyList<object?[]>> OfAsync(string folder, TableSchema table, ExportFormat format)
    {
        string path = Path.Combine(folder, table.Name);
        return format switch
        {
            ExportFormat.Parquet => (await GroupsAsync(path + ".parquet", table)).SelectMany(g => g).ToList(),
            ExportFormat.Csv => OfCsv(await File.ReadAllTextAsync(path + ".csv"), table),
            _ => OfJson(await File.ReadAllLinesAsync(path + ".jsonl"), table),
        };
    }

    /// <summary>The rows of each row group.</summary>
    public static async Task<IReadOnlyList<IReadOnlyList<object?[]>>> GroupsAsync(string path, TableSchema table)
    {
        await using ParquetReader reader = await ParquetReader.CreateAsync(path);
        var groups = new List<IReadOnlyList<object?[]>>();
        for (int g = 0; g < reader.RowGroupCount; g++)
        {
            using ParquetRowGroupReader group = reader.OpenRowGroupReader(g);
            object?[][] rows =
                [.. Enumerable.Range(0, (int)group.RowCount).Select(_ => new object?[table.Columns.Count])];
            for (int c = 0; c < table.Columns.Count; c++)
            {
                object?[] values = await ValuesAsync(group, reader.Schema.DataFields[c], table.Columns[c]);
                for (int r = 0; r < rows.Length; r++)
                {
                    rows[r][c] = values[r];
                }
            }

            groups.Add(rows);
        }

        return groups;
    }

    /// <summary>Parses CSV records (RFC 4180); an empty unquoted field is null.</summary>
    public static IReadOnlyList<string?[]> Records(string text)
    {
        var records = new List<string?[]>();
        var record = new List<string?>();
        for (int at = 0; at < text.Length;)
        {
            record.Add(Field(text, ref at));
            if (text[at] == ',')
            {
                at++;
            }
            else if (text[at] == '\r' && text[at + 1] == '\n')
            {
                at += 2;
                records.Add([.. record]);
                record.Clear();
            }
            else
            {
                throw new FormatException($"neither a comma nor the end of a line at {at}");
            }
        }

        return record.Count == 0 ? records : throw new FormatException("the last line has no end");
    }

    private static string? Field(string text, ref int at)
    {
        if (text[at] != '"')
        {
            int end = text.IndexOfAny([',', '\r', '\n', '"'], at);
            string plain = text[at..end];
            at = end;
            return plain.Length == 0 ? null : plain;
        }

        var field = new StringBuilder();
        for (at++; text[at] != '"' || text[at + 1] == '"'; at++)
        {
            at += text[at] == '"' ? 1 : 0;
            field.Append(text[at]);
        }

        at++;
        return field.ToString();
    }

    private static List<object?[]> OfCsv(string text, TableSchema table)
    {
        IReadOnlyList<string?[]> records = Records(text);
        if (!records[0].SequenceEqual(table.Columns.Select(c => c.Name)))
        {
            throw new FormatException("the header is not that of the table");
        }

        return [.. records.Skip(1).Select(r => (object?[])[.. table.Columns.Select((c, i) => Typed(r[i], c.Type))])];
    }

    private static object? Typed(string? text, Type type) =>
        text is null ? null : Convert.ChangeType(text, type, CultureInfo.InvariantCulture);

    private static List<object?[]> OfJson(string[] lines, TableSchema table)
    {
        var rows = new List<object?[]>(lines.Length);
        foreach (string line in lines)
        {
            using var document = JsonDocument.Parse(line);
            JsonProperty[] properties = [.. document.RootElement.EnumerateObject()];
            if (!properties.Select(p => p.Name).SequenceEqual(table.Columns.Select(c => c.Name)))
            {
                throw new FormatException("the properties are not the columns of the table");
            }

            rows.Add([.. table.Columns.Select((c, i) => Typed(properties[i].Value, c.Type))]);
        }

        return rows;
    }

    private static object? Typed(JsonElement value, Type type) => value.Deserialize(
        type.IsValueType ? typeof(Nullable<>).MakeGenericType(type) : type);

    private static async Task<object?[]> ValuesAsync(ParquetRowGroupReader group, DataField field, ExportColumn column)
    {
        if (field.Name != column.Name || field.IsNullable != column.IsOptional)
        {
            throw new FormatException($"{field.Name} is not {column.Name} as the table has it");
        }

        if (column.Type == typeof(string))
        {
            string?[] texts = new string?[group.RowCount];
            await group.ReadAsync(field, texts.AsMemory()!);
            return texts;
        }

        return column.Type == typeof(double) ? await NumbersAsync<double>(group, field)
            : column.Type == typeof(int) ? await NumbersAsync<int>(group, field)
            : await NumbersAsync<long>(group, field);
    }

    private static async Task<object?[]> NumbersAsync<T>(ParquetRowGroupReader group, DataField field)
        where T : struct
    {
        if (field.IsNullable)
        {
            var optional = new T?[group.RowCount];
            await group.ReadAsync<T>(field, optional.AsMemory());
            return [.. optional.Select(v => (object?)v)];
        }

        var values = new T[group.RowCount];
        await group.ReadAsync<T>(field, values.AsMemory());
        return [.. values.Select(v => (object?)v)];
    }
}
