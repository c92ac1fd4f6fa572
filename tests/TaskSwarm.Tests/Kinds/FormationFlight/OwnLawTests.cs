using Shouldly;
using TaskSwarm.FormationFlight;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;
using Xunit;

namespace TaskSwarm.Tests.Kinds.FormationFlight;

public sealed class OwnLawTests
{
    private const string Flock = """
        drones: { count: 2, dynamics: ideal, start: { at: [0, 0, 50] } }
        control: { law: own, tick: 100ms }
        """;

    private const string Line = """
        drones: { count: 3 }
        control: { law: own, tick: 100ms, pin: 0.5 }
        formations: { line: { shape: line, spacing: 8m } }
        mission: { at: [0, 0, 8], legs: [{ formation: line, hold: 20s }, { land: home }] }
        """;

    private const string Short = "duration=20s";

    private static readonly Func<DroneView, Vec3> ToOnePoint = drone => new Vec3(0, 0, 8) - drone.Position;

    [Fact]
    public void A_law_keeps_its_state_from_tick_to_tick()
    {
        var flown = FlownMission.Of(Load(Flock, () => new Accelerating(), Short));

        // By 10 s it has flown 99 ticks of 0.1 s, at 0.01, 0.02, ... 0.99 m/s.
        flown.Samples.First(s => s.Seconds == 10).Event.Position.X
            .ShouldBe(flown.Result.Simulation.Agents[0].Body!.Value.Position.X + 4.95, 1e-3);
    }

    [Fact]
    public void A_fork_keeps_the_state_of_the_same_law_and_can_change_to_another()
    {
        Simulation own = Load(Flock, () => new Accelerating(), Short);
        Simulation shipped = Load(Flock, () => new Accelerating(), Short, "control.law=flocking");
        string digest = SequentialHost.Run(own).Digest;

        Fork(own, own).Digest.ShouldBe(digest);
        Fork(own, shipped).Digest.ShouldNotBe(digest);
        Fork(shipped, own).Outcome.ShouldBe(RunOutcome.Completed);
    }

    [Fact]
    public void The_shipped_consensus_flies_the_same_as_a_law_of_ones_own()
    {
        var own = FlownMission.Of(Load(Line, () => new ConsensusLaw(pin: 0.5), Short));

        own.Samples.ShouldBe(FlownMission.Of(Line, Short, "control.law=consensus").Samples);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Drones_that_are_steered_to_one_point_collide_only_without_avoidance(bool avoids)
    {
        var flown = FlownMission.Of(Load(Line, () => new Scripted(ToOnePoint, avoids), Short));

        flown.Of<DronesCollided>().Any().ShouldBe(!avoids);
    }

    [Theory]
    [InlineData("all")]
    [InlineData("matched")]
    public void No_detour_or_transit_moves_a_drone_whose_law_stands_still(string call)
    {
        const string BehindMast = """
            drones: { count: 2, start: { at: [0, 0, 10], spacing: 12m } }
            control: { law: own, tick: 100ms }
            obstacles: [{ name: mast, cylinder: [40, 0, 0], radius: 10m, height: 40m }]
            formations: { line: { shape: line, spacing: 8m } }
            mission: { at: [80, 0, 10], legs: [{ formation: line, hold: 20s }] }
            """;

        var flown = FlownMission.Of(
            Load(BehindMast, () => new Scripted(_ => Vec3.Zero, avoids: true), Short, $"control.call={call}"));

        flown.Samples.Max(sample => sample.Event.Position.X).ShouldBeLessThan(20);
    }

    [Fact]
    public void A_drone_without_a_link_lands_although_its_law_only_holds_its_slot()
    {
        var flown = FlownMission.Of(Load(
            Line, () => new Scripted(drone => (drone.Slot!.Value.Position - drone.Position) * 0.5), "duration=3min",
            "faults=[{ at: 15s, silence: drone-02, for: 5min }]"));

        flown.Of<LinkLost>().Select(lost => lost.Drone).ShouldBe([1]);
        flown.Of<DroneLanded>().Select(landed => landed.Drone).Order().ShouldBe([0, 1, 2]);
        flown.Of<DronesCollided>().ShouldBeEmpty();
    }

    [Fact]
    public void The_report_of_a_silent_neighbour_ages_from_the_latency_until_it_is_forgotten()
    {
        var ages = new SortedSet<long>();
        Vec3 Listen(DroneView drone)
        {
            ages.UnionWith(drone.Neighbours.ToArray().Select(other => other.Age.Micros / 1000));
            return Vec3.Zero;
        }

        SequentialHost.Run(Load(
            Flock, () => new Scripted(Listen), Short, "network.latency=300ms",
            "faults=[{ at: 5s, silence: drone-02, for: 10s }]"));

        ages.ShouldBe([300, 400, 500, 600, 700, 800, 900, 1000, 1100, 1200, 1300]);
    }

    [Theory]
    [InlineData(double.NaN, "returned NaN")]
    [InlineData(1e200, "returned an infinite speed")]
    [InlineData(null, "threw InvalidOperationException")]
    public void A_mistake_names_class_method_drone_and_time(double? speed, string words)
    {
        RunResult run = SequentialHost.Run(Load(
            Flock, () => new Scripted(drone => new Vec3(drone.Now.Seconds < 2 ? 0 : speed!.Value, 0, 0)), Short));

        (run.Outcome, run.Failure!.Agent, run.Failure.Time.Seconds).ShouldBe((RunOutcome.Interrupted, "drone-01", 2));
        run.Failure.ToString().ShouldContain($"Scripted.Steer {words}");
    }

    private static RunResult Fork(Simulation before, Simulation after)
    {
        var run = new RunCore(before, regions: 1);
        while (run.Now.Seconds < 5 && run.TryOpenWindow(out Window window))
        {
            SequentialHost.Step(run, window);
        }

        return SequentialHost.Run(run.Branch(after, regions: 2, run.Now));
    }

    private static Simulation Load(string sections, Func<ControlLaw> create, params string[] set)
    {
        var kind = new FormationFlightKind();
        kind.Laws.Add("own", create);
        ScenarioResult loaded = Shipped.With([kind]).Loader
            .LoadText("test.yaml", FlownMission.Text(sections), ScenarioOverrides.None with { Set = set });
        loaded.Problems.ShouldBeEmpty();
        return loaded.Simulation!;
    }

    private sealed class Accelerating : ControlLaw
    {
        private int _ticks;

        public override Vec3 Steer(DroneView drone) => new(0.01 * ++_ticks, 0, 0);
    }

    private sealed class Scripted(Func<DroneView, Vec3> steer, bool avoids = false) : ControlLaw
    {
        public override bool UsesAvoidance => avoids;

        public override Vec3 Steer(DroneView drone) => steer(drone);
    }
}
