using System.Data.Common;
using TaskSwarm.Store.Databases;
using TaskSwarm.Store.Writing;

namespace TaskSwarm.Store.Tables;

/// <content>Updates of a run's row, each in one commit.</content>
internal sealed partial class RunTable
{
    /// <summary>Adds a run, its owner, and the draft's layout if the store lacks it.</summary>
    /// <returns>Its genesis, or null if the id is taken.</returns>
    public async Task<byte[]?> AddAsync(
        DbConnection connection, RunRecord record, RunDraft draft, byte[] parentSum, Owner owner,
        CancellationToken cancellation)
    {
        var pieces = new List<(PieceKey Key, byte[] Content)>();
        byte[] description = await PackAsync(record.Description, pieces);
        byte[] descriptionSum = BlobSum(description);
        byte[] genesis = RunRow.ComputeGenesis(record, parentSum, descriptionSum);
        await using DbTransaction transaction = await connection.BeginTransactionAsync(cancellation);
        // One statement for both, since a further one would cost a further round trip to the server.
        long? layouts = await connection.Command(
            """
            INSERT INTO taskswarm_runs(id, scenario, kind, strategy, seed, scenario_hash, version, keep, parent,
              fork_epoch, parent_sum, started_at, genesis, state, epochs, bytes, owner, owner_machine, owner_process,
              lease_until, ended_at, digest, events, simulated, head_sum, seal)
            VALUES(@id, @scenario, @kind, @strategy, @seed, @hash, @version, @keep, @parent, @fork, @parentSum,
              @started, @genesis, @state, @fork, @bytes, @owner, @machine, @process,
              @lease, NULL, '', 0, 0, @noSum, NULL)
            ON CONFLICT(id) DO NOTHING
            RETURNING (SELECT count(*) FROM taskswarm_layouts l WHERE l.id = @layout)
            """,
            ("id", record.Id), ("scenario", record.Scenario), ("kind", record.Kind), ("strategy", record.Strategy),
            ("seed", unchecked((long)record.Seed)), ("hash", record.ScenarioHash), ("version", record.Version),
            ("keep", (int)record.Keep), ("parent", record.Parent), ("fork", record.ForkEpoch), ("parentSum", parentSum),
            ("started", Micros(record.StartedAt)), ("genesis", genesis),
            ("state", (int)RunState.Running), ("bytes", (long)description.Length), ("owner", owner.Token),
            ("machine", owner.Machine), ("process", owner.Process), ("lease", LeaseUntil()),
            ("noSum", Array.Empty<byte>()), ("layout", draft.LayoutId)).In(transaction).NumberAsync(cancellation);
        if (layouts is null)
        {
            return null;
        }

        await AddBlobAsync(transaction, record.Id, Description, descriptionSum, description, cancellation);
        foreach ((PieceKey key, byte[] content) in pieces)
        {
            await PieceTable.AddAsync(connection, record.Id, owner.Token, key, content, cancellation);
        }

        if (layouts == 0 && draft.LayoutId.Length > 0)
        {
            ReadOnlyMemory<byte> layout = draft.Layout?.Invoke() ?? throw new ArgumentException(
                $"The store lacks layout {draft.LayoutId}, so the draft must provide it.", nameof(draft));
            await LayoutTable.AddAsync(connection, draft.LayoutId, layout, cancellation);
        }

        await transaction.CommitAsync(cancellation);
        return genesis;
    }

    /// <summary>Reopens a run for a new owner. False if another writer has taken it first.</summary>
    public async Task<bool> TakeOverAsync(
        DbConnection connection, RunRow row, byte[]? formerToken, Owner owner, CancellationToken cancellation)
    {
        await using DbTransaction transaction = await connection.BeginTransactionAsync(cancellation);
        long endingBytes = await connection.Command(
            "SELECT coalesce(sum(length(content)), 0) FROM taskswarm_blobs WHERE run = @id AND name = @name",
            ("id", row.Record.Id), ("name", Ending)).In(transaction).NumberAsync(cancellation) ?? 0;
        bool taken = await connection.Command(
            """
            UPDATE taskswarm_runs SET state = @state, owner = @owner, owner_machine = @machine,
              owner_process = @process, lease_until = @lease, ended_at = NULL, digest = '', events = 0, simulated = 0,
              head_sum = @noSum, seal = NULL, bytes = bytes - @endingBytes
            WHERE id = @id AND owner IS NOT DISTINCT FROM @former
            """,
            ("state", (int)RunState.Running), ("owner", owner.Token), ("machine", owner.Machine),
            ("process", owner.Process), ("lease", LeaseUntil()), ("noSum", Array.Empty<byte>()),
            ("endingBytes", endingBytes), ("id", row.Record.Id), ("former", formerToken))
            .In(transaction).RunAsync(cancellation) == 1;
        if (taken)
        {
            await connection.Command(
                "DELETE FROM taskswarm_blobs WHERE run = @id AND name = @name", ("id", row.Record.Id), ("name", Ending))
                .In(transaction).RunAsync(cancellation);
        }

        await transaction.CommitAsync(cancellation);
        return taken;
    }

    /// <summary>Renews the lease. False if the writer no longer owns the run.</summary>
    public async Task<bool> RenewAsync(
        DbConnection connection, string id, byte[] token, CancellationToken cancellation) =>
        await connection.Command(
            "UPDATE taskswarm_runs SET lease_until = @lease WHERE id = @id AND owner = @owner",
            ("lease", LeaseUntil()), ("id", id), ("owner", token)).RunAsync(cancellation) == 1;

