using Shouldly;
using TaskSwarm.Crews.Runs;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Reports.Explain;
using TaskSwarm.Tests.Hosting;
using Xunit;

namespace TaskSwarm.Tests.Crews;

/// <summary>Re-auctions in which the agents of an assignment bid, and order their own queues.</summary>
public sealed class QueueMarketTests
{
    private const string Area = BiddingCrews.Area;

    /// <summary>The first call gives <c>middle</c> to <c>west</c>, which then has no room for <c>edge</c>.</summary>
    private const string Misled = """
        allocation: { objective: { distance: 1 } }
        agents:
          - { name: west, at: [0m, 0m], speed: 1m/s, maxTasks: 1 }
          - { name: east, at: [100m, 0m], speed: 1m/s, maxTasks: 1 }
        tasks: [{ name: middle, at: [40m, 0m], priority: 1 }, { name: edge, at: [-10m, 0m] }]
        """;

    [Theory]
    [InlineData("plain", 40 + 110, "bids only")]
    [InlineData("reauction", 60 + 10, "bids only")]
    [InlineData("central", 60 + 10, "central")]
    public void A_swap_mends_what_the_first_calls_got_wrong(string rule, double metres, string planning)
    {
        RunResult run = Run(Misled.Replace("{ objective", $"{{ rule: {rule}, objective", StringComparison.Ordinal));

        run.Metrics.Find("distance.km")!.Value.ShouldBe(metres / 1000, 1e-9);
        new CrewSummaryRules().Planning(run.Metrics).ShouldBe(planning);
    }

    [Fact]
    public void A_higher_penalty_for_unplaced_tasks_leaves_the_plan_to_bids() => new CrewSummaryRules()
        .Planning(Run(Misled.Replace("distance: 1", "distance: 1, unplaced: 1e12", StringComparison.Ordinal)).Metrics)
        .ShouldBe("bids only");

    [Fact]
    public void Peers_plan_by_bids() => new CrewSummaryRules().Planning(SequentialHost.Run(Load("""
        allocation: { initiator: peers }
        agents: [{ name: a, count: 2 }]
        tasks: [{ name: t }]
        """)).Metrics).ShouldBe("bids only");

    [Fact]
    public void Explain_gives_the_bid_by_which_a_task_has_moved() =>
        Explainer.Task(LiveHistory.Of(Load(Misled)), "middle").Lines
            .ShouldContain(entry => entry.Sentence.ToString().Contains("east wins with 60 m"));

    /// <summary>Each task takes a call, a bid and an answer for each of two agents.</summary>
    [Fact]
    public void Heartbeats_and_reports_do_not_count_as_negotiation() => Run("""
        allocation: { rule: plain }
        agents: [{ name: a, count: 2 }]
        tasks: [{ name: t, count: 3, duration: 10min }]
        """).Metrics.Find("negotiation.messages").ShouldBe(3 * 3 * 2);

    /// <summary>The makespan is two days in any case, and <c>busy</c> would save a second of work.</summary>
    [Theory]
    [InlineData("")]
    [InlineData(", after: [first]")]
    public void A_short_task_does_not_wait_for_an_agent_that_is_busy_for_a_day(string more) => Run($$"""
        agents: [{ name: busy }, { name: free }, { name: other }]
        tasks:
          - { name: first, duration: 1s, only: [free] }
          - { name: long, duration: 24h, only: [busy] }
          - { name: longest, duration: 48h, only: [other] }
          - { name: short, duration: [1s, 2s, 2s]{{more}} }
        """).Ledger.Tasks.Single(task => task.Name == "short").EndedAt.Seconds.ShouldBeLessThan(60);

    /// <summary>Every link is down for a tenth of the time, and often for longer than a call is repeated.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void Bursts_of_loss_do_not_end_a_session()
    {
        const string Makespan = "crew.makespan.seconds";
        const string Crew = $$"""
            planning: 5min
            allocation: { effort: 0.3, heartbeat: 1min }
            agents: [{ name: robot, count: 20, {{Area}}, speed: 1m/s }]
            tasks: [{ name: spot, count: 60, {{Area}}, duration: 10s }]

            """;

        RunResult lossy = Run(Crew + "network: { loss: 10%, burst: 4s }");

        lossy.Metrics.Find(Makespan)!.Value.ShouldBeLessThan(1.1 * Run(Crew).Metrics.Find(Makespan)!.Value);
    }

    [Theory]
    [InlineData("reauction", "")]
    [InlineData("central", "")]
    [InlineData("reauction", ", known: 1min, release: 2min")]
    [InlineData("reauction", ", team: true")]
    public void No_task_is_handed_to_a_near_robot_that_has_lost_by_lying(string rule, string more) => Run($$"""
        allocation: { rule: {{rule}}, objective: { distance: 1 } }
        faults: [{ at: 0s, lie: near, factor: 1000 }]
        agents: [{ name: near, at: [0m, 0m], speed: 1m/s }, { name: far, at: [100m, 0m], speed: 1m/s }]
        tasks: [{ name: valve, at: [10m, 0m]{{more}} }]
        """).Metrics.Find("distance.km")!.Value.ShouldBe(0.09, 1e-9);

    /// <summary>One robot and one line of spots: any order but that of the line is longer.</summary>
    [Theory]
    [InlineData("reauction")]
    [InlineData("central")]
    public void A_lost_notice_of_a_new_order_is_repeated(string rule) =>
        LawCases.ForSeeds(20, seed => ShouldFollowTheLine(rule, seed, percentLost: 30));

    /// <summary>On the first seed, a notice overtakes an award. On the second, the robot bids without one.</summary>
    [Theory]
    [InlineData(24)]
    [InlineData(52)]
    public void A_lost_award_leaves_no_task_out_of_order(int seed) =>
        ShouldFollowTheLine("reauction", seed, percentLost: 5);

    private static void ShouldFollowTheLine(string rule, int seed, int percentLost) => Run($$"""
        seed: {{seed}}
        network: { loss: {{percentLost}}% }
        allocation: { rule: {{rule}}, effort: 0.1, objective: { distance: 1 } }
        planning: 5min
        agents: [{ name: robot, at: [0m, 0m], speed: 1m/s }]
        tasks:
          - { name: spot, count: 6, area: [[10m, 0m], [190m, 0m]], duration: 10s }
          - { name: end, at: [200m, 0m], duration: 10s }
        """).Metrics.Find("distance.km")!.Value.ShouldBe(0.2, 1e-6);

    private static RunResult Run(string rest) => CrewLaws.Check(Load(rest));

    private static Simulation Load(string rest) => BiddingCrews.Load("assignment", rest);
}
