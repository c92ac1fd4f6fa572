using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Logistics.Plans;

/// <summary>Finds the renamed columns of an exported sheet by their cells, and says which missing column costs the
/// sheet its times.</summary>
internal sealed class SheetColumns(TableReading sheet, WorkingDays days, string path, List<string> notes)
{
    private const string What = "what";
    private const string Arrival = "arrival";
    private const string Departure = "departure";

    private readonly Dictionary<string, ColumnReader> _recognised = [];

    public ColumnReader? this[string key] => sheet[key] ?? _recognised.GetValueOrDefault(key);

    private IEnumerable<int> Free => sheet.Free.Except(_recognised.Values.Select(reader => reader.Place));

    private List<TableRow> Stops => sheet.Rows.FindAll(row => Cell(row, "order") != "" && Cell(row, "vehicle") != "");

    /// <summary>The rows of starts, breaks and ends.</summary>
    private List<TableRow> Others => sheet.Rows.FindAll(row => Cell(row, "order") == "" && Cell(row, "vehicle") != "");

    /// <summary>Finds the column that says which rows are starts.</summary>
    public void FindKinds()
    {
        List<TableRow> others = Others;
        Take(What, place => others.Exists(row => row.Cells[place].Equals("start", StringComparison.OrdinalIgnoreCase)));
    }

    /// <summary>Finds the times: each stop has both, a start only a departure, and an end only an arrival.</summary>
    public void FindTimes()
    {
        List<TableRow> stops = Stops;
        List<TableRow> starts = RowsOf("start");
        List<TableRow> ends = RowsOf("end");
        bool Fits(int place, List<TableRow> with, List<TableRow> without) =>
            with.Count > 0 && with.Concat(stops).All(row => IsTime(row.Cells[place]))
            && without.Count > 0 && without.TrueForAll(row => row.Cells[place] == "");

        Take(Departure, place => Fits(place, starts, ends));
        Take(Arrival, place => Fits(place, ends, starts));
    }

    /// <summary>Warns if the sheet has times that cannot be kept for want of a column.</summary>
    public void WarnOfLostTimes()
    {
        List<TableRow> starts = this[What] is null ? Others : RowsOf("start");
        bool areRead = starts.Exists(row => Cell(row, Departure) + Cell(row, Arrival) != "");
        int[] timed = [.. Free.Where(place => starts.Exists(row => IsTime(row.Cells[place])))];
        List<string> options = [];
        if (IsMissing(What) && (areRead || timed.Length > 0))
        {
            options.Add(sheet.Option(What, "COLUMN"));
        }

        if (IsMissing(Departure) && !areRead && timed.Length > 0)
        {
            options.Add(sheet.Option(Departure, timed is [var only] ? sheet.NameOf(only) : "COLUMN"));
        }

        if (options.Count > 0)
        {
            string lack = this[What] is null ? "which rows are starts" : "when the tours start";
            notes.Add($"{path}: warning: its departures are dropped, with any slack, since no known column says "
                + $"{lack}; {string.Join(' ', options)} keeps them");
        }
    }

    /// <summary>Warns of a vehicle with several tours, whose rows only their numbers could put together.</summary>
    public void WarnIfToursAreLost(string vehicle, SheetTours tours)
    {
        if (IsMissing("tour") && Array.Exists(tours.Rows, row => row.IsLoose)
            && tours.Rows.Count(row => row.Row.What == "start") > 1)
        {
            notes.Add($"{path}: warning: no known column numbers the tours of {vehicle}; if the sheet was sorted, "
                + $"{sheet.Option("tour", "COLUMN")} keeps them and their times");
        }
    }

    private void Take(string key, Func<int, bool> fits)
    {
        if (IsMissing(key) && Free.Where(fits).ToArray() is [var place])
        {
            var reader = new ColumnReader(sheet, place, sheet.Layout.ColumnOf(key)!, []);
            _recognised[key] = reader;
            notes.Add($"{path}: {reader.Title} is read as the column {key}; {reader.LeaveOut}");
        }
    }

    private bool IsMissing(string key) => this[key] is null && !sheet.IsChosen(key);

    private bool IsTime(string cell) => cell.Contains(':', StringComparison.Ordinal)
        && (days.InstantOf(cell) is not null || ClockCell.Read(cell) is not null);

    private List<TableRow> RowsOf(string what) =>
        Others.FindAll(row => Cell(row, What).Equals(what, StringComparison.OrdinalIgnoreCase));

    private string Cell(TableRow row, string key) => this[key]?.TextIn(row) ?? "";
}
