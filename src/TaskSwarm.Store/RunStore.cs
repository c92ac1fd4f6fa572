using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using TaskSwarm.Store.Tables;
using TaskSwarm.Store.Writing;

namespace TaskSwarm.Store;

/// <summary>
/// A database of runs: written in the background, read as streams, verified by chained checksums on every read.
/// Several processes may use a store at the same time. Thread-safe.
/// </summary>
public sealed class RunStore : IAsyncDisposable
{
    /// <summary>Alias for the run that was started last.</summary>
    public const string Last = "last";

    private static readonly TimeSpan CloseLimit = TimeSpan.FromSeconds(10);

    private readonly Database _database;
    private readonly CancellationTokenSource _closing = new();
    private ImmutableList<Task> _loops = [];

    private RunStore(Database database) => (_database, Persistence) = (database, new PersistenceSystem(database));

    /// <summary>The store's address.</summary>
    public StoreAddress Address => _database.Address;

    internal PersistenceSystem Persistence { get; }

    /// <summary>Opens a store, and creates missing tables.</summary>
    /// <remarks>A store of an older version is read as it is, and migrated when a run is created or
    /// continued.</remarks>
    /// <param name="address">The store's address.</param>
    /// <param name="options">Options, or null for the defaults.</param>
    /// <param name="cancellation">Cancels the opening.</param>
    /// <exception cref="StoreMissingException">
    /// There is no store yet, and <see cref="StoreOptions.CreateIfMissing"/> is false.
    /// </exception>
    /// <exception cref="StoreException">The database belongs to another program or a newer version; it was not
    /// changed.</exception>
    /// <exception cref="StoreUnavailableException">The database cannot be reached.</exception>
    public static async Task<RunStore> OpenAsync(
        StoreAddress address, StoreOptions? options = null, CancellationToken cancellation = default)
    {
        var database = Database.For(address, options ?? new StoreOptions());
        var store = new RunStore(database);
        try
        {
            const string During = "while it was opened";
            await store.GuardAsync(During, () => database.Watch.RunAsync(During, async () =>
            {
                await database.PrepareAsync(cancellation);
                return true;
            }));
            return store;
        }
        catch
        {
            await store.DisposeAsync();
            throw;
        }
    }

    /// <summary>A random id for a new run, easy to type; collisions are very unlikely.</summary>
    public static string NewId() => RunIds.Create();

    /// <summary>Adds a run and opens it for writing. Retries within the timeout if the database fails.</summary>
    /// <param name="draft">The run's properties.</param>
    /// <param name="cancellation">Cancels the creation.</param>
    /// <exception cref="StoreException">The id is taken or invalid, or the parent ends before the fork
    /// epoch.</exception>
    /// <exception cref="RunNotFoundException">There is no such parent.</exception>
    /// <exception cref="StoreUnavailableException">The database failed for longer than the timeout.</exception>
    public async Task<RunWriter> CreateAsync(RunDraft draft, CancellationToken cancellation = default)
    {
        if (draft.Id is not null)
        {
            RunIds.Require(draft.Id);
        }

        var claim = new RunClaim();
        return Start(
            await _database.RetryAsync("while a run was created", s => claim.CreateAsync(s, draft), cancellation),
            draft.LayoutId);
    }

    /// <summary>Opens an interrupted run for writing, after verifying its last committed epoch.</summary>
    /// <remarks>
    /// Fails if the run's writer is alive. A writer is dead when its process is gone (on this machine) or when its
    /// lease has expired (on any machine). The database rejects later commits of a dead writer.
    /// </remarks>
    /// <param name="runId">Its id.</param>
    /// <param name="cancellation">Cancels the opening.</param>
    /// <exception cref="RunNotFoundException">There is no such run.</exception>
    /// <exception cref="RunOwnedException">Another writer owns it.</exception>
    /// <exception cref="StoreException">The run has ended; there is nothing to resume.</exception>
    /// <exception cref="StoreCorruptException">The last epoch is damaged, or epochs are missing.</exception>
    /// <exception cref="StoreUnavailableException">The database failed for longer than the timeout.</exception>
    public async Task<RunWriter> ContinueAsync(string runId, CancellationToken cancellation = default)
    {
        var claim = new RunClaim();
        return Start(
            await _database.RetryAsync("while a run was resumed", s => claim.ContinueAsync(s, runId), cancellation),
            layoutId: "");
    }

