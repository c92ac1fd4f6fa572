using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Routing;

/// <content>Insertion of requests. The search is the innermost loop of all routing, so it reads the schedule's arrays
/// directly instead of being an object of its own.</content>
public sealed partial class Route
{
    /// <summary>Maximum violation of the triangle inequality by rounding up, per insertion, millimetres.</summary>
    private const long RoundingSlack = 4;

    /// <summary>Tolerance for travel times that are rounded up, microseconds.</summary>
    private const long RoundingMicros = 1000;

    /// <summary>Tolerance for ways that are rounded up, since a detour can then seem shorter than the direct
    /// way.</summary>
    private const long SlackMicros = 1_000_000;

    [Transient]
    private long[] _toPickup = [];
    [Transient]
    private long[] _toDelivery = [];
    [Transient]
    private DutySchedule? _schedule;

    /// <summary>Whether the load has a pickup before its delivery: always, except for depot loads before the vehicle
    /// leaves, and for requests with a single stop.</summary>
    public bool IsFetched(TransportRequest request) =>
        request.Pickup is not null || (!Start.InDepot && !request.IsCollected);

    /// <summary>The pickup of a request by this vehicle. On tour, a depot load is picked up like any other, at the
    /// vehicle's depot, unless loading takes time there: then it needs a tour of its own.</summary>
    public Stop PickupOf(TransportRequest request) => new(request, StopKind.Pickup, request.Pickup ?? _depot);

    /// <summary>The delivery of a request by this vehicle: a drop-off if it need not be fetched; its only stop if
    /// nothing is delivered.</summary>
    public Stop DeliveryOf(TransportRequest request) => new(
        request,
        request.IsCollected ? StopKind.Collection : IsFetched(request) ? StopKind.Delivery : StopKind.DropOff,
        request.Delivery);

    /// <summary>The cheapest feasible position of a request; ties go to the earliest. Feasible means that all time
    /// windows, capacity, range and the shift are respected on the whole route, and that the vehicle has the
    /// skills.</summary>
    public Insertion BestInsertion(TransportRequest request)
    {
        if (!Vehicle.IsSkilledFor(request))
        {
            return Insertion.None;
        }

        var search = new InsertionSearch(request, Vehicle.RangeMillimetres - Start.Driven - Length)
        {
            IsDetailed = IsDetailed || HasWindows(request),
        };
        if (_tours > 1)
        {
            InsertInTours(ref search);
        }
        else
        {
            InsertInTour(ref search, 0, Count);
        }

        return search.PickupBefore < 0
            ? Insertion.None
            : new Insertion(
                search.IsDetailed ? search.Cost : CostOf(search.Extra), search.PickupBefore, search.DeliveryBefore);
    }

    /// <summary>This route with one more request, in one of its tours or, if none has room, in an additional
    /// one.</summary>
    /// <returns>Null if it is not feasible.</returns>
    public Route? With(TransportRequest request)
    {
        Insertion at = BestInsertion(request);
        if (!at.IsFeasible)
        {
            return WithTourFor(request);
        }

        Route longer = Copy();
        longer.Insert(request, at);
        return longer;
    }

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
        if (!Vehicle.IsSkilledFor(request) || !_duty.AllowsStops(Vehicle, 1) || Vehicle.HasOneTour)
        {
            return null;
        }

