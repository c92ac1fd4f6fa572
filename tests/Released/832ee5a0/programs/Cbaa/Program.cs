#:package TaskSwarm.App@0.3.0
using TaskSwarm.Kernel.Peers;

return await TaskSwarmApp.Create(args).AddProtocol<Cbaa>("my-cbaa").RunAsync();

record Offer(double Cost, AgentId Robot, TaskId Task);
record Winners(IReadOnlyList<Offer> Offers) : IMessage;

class Cbaa : PeerProtocol
{
    List<Offer> winners = [];
    int rounds;

    public override void OnTasks(Peer peer) => peer.WakeAt(peer.NextRound);

    public override void OnHeartbeat(Peer peer) => peer.WakeAt(peer.NextRound);

    public override void OnMessage(Peer peer, AgentId sender, IMessage message) =>
        winners = BestOf([.. winners, .. ((Winners)message).Offers]);

    public override void OnTimer(Peer peer)
    {
        IReadOnlyList<TaskId> open = peer.Open;
        if (!peer.IsIdle || open.Count == 0)
            return;

        bool IsMine(Offer offer) => offer.Robot == peer.Self && open.Contains(offer.Task);
        if (winners.Find(IsMine) is not Offer mine)
        {
            var offers = open.Select(task => OfferFor(peer, task)).OfType<Offer>();
            winners = BestOf([.. winners, .. BestOf([.. winners, .. offers]).Where(IsMine).Take(1)]);
            rounds = 0;
        }
        else if (++rounds > 2 * peer.Hops)
            peer.Follow([mine.Task]);

        peer.Broadcast(new Winners(winners.FindAll(offer => open.Contains(offer.Task))));
        if (winners.Exists(IsMine))
            peer.WakeAt(peer.NextRound);
    }

    static Offer? OfferFor(Peer peer, TaskId task) =>
        peer.BidFor(task, path: []) is PathBid bid ? new Offer(bid.Cost, peer.Self, task) : null;

    // The best offer for each task, the cheapest first.
    static List<Offer> BestOf(List<Offer> offers) =>
        [.. offers.OrderBy(offer => (offer.Cost, offer.Robot, offer.Task)).DistinctBy(offer => offer.Task)];
}
