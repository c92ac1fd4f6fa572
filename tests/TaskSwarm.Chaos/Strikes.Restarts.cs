using System.Diagnostics;
using TaskSwarm.Chaos.Networks;

namespace TaskSwarm.Chaos;

/// <summary>Nodes as a supervisor keeps them: all are seed nodes, and each comes back at its address.</summary>
internal sealed partial class Strikes
{
    private Place[] _places = [];

    /// <summary>Starts nodes at once, all with the same seed nodes.</summary>
    public async Task BeginAsSeedsAsync(int count)
    {
        _places = [.. Enumerable.Range(0, count).Select(_ => network.Add())];
        await Task.WhenAll(_places.Select(place => StartAt(place).Up));
    }

    /// <summary>Ends each node and starts it again at once; the next when it is up. Every other one is killed, the
    /// others are asked to leave.</summary>
    /// <param name="run">The process that has requested the run.</param>
    /// <param name="over">Cancels the wait.</param>
    public async Task RestartInTurnAsync(Process run, CancellationToken over)
    {
        bool kills = random.Next(2) == 0;
        foreach (Node node in Alive)
        {
            Deeds.Add($"{(kills ? "kill" : "leave")} and restart {node.Place.Number}{After(run)}");
            Expect(node.IsAlive, $"node {node.Place.Number} ended before its turn: {node.LastError}");
            node.Signal(kills ? "KILL" : "TERM");
            await node.Ended.WaitAsync(over);
            Expect(kills || node.ExitCode == 0, $"a node that was asked to leave failed: {node.LastError}");
            await StartAt(node.Place).Up.WaitAsync(over);
            kills = !kills;
        }

        ExpectOneCluster();
    }

    /// <summary>Kills all nodes but one and waits until that has ended; then starts the killed ones, and the last when
    /// they are up.</summary>
    /// <param name="run">The process that has requested the run.</param>
    /// <param name="over">Cancels the wait.</param>
    public async Task KillMajorityAsync(Process run, CancellationToken over)
    {
        Node last = Alive[random.Next(Alive.Count)];
        Node[] killed = [.. Alive.Where(n => n != last)];
        Deeds.Add($"kill all but {last.Place.Number}{After(run)}");
        Array.ForEach(killed, static n => n.Signal("KILL"));
        await last.Ended.WaitAsync(over);
        ExpectRemoved(last);
        await Task.WhenAll(killed.Select(n => StartAt(n.Place).Up)).WaitAsync(over);
        await StartAt(last.Place).Up.WaitAsync(over);
        Deeds.Add("restart all");
        ExpectOneCluster();
    }

    private static string After(Process run) => run.HasExited ? " (after the run)" : "";

    private Node StartAt(Place place)
    {
        _nodes.Add(Node.Start(launcher, place, _places));
        return _nodes[^1];
    }

    private void ExpectOneCluster()
    {
        string status = launcher.Say("cluster", "status", "--seed-nodes", _places[0].Address);
        Expect(
            Alive.Count == _places.Length
            && _places.All(p => status.Contains($"{p.Address}  up  node", StringComparison.Ordinal)),
            $"the nodes are not one cluster: {status}");
    }

    private void ExpectRemoved(Node node) => Expect(
        node.ExitCode == 1 && node.LastError.Contains("was removed from its cluster", StringComparison.Ordinal),
        FormattableString.Invariant($"a removed node ended with {node.ExitCode} and \"{node.LastError}\""));
}
