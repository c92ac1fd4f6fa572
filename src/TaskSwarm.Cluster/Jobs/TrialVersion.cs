using TaskSwarm.Cluster.Members;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Cluster.Jobs;

/// <summary>The version of a job's trials. Nodes of other versions refuse them.</summary>
internal static class TrialVersion
{
    private const string ProgramMark = ", program ";

    /// <summary>The version of TaskSwarm, of the events and messages of a kind, and of a user's program.</summary>
    public static string Of(ScenarioLoader loader, string kind)
    {
        ArgumentNullException.ThrowIfNull(loader);
        string version = $"{ProgramVersion.Own.WithoutCommit}, {kind} {loader.LayoutOf(kind)}";
        return ProgramVersion.Own.Program is string program ? version + ProgramMark + program : version;
    }

    /// <summary>Whether this process may execute a client's runs, given the <see cref="Of"/> of both.</summary>
    internal static bool Suits(string own, string client) =>
        own.Split(ProgramMark)[0] == client.Split(ProgramMark)[0] && ProgramVersion.Own.SuitsProgram(ProgramIn(client));

    /// <summary>The <see cref="ProgramVersion.Program"/> in a <see cref="Of"/>.</summary>
    internal static string? ProgramIn(string version) => version.Split(ProgramMark).ElementAtOrDefault(1);
}
