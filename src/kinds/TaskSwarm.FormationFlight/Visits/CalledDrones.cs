using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>Chooses whom to call for a point. Calling all of a large fleet for each would take messages by the product
/// of the two numbers.</summary>
internal static class CalledDrones
{
    /// <summary>The drones that are called in a large fleet; up to half of them for the points that they hold.
    /// </summary>
    public const int Most = 8;

    /// <summary>Those that hold the nearest points, and those that could be there first; ascending.</summary>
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

/// <summary>Points are called for by this key: the urgent ones, then those that are due soon, then the far ones. Near
/// points then lie on the way to those.</summary>
internal readonly record struct CallKey(int Urgency, SimTime Due, double Nearness, int Point) : IComparable<CallKey>
{
    /// <summary>That of a point, for drones that set out from some places.</summary>
    public static CallKey Of(VisitLeg leg, int index, IEnumerable<Vec3> drones)
    {
        VisitPoint point = leg.Points[index];
        var due = SimTime.Min(point.Due, SimTime.Min(point.Deadline, point.LatestStart));
        return new CallKey(-point.Priority, due, -drones.Min(point.At.DistanceTo), index);
    }

    public int CompareTo(CallKey other) =>
        (Urgency, Due, Nearness, Point).CompareTo((other.Urgency, other.Due, other.Nearness, other.Point));
}
