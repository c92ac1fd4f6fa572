using Shouldly;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Runs;
using Xunit;

namespace TaskSwarm.Tests.AllKinds.Audits;

/// <summary>A van drives a kilometre a minute along one road. It leaves at 50 min, delivers a from 60 to 70, fetches b
/// at 120, delivers it at 130, and is back at 160, after 60 km.</summary>
public sealed class FleetAuditTests
{
    private const string Day = """
        taskswarm: 1
        kind: logistics
        name: day
        duration: 9h
        reauction: { enabled: false }
        depots: { hub: [0km, 0km] }
        vehicles:
          - { name: van, depot: hub, speed: 60km/h, capacity: { kg: 100 }, shift: [0h, 8h], costPerKm: 2 }
        requests:
          - { name: a, load: { kg: 70 }, delivery: { at: [10km, 0km], window: [60min, 65min], service: 10min } }
          - { name: b, load: { kg: 60 }, pickup: { at: [20km, 0km], window: [2h, 3h] }, delivery: { at: [30km, 0km] } }

        """;

    [Fact]
    public void A_day_as_written_has_no_finding() => Forgery.OfScenario(Day, Day).ShouldBeEmpty();

    public static TheoryData<string, string, string> Rules => new()
    {
        { "[60min, 65min]", "[85min, 90min]", "windows: a is served 25 min before its window" },
        { "[60min, 65min]", "[30min, 45min]", "windows: a is served 15 min after its window, which is not reported" },
        { "window: [2h, 3h]", "windows: [[0h, 1h], [3h, 4h]]", "windows: b is served 60 min before its window" },
        { "service: 10min", "service: 25min", "service: a is served in 10 min instead of 25 min" },
        { "kg: 70", "kg: 140", "capacities: van carries 40 kg too much on a tour" },
        { "kg: 60", "kg: 120", "capacities: van carries 20 kg too much on a tour" },
        { "name: van", "name: van, maxStops: 2", "capacities: van makes more than its 2 stops" },
        { "name: a", "name: a, requires: cold", "skills: a is served by van, which lacks cold" },
        { "name: a", "name: a, release: 55min", "precedence: a leaves the depot with van before its release" },
        { "[30km, 0km]", "[30km, 1km]", "tasks: b counts as done, but was not served at its place" },
        { "[20km, 0km]", "[20km, 1km]", "precedence: b is delivered without its pickup" },
        { "[0h, 8h]", "[55min, 8h]", "shifts: van leaves 5 min before its shift" },
        { "[0h, 8h]", "[0h, 2h]", "shifts: van works 40 min beyond its shift" },
        { "name: van", "name: van, maxDuty: 100min", "shifts: van is on duty 10 min longer than its maxDuty" },
        { "name: van", "name: van, breaks: [{ window: [2h, 130min], duration: 45min }]", "breaks: van has not begun its break of 45 min in its window" },
        { "name: van", "name: van, breaks: [{ window: [0h, 0h], duration: 1h }]", "breaks: van has not begun its break of 60 min in its window" },
        { "name: van", "name: van, breaks: [{ window: [0h, 1h], duration: 30min }, { window: [0h, 1h], duration: 25min }]", "breaks: van has not begun its break of 25 min in its window" },
        { "name: van", "name: van, breakAfter: { work: 100min, takes: 45min }", "breaks: van works 10 min too long without a break" },
        { "name: van", "name: van, breakAfter: { driving: 45min, takes: 40min }", "breaks: van drives 5 min too long without a break" },
        { "name: van", "name: van, maxDriving: 50min", "shifts: van drives 10 min longer than its maxDriving" },
        { "name: van", "name: van, range: 50km", "range: van drives 10 km beyond its range" },
        { "60km/h", "30km/h", "travel: van takes 30 min for a drive of 60 min" },
        { "name: van", "name: van, detour: 1.5", "travel: van counts 30 km for 45 km" },
        { "hub: [0km, 0km]", "hub: [0km, 3km]", "travel: van gets 3 km further without driving" },
        { "costPerKm: 2", "costPerKm: 3", "totals: cost.total is 120, but the events give 180" },
        { "name: van", "name: van, fixedCost: 5, costPerHour: 36", "totals: cost.total is 120, but the events give 191" },
    };

    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Rules))]
    public void A_rule_that_the_van_ignores_is_found(string followed, string written, string finding) =>
        Forgery.OfScenario(Day.Replace(followed, written, StringComparison.Ordinal), Day).ShouldContain(finding);

    [Fact]
    public void An_order_that_is_left_out_is_found() =>
        Forgery.OfScenario(Day + "  - { name: c, delivery: { at: [1km, 0km] } }", Day)
            .ShouldBe(["tasks: c is missing from the run"]);

    [Fact]
    public void A_stop_that_is_moved_is_found() => Forgery
        .OfEvents<StopServed>(Day, s => s.Kind == StopKind.DropOff ? s with { At = new Vec3(12_000, 0, 0) } : s)
        .ShouldContain("travel: van gets 2 km further without driving");

    [Fact]
    public void A_break_that_is_dropped_is_found()
    {
        string day = Day.Replace(
            "name: van", "name: van, breaks: [{ window: [70min, 80min], duration: 30min }]", StringComparison.Ordinal);

        Forgery.OfScenario(day, day).ShouldBeEmpty();
        Forgery.OfEvents<BreakBegan>(day, _ => null)
            .ShouldBe(["breaks: van has not begun its break of 30 min in its window"]);
    }

    [Theory]
    [InlineData("distance.km", 59, "is 59, but the events give 60")]
    [InlineData("vehicles.used", 2, "is 2, but the events give 1")]
    [InlineData("requests.served", 3, "is 3, but the events give 2")]
    [InlineData("stops.on.time.share", 1.1, "is 110 %, which no share can be")]
    [InlineData("tasks.satisfaction", 1.2, "is 120 %, which no share can be")]
    [InlineData("vehicle.van.load.share", -0.5, "is -50 %, which no share can be")]
    [InlineData("undeclared.share", 2, "is 200 %, which no share can be")]
    public void A_total_that_does_not_add_up_is_found(string metric, double value, string finding) =>
        Forgery.OfMetric(Day, metric, value).ShouldBe([$"totals: {metric} {finding}"]);

    [Theory]
    [InlineData("vehicle.van.load.share")]
    [InlineData("load.utilisation")]
    [InlineData("undeclared.rate")]
    public void A_load_above_the_capacity_or_a_rate_is_no_impossible_share(string metric) =>
        Forgery.OfMetric(Day, metric, 1.4).ShouldBeEmpty();

    [Fact]
    public void A_repair_is_not_paid_as_driving_time() => TextRuns.Run(
        Day.Replace("name: van", "name: van, costPerDrivingHour: 60", StringComparison.Ordinal)
        + "allocation: { heartbeat: 10s }\nfaults: [{ at: 135min, crash: van, repair: 2h }]")
        .Metrics.Values["cost.total"].ShouldBe(120 + 60, 0.2);

    [Fact]
    public void A_van_that_is_still_in_repair_on_its_way_home_is_named() =>
        TextRuns.Run(Day + "faults: [{ at: 150min, crash: van, repair: 2h }]")
            .Audit!.Delays.ShouldHaveSingleItem().Text.ShouldStartWith("is not back when the run ends");

    /// <summary>It breaks down 7 km out, between two heartbeats.</summary>
    [Theory]
    [InlineData("centre")]
    [InlineData("peers")]
    public void A_lost_van_has_driven_until_its_breakdown(string initiator) => TextRuns.Run(
        Day + $"allocation: {{ heartbeat: 20min, initiator: {initiator} }}\n"
        + "faults: [{ at: 67min, crash: van, permanent: true }]").Metrics.Values["distance.km"].ShouldBe(7, 0.001);

    [Fact]
    public void One_of_three_vans_doing_everything_is_a_fairness_of_a_third() =>
        TextRuns.Run(Day.Replace("name: van", "name: van, count: 3", StringComparison.Ordinal))
            .Metrics.Values["tasks.fairness.jain"].ShouldBe(1 / 3.0, 1e-9);
}
