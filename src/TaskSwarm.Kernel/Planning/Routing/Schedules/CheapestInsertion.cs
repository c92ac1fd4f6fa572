using System.Runtime.CompilerServices;

namespace TaskSwarm.Kernel.Routing.Schedules;

/// <summary>Finds the cheapest position of a request in a route (Solomon, Operations Research 35, 1987).
/// <see cref="RouteSegments"/> rule out infeasible positions and estimate the cost of the others; the
/// <see cref="RouteEvaluator"/> then tries these in the order of their estimates. A position is given by the halts (the
/// start or existing stops) after which the request's stops are inserted.</summary>
internal sealed class CheapestInsertion
{
    /// <summary>The minimum number of feasible positions per tour that are evaluated if the estimates are not lower
    /// bounds.</summary>
    private const int MinTrials = 4;

    /// <summary>The maximum number of positions tried per tour for a vehicle that charges. Each trial needs a search
    /// for chargers, and if the shortest detours fail, longer ones seldom fit.</summary>
    private const int MaxChargedTrials = 12;

    /// <summary>Stands for an infinite distance in millimetres, but is small enough not to overflow in sums.</summary>
    private const long Unreachable = long.MaxValue / 4;

    private readonly RouteEvaluator _trial = new();
    private readonly List<(long Estimate, int Pickup, int Delivery)> _untried = [];
    private RouteVehicle _vehicle = null!;
    private RouteEvaluator _current = null!;

    /// <summary>Whether the segments cover all rules and costs, so that no position needs a trial evaluation.</summary>
    private bool _estimatesAreExact;

    /// <summary>Whether estimates are treated as lower bounds. In rare cases a position costs less than its estimate,
    /// if the new stop is a shortcut in a matrix or moves a paid break; trying all positions to catch these would take
    /// too long.</summary>
    private bool _estimatesAreBounds;
    private Node? _pickup;
    private Node _delivery = null!;
    private Insertion _best;

    /// <summary>For straight-line travel: a cache of the distance from each halt to the delivery; -1 until measured.
    /// </summary>
    private long[] _waysToDelivery = [];

    /// <summary>For straight-line travel: for each halt, the smallest detour of inserting the delivery after any later
    /// halt of the tour.</summary>
    private long[] _laterDeliveries = [];

    public RouteSegments Segments { get; } = new();

    private Halt[] Halts => Segments.Halts;

    /// <summary>Builds the segments of a route that <paramref name="current"/> has already evaluated.</summary>
    public void Prepare(RouteVehicle vehicle, RouteEvaluator current, List<Node> nodes)
    {
        _vehicle = vehicle;
        _current = current;
        _estimatesAreBounds = vehicle.HasFixedTrips;

        // A bid is exact to the unit, and the price of driving time is rounded for the whole route.
        _estimatesAreExact = vehicle.HasFixedTrips && vehicle.SegmentsKnowRules && !vehicle.HasMaxStops
            && vehicle.PerDrivingMicro == 0 && !current.HasRides && !current.HasLatePrices;
        Segments.Begin(vehicle, nodes.Count);
        foreach (Node node in nodes)
        {
            Segments.Add(TripAfter(Segments.Count, node), node);
        }

        Segments.Finish(TripAfter(Segments.Count, vehicle.End));
    }

