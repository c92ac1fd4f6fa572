using System.Buffers;
using System.Text;
using Akka.Actor;
using TaskSwarm.Store.Tables;
using TaskSwarm.Store.Writing;

namespace TaskSwarm.Store;

/// <summary>
/// Writes one run, epoch by epoch. Not thread-safe. Epochs are compressed, chained and committed in the background, in
/// order, one commit each.
/// </summary>
/// <remarks>
/// The writer owns the run: a second writer is rejected. If another writer takes the run over because this process
/// appeared dead, the database rejects all later commits of this one: a trigger on the journal compares the owner in
/// each epoch with the owner in the run's row, within the commit.
/// </remarks>
public sealed class RunWriter : IAsyncDisposable
{
    /// <summary>Age at which a run gets its persistent actors. Starting them takes longer than a short run, which is
    /// written without them when it ends.</summary>
    private static readonly TimeSpan ShortRun = TimeSpan.FromMilliseconds(400);

    private const int MostHeld = 2;

    private readonly RunBackend _backend;
    private readonly WriterLink _link;
    private readonly object _gate = new();
    private readonly List<AcceptEpoch> _held = [];
    private readonly HashSet<string> _layouts;
    private Task<IActorRef>? _supervisor;
    private Task _told = Task.CompletedTask;
    private long _last;
    private bool _finishing;
    private bool _hasPieces;

    /// <param name="run">The run.</param>
    /// <param name="backend">Writes the run.</param>
    /// <param name="link">State shared with the supervisor.</param>
    /// <param name="layoutId">The layout that was stored with the run, or empty.</param>
    /// <param name="hasPieces">Whether an earlier writer stored pieces of the run.</param>
    internal RunWriter(RunRecord run, RunBackend backend, WriterLink link, string layoutId, bool hasPieces)
    {
        _hasPieces = hasPieces;
        _layouts = [layoutId];
        Run = run;
        _backend = backend;
        _link = link;
        LastEpoch = run.Epochs;
        _last = run.Epochs;
        _ = StartLaterAsync();
    }

    /// <summary>For tests that kill the supervisor or its journal.</summary>
    internal Task<IActorRef> Supervisor
    {
        get
        {
            lock (_gate)
            {
                return StartSupervisor();
            }
        }
    }

    /// <summary>The run as it was when this writer was made.</summary>
    public RunRecord Run { get; }

    /// <summary>The run's id.</summary>
    public string RunId => Run.Id;

    /// <summary>
    /// Number of the last committed epoch when this writer was created; 0 if none. The next epoch has the next number.
    /// </summary>
    public long LastEpoch { get; }

    /// <summary>Number of the last committed epoch.</summary>
    public long CommittedEpoch => _link.Committed;

    /// <summary>
    /// Queues an epoch. Waits only while the queue is full (backpressure from a slow database), and while the pieces of
    /// an epoch above 32 MB are written.
    /// </summary>
    /// <remarks>
    /// The first commit of a process takes some hundred milliseconds, mostly for JIT compilation, in the background. A
    /// small first epoch soon after the start overlaps this with the run.
    /// </remarks>
    /// <param name="block">The epoch; its number follows that of the previous one.</param>
    /// <param name="cancellation">Cancels the wait; the epoch is then not queued.</param>
    /// <exception cref="StoreUnavailableException">The database failed for longer than the patience.</exception>
    /// <exception cref="RunOwnedException">Another writer took the run over.</exception>
    /// <exception cref="StoreCorruptException">The database reported that it is damaged.</exception>
    public async ValueTask WriteAsync(EpochBlock block, CancellationToken cancellation = default)
    {
        RequireOpen();
        RequireDigest(block.Digest);
        if (block.Number != _last + 1)
        {
            throw new ArgumentException($"Epoch {block.Number} does not follow epoch {_last}.", nameof(block));
        }

        if (block.Payload.Length > _backend.PieceBytes)
        {
            block = block with { Pieces = await WritePiecesAsync("an epoch", new(block.Payload), cancellation) };
        }

        await _link.EnterAsync(cancellation);
        _last = block.Number;
        Tell(new AcceptEpoch(block));
    }

