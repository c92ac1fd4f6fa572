using System.Globalization;
using TaskSwarm.Chaos.Hosts;
using TaskSwarm.Chaos.Networks;

namespace TaskSwarm.Chaos;

/// <summary>Command-line options.</summary>
/// <param name="args">The command line.</param>
internal sealed class ChaosOptions(string[] args)
{
    public const string Usage = """
        Usage: dotnet run -c Release --project tests/TaskSwarm.Chaos -- [--network loopback|namespaces] [--program DLL]
          [--runs N] [--minutes M] [--seed S] [--scenario FILE]   storms: runs while nodes and the network fail
          [--duration T]                                          each run ends after so much simulated time
          --cut-coordinator [--runs N]                            the coordinator's node is cut off, each time
          --restart-nodes [--runs N]                              each node is restarted in turn, on loopback
          --kill-majority [--runs N]                              two of three nodes are killed and come back, there too
          --commands                                              commands with other settings, and on bad links
          --window-cost [--nodes 2,4,8]                           the time of a window with 1 ms between nodes
          --digests [--nodes 1,2,3,5] [--scenario FILE,...]       every shipped scenario on so many nodes
          --hosts [--runs N] [--seed S]                           runs and jobs on five hosts, while packets are dropped
            [--fault NAME,...] [--work NAME]                      only these faults, or only this work
          --latency [--scenario FILE,...] [--runs N]              one node against three, with 5 ms between those hosts
            [--divided]                                           also the time of a run that stays divided
        """;

    /// <summary>Maximum number of runs.</summary>
    public int Runs => (int)Number("--runs", 30);

    /// <summary>Time limit for starting new runs.</summary>
    public TimeSpan Time => TimeSpan.FromMinutes(Number("--minutes", 60));

    /// <summary>Random seed.</summary>
    public int Seed => (int)Number("--seed", 1);

    /// <summary>Path of the assembly of taskswarm.</summary>
    public string Program => Path.GetFullPath(
        Text("--program", "src/TaskSwarm.Cli/bin/Release/net11.0/TaskSwarm.Cli.dll"));

    /// <summary>Scenario of the runs under faults, with its options for <c>run</c>.</summary>
    public IReadOnlyList<string> Scenario =>
    [
        Text("--scenario", "scenarios/logistics/city-couriers.yaml"),
        .. Text("--duration", "") is { Length: > 0 } duration ? ["--duration", duration] : Array.Empty<string>(),
    ];

    /// <summary>Scenarios whose digests are compared; by default, all that do not need all of MNIST.</summary>
    public IReadOnlyList<string> Scenarios => Text("--scenario", "") is { Length: > 0 } given
        ? given.Split(',')
        :
        [
            .. Directory.GetFiles("scenarios", "*.yaml", SearchOption.AllDirectories)
                .Where(f => !File.ReadAllText(f).Contains("source: mnist\n", StringComparison.Ordinal))
                .Order(StringComparer.Ordinal),
        ];

    /// <summary>Numbers of nodes.</summary>
    public IReadOnlyList<int> Nodes =>
        [.. Text("--nodes", "1,2,3,5").Split(',').Select(n => int.Parse(n, CultureInfo.InvariantCulture))];

    /// <summary>Whether to compare digests.</summary>
    public bool ComparesDigests => args.Contains("--digests");

    /// <summary>Whether to check that commands cost the cluster no node.</summary>
    public bool TriesCommands => args.Contains("--commands");

    /// <summary>Whether to measure the time of a window.</summary>
    public bool MeasuresWindows => args.Contains("--window-cost");

    /// <summary>Whether to drop packets between separate hosts.</summary>
    public bool TriesHosts => args.Contains("--hosts");

    /// <summary>Names of the faults between hosts; empty for all.</summary>
    public string[] HostFaults => Text("--fault", "").Split(',', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Name of the work under those faults; "" for any.</summary>
    public string Work => Text("--work", "");

    /// <summary>Whether to measure what the latency between hosts costs.</summary>
    public bool MeasuresLatency => args.Contains("--latency");

    /// <summary>The scenarios of that measurement.</summary>
    public string[] LatencyScenarios => Text("--scenario", string.Join(',', LatencyCheck.SmallScenarios)).Split(',');

    /// <summary>Number of its timed runs on each cluster.</summary>
    public int TimedRuns => Math.Max(1, (int)Number("--runs", 3));

    /// <summary>Whether it also times a run that stays divided.</summary>
    public bool TimesDivided => args.Contains("--divided");

    /// <summary>The faults of each run.</summary>
    public Faults Faults => args.Contains("--cut-coordinator") ? Faults.CutCoordinator
        : args.Contains("--restart-nodes") ? Faults.RestartNodes
        : args.Contains("--kill-majority") ? Faults.KillMajority
        : Faults.Random;

    /// <summary>Prints the requested network type and returns its factory; null if it is unsupported.</summary>
    public Func<Random, INetwork>? Network()
    {
        string asked = Faults is Faults.RestartNodes or Faults.KillMajority ? "loopback" : Text("--network", "");
        string? obstacle = asked == "loopback" ? null : NamespaceNetwork.Obstacle();
        bool needsWire = Faults == Faults.CutCoordinator || TriesCommands || MeasuresWindows;
        if (asked == "loopback" || (asked.Length == 0 && obstacle is not null && !needsWire))
        {
            Console.WriteLine($"processes on loopback{(obstacle is null ? "" : $": {obstacle}")}");
            return static _ => new LoopbackNetwork();
        }

        if (obstacle is not null)
        {
            Console.WriteLine($"skipped: {obstacle}");
            return null;
        }

        Console.WriteLine("processes in network namespaces of their own");
        return static random => new NamespaceNetwork(random);
    }

    private double Number(string option, double otherwise) =>
        double.TryParse(Text(option, ""), NumberStyles.Float, CultureInfo.InvariantCulture, out double n)
            ? n
            : otherwise;

    private string Text(string option, string otherwise)
    {
        int at = Array.IndexOf(args, option);
        return at >= 0 && at + 1 < args.Length ? args[at + 1] : otherwise;
    }
}

/// <summary>The faults of a run.</summary>
internal enum Faults
{
    /// <summary>Any, at random times.</summary>
    Random,

    /// <summary>The coordinator's node is cut off.</summary>
    CutCoordinator,

    /// <summary>Each node is restarted in turn.</summary>
    RestartNodes,

    /// <summary>Two of three nodes are killed, and all are started again.</summary>
    KillMajority,
}
