using System.Data.Common;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace TaskSwarm.Store.Databases;

/// <summary>An SQLite file in WAL mode.</summary>
/// <remarks>
/// Epochs are committed with synchronous=NORMAL: a killed process loses nothing; a power loss loses at most the last
/// epochs, so a valid prefix remains from which the run can be resumed. The run's last commit uses synchronous=FULL,
/// which makes all earlier ones durable as well.
/// </remarks>
internal sealed class SqliteDatabase(StoreAddress address, StoreOptions options) : Database(address, options)
{
    private const int MaxReadings = 10;

    private static readonly Lazy<bool> HasLibrary = new(LoadLibrary);

    private readonly string _path = SqliteFileInspector.RealPath(address.SqlitePath!);
    private readonly SqliteReserve _reserve = new(SqliteFileInspector.RealPath(address.SqlitePath!));
    private bool _isThere;

    /// <summary>Why the file is read-only, worded as the end of a sentence; null if it is writable.</summary>
    private string? _obstacle;

    /// <summary>Whether that obstacle is a full disk, from which rows can still be deleted.</summary>
    private bool _isFull;

    public override string ProviderName => LinqToDB.ProviderName.SQLiteMS;

    protected override bool AllowsOthers => false;

    protected override IReadOnlyList<string> Migrations => SqliteSchema.Migrations;

    /// <exception cref="StoreException">The native library cannot be loaded, so the store could not even be closed.
    /// </exception>
    public static SqliteDatabase Of(StoreAddress address, StoreOptions options) => HasLibrary.Value
        ? new SqliteDatabase(address, options)
        : throw new StoreException("SQLite cannot be loaded: build or install TaskSwarm again on this machine "
            + "(commands with --store none or with PostgreSQL run without it).");

    public override async Task PrepareAsync(CancellationToken cancellation)
    {
        SemaphoreSlim opening = SqliteFileInspector.OpeningOf(_path);
        await opening.WaitAsync(cancellation);
        try
        {
            await LookAndOpenAsync(cancellation);
            _isThere = true;
            SqliteFileInspector.Enter(_path);
        }
        catch
        {
            // Close pooled connections now, since the next inspection of the file would drop their POSIX locks.
            Reopen();
            throw;
        }
        finally
        {
            opening.Release();
        }
    }

    public override DbConnection Connect() =>
        _obstacle is null ? Connect(_path, SqliteOpenMode.ReadWrite, isPooled: true) : ConnectReadOnly();

    public override Task SetUpAsync(DbConnection opened, CancellationToken cancellation) =>
        new Session(this, "", opened, cancellation).Sql(FormattableString.Invariant($"""
            PRAGMA busy_timeout = {(long)Options.SqliteLockWait.TotalMilliseconds}; PRAGMA synchronous = NORMAL;
            {(Options.SqlitePageLimit is int pages ? $"PRAGMA max_page_count = {pages};" : "")}
            """)).RunAsync();

    public override Task MakeDurableAsync(Session session) => session.Sql("PRAGMA synchronous = FULL").RunAsync();

    /// <summary>
    /// A read-only file cannot be locked: if the file changes during a read, the result may mix two states, and the
    /// read is repeated.
    /// </summary>
    protected override async Task<T> RepeatAsync<T>(Func<Task<T>> read)
    {
        if (_obstacle is null)
        {
            return await read();
        }

        for (int reading = 0; reading < MaxReadings; reading++)
        {
            (long, DateTime) before = Stamp();
            try
            {
                T value = await read();
                if (Stamp() == before)
                {
                    return value;
                }
            }
            catch (Exception e) when (e is not OperationCanceledException && Stamp() != before)
            {
                // The file has changed during the read, so try again.
            }
        }

        throw new StoreUnavailableException(
            $"{Address} is read-only from here, and another program changes it faster than it can be read.");
    }

    public override bool Reopen()
    {
        using SqliteConnection connection = Connect(_path, SqliteOpenMode.ReadWrite, isPooled: true);
        SqliteConnection.ClearPool(connection);
        return true;
    }

    public override DatabaseError Explain(Exception exception) => DatabaseError.Find<SqliteException>(exception) switch
    {
        _ when _isThere && !File.Exists(_path) =>
            new(DatabaseErrorKind.Corrupt, "its file is gone, deleted or moved while it was used"),
        null => DatabaseError.General(exception),
        { SqliteErrorCode: raw.SQLITE_READONLY } when _obstacle is string why => new(DatabaseErrorKind.Permanent, why),
        SqliteException cause => Classify(cause),
    };

