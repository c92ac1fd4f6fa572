using System.Net;

namespace TaskSwarm.Cluster.Members;

/// <summary>A node without <c>--host</c> can join nodes on other machines, over connections that it opens itself. They
/// cannot open any to it, and take a second such node for its restart.</summary>
internal static class LoopbackNode
{
    /// <summary>Those with a loopback address, unless all have one. Nodes are named <c>HOST:PORT</c>.</summary>
    public static string[] Among(IReadOnlyList<string> nodes) =>
        nodes.All(IsLoopback) ? [] : [.. nodes.Where(IsLoopback)];

    public static string Advice(string node) =>
        $"Other machines cannot connect to node {node} at its loopback address; restart it with --host.";

    private static bool IsLoopback(string node) =>
        IPEndPoint.TryParse(node, out IPEndPoint? end) && IPAddress.IsLoopback(end.Address);
}
