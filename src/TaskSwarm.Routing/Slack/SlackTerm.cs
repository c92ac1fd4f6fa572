using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Routing.Queues;
using TaskSwarm.Kernel.Routing.Schedules;

namespace TaskSwarm.Routing.Slack;

/// <summary>A stop of a plan with slack.</summary>
/// <param name="Stop">The stop.</param>
/// <param name="Departure">If a tour begins with it, when the vehicle leaves its depot, microseconds.</param>
/// <param name="BreaksBefore">The breaks that the driver has between the stop before and this one.</param>
internal readonly record struct TimedStop(Stop Stop, long? Departure, int BreaksBefore);

/// <summary>
/// The price of missing slack, as a term of a route's cost. Slack is missing at a stop by the time by which the
/// arrival, at the wanted quantile, exceeds the end of its window. This follows the halts of a feasible route from the
/// depot with uncertain times (<see cref="Spread"/>): delays add up along a tour, and waiting takes them up. Of the
/// places that the windows of the breaks allow, it takes those where least slack is missing, and it lets each tour
/// begin as late as its stops allow. That is only an estimate, but so quick that a search can ask for millions;
/// simulated days then check the result. Times are microseconds.
/// </summary>
internal sealed class SlackTerm
{
    private const double Minute = 60e6;

    /// <summary>Added for each stop that lacks any slack, so that one such stop is better than several.</summary>
    private const double PenaltyPerRiskyStop = Minute;

    /// <summary>Prices and times that differ by less than one of their units differ only by rounding.</summary>
    private const double Rounding = 1;

    /// <summary>A minute by which a rule is broken on a mean day counts as so many of missing slack, since the rule is
    /// a duty and slack only a wish.</summary>
    private const double BrokenRuleWeight = 30;

    /// <summary>The factor on slack that makes a second way of being late about four times as rare: at 95%, it
    /// raises the normal quantile from 1.64 to 2.22, which leaves 1.3%.</summary>
    private const double CautionAfterWait = 1.35;

    /// <summary>Missing a window that is not a stop's last is to be so many times as rare: waiting for the next would
    /// make all later stops late too.</summary>
    private const double RarerBeforeGap = 3;

    private readonly IDelays _delays;
    private readonly double _chance;

    /// <summary>The quantiles of the normal distribution that a stop's last window, and its others, must hold.
    /// </summary>
    private readonly double _z;
    private readonly double _zBeforeGap;

    // The route that is being priced.
    private SearchRoute _route = null!;
    private RouteEvaluator _schedule = null!;
    private IReadOnlyList<DriverBreak> _breaks = [];
    private double _plannedWages;
    private double _lowestPrice;

    /// <summary>Only while <see cref="TimesOf"/> asks for them: the times being tried, and the best so far.</summary>
    private Choices? _trial;
    private Choices? _chosen;

    /// <param name="delays">What can happen.</param>
    /// <param name="chance">With which each stop is to be in time, from 0.5 to below 1.</param>
    /// <param name="requests">The number of requests in the scenario.</param>
    public SlackTerm(IDelays delays, double chance, int requests)
    {
        _delays = delays;
        _chance = chance;
        _z = Spread.NormalQuantile(chance);
        _zBeforeGap = Spread.NormalQuantile(1 - ((1 - chance) / RarerBeforeGap));
        Caution = [.. Enumerable.Repeat(1.0, requests)];
    }

    /// <summary>By the number of a request, a factor on its slack.</summary>
    public double[] Caution { get; }

    /// <summary>Of missing slack, in the unit of a route's cost.</summary>
    public double PriceOfMinute { get; set; }

    private SearchVehicle Vehicle => _route.Vehicle;

    /// <summary>The price of a route's missing slack, and the wages for leaving earlier than planned.</summary>
    /// <param name="route">A feasible route.</param>
    /// <param name="schedule">Holds its times if its vehicle charges, or stays at a shared place.</param>
    public double PriceOf(SearchRoute route, RouteEvaluator schedule) =>
        PriceOf(route, schedule, worked: route.Busy + route.PaidSlack);

    /// <summary>The price of a route outside a search; 0 if it is not feasible.</summary>
    public long PriceOf(Route route)
    {
        if (route.Count == 0)
        {
            return 0;
        }

        VehicleState own = new(route.Vehicle, route.Start, route.Stops, []);
        var problem = new RoutingProblem { Vehicles = [own], Requests = [] };
        var model = new RoutingModel([], [route], problem.Places(), PlanTerms.None);
        var searched = new SearchRoute(model);
        if (!searched.Set(model.Fleet[0], model.Start[0]))
        {
            return 0;
        }

        model.Evaluator.Evaluate(model.Fleet[0], searched, isTrial: false);
        return (long)PriceOf(searched, model.Evaluator);
    }

