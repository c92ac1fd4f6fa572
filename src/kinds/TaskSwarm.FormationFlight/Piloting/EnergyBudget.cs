using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Surveys;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Piloting;

/// <summary>Estimates the energy that a drone needs, in joules, from the power model and the mean wind.</summary>
/// <remarks>Without pads, a drone bids only if its battery covers the task, the way home and the reserve. Of a long
/// hold it counts only the first minute, since another drone can replace it.</remarks>
internal static class EnergyBudget
{
    /// <summary>Factor for gusts, manoeuvres and avoiding other drones.</summary>
    public const double Margin = 1.1;

    /// <summary>Time that is lost by slowing down for a corner of a detour, s.</summary>
    public const double CornerSeconds = 3;

    /// <summary>Time of hovering that is counted for starting, stopping and centring, s.</summary>
    private const double SettlingSeconds = 10;

    /// <summary>A drone must be able to hold a slot for this long, s; on longer holds another drone replaces it.
    /// </summary>
    private const double LongestHold = 60;

    /// <summary>Whether a drone cannot stay in place against the mean wind.</summary>
    public static bool IsTooWindy(FlightPlan plan) =>
        !plan.Ideal && VectorMath.Horizontal(plan.Wind.Mean).Length >= plan.Model.TopAirspeed;

    /// <summary>Whether a drone can make headway against the mean wind.</summary>
    public static bool MakesHeadway(FlightPlan plan) =>
        plan.Ideal || VectorMath.Horizontal(plan.Wind.Mean).Length < plan.Model.UsableAirspeed;

    /// <summary>Speed along a unit vector, m/s: at most <paramref name="wanted"/>, and what the limits and the wind
    /// allow, but above 0.</summary>
    public static double SpeedAlong(FlightPlan plan, Vec3 direction, double wanted)
    {
        return plan.Ideal
            ? wanted
            : Math.Min(wanted, Math.Max(DroneModel.MinGroundSpeed, plan.Model.SpeedAlong(direction, plan.Wind.Mean)));
    }

    /// <summary>Like <see cref="SpeedAlong"/>, for a drone that chooses its own path, and so climbs no faster than its
    /// autopilot's limit.</summary>
    public static double OwnSpeedAlong(FlightPlan plan, Vec3 direction, double wanted) =>
        SpeedAlong(plan, direction, direction.Z > 0 ? Math.Min(wanted, plan.Model.Pace.Climb / direction.Z) : wanted);

    /// <summary>The energy to follow a course from its start to its end.</summary>
    public static double ForCourse(FlightPlan plan, Course course)
    {
        double turning = course.Seconds - course.Lines.Sum(line => line.Profile.Seconds);
        return ForHover(plan, turning) + course.Lines.Sum(line => ForLine(plan, line));
    }

    /// <summary>The energy to follow one line of a course.</summary>
    public static double ForLine(FlightPlan plan, Course.Line line)
    {
        DroneModel model = plan.ModelAt(line.From.Z + (line.Direction.Z * line.Profile.Length / 2));
        (_, double entry, double peak, double exit, double ramp) = line.Profile;
        double Watts(double speed, double acceleration) =>
            PowerModel.CruiseWatts(model, line.Direction * speed, plan.Wind.Mean, line.Direction * acceleration);
        double rising = (peak - entry) / ramp;
        double falling = (peak - exit) / ramp;
        return (rising * Watts((entry + peak) / 2, ramp)) + (falling * Watts((exit + peak) / 2, -ramp))
            + ((line.Profile.Seconds - rising - falling) * Watts(peak, 0));
    }

    /// <summary>The energy to fly home from a position and land, including the reserve. The default speed is the cruise
    /// speed.</summary>
    public static double ForHome(FlightPlan plan, Vec3 position, Vec3 pad, double? speed = null)
    {
        Terrain terrain = plan.Airspace.Terrain;
        double ground = terrain.IsStated ? terrain.HighestBetween(position, pad) : terrain.Roofs.LevelAt(pad) ?? 0;
        double safe = ground + plan.ClearanceOverHills;
        Vec3 above = position with { Z = Math.Max(position.Z, Math.Min(safe, plan.Airspace.Ceiling)) };
        Vec3 end = pad with { Z = above.Z };
        return (plan.Model.Battery * plan.Model.Reserve) + (Margin * (ForLine(plan, position, above, Lander.ClimbSpeed)
            + ForWay(plan, above, end, speed ?? plan.CruiseSpeed)
            + ForDescent(plan, terrain.HeightOf(end))));
    }

