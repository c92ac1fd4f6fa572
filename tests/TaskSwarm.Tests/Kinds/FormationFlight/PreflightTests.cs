using Shouldly;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Scenarios.Format;
using Xunit;

namespace TaskSwarm.Tests.Kinds.FormationFlight;

/// <summary>What is said of a course before take-off, and that it is flown so.</summary>
public sealed class PreflightTests
{
    private const string Flight = """
        drones: { count: 1 }
        formations: { l: { shape: line, spacing: 8m } }
        mission:
          at: [0, 0, 30]
          legs:
            - { formation: l, waypoints: [[100, 0, 30], [0, 0, 30]], items: [3, 7], speed: 10m/s }
            - { land: home }
        """;

    private const string Wall = "fence.keepOut=[[[40, -200], [60, -200], [60, 200], [40, 200]]]";

    [Theory]
    [InlineData("20 m beyond the fence", "fence.area=[[-50, -50], [80, -50], [80, 50], [-50, 50]]")]
    [InlineData("5 m inside no-fly zone 1", "fence.keepOut=[[[95, -9], [120, -9], [120, 9], [95, 9]]]")]
    [InlineData("5 m above the ceiling", "fence.ceiling=25m")]
    [InlineData("with no way to it past no-fly zone 1", Wall, "fence.area=[[-50, -90], [300, 0], [-50, 90]]")]
    public void A_waypoint_out_of_reach_is_refused_by_its_item_but_stored_runs_open(string why, params string[] set)
    {
        ScenarioResult loaded = Load(set);

        loaded.Problems[0].ToString().ShouldContain($"mission.legs[0].waypoints[0]: found item 3, {why};");
        loaded.Simulation.ShouldBeNull();
        loaded.ForReading.ShouldNotBeNull();
    }

    [Fact]
    public void A_formation_may_surround_a_zone() => Load(
        "formations.l={ shape: custom, offsets: [[0, 20, 0], [0, -20, 0]] }", "drones.count=2",
        "fence.keepOut=[[[95, -5], [105, -5], [100, 5]]]").Problems.ShouldBeEmpty();

    [Fact]
    public void A_waypoint_in_an_obstacle_is_noted() =>
        Load("obstacles=[{ name: mast, cylinder: [100, 0, 0], radius: 1m, height: 50m }]").Notes
            .ShouldBe(["item 3 lies inside mast; drones keep 3 m from that"]);

    [Fact]
    public void A_landing_on_an_obstacle_is_noted() => Load(
        "mission.legs=[{ formation: l, waypoints: [[100, 0, 30]] }, { land: here }]",
        "obstacles=[{ name: shed, cylinder: [100, 0, 0], radius: 6m, height: 8m }]").Notes
        .ShouldBe(["shed blocks the landing after leg 1; drones land beside it"]);

    [Fact]
    public void Each_waypoint_needs_its_speed() => Load("mission.legs[0].speeds=[5]").Problems
        .ShouldHaveSingleItem().Expected.ShouldStartWith("2, one for each waypoint");

    [Fact]
    public void The_report_holds_the_extremes_against_their_limits()
    {
        // Up and down a slope of 3 in 5.
        string[] report = Report("mission.legs[0].waypoints=[[80, 0, 90], [0, 0, 30]]", "fence.ceiling=120m");

        report[1..^1].ShouldBe(
        [
            "  height    90 m (limit 120 m)", "  layers    work 90 m, transit 30 m, way home 30 m",
            "  speed     10 m/s (limit 12 m/s; up to that in transit and on detours)",
            "  climb     6 m/s (limit 10 m/s)",
            "  descent   4 m/s (limit 4 m/s)",
            "  corners   rounded within 0.13 m of the course (limit 2 m), at up to 10 m/s",
            "  slower    to item 7: wind, climb or descent allow 6.7 of 10 m/s",
        ]);
    }

    [Fact]
    public void A_long_detour_is_named_and_flown_without_missing_its_waypoint()
    {
        var flown = FlownMission.Of(Flight, Wall);

        // 205.2 m to (38.4, 201.6), 23.2 along the end, and 205.2 back.
        Report(Wall).ShouldContain("  detour    to item 3: 334 m longer, past no-fly zone 1");
        flown.Troubles.ShouldBeEmpty();
        flown.Result.Audit!.Findings.ShouldBeEmpty();
    }

