using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.Logistics;

/// <summary>Reference for route evaluation: simulates the stops one by one and checks every constraint, without the
/// shortcuts of <see cref="Route"/> and independently of the solver.</summary>
internal static class RouteSimulation
{
    public static (bool Feasible, long Cost) Drive(VehicleSpec vehicle, IReadOnlyList<Stop> stops)
    {
        (IReadOnlyList<string> violations, long cost) =
            Drive(new VehicleState(vehicle, Route.StartInDepot(vehicle, 0), [], []), stops);
        return (violations.Count == 0, cost);
    }

    /// <summary>Drives a route. Loads aboard may be late, and the vehicle may return late with them.</summary>
    public static (IReadOnlyList<string> Violations, long Cost) Drive(VehicleState state, IReadOnlyList<Stop> stops)
    {
        (VehicleSpec vehicle, (Vec3 at, long time, LoadVector load, long length, bool inDepot)) =
            (state.Vehicle, state.Start);
        if (stops.Count == 0 && inDepot)
        {
            return ([], 0);
        }

        var wrong = new List<string>();
        void Require(bool isMet, FormattableString violation)
        {
            if (!isMet)
            {
                wrong.Add(Invariant(violation));
            }
        }

        load += DropOffsFrom(stops, 0);
        Require(load.FitsIn(vehicle.Capacity), $"{vehicle.Name} leaves with {load}");
        var fetched = state.Aboard.ToHashSet();
        LoadVector collected = state.Start.Collected;
        (long tourFrom, int tours) = (0L, 1);
        for (int k = 0; k < stops.Count; k++)
        {
            Stop stop = stops[k];
            (int id, long way) = (stop.Request.Id, vehicle.Way(at, stop.Place));
            length += way;
            time += vehicle.TravelMicros(way);
            time = stop.Site.Windows is { } windows
                ? windows.Where(w => w.Due >= time).Select(w => Math.Max(time, w.Ready))
                    .DefaultIfEmpty(long.MaxValue / 4).Min()
                : Math.Max(time, stop.Window.Ready);
            if (stop.Kind == StopKind.Reload)
            {
                Require(stop.Place == vehicle.Depot, $"{vehicle.Name} reloads at {stop.Place}");
                Require(load == collected, $"{vehicle.Name} comes home with {load}");
                Require(length - tourFrom <= vehicle.RangeMillimetres, $"{vehicle.Name} goes too far");
                (time, load) = (time + vehicle.TurnaroundMicros, DropOffsFrom(stops, k + 1));
                (at, inDepot, tourFrom, tours, collected) = (stop.Place, true, length, tours + 1, LoadVector.Zero);
                continue;
            }

            Require(time <= stop.Window.Due || state.Aboard.Contains(id), $"{vehicle.Name} is late for request {id}");
            time += stop.ServiceMicros;
            load = stop.Kind is StopKind.Pickup or StopKind.Collection
                ? load + stop.Request.Load
                : load - stop.Request.Load;
            collected = stop.Kind == StopKind.Collection ? collected + stop.Request.Load : collected;
            Require(load.FitsIn(vehicle.Capacity) && load.IsNonNegative, $"{vehicle.Name} carries {load}");
            Require(stop.Kind != StopKind.Delivery || fetched.Contains(id), $"{vehicle.Name} has no load {id}");
            Require(stop.Kind != StopKind.DropOff || inDepot, $"{vehicle.Name} has left without load {id}");
            fetched.Add(id);
            at = stop.Place;
        }

        long home = vehicle.Way(at, vehicle.LastPlace);
        length += home;
        bool isInRange = length - tourFrom <= vehicle.RangeMillimetres;
        Require(
            state.Aboard.Count > 0 || stops.Count == 0
            || (time + vehicle.TravelMicros(home) <= vehicle.Shift.Due && isInRange),
            $"{vehicle.Name} comes home too late or goes too far");
        long wages = vehicle.Duty?.CostOf(tours == 1 ? ShortestTour(vehicle, state.Start, stops) : 0) ?? 0;
        return (wrong, (length * vehicle.CostPerMillimetre) + (tours * vehicle.FixedCost) + wages);
    }

