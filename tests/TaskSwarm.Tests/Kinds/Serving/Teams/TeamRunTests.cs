using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.App;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Serving.Teams;

/// <summary>Teams on tables whose best policy is plain. Of 200 tasks, 40 are learnt from and 160 count.</summary>
public sealed class TeamRunTests : TeamTest
{
    /// <summary>The cheap model is right on even tasks only, and the dear one always.</summary>
    private static string Ladder(bool isDescribed) => Table("task,level,model,correct,usd,seconds", 200, task => $"""
        {task},{(isDescribed ? task % 2 : 0)},cheap,{1 - (task % 2)},0.01,1
        {task},{(isDescribed ? task % 2 : 0)},dear,1,1,4
        """);

    [Fact]
    public void With_a_check_the_cheap_model_tries_first_and_the_dear_one_takes_its_failures()
    {
        JsonNode run = Run(Write("ladder.csv", Ladder(isDescribed: false)), Set("outcomes.checked=true"));

        double hard = Metric(run, "team.dear.asked.share");
        hard.ShouldBe(0.5, tolerance: 0.06);
        Metric(run, "outcomes.tasks").ShouldBe(160);
        Metric(run, "outcomes.correct.share").ShouldBe(1);
        Metric(run, "outcomes.cost.per.task.usd").ShouldBe(0.01 + hard, tolerance: 1e-9);
        Metric(run, "outcomes.hindsight.cost.per.task.usd").ShouldBe((0.01 * (1 - hard)) + hard, tolerance: 1e-9);
        Metric(run, "outcomes.best.cost.per.task.usd").ShouldBe(1);
        Metric(run, "team.cheap.place").ShouldBe(1);
        Metric(run, "team.cheap.asked.share").ShouldBe(1);

        // Wilson's lower bound for n of n is n / (n + 1.96²).
        Metric(run, "outcomes.correct.low.share").ShouldBe(160 / 163.8415, tolerance: 1e-5);
    }

    [Fact]
    public void Without_a_check_the_description_sends_each_task_to_the_cheapest_model_that_can_do_it()
    {
        JsonNode run = Run(Write("ladder.csv", Ladder(isDescribed: true)), "--budget", "0.7");

        Metric(run, "outcomes.calls.per.task").ShouldBe(1);
        Metric(run, "outcomes.correct.share").ShouldBe(1);
        Metric(run, "outcomes.cost.per.task.usd").ShouldBeLessThanOrEqualTo(0.7);
    }

    /// <summary>After 160 cheap answers, 0.21 a task leaves 32 dear ones.</summary>
    [Fact]
    public void The_budget_stops_further_tries_and_the_summary_says_so_first()
    {
        string file = Write("ladder.csv", Ladder(isDescribed: false));

        JsonNode run = Run(file, ["--budget", "0.21", .. Set("outcomes.checked=true")]);

        Metric(run, "team.dear.usd").ShouldBeInRange(28, 32);
        Metric(run, "outcomes.correct.share").ShouldBe((int)run["tasks"]!["done"]! / 160.0);
        ((string)run["shortfall"]!).ShouldContain("of 160 tasks not done");
    }

    /// <summary>All tasks together would cost 2,470 USD or more, and the budget has 19 x 60.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData("network.loss=0%")]
    [InlineData("network.loss=20%")]
    [InlineData("faults=[{ at: 500ms, crash: router, repair: 2s }, { at: 4s, crash: only, repair: 1s }]")]
    public void Prices_that_nobody_expected_use_the_budget_up_but_do_not_overrun_it(string trouble)
    {
        // Some seeds learn from a cheap task.
        string table = Table("task,model,correct,usd", 20, task => $"{task},only,1,{task * task}");

        JsonNode[] runs =
        [
            .. Enumerable.Range(1, 6).Select(seed => Run(
                Write("rising.csv", table),
                ["--budget", "60", "--seed", $"{seed}", .. Set("outcomes.learnFrom=1", trouble)])),
        ];

        runs.Max(run => Metric(run, "outcomes.cost.per.task.usd")).ShouldBe(60, tolerance: 1e-9);
    }

    [Fact]
    public void A_checker_that_accepts_everything_lets_the_wrong_answers_count_as_wrong()
    {
        JsonNode run = Run(
            Write("ladder.csv", Ladder(isDescribed: false)),
            Set("outcomes.checker={ falseAccept: 100% }", "outcomes.budget=0.01"));

        ((int)run["tasks"]!["done"]!).ShouldBe(160);
        Metric(run, "outcomes.calls.per.task").ShouldBe(1);
        Metric(run, "outcomes.correct.share").ShouldBe(0.5, tolerance: 0.06);
    }

