using System.Buffers;

namespace TaskSwarm.Store.Tables;

/// <summary>Follows the chain of a run's epochs, for a fork through its parents, and verifies the checksums.</summary>
internal static class EpochChain
{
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
            EpochRecord? head = await JournalTable.HeadAsync(session, row.Id, epoch - row.ForkEpoch);
            return head?.Link ?? throw Damaged(session, row, epoch, "the row is missing");
        }

        if (row.Record.Parent is null || row.ForkEpoch == 0)
        {
            return new ChainLink(row.Genesis, 0);
        }

        ChainLink inherited = await LinkAsync(session, await ParentAsync(session, row), epoch);
        return epoch == row.ForkEpoch ? inherited with { Sum = row.Genesis } : inherited;
    }

    /// <summary>The checksum to which a run's snapshot is bound: its epoch's, or the genesis of a fork that took it
    /// while it repeated the epochs of its parent.</summary>
    public static async Task<byte[]> SnapshotSumAsync(Session session, RunRow row, long epoch) =>
        (await LinkAsync(session, row, Math.Max(epoch, row.ForkEpoch))).Sum;

    /// <summary>The next epochs of a run's own journal, at least one, verified and without their pieces.</summary>
    /// <param name="session">The connection; it is not used while the result is enumerated.</param>
    /// <param name="stretch">The run, and the last epoch to read.</param>
    /// <param name="from">The first epoch to read.</param>
    /// <param name="before">The chain before that epoch; null to read it.</param>
    public static async Task<IEnumerable<(EpochBlock Block, ChainLink Link)>> PageAsync(
        Session session, Stretch stretch, long from, ChainLink? before = null)
    {
        RunRow row = stretch.Row;
        ChainLink link = before ?? await LinkAsync(session, row, from - 1);
        List<EpochRecord> page =
            await JournalTable.PageAsync(session, row.Id, from - row.ForkEpoch, stretch.To - row.ForkEpoch);
        return page.Count > 0
            ? Open(link)
            : throw session.Damaged(row.Id, "the row is missing", $" at row {from - row.ForkEpoch}");

        // One at a time: the epochs of a page are much larger once they are decompressed.
        IEnumerable<(EpochBlock, ChainLink)> Open(ChainLink previous)
        {
            foreach ((int index, EpochRecord record) in page.Index())
            {
                yield return (OpenEpoch(session, row, record, from + index, previous.Sum), record.Link);
                previous = record.Link;
            }
        }
    }

    /// <summary>Reads the payload of an epoch that is stored in pieces.</summary>
    public static async Task<EpochBlock> JoinAsync(Session session, RunRow row, EpochBlock block)
    {
        try
        {
            ReadOnlySequence<byte> payload = await PieceTable.ReadAsync(session, row.Id, block.Pieces!);
            return block with { Payload = payload.ToArray(), Pieces = null };
        }
        catch (InvalidDataException e)
        {
            throw Damaged(session, row, block.Number, e.Message);
        }
    }

    /// <summary>Verifies the last epoch, and the number of journal rows against the run's row.</summary>
    /// <returns>The end of the chain.</returns>
    public static async Task<ChainLink> CheckTailAsync(Session session, RunRow row)
    {
        long last = row.Record.Epochs;
        long own = last - row.ForkEpoch;
        (long count, long highest) = await JournalTable.ExtentAsync(session, row.Id);
        if (count != own || highest != own)
        {
            throw session.Damaged(
                row.Id, $"it should have {own} epochs of its own, and has {count}, the last numbered {highest}");
        }

        ChainLink head = await LinkAsync(session, row, last);
        if (own > 0 && (await OwnEpochAsync(session, row, last)).Block is { Pieces: not null } large)
        {
            await JoinAsync(session, row, large);
        }

        row.RequireEnd(head, session.Database.Address);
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

            (EpochBlock last, ChainLink link) = await OwnEpochAsync(session, row, run.Epochs);
            return run with
            {
                SimulatedMicros = last.UntilMicros,
                Events = link.Events,
                Digest = run.State == RunState.Interrupted ? last.Digest : "",
            };
        }
        catch (Exception e) when (e is RunNotFoundException || session.Database.IsDamage(e))
        {
            // The run's row is sound; whoever reads its epochs reports their damage.
            return run;
        }
    }

    private static async Task<(EpochBlock Block, ChainLink Link)> OwnEpochAsync(
        Session session, RunRow row, long epoch) => (await PageAsync(session, new Stretch(row, epoch), epoch)).First();

    private static EpochBlock OpenEpoch(Session session, RunRow row, EpochRecord record, long number, byte[] previous)
    {
        try
        {
            EpochBlock block = record.Open(previous);
            return block.Number == number ? block : throw new InvalidDataException("it is another epoch");
        }
        catch (Exception e) when (Columns.IsDamage(e))
        {
            throw Damaged(session, row, number, e.Message);
        }
    }

    private static async Task<RunRow> ParentAsync(Session session, RunRow row) =>
        await RunTable.GetAsync(session, row.Record.Parent!)
            ?? throw session.Damaged(row.Id, $"its parent {row.Record.Parent} is missing");

    private static StoreCorruptException Damaged(Session session, RunRow row, long epoch, string what) =>
        session.Damaged(row.Id, what, $" at epoch {epoch}");
}

/// <summary>The chain of a run after an epoch.</summary>
/// <param name="Sum">The checksum that the next epoch continues.</param>
/// <param name="Events">Number of events up to there.</param>
internal sealed record ChainLink(byte[] Sum, long Events);

/// <summary>The epochs of a run's own journal, from its fork epoch up to and including <c>To</c>.</summary>
internal sealed record Stretch(RunRow Row, long To);
