using TaskSwarm.Kernel.World;

namespace TaskSwarm.Reports.Playback;

/// <summary>Places the agents of a tree of links in rings around its root, each in the middle of those behind
/// it.</summary>
internal static class TreeLayout
{
    /// <summary>The places; null if the links do not form one tree.</summary>
    public static Dictionary<int, Vec3>? Place(int agents, ILookup<int, int> neighbours)
    {
        if (agents < 3 || neighbours.Count < agents || neighbours.Sum(n => n.Count()) != 2 * (agents - 1))
        {
            return null;
        }

        // The server of servers has the neighbours with the most links.
        int root = neighbours.MaxBy(n => (n.Sum(next => neighbours[next].Count()), -n.Key))!.Key;
        List<(int Agent, int Parent, int Depth)> order = [.. SceneLayout.Walk([root], neighbours)];
        if (order.Count < agents)
        {
            return null;
        }

        int leaves = neighbours.Count(n => n.Key != root && n.Count() == 1);
        int leaf = leaves;
        int deepest = order.Max(step => step.Depth);
        var turns = new Dictionary<int, (double Sum, int Count)>();
        var places = new Dictionary<int, Vec3>(agents);
        foreach ((int agent, int parent, int depth) in Enumerable.Reverse(order))
        {
            if (!turns.TryGetValue(agent, out (double Sum, int Count) behind))
            {
                behind = ((double)--leaf / leaves, 1);
            }

            double turn = behind.Sum / behind.Count;
            (double sum, int count) = turns.GetValueOrDefault(parent);
            turns[parent] = (sum + turn, count + 1);
            (double sine, double cosine) = Math.SinCos(2 * Math.PI * turn);
            places.Add(agent, new Vec3(sine, cosine, 0) * ((double)depth / deepest));
        }

        return places;
    }
}