    /// <summary>A check for 2 USD makes the cheap model's try cost 2.01, to save 3 in half of the tasks.</summary>
    [Theory]
    [InlineData("falseAccept: 30%", 1)]
    [InlineData("price: 2", 3)]
    public void A_lax_or_dear_check_lets_the_sure_model_try_first(string checker, double usd)
    {
        JsonNode run = Run(Write("ladder.csv", Ladder(isDescribed: false)), Set($"outcomes.checker={{ {checker} }}"));

        Metric(run, "outcomes.correct.share").ShouldBe(1);
        Metric(run, "outcomes.cost.per.task.usd").ShouldBe(usd, tolerance: 1e-9);
    }

    /// <summary>The budget buys the dear model for a fifth of the tasks, or for twice that share of the cheap one's
    /// failures, which are half of all.</summary>
    [Fact]
    public void The_rivals_spend_the_same_budget()
    {
        JsonNode run = Run(
            Write("ladder.csv", Ladder(isDescribed: false)), Set("outcomes.budget=0.208", "outcomes.checked=true"));

        double cheap = Metric(run, "outcomes.alone.cheap.correct.share");
        double hardLearnt = (100 - (160 * (1 - cheap))) / 40;
        Metric(run, "outcomes.single.correct.share").ShouldBe(cheap);
        Metric(run, "outcomes.mix.correct.share").ShouldBe((0.8 * cheap) + 0.2, tolerance: 1e-9);
        Metric(run, "outcomes.mix.cost.per.task.usd").ShouldBe(0.208, tolerance: 1e-9);
        Metric(run, "outcomes.cascade.correct.share").ShouldBe(cheap + ((1 - cheap) * 0.198 / hardLearnt), 1e-9);
    }

