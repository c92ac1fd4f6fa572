using System.Globalization;
using CsvHelper;
using CsvHelper.Configuration;

namespace TaskSwarm.Scenarios.Import;

/// <summary>Splits text with separators and quotation marks into rows of cells.</summary>
internal static class CsvText
{
    public static readonly string[] Separators = [",", ";", "\t", "|"];

    public static IEnumerable<RawRow> Rows(string text, string separator) =>
        Rows(() => new StringReader(text), separator);

    public static IEnumerable<RawRow> Rows(Func<TextReader> text, string separator)
    {
        using TextReader reader = text();
        using var parser = new CsvParser(reader, new CsvConfiguration(CultureInfo.InvariantCulture)
        {
            Delimiter = separator,
            BadDataFound = null,
            TrimOptions = TrimOptions.Trim | TrimOptions.InsideQuotes,
        });
        for (int before = 0; parser.Read(); before = parser.RawRow)
        {
            // A quotation mark that is never closed takes in all rows that follow.
            if (parser.RawRow - before > 1 && parser.RawRecord.Count('"') % 2 == 1)
            {
                yield return new RawRow(before + 1, ["\""]);
                yield break;
            }

            yield return new RawRow(parser.RawRow, parser.Record!);
        }
    }
}
