using Shouldly;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Regret;
using TaskSwarm.Tests.AllKinds;
using Xunit;

namespace TaskSwarm.Tests.Crews;

/// <summary>An agent is cut off for longer than its lease of 15 s, and goes on working. Work begins at 10 s.</summary>
public sealed class RadioGapTests
{
    private const string Head = """
        taskswarm: 1
        name: gap
        duration: 12h

        """;

    public static TheoryData<string> Kinds => [.. RadioGap.Kinds.Select(kind => kind.Name)];

    [Theory]
    [InlineData("strategy: contract-net", "between: anna")]
    [InlineData("strategy: contract-net", "between: dispatcher")]
    [InlineData("strategy: contract-net", "between: anna, oneWay: true")]
    [InlineData("strategy: heft", "between: anna")]
    [InlineData("strategy: fifo", "between: anna")]
    [InlineData("strategy: sequential-auction", "between: anna")]
    [InlineData("strategy: cbba", "between: anna")]
    public void An_agent_that_is_nearly_done_keeps_its_task(string allocation, string cut)
    {
        RunResult run = TextRuns.RunWithoutOptimum(Head + $$"""
            kind: assignment
            allocation: { heartbeat: 5s, {{allocation}} }
            agents: [{ name: anna, at: [0m, 0m], speed: 1m/s }, { name: ben, at: [10m, 0m], speed: 1m/s }]
            tasks: [{ name: weld, at: [0m, 0m], duration: 30min }]
            faults: [{ at: 25min, cut: { {{cut}} }, for: 1min }]
            """);

        ShouldBeDone(run, by: "anna", from: 10, until: 1810);
    }

    /// <summary>Anna needs 1,000 s. Ben is back from repair when she is taken for failed, and begins at 115 s.
    /// </summary>
    [Theory]
    [InlineData(890, "ben", 115, 1005)]
    [InlineData(900, "anna", 10, 1010)]
    public void Of_two_agents_on_one_task_the_one_goes_on_that_will_finish_first(
        int secondsOfBen, string winner, int start, int end)
    {
        RunResult run = TextRuns.RunWithoutOptimum(Head + $$"""
            kind: assignment
            allocation: { heartbeat: 5s, rule: plain }
            agents: [{ name: anna }, { name: ben }]
            tasks: [{ name: weld, duration: [1000s, {{secondsOfBen}}s] }]
            faults: [{ at: 0s, crash: ben, repair: 30s }, { at: 99s, cut: { between: anna }, for: 1min }]
            """);

        ShouldBeDone(run, winner, start, end, tolerance: 5);
        run.Metrics.Find("tasks.redundant").ShouldBe(0);
    }

    /// <summary>A task would otherwise count as hopeless after ten announcements.</summary>
    [Fact]
    public void The_only_machine_keeps_its_part_through_any_number_of_gaps()
    {
        IEnumerable<string> gaps =
            Enumerable.Range(1, 20).Select(gap => $"{{ at: {5 * gap}min, cut: {{ between: mill }}, for: 20s }}");

        RunResult run = TextRuns.RunWithoutOptimum(Head + $$"""
            kind: manufacturing
            allocation: { heartbeat: 5s, maxReannouncements: 10 }
            machines: [{ name: mill }]
            jobs: [{ name: shaft, operations: [{ on: mill, takes: 2h }] }]
            faults: [{{string.Join(", ", gaps)}}]
            """);

        ShouldBeDone(run, by: "mill", from: 10, until: 7210);
    }

    /// <summary>The slow unit takes one of the four tasks during the gap, and would need 1,000 s for it.</summary>
    [Fact]
    public void A_task_that_a_slower_agent_has_begun_goes_back_to_the_queue_that_ends_it_first()
    {
        RunResult run = TextRuns.RunWithoutOptimum(Head + """
            kind: workflow
            allocation: { heartbeat: 5s }
            units: [{ name: fast, speed: 10 }, { name: slow, speed: 1 }]
            tasks: [{ name: a, work: 1000 }, { name: b, work: 1000 }, { name: c, work: 1000 }, { name: d, work: 1000 }]
            faults: [{ at: 20s, cut: { between: fast }, for: 40s }]
            """);

        run.Metrics.Find("crew.makespan.seconds")!.Value.ShouldBe(400, tolerance: 0.1);
    }

