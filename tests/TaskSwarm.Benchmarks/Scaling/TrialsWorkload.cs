using System.Diagnostics;
using System.Globalization;
using TaskSwarm.Benchmarks.Growth;
using static System.FormattableString;

namespace TaskSwarm.Benchmarks.Scaling;

/// <summary>A sweep as a stored job on warm nodes of one core each: the processor time of one process over that of the
/// busiest node with its worker, less its idle rate. Linux only; run it in the root of the working copy.</summary>
internal static class TrialsWorkload
{
    public const string Name = "trials";

    /// <summary>The trials that each process makes before the measurement.</summary>
    private const int WarmUp = 20;

    private const int LimitSeconds = 3600;

    public static int Run(int count, int trials)
    {
        DirectoryInfo folder = Directory.CreateTempSubdirectory("taskswarm-trials-");
        string[] ports = NodeUse.Ports(count);
        string[] cluster = ["--seed-nodes", string.Join(',', ports.Select(port => $"127.0.0.1:{port}"))];

        // All cores are busy in both measurements, since each slows the others down. The start does not count.
        MeasuredRun expected = Sweep(trials);
        double alone = (expected.Seconds - Sweep(WarmUp).Seconds) * trials / (trials - WarmUp);
        Process[] nodes =
        [
            .. ports.Select(port => Start(["node", "--port", port, "--store", $"{folder}/jobs.db", .. cluster])),
        ];
        double[] Used() => [.. nodes.Select(WithWorkers)];
        try
        {
            Array.ForEach(nodes, node => node.StandardOutput.ReadLine());
            Sweep(count * WarmUp, cluster);
            double[] before = Used();
            var clock = Stopwatch.StartNew();
            bool isSame = $"{Sweep(trials, cluster).Report}" == $"{expected.Report}";
            (double[] after, double seconds) = (Used(), clock.Elapsed.TotalSeconds);
            double[] used = [.. NodeUse.IdleRates(Used).Select((idle, i) => after[i] - before[i] - (idle * seconds))];
            Console.Error.WriteLine($"{string.Join(' ', used.Select(static node => Math.Round(node, 1)))} s");
            Console.WriteLine("| trials | nodes | one process (s) | busiest node (s) | gain |");
            Console.WriteLine("|---:|---:|---:|---:|---:|");
            Console.WriteLine(
                Invariant($"| {trials} | {count} | {alone:0.0} | {used.Max():0.0} | {alone / used.Max():0.00} |"));
            return isSame ? 0 : throw new InvalidOperationException("The reports differ.");
        }
        finally
        {
            Array.ForEach(nodes, node => node.Kill(entireProcessTree: true));
            Array.ForEach(nodes, node => node.WaitForExit());
            folder.Delete(recursive: true);
        }
    }

    private static MeasuredRun Sweep(int trials, params string[] options)
    {
        var sweep = MeasuredRun.OfCommand(
            LimitSeconds,
            [
                "dotnet", MeasuredRun.BuiltProgram, "sweep", "city-couriers", "--set", $"seed=1..{trials}", "--format",
                "json", .. options,
            ]);
        return sweep.Report is null ? throw new InvalidOperationException("The sweep has failed.") : sweep;
    }

    private static Process Start(string[] arguments) =>
        Process.Start(new ProcessStartInfo("dotnet", [MeasuredRun.BuiltProgram, .. arguments])
        {
            RedirectStandardOutput = true,
            Environment = { ["DOTNET_PROCESSOR_COUNT"] = "1" },
        })!;

    private static double WithWorkers(Process node) => Directory.GetDirectories($"/proc/{node.Id}/task")
        .SelectMany(ChildrenOf).Append(node).Sum(static process => process.TotalProcessorTime.TotalSeconds);

    private static IEnumerable<Process> ChildrenOf(string thread) =>
        File.ReadAllText($"{thread}/children").Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(static id => Process.GetProcessById(int.Parse(id, CultureInfo.InvariantCulture)));
}
