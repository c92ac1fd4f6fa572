using TaskSwarm.Cluster.Members;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Cluster.Messages;

/// <summary>One of the many runs of a comparison, executed by a single node.</summary>
/// <param name="File">The scenario's file, for messages.</param>
/// <param name="Text">The scenario.</param>
/// <param name="Companions">The texts of the files that the scenario references.</param>
/// <param name="Set">Changes to the scenario: <c>path=value</c>.</param>
/// <param name="Seed">The seed.</param>
/// <param name="Duration">The duration, if not the scenario's.</param>
/// <param name="Strategy">The strategy, if not the scenario's.</param>
/// <param name="HasAwards">Whether the first award of each task is part of the result.</param>
/// <param name="Kind">The scenario's kind.</param>
/// <param name="Version">The client's <see cref="VersionOf"/>. Nodes of other versions refuse the run.</param>
internal sealed record SingleRun(
    string File, string Text, IReadOnlyDictionary<string, string> Companions, IReadOnlyList<string> Set, string Seed,
    string? Duration, string? Strategy, bool HasAwards, string Kind, string Version)
{
    private const string ProgramMark = ", program ";

    /// <summary>The version of TaskSwarm, of the events and messages of a kind, and of a user's program.</summary>
    public static string VersionOf(ScenarioLoader loader, string kind)
    {
        ArgumentNullException.ThrowIfNull(loader);
        string version = $"{ProgramVersion.Own.WithoutCommit}, {kind} {loader.LayoutOf(kind)}";
        return ProgramVersion.Own.Program is string program ? version + ProgramMark + program : version;
    }

    /// <summary>Whether this process may execute a client's runs, given the <see cref="VersionOf"/> of both.</summary>
    internal static bool Suits(string own, string client) =>
        own.Split(ProgramMark)[0] == client.Split(ProgramMark)[0] && ProgramVersion.Own.SuitsProgram(ProgramIn(client));

    /// <summary>The <see cref="ProgramVersion.Program"/> in a <see cref="VersionOf"/>.</summary>
    internal static string? ProgramIn(string version) => version.Split(ProgramMark).ElementAtOrDefault(1);
}

/// <summary>A node's answer to a <see cref="SingleRun"/>.</summary>
/// <param name="Result">The run's result as JSON; null if there is none.</param>
/// <param name="Objection">Why the node refuses this client's runs; null if it accepts them.</param>
internal sealed record SingleRunAnswer(string? Result, string? Objection);

/// <summary>From a client to a node: execute this run. Repeated until the node has answered.</summary>
internal sealed record MakeRun(long Number, SingleRun Run) : ClusterMessage;

/// <summary>From a node to a client: the run's result.</summary>
internal sealed record RunMade(long Number, SingleRunAnswer Answer) : ClusterMessage;
