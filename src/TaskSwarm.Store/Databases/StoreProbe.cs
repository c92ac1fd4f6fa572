using Npgsql;

namespace TaskSwarm.Store.Databases;

/// <summary>Tests whether this process can reach a store, to distinguish a slow store from an unreachable one.
/// </summary>
internal static class StoreProbe
{
    /// <summary>The timeout to use if <c>connect_timeout</c> is unlimited.</summary>
    private const int LimitSeconds = 10;

    /// <summary>Whether the server answers a query that needs no locks, on a new connection. An SQLite file always
    /// counts as reachable.</summary>
    public static async Task<bool> ReachesAsync(StoreAddress address)
    {
        if (address.Postgres is null)
        {
            return true;
        }

        int seconds = address.Postgres.Timeout > 0 ? address.Postgres.Timeout : LimitSeconds;
        var settings = new NpgsqlConnectionStringBuilder(address.ConnectionSettings!.ConnectionString)
        {
            Pooling = false,
            Timeout = seconds,
            CommandTimeout = seconds,
        };
        try
        {
            await using NpgsqlDataSource source = new NpgsqlDataSourceBuilder(settings.ConnectionString)
                .ConfigureTypeLoading(static types => types.EnableTypeLoading(false)).Build();

            // Send a query, since a pooler accepts connections even while its server is down.
            await using NpgsqlCommand query = source.CreateCommand("SELECT 1");
            await query.ExecuteNonQueryAsync();
            return true;
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            // The request that waits for the store reports the cause.
            return false;
        }
    }
}
