using TaskSwarm.Kernel.World;

namespace TaskSwarm.Reports.Export.Trajectories;

/// <summary>A waypoint of a plan.</summary>
/// <param name="At">Its place, m.</param>
/// <param name="Arrival">When the drone got there, s.</param>
/// <param name="Departure">When it flew on, s.</param>
/// <param name="Cruise">The speed to set for the way there, m/s; null for that which arrives on time.</param>
internal readonly record struct PlanWaypoint(Vec3 At, double Arrival, double Departure, double? Cruise = null);

/// <summary>Reduces a flight to the places where it turned, waited or took up another cruise speed. An autopilot
/// accelerates and brakes by itself, so these ramps need neither waypoints nor speeds.</summary>
internal sealed class PlanWaypoints(List<TrajectoryPoint> points)
{
    /// <summary>What the lines between waypoints may miss the trajectory by, m.</summary>
    public const double Tolerance = 0.5;

    /// <summary>A shorter time near one place is no wait, s.</summary>
    public const double ShortestWait = 1;

    /// <summary>A slower drone is at rest, m/s.</summary>
    private const double Resting = 0.15;

    /// <summary>Speeds within this factor of each other are the same.</summary>
    private const double SameSpeed = 1.1;

    /// <summary>On a line of so many seconds, a smaller factor makes a difference.</summary>
    private const double LongLine = 10, SameOnLongLine = 1.04;

    /// <summary>A speed that is kept for so long is a cruise speed, s.</summary>
    private const double ShortestCruise = 3;

    /// <summary>A speed stays set for so long after the drone has last reached it, s.</summary>
    private const double LongestLull = 20;

    private readonly double[] _speeds = [.. points.Select(point => point.Body.Velocity.Length)];

    /// <summary>The cruise speed at each point, m/s; 0 on a ramp.</summary>
    private double[] Cruises => field ??= FindCruises();

    /// <summary>Every point with its time, but those at one place as one.</summary>
    public List<PlanWaypoint> All()
    {
        List<PlanWaypoint> all = [];
        for (int i = 0; i < points.Count; i = LastNear(i) + 1)
        {
            all.Add(new PlanWaypoint(PlaceOf(i), points[i].Seconds, points[LastNear(i)].Seconds));
        }

        return all;
    }

    /// <summary>The waypoints that an autopilot needs, each with its cruise speed.</summary>
    public List<PlanWaypoint> Needed()
    {
        List<PlanWaypoint> needed = [new(PlaceOf(0), points[0].Seconds, points[0].Seconds)];
        int from = 0;
        double speed = 0;
        foreach ((int arrival, int departure) in Waits().Append((points.Count - 1, points.Count - 1)))
        {
            List<int> corners = Corners(from, arrival);
            foreach (int to in corners.Zip(corners.Skip(1), CruiseEnds).SelectMany(ends => ends))
            {
                speed = SpeedBetween(from, to, speed);
                needed.Add(new PlanWaypoint(PlaceOf(to), points[to].Seconds, points[to].Seconds, speed));
                from = to;
            }

            needed[^1] = needed[^1] with { Departure = points[departure].Seconds };
            from = departure;
        }

        needed[0] = needed[0] with { Cruise = needed.ElementAtOrDefault(1).Cruise };
        return needed;
    }

    private static bool IsSame(double one, double other, double factor = SameSpeed) =>
        Math.Max(one, other) <= factor * Math.Min(one, other);

    private Vec3 PlaceOf(int point) => points[point].Body.Position;

    private double SecondsBetween(int from, int to) => points[to].Seconds - points[from].Seconds;

    /// <summary>The last of the points from one on that stay at its place.</summary>
    private int LastNear(int first)
    {
        int last = first;
        while (last + 1 < points.Count && PlaceOf(last + 1).DistanceTo(PlaceOf(first)) < Tolerance)
        {
            last++;
        }

        return last;
    }

