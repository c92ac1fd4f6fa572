using System.Collections.Immutable;

namespace TaskSwarm.Serving.Teams.Forecasts;

/// <summary>Predicts a model's answer from the description of a task.</summary>
/// <param name="Mean">The answer to tasks in general.</param>
/// <param name="Effects">What each of <see cref="TaskTraits.Conditions"/> adds, and last what every task adds.</param>
internal sealed record Forecast(Prospect Mean, ImmutableArray<Prospect> Effects)
{
    /// <summary>No record proves that a model is never right, or always.</summary>
    public const double LeastChance = 0.001;

    private const double LeastShareOfMean = 0.01;

    /// <summary>For a task that meets some conditions. Effects add up, so it may promise less than nothing.</summary>
    public Prospect Of(int[] met)
    {
        Prospect sum = Mean + Effects[^1];
        foreach (int condition in met)
        {
            sum += Effects[condition];
        }

        return sum;
    }

    /// <summary>A prediction within what is possible.</summary>
    public Prospect Bounded(Prospect expected) => new(
        Math.Clamp(expected.Chance, LeastChance, 1 - LeastChance), Math.Max(expected.Usd, LeastShareOfMean * Mean.Usd),
        Math.Max(expected.Seconds, LeastShareOfMean * Mean.Seconds));
}