    /// <summary>The owner of a run, and its last committed epoch. Null if there is no such run.</summary>
    public static async Task<RunOwnership?> OwnershipAsync(
        DbConnection connection, string id, CancellationToken cancellation) =>
        (await connection.Command("SELECT owner, epochs FROM taskswarm_runs WHERE id = @id", ("id", id)).RowsAsync(
            static r => new RunOwnership(Bytes(r, 0), r.GetInt64(1)), cancellation)).SingleOrDefault();

    /// <summary>
    /// Stores the ending, seals the run and releases it, in one durable commit. False if the writer no longer owns the
    /// run.
    /// </summary>
    /// <remarks>Idempotent: after a failure with unknown outcome, a retry recognises its own seal.</remarks>
    public async Task<bool> SealAsync(
        DbConnection connection, string id, byte[] token, RunEnding ending, DateTimeOffset endedAt, byte[] headSum,
        CancellationToken cancellation)
    {
        await database.MakeDurableAsync(connection, cancellation);
        RunRow? row = await GetAsync(connection, id, cancellation);
        if (row is null)
        {
            return false;
        }

        byte[] content = ending.Pieces?.Pack(0) ?? Packing.Pack(ending.Ending.Span, 0);
        byte[] endingSum = BlobSum(content);
        long bytes = row.StoredState == RunState.Running ? row.StoredBytes + content.Length : row.StoredBytes;
        RunRow done = row with
        {
            StoredState = ending.State,
            StoredBytes = bytes,
            HeadSum = headSum,
            Record = row.Record with
            {
                Digest = ending.Digest,
                Events = ending.Events,
                SimulatedMicros = ending.SimulatedMicros,
                EndedAt = endedAt,
            },
        };
        byte[] seal = done.ComputeSeal(endingSum);
        if (row.Seal is not null)
        {
            return Checksum.Equal(row.Seal, seal);
        }

        await using DbTransaction transaction = await connection.BeginTransactionAsync(cancellation);
        int changed = await connection.Command(
            """
            UPDATE taskswarm_runs SET state = @state, bytes = @bytes, owner = NULL, owner_machine = NULL,
              owner_process = NULL, lease_until = 0, ended_at = @ended, digest = @digest, events = @events,
              simulated = @simulated, head_sum = @head, seal = @seal
            WHERE id = @id AND owner = @owner AND epochs = @epochs
            """,
            ("state", (int)ending.State), ("bytes", bytes), ("ended", Micros(endedAt)), ("digest", ending.Digest),
            ("events", ending.Events), ("simulated", ending.SimulatedMicros), ("head", headSum), ("seal", seal),
            ("id", id), ("owner", token), ("epochs", row.Record.Epochs)).In(transaction).RunAsync(cancellation);
        if (changed == 1)
        {
            await AddBlobAsync(transaction, id, Ending, endingSum, content, cancellation);
        }

        await transaction.CommitAsync(cancellation);
        return changed == 1;
    }

    public static async Task DeleteAsync(DbConnection connection, string id, CancellationToken cancellation)
    {
        await using DbTransaction transaction = await connection.BeginTransactionAsync(cancellation);
        string[] statements =
        [
            "DELETE FROM taskswarm_runs WHERE id = @id",
            "DELETE FROM taskswarm_blobs WHERE run = @id",
            "DELETE FROM taskswarm_snapshots WHERE persistence_id = @id",
            "DELETE FROM taskswarm_journal WHERE persistence_id = @id",
        ];
        foreach (string statement in statements)
        {
            await connection.Command(statement, ("id", id)).In(transaction).RunAsync(cancellation);
        }

        await transaction.CommitAsync(cancellation);
    }

    /// <summary>Ids of a run's forks, in order.</summary>
    public static Task<List<string>> ForksAsync(
        DbConnection connection, string id, CancellationToken cancellation) => connection.Command(
        "SELECT id FROM taskswarm_runs WHERE parent = @id ORDER BY id", ("id", id)).TextsAsync(cancellation);

    /// <summary>Packs a description. Its pieces have to wait for the run's row, which depends on their
    /// checksum.</summary>
    private async Task<byte[]> PackAsync(ReadOnlyMemory<byte> description, List<(PieceKey, byte[])> pieces) =>
        description.Length <= database.Options.PieceBytes
            ? Packing.Pack(description.Span, 0)
            : (await PieceList.WriteAsync(new(description), database.Options.PieceBytes, (key, piece) =>
            {
                pieces.Add((key, piece));
                return Task.CompletedTask;
            })).Pack(0);

    private static Task<int> AddBlobAsync(
        DbTransaction transaction, string id, string name, byte[] sum, byte[] content,
        CancellationToken cancellation) => transaction.Connection!.Command(
        "INSERT INTO taskswarm_blobs(run, name, sum, content) VALUES(@id, @name, @sum, @content)",
        ("id", id), ("name", name), ("sum", sum), ("content", content)).In(transaction).RunAsync(cancellation);

    private long LeaseUntil() => Micros(database.Options.Clock.GetUtcNow() + database.Options.Lease);
}

/// <summary>Which writer owns a run, if any, and the run's last committed epoch.</summary>
internal sealed record RunOwnership(byte[]? Token, long Epochs);
