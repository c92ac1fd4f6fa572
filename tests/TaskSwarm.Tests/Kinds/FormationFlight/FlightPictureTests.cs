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
}
