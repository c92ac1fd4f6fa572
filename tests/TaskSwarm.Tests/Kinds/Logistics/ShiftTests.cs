using Shouldly;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Logistics.Runs;
using Xunit;
using static TaskSwarm.Tests.Kinds.Logistics.SomeLogistics;

namespace TaskSwarm.Tests.Kinds.Logistics;

/// <summary>A day of one vehicle: several tours, repairs. All expected times follow from distance and speed.</summary>
public sealed class ShiftTests
{
    /// <summary>One van in a depot at the origin, 60 km/h; the day begins after 10 minutes.</summary>
    private static string OneVan(string van, string requests, string more = "") => $$"""
        taskswarm: 1
        kind: logistics
        name: shift
        duration: 16h
        planning: 10min
        allocation: { heartbeat: 10s }
        reauction: { rounds: 30, dayRounds: 10 }
        depots: { hub: [0km, 0km] }
        vehicles:
          - { name: van, depot: hub, speed: 60km/h, {{van}} }
        requests:
        {{requests}}
        {{more}}
        """.ReplaceLineEndings("\n");

    /// <summary>Each load fills the van, so each takes a tour; the van arrives when the window opens.</summary>
    [Theory]
    [InlineData(1, 5, 9)]
    [InlineData(9, 5, 1)]
    [InlineData(5, 9, 1)]
    public void A_van_plans_all_tours_of_its_shift_in_any_order(int first, int second, int third)
    {
        (RunResult result, SomeTown.EventKeeper events) = SomeTown.Watch(OneVan(
            "capacity: { kg: 20 }, shift: [0h, 12h]", $$"""
              - { name: east, load: { kg: 17 }, delivery: { at: [10km, 0km], window: [{{first}}h, {{first + 1}}h] } }
              - { name: north, load: { kg: 17 }, delivery: { at: [0km, 10km], window: [{{second}}h, {{second + 1}}h] } }
              - { name: west, load: { kg: 17 }, delivery: { at: [-10km, 0km], window: [{{third}}h, {{third + 1}}h] } }
            """));

        result.Ledger.Done.ShouldBe(3);
        events.Of<StopServed>().Select(s => s.Began.Seconds / 60).ShouldBe([70, 310, 550]);
        events.Of<TourEnded>().Select(t => t.Millimetres).ShouldBe([20_000_000, 20_000_000, 20_000_000]);
    }

    /// <summary>Two ways of 24 km with a range of 30 km: an hour at the charger lies between them.</summary>
    [Fact]
    public void An_electric_van_recharges_between_its_tours()
    {
        (RunResult result, SomeTown.EventKeeper events) = SomeTown.Watch(OneVan(
            "capacity: { kg: 20 }, range: 30km, turnaround: 1h", """
              - { name: east, load: { kg: 1 }, delivery: { at: [12km, 0km] } }
              - { name: west, load: { kg: 1 }, delivery: { at: [-12km, 0km] } }
            """));

        result.Ledger.Done.ShouldBe(2);
        events.Of<StopServed>().Select(s => s.Began.Seconds / 60).ShouldBe([10 + 12, 10 + 24 + 60 + 12]);
    }

    /// <summary>The second order comes when the van is on its way with the first.</summary>
    [Fact]
    public void A_van_on_tour_is_loaded_for_its_next_one_in_its_turnaround()
    {
        (RunResult result, SomeTown.EventKeeper events) = SomeTown.Watch(OneVan(
            "capacity: { kg: 20 }, turnaround: 1h", """
              - { name: first, load: { kg: 1 }, delivery: { at: [20km, 0km] } }
              - { name: second, load: { kg: 1 }, release: 5min, delivery: { at: [0km, 20km] } }
            """));

        result.Ledger.Done.ShouldBe(2);
        events.Of<StopServed>().Select(s => s.Began.Seconds / 60).ShouldBe([10 + 20, 10 + 40 + 60 + 20]);
        events.Of<TourEnded>().Count().ShouldBe(2);
    }

