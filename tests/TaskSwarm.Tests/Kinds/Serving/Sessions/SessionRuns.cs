using TaskSwarm.Kernel.Runs;
using TaskSwarm.Tests.AllKinds;

namespace TaskSwarm.Tests.Kinds.Serving.Sessions;

/// <summary>Runs steps on three models whose engines need 10, 20 and 50 ms for a token at any load. So a call takes its
/// output times that, and up to two tokens' time more if it meets another.</summary>
internal static class SessionRuns
{
    public static double Metric(this RunResult run, string name) => run.Metrics.Values[name];

    public static double Latency(this RunResult run) => run.Metric("sessions.latency.seconds.mean");

    /// <summary>US dollars for 1,000 sessions.</summary>
    public static double Cost(this RunResult run) => run.Metric("sessions.cost.per.thousand.usd");

    public static RunResult Run(string steps, string arrivals = "count: 1", string stream = "", string more = "") =>
        TextRuns.Run(Text(steps, arrivals, stream, more));

    /// <summary>The steps are on line 20.</summary>
    public static string Text(string steps, string arrivals = "count: 1", string stream = "", string more = "") => $$"""
        taskswarm: 1
        kind: serving
        name: steps
        duration: 1h
        network: { latency: 1us }
        routing: { correlation: 0 }
        x-step: &step { weights: 0, compute: 0, token: 0, context: 0, attention: 0 }
        models:
          - { name: fast, architecture: Llama-3.1-8B, price: { input: 1, output: 2 }, quality: { any: 80%, hard: 60% } }
          - { name: middle, architecture: Llama-3.1-8B, price: { input: 2, output: 4 }, quality: { any: 70% } }
          - { name: slow, architecture: Llama-3.1-8B, price: { input: 10, output: 30, cached: 1 },
              quality: { any: 60%, easy: 90% } }
        instances:
          - { name: fast, model: fast, accelerator: H100, step: { <<: *step, fixed: 10 } }
          - { name: middle, model: middle, accelerator: H100, step: { <<: *step, fixed: 20 } }
          - { name: slow, model: slow, accelerator: H100, step: { <<: *step, fixed: 50 } }
        requests:
          - name: agent
            arrivals: { <<: { every: 100ms, spread: 0 }, {{arrivals}} }
            steps: [{{steps.ReplaceLineEndings(" ")}}]
            {{stream}}
        {{more}}
        """;
}
