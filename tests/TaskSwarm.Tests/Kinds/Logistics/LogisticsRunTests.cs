using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Runs;
using TaskSwarm.Scenarios.Format;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Logistics;

public sealed class LogisticsRunTests
{
    [Fact]
    public void A_load_is_fetched_and_brought_and_the_vehicle_drives_home()
    {
        (RunResult result, SomeTown.EventKeeper events) = SomeTown.Watch(SomeTown.With(SomeTown.OneLoad));

        result.Ledger.Done.ShouldBe(1);
        result.Ledger.Violations.ShouldBeEmpty();
        StopServed[] stops = events.Of<StopServed>().ToArray();
        stops.Select(s => s.Began.Seconds / 60).ShouldBe([5 + 30, 5 + 62]);
        events.Of<TourEnded>().ShouldHaveSingleItem().Millimetres.ShouldBe(30_000_000 + 30_000_000 + 42_426_407);
        SomeTown.ReaderOf(result).PlanJson()
            .ShouldBe("{\"instance\": \"town\", \"routes\": [\n  [1, 2]\n], \"vehicles\": [\"van-1\"]}\n");
    }

    [Fact]
    public void A_breakdown_before_pickup_passes_the_request_on()
    {
        (RunResult result, SomeTown.EventKeeper events) = SomeTown.Watch(SomeTown.With(
            SomeTown.OneLoad, "faults: [ { at: 20min, crash: van-1, repair: 4h } ]"));

        AssertRecovered(result, events);
        events.Of<LoadStranded>().ShouldBeEmpty();
        ServedBy(events).ShouldBe([new AgentId(2), new AgentId(2)]);
    }

    [Fact]
    public void After_a_breakdown_for_good_the_load_is_fetched_from_the_roadside()
    {
        (RunResult result, SomeTown.EventKeeper events) = SomeTown.Watch(SomeTown.With(
            SomeTown.OneLoad, "faults: [ { at: 50min, crash: van-1, permanent: true } ]"));

        AssertRecovered(result, events);
        Vec3 at = events.Of<LoadStranded>().ShouldHaveSingleItem().At;
        at.X.ShouldBe(30_000, tolerance: 1);
        at.Y.ShouldBeInRange(12_000, 13_001);
        ServedBy(events).ShouldBe([new AgentId(1), new AgentId(2), new AgentId(2)]);
    }

    [Theory]
    [InlineData("", 300)]
    [InlineData("handover: 1min", 60)]
    public void A_load_changes_vans_in_the_time_of_a_handover_whatever_its_service_takes(string more, int seconds)
    {
        (_, SomeTown.EventKeeper events) = SomeTown.Watch(SomeTown.With(
            "  - { name: parcel, load: { kg: 5 }, delivery: { at: [30km, 30km], service: 20min } }",
            "faults: [ { at: 30min, crash: van-1, permanent: true } ]\n" + more));

        StopServed transfer = events.Of<StopServed>().First();
        LegDriven onward = events.Of<LegDriven>().Last(leg => leg.From == transfer.At);
        (onward.Departed - transfer.Began).Seconds.ShouldBe(seconds);
    }

    [Fact]
    public void A_vehicle_that_is_repaired_before_help_comes_brings_its_load_itself()
    {
        (RunResult result, SomeTown.EventKeeper events) = SomeTown.Watch(SomeTown.With(
            SomeTown.OneLoad, "faults: [ { at: 50min, crash: van-1, repair: 10min } ]"));

        AssertRecovered(result, events);
        events.Of<LoadStranded>().ShouldHaveSingleItem();
        ServedBy(events).ShouldBe([new AgentId(1), new AgentId(1)]);
    }

    [Fact]
    public void A_breakdown_too_short_to_be_noticed_only_delays()
    {
        (RunResult result, SomeTown.EventKeeper events) = SomeTown.Watch(SomeTown.With(
            SomeTown.OneLoad, "faults: [ { at: 50min, crash: van-1, repair: 5s } ]"));

        result.Ledger.Done.ShouldBe(1);
        events.Of<LoadStranded>().ShouldBeEmpty();
        ServedBy(events).ShouldBe([new AgentId(1), new AgentId(1)]);
    }

    [Fact]
    public void A_breakdown_of_the_dispatcher_loses_nothing()
    {
        (RunResult result, _) = SomeTown.Watch(SomeTown.With(
            SomeTown.OneLoad,
            "faults: [ { at: 1ms, crash: dispatcher, repair: 1min }, { at: 1h, crash: dispatcher } ]"));

        result.Ledger.Done.ShouldBe(1);
        result.Ledger.Violations.ShouldBeEmpty();
    }

    [Fact]
    public void A_slow_vehicle_arrives_later_by_what_it_is_slower()
    {
        (_, SomeTown.EventKeeper events) = SomeTown.Watch(SomeTown.With(
            SomeTown.OneLoad, "faults: [ { at: 15min, slow: van-1, factor: 0.5 } ]"));

        // 10 of 30 minutes at full speed, the other 20 at half speed.
        events.Of<StopServed>().First().Began.Seconds.ShouldBe((15 + 40) * 60, tolerance: 0.01);
    }

