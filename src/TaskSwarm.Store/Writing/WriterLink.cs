using System.Globalization;
using TaskSwarm.Store.Databases;
using TaskSwarm.Store.Tables;

namespace TaskSwarm.Store.Writing;

/// <summary>
/// State shared by a writer and its supervisor: free places in the queue, last commit, failure, completion.
/// </summary>
internal sealed class WriterLink(int buffer, long committed) : IDisposable
{
    private readonly int _places = buffer;
    private readonly SemaphoreSlim _room = new(buffer);
    private readonly TaskCompletionSource _finished = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private Exception? _failure;
    private long _committed = committed;

    public long Committed => Volatile.Read(ref _committed);

    public Exception? Failure => Volatile.Read(ref _failure);

    /// <summary>Completes when the run is sealed; fails if it cannot be sealed.</summary>
    public Task Finished => _finished.Task;

    public async ValueTask EnterAsync(CancellationToken cancellation)
    {
        ThrowIfFailed();
        await _room.WaitAsync(cancellation);
        ThrowIfFailed();
    }

    /// <summary>Waits until nothing is queued.</summary>
    public async Task DrainAsync(CancellationToken cancellation)
    {
        int entered = 0;
        try
        {
            for (; entered < _places; entered++)
            {
                await EnterAsync(cancellation);
            }
        }
        finally
        {
            if (entered > 0)
            {
                _room.Release(entered);
            }
        }
    }

    public void Commit(long epoch)
    {
        Volatile.Write(ref _committed, epoch);
        _room.Release();
    }

    public void LeaveRoom() => _room.Release();

    public void Seal() => _finished.TrySetResult();

    public void Fail(Exception failure)
    {
        if (!_finished.Task.IsCompleted && Interlocked.CompareExchange(ref _failure, failure, null) is null)
        {
            _finished.TrySetException(failure);
            // Observe the exception: the caller may never await the end.
            _ = _finished.Task.Exception;
            _room.Release(int.MaxValue / 2);
        }
    }

    public void ThrowIfFailed()
    {
        if (Failure is StoreException failure)
        {
            throw failure;
        }
    }

    /// <summary>The exception for a database that failed for longer than the patience.</summary>
    /// <param name="failure">What failed, as a sentence.</param>
    /// <param name="cause">The database's exception.</param>
    public StoreUnavailableException GaveUp(string failure, Exception? cause)
    {
        long epoch = Committed;
        string left = string.Create(
            CultureInfo.InvariantCulture, $"The run is stored up to epoch {epoch} and can be resumed from there.");
        return new StoreUnavailableException($"{failure} {left}", cause) { LastCommittedEpoch = epoch };
    }

    public void Dispose() => _room.Dispose();
}

/// <summary>The initial state of a writer.</summary>
/// <param name="Database">The database.</param>
/// <param name="Run">The run's row when it was opened.</param>
/// <param name="Owner">Its new owner.</param>
/// <param name="Link">Shared with the writer.</param>
/// <param name="Sum">Checksum of the last epoch, or the genesis.</param>
/// <param name="TotalEvents">Number of events up to there.</param>
/// <param name="Snapshots">Sequence numbers of its snapshots, ascending.</param>
internal sealed record WriterStart(
    Database Database,
    RunRecord Run,
    Owner Owner,
    WriterLink Link,
    byte[] Sum,
    long TotalEvents,
    IReadOnlyList<long> Snapshots)
{
    public RunTable Runs { get; } = new(Database);

    public JournalTable Journal { get; } = new(Database);

    /// <summary>Number of epochs in this run's own journal when it was opened.</summary>
    public long OwnEpochs => Run.Epochs - Run.ForkEpoch;
}
