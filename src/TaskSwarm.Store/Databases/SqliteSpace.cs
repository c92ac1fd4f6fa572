using System.Runtime.InteropServices;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace TaskSwarm.Store.Databases;

/// <summary>Deletes rows from an SQLite file and shrinks it, however little room its disk has.</summary>
/// <remarks>
/// A commit needs room for its pages in the write-ahead log. If there is none, one step is made in place, with the
/// journal in memory, and frees the room for the next. That step cannot be rolled back after a power loss, so it is the
/// last resort, and is kept short.
/// </remarks>
/// <param name="database">The database.</param>
/// <param name="path">Its file.</param>
/// <param name="connect">Creates a connection that may write; the argument says whether it is pooled.</param>
internal sealed class SqliteSpace(SqliteDatabase database, string path, Func<bool, SqliteConnection> connect)
{
    /// <summary>The most pages, of 4 KiB, that one commit gives back. Each may need a page in the log.</summary>
    private const int LongestStep = 1024;

    /// <summary>Below this number of pages, a step's own changes outweigh what it frees.</summary>
    private const int ShortestStep = 8;

    /// <summary>The pages that a step in place gives back: room for the log, its index, and some short steps.</summary>
    private const int StepInPlace = 64;

    private const string Remedy = "free a few megabytes";

    /// <summary>File systems that never overwrite in place, on which a step could fail halfway.</summary>
    private static readonly string[] CopyOnWrite = ["apfs", "bcachefs", "btrfs", "f2fs", "refs", "zfs"];

    private static readonly PosixSignal[] Signals = [PosixSignal.SIGINT, PosixSignal.SIGTERM, PosixSignal.SIGHUP];

    public static bool IsFull(SqliteException error) =>
        error.SqliteErrorCode == raw.SQLITE_FULL || error.SqliteExtendedErrorCode == raw.SQLITE_IOERR_SHMSIZE;

    /// <summary>Runs a transaction that deletes rows.</summary>
    public async Task DeleteAsync(Func<Session, Task> delete)
    {
        // A checkpoint lets the log start again in the room that it has.
        if (!await TryAsync(delete) && !(await TryAsync(CheckpointAsync) && await TryAsync(delete)))
        {
            await InPlaceAsync(delete);
        }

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
        if (!await TryAsync(static session => session.Sql("PRAGMA wal_checkpoint(TRUNCATE)").RunAsync())
            && SqliteFileInspector.HasLog(path))
        {
            await InPlaceAsync(static _ => Task.CompletedTask);
        }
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
                await InPlaceAsync(static _ => Task.CompletedTask);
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

    /// <returns>False if the disk is too full.</returns>
    private async Task<bool> TryAsync(Func<Session, Task> request)
    {
        try
        {
            await using SqliteConnection connection = connect(true);
            await request(await OpenAsync(connection));
            return true;
        }
        catch (SqliteException e) when (IsFull(e))
        {
            return false;
        }
    }

    private async Task<Session> OpenAsync(SqliteConnection connection, bool isAlone = false)
    {
        await connection.OpenAsync();
        var session = new Session(database, "", connection, CancellationToken.None);
        if (isAlone)
        {
            // Set before the first read, this also keeps the log's index in memory.
            await session.Sql("PRAGMA locking_mode = EXCLUSIVE").RunAsync();
        }

        await database.SetUpAsync(connection, CancellationToken.None);
        await session.Sql("PRAGMA temp_store = MEMORY").RunAsync();
        return session;
    }

    /// <exception cref="IOException">That is not possible; the message has the remedy.</exception>
    private async Task InPlaceAsync(Func<Session, Task> delete)
    {
        if (CopyOnWrite.Contains(new DriveInfo(path).DriveFormat, StringComparer.OrdinalIgnoreCase))
        {
            throw new IOException($"the disk is full, and its file system needs room even to overwrite; {Remedy}");
        }

        // A signal takes effect when the file is whole again.
        var whole = new TaskCompletionSource();
        void HoldBack(PosixSignalContext signal) => whole.Task.GetAwaiter().GetResult();
        PosixSignalRegistration[] delays = [.. Signals.Select(one => PosixSignalRegistration.Create(one, HoldBack))];
        try
        {
            database.Reopen();
            await EmptyLogAsync();
            await WithoutJournalAsync(delete);
        }
        catch (SqliteException e) when (e.SqliteErrorCode == raw.SQLITE_BUSY)
        {
            throw new IOException($"the disk is full, and another program has the file open; stop it, or {Remedy}");
        }
        finally
        {
            whole.SetResult();
            foreach (PosixSignalRegistration delay in delays)
            {
                delay.Dispose();
            }
        }
    }

    /// <summary>A run that has filled the disk leaves commits in the log for which the file cannot grow.</summary>
    private async Task EmptyLogAsync()
    {
        await using SqliteConnection connection = connect(false);
        Session session = await OpenAsync(connection, isAlone: true);
        try
        {
            await CheckpointAsync(session);
        }
        catch (SqliteException e) when (IsFull(e))
        {
            List<long> frames = await session.Sql("PRAGMA wal_checkpoint(NOOP)").RowsAsync(static r => r.Number(1));
            await SqliteLog.MoveIntoFileAsync(database, connection, path, frames[0]);
        }
    }

    private async Task WithoutJournalAsync(Func<Session, Task> delete)
    {
        await using SqliteConnection connection = connect(false);
        Session session = await OpenAsync(connection, isAlone: true);

        // Without spills, the file is not touched before the commit.
        await session.Sql("PRAGMA journal_mode = MEMORY; PRAGMA cache_spill = OFF").RunAsync();
        try
        {
            await delete(session);
            await VacuumAsync(session, StepInPlace);
        }
        finally
        {
            await session.Sql("PRAGMA journal_mode = WAL").RunAsync();
        }
    }
}
