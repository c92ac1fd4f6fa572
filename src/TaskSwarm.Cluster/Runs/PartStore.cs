using System.Buffers;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Store;

namespace TaskSwarm.Cluster.Runs;

/// <summary>Writes a node's parts of snapshots, so that the coordinator neither receives nor holds them.</summary>
internal sealed class PartStore(RunOrder order, CancellationToken stop) : IDisposable
{
    /// <summary>A smaller part is cheaper to send than to commit.</summary>
    private const int SmallBytes = 64 << 10;

    private readonly Lazy<Task<RunStore>> _store = new(() => RunStore.OpenAsync(
        StoreAddress.Parse(order.Store!), new StoreOptions { CreateIfMissing = false }, stop));

    private volatile bool _hasFailed;

    /// <summary>Blocks until the part is stored, or the wait is stopped. Thread-safe.</summary>
    /// <returns>Its reference; null if the coordinator has to store it.</returns>
    public byte[]? Add(ReadOnlySequence<byte> part)
    {
        try
        {
            return _hasFailed || part.Length < SmallBytes ? null : _store.Value.GetAwaiter().GetResult()
                .AddSnapshotPartAsync(order.RunId, part).WaitAsync(stop).GetAwaiter().GetResult();
        }
        catch (Exception e) when (e is StoreException or OperationCanceledException)
        {
            // The coordinator may still reach the store, and reports it if it does not.
            _hasFailed = true;
            return null;
        }
    }

    public void Dispose()
    {
        if (_store.IsValueCreated && _store.Value.IsCompletedSuccessfully)
        {
            _store.Value.Result.DisposeAsync().AsTask().GetAwaiter().GetResult();
        }
    }
}
