using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.App;
using TaskSwarm.Tests.Kinds.Logistics;
using Xunit;

namespace TaskSwarm.Tests.Reports.Explain;

/// <summary>An explanation follows whoever did the task, and begins with what made the difference.</summary>
public sealed class DecisiveCauseTests : DispatcherTest
{
    private const string Van = """
        depots: { hub: [0, 0] }
        vehicles: [{ name: van, depot: hub, speed: 60km/h, shift: 08:00-18:00 }]

        """;

    private const string Milk =
        "requests: [{ name: milk, load: { kg: 1 }, delivery: { at: [30km, 0km], window: 08:00-08:35 } }]\n";

    private const string Shop = """
        kind: manufacturing
        machines: [{ name: saw }, { name: drill }]
        products:
          - { name: part, at: [0h], due: 35min, operations: [{ on: saw, takes: 20min }, { on: drill, takes: 10min }] }

        """;

    /// <summary>The van would be at b at 09:20. The jam doubles the ten minutes from a.</summary>
    [Fact]
    public void A_short_jam_that_makes_an_order_late_comes_before_a_long_stop_that_was_planned()
    {
        Run(Van + """
            traffic: [{ during: 09:10-10:00, factor: 0.5 }]
            requests:
              - { name: a, delivery: { at: [10km, 0km], window: 08:00-08:15, service: 1h } }
              - { name: b, delivery: { at: [20km, 0km], window: 08:00-09:25 } }
            """);

        JsonNode json = JsonNode.Parse(Explain("b", "--format", "json"))!;

        $"{json["text"]}".ShouldStartWith("b was done by van at 09:30, 5 min late, because traffic held van up");
        json["causes"]!.AsArray().Select(cause => ($"{cause!["cause"]}", Math.Round((double)cause["seconds"]!)))
            .ShouldBe([("traffic", 600), ("queue", 3600)]);
        json["causes"]![1]!["agents"]!.ToJsonString().ShouldBe("""["van"]""");
        json["causes"]![1]!["tasks"]!.ToJsonString().ShouldBe("""["a"]""");
    }

    [Fact]
    public void A_late_pickup_is_not_blamed_on_a_breakdown_that_came_after_it()
    {
        Run(Van + """
            traffic: [{ during: 08:00-08:20, factor: 0.5 }]
            requests: [{ name: a, pickup: { at: [10km, 0km], window: 08:00-08:15 }, delivery: { at: [40km, 0km] } }]
            faults: [{ at: '08:30', crash: van, repair: 1h }]
            """);

        Explain("a").ShouldContain("but picked up 5 min late, because traffic held van up: that took 10 min.\n");
    }

    [Theory]
    [InlineData("capacity: { kg: 4 }", "1d", "")]
    [InlineData("range: 5km", "10h", ", and after the run's end")]
    public void A_window_after_the_shift_is_not_blamed_on_a_vehicle_that_does_not_suit_the_order(
        string drone, string duration, string remark)
    {
        Run($$"""
            depots: { hub: [0, 0] }
            vehicles:
              - { name: van, depot: hub, speed: 60km/h, capacity: { kg: 600 }, shift: [0h, 9h] }
              - { name: drone, depot: hub, speed: 60km/h, {{drone}} }
            requests: [{ name: sofa, load: { kg: 300 }, delivery: { at: [10km, 0km], window: 14:00-16:00 } }]
            """, "--set", $"duration={duration}");

        Explain("sofa").ShouldContain($"its window opens after the shifts of all vehicles that could serve it{remark}: "
            + "fits with a shift of van that ends 5 h 10 min later");
    }

    [Theory]
    [InlineData("repair: 1h", "is down until 1 h 05 min, after the run's end")]
    [InlineData("permanent: true", "does not come back")]
    public void Only_an_agent_that_is_lost_for_good_does_not_come_back(string fault, string end)
    {
        RunCrew($$"""
            agents: [{ name: anna }, { name: ben }]
            tasks: [{ name: pump, duration: 12min }]
            faults: [{ at: 5min, crash: anna, {{fault}} }]
            """);

        Explain("pump").ShouldContain($"5 min  anna crashes and {end}\n");
    }

