using Shouldly;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Runs;
using Xunit;

namespace TaskSwarm.Tests.Kinds.FormationFlight;

/// <summary>What drones know of each other, and what that costs.</summary>
public sealed class SensingTests
{
    private const string Grid = """
        drones: { count: 9, gps: standard }
        control: { tick: 100ms }
        formations: { grid: { shape: grid, spacing: 4m } }
        mission: { at: [0, 0, 30], legs: [{ formation: grid, hold: 60s }] }
        """;

    [Fact]
    public void Noise_brings_drones_nearer_than_they_think_and_the_run_says_so()
    {
        var flown = FlownMission.Of(Grid);

        // The distance of two drones has a standard deviation of 0.7 m x sqrt(2) = 1 m.
        flown.SmallestDistance().ShouldBeLessThan(4 - 1.5);
        flown.Troubles[0].ShouldStartWith("drones came within");
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("sensing=exact")]
    [InlineData("formations.grid.spacing=8.8m")]
    public void Exact_sensing_or_the_safe_spacing_keeps_the_separation(string setting)
    {
        var flown = FlownMission.Of(Grid, setting);

        flown.SmallestDistance().ShouldBeGreaterThan(0.95 * 3);
        flown.Troubles.ShouldBeEmpty();
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Drones_miss_slots_in_which_their_noise_would_make_them_collide()
    {
        var flown = FlownMission.Of(Grid, "drones.gps={ noise: 2m }", "drones.start.spacing=15m");

        flown.Of<DronesCollided>().ShouldBeEmpty();
        flown.Of<SlotMissed>().ShouldNotBeEmpty();
    }

    [Fact]
    public void A_second_run_of_a_loaded_flight_hears_the_same_errors()
    {
        Simulation flight = SomeFlight.Of(FlownMission.Text(Grid), "duration=10s");

        SequentialHost.Run(flight).Digest.ShouldBe(SequentialHost.Run(flight).Digest);
    }

    [Fact]
    public void Fast_and_sluggish_drones_keep_apart_when_their_ways_cross()
    {
        var flown = FlownMission.Of("""
            drones:
              - { count: 4, maxSpeed: 25m/s, drag: 0.005, start: { at: [-150, 0, 30] } }
              - { count: 4, maxSpeed: 4m/s, maxAcceleration: 0.5m/s2, start: { at: [0, 0, 30] } }
            formations: { grid: { shape: grid, spacing: 6m } }
            mission: { at: [80, 0, 30], legs: [{ formation: grid, speed: 2m/s }] }
            """);

        flown.SmallestDistance().ShouldBeGreaterThan(3);
        flown.Troubles.ShouldBeEmpty();
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData(16)]
    [InlineData(36)]
    public void A_grid_without_room_to_pass_is_filled_from_the_inside(int drones)
    {
        var flown = FlownMission.Of($$"""
            drones: { count: {{drones}} }
            formations: { grid: { shape: grid, spacing: 3m }, ring: { shape: circle, spacing: 3m } }
            mission: { at: [0, 0, 30], legs: [{ formation: ring }, { formation: grid }] }
            """);

        flown.Result.EndReason.ShouldBe("the mission is flown");
        flown.Of<SlotMissed>().ShouldBeEmpty();
    }
}
