using Shouldly;
using TaskSwarm.FormationFlight.Agents;
using Xunit;

namespace TaskSwarm.Tests.Kinds.FormationFlight;

public sealed class FlightMeasureTests
{
    private const string Pass = """
        drones: { count: 1, gps: off }
        control: { tick: 100ms }
        formations: { line: { shape: line } }
        mission: { at: [0, 0, 30], legs: [{ formation: line, waypoints: [[200, 0, 30]] }, { land: here }] }
        """;

    private const string Consensus = """
        allocation: { replyWithin: 8s }
        drones: { count: 6, gps: off, start: { at: [0, 0, 30], scatter: 60m } }
        control: { law: consensus, tick: 100ms, separation: 0m, collision: 0.001m }
        formations: { circle: { shape: circle, spacing: 20m } }
        mission: { at: [0, 0, 30], legs: [{ formation: circle, hold: 10min, formWithin: 1s, arriveWithin: 10min }] }
        """;

    [Theory]
    [InlineData("ground", 30, "obstacles=[]")]
    [InlineData("ground", 12, "mission.ground=[[50, 0, 0], [100, 0, 18], [150, 0, 0], [200, 0, 0]]")]
    [InlineData("ground", 8, "mission.legs[0].waypoints=[[80, 0, 8], [120, 0, 8], [200, 0, 30]]")]
    [InlineData("obstacles", 7, "obstacles=[{ name: a, sphere: [50, 20, 30], radius: 2m }, "
        + "{ name: b, cylinder: [150, 9, 0], radius: 2m, height: 50m }]")]
    public void Clearance_is_that_of_the_flight_between_take_off_and_landing(string from, double metres, string set) =>
        FlownMission.Of(Pass, set).Metric($"clearance.{from}.smallest.m").ShouldBe(metres, 0.5);

    [Fact]
    public void A_landing_that_is_broken_off_is_no_part_of_the_clearance()
    {
        var flown = FlownMission.Of(
            Pass, "control.withoutStation=land", "faults=[{ at: 15s, silence: '*', for: 18s }]");

        flown.Samples.Where(s => s.Seconds is > 15 and < 45).Min(s => s.Event.Position.Z).ShouldBeInRange(0.5, 20);
        flown.Metric("clearance.ground.smallest.m").ShouldBe(30, 1);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Drones_that_are_called_back_from_just_above_their_pads_keep_their_clearance()
    {
        var flown = FlownMission.Of(
            Pass, "drones={ count: 5 }", "formations.line.shape=circle", "mission.at=[50, 0, 30]",
            "mission.legs=[{ formation: line, hold: 120s }, { land: home }]",
            "faults=[{ at: 40s, silence: ground, for: 30s }]");

        flown.Samples.Where(s => s.Seconds is > 40 and < 100).Min(s => s.Event.Position.Z).ShouldBeLessThan(5);
        flown.Metric("clearance.ground.smallest.m").ShouldBe(30, 1);
    }

    [Fact]
    public void Too_little_clearance_from_an_obstacle_is_named_but_is_no_trouble()
    {
        var flown = FlownMission.Of(
            Pass, "drones.start.at=[0, 0, 30]", "mission.at=[10, 0, 30]",
            "obstacles=[{ name: a, sphere: [-4, 0, 30], radius: 2m }]");

        flown.Advice.ShouldHaveSingleItem().ShouldMatch(@"within 2(\.0\d)? m of an obstacle; control.clearance is 3 m");
        flown.Troubles.ShouldBeEmpty();
    }

    [Fact]
    public void A_mission_in_which_a_drone_fell_is_not_called_flown() =>
        FlownMission.Of(Pass, "drones.count=2", "faults=[{ at: 20s, crash: drone-01, permanent: true, then: fall }]")
            .Result.EndReason.ShouldBe("the mission is over");

    [Fact]
    public void The_lowest_battery_is_the_one_that_was_swapped()
    {
        var flown = FlownMission.Of(Pass, "drones.battery=6Wh", "pads=[{ swap: 5s }]", "mission.legs[0].hold=100s");
        double swapped = flown.Of<BatteryRenewed>().Single().Seconds;
        double joules = flown.Samples.Last(at => at.Seconds < swapped).Event.Energy;

        flown.Metric("battery.lowest.share").ShouldBe(1 - (joules / (6 * 3600)), 1e-4);
    }

    /// <summary>The drone never hears of a slot. In 3 min, avionics of 8 W use 0.4 of its 2 Wh.</summary>
    [Fact]
    public void The_lowest_battery_counts_the_drain_on_the_ground() => FlownMission
        .Of(Pass, "drones.battery=2Wh", "duration=3min", "control.tick=200ms", "faults=[{ at: 0s, silence: \"*\" }]")
        .Metric("battery.lowest.share").ShouldBe(0.8, 0.002);

    /// <summary>Each step is a weighted mean of positions, however old they are.</summary>
    [Fact]
    public void Ideal_drones_find_their_shape_at_any_delay_but_not_their_place()
    {
        var flown = FlownMission.Of(Consensus, "drones.dynamics=ideal", "network.latency=1s", "duration=80s");

        flown.Metric("consensus.delay.independent").ShouldBe(1);
        flown.Metric("formation.shape.rmse.final.m").ShouldBeLessThan(0.01);
        flown.Metric("formation.rmse.final.m").ShouldBeGreaterThan(5);
    }

    /// <summary>The margins are the first delays at which the linear recursion grows, iterated in Python.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData("ring", 6, 1, "0", 800)]
    [InlineData("ring", 5, 2, "0.3", 300)]
    [InlineData("path", 5, 2, "0", 300)]
    [InlineData("grid", 6, 1, "0", 600)]
    public void Consensus_settles_below_its_delay_margin_and_oscillates_above(
        string graph, int drones, int gain, string pin, int millis)
    {
        FlownMission With(int latency) => FlownMission.Of(
            Consensus, $"control.graph={graph}", $"drones.count={drones}", $"control.gain={gain}", $"control.pin={pin}",
            $"network.latency={latency}ms", "duration=200s");
        FlownMission below = With(millis - 150);
        FlownMission above = With(millis + 150);

        below.Metric("consensus.delay.margin.seconds").ShouldBe(millis / 1000.0, 1e-9);
        below.Metric("formation.shape.rmse.final.m").ShouldBeLessThan(0.01);
        below.Advice.ShouldNotContain(text => text.Contains("may oscillate"));
        above.Advice.ShouldContain(text => text.Contains("may oscillate"));
        above.Metric("formation.shape.rmse.final.m").ShouldBeGreaterThan(1);
    }
}
