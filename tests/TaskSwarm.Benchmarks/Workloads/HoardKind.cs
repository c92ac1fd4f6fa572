using System.Globalization;
using System.IO.Hashing;
using System.Runtime.InteropServices;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Benchmarks.Workloads;

internal sealed record HoardSections(
    [Field("the size of all agents' states together, in MiB", Min = 1, Max = 1_000_000)] int Megabytes);

/// <summary>A ring of agents with large states that do not compress. The digest depends on each of their bytes.
/// </summary>
internal sealed class HoardKind : IScenarioKind<HoardSections>
{
    private const int Agents = 96;

    public string Name => "hoard";

    public string Description => "agents with large states";

    public string Template => Scenario(1);

    public static string Scenario(int megabytes) => string.Create(CultureInfo.InvariantCulture, $$"""
        taskswarm: 1
        kind: hoard
        name: hoard
        duration: 30s
        network: { latency: 20ms }
        megabytes: {{megabytes}}
        """);

    public Simulation? Build(ScenarioReading<HoardSections> scenario)
    {
        int bytes = (int)(((long)scenario.Sections.Megabytes << 20) / Agents);
        return scenario.Assemble(
        [
            .. NumberedNames.Of("hoarder", Agents).Select(
                (name, i) => new AgentBlueprint(name, () => new Hoarder(bytes, new AgentId((i + 1) % Agents)))),
        ]);
    }

    private sealed record Audit : IMessage;

    private sealed record Sum(ulong Value) : IMessage;

    /// <summary>Hashes its state about once a second; the hash changes its neighbour's state and its own
    /// timing.</summary>
    private sealed class Hoarder(int bytes, AgentId neighbour) : Agent
    {
        private byte[] _hoard = [];

        public override void OnStart(AgentContext context)
        {
            _hoard = GC.AllocateUninitializedArray<byte>(bytes / sizeof(ulong) * sizeof(ulong));
            ulong next = (ulong)context.Random.NextInt(int.MaxValue);
            foreach (ref ulong word in MemoryMarshal.Cast<byte, ulong>(_hoard.AsSpan()))
            {
                word = next = StableHash.Combine(next, 1);
            }

            context.Schedule(SimDuration.FromMillis(context.Random.NextInt(1000)), new Audit());
        }

        public override void OnTimer(AgentContext context, IMessage tag)
        {
            ulong sum = XxHash3.HashToUInt64(_hoard);
            context.Send(neighbour, new Sum(sum));
            context.Schedule(new SimDuration(500_000 + (long)(sum % 1_000_000)), tag);
        }

        public override void OnMessage(AgentContext context, AgentId sender, IMessage message) =>
            _hoard[((Sum)message).Value % (ulong)_hoard.Length]++;
    }
}
