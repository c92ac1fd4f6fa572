using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Physics;

/// <summary>
/// Wind: a steady mean plus gusts that are a pure function of place, time and seed, so the result is the same for every
/// drone and in any order of evaluation. Gusts are lattice noise advected by the mean wind (Taylor's hypothesis of
/// frozen turbulence) that also changes slowly in time.
/// </summary>
/// <remarks>Smooth in place and time, bounded, two octaves; not fitted to a measured spectrum (a Dryden filter is, but
/// it ties the gusts to one body's path, so neighbours would not feel the same gust).</remarks>
/// <param name="mean">Steady wind vector, m/s, pointing downwind.</param>
/// <param name="gust">Largest deviation on each axis, m/s (>= 0); half of it vertically.</param>
/// <param name="scale">Size of a gust, m (> 0).</param>
/// <param name="persistence">Time constant with which the gust pattern changes, apart from its drift with the wind, s
/// (> 0).</param>
/// <param name="seed">Seed of the gusts.</param>
internal sealed class WindField(Vec3 mean, double gust, double scale, double persistence, ulong seed)
{
    private readonly double _perScale = 1 / scale;
    private readonly double _perPersistence = 1 / persistence;

    public static WindField Calm { get; } = new(Vec3.Zero, 0, 1, 1, 0);

    public Vec3 Mean { get; } = mean;

    public double Gust { get; } = gust;

    /// <summary>The level direction against the mean wind; east in calm air.</summary>
    public Vec3 Upwind => VectorMath.DirectionOr(-VectorMath.Horizontal(Mean), new Vec3(1, 0, 0));

    /// <summary>The wind at a place and a time (seconds since the start), m/s.</summary>
    public Vec3 At(Vec3 position, double seconds)
    {
        if (Gust <= 0)
        {
            return Mean;
        }

        Vec3 carried = (position - (Mean * seconds)) * _perScale;
        double t = seconds * _perPersistence;
        Vec3 coarse = Noise(carried, t, seed);
        Vec3 fine = Noise(carried * 2.7, t * 2.7, seed ^ 0x9E3779B97F4A7C15UL);
        Vec3 noise = (coarse * (2.0 / 3)) + (fine * (1.0 / 3));
        return Mean + new Vec3(noise.X * Gust, noise.Y * Gust, noise.Z * 0.5 * Gust);
    }

    private static Vec3 Noise(Vec3 at, double t, ulong seed)
    {
        (long x, double fx) = Cell(at.X);
        (long y, double fy) = Cell(at.Y);
        (long z, double fz) = Cell(at.Z);
        (long w, double fw) = Cell(t);
        Vec3 sum = Vec3.Zero;
        for (int corner = 0; corner < 16; corner++)
        {
            int bx = corner & 1;
            int by = (corner >> 1) & 1;
            int bz = (corner >> 2) & 1;
            int bw = corner >> 3;
            double weight = Share(fx, bx) * Share(fy, by) * Share(fz, bz) * Share(fw, bw);
            sum += Lattice(x + bx, y + by, z + bz, w + bw, seed) * weight;
        }

        return sum;
    }

    private static double Share(double fraction, int side) => side == 1 ? fraction : 1 - fraction;

    /// <summary>Lattice cell and smoothed fraction; 6f^5 - 15f^4 + 10f^3 has no kink at the cell's border.</summary>
    private static (long Cell, double Fraction) Cell(double value)
    {
        double floor = Math.Floor(value);
        double f = value - floor;
        return ((long)floor, f * f * f * ((f * ((f * 6) - 15)) + 10));
    }

    private static Vec3 Lattice(long x, long y, long z, long w, ulong seed)
    {
        ulong h = Mix(seed ^ Mix((ulong)x ^ Mix((ulong)y ^ Mix((ulong)z ^ Mix((ulong)w)))));
        // Three fields of 21 bits, each mapped to [-1, 1].
        return new Vec3(Unit(h), Unit(h >> 21), Unit(h >> 42));
    }

    private static double Unit(ulong bits) => ((bits & 0x1FFFFF) * (2.0 / 0x1FFFFF)) - 1;

    /// <summary>A step of SplitMix64 (Steele, Lea and Flood 2014).</summary>
    private static ulong Mix(ulong z) => StableHash.Mix(z + 0x9E3779B97F4A7C15UL);
}
