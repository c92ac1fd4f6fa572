namespace TaskSwarm.Store.Writing;

/// <summary>
/// Selects the snapshots to keep: the newest three, and older ones at ages that roughly double.
/// </summary>
/// <remarks>
/// Ages are counted in epochs from the newest snapshot. A snapshot is deleted if its older neighbour is at most twice
/// as old as its next newer kept one. The number that remains grows with the logarithm of the run's length.
/// </remarks>
internal static class SnapshotThinning
{
    public const int Newest = 3;

    /// <summary>The snapshots to delete.</summary>
    /// <param name="places">Sequence numbers of all snapshots, ascending.</param>
    public static List<long> Surplus(IReadOnlyList<long> places)
    {
        var surplus = new List<long>();
        int kept = places.Count - Newest;
        // The oldest snapshot is always kept, for restoring early times.
        for (int i = kept - 1; i > 0; i--)
        {
            long ageAfter = places[^1] - places[kept];
            long ageBefore = places[^1] - places[i - 1];
            if (ageBefore <= 2 * ageAfter)
            {
                surplus.Add(places[i]);
            }
            else
            {
                kept = i;
            }
        }

        return surplus;
    }
}
