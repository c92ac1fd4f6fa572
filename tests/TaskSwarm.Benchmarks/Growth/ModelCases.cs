using static System.FormattableString;

namespace TaskSwarm.Benchmarks.Growth;

/// <summary>The kinds of models: serving and model-collaboration.</summary>
internal static class ModelCases
{
    public static IEnumerable<GrowthCase> All =>
    [
        new("serving", "4 instances, 2,000 requests", size => Fleet(size, "contract-net")),
        new("serving-rule", "the same, least-loaded", size => Fleet(size, "least-loaded")),
        new("ensemble", "8 models, 480 cases", Ensemble),
        new("federated", "30 phones, 40 rounds", Federation),
        new("gossip", "12 models on a ring, 720 exchanges", Gossip),
    ];

    /// <summary>The instances of <c>azure-conversation</c>, with requests that are drawn like those of its trace.
    /// </summary>
    private static string Fleet(int size, string strategy) => Invariant($$"""
        taskswarm: 1
        kind: serving
        name: fleet
        duration: 1h
        network: { latency: 5ms }
        allocation: { strategy: {{strategy}} }
        models:
          - { name: small, architecture: Llama-3.1-8B, price: { input: 0.2, output: 0.2 }, quality: { any: 60% } }
          - { name: large, architecture: Llama-3.1-70B, price: { input: 0.9, output: 0.9 }, quality: { any: 80% } }
        instances:
          - { name: small, count: {{3 * size}}, model: small, accelerator: L40S }
          - { name: large, count: {{size}}, model: large, accelerator: H100, parallel: 4 }
        requests:
          - name: chat
            arrivals: { every: {{200_000 / size}}us, count: {{2000 * size}}, prompt: 1100, output: 220 }
            firstToken: 1s
            perToken: 60ms
            worth: 3
            late: 2
        """);

    /// <summary>As <c>edge-cloud</c>, without its crash.</summary>
    private static string Ensemble(int size) => Invariant($$"""
        taskswarm: 1
        kind: model-collaboration
        name: ensemble
        duration: 1h
        network:
          latency: 5ms
          jitter: 2ms
          loss: 0.5%
          bandwidth: 50Mbit/s
          links: [{ from: "*", to: "cloud*", latency: 60ms }]
        data: { source: mnist-2000, split: whole }
        members:
          - name: camera
            count: {{6 * size}}
            speed: 0.0005
            hidden: []
            images: 300
            power: 2
            cases: { count: 80, rate: 4 }
          - { name: gateway, count: {{size}}, speed: 0.0004, hidden: [16], images: 600, power: 10 }
          - { name: cloud, count: {{size}}, speed: 1, hidden: [128], power: 200 }
        allocation: { replyWithin: 300ms }
        collaboration:
          protocol: serving
          weights: { latency: 2, energy: 1, accuracy: 4 }
          patience: 1s
          deadline: 5s
          caseBytes: 3000
          radioEnergy: 20
          epochs: 10
          rate: 0.1
        """);

    /// <summary>As <c>phones</c>, without the bandwidth at which a server could not reach thousands in time. Members
    /// draw their images from all, so that each has as many at any size.</summary>
    private static string Federation(int size) => Invariant($$"""
        taskswarm: 1
        kind: model-collaboration
        name: federation
        duration: 2h
        network: { latency: 20ms, jitter: 10ms, loss: 1% }
        data: { source: mnist-2000, split: whole }
        model: { hidden: [50] }
        members:
          - { name: phone, count: {{24 * size}}, speed: 0.05, images: 50, dropOut: 5% }
          - { name: old, count: {{6 * size}}, speed: 0.01, images: 50, stragglers: { share: 30%, factor: [2, 6] } }
        collaboration: { protocol: federated-averaging, rounds: 40, share: 30%, rate: 0.2, epochs: 2, deadline: 1500ms }
        """);

    /// <summary>As <c>gossip-ring</c>, without its crash.</summary>
    private static string Gossip(int size) => Invariant($$"""
        taskswarm: 1
        kind: model-collaboration
        name: gossip
        duration: 10min
        network: { latency: 20ms, jitter: 60ms, loss: 10%, bandwidth: 100Mbit/s }
        data: { source: mnist-2000, split: whole }
        model: { hidden: [32] }
        members: [{ name: model, count: {{12 * size}}, speed: 1, images: 125 }]
        collaboration: { protocol: gossip, graph: ring, exchanges: 60, timeout: 300ms, epochs: 5, rate: 0.1 }
        """);
}
