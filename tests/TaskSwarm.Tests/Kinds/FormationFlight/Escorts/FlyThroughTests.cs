using Shouldly;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.World;
using Xunit;

namespace TaskSwarm.Tests.Kinds.FormationFlight.Escorts;

[Trait("Category", "Long")]
public sealed class FlyThroughTests
{
    private const string Gap = """
        drones: { count: 5 }
        formations: { vee: { shape: vee }, column: { shape: column } }
        obstacles:
          - { name: south, box: [170, -90, 0], to: [174, -5, 90] }
          - { name: north, box: [170, 5, 0], to: [174, 90, 90] }
        mission:
          at: [0, 0, 20]
          legs:
            - { formation: vee, waypoints: [[60, 0, 20]], flyThrough: true }
            - { formation: column, waypoints: [[220, 0, 20]], flyThrough: true }
            - { formation: vee, waypoints: [[320, 0, 20]], hold: 0s }
        """;

    [Theory]
    [InlineData("control.call=all")]
    [InlineData("control.call=matched")]
    public void A_vee_passes_a_gap_as_a_column_and_opens_again_without_slowing_down(string call)
    {
        var flown = FlownMission.Of(Gap, call);

        // 320 m take 53.3 s at 6 m/s. Straight moves between the two shapes keep 8 m / sqrt(2) = 5.66 m.
        double departure = flown.Of<FormationReady>().First().Seconds;
        (flown.Of<LegEnded>().Last().Seconds - departure).ShouldBeInRange(53.3, 58.5);
        flown.Samples.Where(s => s.Seconds > departure + 5 && s.Seconds < departure + 52)
            .ShouldAllBe(s => s.Event.Velocity.X > 2.8);
        flown.Metric("clearance.obstacles.smallest.m").ShouldBe(5, 0.3);
        flown.Metric("separation.smallest.m").ShouldBeGreaterThan(5);
        flown.Troubles.ShouldBeEmpty();
    }

    [Fact]
    public void The_report_warns_of_a_change_that_is_not_over_at_the_gap() =>
        SomeFlight.Of(FlownMission.Text(Gap), "mission.legs[0].waypoints=[[160, 0, 20]]").Briefing!().Lines
            .ShouldContain(line => line.Contains("a drone of leg 2 has to leave") && line.Contains("still changing"));

    [Fact]
    public void A_leg_that_cannot_fly_on_says_why() =>
        SomeFlight.RemarksOn(FlownMission.Text(Gap.Replace("hold: 0s", "flyThrough: true")))
            .ShouldContain(note => note.Contains("no effect on leg 3, since its drones fly no formation next"));

    [Fact]
    public void A_patrol_waits_on_the_ground_for_its_departure_and_flies_its_rounds()
    {
        var flown = FlownMission.Of("""
            drones: { count: 1 }
            formations: { one: { shape: column } }
            mission:
              at: [0, 0, 10]
              legs: [{ formation: one, departure: 100s, repeat: 3, waypoints: [[40, 0, 10], [0, 0, 10]] }]
            """);

        flown.Samples.Where(s => s.Seconds < 60).ShouldAllBe(s => s.Event.Position.Z == 0);
        flown.Samples.First(s => s.Event.Position.X > 0.5).Seconds.ShouldBeInRange(100, 101);
        Vec3[] track = [.. flown.Samples.Select(s => s.Event.Position)];
        track.Zip(track.Skip(1)).Count(step => step.First.X < 38 && step.Second.X >= 38).ShouldBe(3);
    }

    [Theory]
    [InlineData("obstacles=[]")]
    [InlineData("obstacles=[{ name: mast, cylinder: [150, 0, 40], radius: 3m, height: 90m }]")]
    [InlineData("fence.keepOut=[[[90, -5], [120, -5], [120, 5], [90, 5]]]")]
    public void A_leg_keeps_its_height_above_a_hill_also_on_a_detour(string hazard)
    {
        var flown = FlownMission.Of(
            """
            drones: { count: 1 }
            formations: { one: { shape: column } }
            mission:
              at: [0, 0, 20]
              ground: [[50, 0, 0], [150, 0, 40], [250, 0, 0]]
              legs: [{ formation: one, followGround: true, waypoints: [[250, 0, 20]] }]
            """,
            hazard);

        flown.Samples.Select(s => s.Event.Position).Where(at => at.X > 20)
            .ShouldAllBe(at => Math.Abs(at.Z - Math.Max(0, 40 - (0.4 * Math.Abs(at.X - 150))) - 20) < 2.5);
        flown.Metric("formation.error.largest.m").ShouldBeLessThan(2);
    }

