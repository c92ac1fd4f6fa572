namespace TaskSwarm.Kernel.Allocation;

/// <summary>Sorts a directed graph so that each vertex follows its predecessors (Kahn, CACM 5(11), 1962).</summary>
internal static class TopologicalOrder
{
    /// <summary>Sorts topologically; among the ready vertices, the lowest number comes first.</summary>
    /// <inheritdoc cref="Of{TKey}"/>
    public static List<int> Of(int count, Func<int, IEnumerable<int>> successors) =>
        Of(count, successors, static _ => 0);

    /// <summary>Sorts topologically; among the ready vertices, the lowest key comes first, then the lowest number.
    /// </summary>
    /// <param name="count">The vertices are 0 to <c>count - 1</c>.</param>
    /// <param name="successors">Returns the successors of a vertex.</param>
    /// <param name="key">The key of a vertex.</param>
    /// <returns>The sorted vertices, without those that are on a cycle or reachable from one.</returns>
    public static List<int> Of<TKey>(int count, Func<int, IEnumerable<int>> successors, Func<int, TKey> key)
    {
        int[] inDegrees = new int[count];
        for (int vertex = 0; vertex < count; vertex++)
        {
            foreach (int successor in successors(vertex))
            {
                inDegrees[successor]++;
            }
        }

        var ready = new PriorityQueue<int, (TKey, int)>();
        for (int vertex = 0; vertex < count; vertex++)
        {
            if (inDegrees[vertex] == 0)
            {
                ready.Enqueue(vertex, (key(vertex), vertex));
            }
        }

        var order = new List<int>(count);
        while (ready.TryDequeue(out int vertex, out _))
        {
            order.Add(vertex);
            foreach (int successor in successors(vertex))
            {
                if (--inDegrees[successor] == 0)
                {
                    ready.Enqueue(successor, (key(successor), successor));
                }
            }
        }

        return order;
    }
}