    /// <summary>Whether a stop of a route lacks slack, whenever the vehicle leaves.</summary>
    public bool IsMissingIn(Route route)
    {
        long PriceAt(double ofMinute) =>
            new SlackTerm(_delays, _chance, Caution.Length) { PriceOfMinute = ofMinute }.PriceOf(route);
        return PriceAt(PlanTerms.Unit) > PriceAt(0);
    }

    /// <summary>The stops of a problem's routes with the departures and breaks that leave the most slack.</summary>
    public IEnumerable<(VehicleSpec Vehicle, TimedStop[] Stops)> TimesOf(RoutingProblem problem)
    {
        Route[] routes = [.. problem.Vehicles.Select(van => new Route(van.Vehicle, van.Start, van.Stops))];
        var model = new RoutingModel([], routes, problem.Places(), PlanTerms.None);
        var route = new SearchRoute(model);
        foreach (SearchVehicle vehicle in model.Fleet.Where(vehicle => !routes[vehicle.Index].IsIdle))
        {
            route.Set(vehicle, model.Start[vehicle.Index]);
            model.Evaluator.Evaluate(vehicle, route, isTrial: false);
            _trial = new Choices(new long?[route.Count + 2], new int[route.Count + 2]);
            PriceOf(route, model.Evaluator, worked: Duration.Zero);
            _trial = null;

            // Breaks before the first stop are had in the depot.
            (long?[] departures, int[] breaks) = _chosen!;
            TimedStop StopAt(int k) =>
                new(route.Halts[k].Node.Stop, departures[k], k == 1 ? 0 : breaks[k] - breaks[k - 1]);
            yield return (vehicle.Spec, [.. Enumerable.Range(1, route.Count).Select(StopAt)]);
        }
    }

    /// <summary>The end of the window in which a vehicle that arrives at a time is served.</summary>
    private static long DueAt(Node node, double arrival)
    {
        IReadOnlyList<TimeWindow>? windows = node.Stop.Site.Windows;
        for (int w = 0; w < windows?.Count; w++)
        {
            if (arrival <= windows[w].Due)
            {
                return windows[w].Due;
            }
        }

        return LastDueOf(node);
    }

    /// <summary>A stop that may be late at a price still needs slack to be on time.</summary>
    private static long LastDueOf(Node node) => Math.Min(node.Due.Micros, node.Stop.Window.Due);

    private double PriceOf(SearchRoute route, RouteEvaluator schedule, Duration worked)
    {
        _route = route;
        _schedule = schedule;
        _breaks = Vehicle.Spec.Duty?.Breaks ?? [];
        _lowestPrice = double.MaxValue;
        _plannedWages = Vehicle.PerWorkingMicro * worked.Micros;
        Follow(1, new DaySoFar { Now = new Spread(Vehicle.Start.Time), FirstOfTour = 1, Since = double.MaxValue });
        return Math.Max(0, _lowestPrice - _plannedWages);
    }

    /// <summary>Follows the route from a halt on, and branches wherever the next break could be had.</summary>
    private void Follow(int from, DaySoFar day)
    {
        for (int halt = from; halt <= _route.Count + 1; halt++)
        {
            if (day.Breaks < _breaks.Count)
            {
                var rest = BreakWindow.Of(_breaks[day.Breaks]);
                if (halt == day.FirstOfTour || !IsTooEarlyFor(rest, halt, day))
                {
                    Follow(halt, WithBreak(day, rest, halt));
                }

                if (day.Now.Mean > rest.Due.Micros)
                {
                    return;
                }
            }

            _trial?.BreaksHad[halt] = day.Breaks;
            Visit(halt, ref day);
            if (_plannedWages + (day.Missing / Minute * PriceOfMinute) + Rounding >= _lowestPrice)
            {
                return;
            }
        }

        EndDay(day);
    }

    /// <summary>Whether the driver could serve a halt, and would still have to wait longer for a break's window than
    /// the break lasts.</summary>
    private bool IsTooEarlyFor(BreakWindow rest, int index, in DaySoFar day)
    {
        ref Halt halt = ref _route.Halts[index];
        double done = day.Now.Mean + halt.Trip.Micros + halt.Stay.Micros;
        return Math.Max(done, halt.Head.Leave.Micros) + rest.Takes.Micros <= rest.Ready.Micros;
    }

