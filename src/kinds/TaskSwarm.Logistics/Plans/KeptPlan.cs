using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Routing;

namespace TaskSwarm.Logistics.Plans;

/// <summary>An earlier plan (<c>fromPlan</c>) that the run starts from, in the form that agents use; <see cref="None"/>
/// if the scenario has none.</summary>
/// <param name="Routes">The initial stops of each vehicle, by vehicle index.</param>
/// <param name="Terms">The planned vehicle and position of each request, including requests that need a new call for
/// bids.</param>
/// <param name="IsAsIs">Whether the plan is driven unchanged. All vehicles are pinned then.</param>
/// <param name="MovePrice">The penalty that a bid adds for each moved request: the scenario's price, or else more than
/// a move can save.</param>
/// <param name="Named">The vehicles that the file names for each request, including unknown and retired vehicles.
/// </param>
internal sealed record KeptPlan(
    IReadOnlyList<Stop[]> Routes, PlanTerms Terms, bool IsAsIs, long MovePrice, ILookup<int, int> Named)
{
    private readonly Dictionary<(int Request, bool IsPickup), (int Vehicle, int Index)> _stops = (
        from route in Routes.Index()
        from stop in route.Item.Index()
        where stop.Item.Kind != StopKind.Reload
        select ((stop.Item.Request.Id, stop.Item.Kind == StopKind.Pickup), (route.Index, stop.Index))).ToDictionary();

    public static KeptPlan None { get; } =
        new([], new PlanTerms(), IsAsIs: false, MovePrice: 0, Array.Empty<int>().ToLookup(request => request));

    public bool IsNone => Routes.Count == 0;

    /// <summary>The plan's departure and break times; null if vehicles choose their own.</summary>
    public PlannedTimes? Times { get; init; }

    /// <summary>What has already happened according to the plan; the routes continue from there. Null if the day has
    /// not begun.</summary>
    public DaySoFar? Past { get; init; }

    /// <summary>The time of replanning, microseconds; 0 if the day has not begun.</summary>
    public long Now => Past?.Now ?? 0;

    public Stop[] RouteOf(int vehicle) => Routes.ElementAtOrDefault(vehicle) ?? [];

    public VehicleDayHistory? PastOf(int vehicle) => Past?.Vehicles[vehicle];

    /// <summary>A copy of the plan with the requests' actual release times. Stops of requests that are not yet released
    /// are dropped, unless the plan is driven as is.</summary>
    public KeptPlan For(IReadOnlyList<TransportRequest> requests)
    {
        // When replanning during the day, only the release is updated: the stop's own request has the load's current
        // place and the accepted lateness.
        TransportRequest Current(TransportRequest own) =>
            Past is null ? requests[own.Id] : own with { ReleaseMicros = requests[own.Id].ReleaseMicros };
        Stop[][] known = [.. Routes.Select(route => route
            .Select(stop => stop.Kind == StopKind.Reload ? stop : stop with { Request = Current(stop.Request) })
            .Where(stop => IsAsIs || stop.Request.ReleaseMicros <= Now).ToArray())];
        return new KeptPlan(known, Terms, IsAsIs, MovePrice, Named) { Times = Times, Past = Past };
    }

    /// <summary>The first vehicle that took on the request later than <paramref name="after"/> (microseconds), or else
    /// the vehicle whose route has it; null if there is none.</summary>
    public int? HolderOf(int request, long after = -1) => Past?.BeginOf(request, after)?.Vehicle
        ?? (_stops.TryGetValue((request, false), out (int Vehicle, int) stop) ? stop.Vehicle : null);

    /// <summary>The task with its window end taken from the planned stop, which includes any lateness that the plan has
    /// accepted.</summary>
    public TaskSpec AsPlanned(TaskSpec task) => _stops.TryGetValue((task.Id.Number, false), out (int Van, int Index) at)
        ? task with { WindowEnd = new SimTime(Routes[at.Van][at.Index].Request.Delivery.Deadline) }
        : task;

    public IEnumerable<StrandedLoad> StrandedLoads() =>
        from vehicle in Past?.Vehicles ?? []
        from breakdown in vehicle.Steps.OfType<PastVehicleAction.Breakdown>()
        from request in breakdown.Stranded
        select new StrandedLoad(breakdown.At, request, breakdown.Place, HolderOf(request, breakdown.At));

    /// <summary>The name of the vehicle that a request is pinned to; null for none.</summary>
    public string? PinOf(int request) =>
        Terms.Kept.GetValueOrDefault(request) is { IsPinned: true } place ? place.Vehicle : null;

    /// <summary>Whether the vehicle may not take the request: the vehicle is pinned, and the plan does not assign the
    /// request to it.</summary>
    public bool Bars(string vehicle, int request) =>
        Terms.PinnedVehicles.Contains(vehicle) && Terms.Kept.GetValueOrDefault(request).Vehicle != vehicle;

    /// <summary>The penalty for a route's deviations from the plan: <see cref="MovePrice"/> for each request taken from
    /// another vehicle, and for each stop out of its planned order (outside a longest increasing subsequence).
    /// </summary>
    public long PriceOfMoves(Route route)
    {
        List<int> ends = [];
        int count = 0;
        foreach ((TransportRequest request, StopKind kind, _) in route.Stops)
        {
            if (Terms.Kept.TryGetValue(request.Id, out Placement place) && place.Vehicle != route.Vehicle.Name)
            {
                count += kind == StopKind.Pickup ? 0 : 1;
            }
            else if (_stops.TryGetValue((request.Id, kind == StopKind.Pickup), out (int, int Index) planned)
                && ~ends.BinarySearch(planned.Index) is >= 0 and var length)
            {
                ends.RemoveRange(length, Math.Min(1, ends.Count - length));
                ends.Insert(length, planned.Index);
                count++;
            }
        }

        return (count - ends.Count) * MovePrice;
    }
}
