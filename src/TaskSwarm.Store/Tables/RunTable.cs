using System.Buffers;
using System.Data.Common;
using TaskSwarm.Store.Databases;
using TaskSwarm.Store.Writing;

namespace TaskSwarm.Store.Tables;

/// <summary>Reads the table of runs, and verifies the checksums of every row.</summary>
internal static partial class RunTable
{
    public const string Description = "description";
    public const string Ending = "ending";

    private const string AllColumns = """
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

    public static async Task<RunRow?> GetAsync(Session session, string id)
    {
        RunRow? row = await session.Sql($"{await SelectAsync(session)} WHERE r.id = @id", ("id", id))
            .RowAsync(r => Read(session, r));
        return row is not null && session.Database.HasUncountedEpochs
            ? await EpochCountRepair.CorrectAsync(session, row)
            : row;
    }

    /// <exception cref="RunNotFoundException">There is no such run.</exception>
    public static async Task<RunRow> RequireAsync(Session session, string id) =>
        await GetAsync(session, id)
            ?? throw RunIdGenerator.NotFound(id, await IdsAsync(session, ""), session.Database.Address);

    /// <summary>Whether the run exists, even if it is damaged.</summary>
    public static async Task<bool> ExistsAsync(Session session, string id) =>
        await session.Sql("SELECT count(*) FROM taskswarm_runs WHERE id = @id", ("id", id)).NumberAsync() > 0;

    /// <summary>The run that an id, a unique prefix or <see cref="RunStore.Last"/> stands for.</summary>
    /// <exception cref="RunNotFoundException">No run matches, or more than one.</exception>
    public static async Task<string> ResolveAsync(Session session, string text)
    {
        List<string> ids = text.Length > 0 ? await IdsAsync(session, text) : [];
        if (ids.Count == 0 && text == RunStore.Last)
        {
            ids = await session.Sql("SELECT id FROM taskswarm_runs ORDER BY started_at DESC, id DESC LIMIT 1")
                .TextsAsync();
        }

        if (ids.Contains(text))
        {
            return text;
        }

        if (ids.Count == 1)
        {
            return ids[0];
        }

        if (ids.Count > 1)
        {
            throw RunIdGenerator.Ambiguous(text, ids, session.Database.Address);
        }

        throw RunIdGenerator.NotFound(text, await IdsAsync(session, ""), session.Database.Address);
    }

    /// <summary>All rows, unordered. Damaged rows are reported separately.</summary>
    public static async Task<RunListing> ListAsync(Session session)
    {
        try
        {
            if (!session.Database.HasUncountedEpochs)
            {
                return new(await session.Sql(await SelectAsync(session)).RowsAsync(r => Read(session, r).Record), []);
            }
        }
        catch (StoreCorruptException)
        {
            // With one query per run, a damaged row or page affects only its own runs.
        }

        var runs = new List<RunRecord>();
        var damaged = new List<DamagedRun>();
        foreach (string id in await IdsAsync(session, ""))
        {
            try
            {
                if (await GetAsync(session with { During = $"at run {id}" }, id) is RunRow row)
                {
                    runs.Add(row.Record);
                }
            }
            catch (StoreCorruptException e)
            {
                damaged.Add(new DamagedRun(id, e.Message));
            }
        }

        return new RunListing(runs, damaged);
    }

    /// <summary>Ids with a prefix, in order; all ids for an empty prefix.</summary>
    private static Task<List<string>> IdsAsync(Session session, string prefix) => session.Sql(
        "SELECT id FROM taskswarm_runs WHERE substr(id, 1, @length) = @prefix ORDER BY id",
        ("length", prefix.Length), ("prefix", prefix)).TextsAsync();

    /// <summary>A run's blob, verified; empty if there is none.</summary>
    public static async Task<ReadOnlyMemory<byte>> BlobAsync(Session session, string id, string name)
    {
        if (await PackedBlobAsync(session, id, name) is not byte[] content)
        {
            return default;
        }

        if (InputFingerprint.In(content) is InputFingerprint stamp)
        {
            return await session.VerifyAsync(id, $" in its {name}", () => InputTable.ReadAsync(session, id, stamp));
        }

        return await session.VerifyAsync(
            id, $" in its {name}",
            async () => LargeValueReference.In(content) is LargeValueReference pieces
                ? (await LargeValuePieceTable.ReadAsync(session, id, pieces)).ToArray()
                : PayloadCompression.Unpack(content));
    }

    /// <summary>A run's blob as it is stored, verified but not unpacked; null if there is none.</summary>
    public static async Task<byte[]?> PackedBlobAsync(Session session, string id, string name)
    {
        List<(byte[] Sum, byte[]? Content)> rows = await session.Sql(
            "SELECT sum, content FROM taskswarm_blobs WHERE run = @id AND name = @name", ("id", id), ("name", name))
            .RowsAsync(static r => (r.Bytes(0), r.GetValue(1) as byte[]));
        if (rows is not [var (sum, content)])
        {
            return null;
        }

        if (content is null || !Checksum.Equal(BlobSum(content), sum))
        {
            throw session.Damaged(id, $"its {name} differs from what was written");
        }

        return content;
    }

    public static byte[] BlobSum(byte[] content) => new Checksum("blob-1").Add(content).Finish();

    private static async Task<string> SelectAsync(Session session)
    {
        bool hasPieces = await session.Database.VersionAsync(session) >= LargeValuePieceTable.FirstVersion;
        return $"SELECT {AllColumns}, {(hasPieces ? PieceBytes : "0")} FROM taskswarm_runs r";
    }

    private static RunRow Read(Session session, DbDataReader reader)
    {
        string id = "?";
        try
        {
            id = reader.GetString(0);
            RunRow row = Take(reader, id, session.Database.Options.Clock.GetUtcNow());
            Check(session, row, reader.BytesOrNull(27), reader.BytesOrNull(28));
            return row;
        }
        catch (Exception e) when (Columns.IsDamage(e) || e is InvalidOperationException)
        {
            throw session.Damaged(id, $"its row cannot be read ({e.Message.TrimEnd('.')})");
        }
    }

    private static RunRow Take(DbDataReader reader, string id, DateTimeOffset now)
    {
        var stored = (RunState)reader.GetInt32(13);
        Owner? owner = reader.IsDBNull(16) ? null : new(reader.Bytes(16), reader.GetString(17), reader.GetString(18));
        bool alive = owner is not null && owner.IsAlive(Time(reader.GetInt64(19)) - now);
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
            Bytes = bytes + reader.Number(26) + reader.Number(29),
            EndedAt = reader.IsDBNull(20) ? null : Time(reader.GetInt64(20)),
            Digest = reader.GetString(21),
            Events = reader.GetInt64(22),
            SimulatedMicros = reader.GetInt64(23),
        };
        return new RunRow(
            record, reader.BytesOrNull(10) ?? [], reader.BytesOrNull(12) ?? [], reader.BytesOrNull(24) ?? [],
            reader.BytesOrNull(25), bytes, stored,
            alive ? $"process {owner!.Process.Split(':')[0]} on {owner.Machine.Split(' ')[0]}" : null);
    }

    private static void Check(Session session, RunRow row, byte[]? descriptionSum, byte[]? endingSum)
    {
        RunRecord record = row.Record;
        if (!Checksum.Equal(RunRow.ComputeGenesis(record, row.ParentSum, descriptionSum ?? []), row.Genesis))
        {
            throw session.Damaged(record.Id, "its initial metadata do not match their checksum");
        }

        // The columns of the ending are all null while the run is open, and all set once it is sealed.
        bool sound = row.StoredState == RunState.Running
            ? row.Seal is null && endingSum is null && row.HeadSum.Length == 0
                && record is { EndedAt: null, Digest: "", Events: 0, SimulatedMicros: 0 }
            : row.Seal is not null && Checksum.Equal(row.ComputeSeal(endingSum ?? []), row.Seal);
        if (!sound)
        {
            throw session.Damaged(record.Id, "its final metadata do not match their checksum");
        }
    }
}

/// <summary>A run's row with its checksums.</summary>
/// <param name="Record">The public part, without the blobs.</param>
/// <param name="ParentSum">Checksum of the parent's fork epoch or genesis; empty without parent.</param>
/// <param name="Genesis">Checksum of the run's initial properties; the first link of the chain of epochs.</param>
/// <param name="HeadSum">Checksum of the last epoch when the run was sealed.</param>
/// <param name="Seal">Checksum of the run's final properties, or null while the run is open.</param>
/// <param name="StoredBytes">Stored bytes without snapshots and pieces.</param>
/// <param name="StoredState">The state column.</param>
/// <param name="LiveOwner">The process and machine of the run's writer, for messages; null unless that writer appears
/// to be alive.</param>
internal sealed record RunRow(
    RunRecord Record,
    byte[] ParentSum,
    byte[] Genesis,
    byte[] HeadSum,
    byte[]? Seal,
    long StoredBytes,
    RunState StoredState,
    string? LiveOwner)
{
    public string Id => Record.Id;

    public long ForkEpoch => Record.ForkEpoch;

    /// <exception cref="RunOwnedException">A live writer owns the run.</exception>
    public void RequireUnowned(StoreAddress address)
    {
        if (LiveOwner is not null)
        {
            throw new RunOwnedException(
                $"Run {Id} in {address} is being written by {LiveOwner}. Wait until it ends, or stop it.");
        }
    }

    /// <exception cref="StoreCorruptException">The run was sealed with another last epoch.</exception>
    public void RequireEnd(Session session, ChecksumChainState head)
    {
        if (Seal is not null && !Checksum.Equal(head.Sum, HeadSum))
        {
            throw session.Damaged(Id, "it is not the epoch that the run ended with", $" at epoch {Record.Epochs}");
        }
    }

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
