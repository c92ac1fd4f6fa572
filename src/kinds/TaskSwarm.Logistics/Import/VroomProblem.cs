using System.Text.Json.Nodes;

namespace TaskSwarm.Logistics.Import;

/// <summary>
/// A problem for VROOM with its rules in the words of a scenario: one tour a vehicle, no late service, goods wherever a
/// vehicle starts, and a cost of 1 for a second of driving.
/// </summary>
/// <remarks>Throws <see cref="InvalidOperationException"/> where a value has another type.</remarks>
internal sealed class VroomProblem
{
    /// <summary>Seconds since 1970; smaller times count from the begin of the day.</summary>
    private const double Timestamps = 100_000_000;

    private const double Day = 86400;

    /// <summary>Between towns, on average.</summary>
    private const string RoadSpeed = "60km/h";

    /// <summary>Fields that change the answer of VROOM, and have no counterpart here.</summary>
    private static readonly string[] Unknown =
        ["steps", "max_travel_time", "setup_per_type", "service_per_type", "per_task_hour", "max_load"];

    private readonly JsonObject _root;
    private readonly string _file;
    private readonly VroomPlaces _places;
    private readonly FleetScenario _scenario = new();
    private readonly List<Problem> _problems = [];
    private readonly List<string> _notes = [];
    private readonly double _zero;
    private readonly double _horizon;

    public VroomProblem(JsonMatrices json, string file)
    {
        (_root, _file) = (json.Rest?.AsObject() ?? [], file);
        _places = new VroomPlaces(Parts, json.HasAny ? json.ToFile().Matrices.First() : null);
        double[] opens = [.. Parts.SelectMany(Windows).Select(window => (double?)window[0] ?? 0).DefaultIfEmpty()];
        _zero = Math.Floor(opens.Where(time => time >= Timestamps).DefaultIfEmpty().Min() / Day) * Day;
        _horizon = (Math.Ceiling((opens.Max() - _zero) / Day) + 14) * Day;
    }

    private IEnumerable<JsonObject> Parts =>
    [
        .. Items(_root, "vehicles"), .. Items(_root, "jobs"),
        .. Items(_root, "shipments").SelectMany(s => new[] { s["pickup"], s["delivery"] }).OfType<JsonObject>(),
    ];

    public ImportResult ToScenario()
    {
        _scenario.Head["duration"] = Seconds(_horizon + Day);
        _scenario.Head["lateService"] = false;
        string? start = _zero == 0 ? null : Invariant($"{DateTime.UnixEpoch.AddSeconds(_zero):yyyy-MM-dd}");
        Set(_scenario.Head, "start", start);
        _scenario.Vehicles.AddRange(Items(_root, "vehicles").Select(VehicleOf));
        _scenario.Requests.AddRange(
            [.. Items(_root, "jobs").SelectMany(JobOf), .. Items(_root, "shipments").Select(ShipmentOf)]);
        if (_scenario.Vehicles.Count == 0 || _scenario.Requests.Count == 0)
        {
            throw new InvalidDataException(
                _scenario.Vehicles.Count == 0 ? "no vehicles" : "neither jobs nor shipments");
        }

        string path = Path.GetFullPath(_file);
        if (_places.Rows is { } rows)
        {
            _scenario.Head["travel"] = new JsonObject { ["matrix"] = path, ["places"] = new JsonArray(rows) };
        }

        NoteAssumptions();
        return _problems.Count > 0
            ? new ImportResult(null, [.. _problems.Take(InstanceLimits.MaxErrors)])
            : new ImportResult(_scenario.ToYaml(_file), []) { Notes = [.. _notes.Distinct()], Files = [path] };
    }

