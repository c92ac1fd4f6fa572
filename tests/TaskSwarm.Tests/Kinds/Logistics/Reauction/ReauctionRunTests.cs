using Shouldly;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Agents;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Logistics.Reauction;

/// <summary>What a run keeps of the results of re-auction.</summary>
public sealed class ReauctionRunTests
{
    /// <summary>One van for 10 kg, with time for one tour. It is awarded the 9 kg first, and can take the two others
    /// instead.</summary>
    private static readonly string SwappedOut = SomeTown.With("""
          - { name: big, load: { kg: 9 }, delivery: { at: [10km, 0km], window: [60min, 70min] } }
          - { name: small-1, load: { kg: 4 }, delivery: { at: [10km, 1km], window: [60min, 70min] } }
          - { name: small-2, load: { kg: 4 }, delivery: { at: [10km, 2km], window: [60min, 70min] } }
        """)
        .Replace("count: 2", "count: 1", StringComparison.Ordinal)
        .Replace("heartbeat: 10s", "heartbeat: 10s, maxReannouncements: 100", StringComparison.Ordinal);

    [Fact]
    public void A_request_that_gave_way_to_two_others_is_announced_again_and_served_late()
    {
        (RunResult result, SomeTown.EventKeeper events) = SomeTown.Watch(SwappedOut);

        events.Of<TaskReannounced>().ShouldContain(e => e.Task == new TaskId(0) && e.Reason == ReasonCode.NotPlanned);
        result.Ledger.Tasks.ShouldAllBe(t => t.State == TaskState.Done);

        // There and back twice: once over both small loads, once for the big one.
        double small = Math.Sqrt(101) + 1 + Math.Sqrt(104);
        result.Metrics.Find("distance.km")!.Value.ShouldBe(small + 20, tolerance: 0.001);
    }

    [Fact]
    public void Rounds_that_the_planning_time_has_no_room_for_are_counted_and_explained()
    {
        // A round takes at least an offer and a bid with their calls, 1 s each: at most 150 in 5 minutes.
        string slow = SomeTown.With(SomeTown.OneLoad, "network: { latency: 500ms }")
            .Replace("heartbeat: 10s", "heartbeat: 10s, replyWithin: 2s", StringComparison.Ordinal)
            .Replace("rounds: 30", "rounds: 300", StringComparison.Ordinal);

        RunResult result = SomeTown.Run(slow);

        result.Metrics.Find("reauction.rounds.missed")!.Value.ShouldBeInRange(150, 299);
        SomeTown.ReaderOf(result).Advice.ShouldHaveSingleItem().ShouldContain("\"planning: ");
    }

    [Fact]
    public void The_planning_time_of_the_advice_has_room_for_all_rounds()
    {
        string slow = SomeTown.With(SomeTown.OneLoad, "network: { latency: 500ms }")
            .Replace("heartbeat: 10s", "heartbeat: 10s, replyWithin: 2s", StringComparison.Ordinal)
            .Replace("rounds: 30", "rounds: 300", StringComparison.Ordinal);
        string advice = SomeTown.ReaderOf(SomeTown.Run(slow)).Advice[0];

        RunResult result = SomeTown.Run(slow.Replace("planning: 5min", advice.Split('"')[1], StringComparison.Ordinal));

        result.Metrics.Find("reauction.rounds.missed").ShouldBeNull();
        result.Metrics.Find("reauction.rounds")!.Value.ShouldBeGreaterThanOrEqualTo(300);
        SomeTown.ReaderOf(result).Advice.ShouldBeEmpty();
    }

    [Fact]
    public void An_award_that_no_stop_serves_is_found_after_a_while()
    {
        var vehicle = new OwnedRoute(SomeLogistics.Vehicle());
        vehicle.TryTake(SomeLogistics.Request(1, null, new(1000, 0, 0))).ShouldBeTrue();

        vehicle.FindUnplanned([1, 2], now: 100, timeout: 50).ShouldBeEmpty();
        vehicle.FindUnplanned([1, 2], now: 149, timeout: 50).ShouldBeEmpty();
        vehicle.FindUnplanned([1, 2], now: 150, timeout: 50).ShouldBe([2]);
        vehicle.FindUnplanned([1], now: 160, timeout: 50).ShouldBeEmpty();
        vehicle.FindUnplanned([1, 2], now: 170, timeout: 50).ShouldBeEmpty();
    }

    [Fact]
    public void A_vehicle_without_room_refuses_because_it_is_full()
    {
        (_, SomeTown.EventKeeper events) = SomeTown.Watch(SwappedOut);

        events.Of<TaskReannounced>()
            .ShouldContain(e => e.Reason.Text == "nobody made a bid (1 refused: no capacity left)");
    }

    [Fact]
    public void A_request_without_a_time_window_is_never_due()
    {
        (_, SomeTown.EventKeeper events) = SomeTown.Watch(SomeTown.With(SomeTown.OneLoad));

        events.Of<TaskAnnounced>().ShouldHaveSingleItem().Due.ShouldBe(SimTime.Never);
    }

    [Fact]
    public void Bids_that_take_the_whole_reply_time_count()
    {
        RunResult result = SomeTown.Run(SomeTown.With(SomeTown.OneLoad, "network: { latency: 250ms }"));

        result.Ledger.Done.ShouldBe(1);
        result.Metrics.Find("negotiation.silent")!.Value.ShouldBe(0);
    }
}
