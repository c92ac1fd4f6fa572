using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace TaskSwarm.Kernel.Routing.Schedules;

/// <summary>One position in a route (its start, a stop or its end), with the trip that leads there and the head and
/// tail segments that meet there.</summary>
internal struct Halt
{
    public Node Node;

    /// <summary>A copy of the number of the node's place, for fast scans; -1 if the place has no number.</summary>
    public int Place;

    /// <summary>The index of the tour's last stop. Like <see cref="SpareRange"/>, the tour's unused range, it is set
    /// only on the halt at which a tour begins.</summary>
    public int LastOfTour;
    public Distance SpareRange;

    public Trip Trip;

    /// <summary>The cost of the trip; see <see cref="RouteVehicle.CostOf"/>.</summary>
    public double Cost;
    public Duration Stay;
    public HeadSegment Head;
    public TailSegment Tail;

    /// <summary>The latest start of service with which the rest of the route is still on time.</summary>
    public Instant Latest;

    /// <summary>The earliest allowed departure of the tour that begins at this halt; see
    /// <see cref="RouteSegments.Hold"/>.</summary>
    public Instant Release;

    /// <summary>The vehicle's free capacity when it leaves this halt.</summary>
    public LoadVector Room;
}

/// <summary>The head (prefix) and tail (suffix) segments and the free capacity at each stop of a route. Call
/// <see cref="Begin"/>, <see cref="Add"/> for each stop, and <see cref="Finish(Trip)"/>; together they take linear
/// time. A route that begins or ends like another is built faster by <see cref="AddHead"/> and
/// <see cref="Finish(Trip, RouteSegments, int)"/>.</summary>
internal class RouteSegments
{
    /// <summary>The start (index 0), the stops, and the end; the array may be longer.</summary>
    public Halt[] Halts { get; private set; } = [];

    /// <summary>The number of stops.</summary>
    public int Count { get; private set; }

    /// <summary>Whether the vehicle stays in its depot.</summary>
    public bool IsIdle { get; private set; }

    /// <summary>The cost of all trips and tours, without that of working time.</summary>
    public double DrivingCost { get; private set; }

    /// <summary>The time of driving and of service, without turnarounds.</summary>
    public Duration Busy { get; private set; }

    /// <summary>Whether every service begins within its time window. Only then may another route copy halts from this
    /// route.</summary>
    public bool IsInTime { get; private set; }

    private RouteVehicle _vehicle = null!;

    /// <summary>The number of leading stops that were copied from another route, and still have that route's tail
    /// segments.</summary>
    private int _takenOver;

    private GoodsAboard? _goods;

    /// <summary>Null until it is asked for, since most routes have no such goods.</summary>
    private bool? _areGoodsApart;

    /// <summary>Whether the route keeps apart the goods that must not travel together.</summary>
    public bool AreGoodsApart => _areGoodsApart ??= FindGoods();

    public void Begin(RouteVehicle vehicle, int maxStops)
    {
        if (Halts.Length < maxStops + 2)
        {
            Halts = new Halt[maxStops + (maxStops / 2) + 4];
        }

        _vehicle = vehicle;
        _takenOver = 0;
        _areGoodsApart = null;
        IsInTime = true;
        Count = 0;
        ref Halt start = ref Halts[0];
        start.Node = vehicle.Origin;
        start.Place = vehicle.Origin.At.Node;
        start.Head = HeadSegment.AtStart(vehicle);
        start.Release = default;
    }

    /// <summary>Sets the earliest departure of the tour that begins at the most recently added halt.</summary>
    public void Hold(Instant release)
    {
        ref Halt halt = ref Halts[Count];
        halt.Release = release;
        halt.Head = halt.Head.NotBefore(release);
    }

