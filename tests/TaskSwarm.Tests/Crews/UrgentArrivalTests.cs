using Shouldly;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Tests.AllKinds;
using Xunit;

namespace TaskSwarm.Tests.Crews;

/// <summary>A robot has four chores of 100 s at its place, and learns of an urgent task during the first.</summary>
public sealed class UrgentArrivalTests
{
    private const string Urgent = "name: urgent, at: [20m, 0m], duration: 50s, priority: 5, known: 30s";

    public static TheoryData<string> Strategies => ["priority", "cbba", "contract-net"];

    /// <summary>It ends the chore and goes 20 m. After 50 s it returns for the other three.</summary>
    [Theory]
    [MemberData(nameof(Strategies))]
    public void An_urgent_task_goes_before_those_that_wait(string strategy)
    {
        RunResult result = Run(strategy, $"{{ {Urgent}, release: 30s }}");

        StartOfUrgent(result).ShouldBe(120, tolerance: 0.1);
        result.Metrics.Find("crew.makespan.seconds").ShouldNotBeNull().ShouldBe(490, tolerance: 0.1);
    }

    [Theory]
    [MemberData(nameof(Strategies))]
    public void Chores_go_on_until_an_urgent_task_is_released(string strategy)
    {
        RunResult result = Run(strategy, $"{{ {Urgent}, release: 220s }}");

        StartOfUrgent(result).ShouldBe(220, tolerance: 0.1);
        result.Metrics.Find("crew.makespan.seconds").ShouldNotBeNull().ShouldBe(490, tolerance: 0.1);
    }

    [Theory]
    [InlineData("priority")]
    [InlineData("cbba")]
    public void What_an_urgent_task_waits_for_is_urgent_too(string strategy)
    {
        RunResult result = Run(strategy, $$"""
            { name: fetch, at: [0m, 0m], duration: 10s, known: 30s, release: 30s },
              { {{Urgent}}, release: 30s, after: [fetch] }
            """);

        StartOfUrgent(result).ShouldBe(130, tolerance: 0.1);
        result.Ledger.Done.ShouldBe(6);
    }

    [Theory]
    [MemberData(nameof(Strategies))]
    public void A_chore_that_arrives_with_an_urgent_task_does_not_hold_it_up(string strategy)
    {
        RunResult result = Run(strategy, $$"""
            { name: more, at: [0m, 0m], duration: 100s, known: 30s, release: 30s }, { {{Urgent}}, release: 30s }
            """);

        StartOfUrgent(result).ShouldBe(120, tolerance: 0.1);
        result.Ledger.Done.ShouldBe(6);
    }

    [Fact]
    public void By_priority_a_chore_gives_way_where_not_all_tasks_fit()
    {
        RunResult result = Run("priority", $"{{ {Urgent}, release: 30s }}", ", maxTasks: 4");

        StartOfUrgent(result).ShouldBe(120, tolerance: 0.1);
        result.Ledger.Done.ShouldBe(4);
    }

    private static double StartOfUrgent(RunResult result)
    {
        const double Planning = 10;
        const double Duration = 50;
        return result.Ledger.Tasks.Single(t => t.Name == "urgent").EndedAt.Seconds - Duration - Planning;
    }

    private static RunResult Run(string strategy, string arrivals, string limits = "")
    {
        RunResult result = TextRuns.Run($$"""
            taskswarm: 1
            kind: assignment
            name: urgent
            duration: 1h
            allocation: { strategy: {{strategy}} }
            agents: [{ name: robot, at: [0m, 0m], speed: 1m/s{{limits}} }]
            tasks: [
              { name: a, at: [0m, 0m], duration: 100s }, { name: b, at: [0m, 0m], duration: 100s },
              { name: c, at: [0m, 0m], duration: 100s }, { name: d, at: [0m, 0m], duration: 100s },
              {{arrivals}}]
            """);
        result.Violations.ShouldBeEmpty();
        return result;
    }
}
