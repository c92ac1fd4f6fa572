using Shouldly;
using TaskSwarm.Crews;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Tests.AllKinds;
using Xunit;

namespace TaskSwarm.Tests.Crews;

/// <summary>Tasks take 1 s, and a gigabyte takes 8 s at 1 Gbit/s.</summary>
public sealed class SharedLinkTests
{
    private static readonly int[] Spokes = [1, 2, 3, 4];

    [Theory]
    [InlineData("contract-net", false, 1, 1 + 8 + 1)]
    [InlineData("contract-net", true, 1, 1 + 32 + 1)]
    [InlineData("heft", true, 1, 1 + 32 + 1)]
    [InlineData("contract-net", true, 10, 1 + 8 + 1)]
    public void Four_inputs_share_the_link_of_their_receiver(string strategy, bool shares, int gigabits, int seconds) =>
        MakespanOf(strategy, shares, gigabits,
        [
            .. Spokes.Select(s => $"{{ name: t{s}, work: 1, only: [spoke-{s}] }}"),
            "{ name: merge, work: 1, only: [hub], inputs: ["
                + string.Join(", ", Spokes.Select(s => $"{{ from: t{s}, bytes: 1GB }}")) + "] }",
        ]).ShouldBe(seconds, tolerance: 0.05);

    [Theory]
    [InlineData(false, 1 + 8 + 1)]
    [InlineData(true, 1 + 32 + 1)]
    public void Four_copies_of_an_output_share_the_link_of_their_sender(bool shares, int seconds) =>
        MakespanOf("contract-net", shares, gigabits: 1,
        [
            "{ name: make, work: 1, only: [hub] }",
            .. Spokes.Select(s =>
                $"{{ name: t{s}, work: 1, only: [spoke-{s}], inputs: [{{ from: make, bytes: 1GB }}] }}"),
        ]).ShouldBe(seconds, tolerance: 0.05);

    /// <summary>Two spokes send to the other two, so each link carries 16 s.</summary>
    [Fact]
    public void A_shuffle_keeps_all_links_busy() => MakespanOf("contract-net", shares: true, gigabits: 1,
    [
        .. Spokes.Select(s => $"{{ name: t{s}, work: 1, only: [spoke-{s}]"
            + (s <= 2 ? " }" : ", inputs: [{ from: t1, bytes: 1GB }, { from: t2, bytes: 1GB }] }")),
    ]).ShouldBe(1 + 16 + 1, tolerance: 0.05);

    /// <summary>The long task gets its copy first, although its unit comes last.</summary>
    [Fact]
    public void The_copy_that_is_needed_first_is_sent_first() => MakespanOf("contract-net", shares: true, gigabits: 1,
    [
        "{ name: make, work: 1, only: [hub] }",
        .. Spokes.Select(s => $"{{ name: t{s}, work: {(s == 4 ? 100 : 1)}, only: [spoke-{s}], "
            + "inputs: [{ from: make, bytes: 1GB }] }"),
    ]).ShouldBe(1 + 8 + 100, tolerance: 0.05);

    /// <summary>Copies arrive after 5, 9 and 13 s. By 12 s, the units have done 11, 7 and 3 tasks.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData("contract-net, effort: 0.05")]
    [InlineData("contract-net, rule: plain")]
    public void Bids_count_one_copy_of_an_output_for_each_unit_and_its_wait_for_the_link(string strategy) =>
        MakespanOf(strategy, shares: true, gigabits: 1,
        [
            "{ name: make, work: 1 }",
            .. Enumerable.Range(0, 21).Select(t => $"{{ name: t{t}, work: 1, "
                + "inputs: [{ from: make, bytes: 500MB }] }"),
        ]).ShouldBe(12, tolerance: 0.05);

    /// <summary>The calls go at once. The producer does 10 tasks, and a second unit 2; a third would begin after 16 s.
    /// </summary>
    [Fact]
    public void Bids_are_renewed_when_another_unit_has_taken_the_turn_on_the_link() =>
        MakespanOf("contract-net, rule: plain", shares: true, gigabits: 1,
        [
            "{ name: make, work: 1 }",
            .. Enumerable.Range(0, 12).Select(t => $"{{ name: t{t}, work: 1, known: 5s, "
                + "inputs: [{ from: make, bytes: 1GB }] }"),
        ]).ShouldBe(5 + 10, tolerance: 0.1);

    [Fact]
    public void A_transfer_uses_the_time_before_and_after_one_that_was_announced_earlier()
    {
        var link = new Link();

        link.Reserve(SimTime.Zero, SimTime.FromSeconds(10), 5.Seconds()).Seconds.ShouldBe(15);
        link.Reserve(SimTime.Zero, SimTime.FromSeconds(2), 3.Seconds()).Seconds.ShouldBe(5);
        link.Reserve(SimTime.Zero, SimTime.FromSeconds(4), 7.Seconds()).Seconds.ShouldBe(17);
        link.Reserve(SimTime.Zero, SimTime.Zero, 3.Seconds()).Seconds.ShouldBe(18);
    }

    private static double MakespanOf(string strategy, bool shares, int gigabits, string[] tasks) => TextRuns.Run($$"""
        taskswarm: 1
        kind: workflow
        name: links
        duration: 1h
        allocation: { strategy: {{strategy}} }
        sharedLinks: {{(shares ? "true" : "false")}}
        units: [{ name: spoke, count: 4, bandwidth: 1Gbit/s }, { name: hub, bandwidth: {{gigabits}}Gbit/s }]
        tasks: [{{string.Join(", ", tasks)}}]
        """).Metrics.Find("crew.makespan.seconds")!.Value;
}
