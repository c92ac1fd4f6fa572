using System.ComponentModel;
using TaskSwarm.Kernel.Allocation;

namespace TaskSwarm.Scenarios;

/// <summary>Determines the strategies that a kind of scenario supports.</summary>
internal static class KindStrategies
{
    private const string Learner = "adaptive";

    /// <summary>The strategies that the kind supports: its default first, the others in catalog order.</summary>
    public static IReadOnlyList<Strategy> StrategiesFrom(this IScenarioKind kind, StrategyCatalog strategies)
    {
        ArgumentNullException.ThrowIfNull(kind);
        ArgumentNullException.ThrowIfNull(strategies);
        return
        [
            .. strategies.All.Union(kind.Strategies).Where(s => s.BidRule is not null || kind.Objection(s) is null)
                .OrderBy(s => string.Equals(s.Name, kind.DefaultStrategy, StringComparison.Ordinal) ? 0 : 1),
        ];
    }

    /// <summary>The common strategies and those that only the kind has.</summary>
    /// <exception cref="ArgumentException">Two have the same name.</exception>
    internal static StrategyCatalog CatalogFrom(this IScenarioKind kind, StrategyCatalog strategies) =>
        kind.Strategies.Count == 0
            ? strategies
            : new StrategyCatalog([.. strategies.All, .. kind.Strategies])
            {
                Added = strategies.Added,
                HintFor = strategies.HintFor,
            };

    /// <summary>The strategies that a learning strategy can select for a kind, in catalog order. If there are none, any
    /// of the kind's strategies may be named, without effect.</summary>
    internal static IReadOnlyList<Strategy> ArmsFrom(this IScenarioKind kind, StrategyCatalog strategies)
    {
        Strategy[] arms = [.. strategies.All.Where(s => kind.ArmObjection(s) is null)];
        return arms.Length > 0 ? arms : kind.StrategiesFrom(strategies);
    }

    /// <summary>Why a learning strategy cannot select a strategy for a kind, for users; null if it can.</summary>
    internal static string? ArmObjection(this IScenarioKind kind, Strategy arm)
    {
        if (arm.Name == Learner)
        {
            return "adaptive cannot choose itself";
        }

        if (arm.Family != StrategyFamily.Central)
        {
            return $"adaptive chooses among central strategies, not {arm.Name}";
        }

        if (arm.Router is not null)
        {
            return $"{arm.Name} plans routes, and adaptive chooses who does which task";
        }

        return kind.Objection(arm);
    }
}

/// <summary>
/// Determines the strategies that can decide batches of calls for proposals, where agents win single tasks by bids:
/// those that work on a cost matrix. Strategies not listed here are accepted; each limits the batch size itself.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class BatchStrategies
{
    /// <summary>
    /// The default arms of a learning strategy: strategies that use the bids, each in a different way. The first is
    /// used most if there are few batches, so it is the one that minimises the sum of bids.
    /// </summary>
    public static readonly IReadOnlyList<string> Arms = ["lp", "longest-path", "spt", "edd"];

    /// <summary>Why a strategy can decide neither calls nor batches of calls, for users; null if it can.</summary>
    /// <param name="strategy">The strategy.</param>
    public static string? Objection(Strategy strategy) => strategy.Name switch
    {
        "heft" => "heft orders the tasks of a graph by when they end; bids for single tasks have neither order nor end",
        "large-neighbourhood-search" =>
            "large-neighbourhood-search plans routes of vehicles that fetch and bring loads; there are none here",
        _ when strategy.Family == StrategyFamily.Peers =>
            $"{strategy.Name} is a protocol of peers; there are none here",
        _ => null,
    };

    /// <summary>Why a variant of a strategy cannot decide batches of calls, for users; null if it can.</summary>
    public static string? RuleObjection(Strategy strategy, StrategyOptions options) =>
        strategy.Name == "static" && options.Rule == "table"
            ? "a fixed table needs no bids, and here agents win tasks by bids; its other rules are round-robin and "
                + "by-skill"
            : null;
}
