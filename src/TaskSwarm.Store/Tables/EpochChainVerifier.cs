using System.Buffers;
using Akka.Persistence;
using TaskSwarm.Store.Databases;

namespace TaskSwarm.Store.Tables;

/// <summary>Follows the chain of a run's epochs, for a fork through its parents, and verifies the checksums.</summary>
internal static class EpochChainVerifier
{
    /// <summary>Rows per query; few, since a row can have 32 MB.</summary>
    private const int PageRows = 8;

    /// <summary>The runs that hold a run's epochs (its ancestors and itself), oldest first, each with its range of
    /// epochs.</summary>
    public static async Task<List<EpochRange>> RangesAsync(Session session, string runId)
    {
        var ranges = new List<EpochRange>();
        RunRow row = await RunTable.RequireAsync(session, runId);
        long to = row.Record.Epochs;
        while (true)
        {
            // If the parent itself forked after this run's fork epoch, none of its own epochs are shared.
            if (row.ForkEpoch < to || ranges.Count == 0)
            {
                ranges.Insert(0, new EpochRange(row, to));
            }

            if (row.Record.Parent is null)
            {
                return ranges;
            }

            to = Math.Min(to, row.ForkEpoch);
            RunRow parent = await ParentAsync(session, row);
            if (!Checksum.Equal((await LinkAsync(session, parent, row.ForkEpoch)).Sum, row.ParentSum))
            {
                throw session.Damaged(row.Id, $"its parent {parent.Id} differs from the run that it was forked from");
            }

            row = parent;
        }
    }

    /// <summary>The state of the checksum chain after an epoch, which may be one of a parent's. At the fork epoch, the
    /// checksum is the run's genesis.</summary>
    public static async Task<ChecksumChainState> LinkAsync(Session session, RunRow row, long epoch)
    {
        if (epoch > row.ForkEpoch)
        {
            (long sequence, EpochRecord record) = await JournalTable.FindAsync(session, row, epoch);
            return record.Link with { Sequence = sequence };
        }

        if (row.Record.Parent is null || row.ForkEpoch == 0)
        {
            return new ChecksumChainState(row.Genesis, 0);
        }

        ChecksumChainState inherited = await LinkAsync(session, await ParentAsync(session, row), epoch);
        return epoch == row.ForkEpoch ? new ChecksumChainState(row.Genesis, inherited.Events) : inherited;
    }

    /// <summary>The checksum to which a snapshot is bound: that of its epoch, or the run's genesis if a fork took the
    /// snapshot while it replayed its parent's epochs.</summary>
    public static async Task<byte[]> SnapshotSumAsync(Session session, RunRow row, long epoch) =>
        (await LinkAsync(session, row, Math.Max(epoch, row.ForkEpoch))).Sum;

    /// <summary>Reads and verifies a range of epochs through the persistence plugin, starting at epoch
    /// <paramref name="from"/>.</summary>
    public static async IAsyncEnumerable<EpochBlock> ReadAsync(Session session, EpochRange range, long from)
    {
        (RunRow row, long last) = range;
        long next = Math.Max(from, row.ForkEpoch + 1);
        ChecksumChainState head = await LinkAsync(session, row, next - 1);
        var page = new Queue<IPersistentRepresentation>();
        for (long sequence = head.Sequence + 1; next <= last; sequence++)
        {
            if (page.Count == 0)
            {
                long to = sequence + Math.Min(last - next, PageRows - 1);
                page = new(await session.VerifyAsync(row.Id, $" in rows {sequence} to {to}",
                    () => session.QueryAsync(system => system.EventsAsync(row.Id, sequence, to))));
            }

            bool isThere = page.TryDequeue(out IPersistentRepresentation? item) && item.SequenceNr == sequence;
            if (!isThere || item is not { Payload: EpochRecord or RunState }
                || (item.Timestamp != Database.Created && !session.Database.HasUncountedEpochs))
            {
                throw session.Damaged(row.Id, isThere ? Columns.Differ : "the row is missing", $" at row {sequence}");
            }

            if (item.Payload is EpochRecord record)
            {
                yield return await OpenAsync(session, row, record, next++, head);
                head = record.Link;
            }
        }

        if (last == row.Record.Epochs)
        {
            row.RequireEnd(session, head);
        }
    }

