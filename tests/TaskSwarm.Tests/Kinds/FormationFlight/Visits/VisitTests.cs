using Shouldly;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.World;
using Xunit;

namespace TaskSwarm.Tests.Kinds.FormationFlight.Visits;

public sealed class VisitTests
{
    private const string TwoDrones = """
        drones: { start: { pads: [[0, 10, 0], [0, -10, 0]] } }
        control: { tick: 100ms }

        """;

    private const string TwoSides = """
        { hold: 4s, visit: [{ at: [0, 40, 10] }, { at: [0, -40, 10] }, { at: [0, 60, 20], stay: 9s }] }
        """;

    [Theory]
    [InlineData("allocation.strategy=contract-net")]
    [InlineData("allocation.rule=plain")]
    [InlineData("allocation.strategy=priority")]
    public void A_drone_stays_at_each_point_for_its_time(string setting)
    {
        var flown = FlownMission.Of($"{TwoDrones}mission: {{ legs: [{TwoSides}] }}", setting);

        flown.HasFailed.ShouldBeFalse();
        SecondsNear(flown, new Vec3(0, 40, 10)).ShouldBeGreaterThanOrEqualTo(4);
        SecondsNear(flown, new Vec3(0, -40, 10)).ShouldBeGreaterThanOrEqualTo(4);
        SecondsNear(flown, new Vec3(0, 60, 20)).ShouldBeGreaterThanOrEqualTo(9);
    }

    /// <summary>The drone gets there after 4 to 10 s, and is down from 12 s to 14 s.</summary>
    [Fact]
    public void A_stay_pauses_while_the_drone_is_down()
    {
        const string Mission = $"{TwoDrones}mission: {{ legs: [{{ visit: [{{ at: [0, 20, 10], stay: 15s }}] }}] }}";
        double EndOf(FlownMission flown) => flown.Of<TaskCompleted>().Single().Seconds;

        EndOf(FlownMission.Of(Mission, "faults[]={at: 12s, crash: drone-01, repair: 2s}"))
            .ShouldBeGreaterThanOrEqualTo(EndOf(FlownMission.Of(Mission)) + 2);
    }

    [Fact]
    public void A_drone_that_wins_its_point_again_after_a_radio_gap_goes_on_with_its_stay() => FlownMission.Of("""
        drones: { count: 1 }
        control: { tick: 100ms }
        mission: { legs: [{ visit: [{ at: [0, 10, 10], stay: 40s }] }] }
        faults: [{ at: 30s, silence: drone-01, for: 5s }]
        """).Of<TaskCompleted>().Single().Seconds.ShouldBeInRange(40, 30 + 5 + 25);

    [Fact]
    public void Each_drone_takes_the_points_on_its_side() =>
        FlownMission.Of($"{TwoDrones}mission: {{ legs: [{TwoSides}] }}").Result.Ledger.Tasks
            .Select(task => task.Holder.Index).ShouldBe([0, 1, 0]);

    [Fact]
    public void The_points_of_a_lost_drone_go_to_another() => FlownMission.Of(
            $"{TwoDrones}mission: {{ legs: [{TwoSides}] }}", "faults[]={at: 3s, crash: drone-01, permanent: true}")
        .Result.Ledger.Tasks.ShouldAllBe(task => task.State == TaskState.Done && task.Holder.Index == 1);

    /// <summary>Six kilometres there and back take over ten minutes, and the battery lasts for about five.</summary>
    [Fact]
    public void A_point_out_of_reach_fails_with_its_reason_and_keeps_no_drone_from_the_others()
    {
        var flown = FlownMission.Of(
            $"{TwoDrones}mission: {{ legs: [{{ visit: [{{ at: [3000, 0, 10] }}, {{ at: [30, 0, 10] }}] }}] }}",
            "drones.battery=10Wh");

        flown.HasFailed.ShouldBeTrue();
        flown.Result.Ledger.Tasks.Select(task => task.State).ShouldBe([TaskState.Failed, TaskState.Done]);
        flown.Of<TaskFailed>().Single().Event.Reason.ToString().ShouldContain("too little battery");
    }