    /// <summary>The cheapest feasible position of a request.</summary>
    /// <param name="request">The request.</param>
    /// <param name="pickup">The request's pickup stop; for a depot load, the stop that a vehicle on tour would make at
    /// the depot.</param>
    /// <param name="limit">Positions that cost this much or more are ignored.</param>
    public Insertion Find(TransportRequest request, Stop pickup, long limit)
    {
        _best = Insertion.None with { Cost = limit };
        if (_waysToDelivery.Length < Halts.Length)
        {
            _waysToDelivery = new long[Halts.Length];
            _laterDeliveries = new long[Halts.Length];
        }

        _waysToDelivery.AsSpan(0, Segments.Count + 2).Fill(-1);
        for (int first = 0; first <= Segments.Count; first = Halts[first].LastOfTour + 1)
        {
            bool leavesDepot = first > 0 || _vehicle.Start.InDepot;
            if (request.IsCollected || (request.Pickup is null && leavesDepot))
            {
                _pickup = null;
                _delivery = _vehicle.NodeOf(Tours.LastStopOf(request));
                ScanSingleStop(first);
            }
            else if (request.Pickup is not null || _vehicle.Spec.TurnaroundMicros == 0)
            {
                // A vehicle on tour picks up a depot load like any other load, unless loading takes time in the depot.
                _pickup = _vehicle.TrialNodeOf(pickup);
                _delivery = _vehicle.TrialNodeOf(new Stop(request, StopKind.Delivery, request.Delivery));
                ScanPairs(first, _pickup);
            }

            TryPositions();
        }

        return _best.Cost < limit ? _best : Insertion.None;
    }

    /// <summary>Whether there is time to visit the given nodes after a halt. If not, there is no time for a separate
    /// tour with these nodes either, since that adds trips to the depot.</summary>
    public bool HasTimeFor(ReadOnlySpan<Node> nodes, int halt)
    {
        var detour = new RouteDetour(Halts[halt]);
        foreach (Node node in nodes)
        {
            if (!detour.Visit(_vehicle, TripTo(node, detour), node))
            {
                return false;
            }
        }

        return detour.Rejoin(_vehicle, TripTo(Halts[halt + 1].Node, detour), Halts[halt + 1]);
    }

    /// <summary>Scans one tour's positions for a request with a single stop. A depot load is aboard from the start of
    /// the tour, so it must fit on every leg up to its stop.</summary>
    private void ScanSingleStop(int first)
    {
        TransportRequest request = _delivery.Stop.Request;
        LoadVector carried = _delivery.FromDepot;
        int firstDelivery = Segments.FirstWithRoomFor(first, request.Kept);
        for (int k = first; k <= Halts[first].LastOfTour && carried.FitsIn(Halts[k].Room); k++)
        {
            if (k >= firstDelivery && MayFollow(_delivery, k, Halts[k].Head) && MayBeCheaper(Distance.Zero, k))
            {
                ConsiderDelivery(new RouteDetour(Halts[k]), first, k, k);
            }
        }
    }

    private void ScanPairs(int first, Node pickup)
    {
        TransportRequest request = _delivery.Stop.Request;
        int last = Halts[first].LastOfTour;
        int firstDelivery = Segments.FirstWithRoomFor(first, request.Kept);
        if (!_vehicle.HasRoads)
        {
            last = BoundDeliveries(first, last, firstDelivery);
        }

        var ways = new PickupDistances(_vehicle.Spec, pickup, _delivery);
        for (int i = first; i <= last && Halts[i].Head.Leave <= pickup.Due; i++)
        {
            if (MayFollow(pickup, i, Halts[i].Head) && request.Load.FitsIn(Halts[i].Room)
                && !(i > first && Segments.IsLoadedTogether(i, pickup))
                && (_vehicle.HasRoads || MayBeCheapest(ref ways, i)))
            {
                ScanDeliveries(first, pickup, i, firstDelivery);
            }

            if (_estimatesAreBounds)
            {
                // Evaluate now: a good position found early prunes the trials of later positions.
                TryPositions();
            }
        }
    }

    /// <summary>Fills <see cref="_laterDeliveries"/> for a tour.</summary>
    /// <returns>The last halt after which there may be time for the delivery.</returns>
    private int BoundDeliveries(int first, int last, int firstDelivery)
    {
        long least = Unreachable;
        int latest = first - 1;
        for (int k = last; k >= first; k--)
        {
            _laterDeliveries[k] = least;
            if (k >= firstDelivery && MayFollow(_delivery, k, Halts[k].Head))
            {
                latest = Math.Max(latest, k);
                least = Math.Min(
                    least, (WayToDelivery(k) + WayToDelivery(k + 1) - Halts[k + 1].Trip.Distance).Millimetres);
            }
        }

        return latest;
    }

