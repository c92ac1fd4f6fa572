using System.Data;
using TaskSwarm.Store.Writing;

namespace TaskSwarm.Store.Tables;

/// <summary>The journal of Akka.Persistence.Sql by plain SQL, without starting an actor. The plugin can read what is
/// written here. Sequence numbers begin with 1 in each run, also in a fork.</summary>
internal static class JournalTable
{
    private const string Range = """
        FROM taskswarm_journal WHERE persistence_id = @run AND sequence_number >= @from AND sequence_number <= @to
        ORDER BY sequence_number LIMIT @most
        """;

    /// <summary>Adds an epoch: one statement, and so one commit.</summary>
    public static Task<int> AddAsync(Session session, string run, long sequence, EpochRecord record) => session.Sql(
        """
        INSERT INTO taskswarm_journal(
          persistence_id, sequence_number, deleted, created, tags, identifier, manifest, message)
        VALUES(@run, @number, FALSE, @created, @tags, @serializer, @manifest, @message)
        """,
        ("run", run), ("number", sequence), ("created", Database.Created), ("tags", ""),
        ("serializer", StoreSerializer.Id), ("manifest", EpochRecord.EpochFormat.Manifest),
        ("message", record.Bytes)).RunAsync();

    /// <summary>The header of an epoch's record, not verified; null if the epoch is missing.</summary>
    public static Task<EpochRecord?> HeadAsync(Session session, string run, long sequence) => session.Sql(
        $"""
        SELECT substr(message, 1, {EpochRecord.EpochFormat.HeadSize + StoredRecord.LongestDigest})
        FROM taskswarm_journal WHERE persistence_id = @run AND sequence_number = @sequence
        """,
        ("run", run), ("sequence", sequence))
        .RowAsync(reader => Guard(session, run, sequence, () => new EpochRecord(reader.Bytes(0))));

    /// <summary>One page of epochs in order; at least one, even if it exceeds the page size.</summary>
    public static async Task<List<EpochRecord>> PageAsync(Session session, string run, long from, long to)
    {
        int rows = from == to ? 1 : await RowsOfPageAsync(session, run, from, to);
        Statement page = session.Sql(
            $"SELECT sequence_number, deleted, created, tags, identifier, manifest, message {Range}",
            ("run", run), ("from", from), ("to", to), ("most", rows));
        long next = from;
        return await (page with { Behavior = CommandBehavior.SequentialAccess })
            .RowsAsync(reader => Guard(session, run, next, () => Read(reader, next++)));
    }

    /// <summary>The number of a run's rows, and the highest sequence number.</summary>
    public static async Task<(long Count, long Highest)> ExtentAsync(Session session, string run) => (await session.Sql(
        "SELECT count(*), coalesce(max(sequence_number), 0) FROM taskswarm_journal WHERE persistence_id = @run",
        ("run", run)).RowsAsync(static r => (r.GetInt64(0), r.GetInt64(1))))[0];

    /// <summary>Asked beforehand: a server sends all rows of a query, and to cancel one costs a new connection.
    /// </summary>
    private static async Task<int> RowsOfPageAsync(Session session, string run, long from, long to)
    {
        const int MaxRows = 64;
        const long MaxBytes = 8 << 20;
        List<long> sizes = await session.Sql(
            $"SELECT coalesce(length(message), 0) {Range}",
            ("run", run), ("from", from), ("to", to), ("most", MaxRows)).RowsAsync(static r => r.GetInt64(0));
        int rows = 0;
        for (long bytes = 0; rows < sizes.Count && bytes < MaxBytes; rows++)
        {
            bytes += sizes[rows];
        }

        return rows;
    }

    private static EpochRecord Read(DbDataReader reader, long expected)
    {
        long sequence = reader.GetInt64(0);
        if (sequence != expected)
        {
            throw new InvalidDataException($"the row is missing, the next is {sequence}");
        }

        bool deleted = reader.Number(1) != 0;
        long created = reader.GetInt64(2);
        bool tagged = !reader.IsDBNull(3) && reader.GetString(3).Length > 0;
        return deleted || created != Database.Created || tagged || reader.GetInt32(4) != StoreSerializer.Id
            || reader.GetString(5) != EpochRecord.EpochFormat.Manifest
            ? throw new InvalidDataException("a column beside the epoch differs from what was written")
            : new EpochRecord(reader.Bytes(6));
    }

    private static EpochRecord Guard(Session session, string run, long sequence, Func<EpochRecord> read)
    {
        try
        {
            return read();
        }
        catch (Exception e) when (Columns.IsDamage(e))
        {
            throw session.Damaged(run, e.Message, $" at row {sequence}");
        }
    }
}
