using System.Globalization;
using System.Text.Json.Nodes;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Streets.Addresses;
using static System.FormattableString;
using static TaskSwarm.Scenarios.Import.UsualColumns;

namespace TaskSwarm.Logistics.Import;

/// <summary>The columns of orders and vehicles as shops and fleets export them, in English and German.</summary>
internal static class OrderTables
{
    public const string UsualSpeed = "40km/h";

    /// <summary>The default ratio of street length to the straight line.</summary>
    public const double UsualDetour = 1.3;

    public const string Release = "release";

    private const string ReleaseDate = "release.date";
    private const string From = "from";
    private const string To = "to";
    private const string Window = "window";
    private const string Notes = "notes";
    private const double MaxTonnes = 200;
    private const double MaxMetres = 6;

    // What these measure is told by their unit.
    private const string Amounts = "demand* demanda* quantity* qty* menge* load* amount* size* capacity*";
    private const string Capacities =
        "max* capacity* cap* max_capacity* load* max_load* load_capacity* kapazitat* capacidad* capacite*";

    // For TableLayout.EstablishedTitles: only the order among the titles of one meaning matters.
    private const string EstablishedInBoth =
        "lat latitude breitengrad lon lng long longitude langengrad kg parcels packages boxes pakete colli packstucke "
        + "m3 volume volumen pallets paletten demand quantity menge capacity kapazitat skills priority prioritat prio "
        + "from von to bis";

    private const string EstablishedInOrders =
        "weight mass gewicht payload opening_hours window time_window delivery_window slot offnungszeiten "
        + "oeffnungszeiten zeitfenster lieferfenster pickup_window window_start window_from time_window_start tw_start "
        + "earliest open opens window_end window_to time_window_end tw_end latest close closes delivery_date "
        + "lieferdatum liefertag date datum service_time stop_time standzeit servicezeit service duration dauer setup "
        + "setup_time parking order_type auftragsart";

    private const string EstablishedInVehicles =
        "max max_kg payload nutzlast max_weight capacity_kg zuladung load_kg max_parcels max_packages max_boxes "
        + "max_pakete max_m3 max_volume max_pallets max_paletten working_hours hours arbeitszeit shift_start "
        + "schichtbeginn shift_end schichtende start end ende break breaks pause max_stops max_duty max_arbeitszeit "
        + "range reichweite max_km charge_time turnaround reload speed eur_per_km cost_per_km per_km eur_per_hour "
        + "cost_per_hour per_hour wage fixed_cost";

    private static readonly string[] PickupDetails =
        ["pickup.window", "pickup.from", "pickup.to", "pickup.date", "pickup.address"];

    /// <summary>The least and the most that a vehicle with a motor may measure.</summary>
    private static readonly (string Key, double Least, double Most)[] Sizes =
        [("tonnes", 0.05, MaxTonnes), ("height", 0.5, MaxMetres), ("width", 0.5, MaxMetres)];

    /// <summary>The two ways to say where a vehicle is now, with the largest degrees or metres.</summary>
    private static readonly (string Key, double Most)[][] PositionAxes =
        [[("position.lat", 90), ("position.lon", 180)], [("position.x", 2e7), ("position.y", 2e7)]];

    /// <summary>The keys of loads and capacities.</summary>
    public static string[] Loads { get; } = ["kg", "parcels", "m3", "pallets", "units"];