    /// <summary>Reads and verifies a whole range of epochs by plain SQL.</summary>
    public static async IAsyncEnumerable<EpochBlock> ScanAsync(Session session, EpochRange range)
    {
        (RunRow row, long last) = range;
        ChecksumChainState head = await LinkAsync(session, row, row.ForkEpoch);
        for (long epoch = row.ForkEpoch + 1; epoch <= last; epoch++)
        {
            (long sequence, EpochRecord record) = await JournalTable.FindAsync(session, row, epoch, head.Sequence);
            yield return await OpenAsync(session, row, record, epoch, head);
            head = record.Link with { Sequence = sequence };
        }

        if (last == row.Record.Epochs)
        {
            row.RequireEnd(session, head);
        }
    }

    /// <summary>Verifies an epoch against the chain before it, and reads its pieces.</summary>
    public static Task<EpochBlock> OpenAsync(
        Session session, RunRow row, EpochRecord record, long number, ChecksumChainState before) =>
        session.VerifyAsync(row.Id, $" at epoch {number}", async () => record.Open(before.Sum) switch
        {
            _ when record.Epoch != number => throw new InvalidDataException("it is another epoch"),
            { Pieces: LargeValueReference pieces } block => block with
            {
                Payload = (await LargeValuePieceTable.ReadAsync(session, row.Id, pieces)).ToArray(),
                Pieces = null,
            },
            var block => block,
        });

    /// <summary>Verifies that the run has as many epochs as its row says, and verifies its own epochs starting at
    /// <paramref name="from"/>.</summary>
    /// <returns>The end of the chain.</returns>
    public static async Task<ChecksumChainState> CheckTailAsync(Session session, RunRow row, long from)
    {
        // In one statement, since a writer may be adding epochs.
        long own = row.Record.Epochs - row.ForkEpoch;
        long? missing = await session.Sql(
            """
            SELECT r.epochs - r.fork_epoch - (SELECT count(*) FROM taskswarm_journal
              WHERE persistence_id = r.id AND manifest = 'epoch-1') FROM taskswarm_runs r WHERE r.id = @run
            """,
            ("run", row.Id)).NumberAsync();
        if (missing != 0 && !(missing < 0 && session.Database.HasUncountedEpochs))
        {
            throw session.Damaged(row.Id, $"it should have {own} epochs of its own, and has {own - missing ?? 0}");
        }

        from = Math.Max(from, row.ForkEpoch + 1);
        ChecksumChainState head = await LinkAsync(session, row, from - 1);
        for (long epoch = from; epoch <= row.Record.Epochs; epoch++)
        {
            EpochRecord record = (await JournalTable.FindAsync(session, row, epoch)).Record;
            await OpenAsync(session, row, record, epoch, head);
            head = record.Link;
        }

        row.RequireEnd(session, head);
        return head;
    }

    /// <summary>Fills in an unsealed run's simulated time and event count from its last epoch, and also the digest if
    /// its writer died.</summary>
    public static async Task<RunRecord> WithProgressAsync(Session session, RunRecord run)
    {
        if (run.EndedAt is not null || run.Epochs == 0)
        {
            return run;
        }

        try
        {
            RunRow row = await RunTable.RequireAsync(session, run.Id);
            while (row.Record.Parent is not null && run.Epochs <= row.ForkEpoch)
            {
                row = await ParentAsync(session, row);
            }

            EpochRecord last = (await JournalTable.FindAsync(session, row, run.Epochs)).Record;
            last.Open((await LinkAsync(session, row, run.Epochs - 1)).Sum);
            return run with
            {
                SimulatedMicros = last.UntilMicros,
                Events = last.Link.Events,
                Digest = run.State == RunState.Interrupted ? last.Digest : "",
            };
        }
        catch (Exception e) when (e is RunNotFoundException or StoreCorruptException or InvalidDataException)
        {
            // The run's row is intact; damaged epochs are reported when they are read.
            return run;
        }
    }

    private static async Task<RunRow> ParentAsync(Session session, RunRow row) =>
        await RunTable.GetAsync(session, row.Record.Parent!)
            ?? throw session.Damaged(row.Id, $"its parent {row.Record.Parent} is missing");
}

/// <summary>The state of a run's checksum chain after an epoch.</summary>
/// <param name="Sum">The checksum that the next epoch continues.</param>
/// <param name="Events">Number of events up to and including the epoch.</param>
/// <param name="Sequence">The last sequence number of the run's own journal at that epoch.</param>
internal sealed record ChecksumChainState(byte[] Sum, long Events, long Sequence = 0);

/// <summary>The range of epochs in one run's own journal: those after its fork epoch, up to and including <c>To</c>.
/// </summary>
internal sealed record EpochRange(RunRow Row, long To);
