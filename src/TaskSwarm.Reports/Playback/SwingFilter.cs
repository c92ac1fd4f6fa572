using TaskSwarm.Kernel.World;

namespace TaskSwarm.Reports.Playback;

/// <summary>
/// Finds the points of a path that straight lines between them need, so that interpolation in time reproduces every
/// point within a tolerance on each axis: a swing filter (Elmeleegy et al., "Online piece-wise linear approximation of
/// numerical streams with precision guarantees", VLDB 2009) whose lines end at given points.
/// </summary>
internal static class SwingFilter
{
    /// <summary>The indices of those points, ascending. Two points at the same time are a jump. Unless
    /// <paramref name="keepsRest"/>, the end of a rest at the end of the path is not among them.</summary>
    public static List<int> Corners(List<(double Time, Vec3 At)> path, Vec3 tolerance, bool keepsRest = true)
    {
        List<int> corners = [];
        int start = -1;
        Vec3 least = default;
        Vec3 most = default;
        for (int i = 0; i < path.Count; i++)
        {
            if (i == 0 || path[i].Time == path[i - 1].Time)
            {
                BeginAt(i - 1);
                BeginAt(i);
                continue;
            }

            BeginAt(Allows(SlopeTo(i)) ? start : i - 1);
            Vec3 slope = SlopeTo(i);
            Vec3 swing = tolerance / (path[i].Time - path[start].Time);
            Vec3 low = slope - swing;
            Vec3 high = slope + swing;
            least = new Vec3(Math.Max(least.X, low.X), Math.Max(least.Y, low.Y), Math.Max(least.Z, low.Z));
            most = new Vec3(Math.Min(most.X, high.X), Math.Min(most.Y, high.Y), Math.Min(most.Z, high.Z));
        }

        BeginAt(keepsRest || !Allows(Vec3.Zero) ? path.Count - 1 : start);
        return corners;

        Vec3 SlopeTo(int i) => (path[i].At - path[start].At) / (path[i].Time - path[start].Time);

        bool Allows(Vec3 slope) => slope.X >= least.X && slope.X <= most.X && slope.Y >= least.Y && slope.Y <= most.Y
            && slope.Z >= least.Z && slope.Z <= most.Z;

        void BeginAt(int i)
        {
            if (i > start)
            {
                corners.Add(start = i);
                (most, least) = Extent.Empty;
            }
        }
    }
}
