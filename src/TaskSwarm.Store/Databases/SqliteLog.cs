using System.Buffers.Binary;
using Microsoft.Data.Sqlite;
using Microsoft.Win32.SafeHandles;
using SQLitePCL;

namespace TaskSwarm.Store.Databases;

/// <summary>A checkpoint for a full disk. SQLite's own needs room for the log and its copy at once; this one shortens
/// the log as the file grows.</summary>
/// <remarks>The layout is that of sqlite.org/fileformat.html#the_write_ahead_log.</remarks>
internal static class SqliteLog
{
    private const int HeaderBytes = 32;
    private const int PageSizeOffset = 8;

    /// <summary>A frame begins with the number of its page and, if it ends a commit, the pages of the whole file.
    /// </summary>
    private const int FrameHeaderBytes = 24;
    private const int FilePagesOffset = 4;

    /// <summary>The most frames in memory. A log is rarely longer, so it is usually moved in one step.</summary>
    private const int FramesPerStep = 16_384;

    /// <summary><c>SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE</c>.</summary>
    private const int NoCheckpointOnClose = 1006;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>Moves the committed frames into the file, the newest first.</summary>
    /// <param name="database">Reports a wait.</param>
    /// <param name="connection">Holds the exclusive lock. Afterwards it can only be closed: its index of the log is
    /// stale, and POSIX has dropped the lock with our handle.</param>
    /// <param name="path">The file.</param>
    /// <param name="frames">The number of committed frames, which SQLite has verified.</param>
    public static async Task MoveIntoFileAsync(Database database, SqliteConnection connection, string path, long frames)
    {
        SqliteException.ThrowExceptionForRC(
            raw.sqlite3_db_config(connection.Handle, NoCheckpointOnClose, 1, out _), connection.Handle);
        using SafeFileHandle file = Open(path);
        using var log = new FileStream(Open(path + "-wal"), FileAccess.ReadWrite, bufferSize: 0);
        int pageBytes = NumberAt(log, PageSizeOffset);
        int frameBytes = FrameHeaderBytes + pageBytes;
        int filePages = NumberAt(log, HeaderBytes + ((frames - 1) * frameBytes) + FilePagesOffset);
        var written = new HashSet<int>();
        byte[] buffer = new byte[Math.Min(frames, FramesPerStep) * frameBytes];
        while (frames > 0)
        {
            int count = (int)Math.Min(frames, FramesPerStep);
            frames -= count;
            long start = HeaderBytes + (frames * frameBytes);
            log.Position = start;
            log.ReadExactly(buffer, 0, count * frameBytes);
            log.SetLength(frames == 0 ? 0 : start);
            for (int index = count - 1; index >= 0; index--)
            {
                ReadOnlyMemory<byte> frame = buffer.AsMemory(index * frameBytes, frameBytes);
                int page = BinaryPrimitives.ReadInt32BigEndian(frame.Span);
                if (page <= filePages && written.Add(page))
                {
                    await WriteAsync(database, file, frame[FrameHeaderBytes..], (page - 1L) * pageBytes);
                }
            }
        }

        RandomAccess.SetLength(file, (long)filePages * pageBytes);
        RandomAccess.FlushToDisk(file);
        log.Flush(flushToDisk: true);
    }

    /// <summary>Never gives up, since the page is now only in memory. Another program may have taken the room.
    /// </summary>
    private static async Task WriteAsync(Database database, SafeFileHandle file, ReadOnlyMemory<byte> page, long offset)
    {
        for (bool isReported = false; ; isReported = true)
        {
            try
            {
                await RandomAccess.WriteAsync(file, page, offset);
                return;
            }
            catch (IOException e)
            {
                if (!isReported)
                {
                    database.Report($"waits for room ({e.Message}). Free some; killing this command would damage it");
                }

                await Task.Delay(Pause);
            }
        }
    }

    private static SafeFileHandle Open(string path) =>
        File.OpenHandle(path, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite | FileShare.Delete);

    private static int NumberAt(FileStream log, long offset)
    {
        Span<byte> number = stackalloc byte[sizeof(int)];
        log.Position = offset;
        log.ReadExactly(number);
        return BinaryPrimitives.ReadInt32BigEndian(number);
    }
}
