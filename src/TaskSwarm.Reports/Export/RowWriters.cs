using System.Globalization;
using System.Text;
using System.Text.Json;
using Parquet;
using Parquet.Schema;
using TaskSwarm.Kernel.Metrics;

namespace TaskSwarm.Reports.Export;

/// <summary>Writes rows of one table in one format, with bounded memory.</summary>
internal interface IRowWriter
{
    /// <summary>Writes a double, int, long or string for each column; null is a missing value.</summary>
    ValueTask WriteAsync(object?[] row, CancellationToken cancellation);

    /// <summary>Writes the remaining rows. The stream stays open.</summary>
    ValueTask CompleteAsync(CancellationToken cancellation) => ValueTask.CompletedTask;
}

/// <summary>
/// Comma-separated values (RFC 4180): lines end in CR LF, and fields with a comma, a quote or a line break are quoted.
/// A missing value is an empty field, an empty text a quoted one.
/// </summary>
internal sealed class CsvWriter : IRowWriter
{
    private readonly Stream _stream;
    private readonly bool _isForSpreadsheet;

    /// <summary>Writes the header. Tables for scripts keep their texts as they are.</summary>
    public CsvWriter(TableSchema table, Stream stream, bool isForSpreadsheet = false)
    {
        _isForSpreadsheet = isForSpreadsheet;
        _stream = stream;
        Write(table.Columns.Select(c => c.Name));
    }

    public ValueTask WriteAsync(object?[] row, CancellationToken cancellation)
    {
        Write(row);
        return ValueTask.CompletedTask;
    }

    /// <summary>A line of a table without a schema, with its line break. Numbers have all digits.</summary>
    public static string Line(params IEnumerable<object?> cells) =>
        string.Join(',', cells.Select(c => CsvField.Quote(FormattableString.Invariant($"{c}")))) + "\r\n";

    public void Write(IEnumerable<object?> values) =>
        _stream.Write(Encoding.UTF8.GetBytes(string.Join(',', values.Select(Field)) + "\r\n"));

    private string Field(object? value) => value switch
    {
        double number => double.IsFinite(number) ? RealText.Of(number) : "",
        "" => "\"\"",
        string text => _isForSpreadsheet ? CsvField.ForSpreadsheet(text) : CsvField.Quote(text),
        _ => Convert.ToString(value, CultureInfo.InvariantCulture) ?? "",
    };
}

/// <summary>JSON Lines: one object per row with every column, null for a missing value.</summary>
internal sealed class JsonLinesWriter(TableSchema table, Stream stream) : IRowWriter
{
    public ValueTask WriteAsync(object?[] row, CancellationToken cancellation)
    {
        using (var json = new Utf8JsonWriter(stream, PlainJson.Streamed))
        {
            json.WriteStartObject();
            for (int i = 0; i < row.Length; i++)
            {
                json.WritePropertyName(table.Columns[i].Name);
                if (row[i] is double number && double.IsFinite(number))
                {
                    json.WriteRawValue(RealText.Of(number), skipInputValidation: true);
                }
                else
                {
                    JsonSerializer.Serialize(json, row[i] is double ? null : row[i]);
                }
            }

            json.WriteEndObject();
        }

        stream.Write("\n"u8);
        return ValueTask.CompletedTask;
    }
}

/// <summary>
/// Formats doubles so that they can be read back exactly, always with a decimal point or an exponent: readers that
/// infer types from the first rows would otherwise treat a column that starts with 0 as integers.
/// </summary>
internal static class RealText
{
    public static string Of(double number) => number.ToString("R", CultureInfo.InvariantCulture) is var text
        && text.AsSpan().ContainsAny('.', 'E') ? text : text + ".0";
}

/// <summary>Apache Parquet. A row group is written when it reaches its maximum number of rows or characters, so memory
/// does not grow with the table.</summary>
internal sealed class ParquetRowWriter(DataField[] fields, ParquetWriter writer) : IRowWriter
{
    /// <summary>Maximum number of rows in a row group.</summary>
    public const int MaxRows = 50_000;

    /// <summary>Maximum number of characters in a row group, not counting its last row.</summary>
    public const int MaxCharacters = 16_000_000;

    private readonly List<object?[]> _rows = [];
    private long _characters;

    /// <summary>Starts a file in a stream, which must support <c>Position</c>.</summary>
    public static async Task<ParquetRowWriter> OpenAsync(
        TableSchema table, Stream stream, IEnumerable<KeyValuePair<string, string>> metadata,
        CancellationToken cancellation)
    {
        DataField[] fields = [.. table.Columns.Select(c => new DataField(c.Name, c.Type, isNullable: c.IsOptional))];
        ParquetWriter writer = await ParquetWriter.CreateAsync(
            new ParquetSchema(fields), stream, new ParquetOptions { CompressionMethod = CompressionMethod.Snappy },
            cancellationToken: cancellation);
        writer.CustomMetadata = new Dictionary<string, string>(metadata);
        return new ParquetRowWriter(fields, writer);
    }

    public ValueTask WriteAsync(object?[] row, CancellationToken cancellation)
    {
        _rows.Add(row);
        _characters += row.Sum(value => (long)((value as string)?.Length ?? 0));
        return _rows.Count < MaxRows && _characters < MaxCharacters
            ? ValueTask.CompletedTask
            : FlushAsync(cancellation);
    }

    public async ValueTask CompleteAsync(CancellationToken cancellation)
    {
        if (_rows.Count > 0)
        {
            await FlushAsync(cancellation);
        }

        await writer.DisposeAsync();
    }

    private async ValueTask FlushAsync(CancellationToken cancellation)
    {
        using ParquetRowGroupWriter group = writer.CreateRowGroup();
        for (int column = 0; column < fields.Length; column++)
        {
            Type type = fields[column].ClrType;
            await (Type.GetTypeCode(type) switch
            {
                TypeCode.Double => WriteNumbersAsync<double>(group, column, cancellation),
                TypeCode.Int32 => WriteNumbersAsync<int>(group, column, cancellation),
                TypeCode.Int64 => WriteNumbersAsync<long>(group, column, cancellation),
                _ => group.WriteAsync(fields[column], _rows.Select(row => (string?)row[column]).ToArray()!),
            });
        }

        group.CompleteValidate();
        _rows.Clear();
        _characters = 0;
    }

    private Task WriteNumbersAsync<T>(ParquetRowGroupWriter group, int column, CancellationToken cancellation)
        where T : struct => fields[column].IsNullable
            ? group.WriteAsync<T>(
                fields[column], _rows.Select(row => (T?)row[column]).ToArray().AsMemory(),
                cancellationToken: cancellation)
            : group.WriteAsync<T>(
                fields[column], _rows.Select(row => (T)row[column]!).ToArray().AsMemory(),
                cancellationToken: cancellation);
}