    /// <summary>A table of orders: a delivery each, or a return if its column <c>type</c> says so.</summary>
    public static TableLayout Orders { get; } = new TableLayout(
        "requests",
        [
            Name("order_id", "order_no", "order_number", "order", "auftrag", "auftragsnummer", "auftrag_nr",
                "auftrags_nr", "bestellnummer", "lieferschein", "id", "reference", "nr", "name",
                "order_code? order_ref? work_order? job? task? visit? ticket? stop? node? no? cust_no? customer_no?",
                "job_no? job_number? con_no? consignment? consignment_no? consignment_number? consignment_id? "
                + "shipment_no? tracking_no? tracking_number? waybill? sendungsnummer? sendung? lieferung? filiale?"),
            .. Place("", "delivery_", "dropoff_", "", "to_", "location_", "drop_", "destination_", "dest_",
                "koordinaten_")
                .Select(column => column with { IsRequired = true }),
            .. Place("pickup.", "pickup_", "from_", "abhol_", "origin_", "collection_"),
            Number("kg", "kg", "* weight wt mass gewicht peso poids payload total_weight gross_weight gross_wt "
                + "net_weight net_wt bruttogewicht nettogewicht gesamtgewicht gewicht_gesamt gross* net* brutto* "
                + "netto*", Amounts),
            Number("parcels", "pcs", "parcels packages boxes pakete colli packstucke parcel_count package_count",
                "pieces", "anzahl", "cartons? crates?"),
            Number("m3", "m3", "* volume volumen vol cube", Amounts),
            Number("pallets", "pcs", "pallets paletten pallet_count plts"),
            Number("units", "pcs", "demand demands demanda demande", "quantity qty menge", "capacity kapazitat",
                "units? load? size?"),
            Periods(Window, "window time_window time_windows delivery_window slot zeitfenster lieferfenster "
                + "opening_hours offnungszeiten oeffnungszeiten arrival_window receiving_hours time_slot? tw?",
                "appointment_window? appointment? termin?"),
            Periods("pickup.window", "pickup_window abholfenster"),
            .. Pair("pickup.", "pickup_{0} pickup_window_{0} abholung_{0} collection_{0}"),
            .. Pair("second.", "{0}_2 window_{0}_2 window_2_{0} time_window_{0}_2 tw_2_{0}"),
            new(From, CellForm.Clock, Ends("start from open begin early von ab"),
                "earliest earliest_time earliest_delivery",
                "ready",
                "ready_time", "open opens open_time opening_time", "fruhestens", "from? von? start_time? start?"),
            new(To, CellForm.Clock, Ends("end to close until late bis by"), "latest latest_time latest_delivery",
                "due", "deadline",
                "due_time", "due_date", "close closes close_time closing_time", "until", "spatestens",
                "to? bis? end_time? end?"),
            new("pickup.date", CellForm.Date, "pickup_date? collection_date? abholdatum?"),
            new("date", CellForm.Date, "delivery_date lieferdatum liefertag", "date datum"),
            Time("service", "service_time service_duration stop_time stop_duration unload_time unloading_time "
                + "dwell_time standzeit servicezeit entladezeit abladezeit service*", "service?",
                "duration? dauer? est_hours? est_duration? estimated_duration?", "hours?"),
            Time("setup", "setup setup_time rustzeit", "parking?"),
            new("type", CellForm.Text, "order_type auftragsart", "type", "kind", "art", "typ")
            {
                Notation = (OrderCells.Type, "pickup"),
                Otherwise = "deliveries",
            },
            new("priority", CellForm.Text, "priority prioritat prio")
            {
                Notation = (OrderCells.Priority, "low, normal, high or express"),
            },
            new("requires", CellForm.Words, "requires", "skills skill", "equipment", "ausstattung", "anforderung",
                "trade?"),
            new("depot", CellForm.Text, "depot", "warehouse", "lager"),
            new(Release, CellForm.Clock, "release? release_time? released? released_at? release_at? known_at? "
                + "known_from? freigabe? freigabezeit?") { NeverAsks = true },
            new(ReleaseDate, CellForm.Date, "release_date? released_on? freigabedatum?") { NeverAsks = true },
            new("customer", CellForm.Text, "customer", "customer_name", "recipient consignee", "kunde", "empfanger",
                "name"),
            .. AddressColumns.OfDeliveries, .. AddressColumns.OfPickups,
            Status,
        ],
        ToRequest)
    {
        Fillers = ("order customer cust client delivery shipment package parcel cargo load stop job task node site "
            + "point location position geo gps coordinates address total required num number of auftrag ladung "
            + "shipping")
            .Split(' '),
        Places = Places,
        EstablishedTitles = $"{EstablishedInBoth} {EstablishedInOrders}".Split(' '),
        Numbered = "order",
        Loads = Loads,
        Meanings = new Dictionary<string, string>
        {
            [Window] = "the time window",
            [From] = "the earliest time",
            [To] = "the latest time",
            [Release] = "the time at which the order becomes known",
            ["date"] = "the day of delivery",
            ["kg"] = "the weight",
            ["m3"] = "the volume",
            ["parcels"] = "the number of parcels",
            ["pallets"] = "the number of pallets",
            ["units"] = "a load in pieces",
            ["service"] = "the time at the stop",
            ["type"] = "pickup or delivery",
            ["priority"] = "the priority",
            ["requires"] = "a skill that the vehicle needs",
        },
        LooselyTitled = [Window, From, To, .. Loads],
        Check = Check,
        OthersKey = Notes,
    }.WithAddresses("", "pickup.");

