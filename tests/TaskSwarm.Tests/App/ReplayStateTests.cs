using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.App;
using Xunit;

namespace TaskSwarm.Tests.App;

/// <summary>Anna walks to the pump from 10 s to 20 s, and works on it for 100 s unless a fault stops her.</summary>
public sealed class ReplayStateTests : TwoRobotsTest
{
    private const string Partition = "faults[0]={at: 50s, partition: [[dispatcher, ben], [anna]], for: 90s}";

    [Fact]
    public void An_agent_is_found_on_its_way_and_a_crashed_one_holds_its_task_until_that_is_taken_back()
    {
        Run();

        StateAt("14s")["agents"]![1]!["position"]![0]!.GetValue<double>().ShouldBe(6, tolerance: 0.05);
        string state = Do("replay", "last", "--at", "55s");
        state.ShouldMatch(@"anna +down +\[0m, 0m\] +pump \(started\)\n +ben +up +idle +\[30m, 0m\]\n");
        state.ShouldContain("leading  dispatcher\n");
        state.ShouldContain("estimated position");
        StateAt("90s")["agents"]!.AsArray().Select(agent => agent!["holds"]!.AsArray().Count).ShouldBe([0, 0, 1]);
    }

    [Fact]
    public void An_agent_that_is_cut_off_is_shown_with_what_was_taken_from_it()
    {
        Run("--set", Partition);

        Do("replay", "last", "--at", "100s")
            .ShouldMatch(@"anna +up, cut off +working +\[0m, 0m\] +pump \(taken back\)");
        StateAt("49s")["faults"]!.AsArray().ShouldBeEmpty();
    }

    /// <summary>Each works for 100 s at a time from 10 s on. At 50 s, anna is awarded the others' tasks too.</summary>
    [Theory]
    [InlineData("60s", "anna on repair-1, ben on repair-2 and cleo on repair-3")]
    [InlineData("2min", "anna on repair-4, ben on repair-5 and cleo on repair-6")]
    [InlineData("5min", "anna on repair-2")]
    public void Each_side_of_a_partition_works_on_what_it_has_begun_itself(string time, string working)
    {
        File.WriteAllText(PathOf("ridge.yaml"), """
            taskswarm: 1
            kind: assignment
            name: ridge
            duration: 1h
            allocation: { heartbeat: 10s }
            agents: [{ name: anna }, { name: ben }, { name: cleo }]
            tasks:
              - { name: repair, count: 6, duration: 100s }
              - { name: late, duration: 100s, known: 6min, release: 6min }
            faults: [{ at: 15s, partition: [[dispatcher, anna], [ben, cleo]], for: 6min }]
            """);
        Do("run", PathOf("ridge.yaml"), "--host", "sequential");

        Do("replay", "last", "--at", time).ShouldContain($"working  {working}\n");
        Do("replay", "last", "--story", "--from", time).ShouldContain($"working  {working}\n");
    }

    /// <summary>At 50 s, the dispatcher gives anna job-3 of cleo. Ben, who leads the other side, takes it as well when
    /// cleo crashes, but cannot tell anna.</summary>
    [Fact]
    public void An_award_on_the_far_side_of_a_partition_leaves_an_agent_its_task()
    {
        RunText("""
            kind: assignment
            allocation: { heartbeat: 10s }
            agents: [{ name: anna }, { name: ben }, { name: cleo }]
            tasks: [{ name: job, count: 6, duration: 120s }]
            faults:
              - { at: 15s, partition: [[dispatcher, anna], [ben, cleo]], for: 200s }
              - { at: 90s, crash: cleo, repair: 5min }
            """);

        JsonNode agents = StateAt("140s")["agents"]!;

        agents[1]!["takenBack"]!.AsArray().Select(task => $"{task}").ShouldContain("job-3");
        agents[3]!["takenBack"]!.AsArray().ShouldBeEmpty();
    }

    /// <summary>The van drives from 08:00 to 08:30, and is not heard from 08:10 on.</summary>
    [Fact]
    public void A_van_that_is_cut_off_works_on_the_load_that_it_has_aboard()
    {
        RunText("""
            kind: logistics
            start: 2026-03-02T08:00
            depots: { hub: [0km, 0km] }
            vehicles: [{ name: van, depot: hub, speed: 30km/h, capacity: { kg: 300 }, shift: 08:00-10:00 }]
            requests: [{ name: east, load: { kg: 9 }, delivery: { at: [15km, 0km], service: 5min } }]
            faults: [{ at: "08:10", cut: { between: van }, for: 40min }]
            """);

        JsonNode state = StateAt("08:20");

        $"{state["agents"]![1]!["worksOn"]![0]}".ShouldBe("east");
        state["waiting"]!.AsArray().ShouldBeEmpty();
    }

    /// <summary>The van leaves at 08:00, stands from 08:10 to 08:40, and delivers at 09:00.</summary>
    [Fact]
    public void An_order_that_a_repaired_van_still_has_aboard_counts_as_started()
    {
        RunText("""
            kind: logistics
            start: 2026-03-02T08:00
            depots: { hub: [0km, 0km] }
            vehicles: [{ name: van, depot: hub, speed: 30km/h, shift: 08:00-12:00 }]
            requests: [{ name: east, load: { kg: 9 }, delivery: { at: [15km, 0km] } }]
            faults: [{ at: "08:10", crash: van, repair: 30min }]
            """);

        $"{StateAt("08:50")["openTasks"]![0]!["state"]}".ShouldBe("started");
        Do("replay", "last", "--at", "08:50").ShouldContain("tasks    1 started\n");
    }

    [Fact]
    public void The_world_that_peers_sense_is_not_listed_as_an_agent()
    {
        Run("--set", "allocation.initiator=peers");

        StateAt("14s")["agents"]!.AsArray().Select(agent => $"{agent!["name"]}").ShouldBe(["anna", "ben"]);
    }

