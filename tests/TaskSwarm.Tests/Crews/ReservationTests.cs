using Shouldly;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Tests.AllKinds;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Crews;

/// <summary>Later tasks do not pass an earlier one for ever.</summary>
public sealed class ReservationTests
{
    private const string Wide = "tasks: [{ name: big, work: 300, cores: 8 }]";
    private const string Narrow = "tasks: [{ name: t, work: 200, memory: 1GB }]";

    /// <summary>The last small job before the big one runs from 450 s to 650 s.</summary>
    [Theory]
    [InlineData(Wide)]
    [InlineData($"due: 1h, {Wide}")]
    [InlineData("tasks: [{ name: big, work: 300, memory: 8GB }]")]
    public void A_job_that_needs_a_whole_node_waits_only_until_it_has_drained(string big) =>
        EndOf("big", RunOnNode(big, Narrow)).ShouldBe(650 + 300, tolerance: 1);

    [Fact]
    public void A_short_job_fills_the_room_before_a_reservation() =>
        EndOf("quick", RunOnNode(Wide, Narrow)).ShouldBe(600 + 20, tolerance: 1);

    /// <summary>The last small job arrives at 1,710 s.</summary>
    [Fact]
    public void Jobs_of_a_higher_priority_pass_a_reservation() =>
        EndOf("big", RunOnNode(Wide, "tasks: [{ name: t, work: 200, priority: 1 }]"))
            .ShouldBe(1710 + 200 + 300, tolerance: 1);

    /// <summary>The big job is due at 1,400 s. Behind the small job of 900 s, it would be late by three messages.
    /// </summary>
    [Fact]
    public void A_job_gives_way_to_those_that_would_be_late_only_while_it_stays_in_time() =>
        EndOf("big", RunOnNode($"due: 900s, {Wide}", $"due: 250s, {Narrow}")).ShouldBe(810 + 200 + 300, tolerance: 1);

    /// <summary>In the cloud, the longest job takes 75 ms and three messages of 70 ms.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void A_job_waits_at_the_edge_little_longer_than_it_takes_in_the_cloud() => TextRuns.RunWithoutOptimum("""
        taskswarm: 1
        kind: workflow
        name: far
        duration: 1h
        network: { latency: 1ms, links: [{ from: "*", to: "cloud-*", latency: 70ms }] }
        units: [{ name: edge, count: 2 }, { name: cloud, count: 2, cores: 16 }]
        jobs:
          templates: { call: { tasks: [{ name: a, work: 0.05 }] } }
          phases: [{ name: p, for: 800ms, arrivals: [{ job: call, every: 4ms, scale: [0.5, 1.5] }] }]
        """).Metrics.Values["jobs.response.seconds.max"].ShouldBeLessThan(1.2 * 0.285);

    /// <summary>Jobs that are put behind the wide one are as short as those that arrive later, so nothing is gained if
    /// these pass them.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void Equal_jobs_begin_in_the_order_of_their_arrivals() =>
        RunOverloaded().Ledger.Tasks.Where(task => task.Name.Contains("small", StringComparison.Ordinal))
            .OrderBy(task => task.Release).Select(task => task.StartedAt).ShouldBeInOrder();

    /// <summary>The queue at time t takes t / 2 to drain. So the job is reserved when t - 125 s = 100 s + t / 2, at
    /// 450 s. The small jobs that are running then end within 60 s.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void An_overload_by_half_does_not_outrun_a_reservation() =>
        EndOf("big", RunOverloaded()).ShouldBeLessThan(450 + 60 + 100);

    /// <summary>Four of the 40 small jobs run from 0 s to 20 s.</summary>
    [Fact]
    public void A_large_urgent_job_goes_before_a_queue_of_small_ones() => EndOf("big", TextRuns.RunWithoutOptimum($$"""
        taskswarm: 1
        kind: workflow
        name: node
        duration: 1h
        units: [{ name: node, cores: 4 }]
        jobs:
          templates:
            small: { tasks: [{ name: small, work: 20 }] }
            big: { tasks: [{ name: big, work: 600, cores: 4, priority: 1 }] }
          phases:
            - name: day
              for: 1min
              arrivals: [{ job: big, at: [10s] }, { job: small, at: [{{Every(0, count: 40)}}] }]
        """)).ShouldBe(20 + 600, tolerance: 1);

    private static RunResult RunOverloaded() => TextRuns.RunWithoutOptimum($$"""
        taskswarm: 1
        kind: workflow
        name: node
        duration: 1h
        units: [{ name: node, cores: 4 }]
        jobs:
          templates:
            small: { tasks: [{ name: small, work: 60 }] }
            big: { tasks: [{ name: big, work: 100, cores: 4 }] }
          phases:
            - name: day
              for: 15min
              arrivals: [{ job: big, at: [125s] }, { job: small, at: [{{Every(10, count: 70)}}] }]
        """);

    private static string Every(int seconds, int count) =>
        string.Join(", ", Enumerable.Range(0, count).Select(n => Invariant($"{seconds * n}s")));

    /// <summary>Seconds from the opening.</summary>
    private static double EndOf(string job, RunResult run) =>
        run.Ledger.Tasks.Single(task => task.Name.Contains(job, StringComparison.Ordinal)).EndedAt.Seconds - 10;

    private static RunResult RunOnNode(string big, string small) => TextRuns.RunWithoutOptimum($$"""
        taskswarm: 1
        kind: workflow
        name: node
        duration: 1d
        planning: 10s
        units: [{ name: node, cores: 8, memory: 8GB }]
        jobs:
          templates:
            small: { {{small}} }
            big: { {{big}} }
            quick: { tasks: [{ name: quick, work: 20 }] }
          phases:
            - name: day
              for: 30min
              arrivals:
                - { job: big, at: [500s] }
                - { job: quick, at: [600s] }
                - { job: small, at: [{{Every(90, count: 20)}}] }
        """);
}
