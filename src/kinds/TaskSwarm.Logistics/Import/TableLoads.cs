using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Logistics.Import;

/// <summary>Matches the loads of a table of orders with the capacities of a table of vehicles.</summary>
internal sealed partial class TableLoads(
    TableReading orders, TableReading vehicles, List<Problem> problems, List<string> notes)
{
    private const string Kg = "kg";
    private const string Units = "units";

    private static readonly (string Load, string LoadUnit, string Key, string Unit)[] Imperial =
        [(Kg, "lb", Kg, "lb"), ("m3", "ft3", "m3", "ft3"), (Kg, "lb", "speed", "mph")];

    /// <summary>The loads that can count anything.</summary>
    private static readonly string[] Counts = [Units, "parcels", "pallets"];

    /// <summary>Titles of which a plain <c>capacity</c> is the counterpart, whatever their unit.</summary>
    private static readonly string[] Demands = ["demand", "quantity", "menge"];

    /// <summary>Warns of each load that limits nothing. If that is true of all although the vehicles have capacities,
    /// it is an error: most likely, the two tables have different names for the same thing.</summary>
    public void Match(List<TableItem> orderRows, List<TableItem> vehicleRows)
    {
        WarnOfBareNumbersBesideImperial();
        WarnOfNumbersInBoth();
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
            + $"{vehicles[Units]!.As(Kg, "t")} states another unit");
    }

    /// <summary>Numbers under one title in both tables are mostly a load and its capacity.</summary>
    private void WarnOfNumbersInBoth()
    {
        Queue<string> unused = new(Counts.Where(load => orders[load] is null && vehicles[load] is null));
        ILookup<string, int> capacities =
            UnreadAmounts(vehicles).ToLookup(place => TableColumn.Fold(vehicles.Table.Names[place]));
        foreach (int place in UnreadAmounts(orders))
        {
            string title = orders.Table.Names[place];
            if (capacities[TableColumn.Fold(title)].ToArray() is not [var other, ..])
            {
                continue;
            }

            string load = unused.TryDequeue(out string? free) ? free : Units;
            Warn(orders, title, "both tables have this column, but it limits nothing; "
                + $"{orders.Option(load, orders.NameOf(place))} {vehicles.Option(load, vehicles.NameOf(other))} "
                + "makes it a load" + (free is null ? $" in place of the {load}" : ""));
        }
    }

    private static IEnumerable<int> UnreadAmounts(TableReading table) =>
        from place in table.Free
        let title = TableColumn.Fold(ColumnTitle.Spaced(table.Table.Names[place]))
        where !NoAmount().IsMatch(title) && table.Layout.ColumnOf(title) is null
        let cells = table.Rows.Select(row => row.Cells[place]).Where(cell => cell != "").ToArray()
        where cells.Length > 0 && cells.All(cell => Amount().IsMatch(ColumnReader.Split(cell).Number))
        select place;

    /// <summary>Beside pounds or cubic feet, a load or speed without a unit may not be metric.</summary>
    private void WarnOfBareNumbersBesideImperial()
    {
        TableReading[] tables = [orders, vehicles];
        foreach ((string load, string loadUnit, string key, string unit) in Imperial)
        {
            if (!tables.Any(table => UnitWords.SizeOf(UnitOf(table[load]) ?? "", loadUnit) == 1))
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

            IEnumerable<string> options = spare.Select(other => reader.As(other));
            return $"{string.Join(" or ", options)} matches them, or {reader.LeaveOut}";
        }

        return spare.Contains(Units)
            ? $"{vehicles[Units]!.As(load)} matches them, or {reader.LeaveOut}"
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

    /// <summary>Codes have leading zeros, and dates two points with two digits between them.</summary>
    [GeneratedRegex(@"\A(?!0[0-9])[0-9]+(?:[., ][0-9]{3})*(?:[.,][0-9]+)?\z")]
    private static partial Regex Amount();

    /// <summary>Folded titles of numbers that name something.</summary>
    [GeneratedRegex(
        @"(?:\A|_)(?:id|no|nr|number|code|zip|plz|postcode|phone|tel|telefon|mobile|zone|region|gebiet|route|tour"
        + @"|year|week|day|row|index)\z|nummer\z|\A[0-9]*\z")]
    private static partial Regex NoAmount();
}
