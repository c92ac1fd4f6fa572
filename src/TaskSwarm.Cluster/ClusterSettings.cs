using System.Diagnostics;
using TaskSwarm.Cluster.Connections;
using TaskSwarm.Cluster.Members;

namespace TaskSwarm.Cluster;

/// <summary>Settings of a process that joins or starts a cluster.</summary>
internal sealed record ClusterSettings
{
    /// <summary>The name or address at which other members reach this process; loopback by default.</summary>
    public string Host { get; init; } = "127.0.0.1";

    /// <summary>The TCP port; 0 for any free port.</summary>
    public int Port { get; init; }

    /// <summary>Members to join, as <c>HOST:PORT</c>; if empty, this process starts a new cluster.</summary>
    public IReadOnlyList<string> SeedNodes { get; init; } = [];

    /// <summary>How long the start waits for <see cref="Host"/>, and for one of the <see cref="SeedNodes"/>, to
    /// resolve; by default not at all.</summary>
    public TimeSpan NameTimeout { get; init; }

    /// <summary>Cluster roles in addition to <see cref="ClusterNode.Role"/>.</summary>
    public IReadOnlyList<string> Roles { get; init; } = [];

    /// <summary>Whether the node ends when the last client has left.</summary>
    public bool EndsWithClients { get; init; }

    /// <summary>Akka configuration (HOCON) that overrides the program's own; empty for none.</summary>
    public string Configuration { get; init; } = "";

    /// <summary>The file of <see cref="Configuration"/>, for messages; null if it was not read from a file.</summary>
    public string? ConfigurationFile { get; init; }

    /// <summary>Whether <see cref="SeedNodes"/> lists a cluster that the node has found and is rejoining, instead of
    /// the user's seed nodes.</summary>
    internal bool IsMoving { get; init; }

    /// <summary>A node's level of Akka's log unless <see cref="Configuration"/> sets one; null for no log.</summary>
    internal Actors.HostLogLevel? LogLevel { get; init; }

    /// <summary>The store of a node's jobs; null to keep them in memory.</summary>
    internal Store.RunStore? Store { get; init; }

    /// <summary>How the node announces its <see cref="Store"/>; set when it starts.</summary>
    internal NamedStore? StoreName { get; init; }

    /// <summary>Returns the build that executes the trials of a scenario kind, as recorded in their results.</summary>
    internal Func<string, string> BuildOf { get; init; } = static _ => ProgramVersion.Own.Name;

    /// <summary>Describes how to start this program as a worker process for trials; null to run trials on threads.
    /// </summary>
    internal Func<ProcessStartInfo>? Worker { get; init; }

    /// <summary>This process's own startup time, as an estimate of how long a worker process needs to start.</summary>
    internal TimeSpan StartupTime { get; init; }

    /// <summary>The port of a node's direct connections; 0 for any free port.</summary>
    internal int ExchangePort { get; init; }

    /// <summary>Collects the names and connection errors of other members, for a caller that reports them.</summary>
    internal ConnectionResultTable? Peers { get; init; }

    /// <summary>The cluster's secret; null for the user's.</summary>
    internal ClusterSecret? Secret { get; init; }

    /// <summary>The version that the process announces. Tests override it.</summary>
    internal ProgramVersion Version { get; init; } = ProgramVersion.Own;
}

/// <summary>The cluster settings of this process do not work; the message names the cause, for the user.</summary>
internal sealed class ClusterSetupException(string message, Exception? cause = null) : Exception(message, cause);
