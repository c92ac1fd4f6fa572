using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Routing;

/// <summary>
/// The open part of one vehicle's shift: an ordered list of stops from a start to the depot, with its schedule. A stop
/// of kind <see cref="StopKind.Reload"/> in the depot separates two tours, each with its own load and range. Each
/// stop has an earliest departure and a latest start of service that keeps the rest feasible (forward time slack;
/// Savelsbergh, ORSA J. Computing 4, 1992), so one insertion is checked in constant time, and the cheapest one of a
/// pickup and delivery pair (insertion heuristic; Solomon, Operations Research 35, 1987) in at most quadratic time.
/// </summary>
/// <remarks>Times are whole microseconds, lengths whole millimetres, both rounded up: a feasible route stays feasible
/// with exact arithmetic. Not safe for use by several threads.</remarks>
public sealed partial class Route : IRestorable
{
    /// <summary>Maximum violation of the triangle inequality by rounding up, per insertion, millimetres.</summary>
    private const long RoundingSlack = 4;

    private readonly List<Stop> _stops = [];
    [Transient]
    private readonly DistanceTable? _table;
    [Transient]
    private ServiceSite _origin = null!;
    [Transient]
    private ServiceSite _depot = null!;
    [Transient]
    private ServiceSite _end = null!;
    [Transient]
    private Leg[] _legs = new Leg[16];
    [Transient]
    private LoadVector[] _room = new LoadVector[16];
    [Transient]
    private long[] _toPickup = [];
    [Transient]
    private long[] _toDelivery = [];

    /// <summary>An empty route that starts in the vehicle's depot when its shift begins.</summary>
    public Route(VehicleSpec vehicle)
        : this(vehicle, StartInDepot(vehicle, 0), [])
    {
    }

    /// <summary>A route of given stops, not necessarily feasible: see <see cref="IsFeasible"/>.</summary>
    /// <param name="vehicle">The vehicle.</param>
    /// <param name="start">Place, time and load from which it continues.</param>
    /// <param name="stops">The stops in order.</param>
    /// <param name="table">Distances, if the sites of all requests are numbered by it; otherwise they are
    /// measured.</param>
    public Route(VehicleSpec vehicle, RouteStart start, IEnumerable<Stop> stops, DistanceTable? table = null)
    {
        (_table, _roads) = (table, vehicle.Roads);
        Vehicle = vehicle;
        Reset(start, stops);
    }

    /// <summary>The vehicle's capabilities and costs.</summary>
    public VehicleSpec Vehicle { get; private set; }

    /// <summary>Place, time and load at the start of the open part.</summary>
    public RouteStart Start { get; private set; }

    /// <summary>The stops in order.</summary>
    public IReadOnlyList<Stop> Stops => _stops;

    /// <summary>Number of stops.</summary>
    public int Count => _stops.Count;

    /// <summary>Set by the owner to identify the current stops; a copied route has the same version.</summary>
    public int Version { get; set; }

    /// <summary>Millimetres from the start over all stops to the place where the last tour ends, all tours together; 0
    /// for an empty route in the depot.</summary>
    public long Length { get; private set; }

    /// <summary>Distance cost, the fixed cost of each tour that leaves or has left the depot, and the cost of working
    /// time.</summary>
    public long Cost { get; private set; }

    /// <summary>Whether all time windows, the capacity, the range and the shift are respected.</summary>
    public bool IsFeasible { get; private set; }

    /// <summary>Whether the vehicle is in its depot and has no stops.</summary>
    public bool IsIdle => _stops.Count == 0 && Start.InDepot;

    /// <summary>Load when the vehicle leaves its start: loads aboard and all drop-offs of the route.</summary>
    public LoadVector InitialLoad => Vehicle.Capacity - _room[0];

    /// <summary>Earliest end of the last tour, microseconds.</summary>
    public long ReturnTime => _legs[Count].Leave + _legs[Count + 1].Time;

