namespace TaskSwarm.Kernel.Agents;

/// <summary>A helper agent that runs on the same simulated machine as a main agent, crashes and restarts with it, and
/// communicates only on the <see cref="Events.ControlChannel"/>.</summary>
internal abstract class Companion : Agent
{
    /// <summary>The leader whose role this companion monitors.</summary>
    public AgentId Leader { get; init; }

    /// <summary>Called when the machine's main agent has received a message from the leader. <paramref name="source"/>
    /// is the machine that sent it; null if the role has moved since.</summary>
    public abstract void OnLeaderHeard(AgentContext context, AgentId? source);

    /// <summary>Called when the machine starts, and after each message or timer of its main agent.</summary>
    public abstract void Watch(AgentContext context);
}