    /// <summary>The gap breaks off a transfer of 80 s, and the consumer begins to compute the input itself, which takes
    /// it 2,000 s. The producer is heard again at 1,140 s, with 70 s left to send.</summary>
    [Fact]
    public void A_lost_output_is_no_longer_computed_again_when_its_producer_returns()
    {
        RunResult run = TextRuns.RunWithoutOptimum(Head + """
            kind: workflow
            allocation: { heartbeat: 5s }
            units: [{ name: producer, bandwidth: 100Mbit/s, speed: 2 }, { name: consumer, bandwidth: 100Mbit/s }]
            tasks:
              - { name: make, work: 2000 }
              - { name: use, work: 500, only: [consumer], inputs: [{ from: make, bytes: 1GB }] }
            faults: [{ at: 1020s, cut: { between: producer }, for: 120s }]
            """);

        run.Ledger.Tasks.Last().EndedAt.Seconds.ShouldBeInRange(1140 + 70 + 500, 1150 + 70 + 500);
    }

    /// <summary>Anna leads. The work would end at 1,810 s; a gap over that end delays only its report.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData("at: 25min, cut: { between: anna }, for: 1min", 1810)]
    [InlineData("at: 25min, cut: { between: ben }, for: 1min", 1810)]
    [InlineData("at: 25min, cut: { between: [anna, ben] }, for: 1min", 1810)]
    [InlineData("at: 25min, cut: { between: dispatcher }, for: 1min", 1810)]
    [InlineData("at: 29min, cut: { between: ben }, for: 5min", 1810)]
    [InlineData("at: 25min, crash: ben, permanent: true", 1515 + 1800)]
    [InlineData("at: 25min, crash: anna, permanent: true", 1515 + 1800)]
    [InlineData("at: 5min, cut: { between: ben }", 315 + 305 + 1800)]
    public void A_team_works_through_a_gap_but_not_through_a_crash_or_for_longer_than_it_has_worked(
        string fault, int end)
    {
        RunResult run = TextRuns.RunWithoutOptimum(Head + $$"""
            kind: assignment
            allocation: { heartbeat: 5s }
            agents:
              - { name: anna, skills: [lift], at: [0m, 0m], speed: 100m/s }
              - { name: ben, skills: [weld], at: [0m, 0m], speed: 100m/s }
              - { name: spare, skills: [lift], at: [10m, 0m], speed: 100m/s }
              - { name: other, skills: [weld], at: [10m, 0m], speed: 100m/s }
            tasks: [{ name: beam, at: [0m, 0m], duration: 30min, skills: [lift, weld], team: true }]
            faults: [{ {{fault}} }]
            """);

        run.Ledger.Tasks.ShouldHaveSingleItem().EndedAt.Seconds.ShouldBe(end, tolerance: 11);
    }

    /// <summary>The short form of the benchmark <c>gaps</c>.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Kinds))]
    public void A_gap_lengthens_most_runs_by_no_more_than_itself_two_leases_and_a_tenth(string name)
    {
        RegretKind kind = RadioGap.Kinds.Single(known => known.Name == name);

        double[] ratios =
            [.. LawCases.Seeds(1, 20).Select(seed => RadioGap.Of(kind, seed, ScenarioLimits.Faults).Ratio)];

        ratios.ShouldAllBe(ratio => double.IsFinite(ratio));
        ratios.Average(ratio => ratio <= 1 ? 1.0 : 0).ShouldBeGreaterThanOrEqualTo(0.9);
    }

    private static void ShouldBeDone(RunResult run, string by, int from, int until, double tolerance = 0.1)
    {
        TaskRecord task = run.Ledger.Tasks.ShouldHaveSingleItem();
        run.AgentNames[task.Holder.Index].ShouldBe(by);
        task.StartedAt.Seconds.ShouldBe(from, tolerance);
        task.EndedAt.Seconds.ShouldBe(until, tolerance);
    }
}
