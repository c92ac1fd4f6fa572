using System.Buffers;

namespace TaskSwarm.Kernel.Metrics;

/// <summary>Quoting of CSV fields (RFC 4180).</summary>
internal static class CsvField
{
    private static readonly SearchValues<char> NumberCharacters = SearchValues.Create("0123456789.,");

    /// <summary>Returns a text as a CSV field, quoted if necessary.</summary>
    public static string Quote(string text) => Quote(text, ',');

    /// <summary>Quotes a user's text for a file that is opened in a spreadsheet. A text that a spreadsheet would read
    /// as a formula gets a leading apostrophe.</summary>
    internal static string ForSpreadsheet(string text, char separator = ',') =>
        Quote(IsFormula(text) ? "'" + text : text, separator);

    /// <summary>Removes the leading apostrophe that <see cref="ForSpreadsheet"/> adds to a formula.</summary>
    internal static string WithoutFormulaEscape(string cell) =>
        cell is ['\'', .. var text] && IsFormula(text) ? text : cell;

    private static bool IsFormula(string text) => text is ['=' or '+' or '-' or '@' or '\t' or '\r', ..]
        && !(text is ['-', >= '0' and <= '9', ..] && !text.AsSpan(1).ContainsAnyExcept(NumberCharacters));

    private static string Quote(string text, char separator) => text.AsSpan().ContainsAny([separator, '"', '\r', '\n'])
        ? $"\"{text.Replace("\"", "\"\"", StringComparison.Ordinal)}\""
        : text;
}
