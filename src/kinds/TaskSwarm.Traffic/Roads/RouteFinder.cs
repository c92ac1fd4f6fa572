using System.Collections.Immutable;
using TaskSwarm.Kernel.Codec;

namespace TaskSwarm.Traffic.Roads;

/// <summary>Finds the quickest ways through a network (Dijkstra 1959).</summary>
[Immutable]
internal sealed class RouteFinder(RoadNetwork network)
{
    private readonly int[][] _onwards = [.. network.Roads.Select(r => (int[])[.. network.Onwards[r.Number].Order()])];

    /// <summary>The quickest way from one of some roads to another, both included; empty if there is none.</summary>
    /// <param name="from">Numbers of the roads where it may begin.</param>
    /// <param name="isGoal">Whether it may end with a road.</param>
    /// <param name="secondsOn">Time that a road takes if it is entered so many seconds from now, s.</param>
    public ImmutableArray<int> Find(IEnumerable<int> from, Func<int, bool> isGoal, Func<int, double, double> secondsOn)
    {
        var reached = new Dictionary<int, Arrival>();
        int last = Search(from, secondsOn, reached).FirstOrDefault(isGoal, -1);
        return WayTo(last, reached);
    }

    /// <summary>The ways that <see cref="Find"/> gives to each of several goals, by one search.</summary>
    /// <param name="from">Numbers of the roads where they may begin.</param>
    /// <param name="goals">The goals; those without a way are missing from the result.</param>
    /// <param name="endOf">Where a road ends.</param>
    /// <param name="secondsOn">Time that a road takes if it is entered so many seconds from now, s.</param>
    public Dictionary<string, ImmutableArray<int>> FindAll(
        IEnumerable<int> from, IReadOnlySet<string> goals, Func<int, string> endOf, Func<int, double, double> secondsOn)
    {
        var reached = new Dictionary<int, Arrival>();
        return Search(from, secondsOn, reached).Where(road => goals.Contains(endOf(road))).DistinctBy(endOf)
            .Take(goals.Count).ToDictionary(endOf, road => WayTo(road, reached));
    }

    /// <summary>How long a way takes from now, s.</summary>
    public static double TimeOf(ReadOnlySpan<int> way, Func<int, double, double> secondsOn)
    {
        double time = 0;
        foreach (int road in way)
        {
            time += secondsOn(road, time);
        }

        return time;
    }

    /// <summary>Yields roads in the order in which their ends are reached. It records only the roads that it meets, so
    /// a short way costs the same in a city of any size.</summary>
    private IEnumerable<int> Search(
        IEnumerable<int> from, Func<int, double, double> secondsOn, Dictionary<int, Arrival> reached)
    {
        var open = new PriorityQueue<int, (double, int)>();
        void Reach(int road, int last, double entered)
        {
            double time = entered + secondsOn(road, entered);
            if (time < (reached.TryGetValue(road, out Arrival known) ? known.Seconds : double.PositiveInfinity))
            {
                reached[road] = new Arrival(last, time);
                open.Enqueue(road, (time, road));
            }
        }

        foreach (int road in from)
        {
            Reach(road, -1, 0);
        }

        while (open.TryDequeue(out int road, out (double Time, int) key))
        {
            if (key.Time > reached[road].Seconds)
            {
                continue;
            }

            yield return road;
            foreach (int next in _onwards[road])
            {
                Reach(next, road, key.Time);
            }
        }
    }

    private static ImmutableArray<int> WayTo(int road, Dictionary<int, Arrival> reached)
    {
        var way = new Stack<int>();
        for (; road >= 0; road = reached[road].Before)
        {
            way.Push(road);
        }

        return [.. way];
    }

    /// <summary>The road before one on the quickest way so far, or -1, and the time to its end.</summary>
    private readonly record struct Arrival(int Before, double Seconds);
}
