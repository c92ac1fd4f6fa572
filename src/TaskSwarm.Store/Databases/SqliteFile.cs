using System.Buffers.Binary;
using System.Collections.Concurrent;

namespace TaskSwarm.Store.Databases;

/// <summary>The type of a file according to its header, read before SQLite opens it.</summary>
internal enum SqliteFile
{
    /// <summary>The file is missing or empty.</summary>
    Absent,

    /// <summary>Not an SQLite database.</summary>
    Foreign,

    /// <summary>An SQLite database without our application id (yet).</summary>
    Unmarked,

    /// <summary>A database with our application id.</summary>
    Ours,
}

/// <summary>Inspects files before SQLite opens them.</summary>
/// <remarks>
/// POSIX drops all locks of a process on a file as soon as the process closes any handle to it. So a file that this
/// process has open in SQLite must not be opened a second time: another process would then consider itself the last
/// user and delete the log of an active writer. The stores of one process therefore open a file one after the other.
/// </remarks>
internal static class SqliteFiles
{
    private static readonly Dictionary<string, int> Open = [];
    private static readonly ConcurrentDictionary<string, SemaphoreSlim> Openings = [];

    private const int HeadSize = 100;
    private const int ApplicationIdOffset = 68;

    private static ReadOnlySpan<byte> JournalMagic => [0xd9, 0xd5, 0x05, 0xf9, 0x20, 0xa1, 0x63, 0xd7];

    /// <summary>The lock held while a store inspects and opens a file, until <see cref="Enter"/>.</summary>
    public static SemaphoreSlim OpeningOf(string path) => Openings.GetOrAdd(path, static _ => new SemaphoreSlim(1, 1));

    /// <summary>Registers a store of this process that uses a file.</summary>
    public static void Enter(string path)
    {
        lock (Open)
        {
            Open[path] = Open.GetValueOrDefault(path) + 1;
        }
    }

    /// <summary>Unregisters a store of this process that has closed a file.</summary>
    public static void Leave(string path)
    {
        lock (Open)
        {
            if (--Open[path] == 0)
            {
                Open.Remove(path);
            }
        }
    }

    public static SqliteFile Look(string path)
    {
        if (IsOpen(path))
        {
            return SqliteFile.Ours;
        }

        FileStream opened;
        try
        {
            opened = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
        }
        catch (Exception e) when (e is FileNotFoundException or DirectoryNotFoundException)
        {
            // File.Exists cannot be used: it also returns false for a folder without read permission.
            return SqliteFile.Absent;
        }

        using FileStream file = opened;
        byte[] head = new byte[HeadSize];
        int read = file.ReadAtLeast(head, HeadSize, throwOnEndOfStream: false);
        if (BeganToWrite(path))
        {
            // The header may change when the unfinished transaction is rolled back.
            return SqliteFile.Unmarked;
        }

        if (read == 0)
        {
            return SqliteFile.Absent;
        }

        if (read < HeadSize || !head.AsSpan().StartsWith("SQLite format 3\0"u8))
        {
            return SqliteFile.Foreign;
        }

        return BinaryPrimitives.ReadInt32BigEndian(head.AsSpan(ApplicationIdOffset)) == SqliteSchema.ApplicationId
            ? SqliteFile.Ours
            : SqliteFile.Unmarked;
    }

