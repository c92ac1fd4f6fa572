using System.Buffers;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Store;
using TaskSwarm.Store.Databases;

namespace TaskSwarm.Cluster.Runs;

/// <summary>Writes a node's parts of snapshots directly to the store, so that the coordinator need not receive or hold
/// them. While the node cannot reach the store, the coordinator stores them instead.</summary>
internal sealed class SnapshotPartWriter(RunOrder order, NodeCredentials credentials, CancellationToken stop)
    : IDisposable
{
    /// <summary>A part below this size is cheaper to send to the coordinator than to commit here.</summary>
    private const int SmallBytes = 64 << 10;

    /// <summary>How long a write may take before the node probes whether the store is slow or lost.</summary>
    private static readonly TimeSpan ProbeAfter = TimeSpan.FromSeconds(3);

    private readonly Lock _lock = new();
    private Task<RunStore>? _store;

    /// <summary>The last probe after a failure. The run does not wait for it.</summary>
    private volatile Task<bool> _isReachable = Task.FromResult(true);
    private volatile bool _isRefused;

    private StoreAddress Address => credentials.Complete(order.Store!);

    /// <summary>Stores a part. Blocks until it is stored, the store is found unreachable, or the wait is cancelled.
    /// Thread-safe.</summary>
    /// <returns>The part's reference; null if the coordinator has to store the part.</returns>
    public byte[]? Add(ReadOnlySequence<byte> part)
    {
        Task<bool> isReachable = _isReachable;
        if (_isRefused || part.Length < SmallBytes || !isReachable.IsCompleted)
        {
            return null;
        }

        byte[]? reference = isReachable.Result ? TryAddAsync(part).GetAwaiter().GetResult() : null;
        if (reference is null && !_isRefused)
        {
            _isReachable = StoreProbe.ReachesAsync(Address);
        }

        return reference;
    }

    public void Dispose()
    {
        if (_store is null)
        {
            return;
        }

        ((Task)_store).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing).GetAwaiter().GetResult();
        if (_store.IsCompletedSuccessfully)
        {
            _store.Result.DisposeAsync().AsTask().GetAwaiter().GetResult();
        }
    }

    private async Task<byte[]?> TryAddAsync(ReadOnlySequence<byte> part)
    {
        try
        {
            Task<byte[]> writing = WriteAsync(part);
            while (await Task.WhenAny(writing, Task.Delay(ProbeAfter, stop)) != writing)
            {
                stop.ThrowIfCancellationRequested();
                Task<bool> probe = StoreProbe.ReachesAsync(Address);
                if (await Task.WhenAny(writing, probe).WaitAsync(stop) == probe && !await probe)
                {
                    // If the abandoned write still succeeds, the run's writer deletes its pieces as unused.
                    return null;
                }
            }

            return await writing;
        }
        catch (Exception e) when (e is StoreException or OperationCanceledException)
        {
            // The coordinator stores the part instead, and reports its own failures. Only a store that could not be
            // opened because of an outage is tried again: a write that has used up its retries would delay every
            // snapshot.
            _isRefused = e is not StoreUnavailableException { IsTransient: true } || _store is { IsFaulted: false };
            return null;
        }
    }

    private async Task<byte[]> WriteAsync(ReadOnlySequence<byte> part) =>
        await (await OpenAsync()).AddSnapshotPartAsync(order.RunId, part);

    private Task<RunStore> OpenAsync()
    {
        lock (_lock)
        {
            if (_store is null or { IsFaulted: true })
            {
                // Not cancellable: Npgsql cancels over a new connection, which would block the actor that ends the
                // division.
                _store = RunStore.OpenAsync(
                    Address, new StoreOptions { CreateIfMissing = false }, CancellationToken.None);
            }

            return _store;
        }
    }
}
