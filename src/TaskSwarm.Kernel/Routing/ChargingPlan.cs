namespace TaskSwarm.Kernel.Routing;

/// <summary>
/// Where a vehicle charges on a tour that is longer than its range: the shortest path through the chargers near its
/// legs on which no stretch exceeds the range. It charges what it needs until the next charger, so the shortest way
/// also takes the least charging time. Each charger must fit into the slack of its leg; whether several fit
/// together shows only when the route is driven.
/// </summary>
internal static class ChargingPlan
{
    /// <summary>The chargers with the shortest detours that are tried on each leg.</summary>
    private const int Nearest = 4;

    /// <summary>Counts for each charger, millimetres: of ways that differ only by rounding, the one with fewer wins.
    /// </summary>
    private const long Reluctance = 1000;

    /// <summary>Inserts chargers into each tour that needs them and can reach them. At its origin the vehicle has used
    /// some millimetres of its range.</summary>
    public static void AddChargers(VehicleSpec vehicle, Waypoint origin, long used, List<Halt> halts)
    {
        long length = 0;
        for (int first = 0, last = 0; last < halts.Count; last++)
        {
            length += halts[last].Trip.Millimetres;
            if (!halts[last].IsReload && last < halts.Count - 1)
            {
                continue;
            }

            if (used + length > vehicle.RangeMillimetres)
            {
                List<Option> options = OptionsOf(vehicle, origin, halts, first, last);
                Relax(vehicle, options, used);
                last += Insert(vehicle, options, used, halts);
            }

            origin = halts[last].At;
            used = 0;
            length = 0;
            first = last + 1;
        }
    }

    /// <summary>The start of a tour, the chargers in the order in which it passes them, and its end.</summary>
    private static List<Option> OptionsOf(VehicleSpec vehicle, Waypoint from, List<Halt> halts, int first, int last)
    {
        ITravelModel roads = vehicle.Roads!;
        Waypoint[] chargers = [roads.Locate(vehicle.Depot), .. roads.Chargers];
        List<Option> options = [new Option(first - 1, from, default, default, 0, 0) { Total = 0 }];
        List<Option> near = [];
        long along = 0;
        for (int leg = first; leg <= last; leg++)
        {
            Halt to = halts[leg];
            near.Clear();
            Trip direct = roads.Between(vehicle, from, to.At, 0);
            foreach (Waypoint at in chargers)
            {
                Trip there = roads.Between(vehicle, from, at, 0);
                Trip on = roads.Between(vehicle, at, to.At, 0);
                long spare = to.Slack - (there.Micros + on.Micros - direct.Micros);
                if (there.Exists && on.Exists && spare >= 0)
                {
                    near.Add(new Option(leg, at, there, on, along, along + direct.Millimetres)
                    {
                        Most = (double)spare / vehicle.ChargeMicros * vehicle.RangeMillimetres,
                    });
                }
            }

            IEnumerable<Option> tried = near.Count <= Nearest || direct.Millimetres > vehicle.RangeMillimetres / 2
                ? near
                : near.OrderBy(o => o.There.Millimetres + o.On.Millimetres).Take(Nearest);
            options.AddRange(near.Count < 2 ? near : tried.OrderBy(o => o.There.Millimetres));
            from = to.At;
            along += to.Trip.Millimetres;
        }

        options.Add(new Option(last + 1, from, default, default, along, along));
        return options;
    }

    private static void Relax(VehicleSpec vehicle, List<Option> options, long used)
    {
        long range = vehicle.RangeMillimetres;
        options[0].Used = used;
        for (int j = 1; j < options.Count; j++)
        {
            // A charger within the range from the start needs none before it.
            Option to = options[j];
            for (int i = 0; i < j && (i != 1 || to.Total is null); i++)
            {
                if (options[i] is not { Total: { } total } from)
                {
                    continue;
                }

                Trip trip = TripBetween(vehicle, from, to);
                long stretch = trip.Millimetres
                    + (from.Leg == to.Leg ? 0 : from.On.Millimetres + to.LegBegin - from.LegEnd);
                long charge = stretch - Math.Max(0, range - from.Used);
                if (trip.Exists && stretch <= range && charge <= from.Most
                    && total + stretch + Reluctance < (to.Total ?? long.MaxValue))
                {
                    to.Total = total + stretch + Reluctance;
                    to.Before = from;
                    to.Stretch = stretch;
                    to.Used = from.Used + stretch;
                }
            }
        }
    }

    /// <summary>The last part of the way from one charger to the next: from it, or from the last stop between
    /// them.</summary>
    private static Trip TripBetween(VehicleSpec vehicle, Option from, Option to) =>
        from.Leg == to.Leg ? vehicle.Roads!.Between(vehicle, from.At, to.At, 0) : to.There;

    /// <returns>The number of chargers.</returns>
    private static int Insert(VehicleSpec vehicle, List<Option> options, long used, List<Halt> halts)
    {
        List<Option> path = [];
        for (Option option = options[^1]; option.Before is { } before; option = before)
        {
            path.Insert(0, option);
        }

        long left = vehicle.RangeMillimetres - used;
        for (int k = 0; k < path.Count - 1; k++)
        {
            Option charger = path[k];
            long charge = Math.Max(0, path[k + 1].Stretch - (left - charger.Stretch));
            left += charge - charger.Stretch;
            int index = charger.Leg + k;
            halts[index] = halts[index] with { Trip = charger.On };
            halts.Insert(index, new Halt(
                new ServiceSite(charger.At.Place, TimeWindow.Always, vehicle.ChargingFor(charge)), charger.At,
                TripBetween(vehicle, charger.Before!, charger), Charge: charge));
        }

        return Math.Max(0, path.Count - 1);
    }

    /// <summary>A charger on a leg, whose begin and end are millimetres along the tour without chargers.</summary>
    private sealed record Option(int Leg, Waypoint At, Trip There, Trip On, long LegBegin, long LegEnd)
    {
        /// <summary>Length of the best way here; null if the range allows none.</summary>
        public long? Total { get; set; }

        /// <summary>The range that there is time to charge here, millimetres.</summary>
        public double Most { get; init; }

        /// <summary>The range used up to here on the best way, millimetres.</summary>
        public long Used { get; set; }

        public Option? Before { get; set; }

        /// <summary>Millimetres since <see cref="Before"/>.</summary>
        public long Stretch { get; set; }
    }
}