    public static TableLayout Vehicles { get; } = new TableLayout(
        "vehicles",
        [
            Name("vehicle", "vehicle_id", "plate", "registration", "kennzeichen", "fahrzeug", "name", "id",
                "vehicle_no? vehicle_number? license_plate? truck? van? technician? engineer? employee? techniker? "
                + "monteur? driver? fahrer? reg? lkw?"),
            Depot("depot", "depot", "start_depot", "standort", "start? depot_name? depot_id? start_location?",
                "warehouse? lager? hub?"),
            Depot("end", "end_depot", "end? ende? end_location?"),
            .. Place("", "start_", "depot_", "home_", "base_", "hub_", "start_location_", "", "current_"),
            .. Place("end.", "end_")[..2],
            .. AddressColumns.Of("", "start_", "depot_", "home_", "base_", ""), .. AddressColumns.Of("end.", "end_"),
            .. Place("position.", "now_", "last_known_", "actual_").Where(column => column.Key != "position.at")
                .Select(column => column with { NeverAsks = true }),
            Hours("maxDuty", "max_duty max_duty_time max_arbeitszeit max_shift max_hours max_working_hours "
                + "max_work_time max_working_time max_duration max_route_time shift_length shift_hours duty_hours",
                "working_hours? hours? arbeitszeit?"),
            Hours("maxDriving", "max_driving max_driving_time max_drive_time max_travel_time max_lenkzeit"),
            Periods("shift", "shift", "schicht", "working_hours? arbeitszeit?", "hours? time_window?"),
            new(From, CellForm.Clock, "shift_start shift_from shift_start_time schichtbeginn arbeitsbeginn",
                "start_time",
                "available_from work_start " + Ends("start from"), "from? von? start? beginn?"),
            new(To, CellForm.Clock, "shift_end shift_to shift_end_time schichtende arbeitsende", "end_time",
                "available_to available_until work_end " + Ends("end to"), "to? bis? end? ende? finish?"),
            .. Pair("break.", "break_{0} pause_{0} lunch_{0}"),
            new("breaks", CellForm.Text, "break breaks pause pausen", "lunch? mittagspause?")
            {
                Notation = (OrderCells.Breaks, "when it may begin and how long it lasts, such as 12:00-13:00 30min"),
            },
            new("breakAfter", CellForm.Text, "break_after break_rule pause_nach")
            {
                Notation = (OrderCells.BreakAfter, "the limit and the break, such as 6h 30min or 4.5h driving 45min"),
            },
            Number("maxStops", "pcs", "max_stops max_stopps max_jobs max_drops"),
            Number("range", "km", "range reichweite max_range", "max_km max_mi max_miles max_distance"),
            new("chargeTime", CellForm.Time, "charge_time charging_time") { BareUnit = x => x > 12 ? "min" : null },
            Time("turnaround", "turnaround reload reload_time"),
            Number("count", "pcs", "count", "quantity qty", "anzahl", "num_vehicles number_of_vehicles"),
            Number("kg", "kg", $"payload max_payload nutzlast zuladung {Limits("weight")} {Capacities}",
                "* max? weight? mass? gewicht?") with { IsOftenThousands = true },
            Number("parcels", "pcs", Limits("parcels parcel packages boxes pakete colli crates"),
                "parcels packages boxes pakete colli packstucke", "pieces"),
            Number("m3", "m3", $"{Limits("volume vol cube")} {Capacities}", "volume volumen ladevolumen m3 cbm cube"),
            Number("pallets", "pcs", Limits("pallets pallet paletten"), "pallets paletten pallet_spaces stellplatze"),
            Number("units", "pcs", Capacities.Replace("*", "?", StringComparison.Ordinal) + " capacity kapazitat",
                "demand menge"),
            Number("tonnes", "t", "gross_weight? gross_vehicle_weight? gvw? gvwr? gvm? mam? total_weight? tonnes? "
                + "gesamtgewicht? zul_gesamtgewicht? zulassiges_gesamtgewicht? zgg? vehicle_weight?",
                "weight? mass? gewicht?") with
            {
                BareUnit = median => median <= MaxTonnes ? "t" : "kg",
                IsOftenThousands = true,
                NeverAsks = true,
            },
            Length("height", "height? vehicle_height? hohe? hoehe? fahrzeughohe?"),
            Length("width", "width? vehicle_width? breite? fahrzeugbreite?"),
            new("skills", CellForm.Words, "skills skill", "equipment", "ausstattung", "trade? trades?"),
            new("profile", CellForm.Text, "profile", "profil"),
            Number("speed", "km/h", "speed geschwindigkeit", "*"),
            Number("costPerKm", "eur", "eur_per_km cost_per_km per_km kosten_pro_km kosten_km eur_km cost_km"),
            Number("costPerMile", "eur", "cost_per_mile cost_per_mi per_mile eur_per_mile eur_mile eur_mi"),
            Number("costPerHour", "eur", "eur_per_hour cost_per_hour per_hour eur_h hourly_rate", "wage stundenlohn"),
            Number("costPerDay", "eur", "eur_per_day cost_per_day daily_cost daily_rate day_rate kosten_pro_tag",
                "per_day? fixed_cost_per_day? fixed_costs_per_day? daily_fixed_cost? fixkosten_pro_tag?"),
            Number("fixedCost", "eur", "fixed_cost fixkosten"),
            Status,
        ],
        ToVehicle)
    {
        Fillers = "vehicle truck van fahrzeug technician avg average cargo location".Split(' '),
        Places = Places,
        EstablishedTitles = $"{EstablishedInBoth} {EstablishedInVehicles}".Split(' '),
        Numbered = "vehicle",
        Meanings = new Dictionary<string, string>
        {
            ["shift"] = "the shift",
            [From] = "the start of the shift",
            [To] = "the end of the shift",
            ["kg"] = "the payload",
            ["tonnes"] = "the gross weight",
            ["units"] = "a capacity in pieces",
            ["skills"] = "a skill",
        },
        Check = Check,
        OthersKey = Notes,
    }.WithAddresses("", "end.");

