namespace TaskSwarm.Routing.Lots;

/// <summary>How a round of a <see cref="LotAuction"/> is held.</summary>
/// <param name="Lots">How many lots are auctioned side by side; at least 1.</param>
/// <param name="Size">The mean number of tasks in a lot; at least 1.</param>
/// <param name="Heat">The mean tolerance for a dearer allocation, as a share of what a task usually costs its holder.
/// </param>
internal sealed record LotOptions(int Lots, int Size, double Heat)
{
    /// <summary>So many holders of the nearest tasks bid for a lot, and beside them an idle agent.</summary>
    public int Bidders { get; init; } = 4;

    /// <summary>Whether some lots are two tasks that change places.</summary>
    public bool Swaps { get; init; } = true;

    /// <summary>Whether many lots look for room for open tasks, at any price. Else a few do.</summary>
    public bool SeeksRoom { get; init; }

    /// <summary>Whether an open task may take the place of another of its rank.</summary>
    public bool MayReplace { get; init; }

    /// <summary>The agent that grants what the bidders share, and must clear a lot before it is kept; null if they
    /// share nothing.</summary>
    public int? Clearer { get; init; }
}
