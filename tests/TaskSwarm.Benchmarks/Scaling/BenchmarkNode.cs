using Serilog.Core;
using TaskSwarm.Cluster;

namespace TaskSwarm.Benchmarks.Scaling;

/// <summary>A node process of a benchmark.</summary>
internal static class BenchmarkNode
{
    public const string Name = "cluster-node";

    /// <summary>With very many agents on a busy machine, a process may send no heartbeat for long.</summary>
    public const string Configuration = "akka.cluster.failure-detector.acceptable-heartbeat-pause = 120s";

    /// <summary>Serves as a node until its client disconnects.</summary>
    /// <param name="seed">A member of the cluster.</param>
    public static async Task<int> ServeAsync(string seed)
    {
        await using var node = ClusterNode.Start(
            new ClusterSettings { SeedNodes = [seed], EndsWithClients = true, Configuration = Configuration },
            order => Work.Parse(order.Document).Build(), Shipped.Loader, Logger.None);
        await node.Ended;
        return 0;
    }
}