    private DaySoFar WithBreak(DaySoFar day, BreakWindow rest, int halt)
    {
        var length = new Spread(rest.Takes.Micros);
        if (halt == 1)
        {
            day.Now = day.Now.NotBefore(rest.EndBeforeShift.Micros, _z);
        }
        else
        {
            day.Missing += BrokenRuleWeight * Math.Max(0, day.Now.Mean - rest.Due.Micros);
            day.Now = day.Now.NotBefore(rest.Ready.Micros, _z) + length;
        }

        day.LatestDeparture = Math.Min(day.LatestDeparture, rest.Due.Micros - day.WithoutWaits.Mean);
        day.WithoutWaits += length;
        day.Breaks++;
        return day;
    }

    private void Visit(int halt, ref DaySoFar day)
    {
        Node node = _route.Halts[halt].Node;
        if (halt == day.FirstOfTour && LoadedFor(halt) is > 0 and long loaded)
        {
            day.Now = day.Now.NotBefore(loaded, _z);
        }

        Spread trip = TripTo(halt, ref day);
        if (halt == day.FirstOfTour)
        {
            day.EarliestDeparture = day.Now.Mean;
            day.LatestDeparture = double.MaxValue;
            day.WithoutWaits = default;

            // Late orders are rare, so they widen the spread and leave the usual day as it is.
            trip += _delays.InDepot(_route.Count) with { Mean = 0 };
        }

        day.Now += trip;
        day.WithoutWaits += trip;
        var stay = new Spread(_route.Halts[halt].Stay.Micros);
        if (node.EndsTour)
        {
            EndTour(halt, ref day);
        }
        else
        {
            AwaitWindow(node, _route.Halts[halt].Stay, ref day);
            Spread longer = _delays.Service.Times(node.Service.Micros) + new Spread(-node.Service.Micros);
            stay += node.Stop.Kind == StopKind.Pickup ? longer : longer + _delays.AtDoor;
        }

        day.Now += stay;
        day.WithoutWaits += stay;
    }

    /// <summary>Counts the slack that is missing at a stop, and notes how late its tour may begin.</summary>
    private void AwaitWindow(Node node, Duration stay, ref DaySoFar day)
    {
        long due = DueAt(node, day.Now.Mean);
        if (due < TimeWindow.Latest)
        {
            double z = due < LastDueOf(node) ? _zBeforeGap : _z;
            double caution = Caution[node.Stop.Request.Id];
            double missing = day.Now.Mean + (caution * day.Now.Margin(z)) - due;
            if (missing > 0)
            {
                day.Missing += PenaltyPerRiskyStop + missing + (BrokenRuleWeight * Math.Max(0, day.Now.Mean - due));
            }

            // After a wait, the stop can be late with it or without it, and both chances add up. That matters only
            // where the margin takes up two thirds of the time that is left, so that less than a third is spare.
            bool hasWaited = day.Now.Mean > day.EarliestDeparture + day.WithoutWaits.Mean + Rounding;
            double spare = -missing;
            if (hasWaited && 3 * spare < due - day.Now.Mean)
            {
                caution *= CautionAfterWait;
            }

            double latest = due - day.WithoutWaits.Mean - (caution * day.WithoutWaits.Margin(z));
            day.LatestDeparture = Math.Min(day.LatestDeparture, latest);
        }

        day.Now = day.Now.NotBefore(node.BeginAt(new Instant((long)day.Now.Mean), stay).Micros, _z);

        // Where time costs nothing, a later departure would only add risk.
        bool timeCostsNothing = Vehicle.Spec.Duty is null or { CostPerSecond: 0, MaxDutyMicros: DutyRules.Unlimited };
        if (timeCostsNothing && day.WithoutWaits.Mean > 0)
        {
            day.LatestDeparture = Math.Min(day.LatestDeparture, day.Now.Mean - day.WithoutWaits.Mean);
        }
    }

    /// <summary>When the booked loading ends for the tour that begins with a halt; 0 without one.</summary>
    private long LoadedFor(int halt)
    {
        Stop first = _route.Halts[halt].Node.Stop;
        foreach (PlaceStay stay in _route.Stays)
        {
            if (halt <= _route.Count && stay.Key.Kind == StayKind.Loading && stay.Key.Request == first.Request.Id)
            {
                return stay.End;
            }
        }

        return 0;
    }