        ServiceSite turnaround = _depot with { ServiceMicros = Vehicle.TurnaroundMicros };
        var reload = new Stop(Tours.NoRequest, StopKind.Reload, turnaround);
        Stop[] served = request.Pickup is null
            ? [new Stop(request, request.IsCollected ? StopKind.Collection : StopKind.DropOff, request.Delivery)]
            : [PickupOf(request), new Stop(request, StopKind.Delivery, request.Delivery)];
        Route? best = null;
        for (int i = 0; i <= Count; i++)
        {
            if (!(Vehicle.Roads is null ? HasTimeFor(served, i) : _onRoads!.HasTimeFor(served, i)))
            {
                continue;
            }

            Stop[] before = [.. _stops[..i]];
            Stop[] after = [.. _stops[i..]];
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
                if (isLoaded && route.IsFeasible && (best is null || route.Cost < best.Cost))
                {
                    best = route;
                }
            }
        }

        return best;
    }

    /// <summary>
    /// This route with a request in place of less important ones: of the single requests whose place is enough, the
    /// least important one gives way, and of several such the one with the cheapest route. If no single one is enough,
    /// all less important ones do, as far as they do not fit in again.
    /// </summary>
    /// <param name="request">The request.</param>
    /// <param name="mayGiveWay">Whether a request, by its number, can leave the route.</param>
    /// <returns>Null if it is not feasible.</returns>
    public Route? InPlaceOfOthers(TransportRequest request, Func<int, bool> mayGiveWay)
    {
        ArgumentNullException.ThrowIfNull(request);
        ArgumentNullException.ThrowIfNull(mayGiveWay);
        TransportRequest[] lesser =
        [
            .. _stops.Where(s => s.Kind != StopKind.Reload).Select(s => s.Request)
                .Where(r => r.Priority < request.Priority && mayGiveWay(r.Id))
                .DistinctBy(r => r.Id).OrderBy(r => r.Priority).ThenBy(r => r.Id),
        ];
        Route? best = lesser.GroupBy(r => r.Priority)
            .Select(equal => equal.Select(r => Without([r.Id]).With(request)).OfType<Route>().MinBy(r => r.Cost))
            .FirstOrDefault(route => route is not null);

        return best ?? (lesser.Length > 1 ? InPlaceOfAll(request, lesser) : null);
    }

    private Route? InPlaceOfAll(TransportRequest request, TransportRequest[] lesser) => lesser.Reverse().Aggregate(
        Without([.. lesser.Select(r => r.Id)]).With(request), (route, other) => route?.With(other) ?? route);

    private Route Without(int[] requests)
    {
        Route shorter = Copy();
        shorter.RemoveAll(requests.Contains);
        return shorter;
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

            time += stop.ServiceMicros;
            at = stop.Place;
        }

        Vec3 next = index == Count ? Vehicle.LastPlace : _stops[index].Place;
        return time + Vehicle.TravelMicros(Vehicle.Way(at, next)) - SlackMicros <= _legs[index + 1].Latest;
    }

    /// <summary>Whether the tour of the stop at an index begins in the depot and is still to begin.</summary>
    internal bool LeavesDepotBefore(int index) =>
        Start.InDepot || (_tours > 1 && _stops.FindIndex(0, index, static s => s.Kind == StopKind.Reload) >= 0);

    private static bool HasWindows(TransportRequest request) =>
        request.Delivery.Windows is not null || request.Pickup?.Windows is not null;

    /// <summary>The stops of the shift, with those of a request before two indices; -1 for none.</summary>
    internal int StopsWith(TransportRequest request, int pickup, int delivery)
    {
        int stops = Start.Duty?.Stops ?? 0;
        Vec3? door = Start.Duty?.AtDoor > 0 ? Start.Place : null;
        for (int k = 0; k <= Count && Vehicle.Duty?.MaxStops < int.MaxValue; k++)
        {
            stops += k == pickup && !HasOneStop(request, k) ? Vehicle.StopsFor(PickupOf(request), ref door) : 0;
            stops += k == delivery ? Vehicle.StopsFor(DeliveryOf(request), ref door) : 0;
            stops += k < Count ? Vehicle.StopsFor(_stops[k], ref door) : 0;
        }

        return stops;
    }

    /// <summary>A pickup and a delivery add at most four stops: each can part the orders of a door.</summary>
    internal bool HasStopsLeftFor(TransportRequest request, int pickup, int delivery) =>
        _duty.AllowsStops(Vehicle, 4) || StopsWith(request, pickup, delivery) <= Vehicle.Duty!.MaxStops;

    /// <summary>Searches each tour, within its own room and range.</summary>
    private void InsertInTours(ref InsertionSearch search)
    {
        for (int first = 0; first <= Count; first++)
        {
            int last = _stops.FindIndex(first, static s => s.Kind == StopKind.Reload);
            if (last < 0)
            {
                last = Count;
            }

            search.Room = Vehicle.RangeMillimetres - (first == 0 ? Start.Driven : 0);
            for (int k = first; k <= last; k++)
            {
                search.Room -= LegTo(k);
            }

            InsertInTour(ref search, first, last);
            first = last;
        }
    }

    /// <summary>Searches the tour whose stops have indices from <paramref name="first"/> to below
    /// <paramref name="last"/>.</summary>
    private void InsertInTour(ref InsertionSearch search, int first, int last)
    {
        TransportRequest request = search.Request;
        LoadVector kept = request.Kept;
        search.FirstDelivery = kept == LoadVector.Zero ? first : last + 1;
        while (search.FirstDelivery > first && kept.FitsIn(_room[search.FirstDelivery - 1]))
        {
            search.FirstDelivery--;
        }

        if (Vehicle.Roads is not null)
        {
            _onRoads!.Insert(ref search, _room, first, last);
        }
        else if (HasOneStop(request, first))
        {
            InsertStop(ref search, request.Delivery, first, last);
        }
        else if (request.Pickup is not null || Vehicle.TurnaroundMicros == 0)
        {
            InsertPair(ref search, request.Pickup ?? _depot, request.Delivery, first, last);
        }
    }

    /// <summary>Whether a request needs no pickup in the tour that begins at an index.</summary>
    internal bool HasOneStop(TransportRequest request, int first) =>
        request.IsCollected || (request.Pickup is null && LeavesDepotBefore(first));

    /// <summary>Tries the only stop of a request before each stop. A load from the depot is aboard from the start, so
    /// it must fit beside all earlier loads of the tour too.</summary>
    private void InsertStop(ref InsertionSearch search, ServiceSite delivery, int first, int last)
    {
        if (!search.Load.FitsIn(_room[first]) || search.FirstDelivery > last)
        {
            return;
        }

        ReadOnlySpan<long> ways = WaysTo(delivery, ref _toDelivery);
        for (int i = first; i <= last && search.Load.FitsIn(_room[i]); i++)
        {
            ref RouteLeg here = ref _legs[i];
            ref RouteLeg next = ref _legs[i + 1];
            long before = ways[here.At];
            long after = ways[next.At];
            Deliver(ref search, i, i, before + after - next.Length, here.Leave, before, after);
        }
    }

    /// <summary>Tries a pickup and a delivery within one tour, before the stops from <paramref name="first"/> to
    /// <paramref name="last"/>.</summary>
    private void InsertPair(
        ref InsertionSearch search, ServiceSite pickup, ServiceSite delivery, int first, int last)
    {
        search.Pickup = pickup;
        ReadOnlySpan<long> toPickup = WaysTo(pickup, ref _toPickup);
        ReadOnlySpan<long> toDelivery = WaysTo(delivery, ref _toDelivery);
        long between = Way(pickup, delivery);
        long lastLeave = search.Due - Vehicle.TravelMicros(between) - pickup.ServiceMicros;
        long lastBegin = Math.Min(pickup.Window.Due, lastLeave);
        for (int i = first; i <= last; i++)
        {
            if (search.IsDetailed && i > first && InsertionSearch.IsLoadedTogether(_stops[i - 1], pickup))
            {
                continue; // The position before gives the same route.
            }

            ref RouteLeg here = ref _legs[i];
            ref RouteLeg next = ref _legs[i + 1];
            if (here.Leave > lastBegin)
            {
                break; // Later positions have later departures still.
            }

            long before = toPickup[here.At];
            long begin = Math.Max(here.Leave + Vehicle.TravelMicros(before), pickup.Window.Ready);
            if (begin > lastBegin || !search.Load.FitsIn(_room[i]))
            {
                continue;
            }

            long left = begin + pickup.ServiceMicros;
            long after = toDelivery[next.At];
            Deliver(ref search, i, i, before + between + after - next.Length, left, between, after);

            // By the triangle inequality the delivery does not shorten the route.
            long extra = before + toPickup[next.At] - next.Length;
            if (i < last && extra - RoundingSlack < search.Extra)
            {
                DeliverLater(ref search, i, last, toDelivery, extra, left + Vehicle.TravelMicros(toPickup[next.At]));
            }
        }
    }

    /// <summary>Tries the delivery after each stop from <paramref name="pickup"/> on, as long as the load fits aboard.
    /// The pickup adds <paramref name="pickupExtra"/> to the length, and the vehicle reaches the stop after it at
    /// <paramref name="time"/>.</summary>
    private void DeliverLater(
        ref InsertionSearch search, int pickup, int last, ReadOnlySpan<long> toDelivery, long pickupExtra, long time)
    {
        long before = toDelivery[_legs[pickup + 1].At];
        for (int k = pickup + 1; k <= last; k++)
        {
            ref RouteLeg here = ref _legs[k];
            ref RouteLeg next = ref _legs[k + 1];
            time = Math.Max(time, here.Ready);
            if (time > here.Latest || !search.Load.FitsIn(_room[k]))
            {
                return;
            }

            time += here.Service;
            if (time > search.Due)
            {
                return;
            }

            long after = toDelivery[next.At];
            Deliver(ref search, pickup, k, pickupExtra + before + after - next.Length, time, before, after);
            before = after;
            time += next.Time;
        }
    }

    /// <summary>Notes a delivery between two stops if it is feasible and adds less length than the best so
    /// far.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Deliver(
        ref InsertionSearch search, int pickup, int delivery, long extra, long leave, long before, long after)
    {
        if (extra >= search.Extra || extra > search.Room || delivery < search.FirstDelivery)
        {
            return;
        }

        long begin = Math.Max(leave + Vehicle.TravelMicros(before), search.Ready);
        if (begin <= search.Due
            && begin + search.Service + Vehicle.TravelMicros(after) <= _legs[delivery + 1].Latest)
        {
            if (search.IsDetailed)
            {
                TryInDetail(ref search, pickup, delivery, extra);
                return;
            }

            search.Extra = extra;
            search.PickupBefore = pickup;
            search.DeliveryBefore = delivery;
        }
    }

    /// <summary>Increase of the route's cost if it becomes longer by <paramref name="extra"/>.</summary>
    internal long CostOf(long extra) => (extra * Vehicle.CostPerMillimetre) + (IsIdle ? Vehicle.FixedCost : 0);

    /// <summary>Distances from a site to the start, the stops and the end, by <see cref="RouteLeg.At"/>.</summary>
    private ReadOnlySpan<long> WaysTo(ServiceSite site, ref long[] measured)
    {
        if (_table is not null)
        {
            return _table.From(site.Node);
        }

        if (measured.Length < _legs.Length)
        {
            measured = new long[_legs.Length];
        }

        measured[0] = Vehicle.Way(_origin.Place, site.Place);
        for (int k = 1; k <= _stops.Count; k++)
        {
            measured[k] = Vehicle.Way(_stops[k - 1].Site.Place, site.Place);
        }

        measured[_stops.Count + 1] = Vehicle.Way(_end.Place, site.Place);
        return measured;
    }

    /// <summary>Notes an insertion if it is feasible and costs less than the best so far. The checks before have only
    /// excluded positions that cannot be.</summary>
    private void TryInDetail(ref InsertionSearch search, int pickup, int delivery, long extra)
    {
        DutyRules? rules = Vehicle.Duty;
        long direct = CostOf(extra);
        long busy = Vehicle.TravelMicros(Math.Max(0, extra)) + search.Service - RoundingMicros;
        if (rules is not null && direct + rules.CostOf(Math.Max(0, busy - _duty.Waited)) >= search.Cost)
        {
            return;
        }

        DutySchedule schedule = ScheduleWith(search.Pickup, pickup, search.Request.Delivery, delivery);
        if (!HasStopsLeftFor(search.Request, pickup, delivery) || !schedule.Compute(Vehicle, Start, isTrial: true))
        {
            return;
        }

        long cost = direct + (rules is null ? 0 : rules.CostOf(schedule.Worked) - rules.CostOf(_duty.Worked));
        if (cost < search.Cost)
        {
            search.Cost = cost;
            search.PickupBefore = pickup;
            search.DeliveryBefore = delivery;

            // Longer ways cost more, whatever the working time.
            long most = cost - CostOf(0);
            search.Extra = (most / Vehicle.CostPerMillimetre) + 1 + RoundingSlack;
        }
    }

    /// <summary>The stops, with a pickup and a delivery before those at two indices; -1 for none.</summary>
    private DutySchedule ScheduleWith(ServiceSite? fetched, int pickup, ServiceSite? brought, int delivery)
    {
        DutySchedule schedule = _schedule ??= new DutySchedule();
        schedule.Clear();
        ServiceSite at = _origin;
        bool isNew = false;
        for (int k = 0; k <= Count; k++)
        {
            if (k == pickup && fetched is not null)
            {
                schedule.Add(fetched, Vehicle.TravelMicros(Way(at, fetched)), isReload: false);
                at = fetched;
                isNew = true;
            }

            if (k == delivery && brought is not null)
            {
                schedule.Add(brought, Vehicle.TravelMicros(Way(at, brought)), isReload: false);
                at = brought;
                isNew = true;
            }

            ServiceSite next = k < Count ? _stops[k].Site : _end;
            long travel = isNew ? Vehicle.TravelMicros(Way(at, next)) : _legs[k + 1].Time;
            schedule.Add(next, travel, IsReloadAt(k));
            at = next;
            isNew = false;
        }

        return schedule;
    }
}