    public override void ReserveFor(long bytes)
    {
        if (_obstacle is null)
        {
            _reserve.Grow(bytes);
        }
    }

    public override Task DeleteAsync(string during, Func<Session, Task> delete) =>
        FreeAsync(during, space => space.DeleteAsync(delete));

    public override Task ReclaimAsync(string during) =>
        _obstacle is null || _isFull ? FreeAsync(during, static space => space.ReclaimAsync()) : Task.CompletedTask;

    public override Task<long> SizeAsync(Session session) => Task.FromResult(
        new[] { _path, _path + "-wal" }.Where(File.Exists).Sum(p => new FileInfo(p).Length));

    public override async ValueTask DisposeAsync()
    {
        // The last connection to close moves the log into the file, for which the reserve has held the room.
        if (_reserve.IsUsed)
        {
            _reserve.Shrink();
        }

        await base.DisposeAsync();
        Reopen();
        if (_reserve.IsUsed)
        {
            _reserve.Grow(commit: 0);
        }

        if (_isThere)
        {
            _isThere = false;
            SqliteFileInspector.Leave(_path);
        }
    }

    private static SqliteConnection Connect(string source, SqliteOpenMode mode, bool isPooled = false) => new(
        new SqliteConnectionStringBuilder { DataSource = source, Mode = mode, Pooling = isPooled, DefaultTimeout = 1 }
            .ToString());

    /// <summary>Frees space, and waits for other programs as a writer does.</summary>
    private Task<bool> FreeAsync(string during, Func<SqliteSpace, Task> free) => this.AttemptAsync(during, async _ =>
    {
        await free(new SqliteSpace(
            this, _reserve, () => _isFull ? Connect(_path, SqliteOpenMode.ReadWrite, isPooled: true) : Connect()));
        return true;
    }, CancellationToken.None);

    private async Task LookAndOpenAsync(CancellationToken cancellation)
    {
        bool isStore = LookAtFile() switch
        {
            SqliteFileKind.Absent => false,
            SqliteFileKind.Unmarked => await InspectUnmarkedAsync(cancellation),
            SqliteFileKind.Ours => await InspectOursAsync(cancellation),
            _ => throw new StoreException(
                $"{Address} is not an SQLite database. Nothing was changed; give another path."),
        };
        if (!isStore)
        {
            RequireCreation();
            await CreateAsync(cancellation);
        }
    }

    private SqliteFileKind LookAtFile()
    {
        try
        {
            return SqliteFileInspector.Look(_path);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new StoreException($"{Address} cannot be read: {e.Message}", e);
        }
    }

    private async Task<bool> InspectOursAsync(CancellationToken cancellation)
    {
        _obstacle = SqliteFileInspector.MayWrite(_path) ? null : "the file is read-only";
        if (_obstacle is null)
        {
            try
            {
                return await UseAsync(InspectAsync, cancellation);
            }
            catch (SqliteException e) when (e.SqliteErrorCode is raw.SQLITE_CANTOPEN or raw.SQLITE_READONLY)
            {
                // SQLite creates the write-ahead log in the same folder.
                _obstacle = "its folder is read-only";
            }
            catch (SqliteException e) when (e.SqliteErrorCode is raw.SQLITE_IOERR or raw.SQLITE_FULL
                && !Options.CreateIfMissing)
            {
                // The disk is full or failing: open read-only, so that the user can still list the runs.
                _obstacle = Classify(e).Words;
                _isFull = SqliteSpace.IsFull(e);
                Reopen();
            }
        }

        return Options.CreateIfMissing
            ? throw new StoreException($"No run can be stored in {Address}: {_obstacle}. Give another address.")
            : await RepeatAsync(() => UseAsync(InspectAsync, cancellation));
    }

    /// <summary>
    /// A connection for reading without any write: by default SQLite would create a log and its index beside
    /// the file, with permissions that prevent other users from writing later.
    /// </summary>
    private SqliteConnection ConnectReadOnly()
    {
        string escaped = Uri.EscapeDataString(_path).Replace("%2F", "/", StringComparison.Ordinal);
        if (!SqliteFileInspector.HasLog(_path))
        {
            return Connect($"file:{escaped}?immutable=1", SqliteOpenMode.ReadOnly);
        }

        if (!File.Exists(_path + "-shm"))
        {
            throw new StoreException($"{Address} is read-only, and its last changes are still in {_path}-wal, which "
                + "cannot be read without write access. Copy both files to a writable folder, and give that address.");
        }

        // With a read-only index, SQLite builds one in memory if the disk has no room for it.
        return Connect(_isFull ? $"file:{escaped}?readonly_shm=1" : _path, SqliteOpenMode.ReadOnly);
    }

