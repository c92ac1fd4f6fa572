using System.Text.RegularExpressions;
using Shouldly;
using TaskSwarm.Actors;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Escorts;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;
using Xunit;

namespace TaskSwarm.Tests.Kinds.FormationFlight.Escorts;

[Trait("Category", "Long")]
public sealed class EscortTests
{
    /// <summary>The boat moves from 20 s to 60 s.</summary>
    private const string Ring = """
        drones: { count: 4 }
        targets: [{ name: boat, at: [0, 0, 0], waypoints: [[160, 0, 0]], speed: 4m/s, release: 20s }]
        formations:
          ring: { shape: custom, offsets: [[20, 0, 0], [0, 20, 0], [-20, 0, 0], [0, -20, 0]] }
          column: { shape: column }
        mission: { legs: [{ formation: ring, follow: boat, offset: [0, 0, 20] }] }
        """;

    private const string Orbit = "mission.legs[0].orbit=40s";
    private const string Departure = "mission.legs[0].departure=40s";

    [Fact]
    public void A_ring_circles_a_boat_at_its_radius_until_the_boat_has_stopped()
    {
        var flown = FlownMission.Of(Ring, Orbit);

        // A slot circles at 2 pi 20 m / 40 s = 3.14 m/s, with the boat's 4 m/s or against them.
        (double Seconds, int Drone, DroneSampled Event)[] underWay = [.. During(flown, 23, 60)];
        underWay.ShouldAllBe(s => Math.Abs(s.Event.Position.DistanceTo(BoatAt(s.Seconds, 20)) - 20) < 0.5);
        underWay.Min(s => s.Event.Velocity.Length).ShouldBe(0.86, 0.3);
        underWay.Max(s => s.Event.Velocity.Length).ShouldBe(7.14, 0.3);

        // The boat has stood for 5 s at 65 s, and the ring takes 3.14 s to brake.
        flown.Of<LegEnded>().Single().Seconds.ShouldBeInRange(67.5, 70.5);
        flown.Troubles.ShouldBeEmpty();
    }

    [Fact]
    public void A_formation_turns_with_the_course_of_its_target()
    {
        var flown = FlownMission.Of(
            Ring, "targets[0].waypoints=[[0, 160, 0]]", "drones.count=1", "mission.legs[0].formation=column",
            "mission.legs[0].offset=[-15, 0, 10]");

        flown.LastPlaceOf(0).DistanceTo(new Vec3(0, 145, 10)).ShouldBeLessThan(1);
    }

    [Theory]
    [InlineData("0.8m/s", "1m", 95)]
    [InlineData("1.5m/s", "2m", 60)]
    public void A_slow_target_is_not_taken_for_standing_because_of_noise(string speed, string noise, double stops)
    {
        var flown = FlownMission.Of(
            Ring, "targets[0].waypoints=[[60, 0, 0]]", $"targets[0].speed={speed}", $"targets[0].noise={noise}");

        flown.Of<LegEnded>().Single().Seconds.ShouldBeInRange(stops, stops + 30);
    }

    [Theory]
    [InlineData("[0, 20, 0]", 20 + (140 / 4.0))]
    [InlineData("[0, 0, 0]", 20 + (160 / 4.0))]
    [InlineData("[20, -15, 0]", 20 + (20 / 4.0))]
    public void A_leg_ends_where_its_target_comes_nearest_to_until(string until, double seconds) => FlownMission.Of(
        Ring, "targets[0].waypoints=[[40, 0, 0], [40, 40, 0], [0, 40, 0], [0, 0, 0]]", $"mission.legs[0].until={until}")
        .Of<LegEnded>().Single().Seconds.ShouldBeInRange(seconds - 1, seconds + 3);

    [Fact]
    public void A_formation_waits_for_its_departure_before_it_follows()
    {
        var flown = FlownMission.Of(Ring, "drones.count=1", "mission.legs[0].formation=column", Departure);

        During(flown, 20, 40).ShouldAllBe(s => s.Event.Position.DistanceTo(new Vec3(0, 0, 20)) < 1);
        During(flown, 55, 60).ShouldAllBe(s => s.Event.Position.DistanceTo(BoatAt(s.Seconds, 20)) < 1);
        flown.Troubles.ShouldBeEmpty();
    }

