namespace TaskSwarm.Kernel.Allocation;

/// <summary>The strategy that makes a plan.</summary>
/// <param name="Strategy">Its name.</param>
/// <param name="Load">The load for which an adaptive strategy chose it; null for any other.</param>
internal readonly record struct ChosenStrategy(string Strategy, LoadContext? Load = null);

/// <summary>Coarse features of an allocation problem, the context of a bandit. There are few, so that every context is
/// soon explored.</summary>
/// <param name="Crowding">How many tasks there are for a slot of an agent.</param>
/// <param name="IsGraph">Whether tasks have predecessors.</param>
/// <param name="IsHeavy">Whether input transfers take at least half as long as the work.</param>
internal readonly record struct LoadContext(Crowding Crowding, bool IsGraph, bool IsHeavy)
{
    public const int Count = 12;

    /// <summary>From 0 to below <see cref="Count"/>.</summary>
    public int Index => (4 * (int)Crowding) + (2 * Convert.ToInt32(IsGraph)) + Convert.ToInt32(IsHeavy);

    public override string ToString()
    {
        string graph = IsGraph ? " graph" : "";
        string heavy = IsHeavy ? " heavy" : "";
        return Crowding.ToString().ToLowerInvariant() + graph + heavy;
    }
}

internal enum Crowding
{
    /// <summary>At most one task for each slot.</summary>
    Idle,

    /// <summary>At most four.</summary>
    Busy,

    Crowded,
}
