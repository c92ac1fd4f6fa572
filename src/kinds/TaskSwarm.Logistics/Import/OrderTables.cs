using System.Text.Json.Nodes;

namespace TaskSwarm.Logistics.Import;

/// <summary>The columns of orders and vehicles as shops and fleets export them, in English and German.</summary>
internal static class OrderTables
{
    /// <summary>The default speed of vehicles.</summary>
    public const string UsualSpeed = "40km/h";

    /// <summary>The default ratio of street length to the straight line.</summary>
    public const double UsualDetour = 1.3;

    private const string From = "from";
    private const string To = "to";
    private const string Window = "window";

    private static readonly string[] Returns = ["return", "pick", "collect", "retour", "abhol", "ruck"];

    private static readonly TableColumn[] Addresses =
    [
        new("customer", CellForm.Text, "customer", "customer_name", "recipient", "kunde", "empfanger", "name"),
        new("address", CellForm.Text, "address", "street", "adresse", "anschrift", "straße", "strasse"),
        new("postcode", CellForm.Text, "postcode", "postal_code", "zip", "plz"),
        new("city", CellForm.Text, "city", "town", "ort", "stadt"),
    ];

    private static readonly TableColumn[] Loads =
    [
        new("kg", CellForm.Number, "kg", "weight", "mass", "gewicht", "max", "max_kg", "max_weight", "payload",
            "nutzlast", "capacity_kg", "zuladung", "load_kg"),
        new("parcels", CellForm.Number, "parcels", "packages", "boxes", "pieces", "pakete", "colli", "packstucke",
            "anzahl", "max_parcels", "max_packages", "max_boxes", "max_pakete"),
        new("m3", CellForm.Number, "m3", "volume", "volumen", "max_m3", "max_volume"),
        new("pallets", CellForm.Number, "pallets", "paletten", "max_pallets", "max_paletten"),
        new("units", CellForm.Number, "demand", "quantity", "menge", "capacity", "kapazitat"),
    ];

    /// <summary>A table of orders: a delivery each, or a return if its column <c>type</c> says so.</summary>
    public static TableLayout Orders { get; } = new(
        "requests",
        [
            Name("order_id", "order_no", "order_number", "order", "auftrag", "auftragsnummer", "auftrag_nr",
                "auftrags_nr", "bestellnummer", "lieferschein", "id", "reference", "nr", "name"),
            .. Place("", "", "delivery_", "dropoff_", "to_", "location_").Select(c => c with { IsRequired = true }),
            .. Place("pickup.", "pickup_", "from_", "abhol_"),
            .. Loads,
            Periods(Window, "opening_hours", "window", "time_window", "delivery_window", "slot", "offnungszeiten",
                "oeffnungszeiten", "zeitfenster", "lieferfenster"),
            Periods("pickup.window", "pickup_window", "abholfenster"),
            new(From, CellForm.Clock, "window_start", "window_from", "time_window_start", "tw_start", "earliest",
                "ready", "ready_time", "open", "opens", "fruhestens", "from", "von"),
            new(To, CellForm.Clock, "window_end", "window_to", "time_window_end", "tw_end", "latest", "due", "deadline",
                "due_time", "due_date", "close", "closes", "until", "spatestens", "to", "bis"),
            new("date", CellForm.Date, "delivery_date", "lieferdatum", "liefertag", "date", "datum"),
            new("service", CellForm.Time, "service_time", "stop_time", "standzeit", "servicezeit", "service",
                "duration", "dauer"),
            new("setup", CellForm.Time, "setup", "setup_time", "parking", "rustzeit"),
            new("type", CellForm.Text, "order_type", "auftragsart", "type", "kind", "art", "typ"),
            new("priority", CellForm.Text, "priority", "prioritat", "prio")
            {
                Notation = (OrderCells.Priority, "low, normal, high or express"),
            },
            new("requires", CellForm.Words, "requires", "skills", "equipment", "ausstattung", "anforderung"),
            new("depot", CellForm.Text, "depot", "warehouse", "lager"),
            .. Addresses,
        ],
        ToRequest);

    /// <summary>A table of vehicles.</summary>
    public static TableLayout Vehicles { get; } = new(
        "vehicles",
        [
            Name("vehicle", "vehicle_id", "plate", "registration", "kennzeichen", "fahrzeug", "name", "id"),
            new("depot", CellForm.Text, "depot", "start_depot", "standort", "start") { Notation = OrderCells.Depot },
            new("end", CellForm.Text, "end_depot", "end", "ende") { Notation = OrderCells.Depot },
            .. Place("", "start_", "depot_", ""),
            .. Place("end.", "end_"),
            Periods("shift", "shift", "working_hours", "hours", "schicht", "arbeitszeit"),
            new(From, CellForm.Clock, "shift_start", "start_time", "schichtbeginn", "from", "von"),
            new(To, CellForm.Clock, "shift_end", "end_time", "schichtende", "to", "bis"),
            new("breaks", CellForm.Text, "break", "breaks", "pause", "pausen")
            {
                Notation = (OrderCells.Breaks, "when it may begin and how long it lasts, such as 12:00-13:00 30min"),
            },
            new("maxStops", CellForm.Number, "max_stops", "max_stopps"),
            new("maxDuty", CellForm.Time, "max_duty", "max_arbeitszeit"),
            new("range", CellForm.Number, "range", "reichweite", "max_km"),
            new("chargeTime", CellForm.Time, "charge_time", "charging_time"),
            new("turnaround", CellForm.Time, "turnaround", "reload", "reload_time"),
            new("count", CellForm.Number, "count", "quantity", "anzahl"),
            .. Loads,
            new("skills", CellForm.Words, "skills", "equipment", "ausstattung"),
            new("profile", CellForm.Text, "profile", "profil"),
            new("speed", CellForm.Number, "speed", "geschwindigkeit"),
            new("costPerKm", CellForm.Number, "eur_per_km", "cost_per_km", "per_km", "kosten_pro_km"),
            new("costPerHour", CellForm.Number, "eur_per_hour", "cost_per_hour", "per_hour", "wage", "stundenlohn"),
            new("fixedCost", CellForm.Number, "fixed_cost", "fixkosten"),
        ],
        ToVehicle);

