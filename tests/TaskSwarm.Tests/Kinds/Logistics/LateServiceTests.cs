using Shouldly;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Tests.AllKinds;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Logistics;

/// <summary>Late is better than never, as long as a vehicle's shift lasts.</summary>
public sealed class LateServiceTests
{
    /// <summary>The van is repaired at minute 466 of the day. It drives 14 minutes to the pickup and 20 to the
    /// delivery, with 17 minutes of service, and its shift ends at 583.</summary>
    [Fact]
    public void A_load_whose_pickup_closes_while_the_only_van_is_repaired_is_fetched_late() => TextRuns.Run(
        """
        taskswarm: 1
        kind: logistics
        name: late
        seed: 1
        duration: 16h
        network: { latency: 50ms }
        planning: 10min
        depots: { depot: [0km, 0km] }
        vehicles: [{ name: van, depot: depot, speed: 50km/h, detour: 1, capacity: { kg: 30 }, shift: [127min, 583min] }]
        requests:
          - name: order
            load: { kg: 13 }
            pickup: { at: [10km, 6km], window: [406min, 466min], service: 8min }
            delivery: { at: [-6km, 9km], window: [406min, 632min], service: 9min }
        faults: [{ at: 403min, crash: van, repair: 73min }]
        """).Ledger.CountOf(TaskState.Done).ShouldBe(1);
}
