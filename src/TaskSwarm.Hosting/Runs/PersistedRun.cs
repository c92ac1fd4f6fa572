using System.Text.Json;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;

namespace TaskSwarm.Hosting.Runs;

/// <summary>A stored run with everything needed to replay it.</summary>
internal sealed class PersistedRun
{
    private readonly Lazy<RunScenarioSequence> _timeline;
    private readonly Lazy<Simulation> _simulation;
    private readonly Lazy<StoredRunResult?> _ending;
    private readonly bool _isForeign;

    /// <summary>Wraps a run's database record. The layouts of its windows and its ending are null if they equal this
    /// version's layout.</summary>
    public PersistedRun(
        RunRecord record, RunDescription description, ScenarioLoader loader, FormerLayout? former = null,
        FormerLayout? formerEnding = null, Lazy<RunScenarioSequence>? timeline = null)
    {
        Record = record;
        Description = description;
        Former = former;
        _isForeign = !loader.Knows(record.Kind);
        _timeline = timeline ?? TimelineOf(record, description, loader);
        _simulation = new Lazy<Simulation>(() =>
        {
            try
            {
                return WithStoredSquads(WithoutDefaults(Timeline.Last), formerEnding);
            }
            catch (RunArchiveException)
            {
                return loader.Describe(
                    PlaceholderSimulation.For(
                        record, description, EndingData.Find(record.Ending, formerEnding)));
            }
        });
        _ending = new Lazy<StoredRunResult?>(
            () => record.Ending.IsEmpty ? null : StoredRunResult.OfData(Simulation, record.Ending, formerEnding));
    }

    public RunRecord Record { get; }

    public RunDescription Description { get; }

    /// <summary>The serialization layout of the run's windows; null if it equals this version's layout.</summary>
    public FormerLayout? Former { get; }

    /// <summary>The run's scenarios (the initial one and one per fork), loaded as simulations.</summary>
    /// <exception cref="RunArchiveException">This program does not know the run's kind, or cannot load a scenario.
    /// </exception>
    public RunScenarioSequence Timeline => _timeline.Value;

    /// <summary>The run's last scenario as a simulation, for display; a placeholder if this program cannot load the
    /// scenario.</summary>
    public Simulation Simulation => _simulation.Value;

    /// <summary>Loads the scenarios of a run on first use.</summary>
    public static Lazy<RunScenarioSequence> TimelineOf(
        RunRecord record, RunDescription description, ScenarioLoader loader) =>
        new(() => loader.Knows(record.Kind)
            ? RunScenarioSequence.Of(description, loader)
            : throw new RunArchiveException($"Run {record.Id} is of kind {record.Kind}, which this program does not "
                + "know, so it cannot simulate it: use the program that stored it."));

    /// <summary>Decodes a window, optionally skipping its messages, which make up most of its data.</summary>
    /// <exception cref="RunArchiveException">The window contains events or messages of an unknown program, and the run
    /// has no description of their types.</exception>
    public WindowRecord Read(ReadOnlyMemory<byte> window, bool withMessages = true)
    {
        try
        {
            return WindowCodec.Read(window, Former, withMessages);
        }
        catch (InvalidOperationException e) when (_isForeign)
        {
            throw new RunArchiveException(
                $"The events of run {Record.Id} are those of the kind {Record.Kind}, which this program does not know, "
                + $"and version {Record.Version} did not describe them: use the program that stored the run.", e);
        }
    }

    /// <summary>Whether this run was started by the same version and build as <paramref name="other"/>, with the
    /// <see cref="ProgramData"/> that this program has now.</summary>
    public bool HasSameBuildAs(RunSpec other) =>
        Record.Version == other.Version && Description.Build == other.Build && !HasOtherData;

    /// <summary>Whether a build may use a snapshot of this run: it has written that, with the same data.</summary>
    public bool IsOwn(StoredSnapshot snapshot, string build) =>
        snapshot.Build == build + Timeline.DataUntil(snapshot.Part);

    /// <summary>Names the version or build that started this run, for a message of a process with the given version.
    /// </summary>
    public string DescribeBuildFor(string version)
    {
        if (Record.Version != version)
        {
            return $"version {Record.Version}";
        }

        return Description.Build == BuildId.Own.ToString() && HasOtherData
            ? "this program with other data"
            : "another build of this program";
    }

    public bool HasEvents => Record.Keep == RunKeep.Events;

    /// <summary>A sentence for users that says the run was stored without events; null if it has its events.</summary>
    public string? Gap => HasEvents
        ? null
        : $"Run {Record.Id} was stored without its events (--keep {Record.Keep.Word()}).";

    /// <summary>Whether the run has ended; otherwise it can be resumed.</summary>
    public bool HasEnded => Record.State is RunState.Completed or RunState.Failed;

    /// <summary>The run's result and summary; null if the run was interrupted before they were stored.</summary>
    /// <exception cref="RunArchiveException">The ending cannot be read.</exception>
    public StoredRunResult? Ending => _ending.Value;

    private bool HasOtherData => Description.Data is not null && Description.Data != Timeline.Data;

    /// <summary>For a swarm, replaces the loaded squads with the stored squads, because squads are defined in the
    /// program's code, which may have changed since the run.</summary>
    private Simulation WithStoredSquads(Simulation loaded, FormerLayout? formerEnding)
    {
        if (!loaded.HasSquadsInCode || EndingData.Find(Record.Ending, formerEnding)?.Supervisors is not { } stored)
        {
            return loaded;
        }

        return loaded with { Squads = [.. stored.UnionBy(loaded.Squads, static squad => squad.Name)] };
    }

    /// <summary>Removes the default strategy and objective that loading fills in, since the defaults may have changed.
    /// The run's actual values are in its database record and its ending, if they were stored at all.</summary>
    private Simulation WithoutDefaults(Simulation loaded)
    {
        using var scenario = JsonDocument.Parse(Description.Scenarios[^1].Document);
        bool statesObjective =
            StoredHistory.ValueAt(scenario.RootElement, "allocation.objective") is { ValueKind: JsonValueKind.Object };
        return loaded with { Strategy = Record.Strategy, Objective = statesObjective ? loaded.Objective : null };
    }
}

/// <summary>A request for a persisted run cannot be fulfilled. The message is for users.</summary>
internal class RunArchiveException(string message, Exception? innerException = null)
    : Exception(message, innerException);

/// <summary>Replaying a stored run with this program gives different results than those stored.</summary>
internal sealed class RunDiffersException(string message) : RunArchiveException(message);
