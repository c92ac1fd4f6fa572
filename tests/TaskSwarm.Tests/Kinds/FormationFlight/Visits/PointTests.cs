using Shouldly;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.World;
using Xunit;

namespace TaskSwarm.Tests.Kinds.FormationFlight.Visits;

/// <summary>What a point may ask for, and what happens to it when a drone cannot keep its bid.</summary>
public sealed class PointTests
{
    private const string Peers = "allocation.initiator=peers";

    private const string TwoDrones = """
        drones: [{ start: { pads: [[0, 10, 0]] } }, { skills: [thermal], start: { pads: [[0, -10, 0]] } }]
        control: { tick: 100ms }

        """;

    private const string OneDrone = "drones: { count: 1 }\ncontrol: { tick: 100ms }\n";

    public static TheoryData<string> Allocations =>
    [
        "allocation.strategy=contract-net", "allocation.rule=central", "allocation.strategy=cbba",
        "allocation.strategy=sequential-auction", "allocation.strategy=genetic", Peers,
    ];

    [Theory]
    [MemberData(nameof(Allocations))]
    public void A_point_goes_to_the_drone_with_its_skill_though_another_is_nearer(string allocation) =>
        Fly(TwoDrones, "{ name: roof, at: [0, 40, 10], skills: [thermal] }", allocation).Result.Ledger.Tasks
            .Select(task => (task.Name, task.State, task.Holder.Index)).ShouldBe([("roof", TaskState.Done, 1)]);

    [Theory]
    [MemberData(nameof(Allocations))]
    public void A_point_is_announced_when_it_is_known_and_its_stay_waits_for_its_release(string allocation)
    {
        FlownMission flown = Fly(OneDrone, "{ at: [20, 0, 10], known: 15s, release: 40s, stay: 2s }", allocation);

        flown.Of<TaskAnnounced>().First().Seconds.ShouldBeInRange(15, 15.5);
        flown.Of<TaskCompleted>().Single().Seconds.ShouldBeInRange(42, 44);
    }

    /// <summary>The first point is 300 m away, which takes over 30 s.</summary>
    [Theory]
    [MemberData(nameof(Allocations))]
    public void A_point_whose_deadline_no_drone_can_keep_fails_alone(string allocation) =>
        Fly(OneDrone, "{ at: [300, 0, 10], deadline: 20s }, { at: [20, 0, 10] }", allocation).Result.Ledger.Tasks
            .Select(task => task.State == TaskState.Done).ShouldBe([false, true]);

    [Theory]
    [InlineData("allocation.strategy=contract-net")]
    [InlineData("allocation.strategy=sequential-auction")]
    [InlineData("allocation.strategy=cbba")]
    [InlineData("allocation.strategy=priority")]
    [InlineData(Peers)]
    public void An_urgent_point_is_visited_before_a_nearer_one(string allocation) =>
        Fly(OneDrone, "{ at: [20, 0, 10], stay: 5s }, { at: [60, 0, 10], priority: 1 }", allocation)
            .Of<TaskCompleted>().Select(done => done.Event.Task.Number).ShouldBe([1, 0]);

    /// <summary>The points lie 10 m apart, and 100 m from both drones. One drone flies least, two are done first.
    /// </summary>
    [Theory]
    [InlineData("contract-net", "distance", 1)]
    [InlineData("contract-net", "makespan", 2)]
    [InlineData("mip", "distance", 1)]
    [InlineData("mip", "makespan", 2)]
    public void The_objective_decides_how_many_drones_fly(string strategy, string objective, int drones) => Fly(
            TwoDrones, "{ at: [100, 5, 10], stay: 10s }, { at: [100, -5, 10], stay: 10s }",
            $"allocation={{ strategy: {strategy}, objective: {{ {objective}: 1 }} }}")
        .Result.Ledger.Tasks.Select(task => task.Holder).Distinct().Count().ShouldBe(drones);

