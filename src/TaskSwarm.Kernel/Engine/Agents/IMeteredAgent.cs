using System.ComponentModel;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Agents;

/// <summary>An agent whose unfinished work has a cost, which readers must learn even if it never restarts.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IMeteredAgent
{
    /// <summary>The events that record the work in progress when the agent crashes. Not called after an exception,
    /// which may have corrupted the agent's state.</summary>
    IEnumerable<DomainEvent> UsageAtCrash(SimTime now);
}
