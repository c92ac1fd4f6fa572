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
    /// <param name="next">The agents stay as they are until this instant.</param>
    /// <param name="isEnd">Whether the run is over.</param>
    /// <returns>A failure that ends the run; null for none.</returns>
    RunFailure? Inspect(RunCore run, SimTime next, bool isEnd);
}

/// <summary>A reader that solves the scenario in another way for comparison. That can take far longer than the run, so
/// searches by many runs leave it out.</summary>
internal interface IBaselineReader : IRunReader;

/// <summary>A run reader that knows when a run failed its purpose although it completed.</summary>
public interface ITroubleSource
{
    /// <summary>What went wrong with the whole run, such as a gridlock: clauses for the head of its summary.</summary>
    IReadOnlyList<string> Troubles { get; }

    /// <summary>Whether one of them is beyond repair, such as a collision: the run is then reported as failed. Work
    /// that only lacked time is not.</summary>
    bool HasFailed => false;
}

/// <summary>A run reader that provides a plot.</summary>
public interface IPlotSource
{
    /// <summary>A plot of the run so far.</summary>
    /// <param name="agentNames">Every agent's name, by number.</param>
    RunPlot Plot(IReadOnlyList<string> agentNames);
}

/// <summary>A run reader that holds files which the run has made, such as trained policies.</summary>
public interface IFileSource
{
    /// <summary>The files so far.</summary>
    /// <param name="agentNames">Every agent's name, by number.</param>
    IReadOnlyList<RunFile> Files(IReadOnlyList<string> agentNames);
}

/// <summary>A file that a run has made.</summary>
/// <param name="Agent">The agent that it belongs to; null if it belongs to all.</param>
/// <param name="Content">Its bytes.</param>
public sealed record RunFile(string? Agent, ReadOnlyMemory<byte> Content);

/// <summary>A run reader that knows what in the scenario limited the result.</summary>
public interface IAdviceSource
{
    /// <summary>What the user should know and can change, one paragraph each; shown below the summary of the
    /// run.</summary>
    IReadOnlyList<string> Advice { get; }
}

/// <summary>A run reader that exports the executed plan in the format of a public checker.</summary>
public interface IPlanSource
{
    /// <summary>The plan as one JSON document.</summary>
    string PlanJson();
}
