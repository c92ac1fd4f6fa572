using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Peers;

/// <summary>Tells other peers that the sender's speed has changed at an instant.</summary>
internal sealed record SpeedNews(SimTime At) : IUnrecordedMessage;

/// <summary>
/// Gives up a peer's unstarted tasks when the bids that won them are outdated, so that its protocol reallocates them.
/// It does so at once if the peer's own speed changes. If another peer returns or changes its speed, it waits until
/// some peer is idle. All peers hear of the idle peer at the same time, and a short link outage leaves the plan
/// unchanged.
/// </summary>
internal sealed class Rebalancing(PeerWork work)
{
    private SimTime _ownChange;
    private SimTime _othersChange;
    private SimTime _offeredAt;

    private SwarmPlan Plan => work.Board.Plan;

    public void OnSpeedChanged(AgentContext context)
    {
        _ownChange = context.Now;
        SendNews(context);
    }

    /// <summary>
    /// Broadcasts this peer's change of speed. It is repeated for a lease, since messages may be lost.
    /// </summary>
    public void SendNews(AgentContext context)
    {
        if (_ownChange > SimTime.Zero && context.Now <= _ownChange + Plan.Options.Lease)
        {
            context.Broadcast(work.Contacts.InReach(context), new SpeedNews(_ownChange));
        }
    }

    public void Hear(SpeedNews news) => _othersChange = SimTime.Max(_othersChange, news.At);

    public void RebalanceIfDue(AgentContext context)
    {
        bool hasChanged = _ownChange > _offeredAt;
        if (!hasChanged && SimTime.Max(_othersChange, work.Contacts.LastReturn) <= _offeredAt)
        {
            return;
        }

        AgentId[] takers = [.. work.Contacts.Live.Where(peer => hasChanged || IsIdle(peer))];
        if (takers.Length == 0)
        {
            return;
        }

        // Give up tasks from the end of the queue; otherwise the worker would begin each next task before it is given
        // up.
        TaskId[] waiting = [.. work.Waiting.Where(IsMovable).Reverse()];
        if (waiting.Length > 0 && !waiting.Any(task => takers.Any(peer => MayTake(peer, task))))
        {
            return;
        }

        _offeredAt = context.Now;
        foreach (TaskId task in waiting)
        {
            work.OfferAgain(context, task);
        }
    }

    private bool IsIdle(AgentId peer) => work.Contacts.StatusOf(peer).Claims.IsEmpty;

    private bool IsMovable(TaskId task) =>
        work.Board.IsHeld(task) && !work.IsSetAside(task) && !Plan[task].Spec.IsTeamwork;

    private bool MayTake(AgentId peer, TaskId task) => Plan.CanDo(peer, task) && !work.Contacts.HasRefused(peer, task);
}
