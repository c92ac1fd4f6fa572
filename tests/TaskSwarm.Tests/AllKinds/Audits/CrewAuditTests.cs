using Shouldly;
using TaskSwarm.Crews.Runs;
using Xunit;

namespace TaskSwarm.Tests.AllKinds.Audits;

/// <summary>One job takes the first three hours on a lathe, and the fourth on a drill.</summary>
public sealed class CrewAuditTests
{
    private const string Shop = """
        taskswarm: 1
        kind: manufacturing
        name: shop
        duration: 2d
        machines: [{ name: lathe }, { name: drill }]
        jobs:
          - { name: a, operations: [{ on: lathe, takes: 3h }, { on: drill, takes: 1h }] }

        """;

    public static TheoryData<string, string> Lines => new()
    {
        { "maintenance: [{ on: lathe, at: 1h, takes: 30min }]", "shifts: a/1 takes 30 min of the maintenance of lathe" },
        { "shifts: { pause: true, open: [{ from: 0h, for: 2h }] }", "shifts: a/1 does not pause between shifts" },
        { "  - { name: b, operations: [{ on: drill, takes: 1h }] }", "tasks: b/1 is missing from the run" },
    };

    [Theory]
    [MemberData(nameof(Lines))]
    public void A_line_that_the_shop_ignores_is_found(string line, string finding)
    {
        Forgery.OfScenario(Shop + line, Shop + line).ShouldBeEmpty();
        Forgery.OfScenario(Shop + line, Shop).ShouldContain(finding);
    }

    [Fact]
    public void A_machine_that_has_made_only_scrap_was_busy() =>
        TextRuns.Run(Shop + "scrap: 90%").Metrics.Values["machine.lathe.busy.share"].ShouldBe(1, 1e-3);

    [Fact]
    public void A_task_that_is_done_without_work_is_found() =>
        Forgery.OfEvents<WorkCommitted>(Shop, work => work.Task.Number == 0 ? null : work)
            .ShouldContain("tasks: a/1 counts as done without the work for it");

    [Theory]
    [InlineData("crew.cost", 7, "is 7, but the events give 0")]
    [InlineData("crew.utilisation.mean", 0.9, "is 0.9, but the events give 0.5")]
    [InlineData("crew.makespan.seconds", 10_800, "is 10800, but the events give 14400")]
    public void A_total_that_does_not_add_up_is_found(string metric, double value, string finding) =>
        Forgery.OfMetric(Shop, metric, value)[0].ShouldStartWith($"totals: {metric} {finding}");
}
