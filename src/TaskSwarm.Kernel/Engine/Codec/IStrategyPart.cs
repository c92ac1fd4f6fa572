namespace TaskSwarm.Kernel.Allocation;

/// <summary>
/// Marks types that belong to the allocation strategy: parts of an agent's state, and the messages and timers of its
/// protocol. A fork that changes the strategy drops them, but keeps awards and the rest of the agents' state.
/// </summary>
public interface IStrategyPart;
