using CsvHelper;

namespace TaskSwarm.Scenarios.Import;

/// <summary>Splits text with separators and quotation marks into rows of cells.</summary>
internal static class CsvText
{
    public static readonly string[] Separators = [",", ";", "\t", "|"];

    private const char UnitSeparator = '\u001F';

    public static IEnumerable<RawRow> Rows(string text, string separator)
    {
        char sign = separator[0];
        if (char.IsAscii(sign))
        {
            return Rows(() => new StringReader(text), sign);
        }

        // The reader splits only at ASCII characters. Within quotation marks, the sign is put back.
        return Rows(() => new StringReader(text.Replace(sign, UnitSeparator)), UnitSeparator)
            .Select(row => row with { Cells = [.. row.Cells.Select(cell => cell.Replace(UnitSeparator, sign))] });
    }

    /// <summary>Each row has the number of the line on which it begins. The separator is an ASCII character.</summary>
    public static IEnumerable<RawRow> Rows(Func<TextReader> text, char separator)
    {
        bool isUnclosed = false;
        using var reader = CsvReader.Create(text(), new CsvReaderOptions
        {
            Separator = separator,
            HasHeader = false,
            TrimWhitespace = true,
            TrimInsideQuotes = true,
            WhitespaceCharacters = " ",
            TrackLineNumbers = true,
            OnMalformedRecord = record => isUnclosed = record.Reason != CsvMalformedReason.StrayQuote,
            // Many texts are one line, or are read only for their first rows.
            BufferSize = 4096,
        });
        while (reader.Read())
        {
            int line = (int)reader.LineNumber;
            // A quotation mark that is not closed takes in the rows that follow, up to the next one.
            if (isUnclosed && reader.RawRecord.TrimEnd("\r\n"u8).ContainsAny("\r\n"u8))
            {
                yield return new RawRow(line, ["\""]);
                yield break;
            }

            isUnclosed = false;
            string[] cells = new string[reader.FieldCount];
            for (int i = 0; i < cells.Length; i++)
            {
                cells[i] = reader.GetString(i);
            }

            yield return new RawRow(line, cells);
        }
    }
}
