using System.Security.Cryptography;
using Akka.Actor;
using TaskSwarm.Actors;
using TaskSwarm.Hosting.Answers;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;

namespace TaskSwarm.Cluster.Messages;

/// <summary>A run to be executed by the nodes of a cluster.</summary>
/// <param name="RunId">Its id, the same in the store.</param>
/// <param name="File">The scenario's file, for messages.</param>
/// <param name="Document">The scenario as JSON, with all overrides applied.</param>
/// <param name="Companions">The texts of the files that the scenario references.</param>
/// <param name="Store">The address of the store, as the coordinator reads it; null for none. Its passwords are sent
/// only over TLS.</param>
/// <param name="Keep">How much of the run is stored; see <see cref="RunKeep"/>.</param>
/// <param name="Nodes">Number of nodes required before the run starts.</param>
/// <param name="Workers">Worker threads per node; 0 for one per processor.</param>
/// <param name="Regions">Number of regions into which the agents are partitioned; 0 to choose it by the nodes.</param>
/// <param name="Version">The program's version.</param>
/// <param name="Reproduce">The command that repeats the run.</param>
/// <param name="Restarts">Whether a run without a store restarts when a node is lost.</param>
/// <param name="Role">Only nodes with this role execute regions; null for all nodes.</param>
/// <param name="HasBegun">Whether a coordinator has already started the run.</param>
/// <param name="Trace">The parent span of the run's spans, as a W3C traceparent; null for none.</param>
internal sealed record RunOrder(
    string RunId, string File, string Document, IReadOnlyDictionary<string, string> Companions, string? Store,
    int Keep, int Nodes, int Workers, int Regions, string Version, string Reproduce, bool Restarts,
    string? Role = null, bool HasBegun = false, string? Trace = null)
{
    /// <summary>Default of <see cref="JoinTimeout"/>.</summary>
    public static readonly TimeSpan UsualJoinTimeout = TimeSpan.FromMinutes(1);

    /// <summary>Minimum timeout of a run that has started: enough for the cluster to replace a lost node.</summary>
    internal static readonly TimeSpan RecoveryTime = TimeSpan.FromMinutes(2);

    /// <summary>How long the run waits for an answer, or for another node to join, before it is given up.</summary>
    [Transient]
    public TimeSpan JoinTimeout
    {
        get => TimeSpan.FromSeconds(JoinSeconds);
        init => JoinSeconds = value.TotalSeconds;
    }

    internal double JoinSeconds { get; init; } = UsualJoinTimeout.TotalSeconds;

    /// <summary>The stored run from which this one forks; null for none, or if this run is already stored.</summary>
    public ForkOrder? Fork { get; init; }

    /// <summary>Whether the run started with another scenario, so that the document does not define its initial
    /// state.</summary>
    public bool IsForked { get; init; }

    /// <inheritdoc cref="ExternalQuerySettings.MaxTokens"/>
    internal long MaxTokens { get; init; } = ExternalQuerySettings.UsualMaxTokens;

    /// <inheritdoc cref="ExternalQuerySettings.MaxUsd"/>
    internal double MaxUsd { get; init; } = ExternalQuerySettings.UsualMaxUsd;

    /// <summary>Whether the client needs only the result as it is stored. Otherwise it is also sent the run's readers,
    /// for a plot or a plan; in a large flight these hold every track.</summary>
    internal bool OmitsReaders { get; init; }

    /// <summary>Whether the run may move to a single node while that is faster than dividing it.</summary>
    internal bool MayGather { get; init; }

    /// <summary>Who submitted the run; null for a detached run, whose job records that instead.</summary>
    internal Submission? Submission { get; init; }

    /// <summary>The run as its coordinator executes it.</summary>
    internal RunSpec Spec => new(Version) { Id = RunId, File = File, Keep = (RunKeep)Keep, Reproduce = Reproduce };

    /// <summary>Distinguishes a new request for an interrupted run from a repeated message.</summary>
    internal long Request { get; init; } = UniqueNumber();

    /// <summary><see cref="JoinTimeout"/>, or more if the run has begun.</summary>
    internal TimeSpan WaitLimit => HasBegun && JoinTimeout < RecoveryTime ? RecoveryTime : JoinTimeout;

    /// <summary>The kind of failure if all nodes of the run are lost.</summary>
    internal RunFailureKind FailureOnceLost =>
        HasBegun && Store is not null ? RunFailureKind.Resumable : RunFailureKind.Failed;

    /// <summary>Number of worker threads on this machine.</summary>
    internal int WorkersHere => Workers > 0 ? Workers : Environment.ProcessorCount;

    /// <summary>The options of a node's host. Workers do not spin: they wait for other processes.</summary>
    internal ActorHostOptions HostOptions(ActorSystem? system) =>
        new() { Workers = WorkersHere, Spins = false, RunName = RunId, System = system };

    /// <summary>Loads the complete scenario.</summary>
    /// <exception cref="RunArchiveException">This program cannot load it.</exception>
    internal ScenarioResult Load(ScenarioLoader loader)
    {
        ScenarioResult loaded = loader.LoadText(File, Document, ScenarioOverrides.Stored, Companions);
        return loaded.Simulation is not null ? loaded : throw Refused(loaded);
    }

    /// <summary>The exception for a scenario that loaded on another machine but not on this one.</summary>
    internal static RunArchiveException Refused(ScenarioResult loaded) => new(
        $"The scenario cannot be loaded here: {loaded.Problems[0]}. All nodes must run the same version.");

    /// <summary>A unique number for a run, division or request.</summary>
    internal static long UniqueNumber() =>
        BitConverter.ToInt64(RandomNumberGenerator.GetBytes(sizeof(long))) & long.MaxValue;
}

/// <summary>Where a run forks from its parent.</summary>
/// <param name="Parent">The parent's id in the store.</param>
/// <param name="AtMicros">Simulated time of the fork, in microseconds.</param>
/// <param name="Changes">Changes to the parent's scenario: <c>path=value</c>.</param>
internal sealed record ForkOrder(string Parent, long AtMicros, IReadOnlyList<string> Changes);
