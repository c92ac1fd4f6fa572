using System.Buffers;
using Akka.Persistence.Query;
using TaskSwarm.Store.Databases;

namespace TaskSwarm.Store.Tables;

/// <summary>Follows the chain of a run's epochs, for a fork through its parents, and verifies the checksums.</summary>
internal static class EpochChain
{
    /// <summary>Few, since a row can have 32 MB.</summary>
    private const int PageRows = 8;

    /// <summary>The runs that hold a run's epochs, oldest first, each with its range of epochs.</summary>
    public static async Task<List<Stretch>> StretchesAsync(Session session, string runId)
    {
        var stretches = new List<Stretch>();
        RunRow row = await RunTable.RequireAsync(session, runId);
        long to = row.Record.Epochs;
        while (true)
        {
            // If the parent itself forked after this run's fork epoch, none of its own epochs are shared.
            if (row.ForkEpoch < to || stretches.Count == 0)
            {
                stretches.Insert(0, new Stretch(row, to));
            }

            if (row.Record.Parent is null)
            {
                return stretches;
            }

            to = Math.Min(to, row.ForkEpoch);
            RunRow parent = await ParentAsync(session, row);
            if (!Checksum.Equal((await LinkAsync(session, parent, row.ForkEpoch)).Sum, row.ParentSum))
            {
                throw session.Damaged(row.Id, $"its parent {parent.Id} is not what it forked from");
            }

            row = parent;
        }
    }

    /// <summary>The chain after an epoch, which may belong to a parent; after the fork epoch, the run's genesis.
    /// </summary>
    public static async Task<ChainLink> LinkAsync(Session session, RunRow row, long epoch)
    {
        if (epoch > row.ForkEpoch)
        {
            (long sequence, EpochRecord record) = await JournalTable.FindAsync(session, row, epoch);
            return record.Link with { Sequence = sequence };
        }

        if (row.Record.Parent is null || row.ForkEpoch == 0)
        {
            return new ChainLink(row.Genesis, 0);
        }

        ChainLink inherited = await LinkAsync(session, await ParentAsync(session, row), epoch);
        return epoch == row.ForkEpoch ? new ChainLink(row.Genesis, inherited.Events) : inherited;
    }

    /// <summary>The checksum to which a run's snapshot is bound: its epoch's, or the genesis of a fork that took it
    /// while it repeated the epochs of its parent.</summary>
    public static async Task<byte[]> SnapshotSumAsync(Session session, RunRow row, long epoch) =>
        (await LinkAsync(session, row, Math.Max(epoch, row.ForkEpoch))).Sum;

    /// <summary>The epochs of a stretch, from one on, verified.</summary>
    public static async IAsyncEnumerable<EpochBlock> ReadAsync(Session session, Stretch stretch, long from)
    {
        (RunRow row, long last) = stretch;
        long next = Math.Max(from, row.ForkEpoch + 1);
        ChainLink head = await LinkAsync(session, row, next - 1);
        var page = new Queue<EventEnvelope>();
        for (long sequence = head.Sequence + 1; next <= last; sequence++)
        {
            if (page.Count == 0)
            {
                long to = sequence + Math.Min(last - next, PageRows - 1);
                page = new(await session.VerifyAsync(row.Id, $" in rows {sequence} to {to}",
                    () => session.QueryAsync(system => system.EventsAsync(row.Id, sequence, to))));
            }

            bool isThere = page.TryDequeue(out EventEnvelope? item) && item.SequenceNr == sequence;
            if (!isThere || item is not { Tags: [], Event: EpochRecord or RunState }
                || (item.Timestamp != Database.Created && !session.Database.HasUncountedEpochs))
            {
                throw session.Damaged(row.Id, isThere ? Columns.Differ : "the row is missing", $" at row {sequence}");
            }

            if (item.Event is EpochRecord record)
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

    /// <summary>All epochs of a stretch, verified, by the catalogue's statements.</summary>
    public static async IAsyncEnumerable<EpochBlock> ScanAsync(Session session, Stretch stretch)
    {
        (RunRow row, long last) = stretch;
        ChainLink head = await LinkAsync(session, row, row.ForkEpoch);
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
        Session session, RunRow row, EpochRecord record, long number, ChainLink before) =>
        session.VerifyAsync(row.Id, $" at epoch {number}", async () => record.Open(before.Sum) switch
        {
            _ when record.Epoch != number => throw new InvalidDataException("it is another epoch"),
            { Pieces: PieceList pieces } block => block with
            {
                Payload = (await PieceTable.ReadAsync(session, row.Id, pieces)).ToArray(),
                Pieces = null,
            },
            var block => block,
        });

    /// <summary>Verifies the number of epochs against the run's row, and its own epochs from one on.</summary>
    /// <returns>The end of the chain.</returns>
    public static async Task<ChainLink> CheckTailAsync(Session session, RunRow row, long from)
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
        ChainLink head = await LinkAsync(session, row, from - 1);
        for (long epoch = from; epoch <= row.Record.Epochs; epoch++)
        {
            EpochRecord record = (await JournalTable.FindAsync(session, row, epoch)).Record;
            await OpenAsync(session, row, record, epoch, head);
            head = record.Link;
        }

        row.RequireEnd(session, head);
        return head;
    }

    /// <summary>An unsealed run with the time and the events of its last epoch, and with the digest if its writer died.
    /// </summary>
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
            // The run's row is sound; whoever reads its epochs reports their damage.
            return run;
        }
    }

    private static async Task<RunRow> ParentAsync(Session session, RunRow row) =>
        await RunTable.GetAsync(session, row.Record.Parent!)
            ?? throw session.Damaged(row.Id, $"its parent {row.Record.Parent} is missing");
}

/// <summary>The chain of a run after an epoch.</summary>
/// <param name="Sum">The checksum that the next epoch continues.</param>
/// <param name="Events">Number of events up to there.</param>
/// <param name="Sequence">The last sequence number of the run's own journal up to there.</param>
internal sealed record ChainLink(byte[] Sum, long Events, long Sequence = 0);

/// <summary>The epochs of a run's own journal, from its fork epoch up to and including <c>To</c>.</summary>
internal sealed record Stretch(RunRow Row, long To);
