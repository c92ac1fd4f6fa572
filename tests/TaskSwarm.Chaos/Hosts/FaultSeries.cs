using System.Diagnostics;
using static System.FormattableString;

namespace TaskSwarm.Chaos.Hosts;

/// <summary>Makes trials with random faults on one cluster, and prints their results.</summary>
internal sealed class FaultSeries(HostCluster cluster, HostFault[] faults, int seed)
{
    private const int MaxAttempts = 5;

    /// <summary>Makes a divided run last some seconds even on a fast machine.</summary>
    private static readonly TimeSpan OneWay = TimeSpan.FromMilliseconds(1);

    private readonly Dictionary<HostWork, int> _sizes = [];
    private readonly List<(HostFault Fault, double? StallSeconds)> _results = [];

    /// <returns>Whether all trials have passed.</returns>
    public async Task<bool> RunAsync(int trials)
    {
        string home = cluster.Hosts.HomeOf(IsolatedHosts.SubmitterNumber);
        File.WriteAllText(Path.Combine(home, HostWork.FlockFile), HostWork.Flock);
        cluster.Hosts.SetLatency(OneWay);
        var random = new Random(seed);
        HostFault[] order = [.. faults];
        for (int i = 0; i < trials; i++)
        {
            // Every fault occurs once before any is repeated.
            if (i % order.Length == 0)
            {
                random.Shuffle(order);
            }

            HostFault fault = order[i % order.Length];
            HostWork work = fault.Works[random.Next(fault.Works.Length)];
            _results.Add((fault, await TryAsync(i + 1, work, PlannedFault.Draw(fault, random))));
        }

        PrintStalls();
        int passed = _results.Count(static result => result.StallSeconds is not null);
        Console.WriteLine(Invariant($"{passed} of {trials} trials ended in time with the digests of one process"));
        return passed == trials;
    }

    /// <returns>The trial's stall in seconds; null if it has failed.</returns>
    private async Task<double?> TryAsync(int number, HostWork work, PlannedFault plan)
    {
        string title = Invariant($"trial {number}, {work.Name}, {plan}, after commit {plan.AfterCommits}");
        cluster.Log.Add(title);
        var clock = Stopwatch.StartNew();
        try
        {
            FaultTrial trial = await RepeatUntilStruckAsync(work, plan);
            Console.WriteLine(Invariant($"ok      {title}: stall {trial.Stall.TotalSeconds:0.0} s, ")
                + Invariant($"{trial.Dropped} packets dropped, {clock.Elapsed.TotalSeconds:0} s in all"));
            return trial.Stall.TotalSeconds;
        }
        catch (HostCheckException e)
        {
            cluster.Fail($"{title}: {e.Message}", Invariant($"seed-{seed}-trial-{number}-{plan.Fault.Name}"));
            return null;
        }
    }

    private async Task<FaultTrial> RepeatUntilStruckAsync(HostWork work, PlannedFault plan)
    {
        for (int attempt = 0; attempt < MaxAttempts; attempt++)
        {
            int size = _sizes.GetValueOrDefault(work, 1) << attempt;
            var trial = new FaultTrial(cluster, work with { Size = size }, plan);
            if (await trial.RunAsync())
            {
                _sizes[work] = size;
                return trial;
            }

            Console.WriteLine(Invariant($"        the fault missed the {work.Name} of size {size}"));
        }

        throw new HostCheckException("the fault never struck while the work was under way");
    }

    private void PrintStalls()
    {
        Console.WriteLine("| fault | trials | passed | their mean stall | their longest stall |");
        Console.WriteLine("|---|---:|---:|---:|---:|");
        ILookup<HostFault, double?> results = _results.ToLookup(static r => r.Fault, static r => r.StallSeconds);
        foreach (HostFault fault in faults.Where(results.Contains))
        {
            double[] stalls = [.. results[fault].OfType<double>()];
            string times = stalls is [] ? "- | -" : Invariant($"{stalls.Average():0.0} s | {stalls.Max():0.0} s");
            Console.WriteLine(Invariant($"| {fault.Name} | {results[fault].Count()} | {stalls.Length} | {times} |"));
        }
    }
}
