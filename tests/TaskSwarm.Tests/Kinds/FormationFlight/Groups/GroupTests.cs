using Shouldly;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;
using Xunit;

namespace TaskSwarm.Tests.Kinds.FormationFlight.Groups;

public sealed class GroupTests
{
    private const string Apart = """
        { group: a, formation: f, at: [0, 20, 10], waypoints: [[30, 20, 10]] },
        { group: b, formation: f, at: [0, -20, 10], waypoints: [[60, -20, 10]] }
        """;

    [Fact]
    public void Groups_fly_at_the_same_time_and_each_to_its_own_end()
    {
        var flown = FlownMission.Of(Mission(Apart));

        flown.Troubles.ShouldBeEmpty();
        flown.Of<LegBegan>().Select(leg => leg.Seconds).ShouldBe([0.5, 0.5]);
        PlacesOf(flown, 0, 1).ShouldBe([new Vec3(30, 20, 10), new Vec3(22, 20, 10)], ignoreOrder: true);
        PlacesOf(flown, 2, 3).ShouldBe([new Vec3(60, -20, 10), new Vec3(52, -20, 10)], ignoreOrder: true);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_leg_of_all_drones_begins_when_the_last_group_is_done()
    {
        var flown = FlownMission.Of(Mission($"{Apart}, {{ formation: f, at: [40, 0, 10] }}"));

        flown.Of<LegBegan>().Last().Seconds.ShouldBe(flown.Of<LegEnded>().ElementAt(1).Seconds + 0.75, tolerance: 0.5);
        PlacesOf(flown, 0, 1, 2, 3).Select(place => place.X).ShouldBe([40, 32, 24, 16], ignoreOrder: true);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_group_that_is_done_lands_without_waiting_for_the_others()
    {
        var flown = FlownMission.Of(Mission($"{Apart}, {{ land: home }}"), "mission.legs[1].hold=30s");

        flown.Result.EndReason.ShouldBe("the mission is flown");
        flown.Of<DroneLanded>().Where(landing => landing.Drone < 2).Max(landing => landing.Seconds)
            .ShouldBeLessThan(flown.Of<LegBegan>().Last().Seconds);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Groups_that_split_along_one_line_form_up_clear_of_each_other()
    {
        string text = FlownMission.Text(Mission("""
            { formation: f },
            { group: a, formation: f, waypoints: [[40, 0, 10]] }, { group: b, formation: f, waypoints: [[80, 0, 10]] }
            """));

        var flown = FlownMission.Of(SomeFlight.Of(text));

        flown.Troubles.ShouldBeEmpty();
        flown.Of<LegBegan>().Skip(1).DistinctBy(leg => leg.Seconds).ShouldHaveSingleItem();
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Legs_that_end_in_one_place_are_flown_one_after_the_other_as_the_report_warns()
    {
        Simulation simulation = SomeFlight.Of(FlownMission.Text(Mission("""
            { group: a, formation: f, at: [0, 20, 10], waypoints: [[30, 0, 10]] },
            { group: b, formation: f, at: [0, -20, 10], waypoints: [[30, 0, 10]] }
            """)));

        var flown = FlownMission.Of(simulation);

        simulation.Briefing!().Lines.ElementAt(1).ShouldContain("legs 1 and 2 begin or end in the same place");
        flown.Troubles.ShouldBeEmpty();
        flown.Of<LegBegan>().Last().Seconds.ShouldBeGreaterThan(flown.Of<LegEnded>().First().Seconds);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_group_that_is_lost_is_given_up_and_the_others_fly_on()
    {
        var flown = FlownMission.Of(
            Mission($"{Apart}, {{ formation: f, at: [40, 0, 10] }}"),
            "faults[]={at: 5s, crash: drone-01, permanent: true}",
            "faults[]={at: 5s, crash: drone-02, permanent: true}");

        flown.HasFailed.ShouldBeTrue();
        flown.Troubles.ShouldBe(["group a given up in leg 1: drone lost"]);
        PlacesOf(flown, 2, 3).ShouldBe([new Vec3(40, 0, 10), new Vec3(32, 0, 10)], ignoreOrder: true);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Groups_join_midway_between_their_ends_under_one_leader()
    {
        var flown = FlownMission.Of(Mission($"{Apart}, {{ formation: f }}"), "control.law=leader-follower");

        flown.Troubles.ShouldBeEmpty();
        flown.Of<LeadershipTaken>().Count().ShouldBe(2);
        PlacesOf(flown, 0, 1, 2, 3).ShouldContain(new Vec3(45, 0, 10));
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_group_elects_a_leader_of_its_own_without_any_trouble() => FlownMission
        .Of(Mission($"{{ formation: f }}, {Apart}"), "control.law=leader-follower").Troubles.ShouldBeEmpty();

    [Fact]
    public void A_group_is_not_held_to_the_limits_of_another() => FlownMission.Of(
            Mission("{ group: b, formation: f, waypoints: [[200, 0, 10]], speed: 10m/s }"),
            "drones=[{ count: 2, maxSpeed: 4m/s }, { count: 2 }]")
        .Samples.Where(sample => Math.Abs(sample.Event.Position.X - 100) < 5)
        .ShouldAllBe(sample => sample.Event.Velocity.X > 9.5);

    [Fact]
    public void A_crash_that_escalates_restarts_its_group_alone() => FlownMission.Of(
            Mission(Apart) + "\nsquads: [{ name: b, supervision: { policy: escalate } }]",
            "faults[]={at: 3s, crash: drone-03}", "duration=6s")
        .Of<AgentCrashed>().Select(crash => crash.Drone).Distinct().ShouldBe([2, 3]);

    [Theory]
    [InlineData("{ group: c, formation: f }", "\"c\", which is no group")]
    [InlineData("{ group: a, land: home, at: [0, 0, 9] }", "a leg of its own")]
    public void A_leg_that_cannot_be_flown_is_refused_with_its_cause(string leg, string cause) =>
        SomeFlight.ProblemsOf(FlownMission.Text(Mission(leg))).ShouldHaveSingleItem().ShouldContain(cause);

    [Theory]
    [InlineData("{ group: a, formation: f }", "no leg is for 2 drones")]
    [InlineData("{ formation: f }, { group: a, land: home }", "2 drones will end in the air")]
    [InlineData("{ formation: f }, { group: b, visit: [{ at: [9000, 0, 9] }] }", "point 1 of leg 2 will not be")]
    public void The_report_warns_of_what_a_mission_lacks(string legs, string warning) =>
        SomeFlight.Of(FlownMission.Text(Mission(legs))).Briefing!().Lines.ElementAt(1).ShouldContain(warning);

    private static string Mission(string legs) => $$"""
        drones: { count: 4 }
        control: { tick: 100ms }
        formations: { f: { shape: column, spacing: 8m } }
        mission:
          at: [10, 0, 10]
          groups: [{ name: a, drones: [drone-01, drone-02] }, { name: b, drones: [drone-03, drone-04] }]
          legs: [{{legs.ReplaceLineEndings(" ")}}]
        """;

    /// <summary>Where some drones end, to a metre.</summary>
    private static IEnumerable<Vec3> PlacesOf(FlownMission flown, params int[] drones) => drones
        .Select(flown.LastPlaceOf).Select(at => new Vec3(Math.Round(at.X), Math.Round(at.Y) + 0.0, Math.Round(at.Z)));
}
