using TaskSwarm.Kernel.Routing;
using TaskSwarm.Logistics.Audits;
using TaskSwarm.Logistics.Routing;

namespace TaskSwarm.Logistics.Plans;

/// <summary>Describes the constraints that a route violates, and finds a small set of requests whose removal makes it
/// feasible.</summary>
internal sealed class RouteViolationDiagnosis(IReadOnlyList<string> skills, LoadUnits units)
{
    public static bool KeepsRules(Route route) =>
        route.Count == 0 || (route.IsFeasible && route.Stops.All(stop => route.Vehicle.IsSkilledFor(stop.Request)));

    public static bool HasRoads(Route route) => route.Count == 0 || route.Stops.Select(stop => stop.Place)
        .Append(route.Vehicle.IsOpenEnded ? route.Stops[^1].Place : route.Vehicle.LastPlace)
        .Select((to, k) => route.Vehicle.TripAt(k == 0 ? route.Start.Place : route.Stops[k - 1].Place, to, 0))
        .All(trip => trip.Exists);

    public static Route Without(Route route, IEnumerable<int> requests)
    {
        HashSet<int> gone = [.. requests];
        return new Route(route.Vehicle, route.Start, route.Stops.Where(stop => !gone.Contains(stop.Request.Id)));
    }

    /// <summary>The requests to remove so that the route satisfies <paramref name="isGood"/>; the least important and
    /// fewest are preferred. Tries each single request, and the leftovers of refilling the route by importance, both
    /// from its start and from its end, since a misplaced stop blocks all stops on one side of it.</summary>
    public static int[] Culprits(Route route, Func<Route, bool> isGood, Func<int, (bool, int)> importance)
    {
        int[] all = [.. route.Stops.Select(stop => stop.Request.Id).Where(id => id >= 0).Distinct()];
        int[] LeftBy(IEnumerable<int> order) => order.OrderByDescending(importance).Aggregate(
            all, (left, id) => isGood(Without(route, left.Except([id]))) ? [.. left.Except([id])] : left);
        return isGood(route) ? [] : all.Select(id => new[] { id }).Where(one => isGood(Without(route, one)))
            .Concat([LeftBy(all), LeftBy(Enumerable.Reverse(all))])
            .MinBy(ids => (ids.Max(importance), ids.Length, Without(route, ids).Cost))!;
    }

    /// <summary>A message for each violated constraint, with the request at whose stop it is violated.</summary>
    public List<(int Request, string Text)> Of(Route route)
    {
        VehicleSpec van = route.Vehicle;
        bool wasFull = false;
        List<(int, string)> found = [];
        void Add(bool isBroken, Stop stop, Func<string> text)
        {
            if (isBroken)
            {
                found.Add((stop.Request.Id, $"{van.Name} {text()}"));
            }
        }

        bool IsFeasibleFor(VehicleSpec other) => new Route(other, route.Start, route.Stops).IsFeasible;

        Add(!HasRoads(route), route.Stops[0], () => "has no road to drive on");
        foreach ((int k, Stop stop) in route.Stops.Index().Where(stop => stop.Item.Kind != StopKind.Reload))
        {
            LoadVector before = k == 0 ? route.InitialLoad : route.LoadAfter(k - 1);
            LoadVector load = before.FitsIn(van.Capacity) ? route.LoadAfter(k) : before;
            TransportRequest order = stop.Request;
            long late = route.BeginOf(k) - stop.Site.Deadline;
            Add(!van.IsSkilledFor(order), stop, () => $"lacks {SkillTable.Missing(van, order, skills)}");
            Add(!wasFull && !load.FitsIn(van.Capacity), stop, () => $"has {units.Of(load - van.Capacity)} too much");
            Add(late > 0, stop, () => $"reaches {order.Name} {FleetAudit.Span(late)} late");
            wasFull = !route.LoadAfter(k).FitsIn(van.Capacity);
        }

        Add(!route.AreGoodsApart, route.Stops[0], () => "carries goods together that must be kept apart");
        long overtime = route.ReturnTime - van.Shift.Due;
        Add(overtime > 0, route.Stops[^1], () => $"is back {FleetAudit.Span(overtime)} after its shift");
        if (found.Count == 0 && route.FirstLate() is >= 0 and int ride && ride < route.Count)
        {
            Add(isBroken: true, route.Stops[ride], () => $"exceeds the maxRide of {route.Stops[ride].Request.Name}");
        }

        Add(found.Count == 0 && !route.IsFeasible, route.Stops[^1], () => van.Duty switch
        {
            null => "exceeds its range",
            _ when !IsFeasibleFor(van with { Duty = null }) => "exceeds its range",
            var duty when IsFeasibleFor(van with { Duty = duty with { MaxStops = int.MaxValue } }) =>
                "makes too many stops",
            var duty when IsFeasibleFor(van with { Duty = duty with { MaxDrivingMicros = null } }) =>
                "exceeds its maxDriving",
            var duty when IsFeasibleFor(van with { Duty = duty with { MaxDutyMicros = DutyRules.Unlimited } }) =>
                "exceeds its maxDuty",
            _ => "misses a break, or exceeds several limits of its duty",
        });
        return found;
    }
}