    /// <summary>The runs that match a filter, and the damaged ones.</summary>
    /// <param name="filter">The filter, or null for all runs.</param>
    /// <param name="cancellation">Cancels the reading.</param>
    /// <exception cref="StoreCorruptException">The database is so damaged that not even ids can be read.</exception>
    public Task<RunListing> ListAsync(RunFilter? filter = null, CancellationToken cancellation = default) =>
        ReadAsync("while runs were listed", async session =>
        {
            RunListing all;
            try
            {
                all = await RunTable.ListAsync(session);
            }
            catch (DbException e) when (_database.IsDamage(e))
            {
                all = await RunTable.ListOneByOneAsync(session);
            }

            var runs = new List<RunRecord>();
            foreach (RunRecord run in all.Runs.Where((filter ?? new RunFilter()).Passes))
            {
                runs.Add(await EpochChain.WithProgressAsync(session, run));
            }

            return new RunListing(
                [.. runs.OrderBy(r => r.StartedAt).ThenBy(r => r.Id, StringComparer.Ordinal)],
                [.. all.Damaged.OrderBy(d => d.Id, StringComparer.Ordinal)]);
        }, cancellation);

    /// <summary>The id of a run, which may be damaged.</summary>
    /// <param name="idOrPrefix">The id, a unique prefix of it, or <see cref="Last"/>.</param>
    /// <param name="cancellation">Cancels the reading.</param>
    /// <exception cref="RunNotFoundException">No run matches, or more than one; the message lists similar
    /// ids.</exception>
    public Task<string> FindIdAsync(string idOrPrefix, CancellationToken cancellation = default) =>
        ReadAsync("while a run was looked up", s => RunTable.ResolveAsync(s, idOrPrefix), cancellation);

    /// <summary>A run with its blobs.</summary>
    /// <param name="idOrPrefix">Its id, a unique prefix of it, or <see cref="Last"/>.</param>
    /// <param name="cancellation">Cancels the reading.</param>
    /// <exception cref="RunNotFoundException">No run matches, or more than one; the message lists similar
    /// ids.</exception>
    /// <exception cref="StoreCorruptException">The run's row or a blob is damaged.</exception>
    public Task<RunRecord> FindAsync(string idOrPrefix, CancellationToken cancellation = default)
    {
        return ReadAsync("while a run was looked up", async session =>
        {
            string id = await RunTable.ResolveAsync(session, idOrPrefix);
            RunRow row = await RunTable.RequireAsync(session, id);
            return await EpochChain.WithProgressAsync(session, row.Record) with
            {
                Description = await RunTable.BlobAsync(session, id, RunTable.Description),
                Ending = await RunTable.BlobAsync(session, id, RunTable.Ending),
            };
        }, cancellation);
    }

    /// <summary>The description of how bytes of a run are laid out.</summary>
    /// <param name="id">Its id, as given in <see cref="RunDraft.LayoutId"/> or
    /// <see cref="RunWriter.KeepLayoutAsync"/>.</param>
    /// <param name="cancellation">Cancels the reading.</param>
    /// <returns>Its content; empty if the store has none, like every store of schema version 1.</returns>
    /// <exception cref="StoreCorruptException">The layout is damaged.</exception>
    public Task<ReadOnlyMemory<byte>> FindLayoutAsync(string id, CancellationToken cancellation = default) =>
        ReadAsync("while a layout was read", s => LayoutTable.FindAsync(s, id), cancellation);

