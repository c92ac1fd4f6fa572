using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Physics;

/// <summary>The section <c>fence</c>: where drones may fly.</summary>
[Section("the fence")]
internal sealed record FenceSection(
    [Place("corners of the permitted area", Dimensions = 2, MinItems = 3, MaxItems = 10_000)]
    IReadOnlyList<Vec3>? Area,
    [Place("no-fly zones, as polygons", Dimensions = 2, MaxItems = 1000, Default = "[]")]
    IReadOnlyList<IReadOnlyList<Vec3>> KeepOut,
    [Field("maximum height", Above = "0m", Max = "100km")] double? Ceiling) : ICheckedSection
{
    public IEnumerable<IReadOnlyList<Vec3>> Polygons => Area is null ? KeepOut : KeepOut.Prepend(Area);

    public bool Allows(Vec3 position) => !(position.Z > Ceiling)
        && (Area is null || Polygon.Contains(Area, position)) && !KeepOut.Any(p => Polygon.Contains(p, position));

    public void Check(SectionProblems problems)
    {
        if (KeepOut.Any(polygon => polygon.Count < 3))
        {
            problems.Add(
                nameof(KeepOut), "a polygon with fewer than 3 corners", "a list of polygons, each a list of corners");
        }
    }
}

/// <summary>Level polygons, as lists of their corners.</summary>
internal static class Polygon
{
    /// <summary>A regular polygon with its corners on a circle, anticlockwise from the east.</summary>
    public static IEnumerable<Vec3> Inscribed(Vec3 centre, double radius, int corners) =>
        Enumerable.Range(0, corners).Select(i => centre + new Vec3(
            radius * StableMath.Cos(2 * Math.PI * i / corners), radius * StableMath.Sin(2 * Math.PI * i / corners), 0));

    /// <summary>A regular polygon whose sides touch a circle.</summary>
    public static IEnumerable<Vec3> Circumscribed(Vec3 centre, double radius, int corners) =>
        Inscribed(centre, radius / StableMath.Cos(Math.PI / corners), corners);

    /// <summary>A regular polygon by the length of its sides; a single corner is at the centre.</summary>
    public static IEnumerable<Vec3> Regular(Vec3 centre, double side, int corners) =>
        Inscribed(centre, corners < 2 ? 0 : side / (2 * StableMath.Sin(Math.PI / corners)), corners);

    public static IEnumerable<(Vec3 From, Vec3 To)> Sides(IReadOnlyList<Vec3> corners) =>
        corners.Select((corner, i) => (corner, corners[(i + 1) % corners.Count]));

    /// <summary>Whether a position lies above the polygon, by the even-odd rule.</summary>
    public static bool Contains(IReadOnlyList<Vec3> corners, Vec3 position)
    {
        bool isInside = false;
        for (int i = 0; i < corners.Count; i++)
        {
            isInside ^= CrossingAt(corners[i], corners[(i + 1) % corners.Count], position.Y) > position.X;
        }

        return isInside;
    }

    /// <summary>The x at which a side crosses a line of constant y; null if it does not.</summary>
    public static double? CrossingAt(Vec3 from, Vec3 to, double y) =>
        from.Y > y == to.Y > y ? null : from.X + ((to.X - from.X) * (y - from.Y) / (to.Y - from.Y));
}

/// <summary>An obstacle or one side of a fence polygon, with the distance that drones keep from it.</summary>
internal sealed record Hazard(SolidObstacle Solid, double Clearance, IReadOnlyList<Hazard>? Sides = null)
{
    private readonly (Vec3 Low, Vec3 High) _bounds = Solid.Bounds;

    /// <summary>A quick test on bounding boxes: whether the hazard may be within its clearance plus
    /// <paramref name="margin"/> metres of a box.</summary>
    public bool IsNear(Vec3 low, Vec3 high, double margin = 0)
    {
        Vec3 gap = VectorMath.Max(_bounds.Low - high, low - _bounds.High);
        double reach = Clearance + margin;
        return gap.X <= reach && gap.Y <= reach && gap.Z <= reach;
    }

