using System.CommandLine;
using TaskSwarm.App.Output;
using TaskSwarm.App.Runs;
using TaskSwarm.Cluster;
using TaskSwarm.Cluster.Connections;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Hosting.Telemetry;

namespace TaskSwarm.App.Clusters;

/// <summary>The options that select a cluster and how to join it.</summary>
/// <param name="seeds">The description of the seed nodes option.</param>
internal sealed class ClusterOptions(string seeds)
{
    private static readonly TimeSpan WaitLimit = TimeSpan.FromSeconds(20);

    public Option<string?> SeedNodes { get; } = Options.Text("--seed-nodes", "HOST:PORT,...", seeds);

    public Option<string?> Config { get; } = Options.Text(
        "--config", "FILE", "Akka settings (HOCON) that override the defaults, such as config/cluster.conf");

    public static ClusterOptions ToAsk() => new("Cluster members to contact") { SeedNodes = { Required = true } };

    /// <exception cref="UsageException">No seed node is given, or the file cannot be read.</exception>
    public ClusterSettings Read(ParseResult parsed)
    {
        string? members = parsed.GetValue(SeedNodes);
        string? file = parsed.GetValue(Config);
        if (members is not null && Words(members).Length == 0)
        {
            throw new UsageException($"--seed-nodes: found \"{members}\"; expected HOST:PORT, such as 10.0.0.1:4053");
        }

        try
        {
            return new ClusterSettings
            {
                SeedNodes = Words(members),
                Configuration = file is null ? "" : File.ReadAllText(file),
                ConfigurationFile = file,
            };
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new UsageException($"--config {file}: cannot be read ({e.Message.TrimEnd('.')})");
        }
    }

    /// <exception cref="ClusterException">The cluster does not answer.</exception>
    public async Task<T> AskAsync<T>(ParseResult parsed, Func<ClusterClient, Task<T>> ask)
    {
        ClusterSettings settings = Read(parsed);
        await using var client = ClusterClient.Start(settings);
        try
        {
            return await ask(client).WaitAsync(WaitLimit);
        }
        catch (TimeoutException)
        {
            throw new ClusterException(
                $"No cluster answered at {string.Join(", ", settings.SeedNodes)} within {WaitLimit.TotalSeconds} s. "
                + client.ExplainSilence());
        }
    }

    /// <summary>Splits a comma-separated list.</summary>
    public static string[] Words(string? text) =>
        text?.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries) ?? [];
}

/// <summary>The options for executing a run on several nodes: an existing cluster, or node processes started on this
/// machine.</summary>
internal sealed class ClusterRunOptions
{
    /// <summary>The timeout for nodes of this machine: longer than the default, since they will start, however slowly.
    /// </summary>
    public static readonly TimeSpan LocalJoinTimeout = TimeSpan.FromMinutes(5);

    public const int MaxLocalNodes = 64;

    private readonly Option<int?> _nodes = Options.WholeNumber(
        "--nodes", MaxLocalNodes,
        "Run on N local node processes; with --seed-nodes, wait for N nodes; affects only speed");

    private readonly ClusterOptions _cluster = new(
        $"Run on the cluster of these members; see '{CommandLine.Program} node'");

    private readonly Option<string?> _role = Options.Text(
        "--node-role", "NAME", "With --seed-nodes: use only nodes with this role");

    private readonly Option<TimeSpan?> _joinTimeout = Options.Timeout(
        "--join-timeout", "Time to wait for the cluster and for each further node (default: 1min; local nodes: 5min)");

    public IReadOnlyList<Option> All => [_nodes, _cluster.SeedNodes, _cluster.Config, _role, _joinTimeout];