    [Fact]
    public void A_leader_that_is_lost_is_shown_as_taken_over()
    {
        Run("--set", "faults[0]={at: 30s, crash: dispatcher, permanent: true}");

        Do("replay", "last", "--at", "100s").ShouldContain("agents   2 up, 1 taken over\n");
        $"{StateAt("100s")["agents"]![0]!["state"]}".ShouldBe("taken over");
    }

    /// <summary>Anna and ben begin at 50 s. Ben crashes at 80 s, which is noticed at 110 s. Cleo then walks for 100 s,
    /// and works with anna for 100 s.</summary>
    [Fact]
    public void The_members_of_a_team_are_where_they_work_and_the_crash_of_one_is_closed()
    {
        RunText("""
            kind: assignment
            allocation: { heartbeat: 10s }
            agents:
              - { name: anna, skills: [lift], at: [0m, 0m], speed: 1m/s }
              - { name: ben, skills: [weld], at: [10m, 0m], speed: 1m/s }
              - { name: cleo, skills: [weld], at: [140m, 0m], speed: 1m/s }
            tasks: [{ name: beam, skills: [lift, weld], team: true, at: [40m, 0m], duration: 100s }]
            faults: [{ at: 80s, crash: ben, permanent: true }]
            """);
        IEnumerable<double> PlacesAt(string time) =>
            StateAt(time)["agents"]!.AsArray().Skip(1).Select(agent => (double)agent!["position"]![0]!);

        PlacesAt("60s").ShouldBe([40, 40, 140], tolerance: 0.1);
        PlacesAt("150s").ShouldBe([40, 40, 100], tolerance: 0.1);
        string story = Do("replay", "last", "--story");
        story.ShouldContain("anna and cleo have done beam, 3 min 50 s after ben crashed at 80 s");
        story.ShouldNotContain("taken from anna");
    }

    /// <summary>Ben has job-2 and job-4, which are given to anna at 50 s. He begins job-4 at 110 s.</summary>
    [Fact]
    public void A_task_that_is_begun_behind_a_cut_stays_taken_back()
    {
        RunText("""
            kind: assignment
            allocation: { heartbeat: 10s }
            agents: [{ name: anna }, { name: ben }]
            tasks: [{ name: job, count: 4, duration: 100s }]
            faults: [{ at: 15s, cut: { between: ben }, for: 5min }]
            """);

        string state = Do("replay", "last", "--at", "150s");

        state.ShouldContain("working  anna on job-3 and ben on job-4\n");
        state.ShouldMatch(@"anna .*job-4 \(awarded\)\n +ben +up, cut off +working +job-4 \(taken back\)");
    }

    /// <summary>Positions are sampled every 7.2 s. Anna walks from x = 10 m at 10 s to the pump at x = 0.</summary>
    [Fact]
    public void The_exported_trajectory_of_a_worker_leads_to_its_task()
    {
        Run();
        Do("export", "last", "--format", "jsonl", "--out", PathOf("e"));

        JsonNode[] anna = [.. File.ReadLines(PathOf("e/trajectories.jsonl")).Select(line => JsonNode.Parse(line)!)
            .Where(row => $"{row["agent"]}" == "anna")];

        anna.ShouldContain(row => (double)row["x_m"]! == 0);
        anna.ShouldAllBe(row => Math.Abs((double)row["x_m"]! - Math.Clamp(20 - (double)row["time_s"]!, 0, 10)) < 0.1);
        (_out.ToString() + _error).ShouldContain("Trajectories are estimated");
    }

    [Fact]
    public void A_task_waits_while_nobody_can_take_it()
    {
        Run("--set", "faults[]={at: 50s, crash: ben, repair: 30min}");

        Do("replay", "last", "--at", "5min").ShouldContain("waiting  pump\n");
    }

    [Fact]
    public void After_the_end_comes_the_last_state_and_a_run_without_events_has_none()
    {
        Run();
        Do("replay", "last", "--at", "50min").ShouldStartWith("State at 3 min 15 s");
        _error.ToString().ShouldContain("--at 50min is after the end of the run");

        Run("--keep", "summary");
        Try(isOnTerminal: false, "replay", "last", "--at", "1min").ShouldBe(ExitCode.Usage);
        _error.ToString().ShouldContain("stored without its events");
    }

    [Fact]
    public void The_export_has_the_partition_and_the_attempt_that_did_the_task()
    {
        Run("--set", Partition);
        Do("export", "last", "--format", "csv", "--out", PathOf("e"));

        File.ReadAllText(PathOf("e/events.csv"))
            .ShouldMatch(@"\n50\.0,\d+,dispatcher,0,-1,LinkCut,,,.*until_s"""":140,");
        File.ReadAllLines(PathOf("e/tasks.csv"))[1].ShouldMatch(@",20\.0,120\.0,,anna,1,2,.*,1$");
        string[] attempts = File.ReadAllLines(PathOf("e/attempts.csv"));
        attempts.Length.ShouldBe(3);
        attempts[1].ShouldMatch(@"^0,pump,1,anna,1,[0-9.]+,20\.0,120\.0,done,the agent stopped answering$");
        attempts[2].ShouldMatch("^0,pump,2,ben,2,.*,overtaken,$");
    }

    private void RunText(string fields)
    {
        File.WriteAllText(PathOf("own.yaml"), $"taskswarm: 1\nname: own\nduration: 3h\n{fields}");
        Do("run", PathOf("own.yaml"), "--host", "sequential");
    }

    private JsonNode StateAt(string time) => JsonNode.Parse(Do("replay", "last", "--at", time, "--format", "json"))!;
}
