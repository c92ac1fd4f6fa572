using System.Text.Json;
using Akka.Actor;
using Akka.Configuration;
using Akka.Persistence.Query;
using Akka.Persistence.Sql;
using Akka.Persistence.Sql.Query;
using Akka.Streams.Dsl;
using Serilog.Core;
using Shouldly;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;
using TaskSwarm.Store.Tests;
using Xunit;

namespace TaskSwarm.System.Tests;

/// <summary>The sample Follower: a program of Akka's own parts, with our serializer.</summary>
public sealed class FollowerTests : IDisposable
{
    private static readonly string Follower = Path.Combine(
        Repository.Root, "samples", "Follower", "bin", Repository.Configuration, "net11.0", "Follower.dll");

    private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-follower-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public Task A_run_in_a_file_is_followed_across_its_writers_to_its_end() =>
        FollowAsync(Path.Combine(_folder, "my runs.db"));

    [SkippableFact]
    [Trait("Category", "Exhaustive")]
    public async Task A_run_on_a_server_is_followed_across_its_writers_to_its_end()
    {
        using var server = PostgresServer.TryStart(out string reason);
        Skip.If(server is null, reason);
        await FollowAsync(StoreAddress.Parse(server.CreateDatabase()).Postgres!.ConnectionString);
    }

    [Fact]
    public Task Forks_in_a_file_have_their_whole_history() => FollowForksAsync(Path.Combine(_folder, "runs.db"));

    [SkippableFact]
    [Trait("Category", "Exhaustive")]
    public async Task Forks_on_a_server_have_their_whole_history()
    {
        using var server = PostgresServer.TryStart(out string reason);
        Skip.If(server is null, reason);
        await FollowForksAsync(StoreAddress.Parse(server.CreateDatabase()).Postgres!.ConnectionString);
    }

    /// <summary>Forks that change nothing have the events of the first run.</summary>
    private async Task FollowForksAsync(string address)
    {
        await using RunStore store = await RunStore.OpenAsync(StoreAddress.Parse(address));
        var archive = new RunArchive(
            store, Shipped.Loader, new RunService(Logger.None), new StorageSettings { EpochBytes = 1 });
        ScenarioResult scenario = Shipped.Loader.LoadText(
            "tasks.yaml", File.ReadAllText(Path.Combine(Repository.Root, "scenarios", "workflow", "three-tasks.yaml")),
            ScenarioOverrides.None);
        static RunRequest Request() => new(new RunSpec("test"), new HostSettings(HostKind.Sequential, 1, 1));
        async Task<RunRecord> ForkAsync(string parent, SimTime at) => await store.FindAsync(
            (await archive.ForkAsync(await archive.FindAsync(parent), at, ScenarioOverrides.None, Request())).Run!.Id!);

        RecordedRun first = await archive.RunAsync(scenario, Request());
        double seconds = first.Result.SimulatedTime.Seconds;
        RunRecord child = await ForkAsync(first.Id!, SimTime.FromSeconds(seconds / 3));
        RunRecord grandchild = await ForkAsync(child.Id, SimTime.FromSeconds(2 * seconds / 3));
        child.ForkEpoch.ShouldBeInRange(1, grandchild.ForkEpoch - 1);

        string[] events = Replayed(first.Id!, address);
        (await QueryAsync(address, grandchild.Id)).ShouldBe(events);
        using var follower = TaskSwarmProcess.StartProgram(Follower, _folder, address, grandchild.Id);
        follower.End().Output.TrimEnd().Split('\n').Select(line => Word(line, 3)).ShouldBe(events);
    }

    /// <summary>The names of a run's events, for a program that knows nothing of forks.</summary>
    private static async Task<string[]> QueryAsync(string address, string run)
    {
        bool isFile = File.Exists(address);
        string database = $$"""
            provider-name = "{{(isFile ? "SQLite.MS" : "PostgreSQL")}}"
            connection-string = {{JsonSerializer.Serialize(isFile ? $"Data Source={address}" : address)}}
            default.journal { table-name = taskswarm_journal, use-writer-uuid-column = false }
            auto-initialize = off
            tag-read-mode = Csv
            """;
        Config config = $$"""
            akka.loglevel = OFF
            akka.actor.serializers.taskswarm = "TaskSwarm.RunSerializer, TaskSwarm.App"
            akka.actor.serialization-settings.taskswarm.store = {{JsonSerializer.Serialize(address)}}
            akka.persistence.journal.plugin = "akka.persistence.journal.sql"
            akka.persistence.journal.sql {
            {{database}}
            }
            akka.persistence.query.journal.sql {
            {{database}}
            }
            """;
        using var system = ActorSystem.Create("reader", config.WithFallback(SqlPersistence.DefaultConfiguration));
        IEnumerable<EventRecord> events = await system.ReadJournalFor<SqlReadJournal>(SqlReadJournal.Identifier)
            .CurrentEventsByPersistenceId(run, 0, long.MaxValue)
            .SelectMany(static row => row.Event as EventRecord[] ?? [])
            .RunWith(Sink.Seq<EventRecord>(), system);
        await system.Terminate();
        return [.. events.Select(static record => record.Event.GetType().Name)];
    }

    private async Task FollowAsync(string address)
    {
        await using RunStore store = await RunStore.OpenAsync(StoreAddress.Parse(address));
        using (var first = TaskSwarmProcess.Start("run", "three-tasks", "--pace", "0.1", "--store", address))
        {
            while ((await store.ListAsync()).Runs is not [{ Epochs: > 0 }])
            {
                first.HasEnded(TimeSpan.FromMilliseconds(100)).ShouldBeFalse(first.Said());
            }

            first.KillAfter(TimeSpan.Zero);
        }

        string run = await store.FindIdAsync(RunStore.Last);
        await (await store.ContinueAsync(run)).DisposeAsync();
        using var follower = TaskSwarmProcess.StartProgram(Follower, _folder, address, run);

        // It has read all that there is before the rest is simulated.
        follower.UntilSaid("Running");
        InProcess.Run("resume", run, "--store", address);
        TaskSwarmProcess.Ended ended = follower.End();

        ended.Code.ShouldBe(0, ended.Error);
        ended.Error.TrimEnd().ShouldEndWith("Completed");
        string[] events = [.. ended.Output.TrimEnd().Split('\n').Select(line => Word(line, 3))];
        events.Count(name => name == "TaskAnnounced").ShouldBe(3);
        events.ShouldBe(Replayed(run, address));
    }

    private static string[] Replayed(string run, string address) =>
    [
        .. InProcess.Run("replay", run, "--store", address).Output.Split('\n')
            .TakeWhile(line => line.StartsWith(' ')).Select(line => Word(line, 2)),
    ];

    private static string Word(string line, int index) => line.Split(' ', StringSplitOptions.RemoveEmptyEntries)[index];
}
