using Shouldly;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Serving.Agents;
using TaskSwarm.Tests.AllKinds;
using Xunit;
using Xunit.Abstractions;

namespace TaskSwarm.Tests.Kinds.Serving;

public sealed class ScalingLaws(ITestOutputHelper output)
{
    private const string Head = """
        taskswarm: 1
        kind: serving
        name: scale
        models: [{ name: m, architecture: Llama-3.1-8B }]
        x-card: &card { model: m, accelerator: L40S, pricePerHour: 2 }

        """;

    private const string Fleet = """
        instances: [{ name: base, <<: *card }, { name: extra, count: 7, standby: true, loading: 60s, <<: *card }]
        scaling: { above: 30, below: 12, every: 5s }

        """;

    /// <summary>Two instances carry this load.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void The_backlog_that_grows_while_an_instance_loads_orders_no_more() => Run(Head + Fleet + """
        duration: 2min
        requests: [{ name: q, arrivals: { every: 170ms, count: 700, prompt: 1500, output: 150 } }]
        """).Log.Loadings.Count.ShouldBe(1);

    /// <summary>The check at 5 s finds 80 requests, for three instances. They are ready at 65 s.</summary>
    [Fact]
    public void Instances_load_together_for_a_burst_and_unload_after_five_calm_minutes()
    {
        ScalingLog log = Run(Head + Fleet + """
            duration: 10min
            requests:
              - { name: burst, arrivals: { from: 4s, every: 1ms, count: 80, prompt: 1500, output: 150 } }
              - { name: calm, arrivals: { every: 20s, count: 40, prompt: 100, output: 10 } }
            """).Log;

        log.Loadings.ShouldBe([5, 5], tolerance: 0.1);
        log.Unloadings.ShouldBe([365, 365], tolerance: 6);
    }

    /// <summary>A cold start takes one more change, which loads the first instance.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void Under_steady_load_the_fleet_settles_within_three_changes_and_keeps_up()
    {
        List<int> broken = [];
        foreach (int seed in LawSeeds.From(1, TestExtent.Of(6, 40)).Union([38, 69]))
        {
            (RunResult result, ScalingLog log) = Run(SteadyLoad(seed));
            double wait = result.Metrics.Find("ttft.seconds.p50")!.Value;
            output.WriteLine($"seed {seed}: {log.Changes} changes; up {string.Join(' ', log.Loadings.Select(Whole))}; "
                + $"down {string.Join(' ', log.Unloadings.Select(Whole))}; median wait {wait:0.0} s");
            bool isColdStart = SteadyLoad(seed).Contains("name: base, standby: true", StringComparison.Ordinal);
            if (log.Changes > (isColdStart ? 4 : 3) || wait > 2)
            {
                broken.Add(seed);
                output.WriteLine(SteadyLoad(seed));
            }
        }

        broken.ShouldBeEmpty();
    }

    private static int Whole(double seconds) => (int)seconds;

    private static string SteadyLoad(int seed)
    {
        var random = new RandomStream((ulong)seed, "scaling", "load");
        T Pick<T>(params T[] values) => values[random.NextInt(values.Length)];
        int gap = 120 + random.NextInt(400);
        int above = Pick(8, 16, 30, 48);
        return Head + $$"""
            seed: {{seed}}
            duration: 20min
            allocation: { strategy: {{Pick("contract-net", "least-loaded")}} }
            routing: { routers: {{Pick(1, 1, 2)}} }
            instances:
              - { name: base, standby: {{Pick("false", "false", "true")}}, <<: *card }
              - { name: extra, count: 11, standby: true, loading: {{Pick(10, 30, 60, 120)}}s, <<: *card }
            scaling: { above: {{above}}, below: {{above * Pick(2, 4, 6) / 10}}, every: {{Pick(1, 5, 10, 15)}}s }
            requests:
              - name: q
                arrivals: { every: {{gap}}ms, count: {{1_300_000 / gap}}, prompt: {{Pick(500, 1500, 3000)}},
                            output: {{Pick(80, 150, 300)}} }
            """;
    }

    private static (RunResult Result, ScalingLog Log) Run(string text)
    {
        Simulation loaded = TextRuns.Load(text);
        var log = new ScalingLog();
        return (SequentialHost.Run(loaded with { CreateReaders = () => [.. loaded.CreateReaders(), log] }), log);
    }

    /// <summary>The seconds at which instances begin to load, and at which they have unloaded.</summary>
    private sealed class ScalingLog : IRunReader
    {
        public List<double> Loadings { get; } = [];

        public List<double> Unloadings { get; } = [];

        /// <summary>The orders of one check are one change. Instances take up to a minute to drain.</summary>
        public int Changes => Steps(Loadings, apart: 0.5) + Steps(Unloadings, apart: 60);

        public void OnEvent(in EventRecord record)
        {
            if (record.Event is ModelLoaded { IsReady: false })
            {
                Loadings.Add(record.Time.Seconds);
            }
            else if (record.Event is ModelUnloaded)
            {
                Unloadings.Add(record.Time.Seconds);
            }
        }

        private static int Steps(List<double> times, double apart) =>
            times.Where((time, i) => i == 0 || time - times[i - 1] > apart).Count();
    }
}
