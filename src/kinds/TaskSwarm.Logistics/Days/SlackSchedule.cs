using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Routing;

namespace TaskSwarm.Logistics.Days;

/// <summary>
/// Estimates the slack that each stop of a route needs: delays add up along a tour, and waiting takes them up. It
/// places the breaks where least slack is missing, and lets each tour begin as late as its stops allow. An estimate
/// takes microseconds, so a search can ask for millions; simulated days then check the result. Times are microseconds.
/// </summary>
internal sealed class SlackSchedule
{
    private const double Minute = 60e6;

    /// <summary>A minute by which a rule is broken on a mean day counts as so many of missing slack.</summary>
    private const double Broken = 30;

    /// <summary>The factor on slack that makes a second way of being late about five times as rare.</summary>
    private const double SecondWay = 1.35;

    private readonly FleetPlan _plan;
    private readonly VariationSection _days;
    private readonly Dictionary<string, int> _numbers;
    private readonly Spread _travel;
    private readonly Spread _service;
    private readonly double _z;

    /// <summary>For a window that is not a stop's last: waiting for the next would make all later stops late too.
    /// </summary>
    private readonly double _zBeforeGap;
    private SearchRoute _route = null!;
    private IReadOnlyList<DriverBreak> _breaks = [];
    private (long?[] Departures, int[] Breaks)? _trial;
    private (long?[] Departures, int[] Breaks) _chosen;
    private double _least;
    private double _wages;

    public SlackSchedule(FleetPlan plan, VariationSection days, VehicleState[] usual, double chance)
    {
        _plan = plan;
        _days = days;
        Caution = [.. plan.Requests.Select(_ => 1.0)];
        _z = Spread.NormalQuantile(chance);
        _zBeforeGap = Spread.NormalQuantile(1 - ((1 - chance) / 3));
        _numbers = plan.Fleet.Index().ToDictionary(van => van.Item.Name, van => van.Index);

        // The chance that two trips of half a usual route lead into one area.
        double together = Math.Min(1, 2 * usual.Sum(van => van.Stops.CountBy(s => days.AreaOf(s.Place))
            .Sum(area => (double)area.Value * area.Value)) / (1 + usual.Sum(van => van.Stops.Count * van.Stops.Count)));
        double area = days.AreaJam * days.AreaJam;
        double skew = days.Distribution == FactorDistribution.Normal ? 0 : 3;
        double common = Math.Sqrt((days.DayJam * days.DayJam) + (together * area));

        // Plans must also hold at their planned times, so a mean below these gains nothing.
        Spread Factor(double mean, double variance, double jam) =>
            new Spread(1, variance, skew * variance * variance, jam * (1 + (skew * jam / 4))).Times(Math.Max(1, mean));
        _travel = Factor(days.TravelFactor, (days.Travel * days.Travel) + ((1 - together) * area), common);
        _service = Factor(days.ServiceFactor, days.Service * days.Service, 0);
    }

    /// <summary>For each request, a factor on its slack.</summary>
    public double[] Caution { get; }

    /// <summary>Of missing slack, in the unit of a route's cost.</summary>
    public double PriceOfMinute { get; set; }

    /// <summary>The price of missing slack, and the wages beyond those of a working time.</summary>
    public double Price(SearchRoute route, long worked)
    {
        _route = route;
        _breaks = route.Vehicle.Spec.Duty?.Breaks ?? [];
        _least = double.MaxValue;
        _wages = route.Vehicle.Wage * worked;
        Walk(1, new DaySoFar { Now = new(route.Vehicle.Start.Time), First = 1, Since = double.MaxValue });
        return Math.Max(0, _least - _wages);
    }

    /// <summary>By halt: the departure of the tour that begins with it, and the number of breaks before it.</summary>
    public (long?[] Departures, int[] Breaks) TimesOf(SearchRoute route)
    {
        _trial = (new long?[route.Count + 2], new int[route.Count + 2]);
        Price(route, 0);
        _trial = null;
        return _chosen;
    }