    /// <summary>Whether a segment touches the hazard, or violates its clearance by more than the segment's ends do.
    /// </summary>
    public bool Blocks(Vec3 from, Vec3 to)
    {
        // Any more tolerance would let paths lead into gaps through which the separation guard lets no drone.
        const double Slack = 0.999;
        if (!IsNear(VectorMath.Min(from, to), VectorMath.Max(from, to)))
        {
            return false;
        }

        double least = Solid.DistanceTo(from, to);
        return least < Airspace.Touching
            || (least < Slack * Clearance && least < Slack * Math.Min(Solid.Distance(from), Solid.Distance(to)));
    }
}

/// <summary>Where drones can be: above the ground, clear of obstacles, and within the fence.</summary>
/// <param name="obstacles">The obstacles.</param>
/// <param name="clearance">Distance to keep from them, m.</param>
/// <param name="fence">The fence; null for none.</param>
/// <param name="fenceMargin">Distance to keep from the fence and its ceiling, m.</param>
[Immutable]
internal sealed class Airspace(
    IReadOnlyList<SolidObstacle> obstacles, double clearance, FenceSection? fence, double fenceMargin)
{
    /// <summary>A place within this distance of a solid touches it, m.</summary>
    public const double Touching = 0.01;

    public const string FenceName = "the fence";

    public IReadOnlyList<SolidObstacle> Obstacles { get; } = obstacles;

    public FenceSection? Fence { get; } = fence;

    public Terrain Terrain { get; init; } = new(0, [], Roofs.None);

    /// <summary>The factor that adapts outdoor distances to the flight: 1 outdoors, and less in a room.</summary>
    public double Scale { get; init; } = 1;

    /// <summary>The distance to keep from obstacles, m.</summary>
    public double Clearance { get; } = clearance;

    /// <summary>The greatest height at which drones fly, m.</summary>
    public double Ceiling { get; private init; } =
        fence?.Ceiling is double top ? Math.Max(top / 2, top - fenceMargin) : double.PositiveInfinity;

    public IReadOnlyList<Hazard> Hazards { get; } =
    [
        .. obstacles.Select(obstacle => new Hazard(obstacle, clearance)),
        .. SidesOf(fence?.Area ?? [], FenceName, fenceMargin),
        .. (fence?.KeepOut ?? []).SelectMany((p, i) => SidesOf(p, Invariant($"no-fly zone {i + 1}"), fenceMargin)),
    ];

    /// <summary>The distance to keep from the fence, m.</summary>
    public double FenceMargin { get; } = fenceMargin;

    /// <summary>This airspace with other obstacles and another fence, from which a formation keeps its room.</summary>
    public Airspace With(IReadOnlyList<SolidObstacle> solids, FenceSection? bounds, FormationRoom room = default) =>
        new(solids, Clearance, bounds, FenceMargin + room.Aside)
        {
            Terrain = Terrain,
            Scale = Scale,
            Ceiling = Ceiling - room.Above,
        };

    /// <summary>Whether a drone can stay at a place and keep all its distances.</summary>
    public bool IsFree(Vec3 place) => Terrain.HeightOf(place) >= 0 && place.Z <= Ceiling && Covering(place, 0) is null;

    /// <summary>If a place is outside the fence or in a no-fly zone, a side of that polygon; else the result of
    /// <see cref="Nearby"/>.</summary>
    public Hazard? Covering(Vec3 place, double slack = double.PositiveInfinity)
    {
        int first = Obstacles.Count;
        foreach (IReadOnlyList<Vec3> polygon in Fence?.Polygons ?? [])
        {
            if (Polygon.Contains(polygon, place) != ReferenceEquals(polygon, Fence!.Area))
            {
                return Hazards[first];
            }

            first += polygon.Count;
        }

        return Nearby(place, slack);
    }

    /// <summary>The first hazard that a place touches, or whose clearance it violates by more than
    /// <paramref name="slack"/> metres; null if there is none.</summary>
    public Hazard? Nearby(Vec3 place, double slack)
    {
        foreach (Hazard hazard in Hazards)
        {
            if (hazard.IsNear(place, place)
                && hazard.Solid.Distance(place) < Math.Max(Touching, hazard.Clearance - slack))
            {
                return hazard;
            }
        }

        return null;
    }

    /// <summary>The highest obstacle under a place that stands out of the ground, and the height of its top there, m.
    /// Null if there is none.</summary>
    public (SolidObstacle Solid, double Top)? RoofUnder(Vec3 place)
    {
        (SolidObstacle Solid, double Top)? highest = null;
        foreach (SolidObstacle solid in Obstacles)
        {
            if (solid.TopAt(place) is double top && top <= place.Z + Touching
                && top > (highest?.Top ?? Terrain.LevelAt(place) + Touching))
            {
                highest = (solid, top);
            }
        }

        return highest;
    }

    /// <summary>How far a drone would sink from a place until it rests on the ground or on an obstacle, m.</summary>
    public double HeightAboveRest(Vec3 place) =>
        RoofUnder(place) is (_, double top) ? Math.Round(place.Z - top, 2) : Terrain.HeightOf(place);

    /// <summary>Whether no hazard blocks the straight way between two places.</summary>
    public bool IsClear(Vec3 from, Vec3 to) => !Blocking(from, to).Any();

    public IEnumerable<Hazard> Blocking(Vec3 from, Vec3 to) => Hazards.Where(hazard => hazard.Blocks(from, to));

    /// <summary>The ground below a place. If there is no room to land there, the nearest spot with room, sought on
    /// widening rings.</summary>
    /// <param name="above">The place.</param>
    /// <param name="isTaken">Whether a spot is of no use for another reason.</param>
    /// <param name="firstAngle">The direction that is tried first, rad.</param>
    public Vec3 LandingSpot(Vec3 above, Predicate<Vec3>? isTaken = null, double firstAngle = 0)
    {
        const int Directions = 16;
        const double Farthest = 1000;
        Vec3 below = Terrain.Below(above);
        for (double radius = 0; radius < Farthest; radius = Math.Max(Scale, radius * 1.3))
        {
            for (int k = 0; k < (radius > 0 ? Directions : 1); k++)
            {
                double angle = firstAngle + (2 * Math.PI * k / Directions);
                Vec3 spot = Terrain.Below(below + (new Vec3(StableMath.Cos(angle), StableMath.Sin(angle), 0) * radius));
                if (isTaken?.Invoke(spot) != true && CanLandOn(spot))
                {
                    return spot;
                }
            }
        }

        return below;
    }

    private bool CanLandOn(Vec3 spot)
    {
        Roofs roofs = Terrain.Roofs;
        if (roofs.LevelAt(spot) is null)
        {
            return IsFree(spot);
        }

        bool LeavesRoom(Hazard hazard) =>
            roofs.IsBeneath(hazard.Solid, spot) || hazard.Solid.Distance(spot) >= hazard.Clearance;
        return Fence?.Allows(spot) != false && roofs.HasRoomAt(spot, Clearance) && Hazards.All(LeavesRoom);
    }

    private static List<Hazard> SidesOf(IReadOnlyList<Vec3> polygon, string name, double margin)
    {
        List<Hazard> sides = [];
        Vec3 After(int i, Vec3 corner) => polygon.Skip(i + 1).Concat(polygon).FirstOrDefault(next => next != corner);
        sides.AddRange(Polygon.Sides(polygon).Select((side, i) =>
            new Hazard(new FenceWall(side.From, side.To, After(i, side.To)) { Name = name }, margin, sides)));
        return sides;
    }
}
