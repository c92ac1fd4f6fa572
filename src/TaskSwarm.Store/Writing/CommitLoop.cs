using System.Threading.Channels;
using TaskSwarm.Store.Tables;

namespace TaskSwarm.Store.Writing;

/// <summary>
/// Writes a run in the background: takes epochs and snapshots from a bounded queue, commits them in order, repeats what
/// fails, and seals the run. Meanwhile it renews the writer's lease.
/// </summary>
internal sealed class CommitLoop
{
    private static readonly TimeSpan ProbeTime = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan ReleaseLimit = TimeSpan.FromSeconds(5);

    private readonly Database _database;
    private readonly ClaimedRun _run;
    private readonly RunJournal _journal;
    private readonly Channel<Func<CancellationToken, Task>> _queue;
    private readonly SortedSet<long> _snapshots;
    private ChainLink _head;
    private long _committed;
    private RunEnding? _ending;
    private volatile bool _isSealing;
    private volatile StoreException? _failure;

    /// <summary>Equal for all attempts, so that a retry recognises the seal of an earlier one.</summary>
    private DateTimeOffset? _endedAt;

    public CommitLoop(Database database, ClaimedRun run, RunJournal journal, CancellationToken closing)
    {
        (_database, _run, _journal) = (database, run, journal);
        (_head, _committed, _snapshots) = (run.Head, run.Record.Epochs, [.. run.Snapshots.Select(s => s.Sequence)]);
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

    /// <summary>Queues a snapshot; waits while the queue is full.</summary>
    /// <param name="block">The snapshot.</param>
    /// <param name="epochSum">The checksum to which it is bound; null for that of the epoch queued last.</param>
    /// <param name="cancellation">Cancels the wait.</param>
    public Task AddAsync(SnapshotBlock block, byte[]? epochSum, CancellationToken cancellation) =>
        EnqueueAsync(stop => CommitAsync(block, epochSum ?? _head.Sum, stop), cancellation);

    /// <summary>Waits until everything that is queued has been committed.</summary>
    public async Task DrainAsync(CancellationToken cancellation)
    {
        var reached = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await EnqueueAsync(_ => Task.FromResult(reached.TrySetResult()), cancellation);
        await Task.WhenAny(reached.Task, Ended).WaitAsync(cancellation);
        ThrowIfFailed();
    }

    /// <summary>Has the run sealed once the queue is committed; without an ending, as interrupted.</summary>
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

    /// <summary>Adds to the error of a database that stayed unavailable how much of the run is stored.</summary>
    public StoreUnavailableException Resumable(StoreUnavailableException failure)
    {
        long epoch = Committed;
        string message = $"{failure.Message} The run is stored up to epoch {epoch} and can be resumed from there.";
        return new StoreUnavailableException(message, failure.InnerException) { LastCommittedEpoch = epoch };
    }

    private async Task EnqueueAsync(Func<CancellationToken, Task> write, CancellationToken cancellation)
    {
        if (await _queue.Writer.WaitToWriteAsync(cancellation))
        {
            // There is one writer, so this is refused only after a failure.
            _queue.Writer.TryWrite(write);
        }

        ThrowIfFailed();
    }

    private async Task RunAsync(CancellationToken closing)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(closing);
        _ = _journal.WarmUpAsync(stop.Token);
        Task leasing = KeepLeaseAsync(stop.Token);
        Task writing = WriteAsync(stop.Token);
        Task first = await Task.WhenAny(writing, leasing);
        await stop.CancelAsync();
        await writing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _journal.Stop();
        StoreException? failure = writing.IsCompletedSuccessfully ? null
            : !closing.IsCancellationRequested && first.Exception?.InnerException is Exception e ? await GiveUpAsync(e)
            : new StoreException($"The store {_database.Address} was closed {_run.During}.");

        // Whoever learns of the failure may resume the run at once.
        LiveOwners.Remove(_run.Owner);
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

        _isSealing = true;
        await RetryAsync(_ => _database.RequestAsync(_run.During, s => SealAsync(s, _ending), stop), stop);
    }