    /// <summary>The note for imports without speeds and streets.</summary>
    public static string AssumptionAt(string speed) => Invariant(
        $"vehicles drive {speed} on streets {UsualDetour} times as long as the straight line, where no file says more");

    private static TableColumn Number(string key, string unit, params string[] names) =>
        new(key, CellForm.Number, names) { Units = [unit] };

    /// <summary>The size of a vehicle, whose unit the numbers show.</summary>
    private static TableColumn Length(string key, string names) => Number(key, "m", names) with
    {
        BareUnit = median => median switch
        {
            <= MaxMetres => "m",
            < 100 * MaxMetres => "cm",
            _ => "mm",
        },
        NeverAsks = true,
    };

    /// <summary>Minutes, unless most are less than one or more than a working day.</summary>
    private static TableColumn Time(string key, params string[] names) => new(key, CellForm.Time, names)
    {
        BareUnit = median => median is 0 or (>= 1 and <= 480) ? "min" : null,
        DoubtfulFrom = 180,
    };

    private static TableColumn Hours(string key, params string[] names) => new(key, CellForm.Time, names)
    {
        BareUnit = median => median switch
        {
            >= 1 and <= 24 => "h",
            > 60 and <= 1440 => "min",
            _ => null,
        },
    };

    private static TableColumn Depot(string key, params string[] names) => new(key, CellForm.Text, names)
    {
        Notation = OrderCells.Depot,
        Resembles = cell => cell.Length < 3 || ClockCell.Read(cell) is not [.., '0' or '5'], // Start may be 0700.
        HasPlaces = true,
    };

