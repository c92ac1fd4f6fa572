using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Store;

namespace TaskSwarm.Hosting.Runs;

/// <summary>The options of a run that will be stored.</summary>
internal sealed record RunRequest
{
    /// <summary>The id of a new run; null to generate one.</summary>
    public string? Id { get; init; }

    /// <summary>The scenario's file, for messages.</summary>
    public string File { get; init; } = "";

    /// <summary>The host settings.</summary>
    public required HostSettings Host { get; init; }

    /// <summary>How much of the run is stored.</summary>
    public RunKeep Keep { get; init; }

    /// <summary>The program's version.</summary>
    public required string Version { get; init; }

    /// <summary>The command that repeats the run.</summary>
    public string Reproduce { get; init; } = "";

    /// <summary>Called before the first window with the run's progress.</summary>
    public Action<RunProgress> Started { get; init; } = static _ => { };

    /// <summary>Receives a sentence for the user about how the run goes on.</summary>
    public Action<string> Notice { get; init; } = static _ => { };

    /// <summary>Stops the run between two windows.</summary>
    public CancellationToken Cancellation { get; init; }
}

/// <summary>A finished run, with its id if it was stored.</summary>
/// <param name="Id">Its id in the store; null if it was not stored.</param>
/// <param name="Result">Its result.</param>
/// <param name="Wall">Duration in real time.</param>
/// <param name="Trouble">The store's failure, which may have ended the run early; null if the run is stored
/// completely.</param>
internal sealed record RecordedRun(string? Id, RunResult Result, TimeSpan Wall, StoreException? Trouble);

/// <summary>How often epochs and snapshots are stored. These settings have no effect on the run's result.</summary>
internal sealed record StorageSettings
{
    /// <summary>An epoch is committed when it reaches this size in bytes, before compression.</summary>
    public int EpochBytes { get; init; } = 1 << 20;

    /// <summary>An epoch is committed at this age in real time: the most that a crash can lose.</summary>
    public TimeSpan EpochTime { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>The same for the first epoch: short, so that the slow first commit overlaps with the run.</summary>
    public TimeSpan FirstEpochTime { get; init; } = TimeSpan.FromMilliseconds(50);

    /// <summary>Minimum real time between two snapshots.</summary>
    public TimeSpan SnapshotTime { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>Snapshots take at most one part in this many of a run's real time.</summary>
    public double SnapshotShare { get; init; } = 40;

    /// <summary>Size in bytes of the arrays that hold a snapshot.</summary>
    public int PieceBytes { get; init; } = StateWriter.UsualPieceBytes;
}
