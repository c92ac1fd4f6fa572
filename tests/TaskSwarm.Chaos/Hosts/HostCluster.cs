using System.Diagnostics;
using System.Text.Json.Nodes;
using TaskSwarm.Chaos.Networks;
using static System.FormattableString;

namespace TaskSwarm.Chaos.Hosts;

/// <summary>Supervises the nodes on the hosts, and submits work to them.</summary>
internal sealed class HostCluster(
    Launcher launcher, IsolatedHosts hosts, DatabaseHost database, CancellationToken interrupt) : IDisposable
{
    public const int ExchangePort = 4054;

    private static readonly TimeSpan PollTime = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan JoinLimit = TimeSpan.FromMinutes(2);

    private readonly List<Node> _nodes = [];
    private readonly Dictionary<string, string> _rightDigests = [];
    private int _size = IsolatedHosts.NodeCount;

    public IsolatedHosts Hosts => hosts;

    public DatabaseHost Database => database;

    public HostLog Log { get; } = new();

    /// <summary>Whether every node runs and has joined.</summary>
    public bool IsUp => _nodes.TrueForAll(static node => node.Up.IsCompleted && node.IsAlive);

    private IEnumerable<Place> Places => Enumerable.Range(1, _size).Select(number => hosts[number]);

    private string Seeds => string.Join(',', Places.Select(static place => place.Address));

    /// <summary>Kills the nodes. The next cluster has this many, and an empty store.</summary>
    public void Reset(int size)
    {
        _nodes.ForEach(static node => node.Dispose());
        _nodes.Clear();
        _size = size;
    }

    /// <summary>Starts the missing nodes, and waits until all are members and the store is up.</summary>
    /// <returns>The number of the coordinator's host.</returns>
    /// <exception cref="HostCheckException">The nodes form no cluster.</exception>
    public async Task<int> FormAsync()
    {
        if (_nodes.Count == 0)
        {
            database.Clear();
            foreach (Place place in Places)
            {
                _nodes.Add(StartNode(place));
            }
        }

        var clock = Stopwatch.StartNew();
        while (clock.Elapsed < JoinLimit)
        {
            RestartExited();
            if (IsUp && await CoordinatorAsync() is int coordinator && IsUp)
            {
                return coordinator;
            }

            await PauseAsync();
        }

        throw new HostCheckException(Invariant($"the nodes formed no cluster in {JoinLimit.TotalSeconds} s"));
    }

    /// <summary>Restarts the nodes that have failed, as systemd does with <c>Restart=on-failure</c>.</summary>
    /// <exception cref="HostCheckException">A node has exited with 0, and so would stay down.</exception>
    public void RestartExited()
    {
        foreach (Node node in _nodes.FindAll(static node => !node.IsAlive))
        {
            if (node.ExitCode == 0)
            {
                throw new HostCheckException($"{node.Place.Host} exited with 0, so systemd would not restart it");
            }

            Log.Add(Invariant($"restarting {node.Place.Host}, which exited with {node.ExitCode}"));
            _nodes[_nodes.IndexOf(node)] = StartNode(node.Place);
            node.Dispose();
        }
    }

    /// <summary>Waits between two polls.</summary>
    public Task PauseAsync() => Moments.AfterAsync(PollTime, interrupt);

    public HostCommand Submit(HostWork work)
    {
        string[] ofRun = work.IsRun ? ["--nodes", Invariant($"{_size}"), "--store", database.Address] : [];
        string settings = work.StaysDivided ? IsolatedHosts.DividingSettings : IsolatedHosts.Settings;
        return StartCommand([.. work.Command, .. ofRun, "--seed-nodes", Seeds, "--config", settings]);
    }

    /// <summary>Compares the digests in a report with those of the same work in one process.</summary>
    /// <exception cref="HostCheckException">They differ.</exception>
    public async Task CheckDigestsAsync(HostWork work, string report)
    {
        string key = string.Join(' ', work.Command);
        if (!_rightDigests.TryGetValue(key, out string? right))
        {
            using HostCommand alone = StartCommand(work.IsRun ? [.. work.Command, "--store", "none"] : work.Command);
            right = RunReport.AllDigests(await alone.OutputAsync());
            _rightDigests[key] = right;
        }

        string found = RunReport.AllDigests(report);
        if (found != right || found.Length == 0)
        {
            throw new HostCheckException($"digests '{found}', but '{right}' in one process");
        }
    }

    /// <summary>Prints a failure and saves its log. Then kills the nodes, whose work would spoil the next check.
    /// </summary>
    public void Fail(string line, string logName)
    {
        Log.Add(line);
        Console.WriteLine($"FAILED  {line}; see {Log.Save(logName)}");
        Reset(_size);
    }

    public void Dispose() => Reset(0);

    private Node StartNode(Place place) => Node.Start(
        launcher, place, Places,
        [
            "--exchange-port", Invariant($"{ExchangePort}"), "--store", database.Address,
            "--config", IsolatedHosts.Settings,
        ],
        Log.Add);

    private HostCommand StartCommand(string[] args)
    {
        Log.Add($"taskswarm {string.Join(' ', args)}");
        Process process = launcher.Start(hosts[IsolatedHosts.SubmitterNumber], [.. args, "--format", "json"]);
        return new HostCommand(process, Log, interrupt);
    }

    /// <returns>Null unless all nodes and the store are up.</returns>
    private async Task<int?> CoordinatorAsync()
    {
        using HostCommand ask = StartCommand(
            ["cluster", "status", "--seed-nodes", Seeds, "--config", IsolatedHosts.Settings]);
        try
        {
            JsonNode status = JsonNode.Parse(await ask.OutputAsync())!;
            Log.Add(status.ToJsonString());
            int up = status["members"]!.AsArray().Count(static member => (string?)member!["state"] == "up");
            return up == _size && (string?)status["store"]!["state"] == "up"
                ? Places.FirstOrDefault(place => place.Address == (string?)status["coordinator"])?.Number
                : null;
        }
        catch (HostCheckException)
        {
            // A cluster that is changing its coordinator may not answer.
            return null;
        }
    }
}
