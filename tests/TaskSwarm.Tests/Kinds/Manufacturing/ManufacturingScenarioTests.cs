using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Manufacturing;

public sealed class ManufacturingScenarioTests
{
    private const string TwoColours = """
        machines: [{ name: paint }]
        setups: [{ from: red, to: blue, takes: 5s }, { from: blue, to: red, takes: 30s }, { to: blue, takes: 1s }]
        jobs:
          - { name: a, family: red, operations: [{ on: paint, takes: 10s }] }
          - { name: b, family: blue, operations: [{ on: paint, takes: 10s }] }
          - { name: c, family: red, operations: [{ on: paint, takes: 10s }] }
        """;

    /// <summary>Red, red, blue needs one set-up of 5 s; in the order of the file there are two, of 35 s.</summary>
    [Theory]
    [InlineData("mip", 35)]
    [InlineData("genetic", 35)]
    [InlineData("fifo", 65)]
    public void The_time_of_set_ups_depends_on_the_sequence(string strategy, double makespan)
    {
        RunResult result = SomeShop.Run(SomeShop.With(TwoColours, strategy));

        result.Metrics.Find("crew.makespan.seconds")!.Value.ShouldBe(makespan, 0.01);
        result.Metrics.Find("machine.paint.setup.share")!.Value.ShouldBe((makespan - 30) / makespan, 0.01);
        result.Metrics.Find("machine.paint.busy.share")!.Value.ShouldBe(30 / makespan, 0.01);
    }

    [Fact]
    public void Mip_states_how_far_its_plan_may_be_from_the_optimum()
    {
        RunResult result = SomeShop.Run(SomeShop.With(TwoColours, "mip"));

        result.Metrics.Find("plan.bound")!.Value.ShouldBe(result.Metrics.Find("plan.objective")!.Value);
        result.Metrics.Find("plan.gap.percent").ShouldBe(0);
    }

    [Theory]
    [InlineData("m1", 20)]
    [InlineData("m2", 35)]
    public void A_part_is_carried_only_to_another_machine(string second, double makespan) => SomeShop.Run(
        SomeShop.With($$"""
        machines: [{ name: m1 }, { name: m2, speed: 2 }]
        transport: 20s
        jobs: [{ name: a, operations: [{ on: m1, takes: 10s }, { on: {{second}}, takes: 10s }] }]
        """)).Metrics.Find("crew.makespan.seconds")!.Value.ShouldBe(makespan, 0.01);

    /// <summary>The second operation cannot begin in the first shift; under way, it outlasts the second one.</summary>
    [Theory]
    [InlineData("fifo")]
    [InlineData("contract-net")]
    public void Work_begins_in_shifts_and_is_finished_after_them(string strategy) => SomeShop.Run(SomeShop.With("""
        machines: [{ name: m }]
        shifts: { every: 1min, open: [{ from: 0s, for: 20s }] }
        jobs: [{ name: a, operations: [{ on: m, takes: 25s }, { on: m, takes: 30s }] }]
        """, strategy)).Metrics.Find("crew.makespan.seconds")!.Value.ShouldBe(90, 0.01);

    /// <summary>The long job is due an hour after the night, which leaves it no time unless it is done first. Its due
    /// date seems far away, and the short jobs would come first, if the night counted.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData("genetic")]
    [InlineData("annealing")]
    public void Central_plans_foresee_the_breaks_between_shifts(string strategy)
    {
        string others = string.Join("\n", Enumerable.Range(0, 6).Select(
            i => $"  - {{ name: s{i}, due: 33h, operations: [{{ on: m, takes: 90min }}] }}"));

        SomeShop.Run(SomeShop.With($$"""
            machines: [{ name: m }]
            shifts: { open: [{ from: 0h, for: 8h }] }
            jobs:
              - { name: long, due: 25h, operations: [{ on: m, takes: 4h }] }
            {{others}}
            """, strategy)).Metrics.Find("jobs.late").ShouldBe(0);
    }

