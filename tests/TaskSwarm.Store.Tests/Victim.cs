using System.Data.Common;
using System.Globalization;
using Microsoft.Data.Sqlite;
using Npgsql;
using TaskSwarm.Store.Databases;

namespace TaskSwarm.Store.Tests;

/// <summary>The program that tests start and kill: it writes epochs until it is killed.</summary>
internal static class Victim
{
    /// <summary>In place of a run: migrates the store until a trigger calls halt() or raises the notice "halt".
    /// </summary>
    public const string Migration = "--migrate";

    /// <summary>Arguments: the store's address, the run's id; without an id it only lists the runs and exits.</summary>
    public static async Task<int> Main(string[] args)
    {
        await using RunStore store = await RunStore.OpenAsync(StoreAddress.Parse(args[0]));
        IReadOnlyList<RunRecord> runs = (await store.ListAsync()).Runs;
        if (args.Length == 1)
        {
            Console.WriteLine(runs.Count.ToString(CultureInfo.InvariantCulture));
            return 0;
        }

        if (args[1] == Migration)
        {
            await MigrateAsync(store.Database);
            return 1;
        }

        bool there = runs.Any(r => r.Id == args[1]);
        await using RunWriter writer = there
            ? await store.ContinueAsync(args[1])
            : await store.CreateAsync(Some.Draft(args[1]));
        Console.WriteLine("writing");
        for (long number = writer.LastEpoch + 1; ; number++)
        {
            await writer.WriteAsync(Some.Epoch(number));
            if (number % 5 == 0)
            {
                await writer.SaveSnapshotAsync(Some.Snapshot(number));
            }

            if (number % 50 == 0)
            {
                Console.WriteLine(number.ToString(CultureInfo.InvariantCulture));
            }
        }
    }

    private static async Task MigrateAsync(Database database)
    {
        await using DbConnection connection = database.Connect();
        await connection.OpenAsync();
        (connection as SqliteConnection)?.CreateFunction("halt", Halt);
        if (connection is NpgsqlConnection server)
        {
            server.Notice += (_, e) =>
            {
                if (e.Notice.MessageText == "halt")
                {
                    Halt();
                }
            };
        }

        await database.MigrateAsync(new Session(database, "", connection, default));
    }

    /// <summary>Waits for input that never comes.</summary>
    private static string? Halt()
    {
        Console.WriteLine("halted");
        return Console.ReadLine();
    }
}