    [Fact]
    public void A_request_that_comes_in_during_the_day_is_served_in_its_window()
    {
        (RunResult result, SomeTown.EventKeeper events) = SomeTown.Watch(SomeTown.With(SomeTown.OneLoad + "\n" + """
              - { name: late, load: { kg: 5 }, release: 2h, pickup: { at: [5km, 0km], window: [2h, 3h] },
                  delivery: { at: [0km, 5km], window: [2h, 3h] } }
            """));

        result.Ledger.Done.ShouldBe(2);
        events.Of<StopServed>().ShouldAllBe(s => s.LateMicros == 0);
        events.Of<TaskAnnounced>().Last().Release.Seconds.ShouldBe(7500);
    }

    [Fact]
    public void A_window_that_nobody_can_keep_is_stretched_rather_than_the_request_lost()
    {
        (RunResult result, SomeTown.EventKeeper events) = SomeTown.Watch(SomeTown.With("""
              - { name: hasty, load: { kg: 5 }, delivery: { at: [30km, 0km], window: [0min, 10min] } }
            """));

        result.Ledger.Done.ShouldBe(1);
        events.Of<StopServed>().ShouldHaveSingleItem().LateMicros.ShouldBe(20 * SomeLogistics.Minute);
    }

    [Fact]
    public void A_load_that_fits_no_vehicle_fails_with_the_reason()
    {
        RunResult result = SomeTown.Run(SomeTown.With("""
              - { name: piano, load: { kg: 300 }, delivery: { at: [1km, 0km] } }
            """));

        TaskRecord task = result.Ledger.Tasks.ShouldHaveSingleItem();
        task.State.ShouldBe(TaskState.Failed);
        task.Reason.ShouldBe("nobody made a bid (2 refused: too small)");
    }

    [SkippableTheory]
    [Trait("Category", "Long")]
    [Trait("Category", "Exhaustive")]
    [InlineData("city-couriers")]
    [InlineData("lc101")]
    [InlineData("lr101")]
    [InlineData("c101")]
    public void Every_shipped_scenario_serves_all_and_recovers_from_every_failure(string name)
    {
        string path = Needs.Scenario(WorkingCopy.PathOf("scenarios", "logistics", name + ".yaml"));
        ScenarioResult loaded = Shipped.Loader.LoadFile(path, new ScenarioOverrides());
        loaded.Problems.ShouldBeEmpty();

        RunResult result = SequentialHost.Run(loaded.Simulation!);

        result.Outcome.ShouldBe(RunOutcome.Completed);
        result.Ledger.Violations.ShouldBeEmpty();
        result.Ledger.Done.ShouldBe(result.Ledger.Count);
        result.Metrics.Find("failures.detected").ShouldBe(result.Metrics.Find("failures.total"));
        result.Metrics.Find("failures.recovered").ShouldBe(result.Metrics.Find("failures.total"));
        if (result.Metrics.Find("gap.distance.percent") is { } gap)
        {
            gap.ShouldBeInRange(-0.01, 5);
        }
    }

    [Fact]
    public void States_of_agents_are_captured_and_restored_completely()
    {
        string text = SomeTown.With(SomeTown.OneLoad, "faults: [ { at: 50min, crash: van-1, repair: 10min } ]");
        Simulation simulation = SomeTown.Load(text);
        var used = new List<Agent>();
        SequentialHost.Run(simulation with
        {
            Agents = [.. simulation.Agents.Select(blueprint => blueprint with
            {
                Create = () =>
                {
                    Agent agent = blueprint.Create();
                    used.Add(agent);
                    return agent;
                },
            })],
            CreateReaders = () => [],
        });

        used.OfType<FleetDispatcher>().ShouldNotBeEmpty();
        foreach (Agent agent in used)
        {
            AgentBlueprint blueprint = simulation.Agents[agent is FleetDispatcher ? 0 : 1];
            byte[] captured = Captured(agent);
            Agent copy = blueprint.Create();
            AgentState.Read(new StateReader(captured), copy);
            Captured(copy).ShouldBe(captured);
        }
    }

    private static byte[] Captured(Agent agent)
    {
        var writer = new StateWriter();
        AgentState.Write(writer, agent);
        return writer.ToArray();
    }

    private static void AssertRecovered(RunResult result, SomeTown.EventKeeper events)
    {
        result.Ledger.Done.ShouldBe(1);
        result.Ledger.Violations.ShouldBeEmpty();
        events.Of<FailureDetected>().ShouldHaveSingleItem();
        result.Metrics.Find("failures.recovered").ShouldBe(1);
    }

    private static IEnumerable<AgentId> ServedBy(SomeTown.EventKeeper events) =>
        events.Records.Where(r => r.Event is StopServed).Select(r => r.Agent);
}