    /// <summary>The note for imports without speeds and streets.</summary>
    public static string AssumptionAt(string speed) => Invariant(
        $"vehicles drive {speed} on streets {UsualDetour} times as long as the straight line, where no file says more");

    private static TableColumn Name(params string[] names) => new("name", CellForm.Text, names)
    {
        IsRequired = true,
        IsKey = true,
        Notation = (OrderCells.Name, "a name; a row of sums has to be deleted"),
    };

    private static TableColumn Periods(string key, params string[] names) => new(key, CellForm.Text, names)
    {
        Notation = (OrderCells.Periods, "times such as 08:30-12:00, or 08:30-12:00 / 14:00-18:00"),
    };

    private static TableColumn[] Place(string key, params string[] prefixes)
    {
        TableColumn Axis(params string[] names) => new(
            key + names[0], CellForm.Degrees, [.. prefixes.SelectMany(_ => names, string.Concat)]);
        return
        [
            Axis("lat", "latitude", "breitengrad", "breite"),
            Axis("lon", "lng", "long", "longitude", "langengrad", "laengengrad", "lange"),
        ];
    }

    private static JsonObject ToRequest(JsonObject row)
    {
        JsonObject site = SiteOf(row, "", row[Window] ?? Between(row));
        Move(row, site, "service", "setup");
        if (string.Join(", ", Addresses.Select(c => row[c.Key]).OfType<JsonNode>()) is { Length: > 0 } address)
        {
            site["address"] = address.ReplaceLineEndings(", ");
        }

        var request = new JsonObject();
        Move(row, request, "name");
        AddLoad(row, request, "load");
        Move(row, request, "priority", "requires");
        if (SiteOf(row, "pickup.", row["pickup.window"]) is var pickup && pickup["at"] is not null)
        {
            (request["pickup"], request["delivery"]) = (pickup, site);
            return request;
        }

        Move(row, request, "depot");
        string type = TableColumn.Fold((string?)row["type"] ?? "");
        request[Array.Exists(Returns, type.Contains) ? "pickup" : "delivery"] = site;
        return request;
    }

    private static JsonObject SiteOf(JsonObject row, string key, JsonNode? periods)
    {
        var site = new JsonObject { ["at"] = PlaceIn(row, key) };
        string? date = (string?)row["date"];
        JsonNode[] windows = [.. ((JsonArray?)periods ?? (date is null ? [] : new("00:00-24:00")))
            .Select(period => OrderCells.OnDate(period!, date))];
        if (windows.Length > 0)
        {
            site[windows.Length > 1 ? "windows" : Window] = windows is [var only] ? only : new JsonArray(windows);
        }

        return site;
    }

    private static JsonObject ToVehicle(JsonObject row)
    {
        var vehicle = new JsonObject();
        Move(row, vehicle, "name", "count");
        JsonObject? start = PlaceIn(row, "");
        vehicle["depot"] = (JsonNode?)start ?? row["depot"]?.DeepClone() ?? "depot";
        if ((PlaceIn(row, "end.") ?? row["end"]?.DeepClone()) is { } end && !JsonNode.DeepEquals(end, row["depot"]))
        {
            vehicle["end"] = end;
        }

        vehicle["speed"] = row["speed"] is { } speed ? Invariant($"{(double)speed}km/h") : UsualSpeed;
        vehicle["detour"] = UsualDetour;
        AddLoad(row, vehicle, "capacity");
        if ((row["shift"] ?? Between(row)) is JsonArray { Count: > 0 } shifts)
        {
            vehicle["shift"] = (shifts is [{ } only] ? only : shifts).DeepClone();
        }

        if (row["range"] is { } range)
        {
            vehicle["range"] = Invariant($"{(double)range}km");
        }

        Move(row, vehicle, "breaks", "skills", "profile", "maxStops", "maxDuty", "chargeTime", "turnaround");
        Move(row, vehicle, "costPerKm", "costPerHour", "fixedCost");
        return vehicle;
    }

    private static JsonArray? Between(JsonObject row) => OrderCells.Between((string?)row[From], (string?)row[To]);

    private static JsonObject? PlaceIn(JsonObject row, string key) => (row[key + "lat"] ?? row[key + "lon"]) is null
        ? null
        : new JsonObject { ["lat"] = row[key + "lat"]?.DeepClone(), ["lon"] = row[key + "lon"]?.DeepClone() };

    private static void AddLoad(JsonObject row, JsonObject record, string field)
    {
        var load = new JsonObject();
        Move(row, load, Array.ConvertAll(Loads, column => column.Key));
        if (load.Count > 0)
        {
            record[field] = load;
        }
    }

    private static void Move(JsonObject from, JsonObject to, params string[] keys)
    {
        foreach (string key in keys)
        {
            if (from[key] is { } value and not JsonArray { Count: 0 } && from.Remove(key))
            {
                to[key] = value;
            }
        }
    }
}