    /// <summary>For straight-line travel: whether a pickup after a halt can still beat the best position, judged by
    /// distances alone.</summary>
    private bool MayBeCheapest(ref PickupDistances ways, int halt)
    {
        long there = ways.From(Halts[halt].Node) - Halts[halt + 1].Trip.Millimetres;
        long together = MayFollow(_delivery, halt, Halts[halt].Head)
            ? ways.ToDelivery + WayToDelivery(halt + 1).Millimetres
            : Unreachable;
        long apart = ways.From(Halts[halt + 1].Node) + _laterDeliveries[halt];
        long rest = Math.Min(together, apart);
        return rest < Unreachable && !CannotBeatBest(new Distance(there + rest));
    }

    /// <summary>For a fixed pickup position, tries the delivery after each later halt, as long as the load fits aboard.
    /// </summary>
    private void ScanDeliveries(int first, Node pickup, int afterHalt, int firstDelivery)
    {
        var detour = new RouteDetour(Halts[afterHalt]);
        if (!detour.Visit(_vehicle, TripTo(pickup, detour), pickup)
            || detour.Head.Leave > Halts[afterHalt + 1].Tail.LatestRested)
        {
            return;
        }

        for (int k = afterHalt; detour.Head.Leave <= _delivery.Due && pickup.Change.FitsIn(Halts[k].Room); k++)
        {
            if (k >= firstDelivery && MayFollow(_delivery, k, detour.Head)
                && (k == afterHalt || MayBeCheaper(detour.Distance, k)))
            {
                ConsiderDelivery(detour, first, afterHalt, k);
            }

            if (k == Halts[first].LastOfTour)
            {
                return;
            }

            ref Halt next = ref Halts[k + 1];
            Trip trip = k == afterHalt || _vehicle.HasTripsByHour ? TripTo(next.Node, detour) : next.Trip;
            if (!detour.Rejoin(_vehicle, trip, next) || CannotBeatBest(detour.Distance))
            {
                return;
            }
        }
    }

    /// <summary>Whether a node could be visited after a halt in time if travel took no time. This cheap test rules out
    /// most positions before any trip is measured.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool MayFollow(Node node, int halt, HeadSegment head) => head.Leave <= node.Due
        && Instant.Max(head.Leave, node.Ready) + node.Service <= Halts[halt + 1].Tail.LatestRested;

    /// <summary>Whether a partial detour already costs as much as the best position. Holds only for straight-line
    /// travel: on roads, adding the delivery can shorten the detour.</summary>
    private bool CannotBeatBest(Distance extra) => !_vehicle.HasRoads && CostOf(extra) >= _best.Cost;

    /// <summary>Whether a delivery after a halt can still beat the best position, judged by distance alone.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool MayBeCheaper(Distance extra, int halt) => _vehicle.HasRoads
        || !CannotBeatBest(extra + WayToDelivery(halt) + WayToDelivery(halt + 1) - Halts[halt + 1].Trip.Distance);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Distance WayToDelivery(int halt)
    {
        if (_waysToDelivery[halt] < 0)
        {
            _waysToDelivery[halt] = _vehicle.Spec.Way(Halts[halt].Node.At.Place, _delivery.At.Place);
        }

        return new Distance(_waysToDelivery[halt]);
    }

    private void ConsiderDelivery(RouteDetour detour, int firstOfTour, int pickup, int delivery)
    {
        ref Halt next = ref Halts[delivery + 1];
        if (!Segments.AdmitsGoodsOf(_delivery, firstOfTour, pickup, delivery)
            || !detour.Visit(_vehicle, TripTo(_delivery, detour), _delivery))
        {
            return;
        }

        long response = (long)_vehicle.CostOfResponse(_delivery, detour.Head.Leave);
        if (!detour.Rejoin(_vehicle, TripTo(next.Node, detour), next)
            || detour.Distance > Halts[firstOfTour].SpareRange)
        {
            return;
        }

        long estimate = CostOf(detour.Distance) + CostOfTime(detour) + response;
        if (_estimatesAreBounds && estimate >= _best.Cost)
        {
            return;
        }

        if (_estimatesAreExact && !_delivery.EndsRide && !_delivery.HasLatePrice && _pickup?.HasLatePrice != true)
        {
            _best = new Insertion(estimate, pickup, delivery);
            return;
        }

        _untried.Add((estimate, pickup, delivery));
    }

