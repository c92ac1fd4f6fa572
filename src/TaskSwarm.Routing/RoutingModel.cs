using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Routing.Queues;
using TaskSwarm.Kernel.Routing.Schedules;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Routing;

/// <summary>The place of a node in a kept plan: the index of its vehicle, and its rank in that route. A vehicle that is
/// not in the problem has an index beyond the fleet.</summary>
internal readonly record struct KeptPlace(int Vehicle, int Rank)
{
    public static KeptPlace None => new(-1, -1);

    public bool Exists => Vehicle >= 0;
}

/// <summary>A routing problem in the numbers that a search needs. Each request that may move has two nodes, its pickup
/// (unused if it has none) and its delivery; the stops that cannot move follow.</summary>
internal sealed class RoutingModel
{
    /// <summary>Stands for the vehicle's depot between two tours.</summary>
    public const int Reload = -1;

    /// <summary>Enough to reach the few routes that a ruin needs, even if each has a hundred stops.</summary>
    private const int MaxNeighbours = 300;

    /// <summary>Without a price, a move out of a kept plan costs so many times the dearest route: more than it can
    /// save, so that a kept request moves only to make room.</summary>
    private const double RoutesPerMove = 10;

    /// <summary>The makespan until routes tell better: an hour.</summary>
    private const long FirstGuessMicros = 3_600_000_000;

    private readonly Dictionary<Vec3, int> _places;
    private readonly int[]?[] _neighbours;
    private readonly bool[] _locatesRequest;

    /// <summary>Numbers the requests that may move, and the vehicles' feasible routes.</summary>
    public RoutingModel(TransportRequest[] requests, Route[] routes, IReadOnlyList<Vec3> places, PlanTerms terms)
    {
        Requests = requests;
        Terms = terms;
        Calendar = routes[0].Vehicle.Calendar;
        _places = places.Index().ToDictionary(place => place.Item, place => place.Index);
        List<Stop> stops = [.. requests.SelectMany(StopsOf)];
        Start = NumberStops(routes, stops);
        Nodes = [.. stops.Select(NodeOf)];
        NeedsTimes = Array.Exists(Nodes, node => node.EndsRide || node.HasLatePrice);
        HasGoods = Array.Exists(Nodes, node => node.HasGoods);
        HasOptionalRequests = requests.Any(request => request.CostIfUnserved is not null);
        KeptAt = KeptPlacesOf(stops, routes);
        FirstStart = new Instant(routes.Min(route => route.Start.Time));
        LastEnd = new Instant(Math.Max(FirstStart.Micros + FirstGuessMicros, routes.Max(route => route.ReturnTime)));
        Departures = terms.Departures.Count == 0 ? null : [.. stops.Select(DepartureOf)];
        Fleet = [.. VehiclesOf(routes, places)];
        MovePrice = terms.MovePrice ?? (RoutesPerMove * Math.Max(1, routes.Max(route => route.Cost)));
        HasPriorities = HasOptionalRequests || requests.Any(request => request.Priority != requests[0].Priority);

        HashSet<int> depots = [.. Fleet.Select(vehicle => vehicle.Depot.At.Node)];
        _neighbours = new int[MovableNodes][];
        _locatesRequest = new bool[MovableNodes];
        for (int r = 0; r < requests.Length; r++)
        {
            int pickup = PickupOf(r);
            _locatesRequest[pickup] = requests[r].Pickup is not null && !depots.Contains(Nodes[pickup].At.Node);
            _locatesRequest[DeliveryOf(r)] = true;
        }
    }

    /// <summary>The requests that may move. The search knows them by their index here.</summary>
    public TransportRequest[] Requests { get; }

    public PlanTerms Terms { get; }

    public Node[] Nodes { get; }

    /// <summary>By node; a request's place is that of its last stop.</summary>
    public KeptPlace[] KeptAt { get; }

    /// <summary>By node, see <see cref="PlanTerms.Departures"/>; null if there are none.</summary>
    public TimeWindow[]? Departures { get; }

    public SearchVehicle[] Fleet { get; }

    /// <summary>The nodes of each vehicle's route before the search.</summary>
    public int[][] Start { get; }

    public double MovePrice { get; }

    public bool HasPriorities { get; }

    /// <summary>Whether some request has a limit on its ride or a price on lateness.</summary>
    public bool NeedsTimes { get; }

    /// <summary>Whether some loads must be kept apart.</summary>
    public bool HasGoods { get; }

    /// <summary>Whether some request may stay unserved at a price.</summary>
    public bool HasOptionalRequests { get; }

    public int MovableNodes => 2 * Requests.Length;

    /// <summary>Whether several requests have no vehicle of the problem in a kept plan, so that they move for nothing.
    /// </summary>
    public bool HasFreeRequests => Enumerable.Range(0, Requests.Length).Select(request => KeptAt[DeliveryOf(request)])
        .Count(kept => !kept.Exists || kept.Vehicle >= Fleet.Length) > 1;

    /// <summary>The day beyond which <see cref="PlanTerms.Balance"/> is charged, hours.</summary>
    public double MeanHours { get; set; }

    /// <summary>The latest end of a route, by which <see cref="PlanTerms.Makespan"/> is shared out.</summary>
    public Instant LastEnd { get; set; }

    /// <summary>When the first vehicle can start.</summary>
    public Instant FirstStart { get; }

    /// <summary>The times that the routes of the search, and all other vehicles, have at shared places; null if there
    /// are no queues.</summary>
    public PlaceCalendar? Calendar { get; set; }

