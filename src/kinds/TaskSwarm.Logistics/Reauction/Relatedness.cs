using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Logistics.Reauction;

/// <summary>
/// Neighbour lists: for a stop of a request all requests by distance of their nearest stop (after Shaw 1998). The
/// first is always the request itself. A list is made when it is first needed, since a short session needs few.
/// </summary>
/// <param name="requests">The requests of a session.</param>
/// <param name="limit">Most entries of a list.</param>
internal sealed class Relatedness(IReadOnlyList<TransportRequest> requests, int limit)
{
    private readonly Dictionary<(int Request, Vec3 Place), int[]> _near = [];

    /// <summary>The requests near the pickup or the delivery of a request, nearest first.</summary>
    public IReadOnlyList<int> Around(TransportRequest request, bool delivery)
    {
        Vec3 place = (delivery ? request.Delivery : request.Pickup ?? request.Delivery).Place;
        if (!_near.TryGetValue((request.Id, place), out int[]? near))
        {
            near = [.. requests.OrderBy(r => (r.Id == request.Id ? -1 : NearestStop(r, place), r.Id))
                .Take(limit).Select(r => r.Id)];
            _near.Add((request.Id, place), near);
        }

        return near;
    }

    private static long NearestStop(TransportRequest request, Vec3 place) => Math.Min(
        VehicleSpec.StraightWay(place, request.Delivery.Place),
        VehicleSpec.StraightWay(place, (request.Pickup ?? request.Delivery).Place));
}
