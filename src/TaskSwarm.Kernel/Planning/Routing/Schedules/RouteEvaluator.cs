using System.Runtime.CompilerServices;

namespace TaskSwarm.Kernel.Routing.Schedules;

/// <summary>A node that a route visits, with the trip that leads there, and what the evaluator finds for it.</summary>
internal struct Visit
{
    public Node Node;
    public Trip Trip;

    /// <summary>The range that the vehicle gains if this is a charger; null at all other nodes.</summary>
    public Distance? Charge;

    /// <summary>The share by which its trip takes more range than its length; see <see cref="DroneMass"/>.</summary>
    public double Extra;

    /// <summary>The time of set-up and service, or of the turnaround.</summary>
    public Duration Stay;

    /// <summary>Before when its trip may not begin: see <see cref="RouteSegments.Hold"/>, or for a ride.</summary>
    public Instant Release;

    /// <summary>When the visit before is over.</summary>
    public Instant Free;
    public Instant Arrival;
    public Instant Begin;

    /// <summary>The latest start of service; see <see cref="RouteEvaluator.FindLatest()"/>.</summary>
    public Instant Latest;

    /// <summary>The driver's work at <see cref="Free"/>, if breaks follow a <see cref="BreakRule"/>.</summary>
    public WorkClock Clock;

    /// <summary>The break before the trip, with its number among the driver's; it takes no time if there is none.
    /// </summary>
    public BreakWindow Break;
    public int BreakNumber;

    public readonly bool HasBreak => Break.Takes > Duration.Zero || Break.Overlaps;

    /// <summary>When its trip can begin, for a driver who is free at a time.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public readonly Instant AfterBreak(Instant free) =>
        Instant.Max(HasBreak ? Break.BeginFrom(free) + Break.Takes : free, Release);

    /// <summary>The range that a trip takes with the load of the trip to this visit.</summary>
    public readonly Distance RangeFor(Trip trip) =>
        Extra == 0 ? trip.Distance : new Distance(trip.Millimetres + (long)(trip.Millimetres * Extra));
}

/// <summary>
/// Walks a route, and is the truth about it: whether it keeps all rules, when what happens, and what it costs. Call
/// <see cref="Begin"/>, <see cref="Add"/> for each stop, and <see cref="Evaluate(Trip, bool)"/>. It has three
/// files: this one for load, range and cost, and one each for the times and the rules of drivers.
/// </summary>
internal sealed partial class RouteEvaluator
{
    /// <summary>Keeps the years on a missing road from overflowing the cost.</summary>
    private const double MaxCostOfResponse = long.MaxValue / 64;

    private RouteVehicle _vehicle = null!;
    private Visit[] _visits = [];
    private int _count;

    /// <summary>See <see cref="Evaluate(Trip, bool)"/>.</summary>
    private bool _isTrial;
    private bool _isIdle;
    private int _tours;
    private Duration _busy;
    private Rides? _rides;

    /// <summary>The stops and chargers in order; the last visit is the end of the last tour.</summary>
    public ReadOnlySpan<Visit> Visits => _visits.AsSpan(0, _count);

    /// <summary>Whether a delivery of the route has a limit on its ride.</summary>
    public bool HasRides { get; private set; }

    /// <summary>From the start to the end, the ways to chargers included.</summary>
    public Distance Length { get; private set; }

    /// <summary>The load with which the vehicle leaves its start.</summary>
    public LoadVector InitialLoad { get; private set; }

    /// <summary>At least the paid time that a further stop could use up: <see cref="Worked"/> without the driving and
    /// service that are still to come. It is for estimates, and is not the waiting time of the shift.</summary>
    public Duration PaidSlack => Duration.Max(Duration.Zero, Worked - _busy);

    /// <summary>The cost of all tours, of the part that is driven already, of working and driving time, and of the
    /// requests' waits.</summary>
    public long Cost
    {
        get
        {
            if (_isIdle)
            {
                return 0;
            }

            long distance = (_vehicle.Start.Driven + Length.Millimetres) * Spec.CostPerMillimetre;
            long time = Spec.Duty?.CostOf(Worked.Micros, _vehicle.HasRoads ? Driving.Micros : 0) ?? 0;
            return distance + time + (_tours * Spec.FixedCost) + (long)CostOfResponse;
        }
    }

    /// <summary>See <see cref="VehicleSpec.CostPerResponseSecond"/>.</summary>
    public double CostOfResponse
    {
        get
        {
            double cost = 0;
            for (int k = 0; _vehicle.PerResponseMicro > 0 && k < Last; k++)
            {
                ref Visit visit = ref _visits[k];
                cost += _vehicle.CostOfResponse(visit.Node, visit.Begin + visit.Stay);
            }

            return Math.Min(cost, MaxCostOfResponse);
        }
    }

