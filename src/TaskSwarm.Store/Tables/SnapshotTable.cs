using Akka.Actor;
using Akka.Persistence;
using TaskSwarm.Store.Databases;

namespace TaskSwarm.Store.Tables;

/// <summary>Lists snapshots by SQL, since the persistence plugin cannot, and loads them through the plugin.</summary>
internal static class SnapshotTable
{
    /// <summary>A run's own snapshots, newest first.</summary>
    public static Task<List<SnapshotPosition>> PlacesAsync(Session session, RunRow row) => session.Sql(
        $"""
        SELECT sequence_number, substr(snapshot, 1, {SnapshotRecord.SnapshotFormat.HeadSize})
        FROM taskswarm_snapshots WHERE persistence_id = @run ORDER BY sequence_number DESC
        """,
        ("run", row.Id)).RowsAsync(r => new SnapshotPosition(row, r.GetInt64(0), Until(r.GetValue(1) as byte[] ?? [])));

    /// <summary>A run's snapshots, newest first, and then those that it shares with each of its parents.</summary>
    public static async Task<List<SnapshotPosition>> AllPlacesAsync(Session session, string runId)
    {
        var places = new List<SnapshotPosition>();
        foreach (EpochRange range in Enumerable.Reverse(await EpochChainVerifier.RangesAsync(session, runId)))
        {
            places.AddRange((await PlacesAsync(session, range.Row)).Where(p => p.Epoch <= range.To));
        }

        return places;
    }

    /// <summary>The newest snapshot at or before a simulated time, in microseconds; null if there is none.</summary>
    public static async Task<SnapshotBlock?> LatestAsync(
        Session session, string runId, long? atOrBeforeMicros, bool skipCorrupt)
    {
        foreach (SnapshotPosition place in await AllPlacesAsync(session, runId))
        {
            try
            {
                if (!(place.UntilMicros > atOrBeforeMicros) && await OpenAsync(session, place) is SnapshotBlock found)
                {
                    return found;
                }
            }
            catch (StoreCorruptException) when (skipCorrupt)
            {
                // Resume from an older snapshot; it only takes longer.
            }
        }

        return null;
    }

    /// <summary>The snapshots between two simulated times, in microseconds, oldest first.</summary>
    public static async IAsyncEnumerable<SnapshotBlock> BetweenAsync(
        Session session, string runId, long fromMicros, long toMicros)
    {
        List<SnapshotPosition> places = await AllPlacesAsync(session, runId);
        foreach (SnapshotPosition place in Enumerable.Reverse(places).OrderBy(static p => p.Epoch)
            .Where(p => p.UntilMicros is null || (p.UntilMicros >= fromMicros && p.UntilMicros <= toMicros)))
        {
            if (await OpenAsync(session, place) is SnapshotBlock block)
            {
                yield return block;
            }
        }
    }

    /// <summary>Verifies the snapshots within a range of epochs.</summary>
    public static async Task CheckAsync(Session session, EpochRange range)
    {
        foreach (SnapshotPosition place in await PlacesAsync(session, range.Row))
        {
            if (place.Epoch > range.Row.Record.Epochs)
            {
                throw Damaged(session, place, "there is no such epoch");
            }

            if (place.Epoch <= range.To)
            {
                await OpenAsync(session, place, withContent: false);
            }
        }
    }

    /// <summary>Reads a snapshot and verifies it against its epoch's checksum; null if thinning has deleted it since it
    /// was listed. If <paramref name="withContent"/> is false, its pieces are verified but not returned.</summary>
    /// <exception cref="StoreCorruptException">The snapshot is damaged.</exception>
    public static async Task<SnapshotBlock?> OpenAsync(Session session, SnapshotPosition place, bool withContent = true)
    {
        byte[] sum = await EpochChainVerifier.SnapshotSumAsync(session, place.Run, place.Epoch);
        LargeValueReference? pieces = null;
        try
        {
            SnapshotBlock? block = await LoadAsync(session, place, sum);
            pieces = block?.Pieces;
            return pieces is null ? block : block! with
            {
                Content = await LargeValuePieceTable.ReadAsync(session, place.Run.Id, pieces, withContent),
                Pieces = null,
            };
        }
        catch (Exception e) when (Columns.IsDamage(e.GetBaseException()))
        {
            // The run's writer may have deleted the snapshot while its pieces were read.
            return pieces is null || Checksum.Equal((await LoadAsync(session, place, sum))?.Pieces?.Id, pieces.Id)
                ? throw Damaged(session, place, e.GetBaseException().Message)
                : null;
        }
    }

    private static Task<SnapshotBlock?> LoadAsync(Session session, SnapshotPosition place, byte[] epochSum) =>
        session.QueryAsync(async system =>
            await system.Snapshots.Ask(new LoadSnapshot(place.Run.Id, new(place.Sequence), place.Sequence)) switch
            {
                LoadSnapshotFailed failed => throw failed.Cause,
                LoadSnapshotResult { Snapshot: { } found } when found.Metadata.SequenceNr == place.Sequence =>
                    (found.Snapshot as SnapshotRecord)?.Open(epochSum) is { } block && block.Epoch == place.Epoch
                        ? block
                        : throw new InvalidDataException("it belongs to another epoch"),
                _ => null,
            });

    private static StoreCorruptException Damaged(Session session, SnapshotPosition place, string what) => new(
        $"The snapshot of run {place.Run.Id} in {session.Database.Address} after epoch {place.Epoch} is damaged: "
        + $"{what.TrimEnd('.')}.");

    private static long? Until(byte[] head) =>
        SnapshotRecord.SnapshotFormat.Begins(head) ? new SnapshotRecord(head).UntilMicros : null;
}

/// <summary>The position of a stored snapshot.</summary>
/// <param name="Run">The run that has saved it.</param>
/// <param name="Sequence">Its epoch, counted from that run's fork epoch.</param>
/// <param name="UntilMicros">Simulated time, not verified; null if the header cannot be read.</param>
internal sealed record SnapshotPosition(RunRow Run, long Sequence, long? UntilMicros)
{
    public long Epoch => Run.ForkEpoch + Sequence;
}