    /// <summary>Drives on to a halt, and tries the next break before each one that its window allows.</summary>
    private void Walk(int halt, DaySoFar day)
    {
        for (int k = halt; k <= _route.Count + 1; k++)
        {
            if (day.Breaks < _breaks.Count && _breaks[day.Breaks] is var rest)
            {
                bool isOverdue = day.Now.Mean > rest.Window.Due;
                double next = day.Now.Mean + _route.Halts[k].Time + _route.Halts[k].Stay;
                if (k == day.First || Math.Max(next, _route.Halts[k].Leave) + rest.DurationMicros > rest.Window.Ready)
                {
                    Walk(k, Rest(day, rest, k));
                }

                if (isOverdue)
                {
                    return;
                }
            }

            _trial?.Breaks[k] = day.Breaks;
            Visit(k, ref day);
            if (_wages + (day.Missing / Minute * PriceOfMinute) + 1 >= _least)
            {
                return;
            }
        }

        Finish(day);
    }

    private DaySoFar Rest(DaySoFar day, DriverBreak rest, int halt)
    {
        var length = new Spread(rest.DurationMicros);
        day.Missing += halt == 1 ? 0 : Broken * Math.Max(0, day.Now.Mean - rest.Window.Due);
        day.Now =
            halt == 1 ? day.Now.NotBefore(rest.EndFrom(0), _z) : day.Now.NotBefore(rest.Window.Ready, _z) + length;
        day.Latest = Math.Min(day.Latest, rest.Window.Due - day.Direct.Mean);
        day.Direct += length;
        day.Breaks++;
        return day;
    }

    private void Visit(int halt, ref DaySoFar day)
    {
        Node node = _route.NodeAt(halt);
        DutyRules? rules = _route.Vehicle.Spec.Duty;
        Spread trip = TripTo(halt, ref day);
        if (halt == day.First)
        {
            day.Earliest = day.Now.Mean;
            day.Latest = double.MaxValue;
            day.Direct = default;
            var release = Spread.Rare(Math.Min(1, _days.LateOrders * _route.Count), 2.0 * _days.LateBy.Micros);
            trip += release with { Mean = 0 };
        }

        day.Now += trip;
        day.Direct += trip;
        var stay = new Spread(_route.Halts[halt].Stay);
        if (node.Stop.Kind == StopKind.Reload)
        {
            EndTour(halt, ref day);
        }
        else
        {
            long due = DueAt(node, day.Now.Mean);
            long begin = node.BeginAt((long)day.Now.Mean);
            if (due < TimeWindow.Latest)
            {
                double z = due < node.Due ? _zBeforeGap : _z;
                double caution = Caution[node.Stop.Request.Id];
                double missing = day.Now.Mean + (caution * day.Now.Margin(z)) - due;
                day.Missing += missing <= 0 ? 0 : Minute + missing + (Broken * Math.Max(0, day.Now.Mean - due));

                // After a wait, the stop can be late with it or without it, and both chances add up.
                bool hasWaited = day.Now.Mean > day.Earliest + day.Direct.Mean + 1;
                caution *= hasWaited && 3 * missing > day.Now.Mean - due ? SecondWay : 1;
                day.Latest = Math.Min(day.Latest, due - day.Direct.Mean - (caution * day.Direct.Margin(z)));
            }

            day.Now = day.Now.NotBefore(begin, _z);

            // Where time costs nothing, a later departure would only add risk.
            bool isFree =
                day.Direct.Mean > 0 && rules is null or { CostPerSecond: 0, MaxDutyMicros: DutyRules.Unlimited };
            if (isFree)
            {
                day.Latest = Math.Min(day.Latest, day.Now.Mean - day.Direct.Mean);
            }

            stay += _service.Times(node.Service) + new Spread(-node.Service)
                + Spread.Rare(node.Stop.Kind == StopKind.Pickup ? 0 : _days.NotAtHome, _days.NotAtHomeDelay.Micros);
        }

        day.Now += stay;
        day.Direct += stay;
    }

