using System.Buffers;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Store;
using TaskSwarm.Store.Databases;

namespace TaskSwarm.Cluster.Runs;

/// <summary>Writes a node's parts of snapshots, so that the coordinator neither receives nor holds them. While the node
/// cannot reach the store, it leaves them to the coordinator.</summary>
internal sealed class PartStore(RunOrder order, CancellationToken stop) : IDisposable
{
    /// <summary>A smaller part is cheaper to send than to commit.</summary>
    private const int SmallBytes = 64 << 10;

    /// <summary>How long a write may take before the node probes whether the store is slow or lost.</summary>
    private static readonly TimeSpan ProbeAfter = TimeSpan.FromSeconds(3);

    private readonly Lock _lock = new();
    private Task<RunStore>? _store;

    /// <summary>The last probe after a failure. The run does not wait for it.</summary>
    private volatile Task<bool> _isReachable = Task.FromResult(true);
    private volatile bool _isRefused;

    private StoreAddress Address => StoreAddress.Parse(order.Store!);

    /// <summary>Blocks until the part is stored, the store is found lost, or the wait is stopped. Thread-safe.
    /// </summary>
    /// <returns>Its reference; null if the coordinator has to store it.</returns>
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
                    // If its pieces still arrive, the run's writer deletes them as unused.
                    return null;
                }
            }

            return await writing;
        }
        catch (Exception e) when (e is StoreException or OperationCanceledException)
        {
            // The coordinator may still reach the store, and reports it if it does not. A write that has used up its
            // retries although the store is reachable would hold up each snapshot.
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
                // Npgsql cancels over a new connection, which would block the actor that ends the division.
                _store = RunStore.OpenAsync(
                    Address, new StoreOptions { CreateIfMissing = false }, CancellationToken.None);
            }

            return _store;
        }
    }
}
