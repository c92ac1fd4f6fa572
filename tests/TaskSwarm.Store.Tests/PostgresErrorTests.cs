using System.Net.Sockets;
using Npgsql;
using Shouldly;
using TaskSwarm.Store.Databases;
using Xunit;

namespace TaskSwarm.Store.Tests;

/// <summary>The words for Npgsql's errors. Nothing connects to the address.</summary>
public sealed class PostgresErrorTests
{
    [Theory]
    [InlineData(SocketError.TryAgain)]
    [InlineData(SocketError.HostNotFound)]
    public async Task An_unknown_host_is_a_name_that_does_not_resolve(SocketError code) =>
        (await WordsOfAsync(new SocketException((int)code))).ShouldContain("its name does not resolve");

    [Fact]
    public async Task A_missing_password_comes_with_the_ways_to_give_one() =>
        (await WordsOfAsync(new NpgsqlException("No password has been provided but the backend requires one")))
            .ShouldStartWith("the server needs a password; set PGPASSWORD");

    private static async Task<string> WordsOfAsync(Exception error)
    {
        await using var database = new PostgresDatabase(StoreAddress.Parse("postgresql://me@db/runs"), new());
        return database.Explain(error).Words;
    }
}
