using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using TaskSwarm.Store;
using TaskSwarm.Store.Databases;
using TaskSwarm.Store.Tables;

namespace TaskSwarm.Benchmarks.Workloads;

/// <summary>A run whose state no array and no row can hold: it is killed, resumed, verified, forked, and loses a node.
/// Each command is a process of this program, which then acts as <c>taskswarm</c> with one more kind. Linux only.
/// </summary>
internal sealed class LargeStateWorkload(
    string folder, long bytes, string address, RunStore store, Database database)
{
    public const string Name = "large-state";

    /// <summary>A variable instead of an option, so that the nodes which a command starts inherit it.</summary>
    private const string Variable = "TASKSWARM_BENCHMARK_PROGRAM";

    private static readonly TimeSpan PollTime = TimeSpan.FromMilliseconds(100);

    private string _digest = "";

    /// <summary>Three times the state and 1 GiB. Without a limit the collector takes what memory is free.</summary>
    private string HeapLimit => ((3 * bytes) + (1L << 30)).ToString("x", CultureInfo.InvariantCulture);

    /// <summary>Whether this process is one of the workload's commands.</summary>
    public static bool IsProgram => Environment.GetEnvironmentVariable(Variable) is not null;

    public static Task<int> RunProgramAsync(string[] args) => TaskSwarmApp.Create(args).AddKind<HoardKind>().RunAsync();

    /// <summary>Runs the workload, and deletes its runs.</summary>
    /// <param name="address">A store that nobody else writes to; null for a temporary SQLite file.</param>
    /// <param name="megabytes">Size of the state in MiB.</param>
    /// <param name="nodes">Node processes, of which one is killed; 0 to leave the cluster out.</param>
    /// <exception cref="InvalidOperationException">A command failed, or gave another digest.</exception>
    public static async Task<int> RunAsync(string? address, int megabytes, int nodes)
    {
        string folder = Directory.CreateTempSubdirectory("taskswarm-large-").FullName;
        try
        {
            address ??= Path.Combine(folder, "runs.db");
            await File.WriteAllTextAsync(Path.Combine(folder, "hoard.yaml"), HoardKind.Scenario(megabytes));
            await File.WriteAllTextAsync(
                Path.Combine(folder, "slow.conf"), "akka.cluster.failure-detector.acceptable-heartbeat-pause = 20s");
            await using RunStore store = await RunStore.OpenAsync(StoreAddress.Parse(address));
            await using var database = Database.For(store.Address, new StoreOptions());
            var workload = new LargeStateWorkload(folder, (long)megabytes << 20, address, store, database);
            await workload.InOneProcessAsync();
            if (nodes > 0)
            {
                await workload.OnNodesAsync(nodes);
            }

            return 0;
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private static void KillNode(Process command)
    {
        int last = Directory.GetDirectories($"/proc/{command.Id}/task")
            .SelectMany(task => File.ReadAllText(Path.Combine(task, "children")).Split(' '))
            .Where(id => id.Length > 0).Max(id => int.Parse(id, CultureInfo.InvariantCulture));
        using var node = Process.GetProcessById(last);
        node.Kill();
    }

    private async Task InOneProcessAsync()
    {
        _digest = DigestOf(await CallAsync("without a store", ["run", "hoard.yaml", "--store", "none"]));
        await CallAsync(
            "run, killed amid a snapshot", ["run", "hoard.yaml", "--store", address],
            async () => (await RunningAsync())?.Bytes > bytes / 3, static command => command.Kill());
        string run = await store.FindIdAsync(RunStore.Last);
        await CallAsync(
            "resume, killed after a snapshot", ["resume", run, "--store", address], HasSnapshotAsync,
            static command => command.Kill());
        Require(await CallAsync("resume to the end", ["resume", run, "--store", address]));
        await CallAsync(
            "verify from the last snapshot", ["replay", run, "--verify", "--from", "29s", "--store", address]);
        Require(await CallAsync("fork", ["fork", run, "--at", "29s", "--store", address]));
        await store.DeleteAsync(await store.FindIdAsync(RunStore.Last));
        await store.DeleteAsync(run);
    }

    private async Task OnNodesAsync(int nodes)
    {
        string count = nodes.ToString(CultureInfo.InvariantCulture);
        Require(await CallAsync(
            $"{count} nodes, one killed after a snapshot",
            ["run", "hoard.yaml", "--nodes", count, "--workers", "1", "--config", "slow.conf", "--store", address],
            HasSnapshotAsync, KillNode));
        await store.DeleteAsync(await store.FindIdAsync(RunStore.Last));
    }

    private async Task<RunRecord?> RunningAsync() =>
        (await store.ListAsync()).Runs.LastOrDefault(static run => run.State == RunState.Running);

    private async Task<bool> HasSnapshotAsync() => await RunningAsync() is RunRecord run
        && (await database.UseAsync(
            async s => await SnapshotTable.PlacesAsync(s, await RunTable.RequireAsync(s, run.Id)), default)).Count > 0;

    private static string DigestOf(string json) => JsonNode.Parse(json)!["digest"]!.GetValue<string>();

    private void Require(string json)
    {
        if (DigestOf(json) != _digest)
        {
            throw new InvalidOperationException($"The digest is {DigestOf(json)}, not {_digest}.");
        }

        Console.WriteLine($"  the same digest, {_digest}");
    }

    /// <summary>Runs a command, and prints its time and the peak memory of its own process.</summary>
    /// <param name="title">What it does.</param>
    /// <param name="args">Its arguments.</param>
    /// <param name="isTime">Whether it is time for the fault; null for none.</param>
    /// <param name="fault">Kills the command or one of its nodes.</param>
    /// <returns>Its output, as JSON.</returns>
    private async Task<string> CallAsync(
        string title, string[] args, Func<Task<bool>>? isTime = null, Action<Process>? fault = null)
    {
        const int Killed = 128 + 9;
        var start = new ProcessStartInfo(
            "dotnet", [typeof(LargeStateWorkload).Assembly.Location, .. args, "--format", "json"])
        {
            WorkingDirectory = folder,
            RedirectStandardOutput = true,
            Environment = { [Variable] = "1", ["DOTNET_GCHeapHardLimit"] = HeapLimit },
        };
        long begun = Stopwatch.GetTimestamp();
        using Process command = Process.Start(start)!;
        Task<string> output = command.StandardOutput.ReadToEndAsync();
        long peak = 0;
        while (!command.WaitForExit(PollTime))
        {
            peak = Math.Max(peak, PeakOf(command));
            if (isTime is not null && await isTime())
            {
                fault!(command);
                isTime = null;
            }
        }

        if (isTime is not null || (command.ExitCode != 0 && (fault is null || command.ExitCode != Killed)))
        {
            throw new InvalidOperationException($"{title}: ended with code {command.ExitCode}. {await output}");
        }

        long size = await store.SizeAsync();
        Console.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"{title}: {Stopwatch.GetElapsedTime(begun).TotalSeconds:0} s, {peak / 1e9:0.0} GB of memory; the store "
            + $"has {size / 1e9:0.0} GB"));
        return await output;
    }

    private static long PeakOf(Process process)
    {
        try
        {
            process.Refresh();
            return process.PeakWorkingSet64;
        }
        catch (InvalidOperationException)
        {
            // It has just ended.
            return 0;
        }
    }
}
