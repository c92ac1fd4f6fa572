using System.Globalization;
using Shouldly;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Serving.Engine;
using TaskSwarm.Serving.Requests;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Serving;

/// <summary>Replays requests that were measured on vLLM, with constants from timings of operators, none of which was
/// fitted to these runs.</summary>
public sealed class MeasuredRunTests
{
    [SkippableTheory]
    [InlineData("RTX4090", "Llama-3.1-8B", 256, 41_408, 1.7, 15.2, 88.4, 42, 0, 0.14, 0.05, 2.2, 4.1)]
    [InlineData("RTXPRO6000", "Llama-3.1-8B", 128, 563_000, 1.3, 10.1, 37.4, 19, 0, 0.09, 0.0535, 1.65, 1.95)]
    [InlineData("RTXPRO6000", "Qwen3-32B", 128, 435_000, 3.8, 23.3, 84.4, 32, 82, 0.0954, 0.0686, 2.7, 3.9)]
    public void Mean_latencies_are_within_10_and_6_percent_of_the_measured_ones(
        string accelerator, string model, int sequences, int cache, double t0, double w, double p, double c, double l,
        double k, double skew, double g, double a)
    {
        MeasuredRequest[] measured = [.. Measured().Where(m => m.Accelerator == accelerator && m.Model == model)];
        var engine = new InferenceEngine(
            new EngineLimits(sequences, 2048, cache / KvCache.BlockTokens),
            StepTime.Of(new StepConstants(t0, w, p, c, l, k, skew, g, a)));

        // The beginnings that earlier runs had left in the cache are put there first.
        EngineRun.Serve(engine, measured.Where(m => m.Request.Prefix.Length > 0).Select(m => m.Request with
        {
            Arrival = new SimTime(m.Request.Number),
            Prompt = m.Request.Prefix[0].Tokens + 1,
            Output = 1,
        })).Count().ShouldBeGreaterThan(0);
        ServedRequest[] served = [.. EngineRun.Serve(engine, measured.Select(m => m.Request))];

        served.Length.ShouldBe(300);
        double first = served.Average(s => (s.FirstToken - measured[s.Request].Request.Arrival).Seconds * 1000);
        double perToken = served.Average(
            s => (s.End - s.FirstToken).Seconds * 1000 / Math.Max(1, measured[s.Request].Request.Output - 1));
        (first / measured.Average(m => m.FirstToken)).ShouldBe(1, 0.1, "time to first token");
        (perToken / measured.Average(m => m.PerToken)).ShouldBe(1, 0.06, "time per output token");
    }

    private static IEnumerable<MeasuredRequest> Measured()
    {
        string text = InstanceFile.ReadText(Needs.Benchmark("serving/measured_requests.csv"), out _).ShouldNotBeNull();
        var counts = new Dictionary<string, int>();
        foreach (string row in text.Split('\n', StringSplitOptions.RemoveEmptyEntries).Skip(1))
        {
            string[] fields = row.Split(',');
            double Number(int i) => double.Parse(fields[i], CultureInfo.InvariantCulture);
            string run = fields[0] + fields[1];
            int number = counts.GetValueOrDefault(run);
            counts[run] = number + 1;
            Request request = EngineRun.Request(number, 1000 + (Number(2) / 1000), (int)Number(3), (int)Number(4));
            yield return new MeasuredRequest(
                fields[0], fields[1],
                Number(5) > 0 ? request with { Prefix = [new PrefixSegment(number, (int)Number(5))] } : request,
                Number(6), Number(7));
        }
    }

    /// <summary>A measured request; times in ms.</summary>
    private sealed record MeasuredRequest(
        string Accelerator, string Model, Request Request, double FirstToken, double PerToken);
}
