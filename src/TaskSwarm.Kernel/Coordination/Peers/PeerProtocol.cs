using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Peers;

/// <summary>
/// How peers agree on who does which task. Each robot has its own instance, whose fields are saved with the run and
/// outlive a restart. It learns and acts only through the <see cref="Peer"/> that each call is given.
/// </summary>
/// <remarks>Beneath every protocol, peers tell each other which tasks they know, hold and have done. If two hold one
/// task, the one that has begun keeps it, or else the lower bidder.
/// <para>A task that a robot gives up is missing from its own open tasks until the others have had time to hear of
/// that. An output that only a silent peer has is made again, and other vans look for a silent van's loads.</para>
/// <para>The time to send a message depends on its size: its encoded bytes, plus the status that travels with it. A
/// message can state another size for itself in <c>SizeBytes</c>.</para>
/// </remarks>
public abstract class PeerProtocol : IStrategyPart
{
    /// <summary>
    /// Whether the protocol calls <see cref="PeerClaims.Announce"/> itself. If not, a task that has lost its holder
    /// counts as announced as soon as it is open.
    /// </summary>
    public virtual bool AnnouncesTasks => false;

    /// <summary>Called at the start, and then whenever a task has appeared, changed holders, begun or ended. For an
    /// idle drone, it is also called with each heartbeat while tasks are open.</summary>
    public virtual void OnTasks(Peer peer)
    {
    }

    /// <summary>Handles a message of another peer's protocol.</summary>
    public virtual void OnMessage(Peer peer, AgentId sender, IMessage message)
    {
    }

    /// <summary>Called at the instant of the last <see cref="Peer.WakeAt"/>, or as soon as the robot is up again.
    /// </summary>
    public virtual void OnTimer(Peer peer)
    {
    }

    /// <summary>Called when the robot has arrived at a task and begun it. A van has then loaded the order, and a drone
    /// has set out.</summary>
    public virtual void OnArrival(Peer peer, TaskId task)
    {
    }

    /// <summary>Called with each heartbeat, when silent peers have left <see cref="Peer.Others"/>.</summary>
    public virtual void OnHeartbeat(Peer peer)
    {
    }

    /// <summary>Handles the messages that have arrived together.</summary>
    internal virtual void OnMessages(Peer peer, IReadOnlyList<(AgentId Sender, IMessage Message)> messages)
    {
        foreach ((AgentId sender, IMessage message) in messages)
        {
            OnMessage(peer, sender, message);
        }
    }
}

/// <summary>The best position for a task in a path, and its cost.</summary>
/// <param name="Cost">
/// What the task adds to the scenario's objective at that position; lower is better. For a makespan objective, it
/// includes the robot's total time, not just the increase.
/// </param>
/// <param name="Index">How many tasks of the path come before it.</param>
public readonly record struct PathBid(double Cost, int Index);
