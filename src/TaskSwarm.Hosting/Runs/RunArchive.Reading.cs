using TaskSwarm.Kernel.Answers;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Store;

namespace TaskSwarm.Hosting.Runs;

/// <content>Reads and verifies runs, whichever version has stored them.</content>
internal sealed partial class RunArchive
{
    /// <summary>Finds a run by its id or by a unique prefix of the id.</summary>
    /// <exception cref="StoreException">There is no such run, or it cannot be read.</exception>
    /// <exception cref="RunArchiveException">The run's description is damaged, or the run is older than the first
    /// release.</exception>
    public Task<PersistedRun> FindAsync(string id, CancellationToken cancellation = default) =>
        FindAsync(id, loadsAhead: false, cancellation);

    /// <summary>Finds a run, and starts loading its scenario in the background.</summary>
    /// <inheritdoc cref="FindAsync(string, CancellationToken)" path="/exception"/>
    public Task<PersistedRun> OpenAsync(string id) => FindAsync(id, loadsAhead: true, default);

    private async Task<PersistedRun> FindAsync(string id, bool loadsAhead, CancellationToken cancellation)
    {
        RunRecord record = await store.FindAsync(id, cancellation);
        var description = RunDescription.Read(record.Description);
        if (description.Format < RunDescription.FormatWithLayoutId
            && !RunSerializationLayouts.MayBeFirst(record.Kind, description.Layout))
        {
            throw new RunArchiveException(
                $"Run {record.Id} was stored by version {record.Version}, before the first release whose runs later "
                + "versions read: use that version.");
        }

        Lazy<RunScenarioSequence> timeline = PersistedRun.TimelineOf(record, description, _storedLoader);
        if (loadsAhead)
        {
            // A load error is ignored here; the Lazy rethrows it when the timeline is first used.
            _ = Task.Run(() => timeline.Value, cancellation);
            loader.Prepare(record.Kind);
        }

        string? windows = description.Format < RunDescription.FormatWithLayoutId ? null : description.Layout;
        string? ending = EndingData.LayoutOf(record.Ending);
        StoredLayout current = RunSerializationLayouts.OfWindows(loader.AssemblyOf(record.Kind));
        FormerLayout? former = await FormerAsync(record, windows, current, cancellation);
        return new PersistedRun(
            record, description, loader, former,
            ending == windows ? former : await FormerAsync(record, ending, current, cancellation), timeline);
    }

    /// <summary>The windows of a run that overlap the interval from <paramref name="from"/> to <paramref name="to"/>,
    /// in order.</summary>
    /// <exception cref="RunArchiveException">The run was stored without its events, or the events belong to an unknown
    /// program.</exception>
    /// <exception cref="StoreException">The stored data cannot be read.</exception>
    public IAsyncEnumerable<WindowRecord> WindowsAsync(
        PersistedRun run, SimTime from, SimTime to, CancellationToken cancellation = default) =>
        EpochsAsync(run, cancellation)
            .Where(epoch => epoch.UntilMicros >= from.Micros)
            .SelectMany(WindowCodec.Split)
            .Select(bytes => (Bytes: bytes, Window: WindowCodec.ReadBounds(bytes)))
            .TakeWhile(w => w.Window.Start <= to)
            .Where(w => w.Window.End > from)
            .Select(w => run.Read(w.Bytes));

    /// <summary>The domain events of a run, in order. Messages, which make up most of the data, are not decoded.
    /// </summary>
    /// <inheritdoc cref="WindowsAsync" path="/exception"/>
    public IEnumerable<EventRecord> Events(PersistedRun run) =>
        WindowsWithoutMessages(run).SelectMany(static window => window.Events);

    /// <summary>The windows of a run, in order, with their events and positions only.</summary>
    /// <inheritdoc cref="WindowsAsync" path="/exception"/>
    public IEnumerable<WindowRecord> WindowsWithoutMessages(PersistedRun run) => EpochsAsync(run, default)
        .ToBlockingEnumerable().SelectMany(WindowCodec.Split).Select(window => run.Read(window, withMessages: false));

