using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.App;
using Xunit;

namespace TaskSwarm.Tests.App;

/// <summary>Summaries, explanations and hints name what really happened, in the terms of the user's files.</summary>
public sealed class TrueCauseTests : CommandLineTest
{
    /// <summary>The fast unit needs 10, 20 and 10 s, after 10 s of planning.</summary>
    private string Chain => Save("chain.yaml", """
        taskswarm: 1
        kind: workflow
        name: chain
        duration: 1h
        units: [{ name: fast, speed: 2 }, { name: slow, speed: 1 }]
        tasks:
          - { name: a, work: 20 }
          - { name: b, work: 40, after: [a] }
          - { name: c, work: 20, after: [b], due: 30s }
        """);

    private string Plumber => Save("plumber.yaml", """
        taskswarm: 1
        kind: assignment
        name: plumber
        duration: 2h
        agents: [{ name: anna, at: [0m, 0m], speed: 1m/s }]
        tasks: [{ name: leak, at: [9m, 0m], duration: 5min, known: 10min, release: 10min, due: 20min }]
        """);

    private string Vans => Save("vans.csv", "vehicle,x_km,y_km,max_kg,shift\nvan,0,0,400,08:00-17:00\n");

    /// <summary>The mill is 26 km of street away, which take 39 minutes.</summary>
    private string Orders => Save("orders.csv", """
        order,x_km,y_km,weight_kg,opening_hours,service_min
        Bakery,10,0,100,08:00-09:00,10
        Mill,20,0,100,08:00-08:20,10
        """);

    [Fact]
    public void An_order_out_of_reach_is_not_blamed_on_an_earlier_stop()
    {
        Simulate(Orders, "--vehicles", Vans);

        string text = Do(ExitCode.Done, "explain", "last", "Mill");

        text.ShouldContain("29 min late, because van cannot arrive before the window closes at 08:20");
        text.ShouldContain("it would be 19 min late. Besides, van was at Bakery first: that took 10 min");
        text.ShouldNotContain("08:30");
    }

    [Fact]
    public void The_night_before_a_shift_is_no_idle_time()
    {
        Simulate(Orders, "--vehicles", Vans);

        Do(ExitCode.Done, "explain", "last", "van").ShouldContain("was idle 0 %");
    }

    [Fact]
    public void The_time_after_a_failure_says_what_it_measures() =>
        Simulate(Chain, "--set", "faults=[{ at: 15s, crash: fast }]")
            .ShouldContain("failures 1 (noticed after ");

    [Fact]
    public void A_warning_names_only_the_need_that_no_vehicle_meets() =>
        Simulate(Save("ice.csv", "order,x_km,y_km,weight_kg,requires\nice,1,0,1,cold\n"), "--vehicles", Vans)
            .ShouldContain("ice fits no vehicle: none has the skill cold");

    [Fact]
    public void A_run_that_is_out_of_time_says_so_and_has_no_total_time()
    {
        string text = Simulate(Chain, "--set", "duration=30s");

        text.ShouldContain("c: time ran out while waiting behind other work");
        text.ShouldContain("(makespan) unfinished (10 s for what was done)");
    }

    [Fact]
    public void A_run_that_has_lost_its_leader_does_not_blame_the_time()
    {
        string text = Simulate(
            Chain, "--set", "supervision.succession=none",
            "--set", "faults=[{ at: 15s, crash: dispatcher, permanent: true }]");

        text.ShouldContain("a: begun, but no leader is left to receive a report");
        text.ShouldNotContain("time ran out");
        text.ShouldNotContain("--duration");
    }

    [Fact]
    public void A_summary_rewords_the_recorded_reason_of_a_failed_task() =>
        Simulate(Chain, "--set", "tasks[2].failure={ chance: 100%, retries: 1 }")
            .ShouldContain("c: failed, no retry is left");

    [Fact]
    [Trait("Category", "Long")]
    public void A_due_time_is_told_with_the_planning_before_it()
    {
        Simulate(Chain);

        Do(ExitCode.Done, "explain", "last", "c").ShouldContain("due at 40 s (30 s after the 10 s of planning)");
    }

    [Fact]
    public void Tasks_are_called_closed_only_if_some_are_not_done()
    {
        Simulate(Chain).ShouldContain("every task is done");
        Simulate(Save("rock.csv", "order,x_km,y_km,weight_kg\nrock,1,0,900\n"), "--vehicles", Vans)
            .ShouldContain("every order is closed");
    }

