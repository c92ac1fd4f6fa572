using Shouldly;
using TaskSwarm.Foraging.Field;
using TaskSwarm.Foraging.Players;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Policies;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Tests.AllKinds;
using TaskSwarm.Tests.Kernel.Runs;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Foraging;

public sealed class ForagingScenarioTests
{
    private const string Training =
        "allocation: { strategy: learned }\nfields: 8\ncoop: true\nsize: 6\nfoods: 1";

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("contract-net", "coop: true", 1, 20)]
    [MoreData("contract-net", "{ size: 10, players: 3, foods: 3 }", 0.99, 30)]
    [InlineData("greedy", "coop: true", 1, 16)]
    [MoreData("greedy", "{ size: 10, players: 3, foods: 3, sight: 3 }", 0.5, 50)]
    [MoreData("optimal", "coop: true", 1, 11)]
    [InlineData("random", "coop: true", 0, 50)]
    public void Players_collect_all_that_their_strategy_lets_them(
        string strategy, string field, double atLeast, double longest)
    {
        RunResult result = TextRuns.Run(Scenario(
            $"allocation: {{ strategy: {strategy} }}\nfields: 10\nepisodes: 100\n"
            + field.Trim('{', '}', ' ').Replace(", ", "\n", StringComparison.Ordinal)));

        result.EndReason.ShouldBe("all episodes are over");
        result.Metrics.Find("foraging.episodes").ShouldBe(100);
        result.Metrics.Find("foraging.return.mean")!.Value.ShouldBeInRange(atLeast, 1.0001);
        result.Metrics.Find("foraging.steps.mean")!.Value.ShouldBeLessThanOrEqualTo(longest);
    }

    /// <summary>A field does not wait for players who are down, and negotiations survive lost messages.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData("contract-net")]
    [InlineData("greedy")]
    [InlineData("optimal")]
    public void Episodes_go_on_when_players_fail(string strategy)
    {
        RunResult result = TextRuns.Run(Scenario(
            $"allocation: {{ strategy: {strategy} }}\ncoop: true\nepisodes: 20\nfaults:\n"
            + "  - { at: 15s, crash: player-1, repair: 5s }\n  - { at: 40s, crash: player-2, repair: 5s }",
            "loss: 5%"));

        result.Metrics.Find("foraging.episodes").ShouldBe(20);
        result.Metrics.Find("foraging.return.mean")!.Value.ShouldBeGreaterThan(0.8);
    }

    /// <summary>Among eight players, one often stands beside the only load from the start.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData("size: 7\nplayers: 8\nfoods: 1")]
    [InlineData("size: 9\nplayers: 5\nfoods: 5")]
    public void Bidding_costs_no_steps_and_each_collected_load_is_a_task_done(string field)
    {
        RunResult Run(string strategy) =>
            TextRuns.Run(Scenario($"allocation: {{ strategy: {strategy} }}\nepisodes: 30\n{field}"));

        RunResult bidding = Run("contract-net");

        bidding.Metrics.Values["foraging.steps"]
            .ShouldBeLessThanOrEqualTo(1.05 * Run("greedy").Metrics.Values["foraging.steps"]);
        bidding.Ledger.Done.ShouldBe(bidding.Ledger.Tasks.Count());
    }

    /// <summary>A search by hand: the players stand one step from the places beside the only load.</summary>
    [Fact]
    public void The_exact_search_takes_the_fewest_steps()
    {
        Piece[] players = [new(0, 2, 1), new(4, 2, 2)];
        Piece[] loads = [new(2, 2, 3)];

        IReadOnlyList<(long State, PlayerAction[] Actions)> plan = new JointSearch(5, players, loads).Solve();

        plan.Select(step => step.Actions).ShouldBe(
            [[PlayerAction.South, PlayerAction.North], [PlayerAction.Lift, PlayerAction.Lift]]);
    }

    [Theory]
    [Trait("Category", "Long")]
    [MoreData("fields: 8\nplayers: 2", "algorithm: ppo, episodes: 3000, ppo: { steps: 32 }, batch: 128, rate: 0.002")]
    [InlineData("players: 1", "algorithm: dqn, episodes: 400")]
    [InlineData("players: 1", "algorithm: q-learning, episodes: 2000")]
    public void Players_learn(string players, string learning)
    {
        RunResult result = TextRuns.Run(Scenario(
            $"{players}\nallocation: {{ strategy: learned }}\ncoop: true\nsize: 6\nfoods: 1\n"
            + $"learning: {{ train: true, {learning} }}"));

        double first = result.Metrics.Find("learning.return.first")!.Value;
        result.Metrics.Find("learning.return.mean")!.Value.ShouldBeGreaterThan(first + 0.1);
        result.Reader<LearningLog>()!.Progress.ShouldBe(1);
        result.Reader<LearningLog>()!.Plot(result.AgentNames).Panels.Count.ShouldBe(2);
    }

    /// <summary>The benchmark's task 8x8-2p-2f-coop, with the default settings. Other seeds reach 0.97 to 1.</summary>
    [Fact]
    [Trait("Category", "Long")]
    [Trait("Category", "Exhaustive")]
    public void Two_players_learn_to_collect_almost_everything()
    {
        RunResult result = TextRuns.Run(Scenario(
            "allocation: { strategy: learned }\ncoop: true\nfields: 64\nlearning: { train: true, episodes: 60000 }"));

        result.Metrics.Find("learning.return.mean")!.Value.ShouldBeGreaterThan(0.95);
    }

    /// <summary>Snapshots fall into the midst of episodes, between the reports of players and the learner's update.
    /// </summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData("ppo")]
    [MoreData("dqn")]
    public void A_training_that_is_resumed_ends_with_the_same_policy(string algorithm)
    {
        string text = Scenario(
            $"{Training}\nlearning: {{ train: true, episodes: 160, algorithm: {algorithm}"
            + (algorithm == "ppo" ? ", ppo: { steps: 16 } }" : ", exploration: { warmUp: 100 } }"));
        RunResult whole = TextRuns.Run(text);
        RunResult resumed = Snapshots.Run(TextRuns.Load(text), every: 97, 1, 2, 3);

        SnapshotLaws.ShouldBeSame(resumed, whole);
        IReadOnlyList<PolicyFile> policies = whole.Reader<LearningLog>()!.Policies(whole.AgentNames);
        policies.Count.ShouldBe(algorithm == "ppo" ? 1 : 16);
        resumed.Reader<LearningLog>()!.Policies(resumed.AgentNames).Select(p => Convert.ToHexString(p.Onnx))
            .ShouldBe(policies.Select(p => Convert.ToHexString(p.Onnx)));
    }

    /// <summary>Updates do not wait for the reports of a player who is down.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void A_training_goes_on_when_a_player_fails()
    {
        RunResult result = TextRuns.Run(Scenario(
            $"{Training}\nlearning: {{ train: true, episodes: 400, ppo: {{ steps: 16 }} }}\n"
            + "faults: [{ at: 300ms, crash: player-3-1, repair: 400ms }]"));

        result.Metrics.Find("foraging.episodes").ShouldBe(400);
        result.Metrics.Find("learning.updates")!.Value.ShouldBeGreaterThan(20);
    }

    [Theory]
    [InlineData("allocation: { strategy: learned }", "the strategy learned with neither policy nor train: true")]
    [InlineData("allocation: { strategy: optimal }\nplayers: 4", "the exact search takes up to 300,000")]
    [InlineData("allocation: { strategy: contract-net }\nsight: 2", "must see the whole field")]
    [InlineData("allocation: { strategy: mip }", "mip plans work ahead")]
    [InlineData("size: 5\nfoods: 5", "foods: found 5; expected at most 2")]
    [InlineData("episodes: 10000000", "each load is a task, and there are at most 10,000,000")]
    [InlineData(
        "allocation: { strategy: learned }\nlearning: { train: true, policy: '{agent}.onnx' }",
        "found {agent} in the policy; expected one file")]
    [InlineData("learning: { dqn: {} }", "learning.dqn: found a section of another algorithm; expected algorithm: dqn")]
    [InlineData("learning: { policy: none.onnx }\nallocation: { strategy: learned }", "found \"none.onnx\", but")]
    public void Scenarios_that_cannot_be_run_are_refused(string fields, string reason) =>
        string.Join('\n', Shipped.Loader.LoadText("some.yaml", Scenario(fields), ScenarioOverrides.None).Problems)
            .ShouldContain(reason);

    private static string Scenario(string fields, string network = "jitter: 0s") => $$"""
        taskswarm: 1
        kind: foraging
        name: some
        description: Some players.
        seed: 1
        duration: 10d
        network: { latency: 1ms, {{network}} }
        {{fields}}
        """;
}