    /// <summary>A run's result at each of its snapshots, oldest first.</summary>
    /// <exception cref="RunArchiveException">This version cannot read a snapshot.</exception>
    /// <exception cref="StoreException">The stored data cannot be read.</exception>
    public IAsyncEnumerable<RunResult> SnapshotsAsync(
        PersistedRun run, SimTime from, SimTime to, CancellationToken cancellation = default) =>
        store.ReadSnapshotsAsync(run.Record.Id, from.Micros, to.Micros, cancellation)
            .Select(async (SnapshotBlock block, CancellationToken c) =>
                run.Timeline.ResultAt(await StateAsync(run, block, c)));

    /// <summary>A run's result; for an interrupted run, the result at its last snapshot, if there is one.</summary>
    /// <exception cref="RunArchiveException">This version cannot read the result.</exception>
    /// <exception cref="StoreException">The stored data cannot be read.</exception>
    public async Task<RunResult?> LastResultAsync(PersistedRun run)
    {
        if (run.Ending is StoredRunResult ending)
        {
            return ending.Result;
        }

        if (await StateBeforeAsync(run, run.Record.Id, long.MaxValue, skipCorrupt: true, static _ => true, default)
            is StoredSnapshot snapshot)
        {
            return run.Timeline.ResultAt(snapshot);
        }

        return null;
    }

    /// <summary>Checks the stored data of a run, replays the run on any host, and compares the results. The replay
    /// starts at this build's latest snapshot before <paramref name="from"/>, or at the run's start if there is none or
    /// the time is zero. Set <paramref name="allowsOtherWindows"/> only for a run of another build: with the same
    /// build, different window boundaries show that the run is not deterministic.</summary>
    /// <exception cref="StoreException">The stored data are damaged or cannot be read.</exception>
    /// <exception cref="RunArchiveException">The digests differ, but possibly only because the layout of events has
    /// changed.</exception>
    public async Task<RunVerificationResult> VerifyAsync(
        PersistedRun run, SimTime from, HostSettings host, Action<RunProgress> started, CancellationToken cancellation,
        IMessageTap? tap = null, bool allowsOtherWindows = false)
    {
        ReplayData past = await CheckedPastAsync(run, from, cancellation);
        using var gateway = AnswerGateway.Offline(await AnswersOfAsync(run, cancellation));
        await past.YieldAfterSnapshot();
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        await using IAsyncEnumerator<EpochBlock> epochs = store
            .ReadEpochsAsync(run.Record.Id, (past.Snapshot?.Epoch ?? 0) + 1, CancellationToken.None)
            .GetAsyncEnumerator(CancellationToken.None);
        VerifyRecorder? recorder =
            run.Record.Keep == RunKeep.Summary ? null : new VerifyRecorder(epochs, run, past.From, stop.Cancel);
        await (recorder?.NextEpochAsync() ?? Task.CompletedTask);
        RunCore core = run.Timeline.Open(
            past with { Tap = tap }, host.FirstRegions, _ => recorder ?? new BackgroundRecorder(), gateway, stop.Token);
        RunResult result = service.Carry(core, host, started, stop.Token);
        if (recorder?.Failure is Exception failure)
        {
            throw failure is StoreException
                ? failure
                : new RunArchiveException($"The stored run cannot be read: {failure.Message}", failure);
        }

        // An unanswered question is no error if it comes after the stored part of an interrupted run.
        if (gateway.FailureMessage is string trouble && recorder?.Mismatch is null
            && (run.HasEnded || recorder?.NextStored is not null))
        {
            throw Unanswered(run, core.Now, trouble);
        }

        Mismatch? mismatch =
            recorder?.Mismatch ?? (cancellation.IsCancellationRequested ? null : MismatchAtEnd(run, recorder, result));
        var made = new RunVerificationResult(mismatch, recorder?.Windows ?? result.Windows, past.From, core.Now, result)
        {
            HasOtherFields = recorder?.HasEqualDigests == false,
        };
        if (allowsOtherWindows && mismatch is { IsInContent: false } && (run.HasEvents || run.HasEnded))
        {
            RunVerificationResult content = await CompareContentAsync(run, from, SimTime.Never, started, cancellation);
            made = content.Mismatch switch
            {
                null => content with { HasOtherWindows = true },
                { IsInContent: true } => content,
                _ => made,
            };
        }

        if (made.Mismatch is not null && !run.HasEvents && !MayAppend(run))
        {
            throw new RunArchiveException(
                $"Run {run.Record.Id} cannot be verified: version {run.Record.Version} stored digests without events, "
                + "and its events have other fields than this version's. Verify it with that version.");
        }

        return made;
    }

