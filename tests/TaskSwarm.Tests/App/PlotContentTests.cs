using Shouldly;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Reports;
using TaskSwarm.Reports.Playback;
using TaskSwarm.Scenarios.Format;
using Xunit;

namespace TaskSwarm.Tests.App;

/// <summary>What the plots of small runs show.</summary>
public sealed class PlotContentTests
{
    /// <summary>After 10 s of planning and 60 s on her way, anna works until she crashes.</summary>
    [Fact]
    public void The_chart_of_a_crew_shows_who_crashed_and_the_work_that_was_lost()
    {
        GanttPanel chart = PanelOf<GanttPanel>("""
            kind: assignment
            duration: 1h
            agents:
              - { name: anna, at: [0m, 0m], speed: 1m/s }
              - { name: ben, at: [300m, 0m], speed: 1m/s }
            tasks: [{ name: pump, at: [60m, 0m], duration: 5min }]
            faults: [{ at: 2min, crash: anna, permanent: true }]
            """);

        chart.Bars.Single(bar => bar.Row == 0)
            .ShouldBe(new GanttBar(0, 70, 120, ActivityType.Lost, "pump") { Task = new TaskId(0) });
        chart.Moments.ShouldBe([new Moment(120, "anna crashes")]);
    }

    [Theory]
    [InlineData("workflow", "units: [{ name: a }, { name: b }]", "work: 30", "work: 20")]
    [InlineData("assignment", "agents: [{ name: a }, { name: b }]", "duration: 30s", "duration: 20s")]
    public void A_task_has_the_colour_of_its_place_in_the_scenario_whoever_crashes(
        string kind, string agents, string longer, string shorter)
    {
        foreach (string crashed in (string[])["a", "b"])
        {
            GanttPanel chart = PanelOf<GanttPanel>($$"""
                kind: {{kind}}
                duration: 1h
                {{agents}}
                tasks: [{ name: weld, {{longer}} }, { name: cut, {{shorter}} }]
                faults: [{ at: 15s, crash: {{crashed}}, permanent: true }]
                """);

            var colours = new ActivityColours(chart.Bars);
            ActivityLook LookOf(string task) => colours.Of(new BarActivity(Type: null, task));
            (LookOf("weld").Colour, LookOf("cut").Colour).ShouldBe((Hues.Sky, Hues.Orange));
        }
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_car_that_waits_at_red_signals_is_one_line_that_never_goes_back_in_time()
    {
        TimeSpacePanel diagram = PanelOf<TimeSpacePanel>("""
            kind: traffic
            duration: 15min
            allocation: { strategy: fixed-time }
            grid: { columns: 2, rows: 1 }
            vehicles: [{ name: car, from: west-1, to: east-1, at: 30s }]
            """);

        IReadOnlyList<double> seconds = diagram.Paths.ShouldHaveSingleItem().Seconds;
        seconds.ShouldBe(seconds.Order());
        diagram.Paths[0].Values[^1].ShouldBe(900, tolerance: 30, "three roads of 300 m");
    }

    private static T PanelOf<T>(string sections)
        where T : PlotPanel
    {
        RunResult run = SequentialHost.Run(
            Shipped.Loader.LoadText("some.yaml", "taskswarm: 1\nname: some\n" + sections, ScenarioOverrides.None)
                .Simulation!);
        return run.Readers.OfType<IPlotSource>().First().Plot(run.AgentNames).Panels.OfType<T>().Single();
    }
}
