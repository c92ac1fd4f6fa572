using System.Data.Common;
using System.Net.Sockets;

namespace TaskSwarm.Store.Databases;

/// <summary>Common interface of the SQLite and PostgreSQL databases.</summary>
internal abstract partial class Database(StoreAddress address, StoreOptions options) : IAsyncDisposable
{
    /// <summary>The constant that replaces the wall time in every journal row. It is as wide as a real timestamp, so
    /// that rows keep their size.</summary>
    public const long Created = 0x4000_0000_0000_0000;

    private static readonly TimeSpan ProbeTime = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Silence = TimeSpan.FromSeconds(5);

    private Task<PersistenceSystem>? _persistence;
    private object? _starting;
    private int _closings;
    private int _overdue;
    private int _retrying;
    private bool _isReported;
    private volatile bool _hasReadFailed;

    public StoreAddress Address => address;

    public StoreOptions Options => options;

    /// <summary>Whether the database is unresponsive: a request is overdue or being retried, or the last read has
    /// failed.</summary>
    public bool IsAwaited => Volatile.Read(ref _overdue) > 0 || Volatile.Read(ref _retrying) > 0 || _hasReadFailed;

    /// <summary>A PostgreSQL server's timeouts, known after <see cref="PrepareAsync"/>; null for SQLite.</summary>
    public ConnectionTimeouts? Limits { get; protected set; }

    /// <summary>The LINQ to DB provider, for the plugin's configuration.</summary>
    public abstract string ProviderName { get; }

    /// <summary>The PostgreSQL schema of the tables, known once they are prepared; null for SQLite.</summary>
    public string? SchemaName { get; protected set; }

    /// <summary>Whether the journal lacks the trigger that counts epochs, so that readers have to count them.</summary>
    public bool HasUncountedEpochs { get; protected set; }

    public static Database For(StoreAddress address, StoreOptions options) => address.SqlitePath is null
        ? new PostgresDatabase(address, options)
        : SqliteDatabase.Of(address, options);

    public static string WhileWriting(string run) => $"while run {run} was written";

    /// <summary>Finds or creates our tables; throws without changes if the database is not ours.</summary>
    public abstract Task PrepareAsync(CancellationToken cancellation);

    /// <summary>A connection that is not open yet.</summary>
    public abstract DbConnection Connect();

    /// <summary>Adds the store's schema to the names of our tables and functions in a statement.</summary>
    public virtual string Qualify(string sql) => sql;

    /// <summary>Checks the triggers on which a writer relies. Restores a missing one, and corrects the runs that
    /// were stored without it.</summary>
    /// <exception cref="StoreException">A trigger is missing, and the user may not restore it.</exception>
    public virtual Task RepairAsync(Session session) => Task.CompletedTask;

    /// <summary>Terminates the transaction of a run's former writer, if that writer is stuck in the middle of a
    /// statement.</summary>
    public virtual Task EvictWriterAsync(Session session, string run) => Task.CompletedTask;

    /// <summary>Locks the input tables until this transaction ends. SQLite needs no lock, since it has one writer at a
    /// time.</summary>
    public virtual Task LockInputsAsync(Session session) => Task.CompletedTask;

    /// <summary>Locks a run's row until this transaction ends, so that nobody resumes or forks the run meanwhile.
    /// SQLite needs no lock.</summary>
    public virtual Task LockRunAsync(Session session, string run) => Task.CompletedTask;

    /// <summary>Updates the number of writes that are being retried: +1 when a retry begins, -1 when it ends.</summary>
    public void CountRetrying(int change) => Interlocked.Add(ref _retrying, change);

    public virtual Task SetUpAsync(DbConnection opened, CancellationToken cancellation) => Task.CompletedTask;

    /// <summary>The actor system with the persistence plugin; the first call starts it.</summary>
    public Task<PersistenceSystem> StartAsync() => LazyInitializer.EnsureInitialized(
        ref _persistence, ref _starting, () => Task.Run(() => PersistenceSystem.Rent(this)));

