using System.Buffers;
using System.Diagnostics;
using System.Reflection;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Store;

namespace TaskSwarm.Hosting.Runs;

/// <summary>A recorder that works in the background; the run waits for that work before its next window. This base
/// class stores nothing, but gives a run the same hash chain as a recorded run.</summary>
internal class BackgroundRecorder : IRunRecorder, IBodySamplingRecorder
{
    public bool IsReady => Ready.IsCompleted;

    /// <summary>The background work; the next window has to wait for it. It never fails.</summary>
    public Task Ready { get; protected set; } = Task.CompletedTask;

    public virtual bool WantsState => false;

    public virtual SimTime NextSample(SimTime after) => SimTime.Never;

    public virtual void OnWindow(RunCore run, in WindowCommit commit)
    {
    }

    public void HoldUntilReady() => Ready.GetAwaiter().GetResult();

    public void WhenReady(Action resume) => Ready.ContinueWith(
        _ => resume(), CancellationToken.None, TaskContinuationOptions.ExecuteSynchronously, TaskScheduler.Default);
}

/// <summary>Writes a run to a store while it is executed. When a run is resumed, windows that are already stored are
/// compared instead of written; snapshots are saved at the ends of their epochs as well. The run starts without waiting
/// for its writer; <paramref name="stop"/> ends it after the current window.</summary>
internal sealed class StoreRecorder(
    Task<RunWriter> creating, Assembly kind, RunSpec spec, Sampling sampling, StorageSettings settings, ReplayData past,
    Action stop) : BackgroundRecorder
{
    private readonly EpochPacker _packer = new(settings, spec.Keep, past.LastEpoch);
    private readonly Queue<EpochChecksum> _known = new(past.Epochs);
    private readonly WindowsHash _repeated = new();
    private readonly SnapshotSchedule _snapshots = new(settings, past.IsResumed);
    private SimTime _lastEnd = past.From;
    private long _lastWindow;

    /// <summary>Index of the run's current scenario; stored with snapshots.</summary>
    public int Part { get; set; }

    /// <summary>The <see cref="ProgramData"/> up to that scenario; stored with snapshots.</summary>
    public string Data { get; set; } = "";

    /// <summary>Callback for status messages to the user.</summary>
    public Action<string> Notice { get; init; } = static _ => { };

    public StoreException? Failure { get; private set; }

    /// <summary>The last window of the first replayed epoch that differs from its stored epoch; null if none differs.
    /// </summary>
    public long? Mismatch { get; private set; }

    /// <summary>Whether a snapshot is wanted after the next window; read while the current window is open. A stored
    /// epoch cannot be split, so while stored epochs are replayed, that next window must be the last of an epoch.
    /// </summary>
    public override bool WantsState => IsKeeping && _snapshots.IsDue
        && (_known.Count == 0 || _known.Take(2).Any(epoch => epoch.LastWindow == _lastWindow + 2));

    private bool IsKeeping => spec.Keep != RunKeep.Summary && Failure is null && Mismatch is null
        && !(past.IsOfOtherBuild && _known.Count > 0);

    public override SimTime NextSample(SimTime after) =>
        spec.Keep == RunKeep.Events ? sampling.After(after) : SimTime.Never;

    public override void OnWindow(RunCore run, in WindowCommit commit)
    {
        bool sampled = sampling.IsDue(_lastEnd, commit.Window.End);
        _lastEnd = commit.Window.End;
        _lastWindow = commit.Window.Number;
        if (_known.TryPeek(out EpochChecksum stored))
        {
            Repeat(stored, run, commit, sampled);
            return;
        }

        if (spec.Keep != RunKeep.Events && Failure is null
            && commit.Events.Any(static e => InputReceived.IsUnasked(e.Event)))
        {
            Failure = new StoreException(
                "A message came from outside the run, which can be repeated only with its events: --keep events.");
            stop();
        }

        if (!IsKeeping)
        {
            return;
        }

        // In a divided run, only this window's reports include the state of the other nodes' regions.
        bool isFull = Add(commit, sampled ? run.World : null);
        if (isFull || (!run.IsWhole && IsKeeping && _snapshots.IsDue && run.CanCapture))
        {
            EpochBlock epoch = _packer.Close();
            Ready = Keep(epoch, SnapshotIfDue(run, epoch.Number, commit));
        }
    }

    /// <summary>Writes the remaining windows at the end of the run.</summary>
    public async Task FlushAsync()
    {
        await Ready;
        if (Failure is null && Mismatch is null)
        {
            await Keep(_packer.IsEmpty ? null : _packer.Close(), null);
        }
    }

    private bool Add(in WindowCommit commit, WorldView? world)
    {
        try
        {
            return _packer.Add(commit, world);
        }
        catch (OverflowException e)
        {
            Failure = new StoreException(
                $"The events and messages of window {commit.Window.Number} take more than 2 GB, the most that can be "
                + "stored of one window. Store the run without them: --keep snapshots.", e);
            stop();
            return false;
        }
    }

    private void Repeat(EpochChecksum stored, RunCore run, in WindowCommit commit, bool sampled)
    {
        if (stored.Content is not null)
        {
            _repeated.Add(commit, sampled ? run.World : null);
        }

        if (commit.Window.Number < stored.LastWindow)
        {
            return;
        }

        _known.Dequeue();
        if (commit.Window.Number != stored.LastWindow || EpochPacker.TextOf(commit.Chain) != stored.Digest
            || (stored.Content is not null && _repeated.Close() != stored.Content))
        {
            Mismatch ??= stored.LastWindow;
            stop();
        }
        else if (IsKeeping && SnapshotIfDue(run, stored.Number, commit) is SnapshotBlock snapshot)
        {
            Ready = Keep(null, snapshot);
        }
    }

    private SnapshotBlock? SnapshotIfDue(RunCore run, long epoch, in WindowCommit commit)
    {
        if (!_snapshots.IsDue || !run.CanCapture)
        {
            return null;
        }

        long begun = Stopwatch.GetTimestamp();
        ReadOnlySequence<byte> state;
        try
        {
            state = StoredSnapshot.Capture(
                run, Part, RunSerializationLayouts.OfSnapshots(kind).Id, spec with { Build = spec.Build + Data },
                settings.PieceBytes);
        }
        catch (OutOfMemoryException)
        {
            Notice("There is not enough memory for a snapshot, which needs as much again as the agents' states. The "
                + "run continues without it.");
            return null;
        }
        finally
        {
            _snapshots.Taken(Stopwatch.GetElapsedTime(begun));
        }

        string digest = EpochPacker.TextOf(commit.Chain);
        return new SnapshotBlock(epoch, commit.Window.Number, commit.Window.End.Micros, digest, default)
        {
            Content = state,
            Parts = run.StoredParts,
        };
    }

    private async Task Keep(EpochBlock? block, SnapshotBlock? snapshot)
    {
        try
        {
            // Store the answers first, since a window cannot be replayed without them.
            await past.Answers.FlushAsync();
            if (block is null && snapshot is null)
            {
                return;
            }

            RunWriter writer = await creating;
            if (block is not null)
            {
                await writer.WriteAsync(block);
            }

            if (snapshot is not null)
            {
                await SaveAsync(writer, snapshot);
            }
        }
        catch (StoreException e)
        {
            Failure = e;
            stop();
        }
    }

    private async Task SaveAsync(RunWriter writer, SnapshotBlock snapshot)
    {
        StoredLayout layout = RunSerializationLayouts.OfSnapshots(kind);
        await writer.KeepLayoutAsync(layout.Id, () => RunSerializationLayouts.Pack(layout));
        long begun = Stopwatch.GetTimestamp();
        await writer.SaveSnapshotAsync(snapshot);
        if (!snapshot.Content.IsSingleSegment)
        {
            // A small snapshot is written in the background, but the run waits for one in several pieces: count that
            // time.
            _snapshots.Delayed(Stopwatch.GetElapsedTime(begun));
        }
    }
}

