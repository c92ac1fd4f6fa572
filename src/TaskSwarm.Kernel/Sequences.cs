using System.Numerics;

namespace TaskSwarm.Kernel;

internal static class Sequences
{
    /// <summary>The sums of the first 0, 1, ... and all terms, added from left to right.</summary>
    public static T[] PrefixSums<T>(this IEnumerable<T> terms)
        where T : INumber<T>
    {
        T sum = T.Zero;
        return [sum, .. terms.Select(term => sum += term)];
    }

    /// <summary>The starts and all that can be reached from them, each once, breadth first.</summary>
    public static IEnumerable<T> Reachable<T>(IEnumerable<T> starts, Func<T, IEnumerable<T>> successors)
    {
        HashSet<T> met = [];
        List<T> found = [.. starts.Where(met.Add)];
        for (int i = 0; i < found.Count; i++)
        {
            yield return found[i];
            found.AddRange(successors(found[i]).Where(met.Add));
        }
    }
}
