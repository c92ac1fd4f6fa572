using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Logistics.Runs;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Logistics;

/// <summary>Loads that go to a depot.</summary>
public sealed class ReturnTests
{
    private const string OneReturn = """
          - { name: return, load: { kg: 8 }, pickup: { at: [30km, 0km], window: [1h, 2h], service: 10min } }
        """;

    [Theory]
    [InlineData("contract-net")]
    [InlineData("large-neighbourhood-search")]
    public void A_return_is_done_when_its_vehicle_is_back(string strategy)
    {
        (RunResult result, SomeTown.EventKeeper events) = SomeTown.Watch(SomeTown.With(OneReturn).Replace(
            "allocation: {", $"allocation: {{ strategy: {strategy},", StringComparison.Ordinal));

        result.Ledger.Violations.ShouldBeEmpty();
        events.Of<StopServed>().ShouldHaveSingleItem().Kind.ShouldBe(StopKind.Collection);
        MinuteOf<TaskCompleted>(events).ShouldBe(5 + 60 + 10 + 30);
        result.Metrics.Find("tasks.deadline.misses").ShouldBe(0);
    }

    /// <summary>Van of 10 kg: a load of 8 kg goes out, then one comes back; two returns need two tours.</summary>
    [Theory]
    [InlineData("delivery: { at: [20km, 0km] }", 1, 60)]
    [InlineData("pickup: { at: [20km, 0km] }", 2, 100)]
    public void A_return_takes_the_room_that_deliveries_before_it_leave(string other, int tours, int kilometres)
    {
        RunResult result = SomeTown.Run(SomeTown
            .With(OneReturn + $"\n  - {{ name: other, load: {{ kg: 8 }}, {other} }}")
            .Replace("count: 2, ", "", StringComparison.Ordinal));

        result.Ledger.Done.ShouldBe(2);
        result.Metrics.Find("vehicles.tours").ShouldBe(tours);
        result.Metrics.Find("distance.km")!.Value.ShouldBe(kilometres, tolerance: 0.001);
    }

    /// <summary>The van breaks down on its way home, 15 km from the depot.</summary>
    [Theory]
    [InlineData("repair: 10min", 1)]
    [InlineData("permanent: true", 2)]
    public void A_return_aboard_a_broken_vehicle_still_comes_to_the_depot(string repair, int bringer)
    {
        (RunResult result, SomeTown.EventKeeper events) = SomeTown.Watch(SomeTown.With(
            OneReturn, $"faults: [ {{ at: 90min, crash: van-1, {repair} }} ]"));

        result.Ledger.Done.ShouldBe(1);
        result.Ledger.Violations.ShouldBeEmpty();
        events.Of<TaskCompleted>().ShouldHaveSingleItem().By.ShouldBe(new AgentId(bringer));
        events.Of<StopServed>().Count().ShouldBe(bringer);
    }

    [Fact]
    public void A_return_goes_to_the_depot_that_it_names()
    {
        (RunResult result, SomeTown.EventKeeper events) = SomeTown.Watch(SomeTown.With(OneReturn)
            .Replace("home: [0m, 0m]", "home: [0m, 0m], shop: [30km, 10km]", StringComparison.Ordinal)
            .Replace("load:", "depot: shop, load:", StringComparison.Ordinal));

        result.Ledger.Done.ShouldBe(1);
        events.Of<StopServed>().Select(s => s.At.Y).ShouldBe([0, 10_000]);
    }

    private static double MinuteOf<T>(SomeTown.EventKeeper events) =>
        Math.Round(events.Records.Single(r => r.Event is T).Time.Seconds / 60);
}
