using System.Threading.Channels;
using TaskSwarm.Store.Databases;
using TaskSwarm.Store.Tables;

namespace TaskSwarm.Store.Writing;

/// <summary>
/// Writes a run in the background: takes epochs and snapshots from a bounded queue, commits them in order, repeats what
/// fails, and seals the run. Meanwhile it renews the writer's lease.
/// </summary>
internal sealed class CommitLoop
{
    private static readonly TimeSpan ReleaseLimit = TimeSpan.FromSeconds(5);

    private readonly Database _database;
    private readonly ClaimedRun _run;
    private readonly RunJournalWriter _journal;
    private readonly Channel<Func<CancellationToken, Task>> _queue;
    private readonly SortedSet<long> _snapshots;
    private ChecksumChainState _head;
    private long _committed;
    private RunEnding? _ending;
    private volatile bool _isSealing;
    private volatile StoreException? _failure;

    /// <summary>The run's end time. It is the same in all attempts, so that a retry recognises the seal of an earlier
    /// attempt.</summary>
    private DateTimeOffset? _endedAt;

    public CommitLoop(Database database, ClaimedRun run, RunJournalWriter journal, CancellationToken closing)
    {
        _database = database;
        _run = run;
        _journal = journal;
        _head = run.Head;
        _committed = run.Record.Epochs;
        _snapshots = [.. run.Snapshots.Select(s => s.Sequence)];
        _queue = Channel.CreateBounded<Func<CancellationToken, Task>>(Math.Max(1, database.Options.Buffer));
        Ended = Task.Run(() => RunAsync(closing), CancellationToken.None);
    }

    /// <summary>Number of the last committed epoch.</summary>
    public long Committed => Volatile.Read(ref _committed);

    /// <summary>Completes when the run is sealed or given up. It never fails; see <see cref="ThrowIfFailed"/>.
    /// </summary>
    public Task Ended { get; }

    private string Id => _run.Record.Id;

    /// <summary>Queues an epoch; waits while the queue is full.</summary>
    public Task AddAsync(EpochBlock block, CancellationToken cancellation) =>
        EnqueueAsync(stop => CommitAsync(block, stop), cancellation);

    /// <summary>Queues a snapshot, bound to <paramref name="epochSum"/>, or if that is null to the checksum of the last
    /// queued epoch.</summary>
    public Task AddAsync(SnapshotBlock block, byte[]? epochSum, CancellationToken cancellation) =>
        EnqueueAsync(stop => CommitAsync(block, epochSum ?? _head.Sum, stop), cancellation);

    /// <summary>After the queued writes, deletes the pieces to which no row refers, because it was thinned out or never
    /// written.</summary>
    /// <returns>The number of such pieces that were kept because <paramref name="coming"/>, a row about to be written,
    /// refers to them.</returns>
    public async Task<int> SweepAsync(byte[] coming, CancellationToken cancellation)
    {
        var swept = new TaskCompletionSource<int>(TaskCreationOptions.RunContinuationsAsynchronously);
        await EnqueueAsync(async stop =>
        {
            List<PieceKey> unused =
                await _database.RetryAsync(_run.During, s => LargeValuePieceTable.UnusedAsync(s, Id), stop);
            int spared = unused.RemoveAll(key => key.IsNamedBy(coming));
            foreach (PieceKey key in unused)
            {
                await _database.RetryAsync(
                    _run.During, s => LargeValuePieceTable.DeleteAsync(s, Id, _run.Owner, key), stop);
            }

            swept.SetResult(spared);
        }, cancellation);
        await Task.WhenAny(swept.Task, Ended).WaitAsync(cancellation);
        ThrowIfFailed();
        return await swept.Task;
    }

    /// <summary>Waits until everything queued is committed.</summary>
    public async Task FlushAsync()
    {
        var flushed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await EnqueueAsync(_ => Task.FromResult(flushed.TrySetResult()), CancellationToken.None);
        await Task.WhenAny(flushed.Task, Ended);
        ThrowIfFailed();
    }

