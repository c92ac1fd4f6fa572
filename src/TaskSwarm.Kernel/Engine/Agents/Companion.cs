namespace TaskSwarm.Kernel.Agents;

/// <summary>A second agent on a machine, which goes down and up with it, and speaks only on the
/// <see cref="Events.ControlChannel"/>.</summary>
internal abstract class Companion : Agent
{
    /// <summary>The leader whose role it attends to.</summary>
    public AgentId Leader { get; init; }

    /// <summary>Notes that the machine's own agent has got a message from the role, and from which machine.</summary>
    public abstract void OnLeaderHeard(AgentContext context, AgentId? source);

    /// <summary>Called whenever the machine has been active.</summary>
    public abstract void Watch(AgentContext context);
}
