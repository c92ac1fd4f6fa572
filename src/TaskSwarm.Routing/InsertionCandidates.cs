using System.Runtime.CompilerServices;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Routing.Schedules;

namespace TaskSwarm.Routing;

/// <summary>A position for a request.</summary>
/// <param name="Estimate">What it costs by its segments; treated as a lower bound.</param>
/// <param name="Vehicle">The route's vehicle.</param>
/// <param name="Pickup">The halt after which the pickup goes.</param>
/// <param name="Delivery">The halt after which the delivery goes.</param>
/// <param name="IsOwnTour">Whether the request gets a tour of its own there.</param>
internal readonly record struct Position(double Estimate, int Vehicle, int Pickup, int Delivery, bool IsOwnTour);

/// <summary>Collects the most promising positions of a request in several routes. Segments test each in constant time.
/// This is the search's innermost loop.</summary>
internal sealed class InsertionCandidates(RoutingModel model, RandomStream random)
{
    /// <summary>On average one in so many positions is overlooked (a blink), which varies the repairs of a ruin. It is
    /// the rate of Christiaens and Vanden Berghe (2020).</summary>
    private const int BlinkEvery = 100;

    private readonly PositionSieve _sieve = new();
    private Position[] _found = new Position[64];
    private int _count;
    private int _untilBlink = BlinkEvery;

    // The request.
    private Node _pickup = null!;
    private Node _delivery = null!;
    private KeptPlace _inEarlierPlan;
    private int _maxInRoute;
    private Duration _maxRide;

    /// <summary>See <see cref="PlanTerms.Departures"/>.</summary>
    private TimeWindow _departure;

    /// <summary>What is aboard on the way to the delivery, and what stays aboard after it.</summary>
    private LoadVector _carried;
    private LoadVector _collected;

    /// <summary>What a position may cost.</summary>
    private double _maxCost;

    // The route that is being scanned.
    private SearchRoute _route = null!;
    private int _firstOfRoute;

    /// <summary>What any position in it costs more: for starting the vehicle, and for leaving a kept plan.</summary>
    private double _surcharge;

    /// <summary>What a position in it may cost without the surcharge.</summary>
    private double _maxDetourCost;

    /// <summary>Begins with a request, for which some positions in each route that cost less than a limit are wanted.
    /// </summary>
    public void Begin(int request, double limit, int maxInRoute)
    {
        TransportRequest wanted = model.Requests[request];
        _pickup = model.Nodes[RoutingModel.PickupOf(request)];
        _delivery = model.Nodes[RoutingModel.DeliveryOf(request)];
        _inEarlierPlan = model.KeptAt[RoutingModel.DeliveryOf(request)];
        _carried = wanted.IsCollected ? LoadVector.Zero : wanted.Load;
        _collected = wanted.Kept;
        _maxRide = new Duration(wanted.MaxRideMicros ?? 0);
        _departure = model.Departures?[RoutingModel.DeliveryOf(request)] ?? TimeWindow.Always;
        _count = 0;
        _maxCost = limit;
        _maxInRoute = maxInRoute;
    }

    public void Scan(SearchRoute route, bool addsTours)
    {
        SearchVehicle vehicle = route.Vehicle;
        if (!vehicle.Spec.IsSkilledFor(_delivery.Stop.Request))
        {
            return;
        }

        _route = route;
        _firstOfRoute = _count;
        _surcharge = (route.IsIdle ? vehicle.Spec.FixedCost + vehicle.CostOfLateStart : 0)
            + (_inEarlierPlan.Exists && _inEarlierPlan.Vehicle != vehicle.Index ? model.MovePrice : 0);
        _maxDetourCost = _maxCost - _surcharge;
        Halt[] halts = route.Halts;
        bool hasPickup = _delivery.Stop.Kind == StopKind.Delivery;
        bool isFromDepot = _delivery.Stop.Kind == StopKind.DropOff;
        for (int first = 0; first <= route.Count; first = halts[first].LastOfTour + 1)
        {
            bool leavesDepot = first > 0 || vehicle.Start.InDepot;
            bool mayJoin = leavesDepot ? MayLeaveWith(first) : !isFromDepot;
            if (mayJoin && hasPickup)
            {
                ScanPairs(first);
            }
            else if (mayJoin && _carried.FitsIn(halts[first].Room))
            {
                ScanSingleStop(first);
            }

            if (addsTours && leavesDepot)
            {
                TryOwnTour(first);
            }
        }

        if (addsTours)
        {
            TryOwnTour(route.Count);
        }
    }

