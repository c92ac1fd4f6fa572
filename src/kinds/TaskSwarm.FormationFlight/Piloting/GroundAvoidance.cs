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

    /// <summary>Where to fly instead of to a goal; null if the straight way is clear. Under a ceiling that is too low,
    /// the drone stays where it is.</summary>
    public Vec3? Detour(SimTime now, Body own, Vec3 goal)
    {
        Terrain terrain = plan.Airspace.Terrain;
        Vec3 position = own.Position;
        double safe = Lander.SafeHeight * plan.Scale;
        if (now >= _nextLook)
        {
            _nextLook = now + LookEvery;
            double wanted = Math.Min(safe, Math.Min(terrain.HeightOf(position), terrain.HeightOf(goal)));
            double least = wanted - (Slack * Math.Abs(wanted));
            bool isClear = terrain.Along(position, goal).All(place => terrain.HeightOf(place) >= least);
            _summit = isClear ? null : terrain.HighestBetween(position, goal);
        }

        if (_summit is not double summit)
        {
            return null;
        }

        double height = Math.Min(plan.Airspace.Ceiling, Math.Max(position.Z, summit + safe));
        bool isAbove = position.Z > summit + Math.Max(Slack * safe, (1 - Slack) * (height - summit));
        return (isAbove ? goal : position) with { Z = height };
    }
}
