using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>The state of a drone from which a route begins.</summary>
/// <param name="At">The instant.</param>
/// <param name="Place">Where it is then, m.</param>
/// <param name="IsAirborne">Whether it is in the air.</param>
/// <param name="Joules">What its battery holds.</param>
internal readonly record struct DroneStart(SimTime At, Vec3 Place, bool IsAirborne, double Joules)
{
    /// <summary>Its velocity, m/s.</summary>
    public Vec3 Velocity { get; init; }

    /// <inheritdoc cref="AgentContext.SpeedFactor"/>
    public double SpeedFactor { get; init; } = 1;
}

/// <summary>What a drone expects of a route.</summary>
/// <param name="End">When its last stay ends, s.</param>
/// <param name="Done">When the drone is home, if a landing there follows; else equal to <paramref name="End"/>.</param>
/// <param name="Joules">What its battery holds after the last stay.</param>
/// <param name="Metres">The length of all its ways.</param>
/// <param name="Penalty">The objective's terms for response time, tardiness, priorities and load imbalance.</param>
internal readonly record struct RouteForecast(double End, double Done, double Joules, double Metres, double Penalty)
{
    /// <summary>The position of the first point that it cannot do, and why; null if it can do all.</summary>
    public (int Position, FlightReason Reason)? Failure { get; init; }

    public static RouteForecast FailsAt(int position, FlightReason reason) => new() { Failure = (position, reason) };
}

/// <summary>
/// Forecasts and prices a drone's routes from its state, its flight costs and the objective. This is the only part of
/// allocating points that is specific to flight.
/// </summary>
/// <param name="plan">The plan as the drone sees it.</param>
/// <param name="drone">Its number.</param>
internal sealed class RouteTerms(FlightPlan plan, int drone)
{
    /// <summary>The time at a point beyond the stay, from arriving within the tolerance until leaving, s.</summary>
    public const double SettlingSeconds = 0.1;

    /// <summary>To bid, a drone must meet each time limit with this many seconds to spare.</summary>
    public const double EarlyToBid = 1;

    /// <summary>The battery margin, in seconds of hovering, that a route needs to be kept, and to be bid for.</summary>
    private const double SpareToKeep = 3, SpareToBid = 10;

    /// <summary>
    /// A route's makespan price grows with this power of its end time, up to this multiple of the target. Beyond that
    /// it grows linearly, or no honest bid would be below a lying drone's.
    /// </summary>
    private const double MakespanPower = 8, MaxOverTarget = 1.3;

    /// <summary>
    /// The price of each second of a route, as a share of the makespan's weight, or without that of the greatest
    /// weight.
    /// </summary>
    private const double ShareOfMakespan = 0.05, LeastShare = 1e-3;

    /// <summary>The penalty factor for each second that a point waits behind a less urgent point.</summary>
    private const double Overtaken = 10;

    /// <summary>The share of a fresh battery that is left after the climb from the pad.</summary>
    private const double Fresh = 0.97;

    [Transient]
    private readonly Dictionary<int, Way> _firstWays = [];

    [Transient]
    private FlightCostCache? _ways;
    private int _leg;

    public DroneStart Start { get; private set; }

    /// <summary>The instant from which a price counts the makespan.</summary>
    public SimTime Origin { get; private set; }

    /// <summary>
    /// The reference duration for a route's makespan price, in seconds after <see cref="Origin"/>. While this is 0, a
    /// bid includes the drone's whole route time, so that the earliest finish wins (Lagoudakis et al., RSS 2005).
    /// </summary>
    public double Target { get; set; }

    /// <summary>Whether routes must keep the larger time and battery margins of a bid.</summary>
    public bool IsStrict { get; set; }

    /// <summary>The points that it neither takes nor offers, though it may be able to.</summary>
    public SortedSet<int> Excluded { get; } = [];

    /// <summary>The last team that it joins before <see cref="Start"/>; null for none.</summary>
    public PointTeam? LastTeam { get; set; }

    public OwnBid OwnBid { get; } = new();

    public VisitLeg Leg => (VisitLeg)plan.Legs[_leg];

    public FlightCostCache Ways =>
        _ways is { } known && known.Leg.Number == _leg && known.SpeedFactor == Start.SpeedFactor
            ? known
            : _ways = new FlightCostCache(plan, drone, Leg, Start.SpeedFactor);

    /// <summary>The <see cref="Target"/> for routes with the given durations, s: their power mean.</summary>
    public static double TargetFor(IReadOnlyCollection<double> seconds) => Math.Max(
        1, StableMath.Pow(seconds.Select(Power).DefaultIfEmpty().Average(), 1 / MakespanPower));

    /// <summary>Begins to price routes from a start.</summary>
    /// <param name="leg">The number of the visit.</param>
    /// <param name="start">The start.</param>
    /// <param name="origin">See <see cref="Origin"/>.</param>
    /// <param name="like">Other terms of the drone, whose ways it shares.</param>
    public RouteTerms Begin(int leg, DroneStart start, SimTime origin, RouteTerms? like = null)
    {
        _leg = leg;
        Start = start;
        Origin = origin;
        Target = 0;
        IsStrict = true;
        Excluded.Clear();
        LastTeam = null;
        _firstWays.Clear();
        _ways = like?.Ways ?? _ways;
        return this;
    }

