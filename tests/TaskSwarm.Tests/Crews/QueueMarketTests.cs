using System.Text;
using Shouldly;
using TaskSwarm.Actors;
using TaskSwarm.Crews.Runs;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Reports.Explain;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Tests.Hosting;
using TaskSwarm.Tests.Kernel.Agents;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Crews;

/// <summary>Re-auctions in which the agents of an assignment bid, and order their own queues.</summary>
public sealed class QueueMarketTests
{
    private const string Area = "area: [[0m, 0m], [200m, 200m]]";

    /// <summary>The first call gives <c>middle</c> to <c>west</c>, which then has no room for <c>edge</c>.</summary>
    private const string Misled = """
        allocation: { objective: { distance: 1 } }
        agents:
          - { name: west, at: [0m, 0m], speed: 1m/s, maxTasks: 1 }
          - { name: east, at: [100m, 0m], speed: 1m/s, maxTasks: 1 }
        tasks: [{ name: middle, at: [40m, 0m], priority: 1 }, { name: edge, at: [-10m, 0m] }]
        """;

    private static readonly string[] Objectives =
        ["makespan: 1", "distance: 1", "cost: 1", "response: 1", "tardiness: 1, makespan: 0.01", "imbalance: 1"];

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
    public void Explain_gives_the_bid_by_which_a_task_has_moved() =>
        Explainer.Task(LiveHistory.Of(Load(Misled)), "middle").Lines
            .ShouldContain(entry => entry.Sentence.ToString().Contains("east wins with 60", StringComparison.Ordinal));

    /// <summary>Each task takes a call, a bid and an answer for each of two agents.</summary>
    [Fact]
    public void Heartbeats_and_reports_do_not_count_as_negotiation() => Run("""
        allocation: { rule: plain }
        agents: [{ name: a, count: 2 }]
        tasks: [{ name: t, count: 3, duration: 10min }]
        """).Metrics.Find("negotiation.messages").ShouldBe(3 * 3 * 2);

    [Fact]
    public void A_short_task_does_not_go_to_an_agent_that_is_busy_for_a_day() => Run("""
        agents: [{ name: busy }, { name: free }]
        tasks: [{ name: long, duration: 24h, only: [busy] }, { name: short, duration: [1s, 2s] }]
        """).Ledger.Tasks.Single(task => task.Name == "short").Holder.Index.ShouldBe(2);

    [Fact]
    public void An_agent_that_bids_a_thousand_times_its_cost_gets_no_task() => LawCases.ForSeeds(12, seed =>
    {
        // Under tardiness and imbalance, a task can cost nothing, and so can a thousand times that.
        RunResult run = Run(Invariant($$"""
            seed: {{seed}}
            network: { loss: {{seed % 3 * 10}}% }
            allocation: { objective: { {{Objectives[seed % 4]}} } }
            faults: [{ at: 0s, lie: robot-1, factor: 1000 }]
            planning: 10min
            agents: [{ name: robot, count: 4, {{Area}}, speed: 1m/s }]
            tasks: [{ name: spot, count: 9, {{Area}}, random: { duration: [20s, 90s], cost: [5, 9] } }]
            """));

        run.Ledger.Tasks.ShouldAllBe(task => task.State == TaskState.Done && task.Holder.Index != 1);
    });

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
    public void A_lost_notice_of_a_new_order_is_repeated(string rule) => LawCases.ForSeeds(20, seed => Run($$"""
        seed: {{seed}}
        network: { loss: 30% }
        allocation: { rule: {{rule}}, effort: 0.1, objective: { distance: 1 } }
        planning: 5min
        agents: [{ name: robot, at: [0m, 0m], speed: 1m/s }]
        tasks:
          - { name: spot, count: 6, area: [[10m, 0m], [190m, 0m]], duration: 10s }
          - { name: end, at: [200m, 0m], duration: 10s }
        """).Metrics.Find("distance.km")!.Value.ShouldBe(0.2, 1e-6));

    [Fact]
    [Trait("Category", "Long")]
    public void No_law_is_broken_and_every_task_comes_to_an_end_under_any_fault() =>
        LawCases.ForSeeds(90, seed => CrewLaws.Check(RandomCrew(seed)));

    [Fact]
    [Trait("Category", "Long")]
    public void A_crew_captured_in_any_window_is_restored_whole() => LawCases.ForSeeds(12, seed =>
        CaptureCheck.Run(RandomCrew(seed), n => n % (7 + (seed % 50)) == 0, StateFieldSelector.IsTransient)
            .ShouldBeEmpty());

    [Fact]
    [Trait("Category", "Long")]
    public void The_digest_is_the_same_on_all_hosts() => LawCases.ForSeeds(6, seed =>
    {
        Simulation simulation = RandomCrew(seed);
        string digest = SequentialHost.Run(simulation).Digest;
        SequentialHost.Run(Forgetful.Of(simulation)).Digest.ShouldBe(digest);
        ActorHost.Run(new RunCore(simulation, 3), new ActorHostOptions { Workers = 2 }).Digest.ShouldBe(digest);
    });

    private static Simulation RandomCrew(int seed)
    {
        var random = new RandomStream((ulong)seed, "random", "market");
        string If(string text) => random.NextInt(3) == 0 ? text : "";
        int agents = 2 + random.NextInt(4);
        var faults = new StringBuilder();
        for (int left = random.NextInt(4); left > 0; left--)
        {
            string agent = Invariant($"robot-{1 + random.NextInt(agents)}");
            string[] sorts =
            [
                $"crash: {agent}", "crash: dispatcher", $"slow: {agent}, factor: 0.5, for: 1min",
                $"silence: {agent}, for: 3s", $"lie: {agent}, factor: 0.5",
            ];
            int millis = random.NextInt(random.NextInt(2) == 0 ? 10_000 : 200_000);
            faults.Append(Invariant($"{{ at: {millis}ms, {sorts[random.NextInt(sorts.Length)]} }}, "));
        }

        return Load(Invariant($$"""
            seed: {{seed}}
            network: { loss: {{random.NextInt(3) * 10}}%{{If(", jitter: 30ms")}} }
            allocation: { objective: { {{Objectives[seed % Objectives.Length]}} } }
            faults: [{{faults}}]
            agents:
              - { name: robot, count: {{agents}}, {{Area}},
                  speed: 2m/s{{If(", home: [0m, 0m]")}}{{If(", budget: 12")}} }
            tasks:
              - { name: spot, count: {{1 + random.NextInt(10)}}, {{Area}}{{If(", due: 3min")}}{{If(", release: 1min")}},
                  random: { duration: [5s, 60s], cost: [1, 9], need: [1, 6] } }
              - { name: urgent, count: 2, {{Area}}, duration: 20s{{If(", priority: 1")}}{{If(", deadline: 90s")}} }
            """));
    }

    private static RunResult Run(string rest) => CrewLaws.Check(Load(rest));

    private static Simulation Load(string rest)
    {
        ScenarioResult loaded = Shipped.Loader.LoadText(
            "crew.yaml", $"taskswarm: 1\nkind: assignment\nname: crew\nduration: 3d\n{rest}", ScenarioOverrides.None);
        loaded.Problems.ShouldBeEmpty();
        return SomeCrews.WithoutOptimum(loaded.Simulation!);
    }
}
