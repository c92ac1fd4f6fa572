using System.Runtime.CompilerServices;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Control;

/// <summary>
/// Matches drones to places so that no exchange between two of them lowers the sum of squared distances. Drones that
/// fly such a matching in straight lines and arrive together never come nearer than 1/sqrt(2) of the smallest distance
/// at the start and the end (Turpin, Michael and Kumar, IJRR 33(1), 2014).
/// </summary>
internal static class SlotMatching
{
    /// <summary>Drones that are more than this many positions apart in the bisection order are not compared, which
    /// keeps the time linear.</summary>
    private const int Window = 4096;
    private const int MaxSweeps = 60;
    private const double Gain = 1e-6;

    /// <summary>For each place, the index of its drone. There are as many drones as places.</summary>
    public static int[] Match(IReadOnlyList<Vec3> drones, IReadOnlyList<Vec3> places)
    {
        Item[] from = [.. drones.Select((at, i) => new Item(at, i))];
        Item[] to = [.. places.Select((at, i) => new Item(at, i))];
        Bisect(from, to);
        bool isImproved = true;
        for (int sweep = 0; sweep < MaxSweeps && isImproved; sweep++)
        {
            isImproved = Sweep(from, to);
        }

        int[] droneOf = new int[to.Length];
        for (int i = 0; i < to.Length; i++)
        {
            droneOf[to[i].Index] = from[i].Index;
        }

        return droneOf;
    }

    /// <summary>Swaps the places of each pair of drones for which that lowers the sum of squared distances.</summary>
    /// <returns>Whether there was such a pair.</returns>
    /// <remarks>The method is called too seldom for tiered compilation to optimise it.</remarks>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static bool Sweep(Item[] from, Item[] to)
    {
        bool isImproved = false;
        for (int i = 0; i < from.Length; i++)
        {
            Vec3 drone = from[i].At;
            int end = Math.Min(from.Length, i + Window);
            for (int j = i + 1; j < end; j++)
            {
                if ((drone - from[j].At).Dot(to[i].At - to[j].At) < -Gain)
                {
                    (to[i], to[j]) = (to[j], to[i]);
                    isImproved = true;
                }
            }
        }

        return isImproved;
    }

    /// <summary>Makes the initial matching: recursively halves both sets along the axis on which they are widest.
    /// </summary>
    private static void Bisect(Span<Item> from, Span<Item> to)
    {
        if (from.Length < 2)
        {
            return;
        }

        Vec3 a = Extent(from);
        Vec3 b = Extent(to);
        var both = new Vec3(a.X * b.X, a.Y * b.Y, a.Z * b.Z);
        Vec3 axis;
        if (both.X >= both.Y && both.X >= both.Z)
        {
            axis = new Vec3(1, 1e-6, 1e-9);
        }
        else if (both.Y >= both.Z)
        {
            axis = new Vec3(1e-6, 1, 1e-9);
        }
        else
        {
            axis = new Vec3(1e-6, 1e-9, 1);
        }

        int Compare(Item x, Item y) => (x.At.Dot(axis), x.Index).CompareTo((y.At.Dot(axis), y.Index));
        from.Sort(Compare);
        to.Sort(Compare);
        int half = from.Length / 2;
        Bisect(from[..half], to[..half]);
        Bisect(from[half..], to[half..]);
    }

    private static Vec3 Extent(Span<Item> items)
    {
        Vec3 low = items[0].At;
        Vec3 high = items[0].At;
        foreach (Item item in items)
        {
            low = VectorMath.Min(low, item.At);
            high = VectorMath.Max(high, item.At);
        }

        return high - low;
    }

    private readonly record struct Item(Vec3 At, int Index);
}
