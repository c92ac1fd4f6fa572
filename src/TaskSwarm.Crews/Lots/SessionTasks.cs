using System.Collections.Immutable;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.World;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Crews.Lots;

/// <summary>The tasks of a session, as the dispatcher has announced them: their places, sizes and priorities.</summary>
internal sealed class SessionTasks(CrewTaskTable tasks) : ILotTasks
{
    private const int MaxAround = 48;

    /// <summary>Near tasks mend detours. So often a lot has any tasks instead, which balances the queues.</summary>
    private const double AnywhereShare = 0.2;

    /// <summary>So often the tasks of a lot are auctioned from the longest to the shortest.</summary>
    private const double LongestFirstShare = 0.4;

    [Transient]
    private readonly Dictionary<int, int[]> _nearest = [];

    /// <summary>The number of each task in the crew, ascending.</summary>
    public ImmutableArray<int> Numbers { get; private set; } = [];

    public void Begin(IEnumerable<int> numbers)
    {
        Numbers = [.. numbers.Order()];
        _nearest.Clear();
    }

    public int RankOf(int task) => tasks[Numbers[task]].Priority;

    public ReadOnlySpan<int> Around(int task, RandomStream random)
    {
        if (!tasks.HasTravel || PlaceOf(task) is not Vec3 place || random.NextDouble() < AnywhereShare)
        {
            return Alike(task, random);
        }

        if (!_nearest.TryGetValue(task, out int[]? nearest))
        {
            nearest = _nearest[task] =
            [
                .. Enumerable.Range(0, Numbers.Length)
                    .OrderBy(other => other == task ? -1 : PlaceOf(other)?.DistanceTo(place) ?? double.MaxValue)
                    .Take(MaxAround),
            ];
        }

        return nearest;
    }

    /// <summary>What a task needs is known only to each worker, so any tasks serve.</summary>
    public ReadOnlySpan<int> Alike(int task, RandomStream random)
    {
        int[] any = new int[Math.Min(2 * Numbers.Length, MaxAround / 2)];
        any[0] = task;
        for (int at = 1; at < any.Length; at++)
        {
            any[at] = random.NextInt(Numbers.Length);
        }

        return any;
    }

    public void Sort(Span<int> lot, RandomStream random)
    {
        int[] shuffled = random.Shuffled(lot.ToArray());
        int[] sorted = random.NextDouble() < LongestFirstShare
            ? [.. shuffled.OrderByDescending(task => tasks.Abilities.MeanSeconds(tasks.WholeOf(Numbers[task])))]
            : shuffled;
        sorted.CopyTo(lot);
    }

    private Vec3? PlaceOf(int task) => tasks[Numbers[task]].Place;
}
