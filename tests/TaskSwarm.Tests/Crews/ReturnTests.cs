using Shouldly;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Tests.AllKinds;
using Xunit;

namespace TaskSwarm.Tests.Crews;

/// <summary>Robots return or change their speed after all tasks are awarded. Work begins at 10 s, and the makespan
/// counts from then.</summary>
public sealed class ReturnTests
{
    private const string Peers = "initiator: peers, knownTo: all, strategy: ";
    private const string OnePlace = "at: [0m, 0m]";
    private const string Hall = "area: [[0m, 0m], [100m, 100m]]";

    public static TheoryData<string> Auctions =>
    [
        "strategy: contract-net", "rule: plain", "strategy: cbba", "strategy: sequential-auction",
        "strategy: combinatorial-auction", Peers + "contract-net", Peers + "cbba", Peers + "sequential-auction",
        Peers + "pi", Peers + "cbaa",
    ];

    /// <summary>They are back 50 s after the beginning, and do three tasks each.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Auctions))]
    public void Repaired_robots_get_their_share_of_the_waiting_tasks(string allocation) =>
        MakespanOf(allocation, "{ at: 15s, crash: [robot-2, robot-3], repair: 45s }").ShouldBe(50 + 180, tolerance: 2);

    /// <summary>They are heard 50 s after the beginning at the latest.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Auctions))]
    public void Robots_that_have_missed_the_auction_get_their_share(string allocation) =>
        MakespanOf(allocation, "{ at: 0s, cut: { between: [robot-2, robot-3] }, for: 58s }")
            .ShouldBeLessThan(50 + 180 + 2);

    /// <summary>It has worked for 5 s, and needs 550 s for the rest.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Auctions))]
    public void A_slowed_robot_keeps_only_the_task_that_it_has_begun(string allocation) =>
        MakespanOf(allocation, "{ at: 15s, slow: robot-2, factor: 0.1 }").ShouldBe(555, tolerance: 1);

    /// <summary>It loses 27 s, and still does three tasks.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Auctions))]
    public void A_robot_that_regains_its_speed_gets_tasks_again(string allocation) =>
        MakespanOf(allocation, "{ at: 15s, slow: robot-2, factor: 0.1, for: 30s }").ShouldBe(27 + 180, tolerance: 2);

    [Fact]
    public void A_recall_does_not_use_up_the_announcements_of_a_task() =>
        MakespanOf("strategy: cbba, maxReannouncements: 0", "{ at: 15s, slow: robot-2, factor: 0.1 }")
            .ShouldBe(555, tolerance: 1);

    [Fact]
    [Trait("Category", "Long")]
    public void A_slowed_robot_of_a_large_crew_with_a_directory_loses_its_queue() =>
        MakespanOf("directory: {}", "{ at: 15s, slow: robot-002, factor: 0.1 }", robots: 101, tasks: 202)
            .ShouldBe(555, tolerance: 1);

    [Theory]
    [Trait("Category", "Long")]
    [Trait("Category", "Exhaustive")]
    [MemberData(nameof(Auctions))]
    public void Five_of_ten_robots_that_are_down_for_45_seconds_cost_at_most_30_percent(string allocation)
    {
        const string Outage = "{ at: 15s, crash: [robot-01, robot-02, robot-03, robot-04, robot-05], repair: 45s }";
        foreach (int seed in Enumerable.Range(1, TestExtent.Of(2, 5)))
        {
            double calm = MakespanOf(allocation, fault: "", robots: 10, tasks: 50, Hall, seed);

            MakespanOf(allocation, Outage, robots: 10, tasks: 50, Hall, seed).ShouldBeLessThan(1.3 * calm);
        }
    }

    private static double MakespanOf(
        string allocation, string fault, int robots = 3, int tasks = 9, string where = OnePlace, int seed = 1)
    {
        RunResult run = TextRuns.RunWithoutOptimum($$"""
            taskswarm: 1
            kind: assignment
            name: back
            seed: {{seed}}
            duration: 1h
            allocation: { heartbeat: 5s, {{allocation}} }
            agents: [{ name: robot, count: {{robots}}, {{where}}, speed: 1m/s }]
            tasks: [{ name: job, count: {{tasks}}, {{where}}, duration: 1min }]
            faults: [{{fault}}]
            """);

        run.Ledger.Done.ShouldBe(tasks);
        return run.Metrics.Values["crew.makespan.seconds"];
    }
}
