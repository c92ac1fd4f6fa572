using System.Globalization;
using System.Text.Json.Nodes;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Logistics.Travel;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.Logistics.Import;

/// <summary>Converts a VROOM problem to a scenario with VROOM's rules: one tour per vehicle, every break is taken, no
/// late service, no setup before a window opens, goods are available wherever a vehicle starts, priorities add up, the
/// search begins with the vehicles' steps, and a second of driving costs 1.</summary>
internal sealed class VroomProblemConverter
{
    /// <summary>Times from this value on are Unix timestamps; smaller times are seconds since the start of the day.
    /// </summary>
    private const double MinUnixTimestamp = 100_000_000;

    private const double Day = 86400;

    /// <summary>The speed assumed without a matrix: an average for driving between towns.</summary>
    private const string RoadSpeed = "60km/h";

    private const double MaxSeconds = 3650 * Day;
    private const int MaxItems = 100_000;

    // The JSON keys that count or are refused. Any other key sets no rule in VROOM either, and is named in a note.
    private const string SiteKeys =
        "id description location location_index setup service setup_per_type service_per_type time_windows";
    private const string JobKeys = SiteKeys + " amount delivery pickup skills priority";
    private const string VehicleKeys = "id profile description start start_index end end_index capacity costs skills "
        + "time_window breaks speed_factor max_tasks max_travel_time max_distance type steps";

    private readonly JsonPart _root;
    private readonly string _file;
    private readonly VroomLocationResolver _places;
    private readonly VroomLimits _limits;
    private readonly FleetScenarioBuilder _scenario = new();
    private readonly OrderedDictionary<string, string> _notes = [];
    private readonly HashSet<(string Kind, long Id)> _ids = [];
    private readonly double _zero;
    private readonly double _horizon;

    public VroomProblemConverter(JsonMatrixReader json, string file)
    {
        _root = json.Root;
        _file = file;
        JsonPart[] parts =
        [
            .. Items("vehicles"), .. Items("jobs"),
            .. Items("shipments").SelectMany(s => new[] { s["pickup"], s["delivery"] }),
        ];
        _places = new VroomLocationResolver(parts, json.HasAny ? json.ToFile().Matrices.First() : null);
        _limits = new VroomLimits(Items("vehicles"), [.. Items("jobs"), .. Items("shipments")]);
        double[] opens = [.. parts.SelectMany(p => p["time_windows"].Items.Append(p["time_window"]))
            .Select(window => window[0].Exists ? window[0].Number(0, uint.MaxValue) : 0).DefaultIfEmpty()];
        _zero = Math.Floor(opens.Where(time => time >= MinUnixTimestamp).DefaultIfEmpty().Min() / Day) * Day;
        _horizon = (Math.Ceiling((opens.Max() - _zero) / Day) + 14) * Day;
    }

    /// <exception cref="InputException">A value is wrong.</exception>
    public ImportResult ToScenario()
    {
        _scenario.Head["duration"] = Seconds(_horizon + Day);
        _scenario.Head["lateService"] = false;
        _scenario.Head["earlySetup"] = false;
        _scenario.Head["sumPriorities"] = true;
        string? start = _zero == 0 ? null : Invariant($"{DateTime.UnixEpoch.AddSeconds(_zero):yyyy-MM-dd}");
        Set(_scenario.Head, "start", start);
        _scenario.Vehicles.AddRange(Items("vehicles").Select(VehicleOf));
        _scenario.Requests.AddRange([.. Items("jobs").Select(JobOf), .. Items("shipments").Select(ShipmentOf)]);
        if (_scenario.Vehicles.Count == 0 || _scenario.Requests.Count == 0)
        {
            throw new InvalidDataException(
                _scenario.Vehicles.Count == 0 ? "no vehicles" : "neither jobs nor shipments");
        }

        _limits.CheckCosts(_root["matrices"]);
        _limits.ThrowIfRefused();
        string path = Path.GetFullPath(_file);
        if (_places.Rows is { } rows)
        {
            _scenario.Head["travel"] = new JsonObject { ["matrix"] = path, ["places"] = new JsonArray(rows) };
        }

        IEnumerable<JsonPart> steps = Items("vehicles").SelectMany(vehicle => vehicle["steps"].OptionalList(MaxItems));
        if (steps.Any(step => step["type"].Text is "job" or "pickup" or "delivery"))
        {
            _scenario.Head["fromPlan"] = new JsonObject { ["file"] = path };
        }

        NoteOtherKeys(_root, "vehicles jobs shipments matrices matrix");
        foreach ((string Key, JsonPart Value) profile in _root["matrices"].Members)
        {
            NoteOtherKeys(profile.Value, "durations distances costs");
        }

        string[] map = [];
        if (_places.IsDrawn)
        {
            map = ["the problem has no coordinates: its map is drawn from the travel times"];
        }
        else if (_places.Rows is null)
        {
            map = [OrderAndVehicleColumns.AssumptionAt(RoadSpeed)];
        }

        return new ImportResult(_scenario.ToYaml(_file), []) { Notes = [.. _notes.Values, .. map], Files = [path] };
    }

