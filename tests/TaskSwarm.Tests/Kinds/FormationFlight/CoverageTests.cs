using Shouldly;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using Xunit;

namespace TaskSwarm.Tests.Kinds.FormationFlight;

public sealed class CoverageTests
{
    private const string Line = """
        drones: { gps: off, start: { pads: [[0, 0, 20], [0, 20, 20], [0, -20, 20]] } }
        control: { tick: 100ms }
        formations: { f: { shape: line, spacing: 20m } }
        mission: { at: [0, 0, 20], legs: [{ formation: f, waypoints: [[100, 0, 20]], swath: 10m }] }
        """;

    private const string Search = """
        drones: { count: 3, start: { at: [-40, 0, 0], spacing: 20m } }
        control: { tick: 100ms }
        search: { area: [[0, 0], [200, 0], [200, 60], [0, 60]], swath: 10m, speed: 8m/s }
        """;

    [Fact]
    public void Three_swaths_of_10_m_that_are_20_m_apart_see_three_fifths_and_leave_two_gaps()
    {
        var flown = FlownMission.Of(Line);

        flown.Metric("formation.coverage").ShouldBe(0.6, 0.001);
        flown.Troubles.ShouldBe(["40 % of the field was not seen"]);
        var map = (MapPanel)flown.Result.Reader<IPlotSource>()!.Plot(flown.Result.AgentNames).Panels[0];
        double[] corners =
        [
            .. map.Areas.Take(2).OrderBy(gap => gap.Low.Y)
                .SelectMany(gap => new[] { gap.Low.X, gap.Low.Y, gap.High.X, gap.High.Y }),
        ];
        corners.ShouldBe([0, -15, 100, -5, 0, 5, 100, 15], 0.6);
    }

    /// <summary>From 20 m down to 10 m, the swath narrows from 10 m to 5 m.</summary>
    [Fact]
    public void The_swath_narrows_below_the_highest_waypoint()
    {
        var flown = FlownMission.Of(
            Line, "drones.count=1", "mission.legs[0].waypoints=[[100, 0, 20], [300, 0, 10]]");

        flown.Metric("formation.coverage").ShouldBe((100 + (200 * 0.75)) / 300, 0.005);
    }

    /// <summary>The ground rises from 0 to 10 m below a level line at 20 m, so the swath narrows from 10 m to 5 m.
    /// </summary>
    [Fact]
    public void The_swath_of_a_formation_narrows_over_rising_ground() =>
        FlownMission.Of(Line, "drones.count=1", "mission.ground=[[20, 0, 0], [100, 0, 10]]")
            .Metric("formation.coverage").ShouldBe((20 + (80 * 0.75)) / 100, 0.01);

    [Fact]
    public void A_formation_that_follows_the_ground_keeps_its_swath() => FlownMission.Of(
            Line, "drones.count=1", "mission.ground=[[20, 0, 0], [100, 0, 30]]",
            "mission.legs[0].waypoints=[[20, 0, 20], [100, 0, 50]]")
        .Metric("formation.coverage").ShouldBe(1, 0.01);

    [Fact]
    public void A_search_keeps_clear_of_a_hill_that_is_higher_than_its_strips()
    {
        var flown = FlownMission.Of("""
            drones: { count: 2 }
            control: { tick: 100ms }
            mission: { ground: [[0, 0, 0], [150, 50, 40], [250, 100, 0]], legs: [{ land: home }] }
            search: { area: [[50, 0], [250, 0], [250, 100], [50, 100]], swath: 20m, height: 30m }
            """, "duration=20min");

        flown.Of<DroneLanded>().Select(landing => landing.Event.FromHome).ShouldBe([0, 0], tolerance: 1);
        flown.Metric("clearance.ground.smallest.m").ShouldBeGreaterThan(1);
    }

    /// <summary>From 10 m instead of 30 m, a drone sees 5 m of its 15 m. The one strip runs along the middle of the
    /// area, which is 12 m wide, and 5 m from the target.</summary>
    [Fact]
    public void A_level_search_over_a_plateau_sees_a_narrower_strip_and_the_report_warns()
    {
        var flown = FlownMission.Of("""
            drones: { count: 1, gps: off, start: { at: [-80, 6, 0] } }
            control: { tick: 100ms }
            mission: { ground: [[-30, 6, 20], [130, 6, 20]], legs: [{ land: here }] }
            search: { area: [[0, 0], [100, 0], [100, 12], [0, 12]], swath: 15m, height: 30m, targets: [[50, 11]],
                      followGround: false, sensors: [{ name: camera, detection: 100% }] }
            """);

        flown.Metric("search.coverage").ShouldBe(5.0 / 12, 0.02);
        flown.Metric("search.targets.found").ShouldBe(0);
        flown.Result.Simulation.Briefing!().Lines
            .ShouldContain(line => line.Contains("10 m above the ground, where a drone sees only 5 m"));
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Strips_overlap_as_the_noise_requires()
    {
        var flown = FlownMission.Of(Search, "drones.gps={ noise: 3m }");

        flown.Metric("search.coverage").ShouldBeGreaterThan(0.99);
        flown.Result.Simulation.Briefing!().Lines.ShouldContain(line => line.Contains("2.7 m apart instead of 9"));
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_gap_that_a_drone_leaves_to_pass_another_is_announced_again_by_itself()
    {
        // The first strip lies at 4.3 m. The second drone is down above it until the first has passed.
        var flown = FlownMission.Of(
            Search, "drones={ start: { pads: [[0, 4, 30], [100, 4.3, 30]] } }", "control.downwash=20m",
            "faults=[{ at: 0.1s, crash: drone-02, repair: 25s }]");

        TaskRecord strip = flown.Result.Ledger.Tasks.First();
        strip.Reannouncements.ShouldBeGreaterThanOrEqualTo(1);
        strip.State.ShouldBe(TaskState.Done);
        flown.Metric("search.coverage").ShouldBeGreaterThan(0.999);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Ground_under_a_no_fly_zone_is_not_seen()
    {
        var flown = FlownMission.Of(Search, "fence.keepOut=[[[80, -20], [120, -20], [120, 80], [80, 80]]]");

        // Of its 40 m, drones see less than 4 m from each side: half a swath, less the margin of the fence.
        flown.Metric("search.coverage").ShouldBeInRange(0.8, 0.84);
        flown.Troubles.ShouldHaveSingleItem().ShouldEndWith("nearly all of it where drones may not fly");
    }
}