    /// <summary>Anna works from 10 s to 10 min 10 s, and can report that at 11 min. By then Ben has the task.</summary>
    [Fact]
    public void An_agent_that_finishes_while_it_is_taken_for_lost_is_the_holder()
    {
        RunCrew("""
            agents: [{ name: anna }, { name: ben }]
            tasks: [{ name: pump, duration: 10min, due: 5min }]
            faults: [{ at: 8min, cut: { between: anna }, for: 3min }]
            """);

        Explain("pump").ShouldStartWith(
            "pump was done by anna at 10 min 10 s, 5 min late, because the work itself, begun by anna at 10 s");
    }

    /// <summary>The crash costs the pump a minute, and Ben's own task then keeps it waiting for 29.</summary>
    [Fact]
    public void A_crash_comes_before_the_queue_into_which_it_has_put_a_task()
    {
        RunCrew("""
            agents: [{ name: anna }, { name: ben, skills: [weld] }]
            tasks: [{ name: seam, skills: [weld], duration: 30min }, { name: pump, duration: 5min, due: 10min }]
            faults: [{ at: 1min, crash: anna, permanent: true }]
            """);

        Explain("pump").ShouldContain("25 min late, because anna crashed at 60 s; by its bid, it would have been in "
            + "time. Besides, ben was at seam first");
    }

    [Fact]
    public void A_task_without_a_due_time_says_behind_which_straggler_it_waited()
    {
        RunKind("""
            kind: workflow
            units: [{ name: node }]
            stragglers: { share: 100%, factor: [10, 10] }
            tasks: [{ name: big, work: 6 }, { name: small, work: 1, known: 1s, release: 1s }]
            """);

        Explain("small").ShouldContain(
            "for node to begin, because node was at big first (big was a straggler, and took 60 s instead of 6 s)");
    }

    [Fact]
    public void A_task_that_takes_longer_than_a_liar_has_promised_is_no_straggler()
    {
        RunKind("""
            kind: workflow
            units: [{ name: node }]
            faults: [{ at: 0s, lie: node, factor: 0.1 }]
            tasks: [{ name: big, work: 60 }, { name: small, work: 1, known: 1s, release: 1s }]
            """);

        string text = Explain("small");

        text.ShouldContain("because node was at big first");
        text.ShouldNotContain("straggler");
    }

    [Fact]
    public void The_history_after_twenty_crashes_fits_on_a_screen_and_its_json_has_every_award()
    {
        IEnumerable<string> crashes = Enumerable.Range(1, 20).Select(n => $"{{ at: {n}min, crash: anna, repair: 1s }}");
        RunCrew($$"""
            agents: [{ name: anna }]
            tasks: [{ name: pump, duration: 2min }]
            faults: [{{string.Join(", ", crashes)}}]
            """);

        string text = Explain("pump");

        text.ShouldContain("and 19 other attempts failed");
        text.ShouldContain("assigned 18 more times until 18 min 01 s, to anna");
        text.Split('\n').Length.ShouldBeLessThan(30, text);
        JsonNode.Parse(Explain("pump", "--format", "json"))!["history"]!.AsArray()
            .Count(entry => $"{entry!["step"]}" == "award").ShouldBe(21);
    }

    [Fact]
    public void A_run_without_events_has_json_without_causes_and_an_unknown_name_is_refused_in_json()
    {
        Run(Van + "requests: [{ name: flour, delivery: { at: [10km, 0km] } }]", "--keep", "summary");

        JsonNode json = JsonNode.Parse(Explain("flour", "--format", "json"))!;
        _out.GetStringBuilder().Clear();
        Try("explain", "last", "flor", "--format", "json").ShouldBe(ExitCode.Usage);

        $"{json["outcome"]} {json["agent"]} {json["time"]} {json["causes"]}".ShouldBe("done van 08:10 []");
        $"{JsonNode.Parse(_out.ToString())!["errors"]![0]}".ShouldContain("did you mean \"flour\"?");
    }

    /// <summary>The van is down from 07:00 to 08:40, and is soon called again after that.</summary>
    [Fact]
    public void A_breakdown_costs_nothing_before_the_shift_begins()
    {
        Run(Van + Milk + "faults: [{ at: '07:00', crash: van, repair: 100min }]");

        Explain("milk").ShouldMatch("because van crashed at 07:00: that took 4[01] min");
    }

    [Fact]
    public void An_award_that_is_repeated_after_a_short_breakdown_keeps_its_bid()
    {
        Run(Van + Milk + "faults: [{ at: '08:20', crash: van, repair: 2min }]");

        Explain("milk").ShouldContain("assigned to van for 60");
    }

