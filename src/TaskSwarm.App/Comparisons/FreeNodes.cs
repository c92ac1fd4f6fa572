using System.Diagnostics;
using TaskSwarm.App.Clusters;
using TaskSwarm.Cluster.Members;
using TaskSwarm.Cluster.Messages;

namespace TaskSwarm.App.Comparisons;

/// <summary>Gives each free node of a cluster one run of a comparison at a time. Nodes may join at any time; the run of
/// a lost node goes to another.</summary>
internal sealed class FreeNodes(Terminal terminal, ClusterClient client, ScenarioLoader loader)
{
    public const int MaxNodes = 256;

    private static readonly TimeSpan LookTime = TimeSpan.FromMilliseconds(500);

    private readonly Lock _lock = new();
    private readonly HashSet<string> _taken = [];
    private readonly Dictionary<string, string> _objections = [];
    private bool _isCutOff;

    /// <summary>Why no node of the cluster makes runs for this program; null while one may.</summary>
    public string? Objection { get; private set; }

    /// <summary>Waits until a node is up.</summary>
    /// <exception cref="ClusterException">None is within the timeout, or they run another version.</exception>
    public void WaitForFirst(ClusterRunSettings settings, CancellationToken stop)
    {
        var clock = Stopwatch.StartNew();
        while (client.Nodes().Count == 0 && !stop.WaitHandle.WaitOne(LookTime))
        {
            if (client.VersionObjection() is string objection)
            {
                throw ClusterException.Usage(objection);
            }

            if (clock.Elapsed > settings.JoinTimeout)
            {
                throw new ClusterException(settings.JoinsCluster
                    ? $"No node is up at {string.Join(" or ", settings.Cluster.SeedNodes)}, or its TLS settings differ."
                    : "No node has joined.");
            }
        }
    }

    public ComparedRun Make(ComparisonPlan plan, ComparedRun run, Action begun, CancellationToken stop)
    {
        ScenarioOverrides overrides = plan.Columns[run.Column].Overrides;
        var order = new SingleRun(
            plan.File, plan.Text, plan.Companions, overrides.Set,
            plan.Seeds[run.Seed].ToString(CultureInfo.InvariantCulture), overrides.Duration, overrides.Strategy,
            plan.HasDivergences && run.Seed == 0, plan.Kind, SingleRun.VersionOf(loader, plan.Kind));
        Action? first = begun;
        while (Take(stop) is var (address, name))
        {
            first?.Invoke();
            first = null;
            SingleRunAnswer? answer = client.MakeAsync(address, order, stop).GetAwaiter().GetResult();
            if (answer?.Objection is string objection)
            {
                // It stays taken, so that it is not asked again.
                terminal.Error.WriteLine($"Node {name} gets no runs: {objection}");
                lock (_lock)
                {
                    _objections[address] = objection;
                }

                continue;
            }

            lock (_lock)
            {
                _taken.Remove(address);
            }

            if (answer?.Result is string result)
            {
                return ResultsLine.Read(result).ToRun(run.Column, run.Seed, plan);
            }

            if (!stop.IsCancellationRequested)
            {
                terminal.Error.WriteLine($"Node {name} was lost; its run moves to another node.");
            }
        }

        return run;
    }

    /// <summary>Waits for a free node and takes it; null once stopped, cut off from the cluster, or refused by all
    /// nodes.</summary>
    private (string Address, string Name)? Take(CancellationToken stop)
    {
        do
        {
            lock (_lock)
            {
                if (client.HasEnded)
                {
                    if (!_isCutOff)
                    {
                        terminal.Error.WriteLine("Lost the connection to the cluster.");
                    }

                    _isCutOff = true;
                    return null;
                }

                IReadOnlyDictionary<string, string> nodes = client.Nodes();
                Objection ??= nodes.Count == 0 ? client.VersionObjection()
                    : nodes.Keys.All(_objections.ContainsKey)
                        ? $"No node can make the runs: {_objections[nodes.Keys.First()]}. {ProgramVersion.Remedy}"
                        : null;
                if (Objection is not null)
                {
                    return null;
                }

                foreach ((string address, string name) in nodes)
                {
                    if (!stop.IsCancellationRequested && _taken.Add(address))
                    {
                        return (address, name);
                    }
                }
            }
        }
        while (!stop.WaitHandle.WaitOne(LookTime));
        return null;
    }
}
