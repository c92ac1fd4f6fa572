using TaskSwarm.Kernel;

namespace TaskSwarm.Logistics.Plans;

/// <summary>A stop as a file names it; without an order, a row that only pins its vehicle. Rows of one vehicle with the
/// same number of a tour belong together.</summary>
internal sealed record PlanRow(SourcePlace Place, string Vehicle, int Tour, string Order, string What)
{
    public const string Pickup = "pickup";
    public const string Delivery = "delivery";

    public bool IsPinned { get; init; }

    /// <summary>Whether it stands outside the tours of its vehicle, as when only that cell was changed.</summary>
    public bool IsLoose { get; init; }

    public StopTiming Timing { get; init; } = new();
}

/// <summary>Reads the rows of a plan, whose form is told by its content.</summary>
internal sealed class PlanRowReader(ScenarioReading<LogisticsSections> scenario, FleetPlan plan, string path)
{
    private const int MaxBytes = 64 << 20;
    private const int MaxItems = 200_000;

    private static readonly TableLayout Sheet = new(
        "routes",
        [
            OrderTables.Vehicles.Columns[0] with { Key = "vehicle", IsKey = false, IsRequired = true },
            OrderTables.Orders.Columns[0] with { Key = "order", IsKey = false, IsRequired = true },
            new("what", CellForm.Text, "what"), new("tour", CellForm.Text, "tour", "trip"),
            new("pinned", CellForm.Text, "pinned pin locked lock fixed fixiert"),
        ],
        row => row);

    private static readonly TableLayout TimedSheet = Sheet with
    {
        Columns =
        [
            .. Sheet.Columns, new("arrival", CellForm.Clock, "arrival arrive eta ankunft"),
            new("departure", CellForm.Clock, "departure depart departure_time leave etd abfahrt"),
        ],
    };

    private static readonly string[] Stays = ["waiting_time", "setup", "service"];

    private readonly WorkingDays _days = new(scenario);

    /// <exception cref="InputException">The file is no plan.</exception>
    public List<PlanRow> Read()
    {
        byte[] bytes = scenario.ReadBytes(path, file => InstanceFile.ReadContent(file, out Problem? error, MaxBytes)
            ?? throw new InvalidDataException(error!.Found));
        if (TextBytes.Decode(bytes) is var text && text.AsSpan().TrimStart() is ['{', ..])
        {
            JsonPart root = JsonInstance.Read(path, text) with { Label = null };
            JsonPart[] routes = root["routes"].List(MaxItems);
            return [.. routes is [{ IsList: true }, ..] ? OfNodes(routes, root["vehicles"]) : OfSteps(routes)];
        }

        (List<Problem> problems, List<string> notes) = ([], []);
        TableLayout layout = scenario.Sections.FromPlan!.Timed ? TimedSheet : Sheet;
        TableReading Reading(TextTable table) => new(table, layout, choices: null);
        List<PlanRow> rows = TableFile.Open(path, bytes, [], problems, notes, fit: t => Reading(t).Fit) is { } found
            ? OfSheet(Reading(found))
            : [];
        notes.ForEach(scenario.Note);
        return problems.Count == 0 ? rows : throw new InputException([.. problems.Distinct()]);
    }

    /// <summary>Times and numbers go stale when rows are moved, so the column of tours counts only for a vehicle
    /// without a row for its start. Without both, two rows without an order are an end and a start.</summary>
    private List<PlanRow> OfSheet(TableReading sheet)
    {
        string Cell(TableRow row, string key) => sheet[key]?.TextIn(row) ?? "";
        string Word(TableRow row, string key) => Cell(row, key).ToLowerInvariant();
        long? Time(TableRow row, string key) => Cell(row, key) == "" ? null
            : _days.InstantOf(Cell(row, key)) ?? _days.InstantOf($"{sheet[key]!.Read(row)}");
        List<PlanRow> rows = [];
        foreach (IGrouping<string, TableRow> own in sheet.Table.Rows.GroupBy(row => Word(row, "vehicle")))
        {
            (bool hasStart, bool isOnTour) = (own.Any(row => Word(row, "what") == "start"), false);
            (int tour, int blanks, RowTimer timer) = (1, 0, new RowTimer());
            foreach (TableRow row in own.Where(_ => own.Key != ""))
            {
                (string what, string order) = (Word(row, "what"), Cell(row, "order").TrimStart('#'));
                isOnTour = what == "start" || (isOnTour && what != "end");
                blanks = order + what == "" ? blanks + 1 : 0;
                tour = !hasStart && Cell(row, "tour") != "" ? row.Whole(sheet["tour"]!.Place, int.MaxValue)
                    : what == "start" || blanks == 2 ? tour + 1 : tour;
                bool isPinned = Word(row, "pinned") is "x" or "y" or "yes" or "true" or "1" or "ja" or "wahr";
                if (!isPinned && Word(row, "pinned") is not ("" or "n" or "no" or "false" or "0" or "nein" or "falsch"))
                {
                    row.Refuse(sheet["pinned"]!.Place, "yes, x, no or nothing");
                }

                var read = new PlanRow(sheet.Table.PlaceOf(row.Line), Cell(row, "vehicle"), tour, order, what);
                read = timer.Next(read, () => (Time(row, "arrival"), Time(row, "departure")));
                rows.Add(read with { IsPinned = isPinned, IsLoose = hasStart && !isOnTour });
            }
        }

        return [.. rows.Where(row => row.Order != "" || row.IsPinned).OrderBy(row => row.Place.Line)];
    }