    /// <summary>The end of the window in which a vehicle that arrives at a time is served.</summary>
    private static long DueAt(Node node, double arrival)
    {
        for (int w = 0; w < node.Stop.Site.Windows?.Count; w++)
        {
            if (arrival <= node.Stop.Site.Windows[w].Due)
            {
                return node.Stop.Site.Windows[w].Due;
            }
        }

        return node.Due;
    }

    /// <summary>The way to a halt, with rush hours, jams, charging, the breaks of a rule, and breakdowns.</summary>
    private Spread TripTo(int halt, ref DaySoFar day)
    {
        VehicleSpec van = _route.Vehicle.Spec;
        long now = (long)day.Now.Mean;
        long time = _route.Halts[halt].Time;
        long stay = _route.Halts[halt].Stay;
        long pause = 0;
        if (time > 0 && (_route.Vehicle.Whole is not null || _plan.Traffic.Jams.Count > 0))
        {
            Vec3 from = halt == 1 ? van.Depot : _route.NodeAt(halt - 1).Stop.Place;
            Vec3 to = _route.NodeAt(halt).Stop.Place;
            Trip trip = van.TripAt(from, to, now);
            time = _plan.Traffic.Arrival(new(_numbers[van.Name], from, to, trip.Millimetres, now, trip.Micros)) - now;
        }

        if (van.ChargeMicros > 0 && _route.Vehicle.Whole is { } whole && halt <= whole.Count)
        {
            pause = whole.BeginOf(halt - 1) > _route.NodeAt(halt).BeginAt(now + time)
                ? whole.BeginOf(halt - 1) - now - time
                : 0;
        }

        if (van.Duty?.BreakAfter is { } rule)
        {
            ServiceSite site = _route.NodeAt(halt).Stop.Site;
            long arrival = rule.Drive(ref day.Clock, now, time);
            pause += rule.Serve(ref day.Clock, site, arrival, stay) - site.BeginAt(arrival) + arrival - now - time;
        }

        var repair = Spread.Rare(_days.Breakdowns * (time + stay) / DrawnDay.UsualShift, _days.Repair.Micros);
        return _travel.Times(time) + repair with { Mean = pause };
    }

    private void EndTour(int halt, ref DaySoFar day)
    {
        double departure = Math.Max(day.Earliest, Math.Min(day.Latest, day.Now.Mean - day.Direct.Mean));
        Spread back = (day.Direct + new Spread(departure)).NotBefore(day.Now.Mean, _z);
        _trial?.Departures[day.First] = (long)departure;
        day.Since = Math.Min(day.Since, departure);
        day.Worked = day.Worked + day.Now.Mean - departure;
        if (back.Margin(_z) > day.Now.Margin(_z))
        {
            day.Now = back;
        }

        day.First = halt + 1;
    }

    private void Finish(in DaySoFar day)
    {
        VehicleSpec van = _route.Vehicle.Spec;
        double end = day.Now.Mean;
        double tooEarly = Math.Max(0, end - day.Since - van.Duty?.MaxDutyMicros ?? 0);
        double beyond = Math.Max(0, end - van.Shift.Due) + tooEarly
            + (day.Breaks < _breaks.Count ? Math.Max(0, end - _breaks[day.Breaks].Window.Due) : 0);
        double price =
            (_route.Vehicle.Wage * day.Worked) + ((day.Missing + (Broken * beyond)) / Minute * PriceOfMinute);
        if (price < _least)
        {
            // The longest duty is a rule, and slack only a wish.
            _trial?.Departures[1] = (long)(day.Since + tooEarly);
            _least = price;
            if (_trial is { } trial)
            {
                _chosen = ([.. trial.Departures], [.. trial.Breaks]);
            }
        }
    }

    /// <summary>A vehicle's day up to a halt, if each tour begins as early as it can.</summary>
    private struct DaySoFar
    {
        public Spread Now;

        /// <summary>The time since the tour began, without waiting.</summary>
        public Spread Direct;

        /// <summary>The first halt of the tour, and the range of its departure.</summary>
        public int First;
        public double Earliest;
        public double Latest;

        /// <summary>The first departure, and the length of all finished tours.</summary>
        public double Since;
        public double Worked;
        public double Missing;
        public int Breaks;
        public WorkClock Clock;
    }
}
