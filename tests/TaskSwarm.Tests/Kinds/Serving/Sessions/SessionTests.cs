using Shouldly;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Tests.AllKinds;
using Xunit;
using static TaskSwarm.Tests.Kinds.Serving.Sessions.SessionRuns;

namespace TaskSwarm.Tests.Kinds.Serving.Sessions;

/// <summary>Values worked by hand. Bounds on shares are three standard errors for 2,000 sessions.</summary>
public sealed class SessionTests
{
    private const string Many = "count: 2000";

    private const string Chain = """
        { name: plan, only: slow, task: easy, prompt: 960, output: 48 },
        { name: search, after: plan, takes: 2s },
        { name: answer, after: search, only: slow, task: easy, continues: plan, prompt: 592, output: 96 }
        """;

    private const string FirstTwo = """
        { name: work, only: [fast, middle, slow], count: 3, first: 2, prompt: 1000, output: 100 },
        { name: merge, after: work, only: fast, prompt: 500, output: 50 }
        """;

    /// <summary>An attempt takes 1 + 0.5 s, costs 1.2 + 11.3, and passes in 0.6 × 0.95 + 0.4 × 0.1 = 61 %.</summary>
    private const string Verified = """
        { name: draft, only: fast, task: hard, prompt: 1000, output: 100 },
        { name: verify, after: draft, only: slow, prompt: 1100, output: 10,
          checker: { of: draft, falseAccept: 10%, falseReject: 5%, retries: 2 } }
        """;

    private const string Vote = "{ name: answer, votes: 3, prompt: 1000, output: 100 }";

    [Fact]
    public void A_call_that_continues_another_finds_its_prompt_and_answer_cached()
    {
        RunResult run = Run(Chain);

        run.Latency().ShouldBe(2.4 + 2 + 4.8, 1e-3);
        run.Cost().ShouldBe(9.6 + 1.44 + 1.008 + 5.92 + 2.88, 1e-9);
        run.Metric("prompts.cached.share").ShouldBe(1008 / 2560.0, 1e-9);
        run.Ledger.Tasks.Select(task => task.Name).ShouldBe(["agent-1/plan", "agent-1/answer"]);
    }

    [Fact]
    public void The_call_after_the_first_two_is_cancelled_and_billed_so_far_but_not_missed()
    {
        RunResult run = Run(FirstTwo);

        run.Latency().ShouldBe(2 + 0.5, 1e-3);
        run.Cost().ShouldBe(1.2 + 2.4 + (10 + 1.2) + 0.6, 1e-9);
        run.Ledger.CountOf(TaskState.Cancelled).ShouldBe(1);
        (run.Metric("tasks.success.rate"), run.Metric("requests.within.level.share")).ShouldBe((1, 1));
        Shortfall.Of(run).IsNone.ShouldBeTrue();
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData(Chain, 0.9 * 0.9, 0.027)]
    [InlineData(FirstTwo, 0.8 * 0.7 * 0.8, 0.034)]
    public void A_session_is_right_if_all_answers_that_it_uses_are(string steps, double right, double within) =>
        Run(steps, "count: 2000, every: 1s").Metric("sessions.right.share").ShouldBe(right, within);

