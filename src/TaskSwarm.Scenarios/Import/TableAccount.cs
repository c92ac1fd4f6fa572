using System.Text.Json.Nodes;
using TaskSwarm.Kernel;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import.Inference;
using TaskSwarm.Scenarios.Import.Mappings;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Import;

/// <summary>Accounts for every column and row of a table that has been read: notes what became of each, and records
/// the assumptions about its cells.</summary>
internal sealed class TableAccount(TableReading table, string file)
{
    /// <summary>More different words than this are named together.</summary>
    private const int MaxWords = 5;

    /// <summary>A year outside these is more likely of another calendar.</summary>
    private const int FirstYear = 1990;
    private const int LastYear = 2075;

    private TableMapper Mapper => table.Mapper;

    private ResolvedTable Resolved => table.Resolved;

    public void OfSelection(ItemRows items)
    {
        if (items.HasDatedNames)
        {
            Mapper.Note($"ids in the column {table["name"]!.Title} repeat on other dates: each is an order of its own");
        }

        foreach (SkippedRow row in items.Skipped)
        {
            if (row.Guess is var (label, remedy))
            {
                Mapper.AssumeSkipped(label, row.What, remedy, row.Line);
            }
        }
    }

    /// <summary>Names the rows that are planned although a cell may say otherwise.</summary>
    public void OfStates()
    {
        DatedVehicles.AssumeEveryDay(Resolved, Mapper);
        IEnumerable<ColumnProfile> states =
            Resolved.Columns.Where(column => column.Field == UsualColumns.Status).Select(column => column.Profile);
        foreach (ColumnProfile column in Resolved.LeftOut.Union(states))
        {
            RowStates.Judge(Resolved, column.Place, Mapper);
        }
    }

    public void OfColumns(JsonObject[] values)
    {
        bool isListed = Resolved.Options.AreTaken && table.ListsColumns && !Mapper.IsQuiet;
        foreach (string line in isListed ? Meanings(values) : [])
        {
            Mapper.Note(line);
        }

        HandOn(values);
        foreach (TableColumn column in table.Layout.Columns.Where(column => column.IfMissing is not null))
        {
            if (values.Any(row => row[column.Key] is null))
            {
                Mapper.Note($"{file}: {column.IfMissing}");
            }
        }

        foreach (ColumnReader reader in table.Readers)
        {
            AssumeHalfOfDay(reader);
            AssumeYear(reader);
            AssumeUnknownWords(reader);
            AssumeDeclaredMark(reader);
        }

        if (table.Table.LinesWithUntitledCells().ToArray() is [_, ..] untitled && Resolved.Options.AreTaken)
        {
            Mapper.Assume("", "cells without a title are ignored", "give their column a title", untitled);
        }
    }

    public void OfRows(IEnumerable<SkippedRow> skipped, IEnumerable<string> ofAddresses)
    {
        if (Mapper.Source.HeaderRow > 1 && Resolved.Options.AreTaken)
        {
            Mapper.Note(Invariant($"{file}: skipped the rows above the titles in row {Mapper.Source.HeaderRow}"));
        }

        int rows = table.Rows.Sum(row => Resolved.Cells.Items.GetValueOrDefault(row.Line)?.Length ?? 1);
        if (rows > table.Rows.Count)
        {
            Mapper.Note(Invariant($"{file}: merged {rows} rows of items into {table.Rows.Count}, one for each order"));
        }

        foreach (IGrouping<string, int> lines in skipped.GroupBy(row => row.What, row => row.Line))
        {
            Action<string> note = OtherRows.IsRoutine(lines.Key) ? Mapper.Note : Mapper.NoteAlways;
            note($"{file}: skipped {(lines.Count() > 1 ? "rows" : "row")} {Listing.Some(lines)}: {lines.Key}");
        }

        foreach (string sentence in ofAddresses)
        {
            Mapper.Note($"{file}: {sentence}");
        }
    }

    private IEnumerable<string> Meanings(JsonObject[] values)
    {
        // Scenario files list the orders of a fleet under "requests".
        string items = table.Layout.Section == "requests" ? "orders" : table.Layout.Section;
        yield return Invariant($"{file}: {values.Length} {(values.Length == 1 ? "row" : "rows")} of {items}");
        int width = table.Readers.Select(reader => reader.Title.Length).DefaultIfEmpty().Max();
        foreach (ColumnReader reader in table.Readers.OrderBy(reader => reader.Place))
        {
            JsonNode[] found = [.. values.Select(row => row[reader.Column.Key]).OfType<JsonNode>()];
            string first = found is [] ? "nothing read" : ScalarNode.Shorten(TableImport.ToYaml(found[0]));
            int empty = values.Length - found.Length;
            string own = found is [] ? "" : reader.Column.ShownUnit;
            bool isBare = reader.Unit != TableColumn.Fold(own)
                && reader.Unit != "" && reader.Cells.Any(cell => ClockCell.NumbersIn(cell.TrimStart('-')).Length > 0);
            yield return $"  {reader.Title.PadRight(width)}  {reader.Column.Key}"
                + (isBare && reader.Unit is not ("" or "eur" or "pcs") ? $" ({reader.Unit.Replace('_', '/')})" : "")
                + $": {first} {own}".TrimEnd()
                + (found.Length > 0 && empty > 0 ? Invariant($" ({empty} without)") : "");
        }
    }

