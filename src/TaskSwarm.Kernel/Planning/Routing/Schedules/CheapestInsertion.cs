using System.Runtime.CompilerServices;

namespace TaskSwarm.Kernel.Routing.Schedules;

/// <summary>
/// Finds the cheapest position of a request in a route (Solomon, Operations Research 35, 1987). Segments sort out the
/// positions that cannot be feasible and estimate the others; the evaluator tries those, in the order of their
/// estimates. A position is given by the halts after which the request's stops go.
/// </summary>
internal sealed class CheapestInsertion
{
    /// <summary>Where estimates are no lower bounds, at least so many feasible positions in a tour are evaluated.
    /// </summary>
    private const int FewestTrials = 4;

    /// <summary>The positions in a tour that a vehicle which charges tries at most: each takes a search for chargers,
    /// and where the shortest detours fail, longer ones seldom fit.</summary>
    private const int MaxChargedTrials = 12;

    /// <summary>More millimetres than any way has, and few enough to be added up.</summary>
    private const long Unreachable = long.MaxValue / 4;

    private readonly RouteEvaluator _trial = new();
    private readonly List<(long Estimate, int Pickup, int Delivery)> _untried = [];
    private RouteVehicle _vehicle = null!;
    private RouteEvaluator _current = null!;

    /// <summary>Whether segments know all rules and costs, so that no position needs a trial.</summary>
    private bool _estimatesAreExact;

    /// <summary>Whether estimates are treated as lower bounds. Rarely a position costs less, if the new stop is a
    /// shortcut in a matrix or moves a paid break; trying all positions for that would take too long.</summary>
    private bool _estimatesAreBounds;
    private Node? _pickup;
    private Node _delivery = null!;
    private Insertion _best;

    /// <summary>On straight lines: the way between each halt and the delivery, measured at first use; else -1.
    /// </summary>
    private long[] _waysToDelivery = [];

    /// <summary>On straight lines: by halt, the least way that a delivery after a later halt of the tour adds.
    /// </summary>
    private long[] _laterDeliveries = [];

    public RouteSegments Segments { get; } = new();

    private Halt[] Halts => Segments.Halts;

    /// <summary>Prepares for the route that an evaluator has walked.</summary>
    public void Prepare(RouteVehicle vehicle, RouteEvaluator current, List<Node> nodes)
    {
        _vehicle = vehicle;
        _current = current;
        _estimatesAreBounds = vehicle.HasFixedTrips;

        // A bid is exact to the unit, and the price of driving time is rounded for the whole route.
        _estimatesAreExact = vehicle.HasFixedTrips && vehicle.SegmentsKnowRules && !vehicle.HasMaxStops
            && vehicle.PerDrivingMicro == 0 && !current.HasRides;
        Segments.Begin(vehicle, nodes.Count);
        foreach (Node node in nodes)
        {
            Segments.Add(TripAfter(Segments.Count, node), node);
        }

        Segments.Finish(TripAfter(Segments.Count, vehicle.End));
    }

    /// <summary>The cheapest feasible position of a request.</summary>
    /// <param name="request">The request.</param>
    /// <param name="pickup">Its pickup; for a load from the depot, the one that a vehicle on tour would make.</param>
    /// <param name="limit">Positions that cost this much are left out.</param>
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
                // A vehicle on tour fetches a load from the depot like any other, unless loading takes time there.
                _pickup = _vehicle.TrialNodeOf(pickup);
                _delivery = _vehicle.TrialNodeOf(new Stop(request, StopKind.Delivery, request.Delivery));
                ScanPairs(first, _pickup);
            }

            TryPositions();
        }

        return _best.Cost < limit ? _best : Insertion.None;
    }

    /// <summary>Whether some nodes fit in after a halt. If not, neither does a tour of their own, which adds trips
    /// to the depot.</summary>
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

    /// <summary>A load from the depot is aboard from the start of the tour, so it must fit up to its stop.</summary>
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

        var ways = new PickupWays(_vehicle.Spec, pickup, _delivery);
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
                // A good position found early spares the trials of later ones.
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

    /// <summary>On straight lines, whether a pickup after a halt can be the cheapest, judged by lengths alone.
    /// </summary>
    private bool MayBeCheapest(ref PickupWays ways, int halt)
    {
        long there = ways.From(Halts[halt].Node) - Halts[halt + 1].Trip.Millimetres;
        long together = MayFollow(_delivery, halt, Halts[halt].Head)
            ? ways.ToDelivery + WayToDelivery(halt + 1).Millimetres
            : Unreachable;
        long apart = ways.From(Halts[halt + 1].Node) + _laterDeliveries[halt];
        long rest = Math.Min(together, apart);
        return rest < Unreachable && !CannotBeatBest(new Distance(there + rest));
    }

    /// <summary>Tries the delivery after each halt from that of the pickup on, as long as the load fits aboard.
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

    /// <summary>Whether a node could follow a head that ends after a halt if its trips took no time. That sorts out
    /// most positions before a trip is measured.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool MayFollow(Node node, int halt, HeadSegment head) => head.Leave <= node.Due
        && Instant.Max(head.Leave, node.Ready) + node.Service <= Halts[halt + 1].Tail.LatestRested;

    /// <summary>On straight lines a delivery never shortens a detour; on roads it can.</summary>
    private bool CannotBeatBest(Distance extra) => !_vehicle.HasRoads && CostOf(extra) >= _best.Cost;

    /// <summary>Whether a delivery between a halt and the next can be the cheapest, judged by its length alone.
    /// </summary>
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
        if (!detour.Visit(_vehicle, TripTo(_delivery, detour), _delivery))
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

        if (_estimatesAreExact && !_delivery.EndsRide)
        {
            _best = new Insertion(estimate, pickup, delivery);
            return;
        }

        _untried.Add((estimate, pickup, delivery));
    }

    private long CostOf(Distance extra) =>
        (extra.Millimetres * _vehicle.Spec.CostPerMillimetre) + (Segments.IsIdle ? _vehicle.Spec.FixedCost : 0);

    /// <summary>At best, a detour first uses up the time that the driver waits anyway.</summary>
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

        int toCompare = _estimatesAreBounds ? 0 : FewestTrials;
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

    /// <summary>Walks the route with the request at a position, and leaves its cost in the trial.</summary>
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

    /// <summary>The straight ways from and to a pickup, millimetres. A scan asks twice in a row for that of each halt.
    /// </summary>
    private struct PickupWays(VehicleSpec vehicle, Node pickup, Node delivery)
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
