using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Monitors;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Hosting.Runs;

/// <summary>The result of a run, how it was executed, and the command that repeats it.</summary>
internal sealed record StoredRunResult(RunResult Result, HostSettings Settings, double WallSeconds, string Reproduce)
{
    /// <summary>Serializes the ending for the store: plain data, which every later version reads.</summary>
    /// <param name="layout">The id of the layout that describes <see cref="EndingData"/>.</param>
    public byte[] ToData(string layout) => EndingData.Of(this).ToBytes(layout);

    /// <summary>Reads what <see cref="ToData"/> or the first release wrote. A null layout means this version's layout.
    /// </summary>
    /// <exception cref="RunArchiveException">The data cannot be read.</exception>
    public static StoredRunResult OfData(Simulation simulation, ReadOnlyMemory<byte> data, FormerLayout? former)
    {
        try
        {
            return former is null
                ? Read(simulation, data)
                : EndingData.Find(data, former)?.ToEnding(simulation)
                    ?? Read(simulation with { FailureNoticedWithin = null }, new StateReader(data) { Former = former });
        }
        catch (InvalidOperationException e)
        {
            throw new RunArchiveException($"The run's ending cannot be read by this version: {e.Message}.", e);
        }
    }

    /// <summary>Serializes the ending with all readers of the run, for another process of this version.</summary>
    public byte[] ToBytes()
    {
        var writer = new StateWriter();
        writer.Write((int)Settings.Host);
        writer.Write(Settings.Workers);
        writer.Write(Settings.Regions);
        writer.Write(WallSeconds);
        writer.Write(Reproduce);
        Result.Capture(writer);
        return writer.ToArray();
    }

    /// <summary>Reads what another process of this version wrote with <see cref="ToBytes"/> or <see cref="ToData"/>.
    /// </summary>
    /// <exception cref="InvalidOperationException">The bytes belong to another simulation.</exception>
    public static StoredRunResult Read(Simulation simulation, ReadOnlyMemory<byte> bytes) =>
        EndingData.Find(bytes, null)?.ToEnding(simulation) ?? Read(simulation, new StateReader(bytes));

    private static StoredRunResult Read(Simulation simulation, StateReader reader)
    {
        var settings = new HostSettings((HostKind)reader.ReadInt32(), reader.ReadInt32(), reader.ReadInt32());
        double seconds = reader.ReadDouble();
        string reproduce = reader.ReadString()!;
        return new StoredRunResult(RunResult.Restore(simulation, reader), settings, seconds, reproduce);
    }
}

