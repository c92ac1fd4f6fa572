using System.Buffers;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Store;

namespace TaskSwarm.Hosting.Runs;

/// <summary>A stored snapshot of a run: its header fields, and the serialized states of agents and readers.</summary>
internal sealed class StoredSnapshot
{
    /// <summary>The marker at the start of a snapshot with a layout id. The first release wrote the scenario index
    /// there.</summary>
    private const int Mark = -1;

    /// <summary>The marker of a snapshot that also stores its version, and whether cluster nodes have stored parts of
    /// it.</summary>
    private const int VersionMark = -2;

    /// <summary>Separates version and build within one string. A separate field for the build would be misread by older
    /// versions.</summary>
    private const char BeforeBuild = '\n';

    private ReadOnlySequence<byte> _states;

    /// <summary>Reads the snapshot's header; the states stay serialized.</summary>
    public StoredSnapshot(SnapshotBlock block)
    {
        Epoch = block.Epoch;
        Until = new SimTime(block.UntilMicros);
        var reader = StateReader.Of(block.Content);
        Part = reader.ReadInt32();
        bool isDivided = Part == VersionMark && reader.ReadBoolean();
        if (Part == VersionMark && reader.ReadString()?.Split(BeforeBuild) is [string version, string build])
        {
            Version = version;
            Build = build;
        }

        if (Part is Mark or VersionMark)
        {
            Layout = reader.ReadString();
            Part = reader.ReadInt32();
        }

        _states = isDivided ? DistributedSnapshot.Join(reader) : reader.TakeRest();
    }

    /// <summary>The epoch after which the snapshot was taken.</summary>
    public long Epoch { get; }

    /// <summary>The simulated time of the snapshot: the end of its epoch.</summary>
    public SimTime Until { get; }

    /// <summary>The index of the scenario that applied at the snapshot; each fork adds a scenario.</summary>
    public int Part { get; }

    /// <summary>The layout id of the serialized states; null for a snapshot of the first release.</summary>
    public string? Layout { get; }

    /// <summary>The version that wrote the snapshot; null if the snapshot stores no <see cref="Build"/>.</summary>
    public string? Version { get; }

    /// <summary>The <see cref="BuildId"/> that wrote the snapshot, followed by its <see cref="ProgramData"/>; null if
    /// that version did not store build ids.</summary>
    public string? Build { get; }

    /// <summary>The serialization layout of the states; null if it equals this version's layout.</summary>
    public FormerLayout? Former { get; set; }

    /// <summary>Whether this version can restore the agents from the snapshot. If not, only the run's result so far can
    /// be read.</summary>
    public bool CanRestoreAgents { get; set; } = true;

    /// <summary>Serializes a snapshot of a run: the header, then the states.</summary>
    public static ReadOnlySequence<byte> Capture(RunCore run, int part, string layout, RunSpec spec, int pieceBytes)
    {
        var writer = new StateWriter { PieceBytes = pieceBytes };
        bool isDivided = run.StoredParts.Count > 0;
        writer.Write(VersionMark);
        writer.Write(isDivided);
        writer.Write(spec.Version + BeforeBuild + spec.Build);
        writer.Write(layout);
        writer.Write(part);
        Action<StateWriter> capture = isDivided ? run.Snapshots.CaptureDivided : run.Capture;
        capture(writer);
        return writer.Content;
    }

    /// <summary>Returns a reader for the serialized states, and drops this object's reference to them. Call it only
    /// once: the states are as large as the run, and must not stay in memory while the run continues.</summary>
    public StateReader TakeStates()
    {
        var reader = StateReader.Of(_states, Former);
        _states = ReadOnlySequence<byte>.Empty;
        return reader;
    }
}
