using System.Text.Json.Nodes;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Streets.Addresses;
using static System.FormattableString;
using static TaskSwarm.Scenarios.Import.UsualColumns;

namespace TaskSwarm.Logistics.Import;

/// <summary>The columns of orders and vehicles as shops and fleets export them, in English and German.</summary>
internal static class OrderAndVehicleColumns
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

    public static readonly KnownTitles OfOrders = new(typeof(OrderAndVehicleColumns).Assembly, "orders");
    public static readonly KnownTitles OfVehicles = new(typeof(OrderAndVehicleColumns).Assembly, "vehicles");

    private static readonly string[] PickupDetails =
        ["pickup.window", "pickup.from", "pickup.to", "pickup.date", "pickup.address"];

    /// <summary>The plausible range of a motor vehicle's weight (tonnes), height and width (metres).</summary>
    private static readonly (string Key, double Least, double Most)[] Sizes =
        [("tonnes", 0.05, MaxTonnes), ("height", 0.5, MaxMetres), ("width", 0.5, MaxMetres)];

    /// <summary>The two column pairs for a vehicle's current position, with the largest valid absolute value of each
    /// coordinate, in degrees or metres.</summary>
    private static readonly (string Key, double Most)[][] PositionAxes =
        [[("position.lat", 90), ("position.lon", 180)], [("position.x", 2e7), ("position.y", 2e7)]];

    /// <summary>The keys of the columns for loads and capacities.</summary>
    public static string[] Loads { get; } = ["kg", "parcels", "m3", "pallets", "units"];

    /// <summary>The layout of an order table. Each row is a delivery, or a pickup if its <c>type</c> column says so.
    /// </summary>
    public static TableLayout Orders { get; } = new TableLayout(
        "requests",
        [
            .. OfOrders.Name(
            [
                Name(),
                .. Place("", "delivery_", "dropoff_", "", "to_", "location_", "drop_", "destination_", "dest_",
                    "koordinaten_").Select(column => column with { IsRequired = true }),
                .. Place("pickup.", "pickup_", "from_", "abhol_", "origin_", "collection_"),
                Number("kg", "kg"), Number("parcels"), Number("m3", "m3"), Number("pallets"), Number("units"),
                Periods(Window), Periods("pickup.window"), .. Ends("pickup."), .. Ends("second."), .. Ends(""),
                new("pickup.date", CellForm.Date), new("date", CellForm.Date), Time("service"), Time("setup"),
                new("type", CellForm.Text) { Notation = (OrderCellParser.Type, "pickup"), Otherwise = "deliveries" },
                new("priority", CellForm.Text)
                {
                    Notation = (OrderCellParser.Priority, "low, normal, high or express"),
                },
                new("requires", CellForm.Words), new("depot", CellForm.Text),
                new(Release, CellForm.Clock) { NeverAsks = true }, new(ReleaseDate, CellForm.Date) { NeverAsks = true },
                new("customer", CellForm.Text), Time("maxRide"), new("goods", CellForm.Text) { NeverAsks = true },
                Number("costPerLateMinute", "eur") with { NeverAsks = true },
                Number("costIfUnserved", "eur") with { NeverAsks = true },
            ]),
            .. AddressColumns.OfDeliveries, .. AddressColumns.OfPickups,
            Status,
        ],
        ToRequest)
    {
        Fillers = OfOrders.Words("fillers"),
        Places = Places,
        EstablishedTitles = [.. OfOrders.Words("established.both"), .. OfOrders.Words("established")],
        Numbered = "order",
        Loads = Loads,
        Meanings = new Dictionary<string, string>
        {
            [Window] = "the time window",
            [From] = "the earliest time",
            [To] = "the latest time",
            ["pickup.from"] = "the earliest time of the pickup",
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
            .. OfVehicles.Name(
            [
                Name(), Depot("depot"), Depot("end"),
                .. Place("", "start_", "depot_", "home_", "base_", "hub_", "start_location_", "", "current_"),
                .. Place("end.", "end_")[..2],
                .. AddressColumns.Of("", "start_", "depot_", "home_", "base_", ""),
                .. AddressColumns.Of("end.", "end_"),
                .. Place("position.", "now_", "last_known_", "actual_").Where(column => column.Key != "position.at")
                    .Select(column => column with { NeverAsks = true }),
                Hours("maxDuty"), Hours("maxDriving"), Periods("shift"), .. Ends(""), .. Ends("break."),
                new("breaks", CellForm.Text)
                {
                    Notation =
                        (OrderCellParser.Breaks, "when it may begin and how long it lasts, such as 12:00-13:00 30min"),
                },
                new("breakAfter", CellForm.Text)
                {
                    Notation =
                        (OrderCellParser.BreakAfter, "the limit and the break, such as 6h 30min or 4.5h driving 45min"),
                },
                Number("maxStops"), Number("range", "km"),
                new("chargeTime", CellForm.Time) { BareUnit = median => median > 12 ? "min" : null },
                Time("turnaround"), Number("count"), Number("kg", "kg") with { IsOftenThousands = true },
                Number("parcels"), Number("m3", "m3"), Number("pallets"), Number("units"),
                Number("tonnes", "t") with
                {
                    BareUnit = median => median <= MaxTonnes ? "t" : "kg",
                    IsOftenThousands = true,
                    NeverAsks = true,
                },
                Length("height"), Length("width"), new("skills", CellForm.Words), new("profile", CellForm.Text),
                Number("speed", "km/h"), Number("costPerKm", "eur"), Number("costPerMile", "eur"),
                Number("costPerHour", "eur"), Number("costPerDay", "eur"), Number("fixedCost", "eur"),
            ]),
            Status,
        ],
        ToVehicle)
    {
        Fillers = OfVehicles.Words("fillers"),
        Places = Places,
        EstablishedTitles = [.. OfOrders.Words("established.both"), .. OfVehicles.Words("established")],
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

    /// <summary>The note that tells the user which speed and detour factor an import without streets assumes.</summary>
    public static string AssumptionAt(string speed) => Invariant(
        $"vehicles drive {speed} on streets {UsualDetour} times as long as the straight line, where no file says more");

    private static TableColumn Number(string key, string unit = "pcs") => new(key, CellForm.Number) { Units = [unit] };

    /// <summary>A column for a vehicle's height or width. Without a unit, m, cm or mm is inferred from the median
    /// value.</summary>
    private static TableColumn Length(string key) => Number(key, "m") with
    {
        BareUnit = median => median switch
        {
            <= MaxMetres => "m",
            < 100 * MaxMetres => "cm",
            _ => "mm",
        },
        NeverAsks = true,
    };

    /// <summary>A duration column. Plain numbers are read as minutes if their median is 0, or between 1 and 480.
    /// </summary>
    private static TableColumn Time(string key) => new(key, CellForm.Time)
    {
        BareUnit = median => median is 0 or (>= 1 and <= 480) ? "min" : null,
        DoubtfulFrom = 180,
    };

    private static TableColumn Hours(string key) => new(key, CellForm.Time)
    {
        BareUnit = median => median switch
        {
            >= 1 and <= 24 => "h",
            > 60 and <= 1440 => "min",
            _ => null,
        },
    };

    private static TableColumn Depot(string key) => new(key, CellForm.Text)
    {
        Notation = OrderCellParser.Depot,
        Resembles = cell => cell.Length < 3 || ClockCell.Read(cell) is not [.., '0' or '5'], // Start may be 0700.
        HasPlaces = true,
    };

    private static TableColumn Periods(string key) => new(key, CellForm.Text)
    {
        Notation = (OrderCellParser.Periods, "times such as 08:30-12:00, or 08:30-12:00 / 14:00-18:00"),
        HasClocks = true,
        Units = ["min"],
    };

    /// <summary>The "from" and "to" columns of a period.</summary>
    private static TableColumn[] Ends(string key) => [new(key + From, CellForm.Clock), new(key + To, CellForm.Clock)];

    private static void Check(TableReading table, TableRow row, JsonObject values)
    {
        if ((double?)values["lat"] is < -90 or > 90 && (table["lat"], table["lon"]) is ({ } lat, { } lon))
        {
            lat.Refuse(row, "a latitude within 90 degrees",
                $"if they are swapped, say {table.Option("lat", lon.Title)} {table.Option("lon", lat.Title)}");
        }

        if ((values["break.from"] ?? values["break.to"]) is { } rest
            && OrderCellParser.Breaks($"{values["break.from"]}-{values["break.to"]}") is null)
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
        DropImplausibleSizes(table, row, values);
        DropInvalidPosition(table, row, values);

        // Reject an ambiguous end, as in "from 9 to 5", in separate columns too: 5 may mean 5 pm or the next morning.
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

    /// <summary>Warns if a "release" column may not be the order's release time: it could be a contract's release
    /// number, or a time on the previous day.</summary>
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

    /// <summary>Drops an incomplete or out-of-range position, with a warning. A GPS tracker without a fix leaves a cell
    /// empty, or writes a number such as 999.</summary>
    private static void DropInvalidPosition(TableReading table, TableRow row, JsonObject values)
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

    /// <summary>Drops an implausible vehicle weight, height or width, with a warning. The number is probably in feet or
    /// inches, or measures something else.</summary>
    private static void DropImplausibleSizes(TableReading table, TableRow row, JsonObject values)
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

    /// <summary>Warns that <c>00:00-00:00</c> is read as "all day", since some offices use it for "closed".</summary>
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
            if (TableColumn.Fold(period.TextIn(row)) == OrderCellParser.MidnightToMidnight)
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
        Move(row, request, "priority", "requires", "costPerLateMinute", "costIfUnserved");
        if ((string?)row[Release] is { } release)
        {
            // A release time without a date is taken to be on the order's own date.
            string? day = (string?)(row["pickup.date"] ?? row["date"] ?? row[From] ?? row[To]);
            request[Release] = OrderCellParser.OnDayOf((string?)row[ReleaseDate] ?? day, release);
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

        if (request["delivery"] is not null && (request["load"] ?? request["pickup"]) is not null)
        {
            Move(row, request, "maxRide");
        }

        if (request["load"] is not null || (request["pickup"], request["delivery"]) is (not null, not null))
        {
            Move(row, request, "goods");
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

        JsonNode[] windows = [.. open.Select(period => OrderCellParser.OnDate(period!, date))];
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
            row["breaks"] = Joined(row["breaks"], OrderCellParser.Breaks($"{from}-{to}"));
        }

        if ((row["shift"] ?? Between(row)) is JsonArray { Count: > 0 } shifts)
        {
            // A split shift becomes one long shift, with the gaps as breaks.
            string[] ends = shifts.Count > 1 ? string.Join('-', shifts).Split('-') : [];
            vehicle["shift"] = ends is [] ? shifts[0]!.DeepClone() : $"{ends[0]}-{ends[^1]}";
            row["breaks"] = Joined(
                [
                    row["breaks"],
                    .. ends.Skip(1).SkipLast(1).Chunk(2).Select(g => OrderCellParser.Breaks($"{g[0]}-{g[1]}")),
                ]);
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
        OrderCellParser.Between((string?)row[key + From], (string?)row[key + To]);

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
