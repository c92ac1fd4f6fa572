namespace TaskSwarm.Kernel.Routing;

/// <summary>
/// The schedule and the insertion search of a route whose vehicle has an <see cref="ITravelModel"/>. Neither symmetry
/// nor the triangle inequality holds there, so positions are only estimated in constant time, and the promising ones
/// are driven stop by stop.
/// </summary>
internal sealed class RoadRoute(Route route)
{
    /// <summary>Feasible positions that are compared at least where the estimates are no lower bounds.</summary>
    private const int FewestTrials = 4;

    /// <summary>Positions in a tour that are tried at most by a vehicle that charges: each takes a search for chargers,
    /// and where the shortest detours fail, longer ones seldom fit.</summary>
    private const int MaxChargedTrials = 12;

    private readonly Itinerary _itinerary = new();
    private readonly List<(long Estimate, int Pickup, int Delivery)> _positions = [];
    private Hop[] _hops = [];

    /// <summary>Millimetres from the start to the end, the ways to chargers included.</summary>
    public long Length { get; private set; }

    /// <summary>Cost of the length and of the time, without fixed costs.</summary>
    public long Cost { get; private set; }

    /// <summary>See <see cref="Route.NextCharge"/>.</summary>
    public (Stop Stop, long Gain)? NextCharge { get; private set; }

    private VehicleSpec Vehicle => route.Vehicle;

    private int Count => route.Count;

    /// <summary>Takes the schedule of a route that has the same stops.</summary>
    public void CopyFrom(RoadRoute other)
    {
        if (_hops.Length < other._hops.Length)
        {
            _hops = new Hop[other._hops.Length];
        }

        Array.Copy(other._hops, _hops, Count + 2);
        Length = other.Length;
        Cost = other.Cost;
        NextCharge = other.NextCharge;
    }

    /// <summary>Drives the route, and writes the lengths and times into its legs.</summary>
    /// <returns>Whether all roads exist, and range, windows, shift and duty are respected.</returns>
    public bool Schedule(ServiceSite origin, ServiceSite end, RouteLeg[] legs, out DutyTimes duty)
    {
        if (_hops.Length < Count + 2)
        {
            _hops = new Hop[legs.Length];
        }

        long busy = FindBounds(origin, end);
        Itinerary driven = ItineraryWith(default, -1, default, -1);
        bool isFeasible = driven.Compute(route.Start, isTrial: false);
        DutySchedule times = driven.Schedule;
        times.FindLatest(Vehicle.Shift.Due);
        duty = DutyTimes.Of(route, times, busy);
        Length = driven.Length;
        Cost = driven.Cost;
        NextCharge = driven.Halts[0] is { Charge: { } gain } first
            ? (new Stop(Tours.NoRequest, StopKind.Charge, first.Site), gain)
            : null;
        long way = 0;
        for (int h = 0, k = 1; h < driven.Halts.Length; h++)
        {
            way += driven.Halts[h].Trip.Millimetres;
            if (driven.Halts[h].Charge is null)
            {
                ref RouteLeg leg = ref legs[k];
                leg.Length = way;
                leg.Service = _hops[k].Stay;
                leg.Latest = times.LatestOf(h);
                leg.Leave = times.BeginOf(h) + leg.Service;
                way = 0;
                k++;
            }
        }

        return isFeasible;
    }

    /// <summary>Computes the times without breaks and chargers, which an insertion can move.</summary>
    /// <returns>The time spent driving and serving, microseconds.</returns>
    private long FindBounds(ServiceSite origin, ServiceSite end)
    {
        ITravelModel roads = Vehicle.Roads!;
        long busy = 0;
        _hops[0] = Located(origin) with { Leave = route.Start.Time };
        for (int k = 1; k <= Count + 1; k++)
        {
            _hops[k] = Located(k <= Count ? route.StopSpan[k - 1].Site : end);
            if (!route.IsIdle)
            {
                _hops[k] = DriveOn(_hops[k - 1], k);
            }

            busy += _hops[k].Trip.Micros + (route.IsReloadAt(k - 1) ? 0 : _hops[k].Stay);
        }

        long leave = Vehicle.Shift.Due;
        for (int k = Count + 1; k > 0; k--)
        {
            ref Hop hop = ref _hops[k];
            hop.Latest = hop.Site.LatestBegin(leave - hop.Stay);
            leave = roads.DependsOnTime
                ? roads.LatestDeparture(Vehicle, _hops[k - 1].At, hop.At, hop.Latest)
                : hop.Latest - hop.Trip.Micros;
        }

        return busy;
    }

