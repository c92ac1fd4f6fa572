using System.Buffers;
using System.Data.Common;
using System.Globalization;
using TaskSwarm.Store.Databases;
using TaskSwarm.Store.Writing;

namespace TaskSwarm.Store.Tables;

/// <summary>Reads the table of runs, and verifies the checksums of every row.</summary>
internal sealed partial class RunTable(Database database)
{
    public const string Description = "description";
    public const string Ending = "ending";

    private const string Columns = """
        r.id, r.scenario, r.kind, r.strategy, r.seed, r.scenario_hash, r.version, r.keep, r.parent, r.fork_epoch,
        r.parent_sum, r.started_at, r.genesis, r.state, r.epochs, r.bytes, r.owner, r.owner_machine, r.owner_process,
        r.lease_until, r.ended_at, r.digest, r.events, r.simulated, r.head_sum, r.seal,
        (SELECT coalesce(sum(length(s.snapshot)), 0) FROM taskswarm_snapshots s WHERE s.persistence_id = r.id),
        (SELECT b.sum FROM taskswarm_blobs b WHERE b.run = r.id AND b.name = 'description'),
        (SELECT b.sum FROM taskswarm_blobs b WHERE b.run = r.id AND b.name = 'ending')
        """;

    private const string PieceBytes =
        "(SELECT coalesce(sum(length(p.content)), 0) FROM taskswarm_pieces p WHERE p.run = r.id)";