    [Fact]
    public void The_summary_says_for_how_long_an_orbit_went_on_without_its_drone()
    {
        var flown = FlownMission.Of(
            Ring, "drones.count=1", "targets=[]", "faults=[{ at: 30s, crash: drone-01, repair: 30s }]",
            "mission.legs=[{ formation: column, at: [50, 0, 20], offset: [0, -15, 0], orbit: 20s, repeat: 4 }]");

        // It is down for 30 s, and then at most a diameter from its slot.
        flown.Troubles.ShouldContain(trouble => Regex.IsMatch(trouble, "^leg 1 went on without a drone for 3\\d s"));
    }

    [Fact]
    public void A_target_without_heights_moves_over_a_hill_and_its_escort_with_it() => FlownMission.Of(
        Ring, "mission.ground=[[20, 0, 0], [80, 0, 30], [140, 0, 0]]", "drones.count=1",
        "mission.legs[0].formation=column").Metric("clearance.ground.smallest.m").ShouldBe(20, 2);

    [Fact]
    public void A_drone_circles_a_fixed_point_as_often_as_asked()
    {
        var flown = FlownMission.Of(
            Ring, "drones.count=1", "targets=[]",
            "mission.legs=[{ formation: column, at: [50, 0, 20], offset: [0, -15, 0], orbit: 20s, repeat: 2 }]");

        double ready = flown.Of<FormationReady>().Single().Seconds;
        Vec3[] arms = [.. During(flown, ready, 999).Select(s => s.Event.Position - new Vec3(50, 0, 20))];
        arms.ShouldAllBe(arm => Math.Abs(arm.Length - 15) < 1);
        double turned = arms.Zip(arms.Skip(1), (a, b) => Math.Atan2(a.Cross(b).Z, a.Dot(b))).Sum();
        (turned / (2 * Math.PI)).ShouldBe(2, 0.02);
    }

    /// <summary>The ground rises by 0.3 m a metre, so it is 36 m high under the far side of the circle.</summary>
    [Fact]
    public void The_report_gives_the_clearance_of_an_orbit_on_a_slope() => SomeFlight.Of(
        FlownMission.Text(Ring), "drones.count=1", "targets=[]", "mission.ground=[[200, 0, 60]]",
        "mission.legs=[{ formation: column, at: [80, 0, 38], offset: [0, -40, 0], orbit: 60s }]")
        .Briefing!().Lines.ShouldContain(line => line.EndsWith("least clearance 2 m"));

    [Fact]
    public void Drones_that_all_lose_their_target_hold_and_the_summary_says_so()
    {
        // The slots are 28.3 m from the boat, which outruns drones of 12 m/s within seconds.
        var flown = FlownMission.Of(
            Ring, "targets[0].speed=30m/s", "targets[0].range=35m", "targets[0].waypoints=[[3000, 0, 0]]");

        double lost = flown.Of<TargetLost>().Single().Seconds;
        lost.ShouldBeInRange(22, 27);
        During(flown, lost + 20, 999).ShouldAllBe(s => s.Event.Velocity.Length < 0.3);
        flown.Of<TargetGivenUp>().Single().Seconds.ShouldBe(lost + 57.5, 0.6);
        flown.Troubles[0].ShouldStartWith("all drones lost boat at 2");
        flown.HasFailed.ShouldBeTrue();

        // The drones stay within 150 m of the start, and the boat goes on for a minute.
        flown.Metric("formation.error.largest.m").ShouldBeInRange(1650, 2000);
    }

    [Theory]
    [InlineData("5s", "", true)]
    [InlineData("5s", "140,160,0,0\n", true)]
    [InlineData("30s", "", false)]
    public void The_report_foresees_that_a_halt_on_the_way_ends_the_escort(string hold, string back, bool warns)
    {
        string track = Path.Combine(Path.GetTempPath(), Path.GetRandomFileName() + ".csv");
        File.WriteAllText(track, "time_s,x,y,z\n0,0,0,0\n40,160,0,0\n60,160,0,0\n100,320,0,0\n" + back);
        Simulation escort = SomeFlight.Of(
            FlownMission.Text(Ring), $"targets=[{{ name: boat, track: '{track}', release: 20s }}]",
            $"mission.legs[0].hold={hold}");
        File.Delete(track);

        escort.Briefing!().Lines.Any(line => line.Contains("will end at 65 s, since boat stands")).ShouldBe(warns);
    }

