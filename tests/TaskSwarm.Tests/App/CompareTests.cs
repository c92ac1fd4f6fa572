using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.App;
using TaskSwarm.App.Comparisons;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics;
using TaskSwarm.Store;
using Xunit;

namespace TaskSwarm.Tests.App;

/// <summary>The commands that execute many runs, from command line to exit code.</summary>
public sealed class CompareTests : CommandLineTest
{
    private const string Both = "contract-net,iterated-contract-net";

    [Fact]
    [Trait("Category", "Long")]
    public void A_comparison_does_not_depend_on_how_many_runs_are_made_at_once()
    {
        Compare("--seeds", "1..3", "--format", "json", "--workers", "1").ShouldBe(ExitCode.Done, _error.ToString());
        string one = _out.ToString();
        _out.GetStringBuilder().Clear();
        Compare("--seeds", "1..3", "--format", "json", "--workers", "3").ShouldBe(ExitCode.Done);

        _out.ToString().ShouldBe(one);
        JsonNode json = JsonNode.Parse(one)!;
        json["completed"]!.GetValue<int>().ShouldBe(6);
        json["runs"]!.AsArray().Count.ShouldBe(6);
        json["metrics"]!.AsArray().Count.ShouldBeGreaterThan(5);
        _error.ToString().ShouldBeEmpty();
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_run_of_a_comparison_is_the_run_that_its_seed_and_strategy_make_alone()
    {
        string file = Template();
        Program("compare", file, "--strategies", Both, "--seeds", "5,9", "--format", "json");
        JsonNode run = JsonNode.Parse(_out.ToString())!["runs"]![3]!;
        _out.GetStringBuilder().Clear();
        Program(
            "run", file, "--strategy", "iterated-contract-net", "--seed", "9", "--host", "sequential",
            "--format", "json");

        run["seed"]!.GetValue<int>().ShouldBe(9);
        run["digest"]!.GetValue<string>().ShouldBe(JsonNode.Parse(_out.ToString())!["digest"]!.GetValue<string>());
    }

    [Fact]
    [Trait("Category", "Long")]
    public void The_report_for_people_has_the_table_the_tests_and_the_partings()
    {
        Compare("--seeds", "1..2").ShouldBe(ExitCode.Done, _error.ToString());

        string text = _out.ToString();
        text.ShouldContain("2 strategies with 2 seeds each, 4 runs");
        text.ShouldContain(" ± ");
        text.ShouldContain("too few seeds to test");
        text.ShouldNotContain("no significant difference");
        text.ShouldContain("Significance needs at least 6 seeds.");
        text.Split('\n').ShouldAllBe(l => l.Length <= 80);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Csv_has_a_row_a_run_and_markdown_a_row_a_strategy()
    {
        Compare("--seeds", "1..2", "--format", "csv", "--metric", "tasks.success.rate").ShouldBe(ExitCode.Done);
        string[] rows = _out.ToString().TrimEnd().Split("\r\n");
        rows.Length.ShouldBe(5);
        rows[0].ShouldStartWith("strategy,seed,outcome,reason,digest,");
        rows.ShouldAllBe(r => r.Split(',', StringSplitOptions.None).Length == rows[0].Split(',').Length);
        _out.GetStringBuilder().Clear();

        string file = Path.Combine(_folder, "table.md");
        Compare("--seeds", "1..2", "--format", "markdown", "--metric", "tasks.success.rate", "--out", file)
            .ShouldBe(ExitCode.Done);
        _out.ToString().ShouldBeEmpty();
        File.ReadAllLines(file)[0].ShouldBe("| strategy | completion rate |");
        File.ReadAllLines(file).Count(l => l.StartsWith('|')).ShouldBe(4);
    }

    [Theory]
    [InlineData("table.CSV", "strategy,seed,")]
    [InlineData("table.json", "{")]
    [InlineData("table.md", "| strategy |")]
    public void The_ending_of_the_file_chooses_the_format(string name, string begins)
    {
        string file = Path.Combine(_folder, name);

        Compare("--seeds", "1..2", "--out", file).ShouldBe(ExitCode.Done);

        File.ReadAllText(file).ShouldStartWith(begins);
    }

    [Fact]
    public void Every_strategy_that_the_kind_refuses_is_named_before_anything_starts()
    {
        Program("compare", Template(), "--strategies", "contract-net,fastest,cheapest", "--format", "json")
            .ShouldBe(ExitCode.Usage);

        _error.ToString().ShouldContain("strategy fastest: ");
        _error.ToString().ShouldContain("strategy cheapest: ");
        _error.ToString().ShouldNotContain("strategy contract-net");
        JsonNode.Parse(_out.ToString())!["outcome"]!.GetValue<string>().ShouldBe("refused");
    }

    [Fact]
    public void What_is_wrong_with_the_scenario_is_said_once()
    {
        Program("compare", Path.Combine(_folder, "none.yaml"), "--strategies", Both).ShouldBe(ExitCode.Usage);

        _error.ToString().TrimEnd().Split('\n').Length.ShouldBe(1);
        _error.ToString().ShouldContain("no such file");
    }

    [Fact]
    public void A_run_that_fails_is_told_with_seed_and_command_and_does_not_hide_the_others()
    {
        string file = Path.Combine(_folder, "drill.yaml");
        File.WriteAllText(file, DrillKind.Scenario);
        CommandLine.Run(
            ["sweep", file, "--set", "does=work,throw", "--seeds", "3", "--format", "json"], Terminal,
            Shipped.With([new DrillKind()])).ShouldBe(ExitCode.Failed);

        JsonNode json = JsonNode.Parse(_out.ToString())!;
        json["completed"]!.GetValue<int>().ShouldBe(1);
        json["settings"]!.AsArray().Select(s => s!.GetValue<string>()).ShouldBe(["does=work", "does=throw"]);
        _error.ToString().ShouldContain("setting does=throw, seed 3: recruit at 3s on Whistle");
        _error.ToString().ShouldContain($"taskswarm run {file} --set does=throw --seed 3 --host sequential");
    }

    [Fact]
    public void Runs_that_left_tasks_undone_are_best_in_nothing()
    {
        ComparisonResult result = SomeComparison.Of(
            ["lazy", "slow", "quick"],
            [
                [("tasks.success.rate", 0.5), ("tasks.makespan.seconds", 10), ("collisions", 1)],
                [("tasks.success.rate", 1), ("tasks.makespan.seconds", 30), ("collisions", 2)],
                [("tasks.success.rate", 1), ("tasks.makespan.seconds", 20), ("collisions", 2)],
            ],
            seeds: 1);

        BestIn("tasks.success.rate").ShouldBe("slow");
        BestIn("tasks.makespan.seconds").ShouldBe("quick");
        result.Metrics.Single(m => m.Metric == "collisions").Best.ShouldBeNull("the other two are equal");
        ComparisonSummary.LeftMoreUndone(result).ShouldBe(["lazy: 1 of 1 run"]);

        string BestIn(string metric) =>
            result.Columns[result.Metrics.Single(m => m.Metric == metric).Best!.Value].Name;
    }

    [Fact]
    public void The_share_of_tasks_done_counts_all_runs_and_a_mean_of_fewer_says_so()
    {
        static ComparedRun[] Runs(int column, params double[] shares) =>
        [
            .. shares.Select((share, seed) => new ComparedRun(column, seed)
            {
                Outcome = RunState.Completed,
                Metrics = new Dictionary<string, double> { ["tasks.success.rate"] = share, [$"x{seed / 3}"] = 7 },
            }),
        ];
        ComparisonPlan plan = SomeComparison.Of(["a", "b"], [[], []], seeds: 4).Plan;

        var result = ComparisonResult.Of(
            plan with { Metrics = ["tasks.success.rate", "x0"] }, [Runs(0, 1, 1, 1, 0.5), Runs(1, 0.5, 0.5, 1, 1)]);

        result.Metrics[0].Estimates.Select(e => e.Mean).ShouldBe([0.875, 0.75], 1e-12);
        ComparisonSummary.Mean(result.Metrics[0], 0).ShouldNotContain("n=");
        ComparisonSummary.Mean(result.Metrics[1], 0).ShouldBe("7 ± 0 (n=3)");
        ComparisonSummary.NameWithRuns(result, "x0").ShouldEndWith("(6 of 8 runs)");
        ComparisonReport.Markdown(result).ShouldContain("mean of only n runs");
    }

    [Theory]
    [InlineData(0.985, 0.98, true)]
    [InlineData(0.985, 0.9, false)]
    [InlineData(1, 0.995, false)]
    public void Incomplete_runs_are_compared_if_their_success_rates_are_within_one_percent(
        double most, double less, bool isCompared) =>
        SomeComparison.Of(
            ["a", "b"],
            [
                [("tasks.success.rate", most), ("distance.km", 20)],
                [("tasks.success.rate", less), ("distance.km", 10)],
            ],
            seeds: 1)
            .Metrics.Single(m => m.Metric == "distance.km").Estimates[1].Count.ShouldBe(isCompared ? 1 : 0);

    /// <summary>Six seeds give p = 2/64 at best, which the correction for two rivals doubles.</summary>
    [Theory]
    [InlineData(1, "too few seeds to test: distance")]
    [InlineData(6, "too few seeds to test: distance")]
    [InlineData(7, "distance: best a; significantly worse: b")]
    public void Too_few_seeds_are_not_reported_as_a_tie(int seeds, string verdict)
    {
        ComparisonResult result = SomeComparison.Of(
            ["a", "b", "c"], [[("distance.km", 10)], [("distance.km", 20)], [("distance.km", 30)]], seeds: seeds);

        ComparisonSummary.Differences(result)[0].ShouldStartWith(verdict);
        ComparisonSummary.Cell(result.Metrics[0], 1).ShouldNotEndWith("=");
    }

    [Fact]
    public void The_summary_lists_differing_metrics_first_and_equal_ones_in_one_line()
    {
        ComparisonResult result = SomeComparison.Of(
            ["a", "b"],
            [
                [("tasks.success.rate", 1), ("collisions", 3), ("distance.km", 10), ("cost.total", 5)],
                [("tasks.success.rate", 1), ("collisions", 3), ("distance.km", 20), ("cost.total", 5)],
            ],
            seeds: 8);

        string[] lines = [.. ComparisonSummary.Differences(result)];

        lines.Length.ShouldBe(2);
        lines[0].ShouldStartWith("distance: best a; significantly worse: b (+100 %");
        lines[1].ShouldBe("no difference: completion rate, collisions, cost");
        ComparisonSummary.InOrder(result)[0].Metric.ShouldBe("distance.km");
    }

    [Fact]
    public void A_headline_without_a_difference_goes_on_to_a_metric_that_has_one()
    {
        ComparisonResult result = SomeComparison.Of(
            ["a", "b"], [[("distance.km", 10), ("collisions", 3)], [("distance.km", 10), ("collisions", 1)]], seeds: 8);

        ComparisonSummary.Headline(result).ShouldBe(
            "There is no difference in distance: 10 km. "
            + "b is best in collisions: 1 against 3 for a, which is unlikely to be chance.");
    }

    [Fact]
    public void Strategies_part_where_the_first_task_goes_to_another_agent()
    {
        FirstAward[] here = [Award("a", 1, "x"), Award("b", 2, "y"), Award("c", 3, "z")];
        FirstAward[] there = [Award("b", 1, "y"), Award("a", 4, "x"), Award("c", 5, "x")];

        var parting = Divergence.Find(1, here, 0, there);

        (parting.Task, parting.At.Seconds).ShouldBe(("c", 3));
        (parting.Here!.Agent, parting.There!.Agent).ShouldBe(("z", "x"));
        Divergence.Find(1, here, 0, here).Task.ShouldBeNull();
        Divergence.Find(1, [.. here, Award("c", 3, "rival")], 0, here).Task.ShouldBeNull();
        Divergence.Find(1, here, 0, []).Task.ShouldBe("a");
        Divergence.Find(1, [Award("t-1", 1, "robot-9")], 0, [Award("t-01", 1, "robot-09")]).Task.ShouldBeNull();
    }

    [Theory]
    [InlineData("1..4", 1, 2, 3, 4)]
    [InlineData("3", 3)]
    [InlineData("1,4,9", 1, 4, 9)]
    [InlineData("7,1..2", 7, 1, 2)]
    public void Lists_of_seeds_are_read(string text, params int[] seeds) =>
        SeedList.Parse(text).ShouldBe(seeds.Select(s => (ulong)s));

    [Theory]
    [InlineData("")]
    [InlineData("4..1")]
    [InlineData("1,1")]
    [InlineData("1...3")]
    [InlineData("-1")]
    [InlineData("1..99999999")]
    [InlineData("one")]
    public void A_malformed_seed_list_is_refused(string text) => SeedList.Parse(text).ShouldBeNull();

    private static FirstAward Award(string task, double at, string agent) => new(
        task, SimTime.FromSeconds(at), agent, 1, SimTime.Never, SimTime.Never, SimTime.Never, TaskState.Awarded);

    private string Template()
    {
        string file = Path.Combine(_folder, "fleet.yaml");
        File.WriteAllText(file, new LogisticsKind().Template);
        return file;
    }

    private int Compare(params string[] options) =>
        Program(["compare", Template(), "--strategies", Both, .. options]);

    private int Program(params string[] args) => Call(Shipped.Catalog, args);
}
