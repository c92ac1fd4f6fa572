using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Routing.Lots;

internal static class TaskStrings
{
    /// <summary>Up to so many consecutive tasks of a sequence, which include one; none if it is not there.</summary>
    public static int[] Around(List<int> sequence, int task, int count, RandomStream random)
    {
        int seed = sequence.IndexOf(task);
        if (seed < 0)
        {
            return [];
        }

        count = Math.Min(count, sequence.Count);
        int earliest = Math.Max(0, seed - count + 1);
        int first = earliest + random.NextInt(Math.Min(seed, sequence.Count - count) - earliest + 1);
        return [.. sequence.GetRange(first, count)];
    }
}
