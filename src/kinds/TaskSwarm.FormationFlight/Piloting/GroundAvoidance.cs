using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Piloting;

/// <summary>Takes a drone over known terrain that blocks the straight line to its goal: straight up, and then level.
/// </summary>
internal sealed class GroundAvoidance(FlightPlan plan)
{
    /// <summary>The share by which a line may fall short of the wanted ground clearance.</summary>
    private const double Slack = 0.3;

    /// <summary>The ground clearance that is enough on the mission's planned path, m.</summary>
    private const double PlannedClearance = 1;

    private static readonly SimDuration LookEvery = SimDuration.FromMillis(500);

    private SimTime _nextLook;

    /// <summary>The highest ground on the way, m; null if the straight way clears it.</summary>
    private double? _summit;

    /// <summary>The height for a level flight from a position to above a spot, m: the position's own height if that
    /// clears the ground.</summary>
    public static double HeightOver(FlightPlan plan, Vec3 position, Vec3 spot) =>
        SummitBetween(plan, position, spot with { Z = position.Z }, plan.ClearanceOverHills) is double summit
            ? HeightAbove(plan, position, summit)
            : position.Z;

    /// <summary>Whether the drone avoids the ground now. It does not on the planned course, nor on the way to that
    /// course if the pre-flight report warns of the ground: the run should show what an autopilot would do.</summary>
    public bool AppliesTo(DroneBody body, IMovingTarget track, SimTime now)
    {
        if (!plan.Airspace.Terrain.IsStated)
        {
            return false;
        }

        return body.IsOffPlan || track.PlannedAt(now.Seconds) is not Vec3 planned
            || (!plan.LeadsIntoGround && body.Estimate.Position.DistanceTo(planned) > plan.Control.Tolerance);
    }

    /// <summary>Where to fly instead of to a goal; null if the straight line is clear. With
    /// <paramref name="keepsToPlan"/>, the drone leaves the line only to prevent an impact. If the ceiling is too low
    /// to clear the ground, the drone stays where it is.</summary>
    public Vec3? Detour(SimTime now, Vec3 position, Vec3 goal, bool keepsToPlan)
    {
        double safe = Lander.SafeHeight * plan.Scale;
        if (now >= _nextLook)
        {
            _nextLook = now + LookEvery;
            double clearance = keepsToPlan ? PlannedClearance * plan.Scale : plan.ClearanceOverHills;
            _summit = SummitBetween(plan, position, goal, clearance);
        }

        if (_summit is not double summit)
        {
            return null;
        }

        double height = HeightAbove(plan, position, summit);
        bool isAbove = position.Z > summit + Math.Max(Slack * safe, (1 - Slack) * (height - summit));
        return (isAbove ? goal : position) with { Z = height };
    }

    private static double HeightAbove(FlightPlan plan, Vec3 position, double summit) =>
        Math.Min(plan.Airspace.Ceiling, Math.Max(position.Z, summit + plan.ClearanceOverHills));

    /// <returns>The height of the highest ground under a line, m. Null if the line roughly keeps the given clearance,
    /// or the clearance of its lower end if that is less.</returns>
    private static double? SummitBetween(FlightPlan plan, Vec3 from, Vec3 to, double clearance)
    {
        Terrain terrain = plan.Airspace.Terrain;
        if (!terrain.IsStated)
        {
            return null;
        }

        // For a search that follows the ground, a drone climbs first, and does not skim a slope on its way up.
        double atEnds = clearance == plan.HeightOverGround
            ? terrain.HeightOf(to)
            : Math.Min(terrain.HeightOf(from), terrain.HeightOf(to));
        double wanted = Math.Min(clearance, atEnds);
        double least = wanted - (Slack * Math.Abs(Math.Min(wanted, Lander.SafeHeight * plan.Scale)));
        double summit = double.NegativeInfinity;
        bool isClear = true;
        foreach (Vec3 place in terrain.Along(from, to))
        {
            double level = terrain.LevelAt(place);
            summit = Math.Max(summit, level);
            isClear &= place.Z - level >= least;
        }

        return isClear ? null : summit;
    }
}