    /// <summary>The nodes that execute a run; null for this process alone.</summary>
    /// <exception cref="UsageException">The options are incompatible, or a file cannot be read.</exception>
    public ClusterRunSettings? Read(ParseResult parsed, HostOptions host)
    {
        ClusterSettings cluster = _cluster.Read(parsed);
        bool joins = cluster.SeedNodes.Count > 0;
        int? nodes = parsed.GetValue(_nodes);
        string? role = parsed.GetValue(_role);
        if (role is not null && !joins)
        {
            throw new UsageException(
                $"--node-role {role}: local nodes have no roles; expected --seed-nodes HOST:PORT "
                    + $"of a cluster with nodes that were started with --roles {role}");
        }

        if (nodes is null && !joins)
        {
            return null;
        }

        if (host.IsPaced(parsed))
        {
            throw new UsageException("--nodes: a run on several nodes cannot be paced; expected no --pace");
        }

        return host.Read(parsed).Host is not HostKind.Actors and var other
            ? throw new UsageException($"--nodes: nodes run agents as actors; expected no --host {other.Word()}")
            : new ClusterRunSettings(
                cluster, nodes ?? 1,
                parsed.GetValue(_joinTimeout) ?? (joins ? RunOrder.UsualJoinTimeout : LocalJoinTimeout))
            {
                Role = role,
                Workers = host.Workers(parsed),
                Regions = host.Regions(parsed),
            };
    }
}

/// <summary>The nodes that execute a run, and their settings.</summary>
/// <param name="Cluster">This process's cluster settings; without seed nodes it starts nodes that join it.</param>
/// <param name="Nodes">Number of nodes to start or to wait for.</param>
/// <param name="JoinTimeout">How long to wait for the cluster and for further nodes.</param>
internal sealed record ClusterRunSettings(ClusterSettings Cluster, int Nodes, TimeSpan JoinTimeout)
{
    /// <summary>The settings as given. Local nodes get a new secret, and so need no file of the user's.</summary>
    public ClusterSettings Cluster { get; } =
        Cluster.SeedNodes.Count > 0 ? Cluster : Cluster with { Secret = ClusterSecret.New() };

    public bool JoinsCluster => Cluster.SeedNodes.Count > 0;

    /// <summary>The role of the nodes that carry regions; null for all nodes.</summary>
    public string? Role { get; init; }

    /// <summary>Worker threads per node, if given.</summary>
    public int? Workers { get; init; }

    public int? Regions { get; init; }

    /// <summary>Whether a run without a store restarts when a node is lost.</summary>
    public bool Restarts { get; init; }

    /// <summary>How the command logs, and the nodes that it starts.</summary>
    public LogSettings Log { get; init; } = LogSettings.Quiet;

    /// <summary>Whether to report when nodes start executing the run.</summary>
    public bool IsVerbose => Log.Level is not null;

    /// <summary>Warns of Akka settings without effect, and starts the client.</summary>
    /// <exception cref="ClusterSetupException">The process cannot join or start a cluster.</exception>
    public ClusterClient StartClient(Terminal terminal)
    {
        foreach (string warning in new SettingWarnings(Cluster).OfCommand())
        {
            terminal.Error.WriteLine($"warning: {warning}");
        }

        return ClusterClient.Start(Cluster, terminal.Error.WriteLine);
    }

    public LocalNodes? StartNodes(ClusterClient of, string? store = null) =>
        JoinsCluster ? null : new(of.Seed, Nodes, Cluster, JoinTimeout, Log, store);

    /// <summary>The options that resume a run on the same cluster; none for local nodes, which are gone by then.
    /// </summary>
    public string[] ToResume() => !JoinsCluster ? [] :
    [
        "--seed-nodes", string.Join(',', Cluster.SeedNodes),
        .. Cluster.ConfigurationFile is string file ? (string[])["--config", file] : [],
        .. Role is string role ? (string[])["--node-role", role] : [],
    ];
}

/// <summary>
/// A cluster did not answer or rejected a request. Any command can throw it: the program then ends with its exit code.
/// </summary>
/// <param name="messages">What was missing, one per line.</param>
internal sealed class ClusterException(params IReadOnlyList<string> messages)
    : Exception(string.Join(Environment.NewLine, messages))
{
    public IReadOnlyList<string> Messages => messages;

    /// <summary>The exit code; <see cref="ExitCode.Failed"/> if the command may succeed once the cluster is
    /// available.</summary>
    public int Code { get; init; } = ExitCode.Failed;

    /// <summary>A request that will not succeed as it is.</summary>
    public static ClusterException Usage(string message) => new(message) { Code = ExitCode.Usage };
}