    /// <summary>The form of <c>--plan</c>, in which node 0 is the depot.</summary>
    private IEnumerable<PlanRow> OfNodes(JsonPart[] routes, JsonPart vehicles)
    {
        ILookup<int?, (string, string)> stops = plan.Requests
            .SelectMany(r => new[] { (r.Pickup, (r.Name, PlanRow.Pickup)), (r.Delivery, (r.Name, PlanRow.Delivery)) })
            .ToLookup(stop => stop.Item1?.Node, stop => stop.Item2);
        scenario.Note($"{path} has numbers for orders, which without a node follow the order of the requests"
            + (vehicles.Exists ? "" : "; it names no vehicles, so each route gets the next one"));
        int tour = 0;
        foreach ((int r, JsonPart route) in routes.Index())
        {
            string vehicle = vehicles.Exists ? vehicles[r].Word()
                : plan.Fleet.ElementAtOrDefault(r)?.Name ?? Invariant($"no. {r + 1}");
            foreach (JsonPart stop in route.List(MaxItems))
            {
                int node = stop.Whole(0, int.MaxValue);
                if (node == 0)
                {
                    tour++;
                    continue;
                }

                (string order, string what) = stops[node].FirstOrDefault((Invariant($"node {node}"), ""));
                yield return new PlanRow(stop.Place, vehicle, tour + r, order, what);
            }
        }
    }

    /// <summary>VROOM's form. What has no id in the scenario, we write with its name for a description.</summary>
    private IEnumerable<PlanRow> OfSteps(JsonPart[] routes)
    {
        IEnumerable<(string Key, string Name, string? Description)> vehicles = (
            from declared in scenario.Sections.Vehicles ?? []
            from shift in Enumerable.Range(0, declared.Count * declared.ShiftsOn(_days))
            select (Id: declared.Id + (shift / declared.ShiftsOn(_days)), declared.Description)).Select((van, v) =>
                (Invariant($"vehicle {van.Id ?? (van.Description is null ? -1 : v)}"), plan.Fleet[v].Name,
                    van.Description));
        ILookup<string, (string, string Name, string? Description)> ids = vehicles.Concat(
            from request in (scenario.Sections.Requests ?? []).Zip(plan.Requests)
            let isJob = request.First.Pickup is null || request.Second.Pickup is null
            from stop in new[] { (PlanRow.Pickup, request.First.Pickup), (PlanRow.Delivery, request.First.Delivery) }
            where stop.Item2?.Id is not null
            select (Invariant($"{(isJob ? "job" : stop.Item1)} {stop.Item2.Id}"), request.Second.Name,
                stop.Item2.Address)).ToLookup(known => known.Item1);
        HashSet<string?> names = [.. plan.Fleet.Select(v => v.Name), .. plan.Requests.Select(r => r.Name)];
        string NameOf(string key, string? text) => ids[key]
            .FirstOrDefault(known => known.Description == text || !names.Contains(text)).Name ?? text ?? key;
        Dictionary<string, RowTimer> timers = [];
        (long?, long?) TimesOf(JsonPart step) => step["arrival"].Optional is not { } at ? default
            : (_days.InstantOf(at), _days.InstantOf(at + Stays.Sum(stay => step[stay].Optional ?? 0)));
        return
            from route in routes.Index()
            let vehicle = route.Item["shift"].Text
                ?? NameOf("vehicle " + route.Item["vehicle"].Word(), route.Item["description"].Text)
            from step in route.Item["steps"].List(MaxItems)
            let type = step["type"].Word()
            let isStop = type is not ("start" or "end" or "break")
            let order = isStop ? NameOf($"{type} {step["id"].Or(step["job"]).Word()}", step["description"].Text) : ""
            let row = new PlanRow(step.Place, vehicle, route.Index, order, type == "job" ? PlanRow.Delivery : type)
            let timed = timers.GetOrAdd(vehicle, _ => new RowTimer()).Next(row, () => TimesOf(step))
            where isStop
            select timed;
    }

    /// <summary>Passes what the starts and breaks of a vehicle say on to the rows that follow.</summary>
    private sealed class RowTimer
    {
        private StopTiming _timing = new();
        private (PlanRow Row, Func<(long? Arrival, long? Departure)> Times)? _before;
        private bool _hasLeft;
        private bool _hasEnded;

        public PlanRow Next(PlanRow row, Func<(long? Arrival, long? Departure)> times)
        {
            _timing = row.What switch
            {
                "start" => _timing with
                {
                    Departure = times().Departure ?? times().Arrival,
                    OnEarlierTours = _hasEnded ? _timing.OnEarlierTours : _timing.Breaks,
                },
                "end" => _timing with { OnEarlierTours = _timing.Breaks },
                "break" when times() is var (from, until) && from <= _timing.Departure =>
                    _timing with { Departure = until ?? from, Breaks = _timing.Breaks + (_hasLeft ? 1 : 0) },
                "break" => _timing with
                {
                    Breaks = _timing.Breaks + 1,
                    RestsOnRoad = times().Arrival > _before?.Times().Departure + PlannedTimes.Rounding,
                },
                _ => _timing with { RestsOnRoad = _timing.RestsOnRoad && _before?.Row.What == "break" },
            };
            (_before, _hasLeft) = ((row, times), _hasLeft || row.Order != "");
            _hasEnded = row.What == "end" || (_hasEnded && row.Order == "");
            return row with { Timing = _timing };
        }
    }
}
