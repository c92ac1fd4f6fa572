using System.Runtime.CompilerServices;
using TaskSwarm.Kernel.Routing.Queues;

namespace TaskSwarm.Kernel.Routing.Schedules;

/// <summary>One visit of a route: the node, the trip that leads there, and the times that the evaluator computes.
/// </summary>
internal struct Visit
{
    public Node Node;
    public Trip Trip;

    /// <summary>The range that the vehicle gains if this is a charger; null at all other nodes.</summary>
    public Distance? Charge;

    /// <summary>The extra range that the trip consumes, as a fraction of its length; see <see cref="DroneMass"/>.
    /// </summary>
    public double Extra;

    /// <summary>The time of set-up and service, or of the turnaround.</summary>
    public Duration Stay;

    /// <summary>The time to charge in the depot, at the end of a tour.</summary>
    public Duration Recharge;

    /// <summary>The earliest allowed start of the trip, set by <see cref="RouteSegments.Hold"/> or to keep a ride time
    /// limit.</summary>
    public Instant Release;

    /// <summary>The time at which the previous visit ends.</summary>
    public Instant Free;
    public Instant Arrival;
    public Instant Begin;

    /// <summary>The arrival if the vehicle leaves as late as it plans to.</summary>
    public Instant Reached;

    /// <summary>The latest start of service; see <see cref="RouteEvaluator.FindLatest()"/>.</summary>
    public Instant Latest;

    /// <summary>The driver's work since the last break, at the time <see cref="Free"/>; used only under a
    /// <see cref="BreakRule"/>.</summary>
    public WorkClock Clock;

    /// <summary>The break before the trip, with a duration of zero if there is none. <see cref="BreakNumber"/> is its
    /// index among the driver's breaks.</summary>
    public BreakWindow Break;
    public int BreakNumber;

    public readonly bool HasBreak => Break.Takes > Duration.Zero || Break.Overlaps;

    /// <summary>The earliest start of the trip, after the break and the release, if the driver is free at
    /// <paramref name="free"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public readonly Instant AfterBreak(Instant free) =>
        Instant.Max(HasBreak ? Break.BeginFrom(free) + Break.Takes : free, Release);

    /// <summary>The range that a trip consumes with the load that is aboard on the way to this visit.</summary>
    public readonly Distance RangeFor(Trip trip) =>
        Extra == 0 ? trip.Distance : new Distance(trip.Millimetres + (long)(trip.Millimetres * Extra));
}

/// <summary>The authoritative evaluation of a route: whether it keeps all rules, the times of its visits, and its cost.
/// Call <see cref="Begin"/>, <see cref="Add"/> for each stop, and <see cref="Evaluate(Trip, bool)"/>. This file covers
/// load, range and cost; two more files cover the times and the rules for drivers.</summary>
internal sealed partial class RouteEvaluator
{
    /// <summary>Caps the costs of response times and lateness, which the ten-year travel time of a missing road would
    /// otherwise overflow.</summary>
    private const double MaxCostOfTimes = long.MaxValue / 64;

    private RouteVehicle _vehicle = null!;
    private PlaceCalendar? _calendar;
    private Visit[] _visits = [];
    private int _count;

    /// <summary>Whether the current evaluation may stop at the first violation; see <see cref="Evaluate(Trip, bool)"/>.
    /// </summary>
    private bool _isTrial;
    private bool _isIdle;
    private int _tours;
    private Duration _busy;
    private PendingRideTimeLimits? _rides;
    private GoodsAboard? _goods;
    private bool _hasGoods;

    /// <summary>The stops and chargers in order; the last visit is the end of the last tour.</summary>
    public ReadOnlySpan<Visit> Visits => _visits.AsSpan(0, _count);

    /// <summary>Whether any delivery on the route has a ride time limit.</summary>
    public bool HasRides { get; private set; }

    /// <summary>Whether any stop on the route may be late at a price.</summary>
    public bool HasLatePrices { get; private set; }

    /// <summary>The route's length from its start to its end, including detours to chargers.</summary>
    public Distance Length { get; private set; }