    /// <summary>
    /// Queues a snapshot of the state after an epoch. Waits like <see cref="WriteAsync"/>.
    /// </summary>
    /// <remarks>
    /// It is stored once its epoch is committed. Older snapshots are thinned out: the newest three are kept, and of the
    /// others a number that grows with the logarithm of the run's length.
    /// </remarks>
    /// <param name="block">The snapshot; its epoch is the last written one, or one up to <see cref="LastEpoch"/>
    /// that the caller has repeated. It replaces a snapshot of the same epoch.</param>
    /// <param name="cancellation">Cancels the wait; the snapshot is then not queued.</param>
    /// <exception cref="StoreUnavailableException">The database failed for longer than the patience.</exception>
    /// <exception cref="RunOwnedException">Another writer took the run over.</exception>
    /// <exception cref="StoreCorruptException">The database reported that it is damaged.</exception>
    public async ValueTask SaveSnapshotAsync(SnapshotBlock block, CancellationToken cancellation = default)
    {
        RequireOpen();
        RequireDigest(block.Digest);
        if (block.Epoch != _last && (block.Epoch < 1 || block.Epoch > LastEpoch))
        {
            throw new ArgumentException(
                $"A snapshot must be of the epoch that was written last, {_last}, or of one that was stored before "
                + $"this writer began, not of {block.Epoch}.",
                nameof(block));
        }

        if (block.Content.Length > _backend.PieceBytes)
        {
            await DeleteUnusedPiecesAsync(cancellation);
            PieceList pieces = await WritePiecesAsync("a snapshot", block.Content, cancellation);
            block = block with { Payload = default, Pieces = pieces };
        }

        byte[]? sum = block.Epoch == _last
            ? null
            : await _backend.Store.SnapshotSumAsync(RunId, block.Epoch, cancellation);
        await _link.EnterAsync(cancellation);
        Tell(new AcceptSnapshot(block, sum));
    }

    /// <summary>
    /// Stores the description of how bytes are laid out, if the store lacks it. Returns when it is committed, so that a
    /// snapshot saved afterwards can refer to it.
    /// </summary>
    /// <param name="id">Its id. This writer looks up each id only once.</param>
    /// <param name="content">Provides the content; called only if the store lacks it.</param>
    /// <param name="cancellation">Cancels the storing.</param>
    /// <exception cref="StoreUnavailableException">The database failed for longer than the patience.</exception>
    public async Task KeepLayoutAsync(
        string id, Func<ReadOnlyMemory<byte>> content, CancellationToken cancellation = default)
    {
        ArgumentException.ThrowIfNullOrEmpty(id);
        RequireOpen();
        if (!_layouts.Contains(id))
        {
            await _backend.Store.KeepLayoutAsync(id, content, cancellation);
            _layouts.Add(id);
        }
    }

    /// <summary>
    /// Commits the queued epochs and then the ending, and releases the run. Afterwards the whole run is durable, even
    /// after a power loss. An SQLite file is also read back, since it may have been deleted or truncated meanwhile.
    /// </summary>
    /// <param name="ending">The run's ending.</param>
    /// <param name="cancellation">Cancels the wait; the store continues in the background.</param>
    /// <exception cref="StoreUnavailableException">The database failed for longer than the patience.</exception>
    /// <exception cref="RunOwnedException">Another writer took the run over.</exception>
    /// <exception cref="StoreCorruptException">The database is damaged, or parts of the run are missing.</exception>
    public async Task CompleteAsync(RunEnding ending, CancellationToken cancellation = default)
    {
        RequireOpen();
        if (ending.State == RunState.Running)
        {
            throw new ArgumentException("A run does not end as running.", nameof(ending));
        }

        await DeleteUnusedPiecesAsync(cancellation);
        if (ending.Ending.Length > _backend.PieceBytes)
        {
            ending = ending with { Pieces = await WritePiecesAsync("the ending", new(ending.Ending), cancellation) };
        }

        await FinishAsync(ending).WaitAsync(cancellation);
        await _backend.Store.ConfirmAsync(RunId).WaitAsync(cancellation);
    }

    /// <summary>
    /// Unless the run was completed: commits the queued epochs as far as possible, marks the run as interrupted and
    /// releases it. Never throws because of the database.
    /// </summary>
    public async ValueTask DisposeAsync()
    {
        try
        {
            await (_finishing ? _link.Finished : FinishAsync(null));
        }
        catch (StoreException)
        {
            // An earlier call has already reported the failure; the stored epochs are a valid prefix of the run.
        }

        if (_supervisor is not null)
        {
            PersistenceSystem.Stop(await _supervisor);
        }
    }

    private async Task<PieceList> WritePiecesAsync(
        string what, ReadOnlySequence<byte> value, CancellationToken cancellation)
    {
        _hasPieces = true;
        try
        {
            return await _backend.Store.WritePiecesAsync(RunId, _backend.Owner, what, value, cancellation);
        }
        catch (StoreUnavailableException e)
        {
            throw _link.GaveUp(e.Message, e.InnerException);
        }
    }

