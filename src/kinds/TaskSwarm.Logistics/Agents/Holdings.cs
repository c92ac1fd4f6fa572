using System.Runtime.InteropServices;

namespace TaskSwarm.Logistics.Agents;

/// <summary>An index of the open requests by their holders, and of the stops of held requests by place. It repeats
/// what the contract net knows, and is built anew after a restore.</summary>
internal sealed class Holdings
{
    private readonly FleetPlan plan;
    private readonly Dictionary<int, int> holders = [];
    private readonly Dictionary<int, List<int>> requests = [];
    private readonly PointTree stops;

    /// <summary>An index without open requests.</summary>
    public Holdings(FleetPlan plan)
    {
        this.plan = plan;
        stops = new(plan.Requests.SelectMany(r => new[] { (r.Pickup ?? r.Delivery).Place, r.Delivery.Place }));
        for (var stop = 0; stop < 2 * plan.Requests.Count; stop++)
        {
            stops.SetShown(stop, false);
        }
    }

    /// <summary>The open requests of a vehicle, or of <see cref="AuctionState.Nobody"/>, ascending.</summary>
    public ReadOnlySpan<int> Of(int holder) => CollectionsMarshal.AsSpan(requests.GetValueOrDefault(holder));

    /// <summary>The holder of each stop, from the stop nearest to a place on.</summary>
    public IEnumerable<int> HoldersAround(Vec3 place) => stops.Nearest(place).Select(stop => holders[stop.Point / 2]);

    /// <summary>Records the holder of a request: a vehicle, <see cref="AuctionState.Nobody"/>, or null if the request
    /// is closed.</summary>
    public void Set(int request, int? holder)
    {
        if (holders.Remove(request, out var former))
        {
            requests[former].RemoveAt(requests[former].BinarySearch(request));
        }

        if (holder is { } vehicle)
        {
            holders[request] = vehicle;
            var held = requests.GetValueOrDefault(vehicle) ?? (requests[vehicle] = []);
            held.Insert(~held.BinarySearch(request), request);
        }

        var isHeld = holder is not (null or AuctionState.Nobody);
        stops.SetShown(2 * request, isHeld && plan.Requests[request].Pickup is not null);
        stops.SetShown((2 * request) + 1, isHeld);
    }
}
