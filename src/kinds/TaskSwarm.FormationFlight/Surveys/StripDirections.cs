using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Surveys;

/// <summary>The directions in which the strips of an area may run, as level unit vectors.</summary>
internal static class StripDirections
{
    private const int MaxOfSides = 5;

    /// <summary>A corner closer than this to the line through its neighbours is dropped, m.</summary>
    private const double Straight = 0.1;

    /// <summary>
    /// Two directions count as the same if the cosine between them is larger than this; about 8 degrees.
    /// </summary>
    private const double Alike = 0.99;

    /// <summary>
    /// The directions worth planning for. A side of the convex hull gives the fewest strips (Huang, ICRA 2001), and
    /// strips that lead away from the launch point make use of the flight out and back.
    /// </summary>
    public static List<Vec3> Candidates(IReadOnlyList<Vec3> area, Vec3 launch)
    {
        Vec3[] hull = HullOf(area);
        Vec3 outwards = VectorMath.Horizontal(CentreOf(hull) - launch);
        double WidthAt(Strip side) => hull.Max(corner => side.Direction.Cross(corner - side.From).Z);
        IEnumerable<Vec3> ofSides = SidesOf(hull).OrderByDescending(side => side.Length).Take(100)
            .OrderBy(side => Math.Round(WidthAt(side))).Select(side => side.Direction);
        Vec3[] narrow = [.. Unlike(ofSides).Take(MaxOfSides).DefaultIfEmpty(new Vec3(1, 0, 0))];
        return Unlike([.. narrow, VectorMath.RightOf(narrow[0]), outwards.Normalized()])
            .ConvertAll(along => along.Dot(outwards) < 0 ? -along : along);
    }

    /// <summary>
    /// The direction of a polygon's longest side. With pads, it is the nearly longest side that best points from the
    /// first pad to the area, so that the flight out and back runs along strips.
    /// </summary>
    public static Vec3 OfLongestSide(IReadOnlyList<Vec3> corners, FlightPlan plan)
    {
        const double Nearly = 0.8;
        Strip chosen = SidesOf(corners).MaxBy(side => side.Length);
        if (plan.HasPads)
        {
            double least = Nearly * chosen.Length;
            Vec3 outwards = CentreOf(corners) - plan.BatteryPads[0].Spots[0];
            chosen = SidesOf(corners).Where(side => side.Length >= least)
                .MaxBy(side => Math.Abs(side.Direction.Dot(outwards)));
        }

        return VectorMath.DirectionOr(chosen.To - chosen.From, new Vec3(1, 0, 0));
    }

    /// <summary>The corners of the convex hull, anticlockwise, by Andrew's monotone chain.</summary>
    public static Vec3[] HullOf(IReadOnlyList<Vec3> corners)
    {
        Vec3[] sorted = [.. corners.OrderBy(corner => corner.X).ThenBy(corner => corner.Y)];
        List<Vec3> hull = [.. ChainOf(sorted).SkipLast(1), .. ChainOf(Enumerable.Reverse(sorted)).SkipLast(1)];
        for (int k = hull.Count - 1; k >= 0 && hull.Count > 3; k--)
        {
            Vec3 before = hull[(k + hull.Count - 1) % hull.Count];
            if (VectorMath.NearestOnSegment(before - hull[k], hull[(k + 1) % hull.Count] - hull[k]).Length < Straight)
            {
                hull.RemoveAt(k);
            }
        }

        return [.. hull];
    }

    public static Vec3 CentreOf(IReadOnlyList<Vec3> places) => places.Aggregate((a, b) => a + b) / places.Count;

    private static IEnumerable<Strip> SidesOf(IReadOnlyList<Vec3> corners) =>
        Polygon.Sides(corners).Select(side => new Strip(side.From, side.To));

    private static List<Vec3> ChainOf(IEnumerable<Vec3> sorted)
    {
        List<Vec3> chain = [];
        foreach (Vec3 corner in sorted)
        {
            while (chain is [.., var before, var last] && (last - before).Cross(corner - last).Z <= 0)
            {
                chain.RemoveAt(chain.Count - 1);
            }

            chain.Add(corner);
        }

        return chain;
    }

    private static List<Vec3> Unlike(IEnumerable<Vec3> directions)
    {
        List<Vec3> kept = [];
        foreach (Vec3 along in directions)
        {
            if (along != Vec3.Zero && kept.TrueForAll(other => Math.Abs(other.Dot(along)) < Alike))
            {
                kept.Add(along);
            }
        }

        return kept;
    }
}
