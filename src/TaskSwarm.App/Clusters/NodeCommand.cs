using System.CommandLine;
using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text;
using Serilog.Core;
using Serilog.Events;
using TaskSwarm.Actors;
using TaskSwarm.App.Comparisons;
using TaskSwarm.App.Output;
using TaskSwarm.App.Runs;
using TaskSwarm.Cluster;
using TaskSwarm.Cluster.Connections;
using TaskSwarm.Cluster.Jobs;
using TaskSwarm.Cluster.Members;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Hosting.Telemetry;
using TaskSwarm.Scenarios;
using TaskSwarm.Store;
using TaskSwarm.Web;

namespace TaskSwarm.App.Clusters;

internal sealed class NodeCommand(Terminal terminal, ScenarioCatalog catalog)
{
    /// <summary>The end of the line by which a node reports that it has joined.</summary>
    public const string IsUp = " is up";

    private static readonly TimeSpan WarnAfter = TimeSpan.FromSeconds(10);

    private readonly Option<string?> _host = Options.Text(
        "--host", "NAME", "Name or address at which other nodes reach this one (default: 127.0.0.1)");

    private readonly Option<int?> _port = Options.WholeNumber(
        "--port", 65535, "TCP port for other nodes (default: any free port)");

    private readonly Option<int?> _exchange = Options.WholeNumber(
        "--exchange-port", 65535, "TCP port for the direct exchange between nodes (default: any free port)");

    private readonly Option<string?> _store = Options.Text(
        "--store", "URI", "Store for jobs and detached runs; use the same on all nodes (default: none)");

    private readonly ClusterOptions _cluster = new(
        "Cluster members to join; use the same list on all nodes (default: start a new cluster)");

    private readonly Option<TimeSpan?> _joinTimeout = Options.Timeout(
        "--join-timeout", "Time to wait for host names to resolve, and then for the seed nodes (default: 1min)");

    private readonly Option<string?> _roles = Options.Text(
        "--roles", "a,b", "Additional roles of this node, for --node-role");

    private readonly Option<int?> _health = Options.WholeNumber(
        "--health-port", 65535,
        "HTTP port for health probes (/live, /ready) and Prometheus (/metrics)");

    private readonly Option<string?> _healthHost = Options.Text(
        "--health-host", "ADDRESS", "Address for --health-port; * for all (default: localhost)");

    private readonly Option<Uri?> _otlp = TelemetryOptions.Otlp();

    private readonly Option<bool> _once = new("--once") { Hidden = true };

    private readonly LogOptions _log = new();

    public Command Build() => new DocumentedCommand(
        "node", "Start a cluster node",
        "node --host 10.0.0.1 --port 4053 --seed-nodes 10.0.0.1:4053,10.0.0.2:4053 --config config/cluster.conf",
        "node --host 10.0.0.2 --port 4053 --seed-nodes 10.0.0.1:4053,10.0.0.2:4053 --config config/cluster.conf",
        "node status --seed-nodes 10.0.0.1:4053")
    {
        _host, _port, _exchange, _cluster.SeedNodes, _store, _joinTimeout, _roles, _cluster.Config, _health,
        _healthHost, _otlp, _once, _log.All, new NodeStatusCommand(terminal).Build(),
    }.Does(Run);