    /// <summary>Closes the queue. The run is sealed once the queue is committed; without an ending, as interrupted.
    /// </summary>
    public void Finish(RunEnding? ending)
    {
        _ending = ending;
        _queue.Writer.TryComplete();
    }

    public void ThrowIfFailed()
    {
        if (_failure is StoreException failure)
        {
            throw failure;
        }
    }

    /// <summary>Extends an outage's error by the epoch up to which the run is stored.</summary>
    public StoreUnavailableException Resumable(StoreUnavailableException failure)
    {
        long epoch = Committed;
        string message = $"{failure.Message} The run is stored up to epoch {epoch} and can be resumed from there.";
        return new StoreUnavailableException(message, failure.InnerException)
        {
            LastCommittedEpoch = epoch,
            IsTransient = failure.IsTransient,
        };
    }

    private async Task EnqueueAsync(Func<CancellationToken, Task> write, CancellationToken cancellation)
    {
        if (await _queue.Writer.WaitToWriteAsync(cancellation))
        {
            // There is only one producer, so this fails only if a failure has closed the queue.
            _queue.Writer.TryWrite(write);
        }

        ThrowIfFailed();
    }

    private async Task RunAsync(CancellationToken closing)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(closing);
        Task leasing = KeepLeaseAsync(stop.Token);
        Task writing = WriteAsync(stop.Token);
        Task first = await Task.WhenAny(writing, leasing);
        await stop.CancelAsync();
        await writing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        StoreException? failure;
        if (writing.IsCompletedSuccessfully)
        {
            failure = null;
        }
        else if (!closing.IsCancellationRequested && first.Exception?.InnerException is Exception e)
        {
            failure = await GiveUpAsync(e);
        }
        else
        {
            failure = new StoreException($"The store {_database.Address} was closed {_run.During}.");
        }