    /// <summary>The speed of a profile of OSRM, Openrouteservice or Valhalla that is no motor vehicle, as on our
    /// streets; null for any other.</summary>
    private static string? SlowSpeedOf(string? profile) => profile?.Split('-')[0] switch
    {
        "bike" or "bicycle" or "cycling" => "15km/h",
        "foot" or "walking" or "pedestrian" => "5km/h",
        _ => null,
    };

    private JsonPart[] Items(string list) => _root[list].OptionalList(MaxItems);

    /// <summary>If <paramref name="applies"/>, adds a note for the user. Each text is added only once, with the line of
    /// its first occurrence.</summary>
    private void Note(bool applies, JsonPart at, string text)
    {
        if (applies && !_notes.ContainsKey(text) && _notes.Count < InstanceLimits.MaxErrors)
        {
            _notes[text] = Invariant($"{text} (first in line {at.Place.Line}: {at.Path})");
        }
    }

    private void NoteOtherKeys(JsonPart item, string keys)
    {
        string[] known = item.IsObject || !item.Exists ? keys.Split(' ') : throw item.Error("an object");
        foreach ((string key, JsonPart value) in item.Members.Where(member => !known.Contains(member.Key)))
        {
            Note(value.Exists, value, $"left out {InstanceText.Quoted(key)}");
        }
    }

    private JsonObject VehicleOf(JsonPart vehicle)
    {
        long id = IdOf(vehicle, "vehicle");
        JsonPart costs = vehicle["costs"];
        JsonPart profile = vehicle["profile"];
        NoteOtherKeys(vehicle, VehicleKeys);
        NoteOtherKeys(costs, "fixed per_hour per_task_hour per_km");
        bool hasProfile = profile.Exists && _root["matrices"].Exists;
        string speed = (_places.Rows is null ? SlowSpeedOf(profile.Text) : null) ?? RoadSpeed;
        Note(
            !hasProfile && profile.Exists && profile.Text != "car", profile,
            speed == RoadSpeed ? "left out a profile that has no matrix" : $"the profile {profile.Text} makes {speed}");
        double perHour = Number(costs["per_hour"], 1e6) ?? 3600;
        double wages = _limits.TaskHourCostOf(vehicle, perHour);
        bool Has(string place) => vehicle[place].Exists || vehicle[place + "_index"].Exists;
        JsonNode? start = Has("start") || !Has("end") ? _places.Of(vehicle, "start") : null;
        JsonNode end = Has("end") ? _places.Of(vehicle, "end") : TourEndpoint.LastStop;
        string depot = _scenario.DepotAt(start ?? end, Invariant($"depot-{_scenario.Depots.Count + 1}"));
        (double, double) shift = vehicle["time_window"].Exists ? EndsOf(vehicle["time_window"]) : (0, _horizon);
        JsonNode[] breaks = [.. vehicle["breaks"].OptionalList(64).Select(rest => BreakOf(rest, vehicle, id, shift))
            .OrderBy(rest => rest.Due).Select(rest => rest.Made).OfType<JsonNode>()];
        var made = new JsonObject { ["name"] = Invariant($"vehicle-{id}"), ["speed"] = speed, ["id"] = id };
        Set(made, "description", DescriptionOf(vehicle));
        Set(made, "depot", start is null ? TourEndpoint.FirstStop : depot);
        Set(made, "end", JsonNode.DeepEquals(start, end) ? null : end);
        Set(made, "detour", OrderAndVehicleColumns.UsualDetour);
        Set(made, "profile", hasProfile ? profile.Word() : null);
        Set(made, "speedFactor", Number(vehicle["speed_factor"], 10, least: 0.01));
        Set(made, "capacity", Amounts(vehicle["capacity"]));
        Set(made, "shift", Window(shift));
        Set(made, "turnaround", Seconds(_horizon)); // No second tour fits into its shift.
        Set(made, "skills", Skills(vehicle));
        Set(made, "maxTasks", Number(vehicle["max_tasks"]) is < 1e6 and var tasks ? tasks : null);
        Set(made, "maxDriving", Number(vehicle["max_travel_time"]) is < MaxSeconds and var s ? Seconds(s) : null);
        Set(made, "range", Number(vehicle["max_distance"]) is < 1e12 and var metres
            ? ImportText.Number(Math.Max(0.001, metres)) + "m"
            : null);
        Set(made, "fixedCost", Number(costs["fixed"], 1e6));
        Set(made, "costPerDrivingHour", perHour - wages);
        Set(made, "costPerHour", wages > 0 ? wages : null);
        Set(made, "costPerKm", Math.Max(0.001, Number(costs["per_km"], 1e6) ?? 0));
        Set(made, "breaks", new JsonArray(breaks));
        Set(made, "allBreaks", breaks.Length > 0 ? true : null);
        return made;
    }