    /// <summary>Copies the first stops of another route of the same vehicle. Must be called before any other stop is
    /// added.</summary>
    public void AddHead(RouteSegments other, int stops)
    {
        other.Halts.AsSpan(1, stops).CopyTo(Halts.AsSpan(1));
        Halts[0].Tail = other.Halts[0].Tail;
        Count = stops;
        _takenOver = stops;
        UpdateHeads(1, stops);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Add(Trip trip, Node node)
    {
        Count++;
        Reach(Count, trip, node);
    }

    /// <summary>Completes the route with the trip to its end, which an idle vehicle does not make.</summary>
    /// <returns>Whether the route keeps all rules that segments can check.</returns>
    public bool Finish(Trip trip)
    {
        IsIdle = Count == 0 && _vehicle.Start.InDepot;
        Reach(Count + 1, IsIdle ? default : trip, _vehicle.End);
        return Close(Count + 1, TailSegment.AtEnd(_vehicle));
    }

    /// <summary>Completes the route with a trip to a stop of another route of the same vehicle, and the rest of that
    /// route.</summary>
    /// <returns>Whether the route keeps all rules that segments can check.</returns>
    public bool Finish(Trip trip, RouteSegments other, int halt)
    {
        int joint = Count + 1;
        int more = other.Count + 1 - halt;
        Reach(joint, trip, other.Halts[halt].Node);
        other.Halts.AsSpan(halt + 1, more).CopyTo(Halts.AsSpan(joint + 1));
        Count += more;
        IsIdle = false;
        UpdateHeads(joint + 1, Count + 1);
        return Close(joint, other.Halts[halt].Tail);
    }

    /// <summary>The last halt of a tour up to which there is room for a load from the tour's start.</summary>
    /// <returns>The halt before the tour's first if there is none.</returns>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int LastWithRoomFor(int first, in LoadVector load)
    {
        int halt = first;
        while (halt <= Halts[first].LastOfTour && load.FitsIn(Halts[halt].Room))
        {
            halt++;
        }

        return halt - 1;
    }

    /// <summary>The first halt of a tour from which there is room for a load until the tour's end.</summary>
    /// <param name="first">The halt at which the tour begins.</param>
    /// <param name="load">The load.</param>
    /// <returns>The halt after the tour's last stop if there is none.</returns>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int FirstWithRoomFor(int first, in LoadVector load)
    {
        int halt = load.FitsIn(LoadVector.Zero) ? first : Halts[first].LastOfTour + 1;
        while (halt > first && load.FitsIn(Halts[halt - 1].Room))
        {
            halt--;
        }

        return halt;
    }

    /// <summary>Whether a request's goods would meet none from which they must be kept apart.</summary>
    /// <param name="last">The request's last stop.</param>
    /// <param name="first">The halt at which the tour begins.</param>
    /// <param name="pickup">The halt after which it would be picked up.</param>
    /// <param name="delivery">The halt after which its last stop would be.</param>
    public bool AdmitsGoodsOf(Node last, int first, int pickup, int delivery) => !last.HasGoods
        || (AreGoodsApart && _goods!.Admits(
            last.Stop.Request, last.Stop.Kind == StopKind.DropOff ? first : pickup,
            last.Stop.CollectedGoods == 0 ? delivery : Halts[first].LastOfTour));

    /// <summary>Whether inserting a pickup after a halt is equivalent to inserting it before, because both are pickups
    /// at the same place and take no time.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool IsLoadedTogether(int halt, Node pickup)
    {
        ref Halt other = ref Halts[halt];
        return other.Place == pickup.At.Node && other.Stay == Duration.Zero && pickup.Service == Duration.Zero
            && other.Node.Stop.Kind == StopKind.Pickup && other.Node.Due >= pickup.Due
            && (other.Place >= 0 || other.Node.Stop.Place == pickup.Stop.Place);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Reach(int index, Trip trip, Node node)
    {
        ref Halt before = ref Halts[index - 1];
        ref Halt halt = ref Halts[index];
        Duration stay = node.StayAfter(before.Node);
        halt.Node = node;
        halt.Place = node.At.Node;
        halt.Trip = trip;
        halt.Cost = _vehicle.CostOf(trip);
        halt.Stay = stay;
        halt.Release = default;
        halt.Head = before.Head.Then(_vehicle, trip, node, stay, out bool isInTime);
        IsInTime &= isInTime;
    }

    /// <summary>Recomputes the head segments of copied halts; stops at the first that is unchanged because waiting
    /// absorbed the difference.</summary>
    private void UpdateHeads(int first, int last)
    {
        RouteVehicle vehicle = _vehicle;
        HeadSegment head = Halts[first - 1].Head;
        foreach (ref Halt halt in Halts.AsSpan(first, last + 1 - first))
        {
            head = head.Then(vehicle, halt.Trip, halt.Node, halt.Stay, out bool isInTime);
            IsInTime &= isInTime;
            if (head.IsSameAs(halt.Head))
            {
                return;
            }

            halt.Head = head;
        }
    }

    /// <summary>Sums the tours, computes the tail segments backwards from <paramref name="halt"/>, and returns whether
    /// the route is feasible.</summary>
    private bool Close(int halt, TailSegment tail)
    {
        bool fits = SumTours();
        FindTails(halt, tail);
        ref Halt end = ref Halts[Count + 1];
        return IsIdle || (fits && IsInTime && end.Head.Joins(end.Tail) && HasStopsLeft());
    }

    /// <summary>Sums cost, time, range and load; false if a tour exceeds the range or the capacity.</summary>
    private bool SumTours()
    {
        DrivingCost = _vehicle.Start.Driven * _vehicle.PerMillimetre;
        Busy = Duration.Zero;
        bool fits = true;
        for (int first = 0; first <= Count; first = Halts[first].LastOfTour + 1)
        {
            fits &= SumTour(first);
            fits &= FindRoom(first);
        }

        DrivingCost = IsIdle ? 0 : DrivingCost;
        return fits;
    }

    /// <summary>Sums the tour that begins at a halt, and stores its free capacity and spare range in that halt; false
    /// if the tour exceeds the range.</summary>
    private bool SumTour(int first)
    {
        double cost = 0;
        long length = 0;
        long busy = 0;
        Vector256<long> fromDepot = Vector256<long>.Zero;
        int last = first;
        foreach (ref Halt halt in Halts.AsSpan(first + 1, Count + 1 - first))
        {
            cost += halt.Cost;
            length += halt.Trip.Millimetres;
            busy += halt.Trip.Micros;
            if (halt.Node.EndsTour)
            {
                break;
            }

            busy += halt.Stay.Micros;
            fromDepot += halt.Node.FromDepot.Lanes;
            last++;
        }

        RouteVehicle vehicle = _vehicle;
        DrivingCost += cost + vehicle.Spec.FixedCost;
        Busy += new Duration(busy);
        LoadVector loaded = first > 0 || vehicle.Start.InDepot ? LoadVector.Of(fromDepot) : LoadVector.Zero;
        Distance range = vehicle.Charges ? new Distance(VehicleSpec.Unlimited) : vehicle.Range;
        ref Halt start = ref Halts[first];
        start.LastOfTour = last;
        start.Room = vehicle.Spec.Capacity - loaded - (first == 0 ? vehicle.Start.Load : LoadVector.Zero);
        start.SpareRange = range - new Distance(length) - (first == 0 ? vehicle.Used : Distance.Zero);
        return start.SpareRange >= Distance.Zero;
    }

    private bool FindRoom(int first)
    {
        Vector256<long> room = Halts[first].Room.Lanes;
        Vector256<long> signs = room;
        foreach (ref Halt halt in Halts.AsSpan(first + 1, Halts[first].LastOfTour - first))
        {
            room -= halt.Node.Change.Lanes;
            halt.Room = LoadVector.Of(room);
            signs |= room;
        }

        return signs.ExtractMostSignificantBits() == 0;
    }

    private void FindTails(int last, TailSegment tail)
    {
        RouteVehicle vehicle = _vehicle;
        Halt[] halts = Halts;
        for (int k = last; k > 0; k--)
        {
            ref Halt halt = ref halts[k];
            if (k <= _takenOver && tail.IsSameAs(halt.Tail))
            {
                return;
            }

            halt.Tail = tail;
            halt.Latest = tail.LatestBegin(halt.Node, halt.Stay);
            Duration trip = vehicle.HasTripsByHour ? LatestTripTo(k) : halt.Trip.Duration;
            tail = tail.After(vehicle, trip, halt);
        }

        halts[0].Tail = tail;
    }

    /// <summary>The duration of the trip to a halt if the vehicle arrives at the latest allowed time.</summary>
    private Duration LatestTripTo(int index)
    {
        if (index > Count && (IsIdle || _vehicle.IsOpenEnded))
        {
            return Duration.Zero;
        }

        ref Halt halt = ref Halts[index];
        VehicleSpec spec = _vehicle.Spec;
        long departure = spec.Roads!.LatestDeparture(spec, Halts[index - 1].Node.At, halt.Node.At, halt.Latest.Micros);
        return halt.Latest - new Instant(departure);
    }

    private bool FindGoods()
    {
        _goods ??= new GoodsAboard();
        _goods.Begin(_vehicle.Start);
        foreach (ref Halt halt in Halts.AsSpan(1, Count))
        {
            _goods.Add(halt.Node);
        }

        return _goods.Finish();
    }

    private bool HasStopsLeft()
    {
        if (!_vehicle.HasMaxStops)
        {
            return true;
        }

        var stops = new StopCounter(_vehicle.Spec, _vehicle.Start);
        foreach (ref Halt halt in Halts.AsSpan(1, Count))
        {
            stops.Add(halt.Node.Stop);
        }

        return stops.IsAllowed;
    }
}
