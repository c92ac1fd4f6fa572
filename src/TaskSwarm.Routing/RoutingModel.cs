using System.Runtime.CompilerServices;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Routing;

/// <summary>A routing problem in the numbers that a search needs. Request r has the nodes 2r (its pickup, if any) and
/// 2r + 1; the stops that cannot move follow.</summary>
internal sealed class RoutingModel
{
    /// <summary>Stands for the vehicle's depot between two tours.</summary>
    public const int Reload = -1;

    private const int MaxNeighbours = 300;

    private readonly Dictionary<Vec3, int> _places;
    private readonly int[]?[] _neighbours;
    private readonly bool[] _isOutside;

    /// <summary>Numbers the requests that may move, and the vehicles' feasible routes.</summary>
    public RoutingModel(TransportRequest[] requests, Route[] routes, IReadOnlyList<Vec3> places, PlanTerms terms)
    {
        Requests = requests;
        Terms = terms;
        _places = places.Index().ToDictionary(p => p.Item, p => p.Index);
        var numbers = requests.Index().ToDictionary(r => r.Item.Id, r => r.Index);
        var names = routes.Index().DistinctBy(r => r.Item.Vehicle.Name)
            .ToDictionary(r => r.Item.Vehicle.Name, r => r.Index);
        Node NodeOf(Stop stop) => terms.Kept.TryGetValue(stop.Request.Id, out Placement kept)
            && stop.Kind != StopKind.Pickup
                ? new(stop, _places[stop.Place], names.GetValueOrDefault(kept.Vehicle, routes.Length), kept.Rank)
                : new(stop, _places[stop.Place]);
        List<Node> nodes = [.. requests.SelectMany(StopsOf).Select(NodeOf)];
        int Number(Stop stop)
        {
            if (numbers.TryGetValue(stop.Request.Id, out int request))
            {
                return (2 * request) + (stop.Kind == StopKind.Pickup ? 0 : 1);
            }

            nodes.Add(NodeOf(stop));
            return nodes.Count - 1;
        }

        Start = [.. routes.Select(r => r.Stops.Select(s => s.Kind == StopKind.Reload ? Reload : Number(s)).ToArray())];
        Nodes = [.. nodes];
        _neighbours = new int[2 * requests.Length][];
        Fleet = [.. VehiclesOf(routes, places)];
        HashSet<int> depots = [.. Fleet.Select(v => v.Depot.Place)];
        _isOutside = [.. Enumerable.Range(0, _neighbours.Length).Select(
            node => node % 2 == 1 || (requests[node / 2].Pickup is not null && !depots.Contains(Nodes[node].Place)))];
        MovePrice = terms.MovePrice ?? (10.0 * Math.Max(1, routes.Max(r => r.Cost)));
        HasPriorities = requests.Any(r => r.Priority != requests[0].Priority);
    }

    public TransportRequest[] Requests { get; }

    public PlanTerms Terms { get; }

    public Node[] Nodes { get; }

    public SearchVehicle[] Fleet { get; }

    /// <summary>The nodes of each vehicle's route before the search.</summary>
    public int[][] Start { get; }

    public double MovePrice { get; }

    public bool HasPriorities { get; }

    /// <summary>Whether some requests have no vehicle of the problem in a kept plan, so that they move for nothing.
    /// </summary>
    public bool HasFreeRequests => Enumerable.Range(0, Requests.Length)
        .Count(request => (uint)Nodes[(2 * request) + 1].KeptBy >= Fleet.Length) > 1;

    /// <summary>The day beyond which <see cref="PlanTerms.Balance"/> is charged, hours.</summary>
    public double MeanHours { get; set; }

    public DutySchedule Schedule { get; } = new();

    public bool IsMovable(int node) => (uint)node < 2 * Requests.Length;

    /// <summary>Whether a node says where its request is. Pickups in a depot do not: many requests have them.</summary>
    public bool IsOutside(int node) => IsMovable(node) && _isOutside[node];

    /// <summary>The nodes around a node, nearest first, beginning with itself.</summary>
    public int[] Around(int node) => _neighbours[node] ??= Nearest(node);

    public Stop[] StopsOf(int vehicle, int[] nodes) =>
        Array.ConvertAll(nodes, node => (node == Reload ? Fleet[vehicle].Depot : Nodes[node]).Stop);

    private static Stop[] StopsOf(TransportRequest request) =>
    [
        new(request, StopKind.Pickup, request.Pickup ?? request.Delivery),
        new(request, request.IsCollected ? StopKind.Collection
            : request.Pickup is null ? StopKind.DropOff : StopKind.Delivery, request.Delivery),
    ];

    private int[] Nearest(int node)
    {
        TripTable trips = Fleet[0].Trips;
        int row = Nodes[node].Place * trips.Size;
        return
        [
            .. Enumerable.Range(0, _neighbours.Length).Where(IsOutside)
                .OrderBy(other => other == node ? -1 : trips.Times[row + Nodes[other].Place]).Take(MaxNeighbours),
        ];
    }

    private IEnumerable<SearchVehicle> VehiclesOf(Route[] routes, IReadOnlyList<Vec3> places)
    {
        List<TripTable> tables = [];
        Dictionary<(VehicleSpec, RouteStart), int> twins = [];
        bool isPriced = Terms.Kept.Count > 0 || Terms.Balance > 0 || Terms.Risk is not null;
        foreach ((int index, Route route) in routes.Index())
        {
            VehicleSpec spec = route.Vehicle;
            if (tables.Find(table => table.Suits(spec)) is not { } trips)
            {
                tables.Add(trips = new TripTable(spec, places));
            }

            (VehicleSpec, RouteStart) kind = (Terms.Kept.Count > 0 ? spec : spec with { Name = "" }, route.Start);
            yield return new SearchVehicle(route, trips, _places, isPriced)
            {
                Index = index,
                Twin = twins.TryAdd(kind, index) ? index : twins[kind],
                IsPinned = Terms.PinnedVehicles.Contains(spec.Name),
            };
        }
    }
}

/// <summary>A stop, the number of its place, and its vehicle and rank in a kept plan (-1 without).</summary>
internal sealed class Node(Stop stop, int place, int keptBy = -1, int rank = -1)
{
    public readonly Stop Stop = stop;
    public readonly int Place = place;
    public readonly int KeptBy = keptBy;
    public readonly int Rank = rank;
    public readonly long Ready = stop.Window.Ready;
    public readonly long Due = stop.Window.Due;
    public readonly long Service = stop.ServiceMicros;
    public readonly long Setup = stop.Site.SetupMicros;
    public readonly LoadVector Change = stop.Change;
    public readonly LoadVector FromDepot = stop.Kind == StopKind.DropOff ? stop.Request.Load : default;

    /// <summary>From the end of the first window to the start of the last; only then do the others matter.</summary>
    private readonly long _gap = stop.Site.Windows is [var first, .., var last] ? last.Ready - first.Due : 0;
    private readonly long _firstDue = stop.Site.Windows?[0].Due ?? 0;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public long BeginAt(long arrival) => IsInGap(arrival) ? Stop.Site.BeginAt(arrival) : Math.Max(arrival, Ready);

    /// <summary>The end of a stay; later than any shift if the arrival is too late.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public long DoneAt(long arrival, long stay) => arrival <= Due ? BeginAt(arrival) + stay : 2 * TimeWindow.Latest;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public long LatestBegin(long bound) => IsInGap(bound) ? Stop.Site.LatestBegin(bound) : Math.Min(bound, Due);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool IsInGap(long time) => (ulong)(time - _firstDue) < (ulong)_gap;
}