    private async Task CommitAsync(EpochBlock block, CancellationToken stop)
    {
        var record = EpochRecord.Of(block, _run.Owner.Token, _head);
        block.OnPacked?.Invoke();
        await RetryAsync(async isRepeated =>
        {
            // A failed attempt may have been committed nevertheless.
            if (!isRepeated || await StoredEpochsAsync(stop) < block.Number)
            {
                await _journal.AppendAsync(block.Number - _run.Record.ForkEpoch, record, stop);
            }
        }, stop);
        _head = record.Link;
        Volatile.Write(ref _committed, block.Number);
    }

    private Task CommitAsync(SnapshotBlock block, byte[] epochSum, CancellationToken stop)
    {
        var record = SnapshotRecord.Of(block, _run.Owner.Token, epochSum);
        long sequence = block.Epoch - _run.Record.ForkEpoch;

        // Later snapshots do not count: a run that repeats their epochs could not use them.
        _snapshots.Add(sequence);
        List<long> surplus = SnapshotThinning.Surplus([.. _snapshots.Where(s => s <= sequence)]);
        _snapshots.ExceptWith(surplus);
        return RetryAsync(async isRepeated =>
        {
            if (isRepeated)
            {
                await StoredEpochsAsync(stop);
            }

            // The plugin is slow at first, so the hang watch cannot time it. It times a renewal instead.
            using var probe = new Timer(_ => _ = RenewAsync(), null, ProbeTime, Timeout.InfiniteTimeSpan);
            await _journal.SaveAsync(sequence, record, surplus, stop);
        }, stop);
    }

    /// <param name="attempt">Makes an attempt, given whether an earlier one has failed.</param>
    /// <param name="stop">Ends the attempts.</param>
    private async Task RetryAsync(Func<bool, Task> attempt, CancellationToken stop)
    {
        var retries = new Retries(_database, _run.During);
        while (true)
        {
            try
            {
                await attempt(retries.HasFailed);
                retries.Succeed();
                return;
            }
            catch (Exception e) when (e is not StoreException && !stop.IsCancellationRequested)
            {
                await retries.PauseAsync(e, stop);
            }
        }
    }

    /// <summary>The number of the last epoch in the database.</summary>
    /// <exception cref="StoreException">This writer has lost the run.</exception>
    private Task<long> StoredEpochsAsync(CancellationToken stop) => _database.UseAsync(
        async session => await RunTable.OwnershipAsync(session, Id) is { } stored && stored.IsOf(_run.Owner)
            ? stored.Epochs
            : throw await LossAsync(session),
        stop);

    /// <summary>Why this writer no longer owns the run.</summary>
    private async Task<StoreException> LossAsync(Session session) =>
        await RunTable.OwnershipAsync(session, Id) is null ? _database.Lost(Id) : _database.TakenOver(Id);

    /// <summary>Seals the run; without an ending, as interrupted after the last epoch in the database, whose commit may
    /// not have been acknowledged.</summary>
    private async Task<bool> SealAsync(Session session, RunEnding? ending)
    {
        byte[] sum = _head.Sum;
        if (ending is null)
        {
            long own = ((await RunTable.OwnershipAsync(session, Id))?.Epochs ?? 0) - _run.Record.ForkEpoch;
            EpochRecord? last = own > 0 ? await JournalTable.HeadAsync(session, Id, own) : null;
            sum = last?.Sum ?? _run.Head.Sum;
            ending = new RunEnding(
                RunState.Interrupted, last?.Digest ?? "", last?.Link.Events ?? 0, last?.UntilMicros ?? 0, default);
        }

        _endedAt ??= _database.Options.Clock.GetUtcNow();
        return await RunTable.SealAsync(session, Id, _run.Owner, ending, _endedAt.Value, sum)
            ? true
            : throw await LossAsync(session);
    }

    /// <summary>Releases the run if the database allows it.</summary>
    /// <returns>The error for the writer.</returns>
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

            // The seal releases the run, which looks like its loss.
            if (await RenewAsync() is StoreException loss && !_isSealing)
            {
                throw loss;
            }
        }
    }

    /// <returns>Why the run is lost; null if it is not. Other errors are left to the next commit.</returns>
    private async Task<StoreException?> RenewAsync()
    {
        try
        {
            // An open connection would keep writing to a deleted file.
            _database.Reopen();
            return await _database.RequestAsync(
                _run.During, async s => await RunTable.RenewAsync(s, Id, _run.Owner) ? null : await LossAsync(s),
                CancellationToken.None);
        }
        catch (Exception e)
        {
            return _database.Translate(e, _run.During) as StoreCorruptException;
        }
    }
}
