using System.Diagnostics;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;

namespace TaskSwarm.Hosting.Runs;

/// <summary>The runs of a store: executes new ones; shows, verifies, resumes and forks stored ones.</summary>
/// <param name="store">The store.</param>
/// <param name="loader">Loads scenarios.</param>
/// <param name="service">Executes runs.</param>
/// <param name="settings">How often to commit.</param>
internal sealed partial class RunArchive(
    RunStore store, ScenarioLoader loader, RunService service, StorageSettings? settings = null)
{
    private readonly StorageSettings _settings = settings ?? new StorageSettings();

    /// <summary>The store.</summary>
    public RunStore Store => store;

    /// <summary>The command line's word for how much of a run is stored.</summary>
    public static string Word(RunKeep keep) => keep switch
    {
        RunKeep.Snapshots => "snapshots",
        RunKeep.Summary => "summary",
        _ => "events",
    };

    /// <summary>Executes and stores a run of a scenario.</summary>
    /// <param name="loaded">The scenario, loaded without errors.</param>
    /// <param name="request">The options of the run.</param>
    /// <exception cref="StoreException">The store could not create the run.</exception>
    public async Task<RecordedRun> RunAsync(ScenarioResult loaded, RunRequest request)
    {
        Simulation simulation = loaded.Simulation!;
        RunDescription description = LaidOutNow(simulation.Kind, new RunDescription(
            request.File, "", Sampling.Of(simulation).Period.Micros,
            [new ScenarioSegment(0, loaded.Document, loaded.Companions, [])]));
        return await MakeAsync(
            CreateAsync(() => DraftOf(loaded, description, request)), request.Keep, 0, description,
            RunTimeline.Of(simulation), null, RunPast.None, request);
    }

    /// <summary>Resumes an interrupted run. If another version has begun it and this one decides otherwise, or stores
    /// its events otherwise, the run is made anew from its start, as another one.</summary>
    /// <param name="run">The run.</param>
    /// <param name="request">The options; the file and how much is stored are taken from the run.</param>
    /// <exception cref="StoreException">The store could not read or write the run.</exception>
    /// <exception cref="RunArchiveException">The stored run is not the one that the same version makes.</exception>
    public async Task<RecordedRun> ResumeAsync(PersistedRun run, RunRequest request)
    {
        if (!MayAppend(run))
        {
            return await RemakeAsync(run, request, "stores events otherwise than");
        }

        RunWriter writer = await store.ContinueAsync(run.Record.Id, request.Cancellation);
        try
        {
            StoredState? snapshot = writer.LastEpoch == 0
                ? null
                : await LatestStateAsync(run, run.Record, long.MaxValue, request);
            RunPast known = await PastAsync(run, run.Record.Id, snapshot, long.MaxValue, request.Cancellation);
            return await MakeAsync(
                Task.FromResult(writer), writer.Run.Keep, writer.LastEpoch, run.Description, run.Timeline, snapshot,
                known with { IsResumed = true }, request);
        }
        catch (RunDiffersException) when (run.Record.Version != request.Version)
        {
            // The run is released first, so that it stays as it is.
        }
        finally
        {
            await writer.DisposeAsync();
        }

        return await RemakeAsync(run, request, "decides otherwise than");
    }

    /// <summary>The scenario of a fork, or its problems.</summary>
    /// <param name="parent">The run to fork.</param>
    /// <param name="at">The time of the fork.</param>
    /// <param name="changes">The changes to the scenario.</param>
    /// <exception cref="RunArchiveException">The run has ended by then.</exception>
    public ScenarioResult ForkedScenario(PersistedRun parent, SimTime at, ScenarioOverrides changes)
    {
        if (at > parent.Timeline.Last.End)
        {
            throw new RunArchiveException(
                $"The run ends at {parent.Timeline.Last.End}; --at {at} lies behind that.");
        }

        ScenarioSegment last = PastOf(parent, at)[^1];
        return loader.LoadText(
            parent.Description.File, last.Document, changes with { IsFork = true, ForkedAt = at }, last.Companions);
    }

    /// <summary>Forks a run: the new run shares its past, and continues with a changed scenario.</summary>
    /// <param name="parent">The run to fork.</param>
    /// <param name="at">The time of the fork.</param>
    /// <param name="changes">The changes to the scenario; errors are returned with the result.</param>
    /// <param name="request">The options of the run.</param>
    /// <returns>The run, or the problems of the changed scenario.</returns>
    /// <exception cref="StoreException">The store could not read or write the run.</exception>
    /// <exception cref="RunArchiveException">The changes are not compatible with the run.</exception>
    public async Task<(RecordedRun? Run, ScenarioResult Scenario)> ForkAsync(
        PersistedRun parent, SimTime at, ScenarioOverrides changes, RunRequest request)
    {
        ScenarioResult changed = ForkedScenario(parent, at, changes);
        if (changed.Simulation is null)
        {
            return (null, changed);
        }

        var next = new ScenarioSegment(at.Micros, changed.Document, changed.Companions, changes.Set);
        RunDescription description = parent.Description with { Scenarios = [.. PastOf(parent, at), next] };
        if (!MayAppend(parent))
        {
            return (await ForkFromStartAsync(parent, changed, description, request), changed);
        }

        (RunRecord shared, long epoch) = await SharedAsync(parent.Record, at, request.Cancellation);
        RunDraft draft = DraftOf(changed, description, request) with
        {
            Keep = parent.Record.Keep,
            Parent = shared.Id,
            ForkEpoch = epoch,
        };
        var timeline = RunTimeline.Of(description, loader);
        StoredState? snapshot = epoch == 0 ? null : await LatestStateAsync(parent, shared, at.Micros, request);
        if (snapshot is not null && snapshot.Epoch > epoch)
        {
            snapshot = null;
        }

        RunPast known = await PastAsync(parent, shared.Id, snapshot, epoch, request.Cancellation);
        Task<RunWriter> creating = CreateAsync(() => draft);
        try
        {
            return (
                await MakeAsync(creating, draft.Keep, epoch, description, timeline, snapshot, known, request),
                changed);
        }
        catch (RunArchiveException e)
        {
            await DiscardAsync(creating);
            if (e is not RunDiffersException || parent.Record.Version == request.Version)
            {
                throw;
            }
        }

        return (await ForkFromStartAsync(parent, changed, description, request), changed);
    }

    /// <summary>Forks a run without sharing epochs, since this version makes other ones.</summary>
    private async Task<RecordedRun> ForkFromStartAsync(
        PersistedRun parent, ScenarioResult changed, RunDescription description, RunRequest request)
    {
        request.Notice($"Run {parent.Record.Id} was stored by version {parent.Record.Version}, which this version "
            + "cannot go on from: the fork is simulated from its start.");
        RunDescription described = LaidOutNow(parent.Record.Kind, description);
        return await MakeAsync(
            CreateAsync(() => DraftOf(changed, described, request) with
            {
                Keep = parent.Record.Keep,
                Parent = parent.Record.Id,
            }),
            parent.Record.Keep, 0, described, RunTimeline.Of(described, loader), null,
            await InputsAsync(parent, request.Cancellation), request);
    }

    /// <summary>Makes a run of another version anew, and leaves the stored one as it is.</summary>
    private async Task<RecordedRun> RemakeAsync(PersistedRun run, RunRequest request, string how)
    {
        string id = RunStore.NewId();
        request.Notice($"Version {request.Version} {how} version {run.Record.Version}, which began run "
            + $"{run.Record.Id}: it is made anew from its start, as run {id}.");
        RunDescription description = LaidOutNow(run.Record.Kind, run.Description);
        return await MakeAsync(
            CreateAsync(() => DraftOf(
                run.Timeline.Last, run.Record.ScenarioHash, description,
                request with { Id = id, Keep = run.Record.Keep })),
            run.Record.Keep, 0, description, run.Timeline, null, await InputsAsync(run, request.Cancellation),
            request with { Reproduce = request.Reproduce.Replace(run.Record.Id, id, StringComparison.Ordinal) });
    }

    /// <summary>Whether windows of this version can follow those of a stored run.</summary>
    private bool MayAppend(PersistedRun run) =>
        run.Former?.Suits(StoredLayout.OfRecords(loader.AssemblyOf(run.Record.Kind))) != false;

    /// <summary>The latest snapshot from which this version's agents can go on; null for the start of the
    /// run.</summary>
    private async Task<StoredState?> LatestStateAsync(
        PersistedRun run, RunRecord holder, long atOrBeforeMicros, RunRequest request)
    {
        StoredState? state = await BeforeAsync(atOrBeforeMicros);
        bool hasAny = state is not null;
        while (state is { SuitsAgents: false })
        {
            // This version may have saved an earlier one while it repeated the run.
            state = await BeforeAsync(state.Until.Micros - 1);
        }

        if (hasAny && state is null)
        {
            request.Notice($"The agents' states in run {holder.Id} are those of version {run.Record.Version}: it is "
                + "simulated again from its start.");
        }

        return state;

        Task<StoredState?> BeforeAsync(long micros) =>
            StateBeforeAsync(run, holder.Id, micros, skipCorrupt: true, request.Cancellation);
    }

    private RunDescription LaidOutNow(string kind, RunDescription description) => description with
    {
        Layout = RunLayouts.OfWindows(loader.AssemblyOf(kind)).Id,
        Format = RunDescription.NamesLayout,
    };

    private ReadOnlyMemory<byte> LayoutOfWindows(string kind) =>
        RunLayouts.Pack(RunLayouts.OfWindows(loader.AssemblyOf(kind)));

    /// <summary>Deletes a newly created run that turned out to be impossible.</summary>
    private async Task DiscardAsync(Task<RunWriter> creating)
    {
        try
        {
            await store.DeleteAsync((await creating).RunId);
        }
        catch (StoreException)
        {
            // Report only why the run is impossible.
        }
    }

    private static ScenarioSegment[] PastOf(PersistedRun parent, SimTime at) =>
        [.. parent.Description.Scenarios.Where((s, i) => i == 0 || s.From < at)];

    private RunDraft DraftOf(ScenarioResult loaded, RunDescription description, RunRequest request) =>
        DraftOf(loaded.Simulation!, loaded.Hash, description, request);

    private RunDraft DraftOf(
        Simulation simulation, string scenarioHash, RunDescription description, RunRequest request) => new()
        {
            Id = request.Id,
            Scenario = simulation.Name,
            Kind = simulation.Kind,
            Strategy = simulation.Strategy,
            Seed = simulation.Seed,
            ScenarioHash = scenarioHash,
            Version = request.Version,
            Keep = request.Keep,
            Description = description.ToBytes(),
            LayoutId = description.Format < RunDescription.NamesLayout ? "" : description.Layout,
            Layout = () => LayoutOfWindows(simulation.Kind),
        };

    /// <summary>Creates the run in the store while the simulation starts: neither waits for the other.</summary>
    private Task<RunWriter> CreateAsync(Func<RunDraft> draft) =>
        Task.Run(() => store.CreateAsync(draft(), CancellationToken.None));

    private async Task<RecordedRun> MakeAsync(
        Task<RunWriter> creating, RunKeep keep, long lastEpoch, RunDescription description, RunTimeline timeline,
        StoredState? snapshot, RunPast known, RunRequest request)
    {
        await LeaveStackOf(snapshot);
        long begun = Stopwatch.GetTimestamp();
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(request.Cancellation);
        var recorder = new StoreRecorder(
            creating, loader.AssemblyOf(timeline.Last.Kind), keep, lastEpoch, description.Sampling, _settings,
            known, snapshot?.Until ?? SimTime.Zero, stop.Cancel)
        {
            Notice = request.Notice,
        };
        RunResult result;
        try
        {
            RunCore run = timeline.Open(
                snapshot, request.Host.FirstRegions,
                part =>
                {
                    recorder.Part = part;
                    return recorder;
                },
                known.Inputs, stop.Token);
            result = service.Carry(run, request.Host, request.Started, stop.Token);
        }
        catch
        {
            await (await creating).DisposeAsync();
            throw;
        }

        await recorder.FlushAsync();
        RunWriter created;
        try
        {
            created = await creating;
        }
        catch (StoreUnavailableException unavailable) when (result.Outcome != RunOutcome.Interrupted)
        {
            // The store was never available, but the result must not be lost.
            return new RecordedRun(null, result, Stopwatch.GetElapsedTime(begun), unavailable);
        }

        await using RunWriter writer = created;
        if (recorder.Mismatch is long window)
        {
            throw new RunDiffersException(
                $"Run {writer.RunId} cannot go on: up to window {window} this program makes another run than the one "
                + $"that is stored, which version {writer.Run.Version} wrote. 'replay {writer.RunId} --verify' names "
                + "the first difference.");
        }

        if (recorder.Failure is StoreException trouble)
        {
            return new RecordedRun(writer.RunId, result, Stopwatch.GetElapsedTime(begun), trouble);
        }

        return await CompleteAsync(writer, result, request, Stopwatch.GetElapsedTime(begun));
    }

    private async Task<RecordedRun> CompleteAsync(
        RunWriter writer, RunResult result, RunRequest request, TimeSpan wall)
    {
        var ending = new StoredEnding(result, request.Host, wall.TotalSeconds, request.Reproduce);
        RunState state = result.Outcome switch
        {
            RunOutcome.Failed => RunState.Failed,
            RunOutcome.Interrupted => RunState.Interrupted,
            _ => Shortfall.IsFailure(result) ? RunState.Failed : RunState.Completed,
        };
        string kind = result.Simulation.Kind;
        string layout = RunLayouts.OfWindows(loader.AssemblyOf(kind)).Id;
        try
        {
            await writer.KeepLayoutAsync(layout, () => LayoutOfWindows(kind));
            await writer.CompleteAsync(new RunEnding(
                state, result.Digest, result.Events, result.SimulatedTime.Micros, ending.ToData(layout)));
            return new RecordedRun(writer.RunId, result, wall, null);
        }
        catch (StoreException trouble)
        {
            return new RecordedRun(writer.RunId, result, wall, trouble);
        }
        catch (OverflowException e)
        {
            return new RecordedRun(writer.RunId, result, wall, new StoreException(
                $"The result of run {writer.RunId} is larger than 2 GB, the most that can be stored. Its epochs and "
                + "snapshots are stored.", e));
        }
    }

    /// <summary>The inputs of a run that is made anew from its start.</summary>
    private async Task<RunPast> InputsAsync(PersistedRun run, CancellationToken cancellation) =>
        new([], (await PastAsync(run, run.Record.Id, null, long.MaxValue, cancellation)).Inputs);

    /// <summary>The epochs and inputs that are stored after a snapshot.</summary>
    private async Task<RunPast> PastAsync(
        PersistedRun run, string holder, StoredState? snapshot, long lastEpoch, CancellationToken cancellation)
    {
        var past = new RunPast([], []);
        long first = (snapshot?.Epoch ?? 0) + 1;
        await foreach (EpochBlock epoch in store.ReadEpochsAsync(holder, first, cancellation))
        {
            if (epoch.Number > lastEpoch)
            {
                break;
            }

            past.Epochs.Add(new KnownEpoch(epoch.Number, epoch.LastWindow, epoch.Digest));
            past.Inputs.AddRange(RunPast.InputsOf(run, epoch));
        }

        return past;
    }

    /// <summary>The last epoch that ends at or before a time, and the run that holds it: the run itself or the one from
    /// which it forked.</summary>
    private async Task<(RunRecord Run, long Epoch)> SharedAsync(
        RunRecord run, SimTime at, CancellationToken cancellation)
    {
        long last = await store.ReadEpochsAsync(run.Id, 1, cancellation)
            .TakeWhile(epoch => epoch.UntilMicros <= at.Micros)
            .Select(epoch => epoch.Number).LastOrDefaultAsync(cancellation);
        while (run.Parent is string parent && last <= run.ForkEpoch)
        {
            run = await store.FindAsync(parent, cancellation);
        }

        return (run, last);
    }
}
