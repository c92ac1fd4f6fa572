using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Runs;

/// <summary>
/// How the agents themselves keep a leader's <see cref="Faults.Role"/> filled. The protocol gets a
/// <see cref="Companion"/> on each member's machine, the <see cref="ControlChannel"/>, and a say in each event of the
/// role. Immutable: its state is that of its companions, and a <see cref="RoleState"/>.
/// </summary>
internal interface IRoleProtocol
{
    AgentId Leader { get; }

    IReadOnlyList<AgentId> Members { get; }

    /// <summary>A timer of at most this length is near; see <see cref="AgentContext.IsWokenSoon"/>.</summary>
    SimDuration Heartbeat { get; }

    Companion CreateCompanion();

    /// <summary>Handles a control message to the role, also while that is vacant.</summary>
    AgentCrash? OnControl(RegionCore region, AgentCell role, in Envelope message);

    /// <summary>Sees an <see cref="IStatusMessage"/> to the role, also while that is vacant.</summary>
    void OnStatus(RegionCore region, AgentCell role, in Envelope status);

    /// <summary>Ends the term of a holder that cannot go on; called before each reaction of the role.</summary>
    AgentCrash? CheckHolder(RegionCore region, AgentCell role, SimTime now);

    /// <returns>Whether it has taken an event from the role, to pass it on later.</returns>
    bool TryDefer(RegionCore region, AgentCell role, in Envelope envelope);

    /// <summary>The machines between which a control message travels; no sender for the usual one.</summary>
    (AgentId? From, AgentId To) RouteOf(IControlMessage message, AgentId receiver, WorldView world);

    /// <summary>The delay of a message from or to the role, given that of its direct way; null if it is lost.</summary>
    SimDuration? DelayOf(
        RegionCore region, AgentCell sender, AgentId receiver, in NetworkModel.Crossing direct, SimDuration? delay);
}

/// <summary>What a protocol keeps with its role. It outlives the role's holders.</summary>
internal abstract class RoleState
{
    public abstract void OnDown();

    public abstract void OnRevived(RegionCore region, AgentCell role, SimTime now);
}

/// <summary>A step that a protocol has planned for its role. It is void once the role has gone down again.</summary>
internal abstract record RoleCommand(int Incarnation) : KernelCommand, IUnrecordedMessage
{
    public abstract AgentCrash? Execute(RegionCore region, AgentCell role, SimTime now);
}
