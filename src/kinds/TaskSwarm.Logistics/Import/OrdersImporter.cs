using System.Text.Json.Nodes;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.Logistics.Import;

internal sealed class OrdersImporter : ITableImporter
{
    /// <summary>The largest capacity that a scenario can have.</summary>
    private const double Unlimited = 1_000_000_000;

    public string Name => "orders";

    public string Description => "a table of orders (CSV, Excel, JSON), with --vehicles for the fleet";

    public bool ReadsTables => true;

    public SecondFile? Other { get; } = new(
        "--vehicles", "VEHICLES.csv", "The vehicles for a table of orders: their names, shifts and capacities.");

    public ImportResult Import(string text, string file) => throw new NotSupportedException("Tables are read by path.");

    public ImportResult ImportFile(string path, string? other) => ImportFile(path, other, new TableChoices());

    public ImportResult ImportFile(string path, string? other, TableChoices choices)
    {
        List<Problem> problems = [];
        List<string> notes = [];
        Dictionary<string, SourcePlace> rows = [];
        var result = new ImportResult(null, problems) { Notes = notes, Rows = rows, Choices = choices };
        List<TableItem> orders = Read(path, OrderTables.Orders);
        List<TableItem> vehicles =
            other is not null || TableFile.IsWorkbook(path) ? Read(other ?? path, OrderTables.Vehicles) : [];
        if (other is null && choices.Tables.Count < 2)
        {
            problems.Add(new Problem(
                new SourcePlace(path, 0, 0), "", "orders without vehicles", "a table of vehicles: --vehicles FILE"));
        }

        if (choices.Tables.Count >= 2)
        {
            problems.AddRange(choices.Unused());
        }

        var scenario = new FleetScenario();
        if (choices.Streets is { } streets)
        {
            scenario.Head["travel"] = new JsonObject { ["streets"] = streets };
            result = result with { Files = [streets] };
        }

        bool haveSpeeds = vehicles.TrueForAll(vehicle => vehicle.Record["speed"] is not null);
        if (problems.Count == 0)
        {
            new TableDepots(scenario, choices, problems, notes, rows).Add(orders, vehicles);
            new TableLoads(choices.Tables[0], choices.Tables[1], problems, notes).Match(orders, vehicles);
            Add(orders, OrderTables.Orders, scenario.Requests);
            Add(vehicles, OrderTables.Vehicles, scenario.Vehicles);
            notes.AddRange(choices.Streets is null ? [] : DoubtsOnStreets(choices.Tables[1], scenario.Vehicles));
        }

        return problems.Count > 0
            ? result
            : result with { Scenario = Write(path, other ?? path, scenario, haveSpeeds, notes) };

        // Rows stay as they are until the depots are known.
        List<TableItem> Read(string file, TableLayout layout)
        {
            List<Problem> own = [];
            List<TableItem> items = choices.Open(file, layout, own, notes) is { } table
                ? new TableReading(table, layout with { ToRecord = row => row }, choices)
                    .Read(Path.GetFileName(file), notes)
                : [];
            problems.AddRange(own is [] && items is [] && (other is not null || layout == OrderTables.Orders)
                ? [new(new SourcePlace(file, 0, 0), "", $"no {layout.Numbered}s", $"a row for each {layout.Numbered}")]
                : own.Except(problems).ToList());
            return items;
        }

        void Add(List<TableItem> items, TableLayout layout, List<JsonObject> records)
        {
            foreach (TableItem item in items)
            {
                rows[Invariant($"{layout.Section}[{records.Count}]")] = item.Place;
                records.Add(layout.ToRecord(item.Record));
            }
        }
    }

    /// <summary>What may let vehicles drive where they must not.</summary>
    private static IEnumerable<string> DoubtsOnStreets(TableReading table, List<JsonObject> vehicles)
    {
        if (vehicles.Count(vehicle => vehicle["profile"] is null) is > 0 and var cars)
        {
            yield return Invariant($"{cars} of {vehicles.Count} vehicles have no profile, and drive as cars; ")
                + "a column profile, or --column profile=COLUMN, makes them a van, lorry or bicycle";
        }

        if (table["tonnes"] is null && !table.IsChosen("kg") && table["kg"] is { } payload
            && table.Titles[payload.Place].Match(table.Layout.ColumnOf("tonnes")!, []) is not null)
        {
            yield return $"warning: {payload.Title} is read as the payload, which does not count for limits on "
                + $"streets; if it is the gross weight, say {table.Option("tonnes", table.NameOf(payload.Place))}";
        }
    }

