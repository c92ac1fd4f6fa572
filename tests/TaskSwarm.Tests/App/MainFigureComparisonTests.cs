using Shouldly;
using TaskSwarm.App;
using TaskSwarm.App.Comparisons;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Reports.Pictures;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;
using TaskSwarm.Workflow;
using Xunit;

namespace TaskSwarm.Tests.App;

/// <summary>Experiments show the figures of a run's summary, by its clock.</summary>
public sealed class MainFigureComparisonTests : CommandLineTest
{
    /// <summary>The order becomes known at 09:30, and the way to it takes ten minutes.</summary>
    private const string Morning = """
        taskswarm: 1
        kind: logistics
        name: morning
        start: 2026-05-04T07:00
        duration: 6h
        depots: { yard: [0km, 0km] }
        vehicles: [{ name: bike, count: 2, depot: yard, speed: 18km/h, shift: 07:00-12:00 }]
        requests: [{ name: cake, release: "09:30", delivery: { at: [3km, 0km], window: 09:30-11:00 } }]
        """;

    [Fact]
    public void The_only_table_is_led_by_the_main_figure_that_differs_most()
    {
        string text = Terminal.Render(console => ComparisonText.Write(console, Jobs()), inColour: false);

        string prose = text.ReplaceLineEndings(" ");
        prose.ShouldContain("a is best in mean time per job: 10 s against 11 s for b");
        prose.ShouldContain("The others are 10 to 25 % higher.");
        text.Split('\n').Count(line => line.StartsWith("strategy", StringComparison.Ordinal)).ShouldBe(1);
        text.ShouldNotContain("messages");
    }

    [Fact]
    public void All_metrics_follow_the_main_figures_and_none_repeats_another()
    {
        var figures = ComparisonFigures.Of(Jobs());

        figures.All.Metrics.Select(metric => metric.Label.Title)
            .ShouldBe(["mean time per job", "total time (makespan)", "lost work", "messages"]);
        figures.Repeats.Select(repeat => repeat.Metric.Label.Title).ShouldBe(["time to finish"]);
    }

    [Theory]
    [InlineData(6, "negotiation.messages negotiation.bytes negotiation.seconds")]
    [InlineData(0, "network.messages")]
    public void All_messages_are_compared_only_if_no_run_negotiates(double bids, string compared)
    {
        static ComparedRun Run(int column, double bids) => new(column, 0)
        {
            Outcome = RunState.Completed,
            Metrics = new Dictionary<string, double>
            {
                ["negotiation.messages"] = bids,
                ["negotiation.bytes"] = 96 * bids,
                ["negotiation.seconds"] = bids / 10,
                ["network.messages"] = 100 + bids,
            },
        };
        ComparisonPlan plan = SomeComparison.Of(["a", "b"], [[], []], seeds: 1).Plan with { Metrics = [] };

        var result = ComparisonResult.Of(plan, [[Run(0, 0)], [Run(1, bids)]]);

        result.Metrics.Select(metric => metric.Metric).ShouldBe(compared.Split(' '));
    }

    [Fact]
    public void A_chart_has_a_panel_for_each_main_figure_and_a_row_for_each_strategy()
    {
        IntervalPanel[] panels = [.. ComparisonPlot.Of(Jobs(), "a.png").Panels.Cast<IntervalPanel>()];

        panels.Select(panel => panel.XLabel)
            .ShouldBe(["mean time per job (s)", "total time (makespan) (s)", "lost work (s)"]);
        panels[0].Rows.Select(row => (row.Name, row.Mean, row.IsBest))
            .ShouldBe([("a", 10, true), ("b", 11, false), ("c", 12.5, false)]);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Compare_draws_its_strategies()
    {
        string picture = Path.Combine(_folder, "chart.svg");

        Report("compare", "--strategies", "contract-net,priority", "--seeds", "1..2", "--plot", picture);

        File.ReadAllText(picture).ShouldContain("priority");
        File.ReadAllText(picture).ShouldContain("95 % confidence intervals");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_sweep_tells_a_divergence_by_the_clock() =>
        Report("sweep", "--seeds", "1", "--set", "faults=[],[{at: '09:00', crash: bike-1, permanent: true}]")
            .ShouldContain("at 09:30: cake goes to");

    [Fact]
    [Trait("Category", "Long")]
    public void Stress_has_the_clock_and_the_figures_of_the_summary()
    {
        string report = Report("stress", "--runs", "1");

        report.ShouldContain("1 of 1 order done by 09:40");
        report.ShouldMatch("distance +6 km");
        Report("stress", "--runs", "1", "--format", "json").ShouldMatch(@"is lost at 0[78]:\d\d");
    }

    /// <summary>The makespan differs by 1 %, the time per job by 25 %; lost work and messages by more.</summary>
    private static ComparisonResult Jobs()
    {
        Simulation simulation =
            Shipped.Loader.LoadText("jobs.yaml", new WorkflowKind().Template, ScenarioOverrides.None).Simulation!;
        ComparedRun Run(int column, double makespan, double perJob, double lost) => new(column, 0)
        {
            Outcome = RunState.Completed,
            Goals = simulation.MetricGoals,
            Metrics = new Dictionary<string, double>
            {
                ["crew.makespan.seconds"] = makespan,
                ["tasks.makespan.seconds"] = makespan,
                ["jobs.response.seconds.mean"] = perJob,
                ["work.lost.seconds"] = lost,
                ["network.messages"] = 100 * lost,
            },
        };
        ComparisonPlan plan = SomeComparison.Of(["a", "b", "c"], [[], [], []], seeds: 1).Plan;
        ComparedRun[][] runs = [[Run(0, 100, 10, 1)], [Run(1, 100.5, 11, 2)], [Run(2, 101, 12.5, 3)]];
        return ComparisonResult.Of(plan with { Vocabulary = simulation.Vocabulary }, runs) with
        {
            Simulation = simulation,
        };
    }

    private string Report(string command, params string[] options)
    {
        string file = Path.Combine(_folder, "morning.yaml");
        File.WriteAllText(file, Morning);
        _out.GetStringBuilder().Clear();
        Call(Shipped.Catalog, [command, file, .. options]).ShouldBe(ExitCode.Done, _error.ToString());
        return _out.ToString().ReplaceLineEndings(" ");
    }
}
