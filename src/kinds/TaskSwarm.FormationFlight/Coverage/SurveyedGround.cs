using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Coverage;

/// <summary>What the holders of slots have seen on the legs that have a swath.</summary>
internal sealed class SurveyedGround(FlightPlan plan) : GroundSeen(plan)
{
    public override string Metric => "formation.coverage";

    public override string Name => "field";

    public override bool IsAsked => Legs.Any() && Area.Any();

    public override double Height => Legs.First().Course.End.Origin.Z;

    public override IEnumerable<IReadOnlyList<Vec3>> Area =>
        Plan.Field is { } given ? [given] : Legs.SelectMany(BandsOf);

    private IEnumerable<FormationLeg> Legs =>
        Plan.Legs.OfType<FormationLeg>().Where(leg => leg.Route.Swath is not null);

    protected override (Vec3 Along, double Swath)? PassesOf(int leg)
    {
        if (Plan.LegAt(leg) is not FormationLeg { Route.Swath: double swath } flown)
        {
            return null;
        }

        Vec3 longest = LinesOf(flown).Select(line => line.To - line.From).DefaultIfEmpty().MaxBy(way => way.Length);
        return (VectorMath.DirectionOr(longest, flown.Course.End.Heading), swath);
    }

    protected override double SwathOf(int drone, DroneSampled sample)
    {
        if (sample.Slot < 0 || Plan.LegAt(sample.Leg) is not FormationLeg { Route.Swath: double swath })
        {
            return 0;
        }

        Terrain terrain = Plan.Airspace.Terrain;
        return Camera.SwathAt(swath, terrain.HeightOf(sample.Target), terrain.HeightOf(sample.Position));
    }

    /// <summary>The lines between the waypoints as seen from above, without those that only climb.</summary>
    private static IEnumerable<(Vec3 From, Vec3 To)> LinesOf(FormationLeg leg) =>
        leg.Route.Waypoints.Prepend(leg.Course.At(0).Origin).Zip(leg.Route.Waypoints)
            .Where(line => Course.HeadingFor(line.Second - line.First) is not null)
            .Select(line => (VectorMath.Horizontal(line.First), VectorMath.Horizontal(line.Second)));

    /// <summary>Along each line, the ground from the left edge of the leftmost swath to the right edge of the
    /// rightmost.</summary>
    private static IEnumerable<IReadOnlyList<Vec3>> BandsOf(FormationLeg leg)
    {
        double half = leg.Route.Swath!.Value / 2;
        IReadOnlyList<Vec3> offsets = leg.Shape.With(leg.Slots).Offsets;
        foreach ((Vec3 from, Vec3 to) in LinesOf(leg))
        {
            Vec3 along = (to - from).Normalized();
            Vec3 right = VectorMath.RightOf(along);
            Vec3 heading = leg.Route.Heading?.Normalized() ?? along;
            double[] aside = [.. offsets.Select(offset => VectorMath.Turn(offset, heading).Dot(right))];
            Vec3 toLeft = right * (aside.Min() - half);
            Vec3 toRight = right * (aside.Max() + half);
            yield return [from + toLeft, from + toRight, to + toRight, to + toLeft];
        }
    }
}