    /// <summary>The load with which the vehicle leaves its start.</summary>
    public LoadVector InitialLoad { get; private set; }

    /// <summary>An upper bound on the paid waiting time that an inserted stop could use up: <see cref="Worked"/> minus
    /// the remaining driving and service. Meant for estimates; it is not the shift's actual waiting time.</summary>
    public Duration PaidSlack => Duration.Max(Duration.Zero, Worked - _busy);

    /// <summary>The route's total cost: distance (including the part already driven), fixed costs of tours, working and
    /// driving time, and the requests' response times and lateness.</summary>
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
            return distance + time + (_tours * Spec.FixedCost) + (long)CostOfResponse + (long)CostOfLateness;
        }
    }

    /// <summary>The cost of the requests' response times; see <see cref="VehicleSpec.CostPerResponseSecond"/>.
    /// </summary>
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

            return Math.Min(cost, MaxCostOfTimes);
        }
    }

    /// <summary>See <see cref="ServiceSite.CostPerLateSecond"/>.</summary>
    public double CostOfLateness
    {
        get
        {
            double cost = 0;
            for (int k = 0; HasLatePrices && k < Last; k++)
            {
                cost += _visits[k].Node.CostOfLateness(_visits[k].Begin);
            }

            return Math.Min(cost, MaxCostOfTimes);
        }
    }

    private VehicleSpec Spec => _vehicle.Spec;

    private ref readonly RouteStart Start => ref _vehicle.Start;

    private int Last => _count - 1;

    private RouteTurns Turns => new(_vehicle, _calendar!, Visits);

    public void Begin(RouteVehicle vehicle, int maxStops)
    {
        // The end of the route needs one more visit than there are stops.
        if (_visits.Length <= maxStops)
        {
            _visits = new Visit[maxStops + (maxStops / 2) + 2];
        }

        _vehicle = vehicle;
        _calendar = vehicle.Calendar;
        _count = 0;
        HasRides = false;
        HasLatePrices = false;
        _hasGoods = false;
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
        HasLatePrices |= node.HasLatePrice;
        _hasGoods |= node.HasGoods;
        _count++;
    }

    /// <summary>Adds the trip to the route's end, which an idle vehicle does not make, and evaluates the route.
    /// </summary>
    /// <param name="tripToEnd">The trip from the last stop to the route's end.</param>
    /// <param name="isTrial">If true, the evaluation stops at the first violation, and only the cost of a feasible
    /// route is valid. If false, all times are computed, even for a late route.</param>
    /// <returns>Whether the route keeps all rules.</returns>
    public bool Evaluate(Trip tripToEnd, bool isTrial)
    {
        _isTrial = isTrial;
        _isIdle = _count == 0 && Start.InDepot;
        Add(_isIdle ? default : tripToEnd, _vehicle.End);
        bool fits = KeepsCapacity() && CountStops().IsAllowed && (!_hasGoods || KeepsGoodsApart());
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

    /// <summary>Evaluates the route that a <see cref="RouteSegments"/> instance holds.</summary>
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

    /// <summary>How much longer the vehicle may wait at a visit without exceeding its duty time, or the limit of a ride
    /// that is under way.</summary>
    public Duration SlackOfLimitsAt(int index)
    {
        long slack = Math.Min(TimeWindow.Latest, (Spec.Duty?.MaxDutyMicros ?? long.MaxValue) - OnDuty.Micros);
        foreach (Ride ride in HasRides ? _rides?.All ?? [] : [])
        {
            if ((ride.IsFromDepot ? ride.First : ride.First + 1) <= index && index <= ride.Last)
            {
                slack = Math.Min(slack, (ride.Limit - ride.LengthIn(Visits)).Micros);
            }
        }

        return new Duration(slack);
    }

    private bool IsReload(int index) => index < Last && _visits[index].Node.EndsTour;

    /// <summary>Tracks the load along the route, and returns whether it always fits. Sets <see cref="InitialLoad"/> and
    /// <see cref="Visit.Extra"/>.</summary>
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
                // At the end of a tour only collected loads may be aboard; any other load has missed its delivery.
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

    private bool KeepsGoodsApart()
    {
        _goods ??= new GoodsAboard();
        _goods.Begin(Start);
        foreach (ref Visit visit in _visits.AsSpan(0, Last))
        {
            _goods.Add(visit.Node);
        }

        return _goods.Finish();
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

    /// <summary>The collected load that a tour brings back to the depot.</summary>
    private LoadVector CollectedIn(int first, int reload)
    {
        LoadVector load = first == 0 ? Start.Collected : LoadVector.Zero;
        for (int k = first; k < reload; k++)
        {
            load += _visits[k].Node.Stop.Collected;
        }

        return load;
    }

    /// <summary>Computes the length, the stays and the times; false if a road is missing or a time constraint is
    /// violated.</summary>
    /// <param name="busy">The time of driving and of service, without turnarounds.</param>
    /// <param name="isInRange">Whether the vehicle's range suffices.</param>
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
            visit.Recharge = _calendar is null ? Duration.Zero : RechargeAt(k, rangeUsed);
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

        // If chargers will be added next, rides are not delayed yet: the chargers need that slack.
        bool holdsRides = HasRides && (isInRange || !_vehicle.Charges);
        _rides?.All.Clear();
        return (holdsRides ? FindTimesWithRides() : FindTimes()) && allTripsExist;
    }

    private bool FindTimesWithRides()
    {
        _rides ??= new PendingRideTimeLimits();
        _rides.Find(Visits, Start.InDepot);
        bool areTripsByHour = Spec.Roads is { DependsOnTime: true };
        if (_isTrial && !areTripsByHour && _rides.IsAnyTooLongWithoutWaits(Visits))
        {
            return false;
        }

        return RideLimitScheduler.FindTimes(this, _rides, areTripsByHour);
    }

    private Duration TurnaroundAt(Node depot, Distance rangeUsed) => _vehicle.HasRoads
        ? new Duration(Spec.TurnaroundAfter(Distance.Min(rangeUsed, _vehicle.Range).Millimetres))
        : depot.Service;

    private Duration RechargeAt(int index, Distance rangeUsed) =>
        IsReload(index) || (index == Last && !_isIdle && Spec is { End: null, IsOpenEnded: false })
            ? new Duration(Spec.ChargingFor(Distance.Min(rangeUsed, _vehicle.Range).Millimetres))
            : Duration.Zero;

    /// <summary>Inserts charging stops where the schedule without them has slack, and evaluates the route again.
    /// </summary>
    private bool DriveWithChargers()
    {
        FindLatest();
        Visit[] stops = [.. Visits];
        Waypoint[] places = [.. Enumerable.Range(-1, _count + 1).Select(WaypointAt)];
        bool isInRange = false;
        bool KeepsAllRules(ChargingLimits limits) =>
            DriveWith(ChargingStopPlanner.AddChargers(_vehicle, stops, places, limits), out isInRange);
        if ((HasRides && KeepsAllRules(ChargingLimits.InSlack | ChargingLimits.BetweenRides))
            || KeepsAllRules(ChargingLimits.InSlack))
        {
            return true;
        }

        // A vehicle that cannot be on time must still charge. A trial skips this fallback, so it may miss a rare
        // punctual plan, but it never accepts a plan that a full evaluation rejects.
        if (_isTrial)
        {
            return false;
        }

        bool keepsAll = HasRides && KeepsAllRules(ChargingLimits.BetweenRides);
        return HasRides && isInRange ? keepsAll : KeepsAllRules(ChargingLimits.None);
    }

    private bool DriveWith(List<Visit> visits, out bool isInRange)
    {
        (bool, bool) rules = (HasRides, HasLatePrices);
        Begin(_vehicle, visits.Count);
        (HasRides, HasLatePrices) = rules;
        visits.CopyTo(_visits);
        _count = visits.Count;
        return Drive(out _, out isInRange) && isInRange;
    }

    /// <summary>The location of a visit in the travel model; index -1 stands for the route's start.</summary>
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
