using Shouldly;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;
using TaskSwarm.Tests.Kernel.Runs;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.FormationFlight;

/// <summary>Twin flights that differ in something which a drone cannot notice leave its track the same.</summary>
public sealed class RadioLaws
{
    private const string Flock = """
        control: { law: flocking, tick: 100ms }
        flock: { arena: 0m, speed: 1m/s, maxSpeed: 2m/s, repulsionRange: 90m, repulsionGain: 0.01 }
        """;

    private const string Formation = """
        control: { law: leader-follower, tick: 100ms }
        allocation: { replyWithin: 1s }
        formations: { ring: { shape: circle, spacing: 5m } }
        mission: { at: [0, 0, 30], legs: [{ formation: ring, waypoints: [[40, 0, 30]] }] }
        """;

    public static TheoryData<int> Few => [.. Enumerable.Range(0, 6)];

    public static TheoryData<int> Many => [.. LawSeeds.From(6, 94)];

    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Few))]
    public void A_cut_and_total_loss_on_the_same_links_give_the_same_tracks(int seed)
    {
        var random = new RandomStream((ulong)seed, "test", "cut");
        string flight = RandomFlight(random, seed, seed % 2 == 0 ? Flock : Formation, apart: 12);
        int split = 1 + random.NextInt(5);
        string one = NamesOf(Enumerable.Range(0, split));
        string other = NamesOf(Enumerable.Range(split, 6 - split));

        var cut = FlownMission.Of(
            flight, "duration=12s", $"faults=[{{ at: 0s, cut: {{ between: {one}, and: {other} }} }}]");
        var lossy = FlownMission.Of(
            flight, "duration=12s", $"network.links=[{{ from: {one}, to: {other}, loss: 100% }}]");

        TracksOf(cut, drones: 6).ShouldBe(TracksOf(lossy, drones: 6), flight);
    }

    /// <summary>Two groups are 70 m apart and fly at most 2 m/s, so for 6 s they stay beyond a range of 30 m.</summary>
    [Theory]
    [MemberData(nameof(Few))]
    public void A_crash_beyond_the_radio_of_a_drone_leaves_its_track_the_same(int seed)
    {
        var random = new RandomStream((ulong)seed, "test", "crash");
        string flight = RandomFlight(random, seed, Flock, apart: 70);
        string crash = Invariant($"faults=[{{ at: {random.NextUniform(0.5, 2):0.###}s, ")
            + $"crash: {FlightPlan.NameOf(3 + random.NextInt(3), 6)}, "
            + (random.NextInt(2) == 0 ? "permanent: true }]" : "repair: 2s }]");
        List<Body> Near(params string[] settings) =>
            TracksOf(FlownMission.Of(flight, ["duration=6s", .. settings]), drones: 3);

        Near("network.range=30m", crash).ShouldBe(Near("network.range=30m"), flight);
        Near(crash).ShouldNotBe(Near(), flight);
    }

    [Theory]
    [Trait("Category", "Long")]
    [Trait("Category", "Exhaustive")]
    [MemberData(nameof(Many))]
    public void Twins_agree_on_many_more_flights(int seed)
    {
        A_cut_and_total_loss_on_the_same_links_give_the_same_tracks(seed);
        A_crash_beyond_the_radio_of_a_drone_leaves_its_track_the_same(seed);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData(Flock)]
    [InlineData(Formation)]
    public void Late_and_lost_positions_are_the_same_on_any_regions_and_processes_and_after_snapshots(string mission)
    {
        Simulation flight = SomeFlight.Of(
            FlownMission.Text(RandomFlight(new RandomStream(1, "test", "division"), 1, mission, apart: 12)),
            "duration=8s", "network.latency=350ms", "network.loss=30%", "network.range=35m", "drones.sensor=7m",
            "network.links=[{ from: drone-01, to: drone-02, latency: 150ms }]",
            "faults=[{ at: 2s, crash: drone-02, repair: 2s }, { at: 3s, crash: drone-05, permanent: true }]");

        RunResult whole = SequentialHost.Run(flight);

        SnapshotLaws.ShouldBeSame(Snapshots.Run(flight, every: 7, 1, 3, 2), whole);
        SnapshotLaws.ShouldBeSame(Distributed.Run(flight, 3, 7, 11), whole);
    }

    /// <summary>Two groups of three drones, on a network that is more or less slow and lossy.</summary>
    private static string RandomFlight(RandomStream random, int seed, string mission, double apart)
    {
        IEnumerable<string> pads = Enumerable.Range(0, 6).Select(
            i => Invariant($"[{(i / 3 * apart) + random.NextUniform(-2, 2):0.#}, {8 * (i % 3)}, 30]"));
        string gps = random.NextInt(2) == 0 ? "off" : "rtk";
        string sensor = random.NextInt(2) == 0 ? "" : "sensor: 6m, ";
        return Invariant($$"""
            seed: {{seed}}
            network: { latency: {{10 + random.NextInt(400)}}ms, jitter: 5ms, loss: {{1 + random.NextInt(40)}}% }
            drones: { gps: {{gps}}, {{sensor}}start: { pads: [{{string.Join(", ", pads)}}] } }
            {{mission}}
            """);
    }

    private static string NamesOf(IEnumerable<int> drones) =>
        $"[{string.Join(", ", drones.Select(drone => FlightPlan.NameOf(drone, 6)))}]";

    /// <summary>The samples of the first drones.</summary>
    private static List<Body> TracksOf(FlownMission flown, int drones) =>
        [.. flown.Samples.Where(s => s.Drone < drones).Select(s => new Body(s.Event.Position, s.Event.Velocity))];
}