/// <summary>The stored form of a run's result, metrics, task records and host settings.</summary>
/// <remarks>Read by name: fields can be added, and renamed with <see cref="FormerNameAttribute"/>.</remarks>
internal sealed record EndingData(
    HostKind Host, int Workers, int Regions, double WallSeconds, string Reproduce, RunOutcome Outcome, Reason Reason,
    RunFailure? Failure, string Digest, SimTime SimulatedTime, long Events, long Messages, long Windows,
    SimDuration Lookahead, IReadOnlyList<KeyValuePair<string, double>> Metrics, IReadOnlyList<Violation> Violations,
    IReadOnlyList<string> Agents, IReadOnlyList<SquadSize> Squads, IReadOnlyList<TaskRecord> Tasks,
    IReadOnlyList<RunFile>? Files, IReadOnlyList<string>? Troubles = null, bool HasFailed = false,
    AuditReport? Audit = null, string? Objective = null, SimDuration? FailureNoticedWithin = null,
    bool HasAccrualDetector = false, bool HasSettings = false, IReadOnlyList<string>? Advice = null,
    IReadOnlyList<SquadSpec>? Supervisors = null, IReadOnlyList<NodePlacement>? Placements = null)
{
    /// <summary>The marker at the start of the data. The first release wrote the host kind there, which is never
    /// negative.</summary>
    private const int Mark = -1;

    public static EndingData Of(StoredRunResult ending)
    {
        (RunResult result, HostSettings settings, _, _) = ending;
        return new EndingData(
            settings.Host, settings.Workers, settings.Regions, ending.WallSeconds, ending.Reproduce, result.Outcome,
            result.Ending, result.Failure, result.Digest, result.SimulatedTime, result.Events, result.Messages,
            result.Windows, result.Simulation.Network.Lookahead, [.. result.Metrics.Values], result.Violations,
            result.AgentNames, SquadSize.Of(result.Simulation), [.. result.Ledger.Records],
            result.Reader<IFileSource>()?.Files(result.AgentNames),
            Shortfall.TroublesOf(result),
            Shortfall.IsFailure(result), result.Audit, result.Simulation.Objective,
            result.Simulation.FailureNoticedWithin, result.Simulation.HasAccrualDetector, HasSettings: true,
            [.. result.Readers.OfType<IAdviceSource>().SelectMany(r => r.Advice)], result.Simulation.Squads,
            settings.Placements?.ToArray());
    }

    /// <summary>The layout id of a serialized ending; null for empty data, and for an ending of the first release.
    /// </summary>
    public static string? LayoutOf(ReadOnlyMemory<byte> bytes)
    {
        var reader = new StateReader(bytes);
        return bytes.IsEmpty || reader.ReadInt32() != Mark ? null : reader.ReadString();
    }

    /// <summary>Reads what <see cref="ToBytes"/> wrote; null for empty data, and for an ending of the first release. A
    /// null layout means this version's layout.</summary>
    /// <exception cref="InvalidOperationException">The data cannot be read.</exception>
    public static EndingData? Find(ReadOnlyMemory<byte> bytes, FormerLayout? former)
    {
        var reader = new StateReader(bytes) { Former = former };
        if (bytes.IsEmpty || reader.ReadInt32() != Mark)
        {
            return null;
        }

        _ = reader.ReadString();
        return RecordTypes.Read(reader) as EndingData
            ?? throw new InvalidOperationException("it has fields that this version does not understand");
    }

    public byte[] ToBytes(string layout)
    {
        var writer = new StateWriter();
        writer.Write(Mark);
        writer.Write(layout);
        RecordTypes.Write(writer, this);
        return writer.ToArray();
    }

    public StoredRunResult ToEnding(Simulation simulation)
    {
        var metrics = new MetricSet();
        foreach ((string name, double value) in Metrics)
        {
            metrics.Set(name, value);
        }

        IRunReader[] readers =
        [
            TaskLedger.Of(Tasks), new KnownTroubles(Violations, Troubles ?? [], HasFailed, Advice ?? []),
            .. Files is null ? [] : (IRunReader[])[new KeptFiles(Files)],
        ];
        var result = new RunResult
        {
            Simulation = WithOwnSettings(simulation),
            Outcome = Outcome,
            Ending = Reason,
            Failure = Failure,
            Digest = Digest,
            SimulatedTime = SimulatedTime,
            Events = Events,
            Messages = Messages,
            Windows = Windows,
            Metrics = metrics,
            Readers = readers,
            AgentNames = Agents,
            Audit = Audit,
        };
        var settings = new HostSettings(Host, Workers, Regions) { Placements = Placements };
        return new StoredRunResult(result, settings, WallSeconds, Reproduce);
    }

    private Simulation WithOwnSettings(Simulation simulation)
    {
        if (!HasSettings)
        {
            // All versions that stored an audit but no settings derive the heartbeat as this version does, so their
            // FailureNoticedWithin is still right. If that derivation changes, clear the value for their runs too.
            return Audit is null ? simulation with { FailureNoticedWithin = null } : simulation;
        }

        return simulation with
        {
            Objective = Objective,
            FailureNoticedWithin = FailureNoticedWithin,
            HasAccrualDetector = HasAccrualDetector,
        };
    }

    /// <summary>The stored violations, problems and advice of a run, in place of the readers that reported them.
    /// </summary>
    private sealed record KnownTroubles(
        IReadOnlyList<Violation> Violations, IReadOnlyList<string> Troubles, bool HasFailed,
        IReadOnlyList<string> Advice) : IRunMonitor, ITroubleSource, IAdviceSource
    {
        public void OnEvent(in EventRecord record)
        {
        }
    }

    private sealed class KeptFiles(IReadOnlyList<RunFile> files) : IRunReader, IFileSource
    {
        public IReadOnlyList<RunFile> Files(IReadOnlyList<string> agentNames) => files;

        public void OnEvent(in EventRecord record)
        {
        }
    }
}

/// <summary>A squad's name and a number of consecutive agents in it: one entry of a run-length encoding.</summary>
internal readonly record struct SquadSize(string Squad, int Agents)
{
    /// <summary>The squads of a simulation's agents, in the order of the agents.</summary>
    public static IReadOnlyList<SquadSize> Of(Simulation simulation)
    {
        var squads = new List<SquadSize>();
        foreach (AgentBlueprint agent in simulation.Agents)
        {
            if (squads.Count > 0 && squads[^1].Squad == agent.Squad)
            {
                squads[^1] = squads[^1] with { Agents = squads[^1].Agents + 1 };
            }
            else
            {
                squads.Add(new SquadSize(agent.Squad, 1));
            }
        }

        return squads;
    }
}