    private static string Write(string path, string other, FleetScenario scenario, bool haveSpeeds, List<string> notes)
    {
        List<JsonObject> vehicles = scenario.Vehicles;
        AddCapacities(scenario, notes);
        AddDates(scenario);
        foreach ((string cost, int usual) in new[] { ("costPerKm", 1), ("costPerHour", 0) })
        {
            if (vehicles.Any(v => v[cost] is not null) && vehicles.Count(v => v[cost] is null) is > 0 and var count)
            {
                notes.Add(Invariant($"{count} of {vehicles.Count} vehicles have no {cost}: it is taken as {usual}"));
            }
        }

        if (vehicles.TrueForAll(v => v["costPerKm"] is null)
            && vehicles.Exists(v => (v["costPerHour"] ?? v["fixedCost"]) is not null))
        {
            notes.Add("no vehicle has a costPerKm: it is taken as 1 in the total cost; a column cost_per_km gives it");
        }

        string speed = haveSpeeds ? "at their own speeds" : OrderTables.UsualSpeed;
        notes.Add(scenario.Head["travel"] is null ? OrderTables.AssumptionAt(speed)
            : "vehicles drive at the speeds of the streets; junctions and signals take no time");
        return scenario.ToYaml(path, other);
    }

    /// <summary>An empty cell means no limit, whereas a scenario takes a missing capacity for none.</summary>
    private static void AddCapacities(FleetScenario scenario, List<string> notes)
    {
        if (scenario.Requests.TrueForAll(r => r["load"] is null)
            && scenario.Vehicles.Exists(v => v["capacity"] is not null))
        {
            notes.Add("no order has a load, so capacities limit nothing; --column weight=COLUMN names one");
        }

        foreach (string load in scenario.Requests.SelectMany(r => r["load"]?.AsObject() ?? []).Select(l => l.Key)
            .Distinct())
        {
            JsonObject[] open = [.. scenario.Vehicles.Where(v => v["capacity"]?[load] is null)];
            foreach (JsonObject vehicle in open)
            {
                vehicle["capacity"]?.AsObject().Add(load, Unlimited);
            }

            // TableLoads has warned of a load that no vehicle limits.
            if (open.Length > 0 && open.Length < scenario.Vehicles.Count)
            {
                notes.Add(Invariant($"{open.Length} of {scenario.Vehicles.Count} vehicles have no limit for {load}"));
            }
        }
    }

    /// <summary>Lets the vehicles work from the first date of the orders to the last.</summary>
    private static void AddDates(FleetScenario scenario)
    {
        (string? From, string? To)[] windows =
        [
            .. from request in scenario.Requests
               from site in new[] { request["delivery"], request["pickup"] }.OfType<JsonNode>()
               let window = (site["window"] ?? site["windows"]?[0]) as JsonArray
               select ((string?)window?[0], (string?)window?[1]),
        ];
        DateTime[] dates = [.. windows
            .SelectMany(w => new[] { OrderCells.DateOf(w.From), OrderCells.DateOf(w.To)?.AddTicks(-1) })
            .OfType<DateTime>().Select(time => time.Date)];
        if (windows.Max(w => w.To is [.., 's'] ? TimeText.Parse(w.To)?.Micros : null) is { } last)
        {
            scenario.Head["duration"] = Invariant($"{(last / TimeSpan.MicrosecondsPerHour) + 12}h");
        }

        // Where only releases have dates, the day is that of the last; earlier orders are known before it.
        DateTime? lastRelease = scenario.Requests.Max(r => OrderCells.DateOf((string?)r[OrderTables.Release]));
        if (dates.Length == 0 && lastRelease is { } release)
        {
            dates = [release.Date];
        }

        if (dates.Length > 0)
        {
            // What is due before any shift begins belongs to the night shift of the evening before.
            DateTime first = dates.Min();
            SimDuration?[][] shifts = [.. scenario.Vehicles.Select(
                vehicle => Array.ConvertAll($"{vehicle["shift"] ?? "00:00"}".Split('-'), TimeText.ParseClock))];
            bool isNight = shifts.Any(shift => shift[^1] < shift[0])
                && windows.Min(w => OrderCells.DateOf(w.To)) - first < shifts.Min(shift => shift[0]);
            first = first.AddDays(isNight ? -1 : 0);
            int days = (dates.Max() - first).Days + 1;
            scenario.Head["duration"] = Invariant($"{(24 * days) + 12}h");
            scenario.Head["start"] = Invariant($"{first:yyyy-MM-dd}");
            scenario.Head["days"] = days;
        }
    }
}
