using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Metrics;

/// <summary>The least distance between two drones in the air, over time.</summary>
internal static class SeparationCurve
{
    /// <summary>The least distance that was sensed, m. Between two scans, distant drones sense only those that are
    /// down, which need not be the nearest; so the sampled positions count too.</summary>
    public static double SensedAt(FlightInstant instant) => instant.Flock.SmallestSeparation > 0
        ? Math.Min(instant.Separation, instant.Flock.SmallestSeparation)
        : instant.Separation;

    /// <summary>Fills the gaps of what drones have sensed, which is NaN while none is near another, from their paths.
    /// Instants with fewer than two drones in the air are left out.</summary>
    public static Series Of(FlightPlan plan, TimedPath[] paths, Series sensed)
    {
        Vec3[] AirborneAt(double seconds) =>
        [
            .. paths.Where(path => seconds <= path.End).Select(path => path.PositionAt(seconds))
                .Where(at => plan.Airspace.HeightAboveRest(at) > 0).OrderBy(at => at.X),
        ];
        (double Seconds, double Metres)[] points =
        [
            .. sensed.Seconds.Zip(sensed.Values, (seconds, metres) =>
                    (Seconds: seconds, Metres: double.IsFinite(metres) ? metres : LeastDistance(AirborneAt(seconds))))
                .Where(point => double.IsFinite(point.Metres)),
        ];
        return sensed with { Seconds = [.. points.Select(p => p.Seconds)], Values = [.. points.Select(p => p.Metres)] };
    }

    /// <summary>Of places from west to east, m; infinite for fewer than two.</summary>
    private static double LeastDistance(Vec3[] places)
    {
        double least = double.PositiveInfinity;
        for (int i = 0; i < places.Length; i++)
        {
            for (int j = i + 1; j < places.Length && places[j].X - places[i].X < least; j++)
            {
                least = Math.Min(least, places[i].DistanceTo(places[j]));
            }
        }

        return least;
    }
}
