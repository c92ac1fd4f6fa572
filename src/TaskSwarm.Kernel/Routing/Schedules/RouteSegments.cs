using System.Runtime.CompilerServices;

namespace TaskSwarm.Kernel.Routing.Schedules;

/// <summary>The start, a stop or the end of a route, with the trip that leads there and the segments that meet there.
/// </summary>
internal struct Halt
{
    public Node Node;

    /// <summary>The number of the node's place, at hand for scans; -1 if it has none.</summary>
    public int Place;

    /// <summary>Where a tour begins: the index of its last stop, and the range that it leaves over.</summary>
    public int LastOfTour;
    public Distance SpareRange;

    public Trip Trip;

    /// <summary>The cost of the trip; see <see cref="RouteVehicle.CostOf"/>.</summary>
    public double Cost;
    public Duration Stay;
    public HeadSegment Head;
    public TailSegment Tail;

    /// <summary>The latest start of service that keeps the tail in time.</summary>
    public Instant Latest;

    /// <summary>The free capacity on leaving.</summary>
    public LoadVector Room;
}

/// <summary>
/// All heads and tails of a route, and its free capacity. Call <see cref="Begin"/>, <see cref="Add"/> for each stop,
/// and <see cref="Finish"/>; together they take linear time.
/// </summary>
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

    private RouteVehicle _vehicle = null!;
    private bool _isInTime;

    public void Begin(RouteVehicle vehicle, int maxStops)
    {
        if (Halts.Length < maxStops + 2)
        {
            Halts = new Halt[maxStops + (maxStops / 2) + 4];
        }

        _vehicle = vehicle;
        _isInTime = true;
        Count = 0;
        ref Halt start = ref Halts[0];
        start.Node = vehicle.Origin;
        start.Place = vehicle.Origin.At.Node;
        start.Head = HeadSegment.AtStart(vehicle);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Add(Trip trip, Node node)
    {
        Count++;
        Reach(Count, trip, node);
    }

    /// <summary>Adds the trip to the end, which an idle vehicle does not make.</summary>
    /// <returns>Whether the route keeps all rules that segments know.</returns>
    public bool Finish(Trip trip)
    {
        IsIdle = Count == 0 && _vehicle.Start.InDepot;
        Reach(Count + 1, IsIdle ? default : trip, _vehicle.End);
        bool fits = SumTours();
        FindTails();
        ref Halt end = ref Halts[Count + 1];
        return IsIdle || (fits && _isInTime && end.Head.Joins(end.Tail) && HasStopsLeft());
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

    /// <summary>Whether a pickup after a halt makes the same route as before it, since both load at one place in no
    /// time.</summary>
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
        halt.Head = before.Head.Then(_vehicle, trip, node, stay, out bool isInTime);
        _isInTime &= isInTime;
    }

    /// <summary>Sums cost, time, range and load; false if a tour exceeds the range or the capacity.</summary>
    private bool SumTours()
    {
        RouteVehicle vehicle = _vehicle;
        Halt[] halts = Halts;
        Distance range = vehicle.Charges ? new Distance(VehicleSpec.Unlimited) : vehicle.Range;
        Distance used = vehicle.Used;
        double cost = vehicle.Start.Driven * vehicle.PerMillimetre;
        Duration busy = Duration.Zero;
        LoadVector fromDepot = LoadVector.Zero;
        bool fits = true;
        int first = 0;
        for (int k = 1; k <= Count + 1; k++)
        {
            ref Halt halt = ref halts[k];
            cost += halt.Cost;
            used += halt.Trip.Distance;
            busy += halt.Trip.Duration;
            if (!halt.Node.EndsTour)
            {
                busy += halt.Stay;
                fromDepot += halt.Node.FromDepot;
                continue;
            }

            halts[first].LastOfTour = k - 1;
            halts[first].SpareRange = range - used;
            fits &= FindRoom(first, k - 1, fromDepot) && used <= range;
            cost += vehicle.Spec.FixedCost;
            used = Distance.Zero;
            fromDepot = LoadVector.Zero;
            first = k;
        }

        DrivingCost = IsIdle ? 0 : cost;
        Busy = busy;
        return fits;
    }

    private bool FindRoom(int first, int last, in LoadVector fromDepot)
    {
        LoadVector room = _vehicle.Spec.Capacity;
        if (first == 0)
        {
            room -= _vehicle.Start.Load;
        }

        if (first > 0 || _vehicle.Start.InDepot)
        {
            room -= fromDepot;
        }

        bool fits = room.IsNonNegative;
        Halts[first].Room = room;
        foreach (ref Halt halt in Halts.AsSpan(first + 1, last - first))
        {
            room -= halt.Node.Change;
            halt.Room = room;
            fits &= room.IsNonNegative;
        }

        return fits;
    }

    private void FindTails()
    {
        RouteVehicle vehicle = _vehicle;
        Halt[] halts = Halts;
        var tail = TailSegment.AtEnd(vehicle);
        for (int k = Count + 1; k > 0; k--)
        {
            ref Halt halt = ref halts[k];
            halt.Tail = tail;
            halt.Latest = tail.LatestBegin(halt.Node, halt.Stay);
            Duration trip = vehicle.HasTripsByHour ? LatestTripTo(k) : halt.Trip.Duration;
            tail = tail.After(vehicle, trip, halt);
        }

        halts[0].Tail = tail;
    }

    /// <summary>How long the trip to a halt takes if it arrives at the latest time.</summary>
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

    private bool HasStopsLeft()
    {
        if (!_vehicle.HasMaxStops)
        {
            return true;
        }

        var stops = new StopCount(_vehicle.Spec, _vehicle.Start);
        foreach (ref Halt halt in Halts.AsSpan(1, Count))
        {
            stops.Add(halt.Node.Stop);
        }

        return stops.IsAllowed;
    }
}