    /// <summary>Whether it has the skills for a point, and has not excluded it.</summary>
    public bool MayTake(int point) => Leg.Points[point].LackOf(plan.TypeOf(drone)) is null && !Excluded.Contains(point);

    /// <summary>
    /// The flight from a point, or from the start if that is null, to a point or the position above a pad.
    /// </summary>
    public Way WayBetween(int? from, int to)
    {
        if (from is int point)
        {
            return Ways.Between(point, to);
        }

        if (!_firstWays.TryGetValue(to, out Way way))
        {
            way = Ways.From(Start, to);
            _firstWays[to] = way;
        }

        return way;
    }

    /// <summary>The way home after a point, or from the start if that is null.</summary>
    public Way HomeFrom(int? last)
    {
        if (last is int point)
        {
            return Ways.ExitFrom(point).Home;
        }

        return Start.IsAirborne ? Ways.Home(Start.Place) : default;
    }

    /// <summary>
    /// Simulates a route. With pads, the drone stops at one whenever its battery would not last for the next point, as
    /// <see cref="BatteryKeeper"/> does in flight.
    /// </summary>
    public RouteForecast Forecast(ReadOnlySpan<int> route)
    {
        FlightCostCache ways = Ways;
        VisitLeg leg = ways.Leg;
        var flight = new Flight(Start.At.Seconds, Start.Joules, Metres: 0);
        var urgency = new Urgency();
        double penalty = 0;
        double stays = 0;
        PointTeam? team = LastTeam;
        for (int k = 0; k < route.Length; k++)
        {
            VisitPoint point = leg.Points[route[k]];
            if (team is not null && point.Team?.IsAfter(team) == false)
            {
                return RouteForecast.FailsAt(k, new FlightReason.NoRoom());
            }

            team = point.Team ?? team;
            double left = flight.Time;
            if (TryVisit(ways, k == 0 ? null : route[k - 1], route[k], ref flight) is FlightReason reason)
            {
                return RouteForecast.FailsAt(k, reason);
            }

            stays += point.Stay.Seconds;
            penalty += leg.IsTimed ? PenaltyOf(leg, point, flight.Time, urgency.WaitOf(point, left, flight.Time)) : 0;
        }

        // Of loads with a given sum, even ones have the least sum of squares.
        if (stays > 0)
        {
            penalty += leg.Objective.Imbalance * stays * stays * plan.DronesOf(leg).Count / (2 * leg.SecondsOfStays);
        }

        Way home = HomeFrom(route.IsEmpty ? null : route[^1]);
        return new RouteForecast(
            flight.Time, flight.Time + home.Seconds, flight.Joules, flight.Metres + home.Metres, penalty);
    }

    /// <summary>A route's share of the objective; infinite if it cannot be flown.</summary>
    public double PriceOf(in RouteForecast route)
    {
        if (route.Failure is not null)
        {
            return double.PositiveInfinity;
        }

        AllocationObjective weights = Leg.Objective;
        double seconds = route.Done - Origin.Seconds;
        return route.Penalty + (weights.Distance * route.Metres) + (PriceOfSecond(weights) * seconds)
            + (weights.Makespan * ShareOfEnd(seconds));
    }

    /// <summary>The amount that a route's current duration adds to a bid for one more point.</summary>
    public double BacklogOf(in RouteForecast route) =>
        Target > 0 ? 0 : Leg.Objective.Makespan * (route.Done - Origin.Seconds);

    private static double Power(double ratio)
    {
        double fourth = ratio * ratio * ratio * ratio;
        return fourth * fourth;
    }

    private static double PriceOfSecond(AllocationObjective weights)
    {
        double greatest = Math.Max(Math.Max(weights.Response, weights.Distance), weights.Imbalance);
        return weights.Makespan > 0 ? ShareOfMakespan * weights.Makespan : LeastShare * (greatest > 0 ? greatest : 1);
    }

    private double ShareOfEnd(double seconds)
    {
        if (Target <= 0)
        {
            return seconds;
        }

        double ratio = Math.Min(seconds / Target, MaxOverTarget);
        double beyond = seconds - (ratio * Target);
        return (Target * Power(ratio) / MakespanPower) + (beyond * Power(MaxOverTarget) / MaxOverTarget);
    }

    private double PenaltyOf(VisitLeg leg, VisitPoint point, double end, double overtaken)
    {
        AllocationObjective weights = leg.Objective;
        double pace = weights.Makespan + weights.Response + weights.Distance + PriceOfSecond(weights);
        double response = weights.Response + (point.Priority > leg.UsualPriority ? pace : 0);
        return (response * (end - Math.Max(point.Opens.Seconds, Origin.Seconds)))
            + (weights.Tardiness * Math.Max(0, end - point.Due.Seconds)) + (Overtaken * pace * overtaken);
    }

