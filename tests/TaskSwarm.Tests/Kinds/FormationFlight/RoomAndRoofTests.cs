using Shouldly;
using TaskSwarm.Kernel.World;
using Xunit;

namespace TaskSwarm.Tests.Kinds.FormationFlight;

public sealed class RoomAndRoofTests
{
    private const string Room = """
        drones: { count: 4, maxSpeed: 1m/s, gps: { noise: 0.002m, rate: 100, delay: 10ms }, start: { spacing: 0.5m } }
        fence: { area: [[-2, -2], [2, -2], [2, 2], [-2, 2]], ceiling: 2.5m }
        control: { separation: 0.3m, collision: 0.12m, tolerance: 0.05m, clearance: 0.2m }
        formations: { l: { shape: line, spacing: 0.5m } }
        mission: { at: [0, 0, 1], legs: [{ formation: l, speed: 0.5m/s, waypoints: [[1.7, 0, 2.2]] }, { land: home }] }
        """;

    private const string Roof = """
        drones: { start: { pads: [[30, 0, 12], [37.5, 8, 12]] } }
        obstacles: [{ name: house, box: [22, -8, 0], to: [38, 16, 12] }]
        formations: { line: { shape: line } }
        mission: { at: [60, 0, 30], legs: [{ formation: line }, { land: home }] }
        """;

    [Theory]
    [InlineData]
    [InlineData("control.clearance=3m")]
    [InlineData("obstacles=[{ name: table, box: [-1, -1, 0.5], to: [1, 1, 0.55] }]", "drones.start.at=[0, 0, 0.55]")]
    public void Small_drones_get_within_30_cm_of_wall_and_ceiling_and_land_on_their_pads(params string[] set)
    {
        var flown = FlownMission.Of(Room, set);

        flown.Troubles.ShouldBeEmpty();
        flown.Samples.Max(sample => sample.Event.Position.X).ShouldBe(1.7, 0.05);
        flown.LastPlaceOf(0).DistanceTo(flown.Samples.First().Event.Position).ShouldBeLessThan(0.06);
    }

    [Theory]
    [InlineData]
    [InlineData("mission.at=[45, 0, 5]")]
    [InlineData("obstacles=[{ name: tower, cylinder: [32, 4, 0], radius: 9m, height: 12m }]")]
    [InlineData(
        "drones.battery=3Wh", "drones.reserve=10%", "pads=[{ swap: 1s }]", "mission.at=[50, 0, 20]",
        "mission.legs[0].hold=80s")]
    public void Drones_stand_on_the_roof_from_which_they_start_and_land_there_again(params string[] set)
    {
        var flown = FlownMission.Of(Roof, set);

        flown.Troubles.ShouldBeEmpty();
        flown.Samples.First().Event.Position.ShouldBe(new Vec3(30, 0, 12));
        flown.LastPlaceOf(0).DistanceTo(new Vec3(30, 0, 12)).ShouldBeLessThan(0.3);
        flown.LastPlaceOf(1).DistanceTo(new Vec3(37.5, 8, 12)).ShouldBeLessThan(0.3);
    }
}