    /// <summary>Shared by all routes, so it holds the times of the route that was set last.</summary>
    public RouteEvaluator Evaluator { get; } = new();

    public static int PickupOf(int request) => 2 * request;

    /// <summary>The node of a request's delivery, or of its only stop.</summary>
    public static int DeliveryOf(int request) => (2 * request) + 1;

    /// <summary>The request of a movable node.</summary>
    public static int RequestOf(int node) => node >> 1;

    public bool IsMovable(int node) => (uint)node < (uint)MovableNodes;

    /// <summary>Whether a node says where its request is. Pickups in a depot do not: many requests have them.</summary>
    public bool LocatesRequest(int node) => IsMovable(node) && _locatesRequest[node];

    /// <summary>The nodes around a node, nearest first, beginning with itself.</summary>
    public int[] NeighboursOf(int node) => _neighbours[node] ??= FindNeighbours(node);

    public Stop[] StopsOf(int vehicle, int[] nodes) =>
        Array.ConvertAll(nodes, node => (node == Reload ? Fleet[vehicle].Depot : Nodes[node]).Stop);

    private static Stop[] StopsOf(TransportRequest request) =>
        [new Stop(request, StopKind.Pickup, request.Pickup ?? request.Delivery), Tours.LastStopOf(request)];

    /// <summary>How long after the first vehicle a route starts, in microseconds; see also
    /// <see cref="PlanTerms.PrefersVehiclesOnTour"/>.</summary>
    private long StartDelayOf(Route route)
    {
        long delay = route.Start.Time - FirstStart.Micros;
        bool standsInDepot = route.Start.InDepot && (delay == 0 || route.Start.Time <= route.Vehicle.Shift.Ready);
        return delay + (Terms.PrefersVehiclesOnTour && standsInDepot ? TimeSpan.MicrosecondsPerHour : 0);
    }

    private TimeWindow DepartureOf(Stop stop) => Terms.Departures.GetValueOrDefault(stop.Request.Id, TimeWindow.Always);

    private Node NodeOf(Stop stop, int node) =>
        new(stop, Locate(stop.Place), IsMovable(node) ? PendingRideTimeLimits.UsableWindowOf(stop) : null);

    private Waypoint Locate(Vec3 place) => new(place, _places[place]);

    /// <summary>The nodes of each route. The stops that cannot move are added to the list of all.</summary>
    private int[][] NumberStops(Route[] routes, List<Stop> stops)
    {
        var indices = Requests.Index().ToDictionary(request => request.Item.Id, request => request.Index);
        int[][] numbered = [.. routes.Select(route => new int[route.Count])];
        for (int v = 0; v < routes.Length; v++)
        {
            foreach ((int k, Stop stop) in routes[v].Stops.Index())
            {
                if (stop.Kind == StopKind.Reload)
                {
                    numbered[v][k] = Reload;
                }
                else if (indices.TryGetValue(stop.Request.Id, out int request))
                {
                    numbered[v][k] = stop.Kind == StopKind.Pickup ? PickupOf(request) : DeliveryOf(request);
                }
                else
                {
                    numbered[v][k] = stops.Count;
                    stops.Add(stop);
                }
            }
        }

        return numbered;
    }

    private KeptPlace[] KeptPlacesOf(List<Stop> stops, Route[] routes)
    {
        var vehicles = routes.Index().DistinctBy(route => route.Item.Vehicle.Name)
            .ToDictionary(route => route.Item.Vehicle.Name, route => route.Index);
        return [.. stops.Select(PlaceOf)];

        KeptPlace PlaceOf(Stop stop) =>
            stop.Kind != StopKind.Pickup && Terms.Kept.TryGetValue(stop.Request.Id, out Placement kept)
                ? new KeptPlace(vehicles.GetValueOrDefault(kept.Vehicle, routes.Length), kept.Rank)
                : KeptPlace.None;
    }

    private int[] FindNeighbours(int node)
    {
        TripTable trips = Fleet[0].Trips;
        int from = Nodes[node].At.Node;
        int[] nodes = [.. Enumerable.Range(0, MovableNodes).Where(LocatesRequest)];
        long[] times = Array.ConvertAll(nodes, other => other == node ? -1 : trips.Time(from, Nodes[other].At.Node));
        Array.Sort(times, nodes);
        return nodes[..Math.Min(nodes.Length, MaxNeighbours)];
    }

    private IEnumerable<SearchVehicle> VehiclesOf(Route[] routes, IReadOnlyList<Vec3> places)
    {
        List<TripTable> tables = [];
        HashSet<Vec3> goals =
        [
            .. Nodes.Select(node => node.Stop.Place),
            .. routes.SelectMany(route => new[] { route.Vehicle.Depot, route.Vehicle.LastPlace }),
        ];
        Dictionary<(VehicleSpec, RouteStart), int> types = [];
        foreach ((int index, Route route) in routes.Index())
        {
            VehicleSpec spec = route.Vehicle;
            if (tables.Find(table => table.Suits(spec)) is not { } trips)
            {
                trips = new TripTable(spec, places, goals);
                tables.Add(trips);
            }

            // A kept plan tells equal vehicles apart.
            (VehicleSpec, RouteStart) type =
                (spec with { Name = Terms.Kept.Count > 0 ? spec.Name : "", Calendar = null }, route.Start);
            types.TryAdd(type, index);
            yield return new SearchVehicle(route, trips, Locate, this)
            {
                Index = index,
                Type = types[type],
                IsPinned = Terms.PinnedVehicles.Contains(spec.Name),
                CostOfLateStart = StartDelayOf(route) * PlanTerms.TieBreakPerMicro,
            };
        }
    }
}
