using System.Data.Common;
using TaskSwarm.Store.Databases;
using TaskSwarm.Store.Writing;

namespace TaskSwarm.Store.Tables;

/// <content>Updates of a run's row, each in one commit.</content>
internal static partial class RunTable
{
    /// <summary>A description above this size in bytes is stored in chunks, which runs with the same input files share.
    /// </summary>
    private const int LongestUnshared = 64 << 10;

    /// <summary>Adds a run, its owner, and the draft's layout if the store lacks it.</summary>
    /// <returns>The run's genesis checksum, or null if the id is taken.</returns>
    public static async Task<byte[]?> AddAsync(
        Session session, RunRecord record, RunDraft draft, byte[] parentSum, Owner owner)
    {
        bool isShared = record.Description.Length > Math.Min(LongestUnshared, session.Database.Options.PieceBytes);
        byte[] description = isShared
            ? InputFingerprint.Of(record.Description.Span).Pack()
            : PayloadCompression.Pack(record.Description.Span, 0);
        byte[] descriptionSum = BlobSum(description);
        byte[] genesis = RunRow.ComputeGenesis(record, parentSum, descriptionSum);
        await using DbTransaction transaction = await session.BeginAsync();
        // One statement inserts the run and looks up the layout, to save a round trip to the server.
        long? layouts = await session.Sql(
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
            ("machine", owner.Machine), ("process", owner.Process), ("lease", LeaseUntil(session)),
            ("noSum", Array.Empty<byte>()), ("layout", draft.LayoutId)).NumberAsync();
        if (layouts is null)
        {
            return null;
        }

        await AddBlobAsync(session, record.Id, Description, descriptionSum, description);
        if (isShared)
        {
            long bytes = await InputTable.AddAsync(session, record.Id, record.Description);
            await session.Sql(
                "UPDATE taskswarm_runs SET bytes = bytes + @bytes WHERE id = @id", ("bytes", bytes), ("id", record.Id))
                .RunAsync();
        }

        if (layouts == 0 && draft.LayoutId.Length > 0)
        {
            await FieldLayoutTable.AddAsync(session, draft.LayoutId, draft.Layout ?? throw new ArgumentException(
                $"The store lacks layout {draft.LayoutId}, so the draft must provide it.", nameof(draft)));
        }

        await transaction.CommitAsync(session.Cancellation);
        return genesis;
    }

    /// <summary>Reopens a run for a new owner. False if another writer has taken it first.</summary>
    public static async Task<bool> TakeOverAsync(Session session, string id, byte[]? formerToken, Owner owner)
    {
        await using DbTransaction transaction = await session.BeginAsync();
        bool taken = await session.Sql(
            """
            UPDATE taskswarm_runs SET state = @state, owner = @owner, owner_machine = @machine,
              owner_process = @process, lease_until = @lease, ended_at = NULL, digest = '', events = 0, simulated = 0,
              head_sum = @noSum, seal = NULL, bytes = bytes
                - (SELECT coalesce(sum(length(content)), 0) FROM taskswarm_blobs WHERE run = @id AND name = @name)
            WHERE id = @id AND coalesce(owner, @noSum) = @former
            """,
            ("state", (int)RunState.Running), ("owner", owner.Token), ("machine", owner.Machine),
            ("process", owner.Process), ("lease", LeaseUntil(session)), ("noSum", Array.Empty<byte>()),
            ("name", Ending), ("id", id), ("former", formerToken)).RunAsync() == 1;
        if (taken)
        {
            await session.Sql(
                "DELETE FROM taskswarm_blobs WHERE run = @id AND name = @name", ("id", id), ("name", Ending))
                .RunAsync();
        }

        await transaction.CommitAsync(session.Cancellation);
        return taken;
    }

    /// <summary>Renews the lease. False if the writer no longer owns the run.</summary>
    public static async Task<bool> RenewAsync(Session session, string id, Owner owner) =>
        await session.Sql(
            "UPDATE taskswarm_runs SET lease_until = @lease WHERE id = @id AND owner = @owner",
            ("lease", LeaseUntil(session)), ("id", id), ("owner", owner.Token)).RunAsync() == 1;

    /// <summary>The token of a run's writer; empty if it has none, and null if there is no such run.</summary>
    public static Task<byte[]?> OwnerAsync(Session session, string id) => session
        .Sql("SELECT owner FROM taskswarm_runs WHERE id = @id", ("id", id)).RowAsync(r => r.BytesOrNull(0) ?? []);

