using Shouldly;
using Xunit;

namespace TaskSwarm.System.Tests;

/// <summary>Runs on several node processes over loopback, which survive the loss of nodes.</summary>
public sealed class ClusterTests(ClusterTests.Nodes nodes) : IClassFixture<ClusterTests.Nodes>, IDisposable
{
    private const string Couriers = "scenarios/logistics/city-couriers.yaml";

    /// <summary>Each window costs an exchange. Two hours have two crashes and a third of the day's windows. The
    /// dispatcher is lost early, so that a run is resumed with its successor.</summary>
    private static readonly string[] Morning =
    [
        "run", Couriers, "--duration", "2h", "--format", "json", "--set",
        "faults[]={ at: 2s, crash: dispatcher, permanent: true }",
    ];

    private static readonly Lazy<TaskSwarmProcess.Ended> Oracle = new(
        static () => InProcess.Run([.. Morning, "--store", "none", "--host", "sequential"]));

    private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-cluster-").FullName;

    private string Store => Path.Combine(_folder, "runs.db");

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    /// <summary>The program TaskSwarm.Chaos with <c>--digests</c> covers all scenarios on any number of nodes.
    /// </summary>
    [SkippableTheory]
    [Trait("Category", "Long")]
    [InlineData("scenarios/assignment/three-resources.yaml")]
    [InlineData("scenarios/assignment/two-valleys.yaml", "--duration", "15min")]
    [InlineData("scenarios/assignment/two-valleys.yaml", "--duration", "10min", "--strategy", "cbba")]
    [InlineData("scenarios/formation-flight/v-formation.yaml")]
    [InlineData(
        "scenarios/assignment/repairs.yaml", "--set", "network.loss=10%", "--set",
        "faults[]={ at: 5s, cut: { between: [dispatcher] } }")]
    [InlineData(Couriers, "--duration", "2h")]
    [InlineData("scenarios/manufacturing/ft06.yaml")]
    [InlineData("scenarios/model-collaboration/two-models.yaml")]
    [InlineData("scenarios/workflow/three-tasks.yaml")]
    public void A_scenario_of_each_kind_carried_by_three_nodes_is_the_run_of_the_oracle(
        string scenario, params string[] options) => RunByNodes(Needs.Scenario(scenario), options);

    [SkippableTheory]
    [Trait("Category", "Long")]
    [InlineData("scenarios/assignment/bundles.yaml")]
    [InlineData("scenarios/model-collaboration/phones.yaml")]
    [InlineData("scenarios/serving/azure-code.yaml", "--duration", "2min")]
    [InlineData("scenarios/workflow/montage.yaml")]
    public void A_long_scenario_carried_by_three_nodes_is_the_run_of_the_oracle(
        string scenario, params string[] options) => RunByNodes(Needs.Scenario(scenario), options);

    /// <summary>One of the three nodes hosts the coordinator, so one case kills it.</summary>
    [SkippableTheory]
    [Trait("Category", "Long")]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public void A_run_goes_on_by_itself_when_any_of_its_nodes_is_killed(int victim)
    {
        Skip.IfNot(OperatingSystem.IsLinux(), "processes are found in /proc");
        using var run = TaskSwarmProcess.Start([.. Morning, "--nodes", "3", "--store", Store, "-v"]);

        run.UntilSaid("is running on 3 nodes");
        run.Children(3)[victim].KillAfter(TimeSpan.FromSeconds(1 + victim));

        TaskSwarmProcess.Ended ended = run.End();
        ended.Code.ShouldBe(0, ended.Error);
        ended.Digest.ShouldBe(Oracle.Value.Digest);
        TaskSwarmProcess.Ended verified = InProcess.Run("replay", ended.Run, "--verify", "--store", Store);
        verified.Code.ShouldBe(0, verified.Output + verified.Error);
        verified.Output.ShouldContain(
            FormattableString.Invariant($"{Oracle.Value.Json["windows"]!.GetValue<long>():N0} windows"));
    }

    [SkippableFact]
    [Trait("Category", "Long")]
    public void Without_a_store_a_lost_node_ends_the_run_with_the_reason()
    {
        Skip.IfNot(OperatingSystem.IsLinux(), "processes are found in /proc");
        using var run = TaskSwarmProcess.Start("run", Couriers, "--nodes", "2", "--store", "none", "-v");

        run.UntilSaid("is running on 2 nodes");
        run.Children(2)[0].KillAfter(TimeSpan.FromSeconds(1));

        TaskSwarmProcess.Ended ended = run.End();
        ended.Code.ShouldBe(1);
        ended.Error.ShouldContain("without a store the run is lost");
    }

    [SkippableFact]
    [Trait("Category", "Long")]
    public void Without_a_store_the_run_begins_anew_if_it_may()
    {
        Skip.IfNot(OperatingSystem.IsLinux(), "processes are found in /proc");
        using var run = TaskSwarmProcess.Start(
            [.. Morning, "--nodes", "2", "--store", "none", "--restart", "-v"]);

        run.UntilSaid("is running on 2 nodes");
        run.Children(2)[1].KillAfter(TimeSpan.FromSeconds(1));

        run.End().Digest.ShouldBe(Oracle.Value.Digest);
    }

