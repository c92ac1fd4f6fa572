using System.Text.Json;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Hosting.Runs;

/// <summary>The committed windows of a run, which can be read repeatedly.</summary>
internal interface IRunHistory
{
    RunMetadata Facts { get; }

    /// <summary>The windows that overlap an interval of simulated time, its end included, in order; windows without
    /// events may be omitted.</summary>
    IEnumerable<WindowRecord> Windows(SimTime from, SimTime to);

    /// <summary>The domain events of all windows, in order.</summary>
    IEnumerable<EventRecord> Events() => Windows(SimTime.Zero, SimTime.Never).SelectMany(window => window.Events);
}

/// <summary>The metadata of a run: everything except its events.</summary>
internal sealed record RunMetadata
{
    public required string Name { get; init; }

    public required Simulation Simulation { get; init; }

    /// <summary>Every agent's name, by number; for a run that has not ended, only the agents at its start.</summary>
    public required IReadOnlyList<string> AgentNames { get; init; }

    public required SimTime SimulatedTime { get; init; }

    public Reason Ending { get; init; }

    /// <summary>The unit of the run's bids, such as <c>s</c>; empty if they have none.</summary>
    public string BidUnit => field ??= Simulation.Vocabulary.BidUnit(Simulation);

    /// <summary>Whether the run is still executing; <see cref="SimulatedTime"/> is then the end of its last committed
    /// epoch.</summary>
    public bool IsRunning { get; init; }

    /// <summary>Whether the run has completed or failed; false if it was only interrupted.</summary>
    public bool IsOver { get; init; }

    /// <summary>The metrics by name; empty if the run has not ended.</summary>
    public IReadOnlyDictionary<string, double> Metrics { get; init; } = new SortedDictionary<string, double>();

    /// <inheritdoc cref="RunResult.Audit"/>
    public AuditReport? Audit { get; init; }

    /// <summary>Digest of the run: equal exactly for equal runs; empty if the run has not ended.</summary>
    public string Digest { get; init; } = "";

    public bool HasEvents { get; init; } = true;

    /// <summary>The parent and the changes from which this run was forked; null if the run is not a fork.</summary>
    public RunFork? Fork { get; init; }

    /// <summary>Looks up the name under which a task was announced, which may not be in the scenario; returns null for
    /// an unknown task.</summary>
    public Func<TaskId, string?> AnnouncedName { get; init; } = static _ => null;

    public static RunMetadata Of(string name, RunResult result) => new()
    {
        Name = name,
        Simulation = result.Simulation,
        AgentNames = result.AgentNames,
        SimulatedTime = result.SimulatedTime,
        Ending = result.Ending,
        IsOver = result.Outcome != RunOutcome.Interrupted,
        Metrics = result.Metrics.Values,
        Digest = result.Digest,
        Audit = result.Audit,
        AnnouncedName = task => result.Ledger.Find(task)?.Name,
    };

    /// <summary>The metadata of a stored run, which may be interrupted.</summary>
    /// <exception cref="RunArchiveException">This version cannot load the run's scenario or read its ending.
    /// </exception>
    public static RunMetadata Of(PersistedRun run) => run.Ending is StoredRunResult ending
        ? Of(run.Record.Id, ending.Result)
        : new RunMetadata
        {
            Name = run.Record.Id,
            Simulation = run.Simulation,
            AgentNames = [.. run.Simulation.Agents.Select(a => a.Name)],
            SimulatedTime = new SimTime(run.Record.SimulatedMicros),
            Ending = new CommonEnding.CutOff(),
        };

    /// <summary>An agent's name, or its number after <c>#</c>.</summary>
    public string NameOf(AgentId agent) =>
        (uint)agent.Index < (uint)AgentNames.Count ? AgentNames[agent.Index] : agent.ToString();

    /// <summary>A task's display name: the announced name for a task with a generated number, otherwise the name in the
    /// scenario, and the number as a fallback.</summary>
    public string NameOf(TaskId task) =>
        (TaskTree.IsGenerated(task) ? AnnouncedName(task) : null) ?? Simulation.Facts?.NameOf(task) ?? task.ToString();
}

/// <summary>How a run forked from its parent.</summary>
internal sealed record RunFork(string Parent, SimTime At, IReadOnlyList<ForkChange> Changes);

/// <summary>A setting that a fork changed, such as <c>network.loss</c>, with its old and new value as written; a value
/// is null if it was not set.</summary>
internal sealed record ForkChange(string Path, string? Before, string? After);

internal sealed class StoredHistory(RunArchive archive, PersistedRun run) : IRunHistory
{
    public RunMetadata Facts { get; } = RunMetadata.Of(run) with
    {
        HasEvents = run.HasEvents,
        Fork = ForkOf(run),
    };

    public IEnumerable<WindowRecord> Windows(SimTime from, SimTime to)
    {
        long period = run.Description.SampleMicros;
        return archive.WindowsAsync(run, from, to).ToBlockingEnumerable().Select(
            window => window with { BodiesAt = new SimTime(window.Window.End.Micros / period * period) });
    }

    public IEnumerable<EventRecord> Events() => archive.Events(run);

    private static RunFork? ForkOf(PersistedRun run)
    {
        if (run.Description.Scenarios is not [.., var parent, var fork])
        {
            return null;
        }

        using var before = JsonDocument.Parse(parent.Document);
        ForkChange ChangeOf(string[] sides) =>
            new(sides[0], ValueAt(before.RootElement, sides[0])?.ToString(), sides[^1]);
        return new(run.Record.Parent ?? "", fork.From, [.. fork.Changes.Select(c => ChangeOf(c.Split('=', 2)))]);
    }

    /// <summary>The value at a path such as <c>faults[0].at</c>, as written; null if there is none.</summary>
    public static JsonElement? ValueAt(JsonElement at, string path)
    {
        foreach (string part in path.Replace("[", ".[", StringComparison.Ordinal).Split('.'))
        {
            if (part.StartsWith('[') && part.EndsWith(']') && at.ValueKind == JsonValueKind.Array
                && int.TryParse(part[1..^1], out int index) && index >= 0 && index < at.GetArrayLength())
            {
                at = at[index];
            }
            else if (at.ValueKind != JsonValueKind.Object || !at.TryGetProperty(part, out at))
            {
                return null;
            }
        }

        return at;
    }
}

/// <summary>A part of a run's history, which stops being read when nobody waits for it any more.</summary>
internal sealed record RunSoFar(IRunHistory Run, RunMetadata Facts, CancellationToken Cancellation) : IRunHistory
{
    /// <summary>The interval within which its windows end.</summary>
    public (SimTime From, SimTime Until) Part { get; init; } = (SimTime.Zero, SimTime.Never);

    public IEnumerable<WindowRecord> Windows(SimTime from, SimTime to) =>
        Run.Windows(SimTime.Max(from, Part.From), to).TakeWhile(window =>
        {
            Cancellation.ThrowIfCancellationRequested();
            return window.Window.End <= Part.Until;
        });
}
