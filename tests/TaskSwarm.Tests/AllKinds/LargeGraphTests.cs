using Shouldly;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Graphs;
using Xunit;

namespace TaskSwarm.Tests.AllKinds;

/// <summary>Interaction graphs that are too large for the computation of their spectrum.</summary>
public sealed class LargeGraphTests
{
    [Fact]
    public void The_closed_form_of_each_spectrum_is_the_computed_one()
    {
        InteractionGraph[] graphs =
        [
            GraphShapes.Path(7), GraphShapes.Ring(8), GraphShapes.Complete(5), GraphShapes.Star(6),
            GraphShapes.Grid(3, 4), GraphShapes.Hypercube(3),
        ];

        foreach (InteractionGraph graph in graphs)
        {
            graph.KnownSpectrum!.Order().ShouldBe(new ConsensusTheory(graph).Spectrum, tolerance: 1e-9);
        }
    }

    [Fact]
    public void A_complete_graph_of_2001_is_loaded_with_a_warning()
    {
        ScenarioResult loaded = Shipped.Loader.LoadFile(
            WorkingCopy.PathOf("scenarios/formation-flight/consensus-ring.yaml"),
            new ScenarioOverrides
            {
                Set = ["drones.count=2001", "drones.start.scatter=5km", "control.graph=complete", "control.gain=0.001"],
            });

        loaded.Problems.ShouldBeEmpty();
        loaded.Notes.ShouldContain(note => note.Contains("2001 slots send 4002000 messages in every round"));
    }
}
