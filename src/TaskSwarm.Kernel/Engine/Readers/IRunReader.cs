using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Runs;

/// <summary>
/// Reads a run from its committed events, in order. Readers never query agents and cannot change the run. A reader's
/// fields are saved with the run: see <see cref="Codec.AgentState"/>.
/// </summary>
public interface IRunReader
{
    /// <summary>Called for each committed event in the order (time, agent, ordinal).</summary>
    void OnEvent(in EventRecord record);

    /// <summary>Called after each window, when the new world snapshot has been published.</summary>
    void OnWindow(in Window window, WorldView world)
    {
    }

    /// <summary>Called when a fork continues under a scenario that may differ from that of all events so far.</summary>
    void OnScenarioChanged(SimTime at)
    {
    }

    /// <summary>Adds the reader's metrics at the end of the run.</summary>
    void Report(MetricSet metrics)
    {
    }
}

/// <summary>A reader that also receives negotiation messages. Only runs with such a reader record messages.</summary>
public interface IMessageReader : IRunReader
{
    /// <summary>
    /// Called for each <see cref="INegotiationMessage"/> that was sent or handled, in the order (time, agent, the
    /// agent's own order), after the domain events of the same window. A message is received at least one lookahead
    /// after it was sent, so no answer precedes its call.
    /// </summary>
    void OnMessage(in MessageRecord record);
}

/// <summary>A reader that inspects the agents between two windows, when none reacts. It must not change
/// them. Runs on several nodes do not call it, since no process has the states of all agents.</summary>
internal interface IAgentInspector : IRunReader
{
    /// <summary>Called before each window, and at the end of a run that was not interrupted.</summary>
    /// <param name="run">The run.</param>
    /// <param name="next">The agents' states do not change before this instant.</param>
    /// <param name="isEnd">Whether the run is over.</param>
    /// <returns>A failure that ends the run; null for none.</returns>
    RunFailure? Inspect(RunCore run, SimTime next, bool isEnd);
}

/// <summary>The first reader of every run. It counts the tasks, and reconciles conflicting events from the sides of a
/// network partition into one history.</summary>
internal interface IRunLedger : IRunReader
{
    int Count { get; }

    int Done { get; }

    /// <summary>The version of an event that all readers get; null if the event is discarded.</summary>
    EventRecord? Reconcile(in EventRecord record);
}
