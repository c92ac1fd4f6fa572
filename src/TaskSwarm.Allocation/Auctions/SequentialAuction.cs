using TaskSwarm.Kernel.Allocation;

namespace TaskSwarm.Allocation.Auctions;

/// <summary>
/// The sequential single-item auction (Lagoudakis et al., RSS 2005): each round every agent bids on its cheapest task,
/// and the lowest bid wins; then all bid again. For the sum of distances the result is within twice the
/// optimum. Ties go to the lower agent id, then to the lower task id.
/// </summary>
internal sealed class SequentialAuction : IAuctionRule
{
    public string Name => "sequential-auction";

    public int MaxBundle => 1;

    public int BidsEach => 1;

    public IReadOnlyList<BundleBid> Decide(IReadOnlyList<BundleBid> bids) =>
        bids.MinBy(b => (b.Cost, b.Bidder, b.Tasks[0])) is { } best ? [best] : [];
}
