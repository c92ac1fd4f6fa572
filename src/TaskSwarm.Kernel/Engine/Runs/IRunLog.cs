using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Runs;

/// <summary>Receives the log output of a run. It cannot change the run, and never throws.</summary>
internal interface IRunLog
{
    /// <summary>Called after each window in the process that commits events, with its content in commit order.
    /// </summary>
    void OnWindow(RunCore run, IReadOnlyList<EventRecord> events, IReadOnlyList<MessageRecord> messages);

    /// <summary>Called within a reaction, on its thread; see <see cref="AgentContext.Log"/>.</summary>
    void Write(RunCore run, AgentId agent, SimTime now, string template, ReadOnlySpan<object?> values);
}
