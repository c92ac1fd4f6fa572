using System.Data.Common;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace TaskSwarm.Store.Databases;

/// <summary>Deletes rows from an SQLite file and shrinks it, on a full disk with the room of its reserve. Every step is
/// an ordinary commit, so a kill at any moment leaves the file whole.</summary>
/// <param name="database">The database.</param>
/// <param name="reserve">Its reserve.</param>
/// <param name="connect">Creates a connection that may write.</param>
internal sealed class SqliteSpace(SqliteDatabase database, SqliteReserve reserve, Func<DbConnection> connect)
{
    /// <summary>The most pages, of 4 KiB, that one commit gives back. Each may need a page in the log.</summary>
    private const int LongestStep = 1024;

    /// <summary>Below this number of pages, a step's own changes outweigh what it frees.</summary>
    private const int ShortestStep = 8;

    public static bool IsFull(SqliteException error) =>
        error.SqliteErrorCode == raw.SQLITE_FULL || error.SqliteExtendedErrorCode == raw.SQLITE_IOERR_SHMSIZE;

    /// <summary>Runs a transaction that deletes rows.</summary>
    public async Task DeleteAsync(Func<Session, Task> delete)
    {
        await RequireAsync(delete);
        try
        {
            // SQLite searches the list of free pages for each one that it gives back, so the list must stay short.
            await ShrinkAsync(tolerated: LongestStep);
        }
        catch (Exception e) when (DatabaseError.IsFailure(e))
        {
            // The rows are deleted; ReclaimAsync tries again, and reports a failure.
        }
    }

    /// <summary>Gives all free pages back, and empties the log.</summary>
    public async Task ReclaimAsync()
    {
        await ShrinkAsync(tolerated: 0);
        await RequireAsync(static session => session.Sql("PRAGMA wal_checkpoint(TRUNCATE)").RunAsync());
    }

    private static Task<int> CheckpointAsync(Session session) => session.Sql("PRAGMA wal_checkpoint").RunAsync();

    /// <summary>The pragma frees a page for each row that is read.</summary>
    private static Task<List<bool>> VacuumAsync(Session session, int pages) =>
        session.Sql(FormattableString.Invariant($"PRAGMA incremental_vacuum({pages})")).RowsAsync(static _ => true);

    /// <summary>Gives free pages back in steps, each as long as the disk allows, until few enough remain.</summary>
    private async Task ShrinkAsync(int tolerated)
    {
        int step = LongestStep;
        while (await FreePagesAsync() > tolerated)
        {
            if (await TryAsync(session => VacuumAsync(session, step)))
            {
                step = Math.Min(2 * step, LongestStep);
            }
            else if (step > ShortestStep)
            {
                step /= 2;
            }
            else
            {
                await RequireAsync(static session => VacuumAsync(session, ShortestStep));
            }

            // The file shrinks only at a checkpoint.
            await TryAsync(CheckpointAsync);
        }
    }

    /// <summary>None in a file that another program has rewritten without <c>auto_vacuum</c>, which cannot shrink.
    /// </summary>
    private Task<long> FreePagesAsync() => database.UseAsync(
        static async session => await session
            .Sql("SELECT freelist_count FROM pragma_freelist_count, pragma_auto_vacuum WHERE auto_vacuum > 0")
            .NumberAsync() ?? 0,
        CancellationToken.None);

    /// <summary>Runs a request, and makes room for it if need be.</summary>
    /// <exception cref="IOException">There is too little; the message has the remedy.</exception>
    private async Task RequireAsync(Func<Session, Task> request)
    {
        // A checkpoint lets the log start again in the room that it has.
        async Task<bool> FitsAsync() =>
            await TryAsync(request) || (await TryAsync(CheckpointAsync) && await TryAsync(request));
        if (!await FitsAsync() && !(reserve.GiveUp() && await FitsAsync()))
        {
            throw new IOException("the disk is full, and deleting needs a little room; free a few megabytes");
        }
    }

    /// <returns>False if the disk is too full.</returns>
    private async Task<bool> TryAsync(Func<Session, Task> request)
    {
        try
        {
            await using DbConnection connection = connect();
            await connection.OpenAsync();
            await database.SetUpAsync(connection, CancellationToken.None);
            var session = new Session(database, "", connection, CancellationToken.None);
            await session.Sql("PRAGMA temp_store = MEMORY").RunAsync();
            await request(session);
            return true;
        }
        catch (SqliteException e) when (IsFull(e))
        {
            return false;
        }
    }
}
