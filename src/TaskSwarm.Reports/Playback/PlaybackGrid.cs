using TaskSwarm.Kernel.World;

namespace TaskSwarm.Reports.Playback;

/// <summary>Converts positions into whole numbers between the corners of a box.</summary>
internal readonly struct PlaybackGrid
{
    private const double Max = ushort.MaxValue;

    /// <summary>Creates a grid for an extent; a flat side gets a width, so that every position is a number.</summary>
    public PlaybackGrid(Extent extent)
    {
        (Vec3 min, Vec3 max) = extent.IsEmpty ? new Extent(Vec3.Zero, Vec3.Zero) : extent;
        double least = Math.Max(1e-3 * Math.Max(max.X - min.X, max.Y - min.Y), 1e-3);
        Size = new Vec3(
            Math.Max(max.X - min.X, least), Math.Max(max.Y - min.Y, least), Math.Max(max.Z - min.Z, least));
        Min = min;
    }

    public Vec3 Min { get; }

    public Vec3 Size { get; }

    public PlaybackBox Box => new([Min.X, Min.Y, Min.Z], [Min.X + Size.X, Min.Y + Size.Y, Min.Z + Size.Z]);

    public (ushort X, ushort Y, ushort Z) Of(Vec3 at) =>
        (Of(at.X - Min.X, Size.X), Of(at.Y - Min.Y, Size.Y), Of(at.Z - Min.Z, Size.Z));

    /// <summary>The units of each axis that correspond to a part of a pixel, if the whole box fills the
    /// screen.</summary>
    public Vec3 UnitsIn(double pixels, int width, int height)
    {
        double metres = pixels * Math.Max(Size.X / width, Size.Y / height);
        return new Vec3(metres / Size.X, metres / Size.Y, metres / Size.Z) * Max;
    }

    private static ushort Of(double from, double size) => (ushort)Math.Clamp(Math.Round(from / size * Max), 0, Max);
}
