using System.Data.Common;
using TaskSwarm.Store.Databases;
using TaskSwarm.Store.Tables;
using TaskSwarm.Store.Writing;

namespace TaskSwarm.Store;

/// <summary>
/// A database of runs: written by persistent actors, read as streams, verified by chained checksums on every read.
/// Several processes may use a store at the same time. Thread-safe.
/// </summary>
public sealed partial class RunStore : IAsyncDisposable
{
    /// <summary>Alias for the run that was started last.</summary>
    public const string Last = "last";

    private readonly Database _database;
    private readonly RunTable _runs;
    private readonly JournalTable _journal;
    private readonly SnapshotTable _snapshots;
    private readonly LayoutTable _layouts;
    private readonly Lazy<Task<PersistenceSystem>> _system;

    private RunStore(Database database)
    {
        _database = database;
        _runs = new RunTable(database);
        _journal = new JournalTable(database);
        _snapshots = new SnapshotTable(database);
        _layouts = new LayoutTable(database);
        _system = new Lazy<Task<PersistenceSystem>>(() => Task.Run(() => new PersistenceSystem(database)));
    }

    /// <summary>The store's address.</summary>
    public StoreAddress Address => _database.Address;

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
        Database database = Database.For(address, options ?? new StoreOptions());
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

    /// <summary>The runs that match a filter, and the damaged ones.</summary>
    /// <param name="filter">The filter, or null for all runs.</param>
    /// <param name="cancellation">Cancels the reading.</param>
    /// <exception cref="StoreCorruptException">The database is so damaged that not even ids can be read.</exception>
    public Task<RunListing> ListAsync(RunFilter? filter = null, CancellationToken cancellation = default) =>
        ReadAsync("while runs were listed", async connection =>
        {
            RunListing all;
            try
            {
                all = await _runs.ListAsync(connection, cancellation);
            }
            catch (DbException e) when (_database.Explain(e).Kind == DatabaseErrorKind.Corrupt)
            {
                all = await _runs.ListOneByOneAsync(connection, cancellation);
            }

            var runs = new List<RunRecord>();
            foreach (RunRecord run in all.Runs.Where((filter ?? new RunFilter()).Passes))
            {
                runs.Add(await WithProgressAsync(connection, run, cancellation));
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
    public Task<string> FindIdAsync(string idOrPrefix, CancellationToken cancellation = default)
    {
        return ReadAsync(
            "while a run was looked up", c => ResolveAsync(c, idOrPrefix, cancellation), cancellation);
    }

    /// <summary>A run with its blobs.</summary>
    /// <param name="idOrPrefix">Its id, a unique prefix of it, or <see cref="Last"/>.</param>
    /// <param name="cancellation">Cancels the reading.</param>
    /// <exception cref="RunNotFoundException">No run matches, or more than one; the message lists similar
    /// ids.</exception>
    /// <exception cref="StoreCorruptException">The run's row or a blob is damaged.</exception>
    public Task<RunRecord> FindAsync(string idOrPrefix, CancellationToken cancellation = default)
    {
        return ReadAsync("while a run was looked up", async connection =>
        {
            string id = await ResolveAsync(connection, idOrPrefix, cancellation);
            RunRow row = await RequireAsync(connection, id, cancellation);
            return await WithProgressAsync(connection, row.Record, cancellation) with
            {
                Description = await _runs.BlobAsync(connection, id, RunTable.Description, cancellation),
                Ending = await _runs.BlobAsync(connection, id, RunTable.Ending, cancellation),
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
        ReadAsync("while a layout was read", c => _layouts.FindAsync(c, id, cancellation), cancellation);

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
        return ReadMuchAsync("while a run was deleted", async connection =>
        {
            RunRow? row = await RowOrRuinAsync(connection, runId, cancellation);
            if (row?.OwnerAlive == true)
            {
                throw Owned(row);
            }

            List<string> forks = await RunTable.ForksAsync(connection, runId, cancellation);
            if (forks.Count > 0)
            {
                throw new StoreException(
                    $"Run {runId} cannot be deleted: {Names(forks)} {(forks.Count == 1 ? "forks" : "fork")} from it "
                    + "and would lose the past that they share. Delete what forks first.");
            }

            foreach (PieceKey piece in await PiecesAsync(connection, runId, cancellation))
            {
                await PieceTable.DeleteAsync(connection, runId, null, piece, CancellationToken.None);
            }

            await RunTable.DeleteAsync(connection, runId, CancellationToken.None);
            await _database.ReclaimAsync(cancellation);
            return true;
        }, cancellation);
    }

    /// <summary>Stops all remaining writers, and closes the database.</summary>
    public async ValueTask DisposeAsync()
    {
        if (_system.IsValueCreated)
        {
            await (await _system.Value).DisposeAsync();
        }

        await _database.DisposeAsync();
    }

    /// <summary>The run's row, or null if it is damaged: a damaged run can be deleted like any other.</summary>
    private async Task<RunRow?> RowOrRuinAsync(DbConnection connection, string id, CancellationToken cancellation)
    {
        try
        {
            return await RequireAsync(connection, id, cancellation);
        }
        catch (StoreCorruptException)
        {
            return null;
        }
    }

    private async Task<RunRow> RequireAsync(DbConnection connection, string id, CancellationToken cancellation) =>
        await _runs.GetAsync(connection, id, cancellation)
            ?? throw RunIds.NotFound(id, await RunTable.IdsAsync(connection, "", cancellation), Address);

    private async Task<string> ResolveAsync(DbConnection connection, string text, CancellationToken cancellation)
    {
        List<string> ids = text.Length > 0 ? await RunTable.IdsAsync(connection, text, cancellation) : [];
        if (ids.Count == 0 && text == Last)
        {
            ids = await RunTable.LastIdAsync(connection, cancellation);
        }

        return ids.Contains(text) ? text
            : ids.Count == 1 ? ids[0]
            : ids.Count > 1 ? throw RunIds.Ambiguous(text, ids, Address)
            : throw RunIds.NotFound(text, await RunTable.IdsAsync(connection, "", cancellation), Address);
    }

    private RunOwnedException Owned(RunRow row) => new(
        $"Run {row.Record.Id} in {Address} is being written by {row.OwnerName}. Wait until it ends, or stop it.");

    private static string Names(List<string> ids) =>
        string.Join(", ", ids.Take(5)) + (ids.Count > 5 ? $" and {ids.Count - 5} more" : "");

    private Task<T> ReadAsync<T>(string during, Func<DbConnection, Task<T>> read, CancellationToken cancellation) =>
        _database.Watch.RunAsync(during, () => ReadMuchAsync(during, read, cancellation));

    /// <summary>For what takes long with large runs, so that its time does not show that the database hangs.</summary>
    private Task<T> ReadMuchAsync<T>(string during, Func<DbConnection, Task<T>> read, CancellationToken cancellation) =>
        GuardAsync(during, () => _database.ReadAsync(read, cancellation));

    /// <summary>Translates database exceptions into this store's exceptions.</summary>
    private async Task<T> GuardAsync<T>(string during, Func<Task<T>> action)
    {
        try
        {
            return await action();
        }
        catch (Exception e) when (e is DbException or InvalidDataException or TimeoutException or IOException
            or System.Net.Sockets.SocketException)
        {
            throw _database.Translate(e, during);
        }
    }
}