    private Hop Drive(in Hop from, ServiceSite site, in Waypoint at)
    {
        Trip trip = Vehicle.Roads!.Between(Vehicle, from.At, at, from.Leave);
        long stay = site.StayAfter(from.At.Place);
        long begin = site.BeginAt(from.Leave + trip.Micros);
        return new Hop { Site = site, At = at, Trip = trip, Stay = stay, Leave = begin + stay };
    }

    private Hop DriveOn(in Hop from, int hop) =>
        Drive(from, _hops[hop].Site, hop > Count && Vehicle.IsOpenEnded ? from.At : _hops[hop].At);

    /// <summary>Whether a hop that is reached in another way leaves time for the rest of the route.</summary>
    private bool LeavesTime(in Hop reached, int hop) => reached.IsInTime
        && reached.Begin <= _hops[hop].Latest + Math.Max(0, _hops[hop].Stay - reached.Stay);

    /// <summary>Whether there is time for stops before the one at an index, without a way to the depot.</summary>
    public bool HasTimeFor(Stop[] stops, int index)
    {
        Hop at = _hops[index];
        foreach (Stop stop in stops)
        {
            at = Drive(at, stop.Site, Vehicle.Roads!.Locate(stop.Place));
            if (!at.IsInTime)
            {
                return false;
            }
        }

        return LeavesTime(DriveOn(at, index + 1), index + 1);
    }

    /// <summary>Searches the tour whose stops have indices from <paramref name="first"/> to below
    /// <paramref name="last"/>, given the free capacity after each stop.</summary>
    public void Insert(ref InsertionSearch search, LoadVector[] room, int first, int last)
    {
        TransportRequest request = search.Request;
        _positions.Clear();
        Hop pickup = default;
        Hop delivery = Located(request.Delivery);
        if (route.HasOneStop(request, first))
        {
            for (int i = first; i <= last && search.Load.FitsIn(room[i]); i++)
            {
                Estimate(search, _hops[i], default, i, delivery, i);
            }
        }
        else if (request.Pickup is not null || Vehicle.TurnaroundMicros == 0)
        {
            pickup = Located(route.PickupOf(request).Site);
            EstimatePairs(search, room, pickup, delivery, first, last);
        }

        TryPositions(ref search, pickup, delivery);
    }

    private Hop Located(ServiceSite site) => new() { Site = site, At = Vehicle.Roads!.Locate(site.Place) };

    private void EstimatePairs(
        in InsertionSearch search, LoadVector[] room, in Hop pickup, in Hop delivery, int first, int last)
    {
        for (int i = first; i <= last; i++)
        {
            if (i > first && InsertionSearch.IsLoadedTogether(route.StopSpan[i - 1], pickup.Site))
            {
                continue;
            }

            Hop at = Drive(_hops[i], pickup.Site, pickup.At);
            Detour detour = default(Detour).With(at, default);
            for (int k = i; at.IsInTime && search.Load.FitsIn(room[k]); k++)
            {
                Estimate(search, at, detour, i, delivery, k);
                at = DriveOn(at, k + 1);
                detour = detour.With(at, _hops[k + 1]);
                if (k == last || !LeavesTime(at, k + 1))
                {
                    break;
                }
            }
        }
    }

