using Shouldly;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.FormationFlight;

/// <summary>Drones are flown, and their energy is held against data sheets, the tables of the standard atmosphere, and
/// momentum theory.</summary>
public sealed class AircraftTests
{
    private const string Mavic3 = "mass: 895g, battery: 77Wh, maxSpeed: 21m/s, maker: { hoverTime: 40min, "
        + "flightTime: 46min, flightSpeed: 32.4km/h, range: 30km, rangeSpeed: 50.4km/h }";

    private const string Mini4Pro = "mass: 249g, battery: 18.96Wh, maxSpeed: 16m/s, maker: { hoverTime: 30min, "
        + "flightTime: 34min, flightSpeed: 21.6km/h, range: 18km, rangeSpeed: 40.7km/h }";

    private const string Air3 = "mass: 720g, battery: 62.6Wh, maxSpeed: 21m/s, maker: { hoverTime: 42min, "
        + "flightTime: 46min, flightSpeed: 28.8km/h, range: 32km }";

    private const string Laden =
        "mass: 4kg, battery: 220Wh, maxSpeed: 18m/s, maker: { hoverTime: 26min }, payload: 3.2kg";

    private const string Matrice350 =
        "mass: 6.47kg, battery: 526Wh, maxSpeed: 23m/s, maker: { flightTime: 55min, flightSpeed: 8m/s }";

    [Theory]
    [Trait("Category", "Long")]
    [InlineData(Mavic3, 77, 0, 40)]
    [InlineData(Mavic3, 77, 9, 46)]
    [InlineData(Mavic3, 77, 14, 30_000 / 14.0 / 60)]
    [InlineData(Mini4Pro, 18.96, 0, 30)]
    [InlineData(Mini4Pro, 18.96, 6, 34)]
    [InlineData(Mini4Pro, 18.96, 11.3, 18_000 / 11.3 / 60)]
    [InlineData(Air3, 62.6, 0, 42)]
    [InlineData(Air3, 62.6, 8, 46)]
    [InlineData(Matrice350, 526, 8, 55)]
    public void An_aircraft_flies_as_long_as_its_maker_says(
        string drone, double wattHours, double speed, double minutes)
    {
        SomeFlight.RemarksOn(FlownMission.Text(Flight(drone, speed))).ShouldBeEmpty();

        (wattHours * 60 / Watts(drone, speed)).ShouldBe(minutes, 0.03 * minutes);
    }

    /// <summary>The densities are those of ISO 2533; at 35 °C, 288.15 / 308.15 of the standard one.</summary>
    [Theory]
    [InlineData("origin={ lat: 46, lon: 8, alt: 4000m }", 0.8191)]
    [InlineData("air.elevation=2000m", 1.0065)]
    [InlineData("air.temperature=35C", 1.1455)]
    public void The_power_of_hovering_grows_with_the_root_of_the_thinness_of_the_air(string setting, double density) =>
        (Watts(Mavic3, 0, setting) / Watts(Mavic3, 0)).ShouldBe(Math.Sqrt(1.225 / density), 0.002);

    [Fact]
    public void The_air_is_thinner_a_kilometre_above_the_ground() =>
        (Watts(Mavic3, 0, "drones.start.at=[0, 0, 1000]", "mission.at=[0, 0, 1000]") / Watts(Mavic3, 0))
            .ShouldBe(Math.Sqrt(1.225 / 1.1116), 0.002);

    [Fact]
    public void The_power_of_hovering_grows_with_the_mass_to_the_power_of_one_and_a_half() =>
        (Watts(Mavic3, 0, "drones.payload=300g") / Watts(Mavic3, 0)).ShouldBe(Math.Pow(1195 / 895.0, 1.5), 0.002);

    [Fact]
    public void A_drone_that_cannot_lift_its_payload_in_thin_air_is_told_so_and_stays_on_the_ground()
    {
        string mission = Flight(Mavic3 + ", payload: 400g", 0)
            .Replace("at: [0, 0, 5] }", "at: [0, 0, 0] }", StringComparison.Ordinal) + "\nair: { elevation: 4000m }";

        var flown = FlownMission.Of(mission);

        SomeFlight.RemarksOn(FlownMission.Text(mission)).ShouldHaveSingleItem().ShouldContain("cannot lift 1.3 kg");
        flown.Metric("height.highest.m").ShouldBe(0);
        flown.Troubles.ShouldContain(trouble => trouble.Contains("too heavy"));
    }