    [Fact]
    public void The_battery_of_each_type_must_last_for_the_detours_unless_there_are_pads()
    {
        // At 130 W, the straight mission takes about 2.5 Wh, and 670 m more take another 2.5.
        const string Types = "drones=[{ count: 1 }, { count: 2, battery: 4Wh }]";

        Report(Types).ShouldAllBe(line => !line.Contains("warning"));
        Report(Types, Wall)[1].ShouldStartWith("  warning   drone-02 to drone-03: the battery will not last");
        Report(Types, Wall, "drones[1].battery=12Wh", "mission.legs[0].hold=5min", "pads=[{ swap: 60s }]")[^1]
            .ShouldBe("  pads      drone-02 to drone-03: roughly 2 batteries a drone");
    }

    [Fact]
    public void The_way_counts_the_climb_and_the_descent() => Report()[^1].ShouldContain("for 260 m until landing");

    [Fact]
    public void The_way_out_of_a_valley_counts_its_climb() =>
        Report("mission.legs[0].waypoints=[[100, 0, 30], [100, 0, -50]]")[^1].ShouldContain("for 380 m until landing");

    [Fact]
    public void A_slot_that_passes_above_the_ceiling_is_a_warning() => Report(
        "drones.count=2", "formations.l={ shape: custom, offsets: [[0, 0, 0], [-8, 0, 10]] }", "fence.ceiling=60m",
        "mission.legs[0].waypoints=[[100, 0, 55], [0, 0, 30]]")[1].ShouldContain("passes 5 m above the ceiling");

    [Fact]
    public void Visits_to_finds_count_for_the_battery()
    {
        // Ten minutes at 130 W take 22 Wh.
        string[] search =
            ["drones.battery=20Wh", "search={ area: [[0, 0], [40, 0], [0, 40]], swath: 20m, inspect: 10min, call: 1 }"];

        Report(search).ShouldAllBe(line => !line.Contains("warning"));
        Report([.. search, "search.targets=[[9, 9]]"])[1].ShouldContain("the battery will not last");
    }

    [Fact]
    public void Slots_nearer_than_the_noise_allows_are_noted() =>
        Load("drones={ count: 2, gps: { noise: 2m }, start: { spacing: 20m } }", "control.tolerance=8m").Notes
            .ShouldHaveSingleItem().ShouldMatch("8 m apart, but the safe spacing .* may collide");

    [Theory]
    [InlineData(5, 15.78)]
    [InlineData(3, 16.82)]
    public void The_speed_changes_without_a_stop_as_fast_as_the_drone_can(double acceleration, double seconds)
    {
        var flown = FlownMission.Of(
            Flight, "mission.legs=[{ formation: l, waypoints: [[100, 0, 30], [125, 0, 30]], speeds: [10, 5] }]",
            FormattableString.Invariant($"drones.maxAcceleration={acceleration}"));
        (double Seconds, int Drone, DroneSampled Event)[] moving =
            [.. flown.Samples.Where(s => s.Event.Target.X is > 1 and < 124)];

        // 15 s of cruise; at a = 0.8 of the limit, the three ramps lose (5 + 1.25 + 2.5) / a. The first and the last
        // metre, of sqrt(2 / a) each, are not counted.
        (moving[^1].Seconds - moving[0].Seconds).ShouldBe(seconds, 0.4);
        moving.First(s => s.Event.Position.X > 100).Event.Velocity.X.ShouldBe(5, 0.3);
    }

    [Fact]
    public void A_waypoint_below_the_launch_point_is_flown_over_ground_that_is_said_to_be_guessed()
    {
        const string Valley = "mission.legs[0].waypoints=[[100, 0, -20], [150, 0, -40]]";
        var flown = FlownMission.Of(Flight, Valley);

        Report(Valley)[1].ShouldEndWith("level at -50 m");
        flown.Troubles.ShouldBeEmpty();
        flown.Samples.Min(s => s.Event.Position.Z).ShouldBe(-40, 0.5);
        flown.LastPlaceOf(0).Length.ShouldBeLessThan(0.5);
    }

    private static string[] Report(params string[] set) =>
        [.. SomeFlight.Of(FlownMission.Text(Flight), set).Briefing!().Lines];

    private static ScenarioResult Load(params string[] set) =>
        SomeFlight.Loader().LoadText("test.yaml", FlownMission.Text(Flight), new ScenarioOverrides { Set = set });
}
