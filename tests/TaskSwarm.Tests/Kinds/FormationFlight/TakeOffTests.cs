using Shouldly;
using TaskSwarm.Kernel.Runs;
using Xunit;

namespace TaskSwarm.Tests.Kinds.FormationFlight;

public sealed class TakeOffTests
{
    private const string Far = """
        drones: { count: 4 }
        control: { tick: 100ms }
        formations: { f: { shape: line } }
        mission: { at: [300, 0, 20], legs: [{ formation: f }] }
        """;

    private const string Drones = "drones: { count: 4 }\n";

    [Theory]
    [Trait("Category", "Long")]
    [InlineData(Far, "control.call=all")]
    [InlineData(Far, "control.call=matched")]
    [InlineData(Far, "drones.slots=2")]
    [InlineData(Far, "mission={ at: [0, 0, 0], legs: [{ formation: f, waypoints: [[300, 0, 20]] }] }")]
    [InlineData(Drones + "search: { area: [[200, 0], [260, 0], [260, 40]], swath: 20m }", "duration=30s")]
    [InlineData(Drones + "control: { law: flocking }", "duration=30s")]
    public void Drones_climb_before_they_travel(string mission, string setting)
    {
        var flown = FlownMission.Of(mission, setting);

        flown.Samples.Where(s => s.Event.Position.Z < 1).Max(s => (s.Event.Velocity with { Z = 0 }).Length)
            .ShouldBeLessThan(1);
        flown.Metric("speed.highest.metres.per.second").ShouldBeGreaterThan(3);
    }

    [Fact]
    public void The_report_has_the_layer_of_the_spares_and_no_drone_climbs_higher_than_it_says()
    {
        var flown = FlownMission.Of(Far, "drones.slots=3", "mission.legs[]={ land: home }");

        string[] report = [.. flown.Result.Simulation.Briefing!().Lines];
        report.ShouldContain("  height    26 m (no ceiling; up to about 36 where drones give way)");
        report.ShouldContain("  layers    work 20 m, transit 26 m, spares 26 m, way home 26 m");
        flown.Metric("height.highest.m").ShouldBeInRange(25.9, 36);
    }

    [Fact]
    public void A_low_mission_has_the_height_of_its_way_home()
    {
        Simulation low = SomeFlight.Of(
            FlownMission.Text(Far), "drones.count=1", "mission.at=[100, 0, 3]", "mission.legs[]={ land: home }");

        low.Briefing!().Lines.ShouldContain("  layers    work 3 m, transit 3 m, way home 10 m");
    }

    [Theory]
    [InlineData("drones: { count: 1, gps: standard }\nfence: { ceiling: 22m }", "too near the ceiling of 22 m")]
    [InlineData("drones: { count: 5, gps: standard }", "raise control.tolerance to 2.5m")]
    [InlineData("drones: { count: 1 }\nwind: { mean: [-19, 0, 0], gust: 5m/s }", "wind of 19 m/s is beyond")]
    public void A_mission_without_room_is_told_the_cause_before_take_off(string conditions, string cause) =>
        SomeFlight.RemarksOn(FlownMission.Text(conditions + """

            formations: { f: { shape: vee, spacing: 15m } }
            mission: { at: [0, 0, 20], legs: [{ formation: f, waypoints: [[200, 0, 20]] }] }
            """)).ShouldHaveSingleItem().ShouldContain(cause);

    [Fact]
    public void A_battery_that_lasts_for_the_course_but_not_for_the_way_home_from_its_top_is_a_warning()
    {
        var flown = FlownMission.Of(
            Far, "drones={ count: 1, battery: 15Wh }",
            "mission={ at: [0, 0, 10], legs: [{ formation: f, waypoints: [[0, 0, 500], [0, 0, 10]] }] }");

        flown.Result.Simulation.Briefing!().Lines.ElementAt(1).ShouldStartWith("  warning   drones may turn back");
        flown.Result.Simulation.Briefing().HasWarnings.ShouldBeTrue();
        flown.Metric("drones.retired").ShouldBe(1);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("9Wh", true)]
    [InlineData("9.5Wh", false)]
    public void The_report_warns_if_the_battery_is_too_small_for_the_outermost_slot(string battery, bool tooSmall)
    {
        var flown = FlownMission.Of(
            Far, $"drones={{ count: 5, battery: {battery}, reserve: 10% }}",
            "formations={ f: { shape: line, spacing: 60m } }",
            "mission={ at: [0, 0, 30], legs: [{ formation: f, speed: 10m/s, stops: [1, 2, 3], "
            + "waypoints: [[150, 0, 30], [150, 150, 30], [0, 150, 30], [0, 0, 30]] }, { land: home }] }");

        flown.Result.Simulation.Briefing!().Lines
            .Any(row => row.Contains("raise drones.battery", StringComparison.Ordinal))
            .ShouldBe(tooSmall);
        flown.HasFailed.ShouldBe(tooSmall);
    }

    [Fact]
    public void A_line_that_flies_sideways_is_said_to_see_one_swath() => FlownMission.Of(
            Far, "drones={ count: 3 }", "formations={ f: { shape: line, spacing: 20m } }",
            "mission={ at: [0, 0, 30], legs: [{ formation: f, swath: 20m, heading: [1, 0], "
            + "waypoints: [[100, 0, 30], [100, 50, 30]] }] }")
        .Result.Simulation.Briefing!().Lines.Single(row => row.StartsWith("  swath", StringComparison.Ordinal))
        .ShouldEndWith("30 m to the left and 30 m to the right, and 20 m in all where it flies sideways");

    [Fact]
    public void A_side_of_a_formation_that_passes_beyond_the_fence_is_a_warning()
    {
        Simulation wide = SomeFlight.Of(
            FlownMission.Text(Far), "fence.area=[[-50, -50], [400, -50], [400, 110], [-50, 110]]",
            "mission.legs[0].waypoints=[[300, 100, 20], [0, 100, 20], [0, 50, 20]]", "formations.f.spacing=15m",
            "drones.count=3");

        wide.Briefing!().Lines
            .ShouldContain(line => line.Contains("a slot of leg 1 passes beyond the fence at [300, 115]"));
    }

    [Fact]
    public void A_formation_in_consensus_without_a_pin_is_told_that_it_goes_nowhere()
    {
        var flown = FlownMission.Of(Far, "control.law=consensus");

        flown.Troubles.ShouldHaveSingleItem().ShouldMatch("without control.pin, the formation ended 30. m from");
        SomeFlight.RemarksOn(FlownMission.Text(Far).Replace("tick: 100ms", "law: consensus", StringComparison.Ordinal))
            .ShouldHaveSingleItem().ShouldContain("set control.pin");
    }

    [Fact]
    public void A_storm_is_not_blamed_on_the_battery()
    {
        var flown = FlownMission.Of(Far, "wind.mean=[-19, 0, 0]");

        flown.Result.Simulation.Briefing!().Lines.ShouldNotContain(line => line.Contains("drones.battery"));
        flown.Troubles.ShouldHaveSingleItem().ShouldEndWith("wind too strong");
    }
}