    [Theory]
    [InlineData("", 2)]
    [InlineData(", maxReannouncements: 10", 0)]
    public void Requests_wait_for_their_only_van_unless_the_user_limits_the_announcements(string limit, int done)
    {
        string text = OneVan("capacity: { kg: 20 }", """
              - { name: soon, load: { kg: 1 }, delivery: { at: [10km, 0km], window: [1h, 2h] } }
              - { name: later, load: { kg: 1 }, delivery: { at: [0km, 10km], window: [3h, 12h] } }
            """, "faults: [ { at: 30min, crash: van, repair: 45min } ]");
        (RunResult result, SomeTown.EventKeeper events) = SomeTown.Watch(
            text.Replace("heartbeat: 10s", "heartbeat: 10s" + limit, StringComparison.Ordinal));

        result.Ledger.Done.ShouldBe(done);
        result.Metrics.Find("stops.late").ShouldBe(0);
        events.Of<StopServed>().Where(s => s.Kind != StopKind.Pickup).Select(s => s.Began.Seconds / 60).Take(1)
            .ShouldAllBe(minute => minute > 85 && minute < 87);
    }

    [Fact]
    public void A_load_aboard_waits_for_a_long_repair()
    {
        (RunResult result, SomeTown.EventKeeper events) = SomeTown.Watch(OneVan(
            "capacity: { kg: 20 }", SomeTown.OneLoad, "faults: [ { at: 55min, crash: van, repair: 3h } ]"));

        result.Ledger.Done.ShouldBe(1);
        events.Of<StopServed>().Select(s => s.Kind).ShouldBe([StopKind.Pickup, StopKind.Delivery]);
    }

    [Fact]
    public void A_request_that_no_van_can_ever_serve_fails_soon()
    {
        RunResult result = SomeTown.Run(OneVan(
            "capacity: { kg: 20 }, range: 30km", "  - { name: far, load: { kg: 1 }, delivery: { at: [16km, 0km] } }"));

        result.Ledger.CountOf(TaskState.Failed).ShouldBe(1);
        result.SimulatedTime.Seconds.ShouldBeLessThan(3600);
    }

    /// <summary>Until a repair the two days differ in nothing that the dispatcher can notice.</summary>
    [Fact]
    public void A_request_waits_for_a_lost_van_as_for_one_in_repair_until_its_shift_is_over()
    {
        static TaskRecord RequestAfter(string crash) => SomeTown.Run(OneVan(
            "capacity: { kg: 20 }, shift: [0h, 6h]",
            "  - { name: a, load: { kg: 1 }, delivery: { at: [1km, 0km], window: [4h, 5h] } }",
            $"faults: [ {{ at: 5min, crash: van, {crash} }} ]")).Ledger.Tasks.Single();

        TaskRecord lost = RequestAfter("permanent: true");

        lost.State.ShouldBe(TaskState.Failed);
        lost.EndedAt.Seconds.ShouldBeGreaterThan(6 * 3600);
        lost.EndedAt.ShouldBe(RequestAfter("repair: 15h").EndedAt);
    }

    [Property(MaxTest = 200)]
    public void An_additional_tour_is_feasible_and_has_its_price(int seed)
    {
        RandomStream random = Stream(seed);
        VehicleSpec vehicle = Vehicle(
            capacity: 4 + random.NextInt(6), range: 30_000_000 + random.NextInt(40_000_000), shiftEnd: 900 * Minute,
            fixedCost: 1_000_000) with
        { TurnaroundMicros = random.NextInt(30) * Minute };
        var route = new Route(vehicle);
        for (int id = 0; id < 9; id++)
        {
            TransportRequest request = RandomRequest(id, random);
            Insertion at = route.BestInsertion(request);
            (long before, Route? longer) = (route.Cost, route.WithTourFor(request));
            if (at.IsFeasible)
            {
                route.Insert(request, at);
                route.Cost.ShouldBe(before + at.Cost);
            }
            else if (longer is not null)
            {
                route.Reset(route.Start, longer.Stops);
            }

            RouteSimulation.Drive(vehicle, route.Stops).ShouldBe((true, route.Cost));
        }
    }
}