    /// <summary>At a tenth of its speed, the first drone would need over 4 min for its side.</summary>
    [Theory]
    [InlineData("allocation.strategy=contract-net")]
    [InlineData("allocation.strategy=cbba")]
    [InlineData(Peers)]
    public void A_drone_that_has_become_slow_gives_its_points_back(string allocation)
    {
        FlownMission flown = Fly(
            TwoDrones, "{ at: [0, 200, 10] }, { at: [0, 300, 10] }, { at: [0, -100, 10] }", allocation,
            "faults[]={at: 8s, slow: drone-01, factor: 0.1}");

        flown.Result.Ledger.Tasks.ShouldAllBe(task => task.State == TaskState.Done && task.EndedAt.Seconds < 100);
    }

    [Fact]
    public void A_point_beyond_the_radio_fails_alone_and_the_next_leg_is_flown() => FlownMission.Of($$"""
        {{TwoDrones}}network: { range: 100m }
        mission: { legs: [{ visit: [{ at: [150, 0, 10] }, { at: [30, 0, 10] }] }, { visit: [{ at: [0, 30, 10] }] }] }
        """).Result.Ledger.Tasks.Select(task => task.State)
        .ShouldBe([TaskState.Failed, TaskState.Done, TaskState.Done]);

    [Theory]
    [InlineData("allocation.strategy=contract-net")]
    [InlineData(Peers)]
    public void A_drone_that_is_down_at_its_start_does_not_hold_up_the_landing(string allocation) => FlownMission.Of(
            TwoDrones + "mission: { legs: [{ visit: [{ at: [30, 0, 10] }] }, { land: home }] }", allocation,
            "faults[]={at: 0s, crash: drone-02, repair: 9min}")
        .Samples.Last().Seconds.ShouldBeLessThan(45);

    [Theory]
    [InlineData("allocation.strategy=contract-net")]
    [InlineData(Peers)]
    public void Points_that_are_too_near_for_two_drones_get_their_whole_stays_one_after_the_other(string allocation)
    {
        FlownMission flown =
            Fly(TwoDrones, "{ at: [30, 0, 10], stay: 15s }, { at: [30, 0, 13], stay: 15s }", allocation);

        int SamplesAt(Vec3 point) => flown.Samples.Count(sample => sample.Event.Position.DistanceTo(point) <= 1.01);
        (0.2 * SamplesAt(new Vec3(30, 0, 10))).ShouldBeGreaterThanOrEqualTo(14.8);
        (0.2 * SamplesAt(new Vec3(30, 0, 13))).ShouldBeGreaterThanOrEqualTo(14.8);
        flown.Result.Audit!.Findings.ShouldBeEmpty();
    }

    [Theory]
    [InlineData("descend", "box: [20, -10, 0], to: [40, 10, 12]")]
    [InlineData("fall", "box: [20, -10, 0], to: [40, 10, 12]")]
    [InlineData("descend", "cylinder: [30, 0, 0], radius: 9m, height: 12m")]
    [InlineData("descend", "sphere: [30, 0, 2], radius: 10m")]
    public void A_lost_drone_ends_on_the_obstacle_below_it(string then, string obstacle)
    {
        FlownMission flown = Fly(
            $"{OneDrone}obstacles: [{{ name: hall, {obstacle} }}]\n", "{ at: [30, 0, 20], stay: 1min }",
            $"faults[]={{at: 30s, crash: drone-01, permanent: true, then: {then}}}");

        flown.LastPlaceOf(0).Z.ShouldBe(12, tolerance: 0.01);
        flown.Of<ObstacleHit>().ShouldBeEmpty();
        flown.Advice.ShouldContain(advice => advice.Contains("on top of hall", StringComparison.Ordinal));
    }

    [Fact]
    public void The_report_gives_the_speed_of_the_fastest_type() => SomeFlight.Of(FlownMission.Text("""
        drones: [{ count: 1, maxSpeed: 3m/s }, { count: 1, maxSpeed: 20m/s }]
        mission: { legs: [{ visit: [{ at: [30, 0, 20] }, { at: [600, 0, 20] }] }] }
        """)).Briefing!().Lines.ShouldContain(line => line.Contains("16 m/s (limit 20 m/s", StringComparison.Ordinal));