    /// <summary>Takes the position with the lowest estimate, if that is below a cost.</summary>
    public bool TryTake(double below, out Position position)
    {
        int best = 0;
        for (int k = 1; k < _count; k++)
        {
            if (_found[k].Estimate < _found[best].Estimate)
            {
                best = k;
            }
        }

        position = _found[best];
        _found[best] = position with { Estimate = double.PositiveInfinity };
        return _count > 0 && position.Estimate < below;
    }

    /// <summary>Whether the tour that leaves the depot at a halt, and the request, can wait for each other.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool MayLeaveWith(int first) => model.Departures is null
        || (_route.DepartureOf(first) is var tour && _departure.Ready <= tour.Due && tour.Ready <= _departure.Due
            && _departure.Ready <= _route.Halts[first].Tail.LatestRested.Micros);

    /// <summary>A detour from a halt of the tour that begins at another, which may have to wait for the request.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private RouteDetour DetourFrom(int first, int halt)
    {
        var detour = new RouteDetour(_route.Halts[halt]);
        if (_departure.Ready > _route.Halts[first].Head.Leave.Micros && (first > 0 || _route.Vehicle.Start.InDepot))
        {
            detour.Head = HeadAfterWaiting(first, halt);
        }

        return detour;
    }

    private HeadSegment HeadAfterWaiting(int first, int last)
    {
        HeadSegment head = _route.Halts[first].Head.NotBefore(new Instant(_departure.Ready));
        foreach (ref Halt halt in _route.Halts.AsSpan(first + 1, last - first))
        {
            head = head.Then(_route.Vehicle, halt.Trip, halt.Node, halt.Stay, out _);
        }

        return head;
    }

    /// <summary>Tries a request's only stop in the tour that begins at a halt, from the cheapest position on. Most
    /// positions are too dear or too late, which the sieve tells before a segment is built.</summary>
    private void ScanSingleStop(int first)
    {
        if (!_sieve.Sift(_route, first, _delivery, _maxDetourCost))
        {
            return;
        }

        int earliest = _route.FirstWithRoomFor(first, _collected);
        int latest = _route.LastWithRoomFor(first, _carried);
        while (_sieve.TryTake(_maxDetourCost, out int k))
        {
            if (k >= earliest && k <= latest)
            {
                TryDelivery(DetourFrom(first, k), first, k, k);
            }
        }
    }

    /// <summary>Tries the pickup after each halt of the tour that begins at one, and the delivery after each halt from
    /// there on.</summary>
    private void ScanPairs(int first)
    {
        SearchVehicle vehicle = _route.Vehicle;
        Halt[] halts = _route.Halts;
        int place = _delivery.At.Node;
        int firstDelivery = _route.FirstWithRoomFor(first, _collected);
        int last = halts[first].LastOfTour;
        for (int i = first; i <= last && halts[i].Head.Leave <= _pickup.Due; i++)
        {
            RouteDetour detour = DetourFrom(first, i);
            if ((i > first && _route.IsLoadedTogether(i, _pickup)) || !Visit(ref detour, _pickup))
            {
                continue;
            }

            Duration rideLeft = _maxRide;
            for (int k = i; detour.Head.Leave <= _delivery.Due && _carried.FitsIn(halts[k].Room); k++)
            {
                ref Halt next = ref halts[k + 1];
                if (_delivery.EndsRide && vehicle.TripBetween(detour.Last.At.Node, place).Duration > rideLeft)
                {
                    break;
                }

                double cost = vehicle.CostBetween(detour.Last.At.Node, place) + vehicle.CostBetween(place, next.Place);
                if (detour.Cost + cost - next.Cost < _maxDetourCost && k >= firstDelivery)
                {
                    TryDelivery(detour, first, i, k);
                }

                Trip trip = k == i ? vehicle.TripBetween(_pickup.At.Node, next.Place) : next.Trip;
                rideLeft -= trip.Duration + next.Node.Service;
                if (k == last || !detour.Rejoin(vehicle, trip, next) || detour.Cost >= _maxDetourCost)
                {
                    break;
                }
            }
        }
    }

    /// <summary>Kept out of the scans' loops, whose variables then stay in registers.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void TryDelivery(RouteDetour detour, int first, int pickup, int delivery)
    {
        if (Deliver(ref detour) && Rejoin(ref detour, delivery + 1)
            && detour.Distance <= _route.Halts[first].SpareRange
            && _route.AdmitsGoodsOf(_delivery, first, pickup, delivery))
        {
            Consider(detour.Cost, detour.Busy, pickup, delivery, isOwnTour: false);
        }
    }