    /// <summary>Replays a run of another build, and returns the first difference from the stored run; null if there is
    /// none, or if the comparison is not possible.</summary>
    /// <exception cref="StoreException">The store could not read the run.</exception>
    public async Task<Mismatch?> FirstDifferenceAsync(PersistedRun run, CancellationToken cancellation)
    {
        var host = new HostSettings(HostKind.Sequential, Workers: 1, Regions: 1);
        try
        {
            return (await VerifyAsync(
                run, SimTime.Zero, host, static _ => { }, cancellation, allowsOtherWindows: true)).Mismatch;
        }
        catch (Exception e) when (e is RunArchiveException or StoreCorruptException or OperationCanceledException)
        {
            return null;
        }
    }

    /// <summary>Replays a run up to an instant, and compares everything that does not depend on window boundaries:
    /// events, messages, positions and the digest. A run stored without events must have ended, and is replayed to its
    /// end.</summary>
    /// <exception cref="StoreException">The stored data are damaged or cannot be read.</exception>
    /// <exception cref="RunArchiveException">This version cannot replay the run.</exception>
    public async Task<RunVerificationResult> CompareContentAsync(
        PersistedRun run, SimTime from, SimTime until, Action<RunProgress> started, CancellationToken cancellation)
    {
        ReplayData past = await CheckedPastAsync(run, from, cancellation);
        using var gateway = AnswerGateway.Offline(await AnswersOfAsync(run, cancellation));
        await past.YieldAfterSnapshot();
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        using IEnumerator<WindowRecord>? windows = run.HasEvents ? WindowsAfter(run, past.From) : null;
        ReplayContentComparer? recorder =
            windows is null ? null : new ReplayContentComparer(windows, run, until, stop.Cancel);
        RunCore core =
            run.Timeline.Open(past, regions: 1, _ => recorder ?? new BackgroundRecorder(), gateway, stop.Token);
        started(core.Progress);
        RunResult result = SequentialHost.Run(core, stop.Token);
        Mismatch? mismatch = recorder?.Mismatch;
        if (!stop.IsCancellationRequested)
        {
            if (gateway.FailureMessage is string trouble)
            {
                throw Unanswered(run, core.Now, trouble);
            }

            recorder?.OnEnd(core);
            mismatch = recorder?.Mismatch ?? MismatchAtEnd(run, recorder: null, result);
        }

        return new RunVerificationResult(mismatch, recorder?.Windows ?? result.Windows, past.From, core.Now, result);
    }

    private IEnumerator<WindowRecord> WindowsAfter(PersistedRun run, SimTime from) =>
        WindowsAsync(run, from, SimTime.Never).ToBlockingEnumerable().GetEnumerator();

    private static RunArchiveException Unanswered(PersistedRun run, SimTime at, string trouble) =>
        new($"Run {run.Record.Id} cannot be verified beyond {at}: {trouble}.");

    /// <summary>Checks the stored data of a run, and reads what is needed to replay the run from an instant.</summary>
    private async Task<ReplayData> CheckedPastAsync(PersistedRun run, SimTime from, CancellationToken cancellation)
    {
        await store.CheckAsync(run.Record.Id, cancellation);
        StoredSnapshot? snapshot = from == SimTime.Zero
            ? null
            : await StateBeforeAsync(
                run, run.Record.Id, from.Micros, skipCorrupt: false,
                found => found.CanRestoreAgents && run.IsOwn(found, BuildId.Own.ToString()), cancellation);
        return await PastAsync(run, run.Record.Id, snapshot, long.MaxValue, cancellation);
    }

    private IAsyncEnumerable<EpochBlock> EpochsAsync(PersistedRun run, CancellationToken cancellation) => run.HasEvents
        ? store.ScanEpochsAsync(run.Record.Id, cancellation)
        : throw new RunArchiveException($"{run.Gap} Its windows cannot be shown.");