    private static TableColumn Periods(string key, params string[] names) => new(key, CellForm.Text, names)
    {
        Notation = (OrderCells.Periods, "times such as 08:30-12:00, or 08:30-12:00 / 14:00-18:00"),
        HasClocks = true,
        Units = ["min"],
    };

    private static string Ends(string words) => string.Join(' ', words.Split(' ').Select(end =>
        $"window_{end} time_window_{end} tw_{end} time_{end}? zeitfenster_{end} {end}_time_window {end}_window "
        + $"{end}_1? drop_{end}? deliver_{end}? delivery_{end}? anlieferung_{end}? uhrzeit_{end}? "
        + $"zeit_{end}? arrival_window_{end}"));

    /// <summary>The two columns of a further period; <c>{0}</c> in the names stands for the word for each end.
    /// </summary>
    private static IEnumerable<TableColumn> Pair(string key, string names) =>
        from words in (string[][])[[From, "start", "von", "open"], [To, "end", "bis", "close"]]
        select new TableColumn(key + words[0], CellForm.Clock, [.. words.Select(word =>
            string.Format(CultureInfo.InvariantCulture, names, word)
                .Replace(" ", "? ", StringComparison.Ordinal) + "?")]);

    private static string Limits(string loads) => string.Join(' ', loads.Split(' ').Select(
        load => $"max_{load} {load}_capacity capacity_{load} {load}_limit"));

    private static void Check(TableReading table, TableRow row, JsonObject values)
    {
        if ((double?)values["lat"] is < -90 or > 90 && (table["lat"], table["lon"]) is ({ } lat, { } lon))
        {
            lat.Refuse(row, "a latitude within 90 degrees",
                $"if they are swapped, say {table.Option("lat", lon.Title)} {table.Option("lon", lat.Title)}");
        }

        if ((values["break.from"] ?? values["break.to"]) is { } rest
            && OrderCells.Breaks($"{values["break.from"]}-{values["break.to"]}") is null)
        {
            ColumnReader half = table[rest.GetPropertyName()]!;
            half.Warn(row, "is ignored: a break needs both of its ends, as times of day", half.LeaveOut);
        }

        foreach ((string both, string key) in new[] { (Window, ""), ("shift", ""), ("pickup.window", "pickup.") })
        {
            if (values[both] is JsonArray periods && Between(values, key) is { } ends
                && !JsonNode.DeepEquals(periods, ends))
            {
                ColumnReader other = table[key + To] ?? table[key + From]!;
                string drop = other.Peek(row)?.ToString().EndsWith(" 00:00:00", StringComparison.Ordinal) == true
                    && both != "shift" ? table.Option(key + "date", other.Title)
                    : $"{table.Option(key + From, "")} {table.Option(key + To, "")}";
                other.Warn(
                    row, $"is ignored beside the times of {table[both]!.Title}",
                    $"say {drop} or {table.Option(both, "")}");
            }
        }

        WarnOfPickupWithoutPlace(table, row, values);
        WarnOfMidnightToMidnight(table, row, values);
        WarnOfDoubtfulRelease(table, row, values);
        DropOddSizes(table, row, values);
        DropOddPosition(table, row, values);

        // From 9 to 5 is as doubtful in two cells as in one.
        if ((string?)values[From] is [_, _, ':', ..] from && (string?)values[To] is [_, _, ':', ..] to
            && string.CompareOrdinal(to, from) < 0 && table[To]!.TextIn(row) is var end
            && ClockCell.Read(end) == to && ClockCell.Period($"{from}-{end}") is null)
        {
            ColumnReader last = table[To]!;
            last.Refuse(
                row, $"a time after {from}, with am or pm, or {to} for the next day",
                $"say {last.With($"{end}={ClockCell.Read(to + " pm")}")} or {last.With($"{end}={to}")}");
        }
    }

