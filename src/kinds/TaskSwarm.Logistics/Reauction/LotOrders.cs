using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Logistics.Reauction;

/// <summary>The requests of a re-auction, with the lookups that group related requests into lots. Two requests are
/// related if they have stops near each other (after Shaw 1998).</summary>
internal sealed class LotOrders(FleetPlan plan) : ILotTasks
{
    /// <summary>The share of lots whose stops are close in time window as well as in space. In a tight schedule, only
    /// removing such stops makes room for the others.</summary>
    private const double ShareByTime = 0.8;

    private const int MaxAlike = 16;

    private readonly Dictionary<int, TransportRequest> _requests = [];

    /// <summary>The depot positions. Pickups at a depot are ignored when finding neighbours, since many unrelated
    /// requests share them.</summary>
    [Transient]
    private readonly HashSet<Vec3> _depots = [.. plan.Fleet.Select(static vehicle => vehicle.Depot)];
    [Transient]
    private readonly Vec3 _depot = plan.Depot;
    [Transient]
    private NearbyRequestFinder? _byPlace;
    [Transient]
    private NearbyRequestFinder? _byTime;

    [Transient]
    private int[]? _bySize;

    public void Reset(IEnumerable<TransportRequest> requests)
    {
        _requests.Clear();
        _byPlace = null;
        _byTime = null;
        _bySize = null;
        foreach (TransportRequest request in requests)
        {
            _requests[request.Id] = request;
        }
    }

    public int RankOf(int task) => plan.Terms.RankOf(_requests[task]);

    public int[] LossOf(IEnumerable<int> open) => plan.Terms.LossOf(open.Select(task => _requests[task]));

    public double? PriceOfLeavingOut(int task) => _requests[task].CostIfUnserved;

    public ReadOnlySpan<int> Around(int task, RandomStream random)
    {
        TransportRequest request = _requests[task];
        ServiceSite site = HasOwnPickup(request) && random.NextInt(2) == 0 ? request.Pickup! : request.Delivery;
        _byPlace ??= IndexStops(timeWeight: 0);
        _byTime ??= IndexStops(timeWeight: 1);
        return (random.NextDouble() < ShareByTime ? _byTime : _byPlace).Around(site, request);
    }

    public ReadOnlySpan<int> Alike(int task, RandomStream random)
    {
        _bySize ??= [.. _requests.Values.OrderBy(KeyBySize).Select(static request => request.Id)];
        int count = Math.Min(MaxAlike, _bySize.Length);
        int first = Math.Clamp(Array.IndexOf(_bySize, task) - (count / 2), 0, _bySize.Length - count);
        int[] alike = _bySize[first..(first + count)];
        random.Shuffle(alike.AsSpan());
        return alike;
    }

    public void Sort(Span<int> tasks, RandomStream random)
    {
        var requests = new TransportRequest[tasks.Length];
        for (int i = 0; i < tasks.Length; i++)
        {
            requests[i] = _requests[tasks[i]];
        }

        InsertionOrder.Sort(requests, _depot, random);
        for (int i = 0; i < tasks.Length; i++)
        {
            tasks[i] = requests[i].Id;
        }
    }

    private static (long, int) KeyBySize(TransportRequest request) =>
        (request.Load.A + request.Load.B + request.Load.C + request.Load.D, request.Id);

    private bool HasOwnPickup(TransportRequest request) => request.Pickup is { } site && !_depots.Contains(site.Place);

    private NearbyRequestFinder IndexStops(double timeWeight)
    {
        List<(ServiceSite, TransportRequest)> stops = [];
        foreach (TransportRequest request in _requests.Values.OrderBy(static request => request.Id))
        {
            stops.Add((request.Delivery, request));
            if (HasOwnPickup(request))
            {
                stops.Add((request.Pickup!, request));
            }
        }

        return new NearbyRequestFinder(stops, timeWeight);
    }
}
