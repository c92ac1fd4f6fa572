using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Reports.Export.Routes;

/// <summary>The route sheet as a table: a row for each finding of the audit, each stop, and each order that was not
/// done.</summary>
internal static class RouteTable
{
    private const string Undone = "not done";

    private const int MetreDigits = 3;

    /// <summary>A cell of a workbook holds 32,767 characters.</summary>
    private const int MaxAssumptions = 50;

    /// <summary>A ten-millionth of a degree is a centimetre.</summary>
    private const int DegreeDigits = 7;

    /// <summary>The columns. Instants have the type <see cref="SimTime"/>. Without a map, positions are in
    /// metres.</summary>
    public static ExportTable<RouteRow> Of(IReadOnlyList<string> dimensions, MapProjection? map)
    {
        ExportTable<RouteRow> table = new ExportTable<RouteRow>("routes", "One row per stop or unserved order.")
            .Optional("vehicle", "The vehicle.", r => r.Vehicle)
            .Optional("tour", "Number of the vehicle's tour, from 1.", r => r.Tour?.Tour)
            .Optional("stop", "Number of the stop in the tour; the start is 0.", r => r.Number)
            .Column(
                "what",
                "start, pickup, delivery, visit, failed, break, charge, turn, breakdown, stranded, delay, end, "
                + $"{Undone}, or finding.",
                r => r.What)
            .Optional("order", "The order's name.", r => r.Order?.Name)
            .Optional("arrival", "When the vehicle arrived.", r => r.Arrival)
            .Optional("begin", "When service began, or charging after a queue.", r => r.Begin)
            .Optional("departure", "When the vehicle left.", r => r.Departure)
            .Optional("window_from", "Earliest permitted start of service.", r => r.Stop?.Opens)
            .Optional("window_to", "Latest permitted start of service.", r => r.Stop?.Closes)
            .Optional("late_min", "Lateness of the start of service, or of its ride.", r => r.LateMinutes, "min");
        foreach ((int d, string name) in dimensions.Index())
        {
            table.Optional(
                "load_" + name, "Load aboard after the stop; one column per load dimension.", r => r.Stop?.Aboard[d]);
        }

        table.Optional("leg_km", "Distance from the previous stop.", r => Kilometres(r.Stop?.Metres), "km")
            .Optional("total_km", "Distance driven by the vehicle so far.", r => Kilometres(r.Metres), "km");
        return (map is null
            ? table.Column("x_m", "Position: metres east.", r => Math.Round(r.Place.X, MetreDigits), "m")
                .Column("y_m", "Position: metres north.", r => Math.Round(r.Place.Y, MetreDigits), "m")
            : table.Column("latitude", "Position: degrees north.", r => OnEarth(map, r.Place).Latitude, "deg")
                .Column("longitude", "Position: degrees east.", r => OnEarth(map, r.Place).Longitude, "deg"))
            .Optional("reason", "Why the order or attempt has failed, or the finding.", r => r.Reason)
            .Optional("address", "Customer and address, or the charger.", r => r.Address);
    }

    public static ExportTable<RouteRow> Of(RouteSheet sheet)
    {
        ExportTable<RouteRow> table = Of(sheet.Routes.Dimensions, sheet.Map);
        if (sheet.Summary is not null)
        {
            table.Optional("on_time", "Share of the days on which service begins in time.", r => r.Stop?.Risk?.OnTime)
                .Optional("expect_from", "Service begins earlier on one day in twenty.", r => Expected(r.Stop)?.From)
                .Optional("expect_until", "Service begins later on one day in twenty.", r => Expected(r.Stop)?.Until);
        }

        AddNotes(table, "order", sheet.Routes.Orders.Select(order => order.DeliveryLabel), row => row.OrderLabel);
        AddNotes(table, "vehicle", sheet.Routes.Tours.Select(tour => tour.Stops[0].Label), r => r.Tour?.Stops[0].Label);

        // Rows of their own would be stops to the scripts that read sheets.
        if (sheet.Simulation.Assumptions is [_, ..] assumptions)
        {
            RouteRow? first = RowsOf(sheet).FirstOrDefault(row => row.Finding is null);
            string text = string.Join(" | ", assumptions.Take(MaxAssumptions))
                + (assumptions.Count > MaxAssumptions ? " | ..." : "");
            table.Optional("assumptions", "What was guessed in reading the tables.", r => r == first ? text : null);
        }

        return table;
    }

    /// <summary>Rounded down, so that 100 % means always.</summary>
    public static string Percent(double share) =>
        FormattableString.Invariant($"{Math.Floor((1000 * share) + 1e-9) / 10} %");

    /// <summary>The range to tell a customer, widened to whole minutes.</summary>
    public static (SimTime From, SimTime Until)? Expected(RouteStop? stop) => stop?.Risk is not { } risk ? null : (
        SimTime.FromSeconds(60 * Math.Floor(risk.From.Seconds / 60)),
        SimTime.FromSeconds(60 * Math.Ceiling(risk.Until.Seconds / 60)));

    public static IEnumerable<RouteRow> RowsOf(RouteSheet sheet) =>
    [
        .. sheet.Findings.Select(finding => new RouteRow(null, null, null, null, null) { Finding = finding }),
        .. sheet.Vehicles.SelectMany(tours => WithDelays(
            [.. StopsOf(tours).SelectMany(WithStrandedLoads)], sheet.Routes.Delays.Where(d => d.Vehicle == tours.Key))),
        .. sheet.Routes.BreakdownsOffTour.Select(
            broken => new RouteRow(null, null, broken.Stop, null, null) { Vehicle = broken.Vehicle }),
            .. sheet.Undone.Select(u => new RouteRow(null, null, null, null, u)),
    ];