    private void NoteAssumptions()
    {
        JsonObject[] all =
            [.. Parts.SelectMany(p => Items(p, "breaks").Append(p).Append(p["costs"]?.AsObject() ?? []))];
        _notes.AddRange(Unknown.Where(key => all.Any(p => p[key] is not null)).Select(key => $"left out {key}"));
        if (_root["matrices"]?.AsObject().Any(profile => profile.Value?["costs"] is not null) == true)
        {
            _notes.Add("left out the matrix of costs: plans minimise the travel time");
        }

        if (_places.Rows is null || _places.IsDrawn)
        {
            _notes.Add(_places.IsDrawn
                ? "the problem has no coordinates: its map is drawn from the travel times"
                : OrderTables.AssumptionAt(RoadSpeed));
        }
    }

    private JsonObject VehicleOf(JsonObject vehicle)
    {
        var made = new JsonObject { ["name"] = "vehicle-" + vehicle["id"], ["speed"] = RoadSpeed };
        JsonNode start = PlaceOf(vehicle, "start");
        JsonNode end =
            (vehicle["end"] ?? vehicle["end_index"]) is null ? VehiclePlace.LastStop : PlaceOf(vehicle, "end");
        Set(made, "id", vehicle["id"]);
        Set(made, "depot", _scenario.DepotAt(start, Invariant($"depot-{_scenario.Depots.Count + 1}")));
        Set(made, "end", JsonNode.DeepEquals(start, end) ? null : end);
        Set(made, "detour", OrderTables.UsualDetour);
        Set(made, "profile", _root["matrices"] is null ? null : vehicle["profile"]);
        Set(made, "speedFactor", vehicle["speed_factor"]);
        Set(made, "capacity", Amounts(vehicle["capacity"]));
        Set(made, "shift", Window(Windows(vehicle).FirstOrDefault()));
        Set(made, "turnaround", Seconds(_horizon)); // No second tour fits into its shift.
        Set(made, "skills", Skills(vehicle));
        Set(made, "maxStops", vehicle["max_tasks"]);
        Set(made, "range", vehicle["max_distance"] is { } metres ? metres + "m" : null);
        Set(made, "fixedCost", vehicle["costs"]?["fixed"]);
        Set(made, "costPerDrivingHour", vehicle["costs"]?["per_hour"] ?? 3600);
        Set(made, "costPerKm", Math.Max(0.001, (double?)vehicle["costs"]?["per_km"] ?? 0));
        Set(made, "breaks", new JsonArray([.. Items(vehicle, "breaks").Select(BreakOf)]));
        return made;
    }

    private JsonObject BreakOf(JsonObject rest)
    {
        if (Windows(rest).Count() > 1)
        {
            _notes.Add("breaks with several windows are taken in the first");
        }

        var made = new JsonObject { ["window"] = Window(Windows(rest).FirstOrDefault()) };
        Set(made, "duration", Seconds(Math.Max(0.001, (double?)rest["service"] ?? 0)));
        Set(made, "id", rest["id"]);
        return made;
    }

    /// <summary>A job delivers what lies in the depot, fetches what goes there, or does both.</summary>
    private IEnumerable<JsonObject> JobOf(JsonObject job)
    {
        static JsonNode? Some(JsonNode? amounts) =>
            amounts?.AsArray().Any(a => (double?)a > 0) == true ? amounts : null;
        JsonNode? brought = Some(job["delivery"] ?? job["amount"]), fetched = Some(job["pickup"]);
        JsonObject made = RequestOf("job-" + job["id"], job, brought ?? fetched);
        Set(made, "depot", brought is null ? null : "any");
        made[brought is null && fetched is not null ? "pickup" : "delivery"] = SiteOf(job);
        yield return made;
        if (brought is not null && fetched is not null)
        {
            _notes.Add("a job with a delivery and a pickup becomes two requests, which may be served apart");
            JsonObject back = RequestOf($"job-{job["id"]}-return", job, fetched), site = SiteOf(job);
            site.Remove("service");
            back["pickup"] = site;
            yield return back;
        }
    }

