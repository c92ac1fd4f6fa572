using Shouldly;
using TaskSwarm.FormationFlight.Agents;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.FormationFlight;

public sealed class ReserveTests
{
    /// <summary>These drones hover for less than four minutes, so the hold takes them to their reserve.</summary>
    private const string Heavy = """
        drones: { count: 16, mass: 5kg }
        formations: { grid: { shape: grid } }
        mission: { at: [100, 0, 30], legs: [{ formation: grid, hold: 120s }, { land: home }] }
        """;

    [Fact]
    public void An_unset_reserve_is_the_one_that_the_report_asks_of_a_stated_one()
    {
        string stated = ReportOn(Heavy, "drones.reserve=10%");
        string unset = ReportOn(Heavy);

        stated.ShouldContain("they need a drones.reserve of 23%");
        stated.ShouldContain("(usable 45 Wh)");
        unset.ShouldContain("reserve   23%");
        unset.ShouldContain("(usable 38.5 Wh)");
        unset.ShouldNotContain("may land on the way");
    }

    /// <summary>They land with about 1.3 Wh, and their avionics of 8 W use 1.2 Wh in the nine minutes that follow.
    /// </summary>
    [Fact]
    public void Drones_whose_batteries_have_drained_on_the_ground_stay_there_when_the_link_returns()
    {
        var flown = FlownMission.Of("""
            drones: { count: 3, battery: 5Wh }
            control: { tick: 200ms }
            formations: { l: { shape: line } }
            mission: { at: [0, 0, 20], legs: [{ formation: l, speed: 10m/s, waypoints: [[300, 0, 20]] }] }
            faults: [{ at: 42s, silence: "*", for: 10min }]
            """, "duration=30min");

        flown.Of<DroneFell>().ShouldBeEmpty();
        flown.Samples.Where(sample => sample.Seconds > 200).ShouldAllBe(sample => sample.Event.Position.Z == 0);
    }

    /// <summary>The battery lasts for less than 2 s of hovering.</summary>
    [Fact]
    public void A_flock_without_the_energy_to_land_again_does_not_take_off()
    {
        var flown = FlownMission.Of(
            "drones: { count: 2, battery: 0.05Wh }\ncontrol: { law: flocking }", "duration=10s");

        flown.Of<DroneRetired>().Count().ShouldBe(2);
        flown.Samples.ShouldAllBe(sample => sample.Event.Position.Z == 0);
    }

    [Fact]
    public void A_type_keeps_its_stated_reserve_and_a_light_one_a_tenth()
    {
        string report = ReportOn(
            Heavy, "drones=[{ count: 4, mass: 5kg, reserve: 4% }, { count: 4 }, { count: 8, mass: 5kg }]");

        string[] lines = report.Split('\n');
        lines.ShouldContain(line => line.Contains("drone-01 to drone-04") && line.Contains("(usable 48 Wh)"));
        lines.ShouldContain(line => line.Contains("drone-05 to drone-08") && line.Contains("(usable 45 Wh)"));
        lines.Single(line => line.StartsWith("  reserve", StringComparison.Ordinal)).ShouldContain("drone-09 to");
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData(130, 1)]
    [InlineData(107, 1)]
    [MoreData(129, 1)]
    [MoreData(130, 2)]
    public void Drones_that_lose_their_links_with_low_batteries_get_home_apart(int seconds, int seed)
    {
        var flown = FlownMission.Of(
            Heavy, "duration=230s", Invariant($"seed={seed}"),
            Invariant($"faults=[{{ at: {seconds}s, silence: '*' }}]"));

        flown.Metric("collisions").ShouldBe(0);
        flown.SmallestDistance().ShouldBeGreaterThanOrEqualTo(2.85);
        flown.Troubles.ShouldNotContain(trouble => trouble.Contains("emergency"));
    }

    private static string ReportOn(string sections, params string[] set) =>
        string.Join('\n', SomeFlight.Of(FlownMission.Text(sections), set).Briefing!().Lines);
}
