using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Physics;

/// <summary>The space that a formation takes around its origin, m: an upright cylinder.</summary>
/// <param name="Aside">Its radius.</param>
/// <param name="Below">How far it reaches below the origin; negative if it lies wholly above.</param>
/// <param name="Above">How far it reaches above the origin.</param>
internal readonly record struct FormationRoom(double Aside, double Below, double Above);

/// <summary>The places of a formation's origin at which the formation would touch an obstacle: the Minkowski sum of the
/// two (Lozano-Perez and Wesley 1979). It is a box, enlarged by a level disc and then by a ball.</summary>
internal sealed record WidenedObstacle(Vec3 Low, Vec3 High, double Disc, double Ball) : SolidObstacle
{
    public override (Vec3 Low, Vec3 High) Bounds => (Low - Extent, High + Extent);

    private Vec3 Extent => new(Disc + Ball, Disc + Ball, Ball);

    public static WidenedObstacle Of(SolidObstacle solid, FormationRoom room)
    {
        (Vec3 low, Vec3 high, double disc, double ball) = solid switch
        {
            SphereObstacle sphere => (sphere.Centre, sphere.Centre, 0.0, sphere.Radius),
            CylinderObstacle mast => (mast.Base, mast.Base + (VectorMath.Up * mast.Height), mast.Radius, 0.0),
            WidenedObstacle wide => (wide.Low, wide.High, wide.Disc, wide.Ball),
            _ => (solid.Bounds.Low, solid.Bounds.High, 0.0, 0.0),
        };
        return new WidenedObstacle(
            low - (VectorMath.Up * room.Above), high + (VectorMath.Up * room.Below), disc + room.Aside, ball)
        {
            Name = solid.Name,
        };
    }

    /// <summary>An obstacle with its heights counted from the ground under its middle.</summary>
    public static WidenedObstacle AboveGround(SolidObstacle solid, Terrain terrain)
    {
        double level = terrain.LevelAt((solid.Bounds.Low + solid.Bounds.High) * 0.5);
        return Of(solid, new FormationRoom(Aside: 0, Below: -level, Above: level));
    }

    public override Vec3 Nearest(Vec3 position)
    {
        Vec3 inBox = VectorMath.Min(High, VectorMath.Max(Low, position));
        Vec3 inDisc = inBox + VectorMath.Horizontal(position - inBox).ClampLength(Disc);
        return inDisc + (position - inDisc).ClampLength(Ball);
    }

    /// <summary>An octagon. More corners would shorten a way by little, and a formation slows down for each.</summary>
    public override IReadOnlyList<Vec3> Outline(double margin = 0)
    {
        double far = Disc + Ball + margin;
        double near = (Math.Sqrt(2) - 1) * far;
        return
        [
            new Vec3(Low.X - far, Low.Y - near, Low.Z), new Vec3(Low.X - near, Low.Y - far, Low.Z),
            new Vec3(High.X + near, Low.Y - far, Low.Z), new Vec3(High.X + far, Low.Y - near, Low.Z),
            new Vec3(High.X + far, High.Y + near, Low.Z), new Vec3(High.X + near, High.Y + far, Low.Z),
            new Vec3(Low.X - near, High.Y + far, Low.Z), new Vec3(Low.X - far, High.Y + near, Low.Z),
        ];
    }

    public override IEnumerable<Vec3> Contour(double margin, double height) =>
        new Vec3[] { Low, Low with { X = High.X }, Low with { Y = High.Y }, High with { Z = Low.Z } }.Distinct()
            .SelectMany(corner => Around(corner with { Z = height }, Disc + Ball + margin, Disc + Ball + margin));
}