    /// <summary>Notes a position of the delivery with what it adds to the cost, unless it cannot be feasible.</summary>
    private void Estimate(in InsertionSearch search, in Hop from, Detour detour, int pickup, in Hop site, int index)
    {
        if (index < search.FirstDelivery || from.Leave > search.Due
            || search.Ready > _hops[index + 1].Latest + _hops[index + 1].Stay)
        {
            return;
        }

        Hop there = Drive(from, site.Site, site.At);
        Hop next = DriveOn(there, index + 1);
        detour = detour.With(there, default).With(next, _hops[index + 1]);
        if (there.IsInTime && LeavesTime(next, index + 1) && (detour.Length <= search.Room || Vehicle.ChargeMicros > 0)
            && detour.Driving <= route.DrivingLeft && route.HasStopsLeftFor(search.Request, pickup, index))
        {
            long busy = detour.Driving + detour.Stay;
            long worked = Math.Min(busy, Math.Max(0, busy - route.Waited));
            _positions.Add(
                (route.CostOf(detour.Length) + (Vehicle.Duty?.CostOf(worked, detour.Driving) ?? 0), pickup, index));
        }
    }

    private void TryPositions(ref InsertionSearch search, in Hop pickup, in Hop delivery)
    {
        int due = Vehicle.Roads!.DependsOnTime || Vehicle.ChargeMicros > 0 ? FewestTrials : 0;
        int left = Vehicle.ChargeMicros > 0 ? MaxChargedTrials : int.MaxValue;
        _positions.Sort();
        foreach ((long estimate, int first, int second) in _positions)
        {
            if ((estimate >= search.Cost && due <= 0) || left-- == 0)
            {
                return;
            }

            Itinerary trial = ItineraryWith(pickup, pickup.Site is null ? -1 : first, delivery, second);
            if (trial.Compute(route.Start, isTrial: true))
            {
                due--;
                long cost = route.CostOf(0) + trial.Cost - Cost;
                if (cost < search.Cost)
                {
                    search.Cost = cost;
                    search.PickupBefore = first;
                    search.DeliveryBefore = second;
                }
            }
        }
    }

    /// <summary>The stops, with a pickup and a delivery before those at two indices; -1 for none.</summary>
    private Itinerary ItineraryWith(in Hop pickup, int pickupBefore, in Hop delivery, int deliveryBefore)
    {
        _itinerary.Begin(Vehicle, _hops[0].At);
        int count = Count;
        bool isIdle = route.IsIdle;
        for (int k = 0; k <= count; k++)
        {
            if (k != pickupBefore && k != deliveryBefore)
            {
                ref readonly Hop known = ref _hops[k + 1];
                _itinerary.Add(new Halt(known.Site, isIdle ? _hops[0].At : known.At, known.Trip, route.IsReloadAt(k)));
                continue;
            }

            Hop at = _hops[k];
            if (k == pickupBefore)
            {
                at = Added(Drive(at, pickup.Site, pickup.At), isReload: false);
            }

            if (k == deliveryBefore)
            {
                at = Added(Drive(at, delivery.Site, delivery.At), isReload: false);
            }

            _ = Added(DriveOn(at, k + 1), route.IsReloadAt(k));
        }

        return _itinerary;

        Hop Added(in Hop hop, bool isReload)
        {
            _itinerary.Add(new Halt(hop.Site, hop.At, hop.Trip, isReload));
            return hop;
        }
    }

    /// <summary>The start (index 0), a stop (from 1) or the end (last), with the trip that leads there.</summary>
    private struct Hop
    {
        public ServiceSite Site;
        public Waypoint At;
        public Trip Trip;
        public long Stay;

        /// <summary>Earliest departure.</summary>
        public long Leave;

        /// <summary>Latest start of service that keeps the rest feasible.</summary>
        public long Latest;

        public readonly long Begin => Leave - Stay;

        public readonly bool IsInTime => Trip.Exists && Begin <= Site.Window.Due;
    }

    /// <summary>What an insertion adds, in millimetres and microseconds.</summary>
    private readonly record struct Detour(long Length, long Driving, long Stay)
    {
        public Detour With(in Hop hop, in Hop replaced) => new(
            Length + hop.Trip.Millimetres - replaced.Trip.Millimetres,
            Driving + hop.Trip.Micros - replaced.Trip.Micros,
            Stay + hop.Stay - replaced.Stay);
    }
}