    [SkippableFact]
    [Trait("Category", "Long")]
    public void A_node_that_is_lost_before_the_run_begins_is_started_again()
    {
        Skip.IfNot(OperatingSystem.IsLinux(), "processes are found in /proc");
        using var run = TaskSwarmProcess.Start(
            "run", "scenarios/workflow/three-tasks.yaml", "--nodes", "2", "--store", "none");

        run.Children(2)[0].KillAfter(TimeSpan.Zero);

        run.End().Code.ShouldBe(0);
    }

    [SkippableFact]
    [Trait("Category", "Long")]
    public void Nodes_end_with_the_process_that_started_them()
    {
        Skip.IfNot(OperatingSystem.IsLinux(), "processes are found in /proc");
        using var run = TaskSwarmProcess.Start("run", Couriers, "--nodes", "2", "--store", "none");
        IReadOnlyList<TaskSwarmProcess.Child> nodes = run.Children(2);

        new TaskSwarmProcess.Child(run.Id).KillAfter(TimeSpan.Zero);

        nodes.ShouldAllBe(node => node.HasEnded(TimeSpan.FromSeconds(30)));
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("mine.db")]
    [InlineData("store.conf")]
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
    public void What_cannot_be_carried_by_nodes_is_refused()
    {
        TaskSwarmProcess.Ended ended = InProcess.Run("run", Couriers, "--nodes", "2", "--host", "sequential");

        ended.Code.ShouldBe(2);
        ended.Error.ShouldContain("--nodes");
    }

    [Fact]
    [Trait("Category", "Long")]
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

    [Fact]
    [Trait("Category", "Long")]
    public void A_sweep_goes_on_when_a_node_is_killed()
    {
        string seed = $"127.0.0.1:{Ports.Free()}", results = Path.Combine(_folder, "results.jsonl");
        string[] sweep =
        [
            "sweep", "scenarios/workflow/three-tasks.yaml", "--set", "allocation.effort=0.1", "--set",
            "tasks[0].work=1,3,5", "--seeds", "1..40", "--format", "json",
        ];
        using var first = TaskSwarmProcess.Start("node", "--port", seed.Split(':')[1]);
        using var second = TaskSwarmProcess.Start(
            "node", "--port", $"{Ports.Free()}", "--seed-nodes", seed);
        SpinWait.SpinUntil(() => InProcess.Run("cluster", "status", "--seed-nodes", seed).Output.Split("  up  node")
            .Length > 2);
        using var run = TaskSwarmProcess.Start([.. sweep, "--seed-nodes", seed, "--results", results]);

        SpinWait.SpinUntil(() => run.HasEnded(TimeSpan.Zero)
            || (File.Exists(results) && new FileInfo(results).Length > 50_000));
        second.KillAfter(TimeSpan.Zero);

        TaskSwarmProcess.Ended ended = run.End();
        first.KillAfter(TimeSpan.Zero);
        ended.Code.ShouldBe(0, ended.Error);
        ended.Error.ShouldContain("was lost; its trials move to other nodes");
        ended.Output.ShouldBe(InProcess.Run(sweep).Output);
    }

    [SkippableFact]
    [Trait("Category", "Long")]
    public void A_sweep_replaces_the_only_node_that_it_has_started()
    {
        Skip.IfNot(OperatingSystem.IsLinux(), "processes are found in /proc");
        string results = Path.Combine(_folder, "results.jsonl");
        string[] sweep =
        [
            "sweep", "scenarios/workflow/three-tasks.yaml", "--set", "allocation.effort=0.1", "--set",
            "tasks[0].work=1,3,5", "--seeds", "1..20", "--format", "json",
        ];
        using var run = TaskSwarmProcess.Start([.. sweep, "--nodes", "1", "--results", results]);
        TaskSwarmProcess.Child node = run.Children(1)[0];

        SpinWait.SpinUntil(() => run.HasEnded(TimeSpan.Zero)
            || (File.Exists(results) && new FileInfo(results).Length > 10_000));
        node.KillAfter(TimeSpan.Zero);

        TaskSwarmProcess.Ended ended = run.End();
        ended.Code.ShouldBe(0, ended.Error);
        ended.Error.ShouldContain("was lost; its trials move to other nodes");
        ended.Output.ShouldBe(InProcess.Run(sweep).Output);
    }

    private void RunByNodes(string scenario, params string[] options)
    {
        string[] command = ["run", scenario, .. options, "--store", "none", "--format", "json"];
        TaskSwarmProcess.Ended oracle = InProcess.Run([.. command, "--host", "sequential"]);

        TaskSwarmProcess.Ended run = InProcess.Run([.. command, "--nodes", "3", "--seed-nodes", nodes.Seed]);

        run.Code.ShouldBe(0, run.Error);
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