    private int Run(ParseResult parsed)
    {
        // Known before any file can be replaced, and so the build that this process runs.
        var builds = catalog.Kinds.ToDictionary(static kind => kind.Name, ProgramBuild.Of);
        string build = string.Join(';', builds.Values);
        if (WorkerProcess.BuildOfNode is string buildOfNode)
        {
            if (buildOfNode != build)
            {
                return WorkerProcess.OtherBuild;
            }

            // Signals to the whole group are meant for the node, with which a worker ends.
            using var ignored = new TerminationSignals(static () => { });
            using TelemetryExport? export = TelemetryOptions.Start(parsed.GetValue(_otlp));
            WorkerProcess.Serve(catalog.Loader);
            return ExitCode.Done;
        }

        using var process = Process.GetCurrentProcess();
        ClusterSettings settings = _cluster.Read(parsed) with
        {
            Host = parsed.GetValue(_host) ?? "127.0.0.1",
            Port = parsed.GetValue(_port) ?? 0,
            ExchangePort = parsed.GetValue(_exchange) ?? 0,
            Worker = () => WorkerOf(build),
            StartupTime = DateTime.UtcNow - process.StartTime.ToUniversalTime(),
            BuildOf = kind => builds[kind],
            Roles = ClusterOptions.Words(parsed.GetValue(_roles)),
            EndsWithClients = parsed.GetValue(_once),
            NameTimeout = parsed.GetValue(_joinTimeout) ?? RunOrder.UsualJoinTimeout,
            Peers = new ConnectionResultTable(),
        };
        LogSettings logging = _log.Read(parsed, keepsOutputFree: settings.EndsWithClients) with
        {
            AkkaLevel = ClusterConfiguration.LogLevelOf(settings),
        };
        using Logger log = LoggingSetup.Open(logging, terminal.Error);
        // A command warns once for all its local nodes.
        if (!settings.EndsWithClients)
        {
            foreach (string warning in new SettingWarnings(settings).OfNode(parsed.GetValue(_host)))
            {
                log.Warning("{Problem:l}", warning);
            }

            settings = ClusterConfiguration.WithOwnSeeds(settings) with { LogLevel = AkkaLevelOf(log) };
        }

        using Stream errors = Console.OpenStandardError();
        using var memory = new OutOfMemoryDetector(ExitWithoutMemory(errors, log));
        try
        {
            return ServeAsync(settings, parsed, log).GetAwaiter().GetResult();
        }
        catch (Exception e) when (CommandLine.IsBug(e))
        {
            log.Fatal(e, "The node has failed");
            throw;
        }
    }

    /// <summary>Akka warns of each attempt to reach a lost node, so its log is off unless the user asks for details.
    /// </summary>
    private static HostLogLevel? AkkaLevelOf(Logger log)
    {
        HostLogLevel level = AkkaLogForwarder.LevelOf(log);
        return level < HostLogLevel.Warning || log.IsEnabled(LogEventLevel.Debug) ? level : null;
    }

    /// <summary>The message is made in advance, and bypasses the log, which needs memory. The node does not leave its
    /// cluster in order, since that needs the actors which may just have failed.</summary>
    private static Action ExitWithoutMemory(Stream errors, Logger log)
    {
        byte[] message = Encoding.UTF8.GetBytes(
            $"This node is out of memory, with {WorkerProcessPool.HeapLimit >> 20} MB of heap, and exits. Give it more "
            + $"memory, or raise its DOTNET_GCHeapHardLimit, and start it again.{Environment.NewLine}");
        return () =>
        {
            try
            {
                errors.Write(message);
                log.Fatal("The node has failed: out of memory");
                log.Dispose();
            }
            finally
            {
                Environment.Exit(ExitCode.Failed);
            }
        };
    }

    private static ProcessStartInfo WorkerOf(string build)
    {
        ProcessStartInfo worker = LocalNodes.Again(Environment.GetCommandLineArgs()[1..]);
        worker.Environment[WorkerProcess.Variable] = build;
        return worker;
    }

    /// <summary>While a node waits for its store or for names, it has nothing to hand over. The system's default would
    /// not do: process 1 of a container ignores a signal that it does not handle.</summary>
    private static PosixSignalRegistration ExitOn(PosixSignal signal, int code) =>
        PosixSignalRegistration.Create(signal, _ => Environment.Exit(code));

