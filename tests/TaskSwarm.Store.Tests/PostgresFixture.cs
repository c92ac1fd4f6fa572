using Npgsql;
using Xunit;

namespace TaskSwarm.Store.Tests;

/// <summary>One server for the tests of a class; each test uses its own database.</summary>
public sealed class PostgresFixture : IDisposable
{
    private readonly PostgresServer? _server;
    private readonly string _reason;

    public PostgresFixture() => _server = PostgresServer.TryStart(out _reason);

    /// <summary>The server; skips the test if there is none.</summary>
    public PostgresServer Server
    {
        get
        {
            Skip.If(_server is null, _reason);
            return _server!;
        }
    }

    /// <summary>An empty database. Its address has no time limits, which a busy machine could exceed.</summary>
    public StoreAddress NewDatabase() =>
        StoreAddress.Parse(Server.CreateDatabase() + "?connect_timeout=0&Command%20Timeout=0");

    public void Dispose() => _server?.Dispose();

    internal static StoreAddress With(StoreAddress address, string option, string value) =>
        StoreAddress.Parse($"{address.ForOtherProcess()}&{option}={Uri.EscapeDataString(value)}");

    internal static StoreAddress As(StoreAddress address, string user) => With(address, "user", user);

    /// <summary>Reads one text directly, bypassing the store.</summary>
    internal static async Task<string> TextAsync(StoreAddress address, string sql)
    {
        await using var connection = new NpgsqlConnection(address.Postgres!.ConnectionString + ";Pooling=false");
        await connection.OpenAsync();
        await using var command = new NpgsqlCommand(sql, connection);
        return (string)(await command.ExecuteScalarAsync())!;
    }

    /// <summary>Runs SQL directly, bypassing the store.</summary>
    internal static async Task<int> ExecuteAsync(StoreAddress address, string sql)
    {
        await using var connection = new NpgsqlConnection(address.Postgres!.ConnectionString + ";Pooling=false");
        await connection.OpenAsync();
        await using var command = new NpgsqlCommand(sql, connection);
        return await command.ExecuteNonQueryAsync();
    }
}
