using System.Text.Json;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using Field = (string Name, object? Value);

namespace TaskSwarm.Reports.Export.Routes;

/// <summary>
/// Writes route sheets in the output format of VROOM, which many programs read. Times are whole seconds, distances
/// whole metres and costs whole units, as there.
/// </summary>
internal static class RouteSolution
{
    /// <summary>Writes a route for each tour.</summary>
    public static void Write(RouteSheet sheet, Stream stream)
    {
        DrivenTour[] tours = [.. sheet.Routes.Tours.Select(AsVroomDrives)];
        object[] unassigned = [.. Unassigned(sheet)];
        object summary =
            Object([("routes", tours.Length), ("unassigned", unassigned.Length), .. Totals(sheet, tours)]);
        IEnumerable<object> routes = tours.Select(tour => Object(
        [
            ("vehicle", tour.Number), ("description", tour.Stops[0].Label.Address ?? tour.Vehicle),
            ("shift", tour.HasSeveralShifts ? tour.Vehicle : null),
            .. Totals(sheet, [tour]), ("steps", Steps(sheet, tour)),
        ]));
        JsonSerializer.Serialize(stream, new { code = 0, summary, unassigned, routes }, PlainJson.Indented);
    }

    /// <summary>Our vehicles wait for a window before they set out, those of VROOM when they have arrived. These also
    /// end with what they have collected.</summary>
    private static DrivenTour AsVroomDrives(DrivenTour tour)
    {
        RouteStop[] stops = [.. WithKnownKinds(tour.Stops)];
        for (int k = 1; k < stops.Length; k++)
        {
            RouteStop before = stops[k - 1];
            RouteStop stop = stops[k];
            if (stop.Kind == RouteStopKind.End)
            {
                stops[k] = stop with { Aboard = before.Aboard };
            }
            else if (before.Left is { } left)
            {
                stops[k - 1] = before with { Left = before.Served };
                stops[k] = stop with { Arrived = before.Served + (stop.Arrived - left) };
            }
        }

        return tour with { Stops = stops };
    }

    /// <summary>VROOM knows no turns or breakdowns. They are part of the way to the next stop, or end the tour.
    /// </summary>
    private static IEnumerable<RouteStop> WithKnownKinds(IReadOnlyList<RouteStop> stops)
    {
        double metres = 0;
        SimDuration driving = default;
        foreach ((int index, RouteStop stop) in stops.Index())
        {
            metres += stop.Metres;
            driving += stop.Driving;
            bool isKnown = stop.Kind is not (RouteStopKind.Turn or RouteStopKind.Breakdown or RouteStopKind.Failed);
            if (isKnown || index == stops.Count - 1)
            {
                RouteStop known = isKnown ? stop : stop with { Kind = RouteStopKind.End, Left = null };
                yield return known with { Metres = metres, Driving = driving };
                metres = 0;
                driving = default;
            }
        }
    }

    /// <summary>The stops that nobody served. An order with a pickup has two.</summary>
    private static IEnumerable<object> Unassigned(RouteSheet sheet)
    {
        ILookup<RouteOrder?, RouteStopKind> served =
            sheet.Routes.Tours.SelectMany(t => t.Stops).ToLookup(s => s.Order, s => s.Kind);
        foreach ((RouteOrder order, string reason) in sheet.Undone)
        {
            if (order.Pickup is Vec3 pickup && !served[order].Contains(RouteStopKind.Pickup))
            {
                yield return Object([.. Stop(sheet, "pickup", order, order.PickupLabel, pickup), ("reason", reason)]);
            }

            yield return Object(
                [.. Stop(sheet, DeliveryOf(order), order, order.DeliveryLabel, order.Delivery), ("reason", reason)]);
        }
    }

    private static IEnumerable<object> Steps(RouteSheet sheet, DrivenTour tour)
    {
        var driving = default(SimDuration);
        double metres = 0;
        foreach (RouteStop stop in tour.Stops)
        {
            driving += stop.Driving;
            metres += stop.Metres;
            yield return Object(
            [
                .. Stop(sheet, TypeOf(stop), stop.Order, LabelOf(stop), stop.Place),
                ("arrival", sheet.Clock.SecondsOf(stop.Arrived)),
                ("duration", Whole(driving.Seconds)),
                ("setup", Whole(stop.Setup.Seconds)),
                ("service", ServiceOf(sheet.Clock, stop)),
                ("waiting_time", WaitingOf(sheet.Clock, stop)),
                ("distance", Whole(metres)),
                ("load", Amounts(stop.Aboard)),
                ("violations", Violations([stop])),
            ]);
        }
    }