    /// <summary>8 kg of thrust for 7.2 kg leave 4.7 m/s², so 10 m/s are reached well within 150 m.</summary>
    [Fact]
    public void A_laden_drone_gathers_speed_as_its_level_thrust_allows_and_is_named()
    {
        var flown = FlownMission.Of(Flight(Laden, 10), "mission.legs[0].waypoints=[[150, 0, 5]]");

        flown.Samples.First(sample => sample.Event.Velocity.X > 9.9).Event.Position.X.ShouldBeInRange(100 / 9.4, 30);
        flown.Result.Simulation.Briefing!().Lines.ElementAt(1).ShouldContain("thrustToWeight falls to 1.11");
    }

    [Theory]
    [InlineData("7kg", "  warning   overloaded: 7.2 kg, and maxTakeOffMass is 7")]
    [InlineData("7.2kg", null)]
    public void A_drone_is_overloaded_above_its_maximum_take_off_mass(string most, string? warning) =>
        SomeFlight.Of(FlownMission.Text(Flight(Laden, 10)), $"drones.maxTakeOffMass={most}").Briefing!().Lines
            .SingleOrDefault(row => row.Contains("warning", StringComparison.Ordinal)).ShouldBe(warning);

    [Fact]
    public void A_makers_top_speed_is_one_through_the_air()
    {
        var flown = FlownMission.Of(Flight(Mini4Pro, 12), "wind.mean=[-10, 0, 0]");

        flown.Metric("speed.highest.metres.per.second").ShouldBe(16 - 10, 0.3);
    }

    [Theory]
    [InlineData(10, 0)]
    [InlineData(8, 9)]
    public void The_way_home_keeps_to_the_top_airspeed_and_to_its_track(double east, double north)
    {
        var flown = FlownMission.Of(
            Flight(Mini4Pro, 0), Invariant($"wind.mean=[{east}, {north}, 0]"), "mission.at=[200, 0, 10]",
            "mission.legs=[{ formation: one }, { land: home }]");

        flown.Samples.Max(sample => -sample.Event.Velocity.X).ShouldBe(Math.Sqrt(256 - (north * north)) - east, 0.05);
        flown.Samples.Max(sample => Math.Abs(sample.Event.Position.Y)).ShouldBeLessThan(0.5);
    }

    /// <summary>By momentum theory, a slow climb adds half of weight times rate, and the motors pass on 75 %.</summary>
    [Fact]
    public void A_slow_climb_adds_no_losses_of_the_blades()
    {
        double climbing = Watts(Mavic3, 0.4, "mission.legs[0].waypoints=[[0, 0, 25]]");

        (climbing - Watts(Mavic3, 0)).ShouldBe(0.895 * 9.8 * 0.4 / 2 / 0.75, 0.3);
    }

    [Fact]
    public void Figures_that_no_drone_could_have_are_named() =>
        SomeFlight.RemarksOn(FlownMission.Text(Flight("mass: 1kg, battery: 50Wh, maker: { hoverTime: 20min, "
                + "flightTime: 5min, flightSpeed: 2m/s }", 0)))
            .ShouldContain(remark => remark.Contains("of its flightTime"));

    [Fact]
    public void A_makers_figures_need_the_mass_and_the_battery() =>
        SomeFlight.ProblemsOf(FlownMission.Text(Flight("maker: { hoverTime: 20min }", 0))).Count.ShouldBe(2);

    private static string Flight(string drone, double speed) => Invariant($$"""
        drones: { count: 1, gps: off, start: { at: [0, 0, 5] }, {{drone}} }
        control: { tick: 100ms }
        formations: { one: { shape: line } }
        mission: { at: [0, 0, 5], legs: [{ formation: one, {{LegAt(speed)}} }] }
        """);

    private static string LegAt(double speed) =>
        speed == 0 ? "hold: 40s" : Invariant($"waypoints: [[{50 * speed}, 0, 5]], speed: {speed}m/s");

    /// <summary>The power from the 20th to the 40th second, when the speed is steady.</summary>
    private static double Watts(string drone, double speed, params string[] set)
    {
        var flown = FlownMission.Of(Flight(drone, speed), set);
        double UsedAt(double seconds) => flown.Samples.First(s => s.Seconds >= seconds - 1e-6).Event.Energy;
        return (UsedAt(40) - UsedAt(20)) / 20;
    }
}
