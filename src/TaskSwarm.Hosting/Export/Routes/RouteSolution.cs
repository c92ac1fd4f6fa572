using System.Text.Encodings.Web;
using System.Text.Json;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Hosting.Export.Routes;

/// <summary>
/// Writes route sheets in the output format of VROOM, which many programs read. Times are whole seconds, distances
/// whole metres and costs whole units, as there.
/// </summary>
internal static class RouteSolution
{
    private static readonly JsonWriterOptions Options = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        Indented = true,
    };

    /// <summary>Writes a route for each tour.</summary>
    public static void Write(RouteSheet sheet, Stream stream)
    {
        (string Type, UndoneOrder Undone)[] unassigned = [.. Unassigned(sheet)];
        using var json = new Utf8JsonWriter(stream, Options);
        json.WriteStartObject();
        json.WriteNumber("code", 0);
        json.WriteStartObject("summary");
        json.WriteNumber("routes", sheet.Routes.Tours.Count);
        json.WriteNumber("unassigned", unassigned.Length);
        WriteTotals(json, sheet, sheet.Routes.Tours);
        json.WriteEndObject();
        json.WriteStartArray("unassigned");
        foreach ((string type, UndoneOrder undone) in unassigned)
        {
            json.WriteStartObject();
            WriteTask(
                json, type, undone.Order, type == "pickup" ? undone.Order.PickupLabel : undone.Order.DeliveryLabel);
            if (sheet.Map is not null)
            {
                json.WritePropertyName("location");
                RouteMap.WritePosition(
                    json, sheet.Map, type == "pickup" ? undone.Order.Pickup!.Value : undone.Order.Delivery);
            }

            json.WriteString("reason", undone.Reason);
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteStartArray("routes");
        foreach (DrivenTour tour in sheet.Routes.Tours)
        {
            WriteRoute(json, sheet, tour);
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }

    /// <summary>The stops that nobody served. An order with a pickup has two.</summary>
    private static IEnumerable<(string Type, UndoneOrder Undone)> Unassigned(RouteSheet sheet)
    {
        HashSet<RouteOrder> fetched =
        [
            .. sheet.Routes.Tours.SelectMany(t => t.Stops).Where(s => s.Kind == RouteStopKind.Pickup)
                .Select(s => s.Order!),
        ];
        foreach (UndoneOrder undone in sheet.Undone)
        {
            if (undone.Order.Pickup is not null && !fetched.Contains(undone.Order))
            {
                yield return ("pickup", undone);
            }

            yield return (DeliveryOf(undone.Order), undone);
        }
    }

    private static void WriteRoute(Utf8JsonWriter json, RouteSheet sheet, DrivenTour tour)
    {
        json.WriteStartObject();
        json.WriteNumber("vehicle", tour.Number);
        json.WriteString("description", tour.Vehicle);
        WriteTotals(json, sheet, [tour]);
        json.WriteStartArray("steps");
        var driving = default(SimDuration);
        double metres = 0;
        foreach (RouteStop stop in tour.Stops)
        {
            (driving, metres) = (driving + stop.Driving, metres + stop.Metres);
            json.WriteStartObject();
            WriteTask(json, TypeOf(stop), stop.Order, stop.Label);
            if (sheet.Map is not null)
            {
                json.WritePropertyName("location");
                RouteMap.WritePosition(json, sheet.Map, stop.Place);
            }

            json.WriteNumber("arrival", sheet.Clock.SecondsOf(stop.Arrived));
            json.WriteNumber("duration", Whole(driving.Seconds));
            json.WriteNumber("setup", Whole(stop.Setup.Seconds));
            json.WriteNumber("service", ServiceOf(sheet.Clock, stop));
            json.WriteNumber("waiting_time", WaitingOf(sheet.Clock, stop));
            json.WriteNumber("distance", Whole(metres));
            WriteAmounts(json, "load", stop.Aboard);
            WriteViolations(json, [stop]);
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }

    private static void WriteTask(Utf8JsonWriter json, string type, RouteOrder? order, StopLabel label)
    {
        json.WriteString("type", type);
        if ((label.Id ?? order?.Task.Number) is long id)
        {
            json.WriteNumber("id", id);
        }

        if (order is not null)
        {
            json.WriteString("description", order.Name);
        }
    }

    private static void WriteTotals(Utf8JsonWriter json, RouteSheet sheet, IReadOnlyList<DrivenTour> tours)
    {
        RouteStop[] stops = [.. tours.SelectMany(t => t.Stops)];
        json.WriteNumber("cost", Whole(tours.Sum(t => t.Cost)));
        json.WriteNumber("setup", stops.Sum(s => Whole(s.Setup.Seconds)));
        json.WriteNumber("service", stops.Sum(s => ServiceOf(sheet.Clock, s)));
        json.WriteNumber("duration", Whole(stops.Sum(s => s.Driving.Seconds)));
        json.WriteNumber("waiting_time", stops.Sum(s => WaitingOf(sheet.Clock, s)));
        json.WriteNumber("distance", Whole(stops.Sum(s => s.Metres)));
        json.WriteNumber("priority", 0);
        foreach (RouteStopKind kind in (RouteStopKind[])[RouteStopKind.Delivery, RouteStopKind.Pickup])
        {
            RouteOrder[] orders = [.. stops.Where(s => s.Kind == kind).Select(s => s.Order!)];
            WriteAmounts(
                json, RouteTable.WordFor(kind),
                sheet.Routes.Dimensions.Select((_, d) => orders.Sum(o => o.Load[d])));
        }

        WriteViolations(json, stops);
    }

    private static void WriteAmounts(Utf8JsonWriter json, string name, IEnumerable<double> amounts)
    {
        json.WriteStartArray(name);
        foreach (double amount in amounts)
        {
            json.WriteNumberValue(Math.Round(amount, 3));
        }

        json.WriteEndArray();
    }

    private static void WriteViolations(Utf8JsonWriter json, IEnumerable<RouteStop> stops)
    {
        json.WriteStartArray("violations");
        foreach (RouteStop late in stops.Where(s => s.Late.Micros > 0))
        {
            json.WriteStartObject();
            json.WriteString("cause", "delay");
            json.WriteNumber("duration", Whole(late.Late.Seconds));
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }

    private static string TypeOf(RouteStop stop) =>
        stop.Order is { Pickup: null } order && order.Delivery == stop.Place ? "job"
        : RouteTable.WordFor(stop.Kind == RouteStopKind.Charge ? RouteStopKind.Break : stop.Kind);

    /// <summary>The type of a delivery; with VROOM a load from the depot is a job.</summary>
    private static string DeliveryOf(RouteOrder order) => order.Pickup is null ? "job" : "delivery";

    private static long ServiceOf(RunClock clock, RouteStop stop) =>
        clock.SecondsOf(stop.Served) - clock.SecondsOf(stop.Began) - Whole(stop.Setup.Seconds);

    /// <summary>All the time at a stop without service, before and after it, so that arrival, waiting and service add
    /// up to the departure.</summary>
    private static long WaitingOf(RunClock clock, RouteStop stop) =>
        clock.SecondsOf(stop.Left ?? stop.Served) - clock.SecondsOf(stop.Arrived) - ServiceOf(clock, stop)
        - Whole(stop.Setup.Seconds);

    private static long Whole(double value) => (long)Math.Round(value);
}
