using Shouldly;
using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;
using Xunit;

namespace TaskSwarm.Tests.AllKinds.Fields;

/// <summary>A fork takes effect from its instant on, or is refused.</summary>
public sealed class ForkedPastTests
{
    private const string Head = "taskswarm: 1\nname: some\nduration: 5min\n";

    // The first leg takes until about 30 s, and the second until about 60 s.
    private const string Flight = Head + """
        kind: formation-flight
        drones: { count: 2, start: { at: [0, 0, 10] } }
        control: { tick: 100ms }
        formations: { vee: { shape: vee } }
        mission:
          at: [0, 0, 10]
          legs:
            - { formation: vee, waypoints: [[80, 0, 10]], speed: 5m/s }
            - { formation: vee, waypoints: [[160, 0, 10]], speed: 5m/s }
        search: { area: [[160, 0], [220, 0], [220, 40], [160, 40]], swath: 10m, height: 10m }
        """;

    // One answer of 200 steps of 100 ms.
    private const string Chat = Head + """
        kind: serving
        models: [{ name: small, architecture: Qwen2.5-3B, price: { input: 0, output: 1000 } }]
        accelerators: [{ name: card, memory: 40, bandwidth: 1, compute: 200, power: 300W, idlePower: 50W }]
        instances:
          - { name: one, model: small, accelerator: card, pricePerHour: 3600,
              step: { fixed: 100, weights: 0, compute: 0, token: 0, context: 0, attention: 0 } }
        requests: [{ name: chat, arrivals: { every: 1ms, count: 1, prompt: 60, output: 200, spread: 0 } }]
        """;

    private const string Training = Head + """
        kind: model-collaboration
        network: { latency: 100ms }
        model: { hidden: [] }
        members: [{ name: phone, count: 2, images: 100 }]
        collaboration: { protocol: federated-averaging, rounds: 9, share: 100%, target: 99% }
        """;

    // A right turn, which no signal stops, after 300 of 600 m.
    private const string Bus = Head + """
        kind: traffic
        grid: { columns: 1, rows: 1, spacing: 300m }
        types: [{ name: bus, speed: 5m/s }]
        vehicles: [{ name: one, type: bus, from: west-1, to: south-1, at: 0s }]
        """;

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("types[0].speed=2.5m/s")]
    [InlineData("types[0].speed=8m/s")]
    public void Another_speed_on_empty_roads_gives_the_delay_of_a_new_run(string set) =>
        Metric(Fork(Bus, 40, set), "traffic.delay.seconds.mean")
            .ShouldBe(Metric(Fork(Bus, 0, set), "traffic.delay.seconds.mean"), 2);

    [Theory]
    [Trait("Category", "Long")]
    [InlineData(Bus, 40, "grid.spacing=600m", "roads keep their lengths")]
    [InlineData(Flight, 15, "drones.battery=20Wh", "charged at the start")]
    [InlineData(Flight, 15, "drones.start.spacing=9m", "on their pads at the start")]
    [InlineData(Flight, 15, "drones.slots=1", "number of slots in leg 1 (vee), which is under way")]
    [InlineData(Flight, 15, "mission.at=[0,50,10]", "moves the start of leg 1")]
    [InlineData(Flight, 15, "mission.legs[0].speed=2m/s", "flown so far in leg 1")]
    [InlineData(Flight, 45, "mission.legs[0].waypoints=[[80,50,10]]", "changes leg 1 (vee), which is over")]
    [InlineData(Flight, 75, "search.swath=20m", "the strips of leg 3")]
    [InlineData(Training, 1, "collaboration.rounds=1", "has begun")]
    [InlineData(Training, 1, "collaboration.target=20%", "would have ended")]
    [InlineData(Training, 1, "collaboration.target=100%", "held out at the start")]
    public void A_change_of_the_past_is_refused(string text, int seconds, string set, string reason) =>
        Should.Throw<InvalidOperationException>(() => Fork(text, seconds, set)).Message.ShouldContain(reason);

    [Theory]
    [Trait("Category", "Long")]
    [InlineData(15, "mission.legs[0].waypoints=[[80,0,10],[100,20,10]]")]
    [InlineData(15, "mission.legs[1].speed=3m/s")]
    [InlineData(45, "search.swath=20m")]
    public void What_lies_ahead_is_flown_as_in_a_new_run(int seconds, string set) =>
        Metric(Fork(Flight, seconds, set), "energy.kj").ShouldBe(Metric(Fork(Flight, 0, set), "energy.kj"), 0.01);

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("instances[0].pricePerHour=7200", "cost.usd", 15 + (2 * 5) + 0.2)]
    [InlineData("accelerators[0].power=900W", "energy.kwh", ((300 * 15) + (900 * 5)) / 3.6e6)]
    [InlineData("instances[0].step.fixed=200", "latency.seconds.mean", 15 + (2 * 5))]
    [InlineData("requests[0].arrivals.output=2000", "tpot.seconds.mean", 0.1)]
    public void The_first_15_of_20_seconds_of_an_answer_stay_as_they_were(string set, string metric, double right) =>
        Metric(Fork(Chat, 15, set), metric).ShouldBe(right, 0.02 * right);

    private static double Metric(RunResult result, string name) => result.Metrics.Find(name)!.Value;

    private static RunResult Fork(string text, int seconds, string set)
    {
        var at = SimTime.FromSeconds(seconds);
        var run = new RunCore(TextRuns.Load(text), regions: 1);
        while (run.NextEvent < at && run.TryOpenWindow(out Window window))
        {
            SequentialHost.Step(run, window);
        }

        ScenarioResult loaded =
            Shipped.Loader.LoadText("some.yaml", text, new ScenarioOverrides { Set = [set], ForkedAt = at });
        RunResult result = SequentialHost.Run(run.Branch(
            loaded.Simulation ?? throw new InvalidOperationException($"{loaded.Problems[0]}"), regions: 1, at));
        result.Failure.ShouldBeNull();
        result.Violations.ShouldBeEmpty();
        AuditReport.Of(result)!.Findings.ShouldBeEmpty();
        return result;
    }
}
