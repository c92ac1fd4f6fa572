using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>
/// Chooses which drones are asked to bid for a point. Asking all of a large fleet would take drones times points
/// messages.
/// </summary>
internal static class BidderShortlist
{
    /// <summary>
    /// How many drones are asked in a large fleet; up to half of them because they hold nearby points.
    /// </summary>
    public const int Most = 8;

    /// <summary>
    /// The drones that hold the nearest points, and the drones that could arrive first, by ascending number.
    /// </summary>
    /// <param name="able">The drones that may be called, ascending.</param>
    /// <param name="holders">The holder of each point around it, nearest first.</param>
    /// <param name="secondsOf">About how long a drone needs for its own points, and for the way to this one.</param>
    public static int[] Of(int[] able, IEnumerable<int> holders, Func<int, double> secondsOf) =>
        able.Length <= FlightPlanner.MaxCalled ? able :
        [
            .. holders.Distinct().Where(drone => Array.BinarySearch(able, drone) >= 0).Take(Most / 2)
                .Union(able.OrderBy(secondsOf).Take(Most)).Take(Most).Order(),
        ];
}

/// <summary>
/// The order in which points are offered: higher priority first, then earlier due time, then farther away. Near points
/// then lie on the way to far ones.
/// </summary>
internal readonly record struct CallKey(int Urgency, SimTime Due, double Nearness, int Point) : IComparable<CallKey>
{
    /// <summary>The key of a point, for drones that set out from the given places.</summary>
    public static CallKey Of(VisitLeg leg, int index, IEnumerable<Vec3> drones)
    {
        VisitPoint point = leg.Points[index];
        var due = SimTime.Min(point.Due, SimTime.Min(point.Deadline, point.LatestStart));
        return new CallKey(-point.Priority, due, -drones.Min(point.At.DistanceTo), index);
    }

    public int CompareTo(CallKey other) =>
        (Urgency, Due, Nearness, Point).CompareTo((other.Urgency, other.Due, other.Nearness, other.Point));
}