    /// <summary>The start state of a vehicle in its depot, at the given time or at the start of its shift if that is
    /// later.</summary>
    public static RouteStart StartInDepot(VehicleSpec vehicle, long nowMicros) => new(
        vehicle.Depot, Math.Max(nowMicros, vehicle.Shift.Ready), LoadVector.Zero, Driven: 0, InDepot: true);

    /// <summary>Earliest start of service at a stop, microseconds.</summary>
    public long BeginOf(int index) => _legs[index + 1].Leave - _legs[index + 1].Service;

    /// <summary>Latest start of service at a stop that respects all later windows and the shift.</summary>
    public long LatestOf(int index) => _legs[index + 1].Latest;

    /// <summary>Load when the vehicle leaves a stop.</summary>
    public LoadVector LoadAfter(int index) => Vehicle.Capacity - _room[index + 1];

    /// <summary>Distance from the previous stop (or the start) to a stop, millimetres; at index Count, to the end of
    /// the last tour.</summary>
    public long LegTo(int index) => _legs[index + 1].Length;

    /// <summary>Index of the first stop of a request from <paramref name="from"/> on, or -1.</summary>
    public int IndexOf(int request, int from = 0)
    {
        for (int i = from; i < _stops.Count; i++)
        {
            if (_stops[i].Request.Id == request)
            {
                return i;
            }
        }

        return -1;
    }

    /// <summary>An independent copy with the same start and stops.</summary>
    public Route Copy() => new(Vehicle, Start, _stops, _table);

    /// <summary>Becomes equal to another route with the same distances, without allocation.</summary>
    public void CopyFrom(Route other)
    {
        Grow(other.Count + 2);
        CollectionsMarshal.SetCount(_stops, other.Count);
        CollectionsMarshal.AsSpan(other._stops).CopyTo(CollectionsMarshal.AsSpan(_stops));
        Array.Copy(other._legs, _legs, other.Count + 2);
        Array.Copy(other._room, _room, other.Count + 1);
        (Vehicle, _depot, _end, Start, _origin) =
            (other.Vehicle, other._depot, other._end, other.Start, other._origin);
        (_tours, _hasWindows, _served) = (other._tours, other._hasWindows, other._served);
        (_leaveTime, _worked, _waited, _duty) = (other._leaveTime, other._worked, other._waited, other._duty);
        _nextBreak = other._nextBreak;
        (Version, Length, Cost, IsFeasible) = (other.Version, other.Length, other.Cost, other.IsFeasible);
        if (Vehicle.Roads is not null)
        {
            CopyRoadsFrom(other);
        }
    }

    /// <summary>Replaces start and stops, for instance to restore an earlier plan.</summary>
    public void Reset(RouteStart start, IEnumerable<Stop> stops)
    {
        _stops.Clear();
        _stops.AddRange(stops);
        NoteTours();
        StartFrom(start);
    }

    /// <summary>Recomputes the schedule after a change of the vehicle's speed or shift.</summary>
    public void Retime(VehicleSpec vehicle)
    {
        Vehicle = vehicle;
        StartFrom(Start);
    }

    /// <summary>Moves the start: the vehicle drove on, or time has passed.</summary>
    public void StartFrom(RouteStart start)
    {
        Start = start;
        (_origin, _depot) = (SiteAt(start.Place), SiteAt(Vehicle.Depot));
        _end = Vehicle.End is { } end ? SiteAt(end) : _depot;
        Reschedule();
    }

    /// <summary>Removes the first stop because the vehicle is committed to it, and starts after it.</summary>
    public Stop TakeFirst(RouteStart after)
    {
        Stop first = _stops[0];
        _stops.RemoveAt(0);
        StartFrom(after);
        return first;
    }