    private static void WarnOfPickupWithoutPlace(TableReading table, TableRow row, JsonObject values)
    {
        if (PlaceIn(values, "pickup.") is not null)
        {
            return;
        }

        foreach (string key in PickupDetails.Where(values.ContainsKey))
        {
            table[key]!.Warn(
                row, "is ignored: the order has no pickup place",
                "add the columns pickup_lat and pickup_lon, or pickup_address and a map");
        }
    }

    /// <summary>Offices also number the releases of a contract, and release orders on the day before.</summary>
    private static void WarnOfDoubtfulRelease(TableReading table, TableRow row, JsonObject values)
    {
        if (values[ReleaseDate] is not null && values[Release] is null)
        {
            table[ReleaseDate]!.Warn(row, "is ignored without a time of release", table[ReleaseDate]!.LeaveOut);
        }

        if (table[Release] is not { } column || table.IsChosen(Release) || values[ReleaseDate] is not null
            || (string?)values[Release] is not [_, _, ':', ..])
        {
            return;
        }

        bool isBareNumber = column.StatedUnit is null && ColumnReader.NumberOf(column.TextIn(row)) is not null;
        if (isBareNumber || values["date"] is not null)
        {
            column.Warn(row, "is read as a time on the order's own day, and holds it back", column.LeaveOut);
        }
    }

    /// <summary>A tracker without a fix leaves a cell empty, or writes a number such as 999.</summary>
    private static void DropOddPosition(TableReading table, TableRow row, JsonObject values)
    {
        foreach ((string Key, double Most)[] axes in PositionAxes)
        {
            if (axes.All(axis => (double?)values[axis.Key] is { } value && Math.Abs(value) <= axis.Most))
            {
                continue;
            }

            foreach ((string key, _) in axes)
            {
                if (values.Remove(key))
                {
                    table[key]!.Warn(row, "is ignored: a position needs two valid coordinates", table[key]!.LeaveOut);
                }
            }
        }
    }

    /// <summary>Such a number is in feet or inches, or measures something else.</summary>
    private static void DropOddSizes(TableReading table, TableRow row, JsonObject values)
    {
        foreach ((string key, double least, double most) in Sizes)
        {
            if ((double?)values[key] is { } size && (size < least || size > most))
            {
                ColumnReader column = table[key]!;
                column.Warn(row, "is ignored: no vehicle is of that size", $"{column.With("UNIT")} says its unit");
                values.Remove(key);
            }
        }
    }

    /// <summary>Some offices write it for all day, others for closed.</summary>
    private static void WarnOfMidnightToMidnight(TableReading table, TableRow row, JsonObject values)
    {
        const string AllDay = "is read as all day, from midnight to midnight";
        const string Remedy = "if it means closed or off duty, delete the row";
        if (((string?)values[From], (string?)values[To]) is ("00:00", "00:00"))
        {
            table[To]!.Warn(row, AllDay, Remedy);
        }

        foreach (ColumnReader period in new[] { table[Window], table["shift"] }.OfType<ColumnReader>())
        {
            if (TableColumn.Fold(period.TextIn(row)) == OrderCells.MidnightToMidnight)
            {
                period.Warn(row, AllDay, Remedy);
            }
        }
    }

    private static JsonObject ToRequest(JsonObject row)
    {
        JsonObject site = SiteOf(row, "", Joined(row[Window] ?? Between(row), Between(row, "second.")));
        Move(row, site, "service", "setup");
        AddAddress(site, row, "", (string?)row["customer"]);
        var request = new JsonObject();
        Move(row, request, "name");
        AddLoad(row, request, "load");
        Move(row, request, "priority", "requires");
        if ((string?)row[Release] is { } release)
        {
            // A time without a date is one of the order's own day.
            string? day = (string?)(row["pickup.date"] ?? row["date"] ?? row[From] ?? row[To]);
            request[Release] = OrderCells.OnDayOf((string?)row[ReleaseDate] ?? day, release);
        }

        JsonObject pickup = SiteOf(row, "pickup.", row["pickup.window"] ?? Between(row, "pickup."));
        if (pickup["at"] is not null)
        {
            AddAddress(pickup, row, "pickup.", customer: null);
            request["pickup"] = pickup;
            request["delivery"] = site;
        }
        else
        {
            Move(row, request, "depot");
            request[(string?)row["type"] == "pickup" ? "pickup" : "delivery"] = site;
        }

        Move(row, request, Notes);
        return request;
    }

