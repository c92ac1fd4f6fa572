using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;

namespace TaskSwarm.Routing.Lots;

/// <summary>The protocol of a strategy of the family auction or consensus: it has either a rule or a consensus.
/// </summary>
/// <param name="Rule">Chooses the winners of an auction.</param>
/// <param name="Consensus">Makes an agent's state in a consensus, with a limit on its bundle.</param>
/// <param name="Links">The pairs of agents that talk to each other in a consensus; null if all do.</param>
internal sealed record BundleProtocol(
    Func<IAuctionRule>? Rule, Func<AgentId, int, IBundleConsensus>? Consensus, IReadOnlyList<(int From, int To)>? Links)
{
    /// <summary>That of a strategy; null for the other families. Only a consensus asks for the links.</summary>
    public static BundleProtocol? Of(
        StrategyCatalog catalog, Strategy strategy, StrategyOptions options,
        Func<IReadOnlyList<(int From, int To)>?> links) => strategy.Family switch
        {
            StrategyFamily.Auction =>
                new(() => catalog.CreateAuctionRule(strategy.Name, options), Consensus: null, Links: null),
            StrategyFamily.Consensus =>
                new(Rule: null, (self, limit) => catalog.CreateConsensus(strategy.Name, self, limit), links()),
            _ => null,
        };

    public BundleMarket NewMarket(ILotTasks tasks) =>
        Rule is null ? new ConsensusMarket(tasks, Links) : new BundleAuction(tasks, Rule());
}
