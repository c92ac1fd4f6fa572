using System.Runtime.CompilerServices;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using Halt = TaskSwarm.Routing.SearchRoute.Halt;

namespace TaskSwarm.Routing;

/// <summary>A position for a request, by the halts after which its stops go, with a lower bound on its cost.</summary>
internal readonly record struct Opening(double Estimate, int Vehicle, int Pickup, int Delivery, bool IsTour);

/// <summary>Collects the most promising positions of a request, each tested in constant time.</summary>
internal sealed class Openings(RoutingModel model, RandomStream random)
{
    /// <summary>One in so many positions is overlooked (a blink), which varies the repairs of a ruin.</summary>
    private const int BlinkEvery = 100;

    private Opening[] _found = new Opening[64];
    private Node _pickup = null!;
    private Node _delivery = null!;
    private SearchRoute _route = null!;
    private LoadVector _carried;
    private LoadVector _kept;
    private int _count;
    private int _firstOfRoute;
    private int _maxInRoute;
    private int _untilBlink = BlinkEvery;
    private double _limit;
    private double _surcharge;

    /// <summary>Positions in the current route must cost less, without its surcharge.</summary>
    private double _bound;

    /// <summary>Begins with a request, for which some positions in each route that cost less than a limit are wanted.
    /// </summary>
    public void Begin(int request, double limit, int maxInRoute)
    {
        TransportRequest wanted = model.Requests[request];
        _pickup = model.Nodes[2 * request];
        _delivery = model.Nodes[(2 * request) + 1];
        _carried = wanted.IsCollected ? default : wanted.Load;
        _kept = wanted.Kept;
        _count = 0;
        _limit = limit;
        _maxInRoute = maxInRoute;
    }

    public void Search(SearchRoute route, bool addsTours)
    {
        SearchVehicle vehicle = route.Vehicle;
        Halt[] halts = route.Halts;
        StopKind kind = _delivery.Stop.Kind;
        _surcharge = (route.IsIdle ? vehicle.Spec.FixedCost : 0)
            + (_delivery.KeptBy >= 0 && _delivery.KeptBy != vehicle.Index ? model.MovePrice : 0);
        _route = route;
        _firstOfRoute = _count;
        _bound = _limit - _surcharge;
        if (!vehicle.Spec.IsSkilledFor(_delivery.Stop.Request))
        {
            return;
        }

        for (int first = 0; first <= route.Count; first = halts[first].Last + 1)
        {
            bool leavesDepot = first > 0 || vehicle.Start.InDepot;
            if (kind == StopKind.Delivery)
            {
                SearchPairs(first);
            }
            else if (_carried.FitsIn(halts[first].Room) && (leavesDepot || kind == StopKind.Collection))
            {
                SearchStops(first);
            }

            if (addsTours && leavesDepot)
            {
                TryTour(first);
            }
        }

        if (addsTours)
        {
            TryTour(route.Count);
        }
    }

    /// <summary>Takes the position with the lowest estimate, if that is below a cost.</summary>
    public bool TryTake(double below, out Opening opening)
    {
        int best = 0;
        for (int k = 1; k < _count; k++)
        {
            if (_found[k].Estimate < _found[best].Estimate)
            {
                best = k;
            }
        }

        opening = _found[best];
        _found[best] = opening with { Estimate = double.PositiveInfinity };
        return _count > 0 && opening.Estimate < below;
    }

    /// <summary>The first halt of a tour from which there is room for what stays aboard.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private int FirstWithRoom(int first)
    {
        int k = _kept.FitsIn(default) ? first : _route.Halts[first].Last + 1;
        while (k > first && _kept.FitsIn(_route.Halts[k - 1].Room))
        {
            k--;
        }

        return k;
    }

