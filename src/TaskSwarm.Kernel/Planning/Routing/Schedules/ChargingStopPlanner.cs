using TaskSwarm.Kernel.Routing.Queues;

namespace TaskSwarm.Kernel.Routing.Schedules;

/// <summary>Restrictions on the legs on which a vehicle may charge.</summary>
[Flags]
internal enum ChargingLimits
{
    None = 0,

    /// <summary>Charge only on legs where charging makes no stop late.</summary>
    InSlack = 1,

    /// <summary>Charge only while no load with a ride time limit is aboard.</summary>
    BetweenRides = 2,
}

/// <summary>Plans the charging stops of a tour that is longer than the vehicle's range, as the shortest path through
/// the chargers near the tour's legs on which no stretch exceeds the range. The vehicle charges only enough to reach
/// the next charger, so the shortest path also takes the least charging time. Each charging stop must fit into the
/// slack of its leg, with the wait for a plug; whether several fit together is checked only when the route is
/// evaluated.</summary>
internal sealed class ChargingStopPlanner
{
    /// <summary>The number of chargers that are tried on each leg, those with the shortest detours first.</summary>
    private const int ChargersPerLeg = 4;

    /// <summary>A penalty of one metre per charging stop: of paths that differ only by rounding, the one with fewer
    /// stops wins.</summary>
    private static readonly Distance ChargerPenalty = new(1000);

    private readonly RouteVehicle _vehicle;
    private readonly Visit[] _stops;
    private readonly Waypoint[] _places;
    private readonly ChargingLimits _limits;

    private ChargingStopPlanner(RouteVehicle vehicle, Visit[] stops, Waypoint[] places, ChargingLimits limits)
    {
        _vehicle = vehicle;
        _stops = stops;
        _places = places;
        _limits = limits;
    }

    /// <summary>Returns the visits with charging stops inserted into each tour that exceeds the range and can reach
    /// chargers.</summary>
    /// <param name="vehicle">The vehicle.</param>
    /// <param name="stops">The vehicle's visits without charging stops, with their arrivals and latest times.</param>
    /// <param name="places">The start of the route, followed by the place of each visit.</param>
    /// <param name="limits">Restrictions on where the vehicle may charge.</param>
    public static List<Visit> AddChargers(
        RouteVehicle vehicle, Visit[] stops, Waypoint[] places, ChargingLimits limits)
    {
        var plan = new ChargingStopPlanner(vehicle, stops, places, limits);
        List<Visit> visits = [];
        Distance used = vehicle.Used;
        Distance length = Distance.Zero;
        int first = 0;
        for (int last = 0; last < stops.Length; last++)
        {
            visits.Add(stops[last]);
            length += stops[last].RangeFor(stops[last].Trip);
            if (!stops[last].Node.EndsTour)
            {
                continue;
            }

            if (used + length > vehicle.Range)
            {
                List<ChargerOption> path = plan.ShortestPath(plan.OptionsOf(first, last), used);
                plan.Insert(path, used, visits, chargersBefore: visits.Count - last - 1);
            }

            used = Distance.Zero;
            length = Distance.Zero;
            first = last + 1;
        }

        return visits;
    }

    /// <summary>The vertices of the path search: the tour's start, the candidate chargers in driving order, and the
    /// tour's end.</summary>
    private List<ChargerOption> OptionsOf(int first, int last)
    {
        ITravelModel roads = _vehicle.Spec.Roads!;
        Waypoint[] chargers = [roads.Locate(_vehicle.Spec.Depot), .. roads.Chargers];
        List<ChargerOption> options =
            [new ChargerOption(first - 1, _places[first], default, default, default, default)];
        Distance along = Distance.Zero;
        for (int leg = first; leg <= last; leg++)
        {
            options.AddRange(OptionsOn(leg, along, chargers));
            along += RangeOn(leg, _stops[leg].Trip);
        }

        options.Add(new ChargerOption(last + 1, _places[last + 1], default, default, along, along));
        return options;
    }

