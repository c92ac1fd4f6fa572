using System.Text.Json.Nodes;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Logistics.Import;

/// <summary>A table of the orders of earlier days. It has the columns of today's orders, and each row is put on the
/// clock of its own day.</summary>
internal static class HistoryTable
{
    private const string Day = "day";
    private const string OrderDate = "order_date";
    private const int DateLength = 10;

    /// <summary>In today's orders these titles may mean the evening before, so they count only here.</summary>
    private const string Received = "order_time? ordered_at? ordered? created_at? created? received_at? received? "
        + "booked_at? call_time? timestamp? time? eingang? auftragseingang? bestellzeit?";

    public static TableLayout Layout { get; } = OrderTables.Orders with
    {
        Section = "history",
        Columns =
        [
            .. OrderTables.Orders.Columns.Except([UsualColumns.Status]).Select(Widened),
            new(Day, CellForm.Text, "day", "tag"),
            new(OrderDate, CellForm.Date, "order_date? created_date? booking_date? auftragsdatum? bestelldatum?"),
        ],
        ToRecord = ToPastOrder,
        OthersKey = null,
    };

    /// <summary>Names may repeat from day to day.</summary>
    private static TableColumn Widened(TableColumn column) => column.Key switch
    {
        "name" => column with { IsKey = false, IfMissing = null },
        OrderTables.Release => column with { Names = [.. column.Names, Received] },
        _ => column,
    };

    private static JsonObject ToPastOrder(JsonObject row)
    {
        string? named = (string?)row[Day];
        string? ordered = (string?)row[OrderDate];
        if ((string?)row[OrderTables.Release] is { } release)
        {
            row[OrderTables.Release] = OrderCells.OnDayOf(ordered, release);
        }

        JsonObject order = OrderTables.Orders.ToRecord(row);
        order.Remove("name");
        order.Remove("priority");
        JsonValue[] times =
        [
            .. from site in new[] { order["pickup"], order["delivery"] }
               from window in site?["windows"]?.AsArray().AsEnumerable() ?? [site?["window"]]
               from end in (window as JsonArray)?.OfType<JsonValue>() ?? []
               select end,
            .. new[] { order[OrderTables.Release] }.OfType<JsonValue>(),
        ];
        string? date = times.Select(time => $"{time}").FirstOrDefault(HasDate)?[..DateLength];
        foreach (JsonValue time in times.Where(time => HasDate($"{time}")))
        {
            time.ReplaceWith(OnClockOf(date!, $"{time}"));
        }

        if ((named ?? date) is { } day)
        {
            order[Day] = day;
        }

        return order;
    }

    private static bool HasDate(string time) => OrderCells.DateOf(time) is not null;

    /// <summary>A time with a date as one of a day, or that day's beginning or end.</summary>
    private static string OnClockOf(string date, string time) => string.CompareOrdinal(time[..DateLength], date) switch
    {
        < 0 => "00:00",
        > 0 => "24:00",
        _ => FormattableString.Invariant($"{OrderCells.DateOf(time):HH:mm:ss}"),
    };
}