    /// <summary>Gives the rows their other cells if the layout wants them, and says what becomes of these.</summary>
    private void HandOn(JsonObject[] values)
    {
        int[] leftOut = [.. Resolved.LeftOut.Select(column => column.Place)];
        string TitlesOf(IEnumerable<int> places) => string.Join(", ", places.Select(place => table.Table.Names[place]));
        string note = $"{file}: left out the columns {TitlesOf(leftOut)}";
        if (table.Layout.OthersKey is { } key)
        {
            int[] shown =
                [.. leftOut.Union(table.Readers.Where(r => r.Column.IsAlsoNote).Select(r => r.Place)).Order()];
            note += "; route sheets show them as text";
            note += OtherCells.Add(table, shown, values, key) is [_, ..] dropped
                ? $", except for the longest: {TitlesOf(dropped)}"
                : "";
        }

        if (leftOut is not [] && table.ListsColumns)
        {
            Mapper.Note(note);
        }
    }

    private void AssumeHalfOfDay(ColumnReader reader)
    {
        bool hasPeriods = reader.Column.HasPeriods;
        if (!reader.Column.HasClocks && !hasPeriods)
        {
            return;
        }

        bool isCount = reader.Unit is "min" or "s" or "d";
        bool has24Hours = table.Readers
            .Where(other => other.Column.HasClocks || other.Column.HasPeriods)
            .Any(other => other.Resolved.Texts.Any(ShortTimes.ShowsTwentyFourHours));
        foreach (TableRow row in table.Rows)
        {
            string cell = row.Written[reader.Place];
            string text = reader.Resolved.ShortTextIn(row);

            // Beside 14:00, 5:00 is in the morning, but "2 to 5" may come from another hand.
            bool mayLackPm = text.Contains(':', StringComparison.Ordinal) ? !has24Hours : !isCount;
            if (hasPeriods && reader.TextIn(row) != text)
            {
                reader.Unread.Add(cell);
                reader.Warn(row, "is read as ending after noon", $"{reader.With($"{cell}=TIMES")} says otherwise");
            }
            else if (mayLackPm && ShortTimes.IsAtNight(text) && reader.Peek(row) is not null)
            {
                string option = reader.With($"{cell}={text}pm");
                reader.Unread.Add(cell);
                reader.Warn(row, "is read as at night", $"for the afternoon, add pm, or say {option}");
            }
        }
    }

    private void AssumeYear(ColumnReader reader)
    {
        if (reader.Column.Form != CellForm.Date)
        {
            return;
        }

        foreach (TableRow row in table.Rows)
        {
            if (reader.Peek(row)?.ToString().Split('-') is [var year, _, _]
                && ColumnReader.NumberOf(year) is < FirstYear or > LastYear)
            {
                string option = reader.With($"{row.Written[reader.Place]}=YYYY-MM-DD");
                reader.Unread.Add(row.Written[reader.Place]);
                reader.Warn(row, $"is read as in the year {year}", $"if it is of another calendar, say {option}");
            }
        }
    }

    private void AssumeUnknownWords(ColumnReader reader)
    {
        if (reader.Column is not { Otherwise: { } taken, Notation: { } notation })
        {
            return;
        }

        HashSet<string> unknown = [.. reader.Resolved.Texts.Where(cell => reader.Resolved.Convert(cell).Value is null)];
        foreach (TableRow row in table.Rows.Where(row => unknown.Contains(reader.TextIn(row))))
        {
            string word = reader.TextIn(row);
            Mapper.Assume(
                reader.Title,
                $"rows that say {(unknown.Count > MaxWords ? "unknown words" : InstanceText.Quoted(word))} are "
                + $"taken for {taken}",
                $"{reader.With($"{word}={notation.Expected}")} says otherwise", row.Line);
        }
    }

    /// <summary>A table may have been saved in another language since its mapping was written.</summary>
    private void AssumeDeclaredMark(ColumnReader reader)
    {
        if (reader.Resolved.Says(NotationWords.DecimalComma, NotationWords.DecimalPoint) is not { } hasComma
            || Mapper.DeclaredAt(reader.Place) is []
            || new LocaleInference(Resolved, reader.Resolved).ProvenMark() != !hasComma)
        {
            return;
        }

        foreach (TableRow row in Resolved.Cells.RowsOfFile.Where(
            row => TableLocale.IsNumberInTwoWays(ColumnReader.Split(reader.TextIn(row)).Number)))
        {
            reader.Warn(
                row, "is read as declared, although other cells have the other decimal mark", "adapt the mapping");
        }
    }
}