    private IEnumerable<ChargerOption> OptionsOn(int leg, Distance along, Waypoint[] chargers)
    {
        if (_limits.HasFlag(ChargingLimits.BetweenRides) && PendingRideTimeLimits.IsUnderWay(_stops, leg))
        {
            return [];
        }

        Duration slack = _limits.HasFlag(ChargingLimits.InSlack)
            ? _stops[leg].Latest - _stops[leg].Arrival
            : new Duration(TimeWindow.Latest);
        Trip direct = Between(_places[leg], _places[leg + 1]);
        List<ChargerOption> near = [];
        foreach (Waypoint at in chargers)
        {
            Trip there = Between(_places[leg], at);
            Trip on = Between(at, _places[leg + 1]);
            Duration spare = slack - (there.Duration + on.Duration - direct.Duration);
            if (there.Exists && on.Exists && spare >= Duration.Zero)
            {
                double shareOfRange = (double)spare.Micros / _vehicle.Spec.ChargeMicros;
                near.Add(new ChargerOption(leg, at, there, on, along, along + RangeOn(leg, direct))
                {
                    MaxChargeMillimetres = shareOfRange * _vehicle.Range.Millimetres,
                    Arrival = _stops[leg].Arrival - direct.Duration + there.Duration,
                });
            }
        }

        // A long leg may need several chargers, which need not lie near its middle.
        bool triesAll =
            near.Count <= ChargersPerLeg || RangeOn(leg, direct).Millimetres > _vehicle.Range.Millimetres / 2;
        IEnumerable<ChargerOption> tried =
            triesAll ? near : near.OrderBy(o => o.There.Millimetres + o.On.Millimetres).Take(ChargersPerLeg);
        return near.Count < 2 ? near : tried.OrderBy(o => o.There.Millimetres);
    }

    /// <summary>The chargers on the shortest path, followed by the tour's end; empty if no path stays within the range.
    /// </summary>
    private List<ChargerOption> ShortestPath(List<ChargerOption> options, Distance used)
    {
        options[0].Total = Distance.Zero;
        options[0].Used = used;
        for (int j = 1; j < options.Count; j++)
        {
            // If a charger is within range of the start, paths through earlier chargers need not be tried.
            Relax(options[0], options[j]);
            bool isNear = options[j].Total is not null;
            for (int i = 1; i < j && !isNear; i++)
            {
                Relax(options[i], options[j]);
            }
        }

        List<ChargerOption> path = [];
        for (ChargerOption option = options[^1]; option.Before is { } before; option = before)
        {
            path.Insert(0, option);
        }

        return path;
    }

    private void Relax(ChargerOption from, ChargerOption to)
    {
        if (from.Total is not { } before)
        {
            return;
        }

        Trip trip = LastTripBetween(from, to);
        Distance stretch = RangeOn(to.Leg, trip);
        if (from.Leg != to.Leg)
        {
            stretch += RangeOn(from.Leg, from.On) + to.LegBegin - from.LegEnd;
        }

        Distance charge = stretch - Distance.Max(Distance.Zero, _vehicle.Range - from.Used);
        Duration wait = WaitAt(from, charge);
        double lost = (double)wait.Micros / _vehicle.Spec.ChargeMicros * _vehicle.Range.Millimetres;
        Distance total = before + stretch + ChargerPenalty + PenaltyOf(wait);
        bool isPossible =
            trip.Exists && stretch <= _vehicle.Range && charge.Millimetres + lost <= from.MaxChargeMillimetres;
        if (isPossible && (to.Total is null || total < to.Total))
        {
            to.Total = total;
            to.Before = from;
            to.Stretch = stretch;
            to.Used = from.Used + stretch;
        }
    }

