using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using TaskSwarm.App.Clusters;
using TaskSwarm.App.Output;
using TaskSwarm.Benchmarks.Scaling;

namespace TaskSwarm.Benchmarks.Workloads;

/// <summary>A sweep as a stored job on warm nodes of one core each: the processor time of one process over that of the
/// busiest node with its worker, less its idle rate. Linux only; run it in the root of the working copy.</summary>
internal static class TrialsWorkload
{
    public const string Name = "trials";

    /// <summary>The trials that each process makes before the measurement.</summary>
    private const int WarmUp = 30;

    public static int Run(int count, int trials)
    {
        DirectoryInfo folder = Directory.CreateTempSubdirectory("taskswarm-trials-");
        string[] ports = [.. Enumerable.Range(0, count).Select(_ => FreePort())];
        string[] cluster = ["--seed-nodes", string.Join(',', ports.Select(port => $"127.0.0.1:{port}"))];

        // All cores are busy in both measurements, since each slows the others down.
        Sweep(WarmUp);
        TimeSpan begun = Environment.CpuUsage.TotalTime;
        string expected = Sweep(trials);
        double alone = (Environment.CpuUsage.TotalTime - begun).TotalSeconds;
        Process[] nodes =
        [
            .. ports.Select(port => Start(["node", "--port", port, "--store", $"{folder}/jobs.db", .. cluster])),
        ];
        try
        {
            Array.ForEach(nodes, node => node.StandardOutput.ReadLine());
            Sweep(count * WarmUp, cluster);
            double[] idle = NodeUse.IdleRates(() => [.. nodes.Select(node => Seconds(node).All)]);
            (double Own, double All)[] before = [.. nodes.Select(Seconds)];
            var clock = Stopwatch.StartNew();
            bool isSame = Sweep(trials, cluster) == expected;
            (double Own, double All) UsedBy(Process node, int i)
            {
                double anyway = idle[i] * clock.Elapsed.TotalSeconds;
                (double own, double all) = Seconds(node);
                return (own - before[i].Own - anyway, all - before[i].All - anyway);
            }

            (double Own, double All)[] used = [.. nodes.Select(UsedBy)];
            Console.Error.WriteLine(string.Join(", ", used.Select(static node => $"{node.All:0.0} s ({node.Own:0.0})")));
            (double own, double all) = used.MaxBy(static node => node.All);
            Console.WriteLine("| trials | nodes | one process (s) | busiest node (s) | not in trials (s) | ratio |");
            Console.WriteLine("|---:|---:|---:|---:|---:|---:|");
            Console.WriteLine(FormattableString.Invariant(
                $"| {trials} | {count} | {alone:0.0} | {all:0.0} | {own:0.0} | {alone / all:0.00} |"));
            return isSame ? 0 : throw new InvalidOperationException("The reports differ.");
        }
        finally
        {
            Array.ForEach(nodes, node => node.Kill(entireProcessTree: true));
            Array.ForEach(nodes, node => node.WaitForExit());
            folder.Delete(recursive: true);
        }
    }

    private static string Sweep(int trials, params string[] options)
    {
        using var report = new StringWriter();
        int code = App.CommandLine.Run(
            ["sweep", "scenarios/logistics/city-couriers.yaml", "--set", $"seed=1..{trials}", .. options],
            new Terminal { Out = report, Error = new StatusWriter(Console.Error, watched: false) }, Shipped.Catalog);
        return code == 0 ? report.ToString() : throw new InvalidOperationException("The sweep has failed.");
    }

    private static Process Start(string[] arguments)
    {
        ProcessStartInfo start = LocalNodes.Again(arguments);
        start.Environment["TASKSWARM_BENCHMARK_PROGRAM"] = start.Environment["DOTNET_PROCESSOR_COUNT"] = "1";
        return Process.Start(start)!;
    }

    internal static string FreePort()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return $"{((IPEndPoint)listener.LocalEndpoint).Port}";
    }

    private static (double Own, double All) Seconds(Process node)
    {
        double workers = Directory.GetDirectories($"/proc/{node.Id}/task")
            .SelectMany(task => File.ReadAllText($"{task}/children").Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .Sum(id => Seconds(Process.GetProcessById(int.Parse(id, CultureInfo.InvariantCulture))).All);
        return (node.TotalProcessorTime.TotalSeconds, node.TotalProcessorTime.TotalSeconds + workers);
    }
}
