using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Reports.Export.Routes;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.Reports.Differences;

/// <summary>Pairs the orders of two runs whose names only count the rows of a table.</summary>
internal static class NumberedOrders
{
    /// <summary>Degrees to about a metre, since each run has a map of its own.</summary>
    private const int DegreeDigits = 5;

    public static bool AreIn(PersistedRun run) =>
        TableMappings.In(run.Description.Scenarios[^1].Companions).HasColumn("orders", "name") == false;

    /// <summary>For each order of the earlier run, its name in the later one, or else a name that is free there.
    /// </summary>
    public static Dictionary<string, string> NamesIn(RouteSheet later, RouteSheet earlier)
    {
        Dictionary<string, string> names = [];
        HashSet<string> taken = [];

        // Equal orders first, then those that were corrected.
        foreach (Func<RouteSheet, RouteOrder, string> keyOf in new[] { CellsOf, PlaceOf })
        {
            ILookup<string, RouteOrder> free = later.Routes.Orders.Where(order => !taken.Contains(order.Name))
                .ToLookup(order => keyOf(later, order));
            ILookup<string, RouteOrder> open = earlier.Routes.Orders.Where(order => !names.ContainsKey(order.Name))
                .ToLookup(order => keyOf(earlier, order));
            foreach ((RouteOrder was, RouteOrder now) in open.SelectMany(same => same.Zip(free[same.Key])))
            {
                names[was.Name] = now.Name;
                taken.Add(now.Name);
            }
        }

        HashSet<string> used = [.. later.Routes.Orders.Select(order => order.Name)];
        foreach (RouteOrder order in earlier.Routes.Orders.Where(order => used.Contains(order.Name)))
        {
            names.TryAdd(order.Name, order.Name + " (before)");
        }

        return names;
    }

    private static string PlaceOf(RouteSheet sheet, RouteOrder order) => sheet.Map is { } map
        ? Invariant($"{RouteTable.OnEarth(map, order.Delivery, DegreeDigits)} {order.DeliveryLabel.Address}")
        : Invariant($"{order.Delivery} {order.DeliveryLabel.Address}");

    private static string CellsOf(RouteSheet sheet, RouteOrder order) => string.Join(
        '\0',
        [
            PlaceOf(sheet, order), .. order.Load.Select(amount => Invariant($"{amount}")),
            .. (order.DeliveryLabel.Notes ?? []).Select(note => note.Value),
        ]);
}