    /// <summary>Sends a request to the persistence plugin.</summary>
    public async Task<T> AskAsync<T>(string during, Func<PersistenceSystem, Task<T>> request, CancellationToken stop)
    {
        // The plugin's first requests are slow, so WatchAsync would report a false hang. If the request takes long, a
        // cheap SQL statement is watched instead.
        Statement probe = new Session(this, during, null, stop)
            .Sql("SELECT 1 FROM taskswarm_runs, taskswarm_journal, taskswarm_snapshots LIMIT 0");

        // Disposal waits for a probe of SQLite, whose connection would otherwise outlive the store.
        await using var timer = new Timer(_ => _ = probe.NumberAsync(), null, ProbeTime, Timeout.InfiniteTimeSpan);
        return await (await StartAsync()).UseAsync(this, request).WaitAsync(stop);
    }

    /// <summary>Runs a request over a connection of its own.</summary>
    public async Task<T> UseAsync<T>(Func<Session, Task<T>> request, CancellationToken cancellation)
    {
        await using DbConnection connection = Connect();
        await connection.OpenAsync(cancellation);
        await SetUpAsync(connection, cancellation);
        return await request(new Session(this, "", connection, cancellation));
    }

    /// <summary>Runs a request that may be repeated, and translates the database's exceptions.</summary>
    public async Task<T> ReadAsync<T>(string during, Func<Task<T>> read)
    {
        try
        {
            return await RepeatAsync(read);
        }
        catch (Exception e) when (DatabaseError.IsFailure(e))
        {
            _hasReadFailed = true;
            ForgetFailedHosts();
            throw Translate(e, during);
        }
    }

    /// <summary>Runs a short request, and reports a database that hangs.</summary>
    public Task<T> RequestAsync<T>(string during, Func<Session, Task<T>> request, CancellationToken cancellation) =>
        WatchAsync(during, () => UseAsync(request, cancellation));

    public void Report(FormattableString trouble) =>
        Options.OnTrouble?.Invoke($"The store {Address} {FormattableString.Invariant(trouble)}.");

    /// <summary>Tells the user about an assumption or an ignored setting. The text completes the sentence "The store
    /// ADDRESS ...".</summary>
    public void Note(string what) => Options.OnTrouble?.Invoke($"note: the store {Address} {what}.");

    /// <summary>Runs a request, and warns the user if it takes longer than <see cref="Silence"/>. The warning is given
    /// once, however many requests wait.</summary>
    /// <param name="during">What the request is part of, such as "while runs were listed".</param>
    /// <param name="request">The request; it may block its thread, as SQLite does.</param>
    public async Task<T> WatchAsync<T>(string during, Func<Task<T>> request)
    {
        long since = Options.Clock.GetTimestamp();
        int late = 0;
        using var silence = new CancellationTokenSource(Silence, Options.Clock);
        T answer;
        try
        {
            // Disposing the registration waits for a running callback.
            using CancellationTokenRegistration alarm = silence.Token.Register(() =>
            {
                late = 1;
                Interlocked.Increment(ref _overdue);
                if (!Interlocked.Exchange(ref _isReported, true))
                {
                    Report($"has not answered for {Silence.TotalSeconds} s ({during})");
                }
            });
            answer = await request();
            _hasReadFailed = false;
        }
        finally
        {
            Interlocked.Add(ref _overdue, -late);
        }

        // Report a recovery only after a success. After a failure, the caller reports what happens next.
        if (Volatile.Read(ref _overdue) == 0 && Interlocked.Exchange(ref _isReported, false) && late > 0)
        {
            Report($"answers again after {Options.Clock.GetElapsedTime(since).TotalSeconds:0.0} s");
        }

        return answer;
    }

    /// <summary>
    /// Forces new connections, so that they see what other programs would see. False if the database is a server, whose
    /// data cannot be deleted from under an open connection.
    /// </summary>
    public virtual bool Reopen() => false;

    /// <summary>Makes this connection's next commits durable, and all earlier ones of any connection.</summary>
    public virtual Task MakeDurableAsync(Session session) => Task.CompletedTask;

    public virtual void ForgetFailedHosts()
    {
    }

    public abstract DatabaseError Explain(Exception exception);

    /// <summary>Called before a run or job writes about so many bytes, so that the database can keep the room that it
    /// would need to delete them on a full disk.</summary>
    public virtual void ReserveFor(long bytes)
    {
    }