    /// <summary>Deletes the pieces of snapshots that were thinned out, and those that a dead writer left.</summary>
    private async Task DeleteUnusedPiecesAsync(CancellationToken cancellation)
    {
        if (_hasPieces)
        {
            // The pieces of what is still queued would look unused.
            await _link.DrainAsync(cancellation);
            await _backend.Store.DeleteUnusedPiecesAsync(RunId, _backend.Owner, cancellation);
        }
    }

    private async Task FinishAsync(RunEnding? ending)
    {
        bool isShort;
        lock (_gate)
        {
            _finishing = true;
            isShort = _supervisor is null;
        }

        DateTimeOffset endedAt = _backend.Now;
        if (!isShort || ending is null || !await _backend.TryWriteWholeAsync([.. _held.Select(static e => e.Block)],
            ending, endedAt))
        {
            Tell(new FinishRun(ending, endedAt));
            await _told;
        }

        await _link.Finished;
    }

    private async Task StartLaterAsync()
    {
        await Task.Delay(ShortRun);
        lock (_gate)
        {
            if (!_finishing)
            {
                StartSupervisor();
            }
        }
    }

    private Task<IActorRef> StartSupervisor()
    {
        if (_supervisor is null)
        {
            _supervisor = _backend.StartSupervisorAsync();
            _held.ForEach(epoch => _told = TellAfterAsync(_told, epoch));
        }

        return _supervisor;
    }

    /// <summary>Sends a message once the supervisor has started, without waiting for that.</summary>
    private void Tell(object message)
    {
        lock (_gate)
        {
            if (_supervisor is null && message is AcceptEpoch epoch && _held.Count < MostHeld)
            {
                _held.Add(epoch);
                return;
            }

            Task<IActorRef> supervisor = StartSupervisor();
            if (_told.IsCompletedSuccessfully && supervisor.IsCompletedSuccessfully)
            {
                supervisor.Result.Tell(message);
            }
            else
            {
                _told = TellAfterAsync(_told, message);
            }
        }
    }

    private async Task TellAfterAsync(Task before, object message)
    {
        await before;
        (await _supervisor!).Tell(message);
    }

    private void RequireOpen()
    {
        _link.ThrowIfFailed();
        ObjectDisposedException.ThrowIf(_finishing, this);
    }

    private static void RequireDigest(string digest)
    {
        if (Encoding.UTF8.GetByteCount(digest) > StoredRecord.LongestDigest)
        {
            throw new ArgumentException(
                $"A digest is at most {StoredRecord.LongestDigest} bytes long.", nameof(digest));
        }
    }
}

/// <summary>Consecutive windows of a run, committed together.</summary>
/// <param name="Number">Consecutive, from 1; a fork continues after its fork epoch.</param>
/// <param name="FirstWindow">First window in it.</param>
/// <param name="LastWindow">Last window in it.</param>
/// <param name="UntilMicros">Simulated time at its end, in microseconds.</param>
/// <param name="Events">Number of events in this epoch.</param>
/// <param name="Digest">Digest of the run after this epoch; may be empty, at most 256 bytes of UTF-8.</param>
/// <param name="Payload">The caller's data; must not change before <see cref="OnPacked"/>.</param>
public sealed record EpochBlock(
    long Number,
    long FirstWindow,
    long LastWindow,
    long UntilMicros,
    long Events,
    string Digest,
    ReadOnlyMemory<byte> Payload)
{
    /// <summary>Called on any thread once the payload's memory may be reused; not called if the epoch is
    /// dropped.</summary>
    public Action? OnPacked { get; init; }

    /// <summary>Stands for the payload if it is stored in pieces.</summary>
    internal PieceList? Pieces { get; init; }
}

/// <summary>The state of all agents after an epoch.</summary>
/// <param name="Epoch">The epoch after which it was taken.</param>
/// <param name="Window">The last window of that epoch.</param>
/// <param name="UntilMicros">Simulated time of the state, in microseconds.</param>
/// <param name="Digest">Digest of the run at that time; may be empty, at most 256 bytes of UTF-8.</param>
/// <param name="Payload">The state; must not change until the snapshot is committed.</param>
public sealed record SnapshotBlock(
    long Epoch,
    long Window,
    long UntilMicros,
    string Digest,
    ReadOnlyMemory<byte> Payload)
{
    /// <summary>The state, of any size.</summary>
    public ReadOnlySequence<byte> Content { get; init; } = new(Payload);

    /// <summary><see cref="Content"/> in one piece; a copy if it is in several.</summary>
    /// <exception cref="OverflowException">The state is larger than 2 GB.</exception>
    public ReadOnlyMemory<byte> Payload
    {
        get => Content.IsSingleSegment ? Content.First : Content.ToArray();
        init => Content = new(value);
    }

    /// <summary>Stands for the state if it is stored in pieces.</summary>
    internal PieceList? Pieces { get; init; }
}
