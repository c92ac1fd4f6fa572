using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Surveys;

/// <summary>Covers a polygon with parallel strips, as a boustrophedon survey does.</summary>
internal static class SearchPattern
{
    public const int MaxStrips = 10_000;

    /// <summary>Strips are tested for obstacles in steps of this share of the swath.</summary>
    private const double StepShare = 0.1;
    private const double MaxSteps = 10_000;

    /// <summary>
    /// An extra strip beside a no-fly zone is offset from the middle of its band by this share of the band's width.
    /// </summary>
    private const double AsideShare = 0.3;

    /// <summary>The least length of such an extra strip, in swaths.</summary>
    private const double LeastAside = 3;

    /// <summary>A strip ends where rising ground comes this near, m, or halfway up if the search is lower.</summary>
    private const double LeastHeight = 5;

    /// <summary>
    /// Strips along a unit vector, at most <paramref name="spacing"/> metres apart, without their parts in obstacles,
    /// in hills or beyond the fence; null if there would be more than <see cref="MaxStrips"/>.
    /// </summary>
    public static List<Strip>? Strips(SearchSection search, FlightPlan plan, double spacing, Vec3 along)
    {
        Vec3[] corners = [.. search.Area.Select(corner => VectorMath.TurnBack(corner, along))];
        double widening = StripSpacing.Widening(search, plan.Gps.Noise, spacing);
        double low = corners.Min(c => c.Y) - widening;
        double high = corners.Max(c => c.Y) + widening;
        double rows = Math.Ceiling(((high - low) / spacing) - 1e-9);
        double clearance = Math.Min(LeastHeight, search.Height / 2);
        var heights = new StripHeights(search, plan.Airspace);
        bool IsFree(Vec3 level) => heights.Raised(level) is var at && plan.Airspace.IsFree(at)
            && (!plan.Airspace.Terrain.IsStated || plan.Airspace.Terrain.HeightOf(at) >= clearance);
        List<Strip> strips = [];
        for (int row = 0; row < rows && rows <= MaxStrips; row++)
        {
            double width = (high - low) / rows;
            double y = low + ((row + 0.5) * width);
            Vec3 At(double x) => VectorMath.Turn(new Vec3(x, y, search.Height), along);
            Vec3 aside = VectorMath.Turn(new Vec3(0, AsideShare * width, 0), along);
            foreach ((double from, double to) in Spans(corners, y, width / 2))
            {
                if (IsOpen(At(from), At(to), plan.Airspace))
                {
                    strips.Add(new Strip(At(from), At(to)));
                    continue;
                }

                strips.AddRange(FreeParts(At(from), At(to), search.Swath * StepShare, IsFree));
                strips.AddRange(Beside(At(from), At(to), aside, search, IsFree));
                strips.AddRange(Beside(At(from), At(to), aside * -1, search, IsFree));
            }
        }

        return rows > MaxStrips || strips.Count > MaxStrips ? null : strips;
    }

    /// <summary>Whether a whole line is free, so that it need not be tested in steps.</summary>
    private static bool IsOpen(Vec3 from, Vec3 to, Airspace airspace) => !airspace.Terrain.IsStated
        && airspace.IsFree(from)
        && airspace.Hazards.All(hazard => hazard.Solid.DistanceTo(from, to) > hazard.Clearance);

    /// <summary>The ranges of x in which the polygon reaches into the band around <paramref name="y"/>: where its
    /// middle line is inside, and where a side runs through it.</summary>
    private static List<(double From, double To)> Spans(Vec3[] corners, double y, double half)
    {
        double[] crossings =
            [.. Polygon.Sides(corners).Select(s => Polygon.CrossingAt(s.From, s.To, y)).OfType<double>().Order()];
        List<(double From, double To)> spans = [.. crossings.Chunk(2).Select(pair => (pair[0], pair[^1]))];
        half *= 1 - 1e-6;
        foreach ((Vec3 from, Vec3 to) in Polygon.Sides(corners))
        {
            double?[] ends =
            [
                Polygon.CrossingAt(from, to, y - half),
                Polygon.CrossingAt(from, to, y + half),
                Math.Abs(from.Y - y) <= half ? from.X : null,
                Math.Abs(to.Y - y) <= half ? to.X : null,
            ];
            if ((ends.Min(), ends.Max()) is (double least, double most))
            {
                spans.Add((least, most));
            }
        }

        List<(double From, double To)> merged = [];
        foreach ((double from, double to) in spans.Order())
        {
            if (merged.Count > 0 && from <= merged[^1].To + half)
            {
                merged[^1] = (merged[^1].From, Math.Max(to, merged[^1].To));
            }
            else
            {
                merged.Add((from, to));
            }
        }

        return merged;
    }

    /// <summary>Where a strip runs just inside a zone, the part of its band outside needs a strip of its own.</summary>
    private static IEnumerable<Strip> Beside(
        Vec3 from, Vec3 to, Vec3 aside, SearchSection search, Predicate<Vec3> isFree)
    {
        bool IsMissed(Vec3 at) => isFree(at) && !isFree(at - aside);
        return FreeParts(from + aside, to + aside, search.Swath * StepShare, IsMissed)
            .Where(part => part.Length >= LeastAside * search.Swath);
    }

    private static IEnumerable<Strip> FreeParts(Vec3 from, Vec3 to, double step, Predicate<Vec3> isFree)
    {
        int steps = (int)Math.Clamp(Math.Ceiling(from.DistanceTo(to) / step), 1, MaxSteps);
        Vec3 At(int k) => from + ((to - from) * ((double)k / steps));
        int begin = 0;
        for (int k = 0; k <= steps + 1; k++)
        {
            if (k > steps || !isFree(At(k)))
            {
                if (k - 1 > begin)
                {
                    yield return new Strip(At(begin), At(k - 1));
                }

                begin = k + 1;
            }
        }
    }
}