    /// <summary>Makes a late plan feasible by extending the window of each stop, and the shift, to the expected time:
    /// late is better than never. Capacity and range are unchanged.</summary>
    public void AllowLateness()
    {
        for (int k = 0; k < _stops.Count; k++)
        {
            ServiceSite site = _stops[k].Site;
            if (BeginOf(k) > site.Window.Due)
            {
                _stops[k] = _stops[k] with { Site = site with { Window = site.Window with { Due = BeginOf(k) } } };
            }
        }

        TimeWindow shift = Vehicle.Shift;
        Retime(Vehicle with
        {
            Shift = shift with { Due = Math.Max(shift.Due, ReturnTime) },
            Duty = IsOverDuty ? Vehicle.Duty! with { MaxDutyMicros = _duty } : Vehicle.Duty,
        });
    }

    /// <summary>Index of the first late stop, Count if only the return is late or the duty too long, or -1.</summary>
    public int FirstLate()
    {
        for (int k = 0; k < _stops.Count; k++)
        {
            if (BeginOf(k) > _stops[k].Window.Due)
            {
                return k;
            }
        }

        return ReturnTime > Vehicle.Shift.Due || IsOverDuty ? _stops.Count : -1;
    }

    /// <summary>Inserts a request at a position that <see cref="BestInsertion"/> returned for this unchanged
    /// route.</summary>
    public void Insert(TransportRequest request, Insertion at)
    {
        ArgumentNullException.ThrowIfNull(request);
        if (!at.IsFeasible)
        {
            throw new ArgumentException($"Request [{request.Name}] has no feasible position here.", nameof(at));
        }

        // The delivery first: its index refers to the stops before the pickup is inserted.
        bool isLoadedInDepot = request.Pickup is null && LeavesDepotBefore(at.DeliveryBefore);
        StopKind kind = request.IsCollected ? StopKind.Collection
            : isLoadedInDepot ? StopKind.DropOff : StopKind.Delivery;
        var delivery = new Stop(request, kind, request.Delivery);
        _stops.Insert(at.DeliveryBefore, delivery);
        if (delivery.Kind == StopKind.Delivery)
        {
            _stops.Insert(at.PickupBefore, PickupOf(request));
        }

        _hasWindows |= HasWindows(request);
        Reschedule();
    }

    /// <summary>Removes a request. Returns false if it has no stop here.</summary>
    public bool Remove(int request)
    {
        if (IndexOf(request) < 0)
        {
            return false;
        }

        RemoveAll(id => id == request);
        return true;
    }

    /// <summary>Removes all stops of the chosen requests.</summary>
    public void RemoveAll(Func<int, bool> isChosen)
    {
        Span<Stop> stops = CollectionsMarshal.AsSpan(_stops);
        int kept = 0;
        foreach (ref readonly Stop stop in stops)
        {
            if (!isChosen(stop.Request.Id))
            {
                stops[kept++] = stop;
            }
        }

        _stops.RemoveRange(kept, stops.Length - kept);
        Reschedule();
    }

    /// <summary>Removes all stops of the chosen requests, unless a feasible route would no longer be: a road past a
    /// stop can be slower than the one through it, and a break can need the stop.</summary>
    /// <returns>Whether they were removed.</returns>
    public bool TryRemoveAll(Func<int, bool> isChosen)
    {
        Stop[]? before = IsFeasible && IsDetailed ? [.. _stops] : null;
        RemoveAll(isChosen);
        if (before is null || IsFeasible)
        {
            return true;
        }

        Reset(Start, before);
        return false;
    }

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
        if (!Vehicle.IsSkilledFor(request) || !HasStopsLeftFor(request))
        {
            return Insertion.None;
        }

        var search = new InsertionSearch(request, Vehicle.RangeMillimetres - Start.Driven - Length)
        {
            IsDetailed = IsDetailed || HasWindows(request),
        };
        if (_tours > 1)
        {
            InsertInTours(ref search, request);
        }
        else
        {
            InsertInTour(ref search, request, 0, Count);
        }