    private JsonObject ShipmentOf(JsonObject shipment)
    {
        (JsonObject pickup, JsonObject delivery) =
            (shipment["pickup"] as JsonObject ?? [], shipment["delivery"] as JsonObject ?? []);
        JsonObject made = RequestOf($"shipment-{pickup["id"]}-{delivery["id"]}", shipment, shipment["amount"]);
        (made["pickup"], made["delivery"]) = (SiteOf(pickup), SiteOf(delivery));
        return made;
    }

    private static JsonObject RequestOf(string name, JsonObject task, JsonNode? load)
    {
        var made = new JsonObject { ["name"] = name };
        Set(made, "load", Amounts(load));

        // VROOM knows a hundred levels above the usual one.
        Set(made, "priority", (double?)task["priority"] switch { > 50 => "express", > 0 => "high", _ => null });
        Set(made, "requires", Skills(task));
        return made;
    }

    private JsonObject SiteOf(JsonObject task)
    {
        var site = new JsonObject { ["at"] = PlaceOf(task, "location") };
        JsonNode[] windows = [.. Windows(task).OrderBy(window => (double?)window[0]).Select(Window)];
        Set(site, windows is [_] ? "window" : "windows", windows is [var only] ? only : new JsonArray(windows));
        Set(site, "setup", (double?)task["setup"] is > 0 and var setup ? Seconds(setup) : null);
        Set(site, "service", Seconds((double?)task["service"] ?? 0));
        Set(site, "address", (string?)task["description"] is { Length: > 0 } text ? text : null);
        Set(site, "id", task["id"]);
        return site;
    }

    private JsonNode PlaceOf(JsonObject item, string field)
    {
        JsonNode? place = _places.Of(item, field);
        if (place is null)
        {
            _problems.Add(new Problem(
                new SourcePlace(_file, 0, 0), $"{field} of {item["id"]}", "no place",
                _places.Rows is null ? "[longitude, latitude]" : $"a row of the matrix in {field}_index"));
        }

        return place ?? "nowhere";
    }

    /// <summary>Sets a field unless its value is missing or empty.</summary>
    private static void Set(JsonObject made, string field, JsonNode? value)
    {
        if (value is not (null or JsonArray { Count: 0 } or JsonObject { Count: 0 }))
        {
            made[field] = value.DeepClone();
        }
    }

    private static JsonObject Amounts(JsonNode? amounts) => new((amounts?.AsArray() ?? []).Select(
        (amount, i) => KeyValuePair.Create(Invariant($"amount-{i + 1}"), amount?.DeepClone())));

    private static JsonArray Skills(JsonObject item) =>
        new([.. (item["skills"]?.AsArray() ?? []).Select(skill => JsonValue.Create("skill-" + skill))]);

    private static IEnumerable<JsonObject> Items(JsonObject map, string list) =>
        map[list]?.AsArray().OfType<JsonObject>() ?? [];

    private static IEnumerable<JsonArray> Windows(JsonObject item) =>
        (item["time_windows"]?.AsArray() ?? []).Append(item["time_window"]).OfType<JsonArray>();

    private JsonNode Window(JsonArray? ends)
    {
        double from = Math.Max(0, (double?)ends?[0] - _zero ?? 0);
        double to = Math.Min(_horizon, (double?)ends?[1] - _zero ?? _horizon);
        return from % 60 == 0 && to % 60 == 0 && from <= to && to <= Day
            ? $"{Clock(from)}-{Clock(to)}"
            : new JsonArray(Seconds(from), Seconds(to));
    }

    private static string Clock(double seconds) => Invariant($"{(int)seconds / 3600:00}:{(int)seconds / 60 % 60:00}");

    private static string Seconds(double seconds) => seconds % 3600 == 0 ? Invariant($"{seconds / 3600:0}h")
        : seconds % 60 == 0 ? Invariant($"{seconds / 60:0}min") : Invariant($"{seconds:0.###}s");
}
