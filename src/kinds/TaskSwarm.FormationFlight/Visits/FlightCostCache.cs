using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>The time, energy and length of a flight from rest to rest; all infinite if there is no path.</summary>
internal readonly record struct Way(double Seconds, double Joules, double Metres)
{
    public static readonly Way None = new(double.PositiveInfinity, double.PositiveInfinity, double.PositiveInfinity);

    public static Way operator +(Way one, Way other) =>
        new(one.Seconds + other.Seconds, one.Joules + other.Joules, one.Metres + other.Metres);
}

/// <summary>
/// Computes and caches the costs of a drone's flights in a visit leg, at one speed, in the mean wind and round hazards.
/// It is only a cache, so it is not part of any stored state.
/// </summary>
/// <param name="plan">The plan as the drone sees it.</param>
/// <param name="drone">Its number.</param>
/// <param name="leg">The visit.</param>
/// <param name="speedFactor">By how much a fault has changed its top speed.</param>
[Immutable]
internal sealed class FlightCostCache(FlightPlan plan, int drone, VisitLeg leg, double speedFactor)
{
    private const int MaxCached = 200_000;

    private readonly Dictionary<(int From, int To), Way> _between = [];
    private readonly Dictionary<int, Exit> _exits = [];
    private readonly PadReachability _range = new(plan, drone);
    private readonly double _speed = Math.Min(plan.CruiseSpeed, speedFactor * plan.Model.MaxSpeed);

    public FlightPlan Plan => plan;

    public int Drone => drone;

    public VisitLeg Leg => leg;

    public double SpeedFactor => speedFactor;

    public double HoverWatts { get; } = EnergyBudget.ForHover(plan, 1);

    /// <summary>The drone's home pad, if a landing at home follows the visit; else null.</summary>
    public Vec3? HomePad { get; } = leg.EndsAtHome(plan) ? plan.Airspace.Terrain.Below(plan.Pads[drone]) : null;

    /// <summary>The height from which a drone sets off after it has left the ground, m.</summary>
    private double TakeOffHeight => plan.Ideal ? 0 : (plan.HasPads ? Lander.SafeHeight : TakeOff.Height) * plan.Scale;

    /// <summary>
    /// Encodes a pad's number as a negative index, so that it can be passed in place of a point's index.
    /// </summary>
    public static int PlaceOfPad(int pad) => ~pad;

    /// <summary>The flight between two places, each a point or the position above a pad.</summary>
    public Way Between(int from, int to)
    {
        if (_between.TryGetValue((from, to), out Way way))
        {
            return way;
        }

        if (_between.Count == MaxCached)
        {
            _between.Clear();
        }

        way = Along(PlaceOf(from), plan.PlansWays ? leg.Map.WayBetween(PlaceOf(from), PlaceOf(to)) : [PlaceOf(to)]);
        _between[(from, to)] = way;
        return way;
    }

    /// <summary>
    /// The flight from a drone's state, on the ground or in motion, to a point or the position above a pad.
    /// </summary>
    public Way From(in DroneStart start, int to)
    {
        Vec3 goal = PlaceOf(to);
        double climb = start.IsAirborne ? 0 : TakeOff.HeightFor(plan, start.Place, goal);
        Vec3 from = start.Place + (VectorMath.Up * climb);
        List<Vec3>? corners = plan.PlansWays ? PathPlanner.Find(plan.Airspace, from, goal) : [goal];
        if (corners is null)
        {
            return Way.None;
        }

        Vec3 velocity = start.IsAirborne ? start.Velocity : VectorMath.Up * Lander.ClimbSpeed;
        return Along(from, corners) + Climb(climb) + Hover(-SecondsGained(corners[0] - from, velocity));
    }

    /// <summary>The cost of leaving the visit leg from a point, and the energy needed for that.</summary>
    public Exit ExitFrom(int point)
    {
        if (!_exits.TryGetValue(point, out Exit exit))
        {
            Vec3 at = PlaceOf(point);
            exit = new Exit(Home(at), JoulesToKeepAt(at), plan.HasPads ? ObstacleOf(leg.Points[point]) : null);
            _exits[point] = exit;
        }

        return exit;
    }

    /// <summary>The way until it has landed, if a landing at home follows the visit.</summary>
    public Way Home(Vec3 from)
    {
        if (HomePad is not Vec3 pad)
        {
            return default;
        }

        Vec3 above = pad with { Z = Lander.HeightHome(plan, from, pad) };
        Way level = Along(from, (plan.PlansWays ? PathPlanner.Find(plan.Airspace, from, above) : null) ?? [above]);
        return level + Descent(above.Z - pad.Z);
    }

