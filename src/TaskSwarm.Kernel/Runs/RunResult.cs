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

    /// <summary>How it ended.</summary>
    public required RunOutcome Outcome { get; init; }

    /// <summary>Why it ended, as display text.</summary>
    public required string EndReason { get; init; }

    /// <summary>The failure, if <see cref="Outcome"/> is <see cref="RunOutcome.Failed"/>.</summary>
    public RunFailure? Failure { get; init; }

    /// <summary>32 hexadecimal digits, equal exactly if the runs are.</summary>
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

    /// <summary>Writes everything except the simulation: with the scenario, the result can be shown without repeating
    /// the run.</summary>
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
    /// <exception cref="InvalidOperationException">The bytes are of another simulation.</exception>
    public static RunResult Restore(Simulation simulation, StateReader reader)
    {
        RunResult result = reader.Former?.Read<RunResult>(reader) ?? ObjectCodec<RunResult>.Read(reader);
        IReadOnlyList<string> spawned = reader.Read<IReadOnlyList<string>>();
        IRunReader[] readers = RunCore.ReadersOf(simulation);
        int count = reader.ReadInt32();
        if (count != readers.Length && reader.Former is null)
        {
            throw new InvalidOperationException($"the result has {count} readers, the scenario has {readers.Length}");
        }

        RunCore.RestoreReaders(reader, readers);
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
        EndReason = Readers.OfType<RunAudit>().Aggregate(EndReason, (reason, audit) => audit.TrueEndReason(reason)),
    };
}

/// <summary>How a run ended.</summary>
public enum RunOutcome
{
    /// <summary>It reached its regular end.</summary>
    Completed,

    /// <summary>A bug in an agent, or a failure escalated above the top squad, stopped it.</summary>
    Failed,

    /// <summary>The user stopped it.</summary>
    Interrupted,
}

/// <summary>The error that stopped a run: an exception in an agent's reaction, or a violated kernel rule.</summary>
/// <param name="Agent">The agent's name.</param>
/// <param name="Time">Simulated time.</param>
/// <param name="Event">The event being handled.</param>
/// <param name="Message">The error in one line.</param>
/// <param name="Seed">The scenario's seed, to reproduce it.</param>
/// <param name="Details">The exception in full, for the log file.</param>
public sealed record RunFailure(string Agent, SimTime Time, string Event, string Message, ulong Seed, string Details);

/// <summary>Progress of a run. Updated by the run between windows; may be read from any thread.</summary>
public sealed class RunProgress
{
    private long _now;
    private long _events;
    private long _windows;
    private long _failures;
    private long _tasksDone;
    private long _tasks;

    /// <summary>Simulated time up to which everything is committed.</summary>
    public SimTime Now => new(Volatile.Read(ref _now));

    /// <summary>Events handled so far.</summary>
    public long Events => Volatile.Read(ref _events);

    /// <summary>Windows so far.</summary>
    public long Windows => Volatile.Read(ref _windows);

    /// <summary>Crashes so far.</summary>
    public long Failures => Volatile.Read(ref _failures);

    /// <summary>Tasks done so far.</summary>
    public long TasksDone => Volatile.Read(ref _tasksDone);

    /// <summary>Tasks known so far.</summary>
    public long Tasks => Volatile.Read(ref _tasks);

    /// <summary>The planning of routes that is under way; null if there is none.</summary>
    internal PlanningProgress? Planning { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }

    /// <summary>Sets the properties of the same names, for a run that is executed elsewhere.</summary>
    public void Show(SimTime now, long events, long windows, long tasks, long tasksDone, long failures)
    {
        Advance(now, events, windows);
        SetTasks(tasks, tasksDone);
        Volatile.Write(ref _failures, failures);
    }

    internal void Advance(SimTime now, long events, long windows)
    {
        Volatile.Write(ref _now, now.Micros);
        Volatile.Write(ref _events, events);
        Volatile.Write(ref _windows, windows);
    }

    internal void CountFailure() => Volatile.Write(ref _failures, _failures + 1);

    internal void SetTasks(long total, long done)
    {
        Volatile.Write(ref _tasks, total);
        Volatile.Write(ref _tasksDone, done);
    }
}
