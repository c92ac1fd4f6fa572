using Shouldly;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Tests.Kinds.Logistics;
using Xunit;

namespace TaskSwarm.Tests.AllKinds.Payments;

/// <summary>A job comes about every ten minutes. It takes the unit <c>quick</c> 150 s, and the others 240 s.</summary>
public sealed class BidderRecordTests
{
    /// <summary>With a crash every 60 s, a job takes it 65 x (e^2.5 - 1) = 727 s on average.</summary>
    [Theory]
    [InlineData("reauction")]
    [InlineData("plain")]
    [InlineData("central")]
    public void A_unit_that_keeps_crashing_stops_winning(string rule)
    {
        (RunResult result, SomeTown.EventKeeper events) =
            Day($"allocation: {{ rule: {rule} }}\nfaults: [{{ mtbf: 60s, mttr: 5s, agents: quick }}]");

        result.Metrics.Values["tasks.response.seconds.mean"].ShouldBeLessThan(1.1 * 240);
        events.Of<RecordDecided>().ShouldNotBeEmpty();
    }

    [Fact]
    public void A_crash_counts_although_the_lease_has_ended_before_the_repair()
    {
        (_, SomeTown.EventKeeper events) = Day("faults: [{ mtbf: 60s, mttr: 3min, agents: quick }]");

        events.Of<RecordDecided>().ShouldNotBeEmpty();
    }

    [Fact]
    public void One_accident_changes_no_later_award()
    {
        (RunResult result, SomeTown.EventKeeper events) = Day("faults: [{ at: 61min, crash: quick, repair: 5s }]");

        events.Of<BidsRaised>().ShouldBeEmpty();
        DoneByQuick(result).Skip(10).ShouldBe(DoneByQuick(Day("").Result).Skip(10));
    }

    [Fact]
    public void A_unit_that_has_recovered_gets_its_share_back()
    {
        IEnumerable<string> crashes =
            Enumerable.Range(1, 120).Select(k => $"{{ at: {k}min, crash: quick, repair: 5s }}");

        (RunResult result, SomeTown.EventKeeper events) = Day($"faults: [{string.Join(", ", crashes)}]");

        events.Of<BidsRaised>().ShouldNotBeEmpty();
        DoneByQuick(result).TakeLast(30).ShouldBe(DoneByQuick(Day("").Result).TakeLast(30));
    }

    [Fact]
    public void Lost_messages_are_not_held_against_a_bidder()
    {
        (RunResult result, SomeTown.EventKeeper events) =
            Day("network: { loss: 30% }\nallocation: { missedHeartbeats: 2 }");

        result.Metrics.Values["failures.false.alarms"].ShouldBeGreaterThan(10);
        events.Of<BidsRaised>().ShouldBeEmpty();
    }

    private static IEnumerable<bool> DoneByQuick(RunResult result) =>
        from task in result.Ledger.Tasks
        where task.State == TaskState.Done
        select result.AgentNames[task.Holder.Index] == "quick";

    private static (RunResult Result, SomeTown.EventKeeper Events) Day(string sections) => SomeTown.Watch($$"""
        taskswarm: 1
        kind: workflow
        name: record
        duration: 2d
        supervision: { maxRestarts: 100000 }
        units: [{ name: quick, speed: 8 }, { name: steady, count: 2, speed: 5 }]
        jobs:
          templates: { one: { tasks: [{ name: job, work: 1200 }] } }
          phases: [{ name: day, for: 12h, arrivals: [{ job: one, every: 10min }] }]
        {{sections}}
        """);
}
