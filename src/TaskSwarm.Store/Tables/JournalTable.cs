using System.Data.Common;
using System.Globalization;
using System.Runtime.InteropServices;
using TaskSwarm.Store.Databases;
using TaskSwarm.Store.Writing;

namespace TaskSwarm.Store.Tables;

/// <summary>The journal of Akka.Persistence.Sql by plain SQL, without starting an actor. The plugin can read what is
/// written here.</summary>
internal sealed class JournalTable(Database database)
{
    /// <summary>Adds an epoch: one statement, and so one commit.</summary>
    /// <param name="connection">An open connection.</param>
    /// <param name="run">The run.</param>
    /// <param name="sequence">The next sequence number in this run's own journal.</param>
    /// <param name="record">The epoch.</param>
    /// <param name="cancellation">Cancels the writing.</param>
    public static Task<int> AddAsync(
        DbConnection connection, string run, long sequence, EpochRecord record, CancellationToken cancellation) =>
        connection.Command(
            """
            INSERT INTO taskswarm_journal(
              persistence_id, sequence_number, deleted, created, tags, identifier, manifest, message)
            VALUES(@run, @number, FALSE, @created, @tags, @serializer, @manifest, @message)
            """,
            ("run", run), ("number", sequence), ("created", Database.Created), ("tags", ""),
            ("serializer", StoreSerializer.Id), ("manifest", EpochRecord.EpochFormat.Manifest),
            ("message", BytesOf(record.Bytes))).RunAsync(cancellation);

    /// <summary>The record's array, copied only if the record is a slice of it.</summary>
    private static byte[] BytesOf(ReadOnlyMemory<byte> record) =>
        MemoryMarshal.TryGetArray(record, out ArraySegment<byte> part) && part.Count == part.Array!.Length
            ? part.Array
            : record.ToArray();

    /// <summary>The header of an epoch's record, not verified; null if the epoch is missing.</summary>
    /// <param name="connection">An open connection.</param>
    /// <param name="run">The run.</param>
    /// <param name="sequence">Its sequence number in this run's own journal, from 1.</param>
    /// <param name="cancellation">Cancels the reading.</param>
    public async Task<EpochRecord?> HeadAsync(
        DbConnection connection, string run, long sequence, CancellationToken cancellation)
    {
        int size = EpochRecord.EpochFormat.HeadSize + StoredRecord.LongestDigest;
        await using DbCommand command = connection.Command(
            $"""
            SELECT {database.FirstBytes("message", size)} FROM taskswarm_journal
            WHERE persistence_id = @run AND sequence_number = @sequence
            """,
            ("run", run), ("sequence", sequence));
        await using DbDataReader reader = await command.ExecuteReaderAsync(cancellation);
        if (!await reader.ReadAsync(cancellation))
        {
            return null;
        }

        try
        {
            return new EpochRecord(reader.Bytes(0));
        }
        catch (Exception e) when (e is InvalidDataException or InvalidCastException)
        {
            throw Corrupt(run, sequence, e.Message);
        }
    }

    /// <summary>One page of epochs in order; at least one, even if it exceeds the page size.</summary>
    public async Task<List<EpochRecord>> PageAsync(
        DbConnection connection, string run, long from, long to, CancellationToken cancellation)
    {
        int rows = from == to ? 1 : await RowsOfPageAsync(connection, run, from, to, cancellation);
        var page = new List<EpochRecord>();
        await using DbCommand command = connection.Command(
            """
            SELECT sequence_number, deleted, created, tags, identifier, manifest, message FROM taskswarm_journal
            WHERE persistence_id = @run AND sequence_number >= @from AND sequence_number <= @to
            ORDER BY sequence_number LIMIT @most
            """,
            ("run", run), ("from", from), ("to", to), ("most", rows));
        await using DbDataReader reader =
            await command.ExecuteReaderAsync(System.Data.CommandBehavior.SequentialAccess, cancellation);
        while (await reader.ReadAsync(cancellation))
        {
            page.Add(Read(reader, run, from + page.Count));
        }

        return page;
    }

    /// <summary>The number of a run's rows, and the highest sequence number.</summary>
    public static async Task<(long Count, long Highest)> ExtentAsync(
        DbConnection connection, string run, CancellationToken cancellation) => (await connection.Command(
            "SELECT count(*), coalesce(max(sequence_number), 0) FROM taskswarm_journal WHERE persistence_id = @run",
            ("run", run)).RowsAsync(static r => (r.GetInt64(0), r.GetInt64(1)), cancellation))[0];

    public StoreCorruptException Corrupt(string run, long sequence, string what) => new(string.Create(
        CultureInfo.InvariantCulture,
        $"Run {run} in {database.Address} is damaged at row {sequence}: {what.TrimEnd('.')}."));

    /// <summary>Asked beforehand: a server sends all rows of a query, and to cancel one costs a new connection.
    /// </summary>
    private static async Task<int> RowsOfPageAsync(
        DbConnection connection, string run, long from, long to, CancellationToken cancellation)
    {
        const int MostRows = 64;
        const long MostBytes = 8 << 20;
        List<long> sizes = await connection.Command(
            """
            SELECT coalesce(length(message), 0) FROM taskswarm_journal
            WHERE persistence_id = @run AND sequence_number >= @from AND sequence_number <= @to
            ORDER BY sequence_number LIMIT @most
            """,
            ("run", run), ("from", from), ("to", to), ("most", MostRows))
            .RowsAsync(static r => r.GetInt64(0), cancellation);
        int rows = 0;
        for (long bytes = 0; rows < sizes.Count && bytes < MostBytes; rows++)
        {
            bytes += sizes[rows];
        }

        return rows;
    }

