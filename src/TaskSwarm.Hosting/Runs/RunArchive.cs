using TaskSwarm.Hosting.Answers;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Peers;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;

namespace TaskSwarm.Hosting.Runs;

/// <summary>The runs of a store: executes new ones; shows, verifies, resumes and forks stored ones.</summary>
/// <remarks>
/// <para>A snapshot is used only by the build that wrote it: another one's agents may have decided differently before
/// it, and it knows a lambda only by the name that the compiler gave it. So the run of another version or build is
/// simulated from its start, and compared with what is stored.</para>
/// <para>A verification compares the fields of events that both versions have. It passes although the windows differ,
/// if events, messages, positions and the digest of an ended run are the same. A stored position is not compared if no
/// window ends at its instant any more.</para>
/// <para>A stored run on a street map keeps the driving rules of the version that made it, and so do its forks.
/// Likewise, a stored search by drones keeps its strips. A duration such as 0:30 that an older version read as a clock
/// time is now read as 30 minutes, unless that would make the stored scenario invalid.</para>
/// <para>To replay a run of version edeebfbd, a program must contain its kind, with unchanged event types.</para>
/// </remarks>
internal sealed partial class RunArchive(
    RunStore store, ScenarioLoader loader, RunService service, StorageSettings? settings = null)
{
    private readonly StorageSettings _settings = settings ?? new StorageSettings();
    private readonly ScenarioLoader _storedLoader = loader.ForStoreIn(Path.GetDirectoryName(store.Address.SqlitePath));

    public RunStore Store => store;

    /// <summary>Executes and stores a run of a scenario that was loaded without errors.</summary>
    /// <exception cref="StoreException">The store could not create the run.</exception>
    public Task<RecordedRun> RunAsync(ScenarioResult loaded, RunRequest request)
    {
        Simulation simulation = loaded.Simulation!;
        var description = new RunDescription(
            request.Spec.File, "", Sampling.Of(simulation).Period.Micros,
            [new ScenarioSegment(0, loaded.Document, loaded.Companions, [])]);
        var run = new NewRun(description, RunScenarioSequence.Of(simulation, loader), loaded.Hash);
        return StartAsync(run, ReplayData.None, request);
    }

    /// <summary>Resumes an interrupted run. If another build started the run, and this build simulates or stores events
    /// differently, the scenario is run again from the start under a new id. The file name and the amount of stored
    /// data are taken from the run, not from the request.</summary>
    /// <exception cref="StoreException">The store could not read or write the run.</exception>
    /// <exception cref="RunArchiveException">The same build started the run, but the replay differs from the stored
    /// data.</exception>
    public async Task<RecordedRun> ResumeAsync(PersistedRun run, RunRequest request)
    {
        request = Continuing(run, request);
        if (ChangedTypes(run) is [_, ..] changed)
        {
            // Changed types are normal after a version upgrade, so skip the replay that would find the first
            // difference.
            IEnumerable<string> cause = run.Record.Version != request.Spec.Version
                ? []
                : (await FirstDifferenceAsync(run, request.Cancellation))?.LinesAgainst(run)
                    ?? [$"These types are new or have other fields: {string.Join(", ", changed)}."];
            return await RemakeAsync(run, request, "stores events differently from", cause);
        }

        RunWriter writer = await store.ContinueAsync(run.Record.Id, request.Cancellation);
        try
        {
            StoredSnapshot? snapshot = writer.LastEpoch == 0
                ? null
                : await LatestStateAsync(run, run.Record, long.MaxValue, request);
            NotifyIfReplayed(run, snapshot, request);
            ReplayData known = await PastAsync(
                run, run.Record.Id, snapshot, long.MaxValue, request.Cancellation, !run.HasSameBuildAs(request.Spec));
            StoredResponseCache answers =
                await StoredResponseCache.ReadAsync(store, run.Record, isContinued: true, request.Cancellation);
            return await MakeAsync(
                Task.FromResult(writer), run.Timeline, run.Description,
                known with { IsResumed = true, LastEpoch = writer.LastEpoch, Answers = answers }, request);
        }
        catch (RunDiffersException) when (!run.HasSameBuildAs(request.Spec))
        {
            // Fall through: release the writer before starting a new run, so that the stored run stays unchanged.
        }
        finally
        {
            await writer.DisposeAsync();
        }

        return await RemakeAsync(run, request, "simulates differently from", await DifferenceAsync(run, request));
    }

    /// <summary>Loads the scenario of a fork: the parent's scenario at a time, with changes applied. The result lists
    /// any validation problems.</summary>
    /// <exception cref="RunArchiveException">The fork time is after the end of the parent's scenario.</exception>
    public ScenarioResult ForkedScenario(PersistedRun parent, SimTime at, ScenarioOverrides changes)
    {
        if (at > parent.Timeline.Last.End)
        {
            throw new RunArchiveException(
                $"The run ends at {parent.Timeline.Last.End}; --at {at} is after that.");
        }

        ScenarioSegment last = PastOf(parent, at)[^1];
        changes = changes with { Lists = parent.Timeline.Last.Forks?.Lists };
        ScenarioResult Load(params string[] more) => _storedLoader.LoadText(
            parent.Description.File, last.Document,
            changes with { Set = [.. changes.Set, .. more], IsFork = true, ForkedAt = at, IsStored = at.Micros > 0 },
            last.StoredFiles());

        // Keep the parent's derived heartbeat interval: with a shorter interval, the leases of all agents would expire
        // before their next heartbeat.
        ScenarioResult changed = Load();
        return changed.Simulation?.DerivedHeartbeat is { } derived
            && parent.Timeline.First.DerivedHeartbeat is { } running && derived != running
                ? Load($"allocation.heartbeat={running}")
                : changed;
    }

    /// <summary>Forks a run: the new run shares its past, and continues with a changed scenario.</summary>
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

        request = Continuing(parent, request);
        foreach (ScenarioSegment later in parent.Description.Scenarios.Skip(PastOf(parent, at).Length))
        {
            request.Notice($"warning: the fork lacks what run {parent.Record.Id} changed at {later.From} "
                + $"({string.Join(", ", later.Changes)}); to keep those changes, fork later or set them again");
        }

        var files = changed.Companions.Where(static file => file.Key != CompanionFiles.StoreMark).ToDictionary();
        var next = new ScenarioSegment(at.Micros, changed.Document, files, changes.Set);
        RunDescription description = parent.Description with { Scenarios = [.. PastOf(parent, at), next] };
        var fork = new NewRun(
            description, RunScenarioSequence.Of(description, _storedLoader), changed.Hash, parent.Record.Id);
        if (MayAppend(parent))
        {
            if (await TryShareAsync(parent, at, fork, request) is RecordedRun made)
            {
                return (made, changed);
            }

            if (!request.HasWarnedOfVersion)
            {
                Report(await DifferenceAsync(parent, request), request);
            }
        }

        request.Notice(request.HasWarnedOfVersion
            ? "Simulating the fork from the start."
            : $"Run {parent.Record.Id} was stored by {parent.DescribeBuildFor(request.Spec.Version)}, which this one "
                + "cannot continue: simulating the fork from the start.");
        return (await StartAsync(fork, await InputsAsync(parent, request.Cancellation), request), changed);
    }

    /// <summary>Executes a fork that shares its parent's epochs; null if this build does not reproduce those epochs.
    /// </summary>
    private async Task<RecordedRun?> TryShareAsync(PersistedRun parent, SimTime at, NewRun fork, RunRequest request)
    {
        (RunRecord shared, long epoch) = await SharedAsync(parent.Record, at, request.Cancellation);
        StoredSnapshot? snapshot = epoch == 0 ? null : await LatestStateAsync(parent, shared, at.Micros, request);
        if (snapshot?.Epoch > epoch)
        {
            snapshot = null;
        }

        NotifyIfReplayed(parent, snapshot, request);
        ReplayData past = await PastAsync(
            parent, shared.Id, snapshot, epoch, request.Cancellation, !parent.HasSameBuildAs(request.Spec));
        past = past with { Answers = await AnswersOfAsync(parent, request.Cancellation) };
        past.Answers.RepeatsInheritedPast = true;
        Task<RunWriter> creating = CreateAsync(fork with { Parent = shared.Id, ForkEpoch = epoch }, request.Spec);
        try
        {
            return await MakeAsync(creating, fork.Timeline, fork.Description, past with { LastEpoch = epoch }, request);
        }
        catch (RunArchiveException e)
        {
            await DiscardAsync(creating);
            if (e is not RunDiffersException || parent.HasSameBuildAs(request.Spec))
            {
                throw;
            }

            return null;
        }
    }

    /// <summary>Runs the scenario of another build's run again under a new id, and leaves the stored run unchanged.
    /// </summary>
    private async Task<RecordedRun> RemakeAsync(
        PersistedRun run, RunRequest request, string how, IEnumerable<string> cause)
    {
        string old = run.Record.Id;
        string id = RunStore.NewId();
        string builds = run.Record.Version == request.Spec.Version
            ? $"This build {how} the one that started run {old}"
            : $"Version {request.Spec.Version} {how} version {run.Record.Version}, which started run {old}";
        request.Notice($"{builds}: repeating it from the start as run {id}.");
        Report(cause, request);
        string reproduce = request.Spec.Reproduce.Replace(old, id, StringComparison.Ordinal);
        return await StartAsync(
            new NewRun(run.Description, run.Timeline, run.Record.ScenarioHash),
            await InputsAsync(run, request.Cancellation),
            request with { Spec = request.Spec with { Id = id, Reproduce = reproduce } });
    }

    /// <summary>Lines for the user that say where the replay of another build's run first differs from the stored run.
    /// </summary>
    private async Task<IEnumerable<string>> DifferenceAsync(PersistedRun run, RunRequest request) =>
        (await FirstDifferenceAsync(run, request.Cancellation))?.LinesAgainst(run)
        ?? ["No event, message or position was found to differ; the difference may be in timers, names of agents "
            + "or the calls of a protocol."];

    private static void Report(IEnumerable<string> lines, RunRequest request)
    {
        foreach (string line in lines)
        {
            request.Notice(line);
        }
    }

    /// <summary>Executes a new run from its start, in this version's layout.</summary>
    private Task<RecordedRun> StartAsync(NewRun run, ReplayData inputs, RunRequest request)
    {
        // Compute the layout in the background: that loads all types of the kind, and the run need not wait for it.
        Task<RunWriter> creating = Task.Run(() =>
        {
            RunDescription description = run.Description with
            {
                Layout = RunSerializationLayouts.OfWindows(loader.AssemblyOf(run.Timeline.Last.Kind)).Id,
                Format = RunDescription.FormatWithLayoutId,
            };
            return CreateAsync(run with { Description = description }, request.Spec);
        });
        return MakeAsync(creating, run.Timeline, run.Description, inputs, request);
    }

    /// <summary>The external inputs and answers of a stored run, for running it again from the start.</summary>
    private async Task<ReplayData> InputsAsync(PersistedRun run, CancellationToken cancellation) =>
        new([], (await PastAsync(run, run.Record.Id, null, long.MaxValue, cancellation)).Inputs)
        {
            Answers = await AnswersOfAsync(run, cancellation),
        };

    /// <summary>Reads the stored answers of a run as a response cache for another run, such as a fork or a replay.
    /// </summary>
    private Task<StoredResponseCache> AnswersOfAsync(PersistedRun run, CancellationToken cancellation) =>
        StoredResponseCache.ReadAsync(store, run.Record, isContinued: false, cancellation);

    /// <summary>Whether this version can append windows to a stored run: no event or message type has changed.
    /// </summary>
    private bool MayAppend(PersistedRun run) => ChangedTypes(run) is [];

    /// <summary>The names of the event and message types whose layout in this build differs from that in a stored run.
    /// </summary>
    private string[] ChangedTypes(PersistedRun run)
    {
        if (run.Former is null)
        {
            return [];
        }

        // Types that this version has added matter only if the run could record them; timers are never recorded.
        Simulation last = run.Timeline.Last;
        bool mayElect = (last.Faults.Count > 0 || last.Network.FixedDelay is null) && last.Elections.Any();
        bool IsAbsent(Type type) => type.IsAssignableTo(typeof(IUnrecordedMessage))
            || (type.IsDefined(typeof(OfNewScenariosAttribute), inherit: false) && !run.Former.Describes(type)
                && !last.AddedEvents.Contains(type))
            || (type == typeof(RoleTakenOver) && !last.Agents.Any(static agent => agent.IsLeader))
            || (type.Namespace == typeof(LeaderElected).Namespace && !mayElect)
            || (type.Namespace == typeof(PeerAgent).Namespace && !last.HasPeers);
        var own = StoredLayout.OfRecordsWithout(loader.AssemblyOf(run.Record.Kind), IsAbsent);
        return [.. run.Former.ChangedIn(own).Select(static type => type.Name)];
    }

    /// <summary>The latest snapshot from which a run can be resumed or forked; null to replay from the start.</summary>
    private async Task<StoredSnapshot?> LatestStateAsync(
        PersistedRun run, RunRecord holder, long atOrBeforeMicros, RunRequest request)
    {
        RunSpec spec = request.Spec;
        return run.Timeline.HasOutsideState
            ? null
            : await StateBeforeAsync(
                run, holder.Id, atOrBeforeMicros, skipCorrupt: true,
                found => found.CanRestoreAgents && found.Version == spec.Version && run.IsOwn(found, spec.Build),
                request.Cancellation);
    }

    private static void NotifyIfReplayed(PersistedRun run, StoredSnapshot? snapshot, RunRequest request)
    {
        if (snapshot is null && !run.HasSameBuildAs(request.Spec) && !request.HasWarnedOfVersion)
        {
            request.Notice($"Run {run.Record.Id} was started by {run.DescribeBuildFor(request.Spec.Version)}: "
                + "simulating its past again, and comparing it with what is stored.");
        }
    }

    /// <summary>Deletes a newly created run that could not be executed.</summary>
    private async Task DiscardAsync(Task<RunWriter> creating)
    {
        try
        {
            await store.DeleteAsync((await creating).RunId);
        }
        catch (StoreException)
        {
            // Ignore a failed cleanup, so that the caller reports the original error.
        }
    }

    private static ScenarioSegment[] PastOf(PersistedRun parent, SimTime at) =>
        [.. parent.Description.Scenarios.Where((s, i) => i == 0 || s.From < at)];

    /// <summary>Creates the run in the store while the simulation starts: neither waits for the other.</summary>
    private Task<RunWriter> CreateAsync(NewRun run, RunSpec spec) => Task.Run(() =>
    {
        Simulation simulation = run.Timeline.Last;
        return store.CreateAsync(new RunDraft
        {
            Id = spec.Id,
            Scenario = simulation.Name,
            Kind = simulation.Kind,
            Strategy = simulation.Strategy,
            Seed = simulation.Seed,
            ScenarioHash = run.ScenarioHash,
            Version = spec.Version,
            Keep = spec.Keep,
            Parent = run.Parent,
            ForkEpoch = run.ForkEpoch,
            Description = (run.Description with { Build = spec.Build, Data = run.Data }).ToBytes(),
            LayoutId = run.Description.Format < RunDescription.FormatWithLayoutId ? "" : run.Description.Layout,
            Layout = () =>
                RunSerializationLayouts.Pack(RunSerializationLayouts.OfWindows(loader.AssemblyOf(simulation.Kind))),
        });
    });

    private Task<RecordedRun> MakeAsync(
        Task<RunWriter> creating, RunScenarioSequence timeline, RunDescription description, ReplayData past,
        RunRequest request) =>
        new RunRecording(service, _settings, loader.AssemblyOf(timeline.Last.Kind), request)
            .MakeAsync(creating, timeline, description.Sampling, past);

    /// <summary>The request for a resumed or forked run, with the <c>--keep</c> level of the stored run.</summary>
    private static RunRequest Continuing(PersistedRun run, RunRequest request) =>
        request with { Spec = request.Spec with { Keep = run.Record.Keep } };

    /// <summary>The last epoch that ends at or before a time, and the run that stores this epoch: the given run or one
    /// of its ancestors.</summary>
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

    /// <summary>The data of a run that is not stored yet: its scenarios and, for a fork, its parent and last shared
    /// epoch.</summary>
    private sealed record NewRun(
        RunDescription Description, RunScenarioSequence Timeline, string ScenarioHash, string? Parent = null,
        long ForkEpoch = 0)
    {
        /// <summary>Computed at once, since that calls the program's code, which the run must not do meanwhile.
        /// </summary>
        public string? Data { get; } = Timeline.Data;
    }
}
