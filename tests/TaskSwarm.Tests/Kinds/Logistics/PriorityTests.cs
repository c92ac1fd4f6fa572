using Shouldly;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Runs;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Logistics;

/// <summary>Days on which not all requests fit.</summary>
public sealed class PriorityTests
{
    /// <summary>A van that may serve two of five requests.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData("contract-net")]
    [InlineData("lp")]
    [InlineData("large-neighbourhood-search")]
    public void The_most_important_requests_are_served(string strategy)
    {
        RunResult result = SomeTown.Run(SomeTown.With("""
              - { name: a, priority: low, delivery: { at: [1km, 0km] } }
              - { name: b, delivery: { at: [1km, 1km] } }
              - { name: c, priority: express, delivery: { at: [9km, 0km] } }
              - { name: d, delivery: { at: [2km, 0km] } }
              - { name: e, priority: high, delivery: { at: [-9km, 0km] } }
            """)
            .Replace("count: 2, ", "maxStops: 2, ", StringComparison.Ordinal)
            .Replace("allocation: {", $"allocation: {{ strategy: {strategy}, effort: 0.1,", StringComparison.Ordinal));

        result.Ledger.Tasks.Where(t => t.State == TaskState.Done).Select(t => t.Name).ShouldBe(["c", "e"]);
    }

    /// <summary>The van waits for its first stop when the express request comes in; both begin at 3 h, 60 km apart.
    /// </summary>
    [Theory]
    [InlineData("normal", 0)]
    [InlineData("express", 1)]
    public void A_later_request_takes_the_place_of_a_less_important_one(string priority, int inTime)
    {
        (RunResult result, SomeTown.EventKeeper events) = SomeTown.Watch(SomeTown.With($$"""
              - { name: first, load: { kg: 1 }, delivery: { at: [30km, 0km], window: [3h, 3h] } }
              - { name: second, priority: {{priority}}, release: 1h, load: { kg: 1 },
                  delivery: { at: [-30km, 0km], window: [3h, 3h] } }
            """).Replace("count: 2, ", "", StringComparison.Ordinal));

        result.Ledger.Violations.ShouldBeEmpty();
        events.Of<StopServed>().Where(s => s.LateMicros == 0).Select(s => s.Request).ShouldBe([inTime]);
    }

    [Fact]
    public void The_least_important_request_whose_place_is_enough_gives_way()
    {
        VehicleSpec vehicle = SomeLogistics.Vehicle(capacity: 10, shiftEnd: 60 * SomeLogistics.Minute) with
        {
            TurnaroundMicros = 60 * SomeLogistics.Minute,
        };
        var route = new Route(vehicle);
        foreach ((int id, int load, int priority) in new[] { (1, 2, 0), (2, 4, 1), (3, 4, 2) })
        {
            TransportRequest request = Some(id, load, priority);
            route.Insert(request, route.BestInsertion(request));
        }

        int[]? LeftWith(int load, int priority) => route.InPlaceOfOthers(Some(9, load, priority), _ => true)?.Stops
            .Select(s => s.Request.Id).Order().ToArray();
        LeftWith(load: 2, priority: 3).ShouldBe([2, 3, 9]);
        LeftWith(load: 4, priority: 3).ShouldBe([1, 3, 9]);
        LeftWith(load: 6, priority: 3).ShouldBe([3, 9]);
        LeftWith(load: 6, priority: 1).ShouldBeNull();
        LeftWith(load: 2, priority: 0).ShouldBeNull();
    }

    private static TransportRequest Some(int id, long load, int priority) =>
        SomeLogistics.Request(id, null, new Vec3(1000, 0, 0), load) with { Priority = priority };
}