    private static Mismatch? MismatchAtEnd(PersistedRun run, VerifyRecorder? recorder, RunResult result)
    {
        // A failure is a mismatch only if it ends the replay earlier than the stored run ended.
        bool endsEarly = recorder?.NextStored is not null || (run.HasEnded && result.Outcome == RunOutcome.Interrupted);
        if (endsEarly && result.Failure is RunFailure failure)
        {
            long window = recorder?.NextStored ?? result.Windows;
            return new Mismatch(
                window, failure.Time, failure.Agent, "an error stops the repetition", $"window {window}",
                failure.Message);
        }

        if (recorder?.NextStored is long next)
        {
            return new Mismatch(
                next, result.SimulatedTime, null, "end of the run", $"window {next}", "no more windows");
        }

        if (run.HasEnded && recorder?.HasEqualDigests != false && result.Digest != run.Record.Digest)
        {
            return new Mismatch(
                result.Windows, result.SimulatedTime, null, "digest of the whole run", run.Record.Digest,
                result.Digest);
        }

        return null;
    }

    /// <summary>The latest usable snapshot at or before a time, from the run <paramref name="holder"/> or its
    /// ancestors. A run that several builds have continued has snapshots of each build.</summary>
    private async Task<StoredSnapshot?> StateBeforeAsync(
        PersistedRun run, string holder, long atOrBeforeMicros, bool skipCorrupt, Func<StoredSnapshot, bool> isUsable,
        CancellationToken cancellation)
    {
        while (await store.LatestSnapshotAsync(holder, atOrBeforeMicros, skipCorrupt, cancellation)
            is SnapshotBlock block)
        {
            StoredSnapshot state = await StateAsync(run, block, cancellation);
            if (isUsable(state))
            {
                return state;
            }

            atOrBeforeMicros = state.Until.Micros - 1;
        }

        return null;
    }

    /// <summary>The epochs and inputs that are stored after a snapshot.</summary>
    private async Task<ReplayData> PastAsync(
        PersistedRun run, string holder, StoredSnapshot? snapshot, long lastEpoch, CancellationToken cancellation,
        bool isOfOtherBuild = false)
    {
        var past = new ReplayData([], []) { Snapshot = snapshot, IsOfOtherBuild = isOfOtherBuild };
        long first = (snapshot?.Epoch ?? 0) + 1;
        await foreach (EpochBlock epoch in
            store.ReadEpochsAsync(holder, first, cancellation).TakeWhile(e => e.Number <= lastEpoch))
        {
            string? content = isOfOtherBuild && run.HasEvents ? WindowsHash.Of(epoch) : null;
            past.Epochs.Add(new EpochChecksum(epoch.Number, epoch.LastWindow, epoch.Digest, content));
            past.Inputs.AddRange(ReplayData.InputsOf(run, epoch));
        }

        return past;
    }

    /// <summary>Reads a snapshot's header, and looks up the layout of its data.</summary>
    private async Task<StoredSnapshot> StateAsync(
        PersistedRun run, SnapshotBlock block, CancellationToken cancellation)
    {
        var state = new StoredSnapshot(block);
        StoredLayout current = RunSerializationLayouts.OfSnapshots(loader.AssemblyOf(run.Record.Kind));
        state.Former = await FormerAsync(run.Record, state.Layout, current, cancellation);
        state.CanRestoreAgents = state.Former?.Suits(current) != false;
        return state;
    }

    /// <summary>Looks up the serialization layout with the given id, where a null id means the first released version.
    /// Returns null if the layout is this version's.</summary>
    /// <exception cref="StoreCorruptException">The store does not have the layout.</exception>
    private async Task<FormerLayout?> FormerAsync(
        RunRecord run, string? layout, StoredLayout current, CancellationToken cancellation)
    {
        if (layout == current.Id)
        {
            return null;
        }

        if (layout is null)
        {
            return new FormerLayout(
                RunSerializationLayouts.First, RunSerializationLayouts.OfSnapshots(loader.AssemblyOf(run.Kind)))
            {
                HasReadersLast = true,
            };
        }

        ReadOnlyMemory<byte> packed = await store.FindLayoutAsync(layout, cancellation);
        try
        {
            return packed.IsEmpty
                ? throw new StoreCorruptException(
                    $"Run {run.Id} in {store.Address} is damaged: the store lacks its layout {layout}.")
                : new FormerLayout(RunSerializationLayouts.Unpack(packed), current);
        }
        catch (Exception e) when (e is FormatException or InvalidDataException)
        {
            throw new StoreCorruptException(
                $"Run {run.Id} in {store.Address} is damaged: its layout {layout} cannot be read.", e);
        }
    }
}
