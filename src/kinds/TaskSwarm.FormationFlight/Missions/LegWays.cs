using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Missions;

/// <summary>Turns the line to each waypoint of a leg into the way that its formation takes: round known hazards, and
/// over the ground if the leg follows that.</summary>
/// <param name="known">The airspace with the hazards that are known before take-off.</param>
/// <param name="leg">The leg.</param>
/// <param name="shape">Its formation.</param>
/// <param name="tolerance">The formation does not turn for a shorter line, m.</param>
internal sealed class LegWays(Airspace known, LegSection leg, Formation shape, double tolerance)
{
    private readonly Vec3[] _outermost = [.. SlotPositionSampler.Outermost(shape)];

    private Terrain Terrain => known.Terrain;

    private bool FollowsGround => leg.FollowGround && Terrain.IsStated;

    private DetourPlanner Detours => field ??= new(FollowsGround ? Flattened : known, shape, leg.Heading?.Normalized());

    private Airspace Flattened =>
        known.With([.. known.Obstacles.Select(solid => WidenedObstacle.AboveGround(solid, Terrain))], known.Fence);

    /// <summary>The leg with the heights of its places counted from the launch point.</summary>
    /// <param name="start">Where it begins unless it has a place of its own for that.</param>
    public LegSection WithTrueHeights(Vec3 start)
    {
        if (!FollowsGround)
        {
            return leg;
        }

        Vec3 Raised(Vec3 place, Vec3 way) => place + (VectorMath.Up * LevelUnder(place, way));
        start = leg.At ?? start;
        return leg with
        {
            At = leg.At is null ? null : Raised(start, leg.Waypoints.FirstOrDefault(start) - start),
            Waypoints = [.. leg.Waypoints.Prepend(start).Zip(leg.Waypoints, (from, to) => Raised(to, to - from))],
        };
    }

    /// <summary>The corners of the way to a waypoint, without its start, and its detour if it has one. A survey keeps
    /// to its lines, on which its coverage is measured.</summary>
    public (List<Vec3> Corners, Detour? Detour) To(int waypoint, Vec3 from, Vec3 to, bool avoids)
    {
        if (avoids && leg.Swath is null && FindDetour(from, to) is var (round, past)
            && OverGround(from, round) is var way && StaysAloft(from, way)
            && (waypoint + 1 < leg.Waypoints.Count || EndsFree(from, round) || !EndsFree(from, [to])))
        {
            return (way, new Detour(waypoint, from, to, PathPlanner.Length(from, round)) { Past = past });
        }

        return (OverGround(from, [to]), null);
    }

    /// <summary>Whether no slot is in a hazard at the end of a way. A detour arrives from another side than the
    /// straight line, and must not turn a slot into one.</summary>
    private bool EndsFree(Vec3 start, List<Vec3> way)
    {
        Vec3 facing = FacingAlong(
            Course.HeadingsAlong(start, way, tolerance).LastOrDefault(ahead => ahead is not null) ?? Vec3.Zero);
        return shape.Offsets.All(offset => known.Covering(way[^1] + VectorMath.Turn(offset, facing)) is null);
    }

    private Vec3 FacingAlong(Vec3 way) => leg.Heading?.Normalized() ?? Course.HeadingFor(way) ?? new Vec3(1, 0, 0);

    /// <summary>Whether a detour keeps off the ground, of which its planner knows nothing.</summary>
    private bool StaysAloft(Vec3 start, List<Vec3> way) => !Terrain.IsStated
        || way.Prepend(start).Zip(way, Terrain.LowestOn).All(lowest => Terrain.HeightOf(lowest) >= 0);

    private List<Vec3> OverGround(Vec3 start, List<Vec3> way) => FollowsGround
        ? [.. way.Prepend(start).Zip(way, Profile).SelectMany(corners => corners)]
        : way;

    private List<Vec3> Profile(Vec3 from, Vec3 to) =>
        GroundProfile.Corners(known, from, to, place => LevelUnder(place, to - from));

    /// <summary>A leg that follows the ground plans its detours as if that were flat, and then raises them.</summary>
    private (List<Vec3> Corners, string[] Past)? FindDetour(Vec3 from, Vec3 to)
    {
        if (!FollowsGround)
        {
            return Detours.Find(from, to);
        }

        Vec3 Lowered(Vec3 place) => place - (VectorMath.Up * LevelUnder(place, to - from));
        Vec3 Raised(Vec3 before, Vec3 corner) =>
            corner with { Z = Math.Min(known.Ceiling, corner.Z + LevelUnder(corner, corner - before)) };
        return Detours.Find(Lowered(from), Lowered(to)) is var (flat, past)
            ? ([.. flat.Prepend(from).Zip(flat.SkipLast(1), Raised), to], past)
            : null;
    }

    /// <summary>The highest ground under the formation at a place, as it flies in a direction, m.</summary>
    private double LevelUnder(Vec3 origin, Vec3 way)
    {
        Vec3 facing = FacingAlong(way);
        return _outermost.Max(offset => Terrain.LevelAt(origin + VectorMath.Turn(offset, facing)));
    }
}