    private async Task<int> ServeAsync(ClusterSettings settings, ParseResult parsed, Logger log)
    {
        using PosixSignalRegistration earlyInterrupt = ExitOn(PosixSignal.SIGINT, ExitCode.Interrupted);
        using PosixSignalRegistration earlyEnd = ExitOn(PosixSignal.SIGTERM, ExitCode.Done);
        await using RunStore? store = parsed.GetValue(_store) is string uri and not StoreOption.None
            ? await StoreOption.OpenAsync(terminal, uri, create: true)
            : null;
        if (StoreReachability.Objection(store?.Address.SqlitePath, settings, settings.SeedNodes) is string objection)
        {
            throw new UsageException(objection);
        }

        settings = settings with { Store = store };
        await using var serving = new ServingNode(settings, other => ClusterNode.Start(other, catalog.Loader, log));
        await using HealthEndpoint? health = parsed.GetValue(_health) is int port
            ? await HealthEndpoint.StartAsync(
                parsed.GetValue(_healthHost) ?? "localhost", port, () => serving.Node.Failure,
                () => serving.Node.IsUp, TelemetryOptions.SettingsFor(serving.Node.Seed))
            : null;
        using TelemetryExport? export = TelemetryOptions.Start(parsed.GetValue(_otlp), serving.Node.Seed);
        void Leave(PosixSignalContext context)
        {
            context.Cancel = true;
            // Ctrl-C reaches all processes of the terminal; a node started for one run is stopped by its parent.
            if (context.Signal != PosixSignal.SIGINT || !settings.EndsWithClients)
            {
                serving.Leave();
            }
        }

        if (settings.EndsWithClients)
        {
            _ = Task.Run(() =>
            {
                Console.In.ReadToEnd();
                serving.Leave();
            });
        }

        using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, Leave);
        using var end = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Leave);
        earlyInterrupt.Dispose();
        earlyEnd.Dispose();
        while (true)
        {
            ClusterNode node = serving.Node;
            await JoinAsync(node, serving.Settings, settings.NameTimeout);
            // Not IsUp: Akka publishes the event slightly before it updates its own cluster state.
            if (node.Up.IsCompleted && node.Refusal is null)
            {
                terminal.Out.WriteLine($"node {node.Address}{IsUp}");
            }

            await node.Ended;
            if (node.Refusal is string refusal)
            {
                throw ClusterException.Usage(refusal);
            }

            if (node.IsAskedToLeave || node.OtherCluster.Count == 0)
            {
                return node.IsAskedToLeave ? ExitCode.Done : throw Unasked(node, settings);
            }

            if (!node.StepsDown)
            {
                terminal.Error.WriteLine($"There is a second cluster, of {string.Join(" and ", node.OtherCluster)}; "
                    + "this node has left its own to join it.");
            }

            await serving.MoveAsync();
        }
    }

    /// <summary>The error of a node that has ended without being asked to: its exit code has a supervisor start it
    /// again.</summary>
    private static ClusterException Unasked(ClusterNode node, ClusterSettings settings) =>
        node.Removal is null && !node.Up.IsCompleted && settings.ConfigurationFile is string file
            ? ClusterException.Usage($"{file}: cannot be used (Akka's cluster stops with these settings)")
            : new ClusterException(
                $"Node {node.Seed} was removed from its cluster{(node.Removal is string why ? ": " + why : "")}."
                + (settings.EndsWithClients ? "" : " Restart it to join as a new member."));

    /// <summary>Waits until the node has joined the cluster or is shutting down.</summary>
    /// <exception cref="ClusterException">The node could not join before the timeout.</exception>
    private async Task JoinAsync(ClusterNode node, ClusterSettings settings, TimeSpan timeout)
    {
        Task joined = Task.WhenAny(node.Up, node.Ended);
        string seeds = string.Join(" or ", settings.SeedNodes);
        string waiting = string.Join(' ', new SettingWarnings(settings).OfWaiting());
        string Cause() => $"{settings.Peers!.Explain(settings.SeedNodes, node.Seed)} {waiting}".Trim();
        if (timeout > WarnAfter && !settings.EndsWithClients && !await IsDoneAsync(joined, WarnAfter))
        {
            timeout -= WarnAfter;
            terminal.Error.WriteLine(
                $"Not yet joined to a cluster at {seeds}; trying for another {timeout.TotalSeconds} s. {Cause()}");
        }

        if (!await IsDoneAsync(joined, timeout))
        {
            throw new ClusterException(
                $"Cannot join a cluster at {seeds}. {Cause()} Use --join-timeout to wait longer.");
        }
    }

    private static async Task<bool> IsDoneAsync(Task task, TimeSpan within) =>
        await Task.WhenAny(task, Task.Delay(within)) == task;
}
