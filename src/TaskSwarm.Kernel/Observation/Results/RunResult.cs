using System.ComponentModel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Monitors;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Runs;

/// <summary>The result of a run.</summary>
public sealed record RunResult
{
    /// <summary>The simulation.</summary>
    [Transient]
    public required Simulation Simulation { get; init; }

    /// <summary>How the run ended.</summary>
    public required RunOutcome Outcome { get; init; }

    /// <summary>Why the run ended.</summary>
    public required Reason Ending { get; init; }

    /// <summary><see cref="Ending"/> in words, for display.</summary>
    public string EndReason => Ending.Text;

    /// <summary>The failure, if <see cref="Outcome"/> is <see cref="RunOutcome.Failed"/>.</summary>
    public RunFailure? Failure { get; init; }

    /// <summary>A hash of the run's events, as 32 hexadecimal digits; two runs have equal digests exactly if their
    /// events are equal.</summary>
    public required string Digest { get; init; }

    /// <summary>Simulated time reached.</summary>
    public required SimTime SimulatedTime { get; init; }

    /// <summary>Number of agents, including spawned and stopped ones.</summary>
    public int Agents => AgentNames.Count;

    /// <summary>Events handled: messages, timers and the kernel's own.</summary>
    public required long Events { get; init; }

    /// <summary>Messages sent through the network.</summary>
    public required long Messages { get; init; }

    /// <summary>Number of windows.</summary>
    public required long Windows { get; init; }

    /// <summary>The life cycle of every task.</summary>
    public TaskLedger Ledger => (TaskLedger)Readers[0];

    /// <summary>The metrics.</summary>
    public required MetricSet Metrics { get; init; }

    /// <summary>The readers of the run, for results other than metrics: plans, plots, ledgers.</summary>
    [Transient]
    public required IReadOnlyList<IRunReader> Readers { get; init; }

    /// <summary>Violations found by monitors, those of the task ledger first; empty in a correct run.</summary>
    public IReadOnlyList<Violation> Violations => [.. Readers.OfType<IRunMonitor>().SelectMany(m => m.Violations)];

    /// <summary>Every agent's name, by number.</summary>
    [Transient]
    public required IReadOnlyList<string> AgentNames { get; init; }

    /// <summary>What the audit found; null if the run has not reached its end, or its version had no audit.</summary>
    [Transient]
    internal AuditReport? Audit { get; init; }

    /// <summary>The first reader of a type, or null.</summary>
    public T? Reader<T>()
        where T : class
        => Readers.OfType<T>().FirstOrDefault();

    /// <summary>Serialises the result without its simulation. Together with the scenario, the data suffices to show the
    /// result without repeating the run.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public void Capture(StateWriter writer)
    {
        ObjectCodec<RunResult>.Write(writer, this);
        FieldCodec<IReadOnlyList<string>>.Write(writer, [.. AgentNames.Skip(Simulation.Agents.Count)]);
        writer.Write(Readers.Count);
        foreach (IRunReader reader in Readers)
        {
            AgentState.Write(writer, reader);
        }
    }

    /// <summary>Reads what <see cref="Capture"/> wrote.</summary>
    /// <exception cref="InvalidOperationException">The data was written for another simulation.</exception>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static RunResult Restore(Simulation simulation, StateReader reader)
    {
        RunResult result = reader.Former?.Read<RunResult>(reader) ?? ObjectCodec<RunResult>.Read(reader);
        IReadOnlyList<string> spawned = reader.Read<IReadOnlyList<string>>();
        IRunReader[] readers = RunResultBuilder.ReadersOf(simulation);
        int count = reader.ReadInt32();
        if (count != readers.Length && reader.Former is null)
        {
            throw new InvalidOperationException($"the result has {count} readers, the scenario has {readers.Length}");
        }

        RunSnapshotSerializer.RestoreReaders(reader, readers);
        result = result with
        {
            Simulation = simulation,
            Readers = readers,
            AgentNames = [.. simulation.Agents.Select(a => a.Name), .. spawned],
        };
        return reader.Former is null ? result.Audited() : result;
    }

    internal RunResult Audited() => this with
    {
        Audit = AuditReport.Of(this),
        Ending = Readers.OfType<RunAudit>().Aggregate(Ending, (ending, audit) => audit.TrueEnding(ending)),
    };
}
