using System.Text.Json.Nodes;
using Shouldly;
using Xunit;

namespace TaskSwarm.Tests.App;

/// <summary>Only the crane can lift, and each lift is released 100 s after the one before.</summary>
public sealed class StressCommandTests : CommandLineTest
{
    private const string Yard = """
        taskswarm: 1
        kind: assignment
        name: yard
        duration: 20min
        allocation: { heartbeat: 10s }
        agents: [{ name: robot-1 }, { name: robot-2 }, { name: "crane: big", skills: [lift] }]
        tasks:
          - { name: sweep, duration: 50s }
          - { name: lift-1, duration: 20s, skills: [lift], known: 100s, release: 100s }
          - { name: lift-2, duration: 20s, skills: [lift], known: 200s, release: 200s }
          - { name: lift-3, duration: 20s, skills: [lift], known: 300s, release: 300s }
        """;

    [Fact]
    [Trait("Category", "Long")]
    public void The_worst_trouble_is_the_early_loss_of_the_only_crane_and_its_settings_repeat_it()
    {
        JsonNode worst = Json("stress", "--runs", "20")["worst"]![0]!;

        worst["trouble"]!.GetValue<string>().ShouldStartWith("crane: big is lost");
        worst["done"]!.GetValue<int>().ShouldBe(1);
        Json("run", "--store", "none", "--set", worst["settings"]![0]!.GetValue<string>())["tasks"]!["done"]!
            .GetValue<int>().ShouldBe(1);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Storms_excuse_the_loss_of_the_only_crane_and_do_not_depend_on_the_workers()
    {
        JsonNode alone = Json("stress", "--storms", "30", "--workers", "1");

        (alone["storms"]!.GetValue<int>(), alone["failed"]!.GetValue<int>()).ShouldBe((30, 0));
        $"{alone["groups"]![0]!["reason"]}".ShouldBe("no agent or team of the core is able to do the task");
        Json("stress", "--storms", "30", "--workers", "3").ToJsonString().ShouldBe(alone.ToJsonString());
    }

    /// <summary>Without a second announcement, one fault is enough to lose a task.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void A_storm_that_fails_is_shrunk_to_one_fault_whose_settings_repeat_it()
    {
        string[] brittle = ["--set", "allocation.maxReannouncements=0"];

        JsonNode group = Json("stress", ["--storms", "8", .. brittle])["groups"]!.AsArray()
            .MinBy(each => each!["faults"]!.AsArray().Count)!;

        $"{group["verdict"]}".ShouldBe("liveness");
        group["faults"]!.AsArray().Count.ShouldBe(1);
        IEnumerable<string> storm = group["settings"]!.AsArray().SelectMany(setting => new[] { "--set", $"{setting}" });
        Json("run", ["--store", "none", .. brittle, .. storm])["tasks"]!["done"]!.GetValue<int>().ShouldBeLessThan(4);
    }

    /// <summary>Nobody can fly, so 1 of the 5 tasks is never done.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void Work_that_is_undone_without_a_storm_is_said_first()
    {
        string[] storms = ["--storms", "1", "--strict", "--set", "tasks[]={name: fly, skills: [wings]}"];

        Call(Shipped.Catalog, ["stress", Write(), .. storms]).ShouldBe(0, _error.ToString());

        _out.ToString().ShouldStartWith("yard: warning: even without a storm, 1 of 5 tasks not done");
        Json("stress", storms)["unjudged"]!.GetValue<int>().ShouldBe(1);
        _error.ToString().ShouldContain("warning: even without a storm");
    }

    /// <summary>A crash loses what was done of the only task, which takes 600 s.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void The_settings_of_the_costliest_storm_repeat_its_loss_which_fails_nothing()
    {
        string[] one = ["--set", "tasks=[{name: weld, duration: 10min}]", "--set", "duration=2h"];

        JsonNode price = Json("stress", ["--storms", "12", "--strict", .. one])["price"]!;

        JsonNode costliest = price["costliest"]!;
        double loss = costliest["losses"]!["crew.makespan.seconds"]!.GetValue<double>();
        loss.ShouldBeGreaterThan(5 * costliest["faultSeconds"]!.GetValue<double>());
        price["objective"]![0]!["calm"]!.GetValue<double>().ShouldBe(600, 0.1);
        IEnumerable<string> storm = costliest["settings"]!.AsArray().SelectMany(set => new[] { "--set", $"{set}" });
        Json("run", ["--store", "none", .. one, .. storm])["metrics"]!["crew.makespan.seconds"]!.GetValue<double>()
            .ShouldBe(600 + loss, 0.1);
    }

    [Fact]
    public void The_dispatcher_costs_tasks_only_without_succession()
    {
        int DoneWith(string succession) =>
            Json("stress", "--runs", "3", "--set", "supervision.succession=" + succession)["tried"]!.AsArray()
                .First(trial => $"{trial!["trouble"]}".StartsWith("dispatcher is lost", StringComparison.Ordinal))!
                ["done"]!.GetValue<int>();

        (DoneWith("auto"), DoneWith("none")).ShouldBe((4, 1));
    }

    [Fact]
    [Trait("Category", "Long")]
    public void The_report_keeps_to_the_limit_on_runs_and_does_not_depend_on_the_workers()
    {
        JsonNode alone = Json("stress", "--runs", "12", "--workers", "1");

        alone["tried"]!.AsArray().Count.ShouldBeInRange(8, 12);
        alone["untried"]!.GetValue<int>().ShouldBeGreaterThan(0);
        Json("stress", "--runs", "12", "--workers", "3").ToJsonString().ShouldBe(alone.ToJsonString());
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Lost_tasks_fail_the_command_only_with_strict()
    {
        string plot = Path.Combine(_folder, "loss.csv");

        Call(Shipped.Catalog, "stress", Write(), "--runs", "10", "--plot", plot).ShouldBe(0);
        _out.ToString().ShouldContain("3 more tasks not done");
        File.ReadAllLines(plot).Length.ShouldBeGreaterThanOrEqualTo(5);
        Call(Shipped.Catalog, "stress", Write(), "--runs", "10", "--strict").ShouldBe(1);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_task_that_is_split_into_fewer_parts_is_not_lost()
    {
        string file = Path.Combine(_folder, "split.yaml");
        File.WriteAllText(file, """
            taskswarm: 1
            kind: workflow
            name: split
            duration: 1h
            units: [{ name: u, count: 4 }]
            tasks: [{ name: read, work: 40 }, { name: map, work: 200, after: [read], divisible: { greatest: 4 } }]
            """);

        Call(Shipped.Catalog, "stress", file, "--runs", "12", "--strict").ShouldBe(0, _out.ToString());
    }

    [Fact]
    public void A_scenario_that_does_no_task_is_refused()
    {
        Call(Shipped.Catalog, "stress", Write(), "--set", "duration=10s").ShouldBe(2);
        _error.ToString().ShouldContain("does no task");
    }

    private string Write()
    {
        string file = Path.Combine(_folder, "yard.yaml");
        File.WriteAllText(file, Yard);
        return file;
    }

    private JsonNode Json(string command, params string[] options)
    {
        _out.GetStringBuilder().Clear();
        Call(Shipped.Catalog, [command, Write(), "--format", "json", .. options]).ShouldBe(0, _error.ToString());
        return JsonNode.Parse(_out.ToString())!;
    }
}
