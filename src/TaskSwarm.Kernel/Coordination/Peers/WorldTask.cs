using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Peers;

/// <summary>The record that the <see cref="PeerWorld"/> keeps of a task that has appeared and is not closed.</summary>
internal sealed class WorldTask
{
    /// <summary>The peers that were given the task, or have sensed it.</summary>
    public SortedSet<AgentId> Told { get; } = [];

    /// <summary>The peers that know of it, from the world or from others.</summary>
    public SortedSet<AgentId> Knowers { get; } = [];

    /// <summary>The peers that believe that the task can be done now.</summary>
    public SortedSet<AgentId> Ready { get; } = [];

    public SortedDictionary<AgentId, Reason> Refusals { get; } = [];

    /// <summary>What kept the task from being done at the world's last check; null if nothing did.</summary>
    public StallCause? Obstacle { get; set; }

    public SimTime ObstacleSince { get; set; }

    /// <summary>The obstacle of the last <see cref="TaskStalled"/>.</summary>
    public StallCause? Stall { get; set; }

    public void Tell(AgentId peer)
    {
        Told.Add(peer);
        Knowers.Add(peer);
    }

    public Reason WhyNobody() => Refusals.Count == 0 ? ReasonCode.NobodyToCall : new Reason(ReasonCode.NoBids)
    {
        Data = new MissingBids([.. Refusals.Values.GroupBy(why => why, (why, same) => (why, same.Count()))], Silent: 0),
    };
}