    [Fact]
    public void A_difference_begins_with_the_main_metric_and_a_comparison_with_the_one_that_differs_most()
    {
        string IdAt(string speed)
        {
            Simulate(Chain, "--set", $"units[0].speed={speed}", "--format", "json");
            return $"{JsonNode.Parse(_out.ToString())!["run"]}";
        }

        string slow = IdAt("2");
        string fast = IdAt("4");

        Do(ExitCode.Done, "diff", slow, fast)
            .ShouldStartWith($"From {slow} to {fast}, total time (makespan) falls from 40 s to 20 s");
        Do(ExitCode.Done, "compare", Chain, "--strategies", "heft,static", "--seeds", "1..2").ShouldContain(
            "4 runs heft is best in total lateness: 10 s against 30 s for static, which may be chance");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Tables_in_the_wrong_place_get_a_hint()
    {
        Do(ExitCode.Usage, "run", Orders, Vans).ShouldContain("write --vehicles ");
        Do(ExitCode.Usage, "compare", Orders, "--vehicles", Vans).ShouldContain("or tables of --vehicles");
        Simulate(Vans, "--vehicles", Orders).ShouldContain("warning: are the tables swapped?");
        Simulate(Orders, "--vehicles", Vans).ShouldNotContain("swapped");
    }

    [Fact]
    public void A_job_is_explained_by_its_last_operation()
    {
        Simulate(Save("shop.yaml", """
            taskswarm: 1
            kind: manufacturing
            name: shop
            duration: 1h
            machines: [{ name: saw }, { name: paint }]
            jobs: [{ name: door, operations: [{ on: saw, takes: 1min }, { on: paint, takes: 2min }] }]
            """));

        Do(ExitCode.Done, "explain", "last", "door").ShouldStartWith("door/2 was done by paint");
    }

    [Fact]
    public void An_agent_that_is_cut_off_is_named_as_the_cause()
    {
        Simulate(Plumber, "--set", "faults=[{ at: 5min, cut: { between: [anna] }, for: 25min }]");

        Do(ExitCode.Done, "explain", "last", "leak").ShouldContain("late, because anna was cut off from dispatcher");
    }

    [Fact]
    public void The_end_of_a_run_is_not_taken_for_the_opening_of_a_window()
    {
        Simulate(Orders, "--vehicles", Vans, "--set", "duration=7h").ShouldContain("run --duration TIME allows more");

        Do(ExitCode.Done, "explain", "last", "Bakery")
            .ShouldContain("because its window opens only at 08:00, after the run's end.");
    }

    [Fact]
    public void A_pickup_after_the_delivery_window_is_warned_of_and_named()
    {
        Simulate(Orders, "--vehicles", Vans, "--set", "requests[0].pickup={ at: [1km, 0km], window: 11:00-12:00 }")
            .ShouldContain("Bakery cannot be on time: its pickup opens after its delivery window has closed");

        Do(ExitCode.Done, "explain", "last", "Bakery").ShouldContain("its pickup window opened only at 11:00.");
    }

    [Fact]
    public void A_released_label_still_chooses_its_metric() =>
        Do(ExitCode.Done, "compare", Chain, "--strategies", "heft,static", "--metric", "deadlines kept")
            .ShouldContain("in deadlines kept: 66.67 %");

    [Fact]
    public void A_comparison_says_first_that_no_strategy_finishes() =>
        Do(ExitCode.Done, "compare", Chain, "--strategies", "heft,static", "--seeds", "1..2", "--set", "duration=35s")
            .ShouldContain("4 runs No run completes all its work: the best does 33.33 %.");

    [Fact]
    [Trait("Category", "Long")]
    public void The_title_of_a_plot_says_what_is_not_done()
    {
        string plot = Path.Combine(_folder, "chain.svg");

        Simulate(Chain, "--set", "duration=30s", "--plot", plot);

        File.ReadAllText(plot).ShouldContain("; 2 tasks not done");
    }

    [Fact]
    public void A_crew_gets_its_route_sheet_by_the_ending()
    {
        Simulate(Plumber);

        Do(ExitCode.Done, "export", "last", "--out", Path.Combine(_folder, "day.xlsx")).ShouldContain("the stops of 1");
    }

    [Fact]
    public void A_model_that_is_written_in_two_ways_is_named() =>
        Do(ExitCode.Usage, "run", Save("team.csv", "task,model,correct,usd\na,big,1,1\nb,Big,1,1\n"))
            .ShouldContain("count as different models; write the name in one way");

    [Fact]
    public void A_wrong_answer_is_said_in_the_first_sentence()
    {
        string rows = string.Concat(Enumerable.Range(0, 20).Select(task => $"q{task},big,0,1\n"));
        Simulate(Save("team.csv", "task,model,correct,usd\n" + rows));

        Do(ExitCode.Done, "explain", "last", "q11").ShouldContain(", but big has answered it wrongly. History");
    }

    private string Save(string name, string text)
    {
        string path = Path.Combine(_folder, name);
        File.WriteAllText(path, text);
        return path;
    }

    private string Simulate(params string[] args) => Do(ExitCode.Done, ["run", .. args, "--host", "sequential"]);

    /// <summary>All output, with single spaces for line breaks and gaps.</summary>
    private string Do(int code, params string[] args)
    {
        _out.GetStringBuilder().Clear();
        _error.GetStringBuilder().Clear();
        Call(Shipped.Catalog, [.. args, "--store", Path.Combine(_folder, "runs.db")]).ShouldBe(code, $"{_error}");
        return string.Join(' ', $"{_out}{_error}".Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries));
    }
}