    /// <summary>The first point needs about 7 Wh, which only the second drone has.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void A_far_point_goes_to_the_drone_whose_battery_reaches_it() => FlownMission.Of("""
        drones:
          - { battery: 4Wh, start: { pads: [[10, 0, 0]] } }
          - { battery: 50Wh, start: { pads: [[-40, 0, 0]] } }
        control: { tick: 100ms }
        mission: { legs: [{ visit: [{ at: [700, 0, 10] }, { at: [-60, 0, 10] }] }] }
        """).Result.Ledger.Tasks.First().Holder.Index.ShouldBe(1);

    /// <summary>A try ends 2 min after the other drone has last come nearer. The lost drone's battery would last
    /// for over 20 min.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void A_point_on_which_a_lost_drone_hovers_is_given_up_within_minutes()
    {
        var flown = FlownMission.Of(
            $"{TwoDrones}mission: {{ legs: [{{ visit: [{{ at: [0, 30, 10], stay: 30s }}] }}] }}",
            "faults[]={at: 20s, crash: drone-01, permanent: true, then: hover}");

        flown.Of<TaskFailed>().Single().Seconds.ShouldBeInRange(20 + 120, 8 * 60);
    }

    [Fact]
    public void A_point_that_is_reached_from_above_counts_for_the_ground_clearance() => FlownMission.Of("""
        drones: { start: { pads: [[0, 0, 40]] } }
        control: { tick: 100ms }
        mission: { legs: [{ visit: [{ at: [0, 0, 15] }] }, { land: here }] }
        """).Metric("clearance.ground.smallest.m").ShouldBe(15, tolerance: 0.2);

    [Fact]
    public void The_report_does_not_warn_of_a_point_that_another_type_of_drone_reaches() =>
        SomeFlight.Of(FlownMission.Text("""
            drones:
              - { battery: 5Wh, start: { pads: [[10, 0, 0]] } }
              - { battery: 50Wh, maxSpeed: 5m/s, start: { pads: [[-10, 0, 0]] } }
            mission: { legs: [{ visit: [{ at: [700, 0, 10] }, { at: [0, 30, 10] }] }, { land: home }] }
            """)).Briefing!().Lines.ShouldNotContain(line => line.Contains("will not last", StringComparison.Ordinal));

    [Fact]
    public void A_drone_that_is_done_makes_way_at_a_neighbouring_point() => FlownMission.Of(
            $"{TwoDrones}mission: {{ legs: [{{ visit: [{{ at: [30, 0, 10] }}, {{ at: [30, 1, 10] }}] }}] }}",
            "allocation.rule=plain")
        .Result.Ledger.Done.ShouldBe(2);

    [Fact]
    [Trait("Category", "Long")]
    public void The_formation_forms_again_where_it_was_left_and_may_visit_once_more()
    {
        var flown = FlownMission.Of($$"""
            {{TwoDrones}}formations: { f: { shape: column, spacing: 8m } }
            mission:
              at: [10, 0, 15]
              legs: [{ formation: f, waypoints: [[30, 0, 15]] }, {{TwoSides}}, {{TwoSides}}, { formation: f }]
            """);

        flown.Result.Ledger.Done.ShouldBe(2 + 3 + 3 + 2);
        Enumerable.Range(0, 2).Select(drone => Math.Round(flown.LastPlaceOf(drone).X))
            .ShouldBe([30, 22], ignoreOrder: true);
    }

    /// <summary>Four minutes at the points take about 8 Wh.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void A_drone_swaps_its_battery_between_two_points()
    {
        var flown = FlownMission.Of("""
            drones: { count: 1, battery: 6Wh }
            control: { tick: 100ms }
            pads: [{ swap: 10s }]
            mission:
              legs:
                - hold: 1min
                  visit: [{ at: [30, 0, 10] }, { at: [0, 30, 10] }, { at: [-30, 0, 10] }, { at: [0, -30, 10] }]
            """);

        flown.Result.Ledger.Done.ShouldBe(4);
        flown.Of<BatteryRenewed>().ShouldNotBeEmpty();
    }

    [Theory]
    [InlineData("visit: [{ at: [50, 0, 10] }]", "point 1, inside mast")]
    [InlineData("visit: [{ at: [44, 0, 10] }]", "point 1, nearer to mast than the 3 m that drones keep")]
    [InlineData("visit: [{ at: [20, 0, 0] }]", "point 1, less than 1 m above the ground")]
    [InlineData("visit: [{ at: [20, 0, 9] }, { at: [20, 0, 9] }]", "the place of point 1 again")]
    [InlineData("visit: [{ at: [20, 0, 9] }], speed: 3m/s", "each drone flies at its own pace")]
    public void A_visit_that_cannot_be_flown_is_refused_with_its_cause(string leg, string cause) =>
        SomeFlight.ProblemsOf(FlownMission.Text($$"""
            {{TwoDrones}}obstacles: [{ name: mast, cylinder: [50, 0, 0], radius: 5m, height: 30m }]
            mission: { legs: [{ {{leg}} }] }
            """)).ShouldHaveSingleItem().ShouldContain(cause);

    /// <summary>The longest time for which one drone is within the tolerance, give or take a sample.</summary>
    private static double SecondsNear(FlownMission flown, Vec3 point) => flown.Samples
        .Where(sample => sample.Event.Position.DistanceTo(point) < 1.1).GroupBy(sample => sample.Drone)
        .Max(samples => samples.Last().Seconds - samples.First().Seconds + 0.2);
}
