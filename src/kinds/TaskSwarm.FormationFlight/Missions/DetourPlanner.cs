using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Missions;

/// <summary>Plans the way of a whole formation round the hazards that are known before take-off.</summary>
/// <param name="known">The airspace with those hazards.</param>
/// <param name="shape">The formation.</param>
/// <param name="heading">Its fixed heading; null if it faces along its way.</param>
internal sealed class DetourPlanner(Airspace known, Formation shape, Vec3? heading)
{
    /// <summary>The shares of its width for which a formation seeks room, in turn. With less than its whole width, the
    /// outer drones leave their slots to pass.</summary>
    private static readonly double[] Shares = [1, 0.5, 0];

    private readonly FormationRoom _room = new(
        heading is null ? shape.Offsets.Max(offset => Math.Abs(offset.Y)) : shape.Reach,
        -shape.Offsets.Min(offset => offset.Z), shape.Offsets.Max(offset => offset.Z));

    private Airspace Widened => field ??= For(_room, known.Obstacles.Select(solid => WidenedObstacle.Of(solid, _room)));

    /// <summary>The corners of the way, without its start and with its goal, and the names of the hazards that block a
    /// slot on the straight line. Null if nothing does, or if there is no way.</summary>
    public (List<Vec3> Corners, string[] Past)? Find(Vec3 from, Vec3 to)
    {
        if (Course.HeadingFor(to - from) is not Vec3 ahead || Blockers(from, to, heading ?? ahead) is not [_, ..] past)
        {
            return null;
        }

        List<Vec3>? way = Shares.Select(share => _room with { Aside = share * _room.Aside }).Distinct()
            .Select(room => PathPlanner.Find(Between(from, to, room), from, to))
            .FirstOrDefault(found => found is not null);
        return way is [_, _, ..] ? (way, past) : null;
    }

    private string[] Blockers(Vec3 from, Vec3 to, Vec3 facing)
    {
        bool BlocksSlot(Hazard hazard) => shape.Offsets.Select(offset => VectorMath.Turn(offset, facing))
            .Any(arm => hazard.Blocks(from + arm, to + arm));
        Vec3 low = VectorMath.Min(from, to);
        Vec3 high = VectorMath.Max(from, to);
        return
        [
            .. known.Hazards.Where((hazard, i) => Widened.Hazards[i].IsNear(low, high) && BlocksSlot(hazard))
                .Select(hazard => hazard.Solid.Name).Distinct(),
        ];
    }

    /// <summary>The airspace of the origin on a line. An obstacle near an end of the line is widened only as far as
    /// that end allows, and left to the drones if the origin is to end in it, as that of a ring round a mast is.
    /// </summary>
    private Airspace Between(Vec3 from, Vec3 to, FormationRoom room)
    {
        double Nearest(SolidObstacle solid) => Math.Min(solid.Distance(from), solid.Distance(to));
        SolidObstacle Fitted(SolidObstacle solid)
        {
            var whole = WidenedObstacle.Of(solid, room);
            double aside = Math.Clamp(Nearest(solid) - known.Clearance, 0, room.Aside);
            return Nearest(whole) >= known.Clearance ? whole : WidenedObstacle.Of(solid, room with { Aside = aside });
        }

        return For(room, known.Obstacles.Select(Fitted).Where(solid => Nearest(solid) >= Airspace.Touching));
    }

    private Airspace For(FormationRoom room, IEnumerable<SolidObstacle> solids) =>
        known.With([.. solids], known.Fence, room);
}