    /// <summary>The energy below which a drone leaves its work: just enough to get home, or to the destination of a
    /// one-way flight. A drone of a flock lands where it is.</summary>
    public static double ForLanding(FlightPlan plan, Vec3 position, Vec3 pad)
    {
        double home = ForHome(plan, position, plan.IsFlock ? position : pad);
        return OneWayMissionRange.Of(plan) is { } flight ? Math.Min(home, flight.ForDestination(position)) : home;
    }

    /// <summary>The energy below which a drone lands where it is. High above a valley, the descent counts only to the
    /// height of the pads, which is nearer than the ground.</summary>
    public static double ForEmergency(FlightPlan plan, Vec3 position) =>
        Margin * ForDescent(plan, Math.Min(Math.Abs(position.Z), plan.Airspace.Terrain.HeightOf(position)));

    /// <summary>The energy to do a task and then fly to a landing; infinite in a wind that is too strong.</summary>
    /// <remarks><paramref name="flown"/> is the seconds since the frame of the current leg set off.</remarks>
    public static double ForTask(FlightPlan plan, TaskSpec task, Vec3 position, Vec3 pad, double flown)
    {
        if (IsTooWindy(plan))
        {
            return double.PositiveInfinity;
        }

        (Vec3 start, Vec3 end) = Searcher.EndsOf(task, position);
        double joules = ForWay(plan, position, start, plan.CruiseSpeed) + ForHover(plan, SettlingSeconds);
        switch (plan.LegOf(task.Id))
        {
            case FormationLeg { Escort: { } escort }:
                joules += ForHover(plan, Math.Min(LongestHold, escort.For?.Seconds ?? 0));
                break;
            case FormationLeg leg:
                double course = plan.Types.Count > 1 ? ForCourse(plan, leg.Detoured) : leg.Joules;
                joules += ForHover(plan, Math.Min(LongestHold, leg.Route.Hold.Seconds))
                    + (flown < leg.Course.Seconds ? course * (1 - (flown / leg.Course.Seconds)) : 0);
                end = leg.Course.End.Place(leg.Shape.With(leg.Slots).Offsets[leg.IndexOf(task.Id)]);
                break;
            case SearchLeg leg:
                joules += leg.Heights.LinesOf(new Strip(start, end))
                    .Sum(line => ForWay(plan, line.From, line.To, leg.Search.Speed))
                    + ForHover(plan, task.Duration.Seconds);
                break;
        }

        return joules + ForLanding(plan, end, pad);
    }

    public static double ForHover(FlightPlan plan, double seconds) =>
        PowerModel.CruiseWatts(plan.Model, Vec3.Zero, plan.Wind.Mean) * seconds;

    /// <summary>The energy for the path that a drone would plan. Without any path, the straight line counts, since the
    /// battery is then not the reason for failure.</summary>
    public static double ForWay(FlightPlan plan, Vec3 from, Vec3 to, double speed) =>
        plan.PlansWays && PathPlanner.Find(plan.Airspace, from, to) is [_, _, ..] way
            ? way.Prepend(from).Zip(way, (start, end) => ForLine(plan, start, end, speed)).Sum()
                + ForHover(plan, CornerSeconds * (way.Count - 1))
            : ForLine(plan, from, to, speed);

    private static double ForDescent(FlightPlan plan, double metres) =>
        ForHover(plan, SettlingSeconds + (metres / plan.Model.LandingSpeed));

    private static double ForLine(FlightPlan plan, Vec3 from, Vec3 to, double speed)
    {
        Vec3 direction = (to - from).Normalized();
        speed = OwnSpeedAlong(plan, direction, speed);
        DroneModel model = plan.ModelAt((from.Z + to.Z) / 2);
        return PowerModel.CruiseWatts(model, direction * speed, plan.Wind.Mean) * from.DistanceTo(to) / speed;
    }
}
