using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Coverage;

/// <summary>The ground that drones in slots have seen on formation legs that have a swath.</summary>
internal sealed class SurveyedGround(FlightPlan plan) : GroundCoverageTracker(plan)
{
    /// <summary>Caches <see cref="FormationLeg.SwathHeightOver"/> for each leg.</summary>
    [Transient]
    private readonly double?[] _plannedHeights = new double?[plan.Legs.Count];

    public override string Metric => DroneMetrics.FormationCoverage;

    public override string Name => "field";

    public override bool IsAsked => Legs.Any() && Area.Any();

    public override double Height => Legs.First().Top;

    public override IEnumerable<IReadOnlyList<Vec3>> Area =>
        Plan.Field is { } given ? [given] : Legs.SelectMany(BandsOf);

    private IEnumerable<FormationLeg> Legs =>
        Plan.Legs.OfType<FormationLeg>().Where(leg => leg.Route.Swath is not null);

    /// <summary>How far a formation sees to the left and right of each line of its course, m; the longest line first.
    /// </summary>
    public static IEnumerable<(double Left, double Right)> SidesOf(FormationLeg leg) =>
        LinesOf(leg).OrderByDescending(line => Math.Round(WayOf(line).Length)).Select(line => SidesOf(leg, line));

    protected override (Vec3 Along, double Swath)? PassesOf(int leg)
    {
        if (Plan.LegAt(leg) is not FormationLeg { Route.Swath: double swath } flown)
        {
            return null;
        }

        Vec3 longest = LinesOf(flown).Select(WayOf).DefaultIfEmpty().MaxBy(way => way.Length);
        return (VectorMath.DirectionOr(longest, flown.Course.End.Heading), swath);
    }

    protected override double SwathOf(int drone, DroneSampled sample)
    {
        if (sample.Slot < 0 || Plan.LegAt(sample.Leg) is not FormationLeg { Route.Swath: double swath } leg)
        {
            return 0;
        }

        Terrain terrain = Plan.Airspace.Terrain;
        double planned = _plannedHeights[leg.Number] ??= leg.SwathHeightOver(terrain);
        return SensorFootprint.SwathAt(swath, planned, terrain.HeightOf(sample.Position));
    }

    /// <summary>The lines of the course, without the vertical ones.</summary>
    private static IEnumerable<Course.Line> LinesOf(FormationLeg leg) =>
        leg.Course.Lines.Where(line => Course.HeadingFor(line.Direction) is not null);

    /// <summary>The horizontal vector from a line's start to its end, m.</summary>
    private static Vec3 WayOf(Course.Line line) => VectorMath.Horizontal(line.Direction * line.Profile.Length);

    /// <summary>How far the formation sees to each side of a line, m. The formation need not face along the line.
    /// </summary>
    private static (double Left, double Right) SidesOf(FormationLeg leg, Course.Line line)
    {
        double half = leg.Route.Swath!.Value / 2;
        Vec3 right = VectorMath.RightOf(WayOf(line).Normalized());
        Reference halfWay = leg.Course.At(line.Begins + (line.Profile.Seconds / 2));
        double[] aside = [.. leg.Shape.With(leg.Slots).Offsets.Select(offset => halfWay.ArmOf(offset).Dot(right))];
        return (half - aside.Min(), half + aside.Max());
    }

    /// <summary>Along each line, the ground from the left edge of the leftmost swath to the right edge of the
    /// rightmost.</summary>
    private static IEnumerable<IReadOnlyList<Vec3>> BandsOf(FormationLeg leg)
    {
        foreach (Course.Line line in LinesOf(leg))
        {
            Vec3 from = VectorMath.Horizontal(line.From);
            Vec3 to = from + WayOf(line);
            Vec3 across = VectorMath.RightOf(WayOf(line).Normalized());
            (double left, double right) = SidesOf(leg, line);
            Vec3 toLeft = across * -left;
            Vec3 toRight = across * right;
            yield return [from + toLeft, from + toRight, to + toRight, to + toLeft];
        }
    }
}
