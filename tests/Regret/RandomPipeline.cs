using System.Text;
using TaskSwarm.Kernel.Random;
using static System.FormattableString;

namespace TaskSwarm.Regret;

/// <summary>Sessions with random steps on three models. No step is bound to one model, so the sessions can go on while
/// any instance is left.</summary>
internal sealed class RandomPipeline(int seed)
{
    private readonly RandomStream _random = new((ulong)seed, "pipeline", "storms");

    /// <summary>A scenario with a line of its section <c>allocation</c>.</summary>
    public string Scenario(string allocation)
    {
        var text = new StringBuilder(Invariant($$"""
            taskswarm: 1
            kind: serving
            name: pipeline
            seed: {{seed}}
            duration: 2h
            network: { latency: {{_random.LogBetween(1, 30)}}ms, jitter: {{_random.Pick(0, 0, 1)}}ms }
            allocation: { {{allocation}} }
            routing: { routers: {{_random.Pick(1, 1, 2)}} }
            models:
              - { name: a, architecture: Qwen2.5-3B, price: { input: 0.1, output: 0.2 }, quality: { any: 70% } }
              - { name: b, architecture: Llama-3.1-8B, price: { input: 0.2, output: 0.6 }, quality: { any: 80% } }
              - { name: c, architecture: Qwen3-14B, price: { input: 1, output: 2, cached: 0.1 }, quality: { any: 90% } }
            instances:
              - { name: a, count: {{_random.Pick(1, 2)}}, model: a, accelerator: L40S, loading: 5s }
              - { name: b, model: b, accelerator: A100, loading: 10s, sequences: {{_random.LogBetween(1, 64)}} }
              - { name: c, model: c, accelerator: H100, loading: 20s }
            requests:
              - name: job
                arrivals:
                  every: {{_random.LogBetween(100, 3000)}}ms
                  count: {{_random.LogBetween(5, 20)}}
                  systemPrompt: {{_random.Pick(0, 500)}}
                budget: {{_random.Pick(1000, 1000, 20)}}
                steps:
                  - { name: s0, {{Tokens()}} }

            """));
        int count = _random.Pick(2, 3, 5);
        for (int step = 1; step < count; step++)
        {
            text.Append(Invariant($"      - {{ name: s{step}, after: [s{_random.NextInt(step)}], {Work()} }}\n"));
        }

        string ending = _random.Pick(
            "checker: { of: s0, falseAccept: 10%, falseReject: 10%, retries: 2 }",
            "loop: { from: s0, mean: 2, min: 1, max: 4, continues: s0 }");
        return text.Append(Invariant($"      - {{ name: end, after: [s{count - 1}], {Tokens()}, {ending} }}\n"))
            .ToString();
    }

    private string Work() => _random.Pick(
        Invariant($"takes: {_random.LogBetween(100, 5000)}ms, capacity: {_random.Pick(1, 2, 100)}"),
        $"{Tokens()}, continues: s0, task: other", Invariant($"{Tokens()}, count: 4, first: {_random.Pick(1, 3, 4)}"),
        $"{Tokens()}, votes: 3, only: [a, b, c]");

    private string Tokens() =>
        Invariant($"prompt: {_random.LogBetween(20, 2000)}, output: {_random.LogBetween(2, 150)}");
}
