using System.Text.RegularExpressions;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Logistics.Plans.Numbering;

/// <summary>Restores the ids of orders that a spreadsheet has taken for numbers and rounded, as in <c>3.40434E+17</c>.
/// </summary>
/// <param name="plan">The scenario's orders.</param>
/// <param name="mapper">Receives the assumptions about the sheet.</param>
/// <param name="placeOf">The position of a row; null if it has none.</param>
internal sealed partial class RoundedIdRestorer(FleetPlan plan, Lazy<TableMapper> mapper, Func<TableRow, Vec3?> placeOf)
{
    private const string Remedy = "export the sheet again, and open its column of orders as text";

    /// <summary>Whether a name may stand for several ids, whose last digits are lost.</summary>
    public static bool IsRounded(string name) => Rounded().IsMatch(name);

    /// <summary>Replaces a rounded id with the id of the order that has a stop at the row's place, if only one order
    /// and one such row are at that place.</summary>
    public List<SheetRow> Restore(List<SheetRow> rows)
    {
        HashSet<string> names = [.. plan.Requests.Select(order => order.Name)];
        List<SheetRow> rounded = rows.FindAll(row => !names.Contains(row.Order) && IsRounded(row.Order));
        if (rounded is [])
        {
            return rows;
        }

        HashSet<string> intact = [.. rows.Select(row => row.Order)];
        Dictionary<int, string> ids = IdsByLine(
            rounded, plan.Requests.Where(order => LongNumber().IsMatch(order.Name) && !intact.Contains(order.Name)));
        foreach (IGrouping<bool, SheetRow> alike in rounded.GroupBy(row => ids.ContainsKey(row.Cells.Line)))
        {
            string reading = alike.Key
                ? "their orders are found by their places"
                : "their places do not identify the orders, so these rows are skipped";
            mapper.Value.Assume(
                "", $"a spreadsheet has rounded ids to numbers such as {alike.First().Order}; {reading}", Remedy,
                alike.Select(row => row.Cells.Line).Order());
        }

        return rows.ConvertAll(row => row with { Order = ids.GetValueOrDefault(row.Cells.Line, row.Order) });
    }

    /// <summary>Matches a rounded id: scientific notation, or zeros after the 15 digits that a spreadsheet keeps.
    /// </summary>
    [GeneratedRegex(@"\A(?:[0-9](?:[.,][0-9]+)?[Ee]\+[0-9]{2,3}|[0-9]{15}0+)\z")]
    private static partial Regex Rounded();

    /// <summary>Matches ids of 12 or more digits; spreadsheets do not round shorter numbers.</summary>
    [GeneratedRegex(@"\A[0-9]{12,}\z")]
    private static partial Regex LongNumber();

    private Dictionary<int, string> IdsByLine(List<SheetRow> rows, IEnumerable<TransportRequest> orders)
    {
        List<(bool IsPickup, Vec3 Place, string Order)> stops = [];
        foreach (TransportRequest order in orders)
        {
            stops.Add((order.IsReturn, order.Delivery.Place, order.Name));
            if (order.Pickup is { } pickup)
            {
                stops.Add((true, pickup.Place, order.Name));
            }
        }

        List<SheetRow> placed = rows.FindAll(row => placeOf(row.Cells) is not null);
        Vec3 PlaceOf(SheetRow row) => placeOf(row.Cells)!.Value;
        var places = new PlaceMatcher(placed.Select(PlaceOf), stops.Select(stop => stop.Place));
        ILookup<(bool, string), string> ordersAt =
            stops.ToLookup(stop => (stop.IsPickup, places.KeyOf(stop.Place)), stop => stop.Order);
        return placed.GroupBy(row => (row.What == PlanRow.Pickup, PlaceMatcher.KeyOfListed(PlaceOf(row))))
            .Where(same => same.Count() == 1 && ordersAt[same.Key].Count() == 1)
            .ToDictionary(same => same.First().Cells.Line, same => ordersAt[same.Key].First());
    }
}
