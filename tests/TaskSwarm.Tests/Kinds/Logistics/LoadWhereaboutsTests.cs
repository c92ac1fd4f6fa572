using Shouldly;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Runs;
using TaskSwarm.Tests.AllKinds;
using TaskSwarm.Tests.Kernel.Runs;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Logistics;

/// <summary>Vans drive 10 m a second along one road, and report every 10 s. The first leaves at 60 s for a door 6 km
/// away, so at 300 s it is heard 2.4 km from the hub.</summary>
public sealed class LoadWhereaboutsTests : DispatcherTest
{
    private const string Box = "{ name: box, load: { kg: 10 }, delivery: { at: [6km, 0km] } }";
    private const string CutOff = "faults: [{ at: 305s, cut: { between: van-1 }, for: 1h }]";

    public static string Vans(string sections, string request = Box, string allocation = "", int vans = 3) => $$"""
        taskswarm: 1
        kind: logistics
        name: vans
        duration: 3h
        allocation: { heartbeat: 10s, effort: 0.01{{allocation}} }
        planning: 1min
        depots: { hub: [0m, 0m] }
        vehicles: [{ name: van, count: {{vans}}, depot: hub, speed: 36km/h, capacity: { kg: 100 }, costPerKm: 1 }]
        requests: [{{request}}]
        {{sections}}
        """;

    [Theory]
    [InlineData(CutOff, "")]
    [InlineData(CutOff, ", strategy: large-neighbourhood-search")]
    [InlineData("faults: [{ at: 305s, silence: van-1, for: 1h }]", "")]
    public void One_van_drives_in_vain_for_the_load_of_one_that_is_only_unheard(string trouble, string allocation)
    {
        Day day = Watch(Vans(trouble, allocation: allocation));

        day.Deliverers.ShouldBe(["van-1"]);
        (day.Result.Ledger.Done, day["trips.in.vain"]).ShouldBe((1, 1));
        day["distance.km"].ShouldBe(2 * (6 + 2.4), tolerance: 0.01);
    }

    [Fact]
    public void A_van_that_leaves_the_range_delivers_alone_and_is_awaited()
    {
        Day day = Watch(Vans("network: { range: 2450m }"));

        day.Deliverers.ShouldBe(["van-1"]);
        (day.Result.Ledger.Done, day["trips.in.vain"], day["vehicle.van-1.distance.km"]).ShouldBe((1, 1, 12));
    }

    [Fact]
    public void A_quiet_day_has_no_trip_in_vain() => Watch(Vans(""))["trips.in.vain"].ShouldBe(0);

    [Fact]
    public void Nobody_sets_out_for_a_load_that_has_left_the_depot_unheard()
    {
        Day day = Watch(Vans("faults: [{ at: 59s, cut: { between: van-1 }, for: 1h }]"));

        day.Deliverers.ShouldBe(["van-1"]);
        day.Events.Of<LoadMissed>().ShouldHaveSingleItem();
        (day.Result.Ledger.Done, day["trips.in.vain"], day["distance.km"]).ShouldBe((1, 0, 12));
    }

    /// <summary>The first van is at the pickup at 260 s.</summary>
    [Theory]
    [InlineData("{ name: box, load: { kg: 10 }, pickup: { at: [2km, 0km] }, delivery: { at: [6km, 0km] } }", 12 + 4)]
    [InlineData("{ name: box, load: { kg: 10 }, pickup: { at: [2km, 0km] } }", 4 + 4)]
    public void A_pickup_that_was_fetched_unheard_is_not_fetched_again(string request, double kilometres)
    {
        Day day = Watch(Vans("faults: [{ at: 255s, cut: { between: van-1 }, for: 1h }]", request));

        (day.Result.Ledger.Done, day["trips.in.vain"], day["tasks.redundant"]).ShouldBe((1, 1, 0));
        day["distance.km"].ShouldBe(kilometres, tolerance: 0.01);
    }

    [Fact]
    public void A_load_that_is_lost_where_nobody_has_heard_stays_undelivered()
    {
        Day day = Watch(Vans(
            "faults: [{ at: 305s, cut: { between: van-1 } }, { at: 400s, crash: van-1, permanent: true }]"));

        day.Deliverers.ShouldBeEmpty();
        day["trips.in.vain"].ShouldBe(1);
        day.Result.Ledger.Tasks.ShouldHaveSingleItem().Reason.ShouldBe("the agent did not find the load");
        day.Events.Of<TaskAwarded>().Count().ShouldBe(2);
    }