/// <summary>Compares a replay with the stored run, window by window.</summary>
/// <param name="epochs">The stored epochs, starting with the epoch of the first replayed window.</param>
/// <param name="original">The stored run. If it has ended, no further windows may follow.</param>
/// <param name="from">The end of the previous window.</param>
/// <param name="stop">Stops the run after its current window.</param>
internal sealed class VerifyRecorder(
    IAsyncEnumerator<EpochBlock> epochs, PersistedRun original, SimTime from, Action stop) : BackgroundRecorder
{
    private readonly WindowCodec _codec = new();
    private readonly StateWriter _made = new();
    private EpochBlock? _epoch;
    private IEnumerator<ReadOnlyMemory<byte>>? _windows;
    private SimTime _lastEnd = from;

    /// <summary>The first difference; null if there is none.</summary>
    public Mismatch? Mismatch { get; private set; }

    /// <summary>Whether the digests can be compared; false once a window has the same content but other bytes, because
    /// this version stores other fields of an event.</summary>
    public bool HasEqualDigests { get; private set; } = true;

    /// <summary>Number of compared windows.</summary>
    public long Windows { get; private set; }

    /// <summary>The error from reading the stored epochs; null if there was none.</summary>
    public Exception? Failure { get; private set; }

    /// <summary>The number of the next stored window that has not been replayed; null if there is none.</summary>
    public long? NextStored
    {
        get
        {
            if (_epoch is null)
            {
                return null;
            }

            if (original.HasEvents && _windows is not null)
            {
                return WindowCodec.ReadBounds(_windows.Current).Number;
            }

            return _epoch.FirstWindow;
        }
    }

    public override SimTime NextSample(SimTime after) => original.Description.Sampling.After(after);

    public override void OnWindow(RunCore run, in WindowCommit commit)
    {
        bool sampled = original.Description.Sampling.IsDue(_lastEnd, commit.Window.End);
        _lastEnd = commit.Window.End;
        if (Mismatch is not null || Failure is not null)
        {
            return;
        }

        if (_epoch is null)
        {
            if (original.HasEnded)
            {
                Found(new Mismatch(
                    commit.Window.Number, commit.Window.Start, null, "end of the run", "no more windows",
                    commit.Window.ToString()));
            }

            stop();
            return;
        }

        Windows++;
        if (original.HasEvents)
        {
            _made.Clear();
            _codec.Write(_made, commit, sampled ? run.World : null);
            ReadOnlyMemory<byte> stored = _windows!.Current;
            if (!_made.Written.Span.SequenceEqual(stored.Span))
            {
                if (Mismatch.Find(
                    WindowCodec.Read(stored, original.Former), WindowCodec.Read(_made.Written),
                    id => (uint)id.Index < (uint)run.Cells.Count ? run.Cells[id.Index].Name : id.ToString(),
                    hasSameLayout: original.Former is null) is Mismatch found)
                {
                    Found(found);
                    return;
                }

                HasEqualDigests = false;
            }
        }

        if (original.HasEvents ? !_windows!.MoveNext() : commit.Window.Number >= _epoch.LastWindow)
        {
            EndEpoch(commit);
        }
    }

    private void EndEpoch(in WindowCommit commit)
    {
        string made = EpochPacker.TextOf(commit.Chain);
        if (commit.Window.Number != _epoch!.LastWindow || (HasEqualDigests && made != _epoch.Digest))
        {
            Found(new Mismatch(
                _epoch.LastWindow, commit.Window.End, null,
                $"digest after windows {_epoch.FirstWindow} to {_epoch.LastWindow}", _epoch.Digest, made));
            return;
        }

        Ready = NextEpochAsync();
    }

    private void Found(Mismatch mismatch)
    {
        Mismatch = mismatch;
        stop();
    }

    /// <summary>Reads the next stored epoch; the caller reads the first before the run starts.</summary>
    public async Task NextEpochAsync()
    {
        try
        {
            _epoch = await epochs.MoveNextAsync() ? epochs.Current : null;
            if (_epoch is not null && original.HasEvents)
            {
                _windows = WindowCodec.Split(_epoch).GetEnumerator();
                _windows.MoveNext();
            }
            else if (_epoch is null && !original.HasEnded)
            {
                stop();
            }
        }
        catch (Exception e) when (e is StoreException or InvalidOperationException)
        {
            Failure = e;
            stop();
        }
    }
}
