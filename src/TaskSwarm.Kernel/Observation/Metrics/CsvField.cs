using System.Buffers;

namespace TaskSwarm.Kernel.Metrics;

/// <summary>Quoting of CSV fields (RFC 4180).</summary>
public static class CsvField
{
    private static readonly SearchValues<char> Special = SearchValues.Create(",\"\r\n");

    /// <summary>A text as a field, quoted if necessary.</summary>
    public static string Quote(string text) => text.AsSpan().ContainsAny(Special)
        ? $"\"{text.Replace("\"", "\"\"", StringComparison.Ordinal)}\""
        : text;
}
