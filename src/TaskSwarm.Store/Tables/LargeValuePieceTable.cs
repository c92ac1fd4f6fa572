using System.Buffers;
using System.Buffers.Binary;
using System.Security.Cryptography;
using TaskSwarm.Store.Databases;
using TaskSwarm.Store.Writing;

namespace TaskSwarm.Store.Tables;

/// <summary>The pieces of values that are too large for one row: neither database takes more than 1 GB in one.
/// </summary>
/// <remarks>
/// Pieces are committed one by one, before the row that refers to them, so that no statement takes long. A writer that
/// dies in between leaves pieces to which nothing refers; <see cref="UnusedAsync"/> finds them.
/// </remarks>
internal static class LargeValuePieceTable
{
    /// <summary>The schema version that added the table.</summary>
    public const int FirstVersion = 3;

    /// <summary>The maximum size in bytes of a row that holds a single <see cref="LargeValueReference"/>.</summary>
    private const int LongestReference = 512;

    /// <summary>The maximum size in bytes of a snapshot row that holds a <see cref="LargeValueReference"/> for each
    /// region.</summary>
    private const int LongestWithParts = 256 << 10;

    /// <summary>Adds a piece. Idempotent.</summary>
    /// <exception cref="StoreException">The run has no writer, or another writer than <paramref name="owner"/> if that
    /// is given.</exception>
    public static async Task<bool> AddAsync(
        Session session, string run, byte[]? owner, PieceKey key, byte[] content) => await session.Sql(
        """
        INSERT INTO taskswarm_pieces(run, id, number, content)
        SELECT r.id, @id, @number, @content FROM taskswarm_runs r
        WHERE r.id = @run AND r.owner = coalesce(@owner, r.owner)
        ON CONFLICT(run, id, number) DO UPDATE SET number = excluded.number
        """,
        ("id", key.Id), ("number", key.Number), ("content", content), ("run", run), ("owner", owner)).RunAsync() == 1
        ? true
        : throw await RunTable.LossAsync(session, run);

    /// <summary>Commits the pieces of a value, one by one.</summary>
    public static Task<LargeValueReference> WriteAsync(
        Database database, string run, byte[]? owner, ReadOnlySequence<byte> value, CancellationToken stop) =>
        LargeValueReference.WriteAsync(value, database.Options.PieceBytes, (key, piece) =>
            database.RetryAsync(Database.WhileWriting(run), session =>
            {
                database.ReserveFor(piece.Length);
                return AddAsync(session, run, owner, key, piece);
            }, stop));

    /// <summary>Reads and verifies a value. If <paramref name="withContent"/> is false, it only verifies, and returns
    /// no bytes.</summary>
    /// <exception cref="InvalidDataException">A piece is missing or damaged.</exception>
    public static async Task<ReadOnlySequence<byte>> ReadAsync(
        Session session, string run, LargeValueReference value, bool withContent = true)
    {
        Segment? first = null;
        Segment? last = null;
        for (LargeValueReference? list = value; list is not null; list = LargeValueReference.In(list.Following))
        {
            var sum = new Checksum(LargeValueReference.Purpose);
            for (int number = 0; number < list.Count; number++)
            {
                byte[] piece = await session.Sql(
                    "SELECT content FROM taskswarm_pieces WHERE run = @run AND id = @id AND number = @number",
                    ("run", run), ("id", list.Id), ("number", number)).RowAsync(static r => r.Bytes(0))
                    ?? throw new InvalidDataException($"piece {number + 1} of {list.Count} is missing");
                sum.Add(piece);
                last = withContent ? new Segment(PayloadCompression.Unpack(piece), last) : null;
                first ??= last;
            }

            if (!Checksum.Equal(sum.Finish(), list.Sum))
            {
                throw new InvalidDataException("the checksum of its pieces differs");
            }
        }

        return last is null ? ReadOnlySequence<byte>.Empty : new(first!, 0, last, last.Memory.Length);
    }

    public static async Task<List<PieceKey>> AllAsync(Session session, string run) =>
        await session.Database.VersionAsync(session) < FirstVersion ? [] : await session
            .Sql("SELECT id, number FROM taskswarm_pieces WHERE run = @run", ("run", run))
            .RowsAsync(static r => new PieceKey(r.Bytes(0), r.GetInt32(1)));

