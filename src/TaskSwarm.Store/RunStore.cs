using System.Buffers;
using System.Collections.Immutable;
using System.ComponentModel;
using System.Runtime.CompilerServices;
using TaskSwarm.Store.Databases;
using TaskSwarm.Store.Tables;
using TaskSwarm.Store.Writing;

namespace TaskSwarm.Store;

/// <summary>
/// A database of runs: written in the background, read as streams, verified by chained checksums on every read.
/// Several processes may use a store at the same time. Thread-safe.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class RunStore : IAsyncDisposable
{
    /// <summary>Alias for the run that was started last.</summary>
    public const string Last = "last";

    private static readonly TimeSpan CloseLimit = TimeSpan.FromSeconds(10);

    private readonly CancellationTokenSource _closing = new();
    private readonly DeletionWatch _deletions;
    private ImmutableList<Task> _work = [];
    private string? _id;
    private bool _isMigrated;

    private RunStore(Database database)
    {
        Database = database;
        _deletions = new DeletionWatch(this);
    }

    /// <summary>The store's address.</summary>
    public StoreAddress Address => Database.Address;

    internal Database Database { get; }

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
        StoreAddress address, StoreOptions? options = null, CancellationToken cancellation = default) =>
        await OpenDatabaseAsync(Database.For(address, options ?? new StoreOptions()), cancellation);

    /// <summary>Opens the store in a database. The store then owns the database object, and disposes of it.</summary>
    internal static async Task<RunStore> OpenDatabaseAsync(Database database, CancellationToken cancellation)
    {
        var store = new RunStore(database);
        try
        {
            const string During = "while it was opened";
            await database.ReadAsync(During, () => database.WatchAsync(During, async () =>
            {
                await database.PrepareAsync(cancellation);
                return true;
            }));

            // A caller that may create the store is about to write, so start the plugin early. If that fails, the first
            // commit reports it.
            store._work = database.Options.CreateIfMissing ? [database.StartAsync()] : [];
            return store;
        }
        catch
        {
            await store.DisposeAsync();
            throw;
        }
    }

    /// <summary>A random id for a new run, easy to type; collisions are very unlikely.</summary>
    public static string NewId() => RunIdGenerator.Create();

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
            RunIdGenerator.Require(draft.Id);
        }

        return await _deletions.ExplainAsync(draft.Parent, () => StartAsync(
            claim => Database.RetryAsync("while a run was created", s => claim.CreateAsync(s, draft), cancellation),
            draft.LayoutId));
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
    public Task<RunWriter> ContinueAsync(string runId, CancellationToken cancellation = default) =>
        _deletions.ExplainAsync(
            runId, () => StartAsync(claim => claim.ContinueAsync(Database, runId, cancellation), layoutId: ""));

    /// <summary>The runs that match a filter, and the damaged ones.</summary>
    /// <param name="filter">The filter, or null for all runs.</param>
    /// <param name="cancellation">Cancels the reading.</param>
    /// <exception cref="StoreCorruptException">The database is so damaged that not even ids can be read.</exception>
    public async Task<RunListing> ListAsync(RunFilter? filter = null, CancellationToken cancellation = default)
    {
        Session session = Reading("while runs were listed", cancellation);
        RunListing all = await RunTable.ListAsync(session);
        var runs = new List<RunRecord>();
        foreach (RunRecord run in all.Runs.Where((filter ?? new RunFilter()).Passes))
        {
            runs.Add(await EpochChainVerifier.WithProgressAsync(session, run));
        }

        return new RunListing(
            [.. runs.OrderBy(r => r.StartedAt).ThenBy(r => r.Id, StringComparer.Ordinal)],
            [.. all.Damaged.OrderBy(d => d.Id, StringComparer.Ordinal)]);
    }

    /// <summary>Resolves a prefix or alias to a run's id, even if the run is damaged.</summary>
    /// <param name="idOrPrefix">The id, a unique prefix of it, or <see cref="Last"/>.</param>
    /// <param name="cancellation">Cancels the reading.</param>
    /// <exception cref="RunNotFoundException">No run matches, or more than one; the message lists similar
    /// ids.</exception>
    public async Task<string> FindIdAsync(string idOrPrefix, CancellationToken cancellation = default)
    {
        string id = await _deletions.ExplainAsync(
            idOrPrefix, () => RunTable.ResolveAsync(Reading("while a run was looked up", cancellation), idOrPrefix));
        _deletions.See(id);
        return id;
    }

    /// <summary>Reads a run with its description and ending.</summary>
    /// <param name="idOrPrefix">Its id, a unique prefix of it, or <see cref="Last"/>.</param>
    /// <param name="cancellation">Cancels the reading.</param>
    /// <exception cref="RunNotFoundException">No run matches, or more than one; the message lists similar
    /// ids.</exception>
    /// <exception cref="StoreCorruptException">The run's row or a blob is damaged.</exception>
    public async Task<RunRecord> FindAsync(string idOrPrefix, CancellationToken cancellation = default)
    {
        Session session = Reading("while a run was looked up", cancellation);
        string id = await FindIdAsync(idOrPrefix, cancellation);
        return await _deletions.ReadAsync(id, async () =>
        {
            RunRow row = await RunTable.RequireAsync(session, id);
            return await EpochChainVerifier.WithProgressAsync(session, row.Record) with
            {
                Description = await RunTable.BlobAsync(session, id, RunTable.Description),
                Ending = await RunTable.BlobAsync(session, id, RunTable.Ending),
            };
        });
    }

    /// <summary>Reads a layout: the description of the fields in a run's serialized data.</summary>
    /// <param name="id">Its id, as given in <see cref="RunDraft.LayoutId"/> or
    /// <see cref="RunWriter.KeepLayoutAsync"/>.</param>
    /// <param name="cancellation">Cancels the reading.</param>
    /// <returns>Its content; empty if the store has none, like every store of schema version 1.</returns>
    /// <exception cref="StoreCorruptException">The layout is damaged.</exception>
    public Task<ReadOnlyMemory<byte>> FindLayoutAsync(string id, CancellationToken cancellation = default) =>
        FieldLayoutTable.FindAsync(Reading("while a layout was read", cancellation), id);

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
        Session session = Reading("while a run was read", cancellation);
        await foreach (EpochBlock block in EpochsAsync(
            session, runId, fromEpoch, range => EpochChainVerifier.ReadAsync(session, range, fromEpoch)))
        {
            yield return block;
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
        string runId, long? atOrBeforeMicros = null, bool skipCorrupt = false,
        CancellationToken cancellation = default) =>
        _deletions.ReadAsync(runId, () => SnapshotTable.LatestAsync(
            Reading("while a snapshot was read", cancellation), runId, atOrBeforeMicros, skipCorrupt));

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
        Session session = Reading("while a snapshot was read", cancellation);
        await foreach (SnapshotBlock block
            in _deletions.ReadAsync(runId, SnapshotTable.BetweenAsync(session, runId, fromMicros, toMicros)))
        {
            yield return block;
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
    public async Task CheckAsync(string runId, CancellationToken cancellation = default)
    {
        Session session = Reading("while a run was checked", cancellation);
        string id = (await FindAsync(runId, cancellation)).Id;
        await _deletions.ReadAsync(id, async () =>
        {
            foreach (EpochRange range in await EpochChainVerifier.RangesAsync(session, id))
            {
                await foreach (EpochBlock _ in EpochChainVerifier.ReadAsync(session, range, 1))
                {
                    // Reading an epoch verifies it.
                }

                await EpochChainVerifier.CheckTailAsync(session, range.Row, range.Row.Record.Epochs);
                await SnapshotTable.CheckAsync(session, range);
            }

            return true;
        });
    }

    /// <summary>Size of the whole store on disk, in bytes.</summary>
    /// <param name="cancellation">Cancels the reading.</param>
    public Task<long> SizeAsync(CancellationToken cancellation = default) =>
        Database.SizeAsync(Reading("while its size was read", cancellation));

    /// <summary>
    /// Deletes a run and reclaims its space. A run with forks cannot be deleted, since they share its epochs.
    /// </summary>
    /// <param name="runId">Its id.</param>
    /// <param name="cancellation">Cancels the deletion before it starts.</param>
    /// <exception cref="RunNotFoundException">There is no such run.</exception>
    /// <exception cref="RunOwnedException">A writer owns it.</exception>
    /// <exception cref="StoreException">The run has forks; the message names them.</exception>
    public async Task DeleteAsync(string runId, CancellationToken cancellation = default)
    {
        cancellation.ThrowIfCancellationRequested();
        await DeleteRowsAsync(runId);
        await ReclaimAsync();
    }

    /// <summary>Stops all remaining writers, and closes the database.</summary>
    public async ValueTask DisposeAsync()
    {
        await _closing.CancelAsync();
        await Task.WhenAny(Task.WhenAll(_work), Task.Delay(CloseLimit));
        await Database.DisposeAsync();
    }

    /// <summary>Like <see cref="ReadEpochsAsync"/>, but by plain SQL, since starting the persistence plugin takes
    /// longer than most reports.</summary>
    internal IAsyncEnumerable<EpochBlock> ScanEpochsAsync(string runId, CancellationToken cancellation)
    {
        Session session = Reading("while a run was read", cancellation);
        return EpochsAsync(session, runId, 1, range => EpochChainVerifier.ScanAsync(session, range));
    }

    /// <summary>Like <see cref="DeleteAsync"/>, but may leave space unreclaimed, so that one <see cref="ReclaimAsync"/>
    /// can follow many deletions.</summary>
    internal Task DeleteRowsAsync(string runId) =>
        Database.DeleteAsync("while a run was deleted", session => RunTable.DeleteAsync(session, runId));

    /// <summary>Reclaims the space of deleted rows.</summary>
    internal Task ReclaimAsync() => Database.ReclaimAsync("while space was reclaimed");

    /// <summary>Migrates the store, so that it can keep jobs. Only the first call needs the database.</summary>
    internal async Task MigrateAsync()
    {
        if (!_isMigrated)
        {
            _isMigrated = await Database.RetryAsync("while it was opened", async session =>
            {
                await Database.MigrateAsync(session);
                return true;
            }, _closing.Token);
        }
    }

    /// <summary>The store's random id, created by the first call on that store and independent of its address. The id
    /// is cached, so a node can rejoin its cluster while the database is down.</summary>
    internal async Task<string> IdentifyAsync() =>
        _id ??= await Database.RetryAsync("while it was opened", async session =>
        {
            const string Name = "id";
            await ClusterMetadataTable.TrySwapAsync(session, Name, found: null, Guid.NewGuid().ToByteArray());
            return Convert.ToHexStringLower((await ClusterMetadataTable.FindAsync(session, Name))!);
        }, _closing.Token);

    /// <summary>Reads one of the <see cref="ClusterMetadataTable"/>; null if it is not set.</summary>
    internal Task<byte[]?> FindClusterValueAsync(string name) =>
        ClusterMetadataTable.FindAsync(Reading("while a lease was read", _closing.Token), name);

    /// <inheritdoc cref="ClusterMetadataTable.TrySwapAsync"/>
    internal Task<bool> TrySwapClusterValueAsync(string name, byte[]? found, byte[] value) =>
        ClusterMetadataTable.TrySwapAsync(Reading("while a lease was renewed", _closing.Token), name, found, value);

    /// <summary>Stores a part of a snapshot from any process, while the run has a writer.</summary>
    /// <returns>A reference for <see cref="SnapshotBlock.Parts"/>.</returns>
    internal async Task<byte[]> AddSnapshotPartAsync(string runId, ReadOnlySequence<byte> part) =>
        (await LargeValuePieceTable.WriteAsync(Database, runId, null, part, _closing.Token)).Pack(0);

    /// <summary>The batches that <see cref="RunWriter.AddAnswersAsync"/> has stored for a run, not for its parents.
    /// </summary>
    /// <exception cref="StoreCorruptException">One is damaged.</exception>
    internal IAsyncEnumerable<ReadOnlyMemory<byte>> ReadAnswersAsync(string runId, CancellationToken cancellation) =>
        _deletions.ReadAsync(runId, ExternalAnswerTable.ReadAsync(
            Reading("while answers were read", cancellation), runId, cancellation));

    internal Session Reading(string during, CancellationToken stop) => new(Database, during, null, stop);

    /// <summary>Reads the epochs of those runs of a lineage that have <paramref name="fromEpoch"/> or later ones.
    /// </summary>
    private IAsyncEnumerable<EpochBlock> EpochsAsync(
        Session session, string runId, long fromEpoch, Func<EpochRange, IAsyncEnumerable<EpochBlock>> read)
    {
        async IAsyncEnumerable<EpochBlock> AllAsync()
        {
            List<EpochRange> ranges = await EpochChainVerifier.RangesAsync(session, runId);
            foreach (EpochRange range in ranges.Where(range => range.To >= fromEpoch))
            {
                await foreach (EpochBlock block in read(range))
                {
                    yield return block;
                }
            }
        }

        return _deletions.ReadAsync(runId, AllAsync());
    }

    private async Task<RunWriter> StartAsync(Func<RunClaim, Task<ClaimedRun>> claim, string layoutId)
    {
        var owner = Owner.Create();
        owner.Enter();
        try
        {
            ClaimedRun run = await claim(new RunClaim(owner));
            var loop = new CommitLoop(Database, run, new RunJournalWriter(Database, run.Record.Id), _closing.Token);
            ImmutableInterlocked.Update(ref _work, all => all.RemoveAll(other => other.IsCompleted).Add(loop.Ended));
            return new RunWriter(Database, run, loop, layoutId, () => ReadBackAsync(run.Record.Id));
        }
        catch
        {
            owner.Leave();
            throw;
        }
    }

    /// <summary>Reads back and verifies the run's own rows over a new connection.</summary>
    /// <exception cref="StoreCorruptException">Something is missing or damaged.</exception>
    private async Task ReadBackAsync(string run)
    {
        if (Database.Reopen())
        {
            Session session = Reading("while a run was checked", CancellationToken.None);
            RunRow row = await RunTable.GetAsync(session, run) ?? throw Database.Lost(run);
            await FindAsync(run);
            await EpochChainVerifier.CheckTailAsync(session, row, 1);
            await SnapshotTable.CheckAsync(session, new EpochRange(row, row.Record.Epochs));
        }
    }
}