    [Fact]
    [Trait("Category", "Long")]
    public void A_checker_sends_work_back_until_its_retries_are_used_up()
    {
        const double attempts = 1 + 0.39 + (0.39 * 0.39);

        RunResult run = Run(Verified, Many);

        run.Latency().ShouldBeInRange(1.40 * 1.5, 1.50 * 1.62);
        run.Cost().ShouldBe(attempts * 12.5, 0.63);
        run.Metric("sessions.right.share").ShouldBe(0.57 * attempts, 0.022);
        run.Metric("sessions.done.share").ShouldBe(1 - (0.39 * 0.39 * 0.39), 0.016);
        Shortfall.Of(run).Text.ShouldMatch(@"^\d+ of 2000 sessions failed \(no attempt passed the check\)$");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_budget_of_two_attempts_and_a_draft_keeps_the_third_check_from_being_sent()
    {
        RunResult run = Run(Verified, Many, "budget: 30");

        run.Cost().ShouldBe((1.39 * 12.5) + (0.1521 * 1.2), 0.44);
        run.Metric("sessions.right.share").ShouldBe(0.792, 0.028);
        run.Metric("sessions.done.share").ShouldBe(0.848, 0.025);
    }

    /// <summary>The two faster models agree in 0.8 × 0.7 + 0.2 × 0.3 = 62 %.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void A_vote_ends_when_a_majority_agrees()
    {
        RunResult run = Run(Vote, Many);

        run.Latency().ShouldBeInRange(3.04, 3.34);
        run.Cost().ShouldBe(13.6 + (0.03 * ((0.62 * 40) + (0.38 * 100))), 0.12);
        run.Metric("sessions.right.share").ShouldBe(0.56 + (0.38 * 0.6), 0.028);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Without_its_third_voter_a_tie_goes_to_the_better_model()
    {
        RunResult run = Run(Vote, Many, more: "faults: [{ at: 0s, crash: slow, permanent: true }]");

        run.Latency().ShouldBeInRange(2, 2.05);
        run.Cost().ShouldBe(3.6, 1e-9);
        run.Metric("sessions.right.share").ShouldBe(0.8, 0.027);
        run.Metric("sessions.done.share").ShouldBe(1);
    }

    [Fact]
    public void Another_model_replaces_a_voter_that_is_lost() => Run(
            "{ name: answer, votes: 1, prompt: 1000, output: 100 }",
            more: "faults: [{ at: 900ms, crash: fast, permanent: true }]", arrivals: "count: 1, every: 1ms")
        .Ledger.Tasks.Single(task => task.State == TaskState.Done).Name.ShouldBe("agent-1/answer/middle");

    [Fact]
    public void A_repeated_attempt_finds_nothing_of_the_one_before_in_the_cache()
    {
        RunResult run = Run("""
            { name: draft, only: fast, prompt: 160, output: 16 },
            { name: check, after: draft, only: slow, continues: draft, prompt: 16, output: 1,
              checker: { of: draft, falseReject: 100%, retries: 2 } }
            """);

        run.Ledger.Tasks.Last().Name.ShouldBe("agent-1/check#3");
        run.Metric("prompts.cached.share").ShouldBe(0);
        run.Metric("sessions.done.share").ShouldBe(0);
    }

    [Fact]
    public void What_waits_for_a_checked_step_waits_for_its_checker() => Run("""
        { name: draft, only: fast, prompt: 10, output: 100 },
        { name: test, after: draft, takes: 5s, checker: { of: draft, falseAccept: 100% } },
        { name: send, after: draft, takes: 1s }
        """).Latency().ShouldBe(1 + 5 + 1, 1e-3);

    /// <summary>The three prompts have 320, 320 + 160 + 320 and 800 + 160 + 320 tokens.</summary>
    [Fact]
    public void The_rounds_of_a_loop_continue_each_other()
    {
        RunResult run = Run("""
            { name: think, only: fast, prompt: 320, output: 160 },
            { name: act, after: think, takes: 1s, loop: { from: think, mean: 3, min: 3, continues: think } }
            """);

        run.Latency().ShouldBe(3 * (1.6 + 1), 1e-3);
        run.Metric("prompts.cached.share").ShouldBe((480 + 960) / (320 + 800 + 1280.0), 1e-9);
    }

    /// <summary>The rounds beyond two are geometric with the mean 3, and the variance 12.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void A_loop_has_its_mean_number_of_rounds() =>
        Run("{ name: a, only: fast, prompt: 1, output: 1, loop: { from: a, mean: 5, min: 2 } }", Many)
            .Metric("sessions.calls.mean").ShouldBe(5, 3 * Math.Sqrt(12 / 2000.0));

    [Fact]
    public void All_sessions_but_the_first_find_the_system_prompt_cached() =>
        Run("{ name: a, only: fast, prompt: 40, output: 1 }", "count: 4, every: 1min, systemPrompt: 160")
            .Metric("prompts.cached.share").ShouldBe(3 * 160 / (4 * 200.0), 1e-9);

    /// <summary>Five sessions ask for two places at the same time, and have them after 0, 0, 10, 10 and 20 s.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void Sessions_queue_for_a_tool_of_limited_capacity_whatever_the_number_of_routers(int routers) => TextRuns
        .Run(Text(
                "{ name: tool, takes: 10s, capacity: 2 }, { name: a, after: tool, only: fast, prompt: 1, output: 1 }",
                "count: 5, every: 1us")
            .Replace("correlation: 0", $"routers: {routers}", StringComparison.Ordinal))
        .Latency().ShouldBe(8 + 10, 0.05);

    /// <summary>The second call begins after 4.4 s, and has written 11 tokens 0.575 s later.</summary>
    [Theory]
    [InlineData("3s", 9.6 + 1.44)]
    [InlineData("4975ms", 9.6 + 1.44 + 1.008 + 5.92 + 0.33)]
    public void The_deadline_ends_a_session_in_a_tool_or_in_a_call(string deadline, double cost)
    {
        RunResult run = Run(Chain, stream: $"deadline: {deadline}");

        run.Cost().ShouldBe(cost, 1e-9);
        Shortfall.Of(run).Text.ShouldStartWith("1 of 1 session failed (the deadline passed)");
    }

    /// <summary>The calls of the first step are expected to cost 16.6, and the merge 0.6.</summary>
    [Fact]
    public void What_a_cancelled_call_has_not_cost_is_left_in_the_budget() =>
        Run(FirstTwo, stream: "budget: 17").Cost().ShouldBe(15.4, 1e-9);

    /// <summary>Right answers are worth so much that the slow model wins if it may. It asks 13 for each call.</summary>
    [Fact]
    public void A_call_goes_to_a_cheaper_model_when_the_budget_runs_low() => Run(
        "{ name: a, task: easy, prompt: 1000, output: 100, loop: { from: a, mean: 2, min: 2 } }",
        stream: "budget: 15\n    worth: 1000").Cost().ShouldBe(13 + 1.2, 1e-9);

    [Theory]
    [InlineData("", "fast")]
    [InlineData("faults: [{ at: 0s, lie: fast, factor: 1000 }]", "middle")]
    public void A_step_goes_to_the_lowest_bid_and_not_to_the_lowest_cost(string fault, string winner) => Run(
        "{ name: ask, prompt: 1000, output: 10 }, { name: again, after: ask, continues: ask, prompt: 10, output: 10 }",
        "count: 20", more: fault).Metric($"requests.share.{winner}").ShouldBe(1);

    [Fact]
    public void A_lost_instance_costs_only_the_call_that_it_held_and_its_cache()
    {
        // At 5.025 s, the second call has written 12 tokens. After the repair, its whole prompt is read again.
        RunResult run = Run(Chain, "count: 1, every: 1us", more: "faults: [{ at: 5025ms, crash: slow, repair: 1s }]");

        run.Cost().ShouldBe(11.04 + (1.008 + 5.92 + 0.36) + (16 + 2.88), 1e-9);
        run.Metric("sessions.done.share").ShouldBe(1);
    }

    [Theory]
    [InlineData("at: 1s, repair: 10s")]
    [InlineData("at: 3s, repair: 200ms")]
    [InlineData("at: 3s, permanent: true")]
    [InlineData("at: 6s, permanent: true")]
    public void Sessions_outlast_their_router_and_are_billed_once(string fault)
    {
        RunResult run = Run(Chain, "count: 20", more: $"faults: [{{ crash: router, {fault} }}]");

        run.Metric("sessions.done.share").ShouldBe(1);
        run.Cost().ShouldBe(20.848, 1e-9);
    }

    [Fact]
    public void A_conversation_is_a_session_that_lasts_until_its_last_answer()
    {
        RunResult run = TextRuns.Run(
            Text("", "count: 50, every: 1min, prompt: 10, output: 10, turns: 3, pause: 0s", "budget: 1\n    late: 1e6")
                .Replace("1h", "2h", StringComparison.Ordinal));

        run.Metric("sessions.calls.mean").ShouldBe(run.Ledger.Done / 50.0);
        run.Latency().ShouldBe(0.1 * run.Ledger.Done / 50, 0.002);
    }
}
