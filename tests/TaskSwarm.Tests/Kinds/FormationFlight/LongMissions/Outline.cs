using TaskSwarm.Kernel.World;

namespace TaskSwarm.Tests.Kinds.FormationFlight.LongMissions;

/// <summary>The referee's own geometry.</summary>
internal static class Outline
{
    /// <summary>By the winding number.</summary>
    public static bool Contains(Vec3[] corners, Vec3 place)
    {
        int turns = 0;
        for (int i = 0; i < corners.Length; i++)
        {
            (Vec3 a, Vec3 b) = (corners[i] - place, corners[(i + 1) % corners.Length] - place);
            double left = (a.X * b.Y) - (a.Y * b.X);
            turns += a.Y <= 0 && b.Y > 0 && left > 0 ? 1 : a.Y > 0 && b.Y <= 0 && left < 0 ? -1 : 0;
        }

        return turns != 0;
    }

    public static double Distance(Vec3[] corners, Vec3 place) =>
        corners.Select((corner, i) => Distance(corner, corners[(i + 1) % corners.Length], place with { Z = 0 })).Min();

    public static double Distance(Vec3 from, Vec3 to, Vec3 place)
    {
        double share = (place - from).Dot(to - from) / Math.Max(1e-12, (to - from).LengthSquared);
        return place.DistanceTo(from + ((to - from) * Math.Clamp(share, 0, 1)));
    }
}
