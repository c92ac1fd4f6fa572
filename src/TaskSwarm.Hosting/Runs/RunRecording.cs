using System.Diagnostics;
using System.Reflection;
using TaskSwarm.Hosting.Answers;
using TaskSwarm.Kernel.Answers;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Store;

namespace TaskSwarm.Hosting.Runs;

/// <summary>Executes one run while it is written to a store, and then stores its ending.</summary>
internal sealed class RunRecording(RunService service, StorageSettings settings, Assembly kind, RunRequest request)
{
    /// <summary>The storage settings, with the first snapshot postponed so that short runs avoid it: it costs about a
    /// second of JIT compilation. It is not postponed on a cluster, where nodes may be lost, or if events are not
    /// stored.</summary>
    private StorageSettings Storage => request is { Host.Carrier: null, Spec.Keep: RunKeep.Events }
        ? settings with { FirstSnapshotFactor = 5 }
        : settings;

    /// <summary>Starts the run without waiting for its writer, which is disposed at the end.</summary>
    /// <exception cref="StoreException">The store could not create the run.</exception>
    /// <exception cref="RunDiffersException">The run differs from its stored past.</exception>
    public async Task<RecordedRun> MakeAsync(
        Task<RunWriter> creating, RunScenarioSequence timeline, Sampling sampling, ReplayData past)
    {
        await past.YieldAfterSnapshot();
        long begun = Stopwatch.GetTimestamp();
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(request.Cancellation);
        var recorder = new StoreRecorder(creating, kind, request.Spec, sampling, Storage, past, stop.Cancel)
        {
            Notice = request.Notice,
        };
        past.Answers.Writer = creating;
        RunResult result;
        try
        {
            using var outside = new ResponderSession(request.Outside, past.Answers);
            AnswerGateway gateway = outside.GatewayFor(timeline.Last);
            RunCore run = timeline.Open(
                past, request.Host.FirstRegions,
                part =>
                {
                    recorder.Part = part;
                    recorder.Data = timeline.DataUntil(part);
                    return recorder;
                },
                gateway, stop.Token, isDivided: request.Host.Carrier is not null);

            // By now a fork has replayed the history that it shares with its parent. On a mismatch, fail before any
            // host or node is started.
            bool isAtFork = !past.IsResumed && !stop.IsCancellationRequested && !run.IsWindowDropped;
            if (DifferingWindow(recorder, past, isAtFork ? run.Window.Number : null) is long early)
            {
                throw Differs(await creating, early);
            }

            result = service.Carry(run, request, stop.Token);
            if (gateway.HasDiverged && past.IsOfOtherBuild)
            {
                // This build may call a protocol at other times than the one that stored its actions.
                throw Differs(await creating, result.Windows);
            }

            if (past.Snapshot is null && result.Outcome == RunOutcome.Completed)
            {
                outside.WarnOfUnusedRules();
            }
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
            return new RecordedRun(null, request.EndingOf(result, begun), unavailable);
        }

        await using RunWriter writer = created;
        if (DifferingWindow(recorder, past, result.Outcome == RunOutcome.Interrupted ? null : result.Windows)
            is long window)
        {
            throw Differs(writer, window);
        }

        StoredRunResult ending = request.EndingOf(result, begun);
        return new RecordedRun(writer.RunId, ending, recorder.Failure ?? await CompleteAsync(writer, ending));
    }

    /// <summary>The window by which a replay differs from the stored epochs; null if there is no difference. A replay
    /// that is past the stored epochs also differs if its count of <paramref name="windows"/> is too low.</summary>
    private static long? DifferingWindow(StoreRecorder recorder, ReplayData past, long? windows) =>
        recorder.Mismatch ?? (past.Epochs is [.., var last] && windows < last.LastWindow ? last.LastWindow : null);

    private static RunDiffersException Differs(RunWriter writer, long window) => new(
        $"Run {writer.RunId} cannot be continued: by window {window} the simulation differs from what version "
        + $"{writer.Run.Version} stored. 'replay {writer.RunId} --verify' shows the first difference.");

    /// <returns>The store's failure; null if the run is stored completely.</returns>
    private async Task<StoreException?> CompleteAsync(RunWriter writer, StoredRunResult ending)
    {
        RunResult result = ending.Result;

        // An interrupted run must stay resumable, so it is not marked as failed even if it has violations.
        RunState state = result.Outcome == RunOutcome.Interrupted ? RunState.Interrupted : RunVerdict.Of(result).State;
        StoredLayout layout = RunSerializationLayouts.OfWindows(kind);
        try
        {
            await writer.KeepLayoutAsync(layout.Id, () => RunSerializationLayouts.Pack(layout));
            await writer.CompleteAsync(new RunEnding(
                state, result.Digest, result.Events, result.SimulatedTime.Micros, ending.ToData(layout.Id)));
            return null;
        }
        catch (StoreException trouble)
        {
            return trouble;
        }
        catch (OverflowException e)
        {
            return new StoreException(
                $"The result of run {writer.RunId} is larger than 2 GB, the most that can be stored. Its epochs and "
                + "snapshots are stored.", e);
        }
    }
}
