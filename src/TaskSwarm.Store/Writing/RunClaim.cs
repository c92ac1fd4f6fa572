using TaskSwarm.Store.Databases;
using TaskSwarm.Store.Tables;

namespace TaskSwarm.Store.Writing;

/// <summary>Makes a new writer the owner of a run. A failed attempt can be retried: if it was committed after all, the
/// retry recognises that by the owner's token.</summary>
internal sealed class RunClaim(Owner owner)
{
    private string _newId = RunIdGenerator.Create();

    public async Task<ClaimedRun> CreateAsync(Session session, RunDraft draft)
    {
        ChecksumChainState parent = await ParentAsync(session, draft);
        await session.Database.MigrateAsync(session);
        session.Database.ReserveFor(draft.Description.Length);
        while (true)
        {
            var record = new RunRecord(draft)
            {
                Id = draft.Id ?? _newId,
                // Truncated to microseconds, as stored.
                StartedAt = RunTable.Time(RunTable.Micros(session.Database.Options.Clock.GetUtcNow())),
                Epochs = draft.ForkEpoch,
            };
            if (await RunTable.AddAsync(session, record, draft, parent.Sum, owner) is byte[] genesis)
            {
                return new ClaimedRun(record, owner, new ChecksumChainState(genesis, parent.Events));
            }

            if (Checksum.Equal(await RunTable.OwnerAsync(session, record.Id), owner.Token))
            {
                RunRow row = await RunTable.RequireAsync(session, record.Id);
                return new ClaimedRun(row.Record, owner, new ChecksumChainState(row.Genesis, parent.Events));
            }

            _newId = draft.Id is null
                ? RunIdGenerator.Create()
                : throw new StoreException(
                    $"Run {draft.Id} already exists in {session.Database.Address}; give another id.");
        }
    }

    /// <summary>Takes over a run whose writer is gone. In case the former writer is only slow, this appends a fencing
    /// event, whose sequence number collides with that writer's next epoch.</summary>
    public async Task<ClaimedRun> ContinueAsync(Database database, string id, CancellationToken stop)
    {
        const string During = "while a run was resumed";
        var journal = new RunJournalWriter(database, id);
        await database.RetryAsync(During, s => TakeOverAsync(s, id), stop);
        long fence = await database.AttemptAsync(During, async _ =>
        {
            long next = 1 + await database.RequestAsync(During, s => JournalTable.HighestAsync(s, id, owner), stop);
            await journal.AppendAsync(next, RunState.Running, stop);
            return next;
        }, stop);

        // Read the run again, since the former writer could add epochs until the fence was written.
        return await database.RetryAsync(During, async session =>
        {
            RunRow row = await RunTable.RequireAsync(session, id);
            ChecksumChainState head = await EpochChainVerifier.CheckTailAsync(session, row, row.Record.Epochs);
            return new ClaimedRun(row.Record, owner, head with { Sequence = fence })
            {
                Snapshots = await SnapshotTable.PlacesAsync(session, row),
            };
        }, stop);
    }

    private async Task<RunRow> TakeOverAsync(Session session, string id)
    {
        await session.Database.RepairAsync(session);
        byte[]? former = await RunTable.OwnerAsync(session, id);
        RunRow row = await RunTable.RequireAsync(session, id);
        if (!Checksum.Equal(former, owner.Token))
        {
            StoreAddress address = session.Database.Address;
            row.RequireUnowned(address);
            if (row.StoredState is RunState.Completed or RunState.Failed)
            {
                string how = row.StoredState == RunState.Completed ? "completed" : "failed";
                throw new StoreException($"Run {id} in {address} has {how}: there is nothing to resume.");
            }

            // Check before any change: a damaged run stays as it is.
            await EpochChainVerifier.CheckTailAsync(session, row, row.Record.Epochs);
            await session.Database.EvictWriterAsync(session, id);
            await session.Database.MigrateAsync(session);
            // If another writer has taken the run meanwhile, the former owner does not match and no row changes.
            if (!await RunTable.TakeOverAsync(session, id, former, owner))
            {
                throw new RunOwnedException($"Run {id} in {address} was just taken by another writer.");
            }
        }

        return row;
    }

    /// <summary>The parent's checksum chain at the fork epoch, from which a fork continues.</summary>
    private static async Task<ChecksumChainState> ParentAsync(Session session, RunDraft draft)
    {
        if (draft.Parent is null)
        {
            return draft.ForkEpoch == 0
                ? new ChecksumChainState([], 0)
                : throw new ArgumentException("A run without a parent has no fork epoch.", nameof(draft));
        }

        RunRow parent = await RunTable.RequireAsync(session, draft.Parent);
        return draft.ForkEpoch >= 0 && draft.ForkEpoch <= parent.Record.Epochs
            ? await EpochChainVerifier.LinkAsync(session, parent, draft.ForkEpoch)
            : throw new StoreException($"Run {draft.Parent} in {session.Database.Address} is stored up to epoch "
                + $"{parent.Record.Epochs}, so it cannot be forked at epoch {draft.ForkEpoch}.");
    }
}

/// <summary>A run as its new writer finds it, with the end of its chain of epochs.</summary>
internal sealed record ClaimedRun(RunRecord Record, Owner Owner, ChecksumChainState Head)
{
    public IReadOnlyList<SnapshotPosition> Snapshots { get; init; } = [];

    public string During => Database.WhileWriting(Record.Id);
}