    [Theory]
    [InlineData(100, true)]
    [InlineData(160, false)]
    public void The_warning_of_the_range_counts_on_a_group_that_relays(int relay, bool warns) =>
        SomeFlight.RemarksOn(FlownMission.Text($$"""
            drones: { count: 2 }
            network: { range: 200m, hops: 2 }
            formations: { one: { shape: line } }
            mission:
              at: [0, 0, 30]
              groups: [{ name: relay, drones: [drone-01] }, { name: work, drones: [drone-02] }]
              legs:
                - { group: relay, formation: one, at: [{{relay}}, 0, 30], hold: 2min }
                - { group: work, visit: [{ at: [320, 0, 20] }] }
            """)).Any(note => note.Contains("the mission leads", StringComparison.Ordinal)).ShouldBe(warns);

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("contract-net")]
    [InlineData("sequential-auction")]
    [InlineData("cbba")]
    [InlineData("cbaa")]
    [InlineData("pi")]
    public void Peers_share_out_a_visit_on_a_lossy_radio_and_form_up_again_without_a_lost_one(string strategy)
    {
        var flown = FlownMission.Of($$"""
            allocation: { initiator: peers, strategy: {{strategy}} }
            network: { loss: 20%, range: 300m }
            drones: { count: 3 }
            control: { tick: 100ms }
            formations: { f: { shape: column, spacing: 8m } }
            mission:
              at: [10, 0, 15]
              legs:
                - hold: 5s
                  visit: [{ at: [90, 0, 10] }, { at: [0, 90, 10] }, { at: [-90, 0, 10] }, { at: [0, -90, 10] }]
                - { formation: f, waypoints: [[50, 0, 15]] }
            faults: [{ at: 10s, crash: drone-02, permanent: true }]
            """);

        flown.HasFailed.ShouldBeFalse();
        flown.Result.Ledger.Done.ShouldBe(4 + 2);
        ((int[])[0, 2]).Select(drone => Math.Round(flown.LastPlaceOf(drone).X)).ShouldBe([50, 42], ignoreOrder: true);
    }

    /// <summary>8 Wh last for about 1.3 km, so the drone has to stop on the pad, though its battery is full.</summary>
    [Fact]
    public void A_bid_includes_the_stop_on_a_pad_that_is_on_the_way_to_a_far_point()
    {
        FlownMission flown = Fly(
            "drones: { battery: 8Wh, count: 1 }\npads: [{ at: [700, 0, 0], swap: 30s }]\ncontrol: { tick: 100ms }\n",
            "{ at: [1100, 0, 20], stay: 30s }");

        flown.Of<PointsGivenBack>().ShouldBeEmpty();
        flown.Of<TaskCompleted>().Single().Seconds.ShouldBeGreaterThan((1100 / 9.6) + 30 + 30);
    }

    [Fact]
    public void A_pad_at_the_start_does_not_keep_a_drone_from_the_pad_on_its_way() => Fly(
        "drones: { battery: 6Wh, count: 1 }\npads: [{ at: [400, 0, 0], swap: 20s }, { swap: 20s }]\n",
        "{ at: [650, 0, 20], stay: 10s }").Of<PointsGivenBack>().ShouldBeEmpty();

    /// <summary>The point is 100 m away, which takes under 20 s.</summary>
    [Fact]
    public void Peers_do_not_wait_for_one_that_is_lost_on_the_ground() => Fly(
        TwoDrones, "{ at: [100, 0, 20], known: 60s }", Peers, "faults[]={at: 20s, crash: drone-01, permanent: true}")
        .Of<TaskCompleted>().Single().Seconds.ShouldBeLessThan(85);

    [Fact]
    public void A_stay_that_no_battery_lasts_for_fails_with_that_reason() =>
        Fly("drones: { battery: 8Wh, count: 1 }\npads: [{ swap: 30s }]\n", "{ at: [50, 0, 20], stay: 10min }")
            .Of<TaskFailed>().Last().Event.Reason.Text.ShouldBe("its stay is too long for one battery");

    private static FlownMission Fly(string drones, string points, params string[] set) =>
        FlownMission.Of($"{drones}mission: {{ legs: [{{ visit: [{points}] }}] }}", set);
}
