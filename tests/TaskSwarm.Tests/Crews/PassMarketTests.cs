using Shouldly;
using TaskSwarm.Crews.Runs;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Reports.Explain;
using TaskSwarm.Tests.Hosting;
using Xunit;

namespace TaskSwarm.Tests.Crews;

/// <summary>Re-auctions in passes: of tasks that wait for each other, need teams, arrive, or are optional.</summary>
public sealed class PassMarketTests
{
    /// <summary>The saw works for 22 min, and no job takes less than 2 min after it. Johnson's rule reaches that bound
    /// with the order c, a, d, e, b.</summary>
    private const string FlowShop = """
        machines: [{ name: saw }, { name: drill }]
        jobs:
          - { name: a, operations: [{ on: [saw], takes: 3min }, { on: [drill], takes: 6min }] }
          - { name: b, operations: [{ on: [saw], takes: 5min }, { on: [drill], takes: 2min }] }
          - { name: c, operations: [{ on: [saw], takes: 1min }, { on: [drill], takes: 2min }] }
          - { name: d, operations: [{ on: [saw], takes: 6min }, { on: [drill], takes: 6min }] }
          - { name: e, operations: [{ on: [saw], takes: 7min }, { on: [drill], takes: 5min }] }

        """;

    /// <summary><c>read</c> ends first on <c>near</c>, but its output then takes 100 s to the only unit for
    /// <c>train</c>.</summary>
    private const string Misled = """
        units: [{ name: near, speed: 2, bandwidth: 8Mbit/s }, { name: gpu, speed: 1, skills: [cuda] }]
        tasks:
          - { name: read, work: 20 }
          - { name: train, work: 30, skills: [cuda], inputs: [{ from: read, bytes: 100MB }] }

        """;

    [Theory]
    [InlineData("reauction", "bids only")]
    [InlineData("central", "central")]
    public void A_flow_shop_ends_as_early_as_by_the_rule_of_Johnson(string rule, string planning)
    {
        RunResult run = Run("manufacturing", FlowShop + $"allocation: {{ rule: {rule} }}");

        run.Metrics.Find("crew.makespan.seconds")!.Value.ShouldBe(24 * 60, 1e-3);
        new CrewSummaryRules().Planning(run.Metrics).ShouldBe(planning);
    }

    [Theory]
    [InlineData("plain", 10 + 100 + 30)]
    [InlineData("reauction", 20 + 30)]
    public void A_task_goes_to_where_its_output_is_needed(string rule, double seconds) =>
        Run("workflow", Misled + $"allocation: {{ rule: {rule} }}")
            .Metrics.Find("crew.makespan.seconds")!.Value.ShouldBe(seconds, 1e-3);

    [Fact]
    public void Explain_gives_the_bid_by_which_a_task_has_moved() =>
        Explanation("workflow", Misled, "read").ShouldContain(line => line.Contains("in pass") && line.Contains("gpu"));

    [Theory]
    [InlineData("reauction")]
    [InlineData("central")]
    public void Explain_tells_that_a_task_has_moved_within_its_queue(string rule) => "abcde"
        .SelectMany(job => Explanation("manufacturing", FlowShop + $"allocation: {{ rule: {rule} }}", $"{job}/1"))
        .ShouldContain(line => line.Contains("saw does") && line.Contains("ahead of"));

    [Fact]
    public void A_new_plan_is_followed_although_messages_are_lost() => LawCases.ForSeeds(60, FollowsItsPlan);

    [Theory]
    [InlineData(122)]
    [InlineData(475)]
    public void An_input_that_is_made_early_and_lost_is_asked_for_again(int seed) => FollowsItsPlan(seed);

    [Theory]
    [InlineData(236)]
    [InlineData(380)]
    public void A_session_begins_anew_if_a_task_changes_hands_during_it(int seed) => FollowsItsPlan(seed);

    /// <summary>The most valuable task is called first, and leaves no room for the two others.</summary>
    [Theory]
    [InlineData("reauction")]
    [InlineData("central")]
    public void An_optional_task_gives_way_to_two_that_are_worth_more(string rule) => Run("assignment", $$"""
        allocation: { rule: {{rule}}, objective: { worth: 1, unplaced: 0 } }
        agents: [{ name: a, budget: 10 }]
        tasks: [{ name: x, value: 10, need: 6 }, { name: y, value: 7, need: 5 }, { name: z, value: 7, need: 5 }]
        """).Metrics.Find("crew.worth").ShouldBe(14);

    [Fact]
    public void A_peer_does_no_optional_task_at_a_loss() => Run("assignment", """
        sense: max
        allocation: { initiator: peers, objective: { cost: 1, unplaced: 0 } }
        agents: [{ name: a, count: 2 }]
        tasks: [{ name: good, cost: 10 }, { name: bad, cost: -3 }]
        """).Ledger.Done.ShouldBe(1);

    [Fact]
    public void An_optional_task_is_left_out_if_it_takes_longer_than_its_penalty() => Run("assignment", """
        allocation: { objective: { makespan: 1, unplaced: 100 } }
        agents: [{ name: a }]
        tasks: [{ name: short, duration: 99s }, { name: long, duration: 101s }]
        """).Metrics.Find("crew.makespan.seconds")!.Value.ShouldBe(99, 1e-3);

    /// <summary>The mills can end at 20 and 40 min, and the last two jobs are then painted one after the other. A mill
    /// that is wrongly taken for failed may leave a third job to the other, and the last is painted at 60 min.
    /// </summary>
    private static void FollowsItsPlan(int seed)
    {
        const string Steps = "operations: [{ on: mill-*, takes: 20min }, { on: paint, takes: 5min }]";
        RunResult run = Run("manufacturing", $$"""
            seed: {{seed}}
            planning: 2min
            network: { loss: 30% }
            machines: [{ name: mill, count: 2 }, { name: paint }]
            jobs: [{{string.Join(", ", "abcd".Select(job => $"{{ name: {job}, {Steps} }}"))}}]
            """);

        int minutes = run.Metrics.Find("failures.false.alarms") > 0 ? 65 : 50;
        run.Metrics.Find("crew.makespan.seconds")!.Value.ShouldBeInRange(50 * 60, (minutes + 4) * 60);
    }

    private static RunResult Run(string kind, string rest) => CrewLaws.Check(BiddingCrews.Load(kind, rest));

    private static IEnumerable<string> Explanation(string kind, string rest, string task) =>
        Explainer.Task(LiveHistory.Of(BiddingCrews.Load(kind, rest)), task).Lines
            .Select(entry => entry.Sentence.ToString());
}