    /// <summary>At half its speed, the box needs 120 s for the 60 s of the build.</summary>
    [Fact]
    public void A_slow_down_in_an_earlier_task_is_the_cause_of_a_late_input()
    {
        RunKind(Pipeline(testSeconds: 30) + "faults: [{ at: 10s, slow: box, factor: 0.5, for: 2min }]");

        Explain("test").ShouldMatch("50 s late, because a fault slowed box .* delayed build, .* by 60 s");
    }

    [Fact]
    public void An_input_that_came_is_not_why_the_run_ended_first()
    {
        RunKind(Pipeline(testSeconds: 3600, buildSeconds: 7000));

        $"{JsonNode.Parse(Explain("test", "--format", "json"))!["causes"]![0]!["cause"]}".ShouldBe("run-ended");
    }

    [Fact]
    public void A_closed_shift_before_the_first_operation_is_the_cause_of_a_late_job()
    {
        RunKind(Shop + "shifts: { every: 1d, open: [{ from: 1h, for: 8h }] }");

        Explain("part-1").ShouldMatch("55 min late, because the shift of saw was closed .* by 1 h");
    }

    [Fact]
    public void Stories_tell_of_maintenance_and_of_all_operations_of_a_job()
    {
        RunKind(Shop + "maintenance: [{ on: drill, at: 15min, takes: 30min }]");
        _out.GetStringBuilder().Clear();

        Do("replay", "last", "--story");
        Do("replay", "last", "--task", "part-1");

        _out.ToString().ShouldMatch("(?s)drill [a-z ]*maint.*completed.*saw has done part-1/1.*drill has done");
    }

    /// <summary>It is released at 5 min 10 s, and the dispatcher is back at 20 min.</summary>
    [Fact]
    public void A_dispatcher_that_was_down_is_the_cause_of_a_late_call()
    {
        RunCrew("""
            supervision: { succession: none }
            agents: [{ name: anna }]
            tasks: [{ name: pump, duration: 5min, known: 5min, release: 5min, due: 15min }]
            faults: [{ at: 2min, crash: dispatcher, repair: 18min }]
            """);

        Explain("pump").ShouldMatch("(?s)because dispatcher was down: .* by 14 min 50 s.*2 min  dispatcher crashes");
    }

    [Fact]
    public void A_team_waits_for_its_busy_member_whose_story_has_the_task()
    {
        RunCrew("""
            agents: [{ name: crane, skills: [lift] }, { name: welder, skills: [weld] }]
            tasks:
              - { name: seam, skills: [weld], duration: 20min }
              - { name: beam, team: true, skills: [lift, weld], known: 1min, duration: 5min, due: 10min }
            """);

        Explain("beam").ShouldContain("15 min late, because its team waited for welder, which was at seam");
        Do("replay", "last", "--agent", "welder");
        _out.ToString().ShouldContain("beam in a team of crane and welder");
    }

    [Fact]
    public void The_crash_of_a_team_member_is_named()
    {
        RunCrew("""
            agents: [{ name: crane, skills: [lift] }, { name: welder, skills: [weld] }]
            tasks: [{ name: beam, team: true, skills: [lift, weld], duration: 5min, due: 10min }]
            faults: [{ at: 2min, crash: welder, repair: 10min }]
            """);

        Explain("beam").ShouldMatch("(?s)because its team member welder was down.*2 min  welder crashes");
        Explain("--agent", "welder").ShouldContain("did 1 (1 as a team member)");
        Output("replay", "last", "--task", "beam").ShouldContain("welder crashes");
    }

    [Fact]
    public void The_crash_of_a_second_holder_is_named_too()
    {
        RunCrew("""
            agents:
              - { name: anna, at: [0m, 0m], speed: 1m/s }
              - { name: ben, at: [300m, 0m], speed: 1m/s }
              - { name: cleo, at: [400m, 0m], speed: 1m/s }
            tasks: [{ name: pump, at: [60m, 0m], duration: 5min, due: 8min }]
            faults: [{ at: 2min, crash: anna, permanent: true }, { at: 6min, crash: ben, permanent: true }]
            """);

        Explain("pump").ShouldContain("it was with anna and ben until each crashed, the last at 6 min");
    }

    [Theory]
    [InlineData(20, "displaced by west, which has a higher priority")]
    [InlineData(40, "prevented by its window")]
    public void A_higher_priority_is_the_cause_if_the_order_would_fit_without_it(int km, string cause)
    {
        Run(Van + $$"""
            lateService: false
            requests:
              - { name: east, delivery: { at: [{{km}}km, 0km], window: 08:00-08:30 } }
              - { name: west, priority: high, delivery: { at: [-20km, 0km], window: 08:00-08:30 } }
            """);

        Explain("east").ShouldContain(cause);
    }