    private (double Due, JsonObject? Made) BreakOf(
        JsonPart rest, JsonPart vehicle, long id, (double From, double To) shift)
    {
        NoteOtherKeys(rest, "id time_windows service description max_load");
        _limits.CheckLoadAt(rest, vehicle);
        double length = Number(rest["service"], MaxSeconds) ?? 0;
        (double From, double To)[] windows = [.. WindowsOf(rest).DefaultIfEmpty((From: 0, To: _horizon))
            .Where(w => w.To >= shift.From && Math.Max(w.From, shift.From) + length <= shift.To)];
        if (windows.Length > 1)
        {
            _limits.Refuse("break", rest["time_windows"], "one window for a break", "keep the one that suits best");
        }

        Note(windows is [], rest, "left out a break outside its vehicle's time_window, which VROOM would refuse");
        if (windows is [])
        {
            return default;
        }

        var made = new JsonObject
        {
            ["window"] = Window(windows[0]),
            ["duration"] = Seconds(Math.Max(0.001, length)),
        };
        Set(made, "id", rest["id"].Exists ? IdOf(rest, Invariant($"break of vehicle {id}")) : null);
        Set(made, "description", DescriptionOf(rest));
        return (windows[0].To, made);
    }

    /// <summary>Converts a VROOM job to a request: a delivery from the depot, a pickup for the depot, or both.
    /// </summary>
    private JsonObject JobOf(JsonPart job)
    {
        JsonObject? Some(JsonPart amounts) =>
            Amounts(amounts) is var load && load.Any(amount => (double?)amount.Value > 0) ? load : null;
        bool hasOwn = job["delivery"].Exists || job["pickup"].Exists;
        Note(hasOwn && job["amount"].Exists, job, "left out an amount beside a delivery or pickup, as VROOM does");
        JsonObject? brought = Some(job[hasOwn ? "delivery" : "amount"]);
        JsonObject? fetched = Some(job["pickup"]);
        JsonObject site = SiteOf(job, job, "job", JobKeys);
        JsonObject made = RequestOf("job-" + site["id"], job, brought ?? fetched);
        Set(made, "depot", brought is null ? null : "any");
        Set(made, "takeBack", brought is null ? null : fetched);
        made[brought is null && fetched is not null ? "pickup" : "delivery"] = site;
        return made;
    }

    private JsonObject ShipmentOf(JsonPart shipment)
    {
        NoteOtherKeys(shipment, "pickup delivery amount skills priority");
        JsonObject from = SiteOf(shipment["pickup"], shipment, "pickup");
        JsonObject to = SiteOf(shipment["delivery"], shipment, "delivery");
        JsonObject made = RequestOf($"shipment-{from["id"]}-{to["id"]}", shipment, Amounts(shipment["amount"]));
        made["pickup"] = from;
        made["delivery"] = to;
        return made;
    }

    private JsonObject RequestOf(string name, JsonPart task, JsonObject? load)
    {
        var made = new JsonObject { ["name"] = name };
        Set(made, "load", load);
        double priority = Math.Ceiling(Number(task["priority"]) ?? 0);
        Note(priority > 100, task["priority"], "priorities above 100 count as 100, which VROOM would refuse");
        Set(made, "priority", priority > 0 ? Math.Min(priority, 100) : null);
        Set(made, "requires", Skills(task));
        return made;
    }

