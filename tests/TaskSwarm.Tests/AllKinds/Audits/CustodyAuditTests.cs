using Shouldly;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Runs;
using TaskSwarm.Tests.Kinds.Logistics;
using Xunit;

namespace TaskSwarm.Tests.AllKinds.Audits;

/// <summary>The first van leaves with a box for a door 6 km away. After 2,450 m it breaks down or is cut off, and the
/// second is sent for the box.</summary>
public sealed class CustodyAuditTests
{
    private static readonly string Lost =
        LoadWhereaboutsTests.Vans("faults: [{ at: 305s, crash: van-1, permanent: true }]");

    private static readonly string Repaired =
        LoadWhereaboutsTests.Vans("faults: [{ at: 305s, crash: van-1, repair: 10min }]");

    private static readonly string CutOff =
        LoadWhereaboutsTests.Vans("faults: [{ at: 305s, cut: { between: van-1 }, for: 1h }]");

    [Fact]
    public void A_load_may_change_vans_at_a_breakdown()
    {
        Forgery.OfScenario(Lost, Lost).ShouldBeEmpty();
        Forgery.OfScenario(Repaired, Repaired).ShouldBeEmpty();
    }

    [Fact]
    public void A_load_that_is_taken_from_a_van_without_a_breakdown_is_found() =>
        Forgery.OfEvents<AgentCrashed>(Lost, _ => null)
            .ShouldContain("loads: box is taken aboard by van-2 while it is aboard van-1");

    [Fact]
    public void A_load_that_is_taken_where_the_broken_van_is_not_is_found() => Forgery
        .OfEvents<LegDriven>(Repaired, leg => leg.Departed.Seconds == 60 ? leg with { To = new Vec3(900, 0, 0) } : leg)
        .ShouldContain("loads: box is taken aboard by van-2 while it is aboard van-1");

    [Fact]
    public void A_load_that_is_found_where_a_moving_van_was_last_heard_is_in_two_places() =>
        Forgery.OfEvents<LoadMissed>(CutOff, missed => new TaskStarted(new TaskId(missed.Request), 2))
            .ShouldBe(["loads: box is taken aboard by van-2 while it is aboard van-1"]);

    [Fact]
    public void A_second_delivery_is_found() => Forgery
        .OfEvents<StopServed>(
            LoadWhereaboutsTests.Vans("", """
                { name: box, load: { kg: 1 }, delivery: { at: [6km, 0km] } },
                  { name: bag, load: { kg: 1 }, delivery: { at: [7km, 0km] } }
                """),
            stop => stop with { Request = 0 })
        .ShouldContain("loads: box is delivered by van-1 after van-1 has delivered it");

    [Fact]
    public void A_delivery_by_a_van_that_has_not_fetched_the_load_is_found() =>
        Forgery.OfEvents<TaskStarted>(Lost, started => started.Attempt == 1 ? started : null)
            .ShouldBe(["loads: box is delivered by van-2 while it is aboard van-1"]);
}
