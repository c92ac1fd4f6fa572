using Shouldly;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Logistics;

/// <summary>Loads that lie in one of several depots.</summary>
public sealed class DepotLoadTests
{
    /// <summary>A parcel for a customer 21 km from the hub and 1 km from Ada's home.</summary>
    private const string Town = """
        taskswarm: 1
        kind: logistics
        name: town
        duration: 10h
        reauction: { rounds: 30, dayRounds: 10 }
        depots: { hub: [0km, 0km], home-of-ada: [20km, 0km] }
        vehicles:
          - { name: ada, depot: home-of-ada, speed: 60km/h, capacity: { kg: 10 } }
          - { name: van, depot: hub, speed: 60km/h, capacity: { kg: 10 }, costPerKm: 2 }
        requests:
          - { name: parcel, load: { kg: 5 }, delivery: { at: [21km, 0km] } }
        """;

    [Theory]
    [InlineData("", 20 + 21 + 1)]
    [InlineData("depot: hub, ", 20 + 21 + 1)]
    [InlineData("depot: home-of-ada, ", 1 + 1)]
    public void A_load_is_fetched_where_it_lies(string depot, int kilometres)
    {
        RunResult result = SomeTown.Run(Town.Replace("delivery:", depot + "delivery:", StringComparison.Ordinal));

        result.Ledger.Tasks.ShouldHaveSingleItem().State.ShouldBe(TaskState.Done);
        result.Metrics.Find("distance.km")!.Value.ShouldBe(kilometres, tolerance: 0.001);
    }

    [Fact]
    public void A_load_is_taken_aboard_when_the_vehicle_leaves_its_depot()
    {
        // Both loads lie in the hub, and the vans start there: the day's second request still fits into the first tour.
        string town = Town
            .Replace("at: [21km, 0km]", "at: [0km, 10km], window: [3h, 4h]", StringComparison.Ordinal)
            + "\n  - { name: late, load: { kg: 5 }, release: 1h, delivery: { at: [0km, 12km], window: [3h, 4h] } }\n";

        RunResult result = SomeTown.Run(town);

        result.Metrics.Find("vehicles.tours")!.Value.ShouldBe(1);
        result.Metrics.Find("distance.km")!.Value.ShouldBe(24, tolerance: 0.001);
    }
}
