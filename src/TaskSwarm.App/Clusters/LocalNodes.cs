using System.Diagnostics;
using System.Reflection;
using System.Text;
using TaskSwarm.App.Output;
using TaskSwarm.Cluster;
using TaskSwarm.Cluster.Connections;
using TaskSwarm.Cluster.Runs;
using TaskSwarm.Hosting.Telemetry;

namespace TaskSwarm.App.Clusters;

/// <summary>
/// Node processes on this machine that execute one run, or the runs of a comparison. A node lost before a run starts is
/// replaced, since the run waits for it; later the remaining nodes continue without it. Nodes of a comparison are
/// always replaced, each once. A node that cannot start is not replaced: the next one would fail in the same way.
/// </summary>
internal sealed class LocalNodes : IDisposable
{
    private static readonly TimeSpan ExitTimeout = TimeSpan.FromSeconds(10);

    /// <summary>The exit code of a process that an unhandled exception has ended: SIGABRT.</summary>
    private const int Aborted = 134;

    private const int MaxLines = 10;

    private readonly Lock _lock = new();
    private readonly CancellationTokenSource _gone = new();
    private readonly List<Process> _nodes = [];
    private readonly string[] _arguments;
    private readonly string? _store;
    private readonly ClusterSecret? _secret;
    private int _spare;
    private bool _over;

    /// <exception cref="UsageException">This process should be a node itself.</exception>
    public LocalNodes(
        string seed, int count, ClusterSettings cluster, TimeSpan joinTimeout, LogSettings log, string? store)
    {
        // Each node would start nodes of its own, without end.
        if (Environment.GetCommandLineArgs() is [_, "node", "--seed-nodes", _, "--once", ..])
        {
            throw new UsageException(
                $"{CommandLine.Program} was started as a node, but ignores its arguments: pass them to TaskSwarmApp.");
        }

        _arguments =
        [
            "node", "--seed-nodes", seed, "--once", "--join-timeout", $"{(long)joinTimeout.TotalMicroseconds}us",
            .. cluster.ConfigurationFile is string file ? (string[])["--config", file] : [],
            .. LogOptions.WordsOf(log),
        ];
        _store = store;
        _secret = cluster.Secret;
        _spare = count;
        lock (_lock)
        {
            for (int i = 0; i < count; i++)
            {
                StartNode();
            }
        }
    }

    /// <summary>Cancelled when all nodes have exited, or one could not start.</summary>
    public CancellationToken AllGone => _gone.Token;

    /// <summary>Why a node could not start, with its last output; null if none has failed so.</summary>
    public string? StartFailure { get; private set; }

    public bool HasBegun { get; private set; }

    /// <summary>Marks the run as started: lost nodes are no longer replaced.</summary>
    public void Begin()
    {
        lock (_lock)
        {
            HasBegun = true;
            _spare = 0;
        }
    }

    /// <summary>Waits until all nodes have exited, and kills them after a timeout; at once if no run has been marked as
    /// started, since some nodes may not have joined yet, and none has regions to hand over.</summary>
    /// <param name="isUrgent">Kills them at once in any case: a user who has interrupted does not wait for seconds.
    /// </param>
    public async Task EndAsync(bool isUrgent = false)
    {
        Process[] nodes;
        lock (_lock)
        {
            _over = true;
            nodes = [.. _nodes];
        }

        using var limit = new CancellationTokenSource(HasBegun && !isUrgent ? ExitTimeout : TimeSpan.Zero);
        foreach (Process node in nodes)
        {
            try
            {
                await node.WaitForExitAsync(limit.Token);
            }
            catch (OperationCanceledException)
            {
                node.Kill();
                await node.WaitForExitAsync();
            }
        }
    }

    public void Dispose()
    {
        lock (_lock)
        {
            _over = true;
            foreach (Process n in _nodes)
            {
                n.Dispose();
            }
        }

        _gone.Dispose();
    }

    /// <summary>Reads a node's standard output to its end, which also keeps the pipe from filling. Its errors go to
    /// the terminal directly.</summary>
    private async Task WatchAsync(Process node)
    {
        bool isUp = false;
        string[] last = [];
        while (await node.StandardOutput.ReadLineAsync() is string line)
        {
            isUp |= line.EndsWith(NodeCommand.IsUp, StringComparison.Ordinal);
            last = [.. last.Append(line).TakeLast(MaxLines)];
        }

        // Never on the thread that is starting the nodes.
        await node.WaitForExitAsync().ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        OnExited(node, isUp, last);
    }

    private void OnExited(Process node, bool wasUp, IEnumerable<string> output)
    {
        lock (_lock)
        {
            if (_over || StartFailure is not null)
            {
                return;
            }

            // A node that a signal has ended may have been sound. On SIGTERM its exit code is 0.
            bool hasFailed = node.ExitCode is < 0 or (> 0 and < 128) or Aborted || (node.ExitCode == 0 && _spare == 0);
            if (!wasUp && !HasBegun && hasFailed)
            {
                StartFailure = string.Join(
                    Environment.NewLine, [.. output, $"A node could not start (exit code {node.ExitCode})."]);
                _gone.Cancel();
            }
            else if (_spare > 0)
            {
                _spare--;
                StartNode();
            }
            else if (_nodes.TrueForAll(static n => n.HasExited))
            {
                _gone.Cancel();
            }
        }
    }

    /// <summary>Starts this same program, for its kinds and strategies. The end of its input signals to it that this
    /// process has exited.</summary>
    public static ProcessStartInfo Again(string[] arguments)
    {
        string program = Environment.ProcessPath!;
        string[] head = Invocation.IsDotnet(program) ? [Assembly.GetEntryAssembly()!.Location] : [];
        return new(program, [.. head, .. arguments])
        {
            RedirectStandardOutput = true,
            RedirectStandardInput = true,
            StandardOutputEncoding = Encoding.UTF8,
        };
    }

    private void StartNode()
    {
        // Other users can read a process's arguments, and the store's address may hold a password.
        ProcessStartInfo start = Again(_arguments);
        start.Environment[NodeCredentials.Variable] = _store;
        start.Environment[ClusterSecret.Variable] = _secret?.Text;
        Process node = Process.Start(start)!;
        _nodes.Add(node);
        _ = WatchAsync(node);
    }
}
