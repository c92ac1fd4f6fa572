using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Routing;

/// <summary>A router that can respect an earlier plan and even out hours.</summary>
internal interface ITermsRouter : IRouter
{
    RoutingPlan Plan(RoutingProblem problem, PlanTerms terms, bool showsProgress, RandomStream random);
}

/// <summary>Improves the routes of some vehicles. The result is never worse than the start; there is no bound on its
/// distance from the optimum.</summary>
internal sealed class RouteSearch(RoutingProblem problem, PlanTerms terms)
{
    /// <summary>The <see cref="Draft.Work"/> in a unit of effort, which takes one or two microseconds.</summary>
    private const int WorkPerEffort = 50;

    /// <summary>Whether the user is shown the best plan so far.</summary>
    public bool ShowsProgress { get; init; }

    /// <summary>The passes of the search, each from the best plan so far. The last has most of the work.</summary>
    public required Cooling[] Passes { get; init; }

    /// <summary>Searches with an effort, or with the problem's limit if that is lower.</summary>
    public RoutingPlan Run(double effort, RandomStream random)
    {
        var unplanned = problem.Requests.ToDictionary(request => request.Id);
        Route[] routes = [.. problem.Vehicles.Select(vehicle => FeasiblePart(vehicle, unplanned))];
        HashSet<int> stay = [.. routes.SelectMany(r => r.Stops.Where(s => IsBound(r, s))).Select(s => s.Request.Id)];
        TransportRequest[] movable = [.. problem.Requests.Where(r => !stay.Contains(r.Id) && PinOf(r) is null)];
        long work = 0;
        if (movable.Length > 0 && routes.Any(route => !terms.PinnedVehicles.Contains(route.Vehicle.Name)))
        {
            var model = new RoutingModel(movable, routes, problem.Places(), terms);
            var annealing = new Annealing(model, random);
            bool isKept = terms is { Kept.Count: > 0, MovePrice: null } && annealing.IsComplete
                && !model.HasFreeRequests;
            Anneal(model, annealing, isKept ? 0 : (long)(Math.Min(effort, problem.EffortLimit) * WorkPerEffort));
            routes = RoutesOf(model, annealing.Best);
            work = annealing.Work;
        }

        int[] carriers = Complete(routes);
        return new RoutingPlan(
            [.. routes.Zip(problem.Vehicles, StopsOf)], carriers, routes.Sum(route => route.Cost),
            work / WorkPerEffort);
    }

    /// <summary>Loads aboard get their own windows back, which the search extends if they are late.</summary>
    private static Stop[] StopsOf(Route route, VehicleState before) =>
    [
        .. route.Stops.Select(stop => before.IsOpen(stop.Request.Id) ? stop
            : before.Stops.FirstOrDefault(old => (old.Request.Id, old.Kind) == (stop.Request.Id, stop.Kind), stop)),
    ];

    private static Route[] RoutesOf(RoutingModel model, int[][] plan) =>
        [.. model.Fleet.Select(v => new Route(v.Spec, v.Start, model.StopsOf(v.Index, plan[v.Index])))];

    /// <summary>A vehicle's route with the requests as they are now, without those that it must not or cannot keep.
    /// </summary>
    private static Route FeasiblePart(VehicleState vehicle, Dictionary<int, TransportRequest> unplanned)
    {
        var route = new Route(vehicle.Vehicle, vehicle.Start, []);
        var stops = new List<Stop>();
        foreach (Stop stop in vehicle.Stops)
        {
            if (!vehicle.IsOpen(stop.Request.Id))
            {
                stops.Add(stop);
            }
            else if (unplanned.TryGetValue(stop.Request.Id, out TransportRequest? request)
                && (request.Pickup is null || stop.Kind != StopKind.DropOff))
            {
                stops.Add(
                    stop.Kind == StopKind.Pickup ? route.PickupOf(request) : new(request, stop.Kind, request.Delivery));
            }
        }

        route.Reset(vehicle.Start, stops);
        if (!route.IsFeasible)
        {
            route.RemoveAll(vehicle.IsOpen);
        }

        if (!route.IsFeasible)
        {
            route.AllowLateness();
        }

        foreach (Stop stop in stops)
        {
            unplanned.Remove(stop.Request.Id);
        }

        return route;
    }

    /// <summary>The search knows no pickups of depot loads, which only a vehicle on tour makes.</summary>
    private bool IsBound(Route route, Stop stop) => terms.PinnedVehicles.Contains(route.Vehicle.Name)
        || stop is { Kind: StopKind.Pickup, Request.Pickup: null };

    /// <summary>The vehicle of the problem to which a request is pinned.</summary>
    private string? PinOf(TransportRequest request) => terms.Kept.GetValueOrDefault(request.Id) is { IsPinned: true } at
        && problem.Vehicles.Any(vehicle => vehicle.Vehicle.Name == at.Vehicle) ? at.Vehicle : null;

    private void Anneal(RoutingModel model, Annealing annealing, long work)
    {
        long shown = 0;
        void Show()
        {
            if (ShowsProgress && annealing.Work >= shown)
            {
                shown += Math.Min(work / 100, 10_000_000);
                Route[] best = RoutesOf(model, annealing.Best);
                int placed = annealing.Best.Sum(nodes => nodes.Count(node => model.IsMovable(node) && node % 2 == 1));
                PlanningProgress.Report(
                    (double)annealing.Work / work, best.Sum(route => route.Cost / PlanTerms.Unit),
                    model.Requests.Length - placed, () => best.Select(route => (route.Vehicle.Name, route.Stops)));
            }
        }

        for (int pass = 1; pass <= Passes.Length; pass++)
        {
            annealing.Run(pass == Passes.Length ? work : work / 16 * pass, Passes[pass - 1], Show);
        }

        if (ShowsProgress)
        {
            PlanningProgress.Report(1, 0, 0, () => []);
        }
    }

    /// <summary>Offers each request that is still out to every route, at every position, and with any split of a tour.
    /// </summary>
    /// <returns>The vehicle of each request.</returns>
    private int[] Complete(Route[] routes)
    {
        int[] carriers = [.. problem.Requests.Select(r => Array.FindIndex(routes, route => route.IndexOf(r.Id) >= 0))];
        foreach ((int r, TransportRequest request) in problem.Requests.Index().Where(r => carriers[r.Index] < 0)
            .OrderByDescending(r => r.Item.Priority))
        {
            Interruption.ThrowIfRequested();
            string? pin = PinOf(request);
            (int vehicle, Route? longer) = routes.Index()
                .Where(v => pin?.Equals(v.Item.Vehicle.Name, StringComparison.Ordinal)
                    ?? !terms.PinnedVehicles.Contains(v.Item.Vehicle.Name))
                .Select(v => (v.Index, Route: v.Item.With(request))).Where(v => v.Route is not null)
                .OrderBy(v => v.Route!.Cost - routes[v.Index].Cost).FirstOrDefault();
            if (longer is not null)
            {
                routes[vehicle] = longer;
                carriers[r] = vehicle;
            }
        }

        return carriers;
    }
}
