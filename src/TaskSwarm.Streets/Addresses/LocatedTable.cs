using System.Globalization;
using System.Text.Json.Nodes;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Scenarios.Import.Inference;

namespace TaskSwarm.Streets.Addresses;

/// <summary>A table with all its cells, and with columns for the places of its addresses and how sure these are.
/// </summary>
internal sealed class LocatedTable
{
    private const string Pickup = AddressColumns.Pickup;
    private const string Match = "match_address";

    /// <summary>In the order of <see cref="MatchQuality"/>.</summary>
    private static readonly string[] Qualities = ["exact", "guessed", "ambiguous", "not found"];

    private readonly TableReading _table;
    private readonly List<string> _titles;
    private readonly (TableRow Row, Dictionary<int, string> Changed)[] _rows;
    private readonly AddressReport _report = new();

    public LocatedTable(TableReading table, AddressBook book)
    {
        _table = table;
        _titles = [.. table.Table.Names];

        // Beside degrees, a bare "No" would be the number of the order.
        if (table[AddressColumns.Number] is { } number && table.Titles[number.Place].Match(number.Column, []) is null)
        {
            _titles[number.Place] = AddressColumns.Number;
        }

        List<TableRow> kept = new OtherRows(table.Resolved, [table.Resolved[AddressColumns.Street]!]).Split().Kept;
        _rows = [.. kept.Select(row => (row, new Dictionary<int, string>()))];
        foreach (string key in new[] { "", Pickup }.Where(key => table[key + AddressColumns.Street] is not null))
        {
            Locate(key, book);
        }
    }

    public static TableLayout Layout { get; } = new TableLayout(
        "places",
        [
            .. UsualColumns.Place("", "delivery_", "dropoff_", "", "to_"),
            .. UsualColumns.Place(Pickup, "pickup_", "from_"),
            AddressColumns.OfDeliveries[0] with { IsRequired = true },
            .. AddressColumns.OfDeliveries[1..], .. AddressColumns.OfPickups,
        ],
        row => row)
    {
        Places = UsualColumns.Places,
        Fillers = ["customer", "client", "order", "stop", "site", "location", "address", "depot", "start"],
    }.WithAddresses("", Pickup);

    /// <summary>Whether every address has a place.</summary>
    public bool IsComplete => _report.Unplaced == 0;

    /// <summary>The column that has the addresses which were found for a place; -1 if the table was not located.
    /// </summary>
    public static int MatchesIn(TableReading table, string key) =>
        table.Table.Names.ToList().IndexOf(key.Replace('.', '_') + Match);

    /// <summary>Names the rows whose degrees were looked up for another address than they have now.</summary>
    public static void AssumeOldDegrees(TableReading table)
    {
        foreach (string key in (string[])["", Pickup])
        {
            int match = MatchesIn(table, key);
            if (match < 0 || table[key + AddressColumns.Street] is not { } street || table[key + "lat"] is not { } lat)
            {
                continue;
            }

            foreach (TableRow row in table.Rows.Where(row => row.Cells[match] != "" && lat.TextIn(row) != ""))
            {
                string text = AddressColumns.Join(part => table[key + part]?.TextIn(row));
                if (!new TypedAddress(text).HasHouseOf(row.Cells[match]))
                {
                    table.Mapper.Assume(
                        street.Title, $"'{text}' is served at its degrees, which are those of '{row.Cells[match]}'",
                        "if the address is new, run locate again", row.Line);
                }
            }
        }
    }

    public IEnumerable<string> Report() => _report.Sentences();

    /// <summary>With the separator and the decimal mark of the original, by which its other numbers are read.</summary>
    public string ToCsv()
    {
        char separator = _table.Table.Separator is [var own] ? own : ',';
        string Line(IEnumerable<string> cells) =>
            string.Join(separator, cells.Select(cell => CsvField.ForSpreadsheet(cell, separator))) + "\r\n";
        return Line(_titles) + string.Concat(_rows.Select(row => Line(_titles.Select((_, column) =>
            row.Changed.GetValueOrDefault(column) ?? row.Row.Written.ElementAtOrDefault(column) ?? ""))));
    }

    private void Locate(string key, AddressBook book)
    {
        int ColumnFor(string name)
        {
            string title = key.Replace('.', '_') + name;
            if (_table[key + name] is null && !_titles.Contains(title))
            {
                _titles.Add(title);
            }

            return _table[key + name]?.Place ?? _titles.IndexOf(title);
        }

        int[] columns = [.. ((string[])["lat", "lon", "match", Match, "match_remark"]).Select(ColumnFor)];
        foreach ((TableRow row, Dictionary<int, string> changed) in _rows)
        {
            string formerMatch = row.Cells.ElementAtOrDefault(columns[^2]) ?? "";
            foreach ((int column, string cell) in columns.Zip(CellsOf(row, key, book, formerMatch)))
            {
                changed[column] = cell;
            }
        }
    }

    /// <summary>Only the degrees for a row that has its own. Those of a former match go if the address has been
    /// corrected since.</summary>
    private string[] CellsOf(TableRow row, string key, AddressBook book, string formerMatch)
    {
        var own = new JsonObject();
        foreach (string part in (string[])["lat", "lon", "at"])
        {
            own[key + part] = _table[key + part]?.Peek(row);
        }

        string owner = key == "" && _table[AddressColumns.Street]!.TextIn(row) == "" ? AddressColumns.Billing : key;
        string text = AddressColumns.Join(part => _table[owner + part]?.TextIn(row));
        bool isCorrected = formerMatch != "" && book.Find(text).Address != formerMatch;
        if (!isCorrected && AddressLookup.HasPlace(own, key) && UsualColumns.PlaceIn(own, key) is { } place)
        {
            return [Degrees((double?)place["lat"]), Degrees((double?)place["lon"])];
        }

        if (key == Pickup && text == "")
        {
            return [];
        }

        AddressMatch match = text == "" ? AddressMatch.Missing("the row has no address", []) : book.Find(text);
        _report.Add(row.Line, text, match);
        return
        [
            Degrees(match.At?.Degrees.Latitude), Degrees(match.At?.Degrees.Longitude), Qualities[(int)match.Quality],
            match.Address, match.Remark,
        ];
    }

    private string Degrees(double? value) => (value?.ToString("0.0000000", CultureInfo.InvariantCulture) ?? "")
        .Replace('.', _table.Table.Locale.HasDecimalComma == true ? ',' : '.');
}
