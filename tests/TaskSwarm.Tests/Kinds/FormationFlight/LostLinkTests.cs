using Shouldly;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.LostLinks;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.World;
using TaskSwarm.Tests.AllKinds;
using Xunit;

namespace TaskSwarm.Tests.Kinds.FormationFlight;

/// <summary>Three drones fly round a corner at a height of 15 m, and land. They set off after about 8 s.</summary>
public sealed class LostLinkTests
{
    [Theory]
    [Trait("Category", "Long")]
    [InlineData("line", "cut: { between: drone-02 }, for: 8s")]
    [InlineData("column", "cut: { between: drone-02 }, for: 24s")]
    [InlineData("column", "silence: drone-01")]
    [InlineData("circle", "cut: { between: [ground, drone-01, drone-02], and: drone-03, oneWay: true }")]
    [InlineData("vee", "cut: { between: ground }, for: 30s")]
    [InlineData("column", "partition: [[ground], [drone-01], [drone-02], [drone-03]], for: 70s")]
    public void A_dropout_costs_neither_the_separation_nor_a_waypoint(string shape, string fault)
    {
        RunResult run = TextRuns.Run(Flight(shape, $"faults: [{{ at: 15s, {fault} }}]"));

        run.Metrics.Values["separation.smallest.m"].ShouldBeGreaterThan(2.85);
        run.EndReason.ShouldBe("the mission is flown");
    }

    /// <summary>The fourth drone still hears the station while it is silent, on a way home that crosses the fifth's.
    /// </summary>
    [Fact]
    public void A_silent_drone_that_then_goes_deaf_keeps_to_the_plane_that_the_others_count_on() => TextRuns.Run("""
        taskswarm: 1
        kind: formation-flight
        name: crossing
        seed: 8
        duration: 80s
        drones: { count: 6, slots: 5, start: { spacing: 8m } }
        formations: { first: { shape: vee, spacing: 10m }, second: { shape: grid, spacing: 9m } }
        mission:
          at: [-1, 1, 23]
          legs:
            - { formation: first, waypoints: [[32, 40, 23], [-24, 5, 23]], speed: 5m/s }
            - { formation: second, waypoints: [[-43, 40, 23]] }
            - { land: home }
        faults: [{ at: 71.509s, silence: drone-04, for: 4s }, { at: 75.329s, cut: { between: drone-04 }, for: 2s }]
        """).Metrics.Values["separation.smallest.m"].ShouldBeGreaterThan(2.85);

    /// <summary>Work at 15 m leaves no layer above the 10 m that a way home keeps from the ground; work at 40 m does.
    /// Layers are 1.1 times the vertical distance of 4.9 m apart, and the second drone has the lower of two.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData(15, 15 + 5.4)]
    [InlineData(40, 40 - (2 * 5.4))]
    public void An_unheard_drone_flies_home_below_the_work_if_there_is_room_and_else_above(int work, double home)
    {
        string text = Flight("line", "faults: [{ at: 24s, cut: { between: drone-02 } }]");

        var flown = FlownMission.Of(TextRuns.Load(text.Replace("15]", $"{work}]", StringComparison.Ordinal)));

        flown.Samples.First(sample => sample.Drone == 1 && sample.Event.Velocity.X < -7).Event.Position.Z
            .ShouldBe(home, 0.5);
    }

    /// <summary>Each of the two searches all strips once it takes the other for lost.</summary>
    [Fact]
    public void Peers_that_have_lost_each_other_search_on_at_different_heights()
    {
        RunResult run = TextRuns.Run("""
            taskswarm: 1
            kind: formation-flight
            name: field
            duration: 5min
            allocation: { initiator: peers }
            drones: { count: 2 }
            search: { area: [[0, 0], [100, 0], [100, 80], [0, 80]], swath: 20m, height: 20m }
            faults: [{ at: 15s, cut: { between: drone-01 } }]
            """);

        run.Metrics.Values["height.highest.m"].ShouldBe(20 + (2 * 4.9), 1);
        run.Metrics.Values["collisions"].ShouldBe(0);
    }

