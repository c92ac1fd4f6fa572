using System.Data.Common;
using TaskSwarm.Store.Databases;
using TaskSwarm.Store.Tables;

namespace TaskSwarm.Store;

/// <content>How far a run has come whose row does not say so, because no writer has sealed it.</content>
public sealed partial class RunStore
{
    /// <summary>A run with the time and the events of its last epoch, and with the digest if its writer died.</summary>
    private async Task<RunRecord> WithProgressAsync(
        DbConnection connection, RunRecord run, CancellationToken cancellation)
    {
        if (run.EndedAt is not null || run.Epochs == 0)
        {
            return run;
        }

        try
        {
            RunRow row = await RequireAsync(connection, run.Id, cancellation);
            while (row.Record.Parent is not null && run.Epochs <= row.Record.ForkEpoch)
            {
                row = await ParentOfAsync(connection, row.Record, cancellation);
            }

            (EpochRecord record, EpochBlock last) = await OwnEpochAsync(connection, row, run.Epochs, cancellation);
            return run with
            {
                SimulatedMicros = last.UntilMicros,
                Events = record.TotalEvents,
                Digest = run.State == RunState.Interrupted ? last.Digest : "",
            };
        }
        catch (Exception e) when (e is StoreCorruptException or RunNotFoundException
            || (e is DbException && _database.Explain(e).Kind == DatabaseErrorKind.Corrupt))
        {
            // The run's row is sound; whoever reads its epochs reports their damage.
            return run;
        }
    }

    /// <summary>An epoch of a run's own journal, verified, without its pieces.</summary>
    private async Task<(EpochRecord Record, EpochBlock Block)> OwnEpochAsync(
        DbConnection connection, RunRow row, long epoch, CancellationToken cancellation)
    {
        long own = epoch - row.Record.ForkEpoch;
        (byte[] before, _) = await SumAtOwnAsync(connection, row, epoch - 1, cancellation);
        return await _journal.PageAsync(connection, row.Record.Id, own, own, cancellation) is [EpochRecord record]
            ? (record, Open(row, record, epoch, before))
            : throw CorruptEpoch(row.Record.Id, epoch, "the row is missing");
    }
}
