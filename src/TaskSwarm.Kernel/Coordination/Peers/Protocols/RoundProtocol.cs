using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Peers;

/// <summary>
/// The rounds of a protocol in which all peers bid and broadcast on a common beat. The papers assume that no message is
/// lost. Here a peer takes a result as agreed only when it has been quiet for long enough, and the peer has since heard
/// of every other, or has waited for that in vain.
/// </summary>
internal abstract class RoundProtocol : PeerProtocol
{
    /// <summary>The rounds for which a silent peer is awaited. With half of all messages lost, one in 250 is missed.
    /// </summary>
    protected const int Patience = 8;

    /// <summary>The rounds that an agreement may take beyond twice the papers' bound.</summary>
    private const int SpareRounds = 100;

    /// <summary>When each peer sent the latest that is known of it.</summary>
    private readonly SortedDictionary<AgentId, SimTime> _heard = [];

    private SimTime _nextRound = SimTime.Never;
    private SimTime _changedAt;
    private int _quietRounds;

    /// <summary>The rounds in a row since a task was last taken.</summary>
    private long _fruitlessRounds;

    /// <summary>The open tasks.</summary>
    protected SortedSet<TaskId> Offered { get; } = [];

    public sealed override void OnTasks(Peer peer)
    {
        IReadOnlyList<TaskId> open = peer.Open;
        foreach (TaskId task in Offered.Except(open).ToArray())
        {
            Offered.Remove(task);
            OnWithdrawn(task);
            _fruitlessRounds = 0;
        }

        foreach (TaskId task in open.Except(Offered).ToArray())
        {
            Offered.Add(task);
            OnOffered(task);
            NoteChange(peer);
        }

        // The robot may have room for a task that it could not take before.
        LookAgain(peer);
    }

    public override void OnHeartbeat(Peer peer) => LookAgain(peer);

    public sealed override void OnTimer(Peer peer)
    {
        _nextRound = SimTime.Never;
        _quietRounds++;
        bool goesOn = Play(peer);
        _fruitlessRounds = goesOn ? _fruitlessRounds + 1 : 0;

        // Only now is the size of its broadcast known.
        _nextRound = goesOn ? peer.NextRound : SimTime.Never;
        peer.WakeAt(_nextRound);
    }

    /// <summary>How many tasks a peer adds in one round. Bids for all would mostly be lost, after much computing.
    /// </summary>
    protected int ShareOf(Peer peer) => 1 + (Offered.Count / (peer.Others.Count + 1));

    protected virtual void OnOffered(TaskId task)
    {
    }

    protected virtual void OnWithdrawn(TaskId task)
    {
    }

    /// <summary>Bids, broadcasts, and takes what is agreed.</summary>
    /// <returns>Whether another round is needed.</returns>
    protected abstract bool Play(Peer peer);

    /// <summary>Notes that the agreement has to begin again.</summary>
    protected void NoteChange(Peer peer)
    {
        _quietRounds = 0;
        _changedAt = peer.Now;
        AskForRound(peer);
    }

    /// <returns>Whether that is later than all that was known of the other peer.</returns>
    protected bool NoteHeard(AgentId other, SimTime sentAt)
    {
        bool isNews = sentAt > _heard.GetValueOrDefault(other);
        if (isNews)
        {
            _heard[other] = sentAt;
        }

        return isNews;
    }

    /// <summary>Whether nothing has changed for more than some rounds, in which all have had their say.</summary>
    protected bool IsQuietFor(Peer peer, int rounds) => _quietRounds > rounds
        && (_quietRounds > (2 * peer.Hops) + Patience
            || peer.Others.All(other => _heard.GetValueOrDefault(other) > _changedAt));

    /// <summary>Whether the peer should take what it has, and leave conflicts to the claims. The proofs of convergence
    /// do not cover robots that move, or tasks that keep arriving.</summary>
    protected bool IsOverdue(Peer peer) => _fruitlessRounds > SpareRounds + (2L * Offered.Count * peer.Hops);

    protected void AskForRound(Peer peer)
    {
        _nextRound = SimTime.Min(_nextRound, peer.NextRound);
        peer.WakeAt(_nextRound);
    }

    private void LookAgain(Peer peer)
    {
        if (Offered.Count > 0)
        {
            AskForRound(peer);
        }
    }
}

internal static class PeerPaths
{
    /// <summary>A path with further tasks, each in turn at its best place; without those that do not fit.</summary>
    public static List<TaskId> Insert(this Peer peer, IEnumerable<TaskId> tasks, IReadOnlyList<TaskId> path)
    {
        List<TaskId> longer = [.. path];
        foreach (TaskId task in tasks)
        {
            if (peer.BidFor(task, longer) is { } bid)
            {
                longer.Insert(bid.Index, task);
            }
        }

        return longer;
    }
}