    private JsonObject SiteOf(JsonPart task, JsonPart request, string kind, string keys = SiteKeys)
    {
        NoteOtherKeys(task, keys);
        var site = new JsonObject { ["at"] = _places.Of(task, "location") };
        JsonNode[] windows = [.. WindowsOf(task).Select(Window)];
        Set(site, windows is [_] ? "window" : "windows", windows is [var only] ? only : new JsonArray(windows));
        double setup = Number(_limits.TimeOf(task, request, "setup"), Day) ?? 0;
        Set(site, "setup", setup > 0 ? Seconds(setup) : null);
        Set(site, "service", Seconds(Number(_limits.TimeOf(task, request, "service"), MaxSeconds) ?? 0));
        Set(site, "address", DescriptionOf(task));
        Set(site, "id", IdOf(task, kind));
        return site;
    }

    /// <summary>Reads an id as an integer, since ids can have more digits than a double holds. Ids of jobs and vehicles
    /// must be unique, because they become names.</summary>
    private long IdOf(JsonPart item, string kind)
    {
        long id = 0;
        Note(!item["id"].Exists, item, "a missing id is taken as 0, which VROOM would refuse");
        bool isWhole = Number(item["id"]) is null
            || long.TryParse(item["id"].Word(), NumberStyles.Float, CultureInfo.InvariantCulture, out id);
        bool isNew = _ids.Add((kind, id));
        Note(!isNew, item, "an id is repeated, which VROOM would refuse");
        return isWhole && (isNew || kind is not ("job" or "vehicle"))
            ? id
            : throw item["id"].Error($"a whole number that no other {kind} has");
    }

    private double? Number(JsonPart value, double most = ulong.MaxValue, double least = 0)
    {
        Note(value.Text is not null, value, "numbers in quotes are read as numbers, which VROOM would refuse");
        return value.Exists ? value.Number(least, most) : null;
    }

    private static string? DescriptionOf(JsonPart item) =>
        item["description"].Exists && item["description"].Word() is { Length: > 0 } text ? text : null;

    /// <summary>Sets a field unless its value is missing or empty.</summary>
    private static void Set(JsonObject made, string field, JsonNode? value)
    {
        if (value is not (null or JsonArray { Count: 0 } or JsonObject { Count: 0 }))
        {
            made[field] = value.DeepClone();
        }
    }

    private JsonObject Amounts(JsonPart amounts) => new(amounts.OptionalList(LoadVector.MaxDimensions).Select(
        (a, i) => KeyValuePair.Create<string, JsonNode?>(Invariant($"amount-{i + 1}"), Number(a, 1e9) ?? None(a))));

    private double None(JsonPart amount)
    {
        Note(true, amount, "an amount of null is taken as 0, which VROOM would refuse");
        return 0;
    }

    private static JsonArray Skills(JsonPart item) =>
        new([.. item["skills"].OptionalList(1000).Select(skill => JsonValue.Create("skill-" + skill.Word()))]);

    /// <summary>An item's time windows, sorted, with overlapping or touching windows merged.</summary>
    private List<(double From, double To)> WindowsOf(JsonPart item)
    {
        List<(double From, double To)> windows = [.. item["time_windows"].OptionalList(100).Select(EndsOf).Order()];
        for (int w = 1; w < windows.Count; w++)
        {
            if (windows[w].From <= windows[w - 1].To)
            {
                windows[w - 1] = (windows[w - 1].From, Math.Max(windows[w - 1].To, windows[w].To));
                windows.RemoveAt(w--);
            }
        }

        return windows;
    }

    private (double From, double To) EndsOf(JsonPart window) =>
        window.Numbers(2, 0, ulong.MaxValue) is [var from, var to] && to >= Math.Max(from, _zero)
            ? (Math.Max(0, from - _zero), Math.Min(_horizon, to - _zero))
            : throw window.Error(_zero > 0 ? "two timestamps in order" : "an end that is not before the start");

    private static JsonNode Window((double From, double To) ends) =>
        ends.From % 60 == 0 && ends.To % 60 == 0 && ends.To <= Day
            ? $"{Clock(ends.From)}-{Clock(ends.To)}"
            : new JsonArray(Seconds(ends.From), Seconds(ends.To));

    private static string Clock(double seconds) => Invariant($"{(int)seconds / 3600:00}:{(int)seconds / 60 % 60:00}");

    private static string Seconds(double seconds)
    {
        if (seconds % 3600 == 0)
        {
            return Invariant($"{seconds / 3600:0}h");
        }

        return seconds % 60 == 0 ? Invariant($"{seconds / 60:0}min") : Invariant($"{seconds:0.###}s");
    }
}