    /// <summary>Only the short operation fits before the maintenance.</summary>
    [Theory]
    [InlineData(9, 9)]
    [InlineData(11, 41)]
    public void Nothing_begins_that_would_last_into_a_maintenance(int takes, double makespan) => SomeShop.Run(
        SomeShop.With($$"""
        machines: [{ name: m }]
        maintenance: [{ on: m, at: 10s, takes: 20s }]
        jobs: [{ name: a, release: 0s, operations: [{ on: m, takes: {{takes}}s }] }]
        """)).Metrics.Find("crew.makespan.seconds")!.Value.ShouldBe(makespan, 0.01);

    /// <summary>In turn: the night before the first shift; a maintenance first; one after two of three operations; the
    /// short operation before a maintenance, the long one after it; a set-up late in a shift of 20 s, whose operation
    /// has to wait for the next one.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData(
        "shifts: { open: [{ from: 8h, for: 8h }] }\njobs: [{ name: a, operations: [{ on: m, takes: 1h }] }]", 9 * 3600)]
    [InlineData(
        "maintenance: [{ on: m, at: 0s, takes: 2h }]\njobs: [{ name: a, operations: [{ on: m, takes: 1h }] }]",
        3 * 3600)]
    [InlineData("""
        wear: { after: 15s, takes: 7s }
        jobs: [{ name: a, operations: [{ on: m, takes: 10s }, { on: m, takes: 10s }, { on: m, takes: 10s }] }]
        """, 37)]
    [InlineData("""
        maintenance: [{ on: m, at: 10s, takes: 5s }]
        jobs: [{ name: a, operations: [{ on: m, takes: 30s }] }, { name: b, operations: [{ on: m, takes: 10s }] }]
        """, 45)]
    [InlineData("""
        shifts: { every: 1min, open: [{ from: 0s, for: 20s }] }
        setups: [{ from: a, to: b, takes: 10s }, { from: b, to: a, takes: 10s }]
        jobs: [{ name: a, operations: [{ on: m, takes: 15s }] }, { name: b, operations: [{ on: m, takes: 15s }] }]
        """, 75)]
    public void The_optimum_knows_when_machines_work(string shop, double makespan)
    {
        RunResult result = SomeShop.Run(SomeShop.With("machines: [{ name: m }]\n" + shop, "spt"));

        result.Metrics.Find("optimum.objective").ShouldBe(makespan);
        result.Metrics.Find("optimum.ratio")!.Value.ShouldBe(1, 0.001);
    }

    /// <summary>Of each minute 20 s are a shift. The first shop works through both shifts and after them, the second in
    /// half of the only one.</summary>
    [Theory]
    [InlineData("operations: [{ on: m, takes: 25s }, { on: m, takes: 30s }]", 1)]
    [InlineData("release: 10s, operations: [{ on: m, takes: 15s }]", 0.5)]
    public void Work_after_a_shift_is_no_part_of_the_time_in_shifts(string job, double busy)
    {
        MetricSet metrics = SomeShop.Run(SomeShop.With($$"""
            machines: [{ name: m }]
            shifts: { every: 1min, open: [{ from: 0s, for: 20s }] }
            jobs: [{ name: a, {{job}} }]
            """)).Metrics;

        metrics.Find("machine.m.busy.share")!.Value.ShouldBe(busy, 0.01);
        metrics.Find("machine.m.starved.share")!.Value.ShouldBe(1 - busy, 0.01);
    }

    /// <summary>At half speed from 5 s on, the first operation lasts until 15 s instead of 10 s, and leaves 7 s of a
    /// maintenance of 10 s, and nothing of one of 2 s.</summary>
    [Theory]
    [InlineData(10, 7)]
    [InlineData(2, 0)]
    public void A_maintenance_lasts_as_long_as_the_work_before_it_leaves(int takes, int taken)
    {
        MetricSet metrics = SomeShop.Run(SomeShop.With($$"""
            machines: [{ name: m }]
            maintenance: [{ on: m, at: 12s, takes: {{takes}}s }]
            jobs: [{ name: a, operations: [{ on: m, takes: 10s }, { on: m, takes: 10s }] }]
            faults: [{ at: 15s, slow: m, factor: 0.5, for: 10s }]
            """)).Metrics;

        metrics.Find("crew.makespan.seconds")!.Value.ShouldBe(25 + taken, 0.01);
        metrics.Find("machine.m.down.share")!.Value.ShouldBe(taken / (25.0 + taken), 0.001);
        metrics.Find("machines.maintained").ShouldBe(taken > 0 ? 1 : 0);
    }

    /// <summary>With one crew, each repair begins when the one before has ended.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void Broken_machines_wait_for_a_repair_crew(int crews)
    {
        Simulation simulation = SomeShop.Load(SomeShop.With($$"""
            machines: [{ name: m, count: 8 }]
            jobs: [{ name: a, operations: [{ on: "m-*", takes: 1min }] }]
            breakdowns: { on: "m-*", mtbf: 1h, mttr: 2h, crews: {{crews}} }
            """));

        Fault.Crash[] breakdowns = [.. simulation.Faults.OfType<Fault.Crash>()];
        breakdowns.Length.ShouldBeGreaterThan(50);
        if (crews == 1)
        {
            breakdowns.Select(b => b.At + b.RepairAfter!.Value).ShouldBeInOrder();
        }

        // A repair takes two hours in the mean; eight machines keep more than one crew busy.
        (breakdowns.Average(b => b.RepairAfter!.Value.Seconds) > 6 * 3600).ShouldBe(crews == 1);
    }

    /// <summary>The first machine ends after 2 s and after 12 s, and each time waits for the second until 11 s and
    /// 21 s. With room for one part it has ended after 3 s, and waits until 11 s.</summary>
    [Theory]
    [InlineData(0, 18)]
    [InlineData(1, 8)]
    [InlineData(2, 0)]
    public void A_machine_is_blocked_while_there_is_no_room_for_its_parts(int size, double blocked)
    {
        RunResult result = SomeShop.Run(SomeShop.With($$"""
            machines: [{ name: m1 }, { name: m2 }]
            buffers: { size: {{size}} }
            jobs:
              - { name: a, operations: [{ on: m1, takes: 1s }, { on: m2, takes: 10s }] }
              - { name: b, operations: [{ on: m1, takes: 1s }, { on: m2, takes: 10s }] }
              - { name: c, operations: [{ on: m1, takes: 1s }, { on: m2, takes: 10s }] }
            """));

        result.Metrics.Find("crew.makespan.seconds")!.Value.ShouldBe(31, 0.1);
        result.Metrics.Find("machine.m1.blocked.share")!.Value.ShouldBe(blocked / 31, 0.01);
    }

    [Fact]
    public void A_machine_that_has_worked_for_long_is_maintained_before_it_goes_on() => SomeShop.Run(SomeShop.With("""
        machines: [{ name: m }]
        wear: { after: 15s, takes: 7s }
        jobs:
          - { name: a, operations: [{ on: m, takes: 10s }, { on: m, takes: 10s }, { on: m, takes: 10s }] }
        """)).Metrics.Find("crew.makespan.seconds")!.Value.ShouldBe(37, 0.01);

    /// <summary>A tenth of a life for each operation, nearly without chance: maintenance follows the sixth.</summary>
    [Theory]
    [InlineData("55%", 107)]
    [InlineData("200%", 100)]
    public void A_machine_is_maintained_when_its_measured_condition_reaches_the_threshold(
        string threshold, double makespan)
    {
        string operations = string.Join(", ", Enumerable.Repeat("{ on: m, takes: 10s }", 10));
        RunResult result = SomeShop.Run(SomeShop.With($$"""
            machines: [{ name: m }]
            condition: [{ on: m, life: 100s, spread: 1%, mtbf: 3000d, mttr: 1h, takes: 7s, threshold: {{threshold}} }]
            jobs: [{ name: a, operations: [{{operations}}] }]
            """));

        result.Metrics.Find("crew.makespan.seconds")!.Value.ShouldBe(makespan, 0.01);
        result.Metrics.Find("machines.maintained").ShouldBe(makespan > 100 ? 1 : 0);
        result.Reader<IPlotSource>()!.Plot(result.AgentNames).Panels.OfType<SeriesPanel>().Single()
            .Series.Single().Values.Max().ShouldBe(makespan > 100 ? 0.6 : 1, 0.05);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("contract-net")]
    [MoreData("atc")]
    public void A_low_threshold_trades_breakdowns_for_maintenance(string strategy)
    {
        string[] thresholds = ["30%", "70%", "1000%"];
        (double Breakdowns, double Maintained)[] found =
        [
            .. thresholds.Select(threshold => SomeShop.Run(SomeShop.With($$"""
                machines: [{ name: m, count: 3 }]
                condition:
                  - { on: "*", life: 1h, mtbf: 15h, risk: 100, mttr: 20min, takes: 5min, noise: 5%,
                      threshold: {{threshold}} }
                products: [{ name: p, every: 6min, until: 1d, operations: [{ on: "m-*", takes: 12min }] }]
                """, strategy)).Metrics).Select(m => (
                    m.Find("machines.breakdowns")!.Value, m.Find("machines.maintained")!.Value)),
        ];

        found.Select(f => f.Breakdowns).ShouldBeInOrder();
        found.Select(f => f.Maintained).ShouldBeInOrder(SortDirection.Descending);
        found[0].Breakdowns.ShouldBeLessThan(found[^1].Breakdowns / 3);
        found[^1].Maintained.ShouldBe(0);
    }

    [Theory]
    [InlineData("contract-net")]
    [InlineData("atc")]
    public void An_operation_waits_for_its_only_machine_while_it_is_repaired(string strategy) => SomeShop.Run(
        SomeShop.With("""
        machines: [{ name: m }]
        faults: [{ at: 15s, crash: m, repair: 3h }]
        jobs: [{ name: a, operations: [{ on: m, takes: 10s }, { on: m, takes: 10s }] }]
        """, strategy)).Metrics.Find("crew.makespan.seconds")!.Value.ShouldBeGreaterThan(3 * 3600);

    [Fact]
    public void What_fails_its_check_is_done_again()
    {
        RunResult result = SomeShop.Run(SomeShop.With("""
            machines: [{ name: m }]
            rework: 50%
            jobs:
              - { name: a, operations: [{ on: m, takes: 10s }, { on: m, takes: 10s }, { on: m, takes: 10s }] }
              - { name: b, operations: [{ on: m, takes: 10s }, { on: m, takes: 10s }, { on: m, takes: 10s }] }
            """, seed: 3));

        double again = result.Metrics.Find("operations.reworked")!.Value;
        again.ShouldBeGreaterThan(0);
        result.Metrics.Find("crew.makespan.seconds")!.Value.ShouldBeGreaterThan(60 + (10 * again) - 0.1);
        result.Metrics.Find("machine.m.busy.share")!.Value.ShouldBeGreaterThan(0.5);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("contract-net")]
    [InlineData("genetic")]
    [InlineData("atc")]
    public void A_scrapped_part_ends_its_job_and_no_other(string strategy)
    {
        RunResult result = SequentialHost.Run(SomeShop.Load(SomeShop.With("""
            machines: [{ name: m, count: 2 }]
            scrap: 20%
            products:
              - name: part
                at: [0s, 10s, 20s, 30s, 40s, 50s, 60s, 70s, 80s, 90s]
                operations: [{ on: "m-*", takes: 10s }, { on: "m-*", takes: 5s }, { on: "m-*", takes: 10s }]
            """, strategy)));

        result.Outcome.ShouldBe(RunOutcome.Completed, result.Failure?.ToString());
        result.Violations.ShouldBeEmpty();
        int scrapped = (int)result.Metrics.Find("operations.scrapped")!.Value;
        scrapped.ShouldBeInRange(1, 9);
        result.Metrics.Find("jobs.done").ShouldBe(10 - scrapped);
        result.Ledger.Tasks.ShouldAllBe(t => t.State == TaskState.Done || t.State == TaskState.Failed);
        result.Ledger.Tasks.Count(t => t.Why == ReasonCode.Scrapped).ShouldBe(scrapped);
    }

    [Fact]
    public void A_plan_numbers_jobs_operations_and_machines_as_the_checker_does()
    {
        RunResult result = SomeShop.Run(SomeShop.With("""
            machines: [{ name: m1 }, { name: m2 }]
            jobs:
              - { name: a, operations: [{ on: m2, takes: 10s }, { on: m1, takes: 5s }] }
              - { name: b, operations: [{ on: m2, takes: 3s }] }
            """));

        JsonNode.Parse(result.Reader<IPlanSource>()!.PlanJson())!["schedule"]!.AsArray()
            .Select(e => ((int)e!["job"]!, (int)e["op"]!, (int)e["machine"]!, (double)e["start"]!))
            .ShouldBe([(0, 0, 1, 3), (0, 1, 0, 13), (1, 0, 1, 0)]);
    }

    [Fact]
    public void A_picture_has_a_row_for_each_machine_and_its_time_by_state()
    {
        RunResult result = SomeShop.Run(SomeShop.With(TwoColours));

        GanttPanel[] panels = [.. result.Reader<IPlotSource>()!.Plot(result.AgentNames).Panels.Cast<GanttPanel>()];
        panels.Length.ShouldBe(2);
        panels.ShouldAllBe(p => p.Rows.Count == 1);
        panels[0].Bars.Count(b => b.What == "set-up").ShouldBe(2);
        panels[1].Bars.Select(b => b.What).ShouldBe(["busy", "set-up"]);
        panels[1].Bars[^1].ToSeconds.ShouldBe(65, 0.01);
    }

    [Theory]
    [InlineData("jobshop", "2 2\n0 3 1 2\n1 2 0 4", "{ on: m-2, takes: 2s }")]
    [InlineData("jobshop", "# comment\n1 3 # three machines\n2 3 0 2 1 1", "{ on: m-3, takes: 3s }")]
    [InlineData("fjsp", "1 2 1.5\n2 2 1 3 2 4 1 2 5", "{ on: [m-1, m-2], takes: [3s, 4s] }")]
    [InlineData("fjsp", "1 2\n1 2 0 3 1 4", "{ on: [m-1, m-2], takes: [3s, 4s] }")]
    public void An_instance_becomes_a_scenario_that_runs(string format, string instance, string operation)
    {
        string scenario = Shipped.Importer(format).Import(instance, "some.txt").Scenario!;

        scenario.ShouldContain(operation);
        SomeShop.Run(scenario);
    }

    [Theory]
    [InlineData("jobshop", "", "expected the numbers of jobs and machines")]
    [InlineData("jobshop", "2 2\n0 3 1 2", "expected 2, one for each job; is the file truncated?")]
    [InlineData("jobshop", "1 2\n0 3 5 2", "some.txt:2:5: machine: found '5'; expected a whole number from 0 to 2")]
    [InlineData("jobshop", "1 2\n0 3 1", "expected pairs of machine and time")]
    [InlineData("jobshop", "1 2\n0 3 2 1", "expected a smaller number")]
    [InlineData("fjsp", "1 2\n2 1 1 3", "expected as many as its operations and their machines need")]
    [InlineData("fjsp", "1 2\n1 1 1 x", "some.txt:2:7: time: found 'x'")]
    public void A_broken_instance_gets_a_message_that_says_where(string format, string instance, string message)
    {
        ImportResult result = Shipped.Importer(format).Import(instance, "some.txt");

        result.Scenario.ShouldBeNull();
        string.Join('\n', result.Problems).ShouldContain(message);
    }

    [Fact]
    public void Unknown_machines_and_names_used_twice_are_errors()
    {
        ScenarioResult loaded = Shipped.Loader.LoadText("some.yaml", SomeShop.With("""
            machines: [{ name: mill }]
            jobs: [{ name: a, operations: [{ on: mil, takes: 10s }] }]
            """), ScenarioOverrides.None);

        loaded.Problems.ShouldHaveSingleItem().ToString().ShouldContain("did you mean \"mill\"?");
    }
}