    /// <summary>
    /// The committed epochs of a run in order, page by page; for a fork, starting with those shared with its parents.
    /// </summary>
    /// <remarks>
    /// Every epoch's checksum is verified against the previous epoch's, starting with the one before <c>fromEpoch</c>.
    /// At the end of a sealed run its seal and the number of epochs are verified as well.
    /// </remarks>
    /// <param name="runId">The run.</param>
    /// <param name="fromEpoch">Number of the first epoch, from 1.</param>
    /// <param name="cancellation">Cancels the reading.</param>
    /// <exception cref="RunNotFoundException">There is no such run.</exception>
    /// <exception cref="StoreCorruptException">The stored data are damaged.</exception>
    /// <exception cref="StoreUnavailableException">The database cannot be reached.</exception>
    public async IAsyncEnumerable<EpochBlock> ReadEpochsAsync(
        string runId, long fromEpoch = 1, [EnumeratorCancellation] CancellationToken cancellation = default)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(fromEpoch, 1);
        const string During = "while a run was read";
        List<Stretch> stretches = await ReadAsync(During, s => EpochChain.StretchesAsync(s, runId), cancellation);
        foreach (Stretch stretch in stretches.Where(s => s.To >= fromEpoch))
        {
            RunRow row = stretch.Row;
            long next = Math.Max(fromEpoch, row.ForkEpoch + 1);
            ChainLink head = await ReadAsync(During, s => EpochChain.LinkAsync(s, row, next - 1), cancellation);
            while (next <= stretch.To)
            {
                foreach ((EpochBlock block, ChainLink link) in
                    await ReadAsync(During, s => EpochChain.PageAsync(s, stretch, next, head), cancellation))
                {
                    yield return block.Pieces is null
                        ? block
                        : await ReadMuchAsync(During, s => EpochChain.JoinAsync(s, row, block), cancellation);
                    (head, next) = (link, next + 1);
                }
            }

            if (stretch.To == row.Record.Epochs)
            {
                row.RequireEnd(head, Address);
            }
        }
    }

    /// <summary>The latest snapshot of a run, including those shared with its parents.</summary>
    /// <param name="runId">The run.</param>
    /// <param name="atOrBeforeMicros">Latest simulated time, in microseconds, or null for any.</param>
    /// <param name="skipCorrupt">Whether to skip damaged snapshots and return an older one.</param>
    /// <param name="cancellation">Cancels the reading.</param>
    /// <returns>The snapshot, or null if there is none.</returns>
    /// <exception cref="RunNotFoundException">There is no such run.</exception>
    /// <exception cref="StoreCorruptException">The snapshot is damaged.</exception>
    public Task<SnapshotBlock?> LatestSnapshotAsync(
        string runId, long? atOrBeforeMicros = null, bool skipCorrupt = false, CancellationToken cancellation = default)
    {
        return ReadMuchAsync("while a snapshot was read", async session =>
        {
            foreach (SnapshotPlace place in await SnapshotTable.AllPlacesAsync(session, runId))
            {
                try
                {
                    if (!(place.UntilMicros > atOrBeforeMicros)
                        && await SnapshotTable.OpenAsync(session, place) is SnapshotBlock found)
                    {
                        return found;
                    }
                }
                catch (StoreCorruptException) when (skipCorrupt)
                {
                    // Resume from an older snapshot; it only takes longer.
                }
            }

            return null;
        }, cancellation);
    }

    /// <summary>The snapshots of a run, including those shared with its parents, oldest first.</summary>
    /// <param name="runId">The run.</param>
    /// <param name="fromMicros">Earliest simulated time, in microseconds.</param>
    /// <param name="toMicros">Latest simulated time, in microseconds.</param>
    /// <param name="cancellation">Cancels the reading.</param>
    /// <exception cref="RunNotFoundException">There is no such run.</exception>
    /// <exception cref="StoreCorruptException">A snapshot is damaged.</exception>
    public async IAsyncEnumerable<SnapshotBlock> ReadSnapshotsAsync(
        string runId, long fromMicros = 0, long toMicros = long.MaxValue,
        [EnumeratorCancellation] CancellationToken cancellation = default)
    {
        List<SnapshotPlace> places =
            await ReadAsync("while a run was read", s => SnapshotTable.AllPlacesAsync(s, runId), cancellation);
        foreach (SnapshotPlace place in Enumerable.Reverse(places).OrderBy(static p => p.Epoch)
            .Where(p => p.UntilMicros is null || (p.UntilMicros >= fromMicros && p.UntilMicros <= toMicros)))
        {
            if (await ReadMuchAsync("while a snapshot was read", s => SnapshotTable.OpenAsync(s, place), cancellation)
                is SnapshotBlock block)
            {
                yield return block;
            }
        }
    }

    /// <summary>
    /// Verifies everything that is stored of a run: its row, its blobs, every epoch, every snapshot, and the epochs
    /// shared with its parents.
    /// </summary>
    /// <param name="runId">The run.</param>
    /// <param name="cancellation">Cancels the check.</param>
    /// <exception cref="RunNotFoundException">There is no such run.</exception>
    /// <exception cref="StoreCorruptException">Something is damaged; the message names it.</exception>
    public Task CheckAsync(string runId, CancellationToken cancellation = default) =>
        CheckAsync(runId, withParents: true, cancellation);

    /// <summary>Size of the whole store on disk, in bytes.</summary>
    /// <param name="cancellation">Cancels the reading.</param>
    public Task<long> SizeAsync(CancellationToken cancellation = default) =>
        GuardAsync("while its size was read", () => _database.SizeAsync(cancellation));

    /// <summary>
    /// Deletes a run and reclaims its space. A run with forks cannot be deleted, since they share its epochs.
    /// </summary>
    /// <param name="runId">Its id.</param>
    /// <param name="cancellation">Cancels the deletion before it starts.</param>
    /// <exception cref="RunNotFoundException">There is no such run.</exception>
    /// <exception cref="RunOwnedException">A writer owns it.</exception>
    /// <exception cref="StoreException">The run has forks; the message names them.</exception>
    public Task DeleteAsync(string runId, CancellationToken cancellation = default)
    {
        return ReadMuchAsync("while a run was deleted", async session =>
        {
            await RunTable.DeleteAsync(session, runId);
            await _database.ReclaimAsync(cancellation);
            return true;
        }, cancellation);
    }

    /// <summary>Stops all remaining writers, and closes the database.</summary>
    public async ValueTask DisposeAsync()
    {
        await _closing.CancelAsync();
        await Task.WhenAny(Task.WhenAll(_loops), Task.Delay(CloseLimit));
        await Task.WhenAny(Persistence.StopAsync(), Task.Delay(CloseLimit));
        await _database.DisposeAsync();
    }

    private RunWriter Start(ClaimedRun run, string layoutId)
    {
        var loop = new CommitLoop(_database, run, new RunJournal(_database, Persistence, run), _closing.Token);
        ImmutableInterlocked.Update(ref _loops, loops => loops.RemoveAll(other => other.IsCompleted).Add(loop.Ended));
        return new RunWriter(_database, run, loop, layoutId, () => ReadBackAsync(run.Record.Id));
    }

    /// <summary>Reads back and verifies the run's own rows over a new connection.</summary>
    /// <exception cref="StoreCorruptException">Something is missing or damaged.</exception>
    private async Task ReadBackAsync(string run)
    {
        if (!_database.Reopen())
        {
            return;
        }

        try
        {
            await CheckAsync(run, withParents: false, CancellationToken.None);
        }
        catch (RunNotFoundException)
        {
            throw _database.Lost(run);
        }
    }

    private async Task CheckAsync(string runId, bool withParents, CancellationToken cancellation)
    {
        RunRecord run = await FindAsync(runId, cancellation);
        long from = withParents ? 1 : run.ForkEpoch + 1;
        await foreach (EpochBlock _ in ReadEpochsAsync(run.Id, from, cancellation))
        {
            // Reading an epoch verifies it.
        }

        await ReadMuchAsync("while a run was checked", async session =>
        {
            List<Stretch> stretches = await EpochChain.StretchesAsync(session, run.Id);
            foreach (Stretch stretch in withParents ? stretches : stretches.Where(s => s.Row.Id == run.Id))
            {
                await EpochChain.CheckTailAsync(session, stretch.Row);
                await SnapshotTable.CheckAsync(session, stretch);
            }

            return true;
        }, cancellation);
    }

    private Task<T> ReadAsync<T>(string during, Func<Session, Task<T>> read, CancellationToken cancellation) =>
        _database.Watch.RunAsync(during, () => ReadMuchAsync(during, read, cancellation));

    /// <summary>For what takes long with large runs, so that its time does not show that the database hangs.</summary>
    private Task<T> ReadMuchAsync<T>(string during, Func<Session, Task<T>> read, CancellationToken cancellation) =>
        GuardAsync(during, () => _database.ReadAsync(read, cancellation));

    /// <summary>Translates database exceptions into this store's exceptions.</summary>
    private async Task<T> GuardAsync<T>(string during, Func<Task<T>> action)
    {
        try
        {
            return await action();
        }
        catch (Exception e) when (DatabaseError.IsFailure(e))
        {
            throw _database.Translate(e, during);
        }
    }
}
