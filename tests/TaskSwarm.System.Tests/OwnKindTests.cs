using System.Text.Json.Nodes;
using Shouldly;
using Xunit;

namespace TaskSwarm.System.Tests;

/// <summary>A program with a custom scenario kind and strategy: the sample Warehouse.</summary>
public sealed class OwnKindTests : IDisposable
{
    private const string Depot = "samples/Warehouse/depot.yaml";
    private const string Digest = "5b8d1ef4eb73076211b8a15a5f407256";

    private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-own-").FullName;

    private string Store => Path.Combine(_folder, "runs.db");

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    [Trait("Category", "Exhaustive")]
    public void Storms_on_a_custom_kind_give_the_same_report_on_a_node()
    {
        string[] stress = ["stress", Depot, "--storms", "6", "--set", "orders=5"];

        string report = Run(stress).Output;

        report.ShouldContain("of 6 storms failed");
        Run([.. stress, "--nodes", "1"]).Output.ShouldBe(report);
    }

    [Theory]
    [MoreData("--host", "sequential")]
    [InlineData("--workers", "4")]
    [MoreData("--nodes", "2")]
    public void Runs_of_a_custom_kind_have_one_digest_in_every_layout_and_can_be_verified(params string[] layout)
    {
        TaskSwarmProcess.Ended run = Run(
            ["run", Depot, "--strategy", "cheapest-first", "--store", Store, "--format", "json", .. layout]);

        run.Code.ShouldBe(0, run.Error);
        run.Digest.ShouldBe(Digest);
        TaskSwarmProcess.Ended verified = Run("replay", run.Run, "--verify", "--store", Store);
        verified.Code.ShouldBe(0, verified.Output + verified.Error);
        InProcess.Run("replay", run.Run, "--verify", "--store", Store).Error.ShouldContain(
            "of kind warehouse, which this program does not know");

        // Any program shows the same events and results; only the kind's own has its nouns and labels.
        string[] replay = ["replay", run.Run, "--all", "--store", Store];
        string[] own = Run(replay).Output.Split("depot completed");
        string[] other = InProcess.Run(replay).Output.Split("depot completed");
        other[0].ShouldBe(own[0]);
        own[1].ShouldContain("distance walked");
        other[1].ShouldContain("pickers.walked.km");
        InProcess.Run([.. replay, "--format", "json"]).Output.ShouldBe(Run([.. replay, "--format", "json"]).Output);
    }

    [Fact]
    [Trait("Category", "Exhaustive")]
    public void A_killed_run_of_a_custom_kind_resumes_to_the_same_digest()
    {
        string[] run = ["run", Depot, "--set", "orders=60", "--format", "json"];
        string digest = Run([.. run, "--store", "none"]).Digest;
        using (TaskSwarmProcess process = Start([.. run, "--nodes", "2", "--store", Store, "-v"]))
        {
            process.UntilSaid("is running on 2 nodes");
            process.KillAfter(TimeSpan.FromSeconds(0.5));
        }

        JsonNode killed = Run("runs", "list", "--store", Store, "--format", "json").Json["runs"]![0]!;
        killed["state"]!.GetValue<string>().ShouldNotBe("completed");
        TaskSwarmProcess.Ended resumed = Run(
            "resume", killed["run"]!.GetValue<string>(), "--store", Store, "--format", "json");
        resumed.Code.ShouldBe(0, resumed.Error);
        resumed.Digest.ShouldBe(digest);
    }

    /// <summary>One picker walks from the corner to a shelf and on to a second one, which is ordered after the fork.
    /// </summary>
    [Fact]
    public void A_fork_of_a_custom_kind_follows_a_changed_field_and_refuses_a_fixed_one()
    {
        string run = Run(
            "run", Depot, "--set", "orders=2", "--set", "together=1", "--set", "pickers=3", "--set", "speed=1m/s",
            "--set", "every=200s", "--set", "network.loss=0%", "--store", Store, "--format", "json").Run;
        double SecondsOfLastWalk(params string[] change) => Run(
            ["fork", run, "--at", "150s", "--store", Store, "--format", "json", .. change])
            .Json["simulatedSeconds"]!.GetValue<double>() - 200;

        SecondsOfLastWalk("--set", "speed=2m/s").ShouldBe(SecondsOfLastWalk() / 2, tolerance: 0.2);
        Run("fork", run, "--at", "150s", "--store", Store, "--set", "orders=3").Error
            .ShouldContain("the office announces all orders at the start");
    }

    [Theory]
    [InlineData("valid (warehouse, 9 agents", "validate", Depot)]
    [MoreData("valid (warehouse, 21 agents", "validate", Depot, "--set", "pickers=20")]
    [InlineData("how many people fetch orders", "schema")]
    [MoreData("warehouse: pickers fetch orders", "kinds")]
    [InlineData("did you mean \"cheapest-first\"?", "run", Depot, "--strategy", "cheapest-frist")]
    [InlineData("  Warehouse run scenario.yaml --nodes 3", "run", "--help")]
    [MoreData("See 'Warehouse run --help'.", "run")]
    [InlineData("cheapest-first  ", "compare", Depot, "--strategies", "lp,cheapest-first", "--seeds", "1..2")]
    public void Commands_know_custom_kinds_and_strategies(string answer, params string[] args)
    {
        TaskSwarmProcess.Ended ended = Run(args);

        (ended.Output + ended.Error).ShouldContain(answer);
    }

    private static TaskSwarmProcess Start(params string[] args) =>
        TaskSwarmProcess.StartProgram(
            Path.Combine(AppContext.BaseDirectory, "Warehouse.dll"), Repository.Root, args);

    private static TaskSwarmProcess.Ended Run(params string[] args)
    {
        using TaskSwarmProcess process = Start(args);
        return process.End();
    }
}
