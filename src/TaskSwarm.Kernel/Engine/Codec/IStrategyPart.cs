namespace TaskSwarm.Kernel.Allocation;

/// <summary>
/// Marks what belongs to the allocation strategy: parts of an agent's state, and messages and timers of its protocol. A
/// fork that changes the strategy drops them; awards, and everything else that agents know, stay.
/// </summary>
public interface IStrategyPart;
