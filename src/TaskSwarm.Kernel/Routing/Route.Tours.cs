using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Routing;

/// <content>Several tours in one shift.</content>
public sealed partial class Route
{
    /// <summary>Stands where a stop in the depot has no request.</summary>
    private static readonly TransportRequest NoRequest = new(
        -1, "reload", LoadVector.Zero, null, new ServiceSite(Vec3.Zero, TimeWindow.Always, 0));

    /// <summary>Tolerance for ways that are rounded up, since a detour can then seem shorter than the direct
    /// way.</summary>
    private const long SlackMicros = 1_000_000;

    [Transient]
    private int _tours = 1;

    /// <summary>Whether the current tour has no more stops: the vehicle returns to its depot next.</summary>
    public bool IsTourOver => _stops.Count == 0 || _stops[0].Kind == StopKind.Reload;

    /// <summary>
    /// This route with an additional tour for a request that no tour has room for: at the cheapest position before,
    /// between or after the other stops, which keep their order. Ties go to the earliest.
    /// </summary>
    /// <returns>Null if it is not feasible.</returns>
    /// <remarks>Evaluates each position for which there is time in linear time, so it takes much longer than
    /// <see cref="BestInsertion"/>.</remarks>
    public Route? WithTourFor(TransportRequest request)
    {
        ArgumentNullException.ThrowIfNull(request);
        if (!Vehicle.IsSkilledFor(request) || !HasStopsLeftFor(request))
        {
            return null;
        }

        var reload = new Stop(NoRequest, StopKind.Reload, _depot with { ServiceMicros = Vehicle.TurnaroundMicros });
        Stop[] served = request.Pickup is null
            ? [new Stop(request, request.IsCollected ? StopKind.Collection : StopKind.DropOff, request.Delivery)]
            : [PickupOf(request), new Stop(request, StopKind.Delivery, request.Delivery)];
        Route? best = null;
        for (int i = 0; i <= Count; i++)
        {
            if (!(Vehicle.Roads is null ? HasTimeFor(served, i) : HasTimeOnRoadsFor(served, i)))
            {
                continue;
            }

            Stop[] before = [.. _stops[..i]], after = [.. _stops[i..]];
            foreach (Stop[] stops in (Stop[][])
                [
                    [.. before, reload, .. served, .. after],
                    [.. before, .. served, reload, .. after],
                    [.. before, reload, .. served, reload, .. after],
                ])
            {
                // Without a visit to the depot before it, the load would not be aboard.
                var route = new Route(Vehicle, Start, stops, _table);
                bool isLoaded = request.Pickup is not null || request.IsCollected
                    || route.LeavesDepotBefore(route.IndexOf(request.Id));
                best = isLoaded && route.IsFeasible && (best is null || route.Cost < best.Cost) ? route : best;
            }
        }

        return best;
    }

    /// <summary>Whether there is time for stops before the one at an index even without a way to the depot: no position
    /// that this excludes is feasible.</summary>
    private bool HasTimeFor(Stop[] stops, int index)
    {
        Vec3 at = index == 0 ? _origin.Place : _stops[index - 1].Place;
        long time = _legs[index].Leave;
        foreach (Stop stop in stops)
        {
            time = Math.Max(time + Vehicle.TravelMicros(Vehicle.Way(at, stop.Place)), stop.Window.Ready);
            if (time - SlackMicros > stop.Window.Due)
            {
                return false;
            }

            (time, at) = (time + stop.ServiceMicros, stop.Place);
        }

        Vec3 next = index == Count ? Vehicle.LastPlace : _stops[index].Place;
        return time + Vehicle.TravelMicros(Vehicle.Way(at, next)) - SlackMicros <= _legs[index + 1].Latest;
    }

    /// <summary>Whether the tour of the stop at an index begins in the depot and is still to begin.</summary>
    private bool LeavesDepotBefore(int index) =>
        Start.InDepot || (_tours > 1 && _stops.FindIndex(0, index, static s => s.Kind == StopKind.Reload) >= 0);

    /// <summary>Notes whether there are several tours, which <see cref="DropEmptyTours"/> counts, and stops with
    /// several windows.</summary>
    private void NoteTours()
    {
        _tours = _stops.Exists(static s => s.Kind == StopKind.Reload) ? 2 : 1;
        _hasWindows = _stops.Exists(static s => s.Site.Windows is not null);
    }

    /// <summary>Removes visits to the depot that no longer separate two tours.</summary>
    private void DropEmptyTours()
    {
        _tours = 1;
        for (int k = _stops.Count - 1; k >= 0; k--)
        {
            if (_stops[k].Kind != StopKind.Reload)
            {
                continue;
            }

            bool isNeeded = k < _stops.Count - 1
                && (k == 0 ? !Start.InDepot : _stops[k - 1].Kind != StopKind.Reload);
            if (isNeeded)
            {
                _tours++;
            }
            else
            {
                _stops.RemoveAt(k);
            }
        }
    }

    /// <summary>Searches each tour, within its own room and range.</summary>
    private void InsertInTours(ref InsertionSearch search, TransportRequest request)
    {
        for (int first = 0; first <= Count; first++)
        {
            int last = _stops.FindIndex(first, static s => s.Kind == StopKind.Reload);
            last = last < 0 ? Count : last;
            search.Room = Vehicle.RangeMillimetres - (first == 0 ? Start.Driven : 0);
            for (int k = first; k <= last; k++)
            {
                search.Room -= LegTo(k);
            }

            InsertInTour(ref search, request, first, last);
            first = last;
        }
    }
}
