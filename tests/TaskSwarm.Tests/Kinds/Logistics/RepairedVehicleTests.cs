using Shouldly;
using TaskSwarm.Kernel.Runs;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Logistics;

public sealed class RepairedVehicleTests
{
    /// <summary>The letter comes in while only the dear bike can bid. The van then takes it along, and drives 8 km out
    /// and back. The jitter lets a call overtake the van's clearance on some seeds.</summary>
    [Fact]
    public void A_repaired_van_takes_over_what_was_awarded_while_it_was_down()
    {
        foreach (int seed in Enumerable.Range(1, 10))
        {
            RunResult day = SomeTown.Run($$"""
                taskswarm: 1
                kind: logistics
                name: repair
                seed: {{seed}}
                duration: 4h
                planning: 1min
                network: { latency: 20ms, jitter: 15ms }
                allocation: { heartbeat: 10s, effort: 0.01 }
                depots: { hub: [0m, 0m] }
                vehicles:
                  - { name: van, depot: hub, speed: 36km/h, capacity: { kg: 100 }, costPerKm: 1 }
                  - { name: bike, depot: hub, speed: 36km/h, capacity: { kg: 5 }, costPerKm: 10 }
                requests:
                  - { name: box, load: { kg: 10 }, delivery: { at: [6km, 0km] } }
                  - { name: letter, release: 10min, load: { kg: 1 },
                      pickup: { at: [7km, 0km], window: [2h, 3h] }, delivery: { at: [8km, 0km] } }
                faults: [{ at: 5min, crash: van, repair: 15min }]
                """);

            day.Metrics.Values["cost.total"].ShouldBe(16, tolerance: 0.01, $"seed {seed}");
        }
    }
}