    /// <summary>Microseconds since 1970, UTC.</summary>
    public static long Micros(DateTimeOffset time) =>
        (time - DateTimeOffset.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond;

    public static DateTimeOffset Time(long micros) =>
        DateTimeOffset.UnixEpoch.AddTicks(checked(micros * TimeSpan.TicksPerMicrosecond));

    public async Task<RunRow?> GetAsync(DbConnection connection, string id, CancellationToken cancellation) =>
        (await connection.Command($"{await SelectAsync(connection, cancellation)} WHERE r.id = @id", ("id", id))
            .RowsAsync(Read, cancellation)).SingleOrDefault();

    /// <summary>All rows, unordered. Damaged rows are reported separately.</summary>
    public async Task<RunListing> ListAsync(DbConnection connection, CancellationToken cancellation)
    {
        var damaged = new List<DamagedRun>();
        string select = await SelectAsync(connection, cancellation);
        List<RunRecord?> runs = await connection.Command(select).RowsAsync(reader =>
        {
            try
            {
                return Read(reader).Record;
            }
            catch (StoreCorruptException e)
            {
                damaged.Add(new DamagedRun(reader.GetString(0), e.Message));
                return null;
            }
        }, cancellation);
        return new RunListing([.. runs.OfType<RunRecord>()], damaged);
    }

    /// <summary>The same, with one query per run: a malformed page then affects only its own runs.</summary>
    public async Task<RunListing> ListOneByOneAsync(DbConnection connection, CancellationToken cancellation)
    {
        var runs = new List<RunRecord>();
        var damaged = new List<DamagedRun>();
        foreach (string id in await IdsAsync(connection, "", cancellation))
        {
            try
            {
                if (await GetAsync(connection, id, cancellation) is RunRow row)
                {
                    runs.Add(row.Record);
                }
            }
            catch (Exception e) when (e is StoreCorruptException
                || (e is DbException && database.Explain(e).Kind == DatabaseErrorKind.Corrupt))
            {
                damaged.Add(new DamagedRun(id, database.Translate(e, $"at run {id}").Message));
            }
        }

        return new RunListing(runs, damaged);
    }

    /// <summary>Ids with a prefix, in order; all ids for an empty prefix.</summary>
    public static Task<List<string>> IdsAsync(
        DbConnection connection, string prefix, CancellationToken cancellation) => connection.Command(
        "SELECT id FROM taskswarm_runs WHERE substr(id, 1, @length) = @prefix ORDER BY id",
        ("length", prefix.Length), ("prefix", prefix)).TextsAsync(cancellation);

    /// <summary>The id of the run that was started last, if any.</summary>
    public static Task<List<string>> LastIdAsync(DbConnection connection, CancellationToken cancellation) =>
        connection.Command("SELECT id FROM taskswarm_runs ORDER BY started_at DESC, id DESC LIMIT 1")
            .TextsAsync(cancellation);

    /// <summary>A run's blob, verified; empty if there is none.</summary>
    public async Task<ReadOnlyMemory<byte>> BlobAsync(
        DbConnection connection, string id, string name, CancellationToken cancellation)
    {
        List<(byte[] Sum, byte[]? Content)> rows = await connection.Command(
            "SELECT sum, content FROM taskswarm_blobs WHERE run = @id AND name = @name", ("id", id), ("name", name))
            .RowsAsync(static r => (r.Bytes(0), r.GetValue(1) as byte[]), cancellation);
        if (rows is not [var (sum, content)])
        {
            return default;
        }

        if (content is null || !Checksum.Equal(BlobSum(content), sum))
        {
            throw Corrupt(id, $"its {name} differs from what was written");
        }

        try
        {
            return PieceList.In(content) is PieceList pieces
                ? (await PieceTable.ReadAsync(connection, id, pieces, cancellation)).ToArray()
                : Packing.Unpack(content);
        }
        catch (InvalidDataException e)
        {
            throw Corrupt(id, $"its {name} differs from what was written ({e.Message})");
        }
    }

    public static byte[] BlobSum(byte[] content) => new Checksum("blob-1").Add(content).Finish();

    public StoreCorruptException Corrupt(string run, string what) =>
        new($"Run {run} in {database.Address} is damaged: {what}.");

    private async Task<string> SelectAsync(DbConnection connection, CancellationToken cancellation)
    {
        bool hasPieces = await database.VersionAsync(connection, cancellation) >= PieceTable.FirstVersion;
        return $"SELECT {Columns}, {(hasPieces ? PieceBytes : "0")} FROM taskswarm_runs r";
    }

    private RunRow Read(DbDataReader reader)
    {
        string id = "?";
        try
        {
            id = reader.GetString(0);
            RunRow row = Take(reader, id);
            Check(row, Bytes(reader, 27), Bytes(reader, 28));
            return row;
        }
        catch (Exception e) when (e is FormatException or InvalidCastException or OverflowException
            or ArgumentException or InvalidOperationException or InvalidDataException)
        {
            throw Corrupt(id, $"its row cannot be read ({e.Message.TrimEnd('.')})");
        }
    }

    private RunRow Take(DbDataReader reader, string id)
    {
        var stored = (RunState)reader.GetInt32(13);
        bool owned = !reader.IsDBNull(16);
        string machine = owned ? reader.GetString(17) : "";
        string process = owned ? reader.GetString(18) : "";
        DateTimeOffset now = database.Options.Clock.GetUtcNow();
        bool alive = owned && Owner.IsAlive(Bytes(reader, 16)!, machine, process, Time(reader.GetInt64(19)) - now);
        long bytes = reader.GetInt64(15);
        var record = new RunRecord
        {
            Id = id,
            Scenario = reader.GetString(1),
            Kind = reader.GetString(2),
            Strategy = reader.GetString(3),
            Seed = unchecked((ulong)reader.GetInt64(4)),
            ScenarioHash = reader.GetString(5),
            Version = reader.GetString(6),
            Keep = (RunKeep)reader.GetInt32(7),
            Parent = reader.IsDBNull(8) ? null : reader.GetString(8),
            ForkEpoch = reader.GetInt64(9),
            StartedAt = Time(reader.GetInt64(11)),
            State = stored == RunState.Running && !alive ? RunState.Interrupted : stored,
            Epochs = reader.GetInt64(14),
            Bytes = bytes + Convert.ToInt64(reader.GetValue(26), CultureInfo.InvariantCulture)
                + Convert.ToInt64(reader.GetValue(29), CultureInfo.InvariantCulture),
            EndedAt = reader.IsDBNull(20) ? null : Time(reader.GetInt64(20)),
            Digest = reader.GetString(21),
            Events = reader.GetInt64(22),
            SimulatedMicros = reader.GetInt64(23),
        };
        return new RunRow(
            record, Bytes(reader, 10) ?? [], Bytes(reader, 12) ?? [], Bytes(reader, 24) ?? [], Bytes(reader, 25), bytes,
            stored, owned, alive, $"process {process.Split(':')[0]} on {machine.Split(' ')[0]}");
    }

    private void Check(RunRow row, byte[]? descriptionSum, byte[]? endingSum)
    {
        RunRecord record = row.Record;
        if (!Checksum.Equal(row.ComputeGenesis(descriptionSum ?? []), row.Genesis))
        {
            throw Corrupt(record.Id, "what was known at its start differs from what was written");
        }

        // The columns of the ending are all null while the run is open, and all set once it is sealed.
        bool sound = row.StoredState == RunState.Running
            ? row.Seal is null && endingSum is null && row.HeadSum.Length == 0
                && record is { EndedAt: null, Digest: "", Events: 0, SimulatedMicros: 0 }
            : row.Seal is not null && Checksum.Equal(row.ComputeSeal(endingSum ?? []), row.Seal);
        if (!sound)
        {
            throw Corrupt(record.Id, "what was known at its end differs from what was written");
        }
    }

    private static byte[]? Bytes(DbDataReader reader, int column) =>
        reader.IsDBNull(column) ? null : reader.Bytes(column);
}

/// <summary>A run's row with its checksums.</summary>
/// <param name="Record">The public part, without the blobs.</param>
/// <param name="ParentSum">Checksum of the parent's fork epoch or genesis; empty without parent.</param>
/// <param name="Genesis">Checksum of the run's initial properties; the first link of the chain of epochs.</param>
/// <param name="HeadSum">Checksum of the last epoch when the run was sealed.</param>
/// <param name="Seal">Checksum of the run's final properties, or null while the run is open.</param>
/// <param name="StoredBytes">Stored bytes without snapshots and pieces.</param>
/// <param name="StoredState">The state column.</param>
/// <param name="HasOwner">Whether a writer owns the run.</param>
/// <param name="OwnerAlive">Whether that writer appears to be alive.</param>
/// <param name="OwnerName">That writer's machine and process, for messages.</param>
internal sealed record RunRow(
    RunRecord Record,
    byte[] ParentSum,
    byte[] Genesis,
    byte[] HeadSum,
    byte[]? Seal,
    long StoredBytes,
    RunState StoredState,
    bool HasOwner,
    bool OwnerAlive,
    string OwnerName)
{
    /// <summary>Computes the expected value of <see cref="Genesis"/>.</summary>
    public byte[] ComputeGenesis(byte[] descriptionSum) => ComputeGenesis(Record, ParentSum, descriptionSum);

    public static byte[] ComputeGenesis(RunRecord record, byte[] parentSum, byte[] descriptionSum) =>
        new Checksum("run-1")
            .Add(record.Id)
            .Add(record.Scenario)
            .Add(record.Kind)
            .Add(record.Strategy)
            .Add(unchecked((long)record.Seed))
            .Add(record.ScenarioHash)
            .Add(record.Version)
            .Add((long)record.Keep)
            .Add(record.Parent ?? "")
            .Add(record.Parent is null ? 0 : 1)
            .Add(record.ForkEpoch)
            .Add(parentSum)
            .Add(RunTable.Micros(record.StartedAt))
            .Add(descriptionSum)
            .Finish();

    /// <summary>Computes the expected value of <see cref="Seal"/>.</summary>
    public byte[] ComputeSeal(byte[] endingSum) => new Checksum("seal-1")
        .Add(Genesis)
        .Add(HeadSum)
        .Add((long)StoredState)
        .Add(Record.Epochs)
        .Add(StoredBytes)
        .Add(Record.Digest)
        .Add(Record.Events)
        .Add(Record.SimulatedMicros)
        .Add(RunTable.Micros(Record.EndedAt ?? default))
        .Add(endingSum)
        .Finish();
}