    [Fact]
    public void A_rival_that_cannot_keep_the_budget_is_as_cheap_as_it_can_be() => Metric(
        Run(Write("ladder.csv", Ladder(isDescribed: false)), Set("outcomes.budget=0.005", "outcomes.checked=true")),
        "outcomes.cascade.cost.per.task.usd").ShouldBe(0.01, tolerance: 1e-9);

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("0.01", "The team is not better than the best alternative at this budget (one model).")]
    [InlineData("0.6", "points ahead of the best alternative at this budget (mix of two).")]
    public void The_summary_says_whether_the_team_is_better_than_its_rivals(string budget, string verdict) =>
        Say(ExitCode.Done, "run", Write("ladder.csv", Ladder(isDescribed: true)), "--store", "none", "--budget", budget)
            .ReplaceLineEndings(" ").ShouldContain(verdict);

    /// <summary>On each task one of three models errs, so each is right twice in three times, and the majority always.
    /// </summary>
    [Fact]
    public void A_majority_is_right_where_each_model_errs_on_other_tasks()
    {
        string table = Table("id,expected,a,b,c", 200, task =>
            $"{task},B,{(task % 3 == 0 ? "A" : "b.")},{(task % 3 == 1 ? "D" : "B")},{(task % 3 == 2 ? "A" : "(B)")}");

        JsonNode run = Run(Write("quiz.csv", table), Set("outcomes.votes=3"));

        Metric(run, "outcomes.correct.share").ShouldBe(1);
        Metric(run, "outcomes.best.correct.share").ShouldBe(2 / 3.0, tolerance: 0.04);
        Metric(run, "outcomes.calls.per.task").ShouldBeInRange(2.5, 2.8);
    }

    /// <summary>A vote takes at least 0.11 USD, and one answer 0.01.</summary>
    [Fact]
    public void A_budget_that_is_too_small_for_all_votes_gives_some_tasks_to_one_model()
    {
        string table = Table("id,expected,a,a cost,b,b cost,c,c cost", 200, task =>
            $"{task},B,{(task % 3 == 0 ? "A" : "B")},0.01,{(task % 3 == 1 ? "D" : "B")},0.1,B,0.1");

        JsonNode run = Run(Write("quiz.csv", table), ["--budget", "0.06", .. Set("outcomes.votes=3")]);

        ((int)run["tasks"]!["done"]!).ShouldBe(160);
        Metric(run, "outcomes.cost.per.task.usd").ShouldBeInRange(0.05, 0.06);
    }

    /// <summary>After the cheap model's second, the dear one's four would be too late.</summary>
    [Fact]
    public void With_time_for_one_try_the_likeliest_model_is_asked_first()
    {
        string file = Write("ladder.csv", Ladder(isDescribed: false));

        JsonNode run = Run(file, Set("outcomes.checked=true", "outcomes.deadline=4.5s"));

        Metric(run, "outcomes.correct.share").ShouldBe(1);
    }

    /// <summary>160 answers begin 10 s apart, and the last takes 1 s.</summary>
    [Theory]
    [InlineData("{ name: only, perMinute: 6 }", 1591)]
    [InlineData("{ name: only, concurrency: 2 }", 80)]
    public void A_rate_limit_makes_tasks_wait(string model, double seconds)
    {
        string table = Table("task,model,correct", 200, task => $"{task},only,1");

        JsonNode run = Run(Write("one.csv", table), Set($"outcomes.models=[{model}]"));

        Metric(run, "tasks.makespan.seconds").ShouldBe(seconds, tolerance: 0.5);
    }

    [Theory]
    [InlineData("outcomes.deadline=2s")]
    [InlineData("faults=[{ at: 0s, crash: dear, permanent: true }]")]
    public void A_model_that_is_too_slow_or_down_gets_no_task(string change)
    {
        JsonNode run = Run(Write("ladder.csv", Ladder(isDescribed: false)), Set("outcomes.checked=true", change));

        run["metrics"]!["team.dear.place"].ShouldBeNull();
        Metric(run, "outcomes.correct.share").ShouldBe(0.5, tolerance: 0.06);
    }

    /// <summary>The dear model would be right on all tasks, and the cheap one is on half.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData("outcomes.deadline=2s")]
    [InlineData("faults=[{ at: 0s, crash: dear, permanent: true }]")]
    public void The_alternatives_lose_a_model_that_is_too_slow_or_down_as_the_team_does(string change)
    {
        JsonNode run = Run(Write("ladder.csv", Ladder(isDescribed: false)), Set("outcomes.checked=true", change));

        foreach (string rival in new[] { "single", "mix", "cascade" })
        {
            Metric(run, $"outcomes.{rival}.correct.share").ShouldBe(Metric(run, "outcomes.alone.cheap.correct.share"));
            Metric(run, $"outcomes.{rival}.cost.per.task.usd").ShouldBe(0.01, tolerance: 1e-9);
        }
    }

    /// <summary>The dear model is always right and costs 1 USD, so the budget buys it for a quarter of the tasks.
    /// </summary>
    [Fact]
    [Trait("Category", "Long")]
    public void Without_their_cheap_model_the_alternatives_spend_the_budget_on_the_dear_one()
    {
        JsonNode run = Run(
            Write("ladder.csv", Ladder(isDescribed: false)),
            Set("outcomes.budget=0.25", "faults=[{ at: 0s, crash: cheap, permanent: true }]"));

        foreach (string rival in new[] { "single", "mix" })
        {
            Metric(run, $"outcomes.{rival}.correct.share").ShouldBe(0.25, tolerance: 0.01);
            Metric(run, $"outcomes.{rival}.cost.per.task.usd").ShouldBe(0.25, tolerance: 0.01);
        }
    }

    /// <summary>The budget buys the dear model for a fifth of the tasks.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void A_limit_that_hinders_nobody_leaves_the_alternatives_their_prices()
    {
        JsonNode run = Run(
            Write("ladder.csv", Ladder(isDescribed: false)), Set("outcomes.budget=0.2081", "outcomes.deadline=1h"));

        Metric(run, "outcomes.single.cost.per.task.usd").ShouldBe(0.01, tolerance: 1e-9);
        Metric(run, "outcomes.mix.cost.per.task.usd").ShouldBe(0.208, tolerance: 1e-9);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_sweep_gives_the_price_of_budgets_that_leave_more_undone_and_draws_quality_over_it()
    {
        string plot = Path.Combine(_folder, "plot.svg");

        JsonNode sweep = Json(ExitCode.Done, [
            "sweep", Write("ladder.csv", Ladder(isDescribed: false)), "--seeds", "1..2", "--plot", plot,
            .. Set("outcomes.checked=true", "outcomes.budget=0.01,1")]);

        JsonNode price = sweep["metrics"]!.AsArray().Single(m => (string)m!["name"]! == "outcomes.cost.per.task.usd")!;
        ((double)price["results"]![0]!["mean"]!).ShouldBe(0.01, tolerance: 1e-9);
        File.ReadAllText(plot).ShouldContain("accuracy over cost per task");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_stored_run_is_verified_and_forked_after_its_table_is_gone()
    {
        string file = Write("ladder.csv", Ladder(isDescribed: false));
        JsonNode run = Json(ExitCode.Done, ["run", file, "--store", Store, .. Set("outcomes.checked=true")]);
        File.Delete(file);

        Say(ExitCode.Done, "replay", "last", "--verify", "--store", Store);
        JsonNode fork = Json(
            ExitCode.Done, ["fork", "last", "--at", "10s", "--store", Store, .. Set("outcomes.budget=0.3")]);

        Metric(fork, "outcomes.cost.per.task.usd").ShouldBeInRange(0.25, 0.3);
        Metric(run, "outcomes.cost.per.task.usd").ShouldBeGreaterThan(0.45);
    }
}