    private void SearchStops(int first)
    {
        SearchVehicle vehicle = _route.Vehicle;
        Halt[] halts = _route.Halts;
        Spoke[] spokes = vehicle.Trips.SpokesOf(_delivery.Place);
        float perWay = (float)vehicle.PerWay;
        float perTime = (float)vehicle.PerTime;
        long due = _delivery.Due;
        long done = _delivery.Ready + _delivery.Service;
        LoadVector carried = _carried;
        for (int k = first, from = FirstWithRoom(first), last = halts[first].Last; k <= last; k++)
        {
            ref Halt here = ref halts[k];
            ref Halt next = ref halts[k + 1];
            if (here.Leave > due || !carried.FitsIn(here.Room))
            {
                return;
            }

            ref Spoke before = ref spokes[here.Place];
            ref Spoke after = ref spokes[next.Place];
            float cost = (perWay * (before.WayIn + after.WayOut)) + (perTime * (before.TimeIn + after.TimeOut));
            if (cost - next.Cost < _bound && k >= from
                && Math.Max(done, here.Leave + _delivery.Service) <= next.Latest + next.Stay)
            {
                DeliverAfter(k, halts[first].Range);
            }
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void DeliverAfter(int halt, long range) => Deliver(new Detour(_route.Halts[halt], range), halt, halt);

    private void SearchPairs(int first)
    {
        SearchVehicle vehicle = _route.Vehicle;
        Halt[] halts = _route.Halts;
        int size = vehicle.Trips.Size;
        int place = _delivery.Place;
        int from = FirstWithRoom(first);
        for (int i = first, last = halts[first].Last; i <= last && halts[i].Leave <= _pickup.Due; i++)
        {
            var way = new Detour(halts[i], halts[first].Range);
            bool isAsBefore = i > first && way.Place == _pickup.Place && _pickup.Service == 0 && halts[i].Stay == 0
                && _route.NodeAt(i) is { Stop.Kind: StopKind.Pickup } other && other.Due >= _pickup.Due;
            if (isAsBefore || way.Visit(vehicle, _pickup) > _pickup.Due)
            {
                continue;
            }

            for (int k = i; way.Time <= _delivery.Due && _carried.FitsIn(halts[k].Room); k++)
            {
                ref Halt next = ref halts[k + 1];
                double cost = vehicle.Cost((way.Place * size) + place) + vehicle.Cost((place * size) + next.Place);
                if (way.Cost + cost - next.Cost < _bound && k >= from)
                {
                    Deliver(way, i, k);
                }

                if (k == last || !way.Rejoin(_route, k + 1) || way.Cost >= _bound)
                {
                    break;
                }
            }
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Deliver(Detour way, int pickup, int delivery)
    {
        if (way.Visit(_route.Vehicle, _delivery) <= _delivery.Due && way.Rejoin(_route, delivery + 1) && way.Range >= 0)
        {
            Note(way.Cost, way.Busy, pickup, delivery, isTour: false);
        }
    }

    /// <summary>Tries a tour for the request alone, before the tour that begins at a halt or after the last.</summary>
    private void TryTour(int halt)
    {
        SearchVehicle vehicle = _route.Vehicle;
        bool isLast = halt == _route.Count;
        var way = new Detour(_route.Halts[halt], 0) { Cost = vehicle.Spec.FixedCost + 1 };
        if (way.Cost < _bound && _carried.FitsIn(vehicle.Spec.Capacity) && _kept.FitsIn(vehicle.Spec.Capacity)
            && (!isLast || way.Visit(vehicle, vehicle.Depot) <= _delivery.Due)
            && (_delivery.Stop.Kind != StopKind.Delivery || way.Visit(vehicle, _pickup) <= _pickup.Due)
            && way.Visit(vehicle, _delivery) <= _delivery.Due
            && (isLast || way.Visit(vehicle, vehicle.Depot) <= vehicle.Spec.Shift.Due) && way.Rejoin(_route, halt + 1))
        {
            Note(way.Cost, way.Busy - vehicle.Depot.Service, halt, halt, isTour: true);
        }
    }

    private void Note(double cost, long busy, int pickup, int delivery, bool isTour)
    {
        cost += _route.Vehicle.Wage * Math.Max(0, busy - _route.Waited);
        if (cost >= _bound || --_untilBlink == 0)
        {
            _untilBlink += _untilBlink == 0 ? 1 + random.NextInt(2 * BlinkEvery) : 0;
            return;
        }

        if (_count == _found.Length)
        {
            Array.Resize(ref _found, 2 * _count);
        }

        int k = _count - _firstOfRoute == _maxInRoute ? _count - 1 : _count++;
        for (; k > _firstOfRoute && _found[k - 1].Estimate > cost + _surcharge; k--)
        {
            _found[k] = _found[k - 1];
        }

        _found[k] = new Opening(cost + _surcharge, _route.Vehicle.Index, pickup, delivery, isTour);
        if (_route.Vehicle.HasExactEstimates && !isTour)
        {
            _limit = cost + _surcharge;
            _bound = cost;
        }
        else if (_count - _firstOfRoute == _maxInRoute)
        {
            _bound = Math.Min(_bound, _found[_count - 1].Estimate - _surcharge);
        }
    }

    /// <summary>A way that leaves a route at a halt: where and when it is, the cost and the busy time that it has
    /// added, and the range that it leaves.</summary>
    private struct Detour(in Halt from, long range)
    {
        public int Place = from.Place;
        public long Time = from.Leave;
        public long Rested = from.Rested;
        public long Range = range;
        public long Busy;
        public double Cost;

        /// <summary>Goes on to a node; returns the start of its service.</summary>
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public long Visit(SearchVehicle vehicle, Node node)
        {
            int arc = (Place * vehicle.Trips.Size) + node.Place;
            long travel = vehicle.Micros(arc);
            long stay = node.Service + (Place == node.Place ? 0 : node.Setup);
            long begin = node.BeginAt(Time + travel);
            Place = node.Place;
            Time = begin + stay;
            Range -= vehicle.Trips.Ways[arc];
            Rested = vehicle.HasOneBreak ? vehicle.RestedAt(node, Rested + travel, stay, Time) : Time;
            Busy = Busy + travel + stay;
            Cost += vehicle.Cost(arc);
            return travel < TripTable.NoRoad ? begin : long.MaxValue;
        }

        /// <summary>Goes on to a halt of the route; false if that leaves no time for the rest.</summary>
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public bool Rejoin(SearchRoute route, int index)
        {
            ref Halt halt = ref route.Halts[index];
            Node node = route.NodeAt(index);
            bool isInTime = Visit(route.Vehicle, node) <= node.Due;
            Range += halt.Way;
            Busy = Busy - halt.Time - halt.Stay;
            Cost -= halt.Cost;
            return isInTime && (Rested <= halt.Latest + halt.Stay || Time <= halt.LatestTired + halt.Stay);
        }
    }
}