    /// <summary>The wait for a plug, if the vehicle has charged what it has used beyond its range before.</summary>
    private Duration WaitAt(ChargerOption charger, Distance charge)
    {
        if (_vehicle.Calendar is not { } calendar || charger.Before is null || charge <= Distance.Zero)
        {
            return Duration.Zero;
        }

        Duration TimeFor(Distance range) => new(_vehicle.Spec.ChargingFor(Math.Max(0, range.Millimetres)));
        return new RouteTurns(_vehicle, calendar, _stops).WaitAtCharger(
            charger.Leg, charger.At, charger.Arrival + TimeFor(charger.Used - _vehicle.Range), TimeFor(charge));
    }

    /// <summary>The way that is worth driving to avoid a wait: what its wage would pay for, or, if the route is late,
    /// what can be driven in that time.</summary>
    private Distance PenaltyOf(Duration wait)
    {
        double perMicro = _limits.HasFlag(ChargingLimits.InSlack)
            ? _vehicle.PerWorkingMicro / Math.Max(1, _vehicle.PerMillimetre)
            : 1000.0 / _vehicle.Spec.PaceNanos;
        return new Distance((long)(wait.Micros * perMicro));
    }

    /// <summary>The last trip on the way from one charger to the next. It starts at the first charger if both are on
    /// one leg, and otherwise at the last stop between them.</summary>
    private Trip LastTripBetween(ChargerOption from, ChargerOption to) =>
        from.Leg == to.Leg ? Between(from.At, to.At) : to.There;

    /// <summary>The range that a trip consumes with the load of a leg. Zero-length trips return early, because the
    /// start and the end of a tour have no valid leg index.</summary>
    private Distance RangeOn(int leg, Trip trip) =>
        trip.Millimetres == 0 ? Distance.Zero : _stops[leg].RangeFor(trip);

    private Trip Between(in Waypoint from, in Waypoint to) => _vehicle.Spec.Roads!.Between(_vehicle.Spec, from, to, 0);

    private void Insert(List<ChargerOption> path, Distance used, List<Visit> visits, int chargersBefore)
    {
        Distance left = _vehicle.Range - used;
        for (int k = 0; k < path.Count - 1; k++)
        {
            ChargerOption charger = path[k];
            left -= charger.Stretch;
            var charge = Distance.Max(Distance.Zero, path[k + 1].Stretch - left);
            left += charge;
            var site = new ServiceSite(
                charger.At.Place, TimeWindow.Always, _vehicle.Spec.ChargingFor(charge.Millimetres));
            int index = charger.Leg + chargersBefore + k;
            visits[index] = visits[index] with { Trip = charger.On };
            visits.Insert(index, new Visit
            {
                Node = new Node(new Stop(Tours.NoRequest, StopKind.Charge, site), charger.At),
                Trip = LastTripBetween(charger.Before!, charger),
                Charge = charge,
                Extra = _stops[charger.Leg].Extra,
            });
        }
    }

    /// <summary>A candidate charging stop on a leg: a vertex of the shortest-path search.</summary>
    /// <param name="Leg">The index of the visit to which the leg leads.</param>
    /// <param name="At">The charger.</param>
    /// <param name="There">The trip from the start of the leg to the charger.</param>
    /// <param name="On">The trip from the charger to the end of the leg.</param>
    /// <param name="LegBegin">The position of the leg's start along the tour without chargers, as range consumed.
    /// </param>
    /// <param name="LegEnd">The position of the leg's end, measured in the same way.</param>
    private sealed record ChargerOption(int Leg, Waypoint At, Trip There, Trip On, Distance LegBegin, Distance LegEnd)
    {
        /// <summary>The most range that can be charged here within the leg's slack.</summary>
        public double MaxChargeMillimetres { get; init; }

        /// <summary>When the vehicle gets here if it does not charge before.</summary>
        public Instant Arrival { get; init; }

        /// <summary>The length of the best path to this charger, with penalties; null if no path stays within the
        /// range.</summary>
        public Distance? Total { get; set; }

        /// <summary>The range consumed up to this charger on the best path.</summary>
        public Distance Used { get; set; }

        public ChargerOption? Before { get; set; }

        /// <summary>The range consumed since the previous charger, <see cref="Before"/>.</summary>
        public Distance Stretch { get; set; }
    }
}
