using Shouldly;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Tests.AllKinds;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Serving.Sessions;

/// <summary>Short and long sessions that share instances.</summary>
public sealed class SessionOrderTests
{
    private const string Head = """
        taskswarm: 1
        kind: serving
        name: mix
        duration: 2h
        network: { latency: 1ms }
        models: [{ name: m, architecture: Llama-3.1-8B }]
        """;

    /// <summary>The short request arrives during the first of 20 calls of a second each.</summary>
    [Theory]
    [InlineData("contract-net", 0.5 + 1)]
    [InlineData("least-loaded", 19.5 + 1)]
    public void With_bids_a_short_session_passes_the_queued_calls_of_a_long_one(string strategy, double seconds) =>
        OnOnePlace(strategy, "every: 1us, count: 1")
            .Metric("sessions.stream.short.latency.seconds.max").ShouldBe(seconds, 0.05);

    /// <summary>Short requests bring 1.25 s of work a second, for 320 s. They go first if their targets, 3 s after
    /// their arrivals, are before that of the long session, at 3 × 20 s. Those are 57 × 1.25 ± 25.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void A_long_session_does_not_starve_in_an_overload_of_short_ones() =>
        OnOnePlace("contract-net", "every: 800ms, count: 400")
            .Metric("sessions.stream.long.latency.seconds.max").ShouldBe((57 * 1.25) + 20, 25);

    /// <summary>The other strategies spread the rounds of a loop over all instances, which then compute and cache its
    /// prompt several times.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void Bids_carry_half_as_much_load_again_at_the_same_95th_percentile()
    {
        static double Tail(string strategy, int millis) => TextRuns.Run($$"""
            {{Head}}
            allocation: { strategy: {{strategy}} }
            instances: [{ name: g, count: 3, model: m, accelerator: L40S }]
            requests:
              - { name: short, arrivals: { every: {{millis}}ms, count: 300, prompt: 800, output: 150 } }
              - name: long
                arrivals: { every: {{2 * millis}}ms, count: 150 }
                steps:
                  - { name: think, prompt: 600, output: 65 }
                  - { name: act, after: think, takes: 2s, loop: { from: think, mean: 15, max: 40, continues: think } }
            """).Metric("sessions.latency.seconds.p95");

        Tail("contract-net", 800).ShouldBeLessThan(Math.Min(Tail("round-robin", 1200), Tail("least-loaded", 1200)));
    }

    private static RunResult OnOnePlace(string strategy, string shortArrivals) => TextRuns.Run($$"""
        {{Head}}
        allocation: { strategy: {{strategy}} }
        instances:
          - { name: g, model: m, accelerator: H100, sequences: 1,
              step: { fixed: 10, weights: 0, compute: 0, token: 0, context: 0, attention: 0 } }
        requests:
          - name: long
            arrivals: { every: 1us, count: 1, spread: 0 }
            steps: [{ name: work, count: 20, prompt: 10, output: 100 }]
          - { name: short, arrivals: { from: 500ms, {{shortArrivals}}, prompt: 10, output: 100, spread: 0 } }
        """);
}
