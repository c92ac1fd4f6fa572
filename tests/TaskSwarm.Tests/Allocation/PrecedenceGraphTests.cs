using Shouldly;
using TaskSwarm.Allocation;
using TaskSwarm.Allocation.Scheduling;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Tasks;
using Xunit;

namespace TaskSwarm.Tests.Allocation;

public sealed class PrecedenceGraphTests
{
    // Task 2 needs 0 and 1; task 3 is independent, and only agent 1 has its skill. Upward ranks: 4, 5, 3 and 9.
    private static readonly AllocationProblem Join = new()
    {
        Agents = [new(new AgentId(0), "a"), new(new AgentId(1), "b") { Skills = 1 }],
        Tasks =
        [
            new(new TaskId(0), "t0"),
            new(new TaskId(1), "t1"),
            new(new TaskId(2), "t2") { Inputs = [new(0, 0), new(1, 0)] },
            new(new TaskId(3), "t3") { Skills = 1 },
        ],
        Duration = PairTable.PerTask([1, 2, 3, 9]),
    };

    [Fact]
    public void A_task_is_ready_when_its_last_predecessor_is_complete()
    {
        var graph = new PrecedenceGraph(Join);

        graph.Sources().ShouldBe([0, 1, 3]);
        graph.Complete(1).ShouldBeEmpty();
        graph.Complete(0).ShouldBe([2]);
    }

    [Fact]
    public void Precedence_comes_before_the_key_and_the_key_before_the_index() =>
        new PrecedenceGraph(Join).Order(task => task >= 2 ? 0 : 1).ShouldBe([3, 0, 1, 2]);

    [Fact]
    public void The_longest_remaining_path_comes_first_in_the_order_by_rank() =>
        new PrecedenceGraph(Join).RankOrder().ShouldBe([3, 1, 0, 2]);

    [Fact]
    public void Only_agents_with_the_skill_are_eligible() => Join.AgentsFor(3).ShouldBe([1]);
}
