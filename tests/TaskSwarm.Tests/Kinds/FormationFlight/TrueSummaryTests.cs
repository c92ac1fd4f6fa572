using System.Globalization;
using System.Text.RegularExpressions;
using Shouldly;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Tasks;
using Xunit;

namespace TaskSwarm.Tests.Kinds.FormationFlight;

/// <summary>Three drones start in the air, in their slots, and fly 400 m at 8 m/s, from about 2 s on.</summary>
public sealed class TrueSummaryTests
{
    private const string Abreast = """
        drones: { gps: off, start: { pads: [[0, 0, 20], [0, 15, 20], [0, -15, 20]] } }
        control: { tick: 200ms, sample: 1s }
        formations: { row: { shape: custom, offsets: [[0, 0, 0], [0, 15, 0], [0, -15, 0]] } }
        mission: { at: [0, 0, 20], legs: [{ formation: row, speed: 8m/s, waypoints: [[400, 0, 20]] }] }
        """;

    /// <summary>It leaves the whole formation no way round a hall, so a drone has to dodge by itself.</summary>
    private const string Corridor = "fence={ area: [[-50, -17], [450, -17], [450, 62], [-50, 62]], ceiling: 60m }";

    private const string Hover = "mission.legs=[{ formation: row, heading: [1, 0], hold: 20s }]";

    [Fact]
    public void A_calm_flight_has_no_delay_and_a_small_error()
    {
        var flown = FlownMission.Of(Abreast);

        flown.Troubles.ShouldBeEmpty();
        flown.Advice.ShouldBeEmpty();
        flown.Metric("formation.error.largest.m").ShouldBeLessThan(1);
        flown.Metric("formation.out.of.slot.seconds").ShouldBe(0);
    }

    /// <summary>At a third of 12 m/s, it loses 4 m/s for the last 40 s of the course, and makes that up in 40 s more.
    /// The first and the last 10 m do not count.</summary>
    [Fact]
    public void A_straggler_is_named_with_its_lag_and_the_reason()
    {
        var flown = FlownMission.Of(Abreast, "faults=[{ at: 12s, slow: drone-02, factor: 0.3333 }]");

        Match clause = Regex.Match(
            flown.Troubles.ShouldHaveSingleItem(),
            @"^drone-02 was up to (\d+) m from its slot for (\d+) s in leg 1 \(it was slowed by a fault\) "
            + "while the formation flew on$");
        NumberIn(clause, 1).ShouldBeInRange(150, 170);
        NumberIn(clause, 2).ShouldBeInRange(72, 82);
        flown.Metric("formation.error.largest.m").ShouldBe(NumberIn(clause, 1), 0.5);
        flown.HasFailed.ShouldBeFalse();
        flown.Result.Audit!.Findings.ShouldBeEmpty();
    }

    [Fact]
    public void A_short_lag_is_told_but_is_no_trouble()
    {
        var flown = FlownMission.Of(Abreast, "faults=[{ at: 12s, slow: drone-02, factor: 0.3333, for: 10s }]");

        flown.Troubles.ShouldBeEmpty();
        flown.Advice.ShouldHaveSingleItem().ShouldMatch(@"^On the way, drone-02 was up to (3\d|4\d) m from its slot");
    }

    /// <summary>The slot of the second drone passes 15 m inside the hall, for 320 m or 40 s.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void A_long_detour_is_no_trouble()
    {
        var flown = FlownMission.Of(
            Abreast, Corridor, "obstacles=[{ name: hall, box: [40, 10, 0], to: [360, 60, 90] }]",
            "formations.row.offsets[1]=[0, 25, 0]");

        flown.Troubles.ShouldBeEmpty();
        flown.Advice.ShouldHaveSingleItem().ShouldContain("(hall was in its way)");
    }

    /// <summary>The same detour, with a fault of one second near its end or at its start.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData("45s", false, "(hall was in its way, and it was slowed by a fault)")]
    [InlineData("12s", true, "it was slowed by a fault)")]
    public void A_fault_on_a_detour_is_blamed_only_for_the_lag_after_it(string at, bool isTrouble, string reason)
    {
        var flown = FlownMission.Of(
            Abreast, Corridor, "obstacles=[{ name: hall, box: [40, 10, 0], to: [360, 60, 90] }]",
            "formations.row.offsets[1]=[0, 25, 0]", $"faults=[{{ at: {at}, slow: drone-02, factor: 0.9, for: 1s }}]");

        flown.Troubles.Count.ShouldBe(isTrouble ? 1 : 0);
        flown.Troubles.Concat(flown.Advice).ShouldHaveSingleItem().ShouldContain(reason);
    }

