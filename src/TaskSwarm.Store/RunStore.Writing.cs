using System.Data.Common;
using TaskSwarm.Store.Databases;
using TaskSwarm.Store.Tables;
using TaskSwarm.Store.Writing;

namespace TaskSwarm.Store;

/// <content>Creates and resumes runs.</content>
public sealed partial class RunStore
{
    /// <summary>A random id for a new run, easy to type; collisions are very unlikely.</summary>
    public static string NewId() => RunIds.Create();

    /// <summary>Adds a run and opens it for writing. Retries within the patience if the database fails.</summary>
    /// <param name="draft">The run's properties.</param>
    /// <param name="cancellation">Cancels the creation.</param>
    /// <exception cref="StoreException">The id is taken or invalid, or the parent ends before the fork
    /// epoch.</exception>
    /// <exception cref="RunNotFoundException">There is no such parent.</exception>
    /// <exception cref="StoreUnavailableException">The database failed for longer than the patience.</exception>
    public Task<RunWriter> CreateAsync(RunDraft draft, CancellationToken cancellation = default)
    {
        if (draft.Id is not null)
        {
            RunIds.Require(draft.Id);
        }

        Owner owner = Owner.Create();
        string id = draft.Id ?? RunIds.Create();
        return RetryAsync("while a run was created", async connection =>
        {
            (byte[] parentSum, long events) = await ParentAsync(connection, draft, cancellation);
            await _database.MigrateAsync(connection, cancellation);
            var record = new RunRecord(draft)
            {
                Id = id,
                // Truncated to microseconds, as stored.
                StartedAt = RunTable.Time(RunTable.Micros(_database.Options.Clock.GetUtcNow())),
                Epochs = draft.ForkEpoch,
            };
            byte[]? genesis = await _runs.AddAsync(connection, record, draft, parentSum, owner, cancellation);
            while (genesis is null)
            {
                if (await IsOursAsync(connection, id, owner, cancellation))
                {
                    // An earlier attempt was committed although it reported a failure.
                    RunRow there = await RequireAsync(connection, id, cancellation);
                    return Start(there.Record, owner, there.Genesis, events, [], draft.LayoutId);
                }

                if (draft.Id is not null)
                {
                    throw new StoreException($"There is a run {id} in {Address} already; give another id.");
                }

                id = RunIds.Create();
                record = record with { Id = id };
                genesis = await _runs.AddAsync(connection, record, draft, parentSum, owner, cancellation);
            }

            return Start(record, owner, genesis, events, [], draft.LayoutId);
        }, cancellation);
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
    /// <exception cref="StoreUnavailableException">The database failed for longer than the patience.</exception>
    public Task<RunWriter> ContinueAsync(string runId, CancellationToken cancellation = default)
    {
        Owner owner = Owner.Create();
        return RetryAsync("while a run was continued", async connection =>
        {
            RunRow row = await RequireAsync(connection, runId, cancellation);
            byte[]? former = (await RunTable.OwnershipAsync(connection, runId, cancellation))?.Token;
            if (former is null || !former.AsSpan().SequenceEqual(owner.Token))
            {
                RequireResumable(row);
                // Check before any change: a damaged run stays as it is.
                await CheckTailAsync(connection, row, cancellation);
                await _database.MigrateAsync(connection, cancellation);
                // If another writer has taken the run meanwhile, the former owner does not match and no row changes.
                if (!await _runs.TakeOverAsync(connection, row, former, owner, cancellation))
                {
                    throw new RunOwnedException($"Run {runId} in {Address} was just taken by another writer.");
                }
            }

            // Read again: only from now on can no other writer add epochs.
            row = await RequireAsync(connection, runId, cancellation);
            Tail tail = await CheckTailAsync(connection, row, cancellation);
            List<long> places =
            [
                .. (await _snapshots.PlacesAsync(connection, runId, cancellation)).Select(p => p.Sequence).Order(),
            ];
            bool hasPieces = (await PiecesAsync(connection, runId, cancellation)).Count > 0;
            return Start(row.Record, owner, tail.Sum, tail.TotalEvents, places, layoutId: "", hasPieces);
        }, cancellation);
    }

    private void RequireResumable(RunRow row)
    {
        if (row.OwnerAlive)
        {
            throw Owned(row);
        }

        if (row.StoredState is RunState.Completed or RunState.Failed)
        {
            string how = row.StoredState == RunState.Completed ? "completed" : "failed";
            throw new StoreException($"Run {row.Record.Id} in {Address} has {how}: there is nothing to resume.");
        }
    }

    private static async Task<bool> IsOursAsync(
        DbConnection connection, string id, Owner owner, CancellationToken cancellation) =>
        (await RunTable.OwnershipAsync(connection, id, cancellation))?.Token is byte[] token
            && token.AsSpan().SequenceEqual(owner.Token);

    /// <summary>The checksum that a fork's chain continues from, and the number of events up to there.</summary>
    private async Task<(byte[] Sum, long Events)> ParentAsync(
        DbConnection connection, RunDraft draft, CancellationToken cancellation)
    {
        if (draft.Parent is null)
        {
            return draft.ForkEpoch == 0
                ? ([], 0)
                : throw new ArgumentException("A run without a parent has no fork epoch.", nameof(draft));
        }

        RunRow parent = await RequireAsync(connection, draft.Parent, cancellation);
        if (draft.ForkEpoch < 0 || draft.ForkEpoch > parent.Record.Epochs)
        {
            throw new StoreException($"Run {draft.Parent} in {Address} is stored up to epoch {parent.Record.Epochs}, "
                + $"so nothing can fork from its epoch {draft.ForkEpoch}.");
        }

        return await SumAtAsync(connection, parent, draft.ForkEpoch, cancellation);
    }

    private RunWriter Start(
        RunRecord run, Owner owner, byte[] sum, long events, IReadOnlyList<long> places, string layoutId,
        bool hasPieces = false)
    {
        var link = new WriterLink(Math.Max(1, _database.Options.Buffer), run.Epochs);
        LiveOwners.Add(owner);
        var start = new WriterStart(_database, run, owner, link, sum, events, places);
        return new RunWriter(run, new RunBackend(start, _system, this), link, layoutId, hasPieces);
    }

    /// <summary>The checksum to which a snapshot after a committed epoch is bound.</summary>
    internal Task<byte[]> SnapshotSumAsync(string run, long epoch, CancellationToken cancellation) => RetryAsync(
        $"while a snapshot of run {run} was stored",
        async c => await SnapshotSumAsync(c, await RequireAsync(c, run, cancellation), epoch, cancellation),
        cancellation);

    /// <summary>Stores a layout if the store lacks it, and retries within the patience.</summary>
    internal async Task KeepLayoutAsync(
        string id, Func<ReadOnlyMemory<byte>> content, CancellationToken cancellation) =>
        await RetryAsync("while a layout was stored", async connection =>
        {
            if (!await LayoutTable.ContainsAsync(connection, id, cancellation))
            {
                await LayoutTable.AddAsync(connection, id, content(), cancellation);
            }

            return true;
        }, cancellation);

    /// <summary>Reads back and verifies the run's own rows over a new connection.</summary>
    /// <exception cref="StoreCorruptException">Something is missing or damaged.</exception>
    internal async Task ConfirmAsync(string run)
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

    private async Task<T> RetryAsync<T>(
        string during, Func<DbConnection, Task<T>> action, CancellationToken cancellation)
    {
        TimeProvider clock = _database.Options.Clock;
        long begin = clock.GetTimestamp();
        TimeSpan pause = Database.FirstPause;
        while (true)
        {
            try
            {
                return await _database.Watch.RunAsync(during, async () =>
                {
                    await using DbConnection connection = await _database.OpenAsync(cancellation);
                    return await action(connection);
                });
            }
            catch (Exception e) when (e is DbException or TimeoutException or IOException)
            {
                DatabaseError error = _database.Explain(e);
                if (error.Kind is DatabaseErrorKind.Permanent or DatabaseErrorKind.Corrupt
                    || clock.GetElapsedTime(begin) + pause > _database.Options.Patience)
                {
                    throw _database.Translate(e, during);
                }

                if (pause == Database.FirstPause)
                {
                    _database.Options.OnTrouble?.Invoke(
                        $"The store {Address} failed ({during}): {error.Words}. Trying again.");
                }
            }
            catch (InvalidDataException e)
            {
                throw _database.Translate(e, during);
            }

            await Task.Delay(pause, clock, cancellation);
            pause = Database.PauseAfter(pause);
        }
    }
}
