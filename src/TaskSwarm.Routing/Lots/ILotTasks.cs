using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Routing.Lots;

/// <summary>What the initiator of a <see cref="Market"/> knows of the tasks, by their numbers.</summary>
internal interface ILotTasks
{
    /// <summary>A task of a higher rank goes before any number of lower ones.</summary>
    int RankOf(int task);

    /// <summary>What is lost by leaving out some tasks; of two such lists, the lesser leaves out less. By default, it
    /// has their ranks, highest first.</summary>
    int[] LossOf(IEnumerable<int> open) => [.. open.Select(RankOf).OrderDescending()];

    /// <summary>What it costs to leave a task out, in the unit of bids; null if it is to be done at any price. A task
    /// with such a price is no part of a loss.</summary>
    double? PriceOfLeavingOut(int task) => null;

    /// <summary>The tasks around one of a task's places, nearest first.</summary>
    ReadOnlySpan<int> Around(int task, RandomStream random);

    /// <summary>Some of the tasks that take about as much room as one, in a random order.</summary>
    ReadOnlySpan<int> Alike(int task, RandomStream random);

    /// <summary>Draws the order in which the tasks of a lot are auctioned.</summary>
    void Sort(Span<int> tasks, RandomStream random);
}
