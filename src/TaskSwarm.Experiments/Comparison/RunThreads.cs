using System.Globalization;

namespace TaskSwarm.Experiments.Comparison;

/// <summary>Makes many sequential runs, several at a time.</summary>
internal static class RunThreads
{
    /// <summary>Makes the runs with the numbers from 0, beginning them in that order, and waits for all.</summary>
    /// <param name="count">Number of runs.</param>
    /// <param name="workers">Number of threads, at least 1.</param>
    /// <param name="make">Makes a run; must not throw.</param>
    /// <param name="cancellation">Keeps further runs from beginning.</param>
    public static void ForEach(int count, int workers, Action<int> make, CancellationToken cancellation)
    {
        int next = -1;
        void Work()
        {
            for (int i; (i = Interlocked.Increment(ref next)) < count && !cancellation.IsCancellationRequested;)
            {
                make(i);
            }
        }

        Thread[] threads =
        [
            .. Enumerable.Range(0, Math.Min(workers, count)).Select(i => new Thread(Work, ComparisonService.StackBytes)
            {
                Name = "compare-" + i.ToString(CultureInfo.InvariantCulture),
            }),
        ];
        Array.ForEach(threads, static thread => thread.Start());
        Array.ForEach(threads, static thread => thread.Join());
    }
}
