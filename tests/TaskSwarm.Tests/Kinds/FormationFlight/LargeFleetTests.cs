using Shouldly;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Ground;
using TaskSwarm.FormationFlight.Metrics;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Surveys;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;
using Xunit;

namespace TaskSwarm.Tests.Kinds.FormationFlight;

public sealed class LargeFleetTests
{
    private const string Consensus = """
        drones: { count: 2002 }
        formations: { grid: { shape: grid } }
        mission: { at: [0, 0, 30], legs: [{ formation: grid }] }

        """;

    [Theory]
    [InlineData(1, 900, 1)]
    [InlineData(60, 60, 3)]
    [InlineData(1, 80, 50)]
    public void Near_pairs_and_the_smallest_distance_are_those_of_all_pairs(int width, int depth, int height)
    {
        var random = new RandomStream(1, "test", "pairs");
        for (int count = 2; count < 60; count++)
        {
            Vec3[] at = [.. Enumerable.Range(0, count)
                .Select(_ => new Vec3(random.NextInt(width), random.NextInt(depth), random.NextInt(height)))];
            (int A, int B, double Distance)[] all =
            [
                .. from a in Enumerable.Range(0, count)
                   from b in Enumerable.Range(a + 1, count - a - 1)
                   select (a, b, at[a].DistanceTo(at[b])),
            ];

            ProximityPairs.Within(at, 10).ShouldBe(all.Where(pair => pair.Distance <= 10));
            ProximityPairs.SmallestDistance(at).ShouldBe(all.Min(pair => pair.Distance));
        }
    }

    /// <summary>The largest eigenvalue of a ring with an even number of slots is 4, that of a complete graph their
    /// number, and the tick 50 ms.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData("gain: 9.9", null)]
    [InlineData("gain: 11", "largest eigenvalue) = 10")]
    [InlineData("graph: complete", "largest eigenvalue) = 0.02")]
    public void Consensus_of_thousands_is_checked_without_its_spectrum(string control, string? problem)
    {
        string text = FlownMission.Text($"{Consensus}control: {{ law: consensus, {control} }}");

        IReadOnlyList<Problem> problems =
            Shipped.Loader.LoadText("flight.yaml", text, new ScenarioOverrides()).Problems;

        problems.Count.ShouldBe(problem is null ? 0 : 1);
        string.Concat(problems).ShouldContain(problem ?? "");
    }

    [Fact]
    [Trait("Category", "Long")]
    [Trait("Category", "Exhaustive")]
    public void More_than_256_drones_that_lose_their_links_together_fly_home_apart()
    {
        var flown = FlownMission.Of("""
            drones: { count: 260, start: { spacing: 5m } }
            control: { tick: 200ms }
            formations: { grid: { shape: grid, spacing: 6m } }
            mission: { at: [150, 0, 30], legs: [{ formation: grid, hold: 60s }, { land: home }] }
            faults: [{ at: 30s, silence: "*" }]
            """, "duration=90s");

        flown.Of<LinkLost>().Count().ShouldBe(260);
        flown.Metric("separation.smallest.m").ShouldBeGreaterThan(2.85);
    }

    /// <summary>They start in opposite corners of the fleet, and fly head-on along one line.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void Two_drones_of_a_large_fleet_that_have_never_heard_each_other_pass_by_the_station_s_relay()
    {
        var flown = FlownMission.Of("""
            drones: { count: 260, start: { spacing: 20m } }
            control: { tick: 200ms }
            formations: { l: { shape: line } }
            mission:
              groups: [{ name: a, drones: [drone-001] }, { name: b, drones: [drone-260] }]
              legs:
                - { group: a, formation: l, at: [100, -100, 30], speed: 10m/s, waypoints: [[-100, 100, 30]] }
                - { group: b, formation: l, at: [-100, 100, 30], speed: 10m/s, waypoints: [[100, -100, 30]] }
            faults: [{ at: 0s, cut: { between: drone-001, and: drone-260 } }]
            """, "duration=2min");

        flown.Result.EndReason.ShouldBe("the mission is flown");
        flown.Metric("separation.smallest.m").ShouldBeGreaterThan(2.85);
    }

    /// <summary>Strips are 100 m long. All drones but the first are busy; the second at the strips, the others
    /// 10 km away.</summary>
    [Theory]
    [InlineData(50, 1, 0)]
    [InlineData(51, 1, null)]
    [InlineData(51, 2, 1)]
    public void In_a_large_search_a_far_drone_leaves_a_strip_to_a_busy_one_nearby(int drones, int strips, int? chosen)
    {
        var search = new SearchSection([], 20, 0, 30, true, 6, [], [], 1, SimDuration.Zero);
        var survey = new Survey(
            [.. Enumerable.Range(0, strips).Select(i => new Strip(new Vec3(20 * i, 0, 0), new Vec3(20 * i, 100, 0)))],
            []);
        var leg = new SearchLeg(
            new StripHeights(search, new Airspace([], 0, null, 0)), survey, Spacing: 20,
            [.. Enumerable.Repeat(1.0, drones)]);
        var plan = new FlightPlan
        {
            Model = null!,
            Gps = null!,
            Wind = null!,
            Airspace = null!,
            Control = null!,
            Flock = null!,
            Drones = [.. Enumerable.Range(0, drones).Select(i => new AgentId(i))],
            Pads = [.. Enumerable.Range(0, drones).Select(i => new Vec3(i == 1 ? 0 : -10_000, 0, 0))],
        };
        var fleet = new Fleet(plan, _ => false);
        plan.Drones.Skip(1).ToList().ForEach(drone => fleet.Assign(new TaskId(100 + drone.Index), drone));
        TaskSpec[] waiting = [.. leg.Strips.Select((s, i) => leg.MakeTask(i, "strip", SimTime.Zero, s.From, s.To))];
        var routes = new UnflownSearchRoutes(plan, leg, fleet, waiting, new RouteBook(), (_, _) => true);

        new SearchTaskSelector(plan, leg, fleet, routes, (_, _) => true, new BusyStripTracker(leg, 3)).Choose()
            .Select(chosen => chosen.Task).ShouldBe(chosen is int task ? [new TaskId(task)] : []);
    }
}
