using Shouldly;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Tests.AllKinds;
using Xunit;

namespace TaskSwarm.Tests.Crews;

/// <summary>An agent is where it is at each instant. Robots move at 1 m/s, and the opening is at 10 s.</summary>
public sealed class TurningTests
{
    private const string Far = """
        agents: [{ name: robot, at: [0m, 0m], speed: 1 }]
        tasks:
          - { name: far, at: [1000m, 0m], duration: 10s }

        """;

    /// <summary>100 s out, 100 s back, 5 s of work, 1,000 s out again, 10 s of work.</summary>
    [Theory]
    [InlineData("{ strategy: contract-net }")]
    [InlineData("{ strategy: contract-net, directory: { first: 1 } }")]
    [InlineData("{ strategy: spt }")]
    public void A_robot_turns_at_once_for_an_urgent_task(string allocation)
    {
        RunResult result = Robots(Far + $$"""
              - { name: urgent, at: [0m, 0m], duration: 5s, known: 100s, release: 100s, deadline: 400s }
            allocation: {{allocation}}
            """);

        result.Ledger.Done.ShouldBe(2);
        MakespanOf(result).ShouldBe(1215, tolerance: 1);
    }

    /// <summary>400 m at full speed, 600 m at half of it, 20 s of work.</summary>
    [Fact]
    public void A_robot_that_is_slowed_on_its_way_arrives_later() =>
        MakespanOf(Robots(Far + "faults: [{ at: 410s, slow: robot, factor: 0.5 }]")).ShouldBe(1620, tolerance: 1);

    [Fact]
    public void A_robot_stands_still_while_it_is_repaired() =>
        MakespanOf(Robots(Far + "faults: [{ at: 410s, crash: robot, repair: 100s }]")).ShouldBe(1110, tolerance: 3);

    /// <summary>When the third task causes a re-auction, a is 100 m from its goal and b, now idle, 300 m.</summary>
    [Theory]
    [InlineData("contract-net")]
    [InlineData("fifo")]
    public void A_task_stays_with_the_robot_that_has_made_most_of_the_way(string strategy)
    {
        RunResult result = Robots($$"""
            allocation: { strategy: {{strategy}}, objective: { makespan: 1 } }
            agents: [{ name: a, at: [0m, 0m], speed: 1 }, { name: b, at: [700m, 0m], speed: 1 }]
            tasks:
              - { name: own, at: [700m, 0m], duration: 800s, only: [b] }
              - { name: far, at: [1000m, 0m], duration: 10s }
              - { name: news, at: [700m, 0m], duration: 1s, known: 900s, release: 900s }
            """);

        MakespanOf(result).ShouldBe(1010, tolerance: 0.1);
        result.Metrics.Find("crew.reallocated").ShouldBe(0);
    }

    /// <summary>White until 10 min; 10 min of the set-up for black; the rush order until 30 min; then the whole set-up,
    /// and 10 min of work. Of the 100 min, 70 are set-up.</summary>
    [Fact]
    public void A_machine_gives_up_a_set_up_for_an_urgent_order_and_begins_it_anew()
    {
        RunResult result = TextRuns.Run("""
            taskswarm: 1
            kind: manufacturing
            name: paint
            duration: 1d
            machines: [{ name: paint }]
            setups: [{ from: white, to: black, takes: 60min }]
            jobs:
              - { name: first, family: white, due: 10min, operations: [{ on: paint, takes: 10min }] }
              - { name: dark, family: black, operations: [{ on: paint, takes: 10min }] }
            products:
              - { name: rush, family: white, at: 20min, due: 15min, operations: [{ on: paint, takes: 10min }] }
            """);

        result.Metrics.Find("jobs.late").ShouldBe(0);
        MakespanOf(result).ShouldBe(6000, tolerance: 2);
        result.Metrics.Find("machines.setup.share")!.Value.ShouldBe(0.7, tolerance: 0.001);
    }

    /// <summary>The input takes 100 s. When the third unit speeds up at 100 s, it will be free before the second, but
    /// would have the input only at 200 s.</summary>
    [Theory]
    [InlineData("contract-net")]
    [InlineData("heft")]
    public void A_task_stays_where_its_input_has_been_sent(string strategy)
    {
        RunResult result = TextRuns.Run($$"""
            taskswarm: 1
            kind: workflow
            name: transfer
            duration: 1h
            allocation: { strategy: {{strategy}} }
            units: [{ name: unit, count: 3, bandwidth: 80Mbit/s }]
            tasks:
              - { name: make, work: 1, only: [unit-1] }
              - { name: busy, work: 120, only: [unit-2], priority: 1 }
              - { name: busier, work: 125, only: [unit-3], priority: 1 }
              - { name: use, work: 50, only: [unit-2, unit-3], inputs: [{ from: make, bytes: 1GB }] }
            faults: [{ at: 110s, slow: unit-3, factor: 10 }]
            """);

        MakespanOf(result).ShouldBe(170, tolerance: 0.1);
        result.Metrics.Find("crew.transfers").ShouldBe(1);
    }

    /// <summary>The receiver is back 90 s after the opening; the input takes 100 s once more, the task 1 s.</summary>
    [Fact]
    public void An_input_that_was_on_its_way_to_a_crashed_unit_is_sent_again() => MakespanOf(TextRuns.Run("""
        taskswarm: 1
        kind: workflow
        name: transfer
        duration: 1h
        units: [{ name: unit, count: 2, bandwidth: 80Mbit/s }]
        tasks:
          - { name: make, work: 1, only: [unit-1] }
          - { name: use, work: 1, only: [unit-2], inputs: [{ from: make, bytes: 1GB }] }
        faults: [{ at: 50s, crash: unit-2, repair: 50s }]
        """)).ShouldBe(191, tolerance: 1);

    private static RunResult Robots(string rest) =>
        TextRuns.Run($"taskswarm: 1\nkind: assignment\nname: robots\nduration: 2h\n{rest}\n");

    private static double MakespanOf(RunResult result) => result.Metrics.Find("crew.makespan.seconds")!.Value;
}