    /// <summary>The exception for a writer that no longer owns a run, because the run was deleted or taken over.
    /// </summary>
    public static async Task<StoreException> LossAsync(Session session, string id) =>
        await OwnerAsync(session, id) is null
            ? session.Database.Lost(id)
            : new RunOwnedException($"Run {id} in {session.Database.Address} was taken over by another writer; this "
                + "one stops. Its earlier commits remain part of the run.");

    /// <summary>
    /// Stores the ending, seals the run and releases it, in one durable commit. False if the writer no longer owns the
    /// run.
    /// </summary>
    /// <remarks>Idempotent: after a failure with unknown outcome, a retry recognises its own seal.</remarks>
    public static async Task<bool> SealAsync(
        Session session, string id, Owner owner, RunEnding ending, DateTimeOffset endedAt, byte[] headSum)
    {
        await session.Database.MakeDurableAsync(session);
        RunRow? row = await GetAsync(session, id);
        if (row is null)
        {
            return false;
        }

        byte[] content = ending.Pieces?.Pack(0) ?? PayloadCompression.Pack(ending.Ending.Span, 0);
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

        await using DbTransaction transaction = await session.BeginAsync();
        int changed = await session.Sql(
            """
            UPDATE taskswarm_runs SET state = @state, bytes = @bytes, owner = NULL, owner_machine = NULL,
              owner_process = NULL, lease_until = 0, ended_at = @ended, digest = @digest, events = @events,
              simulated = @simulated, head_sum = @head, seal = @seal
            WHERE id = @id AND owner = @owner AND epochs = @epochs
            """,
            ("state", (int)ending.State), ("bytes", bytes), ("ended", Micros(endedAt)), ("digest", ending.Digest),
            ("events", ending.Events), ("simulated", ending.SimulatedMicros), ("head", headSum), ("seal", seal),
            ("id", id), ("owner", owner.Token), ("epochs", row.Record.Epochs)).RunAsync();
        if (changed == 1)
        {
            await AddBlobAsync(session, id, Ending, endingSum, content);
        }

        await transaction.CommitAsync(session.Cancellation);
        return changed == 1;
    }

    public static Task<List<string>> ForksAsync(Session session, string id) =>
        session.Sql("SELECT id FROM taskswarm_runs WHERE parent = @id ORDER BY id", ("id", id)).TextsAsync();

    /// <exception cref="StoreException">A writer owns the run, or forks of it remain.</exception>
    public static async Task RequireDeletableAsync(Session session, string id, List<string> forks)
    {
        try
        {
            (await RequireAsync(session, id)).RequireUnowned(session.Database.Address);
        }
        catch (StoreCorruptException)
        {
            // A damaged run can be deleted like any other.
        }

        if (forks.Count > 0)
        {
            string names = string.Join(", ", forks.Take(5)) + (forks.Count > 5 ? $" and {forks.Count - 5} more" : "");
            throw new StoreException(
                $"Run {id} cannot be deleted: {names} {(forks.Count == 1 ? "forks" : "fork")} from it "
                + "and would lose their common history. Delete the forks first.");
        }
    }

    /// <summary>Deletes a run in one commit, so that a reader finds all of it or nothing.</summary>
    /// <exception cref="StoreException">A writer owns the run, or it has forks.</exception>
    public static async Task DeleteAsync(Session session, string id)
    {
        await using DbTransaction transaction = await session.BeginAsync();
        await session.Database.LockRunAsync(session, id);
        await RequireDeletableAsync(session, id, await ForksAsync(session, id));
        await session.Sql("DELETE FROM taskswarm_runs WHERE id = @id", ("id", id)).RunAsync();
        foreach (PieceKey piece in await LargeValuePieceTable.AllAsync(session, id))
        {
            await LargeValuePieceTable.DeleteAsync(session, id, null, piece);
        }

        foreach (OwnedRows rows in (OwnedRows[])[OwnedRows.Blobs, OwnedRows.Snapshots, OwnedRows.Journal])
        {
            await rows.DeleteAsync(session, id);
        }

        await InputTable.DeleteAsync(session, id);
        await transaction.CommitAsync(session.Cancellation);
    }

    private static Task<int> AddBlobAsync(Session session, string id, string name, byte[] sum, byte[] content) =>
        session.Sql(
            "INSERT INTO taskswarm_blobs(run, name, sum, content) VALUES(@id, @name, @sum, @content)",
            ("id", id), ("name", name), ("sum", sum), ("content", content)).RunAsync();

    private static long LeaseUntil(Session session) =>
        Micros(session.Database.Options.Clock.GetUtcNow() + session.Database.Options.Lease);
}
