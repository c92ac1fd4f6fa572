using System.Globalization;
using System.Text.Json.Nodes;

namespace TaskSwarm.Logistics.Import;

/// <summary>Makes a scenario of a table of orders and one of vehicles.</summary>
internal sealed class OrdersImporter : IScenarioImporter
{
    /// <summary>The largest capacity that a scenario can have.</summary>
    private const double Unlimited = 1_000_000_000;

    public string Name => "orders";

    public string Description => "a table of orders (CSV, Excel, JSON), with --vehicles for the fleet";

    public bool ReadsTables => true;

    public SecondFile? Other { get; } = new(
        "--vehicles", "VEHICLES.csv", "The vehicles for a table of orders: their names, shifts and capacities.");

    public ImportResult Import(string text, string file) => throw new NotSupportedException("Tables are read by path.");

    public ImportResult ImportFile(string path, string? other)
    {
        var problems = new List<Problem>();
        var notes = new List<string>();
        var rows = new Dictionary<string, SourcePlace>(StringComparer.Ordinal);
        IReadOnlyList<JsonObject> orders = TableImport.Read(path, OrderTables.Orders, problems, notes, rows);
        if (other is null)
        {
            problems.Add(new Problem(
                new SourcePlace(path, 0, 0), "", "orders without vehicles", "a table of vehicles: --vehicles FILE"));
            return new ImportResult(null, problems);
        }

        IReadOnlyList<JsonObject> vehicles = TableImport.Read(other, OrderTables.Vehicles, problems, notes, rows);
        if (problems.Count == 0 && (orders.Count == 0 || vehicles.Count == 0))
        {
            (string file, string item) = orders.Count == 0 ? (path, "order") : (other, "vehicle");
            problems.Add(new Problem(new SourcePlace(file, 0, 0), "", $"no {item}s", $"a row for each {item}"));
        }

        return problems.Count > 0
            ? new ImportResult(null, problems)
            : new ImportResult(Write(path, other, orders, vehicles, notes), [])
            {
                Notes = notes,
                Rows = rows,
            };
    }

    private static string Write(
        string path, string other, IReadOnlyList<JsonObject> orders, IReadOnlyList<JsonObject> vehicles,
        List<string> notes)
    {
        var scenario = new FleetScenario();
        scenario.Requests.AddRange(orders);
        scenario.Vehicles.AddRange(vehicles);
        AddDepots(scenario, notes);
        AddCapacities(scenario, notes);
        AddDates(scenario);
        foreach ((string cost, int usual) in new[] { ("costPerKm", 1), ("costPerHour", 0) })
        {
            if (vehicles.Any(v => v[cost] is not null) && vehicles.Count(v => v[cost] is null) is > 0 and var count)
            {
                notes.Add(Invariant($"{count} of {vehicles.Count} vehicles have no {cost}: it is taken as {usual}"));
            }
        }

        notes.Add(OrderTables.AssumptionAt(OrderTables.UsualSpeed));
        return scenario.ToYaml(path, other);
    }

    /// <summary>Adds the depots that vehicles name. One without a place lies in the middle of the orders; a vehicle
    /// that starts at a place of its own gets a depot there. Named ones come first, since the loads lie
    /// there.</summary>
    private static void AddDepots(FleetScenario scenario, List<string> notes)
    {
        foreach (JsonObject vehicle in scenario.Vehicles.OrderBy(v => v["depot"] is JsonObject).ToArray())
        {
            if (vehicle["depot"] is JsonObject place)
            {
                vehicle["depot"] = scenario.DepotAt(
                    place, scenario.Depots.Count == 0 ? "depot" : $"start of {(string?)vehicle["name"]}");
            }
            else if ((string)vehicle["depot"]! is var name && !scenario.Depots.ContainsKey(name))
            {
                notes.Add($"{name} has no place in the tables: it is put in the middle of the orders, "
                    + TableImport.ToYaml(scenario.Depots[name] = MiddleOf(scenario.Requests)));
            }
        }
    }

    /// <summary>An empty cell means no limit, whereas a scenario takes a missing capacity for none.</summary>
    private static void AddCapacities(FleetScenario scenario, List<string> notes)
    {
        foreach (string load in scenario.Requests.SelectMany(r => r["load"]?.AsObject() ?? []).Select(l => l.Key)
            .Distinct())
        {
            JsonObject[] open = [.. scenario.Vehicles.Where(v => v["capacity"]?[load] is null)];
            Array.ForEach(open, vehicle => vehicle["capacity"]?.AsObject().Add(load, Unlimited));
            if (open.Length > 0)
            {
                notes.Add(Invariant($"{open.Length} of {scenario.Vehicles.Count} vehicles have no limit for {load}"));
            }
        }
    }

    /// <summary>Lets the vehicles work from the first date of the orders to the last.</summary>
    private static void AddDates(FleetScenario scenario)
    {
        static DateTime? DateOf(JsonNode? time) => time?.ToString() is [_, _, _, _, '-', ..] text
            ? DateTime.Parse(text, CultureInfo.InvariantCulture)
            : null;
        DateTime[] dates =
        [
            .. from request in scenario.Requests
               let site = request["delivery"] ?? request["pickup"]!
               let window = (site["window"] ?? site["windows"]?[0]) as JsonArray
               from time in new[] { DateOf(window?[0]), DateOf(window?[1])?.AddTicks(-1) }.OfType<DateTime>()
               select time.Date,
        ];
        if (dates.Length > 0)
        {
            int days = (dates.Max() - dates.Min()).Days + 1;
            scenario.Head["duration"] = Invariant($"{(24 * days) + 12}h");
            scenario.Head["start"] = Invariant($"{dates.Min():yyyy-MM-dd}");
            scenario.Head["days"] = days;
        }
    }

    private static JsonObject MiddleOf(List<JsonObject> orders)
    {
        double Middle(string axis) => Math.Round(orders.Average(
            order => (double?)(order["delivery"] ?? order["pickup"])?["at"]?[axis] ?? 0), 4);
        return new JsonObject { ["lat"] = Middle("lat"), ["lon"] = Middle("lon") };
    }
}
