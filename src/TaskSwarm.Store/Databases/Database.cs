using System.Net.Sockets;
using LinqToDB;

namespace TaskSwarm.Store.Databases;

/// <summary>Common interface of the SQLite and PostgreSQL databases.</summary>
internal abstract partial class Database(StoreAddress address, StoreOptions options) : IAsyncDisposable
{
    /// <summary>
    /// Replaces the wall time in every journal row; as long as a real timestamp, so that rows keep their size.
    /// </summary>
    public const long Created = 0x4000_0000_0000_0000;

    /// <summary>Prefix of the triggers' error messages when they reject a row.</summary>
    public const string Refusal = "taskswarm:";

    public StoreAddress Address => address;

    public StoreOptions Options => options;

    public HangWatch Watch { get; } = new(address, options);

    /// <summary>Akka.Persistence.Sql's connection options for this database.</summary>
    public abstract DataOptions DataOptions { get; }

    /// <summary>The LINQ to DB provider, for the plugin's configuration.</summary>
    public abstract string ProviderName { get; }

    public static Database For(StoreAddress address, StoreOptions options) => address.SqlitePath is null
        ? new PostgresDatabase(address, options)
        : new SqliteDatabase(address, options);

    public static string WhileWriting(string run) => $"while run {run} was written";

    /// <summary>Finds or creates our tables; throws without changes if the database is not ours.</summary>
    public abstract Task PrepareAsync(CancellationToken cancellation);

    /// <summary>Runs a request over a connection of its own.</summary>
    public async Task<T> UseAsync<T>(Func<Session, Task<T>> request, CancellationToken cancellation)
    {
        await using DbConnection connection = await OpenAsync(cancellation);
        return await request(new Session(this, connection, cancellation));
    }

    /// <summary>Reads in one consistent snapshot of the database.</summary>
    public virtual Task<T> ReadAsync<T>(Func<Session, Task<T>> read, CancellationToken cancellation) =>
        UseAsync(read, cancellation);

    /// <summary>Runs a short request of a writer, and reports a database that hangs.</summary>
    public Task<T> RequestAsync<T>(string during, Func<Session, Task<T>> request, CancellationToken cancellation) =>
        Watch.RunAsync(during, () => UseAsync(request, cancellation));

    /// <summary>Repeats a short request of a writer according to the <see cref="RetryPolicy"/>.</summary>
    /// <exception cref="StoreException">The request was given up.</exception>
    public async Task<T> RetryAsync<T>(string during, Func<Session, Task<T>> request, CancellationToken cancellation)
    {
        var retries = new Retries(this, during);
        while (true)
        {
            try
            {
                T answer = await RequestAsync(during, request, cancellation);
                retries.Succeed();
                return answer;
            }
            catch (Exception e) when (DatabaseError.IsFailure(e))
            {
                await retries.PauseAsync(e, cancellation);
            }
        }
    }

    /// <summary>
    /// Forces new connections, so that they see what other programs would see. False if the database is a server, whose
    /// data cannot be deleted from under an open connection.
    /// </summary>
    public virtual bool Reopen() => false;

    /// <summary>Makes this connection's next commits durable, and all earlier ones of any connection.</summary>
    public virtual Task MakeDurableAsync(Session session) => Task.CompletedTask;

    public abstract DatabaseError Explain(Exception exception);

    /// <summary>Whether an exception reports damage, found by us or by the database.</summary>
    public bool IsDamage(Exception e) =>
        e is StoreCorruptException || (e is DbException && Explain(e).Kind == DatabaseErrorKind.Corrupt);

    /// <summary>Reclaims the space of deleted rows.</summary>
    public abstract Task ReclaimAsync(CancellationToken cancellation);

    /// <summary>Size of the whole store in bytes.</summary>
    public abstract Task<long> SizeAsync(CancellationToken cancellation);

    public abstract ValueTask DisposeAsync();

    /// <summary>The exception for an error that is not retried.</summary>
    public StoreException Translate(Exception e, string during) => e as StoreException ?? Explain(e) switch
    {
        (DatabaseErrorKind.Corrupt, var words) =>
            (StoreException)new StoreCorruptException($"The store {Address} is damaged ({during}): {words}.", e),
        var (_, words) => new StoreUnavailableException($"The store {Address} failed ({during}): {words}.", e),
    };

    /// <summary>The exception for a run whose row was deleted while a writer owns it.</summary>
    public RunNotFoundException Lost(string run) =>
        new($"Run {run} is not in {Address}: it was deleted, or the file replaced, while it was written.");

    /// <summary>The exception for a writer that has lost its run to another.</summary>
    public RunOwnedException TakenOver(string run) => new(
        $"Run {run} in {Address} was taken over by another writer; this one stops. "
        + "Its earlier commits remain part of the run.");

    protected abstract Task<DbConnection> OpenAsync(CancellationToken cancellation);

    /// <summary>Throws if the store does not exist and the caller did not ask to create it.</summary>
    protected void RequireCreation()
    {
        if (!Options.CreateIfMissing)
        {
            throw new StoreMissingException($"There is no store at {Address} yet; the first stored run creates it.");
        }
    }
}

/// <summary>A classified database error.</summary>
/// <param name="Kind">How to handle it.</param>
/// <param name="Words">The cause, worded as the end of a sentence.</param>
internal sealed record DatabaseError(DatabaseErrorKind Kind, string Words)
{
    /// <summary>Whether an exception comes from the database or the way to it, and not from a bug.</summary>
    public static bool IsFailure(Exception e) =>
        e is DbException or InvalidDataException or TimeoutException or IOException or SocketException;

    /// <summary>The first exception of a type in a chain of inner exceptions.</summary>
    public static T? Find<T>(Exception exception)
        where T : Exception => exception switch
        {
            T found => found,
            AggregateException many => many.InnerExceptions.Select(Find<T>).FirstOrDefault(e => e is not null),
            { InnerException: Exception inner } => Find<T>(inner),
            _ => null,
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
