using System.Text.Json.Nodes;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Logistics.Import;

/// <summary>The layout of a table of earlier days' orders. It has the same columns as today's orders; dates and times
/// become times of day on each row's own date.</summary>
internal static class OrderHistoryTable
{
    private const string Day = "day";
    private const string OrderDate = "order_date";
    private const int DateLength = 10;

    /// <summary>Column titles that mean the release time only in a history table. In a table of today's orders, such a
    /// column may hold a time of the previous evening.</summary>
    private const string ReleaseTitles = "order_time? ordered_at? ordered? created_at? created? received_at? received? "
        + "booked_at? call_time? timestamp? time? eingang? auftragseingang? bestellzeit?";

    public static TableLayout Layout { get; } = OrderAndVehicleColumns.Orders with
    {
        Section = "history",
        Columns =
        [
            .. OrderAndVehicleColumns.Orders.Columns.Except([UsualColumns.Status]).Select(ForHistory),
            new(Day, CellForm.Text, "day", "tag"),
            new(OrderDate, CellForm.Date, "order_date? created_date? booking_date? auftragsdatum? bestelldatum?"),
        ],
        ToRecord = ToPastOrder,
        OthersKey = null,
    };

    /// <summary>Adapts an order column for history tables: names may repeat, and the release has more titles.</summary>
    private static TableColumn ForHistory(TableColumn column) => column.Key switch
    {
        "name" => column with { IsKey = false, IfMissing = null },
        OrderAndVehicleColumns.Release => column with { Names = [.. column.Names, ReleaseTitles] },
        _ => column,
    };

    private static JsonObject ToPastOrder(JsonObject row)
    {
        string? named = (string?)row[Day];
        string? ordered = (string?)row[OrderDate];
        if ((string?)row[OrderAndVehicleColumns.Release] is { } release)
        {
            row[OrderAndVehicleColumns.Release] = OrderCellParser.OnDayOf(ordered, release);
        }

        JsonObject order = OrderAndVehicleColumns.Orders.ToRecord(row);
        string[] ofTodayOnly = ["name", "priority", "maxRide", "goods", "costPerLateMinute", "costIfUnserved"];
        foreach (string key in ofTodayOnly)
        {
            order.Remove(key);
        }

        JsonValue[] times =
        [
            .. from site in new[] { order["pickup"], order["delivery"] }
               from window in site?["windows"]?.AsArray().AsEnumerable() ?? [site?["window"]]
               from end in (window as JsonArray)?.OfType<JsonValue>() ?? []
               select end,
            .. new[] { order[OrderAndVehicleColumns.Release] }.OfType<JsonValue>(),
        ];
        string? date = times.Select(time => $"{time}").FirstOrDefault(HasDate)?[..DateLength];
        foreach (JsonValue time in times.Where(time => HasDate($"{time}")))
        {
            time.ReplaceWith(ClockTime(date!, $"{time}"));
        }

        if ((named ?? date) is { } day)
        {
            order[Day] = day;
        }

        return order;
    }

    private static bool HasDate(string time) => OrderCellParser.DateOf(time) is not null;

    /// <summary>Converts a date and time to a time of day on <paramref name="date"/>. Earlier dates give 00:00, later
    /// ones 24:00.</summary>
    private static string ClockTime(string date, string time) => string.CompareOrdinal(time[..DateLength], date) switch
    {
        < 0 => "00:00",
        > 0 => "24:00",
        _ => FormattableString.Invariant($"{OrderCellParser.DateOf(time):HH:mm:ss}"),
    };
}
