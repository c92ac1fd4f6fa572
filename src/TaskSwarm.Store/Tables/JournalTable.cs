using TaskSwarm.Store.Databases;
using TaskSwarm.Store.Writing;

namespace TaskSwarm.Store.Tables;

/// <summary>What the catalogue looks up in the journal. Sequence numbers begin with 1 in each run, also in a fork, and
/// run ahead of its epochs by one for each writer that has taken over.</summary>
internal static class JournalTable
{
    /// <summary>One of a run's own epochs, not verified, after a sequence number.</summary>
    public static Task<EpochRow> FindAsync(Session session, RunRow row, long epoch, long after = 0) =>
        session.VerifyAsync(row.Id, $" at epoch {epoch}", async () =>
        {
            // It would have this sequence number if the run had had a single writer.
            EpochRow? found = await FirstEpochFromAsync(session, row.Id, Math.Max(epoch - row.ForkEpoch, after + 1));
            while (found is not null && found.Record.Epoch < epoch)
            {
                found = await FirstEpochFromAsync(session, row.Id, found.Sequence + 1);
            }

            return found?.Record.Epoch == epoch ? found : throw new InvalidDataException("the row is missing");
        });

    /// <summary>The run of an epoch. It scans the journal; the length spares reading most rows.</summary>
    public static async Task<string> RunOfAsync(Session session, EpochRecord record) => await session.Sql(
        "SELECT persistence_id FROM taskswarm_journal WHERE length(message) = @length AND message = @bytes LIMIT 1",
        ("length", record.Bytes.Length), ("bytes", record.Bytes)).RowAsync(static r => r.GetString(0))
        ?? throw new RunNotFoundException($"No run in {session.Database.Address} has this epoch: it was deleted, or "
            + "the journal is that of another store.");

    /// <summary>The highest sequence number, at a moment when a writer still owns the run.</summary>
    /// <exception cref="StoreException">It has lost the run.</exception>
    public static async Task<long> HighestAsync(Session session, string run, Owner owner) => await session.Sql(
        """
        SELECT (SELECT coalesce(max(sequence_number), 0) FROM taskswarm_journal WHERE persistence_id = @run)
        FROM taskswarm_runs WHERE id = @run AND owner = @owner
        """,
        ("run", run), ("owner", owner.Token)).NumberAsync() ?? throw await RunTable.LossAsync(session, run);

    private static Task<EpochRow?> FirstEpochFromAsync(Session session, string run, long sequence) => session.Sql(
        """
        SELECT sequence_number, message FROM taskswarm_journal
        WHERE persistence_id = @run AND sequence_number >= @sequence AND manifest = @manifest
        ORDER BY sequence_number LIMIT 1
        """,
        ("run", run), ("sequence", sequence), ("manifest", EpochRecord.EpochFormat.Manifest))
        .RowAsync(static r => new EpochRow(r.GetInt64(0), new EpochRecord(r.Bytes(1))));
}

internal sealed record EpochRow(long Sequence, EpochRecord Record);
