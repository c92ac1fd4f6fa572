using Shouldly;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Metrics;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.Kernel.World;
using TaskSwarm.Tests.Kinds.FormationFlight.LongMissions;
using Xunit;

namespace TaskSwarm.Tests.Kinds.FormationFlight;

/// <summary>A column of 30 m flies east to [60, 0], and then north.</summary>
public sealed class ColumnTests
{
    private const double Step = 0.1;

    private const string Corner = """
        drones: { count: 4 }
        control: { tick: 100ms }
        formations: { f: { shape: column, spacing: 10m } }
        mission: { at: [0, 0, 20], legs: [{ formation: f, waypoints: [[60, 0, 20], [60, 50, 20]] }] }
        """;

    private const string Outside = "obstacles=[{ name: hall, box: [20, -60, 0], to: [90, -8, 40] }]";

    [Theory]
    [InlineData("{ formation: f, waypoints: [[60, 0, 20], [60, 50, 20]] }")]
    [InlineData("{ formation: f, waypoints: [[60, 0, 20], [60, 50, 20]], stops: [1] }")]
    [InlineData("{ formation: f, waypoints: [[60, 0, 20]] }, { formation: f, waypoints: [[60, 50, 20]] }")]
    [InlineData("{ formation: f, waypoints: [[60, 0, 20], [60, 15, 20]] }, { formation: f, hold: 5s }, "
        + "{ formation: f, waypoints: [[60, 50, 20]] }")]
    public void Every_slot_keeps_to_the_lines_and_moves_as_its_velocity_says(string legs)
    {
        static double Off(Vec3 place) => Math.Min(
            Outline.Distance(new Vec3(-30, 0, 20), new Vec3(60, 0, 20), place),
            Outline.Distance(new Vec3(60, 0, 20), new Vec3(60, 50, 20), place));

        Reference[] frames = [.. LegsOf($"mission.legs=[{legs}]").SelectMany(FramesOf)];

        foreach (Vec3 offset in Enumerable.Range(0, 4).Select(slot => new Vec3(-10 * slot, 0, 0)))
        {
            frames.Max(frame => Off(frame.Place(offset))).ShouldBeLessThanOrEqualTo(2);
            frames.Zip(frames.Skip(1), (from, to) => ((to.Place(offset) - from.Place(offset)) / Step)
                .DistanceTo((from.VelocityAt(offset) + to.VelocityAt(offset)) / 2)).Max().ShouldBeLessThan(0.1);
            frames[^1].Place(offset).DistanceTo(new Vec3(60, 50 + offset.X, 20)).ShouldBeLessThan(1e-6);
        }
    }

    [Fact]
    public void It_takes_off_and_sinks_as_a_whole_and_may_end_bent()
    {
        const string Waypoints = "mission.legs[0].waypoints=[[0, 0, 20], [60, 0, 20], [60, 10, 20], [60, 10, 8]]";

        FormationLeg leg = LegsOf("mission.at=[0, 0, 0]", Waypoints)[0];

        FramesOf(leg).Max(frame => Math.Abs(frame.ArmOf(new Vec3(-30, 0, 0)).Z)).ShouldBeLessThan(1e-6);
        leg.EndPlaces.Last().DistanceTo(new Vec3(40, 0, 8)).ShouldBeLessThan(1e-6);
    }

    [Fact]
    public void With_a_fixed_heading_it_stays_straight() => LegsOf("mission.legs[0].heading=[1, 0]")[0].EndPlaces.Last()
        .DistanceTo(new Vec3(30, 50, 20)).ShouldBeLessThan(1e-6);

    [Fact]
    public void A_turn_too_sharp_to_follow_is_a_warning_if_it_swings_a_slot_into_an_obstacle()
    {
        const string Hairpin = "mission.legs[0].waypoints=[[60, 0, 20], [60, 50, 20], [60, 10, 20]]";

        ReportOf(Outside).ShouldAllBe(line => !line.Contains("warning"));
        ReportOf(Outside, Hairpin)[1].ShouldContain("a turn of leg 1 swings a slot into hall");
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("virtual-structure")]
    [InlineData("leader-follower")]
    [InlineData("consensus")]
    public void Its_drones_pass_a_building_at_the_corner_in_their_slots(string law)
    {
        var flown = FlownMission.Of(Corner, Outside, "control.law=" + law, "control.pin=0.5");

        double formed = flown.Of<FormationReady>().Single().Seconds;
        flown.Samples.Where(sample => sample.Seconds > formed).Min(sample => sample.Event.Position.Y)
            .ShouldBeGreaterThan(-1);
        flown.Metric("formation.rmse.formed.m.max").ShouldBeLessThan(1);
        flown.Result.Audit!.Findings.ShouldBeEmpty();
    }

    private static IEnumerable<Reference> FramesOf(FormationLeg leg) =>
        Enumerable.Range(0, (int)(leg.Course.Seconds / Step) + 2).Select(i => leg.Course.At(i * Step));

    private static string[] ReportOf(params string[] set) =>
        [.. SomeFlight.Of(FlownMission.Text(Corner), set).Briefing!().Lines];

    private static FormationLeg[] LegsOf(params string[] set) =>
    [
        .. SomeFlight.Of(FlownMission.Text(Corner), set).CreateReaders().OfType<FlightReader>().Single().Plan.Legs
            .OfType<FormationLeg>(),
    ];
}
