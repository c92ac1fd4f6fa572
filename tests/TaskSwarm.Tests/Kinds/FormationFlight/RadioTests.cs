using Shouldly;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.World;
using Xunit;

namespace TaskSwarm.Tests.Kinds.FormationFlight;

/// <summary>Drones know of each other what their radios and sensors report.</summary>
public sealed class RadioTests
{
    /// <summary>Two drones of a flock, so near that each repels the other as soon as it knows of it.</summary>
    private const string Pair = """
        drones: { start: { pads: [[0, 0, 50], [10, 0, 50]] } }
        control: { law: flocking, tick: 100ms, sample: 100ms, separation: 0m }
        flock: { arena: 0m, speed: 0.1m/s }
        """;

    /// <summary>The first of a column stops in the way of the second.</summary>
    private const string Column = """
        drones: { start: { pads: [[0, 0, 20], [-8, 0, 20]] } }
        control: { tick: 100ms }
        allocation: { missedHeartbeats: 20 }
        formations: { file: { shape: column, spacing: 8m } }
        mission: { at: [0, 0, 20], legs: [{ formation: file, waypoints: [[100, 0, 20]], speed: 4m/s }] }
        faults: [{ at: 10s, crash: drone-01, repair: 10s }]
        """;

    private const string Vee = """
        drones: { count: 3, start: { at: [0, 0, 20] } }
        control: { law: leader-follower, tick: 100ms }
        formations: { vee: { shape: vee, spacing: 8m } }
        mission: { at: [0, 0, 20], legs: [{ formation: vee, waypoints: [[100, 0, 20]] }, { land: here }] }
        """;

    private const string DeafDrones = "network.links=[{ from: \"drone-*\", to: \"drone-*\", loss: 100% }]";

    [Theory]
    [InlineData("network.loss=100%")]
    [InlineData("network.range=9m")]
    [InlineData("network.links=[{ from: drone-02, to: drone-01, oneWay: true, loss: 100% }]")]
    [InlineData("faults=[{ at: 0s, cut: { between: drone-02 } }]")]
    [InlineData("faults=[{ at: 0s, silence: drone-02 }]")]
    public void A_drone_that_hears_nobody_flies_as_if_it_were_alone(string deafness)
    {
        Vec3[] alone = TrackInPair("drones.start.pads=[[0, 0, 50]]");

        TrackInPair(deafness).ShouldBe(alone);
        TrackInPair().ShouldNotBe(alone);
    }

    [Fact]
    public void A_silent_drone_still_hears_the_others() =>
        TrackInPair("faults=[{ at: 0s, silence: drone-01 }]")[^1].X.ShouldBeLessThan(-5);

    [Theory]
    [InlineData("drones.sensor=15m", true)]
    [InlineData("drones.sensor=9m", false)]
    [InlineData("sensing=exact", true)]
    public void Without_radio_a_drone_is_repelled_only_by_what_it_senses(string setting, bool isRepelled) =>
        (TrackInPair("network.loss=100%", setting)[^1].X < -2).ShouldBe(isRepelled);

    /// <summary>The tick at 2 s is the first after the cut. What it broadcasts is a tick old with a delay of 100 ms,
    /// and takes four more with 500 ms. The listener has moved a tick later.</summary>
    [Theory]
    [InlineData("100ms", 21)]
    [InlineData("500ms", 25)]
    public void A_position_takes_the_latency_of_its_link_however_short_the_tick(string latency, int firstTick)
    {
        Vec3[] deaf = TrackInPair("network.loss=100%");
        Vec3[] late = TrackInPair($"network.latency={latency}", "faults=[{ at: 0s, for: 2s, silence: drone-02 }]");

        (1 + deaf.Zip(late).TakeWhile(pair => pair.First == pair.Second).Count()).ShouldBe(firstTick);
    }

    [Fact]
    public void A_formation_is_flown_with_a_latency_of_five_ticks()
    {
        var flown = FlownMission.Of(
            Vee, "control.law=virtual-structure", "network.latency=500ms", "allocation.replyWithin=2s");

        flown.Result.EndReason.ShouldBe("the mission is flown");
        flown.Troubles.ShouldBeEmpty();
        flown.Result.Audit!.Findings.ShouldBeEmpty();
    }

    /// <summary>The ways of twelve drones from their pads to their slots cross.</summary>
    [Fact]
    public void Drones_that_hear_each_other_half_a_second_late_keep_apart() =>
        FlownMission.Of(SomeFlight.Shipped(
            "v-formation", "network.latency=500ms", "allocation.replyWithin=2s", "duration=15s"))
            .SmallestDistance().ShouldBeGreaterThan(0.95 * 3);

