using TaskSwarm.Store.Databases;
using TaskSwarm.Store.Tables;

namespace TaskSwarm.Store.Copying;

/// <summary>Writes the rows of one run into the target's transaction, and reports the size of each row.</summary>
/// <remarks>The triggers accept epochs only for an open run, and snapshots only from its owner, so the run's row gets
/// its final values last. It ends up without an owner, which would name the writer's machine and prevent a resume.
/// </remarks>
internal sealed class CopiedRowWriter(VerifiedRunRowKeys run, Session to, Action<int> written)
{
    private string Id => run.Row.Id;

    /// <summary>Adds a run that the target lacks.</summary>
    public async Task AddAsync()
    {
        RunRecord record = run.Row.Record;
        await to.Sql(
            """
            INSERT INTO taskswarm_runs(id, scenario, kind, strategy, seed, scenario_hash, version, keep, parent,
              fork_epoch, parent_sum, started_at, genesis, state, epochs, bytes, lease_until, digest, events,
              simulated, head_sum)
            VALUES(@id, @scenario, @kind, @strategy, @seed, @hash, @version, @keep, @parent, @fork, @parentSum,
              @started, @genesis, 0, @fork, 0, 0, '', 0, 0, @genesis)
            """,
            ("id", Id), ("scenario", record.Scenario), ("kind", record.Kind), ("strategy", record.Strategy),
            ("seed", unchecked((long)record.Seed)), ("hash", record.ScenarioHash), ("version", record.Version),
            ("keep", (int)record.Keep), ("parent", record.Parent), ("fork", record.ForkEpoch),
            ("parentSum", run.Row.ParentSum), ("started", RunTable.Micros(record.StartedAt)),
            ("genesis", run.Row.Genesis)).RunAsync();
        await FillAsync();
    }

    /// <summary>Replaces the target's earlier state of a run by the source's. The run's row is kept, since forks may
    /// refer to it.</summary>
    public async Task ReplaceAsync()
    {
        Statement clear = to.Sql(
            """
            UPDATE taskswarm_runs SET seal = NULL, epochs = fork_epoch WHERE id = @id;
            DELETE FROM taskswarm_blobs WHERE run = @id;
            DELETE FROM taskswarm_pieces WHERE run = @id;
            DELETE FROM taskswarm_snapshots WHERE persistence_id = @id;
            DELETE FROM taskswarm_journal WHERE persistence_id = @id
            """,
            ("id", Id));
        await (clear with { IsUnlimited = true }).RunAsync();
        await InputTable.DeleteAsync(to, Id);
        await FillAsync();
    }

    private async Task FillAsync()
    {
        foreach ((string id, ReadOnlyMemory<byte> layout) in run.Layouts)
        {
            await FieldLayoutTable.AddAsync(to, id, () => layout);
        }

        foreach (string name in run.Blobs)
        {
            await AddBlobAsync(name, await run.BlobAsync(name));
        }

        if (run.HasChunks)
        {
            ReadOnlyMemory<byte> input =
                await run.ReadAsync(from => RunTable.BlobAsync(from, Id, RunTable.Description));
            written((int)await InputTable.AddAsync(to, Id, input));
        }

        for (long sequence = 1; sequence <= run.LastSequence; sequence++)
        {
            await AddMessageAsync(sequence, await run.MessageAsync(sequence));
        }

        foreach (long sequence in run.Snapshots)
        {
            await AddSnapshotAsync(sequence, new SnapshotRecord(await run.SnapshotAsync(sequence)));
        }

        foreach (PieceKey key in run.Pieces)
        {
            await InsertAsync(
                "INSERT INTO taskswarm_pieces(run, id, number, content) VALUES(@run, @id, @number, @content)",
                await run.PieceAsync(key), ("id", key.Id), ("number", key.Number));
        }

        await CloseAsync(run.Row);
    }

    private Task AddBlobAsync(string name, byte[] content) => InsertAsync(
        "INSERT INTO taskswarm_blobs(run, name, sum, content) VALUES(@run, @name, @sum, @content)",
        content, ("name", name), ("sum", RunTable.BlobSum(content)));

    private Task AddMessageAsync(long sequence, byte[] message) => InsertAsync(
        """
        INSERT INTO taskswarm_journal(persistence_id, sequence_number, deleted, created, identifier, manifest, message)
        VALUES(@run, @sequence, FALSE, @created, @serializer, @manifest, @content)
        """,
        message, ("sequence", sequence), ("created", Database.Created), ("serializer", StoreSerializer.Id),
        ("manifest", StoreSerializer.IsState(message) ? StoreSerializer.State : EpochRecord.EpochFormat.Manifest));

    private Task AddSnapshotAsync(long sequence, SnapshotRecord snapshot) => InsertAsync(
        """
        UPDATE taskswarm_runs SET owner = @owner WHERE id = @run;
        INSERT INTO taskswarm_snapshots(persistence_id, sequence_number, created, manifest, serializer_id, snapshot)
        VALUES(@run, @sequence, @created, @manifest, @serializer, @content)
        """,
        snapshot.Bytes, ("owner", Convert.FromHexString(snapshot.Writer)), ("sequence", sequence),
        ("created", Database.Created), ("manifest", snapshot.Format.Manifest), ("serializer", StoreSerializer.Id));

    private async Task InsertAsync(string sql, byte[] content, params (string, object?)[] others)
    {
        await to.Sql(sql, [("run", Id), ("content", content), .. others]).RunAsync();
        written(content.Length);
    }

    private Task<int> CloseAsync(RunRow row) => to.Sql(
        """
        UPDATE taskswarm_runs SET state = @state, bytes = @bytes, owner = NULL, owner_machine = NULL,
          owner_process = NULL, lease_until = 0, ended_at = @ended, digest = @digest, events = @events,
          simulated = @simulated, head_sum = @head, seal = @seal
        WHERE id = @id
        """,
        ("state", (int)row.StoredState), ("bytes", row.StoredBytes),
        ("ended", row.Record.EndedAt is DateTimeOffset end ? RunTable.Micros(end) : null),
        ("digest", row.Record.Digest), ("events", row.Record.Events), ("simulated", row.Record.SimulatedMicros),
        ("head", row.HeadSum), ("seal", row.Seal), ("id", Id)).RunAsync();
}
