using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Physics;

/// <summary>The flat tops of the obstacles on which drones start. They carry a drone as the ground does.</summary>
/// <remarks>If a higher obstacle is within <c>control.clearance</c> of a drone's start, the drone lands on the nearest
/// free spot.</remarks>
[Immutable]
internal sealed class Roofs
{
    /// <summary>The obstacles that carry a pad, the highest first.</summary>
    private readonly SolidObstacle[] _solids;
    private readonly IReadOnlyList<Vec3> _pads;

    /// <summary>An obstacle's top counts as a roof if a drone starts on it, or at most <paramref name="clearance"/>
    /// metres above it.</summary>
    public Roofs(IReadOnlyList<SolidObstacle> obstacles, IReadOnlyList<Vec3> pads, double clearance)
    {
        bool Carries(SolidObstacle solid, Vec3 pad) => Covers(solid, pad, 0)
            && pad.Z >= TopOf(solid) - Airspace.Touching && pad.Z <= TopOf(solid) + clearance + Airspace.Touching;
        _pads = [.. pads.Where(pad => pad.Z > 0)];
        _solids =
        [
            .. obstacles.Where(solid => solid is not SphereObstacle && _pads.Any(pad => Carries(solid, pad)))
                .OrderByDescending(TopOf),
        ];
    }

    public static Roofs None { get; } = new([], [], 0);

    public bool IsEmpty => _solids.Length == 0;

    /// <summary>The height of the roof under a place, m; null if there is none. The place may be wrong by
    /// <paramref name="error"/> metres.</summary>
    public double? LevelAt(Vec3 place, double error = 0)
    {
        foreach (SolidObstacle solid in _solids)
        {
            if (Covers(solid, place, error))
            {
                return TopOf(solid);
            }
        }

        return null;
    }

    /// <summary>Whether a solid is no higher than the roof under a place, and so not in the way of a landing there. The
    /// place may be wrong by <paramref name="error"/> metres.</summary>
    public bool IsBeneath(SolidObstacle solid, Vec3 place, double error = 0) =>
        LevelAt(place, error) is double level && TopOf(solid) <= level && place.Z + error >= level;

    /// <summary>Whether a spot on a roof is a pad, or at least <paramref name="metres"/> from the roof's edge.
    /// </summary>
    public bool HasRoomAt(Vec3 spot, double metres) =>
        _pads.Any(pad => VectorMath.Horizontal(pad - spot).Length < Airspace.Touching)
        || Polygon.Inscribed(spot, metres, corners: 8).All(around => LevelAt(around) == spot.Z);

    /// <summary>The height of a solid's top, m, rounded to millimetres as sampled positions are.</summary>
    private static double TopOf(SolidObstacle solid) => Math.Round(solid.Bounds.High.Z, 3);

    private static bool Covers(SolidObstacle solid, Vec3 place, double error) =>
        place.Z + error > solid.Bounds.Low.Z
        && VectorMath.Horizontal(solid.Nearest(place) - place).Length < error + Airspace.Touching;
}
