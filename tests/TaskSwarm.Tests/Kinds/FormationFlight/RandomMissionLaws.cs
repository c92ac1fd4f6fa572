using Shouldly;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Random;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.FormationFlight;

/// <summary>Missions of 5 to 100 drones with crossing ways, obstacles, gusts up to the stated limit, and losses.
/// </summary>
public sealed class RandomMissionLaws
{
    private const double Separation = 3;

    /// <summary>Mean wind and gusts of the default drone up to which the separation is promised, m/s.</summary>
    private const double StrongestWind = 13.8;

    public static TheoryData<int> More => [.. LawSeeds.From(0, 40)];

    [Theory]
    [Trait("Category", "Long")]
    [InlineData(117)]
    [InlineData(108)]
    public void Drones_stay_apart_and_arrive_or_are_reported(int seed) => Judge(seed);

    [Theory]
    [Trait("Category", "Long")]
    [Trait("Category", "Exhaustive")]
    [MemberData(nameof(More))]
    public void Drones_stay_apart_and_arrive_or_are_reported_on_many_missions(int seed) => Judge(seed);

    /// <summary>Each obstacle of this mission leaves room alone, but the way round them all arrives askew.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void A_detour_does_not_turn_a_last_slot_into_an_obstacle() => Judge(33);

    private static void Judge(int seed)
    {
        string mission = Mission(seed);
        var flown = FlownMission.Of(mission);
        string story = $"{string.Join("; ", flown.Troubles)}\n{FlownMission.Text(mission)}";

        flown.Result.Violations.ShouldBeEmpty(story);
        flown.Result.EndReason.ShouldBe("the mission is flown", story);
        flown.Of<DroneFell>().ShouldBeEmpty(story);
        flown.SmallestDistance().ShouldBeGreaterThan(0.95 * Separation, story);
        flown.Metric("separation.smallest.m").ShouldBeGreaterThan(0.95 * Separation, story);
        foreach ((double end, _, LegEnded leg) in flown.Of<LegEnded>())
        {
            int[] reported =
                [.. flown.Of<SlotMissed>().Where(m => m.Event.Leg == leg.Leg).Select(m => m.Event.Drone.Index)];
            flown.Samples.Where(s => s.Seconds <= end && s.Seconds > end - 0.2 && s.Event.Leg == leg.Leg)
                .Where(s => s.Event.Position.DistanceTo(s.Event.Target) > 3.5).Select(s => s.Drone)
                .ShouldBeSubsetOf(reported, story);
        }

        flown.Troubles.ShouldBeEmpty(story);
        flown.Result.Audit!.Findings.ShouldBeEmpty(story);
    }

    /// <summary>A mission whose slots can be reached: obstacles are taken away until it passes without remark.
    /// </summary>
    private static string Mission(int seed)
    {
        var random = new RandomStream((ulong)seed, "test", "mission");
        int count = (int)Math.Round(5 * Math.Pow(20, seed % 10 == 9 ? 1 : Math.Pow(random.NextDouble(), 1.5)));
        double wind = StrongestWind * Math.Min(1, 1.2 * random.NextDouble());
        double gust = wind * random.NextUniform(0.2, 0.8) / Math.Sqrt(2);
        double mean = wind - (gust * Math.Sqrt(2));
        double from = random.NextUniform(0, 2 * Math.PI);
        string law = Pick(random, "virtual-structure", "virtual-structure", "leader-follower");
        string call = count > 40 ? "matched" : Pick(random, "all", "matched");
        string[] shapes = count > 30 ? ["grid", "circle"] : ["grid", "circle", "vee", "line", "column"];
        string Shape(int k) =>
            Invariant($"f{k}: {{ shape: {Pick(random, shapes)}, spacing: {random.NextUniform(4, 8):0.#}m }}");
        string text = Invariant($$"""
            seed: {{seed}}
            network: { latency: 20ms, jitter: 5ms, loss: {{Pick(random, "0%", "2%")}} }
            drones: { count: {{count}}, slots: {{count - random.NextInt(3)}},
                start: { spacing: {{Pick(random, "2.5m", "4m", "6m")}} } }
            wind: { mean: [{{mean * Math.Cos(from):0.##}}, {{mean * Math.Sin(from):0.##}}, 0], gust: {{gust:0.##}}m/s }
            control: { law: {{law}}, call: {{call}} }
            formations: { {{Shape(0)}}, {{Shape(1)}} }
            mission: { at: {{Point(random, 30)}}, legs: [{{Leg(random, 0)}},
                {{Leg(random, 1)}}{{Pick(random, "", ", { land: home }", ", { land: here }")}}] }
            faults: [{{string.Join(", ", Enumerable.Range(0, random.NextInt(4)).Select(_ => Loss(random, count)))}}]

            """);
        List<string> obstacles = [.. Enumerable.Range(0, random.NextInt(10)).Select(k => Obstacle(random, k))];
        string With(IEnumerable<string> some) => $"{text}obstacles: [{string.Join(", ", some)}]\n";
        return With(obstacles.Where(obstacle => SomeFlight.RemarksOn(FlownMission.Text(With([obstacle]))).Count == 0));
    }

    private static string Pick(RandomStream random, params string[] choices) => choices[random.NextInt(choices.Length)];

    private static string Point(RandomStream random, double reach) =>
        Invariant($"[{random.NextUniform(-reach, reach):0}, {random.NextUniform(-reach, reach):0}, ")
        + Invariant($"{random.NextUniform(12, 35):0}]");

    private static string Leg(RandomStream random, int shape) =>
        Invariant(
            $"{{ formation: f{shape}, waypoints: [{Point(random, 70)}], speed: {random.NextUniform(4, 10):0.#}m/s")
        + Pick(random, " }", ", onTheWay: true }", ", heading: [-1, 0] }");

    private static string Loss(RandomStream random, int count) =>
        Invariant($"{{ at: {random.NextUniform(3, 60):0.##}s, crash: {FlightPlan.NameOf(random.NextInt(count), count)}")
        + Pick(random, ", permanent: true }", ", repair: 8s }", " }");

    /// <summary>An obstacle away from the pads.</summary>
    private static string Obstacle(RandomStream random, int number)
    {
        (double angle, double distance) = (random.NextUniform(0, 2 * Math.PI), random.NextUniform(55, 80));
        (double x, double y) = (distance * Math.Cos(angle), distance * Math.Sin(angle));
        (double size, double height) = (random.NextUniform(1, 9), random.NextUniform(15, 70));
        return Invariant($"{{ name: o{number}, ") + Pick(
            random,
            Invariant($"cylinder: [{x:0}, {y:0}, 0], radius: {size:0}m, height: {height:0}m }}"),
            Invariant($"sphere: [{x:0}, {y:0}, {height / 2:0}], radius: {size:0}m }}"),
            Invariant($"box: [{x - size:0}, {y - 10:0}, 0], to: [{x + size:0}, {y + 10:0}, {height:0}] }}"));
    }
}
