using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Physics;

/// <summary>The error that a GPS outage adds to a drone's estimate. Without fixes, the estimate drifts evenly in a
/// random level direction; a barometer keeps the height. With fixes again, the error shrinks evenly.</summary>
internal sealed record GpsDrift(Fault.GpsOutage Outage, Vec3 Direction)
{
    /// <summary>How fast the error shrinks, m/s.</summary>
    private const double Recovery = 1;

    /// <summary>The direction is drawn from a stream of the drone's own for this outage.</summary>
    public static GpsDrift Of(Fault.GpsOutage outage, ulong seed, string drone)
    {
        var random = new RandomStream(StableHash.Combine(seed, (ulong)outage.At.Micros), drone, "gps outage");
        (double sin, double cos) = StableMath.SinCosPi(random.NextUniform(0, 2));
        return new GpsDrift(outage, new Vec3(cos, sin, 0));
    }

    /// <summary>The greatest error between two instants, m.</summary>
    public double LargestBetween(SimTime from, SimTime until) =>
        At(SimTime.Max(from, SimTime.Min(until, Outage.Until))).Length;

    /// <summary>The error at an instant, m.</summary>
    public Vec3 At(SimTime now)
    {
        var peak = SimTime.Min(now, Outage.Until);
        return Direction * Math.Max(0, (Outage.Drift * (peak - Outage.At).Seconds) - (Recovery * (now - peak).Seconds));
    }
}
