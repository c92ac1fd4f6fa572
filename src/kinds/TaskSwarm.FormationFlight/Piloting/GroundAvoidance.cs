using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Piloting;

/// <summary>Takes a drone over known ground that lies in the straight way to its goal: straight up, and then level.
/// </summary>
internal sealed class GroundAvoidance(FlightPlan plan)
{
    /// <summary>A line may lose this share of the clearance at its ends.</summary>
    private const double Slack = 0.3;

    private static readonly SimDuration LookEvery = SimDuration.FromMillis(500);

    private SimTime _nextLook;

    /// <summary>The highest ground on the way, m; null if the straight way clears it.</summary>
    private double? _summit;

    /// <summary>The height for a level way from a position to above a spot, m: its own if that clears the ground.
    /// </summary>
    public static double HeightOver(FlightPlan plan, Vec3 position, Vec3 spot) =>
        plan.Airspace.Terrain.IsStated && SummitBetween(plan, position, spot with { Z = position.Z }) is double summit
            ? HeightAbove(plan, position, summit)
            : position.Z;

    /// <summary>Where to fly instead of to a goal; null if the straight way is clear. Under a ceiling that is too low,
    /// the drone stays where it is.</summary>
    public Vec3? Detour(SimTime now, Body own, Vec3 goal)
    {
        Vec3 position = own.Position;
        double safe = Lander.SafeHeight * plan.Scale;
        if (now >= _nextLook)
        {
            _nextLook = now + LookEvery;
            _summit = SummitBetween(plan, position, goal);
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
        Math.Min(plan.Airspace.Ceiling, Math.Max(position.Z, summit + (Lander.SafeHeight * plan.Scale)));

    private static double? SummitBetween(FlightPlan plan, Vec3 from, Vec3 to)
    {
        Terrain terrain = plan.Airspace.Terrain;
        double atEnds = Math.Min(terrain.HeightOf(from), terrain.HeightOf(to));
        double wanted = Math.Min(Lander.SafeHeight * plan.Scale, atEnds);
        double least = wanted - (Slack * Math.Abs(wanted));
        bool isClear = terrain.Along(from, to).All(place => terrain.HeightOf(place) >= least);
        return isClear ? null : terrain.HighestBetween(from, to);
    }
}