    /// <summary>Runs a transaction that deletes rows, and may be repeated. Once begun, it is completed.</summary>
    public abstract Task DeleteAsync(string during, Func<Session, Task> delete);

    /// <summary>Reclaims the space of deleted rows.</summary>
    public abstract Task ReclaimAsync(string during);

    /// <summary>Size of the whole store in bytes.</summary>
    public abstract Task<long> SizeAsync(Session session);

    public virtual async ValueTask DisposeAsync()
    {
        if (_persistence is not null && Interlocked.Increment(ref _closings) == 1)
        {
            (await _persistence).Return();
        }
    }

    /// <summary>The exception for an error that is not retried.</summary>
    public StoreException Translate(Exception exception, string during)
    {
        if (exception is StoreException known)
        {
            return known;
        }

        DatabaseError error = Explain(exception);
        return error.Kind == DatabaseErrorKind.Corrupt
            ? new StoreCorruptException($"The store {Address} is damaged ({during}): {error.Words}.", exception)
            : new StoreUnavailableException($"The store {Address} failed ({during}): {error.Words}.", exception)
            {
                IsTransient = error.Kind == DatabaseErrorKind.Transient,
            };
    }

    /// <summary>The exception for a run whose row was deleted while a writer owns it.</summary>
    public RunNotFoundException Lost(string run) =>
        new($"Run {run} is not in {Address}: it was deleted, or the file replaced, while it was written.");

    /// <summary>Runs a read, and repeats it if the connection was stale or the file has changed meanwhile.</summary>
    protected abstract Task<T> RepeatAsync<T>(Func<Task<T>> read);

    /// <summary>Throws if the store does not exist and the caller did not ask to create it.</summary>
    protected void RequireCreation()
    {
        if (!Options.CreateIfMissing)
        {
            throw new StoreMissingException($"There is no store at {Address} yet; the first stored run creates it.");
        }
    }
}

/// <summary>A classified database error, with its cause worded as the end of a sentence.</summary>
internal sealed record DatabaseError(DatabaseErrorKind Kind, string Words)
{
    /// <summary>Whether the user lacks a right.</summary>
    public bool IsDenial { get; init; }

    /// <summary>Whether an exception comes from the database or the connection to it, and not from a bug.</summary>
    public static bool IsFailure(Exception e) =>
        e is not (StoreException or OperationCanceledException)
        && (e is InvalidDataException or TimeoutException or IOException or SocketException
            || Find<DbException>(e) is not null);

    /// <summary>The first exception of a type in a chain of inner exceptions.</summary>
    public static T? Find<T>(Exception exception)
        where T : Exception => exception switch
        {
            T found => found,
            AggregateException many => many.InnerExceptions.Select(Find<T>).FirstOrDefault(e => e is not null),
            { InnerException: Exception inner } => Find<T>(inner),
            _ => null,
        };

    /// <summary>The innermost cause of a failure, reworded where the operating system's message is misleading.
    /// </summary>
    public static string CauseOf(Exception exception) => Find<SocketException>(exception)?.SocketErrorCode switch
    {
        SocketError.HostNotFound or SocketError.TryAgain or SocketError.NoData => "its name does not resolve",

        // This is how .NET reports that the file of a socket is missing.
        SocketError.AddressNotAvailable => "there is no such socket or address",
        _ => exception.GetBaseException().Message,
    };

    /// <summary>Classifies errors without a database error code, such as timeouts and open circuit breakers.</summary>
    public static DatabaseError General(Exception exception) => exception switch
    {
        InvalidDataException => new(DatabaseErrorKind.Corrupt, exception.Message),
        TimeoutException => new(DatabaseErrorKind.Transient, "it did not answer in time"),
        _ => new(DatabaseErrorKind.Transient, exception.Message.TrimEnd('.')),
    };
}

internal enum DatabaseErrorKind
{
    /// <summary>Temporary: retry.</summary>
    Transient,

    /// <summary>A retry cannot succeed, such as with a wrong password.</summary>
    Permanent,

    /// <summary>
    /// The database rejected a row because its writer does not own the run, or because the row exists already.
    /// </summary>
    Refused,

    /// <summary>The database reported that it is damaged.</summary>
    Corrupt,
}
