using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Answers;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Hosting.Runs;

/// <summary>A run's consecutive scenarios (the initial one and one per fork) as simulations, for replaying the run.
/// </summary>
internal sealed class RunScenarioSequence(
    IReadOnlyList<(SimTime From, Simulation Simulation)> parts, ScenarioLoader loader)
{
    private readonly Lazy<string[]> _data =
        new(() => [.. parts.Select(part => ProgramData.HashOf(part.Simulation, loader))]);

    public Simulation Last => parts[^1].Simulation;

    /// <summary>The scenario that the run started with.</summary>
    public Simulation First => parts[0].Simulation;

    /// <summary>Whether an external program holds part of the agents' state, so that the run cannot be restored from a
    /// snapshot.</summary>
    public bool HasOutsideState => parts.Any(static part => part.Simulation.HasOutsideState);

    /// <inheritdoc cref="ScenarioResult.HasClockDurations"/>
    public bool HasClockDurations { get; private init; }

    /// <summary>The <see cref="ProgramData"/> of all scenarios; null for a shipped kind.</summary>
    public string? Data => DataUntil(parts.Count - 1) is { Length: > 0 } data ? data : null;

    private Problem? LoadProblem { get; init; }

    /// <summary>Creates the simulations of a stored run.</summary>
    /// <exception cref="RunArchiveException">A scenario cannot be loaded by this version.</exception>
    public static RunScenarioSequence Of(RunDescription description, ScenarioLoader loader)
    {
        ScenarioResult[] loaded = [.. description.Scenarios.Select(
            s => loader.LoadText(description.File, s.Document, ScenarioOverrides.Stored, s.StoredFiles()))];
        List<(SimTime From, Simulation Simulation)> all = [];
        foreach ((ScenarioSegment segment, Simulation next) in description.Scenarios.Zip(loaded.Select(SimulationOf)))
        {
            all.Add((segment.From, all.Count == 0 ? next : AsFork(next, all[^1].Simulation, segment)));
        }

        return new RunScenarioSequence(all, loader)
        {
            LoadProblem = loaded.SelectMany(result => result.Problems).FirstOrDefault(),
            HasClockDurations = loaded.Any(result => result.HasClockDurations),
        };
    }

    /// <summary>Checks that the run can be simulated, and not only read.</summary>
    /// <exception cref="RunArchiveException">A file that the scenario refers to is missing.</exception>
    public void RequireFiles()
    {
        if (LoadProblem is not null)
        {
            throw new RunArchiveException($"The run can be read, but not simulated again: {LoadProblem}");
        }
    }

    /// <summary>The timeline of a run without forks.</summary>
    public static RunScenarioSequence Of(Simulation simulation, ScenarioLoader loader) =>
        new([(SimTime.Zero, simulation)], loader);

    /// <summary>The <see cref="ProgramData"/> of the scenarios up to an index, on which a snapshot there depends.
    /// </summary>
    public string DataUntil(int part) => string.Concat(_data.Value.Take(part + 1));

    /// <summary>Replays the run up to the start of its last scenario, from the run's start or from a snapshot.
    /// <paramref name="recorder"/> creates the recorder for each scenario index. Cancellation stops the run between two
    /// windows.</summary>
    /// <returns>The run, ready for a host.</returns>
    /// <exception cref="RunArchiveException">A fork's change is not compatible with the run.</exception>
    public RunCore Open(
        ReplayData past, int regions, Func<int, IRunRecorder> recorder, AnswerGateway gateway,
        CancellationToken cancellation, bool isDivided = false)
    {
        RequireFiles();
        int part = past.Snapshot?.Part ?? 0;
        RunCore run = past.Snapshot is StoredSnapshot snapshot
            ? Reading(snapshot, reader => RunCore.Restore(parts[part].Simulation, RegionsOf(part, regions), reader))
            : RunCore.AtStart(parts[0].Simulation, RegionsOf(0, regions), isDivided && parts.Count == 1);
        run.Recorder = recorder(part);
        run.Gateway = gateway;
        run.Tap = past.Tap;
        run.RepeatInputs(past.Inputs);
        while (part < parts.Count - 1)
        {
            SimTime from = parts[part + 1].From;
            run.Stopping = cancellation;
            while (run.NextEvent < from && run.TryOpenWindow(out Window window)
                && !cancellation.IsCancellationRequested)
            {
                SequentialHost.Step(run, window);
                run.Recorder.HoldUntilReady();
            }

            if (cancellation.IsCancellationRequested || run.IsWindowDropped)
            {
                return run;
            }

            run = Branch(run, ++part, RegionsOf(part, regions), from);
            run.Recorder = recorder(part);
            run.Gateway = gateway;
            run.Tap = past.Tap;
        }

        return run;
    }

    /// <summary>Only the last scenario is partitioned into regions; the others run sequentially.</summary>
    private int RegionsOf(int part, int regions) => part == parts.Count - 1 ? regions : 1;

    /// <summary>A run's result at a snapshot.</summary>
    /// <exception cref="RunArchiveException">The snapshot belongs to another scenario.</exception>
    public RunResult ResultAt(StoredSnapshot snapshot) =>
        Reading(snapshot, reader => RunCore.ResultAt(parts[snapshot.Part].Simulation, reader));

    private static T Reading<T>(StoredSnapshot snapshot, Func<StateReader, T> read)
    {
        try
        {
            return read(snapshot.TakeStates());
        }
        catch (InvalidOperationException e)
        {
            throw new RunArchiveException($"The snapshot does not match the scenario: {e.Message}", e);
        }
    }

    private RunCore Branch(RunCore run, int part, int regions, SimTime from)
    {
        if (!run.CanCapture)
        {
            throw new RunArchiveException(run.Cells.Count == run.Simulation.Agents.Count
                ? $"The run is over at {run.Now}: nothing can change at {from}."
                : $"The run has spawned agents before {from}, and such runs cannot be forked.");
        }

        try
        {
            return run.Branch(parts[part].Simulation, regions, from);
        }
        catch (InvalidOperationException e)
        {
            string at = SimTimeFormatter.Of(run.Simulation).LabelOf(from);
            throw new RunArchiveException($"The change cannot be made at {at}: {e.Message}.", e);
        }
    }

    private static Simulation SimulationOf(ScenarioResult loaded) =>
        loaded.Simulation ?? loaded.ForReading ?? throw new RunArchiveException(
            $"The run's scenario cannot be loaded by this version: {loaded.Problems[0]}. "
            + "If your own program stored the run, open the run with that program.");

    private static Simulation AsFork(Simulation next, Simulation parent, ScenarioSegment segment)
    {
        ulong change = StableHash.Combine(StableHash.Of(segment.Document), (ulong)segment.From.Micros);
        return next.After(parent, segment.From) with { ForkKey = StableHash.Combine(parent.ForkKey, change) };
    }
}
