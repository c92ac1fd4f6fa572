using System.Buffers;
using System.Data.Common;
using System.Globalization;
using System.Runtime.CompilerServices;
using TaskSwarm.Store.Tables;

namespace TaskSwarm.Store;

/// <content>Reads and checks epochs and snapshots.</content>
public sealed partial class RunStore
{
    /// <summary>
    /// The committed epochs of a run in order, page by page; for a fork, starting with those shared with its parents.
    /// </summary>
    /// <remarks>
    /// Every epoch's checksum is verified against the previous epoch's, starting with the one before <c>fromEpoch</c>.
    /// At the end of a sealed run its seal and the number of epochs are verified as well.
    /// </remarks>
    /// <param name="runId">The run.</param>
    /// <param name="fromEpoch">Number of the first epoch, from 1.</param>
    /// <param name="cancellation">Cancels the reading.</param>
    /// <exception cref="RunNotFoundException">There is no such run.</exception>
    /// <exception cref="StoreCorruptException">The stored data are damaged.</exception>
    /// <exception cref="StoreUnavailableException">The database cannot be reached.</exception>
    public async IAsyncEnumerable<EpochBlock> ReadEpochsAsync(
        string runId, long fromEpoch = 1, [EnumeratorCancellation] CancellationToken cancellation = default)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(fromEpoch, 1);
        List<Stretch> stretches = await ReadAsync(
            "while a run was read", c => StretchesAsync(c, runId, cancellation), cancellation);
        foreach (Stretch stretch in stretches.Where(s => s.To >= fromEpoch))
        {
            long from = Math.Max(fromEpoch, stretch.From);
            RunRow row = stretch.Row;
            byte[] sum = await ReadAsync("while a run was read", async c =>
                (await SumAtOwnAsync(c, row, from - 1, cancellation)).Sum, cancellation);
            while (from <= stretch.To)
            {
                List<EpochRecord> page = await ReadAsync("while a run was read", c => _journal.PageAsync(
                    c, row.Record.Id, from - row.Record.ForkEpoch, stretch.To - row.Record.ForkEpoch, cancellation),
                    cancellation);
                if (page.Count == 0)
                {
                    throw _journal.Corrupt(row.Record.Id, from - row.Record.ForkEpoch, "the row is missing");
                }

                foreach (EpochRecord record in page)
                {
                    EpochBlock block = Open(row, record, from, sum);
                    yield return block.Pieces is null
                        ? block
                        : await ReadMuchAsync(
                            "while a run was read", c => JoinAsync(c, row, block, cancellation), cancellation);
                    sum = record.Sum;
                    from++;
                }
            }

            if (stretch.To == row.Record.Epochs)
            {
                RequireEnd(row, sum);
            }
        }
    }

    /// <summary>The latest snapshot of a run, including those shared with its parents.</summary>
    /// <param name="runId">The run.</param>
    /// <param name="atOrBeforeMicros">Latest simulated time, in microseconds, or null for any.</param>
    /// <param name="skipCorrupt">Whether to skip damaged snapshots and return an older one.</param>
    /// <param name="cancellation">Cancels the reading.</param>
    /// <returns>The snapshot, or null if there is none.</returns>
    /// <exception cref="RunNotFoundException">There is no such run.</exception>
    /// <exception cref="StoreCorruptException">The snapshot is damaged.</exception>
    public Task<SnapshotBlock?> LatestSnapshotAsync(
        string runId, long? atOrBeforeMicros = null, bool skipCorrupt = false, CancellationToken cancellation = default)
    {
        return ReadMuchAsync("while a snapshot was read", async connection =>
        {
            List<Stretch> stretches = await StretchesAsync(connection, runId, cancellation);
            stretches.Reverse();
            foreach (Stretch stretch in stretches)
            {
                SnapshotBlock? found = await LatestOfAsync(
                    connection, stretch, atOrBeforeMicros ?? long.MaxValue, skipCorrupt, cancellation);
                if (found is not null)
                {
                    return found;
                }
            }

            return null;
        }, cancellation);
    }

    /// <summary>The snapshots of a run, including those shared with its parents, oldest first.</summary>
    /// <param name="runId">The run.</param>
    /// <param name="fromMicros">Earliest simulated time, in microseconds.</param>
    /// <param name="toMicros">Latest simulated time, in microseconds.</param>
    /// <param name="cancellation">Cancels the reading.</param>
    /// <exception cref="RunNotFoundException">There is no such run.</exception>
    /// <exception cref="StoreCorruptException">A snapshot is damaged.</exception>
    public async IAsyncEnumerable<SnapshotBlock> ReadSnapshotsAsync(
        string runId, long fromMicros = 0, long toMicros = long.MaxValue,
        [EnumeratorCancellation] CancellationToken cancellation = default)
    {
        var places = new List<(Stretch Stretch, SnapshotTable.Place Place)>();
        await ReadAsync("while a run was read", async connection =>
        {
            places.Clear();
            foreach (Stretch stretch in await StretchesAsync(connection, runId, cancellation))
            {
                places.AddRange(Enumerable.Reverse(await PlacesAsync(connection, stretch, cancellation))
                    .Where(p => p.UntilMicros is null || (p.UntilMicros >= fromMicros && p.UntilMicros <= toMicros))
                    .Select(p => (stretch, p)));
            }

            return true;
        }, cancellation);
        foreach ((Stretch stretch, SnapshotTable.Place place) in
            places.OrderBy(static p => p.Place.Sequence + p.Stretch.Row.Record.ForkEpoch))
        {
            SnapshotBlock? block = await ReadMuchAsync(
                "while a snapshot was read", c => OpenAsync(c, stretch, place, withContent: true, cancellation),
                cancellation);
            if (block is not null)
            {
                yield return block;
            }
        }
    }

    /// <summary>
    /// Verifies everything that is stored of a run: its row, its blobs, every epoch, every snapshot, and the epochs
    /// shared with its parents.
    /// </summary>
    /// <param name="runId">The run.</param>
    /// <param name="cancellation">Cancels the check.</param>
    /// <exception cref="RunNotFoundException">There is no such run.</exception>
    /// <exception cref="StoreCorruptException">Something is damaged; the message names it.</exception>
    public Task CheckAsync(string runId, CancellationToken cancellation = default) =>
        CheckAsync(runId, withParents: true, cancellation);

    private async Task CheckAsync(string runId, bool withParents, CancellationToken cancellation)
    {
        RunRecord run = await FindAsync(runId, cancellation);
        long from = withParents ? 1 : run.ForkEpoch + 1;
        await foreach (EpochBlock _ in ReadEpochsAsync(run.Id, from, cancellation))
        {
            // Reading an epoch verifies it.
        }

        await ReadMuchAsync("while a run was checked", async connection =>
        {
            List<Stretch> stretches = await StretchesAsync(connection, run.Id, cancellation);
            foreach (Stretch stretch in withParents ? stretches : stretches.Where(s => s.Row.Record.Id == run.Id))
            {
                await CheckTailAsync(connection, stretch.Row, cancellation);
                await CheckSnapshotsAsync(connection, stretch, cancellation);
            }

            return true;
        }, cancellation);
    }

    private async Task CheckSnapshotsAsync(
        DbConnection connection, Stretch stretch, CancellationToken cancellation)
    {
        RunRow row = stretch.Row;
        foreach (SnapshotTable.Place place in await _snapshots.PlacesAsync(connection, row.Record.Id, cancellation))
        {
            long epoch = place.Sequence + row.Record.ForkEpoch;
            if (epoch > row.Record.Epochs)
            {
                throw _snapshots.Corrupt(row.Record.Id, epoch, "there is no such epoch");
            }

            if (epoch <= stretch.To)
            {
                await OpenAsync(connection, stretch, place, withContent: false, cancellation);
            }
        }
    }

    private EpochBlock Open(RunRow row, EpochRecord record, long number, byte[] sum)
    {
        try
        {
            EpochBlock block = record.Open(sum);
            return block.Number == number ? block : throw new InvalidDataException("it is another epoch");
        }
        catch (Exception e) when (e is InvalidDataException or ArgumentException)
        {
            throw CorruptEpoch(row.Record.Id, number, e.Message);
        }
    }

    /// <summary>Reads the payload of an epoch that is stored in pieces.</summary>
    private async Task<EpochBlock> JoinAsync(
        DbConnection connection, RunRow row, EpochBlock block, CancellationToken cancellation)
    {
        try
        {
            ReadOnlySequence<byte> payload =
                await PieceTable.ReadAsync(connection, row.Record.Id, block.Pieces!, cancellation);
            return block with { Payload = payload.ToArray(), Pieces = null };
        }
        catch (InvalidDataException e)
        {
            throw CorruptEpoch(row.Record.Id, block.Number, e.Message);
        }
    }

    private StoreCorruptException CorruptEpoch(string run, long epoch, string what) => new(string.Create(
        CultureInfo.InvariantCulture, $"Run {run} in {Address} is damaged at epoch {epoch}: {what}."));

    /// <summary>Verifies that the last epoch of a sealed run has the sealed checksum.</summary>
    private void RequireEnd(RunRow row, byte[] sum)
    {
        if (row.Seal is not null && !Checksum.Equal(sum, row.HeadSum))
        {
            throw CorruptEpoch(row.Record.Id, row.Record.Epochs, "it is not the epoch that the run ended with");
        }
    }

    private async Task<SnapshotBlock?> LatestOfAsync(
        DbConnection connection, Stretch stretch, long atOrBefore, bool skipCorrupt, CancellationToken cancellation)
    {
        foreach (SnapshotTable.Place place in await PlacesAsync(connection, stretch, cancellation))
        {
            if (place.UntilMicros > atOrBefore)
            {
                continue;
            }

            try
            {
                if (await OpenAsync(connection, stretch, place, withContent: true, cancellation) is SnapshotBlock found)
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

    /// <summary>The snapshots within a stretch of epochs, newest first.</summary>
    private async Task<List<SnapshotTable.Place>> PlacesAsync(
        DbConnection connection, Stretch stretch, CancellationToken cancellation) =>
        [
            .. (await _snapshots.PlacesAsync(connection, stretch.Row.Record.Id, cancellation))
                .Where(p => p.Sequence + stretch.Row.Record.ForkEpoch <= stretch.To),
        ];

    private async Task<SnapshotBlock?> OpenAsync(
        DbConnection connection, Stretch stretch, SnapshotTable.Place place, bool withContent,
        CancellationToken cancellation)
    {
        RunRow row = stretch.Row;
        long epoch = place.Sequence + row.Record.ForkEpoch;
        byte[] sum = await SnapshotSumAsync(connection, row, epoch, cancellation);
        return await _snapshots.OpenAsync(
            connection, row.Record.Id, place.Sequence, (epoch, sum), withContent, cancellation);
    }

    /// <summary>The checksum to which a run's snapshot is bound: its epoch's, or the genesis of a fork that took it
    /// while it repeated the epochs of its parent.</summary>
    private async Task<byte[]> SnapshotSumAsync(
        DbConnection connection, RunRow row, long epoch, CancellationToken cancellation) =>
        (await SumAtOwnAsync(connection, row, Math.Max(epoch, row.Record.ForkEpoch), cancellation)).Sum;

    /// <summary>The runs that hold a run's epochs, oldest first, each with its range of epochs.</summary>
    private async Task<List<Stretch>> StretchesAsync(
        DbConnection connection, string runId, CancellationToken cancellation)
    {
        var stretches = new List<Stretch>();
        RunRow row = await RequireAsync(connection, runId, cancellation);
        long to = row.Record.Epochs;
        while (true)
        {
            // If the parent itself forked after this run's fork epoch, none of its own epochs are shared.
            long from = row.Record.ForkEpoch + 1;
            if (from <= to || stretches.Count == 0)
            {
                stretches.Insert(0, new Stretch(row, from, to));
            }

            if (row.Record.Parent is null)
            {
                return stretches;
            }

            to = Math.Min(to, row.Record.ForkEpoch);
            RunRow parent = await ParentOfAsync(connection, row.Record, cancellation);
            (byte[] sum, _) = await SumAtAsync(connection, parent, row.Record.ForkEpoch, cancellation);
            if (!Checksum.Equal(sum, row.ParentSum))
            {
                throw _runs.Corrupt(row.Record.Id, $"its parent {row.Record.Parent} is not what it forked from");
            }

            row = parent;
        }
    }

    private async Task<RunRow> ParentOfAsync(
        DbConnection connection, RunRecord run, CancellationToken cancellation) =>
        await _runs.GetAsync(connection, run.Parent!, cancellation)
            ?? throw _runs.Corrupt(run.Id, $"its parent {run.Parent} is missing");

    /// <summary>The checksum after an epoch, which may belong to a parent.</summary>
    private async Task<(byte[] Sum, long Events)> SumAtAsync(
        DbConnection connection, RunRow row, long epoch, CancellationToken cancellation)
    {
        while (row.Record.Parent is not null && epoch < row.Record.ForkEpoch)
        {
            row = await ParentOfAsync(connection, row.Record, cancellation);
        }

        return await SumAtOwnAsync(connection, row, epoch, cancellation);
    }

    /// <summary>The checksum after an epoch of a run's own journal; for its fork epoch, the run's genesis.</summary>
    private async Task<(byte[] Sum, long Events)> SumAtOwnAsync(
        DbConnection connection, RunRow row, long epoch, CancellationToken cancellation)
    {
        if (epoch == row.Record.ForkEpoch)
        {
            return (row.Genesis, await InheritedEventsAsync(connection, row, cancellation));
        }

        EpochRecord head = await _journal.HeadAsync(
            connection, row.Record.Id, epoch - row.Record.ForkEpoch, cancellation)
            ?? throw CorruptEpoch(row.Record.Id, epoch, "the row is missing");
        return (head.Sum, head.TotalEvents);
    }

    private async Task<long> InheritedEventsAsync(DbConnection connection, RunRow row, CancellationToken cancellation)
    {
        if (row.Record.Parent is null || row.Record.ForkEpoch == 0)
        {
            return 0;
        }

        RunRow parent = await ParentOfAsync(connection, row.Record, cancellation);
        return (await SumAtAsync(connection, parent, row.Record.ForkEpoch, cancellation)).Events;
    }

    /// <summary>Verifies the last epoch, and the number of journal rows against the run's row.</summary>
    private async Task<Tail> CheckTailAsync(DbConnection connection, RunRow row, CancellationToken cancellation)
    {
        long own = row.Record.Epochs - row.Record.ForkEpoch;
        (long count, long highest) = await JournalTable.ExtentAsync(connection, row.Record.Id, cancellation);
        if (count != own || highest != own)
        {
            throw _runs.Corrupt(row.Record.Id, string.Create(CultureInfo.InvariantCulture,
                $"it should have {own} epochs of its own, and has {count}, the last numbered {highest}"));
        }

        (byte[] sum, long events) = await SumAtOwnAsync(connection, row, row.Record.Epochs, cancellation);
        if (own > 0)
        {
            (_, EpochBlock block) = await OwnEpochAsync(connection, row, row.Record.Epochs, cancellation);
            if (block.Pieces is not null)
            {
                await JoinAsync(connection, row, block, cancellation);
            }
        }

        RequireEnd(row, sum);
        return new Tail(sum, events);
    }

    /// <summary>A range of epochs in one run's own journal.</summary>
    private sealed record Stretch(RunRow Row, long From, long To);

    private sealed record Tail(byte[] Sum, long TotalEvents);
}
