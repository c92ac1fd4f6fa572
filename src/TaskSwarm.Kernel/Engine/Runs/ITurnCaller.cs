namespace TaskSwarm.Kernel.Runs;

/// <summary>Calls the agents on behalf of their region: a host that runs each agent as an actor passes the turn to
/// that actor.</summary>
public interface ITurnCaller
{
    /// <summary>Has an agent handle its events of the window, by <see cref="AgentCell.TakeTurn"/>.</summary>
    /// <param name="agent">The agent.</param>
    /// <param name="region">Its region; no other thread uses it at the same time.</param>
    /// <returns>The agent's crash; null when all events are handled.</returns>
    AgentCrash? Call(AgentCell agent, RegionCore region);

    /// <summary>Prefetches what the next calls access.</summary>
    /// <param name="agents">The agents' numbers.</param>
    void ReadAhead(ReadOnlySpan<int> agents);
}
