using System.ComponentModel;
using System.Runtime.InteropServices;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Routing.Queues;
using TaskSwarm.Kernel.Routing.Schedules;

namespace TaskSwarm.Kernel.Routing;

/// <summary>The remaining part of one vehicle's shift: an ordered list of stops from a start to the depot, with its
/// schedule. A stop of kind <see cref="StopKind.Reload"/> in the depot separates two tours, each with its own load and
/// range. Each change recomputes the schedule, in time linear in the number of stops.</summary>
/// <remarks>Times are whole microseconds, lengths whole millimetres, both rounded up: a feasible route stays feasible
/// with exact arithmetic. Not safe for use by several threads.</remarks>
public sealed partial class Route : IRestorable
{
    private readonly List<Stop> _stops = [];

    /// <summary>The vehicle's travel model. Snapshots omit the model, so it is given back to the vehicle after a
    /// restore.</summary>
    [Transient]
    private readonly ITravelModel? _roads;
    [Transient]
    private readonly RouteEvaluator _schedule = new();
    [Transient]
    private readonly List<Node> _nodes = [];
    [Transient]
    private RouteVehicle _vehicle = null!;

    /// <summary>An empty route that starts in the vehicle's depot when its shift begins.</summary>
    public Route(VehicleSpec vehicle)
        : this(vehicle, StartInDepot(vehicle, 0), [])
    {
    }

