using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.FormationFlight.Physics;

/// <summary>An entry of the section <c>obstacles</c>: a convex solid that drones must not touch.</summary>
[Variants("an obstacle", typeof(SphereObstacle), typeof(CylinderObstacle), typeof(BoxObstacle))]
internal abstract record SolidObstacle
{
    [Name("name of the obstacle")]
    public required string Name { get; init; }

    /// <summary>The nearest point of the solid to <paramref name="position"/>; the position itself when it is
    /// inside.</summary>
    public abstract Vec3 Nearest(Vec3 position);

    /// <summary>Distance to the surface, m; zero inside.</summary>
    public double Distance(Vec3 position) => (position - Nearest(position)).Length;

    /// <summary>The height of the solid's top at a place's x and y, m; null if the place is neither over nor under the
    /// solid.</summary>
    public virtual double? TopAt(Vec3 place) =>
        VectorMath.Horizontal(Nearest(place) - place).Length < Airspace.Touching ? Bounds.High.Z : null;

    /// <summary>The corners of the solid's bounding box, m.</summary>
    public abstract (Vec3 Low, Vec3 High) Bounds { get; }

    /// <summary>The corners of a horizontal polygon whose sides keep at least <paramref name="margin"/> metres from the
    /// solid. The first corner is not repeated.</summary>
    public abstract IReadOnlyList<Vec3> Outline(double margin = 0);

    /// <summary>The corners of a close outline at the given height. It keeps <paramref name="margin"/> metres from the
    /// solid, and at most 2 % more.</summary>
    public virtual IEnumerable<Vec3> Contour(double margin, double height) =>
        Outline().Distinct().SelectMany(corner => Around(corner with { Z = height }, margin, margin));

    /// <summary>Least distance of a segment from the surface, m.</summary>
    public virtual double DistanceTo(Vec3 from, Vec3 to) => Distance(NearestOn(from, to));

    /// <summary>The point of a segment that is nearest to the solid, by bisection: the distance to a convex set is a
    /// convex function along a line.</summary>
    public Vec3 NearestOn(Vec3 from, Vec3 to)
    {
        const double Precision = 0.005;
        Vec3 along = to - from;
        if ((from - Nearest(from)).Dot(along) >= 0)
        {
            return from;
        }

        while ((to - from).LengthSquared > Precision * Precision)
        {
            Vec3 middle = (from + to) * 0.5;
            (from, to) = (middle - Nearest(middle)).Dot(along) < 0 ? (middle, to) : (from, middle);
        }

        return to;
    }

    /// <summary>A polygon around a circle, with enough corners that they stand out by only 2 % of
    /// <paramref name="margin"/>.</summary>
    protected static IEnumerable<Vec3> Around(Vec3 centre, double radius, double margin) =>
        Polygon.Circumscribed(centre, radius, (int)Math.Min(512, Math.Ceiling(16 * Math.Sqrt(radius / margin))));

    protected static IReadOnlyList<Vec3> CircleOutline(Vec3 centre, double radius) =>
        [.. Polygon.Circumscribed(centre, radius, corners: 8)];
}

[Section("a sphere")]
internal sealed record SphereObstacle(
    [Place("centre of a sphere", Key = "sphere")] Vec3 Centre,
    [Field("radius", Above = "0m", Max = "100km")] double Radius) : SolidObstacle
{
    public override Vec3 Nearest(Vec3 position) => Centre + (position - Centre).ClampLength(Radius);

    public override double? TopAt(Vec3 place) =>
        (Radius * Radius) - VectorMath.Horizontal(place - Centre).LengthSquared is > 0 and var square
            ? Centre.Z + Math.Sqrt(square)
            : null;

    public override (Vec3 Low, Vec3 High) Bounds =>
        (Centre - new Vec3(Radius, Radius, Radius), Centre + new Vec3(Radius, Radius, Radius));

    public override IReadOnlyList<Vec3> Outline(double margin = 0) => CircleOutline(Centre, Radius + margin);

    public override IEnumerable<Vec3> Contour(double margin, double height) => Around(
        Centre with { Z = height },
        Math.Sqrt(Math.Max(
            margin * margin, StableMath.Pow(Radius + margin, 2) - StableMath.Pow(height - Centre.Z, 2))), margin);
}

