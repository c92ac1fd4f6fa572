namespace TaskSwarm.Kernel.Routing.Schedules;

/// <summary>On which legs a vehicle may charge.</summary>
[Flags]
internal enum ChargingLimits
{
    None = 0,

    /// <summary>Where that makes no stop late.</summary>
    InSlack = 1,

    /// <summary>With no load aboard whose ride is limited.</summary>
    BetweenRides = 2,
}

/// <summary>
/// Where a vehicle charges on a tour that is longer than its range: the shortest path through the chargers near its
/// legs on which no stretch exceeds the range. It charges what it needs until the next charger, so the shortest way
/// also takes the least charging time. Each charger must fit into the slack of its leg; whether several fit
/// together shows only when the route is driven.
/// </summary>
internal sealed class ChargingPlan
{
    /// <summary>The chargers with the shortest detours that are tried on each leg.</summary>
    private const int Nearest = 4;

    /// <summary>Counts for each charger: of ways that differ only by rounding, the one with fewer wins.</summary>
    private static readonly Distance Reluctance = new(1000);

    private readonly RouteVehicle _vehicle;
    private readonly Visit[] _stops;
    private readonly Waypoint[] _places;
    private readonly ChargingLimits _limits;

    private ChargingPlan(RouteVehicle vehicle, Visit[] stops, Waypoint[] places, ChargingLimits limits)
    {
        _vehicle = vehicle;
        _stops = stops;
        _places = places;
        _limits = limits;
    }

    /// <summary>The visits with chargers in each tour that needs them and can reach them.</summary>
    /// <param name="vehicle">The vehicle.</param>
    /// <param name="stops">Its visits without chargers, with their arrivals and latest times.</param>
    /// <param name="places">Its start, and the place of each visit.</param>
    /// <param name="limits">Where it may charge.</param>
    public static List<Visit> AddChargers(
        RouteVehicle vehicle, Visit[] stops, Waypoint[] places, ChargingLimits limits)
    {
        var plan = new ChargingPlan(vehicle, stops, places, limits);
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
                List<Option> path = plan.ShortestPath(plan.OptionsOf(first, last), used);
                plan.Insert(path, used, visits, chargersBefore: visits.Count - last - 1);
            }