    /// <summary>The pieces of a run to which no committed row refers.</summary>
    public static async Task<List<PieceKey>> UnusedAsync(Session session, string run)
    {
        List<PieceKey> pieces = await AllAsync(session, run);
        List<byte[]> rows = pieces.Count == 0 ? [] : await session.Sql(
            $"""
            SELECT content FROM taskswarm_blobs WHERE run = @run AND length(content) <= {LongestReference}
            UNION ALL SELECT snapshot FROM taskswarm_snapshots
              WHERE persistence_id = @run AND length(snapshot) <= {LongestWithParts}
            UNION ALL SELECT message FROM taskswarm_journal
              WHERE persistence_id = @run AND length(message) <= {LongestReference}
            """,
            ("run", run)).RowsAsync(static r => r.Bytes(0));
        return pieces.FindAll(piece => !rows.Exists(piece.IsNamedBy));
    }

    /// <summary>Deletes a piece, but only if <paramref name="owner"/> still owns the run, since a successor's pieces
    /// look unused until all are written. The owner is null when the whole run is being deleted.</summary>
    public static Task<int> DeleteAsync(Session session, string run, Owner? owner, PieceKey key) =>
        session.Sql(
            "DELETE FROM taskswarm_pieces WHERE run = @run AND id = @id AND number = @number" + (owner is null
                ? ""
                : " AND EXISTS(SELECT 1 FROM taskswarm_runs r WHERE r.id = @run AND r.owner = @owner)"),
            ("run", run), ("id", key.Id), ("number", key.Number), ("owner", owner?.Token ?? [])).RunAsync();

    private sealed class Segment : ReadOnlySequenceSegment<byte>
    {
        public Segment(byte[] bytes, Segment? previous)
        {
            Memory = bytes;
            if (previous is not null)
            {
                RunningIndex = previous.RunningIndex + previous.Memory.Length;
                previous.Next = this;
            }
        }
    }
}

/// <summary>Identifies a piece by the id of its value and its index, from 0.</summary>
internal sealed record PieceKey(byte[] Id, int Number)
{
    public bool IsNamedBy(byte[] row) => row.AsSpan().IndexOf(Id) >= 0;
}

/// <summary>The reference that a row holds instead of a value that is stored in pieces.</summary>
/// <remarks>Layout: <see cref="Mark"/>, the count (4, little endian), the checksum (16), the id (16).</remarks>
/// <param name="Count">Number of pieces.</param>
/// <param name="Sum">Checksum of the pieces as stored, in order.</param>
/// <param name="Id">Random, so that writing a value again does not overwrite the stored pieces.</param>
internal sealed record LargeValueReference(int Count, byte[] Sum, byte[] Id)
{
    public const string Purpose = "pieces-1";

    /// <summary>The first byte. In other packed values that byte is the compression method.</summary>
    private const byte Mark = 2;
    private const int IdSize = 16;
    private const int SumOffset = 1 + sizeof(int);
    private const int IdOffset = SumOffset + Checksum.Size;
    private const int Size = IdOffset + IdSize;

    /// <summary>The packed references of further parts, whose bytes follow this value's.</summary>
    public byte[] Following { get; init; } = [];

    /// <summary>Cuts a value into pieces of a size, and compresses and stores each.</summary>
    public static async Task<LargeValueReference> WriteAsync(
        ReadOnlySequence<byte> value, int pieceBytes, Func<PieceKey, byte[], Task> add)
    {
        byte[] id = RandomNumberGenerator.GetBytes(IdSize);
        byte[] plain = GC.AllocateUninitializedArray<byte>((int)Math.Min(pieceBytes, value.Length));
        var sum = new Checksum(Purpose);
        int count = 0;
        while (!value.IsEmpty)
        {
            int length = (int)Math.Min(pieceBytes, value.Length);
            value.Slice(0, length).CopyTo(plain);
            value = value.Slice(length);
            byte[] piece = PayloadCompression.Pack(plain.AsSpan(0, length), 0);
            sum.Add(piece);
            await add(new PieceKey(id, count++), piece);
        }

        return new LargeValueReference(count, sum.Finish(), id);
    }

    /// <summary>Parses a packed value as a reference to pieces; null if it is not one.</summary>
    public static LargeValueReference? In(ReadOnlySpan<byte> packed) => packed.Length >= Size && packed[0] == Mark
        ? new(BinaryPrimitives.ReadInt32LittleEndian(packed[1..]), packed[SumOffset..IdOffset].ToArray(),
            packed[IdOffset..Size].ToArray())
        {
            Following = packed[Size..].ToArray(),
        }
        : null;

    /// <summary>The list as a packed value, after <c>offset</c> free bytes.</summary>
    public byte[] Pack(int offset)
    {
        byte[] packed = [.. new byte[offset], Mark, 0, 0, 0, 0, .. Sum, .. Id, .. Following];
        BinaryPrimitives.WriteInt32LittleEndian(packed.AsSpan(offset + 1), Count);
        return packed;
    }
}
