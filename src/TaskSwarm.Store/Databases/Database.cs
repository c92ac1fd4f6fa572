using System.Data.Common;
using System.Globalization;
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

    /// <summary>Delay before the first retry; doubled for each further one.</summary>
    public static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(50);

    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(2);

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

    public static TimeSpan PauseAfter(TimeSpan pause) => pause * 2 < LongestPause ? pause * 2 : LongestPause;

    /// <summary>Finds or creates our tables; throws without changes if the database is not ours.</summary>
    public abstract Task PrepareAsync(CancellationToken cancellation);

    public abstract Task<DbConnection> OpenAsync(CancellationToken cancellation);

    /// <summary>Reads over a separate connection, in one consistent snapshot of the database.</summary>
    public virtual async Task<T> ReadAsync<T>(Func<DbConnection, Task<T>> read, CancellationToken cancellation)
    {
        await using DbConnection connection = await OpenAsync(cancellation);
        return await read(connection);
    }

    /// <summary>Sends a short request of a run's writer, and reports a database that hangs.</summary>
    public Task<T> WriteAsync<T>(string run, Func<DbConnection, Task<T>> write, CancellationToken cancellation) =>
        Watch.RunAsync($"while run {run} was written", async () =>
        {
            await using DbConnection connection = await OpenAsync(cancellation);
            return await write(connection);
        });

    /// <summary>
    /// Forces new connections, so that they see what other programs would see. False if the database is a server, whose
    /// data cannot be deleted from under an open connection.
    /// </summary>
    public virtual bool Reopen() => false;

    /// <summary>Makes this connection's next commits durable, and all earlier ones of any connection.</summary>
    public abstract Task MakeDurableAsync(DbConnection connection, CancellationToken cancellation);

    public abstract DatabaseError Explain(Exception exception);

    /// <summary>SQL expression for the first bytes of a binary column.</summary>
    public abstract string FirstBytes(string column, int length);

    /// <summary>Reclaims the space of deleted rows.</summary>
    public abstract Task ReclaimAsync(CancellationToken cancellation);

    /// <summary>Size of the whole store in bytes.</summary>
    public abstract Task<long> SizeAsync(CancellationToken cancellation);

    public abstract ValueTask DisposeAsync();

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
            : new StoreUnavailableException($"The store {Address} failed ({during}): {error.Words}.", exception);
    }

    /// <summary>The exception for a run whose row was deleted while a writer owns it.</summary>
    public RunNotFoundException Lost(string run) =>
        new($"Run {run} is not in {Address}: it was deleted, or the file replaced, while it was written.");

    /// <summary>The exception for a writer that has lost its run to another.</summary>
    public RunOwnedException TakenOver(string run) => new(
        $"Run {run} in {Address} was taken over by another writer; this one stops. "
        + "What it had committed is part of the run, and nothing after that.");

    /// <summary>Throws if the store does not exist and the caller did not ask to create it.</summary>
    protected void RequireCreation()
    {
        if (!Options.CreateIfMissing)
        {
            throw new StoreMissingException($"There is no store at {Address} yet; a run that is stored makes it.");
        }
    }
}

/// <summary>Helpers for parameterised commands.</summary>
internal static class CommandExtensions
{
    public static DbCommand Command(
        this DbConnection connection, string sql, params ReadOnlySpan<(string Name, object? Value)> parameters)
    {
        DbCommand command = connection.CreateCommand();
        command.CommandText = sql;
        foreach ((string name, object? value) in parameters)
        {
            DbParameter parameter = command.CreateParameter();
            parameter.ParameterName = name;
            parameter.Value = value ?? DBNull.Value;
            command.Parameters.Add(parameter);
        }

        return command;
    }

    public static DbCommand In(this DbCommand command, DbTransaction transaction)
    {
        command.Transaction = transaction;
        return command;
    }

    /// <summary>Runs a command and disposes it.</summary>
    public static async Task<int> RunAsync(this DbCommand command, CancellationToken cancellation)
    {
        await using (command)
        {
            return await command.ExecuteNonQueryAsync(cancellation);
        }
    }

    /// <summary>A single number, or null; the command is disposed.</summary>
    public static async Task<long?> NumberAsync(this DbCommand command, CancellationToken cancellation)
    {
        await using (command)
        {
            object? value = await command.ExecuteScalarAsync(cancellation);
            return value is null or DBNull ? null : Convert.ToInt64(value, CultureInfo.InvariantCulture);
        }
    }

    /// <summary>The texts in the first column; the command is disposed.</summary>
    public static Task<List<string>> TextsAsync(this DbCommand command, CancellationToken cancellation) =>
        command.RowsAsync(static r => r.GetString(0), cancellation);

    /// <summary>All rows; the command is disposed.</summary>
    public static async Task<List<T>> RowsAsync<T>(
        this DbCommand command, Func<DbDataReader, T> read, CancellationToken cancellation)
    {
        var rows = new List<T>();
        await using (command)
        {
            await using DbDataReader reader = await command.ExecuteReaderAsync(cancellation);
            while (await reader.ReadAsync(cancellation))
            {
                rows.Add(read(reader));
            }
        }

        return rows;
    }

    /// <summary>A binary column. The type is checked, since SQLite stores any type in any column.</summary>
    /// <exception cref="InvalidDataException">The value is not binary.</exception>
    public static byte[] Bytes(this DbDataReader reader, int column) => reader.GetValue(column) as byte[]
        ?? throw new InvalidDataException($"there are no bytes in its {reader.GetName(column)}");
}

/// <summary>A classified database error.</summary>
/// <param name="Kind">How to handle it.</param>
/// <param name="Words">The cause, worded as the end of a sentence.</param>
internal sealed record DatabaseError(DatabaseErrorKind Kind, string Words)
{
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
