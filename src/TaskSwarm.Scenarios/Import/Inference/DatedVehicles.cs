namespace TaskSwarm.Scenarios.Import.Inference;

/// <summary>Recognises a roster with a row for each vehicle and date, which would multiply the fleet.</summary>
internal static class DatedVehicles
{
    private const string Reading = "vehicles have no dates, so each row is a vehicle on every day";
    private const string Remedy = "keep one row for each vehicle, or plan each date with a table of its own";

    private static readonly string[] Titles = ["date", "day", "datum", "tag"];

    /// <summary>The advice for a row that repeats the name in an earlier line; null unless their dates differ.
    /// </summary>
    public static string? RemedyFor(TableReading table, TableRow row, int earlier) =>
        DateColumns(table).Any(at => row.Cells[at] != table.Rows.Find(other => other.Line == earlier).Cells[at])
            ? $"{Reading}; {Remedy}"
            : null;

    /// <summary>Without names, no repeated name stops a roster.</summary>
    public static void AssumeEveryDay(TableReading table)
    {
        if (table["name"] is not null)
        {
            return;
        }

        foreach (int place in DateColumns(table).Where(place => Titles.Any(table.Titles[place].Is)))
        {
            table.Mapper.Assume(table.Table.Names[place], Reading, Remedy);
        }
    }

    private static IEnumerable<int> DateColumns(TableReading table) => table.Free.Where(place =>
        table.Layout.Numbered == "vehicle" && table.ContentOf(place) is { Kind: CellKind.Date, Texts.Length: > 1 });
}
