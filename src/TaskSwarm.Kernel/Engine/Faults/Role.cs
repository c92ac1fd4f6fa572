using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Faults;

/// <summary>
/// How the role of a leader (<see cref="AgentBlueprint.IsLeader"/>) outlives its holder. The leader keeps its address
/// and its journal, and runs on the machine of another agent from then on: it has that agent's links and place, and
/// fails with it.
/// </summary>
/// <param name="Preferred">The agents that take over first, in this order; the others follow by number.</param>
/// <param name="Timeout">How long the holder must be down or cut off; above zero.</param>
internal sealed record Role(IReadOnlyList<AgentId> Preferred, SimDuration Timeout)
{
    /// <summary>How the agents find a successor; null if the supervisor, who knows everything, names one.</summary>
    public IRoleProtocol? Protocol { get; init; }
}

/// <summary>The role of the agent that emits this has a new holder.</summary>
/// <param name="Holder">The agent on whose machine it runs; the leader itself if it has returned to its own.</param>
/// <param name="Term">From 2: the first holder has term 1.</param>
/// <param name="MissedSince">When the former holder went down or was cut off.</param>
internal sealed record RoleTakenOver(AgentId Holder, int Term, SimTime MissedSince) : DomainEvent;
