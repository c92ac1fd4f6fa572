using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;

namespace TaskSwarm.Kernel.Elections;

/// <summary>The emitting agent has been elected by the voters that it can reach.</summary>
/// <param name="Leader">The leader whose role it is to take.</param>
/// <param name="Term">The term; no other agent is elected for the same term.</param>
/// <param name="Votes">The number of votes, including its own.</param>
internal sealed record LeaderElected(AgentId Leader, int Term, int Votes) : DomainEvent;

/// <summary>
/// The emitting agent is elected but cannot reach the leader's journal, and leads without it as interim leader.
/// </summary>
internal sealed record InterimBegan(AgentId Leader, int Term) : DomainEvent;

/// <summary>
/// The emitting leader has heard of an interim leader, and ends the interim term by starting a higher term.
/// </summary>
internal sealed record TermRaised(int Term) : DomainEvent;

/// <summary>
/// The emitting leader has lost the agent that hosts its role, or its journal. The crash event that follows only stops
/// the role, and does not count as a separate failure.
/// </summary>
internal sealed record RoleVacated : DomainEvent;
