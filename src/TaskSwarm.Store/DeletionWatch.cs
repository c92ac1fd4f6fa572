using System.Collections.Concurrent;
using TaskSwarm.Store.Tables;

namespace TaskSwarm.Store;

/// <summary>Tells a run that was deleted while it was read from one that is damaged or has fewer parts.</summary>
/// <remarks>A run is read by many statements, without a lock. It is deleted in one commit, and before its ancestors. So
/// if it is still there after a read, that read has seen all of it.</remarks>
internal sealed class DeletionWatch(RunStore store)
{
    private readonly ConcurrentDictionary<string, bool> _seen = [];

    /// <summary>Notes that a run is in the store.</summary>
    public void See(string run) => _seen[run] = true;

    /// <summary>Reads something of a run.</summary>
    /// <exception cref="RunNotFoundException">The run is gone.</exception>
    public async Task<T> ReadAsync<T>(string run, Func<Task<T>> read)
    {
        T value = await ExplainAsync(run, read);
        await RequireAsync(run);
        return value;
    }

    /// <summary>Reads the parts of a run, each of which is verified by its checksum.</summary>
    /// <exception cref="RunNotFoundException">The run is gone.</exception>
    public async IAsyncEnumerable<T> ReadAsync<T>(string run, IAsyncEnumerable<T> parts)
    {
        await using IAsyncEnumerator<T> next = parts.GetAsyncEnumerator();
        while (await ExplainAsync(run, () => next.MoveNextAsync().AsTask()))
        {
            See(run);
            yield return next.Current;
        }

        await RequireAsync(run);
    }

    /// <summary>Runs a request that fails if a run is gone, and then names that as the cause.</summary>
    /// <exception cref="RunNotFoundException">The run is gone.</exception>
    public async Task<T> ExplainAsync<T>(string? run, Func<Task<T>> request)
    {
        try
        {
            return await request();
        }
        catch (StoreException e) when (run is not null && MayBeDeletion(run, e))
        {
            await RequireAsync(run);
            throw;
        }
    }

    private bool MayBeDeletion(string run, StoreException failure) => failure switch
    {
        RunNotFoundException => _seen.ContainsKey(run),
        StoreUnavailableException unavailable => !unavailable.IsTransient,
        _ => true,
    };

    private async Task RequireAsync(string run)
    {
        if (await IsGoneAsync(run))
        {
            throw new RunNotFoundException(
                $"There is no run '{run}' in {store.Address} any more: it was deleted while it was read.");
        }
    }

    private async Task<bool> IsGoneAsync(string run)
    {
        try
        {
            return !await RunTable.ExistsAsync(store.Reading("while a run was read", CancellationToken.None), run);
        }
        catch (StoreCorruptException)
        {
            // The read's own outcome says more.
            return false;
        }
    }
}