/// <summary>A vertical cylinder: a mast, a tree, a chimney.</summary>
[Section("a cylinder")]
internal sealed record CylinderObstacle(
    [Place("centre of the base of an upright cylinder", Key = "cylinder")] Vec3 Base,
    [Field("radius", Above = "0m", Max = "100km")] double Radius,
    [Field("height above the base", Above = "0m", Max = "100km")] double Height) : SolidObstacle
{
    public override Vec3 Nearest(Vec3 position)
    {
        Vec3 level = Base + VectorMath.Horizontal(position - Base).ClampLength(Radius);
        return new Vec3(level.X, level.Y, Math.Clamp(position.Z, Base.Z, Base.Z + Height));
    }

    public override (Vec3 Low, Vec3 High) Bounds =>
        (Base - new Vec3(Radius, Radius, 0), Base + new Vec3(Radius, Radius, Height));

    public override IReadOnlyList<Vec3> Outline(double margin = 0) => CircleOutline(Base, Radius + margin);

    public override IEnumerable<Vec3> Contour(double margin, double height) =>
        Around(Base with { Z = height }, Radius + margin, margin);
}

/// <summary>An axis-aligned box: a house, a wall.</summary>
[Section("a box")]
internal sealed record BoxObstacle(
    [Place("one corner of an axis-aligned box")] Vec3 Box,
    [Place("the opposite corner")] Vec3 To) : SolidObstacle
{
    /// <summary>Corner with the smallest coordinates, m.</summary>
    public Vec3 Low { get; } = VectorMath.Min(Box, To);

    /// <summary>Corner with the largest coordinates, m.</summary>
    public Vec3 High { get; } = VectorMath.Max(Box, To);

    public override Vec3 Nearest(Vec3 position) => new(
        Math.Clamp(position.X, Low.X, High.X),
        Math.Clamp(position.Y, Low.Y, High.Y),
        Math.Clamp(position.Z, Low.Z, High.Z));

    public override (Vec3 Low, Vec3 High) Bounds => (Low, High);

    public override IReadOnlyList<Vec3> Outline(double margin = 0) =>
    [
        new Vec3(Low.X - margin, Low.Y - margin, Low.Z),
        new Vec3(High.X + margin, Low.Y - margin, Low.Z),
        new Vec3(High.X + margin, High.Y + margin, Low.Z),
        new Vec3(Low.X - margin, High.Y + margin, Low.Z),
    ];
}

/// <summary>A side of a fence polygon: an upright wall without thickness or top. <c>Next</c> is the far end of the
/// following side.</summary>
internal sealed record FenceWall(Vec3 From, Vec3 To, Vec3 Next) : SolidObstacle
{
    public override (Vec3 Low, Vec3 High) Bounds => (
        VectorMath.Min(From, To) with { Z = double.NegativeInfinity },
        VectorMath.Max(From, To) with { Z = double.PositiveInfinity });

    public override Vec3 Nearest(Vec3 position) => position + VectorMath.NearestOnSegment(
        VectorMath.Horizontal(From - position), VectorMath.Horizontal(To - position));

    /// <summary>The corners around the wall's start only; its end is the start of the next side.</summary>
    public override IEnumerable<Vec3> Contour(double margin, double height) =>
        Around(From with { Z = height }, margin, margin);

    public override double DistanceTo(Vec3 from, Vec3 to)
    {
        static bool Parts(Vec3 a, Vec3 b, Vec3 p, Vec3 q) =>
            VectorMath.RightOf(b - a).Dot(p - a) * VectorMath.RightOf(b - a).Dot(q - a) < -1e-9;
        double Off(Vec3 end) =>
            VectorMath.NearestOnSegment(VectorMath.Horizontal(from - end), VectorMath.Horizontal(to - end)).Length;
        return Parts(From, To, from, to) && Parts(from, to, From, To)
            ? 0
            : Math.Min(Math.Min(Off(From), Off(To)), Math.Min(Distance(from), Distance(to)));
    }

    /// <summary>Only the corners outside the bend at the wall's end; the other sides supply the rest of the polygon's
    /// outline.</summary>
    public override IReadOnlyList<Vec3> Outline(double margin = 0)
    {
        Vec3 along = (To - From).Normalized();
        Vec3 on = (Next - To).Normalized();
        double outwards = VectorMath.RightOf(along).Dot(on) < 0 ? margin : -margin;
        Vec3 first = VectorMath.RightOf(along) * outwards;
        Vec3 second = VectorMath.RightOf(on) * outwards;
        return along.Dot(on) > 0
            ? [To + ((first + second) / (1 + along.Dot(on)))]
            : [To + first + (along * margin), To + second - (on * margin)];
    }

    /// <summary>Whether a line in this direction cuts into the bend at the wall's end. No shortest path does.</summary>
    public bool IsCutBy(Vec3 line) =>
        VectorMath.RightOf(line).Dot(To - From) * VectorMath.RightOf(line).Dot(Next - To) > 1e-6 * line.LengthSquared;
}
