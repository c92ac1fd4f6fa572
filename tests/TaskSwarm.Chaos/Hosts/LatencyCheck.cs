using System.Diagnostics;
using static System.FormattableString;

namespace TaskSwarm.Chaos.Hosts;

/// <summary>Checks that three distant nodes are not much slower than one, and that a run survives the loss of the node
/// that it has moved to.</summary>
internal sealed class LatencyCheck(HostCluster cluster, ChaosOptions options)
{
    /// <summary>The scenarios that must move to one node.</summary>
    public static readonly string[] SmallScenarios = ["city-couriers", "v-formation"];

    private const string MoveLine = "moves to one node";
    private const double MaxRatio = 1.5;

    private static readonly TimeSpan OneWay = TimeSpan.FromMilliseconds(5);

    private readonly Dictionary<HostWork, RunTiming> _onOneNode = [];
    private readonly List<HostWork> _moved = [];
    private bool _hasFailed;

    /// <returns>Whether all checks have passed.</returns>
    public async Task<bool> RunAsync()
    {
        cluster.Hosts.SetLatency(OneWay);
        cluster.Reset(1);
        await CheckEachAsync(options.LatencyScenarios.Select(RunOf), "on one node", TimeOneNodeAsync);
        cluster.Reset(IsolatedHosts.NodeCount);
        await CheckEachAsync(_onOneNode.Keys, "on three nodes", CompareAsync);
        if (options.TimesDivided)
        {
            await CheckEachAsync(_onOneNode.Keys, "always divided", TimeDividedAsync);
        }

        // These come last, since a restarted node has to compile its code again.
        await CheckEachAsync(_moved, "loses its node", LoseNodeAsync);
        return !_hasFailed;
    }

    private static HostWork RunOf(string scenario)
    {
        string nameOrPath = File.Exists(scenario) ? Path.GetFullPath(scenario) : scenario;
        return new HostWork(Path.GetFileNameWithoutExtension(scenario), _ => ["run", nameOrPath]);
    }

    private async Task CheckEachAsync(IEnumerable<HostWork> runs, string what, Func<HostWork, Task<string>> check)
    {
        foreach (HostWork run in runs)
        {
            string title = $"{run.Name} {what}";
            try
            {
                Console.WriteLine($"ok      {title}: {await check(run)}");
            }
            catch (HostCheckException e)
            {
                _hasFailed = true;
                cluster.Fail($"{title}: {e.Message}", title.Replace(' ', '-'));
            }
        }
    }

    private async Task<string> TimeOneNodeAsync(HostWork run)
    {
        _onOneNode[run] = await WarmMedianAsync(run);
        return _onOneNode[run].ToString();
    }

    private async Task<string> CompareAsync(HostWork run)
    {
        RunTiming timing = await WarmMedianAsync(run);
        if (timing.HasMoved)
        {
            _moved.Add(run);
        }

        double ratio = timing.Seconds / _onOneNode[run].Seconds;
        string place = timing.HasMoved ? "moved to one node" : "stayed divided";
        string result = Invariant($"{timing}, {ratio:0.00} times as long (limit {MaxRatio}), {place}");
        if (ratio > MaxRatio || (!timing.HasMoved && SmallScenarios.Contains(run.Name)))
        {
            throw new HostCheckException(result);
        }

        return result;
    }

    private async Task<string> TimeDividedAsync(HostWork run)
    {
        await cluster.FormAsync();
        RunTiming timing = await TimeAsync(run with { StaysDivided = true });
        return timing.HasMoved ? throw new HostCheckException("it moved to one node") : timing.ToString();
    }

    private async Task<string> LoseNodeAsync(HostWork run)
    {
        // A short run may end before its submitter reports the move. It cannot while its write is blocked.
        HostFault[] faults = [HostFault.Coordinator, HostFault.Coordinator.InWrite()];
        foreach (HostFault fault in faults)
        {
            var trial = new FaultTrial(cluster, run, new PlannedFault(fault) { AfterLine = MoveLine });
            if (await trial.RunAsync())
            {
                return Invariant($"the right digest after a stall of {trial.Stall.TotalSeconds:0.0} s ({fault.Name})");
            }
        }

        throw new HostCheckException("the fault never struck between the move and the run's end");
    }

    private async Task<RunTiming> WarmMedianAsync(HostWork run)
    {
        await cluster.FormAsync();

        // The first run compiles the code.
        await TimeAsync(run);
        var timings = new List<RunTiming>();
        while (timings.Count < options.TimedRuns)
        {
            timings.Add(await TimeAsync(run));
        }

        return timings.OrderBy(static timing => timing.Seconds).ElementAt(timings.Count / 2);
    }

    private async Task<RunTiming> TimeAsync(HostWork run)
    {
        var clock = Stopwatch.StartNew();
        using HostCommand command = cluster.Submit(run);
        string report = await command.OutputAsync();
        clock.Stop();
        await cluster.CheckDigestsAsync(run, report);
        return new RunTiming(clock.Elapsed.TotalSeconds, RunReport.WallSeconds(report), command.HasSaid(MoveLine));
    }

    /// <summary>The wall time of a whole command, and that of its run on the coordinator.</summary>
    private sealed record RunTiming(double Seconds, double RunSeconds, bool HasMoved)
    {
        public override string ToString() => Invariant($"{Seconds:0.0} s ({RunSeconds:0.0} s on the coordinator)");
    }
}
