using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Physics;

/// <summary>Bends a line up and down, so that it keeps its height above the ground.</summary>
internal static class GroundProfile
{
    /// <summary>The bent line may be off by this share of its height above the ground.</summary>
    private const double Tolerance = 0.03;

    /// <summary>The number of steps in which a crest is looked for between two places.</summary>
    private const int CrestSteps = 32;

    /// <summary>The corners of the bent line, without its start and with its end. Its height above the ground changes
    /// evenly from that of one end to that of the other.</summary>
    /// <param name="airspace">The ground, and the ceiling below which the corners stay.</param>
    /// <param name="from">The start of the line.</param>
    /// <param name="to">Its end.</param>
    /// <param name="levelAt">The height of the ground that counts for a place, m.</param>
    public static List<Vec3> Corners(Airspace airspace, Vec3 from, Vec3 to, Func<Vec3, double> levelAt)
    {
        Vec3[] places = [.. airspace.Terrain.Along(from, to)];
        double first = from.Z - levelAt(from);
        double last = to.Z - levelAt(to);
        double tolerance = Math.Max(Airspace.Touching, Tolerance * Math.Max(first, last));
        double[] levels = first > 0 || last > 0 ? LevelsAt(places, levelAt, tolerance) : [.. places.Select(levelAt)];
        for (int i = 1; i + 1 < places.Length; i++)
        {
            double height = first + ((last - first) * i / (places.Length - 1));
            places[i] = places[i] with { Z = Math.Min(airspace.Ceiling, levels[i] + height) };
        }

        places[^1] = to;
        List<Vec3> corners = [];
        AddCorners(places, tolerance, corners);
        return corners;
    }

    /// <summary>The ground's heights at evenly spaced places. Where it bends down sharply, as at a crest or an edge,
    /// the highest ground between a place's neighbours counts for all three, so that no line cuts into it.</summary>
    private static double[] LevelsAt(Vec3[] places, Func<Vec3, double> levelAt, double tolerance)
    {
        double[] sampled = [.. places.Select(levelAt)];
        double[] levels = [.. sampled];
        for (int i = 1; i + 1 < places.Length; i++)
        {
            if (sampled[i] - ((sampled[i - 1] + sampled[i + 1]) / 2) <= tolerance)
            {
                continue;
            }

            (Vec3 before, Vec3 after) = (places[i - 1], places[i + 1]);
            double crest = Enumerable.Range(0, CrestSteps + 1)
                .Max(step => levelAt(before + ((after - before) * ((double)step / CrestSteps))));
            for (int near = i - 1; near <= i + 1; near++)
            {
                levels[near] = Math.Max(levels[near], crest);
            }
        }

        return levels;
    }

    /// <summary>Douglas and Peucker (1973), on the heights of evenly spaced places.</summary>
    private static void AddCorners(ReadOnlySpan<Vec3> places, double tolerance, List<Vec3> corners)
    {
        (int Place, double Metres) worst = (0, tolerance);
        for (int i = 1; i + 1 < places.Length; i++)
        {
            double straight = places[0].Z + ((places[^1].Z - places[0].Z) * i / (places.Length - 1));
            double off = Math.Abs(places[i].Z - straight);
            worst = off > worst.Metres ? (i, off) : worst;
        }

        if (worst.Place == 0)
        {
            corners.Add(places[^1]);
            return;
        }

        AddCorners(places[..(worst.Place + 1)], tolerance, corners);
        AddCorners(places[worst.Place..], tolerance, corners);
    }
}
