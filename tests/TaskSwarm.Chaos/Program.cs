using System.Globalization;
using System.Runtime.InteropServices;
using TaskSwarm.Chaos;
using TaskSwarm.Chaos.Hosts;
using TaskSwarm.Chaos.Networks;

var options = new ChaosOptions(args);
if (args.Contains("--help"))
{
    Console.WriteLine(ChaosOptions.Usage);
    return 0;
}

if (!File.Exists(options.Program) || !Directory.Exists("scenarios"))
{
    Console.Error.WriteLine($"{options.Program} is not there: build first, and run this in the root of a clone.");
    return 2;
}

if (!OperatingSystem.IsLinux())
{
    Console.WriteLine("skipped: signals and processes are handled as Linux has them");
    return 0;
}

// An interrupt only cancels: the objects that created processes and namespaces remove them.
using var interrupt = new CancellationTokenSource();
Console.CancelKeyPress += (_, e) =>
{
    e.Cancel = true;
    interrupt.Cancel();
};
using var end = PosixSignalRegistration.Create(PosixSignal.SIGTERM, context =>
{
    context.Cancel = true;
    interrupt.Cancel();
});
var launcher = new Launcher(options.Program);
try
{
    if (options.TriesHosts || options.MeasuresLatency)
    {
        return await OnHostsAsync();
    }

    if (options.Network() is not { } network)
    {
        return 0;
    }

    if (options.MeasuresWindows)
    {
        await WindowCost.MeasureAsync(launcher, network, options.Nodes);
        return 0;
    }

    if (options.TriesCommands)
    {
        using INetwork between = network(new Random(options.Seed));
        using var commands = new CommandFaults(launcher, between);
        return await commands.TryAsync(interrupt.Token) ? 0 : 1;
    }

    return options.ComparesDigests
        ? await new Digests(launcher, network).CompareAsync(options.Scenarios, options.Nodes, interrupt.Token)
        : await StormAsync(network);
}
catch (OperationCanceledException)
{
    Console.WriteLine("interrupted");
    return 130;
}

async Task<int> OnHostsAsync()
{
    if (HostFault.Choose(options.HostFaults, options.Work) is not { } faults)
    {
        Console.Error.WriteLine("There is no such fault, or not with this work. These are possible:");
        foreach (HostFault fault in HostFault.All)
        {
            string works = string.Join('|', fault.Works.Select(static work => work.Name).Distinct());
            Console.Error.WriteLine($"  --fault {fault.Name} --work {works}");
        }

        return 2;
    }

    if ((NamespaceNetwork.Obstacle() ?? DatabaseHost.Obstacle()) is string obstacle)
    {
        Console.WriteLine($"skipped: {obstacle}");
        return 0;
    }

    try
    {
        using var hosts = new IsolatedHosts();
        hosts.Build();
        using var database = new DatabaseHost(hosts);
        using var cluster = new HostCluster(launcher, hosts, database, interrupt.Token);
        bool hasPassed = options.TriesHosts
            ? await new FaultSeries(cluster, faults, options.Seed).RunAsync(options.Runs)
            : await new LatencyCheck(cluster, options).RunAsync();
        return hasPassed ? 0 : 1;
    }
    catch (Exception e) when (e is not OperationCanceledException)
    {
        // An unhandled exception would skip the disposal, and leave the nodes and PostgreSQL running.
        Console.WriteLine($"FAILED  {e}");
        return 1;
    }
}

async Task<int> StormAsync(Func<Random, INetwork> network)
{
    DateTime until = DateTime.UtcNow + options.Time;
    (string Digest, long Events) right = RunReport.Read(launcher.Say(
        ["run", .. options.Scenario, "--host", "sequential", "--store", "none", "--format", "json"]));
    int good = 0;
    int made = 0;
    for (; made < options.Runs && DateTime.UtcNow < until; made++)
    {
        var random = new Random(options.Seed + made);
        using INetwork between = network(random);
        using var storm = new Storm(launcher, options.Scenario, between, random);
        Outcome outcome = await storm.RunAsync(options.Faults, interrupt.Token);
        string? wrong = outcome.WrongAgainst(right);
        good += wrong is null ? 1 : 0;
        Console.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"{(wrong is null ? "ok     " : "FAILED ")} run {made + 1} in {outcome.Seconds:0} s: "
            + $"{string.Join(", ", outcome.Deeds)}; epochs: {string.Join(", ", outcome.Writers.Turns)}"));
        if (wrong is not null)
        {
            Console.WriteLine($"  {wrong}; {outcome.Error}");
        }
    }

    Console.WriteLine(
        $"{good} of {made} runs ended with the right digest and events, every window genuine, one coordinator at a "
        + "time");
    return good == made ? 0 : 1;
}