    /// <summary>
    /// The seconds to descend to a pad with <paramref name="joules"/> left, get a fresh battery, and climb again.
    /// </summary>
    public double SecondsOfStop(int pad, double joules) =>
        Descent(TakeOffHeight).Seconds + SecondsOfService(pad, joules) + Climb(TakeOffHeight).Seconds;

    /// <summary>The state of a drone that goes for a fresh battery, once it has it.</summary>
    /// <param name="now">Its present state.</param>
    /// <param name="pad">The pad.</param>
    /// <param name="until">When the service ends; never if the drone has yet to learn that.</param>
    public DroneStart AfterStop(in DroneStart now, int pad, SimTime until)
    {
        Vec3 spot = _range.Spot(pad);
        bool isThere = VectorMath.Horizontal(spot - now.Place).Length < plan.Control.Tolerance + plan.Scale;
        Way way = isThere ? Descent(now.Place.Z - spot.Z) : From(now, PlaceOfPad(pad)) + Descent(TakeOffHeight);
        way = double.IsFinite(way.Seconds) ? way : default;
        SimTime fresh = until < SimTime.Never
            ? SimTime.Max(now.At, until)
            : now.At + SimDuration.FromSeconds(way.Seconds + SecondsOfService(pad, now.Joules - way.Joules));
        return new DroneStart(fresh, spot, IsAirborne: false, plan.Model.Battery) { SpeedFactor = now.SpeedFactor };
    }

    private double SecondsOfService(int pad, double joules) =>
        plan.BatteryPads[pad].SecondsFor(Math.Clamp(1 - (joules / plan.Model.Battery), 0, 1));

    private Vec3 PlaceOf(int place) =>
        place >= 0 ? leg.Points[place].At : _range.Spot(~place) + (VectorMath.Up * TakeOffHeight);

    private double JoulesToKeepAt(Vec3 place)
    {
        if (plan.Ideal)
        {
            return double.NegativeInfinity;
        }

        return plan.HasPads ? _range.ForReturn(place) : EnergyBudget.ForLanding(plan, place, plan.Pads[drone]);
    }

    private FlightReason? ObstacleOf(VisitPoint point)
    {
        if (_range.Reaches(point.At, point.Stay.Seconds))
        {
            return null;
        }

        return _range.Reaches(point.At, 0) ? new FlightReason.TooLong() : new FlightReason.BeyondPads();
    }

    private Way Hover(double seconds) => new(seconds, seconds * HoverWatts, 0);

    private Way Climb(double metres) =>
        Hover(metres / Math.Min(Math.Min(Lander.ClimbSpeed, plan.Model.MaxClimb), _speed)) with { Metres = metres };

    private Way Descent(double metres) =>
        Hover(metres / Math.Min(plan.Model.LandingSpeed, _speed)) with { Metres = metres };

    private Way Along(Vec3 from, IReadOnlyList<Vec3>? corners)
    {
        Way way = corners is null ? Way.None : default;
        foreach (Vec3 corner in corners ?? [])
        {
            SpeedProfile profile = Navigator.ProfileOf(plan, corner - from, _speed);
            if (profile.Length > 0)
            {
                var line = new Course.Line(0, from, (corner - from).Normalized(), profile);
                way += new Way(profile.Seconds, EnergyBudget.ForLine(plan, line), profile.Length);
            }

            from = corner;
        }

        return way;
    }

    /// <summary>
    /// The seconds that an initial velocity saves on a straight flight; negative if the drone must turn back.
    /// </summary>
    private double SecondsGained(Vec3 line, Vec3 velocity)
    {
        double peak = Navigator.ProfileOf(plan, line, _speed).Peak;
        if (peak <= 0 || plan.Ideal)
        {
            return 0;
        }

        double lacking = (line.Normalized() * peak).DistanceTo(velocity.ClampLength(_speed));
        return Math.Max(-2 * _speed, peak - (lacking * lacking / peak)) / (2 * plan.Model.Braking);
    }

    /// <param name="Home">The way home, if that follows the visit.</param>
    /// <param name="Joules">What it must have left at the point, with the reserve.</param>
    /// <param name="Refusal">Why no fresh battery would let it visit the point; null if one would.</param>
    public readonly record struct Exit(Way Home, double Joules, FlightReason? Refusal);
}
