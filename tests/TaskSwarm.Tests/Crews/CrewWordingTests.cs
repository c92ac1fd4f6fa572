using Shouldly;
using TaskSwarm.App.Runs;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Explain;
using TaskSwarm.Reports.Stories;
using TaskSwarm.Tests.AllKinds;
using TaskSwarm.Tests.Hosting;
using Xunit;

namespace TaskSwarm.Tests.Crews;

/// <summary>How summaries, stories and explanations tell of a crew's bids, teams, optional tasks and slow-downs.
/// </summary>
public sealed class CrewWordingTests
{
    private const string Robot = "agents: [{ name: a, at: [0m, 0m], speed: 2m/s }]";

    /// <summary>The robot travels 20 m in 10 s, and is done after 70 s, which is 40 s late.</summary>
    [Theory]
    [InlineData("makespan: 1", "70 s")]
    [InlineData("response: 1", "70 s")]
    [InlineData("tardiness: 1", "40 s")]
    [InlineData("distance: 1", "20 m")]
    [InlineData("cost: 1", "7")]
    [InlineData("makespan: 2", "140")]
    [InlineData("makespan: 1, distance: 1", "90")]
    public void A_bid_has_the_unit_of_a_pure_objective(string objective, string bid)
    {
        var run = LiveHistory.Of(Load($$"""
            allocation: { rule: plain, objective: { {{objective}} } }
            {{Robot}}
            tasks: [{ name: valve, at: [20m, 0m], duration: 60s, due: 30s, cost: 7 }]
            """));

        LinesOf(Explainer.Task(run, "valve")).ShouldContain($"assigned to a for {bid}: the only bid");
        LinesOf(Explainer.Agent(run, "a")).ShouldContain($"wins valve for {bid}");
        Explainer.Task(run, "valve").Calls!.List().Single().Answers.Single().Bid.ShouldBe(bid);
        new ReplayStory(run, new StoryScope(SimTime.Zero, SimTime.Never)).Lines(CancellationToken.None)
            .ShouldContain(line => line.Text.Contains($"for a bid of {bid} (", StringComparison.Ordinal));
    }

    [Fact]
    public void A_task_that_needs_a_team_is_assigned_to_the_team()
    {
        var run = LiveHistory.Of(Load("""
            agents:
              - { name: a, at: [0m, 0m], speed: 1m/s, skills: [lift] }
              - { name: b, at: [100m, 0m], speed: 1m/s, skills: [lift] }
            tasks: [{ name: beam, at: [10m, 0m], duration: 60s, skills: [lift, lift], team: true }]
            """));

        LinesOf(Explainer.Task(run, "beam"))
            .ShouldContain("assigned to a and b as a team for 150 s: chosen from 2 bids, and led by a");
        LinesOf(Explainer.Agent(run, "a")).ShouldContain("wins beam in a team with b for 150 s");
    }

    [Theory]
    [InlineData("contract-net")]
    [InlineData("sequential-auction")]
    [InlineData("cbba")]
    [InlineData("annealing")]
    public void An_optional_task_that_costs_more_than_it_is_worth_is_left_out_and_an_impossible_one_fails(
        string strategy)
    {
        RunResult run = SequentialHost.Run(Load($$"""
            allocation: { strategy: {{strategy}}, effort: 0.01, objective: { worth: 1, unplaced: 0, distance: 1 } }
            agents: [{ name: a, at: [0m, 0m], speed: 2m/s, skills: [weld], budget: 1 }]
            tasks:
              - { name: near, at: [10m, 0m], value: 100 }
              - { name: far, at: [1km, 0m], value: 5 }
              - { name: heavy, at: [10m, 0m], value: 100, need: 2 }
            """));

        SummaryFacts.Results(run)[0].Value.ShouldBe("1 of 3 done, 1 left out, 1 failed");
        UndoneTasks.Of(run).Single(alike => alike.Tasks[0].Name == "far").Reason.ShouldStartWith("left out, ");
    }

    /// <summary>At full speed, the robot would have been done with both after 180 s. It takes twice as long.</summary>
    [Fact]
    public void A_task_behind_another_on_a_slowed_agent_is_late_because_of_the_slow_down()
    {
        var run = LiveHistory.Of(Load($$"""
            {{Robot}}
            tasks:
              - { name: first, at: [200m, 0m], duration: 10s, due: 130s }
              - { name: second, at: [220m, 0m], duration: 60s, due: 220s }
            faults: [{ at: 5s, slow: a, factor: 0.5 }]
            """));

        Diagnosis decisive = Explainer.Task(run, "second").Conclusion.Causes[0];

        decisive.Cause.ShouldBe(Cause.SlowDown);
        decisive.Took!.Value.Seconds.ShouldBe(180, 0.1);
    }

    private static string[] LinesOf(Explanation explanation) =>
        [.. explanation.Lines.Select(static line => line.Sentence.ToString())];

    private static Simulation Load(string rest) =>
        SomeCrews.WithoutOptimum(TextRuns.Load($"taskswarm: 1\nkind: assignment\nname: crew\nduration: 1h\n{rest}"));
}
