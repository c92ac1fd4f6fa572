using System.Diagnostics;
using TaskSwarm.Benchmarks.Growth;
using static System.FormattableString;

namespace TaskSwarm.Benchmarks.Scaling;

/// <summary>Scenario files on 1, 4 and 8 nodes of the built program with one worker each, by the processor time and
/// memory of the busiest. Run it in the root of the working copy.</summary>
internal static class ScalingWorkload
{
    public const string Name = "scaling";

    private const int LimitSeconds = 1200;

    /// <returns>0 if all digests agree, else 1.</returns>
    public static int Run(string[] files, string store)
    {
        Console.WriteLine("| scenario | one node (s) | gain on 4 | on 8 | estimate for 16 | for 100 | one node (MB) "
            + "| coordinator of 4, 8 (MB) | others of 4, 8 (MB) |");
        Console.WriteLine("|---|---:|---:|---:|---:|---:|---:|---:|---:|");
        foreach (string file in files)
        {
            (Use one, Use four, Use eight) = (On(1, file, store), On(4, file, store), On(8, file, store));
            if (four.Digest != one.Digest || eight.Digest != one.Digest)
            {
                Console.Error.WriteLine($"The digests of {file} differ.");
                return 1;
            }

            // What a node uses beyond its share grows with the number of others, to each of which it reports.
            double beyond = Math.Max(0, eight.Seconds - (one.Seconds / 8));
            double slope = Math.Max(0, beyond - (four.Seconds - (one.Seconds / 4))) / 4;
            double Gain(int nodes) => one.Seconds / ((one.Seconds / nodes) + beyond + (slope * (nodes - 8)));
            Console.WriteLine(
                Invariant($"| {Path.GetFileNameWithoutExtension(file)} | {one.Seconds:0.0} ")
                + Invariant($"| {one.Seconds / four.Seconds:0.0} | {one.Seconds / eight.Seconds:0.0} ")
                + Invariant($"| {Gain(16):0.0} | {Gain(100):0.0} | {one.Memory[0]} ")
                + Invariant($"| {four.Memory[0]}, {eight.Memory[0]} ")
                + Invariant($"| {four.Memory[1..].Max()}, {eight.Memory[1..].Max()} |"));
        }

        return 0;
    }

    /// <summary>The first of two runs compiles the code and shows the memory; the second is timed.</summary>
    private static Use On(int count, string file, string store)
    {
        string[] ports = [.. Enumerable.Range(0, count).Select(_ => Workloads.TrialsWorkload.FreePort())];
        string[] seed = ["--seed-nodes", $"127.0.0.1:{ports[0]}"];
        string Run(string scenario) => (string?)MeasuredRun.OfCommand(
            LimitSeconds,
            [
                "dotnet", MeasuredRun.BuiltProgram, "run", scenario, .. seed, "--nodes", $"{count}", "--workers", "1",
                "--store", store, "--format", "json",
            ]).Report?["digest"] ?? throw new InvalidOperationException($"{scenario} failed on {count} nodes.");
        Process[] nodes = [.. ports.Select(port => Start([MeasuredRun.BuiltProgram, "node", "--port", port, .. seed]))];
        try
        {
            Run("three-tasks");
            long[] idle = [.. nodes.Select(Peak)];
            Run(file);
            long[] memory = [.. nodes.Select((node, i) => Peak(node) - idle[i])];
            TimeSpan[] before = [.. nodes.Select(node => node.TotalProcessorTime)];
            string digest = Run(file);
            double[] used = [.. nodes.Select((node, i) => (node.TotalProcessorTime - before[i]).TotalSeconds)];
            Console.Error.WriteLine($"{file}: {string.Join(' ', used)} s");
            return new Use(used.Max(), memory, digest);
        }
        finally
        {
            Array.ForEach(nodes, node => node.Kill(entireProcessTree: true));
        }
    }

    private static Process Start(string[] arguments) =>
        Process.Start(new ProcessStartInfo("dotnet", arguments) { RedirectStandardOutput = true })!;

    private static long Peak(Process node)
    {
        node.Refresh();
        return node.PeakWorkingSet64 >> 20;
    }

    /// <summary>Processor seconds of the busiest node, and each node's peak MB above idle.</summary>
    private sealed record Use(double Seconds, long[] Memory, string Digest);
}
