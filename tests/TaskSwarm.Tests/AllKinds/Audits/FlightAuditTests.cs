using Shouldly;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Audits;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using Xunit;

namespace TaskSwarm.Tests.AllKinds.Audits;

public sealed class FlightAuditTests
{
    /// <summary>The leader flies along y = 0 and the other drone along y = 8, out to x = 60 and back.</summary>
    private const string Flight = """
        taskswarm: 1
        kind: formation-flight
        name: out-and-back
        duration: 5min
        drones: { gps: off, start: { pads: [[0, 0, 10], [0, 8, 10]] } }
        formations: { pair: { shape: custom, offsets: [[0, 0, 0], [0, 8, 0]] } }
        mission:
          at: [0, 0, 10]
          legs: [{ formation: pair, heading: [1, 0], waypoints: [[30, 0, 10], [60, 0, 10], [0, 0, 10]] }]

        """;

    [Theory]
    [InlineData("")]
    [InlineData("control: { sample: 10s }")]
    [InlineData("faults: [{ at: 5s, crash: drone-01, permanent: true }]")]
    [InlineData("fence: { area: [[-20, -20], [80, -20], [80, 30], [-20, 30]], ceiling: 30m }")]
    public void A_mission_that_is_flown_has_no_finding(string more) =>
        Forgery.OfScenario(Flight + more, Flight + more).ShouldBeEmpty();

    [Theory]
    [InlineData("[30, -20, 10]", 20)]
    [InlineData("[30, 0, 25]", 15)]
    public void A_waypoint_beside_or_above_the_track_is_missed(string waypoint, int metres) =>
        Forgery.OfScenario(Flight.Replace("[30, 0, 10]", waypoint, StringComparison.Ordinal), Flight)
            .ShouldBe([$"waypoints: waypoint 1 of leg 1 is missed by {metres} m"]);

    [Fact]
    public void A_waypoint_from_which_an_obstacle_holds_the_drones_back_is_missed()
    {
        const string Blocked = Flight + "obstacles: [{ name: hall, box: [40, -90, 0], to: [200, 90, 90] }]";

        Forgery.OfScenario(Blocked, Blocked).ShouldHaveSingleItem()
            .ShouldMatch(@"waypoint 2 of leg 1 is missed by 2\d\S* m: it lies inside hall");
    }

    [Theory]
    [InlineData("keepOut: [[[20, 6], [40, 6], [40, 20], [20, 20]]]", "2 m inside a no-fly zone")]
    [InlineData("area: [[-20, -20], [80, -20], [80, 5], [20, 5], [20, 30], [-20, 30]]", "3 m beyond the fence")]
    public void A_fence_that_a_drone_ignores_is_found(string fence, string where) =>
        Forgery.OfScenario($"{Flight}fence: {{ {fence} }}", Flight).ShouldBe([$"fences: drone-02 flies {where}"]);

    [Fact]
    public void A_drone_above_the_ceiling_is_found() => Forgery.OfEvents<DroneSampled>(
            Flight + "fence: { ceiling: 30m }", s => s with { Position = s.Position with { Z = 34 } })
        .ShouldContain("fences: drone-01 flies 4 m above the ceiling");

    [Theory]
    [InlineData(-1, "separation: drone-01 comes within 2 m of drone-02 instead of 3 m")]
    [InlineData(2)]
    public void Drones_that_come_too_near_are_found_unless_they_say_so(double sensed, params string[] findings) =>
        Forgery.OfEvents<DroneSampled>(
                Flight,
                s => s.Position.Y > 4 ? s with { Position = s.Position - new Vec3(0, 6, 0), Closest = sensed } : s)
            .ShouldBe(findings);

    [Theory]
    [InlineData("aaaaa")]
    [InlineData("abbbb")]
    [InlineData("aabbb")]
    [InlineData("bbcaa")]
    [InlineData("edcba")]
    public void The_first_of_the_closest_pairs_is_found_whatever_the_regions_of_the_drones(string regions)
    {
        // The second and third are 2 m apart, and so are the last two. The coordinator has the region a.
        double[] places = [30, 27.5, 25.5, 2, 0];
        string five = Flight.Replace(
            "[0, 8, 10]", "[0, 8, 10], [0, 16, 10], [0, 24, 10], [0, 32, 10]", StringComparison.Ordinal);
        SeparationAudit audit = TextRuns.Load(five).CreateAudits().OfType<SeparationAudit>().Single();
        EventRecord[] samples =
        [
            .. places.Select((x, drone) => new EventRecord(
                SimTime.FromSeconds(1), new AgentId(drone), 0,
                new DroneSampled(new Vec3(x, 0, 10), Vec3.Zero, Vec3.Zero, -1, -1, 0, Closest: -1))),
        ];

        samples.GroupBy(sample => regions[sample.Agent.Index]).Where(region => region.Key != 'a')
            .SelectMany(region => audit.SumUp([.. region])).ToList().ForEach(audit.OnSum);
        Array.ForEach(samples, sample => audit.OnEvent(sample));

        AuditFinding finding = audit.Conclude(null!).ShouldHaveSingleItem();
        $"{finding.Subject} {finding.Text}".ShouldBe("drone-02 comes within 2 m of drone-03 instead of 3 m");
    }

    [Theory]
    [InlineData("distance.km", "0.2")]
    [InlineData("energy.kj", "")]
    public void A_total_that_the_tracks_do_not_give_is_found(string metric, string right) =>
        Forgery.OfMetric(Flight, metric, 1).ShouldHaveSingleItem()
            .ShouldStartWith($"totals: {metric} is 1, but the events give {right}");
}
