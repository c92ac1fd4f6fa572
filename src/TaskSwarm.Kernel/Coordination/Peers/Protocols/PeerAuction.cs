using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Peers;

/// <summary>
/// The sequential single-item auction without an auctioneer (Lagoudakis et al., RSS 2005). Each peer broadcasts its
/// cheapest insertion, and the one whose bid is the lowest of all takes its task. A bid for a task that is gone still
/// holds the others back, since its bidder's next may be hardly higher.
/// </summary>
internal sealed class PeerAuction : BidExchange
{
    private bool _hasNewTasks;

    protected override void OnOffered(TaskId task) => _hasNewTasks = true;

    /// <summary>Bids need no answer. Only new tasks make it wait for those of all others.</summary>
    protected override void OnNewBid(Peer peer)
    {
    }

    protected override IReadOnlyList<PeerBid> Revise(Peer peer, IReadOnlyList<PeerBid> standing)
    {
        bool stands = standing.Count > 0 && !_hasNewTasks;
        _hasNewTasks = false;
        return stands ? standing : [.. BidsOn(peer, peer.Path).OrderBy(static bid => bid.Key).Take(1)];
    }

    protected override bool HasWon(Peer peer) => IsQuietFor(peer, rounds: 2) && Rivals.All(Own[0].Beats);
}
