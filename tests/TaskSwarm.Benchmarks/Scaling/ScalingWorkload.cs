using TaskSwarm.Benchmarks.Growth;
using static System.FormattableString;

namespace TaskSwarm.Benchmarks.Scaling;

/// <summary>Divided runs, by the processor time and memory of the busiest node. Run it in the root of the working copy.
/// </summary>
internal static class ScalingWorkload
{
    public const string Name = "scaling";
    public const string WeakName = "weak-scaling";

    private const int Many = 8;
    private const int FlockSize = 10_000;

    /// <summary>Of 16 crossings each.</summary>
    private const int Districts = 16;

    /// <summary>Scenario files on 1, 4 and 8 nodes; without any, a flock of 10,000 drones and the traffic of 256
    /// crossings.</summary>
    /// <returns>0 if all digests agree, else 1.</returns>
    public static int Run(string[] files, string store)
    {
        if (files is not [])
        {
            return Print(files, store);
        }

        DirectoryInfo folder = Directory.CreateTempSubdirectory("taskswarm-scaling-");
        try
        {
            string flock = Path.Combine(folder.FullName, "flock.yaml");
            string traffic = Path.Combine(folder.FullName, "traffic.yaml");
            File.WriteAllText(flock, Flock(FlockSize));
            File.WriteAllText(traffic, GridCases.City(Districts));
            return Print([flock, traffic], store);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static int Print(string[] files, string store)
    {
        Console.WriteLine("| scenario | one node (s) | gain on 4 | on 8 | one node (MB) | coordinator of 4, 8 (MB) "
            + "| others of 4, 8 (MB) |");
        Console.WriteLine("|---|---:|---:|---:|---:|---:|---:|");
        foreach (string file in files)
        {
            NodeUse On(int nodes) => NodeUse.Of(file, warmUp: file, nodes, store);
            (NodeUse one, NodeUse four, NodeUse eight) = (On(1), On(4), On(Many));
            if (four.Digest != one.Digest || eight.Digest != one.Digest)
            {
                Console.Error.WriteLine($"The digests of {file} differ.");
                return 1;
            }

            double alone = one.Seconds[0];
            Console.WriteLine(
                Invariant($"| {Path.GetFileNameWithoutExtension(file)} | {alone:0.0} ")
                + Invariant($"| {alone / four.Seconds.Max():0.0} | {alone / eight.Seconds.Max():0.0} ")
                + Invariant($"| {one.Megabytes[0]} | {four.Megabytes[0]}, {eight.Megabytes[0]} ")
                + Invariant($"| {four.Megabytes.AsSpan(1..).Max()}, {eight.Megabytes.AsSpan(1..).Max()} |"));
        }

        return 0;
    }

    /// <summary>A swarm on one node, and eight times as many drones at the same density on eight.</summary>
    public static int RunWeak(string store)
    {
        Console.WriteLine("| swarm | one node (s) | busiest of 8 (s) | ratio | one node (MB) | largest of 8 (MB) "
            + "| ratio of memory |");
        Console.WriteLine("|---|---:|---:|---:|---:|---:|---:|");
        DirectoryInfo folder = Directory.CreateTempSubdirectory("taskswarm-scaling-");
        foreach ((string name, int drones, Func<int, string> text) in Swarms())
        {
            string Write(int count)
            {
                string file = Path.Combine(folder.FullName, Invariant($"{name}-{count}.yaml"));
                File.WriteAllText(file, text(count));
                return file;
            }

            string small = Write(drones);
            var one = NodeUse.Of(small, warmUp: small, 1, store);
            var eight = NodeUse.Of(Write(Many * drones), warmUp: small, Many, store);
            (double seconds, long megabytes) = (eight.Seconds.Max(), eight.Megabytes.Max());
            Console.WriteLine(
                Invariant($"| {name} of {drones:N0} and {Many * drones:N0} | {one.Seconds[0]:0.0} | {seconds:0.0} ")
                + Invariant($"| {seconds / one.Seconds[0]:0.00} | {one.Megabytes[0]} | {megabytes} ")
                + Invariant($"| {(double)megabytes / one.Megabytes[0]:0.00} |"));
        }

        folder.Delete(recursive: true);
        return 0;
    }

    private static (string, int, Func<int, string>)[] Swarms() =>
        [("flock", FlockSize, Flock), ("formation", 1000, Formation)];

    /// <summary>The density and the parameters of the shipped <c>flock-300</c>.</summary>
    private static string Flock(int drones) => Invariant($$"""
        taskswarm: 1
        kind: formation-flight
        name: flock
        duration: 15s
        network: { latency: 50ms }
        drones:
          count: {{drones}}
          maxSpeed: 8m/s
          maxAcceleration: 6m/s2
          timeConstant: 1
          start: { at: [0, 0, 50], spacing: 8m, scatter: {{400 * Math.Sqrt(drones / 300.0):0}}m }
        control: { law: flocking, tick: 200ms, sample: 1s, separation: 0m, collision: 3m }
        flock:
          arena: {{600 * Math.Sqrt(drones / 300.0):0}}m
          height: 50m
          repulsionGain: 0.13
          frictionOffset: 85.3m
          frictionStrength: 0.05
          frictionSlack: 0.63m/s
          frictionGain: 3.2
          frictionDeceleration: 4.16m/s2
        """);

    /// <summary>A grid that takes off from pads below its slots, and flies off.</summary>
    private static string Formation(int drones)
    {
        double front = 3 * (Math.Ceiling(Math.Sqrt(drones)) - 1);
        return Invariant($$"""
            taskswarm: 1
            kind: formation-flight
            name: formation
            duration: 40s
            network: { latency: 20ms }
            drones: { count: {{drones}}, slots: {{drones * 58 / 60}}, start: { spacing: 6m } }
            wind: { mean: [2, 0, 0], gust: 1m/s }
            control: { tick: 100ms }
            formations: { grid: { shape: grid, spacing: 6m } }
            mission:
              at: [{{front}}, 0, 30]
              legs: [{ formation: grid, waypoints: [[{{front + 150}}, 0, 30]] }]
            """);
    }
}