    /// <summary>Its report of the breakdown, from 3,060 m, is the only message after its silence.</summary>
    [Fact]
    public void A_missing_load_is_sought_again_where_its_carrier_was_heard_since()
    {
        Day day = Watch(Vans(
            "faults: [{ at: 305s, silence: van-1, for: 60s }, { at: 366s, crash: van-1, permanent: true }]"));

        day.Events.Of<LoadStranded>().Select(load => Math.Round(load.At.X)).ShouldBe([2400, 3060]);
        (day.Result.Ledger.Done, day.Deliverers.Length, day["trips.in.vain"]).ShouldBe((1, 1, 1));
    }

    [Fact]
    public void A_repaired_van_sees_without_a_message_that_its_load_was_fetched()
    {
        Day day = Watch(Vans(
            "faults: [{ at: 305s, crash: van-1, repair: 6min }, { at: 310s, cut: { between: van-1 } }]"));

        day.Deliverers.ShouldBe(["van-2"]);
        (day["trips.in.vain"], day["breakdowns.loads.kept"]).ShouldBe((0, 0));
        day["distance.km"].ShouldBe(2 * (6 + 2.45), tolerance: 0.01);
    }

    [Fact]
    public void A_van_that_is_repaired_out_of_range_delivers_what_it_has()
    {
        Day day = Watch(Vans("network: { range: 2450m }\nfaults: [{ at: 400s, crash: van-1, repair: 10min }]"));

        day.Deliverers.ShouldBe(["van-1"]);
        day.Result.Ledger.Done.ShouldBe(1);
    }

    /// <summary>The cut begins when all know of the box, and ends after its delivery. The second van has driven in
    /// vain, unless the box lay in the depot.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData(Box, 0)]
    [InlineData("{ name: box, load: { kg: 10 }, pickup: { at: [2km, 0km] }, delivery: { at: [6km, 0km] } }", 1)]
    [InlineData("{ name: box, load: { kg: 1 }, pickup: { at: [2km, 0], service: 9s }, delivery: { at: [6km, 0] } }", 1)]
    public void Of_two_peers_that_reach_for_a_load_at_once_one_gets_it(string request, int tripsInVain)
    {
        string text = Vans(
            "faults: [{ at: 5s, cut: { between: van-1 }, for: 1h }]", request, ", initiator: peers", vans: 2);
        Day day = Watch(text);

        day.Deliverers.ShouldBe(["van-1"]);
        day.Result.Metrics.Values["trips.in.vain"].ShouldBe(tripsInVain);
        Distributed.Run(TextRuns.Load(text), processes: 3, regions: 3, every: 0).Digest.ShouldBe(day.Result.Digest);
    }

    [Fact]
    public void A_fork_knows_where_the_loads_are()
    {
        var at = SimTime.FromSeconds(200);
        var run = new RunCore(TextRuns.Load(Vans("")), 1);
        while (run.NextEvent < at && run.TryOpenWindow(out Window window))
        {
            SequentialHost.Step(run, window);
        }

        RunResult fork = SequentialHost.Run(run.Branch(TextRuns.Load(Vans(CutOff)), regions: 2, at));

        fork.Audit!.Findings.ShouldBeEmpty();
        (fork.Ledger.Done, fork.Metrics.Values["trips.in.vain"]).ShouldBe((1, 1));
    }

    [Fact]
    public void The_summary_begins_with_the_trip_in_vain_and_explain_tells_it()
    {
        Do("run", Save("vans.yaml", Vans(CutOff)), "--host", "sequential");
        _out.ToString().ShouldStartWith("vans: 1 trip in vain (van-2 did not find box)");

        Do("explain", "last", "box");
        _out.ToString().ShouldContain("van-2 finds nothing");
    }

    private static Day Watch(string text)
    {
        (RunResult result, SomeTown.EventKeeper events) = SomeTown.Watch(text);
        result.Outcome.ShouldBe(RunOutcome.Completed, result.Failure?.ToString());
        result.Violations.ShouldBeEmpty();
        result.Audit!.Findings.ShouldBeEmpty();
        return new Day(result, events);
    }

    private sealed record Day(RunResult Result, SomeTown.EventKeeper Events)
    {
        public string[] Deliverers =>
        [
            .. Events.Records.Where(r => r.Event is StopServed { Kind: StopKind.Delivery or StopKind.DropOff })
                .Select(r => Result.AgentNames[r.Agent.Index]),
        ];

        public double this[string metric] => Result.Metrics.Values[metric];
    }
}
