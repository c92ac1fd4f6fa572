using Shouldly;
using TaskSwarm.FormationFlight.Metrics;
using TaskSwarm.Kernel.Runs;
using Xunit;

namespace TaskSwarm.Tests.Kinds.FormationFlight;

public sealed class FlightPictureTests
{
    [Fact]
    public void An_upright_letter_is_seen_from_where_it_reads_and_heights_are_drawn_over_time()
    {
        RunResult run = SequentialHost.Run(SomeFlight.Of("""
            taskswarm: 1
            kind: formation-flight
            name: letter
            duration: 90s
            drones: { count: 3 }
            formations: { l: { shape: custom, offsets: [[0, 0, 0], [0, 0, 12], [0, -6, 0]] } }
            mission: { at: [0, 0, 10], heading: [0, -1], legs: [{ formation: l }] }
            """));

        RunPlot plot = run.Reader<FlightReader>()!.Plot(run.AgentNames);

        plot.Panels[1].ShouldBeOfType<MapPanel>().Marks.Where(mark => mark.Kind == MarkKind.End)
            .Select(mark => ((int)Math.Round(mark.At.X), (int)Math.Round(mark.At.Y)))
            .ShouldBe([(0, 10), (0, 22), (6, 10)], ignoreOrder: true);
        plot.Panels[^1].ShouldBeOfType<SeriesPanel>().Series.Max(drone => drone.Values[^1]).ShouldBe(22, 0.5);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void The_separation_of_drones_that_are_too_far_apart_to_sense_each_other_is_drawn_with_its_limit()
    {
        RunResult run = SequentialHost.Run(SomeFlight.Of("""
            taskswarm: 1
            kind: formation-flight
            name: apart
            duration: 120s
            drones: { count: 2 }
            control: { separation: 4m }
            formations: { wide: { shape: custom, offsets: [[0, 0, 0], [0, 200, 0]] } }
            mission: { at: [0, 0, 10], legs: [{ formation: wide }] }
            """));

        SeriesPanel chart = run.Reader<FlightReader>()!.Plot(run.AgentNames).Panels.OfType<SeriesPanel>()
            .Single(panel => panel.Title == "Smallest separation");

        chart.Limit.ShouldBe(4);
        chart.Series[0].Values.ShouldAllBe(metres => double.IsFinite(metres));
        chart.Series[0].Values.Max().ShouldBe(200, tolerance: 3);
    }

    [Fact]
    public void A_sinking_drone_does_not_hide_that_two_others_are_nearer_to_each_other()
    {
        RunResult run = SequentialHost.Run(SomeFlight.Of("""
            taskswarm: 1
            kind: formation-flight
            name: sinking
            duration: 120s
            drones: { count: 3 }
            formations: { wide: { shape: custom, offsets: [[0, 0, 0], [0, 25, 0], [0, 50, 0]] } }
            mission: { at: [0, 0, 60], legs: [{ formation: wide, hold: 60s }] }
            faults: [{ at: 50s, crash: drone-01, permanent: true }]
            """));

        run.Reader<FlightReader>()!.Plot(run.AgentNames).Panels.OfType<SeriesPanel>()
            .Single(panel => panel.Title == "Smallest separation").Series[0].Values.Max().ShouldBe(25, tolerance: 1);
    }
}
