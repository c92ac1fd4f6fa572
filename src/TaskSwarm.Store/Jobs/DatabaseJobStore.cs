using System.Buffers.Binary;
using System.Data.Common;
using TaskSwarm.Store.Databases;
using TaskSwarm.Store.Tables;

namespace TaskSwarm.Store.Jobs;

/// <summary>One queue's access to the jobs in a database, whose schema must already be migrated.</summary>
/// <remarks>Each commit advances the store's sequence number by compare-and-swap. This fences off a former queue: once
/// it has missed a commit of its successor, it cannot write.</remarks>
internal sealed class DatabaseJobStore(Database database) : IJobStore
{
    private const string Sequence = "sequence";
    private const string Reading = "while jobs were read";
    private const string Writing = "while a job was written";
    private const string Records = "SELECT id, summary, input FROM taskswarm_jobs";
    private const int ResultsPerStatement = 200;

    /// <summary>The persistence id under which format 4 has the changes of all jobs.</summary>
    private const string Journal = "taskswarm:jobs";

    private long _sequence;

    /// <summary>The ids of the open jobs; none in a store that has not been migrated.</summary>
    public static async Task<List<string>> OpenIdsAsync(Session session) =>
        await session.Database.VersionAsync(session) < InputTable.FirstVersion
            ? []
            : await session.Sql("SELECT id FROM taskswarm_jobs WHERE is_open = 1").TextsAsync();

    public Task<List<JobRecord>> TakeOverAsync() => UseAsync(Reading, async session =>
    {
        // Read the sequence number first: if another queue commits between the two reads, this writer's next commit
        // fails.
        byte[]? found = await ClusterMetadataTable.FindAsync(session, Sequence);
        _sequence = found is null ? 0 : BinaryPrimitives.ReadInt64BigEndian(found);
        return await session.Sql($"{Records} WHERE is_open = 1 ORDER BY number").RowsAsync(RecordOf);
    });

    public Task SaveAsync(JobUpdate update) => CommitAsync(update.Results.Length, s => WriteAsync(s, update));

    public Task DeleteAsync(string job) => Task.Run(() => database.WatchAsync(Writing, async () =>
    {
        await database.DeleteAsync(Writing, session => CommitAsync(session, 0, async () =>
        {
            await OwnedRows.Results.DeleteAsync(session, job);
            await session.Sql("DELETE FROM taskswarm_jobs WHERE id = @job", ("job", job)).RunAsync();
            await InputTable.DeleteAsync(session, OwnerOf(job));
        }));
        return true;
    }));

    public Task<List<JobRecord>> ListAsync() =>
        UseAsync(Reading, session => session.Sql($"{Records} ORDER BY number").RowsAsync(RecordOf));

    public Task<JobRecord?> FindAsync(string job) =>
        UseAsync(Reading, session => session.Sql($"{Records} WHERE id = @job", ("job", job)).RowAsync(RecordOf));

    public Task<ReadOnlyMemory<byte>> InputAsync(string job) => VerifyAsync<ReadOnlyMemory<byte>>(job, async session =>
    {
        byte[]? stored = await session.Sql("SELECT input FROM taskswarm_jobs WHERE id = @job", ("job", job))
            .RowAsync(static r => r.Bytes(0));
        InputFingerprint stamp =
            InputFingerprint.In(Unseal(job, stored)) ?? throw new InvalidDataException("its input is missing");
        return await InputTable.ReadAsync(session, OwnerOf(job), stamp);
    });

    public Task<List<KeyValuePair<int, byte[]>>> ResultsAsync(string job, int skip, int most) =>
        VerifyAsync(job, session => session.Sql(
            "SELECT trial, content FROM taskswarm_results WHERE job = @job ORDER BY number LIMIT @most OFFSET @skip",
            ("job", job), ("most", most), ("skip", skip)).RowsAsync(row =>
            {
                int trial = row.GetInt32(0);
                byte[] result = Unseal($"{job} {trial}", row.Bytes(1))
                    ?? throw new InvalidDataException($"the result of trial {trial} differs from what was written");
                return KeyValuePair.Create(trial, result);
            }));

    /// <summary>The next job change that store format 4 has left in the journal; null if there is none.</summary>
    public Task<LegacyJobJournalEntry?> NextInJournalAsync(long after) => UseAsync(Reading, session => session.Sql(
        """
        SELECT sequence_number, created, message FROM taskswarm_journal
        WHERE persistence_id = @journal AND sequence_number > @after ORDER BY sequence_number LIMIT 1
        """,
        ("journal", Journal), ("after", after))
        .RowAsync(static r => new LegacyJobJournalEntry(r.GetInt64(0), r.GetInt64(1), r.Bytes(2))));

    /// <summary>Replaces a change in the journal by its update, in one commit.</summary>
    public Task MoveAsync(LegacyJobJournalEntry change, JobUpdate update) =>
        CommitAsync(update.Results.Length, async session =>
    {
        int removed = await session.Sql(
            "DELETE FROM taskswarm_journal WHERE persistence_id = @journal AND sequence_number = @sequence",
            ("journal", Journal), ("sequence", change.Sequence)).RunAsync();
        if (removed == 1)
        {
            await WriteAsync(session, update);
        }
    });

