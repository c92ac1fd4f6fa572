using Shouldly;
using Xunit;

namespace TaskSwarm.Tests.Kinds.FormationFlight;

/// <summary>At about 120 W, 9 Wh last 270 s: enough for 1,600 m at 9 m/s, but not for the way back.</summary>
public sealed class OneWayTests
{
    private const string Ferry = """
        drones: { count: 1, battery: 10Wh }
        control: { tick: 200ms }
        formations: { one: { shape: line } }
        mission: { at: [0, 0, 10], legs: [{ formation: one, speed: 9m/s, waypoints: [[1600, 0, 10]] }, { land: here }] }
        """;

    [Fact]
    public void A_one_way_flight_is_flown_and_its_point_of_no_return_is_named()
    {
        var flown = FlownMission.Of(Ferry);

        flown.Troubles.ShouldBeEmpty();
        flown.LastPlaceOf(0).X.ShouldBe(1600, 1);
        flown.Result.Simulation.Briefing!().Lines.ShouldContain(row => row.Contains("no return after"));
        flown.Result.Simulation.Briefing!().Lines.ShouldNotContain(row => row.Contains("warning"));
        flown.Result.Simulation.Briefing().HasWarnings.ShouldBeFalse();
    }

    [Theory]
    [InlineData("mission.legs[1].land=home")]
    [InlineData("mission.legs[0].waypoints=[[3000, 0, 10]]")]
    public void A_drone_that_would_not_get_to_its_landing_stays_on_the_ground(string setting) =>
        FlownMission.Of(Ferry, setting).Metric("distance.km").ShouldBe(0);

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("40s", 0)]
    [InlineData("150s", 1600)]
    public void A_drone_that_must_leave_flies_home_only_while_it_can(string silence, double landing)
    {
        var flown = FlownMission.Of(Ferry, $"faults=[{{ at: {silence}, silence: '*' }}]", "duration=5min");

        flown.LastPlaceOf(0).X.ShouldBe(landing, 1);
        flown.Troubles.Contains("1 emergency landing, up to 1600 m from home").ShouldBe(landing > 0);
        flown.Troubles.Any(trouble => trouble.Contains("landed at the destination", StringComparison.Ordinal))
            .ShouldBe(landing > 0);
    }
}