    /// <summary>Working time of a tour that is back as early as possible, by bisection over the time of leaving.
    /// </summary>
    private static long ShortestTour(VehicleSpec vehicle, RouteStart start, IReadOnlyList<Stop> stops)
    {
        long? BackAt(long time)
        {
            Vec3 at = start.Place;
            foreach (Stop stop in stops)
            {
                time = Math.Max(time + vehicle.TravelMicros(vehicle.Way(at, stop.Place)), stop.Window.Ready);
                if (time > stop.Window.Due)
                {
                    return null;
                }

                (time, at) = (time + stop.ServiceMicros, stop.Place);
            }

            return time + vehicle.TravelMicros(vehicle.Way(at, vehicle.LastPlace));
        }

        if (BackAt(start.Time) is not { } back)
        {
            return 0;
        }

        (long good, long bad) = (start.Time, back + 1);
        while (bad - good > 1)
        {
            long middle = good + ((bad - good) / 2);
            (good, bad) = BackAt(middle) == back ? (middle, bad) : (good, middle);
        }

        return back - good;
    }

    private static LoadVector DropOffsFrom(IReadOnlyList<Stop> stops, int first) => stops.Skip(first)
        .TakeWhile(s => s.Kind != StopKind.Reload).Where(s => s.Kind == StopKind.DropOff)
        .Aggregate(LoadVector.Zero, (sum, s) => sum + s.Request.Load);

    /// <summary>Violations of a plan as text; empty if it is valid.</summary>
    public static IReadOnlyList<string> Check(RoutingProblem problem, RoutingPlan plan)
    {
        var wrong = new List<string>();
        long cost = 0L;
        for (int v = 0; v < problem.Vehicles.Count; v++)
        {
            (VehicleState state, IReadOnlyList<Stop> route) = (problem.Vehicles[v], plan.Routes[v]);
            (IReadOnlyList<string> violations, long costHere) = Drive(state, route);
            wrong.AddRange(violations);
            cost += costHere;
            IOrderedEnumerable<int> expected = problem.Requests.Where((_, r) => plan.Carriers[r] == v).Select(r => r.Id)
                .Concat(state.Aboard).Order();
            IEnumerable<int> delivered = route
                .Where(s => s.Kind is StopKind.Delivery or StopKind.DropOff or StopKind.Collection)
                .Select(s => s.Request.Id).Order();
            if (!delivered.SequenceEqual(expected))
            {
                wrong.Add($"{state.Vehicle.Name} delivers {string.Join(" ", delivered)}");
            }
        }

        return cost == plan.Cost ? wrong : [.. wrong, Invariant($"the routes cost {cost}, the plan says {plan.Cost}")];
    }

    /// <summary>The lowest cost increase over all insertion positions of a request; null if none is feasible.</summary>
    public static long? CheapestInsertion(Route route, TransportRequest request)
    {
        (VehicleSpec vehicle, IReadOnlyList<Stop> stops) = (route.Vehicle, route.Stops);
        long before = Drive(vehicle, stops).Cost;
        long? best = null;
        for (int i = 0; i <= stops.Count; i++)
        {
            for (int j = request.Pickup is null ? stops.Count : i; j <= stops.Count; j++)
            {
                var tried = stops.ToList();
                tried.Insert(request.Pickup is null ? i : j, route.DeliveryOf(request));
                if (request.Pickup is not null)
                {
                    tried.Insert(i, route.PickupOf(request));
                }

                (bool feasible, long cost) = Drive(vehicle, tried);
                best = feasible ? Math.Min(best ?? long.MaxValue, cost - before) : best;
            }
        }

        return best;
    }
}
