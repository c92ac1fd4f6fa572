namespace TaskSwarm.Logistics.Import;

internal sealed class OrdersImporter : ITableImporter
{
    /// <summary>The largest capacity that a scenario can have.</summary>
    private const double Unlimited = 1_000_000_000;

    private static readonly (string Load, string LoadUnit, string Key, string Unit)[] Imperial =
        [("kg", "lb", "kg", "lb"), ("m3", "ft3", "m3", "ft3"), ("kg", "lb", "speed", "mph")];

    public string Name => "orders";

    public string Description => "a table of orders (CSV, Excel, JSON), with --vehicles for the fleet";

    public bool ReadsTables => true;

    public SecondFile? Other { get; } = new(
        "--vehicles", "VEHICLES.csv", "The vehicles for a table of orders: their names, shifts and capacities.");

    public ImportResult Import(string text, string file) => throw new NotSupportedException("Tables are read by path.");

    public ImportResult ImportFile(string path, string? other) => ImportFile(path, other, new TableChoices());

    public ImportResult ImportFile(string path, string? other, TableChoices choices)
    {
        (List<Problem> problems, List<string> notes, Dictionary<string, SourcePlace> rows) = ([], [], []);
        var result = new ImportResult(null, problems) { Notes = notes, Rows = rows, Choices = choices };
        List<TableItem> orders = Read(path, OrderTables.Orders);
        List<TableItem> vehicles =
            other is not null || TableFile.IsWorkbook(path) ? Read(other ?? path, OrderTables.Vehicles) : [];
        if (other is null && choices.Tables.Count < 2)
        {
            problems.Add(new Problem(
                new SourcePlace(path, 0, 0), "", "orders without vehicles", "a table of vehicles: --vehicles FILE"));
        }

        problems.AddRange(choices.Tables.Count < 2 ? [] : choices.Unused().Concat(BareBesideImperial(choices.Tables)));
        var scenario = new FleetScenario();
        if (choices.Streets is { } streets)
        {
            scenario.Head["travel"] = new JsonObject { ["streets"] = streets };
            result = result with { Files = [streets] };
        }

        if (problems.Count == 0)
        {
            new TableDepots(scenario, choices, problems, notes, rows).Add(orders, vehicles);
            Add(orders, OrderTables.Orders, scenario.Requests);
            Add(vehicles, OrderTables.Vehicles, scenario.Vehicles);
            problems.AddRange(LoadsWithoutCapacity(scenario, choices.Tables[0], choices.Tables[1], orders));
        }

        return problems.Count > 0 ? result : result with { Scenario = Write(path, other ?? path, scenario, notes) };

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

        void Add(List<TableItem> items, TableLayout layout, List<JsonObject> records) => items.ForEach(item =>
        {
            rows[Invariant($"{layout.Section}[{records.Count}]")] = item.Place;
            records.Add(layout.ToRecord(item.Record));
        });
    }

    /// <summary>Beside pounds or cubic feet, a load or speed without a unit is hardly metric.</summary>
    private static IEnumerable<Problem> BareBesideImperial(List<TableReading> tables) =>
        from usual in Imperial
        where tables.Exists(table => Quantity.SizeOf(UnitOf(table[usual.Load]) ?? "", usual.LoadUnit) == 1)
        from table in tables
        let bare = table[usual.Key]
        where UnitOf(bare) == ""
        select new Problem(
            table.Table.PlaceOf(0), bare!.Title, $"no unit, beside loads in {usual.LoadUnit}", "a unit",
            $"say {bare.With(usual.Unit)} or {bare.With(bare.Column.Units[0])}");

    /// <summary>Empty for bare numbers; null without any.</summary>
    private static string? UnitOf(ColumnReader? reader) =>
        reader?.Cells.FirstOrDefault() is { } cell ? reader.StatedUnit ?? ColumnReader.Split(cell).Unit : null;

    /// <summary>Such a load would ride without a limit, though it is often the same as a capacity of another name.
    /// </summary>
    private static IEnumerable<Problem> LoadsWithoutCapacity(
        FleetScenario scenario, TableReading orders, TableReading vehicles, List<TableItem> rows)
    {
        string[] limited = Array.FindAll(OrderTables.Loads, load => vehicles[load]?.Cells.Any() == true);
        List<string> spare = [.. limited.Where(load => orders[load] is null)];
        foreach (string load in OrderTables.Loads.Where(load => limited.Length > 0 && vehicles[load] is null))
        {
            if (scenario.Requests.FindIndex(request => (double?)request["load"]?[load] > 0) is >= 0 and var first)
            {
                string? same = load == "units" && spare is [var other, ..] ? orders.Option(other, orders[load]!.Title)
                    : spare.Remove("units") ? vehicles.Option(load, vehicles["units"]!.Title)
                    : null;
                string? unread = load == "units" && spare is [var key, ..] ? UnreadLoad(orders, key) : null;
                string leaveOut = orders[load]!.LeaveOut;
                yield return new Problem(
                    rows[first].Place, orders[load]!.Title, $"a load in {load}, for which no vehicle has a capacity",
                    $"one in {string.Join(" or ", limited)}",
                    unread is not null
                        ? $"{unread} is not read: add a column {spare[0]} with each order's total; then {leaveOut}"
                        : same is null ? $"{leaveOut}, or {vehicles.Option(load, "COLUMN")} names its capacity"
                        : $"{same} matches them, or {leaveOut}");
            }
        }
    }

    /// <summary>A column of numbers such as <c>Unit Weight</c>, beside which a quantity counts pieces.</summary>
    private static string? UnreadLoad(TableReading orders, string load) => (
        from place in orders.Free
        let title = orders.Table.Names[place]
        let words = ColumnTitle.Spaced(title).Replace("gewicht", " gewicht", StringComparison.Ordinal)
        where TableColumn.Fold(words).Split('_').Any(word => orders.Layout.ColumnOf(word)?.Key == load)
            && orders.Rows.Exists(row => row.Cells[place] is [>= '0' and <= '9', ..])
        select title).FirstOrDefault();

    private static string Write(string path, string other, FleetScenario scenario, List<string> notes)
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

        notes.Add(scenario.Head["travel"] is null ? OrderTables.AssumptionAt(OrderTables.UsualSpeed)
            : "vehicles drive at the speeds of the streets; turns and signals take no time");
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
            Array.ForEach(open, vehicle => vehicle["capacity"]?.AsObject().Add(load, Unlimited));
            if (open.Length > 0)
            {
                notes.Add(Invariant($"{open.Length} of {scenario.Vehicles.Count} vehicles have no limit for {load}")
                    + (open.Length < scenario.Vehicles.Count ? "" : $"; --column vehicles.{load}=COLUMN names one"));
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

        if (dates.Length > 0)
        {
            // What is due before any shift begins belongs to the night shift of the evening before.
            DateTime first = dates.Min();
            TimeSpan?[][] shifts = [.. scenario.Vehicles.Select(
                vehicle => Array.ConvertAll($"{vehicle["shift"] ?? "00:00"}".Split('-'), ClockTimes.ClockOf))];
            bool isNight = shifts.Any(shift => shift[^1] < shift[0])
                && windows.Min(w => OrderCells.DateOf(w.To)) < first + shifts.Min(shift => shift[0]);
            first = first.AddDays(isNight ? -1 : 0);
            int days = (dates.Max() - first).Days + 1;
            scenario.Head["duration"] = Invariant($"{(24 * days) + 12}h");
            scenario.Head["start"] = Invariant($"{first:yyyy-MM-dd}");
            scenario.Head["days"] = days;
        }
    }
}
