using System.Text;
using System.Text.Json.Nodes;
using Microsoft.Data.Sqlite;
using Shouldly;
using TaskSwarm.App;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Store;
using TaskSwarm.Tests.Kinds.Serving.Teams;
using Xunit;

namespace TaskSwarm.Tests.App;

/// <summary>Runs that are handed over. Their scenario asks a live model about three tasks, 200 ms apart.</summary>
public sealed class CopiedRunTests : TeamTest
{
    private const int Tasks = 3;

    private static readonly string[] NewQuestions =
        ["--at", "100ms", "--set", "outcomes.models[0].live.temperature=0.5"];

    private string Copy => Path.Combine(_folder, "paper.db");

    [Fact]
    [Trait("Category", "Long")]
    public void A_copy_opens_without_the_files_of_its_run_and_asks_no_server()
    {
        using var server = new ChatServer();
        string run = MakeAndCopy(server, ExitCode.Done);
        File.Delete(Path.Combine(_folder, "tasks.csv"));
        string[][] commands =
        [
            ["runs", "show", "last"], ["replay", run], ["replay", run, "--verify"], ["explain", run, "--agent", "live"],
            ["export", run, "--format", "csv", "--out", Path.Combine(_folder, "tables")],
            ["report", run, "--out", Path.Combine(_folder, "run.html")], ["resume", run],
            ["fork", run, "--at", "100ms"], ["diff", run, "last"],
        ];

        foreach (string[] command in commands)
        {
            Say(ExitCode.Done, [.. command, "--store", Copy]);
        }

        server.Requests.Count.ShouldBe(Tasks);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void An_unfinished_copy_can_be_verified_and_resumed()
    {
        using var server = new ChatServer();
        string run = MakeAndCopy(server, ExitCode.Interrupted, "--max-tokens", "1");
        _error.ToString().ShouldContain("its copy is unfinished");

        Say(ExitCode.Done, "replay", run, "--verify", "--store", Copy);
        server.Requests.ShouldBeEmpty();

        Say(ExitCode.Done, "resume", run, "--store", Copy);
        server.Requests.Count.ShouldBe(Tasks);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_second_copy_changes_nothing_and_says_that_a_fork_is_the_last_run()
    {
        using var server = new ChatServer();
        string run = MakeAndCopy(server, ExitCode.Done);
        Say(ExitCode.Done, ["fork", run, .. NewQuestions, "--store", Copy]);

        JsonNode again = Json(ExitCode.Done, "runs", "copy", run, "--store", Store, "--to", Copy);

        ((string?)again["runs"]![0]!["outcome"]).ShouldBe("unchanged");
        _error.ToString().ShouldContain("'last' means run");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_run_with_the_former_mark_of_copies_is_verified_copied_and_resumed()
    {
        using var server = new ChatServer();
        string run = MakeAndCopy(server, ExitCode.Interrupted, "--max-tokens", "1");
        using (var store = new SqliteConnection($"Data Source={Copy};Pooling=False"))
        {
            store.Open();
            using SqliteCommand mark = store.CreateCommand();
            mark.CommandText = "INSERT INTO taskswarm_blobs SELECT id, 'copied', x'00', x'00' FROM taskswarm_runs";
            mark.ExecuteNonQuery().ShouldBe(1);
        }

        Say(ExitCode.Done, "replay", run, "--verify", "--store", Copy);
        Say(ExitCode.Done, "resume", run, "--store", Copy);
        Say(ExitCode.Done, "runs", "copy", run, "--store", Copy, "--to", Store);
    }

    [Fact]
    public void A_description_with_the_former_flag_of_copies_is_read()
    {
        var described = new RunDescription(
            "a.yaml", "", 1, [new ScenarioSegment(0, "{}", new Dictionary<string, string>(), [])]);
        JsonNode json = JsonNode.Parse(described.ToBytes())!;
        json["IsFromCopy"] = true;

        RunDescription.Read(Encoding.UTF8.GetBytes(json.ToJsonString())).File.ShouldBe("a.yaml");
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("postgresql://me:sesame@db.invalid/runs")]
    [InlineData(@"'host=db.invalid dbname=runs password='\''öffne dich, sesame'\'''")]
    public async Task The_password_that_an_early_version_stored_is_not_copied(string address)
    {
        const string Verify = "taskswarm replay old --verify";
        await using RunStore source = await RunStore.OpenAsync(StoreAddress.Parse(Store));
        var spec = new RunSpec("0.2.0") { Id = "old", Reproduce = $"{Verify} --store {address}" };
        await new RunArchive(source, Shipped.Loader, new RunService(Serilog.Core.Logger.None)).RunAsync(
            Shipped.Loader.LoadText("one.yaml", """
                { taskswarm: 1, kind: assignment, name: one, duration: 1h, agents: [{ name: a }], tasks: [{ name: t }] }
                """, TaskSwarm.Scenarios.Format.ScenarioOverrides.None),
            new RunRequest(spec, new HostSettings(HostKind.Sequential, 1, 1)));

        Say(ExitCode.Done, "runs", "copy", "old", "--store", Store, "--to", Copy);

        Say(ExitCode.Done, "runs", "copy", "old", "--store", Copy, "--to", Store).ShouldContain("is already in");
        Say(ExitCode.Done, "replay", "old", "--verify", "--store", Copy);
        Say(ExitCode.Done, "runs", "show", "old", "--store", Copy).ShouldContain("1 of 1 done");
        await using RunStore target = await RunStore.OpenAsync(StoreAddress.Parse(Copy));
        string ending = Encoding.UTF8.GetString((await target.FindAsync("old")).Ending.Span);
        ending.ShouldContain(Verify);
        ending.ShouldNotContain("sesame");
    }

    private string MakeAndCopy(ChatServer server, int code, params string[] options)
    {
        Write("tasks.csv", Table("id,prompt,expected", Tasks, id => $"{id},say {id},{id}"));
        string file = Write("live.yaml", $$"""
            taskswarm: 1
            kind: serving
            name: live
            duration: 1h
            outcomes:
              table: tasks.csv
              models: [{ name: live, live: { url: '{{server.Url}}' } }]
            """);
        string run = (string)Json(code, ["run", file, "--store", Store, .. options])["run"]!;
        Say(ExitCode.Done, "runs", "copy", "last", "--store", Store, "--to", Copy).ShouldStartWith($"copied run {run}");
        return run;
    }
}
