using System.Buffers;
using System.Data.Common;
using TaskSwarm.Store.Tables;
using TaskSwarm.Store.Writing;

namespace TaskSwarm.Store;

/// <content>Writes and deletes the pieces of large values, each in a commit of its own.</content>
public sealed partial class RunStore
{
    internal Task<PieceList> WritePiecesAsync(
        string run, Owner owner, string what, ReadOnlySequence<byte> value, CancellationToken cancellation) =>
        PieceList.WriteAsync(value, _database.Options.PieceBytes, async (key, piece) =>
        {
            if (!await RetryAsync(
                $"while {what} of run {run} was stored",
                c => PieceTable.AddAsync(c, run, owner.Token, key, piece, cancellation), cancellation))
            {
                throw _database.TakenOver(run);
            }
        });

    internal async Task DeleteUnusedPiecesAsync(string run, Owner owner, CancellationToken cancellation)
    {
        string during = $"while old snapshots of run {run} were deleted";
        foreach (PieceKey key in
            await RetryAsync(during, c => PieceTable.UnusedAsync(c, run, cancellation), cancellation))
        {
            await RetryAsync(during, c => PieceTable.DeleteAsync(c, run, owner.Token, key, cancellation), cancellation);
        }
    }

    private async Task<List<PieceKey>> PiecesAsync(
        DbConnection connection, string run, CancellationToken cancellation) =>
        await _database.VersionAsync(connection, cancellation) < PieceTable.FirstVersion
            ? []
            : await PieceTable.AllAsync(connection, run, cancellation);
}
