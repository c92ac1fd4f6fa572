using System.Numerics;

namespace TaskSwarm.Kernel;

internal static class Sequences
{
    /// <summary>The sums of the first 0, 1, ..., n terms, added from left to right.</summary>
    public static T[] PrefixSums<T>(this IEnumerable<T> terms)
        where T : INumber<T>
    {
        List<T> sums = [T.Zero];
        foreach (T term in terms)
        {
            sums.Add(sums[^1] + term);
        }

        return [.. sums];
    }

    /// <summary>The start nodes and all nodes that can be reached from them, each once, breadth first.</summary>
    public static IEnumerable<T> Reachable<T>(IEnumerable<T> starts, Func<T, IEnumerable<T>> successors)
    {
        var open = new Queue<T>(starts.Distinct());
        HashSet<T> met = [.. open];
        while (open.TryDequeue(out T? at))
        {
            yield return at;
            foreach (T next in successors(at))
            {
                if (met.Add(next))
                {
                    open.Enqueue(next);
                }
            }
        }
    }
}
