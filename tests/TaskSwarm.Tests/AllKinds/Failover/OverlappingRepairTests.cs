using Shouldly;
using Xunit;

namespace TaskSwarm.Tests.AllKinds.Failover;

/// <summary>Both workers are repaired and nothing has a deadline, so all work is done.</summary>
public sealed class OverlappingRepairTests
{
    [Fact]
    public void A_task_waits_for_the_repair_of_the_only_worker_for_its_input() => Done("edd", """
        tasks:
          - { name: first, only: [ben], release: 60min, work: 660 }
          - { name: second, only: [ada], release: 60min, work: 3480, after: [first] }
        faults: [{ at: 88min, crash: ada, repair: 53min }, { at: 12min, crash: ben, repair: 223min }]
        """).ShouldBe(2);

    [Fact]
    public void A_task_is_kept_for_a_worker_who_comes_back_while_a_plan_is_made() => Done("quantum-annealing", """
        tasks: [{ name: only, only: [ben], release: 166min, work: 3300 }]
        faults: [{ at: 35min, crash: ada, repair: 164min }, { at: 185min, crash: ben, repair: 14min }]
        """).ShouldBe(1);

    /// <summary>Ten retries end after 197 seconds; the crash is detected after 240.</summary>
    [Theory]
    [InlineData("contract-net")]
    [InlineData("sequential-auction")]
    [InlineData("combinatorial-auction")]
    [InlineData("cbba")]
    public void A_task_is_kept_for_a_worker_whose_crash_is_not_detected_yet(string strategy) => Done(strategy, """
        tasks: [{ name: only, only: [ben], work: 1680 }]
        faults: [{ at: 0min, crash: ben, repair: 53min }]
        """).ShouldBe(1);

    private static long Done(string strategy, string sections) => TextRuns.Run($$"""
        taskswarm: 1
        kind: workflow
        name: repairs
        duration: 1d
        network: { latency: 10ms }
        allocation: { strategy: {{strategy}}, effort: 0.05, heartbeat: 1min }
        planning: 60s
        units: [{ name: ada, speed: 2 }, { name: ben, speed: 1 }]
        {{sections}}
        """).Ledger.Done;
}
