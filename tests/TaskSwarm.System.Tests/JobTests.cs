using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.App.Clusters;
using TaskSwarm.App.Output;
using TaskSwarm.Cluster;
using TaskSwarm.Cluster.Jobs;
using TaskSwarm.Store.Tests;
using Xunit;

namespace TaskSwarm.System.Tests;

/// <summary>Jobs on node processes.</summary>
public sealed class JobTests : IDisposable
{
    private const string Chain = "scenarios/workflow/three-tasks.yaml";

    private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-jobs-").FullName;
    private readonly List<TaskSwarmProcess> _nodes = [];
    private int[] _ports = [Ports.Free()];

    private string Seeds => string.Join(',', _ports.Select(port => $"127.0.0.1:{port}"));

    public void Dispose()
    {
        KillAll();
        _nodes.ForEach(node => node.Dispose());
        Directory.Delete(_folder, recursive: true);
    }

    [Theory]
    [InlineData("expected --seed-nodes", "run", Chain)]
    [InlineData("expected --seed-nodes", "stress", Chain, "--nodes", "2")]
    [InlineData("expected no --plot", "stress", Chain, "--seed-nodes", "127.0.0.1:1", "--plot", "a.png")]
    public void A_command_that_would_have_to_stay_does_not_detach(string remedy, params string[] command)
    {
        TaskSwarmProcess.Ended ended = InProcess.Run([.. command, "--detach"]);

        ended.Code.ShouldBe(2);
        ended.Error.ShouldContain(remedy);
    }

    [SkippableFact]
    [Trait("Category", "Long")]
    public void No_trial_is_lost_or_counted_twice_when_the_coordinator_and_then_all_nodes_are_killed()
    {
        using var server = PostgresServer.TryStart(out string missing);
        Skip.If(server is null, missing);
        (string store, string file) = (server.CreateDatabase(), Path.Combine(_folder, "chain.yaml"));
        File.Copy(Path.Combine(Repository.Root, Chain), file);
        _ports = [Ports.Free(), Ports.Free(), Ports.Free()];
        Array.ForEach(_ports, port => Start(port, "--store", store));
        string[] sweep =
        [
            "sweep", file, "--set", "allocation.effort=0.01", "--vary", "tasks[0].work=1..5", "--seeds", "1..80",
            "--workers", "2", "--format", "json",
        ];
        string expected = InProcess.Run(sweep).Output;
        using JobClient client = Connect();
        string job = $"{OnCluster([.. sweep, "--detach"]).Json["job"]}";
        File.Delete(file);
        JobRow Row() => client.Ask(new AskJobs(job, Skip: 400)).Rows.ShouldHaveSingleItem();
        int Beyond(int trials)
        {
            SpinWait.SpinUntil(() => Row().Ended > trials, TimeSpan.FromMinutes(2)).ShouldBeTrue();
            return Row().Ended;
        }

        Beyond(0);
        _nodes[0].KillAfter(TimeSpan.Zero);
        int before = Beyond(Row().Ended);
        KillAll();
        Array.ForEach(_ports[..2], port => Start(port, "--store", store));

        before.ShouldBeLessThan(400);
        Row().Ended.ShouldBeGreaterThanOrEqualTo(before);
        OnCluster("jobs", "attach", job, "--format", "json").Output.ShouldBe(expected);
        Row().ShouldBe(new JobRow(job, "sweep", "three-tasks", "completed", Trials: 400, Ended: 400));
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Jobs_share_a_node_and_are_reported_and_replayed_after_its_restart()
    {
        string[] store = ["--store", Path.Combine(_folder, "runs.db")], json = ["--format", "json"];
        string[] quick = [Chain, "--set", "allocation.effort=0.01"], stress = ["stress", .. quick, "--runs", "12"];
        string Submit(string[] command) => OnCluster([.. command, "--detach"]).Output.Trim();
        Start(_ports[0], store);
        string endless = Submit(["sweep", .. quick, "--seeds", "1..90000"]), search = Submit(stress);

        OnCluster("jobs", "attach", search).Output.ShouldBe(InProcess.Run(stress).Output);
        OnCluster("jobs", "cancel", endless).Code.ShouldBe(0);
        Submit(["run", .. quick]);
        KillAll();
        Start(_ports[0], store);

        OnCluster(["jobs", "attach", "last", .. json]).Digest
            .ShouldBe(InProcess.Run(["run", .. quick, .. json]).Digest);
        OnCluster(["jobs", "list", .. json]).Json["jobs"]!.AsArray().Select(job => $"{job!["state"]}")
            .ShouldBe(["cancelled", "completed", "completed"]);
        JsonNode trial = OnCluster(["jobs", "list", search, .. json]).Json["trials"]![2]!;
        OnCluster(["jobs", "replay", search, "2", .. store, .. json]).Digest.ShouldBe($"{trial["digest"]}");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_trial_that_runs_out_of_memory_fails_alone()
    {
        string file = Path.Combine(_folder, "flock.yaml");
        File.WriteAllText(file, """
            taskswarm: 1
            kind: formation-flight
            name: flock
            duration: 1s
            drones: { count: 5, start: { at: [0, 0, 50], spacing: 50m } }
            control: { law: flocking }
            flock: { arena: 20km }
            """);
        _nodes.Add(TaskSwarmProcess.StartWithData(
            _folder, Repository.Program, _folder, ["node", "--port", $"{_ports[0]}"], heapBytes: 100 << 20));

        TaskSwarmProcess.Ended ended =
            OnCluster("sweep", file, "--set", "drones.count=5,60000,6", "--seeds", "1", "--format", "json");

        ended.Error.ShouldContain("drones.count=60000, seed 1: out of memory in two attempts");
        ended.Error.ShouldContain("with 100 MB of heap; give the node more memory");
        (ended.Code, (int)ended.Json["completed"]!, _nodes[0].HasEnded(TimeSpan.Zero)).ShouldBe((1, 2, false));
    }

    private JobClient Connect() => new(
        new Terminal { Out = TextWriter.Null, Error = new StatusWriter(TextWriter.Null, watched: false) },
        new ClusterRunSettings(new ClusterSettings { SeedNodes = Seeds.Split(',') }, 1, TimeSpan.FromMinutes(2)));

    private TaskSwarmProcess.Ended OnCluster(params string[] args) => InProcess.Run([.. args, "--seed-nodes", Seeds]);

    private void Start(int port, params string[] options) =>
        _nodes.Add(TaskSwarmProcess.Start(["node", "--port", $"{port}", "--seed-nodes", Seeds, .. options]));

    private void KillAll() => _nodes.ForEach(node => node.KillAfter(TimeSpan.Zero));
}
