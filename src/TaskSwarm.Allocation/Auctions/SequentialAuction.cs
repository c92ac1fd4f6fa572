using TaskSwarm.Kernel.Allocation;

namespace TaskSwarm.Allocation.Auctions;

/// <summary>
/// The sequential single-item auction (Lagoudakis et al., RSS 2005): each round every agent bids on its cheapest task,
/// and the lowest bid wins; then all bid again. Ties go to the lower agent id, then to the lower task id. The sum of
/// distances is within twice the optimum, if every agent can do any task at any time, and bids its cheapest insertion.
/// </summary>
internal sealed class SequentialAuction : IAuctionRule
{
    public string Name => "sequential-auction";

    public int MaxBundle => 1;

    public int BidsEach => 1;

    public IReadOnlyList<BundleBid> Decide(IReadOnlyList<BundleBid> bids) =>
        bids.MinBy(b => (b.Cost, b.Bidder, b.Tasks[0])) is { } best ? [best] : [];
}