    /// <summary>Extends the simulated flight to a point, including the stay.</summary>
    /// <returns>Why the drone cannot visit the point; null if it can.</returns>
    private FlightReason? TryVisit(FlightCostCache ways, int? from, int to, ref Flight flight)
    {
        VisitPoint point = ways.Leg.Points[to];
        FlightCostCache.Exit exit = ways.ExitFrom(to);
        Way way = WayBetween(from, to);
        if (exit.Refusal is not null || double.IsInfinity(way.Seconds))
        {
            return exit.Refusal ?? new FlightReason.NoWay();
        }

        bool waitsOnGround = from is null && !Start.IsAirborne;
        double stint = ways.HoverWatts * Math.Max(PadReachability.ShortestStint, point.Stay.Seconds);
        double needed = exit.Joules + (EnergyBudget.Margin * stint);
        if (plan.HasPads && flight.Joules < needed + (EnergyBudget.Margin * way.Joules))
        {
            // Stop only if that leaves more energy at the point: a full battery gains only from a nearer pad.
            Flight stopped = flight;
            Way onward = StopOnPad(ways, from, to, needed, ref stopped);
            if (stopped.Joules - onward.Joules > flight.Joules - way.Joules)
            {
                (flight, way, waitsOnGround) = (stopped, onward, true);
            }
        }

        double wait = Math.Max(0, point.Opens.Seconds - flight.Time - way.Seconds);
        double begins = flight.Time + way.Seconds + wait;
        double hovering = point.Stay.Seconds + SettlingSeconds + (waitsOnGround ? 0 : wait);
        flight = new Flight(
            begins + point.Stay.Seconds + SettlingSeconds, flight.Joules - way.Joules - (ways.HoverWatts * hovering),
            flight.Metres + way.Metres);
        if (!plan.HasPads && flight.Joules - (ways.HoverWatts * (IsStrict ? SpareToBid : SpareToKeep)) < exit.Joules)
        {
            return wait > 0 && !waitsOnGround ? new FlightReason.TooEarly() : new FlightReason.TooFar();
        }

        double early = IsStrict ? EarlyToBid : 0;
        bool isLate = begins + early > point.LatestStart.Seconds || flight.Time + early > point.Deadline.Seconds;
        return isLate ? new FlightReason.TooLate() : null;
    }

    /// <summary>
    /// Extends the simulated flight by a stop at the pad with the least detour, among those from which a fresh battery
    /// lasts for the point.
    /// </summary>
    /// <param name="ways">The drone's ways.</param>
    /// <param name="from">The last point; null for the start.</param>
    /// <param name="to">The next point.</param>
    /// <param name="needed">The joules that it needs when it arrives there.</param>
    /// <param name="flight">The flight so far.</param>
    /// <returns>The way on from the pad.</returns>
    private Way StopOnPad(FlightCostCache ways, int? from, int to, double needed, ref Flight flight)
    {
        (bool IsBeyond, double Lacking, double Seconds, int Pad) best = (true, double.PositiveInfinity, 0, 0);
        for (int pad = 0; pad < plan.BatteryPads.Count; pad++)
        {
            Way there = WayBetween(from, FlightCostCache.PlaceOfPad(pad));
            Way onward = ways.Between(FlightCostCache.PlaceOfPad(pad), to);
            double lacking = Math.Max(0, needed + (EnergyBudget.Margin * onward.Joules) - plan.Model.Battery);
            (bool, double, double, int) stop =
                (there.Joules > flight.Joules, lacking, there.Seconds + onward.Seconds, pad);
            best = stop.CompareTo(best) < 0 ? stop : best;
        }

        Way way = WayBetween(from, FlightCostCache.PlaceOfPad(best.Pad));
        flight = new Flight(
            flight.Time + way.Seconds + ways.SecondsOfStop(best.Pad, flight.Joules - way.Joules),
            Fresh * plan.Model.Battery, flight.Metres + way.Metres);
        return ways.Between(FlightCostCache.PlaceOfPad(best.Pad), to);
    }

    /// <summary>
    /// The state of a simulated flight: the time of the run (s), the energy left and the distance flown.
    /// </summary>
    private readonly record struct Flight(double Time, double Joules, double Metres);

    /// <summary>
    /// Tracks the lowest priority in a route so far, and when the drone set out for the first such point.
    /// </summary>
    private struct Urgency()
    {
        private int _lowest = int.MaxValue;
        private double _since;

        /// <summary>The seconds for which a point has waited behind less urgent ones.</summary>
        /// <param name="point">The next point.</param>
        /// <param name="left">When the drone sets out for it, s.</param>
        /// <param name="end">When its stay ends, s.</param>
        public double WaitOf(VisitPoint point, double left, double end)
        {
            if (point.Priority < _lowest)
            {
                _lowest = point.Priority;
                _since = left;
            }

            double begins = end - point.Stay.Seconds - SettlingSeconds;
            return point.Priority > _lowest ? Math.Max(0, begins - Math.Max(_since, point.Release.Seconds)) : 0;
        }
    }
}