        return search.PickupBefore < 0
            ? Insertion.None
            : new Insertion(
                search.IsDetailed ? search.Cost : CostOf(search.Extra), search.PickupBefore, search.DeliveryBefore);
    }

    /// <summary>Searches the tour whose stops have indices from <paramref name="first"/> to below
    /// <paramref name="last"/>.</summary>
    private void InsertInTour(ref InsertionSearch search, TransportRequest request, int first, int last)
    {
        if (Vehicle.Roads is not null)
        {
            InsertOnRoads(ref search, first, last);
        }
        else if (request.IsCollected)
        {
            InsertCollection(ref search, request.Delivery, first, last);
        }
        else if (request.Pickup is null && LeavesDepotBefore(first))
        {
            InsertDropOff(ref search, request.Delivery, first, last);
        }
        else if (request.Pickup is not null || Vehicle.TurnaroundMicros == 0)
        {
            InsertPair(ref search, request.Pickup ?? _depot, request.Delivery, first, last);
        }
    }

    /// <summary>Tries a load from the depot before each stop: it is aboard from the start, so it must fit beside all
    /// earlier loads of the tour too.</summary>
    private void InsertDropOff(ref InsertionSearch search, ServiceSite delivery, int first, int last)
    {
        if (!search.Load.FitsIn(_room[first]))
        {
            return;
        }

        ReadOnlySpan<long> ways = WaysTo(delivery, ref _toDelivery);
        for (int i = first; i <= last && search.Load.FitsIn(_room[i]); i++)
        {
            ref Leg here = ref _legs[i], next = ref _legs[i + 1];
            long before = ways[here.At], after = ways[next.At];
            Deliver(ref search, i, i, before + after - next.Length, here.Leave, before, after);
        }
    }

    /// <summary>Tries a load for the depot before each stop: it is aboard until the tour ends, so it must fit beside
    /// all later loads of the tour too.</summary>
    private void InsertCollection(ref InsertionSearch search, ServiceSite site, int first, int last)
    {
        int from = last + 1;
        while (from > first && search.Load.FitsIn(_room[from - 1]))
        {
            from--;
        }

        ReadOnlySpan<long> ways = from > last ? [] : WaysTo(site, ref _toDelivery);
        for (int i = from; i <= last; i++)
        {
            ref Leg here = ref _legs[i], next = ref _legs[i + 1];
            long before = ways[here.At], after = ways[next.At];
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
            if (search.IsDetailed && i > first && IsLoadedTogether(_stops[i - 1], pickup))
            {
                continue; // The position before gives the same route.
            }

            ref Leg here = ref _legs[i], next = ref _legs[i + 1];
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

    /// <summary>Whether it makes no difference if a load is fetched before or after another at its place.</summary>
    private static bool IsLoadedTogether(in Stop stop, ServiceSite pickup) =>
        stop.Kind == StopKind.Pickup && stop.Site.Place == pickup.Place
        && stop.Site.ServiceMicros == 0 && pickup.ServiceMicros == 0
        && stop.Site.Window == TimeWindow.Always && pickup.Window == TimeWindow.Always;

    /// <summary>Tries the delivery after each later stop, as long as the load fits aboard until then.</summary>
    /// <param name="search">The search.</param>
    /// <param name="pickup">The pickup goes before the stop with this index.</param>
    /// <param name="last">The delivery goes before the stop with this index at the latest.</param>
    /// <param name="toDelivery">Distances to the delivery.</param>
    /// <param name="pickupExtra">The length that the pickup adds.</param>
    /// <param name="time">Arrival at the stop after the pickup.</param>
    private void DeliverLater(
        ref InsertionSearch search, int pickup, int last, ReadOnlySpan<long> toDelivery, long pickupExtra, long time)
    {
        long before = toDelivery[_legs[pickup + 1].At];
        for (int k = pickup + 1; k <= last; k++)
        {
            ref Leg here = ref _legs[k], next = ref _legs[k + 1];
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
        if (extra >= search.Extra || extra > search.Room)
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

            (search.Extra, search.PickupBefore, search.DeliveryBefore) = (extra, pickup, delivery);
        }
    }

    /// <summary>Increase of the route's cost if it becomes longer by <paramref name="extra"/>.</summary>
    private long CostOf(long extra) => (extra * Vehicle.CostPerMillimetre) + (IsIdle ? Vehicle.FixedCost : 0);

    /// <summary>Distances between a site and the start, the stops and the depot, by <see cref="Leg.At"/>.</summary>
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

    private long Way(ServiceSite from, ServiceSite to) =>
        _table is null ? Vehicle.Way(from.Place, to.Place) : _table.Way(from.Node, to.Node);

    private ServiceSite SiteAt(Vec3 place) => new(place, TimeWindow.Always, 0, _table?.NumberOf(place) ?? -1);

    void IRestorable.OnRestored()
    {
        Vehicle = _roads is null ? Vehicle : Vehicle with { Roads = _roads };
        NoteTours();
        StartFrom(Start);
    }

    /// <summary>Recomputes the whole schedule: linear in the number of stops.</summary>
    private void Reschedule()
    {
        if (_tours > 1)
        {
            DropEmptyTours();
        }

        int n = _stops.Count;
        Grow(n + 2);
        ReadOnlySpan<Stop> stops = CollectionsMarshal.AsSpan(_stops);
        LoadVector load = LoadAtStart(stops), capacity = Vehicle.Capacity;
        _room[0] = capacity - load;
        bool fits = _room[0].IsNonNegative, isFeasible = true;
        (_legs[0].At, _legs[0].Leave) = (_table is null ? 0 : _origin.Node, Start.Time);
        (Length, long driven) = (0, Start.Driven);
        ServiceSite from = _origin;
        for (int k = 1; k <= n; k++)
        {
            ref readonly Stop stop = ref stops[k - 1];
            ServiceSite site = stop.Site;
            long begin = Math.Max(Arrive(k, from, site), site.Window.Ready);
            _legs[k].Leave = begin + site.ServiceMicros;
            if (stop.Kind == StopKind.Reload)
            {
                // What is still aboard then has missed its delivery.
                fits &= load == CollectedBefore(stops[..(k - 1)]);
                isFeasible &= driven + Length <= Vehicle.RangeMillimetres;
                (load, driven) = (LoadFor(stops[k..]), -Length);
            }

            load = stop.Kind is StopKind.Pickup or StopKind.Collection
                ? load + stop.Request.Load
                : load - stop.Request.Load;
            _room[k] = capacity - load;
            isFeasible &= begin <= site.Window.Due;
            fits &= load.IsNonNegative && _room[k].IsNonNegative;
            from = site;
        }

        if (Vehicle.Roads is { } roads)
        {
            IsFeasible = ScheduleOnRoads(roads) && fits;
            return;
        }

        long end = Arrive(n + 1, from, _end);
        if (IsIdle && Vehicle.End is not null)
        {
            // It leaves its depot only if it gets a stop.
            (Length, _legs[1].Length, _legs[1].Time, end) = (0, 0, 0, Start.Time);
        }

        isFeasible &= fits && end <= Vehicle.Shift.Due;
        IsFeasible = isFeasible && driven + Length <= Vehicle.RangeMillimetres;
        Cost = IsIdle ? 0 : ((Start.Driven + Length) * Vehicle.CostPerMillimetre) + (_tours * Vehicle.FixedCost);
        long latest = _legs[n + 1].Latest = Vehicle.Shift.Due;
        for (int k = n; k > 0; k--)
        {
            latest = Math.Min(stops[k - 1].Site.Window.Due, latest - _legs[k + 1].Time - _legs[k].Service);
            _legs[k].Latest = latest;
        }

        if (IsDetailed)
        {
            Detail();
        }
    }

    /// <summary>Sets the leg to a site; returns the arrival time.</summary>
    private long Arrive(int index, ServiceSite from, ServiceSite to)
    {
        ref Leg leg = ref _legs[index];
        leg.At = _table is null ? index : to.Node;
        leg.Length = Way(from, to);
        leg.Time = Vehicle.TravelMicros(leg.Length);
        (leg.Ready, leg.Service) = (to.Window.Ready, to.ServiceMicros);
        Length += leg.Length;
        return _legs[index - 1].Leave + leg.Time;
    }

    private LoadVector LoadAtStart(ReadOnlySpan<Stop> stops) =>
        Start.InDepot ? Start.Load + LoadFor(stops) : Start.Load;

    /// <summary>The loads that are put aboard in the depot for the tour that begins with the first of the
    /// stops.</summary>
    private static LoadVector LoadFor(ReadOnlySpan<Stop> stops)
    {
        LoadVector load = LoadVector.Zero;
        for (int k = 0; k < stops.Length && stops[k].Kind != StopKind.Reload; k++)
        {
            load = stops[k].Kind == StopKind.DropOff ? load + stops[k].Request.Load : load;
        }

        return load;
    }

    /// <summary>The loads that are aboard for the depot when the tour of the last stop ends.</summary>
    private LoadVector CollectedBefore(ReadOnlySpan<Stop> stops)
    {
        LoadVector load = LoadVector.Zero;
        for (int k = stops.Length - 1; k >= 0; k--)
        {
            if (stops[k].Kind == StopKind.Reload)
            {
                return load;
            }

            load = stops[k].Kind == StopKind.Collection ? load + stops[k].Request.Load : load;
        }

        return load + Start.Collected;
    }

    private void Grow(int size)
    {
        if (_legs.Length < size)
        {
            int capacity = Math.Max(size, 2 * _legs.Length);
            Array.Resize(ref _legs, capacity);
            Array.Resize(ref _room, capacity);
        }
    }

    /// <summary>The search for the cheapest position of one request.</summary>
    private struct InsertionSearch(TransportRequest request, long room)
    {
        public readonly LoadVector Load = request.Load;
        public readonly long Ready = request.Delivery.Window.Ready;
        public readonly long Due = request.Delivery.Window.Due;
        public readonly long Service = request.Delivery.ServiceMicros;
        public readonly TransportRequest Request = request;
        public ServiceSite? Pickup;
        public bool IsDetailed;
        public long Cost = long.MaxValue;
        public long Room = room;
        public long Extra = long.MaxValue;
        public int PickupBefore = -1;
        public int DeliveryBefore = -1;
    }

    /// <summary>The start (index 0), a stop (from 1) or the depot (last), with the leg that leads there.</summary>
    private struct Leg
    {
        /// <summary>Index into the distances of <see cref="WaysTo"/>.</summary>
        public int At;

        public long Length;
        public long Time;
        public long Ready;
        public long Service;

        /// <summary>Earliest departure.</summary>
        public long Leave;

        /// <summary>Latest start of service that keeps the rest feasible.</summary>
        public long Latest;
    }
}

/// <summary>The state from which a vehicle continues: the start of the part of its tour that can still be
/// changed.</summary>
/// <param name="Place">Position of the vehicle after its current commitment.</param>
/// <param name="Time">Earliest departure, microseconds.</param>
/// <param name="Load">Load at departure, without drop-offs of the route while still in the depot.</param>
/// <param name="Driven">Distance driven on the tour until then, millimetres.</param>
/// <param name="InDepot">Whether the tour has not begun: loads from the depot can still be put aboard.</param>
public readonly record struct RouteStart(Vec3 Place, long Time, LoadVector Load, long Driven, bool InDepot)
{
    /// <summary>The part of <see cref="Load"/> that stays aboard until the tour ends.</summary>
    public LoadVector Collected { get; init; }

    /// <summary>The range that it has gained at chargers on the tour until then, millimetres.</summary>
    public long Charged { get; init; }

    /// <summary>What the vehicle has done in its shift; null before it first leaves, or if its working time has no
    /// rules.</summary>
    public DutyLog? Duty { get; init; }
}

/// <summary>The cheapest feasible insertion of a request into a route.</summary>
/// <param name="Cost">Increase of the route's cost; <see cref="Impossible"/> if no insertion is feasible.</param>
/// <param name="PickupBefore">The pickup goes before the stop that currently has this index.</param>
/// <param name="DeliveryBefore">The delivery goes before the stop that currently has this index.</param>
public readonly record struct Insertion(long Cost, int PickupBefore, int DeliveryBefore)
{
    /// <summary>The cost of an infeasible insertion.</summary>
    public const long Impossible = long.MaxValue;

    /// <summary>No position is feasible.</summary>
    public static Insertion None => new(Impossible, -1, -1);

    /// <summary>Whether there is a feasible position.</summary>
    public bool IsFeasible => Cost != Impossible;
}

/// <summary>One stop of a route.</summary>
/// <param name="Request">The request served.</param>
/// <param name="Kind">Pickup, delivery, or drop-off of a load from the depot.</param>
/// <param name="Site">Place, time window and service time.</param>
public readonly record struct Stop(TransportRequest Request, StopKind Kind, ServiceSite Site)
{
    /// <summary>Position of the stop.</summary>
    public Vec3 Place => Site.Place;

    /// <summary>Time window for the start of service.</summary>
    public TimeWindow Window => Site.Window;

    /// <summary>Service time, microseconds.</summary>
    public long ServiceMicros => Site.ServiceMicros;

    /// <summary>Change of the load by the service: negative for a delivery.</summary>
    public LoadVector Change => Kind is StopKind.Pickup or StopKind.Collection ? Request.Load : -Request.Load;
}

/// <summary>The kind of service at a stop.</summary>
public enum StopKind
{
    /// <summary>A load is picked up; its delivery comes later on the same route.</summary>
    Pickup,

    /// <summary>A load picked up on this tour is delivered.</summary>
    Delivery,

    /// <summary>A load taken aboard in the depot is delivered.</summary>
    DropOff,

    /// <summary>The vehicle is in its depot between two tours, where it gets its next loads and its range back. The
    /// stop belongs to no request.</summary>
    Reload,

    /// <summary>The only stop of a request to which nothing is brought; see
    /// <see cref="TransportRequest.IsCollected"/>.</summary>
    Collection,

    /// <summary>The vehicle charges on its way; see <see cref="Route.NextCharge"/>. No route lists such a
    /// stop.</summary>
    Charge,
}

/// <summary>The distances between places for one kind of vehicle, for searches that try very many
/// insertions.</summary>
public sealed class DistanceTable
{
    private readonly Dictionary<Vec3, int> _numbers = [];
    private readonly int _count;
    private readonly long[] _ways;

    /// <summary>Measures all distances.</summary>
    /// <param name="places">The places, all different; a place's number is its index.</param>
    /// <param name="vehicle">Any vehicle with the same detour.</param>
    public DistanceTable(IReadOnlyList<Vec3> places, VehicleSpec vehicle)
    {
        int n = _count = places.Count;
        _ways = new long[n * n];
        for (int from = 0; from < n; from++)
        {
            _numbers.Add(places[from], from);
            for (int to = 0; to < from; to++)
            {
                _ways[(from * n) + to] = _ways[(to * n) + from] = vehicle.Way(places[from], places[to]);
            }
        }
    }

    /// <summary>The number of a place, which sites have as <see cref="ServiceSite.Node"/>.</summary>
    public int NumberOf(Vec3 place) => _numbers[place];

    /// <summary>Distance between two places in millimetres, by their numbers.</summary>
    public long Way(int from, int to) => _ways[(from * _count) + to];

    /// <summary>Distances in millimetres from a place to each place, by number.</summary>
    public ReadOnlySpan<long> From(int place) => _ways.AsSpan(place * _count, _count);
}
