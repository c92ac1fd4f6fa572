using System.ComponentModel;

namespace TaskSwarm.Kernel.Runs;

/// <summary>A reader that solves the scenario by another method, as a baseline. This can take far longer than the run,
/// so searches that make many runs omit such readers.</summary>
internal interface IBaselineReader : IRunReader;

/// <summary>A run reader that knows when a run failed its purpose although it completed.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface ITroubleSource
{
    /// <summary>Problems of the whole run, such as a gridlock, as clauses for the headline of its summary.</summary>
    IReadOnlyList<string> Troubles { get; }

    /// <summary>Whether one of the problems is irreversible, such as a collision; the run is then reported as failed.
    /// Work that only ran out of time is not a failure.</summary>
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
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IFileSource
{
    /// <summary>The files so far.</summary>
    /// <param name="agentNames">Every agent's name, by number.</param>
    IReadOnlyList<RunFile> Files(IReadOnlyList<string> agentNames);
}

/// <summary>A file that a run has made.</summary>
/// <param name="Agent">The name of the agent that the file belongs to; null if the file belongs to all agents.</param>
/// <param name="Content">Its bytes.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record RunFile(string? Agent, ReadOnlyMemory<byte> Content);

/// <summary>A run reader that knows what in the scenario limited the result.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IAdviceSource
{
    /// <summary>Advice for the user, one paragraph per item, shown below the run's summary. Text after
    /// <see cref="Details"/> is shown only with <c>--all</c>.</summary>
    IReadOnlyList<string> Advice { get; }

    /// <summary>A mark that is never shown. Stored runs have it in their advice.</summary>
    const string Details = "\nIn detail:\n";
}

/// <summary>A run reader that exports the executed plan in the format of a public checker.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IPlanSource
{
    /// <summary>The plan as one JSON document.</summary>
    string PlanJson();
}
