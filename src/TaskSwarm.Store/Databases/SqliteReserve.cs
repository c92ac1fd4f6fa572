using System.Security.Cryptography;

namespace TaskSwarm.Store.Databases;

/// <summary>A file beside a store that holds the room which deleting needs on a full disk: for the commit that deletes,
/// and for moving the write-ahead log into the store. It has no content, so it may be missing or left over.</summary>
/// <remarks>No failure is reported. A reserve that cannot grow has taken the last room, so the log cannot outgrow it.
/// </remarks>
/// <param name="store">The store's file.</param>
internal sealed class SqliteReserve(string store)
{
    /// <summary>Room for the log's index and for the commits that delete a small run and shrink the file.</summary>
    private const long LeastBytes = 256 << 10;

    /// <summary>Deleting changes up to about one in so many pages of what it frees.</summary>
    private const int StoreBytesPerByte = 100;

    /// <summary>The limit for a store without a log.</summary>
    private const long MostBytes = 64 << 20;

    /// <summary>Random, since some file systems store neither zeros nor repetitions within a block.</summary>
    private static readonly byte[] Filling = RandomNumberGenerator.GetBytes(128 << 10);

    private readonly string _path = store + "-reserve";

    /// <summary>Whether it was grown or given up through this object.</summary>
    public bool IsUsed { get; private set; }

    private long RestingBytes => Math.Min(LeastBytes + (LengthOf(store) / StoreBytesPerByte), MostBytes);

    /// <summary>Makes it cover the log, and a commit of so many bytes that is about to be added to that.</summary>
    public void Grow(long commit)
    {
        IsUsed = true;
        long wanted = RestingBytes + LengthOf(store + "-wal") + commit;
        if (LengthOf(_path) >= wanted || !File.Exists(store))
        {
            return;
        }

        Change(file =>
        {
            file.Position = file.Length;
            while (file.Position < wanted)
            {
                file.Write(Filling, 0, (int)Math.Min(Filling.Length, wanted - file.Position));
            }
        });
    }

    /// <summary>Frees the room that was held for the log, which is about to be moved into the store.</summary>
    public void Shrink()
    {
        long wanted = RestingBytes;
        if (LengthOf(_path) > wanted)
        {
            Change(file => file.SetLength(Math.Min(file.Length, wanted)));
        }
    }

    /// <summary>Frees all its room.</summary>
    /// <returns>False if it has freed none.</returns>
    public bool GiveUp()
    {
        if (LengthOf(_path) == 0)
        {
            return false;
        }

        IsUsed = true;
        return Try(() => File.Delete(_path));
    }

    private static long LengthOf(string path) => new FileInfo(path) is { Exists: true } file ? file.Length : 0;

    private static bool Try(Action change)
    {
        try
        {
            change();
            return true;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    private void Change(Action<FileStream> change) => Try(() =>
    {
        // In a stranger's folder, a link of this name could lead to any file of the user.
        if (new FileInfo(_path).LinkTarget is null)
        {
            // Alone, since writing behind an end that another process has just cut would leave a hole.
            using var file = new FileStream(_path, FileMode.OpenOrCreate, FileAccess.Write, FileShare.None, 0);
            change(file);
        }
    });
}
