using Shouldly;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Tests.AllKinds;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Manufacturing;

public sealed class ShopQueueTests
{
    private const string Head =
        "taskswarm: 1\nkind: manufacturing\nname: shop\nduration: 9d\nmachines: [{ name: mill }]\n";

    /// <summary>White twice, 10 min of set-up, black twice. With a directory there is no re-auction, so the bids alone
    /// must find the order.</summary>
    [Theory]
    [InlineData("")]
    [InlineData("allocation: { directory: { first: 1 } }")]
    public void Awards_go_where_they_need_the_least_set_up(string allocation) => Run($$"""
        {{allocation}}
        setups: [{ from: white, to: black, takes: 10min }, { from: black, to: white, takes: 60min }]
        jobs:
          - { name: a, family: black, operations: [{ on: mill, takes: 10min }] }
          - { name: b, family: white, operations: [{ on: mill, takes: 10min }] }
          - { name: c, family: black, operations: [{ on: mill, takes: 10min }] }
          - { name: d, family: white, operations: [{ on: mill, takes: 10min }] }
        """).Metrics.Find("crew.makespan.seconds").ShouldBe(50 * 60);

    /// <summary>The light job is 20 min late, instead of the heavy one by 10 min, which would count 50 times.
    /// </summary>
    [Theory]
    [InlineData("contract-net")]
    [InlineData("mip")]
    public void The_weights_of_jobs_count(string strategy) => Run($$"""
        allocation: { strategy: {{strategy}} }
        jobs:
          - { name: light, due: 10min, operations: [{ on: mill, takes: 10min }] }
          - { name: heavy, weight: 50, due: 20min, operations: [{ on: mill, takes: 20min }] }
        """).Metrics.Find("jobs.tardiness.weighted").ShouldBe(20 * 60);

    /// <summary>Shifts have 8 h: 20 h of work end 4 h into the third, and 16 h with the second.</summary>
    [Theory]
    [InlineData("", "takes: 20h", 20)]
    [InlineData(", pause: true", "takes: 20h", 52)]
    [InlineData(", pause: true", "takes: 16h", 32)]
    [InlineData(", pause: true", "takes: 20h, pause: false", 20)]
    [InlineData("", "takes: 20h, pause: true", 52)]
    public void An_operation_may_pause_between_shifts(string shifts, string operation, int hours)
    {
        RunResult result = Run($$"""
            shifts: { open: [{ from: 0h, for: 8h }]{{shifts}} }
            jobs: [{ name: mould, operations: [{ on: mill, {{operation}} }] }]
            """);

        result.Metrics.Find("crew.makespan.seconds").ShouldBe(hours * 3600);
        result.Metrics.Find("machines.busy.share").ShouldBe(1);
        result.Metrics.Find("optimum.ratio").ShouldBe(1);
    }

    /// <summary>The set-up takes the first shift and 2 h of the second; at half speed, the 5 h of work take its other
    /// 6 h and 4 h of the third.</summary>
    [Fact]
    public void A_set_up_pauses_with_its_operation_and_the_chart_shows_no_work_at_night()
    {
        RunResult result = Run("""
            shifts: { open: [{ from: 0h, for: 8h }], pause: true }
            setups: [{ takes: 10h }]
            jobs: [{ name: mould, operations: [{ on: mill, takes: 5h }] }]
            faults: [{ at: 25h, slow: mill, factor: 0.5 }]
            """);

        result.Readers.OfType<IActivitySource>().First().Activities()
            .Select(bar => (Math.Round(bar.FromSeconds / 3600), Math.Round(bar.ToSeconds / 3600))).Order()
            .ShouldBe([(0, 8), (24, 26), (26, 32), (48, 52)]);
    }

    /// <summary>4 h before the break and 1 h after it.</summary>
    [Fact]
    public void Maintenance_within_a_pause_holds_nothing_up() => Run("""
        shifts: { open: [{ from: 0h, for: 4h }, { from: 5h, for: 4h }], pause: true }
        maintenance: [{ on: mill, at: 255min, takes: 30min }]
        jobs: [{ name: mould, operations: [{ on: mill, takes: 5h }] }]
        """).Metrics.Find("crew.makespan.seconds").ShouldBe(6 * 3600);

    /// <summary>Set-up, work, 2 h of maintenance, set-up, work: 6 h.</summary>
    [Fact]
    public void A_set_up_begins_after_the_maintenance_before_it()
    {
        RunResult result = Run("""
            setups: [{ takes: 1h }]
            wear: { after: 1h, takes: 2h }
            jobs:
              - { name: a, operations: [{ on: mill, takes: 1h }] }
              - { name: b, operations: [{ on: mill, takes: 1h }] }
            """);

        result.Metrics.Find("machines.setup.share")!.Value.ShouldBe(1 / 3.0, tolerance: 1e-6);
        result.Metrics.Find("machines.down.share")!.Value.ShouldBe(1 / 3.0, tolerance: 1e-6);
    }

    [Fact]
    public void Work_that_outlasts_the_run_keeps_its_machine_busy() =>
        Run("jobs: [{ name: mould, operations: [{ on: mill, takes: 10d }] }]")
            .Metrics.Find("machines.busy.share").ShouldBe(1);

    [Theory]
    [InlineData("2026-03-27", 1)]
    [InlineData("2026-04-01", 0)]
    public void Shifts_across_a_change_of_the_clocks_get_a_warning(string day, int warnings) => Shipped.Loader.LoadText(
        "shop.yaml", Head + $$"""
        start: {{day}}T08:00
        timeZone: Europe/Berlin
        shifts: { open: [{ from: "08:00", for: 8h }] }
        jobs: [{ name: a, operations: [{ on: mill, takes: 1h }] }]
        """, ScenarioOverrides.None).Notes.Count(note => note.Contains("clocks change", StringComparison.Ordinal))
        .ShouldBe(warnings);

    private static RunResult Run(string rest) => TextRuns.Run(Head + rest);
}