    private VehicleSpec Spec => _vehicle.Spec;

    private ref readonly RouteStart Start => ref _vehicle.Start;

    private int Last => _count - 1;

    public void Begin(RouteVehicle vehicle, int maxStops)
    {
        // The end is one more visit.
        if (_visits.Length <= maxStops)
        {
            _visits = new Visit[maxStops + (maxStops / 2) + 2];
        }

        _vehicle = vehicle;
        _count = 0;
        HasRides = false;
    }

    public void Add(Trip trip, Node node)
    {
        ref Visit visit = ref _visits[_count];
        visit.Node = node;
        visit.Trip = trip;
        visit.Charge = null;
        visit.Extra = 0;
        visit.Release = default;
        HasRides |= node.EndsRide;
        _count++;
    }

    /// <summary>Adds the trip to the end, which an idle vehicle does not make, and walks the route.</summary>
    /// <param name="tripToEnd">From the last stop.</param>
    /// <param name="isTrial">Whether only a feasible route matters, and of that only its cost. Otherwise all times
    /// are found, also those of a route that is late.</param>
    /// <returns>Whether the route keeps all rules.</returns>
    public bool Evaluate(Trip tripToEnd, bool isTrial)
    {
        _isTrial = isTrial;
        _isIdle = _count == 0 && Start.InDepot;
        Add(_isIdle ? default : tripToEnd, _vehicle.End);
        bool fits = KeepsCapacity() && CountStops().IsAllowed;
        if (_isTrial && !fits)
        {
            return false;
        }

        bool isInTime = Drive(out _busy, out bool isInRange);
        if (isInRange || !_vehicle.Charges || (_isTrial && !isInTime))
        {
            return fits && isInTime && isInRange;
        }

        return DriveWithChargers() && fits;
    }

    /// <summary>Evaluates the route of some segments.</summary>
    public bool Evaluate(RouteVehicle vehicle, RouteSegments route, bool isTrial)
    {
        Begin(vehicle, route.Count);
        for (int k = 1; k <= route.Count; k++)
        {
            Add(route.Halts[k].Trip, route.Halts[k].Node);
            _visits[Last].Release = route.Halts[k - 1].Release;
        }

        return Evaluate(route.Halts[route.Count + 1].Trip, isTrial);
    }

    /// <summary>The index in <see cref="Visits"/> of a stop, or of the end after the last stop.</summary>
    public int VisitOf(int stop)
    {
        int index = stop;
        for (int k = 0; _vehicle.Charges && k <= index; k++)
        {
            if (_visits[k].Charge is not null)
            {
                index++;
            }
        }

        return index;
    }

    /// <summary>The deliveries whose rides are too long, each with the length of its ride.</summary>
    public IEnumerable<(Stop Delivery, Duration Length)> LongRides() =>
        from ride in HasRides ? _rides?.All ?? [] : []
        let length = ride.LengthIn(Visits)
        where length > ride.Limit
        select (_visits[ride.Last].Node.Stop, length);

    private bool IsReload(int index) => index < Last && _visits[index].Node.EndsTour;

    /// <summary>Follows the load, and sets <see cref="InitialLoad"/> and <see cref="Visit.Extra"/>.</summary>
    private bool KeepsCapacity()
    {
        LoadVector capacity = Spec.Capacity;
        LoadVector load = Start.InDepot ? Start.Load + LoadedInDepotFor(0) : Start.Load;
        InitialLoad = load;
        bool fits = load.FitsIn(capacity);
        int first = 0;
        DroneMass? mass = Spec.Mass;
        for (int k = 0; k < Last; k++)
        {
            Node node = _visits[k].Node;
            _visits[k].Extra = mass?.ExtraFor(load) ?? 0;
            if (node.EndsTour)
            {
                // Any other load that is still aboard has missed its delivery.
                fits &= load == CollectedIn(first, k);
                first = k + 1;
                load = LoadedInDepotFor(first);
            }

            load += node.Change;
            fits &= load.IsNonNegative && load.FitsIn(capacity);
        }

        _visits[Last].Extra = mass?.ExtraFor(load) ?? 0;
        return fits;
    }

    private LoadVector LoadedInDepotFor(int firstOfTour)
    {
        LoadVector load = LoadVector.Zero;
        for (int k = firstOfTour; !_visits[k].Node.EndsTour; k++)
        {
            load += _visits[k].Node.FromDepot;
        }

        return load;
    }