    private IEnumerable<(int Arrival, int Departure)> Waits()
    {
        for (int i = 0; i < points.Count; i++)
        {
            int last = _speeds[i] < Resting ? Array.FindLastIndex(_speeds, LastNear(i), speed => speed < Resting) : i;
            if (SecondsBetween(i, last) >= ShortestWait)
            {
                yield return (i, last);
                i = last;
            }
        }
    }

    /// <summary>The ends of the straight lines from one point to another, by Douglas and Peucker's method.</summary>
    private List<int> Corners(int from, int to)
    {
        List<int> corners = [from];
        var ends = new Stack<int>([to]);
        while (from < to)
        {
            if (FarthestOff(from, ends.Peek()) is int corner)
            {
                ends.Push(corner);
                continue;
            }

            // Among parallel strips, the farthest point may lie in the middle of one.
            from = ends.Pop();
            if (corners.Count > 1 && FarthestOff(corners[^2], from) is null)
            {
                corners.RemoveAt(corners.Count - 1);
            }

            corners.Add(from);
        }

        return corners;
    }

    /// <summary>The point that a line misses most; null if all are within the tolerance. The line is only followed
    /// forwards, so that a flight to and fro along it keeps its turning points.</summary>
    private int? FarthestOff(int from, int to)
    {
        Vec3 line = PlaceOf(to) - PlaceOf(from);
        Vec3 direction = line.Normalized();
        int? farthest = null;
        double most = Tolerance;
        double along = 0;
        for (int i = from + 1; i < to; i++)
        {
            Vec3 place = PlaceOf(i) - PlaceOf(from);
            along = Math.Clamp(place.Dot(direction), along, line.Length);
            double off = place.DistanceTo(direction * along);
            if (off > most)
            {
                most = off;
                farthest = i;
            }
        }

        return farthest;
    }

    private double[] FindCruises()
    {
        double[] cruises = new double[points.Count];
        for (int first = 0; first < points.Count; first++)
        {
            int last = first;
            while (last + 1 < points.Count && IsSame(_speeds[first], _speeds[last + 1]))
            {
                last++;
            }

            if (SecondsBetween(first, last) >= ShortestCruise)
            {
                int count = last - first + 1;
                Array.Fill(cruises, _speeds[first..(last + 1)].Order().ElementAt(count / 2), first, count);
                first = last;
            }
        }

        return cruises;
    }

    /// <summary>The points of a straight line after which the drone took up another cruise speed, and its end.
    /// </summary>
    private IEnumerable<int> CruiseEnds(int from, int to)
    {
        int? last = null;
        foreach (int i in Enumerable.Range(from + 1, to - from - 1).Where(i => Cruises[i] > 0))
        {
            if (last is int end && !IsSame(Cruises[end], Cruises[i]))
            {
                yield return end;
            }

            last = i;
        }

        yield return to;
    }

    /// <summary>The speed for a line, m/s: the one that is set, unless the flight contradicts it.</summary>
    private double SpeedBetween(int from, int to, double set)
    {
        double[] cruising = [.. Cruises[(from + 1)..Math.Max(to, from + 2)].Where(speed => speed > 0).Order()];
        if (cruising.Length > 0)
        {
            double cruise = cruising[cruising.Length / 2];
            double factor = SecondsBetween(from, to) < LongLine ? SameSpeed : SameOnLongLine;
            return IsSame(cruise, set, factor) ? set : cruise;
        }

        int earlier = points.FindLastIndex(from, point => point.Seconds < points[from].Seconds - LongestLull) + 1;
        double mean = PlaceOf(from).DistanceTo(PlaceOf(to)) / SecondsBetween(from, to);
        double reached = _speeds.AsSpan(earlier..(to + 1)).Max();
        if (mean <= SameSpeed * set && set <= SameSpeed * reached)
        {
            return set;
        }

        // A drone that gathers speed is on its way to the next cruise.
        double next = Cruises.Skip(to).TakeWhile((_, i) => SecondsBetween(to, to + i) < LongestLull)
            .FirstOrDefault(speed => speed > 0);
        return mean <= SameSpeed * next ? next : Math.Max(mean, _speeds.AsSpan(from..(to + 1)).Max());
    }
}
