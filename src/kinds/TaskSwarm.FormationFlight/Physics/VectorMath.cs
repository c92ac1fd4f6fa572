using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Physics;

/// <summary>Vector operations that the kernel does not provide.</summary>
internal static class VectorMath
{
    public static Vec3 Up => new(0, 0, 1);

    /// <summary>Unit vector along <paramref name="v"/>, or <paramref name="otherwise"/> when <paramref name="v"/> is
    /// too short to have a direction.</summary>
    public static Vec3 DirectionOr(Vec3 v, Vec3 otherwise)
    {
        double length = v.Length;
        return length > 1e-9 ? v * (1.0 / length) : otherwise;
    }

    /// <summary>Projection onto the ground plane.</summary>
    public static Vec3 Horizontal(Vec3 v) => new(v.X, v.Y, 0);

    /// <summary>
    /// Rotates an offset from the formation's frame (x ahead, y to the left, z up) into the world frame, where
    /// <paramref name="heading"/> is the level unit vector ahead. A rotation by a unit vector needs no sine or cosine,
    /// so it is bit-identical on every platform.
    /// </summary>
    public static Vec3 Turn(Vec3 offset, Vec3 heading) => new(
        (offset.X * heading.X) - (offset.Y * heading.Y),
        (offset.X * heading.Y) + (offset.Y * heading.X),
        offset.Z);

    /// <summary>The inverse of <see cref="Turn"/>.</summary>
    public static Vec3 TurnBack(Vec3 world, Vec3 heading) => Turn(world, new Vec3(heading.X, -heading.Y, 0));

    /// <summary>The point of a segment that is nearest to the origin.</summary>
    public static Vec3 NearestOnSegment(Vec3 from, Vec3 to)
    {
        Vec3 along = to - from;
        double towards = -from.Dot(along);
        return towards <= 0 ? from : from + (along * Math.Min(1, towards / along.LengthSquared));
    }

    /// <summary>The smaller value on each axis.</summary>
    public static Vec3 Min(Vec3 a, Vec3 b) => new(Math.Min(a.X, b.X), Math.Min(a.Y, b.Y), Math.Min(a.Z, b.Z));

    /// <summary>The larger value on each axis.</summary>
    public static Vec3 Max(Vec3 a, Vec3 b) => new(Math.Max(a.X, b.X), Math.Max(a.Y, b.Y), Math.Max(a.Z, b.Z));

    /// <summary>Level direction to the right of <paramref name="ahead"/> as seen from above.</summary>
    public static Vec3 RightOf(Vec3 ahead) => new(ahead.Y, -ahead.X, 0);
}