    [Fact]
    public void A_drone_that_loses_its_link_in_the_last_leg_is_named_first()
    {
        var flown = FlownMission.Of(Abreast, "faults=[{ at: 10s, cut: { between: [drone-02] } }]");

        flown.Troubles[0].ShouldMatch("^drone-02 lost contact with the station.*; the others flew on$");
        flown.Advice.ShouldContain(text => text.StartsWith("drone-02 has left the mission.", StringComparison.Ordinal));
    }

    [Fact]
    public void A_drone_that_is_back_as_a_spare_has_not_left()
    {
        var flown = FlownMission.Of(
            Abreast, "drones.slots=2", Hover, "mission.legs[0].hold=90s",
            "faults=[{ at: 10s, cut: { between: [drone-03] }, for: 12s }]");

        flown.Of<LinkLost>().ShouldHaveSingleItem();
        flown.Troubles.ShouldBeEmpty();
    }

    [Fact]
    public void A_drone_that_never_takes_off_for_want_of_a_link_is_named() => FlownMission.Of(
            Abreast, "drones.start.pads=[[0, 0, 0], [0, 15, 0], [0, -15, 0]]", Hover,
            "faults=[{ at: 0s, cut: { between: [drone-03] } }]")
        .Troubles.ShouldContain("drone-03 had no contact with the station and never took off");

    /// <summary>The formation stands after 2 s. The drone may leave 15 s after the cut.</summary>
    [Fact]
    public void A_hold_that_is_nearly_over_does_not_wait_for_the_slot_of_an_unheard_drone()
    {
        var flown = FlownMission.Of(Abreast, Hover, "faults=[{ at: 10s, cut: { between: [drone-02] } }]");

        flown.Of<LegEnded>().Single().Seconds.ShouldBeInRange(10 + 15, 10 + 15 + 12 + 2);
        flown.Troubles.ShouldHaveSingleItem().ShouldStartWith("drone-02 lost contact");
        flown.Metric("formation.slots.dropped").ShouldBe(1);
    }

    /// <summary>The station waits for at least the 10 s of the link's timeout.</summary>
    [Fact]
    public void A_stretched_hold_is_named_with_its_reason()
    {
        var flown = FlownMission.Of(
            Abreast, Hover, "mission.legs[0].hold=60s", "faults=[{ at: 10s, cut: { between: [drone-02] } }]");

        Match clause = Regex.Match(
            flown.Troubles[^1], @"^the hold of leg 1 took (\d+) s instead of 60 s \(drone-02 lost contact\)$");
        NumberIn(clause, 1).ShouldBeGreaterThan(70);
        NumberIn(clause, 1).ShouldBe(flown.Of<LegEnded>().Single().Seconds - 2, 2);
    }

    [Theory]
    [InlineData("drone-02", 1, 0)]
    [InlineData("drone-03", 0, 1)]
    public void A_dropped_slot_is_counted_apart_however_its_task_ends(string lost, int done, int cancelled)
    {
        var flown = FlownMission.Of(Abreast, Hover, $"faults=[{{ at: 5s, crash: {lost}, permanent: true }}]");
        SummaryRules rules = flown.Result.Simulation.Vocabulary.Rules;
        long DroppedAs(TaskState state) => rules.Dropped(flown.Result.Metrics, state);

        flown.Metric("formation.slots.dropped").ShouldBe(1);
        (DroppedAs(TaskState.Done), DroppedAs(TaskState.Cancelled)).ShouldBe((done, cancelled));
        (flown.Result.Ledger.Done - DroppedAs(TaskState.Done)).ShouldBe(2);
    }

    private static double NumberIn(Match clause, int group)
    {
        clause.Success.ShouldBeTrue();
        return double.Parse(clause.Groups[group].Value, CultureInfo.InvariantCulture);
    }
}
