using TaskSwarm.Scenarios.Import.Mappings;

namespace TaskSwarm.Scenarios.Import.Inference;

/// <summary>Finds what separates the cells of a text, and which row has the titles.</summary>
internal static class HeaderInference
{
    /// <summary>That of a declared format if it splits most rows, or else the one that gives the most cells.</summary>
    public static string SeparatorOf(string text, string? format)
    {
        if (UnusualSeparatorOf(text) is { } unusual)
        {
            return unusual;
        }

        RawRow[] HeadBy(string separator) => [.. CsvText.Rows(text, separator).Take(TextTable.TitleRows)];
        if (TableMapping.TextFormats.FirstOrDefault(known => known.Value == format).Key is { } declared
            && HasHeader(HeadBy(declared), cell => !cell.AsSpan().ContainsAny(";\t")))
        {
            return declared;
        }

        // Decimal commas and lists may outnumber the separators, but not in the header.
        string best = CsvText.Separators.MaxBy(separator => HeadBy(separator).Sum(row => row.Filled - 1))!;
        return best != "," ? best : CsvText.Separators.Skip(1).FirstOrDefault(
            other => HasHeader(HeadBy(other), cell => !cell.Contains(',', StringComparison.Ordinal)), best);
    }

    /// <summary>The index of the header among the rows; -1 if there is none.</summary>
    public static int HeaderOf(IEnumerable<RawRow> rows, TableMapping? declared)
    {
        if (declared is { HeaderRow: > 0 } && DeclaredHeader(rows, declared) is { } index)
        {
            return index;
        }

        RawRow[] first = [.. rows.Take(TextTable.TitleRows)];
        int widest = first.Select(row => row.Filled).DefaultIfEmpty().Max();
        if (widest == 0)
        {
            return -1;
        }

        // Rows can be wider than the header: by a column of row numbers, or by a stray separator.
        int wide = Array.FindIndex(first, row => row.Filled == widest);
        int header = Array.FindLastIndex(first, wide, row => 2 * row.Filled > widest && HasOnlyWords(row));
        header = header < 0 ? wide : AboveData(first, header);
        return first[header].Cells.Any(MayBeTitle) ? header : -1;
    }

    /// <summary>In a wrong code page, a word may begin with a sign.</summary>
    private static bool MayBeTitle(string cell) =>
        cell != "" && (char.IsLetter(cell[0]) || (!char.IsAscii(cell[0]) && cell.Any(char.IsLetter)));

    /// <summary>The one that a first line such as <c>sep=~</c> names, or a rare sign that splits the first two lines
    /// alike where no usual one splits the first.</summary>
    private static string? UnusualSeparatorOf(string text)
    {
        const string Rare = "~^¦§¬\u0001\u001F";
        string[] lines = [.. TextBytes.Lines(() => new StringReader(text)).Take(2).Select(line => line.Text)];
        if (lines is not [var first, var second]
            || CsvText.Separators.Any(usual => first.Contains(usual, StringComparison.Ordinal)))
        {
            return null;
        }

        return first.Trim('"') is ['s', 'e', 'p', '=', not (' ' or '"') and var named]
            ? $"{named}"
            : Rare.Where(sign => first.Count(sign) > 0 && first.Count(sign) == second.Count(sign))
                .Select(sign => $"{sign}").FirstOrDefault();
    }

    private static bool HasHeader(RawRow[] rows, Func<string, bool> isTitle) => rows.Zip(rows.Skip(1)).Any(
        pair => pair.First.Cells.Length > 1 && pair.First.Cells.Length == pair.Second.Cells.Length
            && pair.First.Cells.All(cell => cell != "" && isTitle(cell)));

    private static bool HasOnlyWords(RawRow row) => row.Cells.All(cell => cell == "" || cell.Any(char.IsLetter));

    private static bool HasDigits(RawRow row) => row.Cells.Any(cell => cell.Any(char.IsAsciiDigit));

    /// <summary>The row with the declared titles, since an export may gain a line above them; else the declared row.
    /// </summary>
    private static int? DeclaredHeader(IEnumerable<RawRow> rows, TableMapping declared)
    {
        RawRow[] head = [.. rows.TakeWhile(row => row.Line - TextTable.TitleRows <= declared.HeaderRow)];
        HashSet<string> titles = [.. declared.Columns.Where(column => !column.IsIgnored).Select(c => c.Title)];
        int titled = Array.FindIndex(head, row => row.Cells.Count(titles.Contains) > Math.Max(1, titles.Count / 2));
        int index =
            titled >= 0 ? titled : Array.FindIndex(head, row => row.Line == declared.HeaderRow && row.Filled > 0);
        return index < 0 ? null : index;
    }

    /// <summary>Names and addresses are words too. Such a row is data if it has digits, and a row without any above it
    /// has as many cells as most of those below.</summary>
    private static int AboveData(RawRow[] rows, int header)
    {
        int above = Array.FindIndex(rows, 0, header, row => !HasDigits(row) && row.Filled == row.Cells.Length
            && row.Filled >= rows[header].Cells.Length - 2 && rows[header..].Any(r => r.Cells.Length > row.Filled));
        if (above < 0 || !HasDigits(rows[header]) || (rows[above].Filled == 1 && above + 1 == header))
        {
            return header;
        }

        int alike = rows[(header + 1)..].Count(row => row.Cells.Length == rows[above].Filled);
        return 2 * alike >= rows.Length - header - 1
            && rows[above..header].All(r => r.Cells.Length == rows[above].Filled)
            ? above
            : header;
    }
}