    /// <summary>The way to a halt, with rush hours, jams, charging, queues, the breaks of a rule, and breakdowns.
    /// </summary>
    private Spread TripTo(int index, ref DaySoFar day)
    {
        ref Halt halt = ref _route.Halts[index];
        VehicleSpec van = Vehicle.Spec;
        long now = (long)day.Now.Mean;
        long driving = halt.Trip.Micros;
        if (driving > 0 && (!Vehicle.HasFixedTrips || _delays.HasJams))
        {
            Stop from = _route.Halts[index - 1].Node.Stop;
            Stop to = halt.Node.Stop;
            driving = _delays.InJams(van, from.Place, to.Place, van.TripAt(from.Place, to.Place, now), now);
        }

        long pause = 0;
        if ((Vehicle.Charges || _route.Stays.Count > 0) && index <= _route.Count)
        {
            // The evaluator has placed the chargers and the booked times, so no stop begins earlier than it says.
            Instant planned = _schedule.Visits[_schedule.VisitOf(index - 1)].Begin;
            var arrival = new Instant(now + driving);
            pause = planned > halt.Node.BeginAt(arrival, halt.Stay) ? (planned - arrival).Micros : 0;
        }

        if (van.Duty?.BreakAfter is { } rule)
        {
            ServiceSite site = halt.Node.SiteFor(halt.Stay);
            long arrival = rule.Drive(ref day.Clock, now, driving);
            long begin = rule.Serve(ref day.Clock, site, arrival, halt.Stay.Micros);
            pause += (arrival - now - driving) + (begin - site.BeginAt(arrival));
        }

        // Breakdowns are rare too: only the pauses move the mean.
        return _delays.Travel.Times(driving) + (_delays.Repairs(driving + halt.Stay.Micros) with { Mean = pause });
    }

    /// <summary>Lets the tour begin as late as it can without a later return.</summary>
    private void EndTour(int halt, ref DaySoFar day)
    {
        double withoutWaiting = day.Now.Mean - day.WithoutWaits.Mean;
        double departure = Math.Max(day.EarliestDeparture, Math.Min(day.LatestDeparture, withoutWaiting));
        Spread back = (day.WithoutWaits + new Spread(departure)).NotBefore(day.Now.Mean, _z);
        _trial?.Departures[day.FirstOfTour] = (long)departure;
        day.Since = Math.Min(day.Since, departure);
        day.Worked = day.Worked + day.Now.Mean - departure;
        if (back.Margin(_z) > day.Now.Margin(_z))
        {
            day.Now = back;
        }

        day.FirstOfTour = halt + 1;
    }

    private void EndDay(in DaySoFar day)
    {
        VehicleSpec van = Vehicle.Spec;
        double end = day.Now.Mean;
        double overDuty = van.Duty is { } duty ? Math.Max(0, end - day.Since - duty.MaxDutyMicros) : 0;
        double overdueBreak = day.Breaks < _breaks.Count ? Math.Max(0, end - _breaks[day.Breaks].Window.Due) : 0;
        double beyond = Math.Max(0, end - van.Shift.Due) + overDuty + overdueBreak;
        double wages = Vehicle.PerWorkingMicro * day.Worked;
        double price = wages + ((day.Missing + (BrokenRuleWeight * beyond)) / Minute * PriceOfMinute);
        if (price >= _lowestPrice)
        {
            return;
        }

        _lowestPrice = price;
        if (_trial is { } trial)
        {
            // The longest duty is a rule, so the vehicle leaves later even if it loses slack by that.
            trial.Departures[1] = (long)(day.Since + overDuty);
            _chosen = new Choices([.. trial.Departures], [.. trial.BreaksHad]);
        }
    }

    /// <summary>By halt: the departure of the tour that begins with it, and the number of breaks before it.</summary>
    private sealed record Choices(long?[] Departures, int[] BreaksHad);

    /// <summary>A vehicle's day up to a halt, if each tour begins as early as it can.</summary>
    private struct DaySoFar
    {
        public Spread Now;

        /// <summary>The time since the tour began, without waiting.</summary>
        public Spread WithoutWaits;

        /// <summary>The first halt of the tour, and the range of its departure.</summary>
        public int FirstOfTour;
        public double EarliestDeparture;
        public double LatestDeparture;

        /// <summary>The first departure of the day, and the length of all finished tours.</summary>
        public double Since;
        public double Worked;

        /// <summary>The slack that is missing at all stops so far.</summary>
        public double Missing;
        public int Breaks;
        public WorkClock Clock;
    }
}