    /// <summary>The key of a job's input. The prefix keeps it apart from the input of its detached run, which has the
    /// same id; run ids have no colon.</summary>
    private static string OwnerOf(string job) => $"job:{job}";

    private static JobRecord RecordOf(DbDataReader row)
    {
        string job = row.GetString(0);
        var stamp = InputFingerprint.In(Unseal(job, row.GetValue(2) as byte[]));
        return new JobRecord(job, Unseal(job, row.GetValue(1) as byte[]), stamp?.Length ?? 0);
    }

    /// <summary>Compresses a value, and prepends a checksum that also covers the key of its row.</summary>
    private static byte[] Seal(string key, byte[] value)
    {
        byte[] stored = PayloadCompression.Pack(value, Checksum.Size);
        SumOf(key, stored).CopyTo(stored, 0);
        return stored;
    }

    /// <returns>Null if the value is missing or damaged.</returns>
    private static byte[]? Unseal(string key, byte[]? stored) =>
        stored?.Length > Checksum.Size && Checksum.Equal(SumOf(key, stored), stored.AsSpan(0, Checksum.Size))
            ? PayloadCompression.Unpack(stored.AsSpan(Checksum.Size))
            : null;

    private static byte[] SumOf(string key, byte[] stored) =>
        new Checksum("job-1").Add(key).Add(stored.AsSpan(Checksum.Size)).Finish();

    private static byte[] BytesOf(long sequence)
    {
        byte[] bytes = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(bytes, sequence);
        return bytes;
    }

    private async Task WriteAsync(Session session, JobUpdate update)
    {
        string job = update.Id;
        database.ReserveFor(update.Input.Length + update.Results.Sum(static result => (long)result.Value.Length));
        await session.Sql(
            """
            INSERT INTO taskswarm_jobs(id, number, is_open, summary, input)
            VALUES(@job, @number, @open, @summary, @input)
            ON CONFLICT(id) DO UPDATE SET is_open = excluded.is_open, summary = excluded.summary
            """,
            ("job", job), ("number", _sequence), ("open", update.IsOpen ? 1 : 0),
            ("summary", Seal(job, update.Summary)),
            ("input", update.Input.IsEmpty ? [] : Seal(job, InputFingerprint.Of(update.Input.Span).Pack()))).RunAsync();
        if (!update.Input.IsEmpty)
        {
            await InputTable.AddAsync(session, OwnerOf(job), update.Input);
        }

        foreach (int[] trials in update.Removed.Chunk(ResultsPerStatement))
        {
            await session.Sql(
                $"DELETE FROM taskswarm_results WHERE job = @job AND trial IN ({string.Join(", ", trials)})",
                ("job", job)).RunAsync();
        }

        long number = _sequence;
        foreach (KeyValuePair<int, byte[]>[] results in update.Results.Chunk(ResultsPerStatement))
        {
            var values = new List<(string, object?)> { ("job", job) };
            var rows = new List<string>();
            foreach ((int trial, byte[] result) in results)
            {
                values.Add(($"content{rows.Count}", Seal($"{job} {trial}", result)));
                rows.Add($"(@job, {trial}, {++number}, @content{rows.Count})");
            }

            await session.Sql(
                $"""
                INSERT INTO taskswarm_results(job, trial, number, content) VALUES {string.Join(", ", rows)}
                ON CONFLICT(job, trial) DO NOTHING
                """,
                [.. values]).RunAsync();
        }
    }

    private Task<long> CommitAsync(int results, Func<Session, Task> write) =>
        UseAsync(Writing, session => CommitAsync(session, results, () => write(session)));

    /// <summary>Commits a change. It uses one sequence number, plus one for each result to record the results' order.
    /// </summary>
    private async Task<long> CommitAsync(Session session, int results, Func<Task> write)
    {
        long next = _sequence + 1 + results;
        await using DbTransaction transaction = await session.BeginAsync();
        if (!await ClusterMetadataTable.TrySwapAsync(session, Sequence, BytesOf(_sequence), BytesOf(next)))
        {
            throw new StoreException("another node has changed the jobs since this one has read them");
        }

        await write();
        await transaction.CommitAsync(session.Cancellation);
        return _sequence = next;
    }

    private Task<T> VerifyAsync<T>(string job, Func<Session, Task<T>> read) => UseAsync(Reading, async session =>
    {
        try
        {
            return await read(session);
        }
        catch (Exception e) when (Columns.IsDamage(e))
        {
            bool isThere = await session.Sql("SELECT 1 FROM taskswarm_jobs WHERE id = @job", ("job", job))
                .NumberAsync() is not null;
            throw isThere
                ? new StoreCorruptException($"Job {job} in {database.Address} is damaged: {e.Message.TrimEnd('.')}.")
                : new StoreException($"Job {job} was deleted from {database.Address} while it was read.");
        }
    });

    /// <summary>Runs a request on another thread, since SQLite blocks the calling thread and the caller is an actor.
    /// </summary>
    private Task<T> UseAsync<T>(string during, Func<Session, Task<T>> request) =>
        Task.Run(() => database.ReadAsync(during, () => database.RequestAsync(during, request, default)));
}

/// <summary>A job change in the journal of store format 4. <paramref name="Ticks"/> is the time at which it was
/// written, in UTC.</summary>
internal sealed record LegacyJobJournalEntry(long Sequence, long Ticks, byte[] Content);