        // Release the run before publishing the failure, since the caller may resume the run at once.
        _run.Owner.Leave();
        _failure = failure;
        _queue.Writer.TryComplete();
    }

    private async Task WriteAsync(CancellationToken stop)
    {
        // An entry leaves the queue after its commit, so that it counts against the buffer until then.
        while (await _queue.Reader.WaitToReadAsync(stop)
            && _queue.Reader.TryPeek(out Func<CancellationToken, Task>? write))
        {
            await write(stop);
            _queue.Reader.TryRead(out _);
        }

        if (_ending is { State: not RunState.Interrupted } && _head.Sequence > 0)
        {
            // Marks the end of the run for readers that follow the journal.
            await AppendAsync(_ending.State, stop);
        }

        _isSealing = true;
        await _database.RetryAsync(_run.During, s => SealAsync(s, _ending), stop);
    }

    private async Task CommitAsync(EpochBlock block, CancellationToken stop)
    {
        var record = EpochRecord.Of(block, _run.Owner.Token, _head);
        block.OnPacked?.Invoke();
        _head = record.Link with { Sequence = await AppendAsync(record, stop) };
        Volatile.Write(ref _committed, block.Number);
    }

    /// <returns>The event's sequence number.</returns>
    private Task<long> AppendAsync(object item, CancellationToken stop) => RetryAsync(
        highest => (highest - _head.Sequence) switch
        {
            > 0 => Task.CompletedTask,
            0 => _journal.AppendAsync(highest + 1, item, stop),

            // After a failover, the new primary may lack committed epochs. A run with a gap could not be resumed.
            _ => throw new IOException("it has lost epochs that were committed"),
        },
        stop);

    private async Task CommitAsync(SnapshotBlock block, byte[] epochSum, CancellationToken stop)
    {
        var record = SnapshotRecord.Of(block, _run.Owner.Token, epochSum);
        long sequence = block.Epoch - _run.Record.ForkEpoch;

        // Thin out only up to this snapshot: a run that is replaying earlier epochs cannot use later snapshots.
        _snapshots.Add(sequence);
        List<long> surplus = SnapshotThinning.Surplus([.. _snapshots.Where(s => s <= sequence)]);
        _snapshots.ExceptWith(surplus);
        await RetryAsync(_ => _journal.SaveAsync(sequence, record, surplus, stop), stop);
    }

    /// <summary>Retries a write while this writer owns the run. <paramref name="write"/> is given the journal's highest
    /// sequence number, since a failed attempt may still have been committed.</summary>
    private Task<long> RetryAsync(Func<long, Task> write, CancellationToken stop) =>
        _database.AttemptAsync(_run.During, async isRepeated =>
        {
            await write(isRepeated ? await _database.UseAsync(RecoverAsync, stop) : _head.Sequence);
            return _head.Sequence + 1;
        }, stop);

    /// <summary>Prepares a retry. It repairs the triggers first, since a snapshot is refused if a missing trigger has
    /// left its epoch uncounted.</summary>
    /// <returns>The highest sequence number.</returns>
    private async Task<long> RecoverAsync(Session session)
    {
        await _database.RepairAsync(session);
        return await JournalTable.HighestAsync(session, Id, _run.Owner);
    }

    /// <summary>Seals the run; without an ending, as interrupted after the last epoch in the database, whose commit may
    /// not have been acknowledged.</summary>
    private async Task<bool> SealAsync(Session session, RunEnding? ending)
    {
        // The seal covers the number of epochs, and the trigger that counts them may have been dropped meanwhile.
        await _database.RepairAsync(session);
        byte[] sum = _head.Sum;
        if (ending is not null)
        {
            _database.ReserveFor(ending.Pieces is null ? ending.Ending.Length : 0);
        }
        else
        {
            EpochRecord? last = await RunTable.GetAsync(session, Id) is RunRow row && row.Record.Epochs > row.ForkEpoch
                ? (await JournalTable.FindAsync(session, row, row.Record.Epochs)).Record
                : null;
            sum = last?.Sum ?? _run.Head.Sum;
            ending = new RunEnding(
                RunState.Interrupted, last?.Digest ?? "", last?.Link.Events ?? 0, last?.UntilMicros ?? 0, default);
        }

        _endedAt ??= _database.Options.Clock.GetUtcNow();
        return await RunTable.SealAsync(session, Id, _run.Owner, ending, _endedAt.Value, sum)
            ? true
            : throw await RunTable.LossAsync(session, Id);
    }

    /// <summary>Releases the run if the database allows it, and returns the error for the writer.</summary>
    private async Task<StoreException> GiveUpAsync(Exception cause)
    {
        StoreException failure = _database.Translate(cause, _run.During);
        if (failure is not (RunOwnedException or StoreCorruptException))
        {
            using var limit = new CancellationTokenSource(ReleaseLimit);
            Task releasing = _database.UseAsync(session => SealAsync(session, null), limit.Token);
            await releasing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        return failure is StoreUnavailableException unavailable ? Resumable(unavailable) : failure;
    }

    /// <summary>Renews the lease until it is stopped or the run is lost.</summary>
    private async Task KeepLeaseAsync(CancellationToken stop)
    {
        while (true)
        {
            await Task.Delay(_database.Options.Lease / 3, stop);

            // Sealing releases the run, which must not be mistaken for losing it.
            if (await RenewAsync() is StoreException loss && !_isSealing)
            {
                throw loss;
            }
        }
    }

    /// <returns>The error if the run is lost or the store is damaged; else null. Other errors are left to the next
    /// commit.</returns>
    private async Task<StoreException?> RenewAsync()
    {
        try
        {
            // An open connection would keep writing to a deleted file.
            _database.Reopen();
            return await _database.RequestAsync(
                _run.During,
                async s => await RunTable.RenewAsync(s, Id, _run.Owner) ? null : await RunTable.LossAsync(s, Id),
                CancellationToken.None);
        }
        catch (Exception e)
        {
            return _database.Translate(e, _run.During) as StoreCorruptException;
        }
    }
}