    [Fact]
    public void A_spare_takes_the_slot_of_a_lost_drone_while_the_boat_moves()
    {
        var flown = FlownMission.Of(
            Ring, Orbit, "drones={ count: 5, slots: 4 }", "faults=[{ at: 30s, crash: drone-02, permanent: true }]");

        (double Seconds, int Drone, DroneSampled Event)[] ring =
            [.. During(flown, 50, 50).Where(s => s.Event.Slot >= 0)];
        ring.Length.ShouldBe(4);
        ring.ShouldAllBe(s => Math.Abs(s.Event.Position.DistanceTo(BoatAt(50, 20)) - 20) < 0.5);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_drone_that_cannot_see_the_target_follows_its_turn_only_by_radio(bool isCutOff)
    {
        // The second slot is 60 m from the boat, beyond the range. The boat goes on or turns north at 40 s.
        Vec3[] TrackOf(string goal)
        {
            var flown = FlownMission.Of(
                Ring, "duration=48s", "drones={ start: { pads: [[0, 0, 0], [-60, 0, 0]] } }", "targets[0].range=30m",
                "formations.ring.offsets=[[0, 0, 0], [-60, 0, 0]]", "mission.legs[0].heading=[1, 0]",
                $"targets[0].waypoints=[[80, 0, 0], {goal}]",
                isCutOff ? "faults=[{ at: 39s, cut: { between: drone-02 } }]" : "faults=[]");
            return [.. flown.Samples.Where(s => s.Drone == 1).Select(s => s.Event.Position)];
        }

        (Vec3[] straight, Vec3[] turned) = (TrackOf("[160, 0, 0]"), TrackOf("[80, 80, 0]"));

        if (isCutOff)
        {
            turned.ShouldBe(straight);
            return;
        }

        turned[..200].ShouldBe(straight[..200]);
        turned[^1].DistanceTo(new Vec3(20, 32, 20)).ShouldBeLessThan(1);
    }

    [Fact]
    public void An_escort_has_one_digest_on_any_number_of_threads()
    {
        Simulation escort = SomeFlight.Shipped("escort", "duration=60s", "faults=[]");

        ActorHost.Run(new RunCore(escort, 3), new ActorHostOptions { Workers = 2 }).Digest
            .ShouldBe(SequentialHost.Run(escort).Digest);
    }

    [Theory]
    [InlineData("needs 13.1 m/s to keep up with boat after [0, 0] (limit 12 m/s)", "targets[0].speed=10m/s", Orbit)]
    [InlineData("are 28 m or more from boat", "targets[0].range=25m")]
    [InlineData("will not see boat", "targets[0].at=[160, 900, 0]", "mission.legs[0].at=[-50, 0, 20]")]
    [InlineData("will not see boat", "targets[0].range=50m", Departure)]
    [InlineData("will not end, since boat does not pass", "mission.legs[0].until=[-50, 0, 0]")]
    [InlineData("too near to pier", "obstacles=[{ name: pier, box: [90, 15, 0], to: [95, 25, 30] }]")]
    [InlineData("drone-02 will drift by up to 6 m", "faults=[{ at: 30s, gps: drone-02, for: 30s }]")]
    public void The_report_foresees_what_will_go_wrong(string warning, params string[] set) =>
        SomeFlight.Of(FlownMission.Text(Ring), set).Briefing!().Lines
            .ShouldContain(line => line.Contains("warning") && line.Contains(warning));

    [Theory]
    [InlineData("follow: boat", "follow: bot", "which is no target")]
    [InlineData("follow: boat", "follow: boat, waypoints: [[9, 9, 9]]", "a leg of its own for a course")]
    [InlineData("20] }] }", "20] }, { formation: column }] }", "cannot know where the target will have led them")]
    public void A_leg_that_cannot_be_flown_is_refused(string right, string wrong, string problem) =>
        SomeFlight.ProblemsOf(FlownMission.Text(Ring.Replace(right, wrong))).ShouldHaveSingleItem()
            .ShouldContain(problem);

    private static Vec3 BoatAt(double seconds, double height) => new(4 * (seconds - 20), 0, height);

    private static IEnumerable<(double Seconds, int Drone, DroneSampled Event)> During(
        FlownMission flown, double from, double until) =>
        flown.Samples.Where(sample => sample.Seconds >= from && sample.Seconds <= until);
}
