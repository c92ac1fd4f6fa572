namespace TaskSwarm.Logistics.Import;

/// <summary>Matches the loads of a table of orders with the capacities of a table of vehicles.</summary>
internal sealed class TableLoads(TableReading orders, TableReading vehicles, List<Problem> problems, List<string> notes)
{
    private const string Kg = "kg";
    private const string Units = "units";

    private static readonly (string Load, string LoadUnit, string Key, string Unit)[] Imperial =
        [(Kg, "lb", Kg, "lb"), ("m3", "ft3", "m3", "ft3"), (Kg, "lb", "speed", "mph")];

    /// <summary>Titles of which a plain <c>capacity</c> is the counterpart, whatever their unit.</summary>
    private static readonly string[] Demands = ["demand", "quantity", "menge"];

    /// <summary>Warns of each load that limits nothing. If that is true of all although the vehicles have capacities,
    /// it is an error: most likely, the two tables have different names for the same thing.</summary>
    public void Match(List<TableItem> orderRows, List<TableItem> vehicleRows)
    {
        WarnOfBareNumbersBesideImperial();
        List<string> columns = [.. OrderTables.Loads.Where(load => vehicles[load] is not null)];
        if (IsCapacityForDemandInKg())
        {
            TakeUnitsForKg(vehicleRows);
            columns[columns.IndexOf(Units)] = Kg;
        }

        string[] limited = [.. columns.Where(load => vehicleRows.Exists(row => row.Record[load] is not null))];
        string[] spare = Array.FindAll(limited, load => orders[load] is null);
        bool isMismatch = limited.Length > 0 && !columns.Exists(load => orders[load] is not null);
        foreach (string load in OrderTables.Loads.Except(limited))
        {
            int first = orderRows.FindIndex(row => (double?)row.Record[load] > 0);
            if (first < 0)
            {
                continue;
            }

            string title = orders[load]!.Title;
            if (isMismatch)
            {
                problems.Add(new Problem(
                    orderRows[first].Place, title, $"a load in {load}, for which no vehicle has a capacity",
                    $"one in {string.Join(" or ", limited)}", RemedyFor(load, spare)));
            }
            else
            {
                Warn(orders, title, $"this load limits nothing, since no vehicle has a capacity in {load}; "
                    + RemedyFor(load, spare));
            }
        }

        // A scenario has room for fewer kinds of load than tables can name.
        if (OrderTables.Loads.Count(load => orders[load] is not null || limited.Contains(load))
            > LoadVector.MaxDimensions)
        {
            Remove(orderRows, [.. OrderTables.Loads.Except(limited)]);
        }
    }

    private static void Remove(List<TableItem> rows, string[] loads)
    {
        foreach (TableItem row in rows)
        {
            foreach (string load in loads)
            {
                row.Record.Remove(load);
            }
        }
    }

    /// <summary>Empty for bare numbers; null without any.</summary>
    private static string? UnitOf(ColumnReader? reader) =>
        reader?.Cells.FirstOrDefault() is { } cell ? reader.StatedUnit ?? ColumnReader.Split(cell).Unit : null;

    private void Warn(TableReading table, string title, string sentence) =>
        notes.Add($"{Path.GetFileName(table.Table.PlaceOf(0).File)}: warning: {title}: {sentence}");

    private bool IsCapacityForDemandInKg() =>
        orders[Kg] is { } demand && Demands.Any(orders.Titles[demand.Place].Is)
        && orders[Units] is null && vehicles[Kg] is null && UnitOf(vehicles[Units]) == "";

    private void TakeUnitsForKg(List<TableItem> vehicleRows)
    {
        foreach (JsonObject vehicle in vehicleRows.Select(row => row.Record))
        {
            if (vehicle.TryGetPropertyValue(Units, out JsonNode? capacity))
            {
                vehicle.Remove(Units);
                vehicle[Kg] = capacity;
            }
        }

        string title = vehicles[Units]!.Title;
        Warn(vehicles, title, $"it has no unit, and is read in kg to limit {orders[Kg]!.Title}; "
            + $"{vehicles.Option(Kg, title + ":t")} states another unit");
    }

    /// <summary>Beside pounds or cubic feet, a load or speed without a unit may not be metric.</summary>
    private void WarnOfBareNumbersBesideImperial()
    {
        TableReading[] tables = [orders, vehicles];
        foreach ((string load, string loadUnit, string key, string unit) in Imperial)
        {
            if (!tables.Any(table => Quantity.SizeOf(UnitOf(table[load]) ?? "", loadUnit) == 1))
            {
                continue;
            }

            foreach (TableReading table in tables.Where(table => UnitOf(table[key]) == ""))
            {
                ColumnReader bare = table[key]!;
                string metric = bare.Column.Units[0];
                Warn(table, bare.Title, $"it has no unit, and is read in {metric} although loads are in {loadUnit}; "
                    + $"say {bare.With(unit)} or {bare.With(metric)}");
            }
        }
    }

    /// <param name="load">A load without a capacity.</param>
    /// <param name="spare">The capacities without a load.</param>
    private string RemedyFor(string load, string[] spare)
    {
        ColumnReader reader = orders[load]!;
        if (load == Units && spare.Length > 0)
        {
            if (UnreadLoad(spare[0]) is { } unread)
            {
                return $"{unread} is not read: add a column {spare[0]} with each order's total; then {reader.LeaveOut}";
            }

            IEnumerable<string> options = spare.Select(other => orders.Option(other, reader.Title));
            return $"{string.Join(" or ", options)} matches them, or {reader.LeaveOut}";
        }

        return spare.Contains(Units)
            ? $"{vehicles.Option(load, vehicles[Units]!.Title)} matches them, or {reader.LeaveOut}"
            : $"{reader.LeaveOut}, or {vehicles.Option(load, "COLUMN")} names its capacity";
    }

    /// <summary>A column of numbers such as <c>Unit Weight</c>, beside which a quantity counts pieces.</summary>
    private string? UnreadLoad(string load) => (
        from place in orders.Free
        let title = orders.Table.Names[place]
        let words = ColumnTitle.Spaced(title).Replace("gewicht", " gewicht", StringComparison.Ordinal)
        where TableColumn.Fold(words).Split('_').Any(word => orders.Layout.ColumnOf(word)?.Key == load)
            && orders.Rows.Exists(row => row.Cells[place] is [>= '0' and <= '9', ..])
        select title).FirstOrDefault();
}