    [Theory]
    [InlineData("[[121, 0, 0], [151.5, 0, 40], [182, 0, 0], [250, 0, 0]]")]
    [InlineData("[[100, 0, 0], [120, 0, 40], [200, 0, 40], [220, 0, 0], [250, 0, 0]]")]
    public void A_leg_cuts_into_no_crest_or_edge(string ground) => FlownMission.Of($$"""
        drones: { count: 1 }
        formations: { one: { shape: column } }
        mission:
          at: [0, 0, 20]
          ground: {{ground}}
          legs: [{ formation: one, followGround: true, waypoints: [[250, 0, 20]] }]
        """).Metric("clearance.ground.smallest.m").ShouldBe(20, 0.6);

    [Fact]
    public void A_spare_waits_for_a_slot_in_which_a_drone_hovers_until_its_restart()
    {
        var flown = FlownMission.Of("""
            drones: { count: 3, slots: 2 }
            formations: { pair: { shape: line } }
            mission: { at: [30, 0, 20], legs: [{ formation: pair, hold: 20s }] }
            faults: [{ at: 15s, crash: drone-02, repair: 60s }]
            """);

        flown.Of<SlotMissed>().ShouldBeEmpty();
        flown.Of<LegEnded>().Single().Seconds.ShouldBeInRange(75, 105);
    }

    [Theory]
    [InlineData(true, 0.99, 1)]
    [InlineData(false, 0.5, 0.8)]
    public void A_search_sees_a_ridge_whole_only_if_it_follows_the_ground(bool follows, double least, double most) =>
        FlownMission.Of(
            """
            drones: { count: 2, start: { at: [-30, 0, 0] } }
            mission: { ground: [[0, 0, 0], [100, 0, 24], [200, 0, 0]], legs: [{ land: here }] }
            search: { area: [[0, -30], [200, -30], [200, 30], [0, 30]], swath: 24m, height: 30m }
            """,
            $"search.followGround={(follows ? "true" : "false")}")
            .Metric("search.coverage").ShouldBeInRange(least, most);

    [Fact]
    public void A_search_keeps_its_height_also_on_the_ways_to_its_strips_and_home() => FlownMission.Of("""
        drones: { count: 3 }
        mission: { ground: [[0, 50, 0], [0, 150, 50], [0, 250, 10]], legs: [{ land: home }] }
        search: { area: [[-60, 40], [60, 40], [60, 250], [-60, 250]], swath: 20m, height: 30m }
        """).Metric("clearance.ground.smallest.m").ShouldBeGreaterThan(22);

    [Fact]
    public void Without_GPS_a_drone_drifts_and_then_finds_back()
    {
        var flown = FlownMission.Of("""
            drones: { count: 1 }
            formations: { one: { shape: column } }
            mission: { at: [0, 0, 10], legs: [{ formation: one, hold: 50s }] }
            faults: [{ at: 10s, gps: drone-01, for: 20s, drift: 0.3m/s }]
            """);

        double OffAt(double seconds) =>
            flown.Samples.First(s => s.Seconds >= seconds).Event.Position.DistanceTo(new Vec3(0, 0, 10));
        OffAt(30).ShouldBe(6, 0.6);
        OffAt(45).ShouldBeLessThan(0.2);
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(1000, false)]
    public void In_a_large_fleet_a_spare_gets_the_slot_of_a_liar(int factor, bool hasSlot) => FlownMission.Of($$"""
        drones: { count: 18, slots: 15 }
        formations: { grid: { shape: grid } }
        mission: { at: [40, 0, 20], legs: [{ formation: grid }] }
        faults: [{ at: 0s, lie: drone-03, factor: {{factor}} }]
        """).Samples.Any(s => s.Drone == 2 && s.Event.Slot >= 0).ShouldBe(hasSlot);

    [Fact]
    public void A_lost_drone_that_settles_on_a_roof_does_not_count_for_the_clearance() => FlownMission.Of("""
        drones: { count: 2, start: { at: [-30, 0, 0] } }
        obstacles: [{ name: hall, box: [-10, -20, 0], to: [10, 20, 10] }]
        formations: { line: { shape: line } }
        mission: { at: [0, 0, 20], legs: [{ formation: line, hold: 30s }] }
        faults: [{ at: 18s, crash: drone-02, permanent: true }]
        """).Metric("clearance.obstacles.smallest.m").ShouldBeGreaterThan(2.9);
}
