using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Routing.Queues;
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
    /// <summary>Each pass but the last gets one in so many parts of the work. These short passes look for a good
    /// choice of vehicles and clusters, which the last one refines.</summary>
    private const int ShortPassOneIn = 16;

    /// <summary>The progress is shown at each hundredth of the work, and at least after this much, about a third of a
    /// second.</summary>
    private const long MaxWorkUnshown = 10_000_000;

    /// <summary>The times of all vehicles at shared places, for the routes so far.</summary>
    private PlaceCalendar? _calendar;

    /// <summary>Whether the user is shown the best plan so far.</summary>
    public bool ShowsProgress { get; init; }

    /// <summary>The passes of the search, each from the best plan so far. The last has most of the work.</summary>
    public required Cooling[] Passes { get; init; }

    /// <summary>Whether requests for which the search has found no place are then tried in every way, even against
    /// their <see cref="PlanTerms.Departures"/>.</summary>
    public bool PlacesTheRest { get; init; } = true;

    /// <summary>Searches with an effort, or with the problem's limit if that is lower.</summary>
    public RoutingPlan Run(double effort, RandomStream random)
    {
        var unplanned = problem.Requests.ToDictionary(request => request.Id);
        var routes = new Route[problem.Vehicles.Count];
        _calendar = problem.Vehicles.Select(own => own.Vehicle.Calendar).MaxBy(one => one?.Edition)?.AsBinding();
        for (int v = 0; v < routes.Length; v++)
        {
            routes[v] = FeasiblePart(problem.Vehicles[v], unplanned);
            _calendar = _calendar?.With(routes[v]);
        }

        TransportRequest[] movable = MovableRequests(routes);
        long work = 0;
        if (movable.Length > 0 && routes.Any(route => !IsPinned(route)))
        {
            var model = new RoutingModel(movable, routes, problem.Places(), terms) { Calendar = _calendar };
            var annealing = new Annealing(model, random);

            // Without a price for moves, a kept plan that has room for all requests has nothing to gain.
            bool staysAsKept =
                terms is { Kept.Count: > 0, MovePrice: null } && annealing.IsComplete && !model.HasFreeRequests;
            double allowed = staysAsKept ? 0 : Math.Min(effort, problem.EffortLimit);
            Anneal(model, annealing, (long)(allowed * SearchWork.PerEffort));
            routes = RoutesOf(model, annealing.Best);
            _calendar = annealing.Best.Calendar;
            work = annealing.Work;
        }

        int[] carriers = CarriersOf(routes);
        if (PlacesTheRest)
        {
            PlaceTheRest(routes, carriers);
        }

        return new RoutingPlan(
            [.. routes.Zip(problem.Vehicles, StopsOf)], carriers, routes.Sum(route => route.Cost),
            work / SearchWork.PerEffort)
        {
            Calendar = _calendar,
        };
    }

    /// <summary>Loads aboard get their own windows back, which the search extends if they are late.</summary>
    private static Stop[] StopsOf(Route route, VehicleState before) =>
    [
        .. route.Stops.Select(stop => before.IsOpen(stop.Request.Id) ? stop
            : before.Stops.FirstOrDefault(old => (old.Request.Id, old.Kind) == (stop.Request.Id, stop.Kind), stop)),
    ];

    private static Route[] RoutesOf(RoutingModel model, SavedSolution plan) =>
    [
        .. from vehicle in model.Fleet
           let route = new Route(vehicle.Spec, vehicle.Start, model.StopsOf(vehicle.Index, plan.Routes[vehicle.Index]))
           select route.TimedBy(plan.Calendar?.AsBinding()),
    ];

    /// <summary>A vehicle's route with the requests as they are now, without those that it must not or cannot keep.
    /// </summary>
    private Route FeasiblePart(VehicleState vehicle, Dictionary<int, TransportRequest> unplanned)
    {
        Route route = new Route(vehicle.Vehicle, vehicle.Start, []).TimedBy(_calendar);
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

    private bool IsPinned(Route route) => terms.PinnedVehicles.Contains(route.Vehicle.Name);

    /// <summary>The search knows no pickups of depot loads, which only a vehicle on tour makes, so those stay too.
    /// </summary>
    private TransportRequest[] MovableRequests(Route[] routes)
    {
        HashSet<int> staying =
        [
            .. from route in routes
               from stop in route.Stops
               where IsPinned(route) || stop is { Kind: StopKind.Pickup, Request.Pickup: null }
               select stop.Request.Id,
        ];
        return [.. problem.Requests.Where(request => !staying.Contains(request.Id) && PinOf(request) is null)];
    }

    /// <summary>The vehicle of the problem to which a request is pinned.</summary>
    private string? PinOf(TransportRequest request)
    {
        Placement kept = terms.Kept.GetValueOrDefault(request.Id);
        bool isPinned = kept.IsPinned && problem.Vehicles.Any(vehicle => vehicle.Vehicle.Name == kept.Vehicle);
        return isPinned ? kept.Vehicle : null;
    }

    private void Anneal(RoutingModel model, Annealing annealing, long work)
    {
        long showAt = 0;
        for (int pass = 1; pass <= Passes.Length; pass++)
        {
            long until = pass == Passes.Length ? work : work / ShortPassOneIn * pass;
            annealing.Run(until, Passes[pass - 1], ShowProgress);
        }

        if (ShowsProgress)
        {
            PlanningProgress.Report(1, 0, 0, () => []);
        }

        void ShowProgress()
        {
            if (!ShowsProgress || annealing.Work < showAt)
            {
                return;
            }

            showAt += Math.Min(work / 100, MaxWorkUnshown);
            Route[] best = RoutesOf(model, annealing.Best);
            int placed = annealing.Best.Routes.SelectMany(nodes => nodes).Where(model.IsMovable)
                .DistinctBy(RoutingModel.RequestOf).Count();
            PlanningProgress.Report(
                (double)annealing.Work / work, best.Sum(route => route.Cost / PlanTerms.Unit),
                model.Requests.Length - placed, () => best.Select(route => (route.Vehicle.Name, route.Stops)));
        }
    }

    /// <summary>The vehicle of each request; -1 for none.</summary>
    private int[] CarriersOf(Route[] routes)
    {
        Dictionary<int, int> vehicles = [];
        foreach ((int vehicle, Route route) in routes.Index())
        {
            foreach (Stop stop in route.Stops)
            {
                vehicles.TryAdd(stop.Request.Id, vehicle);
            }
        }

        return [.. problem.Requests.Select(request => vehicles.GetValueOrDefault(request.Id, -1))];
    }

    /// <summary>Offers each request that is still out to every route, at every position, and with any split of a tour.
    /// </summary>
    private void PlaceTheRest(Route[] routes, int[] carriers)
    {
        IReadOnlyList<TransportRequest> requests = problem.Requests;
        int[] unplaced = [.. Enumerable.Range(0, requests.Count).Where(r => carriers[r] < 0)];
        foreach (int r in unplaced.OrderByDescending(r => PlanTerms.PriorityOf(requests[r])))
        {
            ReactionCancellation.ThrowIfRequested();
            if (CheapestWith(requests[r], routes) is var (vehicle, longer))
            {
                routes[vehicle] = longer;
                carriers[r] = vehicle;
                _calendar = _calendar?.With(longer);
            }
        }
    }

    private (int Vehicle, Route Route)? CheapestWith(TransportRequest request, Route[] routes)
    {
        string? pin = PinOf(request);
        (int, Route)? best = null;
        long lowest = request.CostIfUnserved ?? long.MaxValue;
        for (int v = 0; v < routes.Length; v++)
        {
            bool mayTake = pin is null ? !IsPinned(routes[v]) : routes[v].Vehicle.Name == pin;
            if (mayTake && routes[v].TimedBy(_calendar?.AsOpen()).With(request) is { } longer
                && longer.Cost - routes[v].Cost < lowest)
            {
                best = (v, longer);
                lowest = longer.Cost - routes[v].Cost;
            }
        }

        return best;
    }
}
