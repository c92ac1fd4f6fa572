using System.Data;

namespace TaskSwarm.Store.Databases;

/// <summary>An open connection for the statements of one request.</summary>
internal sealed record Session(Database Database, DbConnection Connection, CancellationToken Cancellation)
{
    /// <summary>Prepares a statement. It is part of the connection's transaction, if there is one.</summary>
    public Statement Sql(string sql, params ReadOnlySpan<(string Name, object? Value)> parameters)
    {
        DbCommand command = Connection.CreateCommand();
        command.CommandText = sql;
        foreach ((string name, object? value) in parameters)
        {
            DbParameter parameter = command.CreateParameter();
            parameter.ParameterName = name;
            parameter.Value = value ?? DBNull.Value;
            command.Parameters.Add(parameter);
        }

        return new Statement(command, Cancellation);
    }

    public ValueTask<DbTransaction> BeginAsync() => Connection.BeginTransactionAsync(Cancellation);

    /// <param name="run">The damaged run.</param>
    /// <param name="what">The damage, worded as the end of a sentence.</param>
    /// <param name="place">Where in the run, such as " at epoch 3"; empty if unknown.</param>
    public StoreCorruptException Damaged(string run, string what, string place = "") =>
        new($"Run {run} in {Database.Address} is damaged{place}: {what.TrimEnd('.')}.");
}

/// <summary>A command that is executed once, and then disposed.</summary>
internal sealed record Statement(DbCommand Command, CancellationToken Cancellation)
{
    /// <summary>Sequential access saves a copy of large values, but columns must then be read in order.</summary>
    public CommandBehavior Behavior { get; init; }

    /// <returns>The number of changed rows.</returns>
    public async Task<int> RunAsync()
    {
        await using (Command)
        {
            return await Command.ExecuteNonQueryAsync(Cancellation);
        }
    }

    /// <summary>The number in the first column of the first row; null if there is none.</summary>
    public async Task<long?> NumberAsync()
    {
        await using (Command)
        {
            object? value = await Command.ExecuteScalarAsync(Cancellation);
            return value is null or DBNull ? null : Convert.ToInt64(value, CultureInfo.InvariantCulture);
        }
    }

    public Task<List<string>> TextsAsync() => RowsAsync(static r => r.GetString(0));

    /// <summary>The only row; null if there is none.</summary>
    public async Task<T?> RowAsync<T>(Func<DbDataReader, T> read)
        where T : class => (await RowsAsync(read)).SingleOrDefault();

    public async Task<List<T>> RowsAsync<T>(Func<DbDataReader, T> read)
    {
        var rows = new List<T>();
        await using (Command)
        {
            await using DbDataReader reader = await Command.ExecuteReaderAsync(Behavior, Cancellation);
            while (await reader.ReadAsync(Cancellation))
            {
                rows.Add(read(reader));
            }
        }

        return rows;
    }
}

/// <summary>Reads columns, whose type must be checked: SQLite stores any type in any column.</summary>
internal static class Columns
{
    /// <exception cref="InvalidDataException">The value is not binary.</exception>
    public static byte[] Bytes(this DbDataReader reader, int column) => reader.GetValue(column) as byte[]
        ?? throw new InvalidDataException($"there are no bytes in its {reader.GetName(column)}");

    /// <inheritdoc cref="Bytes"/>
    public static byte[]? BytesOrNull(this DbDataReader reader, int column) =>
        reader.IsDBNull(column) ? null : reader.Bytes(column);

    /// <summary>A number of any type, or a boolean as 0 or 1.</summary>
    public static long Number(this DbDataReader reader, int column) =>
        Convert.ToInt64(reader.GetValue(column), CultureInfo.InvariantCulture);

    /// <summary>Whether an exception from reading a row means that its values are damaged.</summary>
    public static bool IsDamage(Exception e) =>
        e is InvalidDataException or InvalidCastException or FormatException or OverflowException or ArgumentException;
}
