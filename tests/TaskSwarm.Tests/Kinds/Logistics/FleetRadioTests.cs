using Shouldly;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Tests.AllKinds;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Logistics;

public sealed class FleetRadioTests
{
    private const string Fleet = """
        taskswarm: 1
        kind: logistics
        name: remote
        duration: 10h
        depots: { hub: [0km, 0km] }
        vehicles: [{ name: van, count: 2, depot: hub, speed: 60km/h, capacity: { kg: 100 } }]

        """;

    /// <summary>The van leaves at ten minutes, so it stands 5 km from the depot, and has had no heartbeat on its way.
    /// </summary>
    [Fact]
    public void A_van_that_breaks_down_out_of_range_tells_nobody_where_it_is() => TextRuns.Run(Fleet + """
        network: { range: 10m }
        allocation: { heartbeat: 20min }
        requests: [{ name: box, load: { kg: 50 }, delivery: { at: [20km, 0km] } }]
        faults: [{ at: 15min, crash: van-1, permanent: true }]
        """).Ledger.Done.ShouldBe(0);

    /// <summary>At worst, both vans drive there and back once.</summary>
    [Fact]
    public void A_van_does_not_turn_back_because_it_has_left_the_range()
    {
        RunResult result = TextRuns.Run(Fleet + """
            network: { range: 5km }
            requests: [{ name: visit, delivery: { at: [60km, 0km] } }]
            """);

        result.Ledger.Done.ShouldBe(1);
        result.Metrics.Values["distance.km"].ShouldBeLessThanOrEqualTo(240.001);
    }

    [Fact]
    public void A_peer_that_comes_second_to_a_load_has_driven_in_vain() => TextRuns.Run(Fleet + """
        network: { loss: 100% }
        allocation: { initiator: peers, knownTo: all }
        requests: [{ name: box, load: { kg: 50 }, pickup: { at: [0km, 10km] }, delivery: { at: [0km, 20km] } }]
        """).Metrics.Values["trips.in.vain"].ShouldBe(1);
}
