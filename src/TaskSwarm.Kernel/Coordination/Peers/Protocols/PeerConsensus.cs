using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Peers;

/// <summary>A peer's beliefs in CBBA, and whether it still waits for an agreement on a bundle of its own.</summary>
internal sealed record BundleBeliefs(ConsensusNews News, bool AwaitsAnswer) : IUnrecordedMessage
{
    public int SizeBytes => 1 + (16 * News.Beliefs.Count) + (12 * News.Stamps.Count);
}

/// <summary>
/// CBBA among peers (Choi, Brunet and How, IEEE T-RO 25(4), 2009), on whichever tasks are open. In each round a peer
/// extends its bundle by best insertion, and sends its beliefs to the peers in reach. It takes its bundle when its
/// beliefs have not changed for twice as many rounds as the greatest possible number of hops.
/// </summary>
internal sealed class PeerConsensus(IBundleConsensus bundle) : RoundProtocol
{
    private readonly IBundleConsensus _bundle = bundle;
    private bool _mustSpeak;

    public override void OnHeartbeat(Peer peer)
    {
        foreach (AgentId winner in _bundle.Beliefs.Select(static belief => belief.Winner)
            .Except([AgentId.None, peer.Self, .. peer.Others]))
        {
            _bundle.Forget(winner, peer.Now);
            NoteChange(peer);
        }

        // Broadcast again, since a neighbour may have missed this peer's last message.
        _mustSpeak = true;
        base.OnHeartbeat(peer);
    }

    public override void OnMessage(Peer peer, AgentId sender, IMessage message)
    {
        if (message is not BundleBeliefs beliefs)
        {
            return;
        }

        foreach (AgentStamp stamp in beliefs.News.Stamps)
        {
            NoteHeard(stamp.Agent, stamp.Heard);
        }

        if (_bundle.Hear(beliefs.News))
        {
            NoteChange(peer);
        }

        if (beliefs.AwaitsAnswer)
        {
            _mustSpeak = true;
            AskForRound(peer);
        }
    }

    protected override void OnOffered(TaskId task) => _bundle.Offer(task);

    protected override void OnWithdrawn(TaskId task) => _bundle.Withdraw(task);

    protected override bool RunRound(Peer peer)
    {
        if (Build(peer))
        {
            NoteChange(peer);
        }

        bool isAgreed = Offered.Count == 0 || IsQuietFor(peer, 2 * peer.Hops) || IsOverdue(peer);
        if (isAgreed && _bundle.Bundle.Count > 0)
        {
            TakeBundle(peer);
        }
        else if (!isAgreed || _mustSpeak)
        {
            peer.Broadcast(new BundleBeliefs(_bundle.News(peer.Now), AwaitsAnswer: _bundle.Bundle.Count > 0));
        }

        _mustSpeak = false;
        return !isAgreed;
    }

    /// <summary>
    /// Converts a cost to a CBBA score: above zero, falling as the cost rises, and always greater for a task of higher
    /// priority.
    /// </summary>
    private static double GainOf(TaskSpec task, double cost) =>
        Math.Max(0, task.Priority) + (cost >= 0 ? 0.5 / (1 + cost) : 1 - (0.5 / (1 - cost)));

    /// <summary>
    /// Extends the bundle. The robot's path also contains tasks from earlier agreements, so the consensus keeps only
    /// the order of the bundle, and the path is rebuilt from that.
    /// </summary>
    private bool Build(Peer peer)
    {
        int most = _bundle.Bundle.Count + ShareOf(peer);
        TaskId[] taken = [];
        List<TaskId> path = [.. peer.Path];
        return _bundle.Build((tasks, task) =>
        {
            if (!taken.SequenceEqual(tasks))
            {
                bool isLonger = taken.SequenceEqual(tasks.Take(taken.Length));
                path = isLonger ? peer.Insert(tasks.Skip(taken.Length), path) : peer.Insert(tasks, peer.Path);
                taken = [.. tasks];
            }

            return tasks.Count < most && peer.BidFor(task, path) is { } bid
                ? (GainOf(peer.SpecOf(task), bid.Cost), tasks.Count)
                : (double.NegativeInfinity, 0);
        });
    }

    /// <summary>Takes the tasks of the bundle. Tasks that the robot can no longer do are offered again.</summary>
    private void TakeBundle(Peer peer)
    {
        TaskId[] won = [.. _bundle.Bundle];
        peer.Follow(peer.Insert(won, peer.Path));
        foreach (TaskId task in won)
        {
            _bundle.Withdraw(task);
            _bundle.Offer(task);
        }
    }
}