    /// <summary>A route of given stops, not necessarily feasible: see <see cref="IsFeasible"/>.</summary>
    /// <param name="vehicle">The vehicle.</param>
    /// <param name="start">The place, time and load from which the vehicle continues.</param>
    /// <param name="stops">The stops in order.</param>
    /// <param name="table">Has no effect: a route measures the same distances itself.</param>
    public Route(VehicleSpec vehicle, RouteStart start, IEnumerable<Stop> stops, DistanceTable? table = null)
    {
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

    /// <summary>Distance cost, the fixed cost of each tour that leaves or has left the depot, and the costs of
    /// working time and of lateness.</summary>
    public long Cost { get; private set; }

    /// <summary>The part of <see cref="Cost"/> for stops that are late at a price.</summary>
    public long CostOfLateness => (long)_schedule.CostOfLateness;

    /// <summary>Whether all time windows, the capacity, the range and the shift are respected.</summary>
    public bool IsFeasible { get; private set; }

    /// <summary>Whether no goods are aboard together that must be kept apart.</summary>
    public bool AreGoodsApart => Segments.AreGoodsApart;

    /// <summary>Whether the vehicle is in its depot and has no stops.</summary>
    public bool IsIdle => _stops.Count == 0 && Start.InDepot;

    /// <summary>Load when the vehicle leaves its start: loads aboard and all drop-offs of the route.</summary>
    public LoadVector InitialLoad => _schedule.InitialLoad;

    /// <summary>Earliest end of the last tour, microseconds.</summary>
    public long ReturnTime => _schedule.Return.Micros;

    /// <summary>Whether the current tour has no more stops: the vehicle returns to its depot next.</summary>
    public bool IsTourOver => _stops.Count == 0 || _stops[0].Kind == StopKind.Reload;

    /// <summary>When the vehicle leaves its start, microseconds: at once, or, if working time matters, as late as
    /// possible without returning later. The vehicle also waits if that keeps a ride within its time limit.</summary>
    public long LeaveTime => Instant.Max(_schedule.Departure, _schedule.Visits[0].Release).Micros;

    /// <summary>The break that is due before the next leg: its number and start; null if there is none.</summary>
    public (int Break, long At)? NextBreak => _schedule.Visits[0] is { HasBreak: true } next
        ? (next.BreakNumber, next.Break.BeginFrom(_schedule.Departure).Micros)
        : null;

    /// <summary>The charger to which the vehicle drives before its next stop, and the range that it gains there in
    /// millimetres; null if it drives on directly.</summary>
    public (Stop Stop, long Gain)? NextCharge =>
        _schedule.Visits[0] is { Charge: { } gain } next ? (next.Node.Stop, gain.Millimetres) : null;

    /// <summary>The turn at a shared place that the vehicle has at the end of its next leg; null for none.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public PlaceStay? NextStay => Vehicle.Calendar is { } calendar
        && new RouteTurns(_vehicle, calendar, _schedule.Visits).First is { Exists: true } turn
        ? new PlaceStay(turn.Key, turn.Begin.Micros, turn.Length.Micros)
        : null;

    /// <summary>When the vehicle can leave its depot after its turn at a dock; otherwise the time of its start.
    /// Microseconds.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public long ReadyTime => _schedule.Ready.Micros;

    /// <summary>The start state of a vehicle that is loaded in its depot. Loading begins at the given time, or at the
    /// start of the shift if that is later.</summary>
    public static RouteStart StartInDepot(VehicleSpec vehicle, long nowMicros) => new(
        vehicle.Depot, Math.Max(nowMicros, vehicle.Shift.Ready) + vehicle.LoadingMicros, LoadVector.Zero, Driven: 0,
        InDepot: true)
    {
        Charged = -vehicle.UsedAtStartMillimetres,
    };

    /// <summary>Earliest start of service at a stop, microseconds.</summary>
    public long BeginOf(int index) => _schedule.Visits[_schedule.VisitOf(index)].Begin.Micros;

    /// <summary>Latest start of service at a stop that respects all later windows and the shift.</summary>
    public long LatestOf(int index)
    {
        _schedule.FindLatest();
        return _schedule.Visits[_schedule.VisitOf(index)].Latest.Micros;
    }

    /// <summary>Load when the vehicle leaves a stop.</summary>
    public LoadVector LoadAfter(int index) => Vehicle.Capacity - Insertions.Segments.Halts[index + 1].Room;

    /// <summary>Distance from the previous stop (or the start) to a stop, millimetres; at index Count, to the end of
    /// the last tour.</summary>
    public long LegTo(int index)
    {
        int first = index == 0 ? 0 : _schedule.VisitOf(index - 1) + 1;
        long length = 0;
        foreach (Visit visit in _schedule.Visits[first..(_schedule.VisitOf(index) + 1)])
        {
            length += visit.Trip.Millimetres;
        }

        return length;
    }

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

    /// <summary>The route's stays at shared places; none if its vehicle has no calendar.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public PlaceItinerary Itinerary()
    {
        List<PlaceStay> stays = [];
        StayList.Fill(stays, _vehicle, _schedule);
        return new PlaceItinerary(Vehicle.Name, [.. stays]);
    }

    /// <summary>The same stops, timed by another calendar or by none.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public Route TimedBy(PlaceCalendar? calendar) =>
        calendar is null && Vehicle.Calendar is null ? this : new(Vehicle with { Calendar = calendar }, Start, _stops);

    /// <summary>An independent copy with the same start and stops.</summary>
    public Route Copy() => new(Vehicle, Start, _stops);

    /// <summary>Copies the version, vehicle, start and stops of another route into this route.</summary>
    public void CopyFrom(Route other)
    {
        Version = other.Version;
        if (other != this)
        {
            CopyWithout(other, []);
        }
    }

    /// <summary>Copies the vehicle, start and stops of another route, leaving out the stops of the given requests.
    /// </summary>
    internal void CopyWithout(Route other, ReadOnlySpan<int> requests)
    {
        Vehicle = other.Vehicle;
        Start = other.Start;
        _vehicle = other._vehicle;
        _stops.Clear();
        _nodes.Clear();
        foreach (Node node in other._nodes)
        {
            if (!requests.Contains(node.Stop.Request.Id))
            {
                _stops.Add(node.Stop);
                _nodes.Add(node);
            }
        }

        Reschedule();
    }

    /// <summary>Replaces start and stops, for instance to restore an earlier plan.</summary>
    public void Reset(RouteStart start, IEnumerable<Stop> stops)
    {
        _stops.Clear();
        _stops.AddRange(stops);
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
        if (_vehicle?.Spec.Roads != Vehicle.Roads)
        {
            _nodes.Clear();
        }

        if (!ReferenceEquals(_vehicle?.Spec, Vehicle) || _vehicle.Start != start)
        {
            _vehicle = new RouteVehicle(Vehicle, start);
        }

        Start = start;
        Reschedule();
    }

    /// <summary>Removes and returns the first stop, to which the vehicle is now committed. The route then starts from
    /// <paramref name="after"/>.</summary>
    public Stop TakeFirst(RouteStart after)
    {
        Stop first = _stops[0];
        _stops.RemoveAt(0);
        _nodes.RemoveAt(0);
        StartFrom(after);
        return first;
    }

    /// <summary>Makes a late plan feasible by extending time windows, ride limits and the shift to the expected times,
    /// so that stops are served late rather than never. Capacity and range are unchanged.</summary>
    public void AllowLateness()
    {
        for (int k = 0; k < _stops.Count; k++)
        {
            ServiceSite site = _stops[k].Site;
            if (BeginOf(k) > site.Deadline)
            {
                _stops[k] = _stops[k] with { Site = site.WithDeadline(BeginOf(k)) };
            }
        }

        foreach ((Stop delivery, Duration length) in _schedule.LongRides())
        {
            int k = _stops.FindLastIndex(stop => stop.Request.Id == delivery.Request.Id);
            _stops[k] = _stops[k] with { Request = delivery.Request with { MaxRideMicros = length.Micros } };
        }

        TimeWindow shift = Vehicle.Shift;
        Retime(Vehicle with
        {
            Shift = shift with { Due = Math.Max(shift.Due, ReturnTime) },
            Duty = _schedule.KeepsLimits() ? Vehicle.Duty : _schedule.ExtendedLimits(),
        });
    }

    /// <summary>The index of the first late stop, or else of the first delivery that exceeds its ride limit. Returns
    /// <see cref="Count"/> if only the return is late or a duty limit is exceeded, and -1 if nothing is late.</summary>
    public int FirstLate()
    {
        for (int k = 0; k < Count; k++)
        {
            if (BeginOf(k) > _stops[k].Site.Deadline)
            {
                return k;
            }
        }

        if (_schedule.HasRides && _schedule.LongRides().Select(ride => ride.Delivery).ToArray() is [var first, ..])
        {
            return _stops.IndexOf(first);
        }

        return ReturnTime <= Vehicle.Shift.Due && _schedule.KeepsLimits() ? -1 : Count;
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

    /// <summary>Removes all stops of the chosen requests, unless that would make a feasible route infeasible: the
    /// direct road can be slower than the road through a stop, and a break may need the stop.</summary>
    /// <returns>Whether the stops were removed.</returns>
    public bool TryRemoveAll(Func<int, bool> isChosen)
    {
        bool wasFeasible = IsFeasible;
        Stop[] before = [.. _stops];
        RemoveAll(isChosen);
        if (IsFeasible || !wasFeasible)
        {
            return true;
        }

        Reset(Start, before);
        return false;
    }

    void IRestorable.OnRestored()
    {
        Vehicle.RestoreRoads(_roads);
        Retime(Vehicle);
    }

    private void Reschedule()
    {
        Tours.DropEmpty(_stops, Start.InDepot);
        UpdateNodes();
        IsFeasible = Evaluate();
        Length = _schedule.Length.Millimetres;
        Cost = _schedule.Cost;
        _hasSegments = false;
    }

    /// <summary>Brings the nodes in line with the stops. Most changes insert or remove only a few stops, so the other
    /// stops' nodes are reused.</summary>
    private void UpdateNodes()
    {
        const int Lookahead = 8;
        ReadOnlySpan<Stop> stops = CollectionsMarshal.AsSpan(_stops);
        for (int k = 0; k < _stops.Count; k++)
        {
            int old = k;
            int end = Math.Min(_nodes.Count, k + Lookahead);
            while (old < end && !_nodes[old].IsOf(stops[k]))
            {
                old++;
            }

            if (old == end)
            {
                _nodes.Insert(k, _vehicle.NodeOf(_stops[k]));
            }
            else if (old > k)
            {
                _nodes.RemoveRange(k, old - k);
            }
        }

        _nodes.RemoveRange(_stops.Count, _nodes.Count - _stops.Count);
    }

    private bool Evaluate()
    {
        _schedule.Begin(_vehicle, _nodes.Count);
        Node at = _vehicle.Origin;
        Instant leave = _vehicle.StartTime;
        foreach (Node node in _nodes)
        {
            Trip trip = _vehicle.TripBetween(at, node, leave);
            _schedule.Add(trip, node);
            Duration stay = node.StayAfter(at);
            leave = node.BeginAt(leave + trip.Duration, stay) + stay;
            at = node;
        }

        return _schedule.Evaluate(_vehicle.TripBetween(at, _vehicle.End, leave), isTrial: false);
    }
}