    /// <summary>Whether the file itself is writable; its folder may still be read-only and prevent the log.</summary>
    public static bool MayWrite(string path)
    {
        if (IsOpen(path))
        {
            return true;
        }

        try
        {
            using var file = new FileStream(
                path, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite | FileShare.Delete);
            return true;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    private static bool IsOpen(string path)
    {
        lock (Open)
        {
            return Open.ContainsKey(path) && File.Exists(path);
        }
    }

    /// <summary>Whether the write-ahead log may contain commits.</summary>
    public static bool HasLog(string path) => new FileInfo(path + "-wal") is { Exists: true, Length: > 0 };

    /// <summary>Whether there is a rollback journal, left by an active or a killed writer.</summary>
    private static bool BeganToWrite(string path)
    {
        string journal = path + "-journal";
        if (!File.Exists(journal))
        {
            return false;
        }

        byte[] head = new byte[JournalMagic.Length];
        using var file = new FileStream(
            journal, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
        return file.ReadAtLeast(head, head.Length, throwOnEndOfStream: false) == head.Length
            && head.AsSpan().SequenceEqual(JournalMagic);
    }
}

internal static class SqliteSchema
{
    /// <summary>
    /// SQLite application id in the file's header ("TSWM"): identifies our files before SQLite opens them.
    /// </summary>
    public const int ApplicationId = 0x5453574D;

    private const string Layouts = """
        CREATE TABLE taskswarm_layouts(
          id TEXT NOT NULL PRIMARY KEY, sum BLOB NOT NULL, content BLOB NOT NULL);
        """;

    private const string Pieces = """
        CREATE TABLE taskswarm_pieces(
          run TEXT NOT NULL, id BLOB NOT NULL, number INTEGER NOT NULL, content BLOB NOT NULL,
          PRIMARY KEY(run, id, number));
        """;

    /// <summary>The steps from each version to the next; see <see cref="Database.MigrateAsync"/>.</summary>
    public static readonly string[] Migrations = [Layouts, Pieces];

    private static readonly string SnapshotFence = $"""
        BEGIN
          SELECT RAISE(ABORT, 'taskswarm: not the owner of the run, or no such epoch') WHERE NOT EXISTS(
            SELECT 1 FROM taskswarm_runs WHERE id = NEW.persistence_id AND owner = substr(NEW.snapshot, 5, 16)
              AND epochs - fork_epoch >= NEW.sequence_number);
          UPDATE taskswarm_snapshots SET created = {Database.Created}
            WHERE persistence_id = NEW.persistence_id AND sequence_number = NEW.sequence_number;
        END;
        """;

    /// <summary>The whole schema, created in one transaction.</summary>
    /// <remarks>
    /// The triggers implement fencing: an epoch is inserted only if its writer owns the run and its number is the next
    /// one. The same commit updates the number of epochs and bytes in the run's row. The triggers also replace
    /// Akka.Persistence's wall time by a constant, so that every byte of a row can be verified.
    /// </remarks>
    public static readonly string Create = $"""
        PRAGMA application_id = {ApplicationId};
        CREATE TABLE taskswarm_schema(version INTEGER NOT NULL);
        CREATE TABLE taskswarm_runs(
          id TEXT NOT NULL PRIMARY KEY,
          scenario TEXT NOT NULL, kind TEXT NOT NULL, strategy TEXT NOT NULL, seed INTEGER NOT NULL,
          scenario_hash TEXT NOT NULL, version TEXT NOT NULL, keep INTEGER NOT NULL,
          parent TEXT REFERENCES taskswarm_runs(id), fork_epoch INTEGER NOT NULL, parent_sum BLOB NOT NULL,
          started_at INTEGER NOT NULL, genesis BLOB NOT NULL,
          state INTEGER NOT NULL, epochs INTEGER NOT NULL, bytes INTEGER NOT NULL,
          owner BLOB, owner_machine TEXT, owner_process TEXT, lease_until INTEGER NOT NULL,
          ended_at INTEGER, digest TEXT NOT NULL, events INTEGER NOT NULL, simulated INTEGER NOT NULL,
          head_sum BLOB NOT NULL, seal BLOB) WITHOUT ROWID;
        CREATE INDEX taskswarm_runs_parent ON taskswarm_runs(parent) WHERE parent IS NOT NULL;
        CREATE TABLE taskswarm_blobs(
          run TEXT NOT NULL, name TEXT NOT NULL, sum BLOB NOT NULL, content BLOB NOT NULL,
          PRIMARY KEY(run, name));
        {Layouts}
        {Pieces}
        CREATE TABLE taskswarm_journal(
          ordering INTEGER PRIMARY KEY AUTOINCREMENT,
          persistence_id TEXT NOT NULL, sequence_number INTEGER NOT NULL, deleted INTEGER NOT NULL,
          created INTEGER NOT NULL, tags TEXT, identifier INTEGER, manifest TEXT NOT NULL, message BLOB NOT NULL,
          UNIQUE(persistence_id, sequence_number));
        CREATE TABLE taskswarm_snapshots(
          persistence_id TEXT NOT NULL, sequence_number INTEGER NOT NULL, created INTEGER NOT NULL,
          manifest TEXT NOT NULL, serializer_id INTEGER, snapshot BLOB NOT NULL,
          PRIMARY KEY(persistence_id, sequence_number));
        CREATE TRIGGER taskswarm_journal_fence AFTER INSERT ON taskswarm_journal BEGIN
          UPDATE taskswarm_runs SET epochs = epochs + 1, bytes = bytes + length(NEW.message)
            WHERE id = NEW.persistence_id AND owner = substr(NEW.message, 5, 16)
              AND epochs - fork_epoch = NEW.sequence_number - 1;
          SELECT RAISE(ABORT, 'taskswarm: not the owner of the run, or not the next epoch') WHERE changes() = 0;
          UPDATE taskswarm_journal SET created = {Database.Created} WHERE ordering = NEW.ordering;
        END;
        CREATE TRIGGER taskswarm_snapshots_fence AFTER INSERT ON taskswarm_snapshots {SnapshotFence}
        CREATE TRIGGER taskswarm_snapshots_refence AFTER UPDATE ON taskswarm_snapshots {SnapshotFence}
        INSERT INTO taskswarm_schema(version) VALUES({Database.SchemaVersion});
        """;
}
