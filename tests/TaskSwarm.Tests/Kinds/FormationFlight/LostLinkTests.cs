using Shouldly;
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

    /// <summary>Heights begin above the work, 1.5 separations of about 3.3 m apart.</summary>
    [Fact]
    public void The_second_drone_flies_home_at_the_second_height() =>
        TextRuns.Run(Flight("line", "faults: [{ at: 15s, cut: { between: drone-02 } }]"))
            .Metrics.Values["height.highest.m"].ShouldBe(15 + (2 * 4.9), 1);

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
    [InlineData(20, true)]
    [InlineData(30, false)]
    public void The_report_warns_of_a_ceiling_that_leaves_too_few_heights(int ceiling, bool warns) =>
        TextRuns.Load(Flight("line", $"fence: {{ ceiling: {ceiling}m }}")).Briefing!()
            .Any(line => line.Contains("lost-link height for 1 of 3 drones", StringComparison.Ordinal))
            .ShouldBe(warns);

    [Fact]
    public void Two_drones_work_out_one_plane_and_stay_a_separation_apart_behind_it()
    {
        var random = new RandomStream(1, 1);
        Vec3 Any() => new(random.NextUniform(-9, 9), random.NextUniform(-9, 9), random.NextUniform(-9, 9));
        for (int pair = 0; pair < 200; pair++)
        {
            var one = new Body(Any(), Any());
            var other = new Body(Any(), Any());

            var first = Boundary.Between(one, other, isFirst: true, separation: 3, brakingSeconds: 2);
            var second = Boundary.Between(other, one, isFirst: false, separation: 3, brakingSeconds: 2);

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
