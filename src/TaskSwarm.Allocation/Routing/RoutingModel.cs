using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Allocation.Routing;

/// <summary>
/// A routing problem with the numbers that a search needs: a request's is its index, loads aboard follow, and sites
/// have those of the tabulated distances.
/// </summary>
internal sealed class RoutingModel
{
    private readonly RoutingProblem _problem;
    private readonly SortedDictionary<long, DistanceTable> _tables = [];
    private readonly Dictionary<int, int> _numbers = [];
    private readonly List<Stop> _aboard = [];

    public RoutingModel(RoutingProblem problem)
    {
        _problem = problem;
        IReadOnlyList<Vec3> places = problem.Places();
        foreach (VehicleSpec vehicle in problem.Vehicles.Select(v => v.Vehicle))
        {
            _tables.GetOrAdd(vehicle.DetourPermille, _ => new DistanceTable(places, vehicle));
        }

        Requests = [.. problem.Requests.Select(Number)];
        VehicleState[] fleet = [.. problem.Vehicles];
        Twins = [.. fleet.Select(v =>
            Array.FindIndex(fleet, w => w.Start == v.Start && w.Vehicle.IsTwinOf(v.Vehicle)))];
    }

    /// <summary>The requests that can be given to any vehicle.</summary>
    public TransportRequest[] Requests { get; }

    /// <summary>For each vehicle, the first one that is identical to it while both are idle.</summary>
    public int[] Twins { get; }

    /// <summary>The current routes of the vehicles, as far as they are still feasible.</summary>
    public IEnumerable<Route> InitialRoutes() => _problem.Vehicles.Select(InitialRoute);

    /// <summary>A planned route in terms of the problem.</summary>
    public IReadOnlyList<Stop> StopsOf(Route route) => [.. route.Stops.Select(stop =>
    {
        int aboard = stop.Request.Id - Requests.Length;
        return aboard >= 0 ? _aboard[aboard]
            : stop.Kind == StopKind.Reload ? stop with { Site = stop.Site with { Node = -1 } }
            : stop.Kind == StopKind.Pickup ? route.PickupOf(_problem.Requests[stop.Request.Id])
            : DeliveryOf(_problem.Requests[stop.Request.Id], stop.Kind);
    })];

    private static Stop DeliveryOf(TransportRequest request, StopKind kind) => new(
        request, request.Pickup is null ? kind : StopKind.Delivery, request.Delivery);

    private TransportRequest Number(TransportRequest request, int index)
    {
        _numbers[request.Id] = index;
        ServiceSite? pickup = request.Pickup is null ? null : Number(request.Pickup);
        return request with { Id = index, Pickup = pickup, Delivery = Number(request.Delivery) };
    }

    private ServiceSite Number(ServiceSite site) => site with { Node = _tables.Values.First().NumberOf(site.Place) };

    private Route InitialRoute(VehicleState vehicle)
    {
        DistanceTable table = _tables[vehicle.Vehicle.DetourPermille];
        var route = new Route(vehicle.Vehicle, vehicle.Start, [], table);
        var stops = new List<Stop>();
        foreach (Stop stop in vehicle.Stops)
        {
            if (!vehicle.IsOpen(stop.Request.Id))
            {
                TransportRequest load = stop.Request with { Id = Requests.Length + _aboard.Count };
                _aboard.Add(stop);
                stops.Add(stop with { Request = load, Site = Number(stop.Site) });
            }
            else if (_numbers.TryGetValue(stop.Request.Id, out int request))
            {
                // The request may have been revised since the vehicle planned its route.
                stops.Add(stop.Kind == StopKind.Pickup
                    ? route.PickupOf(Requests[request])
                    : DeliveryOf(Requests[request], stop.Kind));
            }
        }

        route.Reset(vehicle.Start, stops);
        if (!route.IsFeasible)
        {
            route.RemoveAll(id => id < Requests.Length);
        }

        if (!route.IsFeasible)
        {
            route.AllowLateness();
        }

        return route;
    }
}