    [Theory]
    [InlineData]
    [InlineData("network.loss=30%")]
    [InlineData(DeafDrones)]
    [InlineData(DeafDrones, "drones.sensor=15m")]
    public void A_drone_whose_computer_is_down_is_avoided_by_those_who_hear_it_sense_it_or_are_told_of_it(
        params string[] settings) =>
        FlownMission.Of(Column, ["duration=20s", .. settings]).Of<DronesCollided>().ShouldBeEmpty();

    [Theory]
    [InlineData(DeafDrones)]
    [InlineData(
        "faults=[{ at: 12s, cut: { between: drone-01, and: [drone-02, drone-03] } }, "
        + "{ at: 12s, cut: { between: drone-02, and: drone-03 } }]")]
    public void Followers_that_do_not_hear_their_leader_are_named(string deafness)
    {
        var flown = FlownMission.Of(Vee, deafness);

        int leader = flown.Of<LeadershipTaken>().First().Drone;
        IEnumerable<string> followers = Enumerable.Range(0, 3).Except([leader]).Select(i => FlightPlan.NameOf(i, 3));
        flown.Troubles.ShouldContain(
            $"{string.Join(", ", followers)} did not hear the leader and flew by the plan instead");
        flown.Metric("formation.fallbacks").ShouldBe(2);
    }

    [Fact]
    public void The_successor_of_a_lost_leader_is_not_named()
    {
        string leader = FlightPlan.NameOf(FlownMission.Of(Vee, "duration=5s").Of<LeadershipTaken>().First().Drone, 3);

        var flown = FlownMission.Of(Vee, $"faults=[{{ at: 12s, crash: {leader}, permanent: true }}]");

        flown.Of<LeadershipTaken>().Count().ShouldBe(2);
        flown.Metric("formation.fallbacks").ShouldBe(0);
    }

    [Fact]
    public void Drones_that_hear_no_neighbour_to_agree_with_are_named() =>
        FlownMission.Of(Vee, DeafDrones, "control.law=consensus", "duration=20s").Troubles
            .ShouldContain("drone-01, drone-02, drone-03 heard no neighbour and flew by the plan instead");

    [Fact]
    public void The_summary_names_exact_sensing_as_an_ideal()
    {
        static IReadOnlyList<string> AdviceWith(string sensing) =>
            FlownMission.Of(Pair, "duration=1s", "sensing=" + sensing).Result.Reader<IAdviceSource>()!.Advice;

        AdviceWith("exact").ShouldHaveSingleItem().ShouldStartWith("sensing: exact is an ideal");
        AdviceWith("noisy").ShouldBeEmpty();
    }

    [Fact]
    public void The_station_cannot_tell_a_lost_drone_from_one_that_it_does_not_hear()
    {
        static double EndWith(string fault)
        {
            var flown = FlownMission.Of(Vee, "control.law=virtual-structure", $"faults=[{{ at: 25s, {fault} }}]");
            flown.Result.Ledger.Tasks.Last(task => task.Name.EndsWith("drone-03", StringComparison.Ordinal))
                .State.ShouldBe(TaskState.Cancelled);
            return flown.Of<TaskCancelled>().Last().Seconds;
        }

        EndWith("crash: drone-03, permanent: true, then: fall").ShouldBe(EndWith("silence: drone-03"));
    }

    [Fact]
    public void The_flown_part_of_an_unfinished_strip_counts_as_covered()
    {
        var flown = FlownMission.Of("""
            drones: { start: { pads: [[0, 10, 20]] } }
            control: { tick: 100ms }
            search: { area: [[0, 0], [200, 0], [200, 20], [0, 20]], swath: 20m, overlap: 0%, height: 20m }
            """, "duration=15s");

        flown.LastPlaceOf(0).X.ShouldBeInRange(40, 160);
        double halfDisc = Math.PI * 10 * 10 / 2;
        flown.Metric("search.coverage").ShouldBe(((flown.LastPlaceOf(0).X * 20) + halfDisc) / (200 * 20), 0.003);
    }

    /// <summary>The places of the first drone after each tick.</summary>
    private static Vec3[] TrackInPair(params string[] settings) =>
    [
        .. FlownMission.Of(Pair, ["duration=5s", .. settings]).Samples
            .Where(sample => sample.Drone == 0).Select(sample => sample.Event.Position),
    ];
}
