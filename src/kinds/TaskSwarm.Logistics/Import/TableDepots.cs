using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Streets;
using TaskSwarm.Streets.Addresses;
using static System.FormattableString;

namespace TaskSwarm.Logistics.Import;

/// <summary>Finds the depots of two tables. A place comes from <c>--depot</c>, from a vehicle or from a row among the
/// orders; failing all, it is the middle of the orders.</summary>
internal sealed partial class TableDepots(
    FleetScenario scenario, TableChoices choices, List<Problem> problems, Dictionary<string, SourcePlace> rows)
{
    private const string Depot = "depot";

    /// <summary>Places by the names of their depots; the empty name stands for all others.</summary>
    private readonly Dictionary<string, JsonNode> _places = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Adds the depots to the scenario, and leaves each vehicle with the name of one. Those of vehicles
    /// without a place of their own come first, since the loads lie there.</summary>
    public void Add(List<TableItem> orders, List<TableItem> vehicles)
    {
        foreach ((string Key, string Value) depot in choices.Depots)
        {
            AddChosen(depot);
        }

        HashSet<string> chosen = new(_places.Keys, _places.Comparer);
        bool areAllPlaced = vehicles.TrueForAll(vehicle => StartOf(vehicle) is not null);
        foreach (TableItem vehicle in vehicles.Where(v => NameOf(v) is not null && StartOf(v) is not null))
        {
            _places.TryAdd(NameOf(vehicle)!, StartOf(vehicle)!);
        }

        var flags = new DepotFlags(choices.Tables[0], orders);
        flags.Mark(vehicles.Select(NameOf).Concat(chosen));
        TakeRows(orders, areAllPlaced);
        flags.WarnOfUnread();
        foreach (TableItem vehicle in vehicles.OrderBy(vehicle => StartOf(vehicle) is not null))
        {
            string? name = NameOf(vehicle);
            JsonNode? start = StartOf(vehicle);
            if (JsonNode.DeepEquals(vehicle.Record["end"], vehicle.Record[Depot] ?? start))
            {
                vehicle.Record.Remove("end");
            }

            // Where no vehicle lacks a place, --depot can only mean to replace theirs.
            bool isMoved = areAllPlaced && chosen.Contains("") && !chosen.Contains(name!);
            bool isAtDepot = start is null
                || (name is not null && (chosen.Contains(name) || JsonNode.DeepEquals(_places[name], start)));
            name = isMoved || isAtDepot
                ? Named(name ?? Depot, orders, isMoved ? "" : null)
                : scenario.DepotAt(start!, scenario.Depots.Count == 0 ? Depot : $"start of {vehicle.Record["name"]}");
            foreach (string key in UsualColumns.Places.SelectMany(keys => keys))
            {
                vehicle.Record.Remove(key);
            }

            vehicle.Record[Depot] = name;
            rows.TryAdd($"depots.{name}", start is null && chosen.Count > 0 ? new("--depot", 0, 0) : vehicle.Place);
        }

        foreach (JsonValue name in orders.Select(order => order.Record[Depot])
            .Concat(vehicles.Select(vehicle => vehicle.Record["end"])).OfType<JsonValue>()
            .Where(name => _places.ContainsKey((string)name!)))
        {
            name.ReplaceWith(Named((string)name!, orders));
        }

        problems.AddRange(choices.Depots
            .Where(d => d.Key != "" && !scenario.Depots.Any(known => IsSame(known.Key, d.Key)))
            .Select(d => Refusal(d.Key, $"one of {string.Join(", ", scenario.Depots.Select(known => known.Key))}")));
    }

    public static bool IsLoaded(TableItem row) => OrderTables.Loads.Any(load => (double?)row.Record[load] > 0);

    private static bool IsSame(string name, string other) => name.Equals(other, StringComparison.OrdinalIgnoreCase);

    private static Problem Refusal(string found, string expected) =>
        new(new("--depot", 0, 0), "", $"\"{found}\"", expected);

    private static string? NameOf(TableItem vehicle) => (string?)(vehicle.Record[Depot] as JsonValue);

    private static JsonNode? StartOf(TableItem row) =>
        UsualColumns.PlaceIn(row.Record, "") ?? row.Record[Depot] as JsonObject;

    /// <summary>Beside orders with x and y, it is written like those.</summary>
    private void AddChosen((string Name, string Text) depot)
    {
        ColumnReader? x = choices.Tables[0]["x"];
        JsonNode? place = x is not null
            && depot.Text.Split(',').Select(ColumnReader.NumberOf).ToArray() is [{ } east, { } north]
            ? new JsonArray(east * x.Column.SizeOf(x.Unit), north * x.Column.SizeOf(x.Unit))
            : PlaceCell.Read(depot.Text) ?? PlaceCell.Read(depot.Text.Replace(",", ", ", StringComparison.Ordinal));
        _places[depot.Name] = place ?? LookUp(depot.Text) ?? [];
    }

    /// <summary>The place of an address; null if it has none, which is reported.</summary>
    private JsonObject? LookUp(string text)
    {
        const string Expected = "a place such as 48.15,11.55";
        AddressMatch? match;
        try
        {
            match = choices.Streets is { } map ? AddressBook.Read(map).Find(text) : null;
        }
        catch (InvalidDataException e)
        {
            problems.Add(new Problem(new("--streets", 0, 0), "", e.Message, OsmFile.Expected));
            return null;
        }

        if (match?.At is not { Degrees: var degrees })
        {
            problems.Add(Refusal(text, $"{Expected}, or an address on a map") with { Hint = match?.Remark });
            return null;
        }

        if (match.Quality != MatchQuality.Exact)
        {
            choices.Tables[1].Mapper.Assume(
                "--depot", AddressReport.Sentence(text, match), "correct it, or give degrees");
        }

        return PlaceCell.At(degrees.Latitude, degrees.Longitude);
    }

    /// <summary>Takes out rows that call themselves a depot and, as benchmarks have it, a first row that alone has no
    /// demand.</summary>
    private void TakeRows(List<TableItem> orders, bool areAllPlaced)
    {
        TableItem? first = orders is [var top, _, _, ..] && orders.Skip(1).All(IsLoaded)
            && (top.Record["units"] is not null || (!areAllPlaced && (string?)top.Record["name"] == "0")) ? top : null;
        HashSet<TableItem> depots = [.. orders.Where(row => (string?)row.Record["type"] == Depot || (!IsLoaded(row)
            && (row == first || DepotName().IsMatch($"{row.Record["name"]}\n{row.Record["customer"]}"))))];
        foreach (TableItem row in orders.Where(depots.Contains))
        {
            _places.TryAdd((string)row.Record["name"]!, StartOf(row)!);
            _places.TryAdd("", StartOf(row)!);
            if (row == first && (string?)row.Record["type"] != Depot && !DepotName().IsMatch($"{row.Record["name"]}"))
            {
                choices.Tables[0].Mapper.Assume(
                    "", "the first row has no load, and is read as the depot", "move it down if it is an order",
                    row.Place.Line);
            }

            choices.Tables[0].Mapper.Note(Invariant(
                $"{Path.GetFileName(row.Place.File)}: row {row.Place.Line} is the place of a depot, not an order"));
        }

        orders.RemoveAll(depots.Contains);
        WarnOfOrdersCalledDepot(orders);
    }

    /// <summary>Such a row stays an order, since goods are delivered to depots too.</summary>
    private void WarnOfOrdersCalledDepot(List<TableItem> orders)
    {
        TableReading table = choices.Tables[0];
        HashSet<int> lines = [.. orders.Select(order => order.Place.Line)];
        int?[] labels = [table["name"]?.Place, table["customer"]?.Place, table["address"]?.Place];
        foreach (int place in labels.OfType<int>().Concat(table.Free))
        {
            // A column that names a depot in most rows says where the goods come from.
            List<TableRow> called = table.Rows.FindAll(
                row => lines.Contains(row.Line) && DepotWord().IsMatch(row.Cells[place]));
            if (called.Count == 0 || (called.Count > 1 && 2 * called.Count > orders.Count))
            {
                continue;
            }

            lines.ExceptWith(called.Select(row => row.Line));
            table.Mapper.Assume(
                table.Table.Names[place], $"{InstanceText.Quoted(called[0].Cells[place])} is read as an order",
                "if the vehicles start there, delete the row and give its place with --depot "
                + (table["x"] is null ? "LAT,LON" : "X,Y"),
                called.Select(row => row.Line));
        }
    }

    /// <summary>The name of a depot as it was first written; adds it if it is new.</summary>
    private string Named(string name, List<TableItem> orders, string? placeOf = null)
    {
        if (scenario.Depots.FirstOrDefault(depot => IsSame(depot.Key, name)).Key is { } known)
        {
            return known;
        }

        if ((_places.GetValueOrDefault(placeOf ?? name) ?? _places.GetValueOrDefault("")) is not { } place)
        {
            JsonNode[] all = [.. orders.Select(order => StartOf(order)!)
                .Where(at => at is JsonArray || ((double)at[0]!, (double)at[1]!) != (0, 0))];
            double Middle(int axis) => Math.Round(all.Average(at => (double?)at[axis]) ?? 0, 4);
            place = all is [JsonArray, ..] ? new JsonArray(Middle(0), Middle(1)) : PlaceCell.At(Middle(0), Middle(1));
            choices.Tables[1].Mapper.Assume(
                "", $"{name} has no place in the tables: it is put in the middle of the orders",
                $"--depot {TableChoices.ForShell(name == Depot ? "" : name + "=")}"
                + $"{(place is JsonArray ? "X,Y" : "LAT,LON")} gives it one");
        }

        scenario.Depots[name] = (_places[name] = place).DeepClone();
        return name;
    }

    [GeneratedRegex(
        @"^(?:(?:main |central )?d[eé]p[oôó](?:t|sito)[-_ ]?\d*|(?:main|central) warehouse)$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.Multiline)]
    private static partial Regex DepotName();

    /// <summary>A label of at most three words that may mean a depot, but not the shop <c>Home Depot</c>.</summary>
    [GeneratedRegex(
        @"\A(?!home |office )(?:\w+[- ])?(?:d[eé]p[oôó](?:t|sito)|warehouse|hub|(?:haupt|zentral)?lager|betriebshof"
        + @"|distribution cent(?:er|re))(?:\d+|[-_ ]+\(?\w+\)?)?\z",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex DepotWord();
}
