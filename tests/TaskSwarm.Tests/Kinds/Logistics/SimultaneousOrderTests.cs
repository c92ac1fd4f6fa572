using Shouldly;
using TaskSwarm.Kernel.Runs;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Logistics;

public sealed class SimultaneousOrderTests
{
    /// <summary>One tour of 20 km serves all.</summary>
    [Fact]
    public void A_van_does_not_leave_with_the_first_of_three_orders_that_come_together() => SomeTown.Run(SomeTown.With(
        """
          - { name: a, load: { kg: 1 }, release: 1h, delivery: { at: [10km, 0km] } }
          - { name: b, load: { kg: 1 }, release: 1h, delivery: { at: [10km, 0km] } }
          - { name: c, load: { kg: 1 }, release: 1h, delivery: { at: [10km, 0km] } }
        """)).Metrics.Find("distance.km").ShouldBe(20);

    /// <summary>The cheaper truck wins all orders and is lost before the day. Each order fills a van, whose tour takes
    /// an hour: one van would deliver the last after four hours.</summary>
    [Fact]
    public void The_orders_of_a_lost_truck_do_not_all_go_to_one_of_four_equal_vans()
    {
        RunResult run = SomeTown.Run("""
            taskswarm: 1
            kind: logistics
            name: day
            duration: 8h
            allocation: { rule: plain, heartbeat: 10s }
            depots: { hub: [0km, 0km] }
            vehicles:
              - { name: truck, depot: hub, speed: 60km/h, capacity: { kg: 40 }, shift: [0h, 7h], costPerKm: 0.5 }
              - { name: van, count: 4, depot: hub, speed: 60km/h, capacity: { kg: 10 }, shift: [0h, 7h], costPerKm: 1,
                  turnaround: 10min }
            requests:
              - { name: a, load: { kg: 10 }, delivery: { at: [30km, 0km] } }
              - { name: b, load: { kg: 10 }, delivery: { at: [30km, 0km] } }
              - { name: c, load: { kg: 10 }, delivery: { at: [30km, 0km] } }
              - { name: d, load: { kg: 10 }, delivery: { at: [30km, 0km] } }
            faults: [{ at: 2min, crash: truck, permanent: true }]
            """);

        run.Metrics.Find("requests.served").ShouldBe(4);
        run.Metrics.Find("vehicles.used").ShouldBe(4);
    }
}