    /// <summary>The heights are 4.9 m apart, above the search at 30 m.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void Thirty_peers_that_have_lost_each_other_have_a_height_each()
    {
        var flown = FlownMission.Of("""
            allocation: { initiator: peers }
            drones: { count: 30 }
            control: { tick: 200ms }
            search: { area: [[40, 0], [340, 0], [340, 200], [40, 200]], swath: 10m }
            faults: [{ at: 25s, silence: "*" }]
            """, "duration=5min", "seed=3");

        flown.Metric("collisions").ShouldBe(0);
        flown.Metric("height.highest.m").ShouldBe(30 + (30 * 4.9), 2);
    }

    [Fact]
    public void A_short_dropout_sends_nobody_for_a_fresh_battery() => TextRuns.Run(Flight(
        "line", "pads: [{ swap: 60s }]\nfaults: [{ at: 15s, cut: { between: drone-02 }, for: 5s }]",
        drones: "count: 3, battery: 8Wh")).Metrics.Values["battery.swaps"].ShouldBe(0);

    [Fact]
    public void A_drone_that_is_back_gets_a_slot_again() =>
        TextRuns.Run(Flight("line", "faults: [{ at: 12s, crash: drone-02, repair: 12s }]")).Ledger.Tasks
            .ShouldContain(task => task.Name.EndsWith("slot-02-2") && task.State == TaskState.Done);

    [Fact]
    public void A_course_waits_for_drones_that_need_a_minute_to_its_start() =>
        TextRuns.Run(Flight("line", "", drones: "count: 3, start: { at: [0, 800, 0] }"))
            .EndReason.ShouldBe("the mission is flown");

    [Theory]
    [InlineData("no height is free", "mission.at=[30, 0, 4]", "fence.ceiling=8m", "mission.legs[0].waypoints=[]")]
    [InlineData("no way home", "mission.ground=[[90, 0, 0], [90, 50, 0], [45, 25, 25]]", "fence.ceiling=20m")]
    [InlineData("they need a drones.reserve of", "drones.battery=3.5Wh", "drones.reserve=10%")]
    public void The_report_warns_where_no_safe_way_out_exists(string warning, params string[] settings) =>
        SomeFlight.Of(Flight("line", ""), settings).Briefing!().Lines.ShouldContain(line => line.Contains(warning));

    [Fact]
    public void The_report_does_not_warn_of_a_low_ceiling_with_room_below_the_work() =>
        TextRuns.Load(Flight("line", "fence: { ceiling: 17m }")).Briefing!().Lines
            .ShouldNotContain(line => line.Contains("warning"));

    /// <summary>The award and a heartbeat take 2.4 s, the wait for that up to 1 s, and the lease is 3 s.</summary>
    [Fact]
    public void A_link_that_is_too_slow_for_a_stated_lease_gets_a_note() =>
        SomeFlight.RemarksOn(
            Flight("line", "network: { latency: 1.2s }\nallocation: { heartbeat: 1s, missedHeartbeats: 3 }"))
            .ShouldContain(note => note.Contains("raise allocation.heartbeat to 2.4s"));

    [Fact]
    public void Two_drones_work_out_one_plane_and_stay_a_separation_apart_behind_it()
    {
        var random = new RandomStream(1, 1);
        var guard = new SeparationParameters(Separation: 3, Downwash: 3, Comfort: 4, FromParked: 3);
        Vec3 Any() => new(random.NextUniform(-9, 9), random.NextUniform(-9, 9), random.NextUniform(-9, 9));
        for (int pair = 0; pair < 200; pair++)
        {
            var one = new Body(Any(), Any());
            var other = new Body(Any(), Any());

            var first = Boundary.Between(one, other, isFirst: true, guard, brakingSeconds: 2);
            var second = Boundary.Between(other, one, isFirst: false, guard, brakingSeconds: 2);

            first.Inward.Dot(second.Inward).ShouldBe(-1, 1e-9);
            (first.Offset + second.Offset).ShouldBe(3, 1e-9);
        }
    }

    private static string Flight(string shape, string more, string drones = "count: 3") => $$"""
        taskswarm: 1
        kind: formation-flight
        name: corner
        duration: 5min
        drones: { {{drones}} }
        formations: { f: { shape: {{shape}} } }
        mission:
          at: [10, 0, 15]
          legs: [{ formation: f, waypoints: [[90, 0, 15], [90, 50, 15]], speed: 5m/s }, { land: home }]
        {{more}}
        """;
}
