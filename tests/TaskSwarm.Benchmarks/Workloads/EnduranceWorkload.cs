using System.Diagnostics;
using System.Globalization;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Store;

namespace TaskSwarm.Benchmarks.Workloads;

/// <summary>
/// Whether memory grows with the length of a run: a very long run that stores every message, then reading it back.
/// </summary>
internal static class EnduranceWorkload
{
    public const string Name = "endurance";

    private const int Participants = 1000;

    /// <summary>Runs, and prints the process's memory at intervals.</summary>
    /// <param name="events">Approximate number of events.</param>
    public static async Task<int> RunAsync(long events)
    {
        DirectoryInfo folder = Directory.CreateTempSubdirectory("taskswarm-endurance-");
        try
        {
            await using RunStore store = await RunStore.OpenAsync(
                StoreAddress.Parse(Path.Combine(folder.FullName, "runs.db")), new StoreOptions());
            Simulation simulation = new ContractNetWorkload(events).Build(Participants) with
            {
                CreateReaders = () => [new MessageTaker(events / 10)],
            };
            long begun = Stopwatch.GetTimestamp();
            (RunResult result, RunRecord record) = await PersistenceWorkload.KeptAsync(store, simulation);
            double seconds = Stopwatch.GetElapsedTime(begun).TotalSeconds;
            record = await store.FindAsync(record.Id);
            Tell(string.Create(
                CultureInfo.InvariantCulture,
                $"{result.Events} events kept in {seconds:0.0} s, "
                + $"{(double)record.Bytes / result.Events:0.00} bytes each"));
            begun = Stopwatch.GetTimestamp();
            await PersistenceWorkload.ReadAsync(store, record);
            seconds = Stopwatch.GetElapsedTime(begun).TotalSeconds;
            Tell(string.Create(CultureInfo.InvariantCulture, $"read back in {seconds:0.0} s"));
            return 0;
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    /// <summary>Prints the process's current and peak memory.</summary>
    public static void Tell(string what)
    {
        using var process = Process.GetCurrentProcess();
        Console.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"{what}; working set {process.WorkingSet64 / 1e6:0} MB, at most {process.PeakWorkingSet64 / 1e6:0} MB"));
    }
}