    private long CostOf(Distance extra) =>
        (extra.Millimetres * _vehicle.Spec.CostPerMillimetre) + (Segments.IsIdle ? _vehicle.Spec.FixedCost : 0);

    /// <summary>Estimates a detour's cost of working and driving time, assuming that the detour first uses up the
    /// driver's paid waiting time.</summary>
    private long CostOfTime(in RouteDetour detour)
    {
        if (_vehicle.Spec.Duty is not { } rules)
        {
            return 0;
        }

        Duration worked = detour.Busy;
        if (worked > Duration.Zero)
        {
            worked = Duration.Max(Duration.Zero, worked - _current.PaidSlack);
        }

        return rules.CostOf(worked.Micros, _vehicle.HasRoads ? detour.Driving.Micros : 0);
    }

    private void TryPositions()
    {
        if (_untried.Count == 0)
        {
            return;
        }

        int toCompare = _estimatesAreBounds ? 0 : MinTrials;
        int trialsLeft = _vehicle.Charges ? MaxChargedTrials : int.MaxValue;
        _untried.Sort();
        foreach ((long estimate, int pickup, int delivery) in _untried)
        {
            if (trialsLeft == 0 || (estimate >= _best.Cost && toCompare <= 0))
            {
                break;
            }

            trialsLeft--;
            if (!EvaluateTrial(pickup, delivery))
            {
                continue;
            }

            toCompare--;
            long cost = _trial.Cost - _current.Cost;
            if (cost < _best.Cost)
            {
                _best = new Insertion(cost, pickup, delivery);
            }
        }

        _untried.Clear();
    }

    /// <summary>Evaluates the route with the request inserted, and returns whether it is feasible; <see cref="_trial"/>
    /// then holds the cost.</summary>
    private bool EvaluateTrial(int pickup, int delivery)
    {
        _trial.Begin(_vehicle, Segments.Count + 2);
        for (int k = 0; ; k++)
        {
            Node at = Halts[k].Node;
            if (k == pickup && _pickup is not null)
            {
                _trial.Add(_vehicle.TripBetween(at, _pickup, Halts[k].Head.Leave), _pickup);
                at = _pickup;
            }

            if (k == delivery)
            {
                _trial.Add(_vehicle.TripBetween(at, _delivery, Halts[k].Head.Leave), _delivery);
                at = _delivery;
            }

            ref Halt next = ref Halts[k + 1];
            Trip trip = at == Halts[k].Node ? next.Trip : _vehicle.TripBetween(at, next.Node, Halts[k].Head.Leave);
            if (k == Segments.Count)
            {
                return _trial.Evaluate(trip, isTrial: true);
            }

            _trial.Add(trip, next.Node);
        }
    }

    private Trip TripAfter(int halt, Node to) => _vehicle.TripBetween(Halts[halt].Node, to, Halts[halt].Head.Leave);

    private Trip TripTo(Node to, in RouteDetour from) => _vehicle.TripBetween(from.Last, to, from.Head.Leave);

    /// <summary>Caches straight-line distances to and from a pickup, in millimetres, since a scan asks for each halt's
    /// distance twice in a row.</summary>
    private struct PickupDistances(VehicleSpec vehicle, Node pickup, Node delivery)
    {
        private Node? _last;
        private long _fromLast;
        private long _toDelivery = -1;

        public long ToDelivery =>
            _toDelivery < 0 ? _toDelivery = vehicle.Way(pickup.At.Place, delivery.At.Place) : _toDelivery;

        public long From(Node node)
        {
            if (node != _last)
            {
                _last = node;
                _fromLast = vehicle.Way(node.At.Place, pickup.At.Place);
            }

            return _fromLast;
        }
    }
}