    private static Field[] Stop(RouteSheet sheet, string type, RouteOrder? order, StopLabel label, Vec3 place) =>
    [
        ("type", type),
        ("id", label.Id ?? order?.Task.Number),
        ("description", (label.Id is null ? null : label.Address) ?? order?.Name),
        ("location", sheet.Map is null ? null : LocationOf(sheet.Map, FactsOf(sheet)?.Roads, place)),
        ("location_index", FactsOf(sheet)?.Roads?.Locate(place).Node is >= 0 and var row ? row : null),
    ];

    /// <summary>The import moves a row with the coordinates of an earlier one north, by its number in the seventh
    /// decimal.</summary>
    private static double[] LocationOf(MapProjection map, ITravelModel? roads, Vec3 place)
    {
        int row = roads?.Locate(place).Node ?? 0;
        GeoPoint at = RouteTable.OnEarth(map, place);
        GeoPoint twin = at with { Latitude = Math.Round(at.Latitude - (1e-7 * row), 7) + 0.0 };
        bool isMoved = roads?.Locate(map.ToPlane(twin)).Node is >= 0 and var other && other < row;
        return [at.Longitude, (isMoved ? twin : at).Latitude];
    }

    private static Field[] Totals(RouteSheet sheet, IReadOnlyList<DrivenTour> tours)
    {
        RouteStop[] stops = [.. tours.SelectMany(t => t.Stops)];
        TransportRequest? RequestOf(RouteOrder? order) => order is null ? null : FactsOf(sheet)?.RequestOf(order.Task);
        double Sum(RouteStopKind kind, Func<RouteOrder, double> of) =>
            stops.Where(s => s.Kind == kind).Sum(s => of(s.Order!));
        IEnumerable<double> Loads(Func<int, double> of) => Amounts(sheet.Routes.Dimensions.Select((_, d) => of(d)));
        return
        [
            ("cost", Whole(tours.Sum(t => t.Cost))),
            ("setup", stops.Sum(s => Whole(s.Setup.Seconds))),
            ("service", stops.Sum(s => ServiceOf(sheet.Clock, s))),
            ("duration", Whole(stops.Sum(s => s.Driving.Seconds))),
            ("waiting_time", stops.Sum(s => WaitingOf(sheet.Clock, s))),
            ("distance", Whole(stops.Sum(s => s.Metres))),
            ("priority", stops.Sum(s => Math.Max(0, RequestOf(s.Order)?.Priority ?? 0))),
            ("delivery", Loads(d => Sum(RouteStopKind.Delivery, o => o.Load[d]))),
            ("pickup", Loads(d => Sum(RouteStopKind.Pickup, o => o.Load[d])
                + Sum(RouteStopKind.Delivery, o => RequestOf(o)?.TakenBack[d] / (double)LoadVector.Scale ?? 0))),
            ("violations", Violations(stops)),
        ];
    }

    private static IRoutingFacts? FactsOf(RouteSheet sheet) => sheet.Simulation.Facts as IRoutingFacts;

    /// <summary>A JSON object of the fields that have a value.</summary>
    private static Dictionary<string, object?> Object(Field[] fields) =>
        fields.Where(field => field.Value is not null).ToDictionary();

    private static IEnumerable<double> Amounts(IEnumerable<double> amounts) => amounts.Select(a => Math.Round(a, 3));

    private static IEnumerable<object> Violations(IEnumerable<RouteStop> stops) =>
        stops.Where(s => s.Late.Micros > 0).Select(s => new { cause = "delay", duration = Whole(s.Late.Seconds) });

    /// <summary>Only its description tells charging from the driver's breaks.</summary>
    private static StopLabel LabelOf(RouteStop stop) => stop.Kind == RouteStopKind.Charge
        ? stop.Label with { Address = $"charging at {stop.Label.Address ?? "the depot"}" }
        : stop.Label;

    private static string TypeOf(RouteStop stop) =>
        stop.Order is { Pickup: null } order && order.Delivery == stop.Place ? "job"
        : RouteTable.WordFor(stop.Kind == RouteStopKind.Charge ? RouteStopKind.Break : stop.Kind);

    /// <summary>The type of a delivery; with VROOM a load from the depot is a job.</summary>
    private static string DeliveryOf(RouteOrder order) => order.Pickup is null ? "job" : "delivery";

    private static long ServiceOf(SheetClock clock, RouteStop stop) =>
        clock.SecondsOf(stop.Served) - clock.SecondsOf(stop.Began) - Whole(stop.Setup.Seconds);

    /// <summary>All the time at a stop without service, before and after it, so that arrival, waiting and service add
    /// up to the departure.</summary>
    private static long WaitingOf(SheetClock clock, RouteStop stop) =>
        clock.SecondsOf(stop.Left ?? stop.Served) - clock.SecondsOf(stop.Arrived) - ServiceOf(clock, stop)
        - Whole(stop.Setup.Seconds);

    private static long Whole(double value) => (long)Math.Round(value);
}
