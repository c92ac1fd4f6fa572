using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;

namespace TaskSwarm.Kernel.Elections;

/// <summary>The agent that emits this is elected by those that it reaches.</summary>
/// <param name="Leader">The leader whose role it is to take.</param>
/// <param name="Term">No other agent is elected for the same.</param>
/// <param name="Votes">With its own.</param>
internal sealed record LeaderElected(AgentId Leader, int Term, int Votes) : DomainEvent;

/// <summary>The elected agent that emits this does not reach the leader's journal, and leads without it.</summary>
internal sealed record InterimBegan(AgentId Leader, int Term) : DomainEvent;

/// <summary>The leader that emits this has heard of an interim leader, and ends its term by beginning a later one.
/// </summary>
internal sealed record TermRaised(int Term) : DomainEvent;

/// <summary>The leader that emits this has lost its holder or its journal. The crash that follows only stops the role,
/// and is no failure of its own.</summary>
internal sealed record RoleVacated : DomainEvent;
