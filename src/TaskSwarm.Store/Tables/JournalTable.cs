using TaskSwarm.Store.Databases;
using TaskSwarm.Store.Writing;

namespace TaskSwarm.Store.Tables;

/// <summary>Plain SQL queries of the journal. Sequence numbers start at 1 in each run, even in a fork. Each writer that
/// takes the run over uses one extra number, so they can run ahead of the epochs.</summary>
internal static class JournalTable
{
    /// <summary>Finds one of a run's own epochs among the rows after the sequence number <paramref name="after"/>,
    /// without verifying it.</summary>
    public static Task<EpochRow> FindAsync(Session session, RunRow row, long epoch, long after = 0) =>
        session.VerifyAsync(row.Id, $" at epoch {epoch}", async () =>
        {
            // Start at the sequence number that the epoch would have if the run had had a single writer.
            EpochRow? found = await FirstEpochFromAsync(session, row.Id, Math.Max(epoch - row.ForkEpoch, after + 1));
            while (found is not null && found.Record.Epoch < epoch)
            {
                found = await FirstEpochFromAsync(session, row.Id, found.Sequence + 1);
            }

            return found?.Record.Epoch == epoch ? found : throw new InvalidDataException("the row is missing");
        });

    /// <summary>Finds the run that has an epoch, by scanning the journal. Comparing the length first avoids reading
    /// most rows.</summary>
    public static async Task<string> RunOfAsync(Session session, EpochRecord record) => await session.Sql(
        "SELECT persistence_id FROM taskswarm_journal WHERE length(message) = @length AND message = @bytes LIMIT 1",
        ("length", record.Bytes.Length), ("bytes", record.Bytes)).RowAsync(static r => r.GetString(0))
        ?? throw new RunNotFoundException($"No run in {session.Database.Address} has this epoch: it was deleted, or "
            + "the journal is that of another store.");

    /// <summary>The run's highest sequence number, read in one statement with the check that <paramref name="owner"/>
    /// still owns the run.</summary>
    /// <exception cref="StoreException">The writer no longer owns the run.</exception>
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