    [Fact]
    public void A_call_that_a_record_has_decided_names_the_bidder_and_its_failures()
    {
        int[] minutes = [10, 20, 30, 40, 50, 60, 70, 80];
        RunKind($$"""
            kind: assignment
            allocation: { heartbeat: 5s, payment: first-price, objective: { cost: 1 } }
            agents: [{ name: ada }, { name: ben }]
            tasks: [{{string.Join(", ", minutes.Select(
                m => $"{{ name: t{m}, cost: [10, 11], duration: 3min, known: {m}min, release: {m}min }}"))}}]
            faults: [{{string.Join(", ", minutes.Select(m => $"{{ at: {m + 2}min, crash: ada, repair: 2min }}"))}}]
            """);

        string told = Explain("t80");

        told.ShouldContain("counts the bid of ada");
        told.ShouldContain("will pay ben 11");
        told.ShouldContain("assigned to ben for 11: whoever bid better has failed too often");
    }

    [Fact]
    public void The_summary_says_why_an_order_is_late_that_is_so_only_at_its_pickup()
    {
        Run(Van + """
            requests:
              - { name: milk, pickup: { at: [15km, 0km], window: 08:00-08:20 }, delivery: { at: [30km, 0km] } }
            traffic: [{ during: 08:00-09:00, factor: 0.5 }]
            """);

        // 15 km at half of 60 km/h take 30 min, and the window closes after 20.
        _out.ToString().ShouldContain("milk: 10 min late, because traffic");
        Output("runs", "show", "last").ShouldContain("milk: 10 min late, because traffic");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Zeros_before_the_number_of_a_name_may_be_left_out()
    {
        RunCrew("agents: [{ name: robot-02 }]\ntasks: [{ name: box-007, duration: 1min }]");

        Explain("--agent", "robot-2").ShouldStartWith("robot-02 was asked");
        Explain("box-7").ShouldStartWith("box-007 was done");
        Output("replay", "last", "--agent", "robot-2", "--task", "box-7").ShouldContain("box-007");
    }

    [Theory]
    [InlineData(10)]
    [InlineData(5)]
    public void A_cut_is_in_the_history_and_what_comes_after_the_suspicion_is_no_cause(int minutes)
    {
        RunCrew($$"""
            agents: [{ name: anna }, { name: ben }]
            tasks: [{ name: pump, duration: {{minutes}}min }]
            faults: [{ at: 2min, cut: { between: anna }, for: 4min }]
            """);

        Explain("pump").ShouldMatch("(?s)because the messages of anna.*2 min  anna is cut off from the others until 6");
    }

    [Fact]
    public void A_task_that_ran_beside_another_is_not_what_that_has_waited_for()
    {
        RunKind("""
            kind: workflow
            units: [{ name: box, cores: 4, memory: 16GB }]
            tasks:
              - { name: tail, work: 400, memory: 1GB }
              - { name: train, work: 300, memory: 12GB }
              - { name: query, work: 10, memory: 8GB, known: 20s, due: 60s }
            """);

        Explain("query").ShouldContain("because box was at train first");
    }

    [Fact]
    public void A_task_without_retries_is_not_said_to_be_offered_again()
    {
        RunKind("kind: workflow\nunits: [{ name: ci }]\n"
            + "tasks: [{ name: build, work: 60, failure: { chance: 1, retries: 1 } }]");

        Do("replay", "last", "--story");

        _out.ToString().Split('\n').Count(line => line.Contains("offered again", StringComparison.Ordinal)).ShouldBe(1);
    }

    private static string Pipeline(int testSeconds, int buildSeconds = 60) => $$"""
        kind: workflow
        units: [{ name: box }]
        tasks:
          - { name: build, work: {{buildSeconds}} }
          - { name: test, work: {{testSeconds}}, after: [build], due: 100s }

        """;

    private void RunCrew(string sections) => RunKind("kind: assignment\nallocation: { heartbeat: 5s }\n" + sections);

    private void RunKind(string sections) =>
        Do("run", Save("some.yaml", "taskswarm: 1\nname: some\nduration: 2h\n" + sections), "--host", "sequential");

    private string Explain(params string[] words) => Output(["explain", "last", .. words]);

    private string Output(params string[] command)
    {
        _out.GetStringBuilder().Clear();
        Do(command);
        return _out.ToString();
    }
}
