using Shouldly;
using TaskSwarm.Kernel.Allocation;
using Xunit;

namespace TaskSwarm.Tests.Kernel.Allocation;

public sealed class TopologicalOrderTests
{
    /// <summary>3 precedes 1 and 2, which both precede 0; 4 stands alone.</summary>
    private static readonly int[][] Diamond = [[], [0], [0], [1, 2], []];

    [Fact]
    public void The_lowest_ready_number_comes_first() =>
        TopologicalOrder.Of(5, vertex => Diamond[vertex]).ShouldBe([3, 1, 2, 0, 4]);

    [Fact]
    public void A_key_decides_among_the_ready_vertices_only() =>
        TopologicalOrder.Of(5, vertex => Diamond[vertex], vertex => -vertex).ShouldBe([4, 3, 2, 1, 0]);

    [Fact]
    public void Vertices_on_and_behind_a_cycle_are_left_out()
    {
        int[][] successors = [[1], [2], [1, 3], []];

        TopologicalOrder.Of(4, vertex => successors[vertex]).ShouldBe([0]);
    }
}
