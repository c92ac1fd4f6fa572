using Shouldly;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Random;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.FormationFlight;

/// <summary>Searches and formations of several batteries, with two types, a concave zone, noise and losses.</summary>
[Trait("Category", "Long")]
public sealed class LongMissionLaws
{
    public static TheoryData<int> Few => [.. Enumerable.Range(0, 3)];

    public static TheoryData<int> More => [.. LawSeeds.From(3, 40)];

    [Theory]
    [MemberData(nameof(Few))]
    public void A_mission_with_pads_is_flown_or_refused(int seed) => Judge(seed);

    [Theory]
    [Trait("Category", "Exhaustive")]
    [MemberData(nameof(More))]
    public void So_are_many_more_missions(int seed) => Judge(seed);

    [Fact]
    public void A_drone_that_is_sent_home_as_it_touches_down_on_a_pad_takes_off_again() =>
        FlownMission.Of(Mission(70)).LastPlaceOf(3).Length.ShouldBeLessThan(20);

    [Fact]
    public void The_ground_beside_a_zone_is_seen_although_its_strips_lie_just_inside() => Judge(142);

    private static void Judge(int seed)
    {
        string mission = Mission(seed);
        if (SomeFlight.ProblemsOf(FlownMission.Text(mission)) is [var problem, ..])
        {
            problem.ShouldContain("none in range of");
            return;
        }

        var flown = FlownMission.Of(mission, "duration=4h");
        string story = $"{string.Join("; ", flown.Troubles)}\n{FlownMission.Text(mission)}";

        // The zone of a random mission may lie in its area.
        flown.Troubles.ShouldAllBe(
            trouble => trouble.EndsWith("nearly all of it where drones may not fly", StringComparison.Ordinal), story);
        flown.Result.EndReason.ShouldBe("the mission is flown", story);
        flown.Result.Violations.ShouldBeEmpty(story);
        flown.Result.Audit!.Findings.ShouldBeEmpty(story);
        flown.Of<DroneLanded>().ShouldAllBe(landing => landing.Event.FromHome < 5, story);
    }

    private static string Mission(int seed)
    {
        var random = new RandomStream((ulong)seed, "test", "pads");
        string Pick(params string[] choices) => choices[random.NextInt(choices.Length)];
        int Any(int least, int most) => least + random.NextInt(most - least + 1);
        (int light, int heavy, int x, int y) = (Any(1, 4), Any(1, 2), Any(110, 150), Any(60, 120));
        string Point() => Invariant($"[{Pick("40", "60", "280", "320")}, {Any(0, 300)}, {Any(20, 40)}]");
        string Leg() => Invariant($"{{ formation: f, speed: {Any(4, 7)}m/s, hold: {Pick("2s", "2s", "200s")}, ")
            + $"waypoints: [{string.Join(", ", Enumerable.Range(0, Any(1, 6)).Select(_ => Point()))}] }}";
        string Pad(string at) => Invariant($"{{ {at}places: {Any(1, 3)}, {Pick("swap: 40s", "charge: 100s")} }}");
        string work = seed % 2 == 0
            ? Invariant($$"""
                search: { area: [[0, 30], [{{Any(250, 400)}}, 0], [300, {{Any(200, 400)}}], [20, 300]],
                    swath: {{Any(12, 30)}}m, targets: [[50, 100]], sensors: [{ name: eye, detection: 100% }] }
                """)
            : $$"""
                formations: { f: { shape: {{Pick("vee", "grid", "circle")}}, spacing: 10m } }
                mission: { at: [0, 0, 25],
                    legs: [{{Leg()}}, {{Pick("", "", "{ land: home }, ")}}{{Leg()}}, { land: home }] }
                """;
        string fault = Pick("drone-01", "drone-02, repair: 8s", "ground, repair: 30s", "ground, permanent: true");
        return Invariant($$"""
            seed: {{seed}}
            network: { latency: 20ms, jitter: 5ms, loss: {{Pick("0%", "2%", "10%")}} }
            control: { tick: 100ms, sample: 1s, beacon: 500ms, leaderTimeout: 3s }
            drones:
              - { count: {{light}}, slots: {{Any(1, light)}}, battery: {{Any(9, 16)}}Wh, start: { spacing: 10m },
                  gps: {{Pick("rtk", "standard")}} }
              - { count: {{heavy}}, mass: 3kg, maxSpeed: 9m/s, battery: {{Any(40, 70)}}Wh, start: { spacing: 10m } }
            wind: { mean: [{{Any(-4, 4)}}, {{Any(-4, 4)}}, 0], gust: 1m/s }
            fence: { keepOut: [[[{{x}}, {{y}}], [220, {{y}}], [220, 220], [{{x}}, 220], [{{x}}, 200], [200, 200],
                [200, {{y + 20}}], [{{x}}, {{y + 20}}]]] }
            pads: [{{Pad(Pick("", "at: [80, -40, 0], "))}}, {{Pick("", Pad("at: [300, 150, 0], "))}}]
            faults: [{{Pick("", Invariant($"{{ at: {Any(20, 500)}s, crash: {fault} }}"))}}]
            {{work}}
            """);
    }
}
