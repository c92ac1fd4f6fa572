using TaskSwarm.Store.Tables;

namespace TaskSwarm.Store.Writing;

/// <summary>Makes a new writer the owner of a run. A failed attempt can be repeated: it may have been committed, which
/// the next one recognises by the owner's token.</summary>
internal sealed class RunClaim
{
    private readonly Owner _owner = Owner.Create();
    private string _newId = RunIds.Create();

    public async Task<ClaimedRun> CreateAsync(Session session, RunDraft draft)
    {
        ChainLink parent = await ParentAsync(session, draft);
        await session.Database.MigrateAsync(session);
        while (true)
        {
            var record = new RunRecord(draft)
            {
                Id = draft.Id ?? _newId,
                // Truncated to microseconds, as stored.
                StartedAt = RunTable.Time(RunTable.Micros(session.Database.Options.Clock.GetUtcNow())),
                Epochs = draft.ForkEpoch,
            };
            if (await RunTable.AddAsync(session, record, draft, parent.Sum, _owner) is byte[] genesis)
            {
                return Claimed(record, parent with { Sum = genesis });
            }

            if ((await RunTable.OwnershipAsync(session, record.Id))?.IsOf(_owner) == true)
            {
                RunRow row = await RunTable.RequireAsync(session, record.Id);
                return Claimed(row.Record, parent with { Sum = row.Genesis });
            }

            _newId = draft.Id is null
                ? RunIds.Create()
                : throw new StoreException(
                    $"Run {draft.Id} already exists in {session.Database.Address}; give another id.");
        }
    }

    /// <summary>Takes over a run whose writer is gone.</summary>
    public async Task<ClaimedRun> ContinueAsync(Session session, string id)
    {
        RunRow row = await RunTable.RequireAsync(session, id);
        RunOwnership? former = await RunTable.OwnershipAsync(session, id);
        if (former?.IsOf(_owner) != true)
        {
            StoreAddress address = session.Database.Address;
            row.RequireUnowned(address);
            if (row.StoredState is RunState.Completed or RunState.Failed)
            {
                string how = row.StoredState == RunState.Completed ? "completed" : "failed";
                throw new StoreException($"Run {id} in {address} has {how}: there is nothing to resume.");
            }

            // Check before any change: a damaged run stays as it is.
            await EpochChain.CheckTailAsync(session, row);
            await session.Database.MigrateAsync(session);
            // If another writer has taken the run meanwhile, the former owner does not match and no row changes.
            if (!await RunTable.TakeOverAsync(session, id, former?.Token, _owner))
            {
                throw new RunOwnedException($"Run {id} in {address} was just taken by another writer.");
            }
        }

        // Read again: only from now on can no other writer add epochs.
        row = await RunTable.RequireAsync(session, id);
        ChainLink head = await EpochChain.CheckTailAsync(session, row);
        List<SnapshotPlace> places = await SnapshotTable.PlacesAsync(session, row);
        bool hasPieces = (await PieceTable.AllAsync(session, id)).Count > 0;
        return Claimed(row.Record, head) with { Snapshots = places, HasPieces = hasPieces };
    }

    /// <summary>Where a fork's chain continues that of its parent.</summary>
    private static async Task<ChainLink> ParentAsync(Session session, RunDraft draft)
    {
        if (draft.Parent is null)
        {
            return draft.ForkEpoch == 0
                ? new ChainLink([], 0)
                : throw new ArgumentException("A run without a parent has no fork epoch.", nameof(draft));
        }

        RunRow parent = await RunTable.RequireAsync(session, draft.Parent);
        return draft.ForkEpoch >= 0 && draft.ForkEpoch <= parent.Record.Epochs
            ? await EpochChain.LinkAsync(session, parent, draft.ForkEpoch)
            : throw new StoreException($"Run {draft.Parent} in {session.Database.Address} is stored up to epoch "
                + $"{parent.Record.Epochs}, so it cannot be forked at epoch {draft.ForkEpoch}.");
    }

    private ClaimedRun Claimed(RunRecord record, ChainLink head)
    {
        LiveOwners.Add(_owner);
        return new ClaimedRun(record, _owner, head);
    }
}

/// <summary>A run as its new writer finds it.</summary>
/// <param name="Record">Its row.</param>
/// <param name="Owner">The writer.</param>
/// <param name="Head">The end of its chain of epochs.</param>
internal sealed record ClaimedRun(RunRecord Record, Owner Owner, ChainLink Head)
{
    public IReadOnlyList<SnapshotPlace> Snapshots { get; init; } = [];

    /// <summary>Whether an earlier writer stored pieces of it.</summary>
    public bool HasPieces { get; init; }

    public string During => Database.WhileWriting(Record.Id);
}
