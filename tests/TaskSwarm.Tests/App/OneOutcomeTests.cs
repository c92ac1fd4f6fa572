using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.App;
using Xunit;

namespace TaskSwarm.Tests.App;

/// <summary>Every command tells the same of a run, and nothing that its events contradict.</summary>
public sealed class OneOutcomeTests : CommandLineTest
{
    /// <summary>A leg of 10 km takes 20 minutes, and the day begins after 10.</summary>
    private const string Delivery = """
        kind: logistics
        duration: 10h
        depots: { hub: [0km, 0km] }
        vehicles: [{ name: van, depot: hub, speed: 30km/h, costPerKm: 2, fixedCost: 7 }]
        requests: [{ name: flour, delivery: { at: [10km, 0km] } }]

        """;

    private const string BrokenDown = "every request is closed, but van has broken down and is not back";

    private string Store => Path.Combine(_folder, "runs.db");

    [Fact]
    [Trait("Category", "Long")]
    public void A_failed_mission_has_failed_in_every_command_and_still_counts_in_the_means()
    {
        string file = Write("""
            kind: formation-flight
            duration: 1min
            drones: { count: 2, start: { at: [0, 0, 20] } }
            formations: { pair: { shape: line, spacing: 10m } }
            mission: { at: [0, 0, 20], legs: [{ formation: pair, hold: 20s }] }
            faults: [{ at: 5s, crash: "drone*", permanent: true }]
            """);
        string[] sweep = ["sweep", file, "--set", "network.loss=0%", "--seeds", "1", "--metric", "drones.fallen"];
        string[] kept = [.. sweep, "--results", Path.Combine(_folder, "falls.jsonl")];

        JsonNode run = Json(ExitCode.Failed, "run", file, "--seed", "1", "--store", Store);
        JsonNode made = Json(ExitCode.Failed, kept);
        JsonNode read = Json(ExitCode.Failed, kept);
        JsonNode stored = Json(ExitCode.Failed, "compare", "last", "last", "--store", Store);

        $"{run["outcome"]}".ShouldBe("failed");
        $"{Json(ExitCode.Done, "runs", "list", "--store", Store)["runs"]![0]!["state"]}".ShouldBe("failed");
        foreach (JsonNode comparison in new[] { made, read, stored })
        {
            $"{comparison["runs"]![0]!["outcome"]}".ShouldBe("failed");
            $"{comparison["runs"]![0]!["reason"]}".ShouldBe($"{run["shortfall"]}");
            ((int)comparison["metrics"]![0]!["results"]![0]!["runs"]!).ShouldBe(1);
        }

        Text(ExitCode.Failed, kept).ShouldContain("Failed, but ran to the end");
    }

    [Theory]
    [InlineData("[]", "every request is closed and the vehicles are back")]
    [InlineData("[{ at: 40min, crash: van, repair: 2h }]", BrokenDown)]
    [InlineData("[{ at: 40min, crash: van, permanent: true }]", BrokenDown)]
    public void Vehicles_are_said_to_be_back_only_if_they_are(string faults, string reason) =>
        $"{Json(ExitCode.Done, "run", Write(Delivery + $"faults: {faults}"), "--store", "none")["reason"]}"
            .ShouldBe(reason);

    [Fact]
    public void A_comparison_names_the_runs_that_overload_a_vehicle()
    {
        string sheet = Path.Combine(_folder, "plan.csv");
        File.WriteAllText(sheet, "vehicle,order\nvan,flour\nvan,sugar\n");
        string file = Write("""
            kind: logistics
            duration: 10h
            depots: { hub: [0km, 0km] }
            vehicles: [{ name: van, depot: hub, speed: 30km/h, capacity: { kg: 100 } }]
            requests:
              - { name: flour, load: { kg: 60 }, delivery: { at: [10km, 0km] } }
              - { name: sugar, load: { kg: 60 }, delivery: { at: [11km, 0km] } }
            fromPlan: { file: plan.csv }
            """);
        string[] sweep =
        [
            "sweep", file, "--set", "fromPlan.asIs=true,false", "--seeds", "1",
            "--results", Path.Combine(_folder, "plans.jsonl"),
        ];

        string made = Text(ExitCode.Done, sweep);
        string read = Text(ExitCode.Done, sweep);

        foreach (string report in new[] { made, read })
        {
            report.ShouldContain("Has audit findings");
            report.ShouldContain("true: 1 of 1 run");
            report.ShouldNotContain("false: 1 of 1 run");
        }
    }

    [Fact]
    public void The_summary_of_a_fleet_has_its_total_cost() =>
        Text(ExitCode.Done, "run", Write(Delivery), "--store", "none").ShouldMatch(@"\n  cost +47\r?\n");

    [Fact]
    public void A_stored_run_is_shown_with_its_own_objective()
    {
        Text(ExitCode.Done, "run", Write(Delivery), "--store", Store);

        Text(ExitCode.Done, "runs", "show", "last", "--store", Store, "--all")
            .ShouldContain("objective cost; a failure is");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_run_of_the_first_release_is_shown_with_its_version_and_without_the_defaults_of_today()
    {
        File.Copy(WorkingCopy.PathOf("tests", "Released", "edeebfbd", "runs.db"), Store);

        string summary = Text(ExitCode.Done, "runs", "show", "g26d9t", "--store", Store, "--all");
        JsonNode json = Json(ExitCode.Done, "resume", "g26d9t", "--store", Store);

        summary.ShouldNotContain("objective");
        summary.ShouldNotContain("is noticed within");
        summary.ShouldNotContain("planning:");
        $"{json["version"]}".ShouldStartWith("0.2.0+edeebfbd");
    }

    [Fact]
    public void An_agent_whose_report_was_lost_did_its_task_and_was_not_busy()
    {
        string file = Write("""
            kind: assignment
            duration: 1h
            supervision: { succession: none }
            faults: [{ at: 20s, crash: dispatcher, permanent: true }]
            agents: [{ name: robot }]
            tasks: [{ name: first, duration: 5min }, { name: second, duration: 5min }]
            """);

        string summary = Text(ExitCode.Done, "run", file, "--store", Store);
        string history = Text(ExitCode.Done, "explain", "last", "--agent", "robot", "--store", Store);

        summary.ShouldNotContain("busy");
        history.ShouldContain("and did 1 (1 report never arrived)");
    }

    private string Write(string scenario)
    {
        string file = Path.Combine(_folder, "day.yaml");
        File.WriteAllText(file, $"taskswarm: 1\nname: day\n{scenario}");
        return file;
    }

    private JsonNode Json(int code, params string[] words) =>
        JsonNode.Parse(Text(code, [.. words, "--format", "json"]))!;

    private string Text(int code, params string[] words)
    {
        _out.GetStringBuilder().Clear();
        Call(Shipped.Catalog, words).ShouldBe(code, _error.ToString());
        return _out.ToString();
    }
}
