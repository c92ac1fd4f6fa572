using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Physics;

/// <summary>The ground, at height 0. A mission that leads below that says no more of it than that it is lower still,
/// so the pads then stand on plateaus above a level valley.</summary>
[Immutable]
internal sealed class Terrain(double floor, IReadOnlyList<Vec3> pads)
{
    /// <summary>Radius of a plateau, and depth of the valley below the lowest waypoint, m.</summary>
    public const double Room = 10;

    /// <summary>Height of the ground away from the pads, m.</summary>
    public double Floor => floor;

    public static Terrain Under(MissionSection? mission, IReadOnlyList<Vec3> pads) => new(
        mission?.Legs.SelectMany(leg => leg.Waypoints).Append(mission.At).Min(place => place.Z)
            is < -Airspace.Touching and var lowest ? Math.Floor(lowest) - Room : 0,
        pads);

    /// <summary>Height of the ground at a place, m.</summary>
    public double LevelAt(Vec3 place) => floor == 0 || IsAtPad(place) ? 0 : floor;

    /// <summary>Height of a place above the ground, m.</summary>
    public double HeightOf(Vec3 place) => place.Z - LevelAt(place);

    public Vec3 Below(Vec3 place) => place with { Z = LevelAt(place) };

    private bool IsAtPad(Vec3 place) => pads.Any(pad => VectorMath.Horizontal(pad - place).Length <= Room);
}
