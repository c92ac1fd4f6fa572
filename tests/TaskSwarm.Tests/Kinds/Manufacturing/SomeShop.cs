using System.Globalization;
using System.Text;
using Shouldly;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Tests.AllKinds;

namespace TaskSwarm.Tests.Kinds.Manufacturing;

/// <summary>Manufacturing scenarios as text.</summary>
internal static class SomeShop
{
    private static readonly string[] Strategies =
        ["spt", "atc", "fifo", "edd", "heft", "load-balancing", "contract-net", "sequential-auction", "cbba"];

    /// <summary>A scenario with a strategy; planning takes ten seconds.</summary>
    public static string With(string rest, string strategy = "fifo", int seed = 1) => string.Create(
        CultureInfo.InvariantCulture, $$"""
        taskswarm: 1
        kind: manufacturing
        name: some
        duration: 10d
        seed: {{seed}}
        network: { latency: 1ms }
        allocation: { strategy: {{strategy}}, heartbeat: 5s }
        planning: 10s
        {{rest}}

        """);

    public static Simulation Load(string text) => TextRuns.Load(text);

    public static RunResult Run(string text)
    {
        RunResult result = TextRuns.Run(text);
        result.Ledger.Done.ShouldBe(result.Ledger.Count);
        return result;
    }

    /// <summary>Machines that break down, orders that arrive, set-ups, transport, shifts, maintenance and failed
    /// checks.</summary>
    public static string Random(ulong seed)
    {
        var random = new RandomStream(seed, "shop", "text");
        int machines = 2 + random.NextInt(4);
        var text = new StringBuilder("machines:\n");
        for (int m = 0; m < machines; m++)
        {
            text.Append(CultureInfo.InvariantCulture, $"  - {{ name: m{m}, speed: {1 + random.NextInt(3)} }}\n");
        }

        text.Append("products:\n");
        for (int p = 0; p < 1 + random.NextInt(4); p++)
        {
            text.Append(
                CultureInfo.InvariantCulture,
                $"  - {{ name: p{p}, every: {1 + random.NextInt(8)}min, at: 1min, until: 15min, due: 10min, "
                + $"weight: {1 + random.NextInt(4)},\n      operations: [{Operations(random, machines)}] }}\n");
        }

        text.Append(random.NextInt(2) == 0 ? "" : "setups: [{ from: p0, takes: 40s }, { on: m1, takes: 15s }]\n");
        text.Append(random.NextInt(2) == 0 ? "" : "transport: 20s\n");
        text.Append(random.NextInt(2) == 0
            ? ""
            : "shifts: { every: 30min, open: [{ from: 1min, for: 9min }, { from: 12min, for: 10min }] }\n");
        text.Append(random.NextInt(2) == 0 ? "" : "maintenance: [{ on: m0, at: 5min, takes: 3min }]\n");
        text.Append(random.NextInt(2) == 0 ? "" : "breakdowns: { on: \"*\", mtbf: 20min, mttr: 1min }\n");
        text.Append(random.NextInt(2) == 0 ? "" : "rework: 15%\n");
        text.Append(random.NextInt(2) == 0 ? "" : "wear: { after: 3min, takes: 30s }\n");
        text.Append(random.NextInt(2) == 0 ? "" : "buffers: { size: 1, longest: 2min }\n");
        text.Append(random.NextInt(2) == 0
            ? ""
            : "condition: [{ on: m0, life: 4min, mtbf: 8min, mttr: 40s, takes: 20s, threshold: 80%, noise: 10% }]\n");
        return With(text.ToString(), Strategies[random.NextInt(Strategies.Length)], (int)(seed % 100_000));
    }

    private static string Operations(RandomStream random, int machines) => string.Join(
        ", ", Enumerable.Range(0, 1 + random.NextInt(4)).Select(_ => string.Create(
            CultureInfo.InvariantCulture,
            $"{{ on: [m{random.NextInt(machines)}, m{random.NextInt(machines)}], "
            + $"takes: {5 + random.NextInt(90)}s }}")));
}
