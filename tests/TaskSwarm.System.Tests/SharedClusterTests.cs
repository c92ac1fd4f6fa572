using Shouldly;
using Xunit;

namespace TaskSwarm.System.Tests;

/// <summary>Runs on one cluster of three node processes, which no test harms.</summary>
public sealed class SharedClusterTests(SharedClusterTests.Nodes nodes)
    : IClassFixture<SharedClusterTests.Nodes>, IDisposable
{
    internal const string AlwaysDivide = "tests/TaskSwarm.System.Tests/always-divide.conf";

    private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-cluster-").FullName;

    /// <summary>Each window costs an exchange, so these runs are short, and their first faults early.</summary>
    public static TheoryData<string> OfEachKind =>
    [
        "assignment/three-resources.yaml",
        "content-delivery/edge-caches.yaml --duration 8s --set faults[0].at=2s",
        "foraging/two-players.yaml --set episodes=4",
        "formation-flight/v-formation.yaml --duration 8s --set faults[0].at=2s",
        "logistics/city-couriers.yaml --duration 12min --set reauction.rounds=5",
        "manufacturing/ft06.yaml",
        "model-collaboration/two-models.yaml",
        "serving/burst-and-failure.yaml --duration 8s --set faults[0].at=2s",
        "traffic/crossing.yaml --duration 3min",
        "workflow/three-tasks.yaml",
    ];

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void Every_kind_is_carried() => OfEachKind.Cast<object[]>().Select(row => $"{row[0]}".Split('/')[0])
        .ShouldBe(Shipped.Kinds.Select(kind => kind.Name), ignoreOrder: true);

    /// <summary>The program TaskSwarm.Chaos with <c>--digests</c> covers all scenarios on any number of nodes.
    /// </summary>
    [SkippableTheory]
    [MemberData(nameof(OfEachKind))]
    [InlineData("assignment/two-valleys.yaml --duration 2min --strategy cbba")]
    [MoreData("assignment/two-valleys.yaml --duration 10min --strategy cbba")]
    [MoreData("assignment/two-valleys.yaml --duration 15min")]
    [MoreData("assignment/bundles.yaml")]
    [MoreData("formation-flight/v-formation.yaml")]
    [MoreData("logistics/city-couriers.yaml --duration 2h")]
    [MoreData("model-collaboration/phones.yaml")]
    [MoreData("serving/azure-code.yaml --duration 2min")]
    [MoreData("workflow/montage.yaml")]
    public void A_scenario_carried_by_three_nodes_is_the_run_of_the_oracle(string arguments)
    {
        string[] words = arguments.Split(' ');

        RunByNodes(Needs.Scenario("scenarios/" + words[0]), words[1..]);
    }

    [Fact]
    public void An_election_carried_by_three_nodes_is_that_of_the_oracle() => RunByNodes(
        "scenarios/assignment/repairs.yaml", "--duration", TestExtent.Of("3min", "2h"), "--set", "network.loss=10%",
        "--set", "faults[]={ at: 5s, cut: { between: [dispatcher] } }");

    [Fact]
    public void A_run_of_a_few_drones_moves_to_one_node_and_stays_the_same()
    {
        string[] command = ["run", "v-formation", "--store", "none"];

        TaskSwarmProcess.Ended run = InProcess.Run([.. command, "--nodes", "3", "--seed-nodes", nodes.Seed]);

        run.Output.ShouldContain("3 nodes; moved to one");
        run.Output.ShouldContain(InProcess.Run([.. command, "--format", "json"]).Digest);
    }

    [Theory]
    [InlineData("mine.db")]
    [MoreData("store.conf")]
    public void The_store_is_looked_for_in_the_folder_of_the_client(string store)
    {
        File.WriteAllText(Path.Combine(_folder, "store.conf"), "store = mine.db");
        using var run = TaskSwarmProcess.StartProgram(
            Repository.Program, _folder, "run", "three-tasks", "--seed-nodes", nodes.Seed, "--store", store);

        TaskSwarmProcess.Ended ended = run.End();

        ended.Code.ShouldBe(0, ended.Error);
        InProcess.Run("runs", "list", "--store", Path.Combine(_folder, "mine.db")).Output.ShouldContain("three-tasks");
    }

    [Fact]
    public void A_sweep_whose_runs_are_made_by_nodes_tells_the_same()
    {
        string[] sweep =
        [
            "sweep", "scenarios/workflow/three-tasks.yaml", "--set", "allocation.effort=0.01", "--set",
            "tasks[0].work=1,3,5", "--seeds", "1..4", "--format", "json",
        ];

        TaskSwarmProcess.Ended run = InProcess.Run([.. sweep, "--seed-nodes", nodes.Seed]);

        run.Code.ShouldBe(0, run.Error);
        run.Output.ShouldBe(InProcess.Run(sweep).Output);
    }

    private void RunByNodes(string scenario, params string[] options)
    {
        string[] command = ["run", scenario, .. options, "--store", "none", "--format", "json"];
        TaskSwarmProcess.Ended oracle = InProcess.Run([.. command, "--host", "sequential"]);

        TaskSwarmProcess.Ended run = InProcess.Run(
            [.. command, "--nodes", "3", "--seed-nodes", nodes.Seed, "--config", AlwaysDivide]);

        run.Code.ShouldBe(0, run.Error);
        run.Json["cluster"]!["endsOnOneNode"]!.GetValue<bool>().ShouldBeFalse();
        run.Digest.ShouldBe(oracle.Digest);
        run.Json["metrics"]!.ToJsonString().ShouldBe(oracle.Json["metrics"]!.ToJsonString());
    }

    /// <summary>Three node processes shared by all runs, since starting a node takes most of the time.</summary>
    public sealed class Nodes : IDisposable
    {
        private readonly TaskSwarmProcess[] _nodes;

        public Nodes()
        {
            int port = Ports.Free();
            Seed = $"127.0.0.1:{port}";
            _nodes =
            [
                TaskSwarmProcess.Start("node", "--port", $"{port}"),
                .. Enumerable.Range(0, 2).Select(_ => TaskSwarmProcess.Start(
                    "node", "--port", $"{Ports.Free()}", "--seed-nodes", Seed)),
            ];
        }

        public string Seed { get; }

        public void Dispose()
        {
            foreach (TaskSwarmProcess node in _nodes)
            {
                node.KillAfter(TimeSpan.Zero);
                node.Dispose();
            }
        }
    }
}
