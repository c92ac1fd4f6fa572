using Serilog.Core;
using TaskSwarm.Cluster.Messages;
using Xunit;

namespace TaskSwarm.Cluster.Tests;

[Trait("Category", "Long")]
public sealed class StandbyTests : IDisposable
{
    private const string EndlessFlight = """
        taskswarm: 1
        kind: formation-flight
        name: hover
        duration: 100h
        drones: { count: 20, battery: 100000Wh }
        formations: { line: { shape: line } }
        mission: { at: [0, 0, 30], legs: [{ formation: line, hold: 99h }] }
        """;

    private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-standby-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task A_node_that_joins_while_another_executes_a_stored_run_alone_stands_by()
    {
        using var stop = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        using var progress = new SemaphoreSlim(0);
        await using var first = ClusterNode.Start(new(), Shipped.Loader, Logger.None);
        var joining = new ClusterSettings { SeedNodes = [first.Seed] };
        await using var client = ClusterClient.Start(joining);
        var order = new RunOrder(
            "hover", "hover.yaml", EndlessFlight, new SortedDictionary<string, string>(),
            $"sqlite:{Path.Combine(_folder, "runs.db")}", Keep: 0, Nodes: 1, Workers: 1, Regions: 1, "", "",
            Restarts: false);
        Task<ClusterRunOutcome> run = client.RunAsync(order, _ => progress.Release(), _ => { }, stop.Token);
        async Task AwaitNodeAsync(Func<NodeStatus, bool> isAwaited)
        {
            while (!(await client.StatusAsync()).Nodes.Any(isAwaited))
            {
                await progress.WaitAsync(stop.Token);
            }
        }

        await AwaitNodeAsync(node => node.Window > 0);
        await using var late = ClusterNode.Start(joining, Shipped.Loader, Logger.None);

        await AwaitNodeAsync(node => node.StandbyFor == "hover");
        await stop.CancelAsync();
        await run;
    }
}