    private EpochRecord Read(DbDataReader reader, string run, long expected)
    {
        try
        {
            long sequence = reader.GetInt64(0);
            if (sequence != expected)
            {
                throw new InvalidDataException(string.Create(
                    CultureInfo.InvariantCulture, $"the row is missing, the next is {sequence}"));
            }

            bool deleted = Convert.ToInt64(reader.GetValue(1), CultureInfo.InvariantCulture) != 0;
            long created = reader.GetInt64(2);
            bool tagged = !reader.IsDBNull(3) && reader.GetString(3).Length > 0;
            int serializer = reader.GetInt32(4);
            string manifest = reader.GetString(5);
            if (deleted || created != Database.Created || tagged || serializer != StoreSerializer.Id
                || manifest != EpochRecord.EpochFormat.Manifest)
            {
                throw new InvalidDataException("a column beside the epoch differs from what was written");
            }

            return new EpochRecord(reader.Bytes(6));
        }
        catch (Exception e) when (e is InvalidDataException or InvalidCastException or FormatException
            or OverflowException or ArgumentException)
        {
            throw Corrupt(run, expected, e.Message);
        }
    }
}

/// <summary>Reads the rows of the snapshot store, without starting an actor.</summary>
internal sealed class SnapshotTable(Database database)
{
    /// <summary>The position of a stored snapshot.</summary>
    /// <param name="Sequence">Sequence number in the run's own journal.</param>
    /// <param name="UntilMicros">Simulated time, not verified; null if the header cannot be read.</param>
    public sealed record Place(long Sequence, long? UntilMicros);

    /// <summary>All snapshots of a run, newest first.</summary>
    public Task<List<Place>> PlacesAsync(DbConnection connection, string run, CancellationToken cancellation) =>
        connection.Command(
            $"""
            SELECT sequence_number, {database.FirstBytes("snapshot", SnapshotRecord.SnapshotFormat.HeadSize)}
            FROM taskswarm_snapshots WHERE persistence_id = @run ORDER BY sequence_number DESC
            """,
            ("run", run)).RowsAsync(
            static r => new Place(r.GetInt64(0), Until(r.GetValue(1) as byte[] ?? [])), cancellation);

    /// <summary>Reads a snapshot and verifies it against its epoch's checksum; null if thinning has deleted it since it
    /// was listed.</summary>
    /// <param name="connection">An open connection.</param>
    /// <param name="run">The run.</param>
    /// <param name="sequence">The snapshot's sequence number in the run's own journal.</param>
    /// <param name="epoch">Its epoch, with that epoch's checksum.</param>
    /// <param name="withContent">False if it is only to be verified: then its pieces are not kept.</param>
    /// <param name="cancellation">Cancels the reading.</param>
    /// <exception cref="StoreCorruptException">The snapshot is damaged.</exception>
    public async Task<SnapshotBlock?> OpenAsync(
        DbConnection connection, string run, long sequence, (long Number, byte[] Sum) epoch, bool withContent,
        CancellationToken cancellation)
    {
        SnapshotBlock? block = await RowAsync(connection, run, sequence, epoch.Number, epoch.Sum, cancellation);
        if (block?.Pieces is not PieceList pieces)
        {
            return block;
        }

        try
        {
            if (!withContent)
            {
                await PieceTable.CheckAsync(connection, run, pieces, cancellation);
                return block;
            }

            return block with
            {
                Content = await PieceTable.ReadAsync(connection, run, pieces, cancellation),
                Pieces = null,
            };
        }
        catch (InvalidDataException e)
        {
            // The run's writer may have deleted the snapshot while its pieces were read.
            SnapshotBlock? now = await RowAsync(connection, run, sequence, epoch.Number, epoch.Sum, cancellation);
            return pieces.Id.AsSpan().SequenceEqual(now?.Pieces?.Id)
                ? throw Corrupt(run, epoch.Number, e.Message)
                : null;
        }
    }

    private async Task<SnapshotBlock?> RowAsync(
        DbConnection connection, string run, long sequence, long epoch, byte[] epochSum, CancellationToken cancellation)
    {
        await using DbCommand command = connection.Command(
            """
            SELECT serializer_id, manifest, created, snapshot FROM taskswarm_snapshots
            WHERE persistence_id = @run AND sequence_number = @sequence
            """,
            ("run", run), ("sequence", sequence));
        await using DbDataReader reader = await command.ExecuteReaderAsync(cancellation);
        try
        {
            if (!await reader.ReadAsync(cancellation))
            {
                return null;
            }

            if (reader.GetInt32(0) != StoreSerializer.Id
                || reader.GetString(1) != SnapshotRecord.SnapshotFormat.Manifest
                || reader.GetInt64(2) != Database.Created)
            {
                throw new InvalidDataException("a column beside it differs from what was written");
            }

            SnapshotBlock block = new SnapshotRecord(reader.Bytes(3)).Open(epochSum);
            return block.Epoch == epoch ? block : throw new InvalidDataException("it is of another epoch");
        }
        catch (Exception e) when (e is InvalidDataException or InvalidCastException or FormatException
            or OverflowException or ArgumentException)
        {
            throw Corrupt(run, epoch, e.Message);
        }
    }

    public StoreCorruptException Corrupt(string run, long epoch, string what) => new(string.Create(
        CultureInfo.InvariantCulture,
        $"The snapshot of run {run} in {database.Address} after epoch {epoch} is damaged: {what.TrimEnd('.')}."));

    private static long? Until(byte[] head)
    {
        try
        {
            return new SnapshotRecord(head).UntilMicros;
        }
        catch (InvalidDataException)
        {
            return null;
        }
    }
}
