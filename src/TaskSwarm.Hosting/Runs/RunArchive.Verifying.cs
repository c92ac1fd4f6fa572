using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Store;

namespace TaskSwarm.Hosting.Runs;

/// <content>Repeats runs to compare them with what is stored.</content>
internal sealed partial class RunArchive
{
    /// <summary>Verifies the stored data of a run, repeats the run, and compares the results.</summary>
    /// <param name="run">The run.</param>
    /// <param name="from">Where to start: at the latest snapshot before this time; zero for the start of the
    /// run.</param>
    /// <param name="host">The host settings; may differ from the original run's.</param>
    /// <param name="started">Called before the first window with the run's progress.</param>
    /// <param name="cancellation">Stops the run between two windows.</param>
    /// <exception cref="StoreException">The stored data are damaged or cannot be read.</exception>
    /// <exception cref="RunArchiveException">The digests differ, perhaps only by the events' layout.</exception>
    public async Task<Verification> VerifyAsync(
        PersistedRun run, SimTime from, HostSettings host, Action<RunProgress> started, CancellationToken cancellation)
    {
        await store.CheckAsync(run.Record.Id, cancellation);
        StoredState? snapshot = from == SimTime.Zero
            ? null
            : await StateBeforeAsync(run, run.Record.Id, from.Micros, skipCorrupt: false, cancellation);
        snapshot = snapshot?.SuitsAgents == true ? snapshot : null;
        await LeaveStackOf(snapshot);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        await using IAsyncEnumerator<EpochBlock> epochs = store
            .ReadEpochsAsync(run.Record.Id, (snapshot?.Epoch ?? 0) + 1, CancellationToken.None)
            .GetAsyncEnumerator(CancellationToken.None);
        SimTime start = snapshot?.Until ?? SimTime.Zero;
        VerifyRecorder? recorder = run.Record.Keep == RunKeep.Summary ? null : new VerifyRecorder(
            epochs, run.Former, run.Record.Keep, run.HasEnded, run.Description.Sampling, start, stop.Cancel);
        await (recorder?.Ready ?? Task.CompletedTask);
        RunCore core = run.Timeline.Open(
            snapshot, host.FirstRegions, _ => recorder ?? new BackgroundRecorder(),
            (await PastAsync(run, run.Record.Id, snapshot, long.MaxValue, cancellation)).Inputs, stop.Token);
        RunResult result = service.Carry(core, host, started, stop.Token);
        if (recorder?.Failure is Exception failure)
        {
            throw failure is StoreException
                ? failure
                : new RunArchiveException($"What is stored cannot be read: {failure.Message}", failure);
        }

        Mismatch? mismatch =
            recorder?.Mismatch ?? (cancellation.IsCancellationRequested ? null : MismatchAtEnd(run, recorder, result));
        if (mismatch is not null && run.Record.Keep != RunKeep.Events && !MayAppend(run))
        {
            throw new RunArchiveException(
                $"Run {run.Record.Id} cannot be verified: version {run.Record.Version} stored digests without events, "
                + "and its events have other fields than this version's. Verify it with that version.");
        }

        return new Verification(mismatch, recorder?.Windows ?? result.Windows, start, core.Now, result);
    }

    private static Mismatch? MismatchAtEnd(PersistedRun run, VerifyRecorder? recorder, RunResult result) =>
        recorder?.NextStored is long next
            ? new Mismatch(next, result.SimulatedTime, null, "end of the run", $"window {next}", "no more windows")
        : run.HasEnded && recorder?.HasEqualDigests != false && result.Digest != run.Record.Digest
            ? new Mismatch(
                result.Windows, result.SimulatedTime, null, "digest of the whole run", run.Record.Digest,
                result.Digest)
        : null;
}
