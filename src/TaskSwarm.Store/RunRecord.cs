using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;
using TaskSwarm.Store.Tables;

namespace TaskSwarm.Store;

/// <summary>The properties of a run that are known before its first epoch. Texts may be empty.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract record RunDefinition
{
    /// <summary>The scenario's name.</summary>
    public required string Scenario { get; init; }

    /// <summary>The scenario's kind.</summary>
    public required string Kind { get; init; }

    /// <summary>The task allocation strategy.</summary>
    public string Strategy { get; init; } = "";

    /// <summary>The random seed.</summary>
    public ulong Seed { get; init; }

    /// <summary>Hash of the resolved scenario.</summary>
    public string ScenarioHash { get; init; } = "";

    /// <summary>Version of the program that started it.</summary>
    public string Version { get; init; } = "";

    /// <summary>How much is stored.</summary>
    public RunKeep Keep { get; init; } = RunKeep.Events;

    /// <summary>Id of the parent from which the run forked, or null.</summary>
    public string? Parent { get; init; }

    /// <summary>Last epoch shared with the parent; 0 if no epoch is shared.</summary>
    public long ForkEpoch { get; init; }

    /// <summary>The caller's data for repeating the run, such as the resolved scenario. Empty in lists:
    /// <see cref="RunStore.FindAsync"/> reads it.</summary>
    public ReadOnlyMemory<byte> Description { get; init; }
}

/// <summary>A run to be created.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record RunDraft : RunDefinition
{
    /// <summary>The id to use, or null to generate one.</summary>
    public string? Id { get; init; }

    /// <summary>Id of the layout that the run's data refer to, or empty. The store does not record which run refers to
    /// which layout: the caller keeps the id within its own data.</summary>
    public string LayoutId { get; init; } = "";

    /// <summary>Provides the layout's content; called only if the store lacks it. It is stored in the same transaction
    /// as the run.</summary>
    public Func<ReadOnlyMemory<byte>>? Layout { get; init; }
}

/// <summary>A stored run without its epochs.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record RunRecord : RunDefinition
{
    internal RunRecord()
    {
    }

    [SetsRequiredMembers]
    internal RunRecord(RunDefinition definition)
        : base(definition)
    {
    }

    /// <summary>The run's id: short, and unique in its store.</summary>
    public string Id { get; init; } = "";

    /// <summary>Wall time of its start, UTC.</summary>
    public DateTimeOffset StartedAt { get; init; }

    /// <summary>Wall time at which it last ended, UTC; null while it runs, and if its writer died.</summary>
    public DateTimeOffset? EndedAt { get; init; }

    /// <summary>Its state. A run whose writer died is reported as <see cref="RunState.Interrupted"/>.</summary>
    public RunState State { get; init; }

    /// <summary>Digest at its end, or after its last epoch if it was interrupted; empty while it runs.</summary>
    public string Digest { get; init; } = "";

    /// <summary>Number of events at its end, or else after its last epoch, including those shared with the
    /// parent.</summary>
    public long Events { get; init; }

    /// <summary>Number of the last committed epoch, including those shared with the parent.</summary>
    public long Epochs { get; init; }

    /// <summary>Stored size in bytes: epochs, snapshots, description and ending, after compression.</summary>
    public long Bytes { get; init; }

    /// <summary>Simulated time at its end, or else after its last epoch, in microseconds.</summary>
    public long SimulatedMicros { get; init; }

    /// <summary>The caller's data stored at the run's end. Empty in lists, and while it runs.</summary>
    public ReadOnlyMemory<byte> Ending { get; init; }
}

/// <summary>The properties of a run that are known at its end.</summary>
/// <param name="State"><see cref="RunState.Completed"/>, <see cref="RunState.Failed"/> or
/// <see cref="RunState.Interrupted"/>.</param>
/// <param name="Digest">The final digest.</param>
/// <param name="Events">Events of the whole run, including those shared with the parent.</param>
/// <param name="SimulatedMicros">Simulated time at the end, in microseconds.</param>
/// <param name="Ending">The caller's data for later display, such as summary and metrics.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record RunEnding(
    RunState State,
    string Digest,
    long Events,
    long SimulatedMicros,
    ReadOnlyMemory<byte> Ending)
{
    /// <summary>The reference that is stored instead of <see cref="Ending"/> if that is stored in pieces.</summary>
    internal LargeValueReference? Pieces { get; init; }
}

/// <summary>How much of a run is stored. The store only records the value; the caller must respect it.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum RunKeep
{
    /// <summary>Every epoch with its events, and snapshots.</summary>
    Events,

    /// <summary>Every epoch with an empty payload, and snapshots.</summary>
    Snapshots,

    /// <summary>No epochs: only the description and the ending.</summary>
    Summary,
}

/// <summary>The state of a run.</summary>
public enum RunState
{
    /// <summary>A writer that appears to be alive owns it.</summary>
    Running,

    /// <summary>It stopped before its end and can be resumed; also reported if the run's writer died.</summary>
    Interrupted,

    /// <summary>It reached its end.</summary>
    Completed,

    /// <summary>It ended with a failure of the run itself, such as a bug in an agent.</summary>
    Failed,
}

/// <summary>A filter for runs. Null properties match all runs.</summary>
/// <param name="Scenario">Name of the scenario; exact match.</param>
/// <param name="Kind">Kind of the scenario; exact match.</param>
/// <param name="Since">Earliest start, inclusive.</param>
/// <param name="Until">Latest start, exclusive.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record RunFilter(
    string? Scenario = null,
    string? Kind = null,
    DateTimeOffset? Since = null,
    DateTimeOffset? Until = null)
{
    internal bool Passes(RunRecord run) =>
        (Scenario is null || run.Scenario == Scenario)
        && (Kind is null || run.Kind == Kind)
        && (Since is null || run.StartedAt >= Since)
        && (Until is null || run.StartedAt < Until);
}

/// <summary>The runs of a store.</summary>
/// <param name="Runs">The runs that match the filter, oldest first, without their blobs.</param>
/// <param name="Damaged">Runs whose row is damaged, by id. The filter does not apply to them, since no column can be
/// relied on.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record RunListing(IReadOnlyList<RunRecord> Runs, IReadOnlyList<DamagedRun> Damaged);

/// <summary>A run whose row is damaged.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Reason">The damage, for users.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record DamagedRun(string Id, string Reason);
