using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Metrics;

/// <summary>Finds pairs of nearby positions without comparing every pair.</summary>
internal static class ProximityPairs
{
    /// <summary>Pairs of indices, the smaller first, in ascending order, with their distance in metres.</summary>
    public static IReadOnlyList<(int A, int B, double Distance)> Within(IReadOnlyList<Vec3> positions, double radius)
    {
        var pairs = new List<(int A, int B, double Distance)>();
        ForEach(positions, radius, (a, b, distance) => pairs.Add((Math.Min(a, b), Math.Max(a, b), distance)));
        pairs.Sort();
        return pairs;
    }

    /// <summary>
    /// Calls an action with the indices and the distance of each pair that is at most a radius apart. The positions are
    /// cut into bands as wide as the radius, and each band is swept together with the next: O(n log n + candidates).
    /// </summary>
    public static void ForEach(IReadOnlyList<Vec3> positions, double radius, Action<int, int, double> action)
    {
        Item[] items = InBands(positions, radius);
        double reach = Widened(radius);
        void Sweep(in Item item, int band, int from)
        {
            for (int i = from; i < items.Length && items[i].Band == band && items[i].Along - item.Along <= reach; i++)
            {
                double squared = (items[i].At - item.At).LengthSquared;
                if (squared <= radius * radius)
                {
                    action(item.Index, items[i].Index, Math.Sqrt(squared));
                }
            }
        }

        int above = 0;
        for (int i = 0; i < items.Length; i++)
        {
            Item item = items[i];
            while (above < items.Length && (items[above].Band <= item.Band
                || (items[above].Band == item.Band + 1 && item.Along - items[above].Along > reach)))
            {
                above++;
            }

            Sweep(item, item.Band, i + 1);
            Sweep(item, item.Band + 1, above);
        }
    }

    /// <summary>Smallest distance between any two positions, m; infinity for fewer than two.</summary>
    public static double SmallestDistance(IReadOnlyList<Vec3> positions)
    {
        if (positions.Count < 2)
        {
            return double.PositiveInfinity;
        }

        var tree = new PointTree(positions);
        List<int> near = [];
        double smallest = tree.Nearest(positions[0]).ElementAt(1).Distance;
        for (int i = 1; i < positions.Count && smallest > 0; i++)
        {
            tree.Within(positions[i], smallest, near);
            foreach (int other in near)
            {
                if (other != i)
                {
                    smallest = Math.Min(smallest, positions[i].DistanceTo(positions[other]));
                }
            }
        }

        return smallest;
    }

    /// <summary>
    /// A radius plus a margin above rounding errors, so that only the exact distance test rejects a pair.
    /// </summary>
    private static double Widened(double radius) => radius * (1 + 1e-9);

    /// <summary>
    /// The positions sorted by band, and within a band along the widest axis. The narrowest axis, such as a flat
    /// formation's height, is ignored.
    /// </summary>
    private static Item[] InBands(IReadOnlyList<Vec3> positions, double radius)
    {
        if (positions.Count == 0)
        {
            return [];
        }

        Vec3 size = positions.Aggregate(VectorMath.Max) - positions.Aggregate(VectorMath.Min);
        Vec3[] axes = [.. new Vec3[] { new(1, 0, 0), new(0, 1, 0), new(0, 0, 1) }.OrderByDescending(size.Dot)];
        Item[] items = [.. positions.Select((at, index) => new Item(at, index, at.Dot(axes[0]), Band: 0))];
        double[] keys = [.. positions.Select(axes[1].Dot)];
        Array.Sort(keys, items);
        for (int band = 0, from = 0, to = 0; from < items.Length; band++, from = to)
        {
            for (double edge = keys[from]; to < items.Length && keys[to] - edge <= Widened(radius); to++)
            {
                items[to].Band = band;
                keys[to] = items[to].Along;
            }

            Array.Sort(keys, items, from, to - from);
        }

        return items;
    }

    private record struct Item(Vec3 At, int Index, double Along, int Band);
}