            used = Distance.Zero;
            length = Distance.Zero;
            first = last + 1;
        }

        return visits;
    }

    /// <summary>The start of a tour, the chargers in the order in which it passes them, and its end.</summary>
    private List<Option> OptionsOf(int first, int last)
    {
        ITravelModel roads = _vehicle.Spec.Roads!;
        Waypoint[] chargers = [roads.Locate(_vehicle.Spec.Depot), .. roads.Chargers];
        List<Option> options = [new Option(first - 1, _places[first], default, default, default, default)];
        Distance along = Distance.Zero;
        for (int leg = first; leg <= last; leg++)
        {
            options.AddRange(OptionsOn(leg, along, chargers));
            along += RangeOn(leg, _stops[leg].Trip);
        }

        options.Add(new Option(last + 1, _places[last + 1], default, default, along, along));
        return options;
    }

    private IEnumerable<Option> OptionsOn(int leg, Distance along, Waypoint[] chargers)
    {
        if (_limits.HasFlag(ChargingLimits.BetweenRides) && Rides.IsUnderWay(_stops, leg))
        {
            return [];
        }

        Duration slack = _limits.HasFlag(ChargingLimits.InSlack)
            ? _stops[leg].Latest - _stops[leg].Arrival
            : new Duration(TimeWindow.Latest);
        Trip direct = Between(_places[leg], _places[leg + 1]);
        List<Option> near = [];
        foreach (Waypoint at in chargers)
        {
            Trip there = Between(_places[leg], at);
            Trip on = Between(at, _places[leg + 1]);
            Duration spare = slack - (there.Duration + on.Duration - direct.Duration);
            if (there.Exists && on.Exists && spare >= Duration.Zero)
            {
                double shareOfRange = (double)spare.Micros / _vehicle.Spec.ChargeMicros;
                near.Add(new Option(leg, at, there, on, along, along + RangeOn(leg, direct))
                {
                    MaxChargeMillimetres = shareOfRange * _vehicle.Range.Millimetres,
                });
            }
        }

        // A long leg may need several chargers, which need not lie near its middle.
        bool triesAll = near.Count <= Nearest || RangeOn(leg, direct).Millimetres > _vehicle.Range.Millimetres / 2;
        IEnumerable<Option> tried =
            triesAll ? near : near.OrderBy(o => o.There.Millimetres + o.On.Millimetres).Take(Nearest);
        return near.Count < 2 ? near : tried.OrderBy(o => o.There.Millimetres);
    }

    /// <summary>The chargers of the shortest way, and then the tour's end; empty if the range allows none.</summary>
    private List<Option> ShortestPath(List<Option> options, Distance used)
    {
        options[0].Total = Distance.Zero;
        options[0].Used = used;
        for (int j = 1; j < options.Count; j++)
        {
            // A charger within the range from the start needs none before it.
            Relax(options[0], options[j]);
            bool isNear = options[j].Total is not null;
            for (int i = 1; i < j && !isNear; i++)
            {
                Relax(options[i], options[j]);
            }
        }

        List<Option> path = [];
        for (Option option = options[^1]; option.Before is { } before; option = before)
        {
            path.Insert(0, option);
        }

        return path;
    }

    private void Relax(Option from, Option to)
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
        Distance total = before + stretch + Reluctance;
        bool isPossible = trip.Exists && stretch <= _vehicle.Range && charge.Millimetres <= from.MaxChargeMillimetres;
        if (isPossible && (to.Total is null || total < to.Total))
        {
            to.Total = total;
            to.Before = from;
            to.Stretch = stretch;
            to.Used = from.Used + stretch;
        }
    }

    /// <summary>The last part of the way from one charger to the next: from it, or from the last stop between
    /// them.</summary>
    private Trip LastTripBetween(Option from, Option to) => from.Leg == to.Leg ? Between(from.At, to.At) : to.There;

    /// <summary>The range that a trip takes with the load of a leg. The start and the end of a tour have no trips.
    /// </summary>
    private Distance RangeOn(int leg, Trip trip) =>
        trip.Millimetres == 0 ? Distance.Zero : _stops[leg].RangeFor(trip);

    private Trip Between(in Waypoint from, in Waypoint to) => _vehicle.Spec.Roads!.Between(_vehicle.Spec, from, to, 0);

    private void Insert(List<Option> path, Distance used, List<Visit> visits, int chargersBefore)
    {
        Distance left = _vehicle.Range - used;
        for (int k = 0; k < path.Count - 1; k++)
        {
            Option charger = path[k];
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

    /// <summary>A charger on a leg.</summary>
    /// <param name="Leg">The index of the visit to which the leg leads.</param>
    /// <param name="At">The charger.</param>
    /// <param name="There">The trip from the start of the leg.</param>
    /// <param name="On">The trip to the end of the leg.</param>
    /// <param name="LegBegin">Where the leg begins, along the tour without chargers.</param>
    /// <param name="LegEnd">Where it ends.</param>
    private sealed record Option(int Leg, Waypoint At, Trip There, Trip On, Distance LegBegin, Distance LegEnd)
    {
        /// <summary>The range that there is time to charge here.</summary>
        public double MaxChargeMillimetres { get; init; }

        /// <summary>The length of the best way here; null if the range allows none.</summary>
        public Distance? Total { get; set; }

        /// <summary>The range used up to here on the best way.</summary>
        public Distance Used { get; set; }

        public Option? Before { get; set; }

        /// <summary>The way since <see cref="Before"/>.</summary>
        public Distance Stretch { get; set; }
    }
}
