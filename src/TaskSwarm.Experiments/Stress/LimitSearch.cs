using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Experiments.Stress;

/// <summary>How far a safeguard holds under one condition.</summary>
/// <param name="Strain">The condition.</param>
/// <param name="Holds">The worst trial before the failure in which it has held; null for the calm run.</param>
/// <param name="Fails">The mildest trial in which it has failed; null if there is none.</param>
/// <param name="IsComplete">Whether the limit on runs has left out no level that matters.</param>
internal sealed record StrainLimit(Strain Strain, Trial? Holds, Trial? Fails, bool IsComplete)
{
    /// <summary>The mildest trial in which it has held, but tasks were left undone; null if there is none.</summary>
    public Trial? Undone { get; init; }

    /// <summary>The mildest trial in which nothing was done, so that it says nothing; null if there is none.</summary>
    public Trial? Idle { get; init; }
}

/// <summary>
/// Finds the level of a condition at which a safeguard first fails. It goes up in strides, and then tries the levels
/// that the last stride has passed. Bisection would not do: in the worst conditions nobody flies, and nothing fails.
/// </summary>
internal sealed class LimitSearch(Safeguard safeguard, Strain strain, Achievement calm, Func<Trouble, Trial?> find)
{
    private const int Stride = 3;

    /// <summary>The trouble to try next; null when the limit is known.</summary>
    public Trouble? Next => Walk().Untried;

    public StrainLimit Limit => Walk().Limit;

    private (StrainLimit Limit, Trouble? Untried) Walk()
    {
        var limit = new StrainLimit(strain, Holds: null, Fails: null, IsComplete: true);
        int held = -1;
        int end = strain.Levels.Count;
        while (held + 1 < end)
        {
            int level = end == strain.Levels.Count ? Math.Min(held + Stride, end - 1) : held + 1;
            var trouble = new Trouble.Strained(strain.Name, strain.Levels[level]);
            if (find(trouble) is not { } trial)
            {
                return (limit with { IsComplete = false }, trouble);
            }

            if (trial.Achievement.Distance < safeguard.Least)
            {
                limit = limit with { Fails = trial };
                end = level;
            }
            else if (trial.Achievement is { Done: 0, Distance: null } && calm is not { Done: 0, Distance: null })
            {
                limit = limit with { Idle = trial };
                end = level;
            }
            else
            {
                bool isHarmed = trial.Harm.Fails || trial.Harm.Undone > 0;
                limit = limit with { Holds = trial, Undone = limit.Undone ?? (isHarmed ? trial : null) };
                held = level;
            }
        }

        return (limit, null);
    }
}
