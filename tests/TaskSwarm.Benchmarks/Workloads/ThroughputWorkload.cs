using static System.FormattableString;

namespace TaskSwarm.Benchmarks.Workloads;

/// <summary>The kernel's workloads in one table, so that hosts and workers are compared within one process.</summary>
internal static class ThroughputWorkload
{
    public const string Name = "throughput";

    private static readonly (string Workload, int Agents)[] Cases =
        [("contract-net", 1000), ("contract-net", 50_000), ("timers", 100_000), ("flocking", 10_000)];

    /// <summary>Prints millions of units per second, for the cases of up to <paramref name="maxAgents"/>.</summary>
    public static int Run(int repeats, int maxAgents)
    {
        Console.WriteLine(
            "| workload | agents | baseline | threads | actors | actors / baseline | two workers | bytes per agent |");
        Console.WriteLine("|---|---:|---:|---:|---:|---:|---:|---:|");
        foreach ((string name, int agents) in Cases.Where(each => each.Agents <= maxAgents))
        {
            var options = new WorkloadOptions
            {
                Workload = WorkloadRunner.All.Single(workload => workload.Name == name),
                Agents = agents,
                Workers = 1,
                Repeats = repeats,
                Memory = false,
            };

            // Also the warm-up, so its rate is not used.
            long bytes = WorkloadRunner.Measure(options with { Repeats = 1, Memory = true }).BytesPerAgent;
            double threads = WorkloadRunner.Measure(options with { Host = "threads" }).PerSecond;
            WorkloadResult actors = WorkloadRunner.Measure(options with { Peer = true });
            double twoWorkers = WorkloadRunner.Measure(options with { Workers = 2 }).PerSecond;
            Console.WriteLine(
                Invariant($"| {name} | {agents:N0} | {actors.PeerPerSecond / 1e6:0.0} | ")
                + Invariant($"{threads / 1e6:0.0} | {actors.PerSecond / 1e6:0.0} | {actors.Ratio:0.00} | ")
                + Invariant($"{twoWorkers / 1e6:0.0} | {bytes:N0} |"));
        }

        return 0;
    }
}
