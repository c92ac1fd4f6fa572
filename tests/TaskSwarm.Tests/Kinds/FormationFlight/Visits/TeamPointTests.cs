using Shouldly;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.World;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.FormationFlight.Visits;

[Trait("Category", "Long")]
public sealed class TeamPointTests
{
    private const string Joint = """
        drones: [{ count: 1, skills: [camera] }, { count: 1, maxSpeed: 5m/s, skills: [lamp] }]
        control: { tick: 100ms }
        mission:
          legs:
            - visit:
                - at: [100, 0, 20]
                  stay: 10s
                  team: [{ skills: [camera], offset: [0, -4, 0] }, { skills: [lamp], offset: [0, 4, 0] }]
        """;

    [Theory]
    [InlineData("allocation.strategy=contract-net")]
    [InlineData("allocation.strategy=mip")]
    public void The_stay_begins_when_the_slower_member_is_there(string strategy)
    {
        var flown = FlownMission.Of(Joint, strategy);

        // The lamp cruises 102 m at 4 m/s.
        flown.Of<TaskStarted>().ShouldAllBe(start => start.Seconds > 25.5 && start.Seconds < 30);
        SecondsTogether(flown).ShouldBeInRange(10, 12);
        flown.Of<TaskCompleted>().Count().ShouldBe(2);
    }

    /// <summary>A coalition is the team whose last member is ready first. The first two drones can always form one.
    /// </summary>
    [Fact]
    public void The_team_is_the_one_that_can_be_complete_first() => LawCases.ForSeeds(30, seed =>
    {
        var random = new RandomStream((ulong)seed, "team", "drones");
        (int Speed, bool HasCamera, bool HasLamp)[] drones =
        [
            .. Enumerable.Range(0, 2 + random.NextInt(4)).Select(drone =>
                (4 + random.NextInt(11), drone == 0 || random.NextInt(2) == 0, drone == 1 || random.NextInt(2) == 0)),
        ];
        int pace = (
            from camera in drones.Index()
            from lamp in drones.Index()
            where camera.Index != lamp.Index && camera.Item.HasCamera && lamp.Item.HasLamp
            select Math.Min(camera.Item.Speed, lamp.Item.Speed)).Max();
        IEnumerable<string> types = drones.Select(drone => Invariant($"{{ count: 1, maxSpeed: {drone.Speed}m/s, ")
            + $"skills: [fly{(drone.HasCamera ? ", camera" : "")}{(drone.HasLamp ? ", lamp" : "")}] }}");

        var flown = FlownMission.Of(
            Joint, $"drones=[{string.Join(", ", types)}]", "mission.legs[0].visit[0].at=[400, 0, 20]");

        // Drones cruise at 80 % of their top speed, and need some seconds to take off and to brake.
        flown.Of<TaskStarted>().Max(start => start.Seconds).ShouldBe((400 / (0.8 * pace)) + 3, tolerance: 5);
    });

    [Fact]
    public void The_only_drone_with_a_lamp_leaves_the_camera_to_another() => SecondsTogether(FlownMission.Of(
        Joint, "drones=[{ count: 1, skills: [camera, lamp] }, { count: 1, maxSpeed: 5m/s, skills: [camera] }]",
        "allocation.rule=plain")).ShouldBeInRange(10, 12);

    /// <summary>The slow drone has only a camera, so the second must move over to the lamp.</summary>
    [Fact]
    public void Members_change_places_soon_after_the_only_other_lamp_is_lost() => FlownMission.Of(
        Joint, "drones=[{ count: 1, maxSpeed: 5m/s, skills: [camera] }, { count: 2, skills: [camera, lamp] }]",
        "faults=[{ at: 10s, crash: drone-03, permanent: true }]", "duration=2min")
        .Of<TaskCompleted>().Count().ShouldBe(2);

    [Fact]
    public void The_stay_begins_anew_with_the_successor_of_a_lost_member()
    {
        var flown = FlownMission.Of(
            Joint, "drones=[{ count: 1, skills: [camera] }, { count: 2, skills: [lamp] }]",
            "faults=[{ at: 18s, crash: drone-02, permanent: true }, { at: 0s, lie: drone-03, factor: 9, for: 9s }]");

        double joined = flown.Of<TaskStarted>().Single(start => start.Drone == 2).Seconds;
        flown.Of<TaskCompleted>().Select(done => done.Seconds - joined).ShouldAllBe(stay => stay >= 10 && stay < 12);
        flown.Of<TaskCompleted>().Count().ShouldBe(2);
    }

    [Fact]
    public void All_members_leave_together_although_one_is_pushed_about_by_its_GPS()
    {
        // When its fixes are back, the lamp's estimate moves by 1 m/s for 12 s, and the drone lags behind it.
        var flown = FlownMission.Of(
            Joint, "mission.legs[0].visit[0].stay=40s", "faults=[{ at: 30s, gps: drone-02, for: 24s, drift: 0.5m/s }]");

        double[] ends = [.. flown.Of<TaskCompleted>().Select(done => done.Seconds)];
        ends.Length.ShouldBe(2);
        ends[1].ShouldBe(ends[0], 0.2);
    }

    [Fact]
    public void A_drone_that_waits_for_its_team_has_not_fallen_behind()
    {
        var flown = FlownMission.Of(
            Joint, "drones[1].maxSpeed=1.5m/s", "duration=4min",
            "mission.legs[0].visit=[{ at: [100, 0, 20], team: [{ skills: [camera] }, { skills: [lamp] }] }, "
                + "{ at: [160, 0, 20], skills: [camera] }]");

        flown.Of<PointsGivenBack>().ShouldBeEmpty();
        flown.Of<TaskCompleted>().Count().ShouldBe(3);
    }

    [Fact]
    public void One_drone_with_both_skills_is_no_team()
    {
        string alone = "drones=[{ count: 1, skills: [camera, lamp] }]";

        var flown = FlownMission.Of(Joint, alone);

        flown.Of<TaskFailed>().Select(failed => failed.Event.Task).Distinct().Count().ShouldBe(2);
        flown.Result.Metrics.At.Seconds.ShouldBeLessThan(20);
    }

    [Fact]
    public void Two_drones_that_need_each_other_at_six_points_never_wait_in_a_circle() =>
        LawCases.ForSeeds(12, seed =>
        {
            var random = new RandomStream((ulong)seed, "teams", "test");
            IEnumerable<string> points = Enumerable.Range(0, 6).OrderBy(_ => random.NextInt(99))
                .Select(place => $"{{ at: [{20 * place}, {random.NextInt(40)}, 10], team: [{{}}, {{}}] }}");
            string visit = $"mission.legs[0].visit=[{string.Join(", ", points)}]";

            FlownMission.Of(Joint, visit, "duration=6min").Of<TaskCompleted>().Count().ShouldBe(12, visit);
        });

    private static double SecondsTogether(FlownMission flown) => 0.2 * flown.Samples.GroupBy(s => s.Seconds).Count(
        instant => instant.Count(s => s.Event.Position.DistanceTo(new Vec3(100, -4, 20)) <= 1
            || s.Event.Position.DistanceTo(new Vec3(100, 4, 20)) <= 1) == 2);
}