    /// <summary>What a tour brings back to the depot.</summary>
    private LoadVector CollectedIn(int first, int reload)
    {
        LoadVector load = first == 0 ? Start.Collected : LoadVector.Zero;
        for (int k = first; k < reload; k++)
        {
            load += _visits[k].Node.Stop.Collected;
        }

        return load;
    }

    /// <summary>Finds the length, the stays and the times; false if a road is missing or a time is not kept.</summary>
    /// <param name="busy">The time of driving and of service, without turnarounds.</param>
    /// <param name="isInRange">Whether the range lasts.</param>
    private bool Drive(out Duration busy, out bool isInRange)
    {
        Node before = _vehicle.Origin;
        Distance rangeUsed = _vehicle.Used;
        bool allTripsExist = true;
        Length = Distance.Zero;
        busy = Duration.Zero;
        isInRange = true;
        _tours = 1;
        for (int k = 0; k < _count; k++)
        {
            ref Visit visit = ref _visits[k];
            Length += visit.Trip.Distance;
            rangeUsed += visit.RangeFor(visit.Trip);
            busy += visit.Trip.Duration;
            allTripsExist &= visit.Trip.Exists;
            isInRange &= rangeUsed <= _vehicle.Range;
            if (IsReload(k))
            {
                visit.Stay = TurnaroundAt(visit.Node, rangeUsed);
                rangeUsed = Distance.Zero;
                _tours++;
            }
            else
            {
                visit.Stay = visit.Node.StayAfter(before);
                busy += visit.Stay;
                rangeUsed -= visit.Charge ?? Distance.Zero;
            }

            before = visit.Node;
        }

        if (_isTrial && !allTripsExist)
        {
            return false;
        }

        // Chargers need the slack that holding a ride back would take.
        bool holdsRides = HasRides && (isInRange || !_vehicle.Charges);
        _rides?.All.Clear();
        return (holdsRides ? FindTimesWithRides() : FindTimes()) && allTripsExist;
    }

    private bool FindTimesWithRides()
    {
        _rides ??= new Rides();
        _rides.Find(Visits, Start.InDepot);
        bool areTripsByHour = Spec.Roads is { DependsOnTime: true };
        if (_isTrial && !areTripsByHour && _rides.IsAnyHopeless(Visits))
        {
            return false;
        }

        return RideDelays.FindTimes(this, _rides, areTripsByHour);
    }

    private Duration TurnaroundAt(Node depot, Distance rangeUsed) => _vehicle.HasRoads
        ? new Duration(Spec.TurnaroundAfter(Distance.Min(rangeUsed, _vehicle.Range).Millimetres))
        : depot.Service;

    /// <summary>Adds chargers where the times without them leave slack.</summary>
    private bool DriveWithChargers()
    {
        FindLatest();
        Visit[] stops = [.. Visits];
        Waypoint[] places = [.. Enumerable.Range(-1, _count + 1).Select(WaypointAt)];
        bool isInRange = false;
        bool KeepsAllRules(ChargingLimits limits) =>
            DriveWith(ChargingPlan.AddChargers(_vehicle, stops, places, limits), out isInRange);
        if ((HasRides && KeepsAllRules(ChargingLimits.InSlack | ChargingLimits.BetweenRides))
            || KeepsAllRules(ChargingLimits.InSlack))
        {
            return true;
        }

        // A vehicle that cannot be in time has to charge all the same. A trial does not try that, so it may miss a rare
        // plan that is in time after all, but it accepts none that a full evaluation refuses.
        if (_isTrial)
        {
            return false;
        }

        bool keepsAll = HasRides && KeepsAllRules(ChargingLimits.BetweenRides);
        return HasRides && isInRange ? keepsAll : KeepsAllRules(ChargingLimits.None);
    }

    private bool DriveWith(List<Visit> visits, out bool isInRange)
    {
        bool hasRides = HasRides;
        Begin(_vehicle, visits.Count);
        HasRides = hasRides;
        visits.CopyTo(_visits);
        _count = visits.Count;
        return Drive(out _, out isInRange) && isInRange;
    }

    /// <summary>Where a visit is on the roads; -1 stands for the start.</summary>
    private Waypoint WaypointAt(int index)
    {
        if (index == Last && (_isIdle || _vehicle.IsOpenEnded))
        {
            index--;
        }

        if (index < 0)
        {
            return _vehicle.WaypointOf(_vehicle.Origin);
        }

        ref Visit visit = ref _visits[index];
        return visit.Charge is null ? _vehicle.WaypointOf(visit.Node) : visit.Node.At;
    }
}