    /// <summary>A row's cells by the names of their columns, with instants as a format shows them.</summary>
    public static Dictionary<string, object?> CellsOf(
        this ExportTable<RouteRow> table, RouteRow row, Func<SimTime, object> show) =>
        table.Columns.Zip(table.ValuesOf(row))
            .ToDictionary(cell => cell.First.Name, cell => cell.Second is SimTime time ? show(time) : cell.Second);

    /// <summary>A position in degrees, by default to the centimetre.</summary>
    public static GeoPoint OnEarth(MapProjection map, Vec3 place, int digits = DegreeDigits)
    {
        GeoPoint point = map.ToEarth(place);
        return new GeoPoint(Math.Round(point.Latitude, digits), Math.Round(point.Longitude, digits));
    }

    public static string WordFor(RouteStopKind? kind) => kind?.Word() ?? Undone;

    public static IEnumerable<RouteRow> StopsOf(IEnumerable<DrivenTour> tours)
    {
        double metres = 0;
        List<RouteRow> rows = [];
        foreach (DrivenTour tour in tours)
        {
            foreach ((int index, RouteStop stop) in tour.Stops.Index())
            {
                metres += stop.Metres;
                rows.Add(new RouteRow(tour, index, stop, metres, null));
            }
        }

        return rows;
    }

    public static double? Kilometres(double? metres) => metres is double m ? Math.Round(m / 1000, MetreDigits) : null;

    /// <summary>A stranded load is no stop, so its row has the number of its breakdown.</summary>
    private static IEnumerable<RouteRow> WithStrandedLoads(RouteRow row) =>
    [
        row,
        .. row.Stop!.Stranded.Select(order => row with { Stop = row.Stop with { Metres = 0 }, Stranded = order }),
    ];

    /// <summary>A delay is no stop either, so its row has no number. It follows the last stop that was reached before
    /// it, and has that stop's place.</summary>
    private static List<RouteRow> WithDelays(List<RouteRow> rows, IEnumerable<RouteDelay> delays)
    {
        foreach (RouteDelay delay in delays.OrderByDescending(delay => delay.From ?? delay.Until))
        {
            int before = Math.Max(0, rows.FindLastIndex(row => row.Stop?.Arrived < (delay.From ?? delay.Until)));
            rows.Insert(
                before + 1,
                new RouteRow(rows[before].Tour, null, null, null, null) { Delay = delay, Place = rows[before].Place });
        }

        return rows;
    }

    /// <summary>Adds a column for each title among the notes of orders, or of vehicles.</summary>
    private static void AddNotes(
        ExportTable<RouteRow> table, string owner, IEnumerable<StopLabel> all, Func<RouteRow, StopLabel?> labelOf)
    {
        foreach (string title in all.SelectMany(label => label.Notes ?? [], (_, note) => note.Key).Distinct())
        {
            string name = title;
            while (name == "" || table.Columns.Any(c => c.Name.Equals(name, StringComparison.OrdinalIgnoreCase)))
            {
                name = $"{name} ({owner})".TrimStart();
            }

            table.Optional(
                name, $"A note of the {owner}.", row => labelOf(row)?.Notes?.FirstOrDefault(n => n.Key == title).Value);
        }
    }
}

/// <summary>A row: either a stop of a tour, with the way of the vehicle until then, or an order that was not
/// done.</summary>
internal sealed record RouteRow(DrivenTour? Tour, int? Number, RouteStop? Stop, double? Metres, UndoneOrder? Undone)
{
    private const double MinuteMicros = 60e6;

    /// <summary>A finding of the audit. Its row has nothing else, and the origin for a place.</summary>
    public string? Finding { get; init; }

    public string? Vehicle { get; init; } = Tour?.Vehicle;

    /// <summary>A load that stays at the breakdown which is the row's stop.</summary>
    public RouteOrder? Stranded { get; init; }

    /// <summary>A reported delay. Its row has no stop.</summary>
    public RouteDelay? Delay { get; init; }

    public string What => this switch
    {
        { Finding: not null } => "finding",
        { Stranded: not null } => "stranded",
        { Delay: not null } => "delay",
        _ => RouteTable.WordFor(Stop?.Kind),
    };

    public RouteOrder? Order => Undone?.Order ?? Stranded ?? Stop?.Order ?? Stop?.Failure?.Order;

    public string? Reason => Finding ?? Undone?.Reason ?? Stop?.Failure?.Reason;

    public string? Address => Stop?.TakenFrom is string vehicle
        ? $"from {vehicle}, where it broke down"
        : (Stop?.Label ?? Undone?.Order.DeliveryLabel)?.Address;

    public StopLabel? OrderLabel => Order?.DeliveryLabel;

    public Vec3 Place { get; init; } = Stop?.Place ?? Undone?.Order.Delivery ?? Vec3.Zero;

    public SimTime? Arrival => Stop is null or { Kind: RouteStopKind.Start } ? Delay?.From : Stop.Arrived;

    public SimTime? Departure => Stranded is null ? Stop?.Left ?? Delay?.Until : null;

    /// <summary>The parking before a window opens is no part of the service.</summary>
    public SimTime? Begin => Stop switch
    {
        { Kind: RouteStopKind.Charge } when Stop.Began > Stop.Arrived => Stop.Began,
        { Order: null } or null => null,
        { Opens: SimTime opens } when Stop.Began < opens => SimTime.Min(opens, Stop.Began + Stop.Setup),
        _ => Stop.Began,
    };

    /// <summary>Whether something was fetched or brought.</summary>
    public bool IsServed => Stop?.Order is not null;

    /// <summary>Minutes, to the second.</summary>
    public double? LateMinutes => IsServed ? Math.Round(Stop!.Late.Micros / MinuteMicros, 2) : null;
}