    private static void AddAddress(JsonObject site, JsonObject row, string key, string? customer)
    {
        string?[] parts = [customer?.ReplaceLineEndings(", "), AddressColumns.Join(part => (string?)row[key + part])];
        if (string.Join(", ", parts.Where(part => part is not (null or ""))) is [_, ..] address)
        {
            site["address"] = address;
        }
    }

    private static JsonObject SiteOf(JsonObject row, string key, JsonNode? periods)
    {
        var site = new JsonObject { ["at"] = PlaceIn(row, key) };
        string? date = (string?)(row[key + "date"] ?? row["date"]);
        JsonArray open;
        if (periods is JsonArray { Count: > 0 } some)
        {
            open = some;
        }
        else if (date is null)
        {
            open = [];
        }
        else
        {
            open = new("00:00-24:00");
        }

        JsonNode[] windows = [.. open.Select(period => OrderCells.OnDate(period!, date))];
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
        vehicle["depot"] = PlaceIn(row, "") ?? row["depot"]?.DeepClone() ?? "depot";
        if ((PlaceIn(row, "end.") ?? row["end"]?.DeepClone()) is { } end && !JsonNode.DeepEquals(end, row["depot"]))
        {
            vehicle["end"] = end;
        }

        if (PlaceIn(row, "position.") is { } position)
        {
            vehicle["position"] = position;
        }

        vehicle["speed"] = row["speed"] is { } speed ? Invariant($"{(double)speed}km/h") : UsualSpeed;
        vehicle["detour"] = UsualDetour;
        AddLoad(row, vehicle, "capacity");
        if (row["break.from"] is { } from && row["break.to"] is { } to)
        {
            row["breaks"] = Joined(row["breaks"], OrderCells.Breaks($"{from}-{to}"));
        }

        if ((row["shift"] ?? Between(row)) is JsonArray { Count: > 0 } shifts)
        {
            // A split shift is one with breaks.
            string[] ends = shifts.Count > 1 ? string.Join('-', shifts).Split('-') : [];
            vehicle["shift"] = ends is [] ? shifts[0]!.DeepClone() : $"{ends[0]}-{ends[^1]}";
            row["breaks"] = Joined(
                [row["breaks"], .. ends.Skip(1).SkipLast(1).Chunk(2).Select(g => OrderCells.Breaks($"{g[0]}-{g[1]}"))]);
        }

        row["costPerKm"] ??= (double?)row["costPerMile"] / UnitWords.SizeOf("mi", "km");

        if (row["range"] is { } range)
        {
            vehicle["range"] = Invariant($"{(double)range}km");
        }

        Move(row, vehicle, "breaks", "skills", "profile", "maxStops", "maxDuty", "chargeTime", "turnaround");
        Move(row, vehicle, "breakAfter", "maxDriving", "costPerKm", "costPerHour", "costPerDay", "fixedCost");
        Move(row, vehicle, "tonnes", "height", "width", Notes);
        return vehicle;
    }

    private static JsonArray? Between(JsonObject row, string key = "") =>
        OrderCells.Between((string?)row[key + From], (string?)row[key + To]);

    private static JsonArray Joined(params JsonNode?[] lists) =>
        [.. lists.OfType<JsonArray>().SelectMany(list => list, (_, item) => item!.DeepClone())];

    private static void AddLoad(JsonObject row, JsonObject record, string field)
    {
        var load = new JsonObject();
        Move(row, load, Loads);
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
