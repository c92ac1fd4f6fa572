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
    private readonly List<Stop> _stops = [];
    [Transient]
    private readonly DistanceTable? _table;
    [Transient]
    private readonly ITravelModel? _roads;
    [Transient]
    private ServiceSite _origin = null!;
    [Transient]
    private ServiceSite _depot = null!;
    [Transient]
    private ServiceSite _end = null!;
    [Transient]
    private RouteLeg[] _legs = new RouteLeg[16];
    [Transient]
    private LoadVector[] _room = new LoadVector[16];
    [Transient]
    private int _tours = 1;
    [Transient]
    private bool _hasWindows;
    [Transient]
    private DutyTimes _duty;
    [Transient]
    private RoadRoute? _onRoads;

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
        _table = table;
        _roads = vehicle.Roads;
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
    public long ReturnTime => IsDetailed ? _duty.EndTime : _legs[Count].Leave + _legs[Count + 1].Time;

    /// <summary>Whether the current tour has no more stops: the vehicle returns to its depot next.</summary>
    public bool IsTourOver => _stops.Count == 0 || _stops[0].Kind == StopKind.Reload;

    /// <summary>When the vehicle leaves its start: at once, or, if its working time counts, as late as it can without
    /// being back later.</summary>
    public long LeaveTime => IsDetailed ? _duty.LeaveTime : Start.Time;

    /// <summary>The break that is due before the next leg: its number and start; null if there is none.</summary>
    public (int Break, long At)? NextBreak => Vehicle.Duty?.Breaks is null ? null : _duty.NextBreak;

    /// <summary>The charger to which the vehicle drives before its next stop, and the range that it gains there in
    /// millimetres; null if it drives on directly.</summary>
    public (Stop Stop, long Gain)? NextCharge => _onRoads?.NextCharge;

    /// <summary>The stops, for loops that cannot afford an interface call for each.</summary>
    internal ReadOnlySpan<Stop> StopSpan => CollectionsMarshal.AsSpan(_stops);

    /// <summary>Working time that is neither driving nor service, microseconds.</summary>
    internal long Waited => _duty.Waited;

    /// <summary>How much longer the vehicle may drive, microseconds.</summary>
    internal long DrivingLeft => Vehicle.Duty?.MaxDrivingMicros - _duty.Driving ?? DutyRules.Unlimited;

    /// <summary>Whether times are computed stop by stop.</summary>
    private bool IsDetailed => _hasWindows || Vehicle.Duty is not null || Vehicle.Roads is not null;

    private bool IsOverDuty => Vehicle.Duty is { } rules && (_duty.Duty > rules.MaxDutyMicros || DrivingLeft < 0);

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
        other.StopSpan.CopyTo(CollectionsMarshal.AsSpan(_stops));
        Array.Copy(other._legs, _legs, other.Count + 2);
        Array.Copy(other._room, _room, other.Count + 1);
        Vehicle = other.Vehicle;
        _depot = other._depot;
        _end = other._end;
        Start = other.Start;
        _origin = other._origin;
        _tours = other._tours;
        _hasWindows = other._hasWindows;
        _duty = other._duty;
        Version = other.Version;
        Length = other.Length;
        Cost = other.Cost;
        IsFeasible = other.IsFeasible;
        if (Vehicle.Roads is not null)
        {
            (_onRoads ??= new RoadRoute(this)).CopyFrom(other._onRoads!);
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
            Duty = !IsOverDuty ? Vehicle.Duty : Vehicle.Duty! with
            {
                MaxDutyMicros = Math.Max(Vehicle.Duty.MaxDutyMicros, _duty.Duty),
                MaxDrivingMicros = Vehicle.Duty.MaxDrivingMicros - Math.Min(0, DrivingLeft),
            },
        });
    }

    /// <summary>Index of the first late stop, Count if only the return is late or the duty too long, or -1.</summary>
    public int FirstLate() => Enumerable.Range(0, Count).FirstOrDefault(
        k => BeginOf(k) > _stops[k].Window.Due, ReturnTime > Vehicle.Shift.Due || IsOverDuty ? Count : -1);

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
        StopKind kind = StopKind.Delivery;
        if (request.IsCollected)
        {
            kind = StopKind.Collection;
        }
        else if (isLoadedInDepot)
        {
            kind = StopKind.DropOff;
        }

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
        int before = Count;
        RemoveAll(id => id == request);
        return Count < before;
    }

    /// <summary>Removes all stops of the chosen requests.</summary>
    public void RemoveAll(Func<int, bool> isChosen)
    {
        _stops.RemoveAll(stop => isChosen(stop.Request.Id));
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

    /// <summary>Whether a tour ends and another begins at an index; false at <see cref="Count"/>.</summary>
    internal bool IsReloadAt(int index) => _tours > 1 && index < Count && _stops[index].Kind == StopKind.Reload;

    private long Way(ServiceSite from, ServiceSite to) =>
        _table is null ? Vehicle.Way(from.Place, to.Place) : _table.Way(from.Node, to.Node);

    private ServiceSite SiteAt(Vec3 place) => new(place, TimeWindow.Always, 0, _table?.NumberOf(place) ?? -1);

    void IRestorable.OnRestored()
    {
        if (_roads is not null)
        {
            Vehicle = Vehicle with { Roads = _roads };
        }

        NoteTours();
        StartFrom(Start);
    }

    /// <summary>Notes whether there are several tours, which <see cref="Reschedule"/> counts, and stops with several
    /// windows.</summary>
    private void NoteTours()
    {
        _tours = _stops.Exists(static s => s.Kind == StopKind.Reload) ? 2 : 1;
        _hasWindows = _stops.Exists(static s => s.Site.Windows is not null);
    }

    /// <summary>Recomputes the whole schedule: linear in the number of stops.</summary>
    private void Reschedule()
    {
        if (_tours > 1)
        {
            _tours = Tours.DropEmpty(_stops, Start.InDepot);
        }

        int n = _stops.Count;
        Grow(n + 2);
        ReadOnlySpan<Stop> stops = StopSpan;
        LoadVector load = LoadAtStart(stops);
        LoadVector capacity = Vehicle.Capacity;
        _room[0] = capacity - load;
        bool fits = _room[0].IsNonNegative;
        bool isFeasible = true;
        _legs[0].At = _table is null ? 0 : _origin.Node;
        _legs[0].Leave = Start.Time;
        Length = 0;
        long driven = Start.Driven;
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
                fits &= load == Tours.CollectedIn(stops[..(k - 1)], Start.Collected);
                isFeasible &= driven + Length <= Vehicle.RangeMillimetres;
                load = Tours.LoadFor(stops[k..]);
                driven = -Length;
            }

            load += stop.Change;
            _room[k] = capacity - load;
            isFeasible &= begin <= site.Window.Due;
            fits &= load.IsNonNegative && _room[k].IsNonNegative;
            from = site;
        }

        if (Vehicle.Roads is not null)
        {
            IsFeasible = ScheduleOnRoads() && fits;
            return;
        }

        long end = Arrive(n + 1, from, _end);
        if (IsIdle && Vehicle.End is not null)
        {
            // It leaves its depot only if it gets a stop.
            Length = 0;
            _legs[1].Length = 0;
            _legs[1].Time = 0;
            end = Start.Time;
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

    /// <summary>Replaces the lengths, times and cost of straight lines by those of roads.</summary>
    /// <returns>Whether all limits but the capacity are respected.</returns>
    private bool ScheduleOnRoads()
    {
        _onRoads ??= new RoadRoute(this);
        bool isFeasible = _onRoads.Schedule(_origin, _end, _legs, out _duty);
        Length = _onRoads.Length;
        Cost = IsIdle ? 0 : _onRoads.Cost + (Start.Driven * Vehicle.CostPerMillimetre) + (_tours * Vehicle.FixedCost);
        return isFeasible && _duty.AllowsStops(Vehicle, 0);
    }

    /// <summary>Replaces the times of the schedule by exact ones, and adds the cost of working time.</summary>
    private void Detail()
    {
        long busy = _legs[Count + 1].Time;
        for (int k = 1; k <= Count; k++)
        {
            busy += _legs[k].Time + (IsReloadAt(k - 1) ? 0 : _legs[k].Service);
        }

        DutySchedule schedule = ScheduleWith(null, -1, null, -1);
        IsFeasible &= schedule.Compute(Vehicle, Start);
        schedule.FindLatest(Vehicle.Shift.Due);
        _duty = DutyTimes.Of(this, schedule, busy);
        IsFeasible &= _duty.AllowsStops(Vehicle, 0);
        Cost += Vehicle.Duty?.CostOf(_duty.Worked) ?? 0;
        for (int k = 0; k < Count; k++)
        {
            _legs[k + 1].Leave = schedule.BeginOf(k) + _legs[k + 1].Service;
            _legs[k + 1].Latest = schedule.LatestOf(k);
        }
    }

    /// <summary>Sets the leg to a site; returns the arrival time.</summary>
    private long Arrive(int index, ServiceSite from, ServiceSite to)
    {
        ref RouteLeg leg = ref _legs[index];
        leg.At = _table is null ? index : to.Node;
        leg.Length = Way(from, to);
        leg.Time = Vehicle.TravelMicros(leg.Length);
        leg.Ready = to.Window.Ready;
        leg.Service = to.ServiceMicros;
        Length += leg.Length;
        return _legs[index - 1].Leave + leg.Time;
    }

    private LoadVector LoadAtStart(ReadOnlySpan<Stop> stops) =>
        Start.InDepot ? Start.Load + Tours.LoadFor(stops) : Start.Load;

    private void Grow(int size)
    {
        if (_legs.Length < size)
        {
            int capacity = Math.Max(size, 2 * _legs.Length);
            Array.Resize(ref _legs, capacity);
            Array.Resize(ref _room, capacity);
        }
    }
}