    /// <summary>Tries a tour for the request alone, before the tour that begins at a halt or after the last.</summary>
    private void TryOwnTour(int halt)
    {
        SearchVehicle vehicle = _route.Vehicle;

        // The smallest unit of cost more lets a place in a tour win over an equally cheap tour of its own.
        var detour = new RouteDetour(_route.Halts[halt]) { Cost = vehicle.Spec.FixedCost + 1 };
        LoadVector capacity = vehicle.Spec.Capacity;
        if (detour.Cost >= _maxDetourCost || !_carried.FitsIn(capacity) || !_collected.FitsIn(capacity))
        {
            return;
        }

        bool isLast = halt == _route.Count;
        if (isLast && !Visit(ref detour, vehicle.Depot))
        {
            return;
        }

        if (model.Departures is not null)
        {
            detour.Head = (isLast ? detour.Head : HeadBeforeHold(halt)).NotBefore(new Instant(_departure.Ready));
        }

        bool isInTime = (_delivery.Stop.Kind != StopKind.Delivery || Visit(ref detour, _pickup))
            && Deliver(ref detour)
            && (isLast || Visit(ref detour, vehicle.Depot))
            && Rejoin(ref detour, halt + 1);
        if (isInTime)
        {
            Consider(detour.Cost, detour.Busy - vehicle.Depot.Service, halt, halt, isOwnTour: true);
        }
    }

    /// <summary>When the vehicle could leave a halt at which a tour begins if it did not wait for that tour's requests.
    /// </summary>
    private HeadSegment HeadBeforeHold(int first)
    {
        ref Halt halt = ref _route.Halts[first];
        return first == 0
            ? HeadSegment.AtStart(_route.Vehicle)
            : _route.Halts[first - 1].Head.Then(_route.Vehicle, halt.Trip, halt.Node, halt.Stay, out _);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool Deliver(ref RouteDetour detour)
    {
        Node before = detour.Last;
        bool isInTime = Visit(ref detour, _delivery);
        if (_route.Vehicle.PerResponseMicro > 0)
        {
            detour.Cost += _route.Vehicle.CostOfResponse(_delivery, detour.Head.Leave);
        }

        if (_delivery.HasLatePrice)
        {
            detour.Cost += _delivery.CostOfLateness(detour.Head.Leave - _delivery.StayAfter(before));
        }

        return isInTime;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool Visit(ref RouteDetour detour, Node node)
    {
        SearchVehicle vehicle = _route.Vehicle;
        return detour.Visit(vehicle, vehicle.TripBetween(detour.Last.At.Node, node.At.Node), node);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool Rejoin(ref RouteDetour detour, int index)
    {
        SearchVehicle vehicle = _route.Vehicle;
        ref Halt halt = ref _route.Halts[index];
        return detour.Rejoin(vehicle, vehicle.TripBetween(detour.Last.At.Node, halt.Place), halt);
    }

    /// <summary>Keeps a feasible position if it is among the cheapest of its route, and tightens the bounds.</summary>
    private void Consider(double cost, Duration busy, int pickup, int delivery, bool isOwnTour)
    {
        // At best, the detour first uses up the time that the driver waits anyway.
        cost += _route.Vehicle.PerWorkingMicro * Duration.Max(Duration.Zero, busy - _route.PaidSlack).Micros;
        if (cost >= _maxDetourCost || Blinks())
        {
            return;
        }

        SortIn(new Position(cost + _surcharge, _route.Vehicle.Index, pickup, delivery, isOwnTour));
        if (_route.Vehicle.HasExactEstimates && !isOwnTour)
        {
            _maxCost = cost + _surcharge;
            _maxDetourCost = cost;
        }
        else if (_count - _firstOfRoute == _maxInRoute)
        {
            _maxDetourCost = Math.Min(_maxDetourCost, _found[_count - 1].Estimate - _surcharge);
        }
    }

    private bool Blinks()
    {
        _untilBlink--;
        if (_untilBlink > 0)
        {
            return false;
        }

        _untilBlink = 1 + random.NextInt(2 * BlinkEvery);
        return true;
    }

    /// <summary>Sorts a position in among those of its route; if they are too many, the dearest gives way,
    /// which is dearer than this one by <see cref="_maxDetourCost"/>.</summary>
    private void SortIn(in Position position)
    {
        if (_count == _found.Length)
        {
            Array.Resize(ref _found, 2 * _count);
        }

        if (_count - _firstOfRoute < _maxInRoute)
        {
            _count++;
        }

        int k = _count - 1;
        while (k > _firstOfRoute && _found[k - 1].Estimate > position.Estimate)
        {
            _found[k] = _found[k - 1];
            k--;
        }

        _found[k] = position;
    }
}