    private (long Length, DateTime Written) Stamp() =>
        new FileInfo(_path) is { Exists: true } file ? (file.Length, file.LastWriteTimeUtc) : default;

    /// <summary>
    /// Inspects a file that may belong to another program without writing to it. Exception: the unfinished transaction
    /// of a killed writer, which must be rolled back before anything can be read.
    /// </summary>
    private async Task<bool> InspectUnmarkedAsync(CancellationToken cancellation)
    {
        try
        {
            return await InspectAsync(SqliteOpenMode.ReadOnly, cancellation);
        }
        catch (SqliteException e) when (e.SqliteExtendedErrorCode == raw.SQLITE_READONLY_ROLLBACK)
        {
            return await InspectAsync(SqliteOpenMode.ReadWrite, cancellation);
        }
    }

    private async Task<bool> InspectAsync(SqliteOpenMode mode, CancellationToken cancellation)
    {
        await using SqliteConnection connection = Connect(_path, mode);
        await connection.OpenAsync(cancellation);
        return await InspectAsync(new Session(this, "", connection, cancellation));
    }

    /// <summary>SQLite takes its write lock at the beginning of a transaction.</summary>
    protected override ValueTask<DbTransaction> BeginSchemaChangeAsync(Session session) => session.BeginAsync();

    protected override Task<List<string>> TablesAsync(Session session) => session
        .Sql("SELECT name FROM sqlite_master WHERE type IN ('table', 'view') AND substr(name, 1, 7) <> 'sqlite_'")
        .TextsAsync();

    private async Task CreateAsync(CancellationToken cancellation)
    {
        try
        {
            Directory.CreateDirectory(Path.GetDirectoryName(_path)!);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new StoreException($"{Address} cannot be created: {e.Message}", e);
        }

        await using SqliteConnection connection = Connect(_path, SqliteOpenMode.ReadWriteCreate);
        await connection.OpenAsync(cancellation);
        await SetUpAsync(connection, cancellation);
        var session = new Session(this, "", connection, cancellation);
        await session.Sql("PRAGMA auto_vacuum = INCREMENTAL; PRAGMA journal_mode = WAL").RunAsync();
        await CreateAsync(session, SqliteSchema.Create);
    }

    private static DatabaseError Classify(SqliteException cause) => cause.SqliteErrorCode switch
    {
        raw.SQLITE_CONSTRAINT => new(DatabaseErrorKind.Refused, $"a row was refused ({cause.Message})"),
        // The tables existed when the store was opened.
        raw.SQLITE_ERROR when cause.Message.Contains("no such table", StringComparison.Ordinal) =>
            new(DatabaseErrorKind.Corrupt, "its tables are gone"),
        raw.SQLITE_BUSY or raw.SQLITE_LOCKED =>
            new(DatabaseErrorKind.Transient, "the file is locked by another program"),
        raw.SQLITE_READONLY => new(DatabaseErrorKind.Permanent, "the file is read-only"),
        raw.SQLITE_IOERR when cause.SqliteExtendedErrorCode == raw.SQLITE_IOERR_SHMSIZE =>
            new(DatabaseErrorKind.Transient, "the disk is full"),
        raw.SQLITE_IOERR => new(DatabaseErrorKind.Transient, "the disk failed to read or write"),
        raw.SQLITE_CORRUPT => new(DatabaseErrorKind.Corrupt, $"SQLite reports a malformed file ({cause.Message})"),
        raw.SQLITE_FULL => new(DatabaseErrorKind.Transient, "the disk is full"),
        raw.SQLITE_CANTOPEN => new(DatabaseErrorKind.Transient, "the file cannot be opened"),
        raw.SQLITE_AUTH => new(DatabaseErrorKind.Permanent, "access to the file is denied"),
        raw.SQLITE_NOTADB => new(DatabaseErrorKind.Corrupt, "the file is no longer an SQLite database"),
        _ => new(DatabaseErrorKind.Permanent, cause.Message),
    };

    /// <summary>Loads SQLite's native library by creating a connection object; false if that fails.</summary>
    private static bool LoadLibrary()
    {
        try
        {
            using var connection = new SqliteConnection();
            return raw.sqlite3_libversion_number() > 0;
        }
        catch (Exception e) when (e.GetBaseException() is DllNotFoundException or BadImageFormatException)
        {
            return false;
        }
    }
}
