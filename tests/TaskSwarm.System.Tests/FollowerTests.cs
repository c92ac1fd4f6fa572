using Shouldly;
using TaskSwarm.Store;
using TaskSwarm.Store.Tests;
using Xunit;

namespace TaskSwarm.System.Tests;

/// <summary>The sample Follower: a program of Akka's own parts, with our serializer.</summary>
public sealed class FollowerTests : IDisposable
{
    private static readonly string Follower = Path.Combine(
        Repository.Root, "samples", "Follower", "bin", Repository.Configuration, "net10.0", "Follower.dll");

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
        events.ShouldBe(InProcess.Run("replay", run, "--store", address).Output.Split('\n')
            .TakeWhile(line => line.StartsWith(' ')).Select(line => Word(line, 2)));
    }

    private static string Word(string line, int index) => line.Split(' ', StringSplitOptions.RemoveEmptyEntries)[index];
}
