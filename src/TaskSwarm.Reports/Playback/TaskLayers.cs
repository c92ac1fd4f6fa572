using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Reports.Playback;

/// <summary>
/// Draws a graph of precedences in layers from left to right (Sugiyama, Tagawa and Toda, "Methods for visual
/// understanding of hierarchical system structures", 1981): layers by the longest path, few crossings by barycentres.
/// Edges that span several layers are drawn straight. Takes O((V + E) log V).
/// </summary>
internal sealed class TaskLayers(int count, (int Before, int After)[] edges)
{
    private const int Sweeps = 8;

    /// <summary>Width of the picture by its height.</summary>
    private const double Aspect = 1.8;

    private readonly ILookup<int, int> _before = edges.ToLookup(edge => edge.After, edge => edge.Before);
    private readonly ILookup<int, int> _after = edges.ToLookup(edge => edge.Before, edge => edge.After);
    private readonly double[] _y = new double[count];
    private readonly List<int[]> _columns = [];

    /// <summary>Places for all tasks of a graph, within a height of 1 and a width that suits a screen.</summary>
    public static IEnumerable<TaskPlace> Place(IReadOnlyList<TaskPrecedence> precedences)
    {
        int[] tasks =
        [
            .. precedences.SelectMany(p => new[] { p.Before.Number, p.After.Number }).Distinct().Order(),
        ];
        var layers = new TaskLayers(tasks.Length, [.. precedences.Select(p => (
            Array.BinarySearch(tasks, p.Before.Number), Array.BinarySearch(tasks, p.After.Number)))]);
        layers.FillColumns();
        for (int sweep = 0; sweep < Sweeps; sweep++)
        {
            layers.Sweep(sweep % 2 == 0);
        }

        return layers.Places(tasks);
    }

    /// <summary>A layer that is much higher than the picture takes several columns.</summary>
    private void FillColumns()
    {
        // Vertices on a cycle do not push their successors into later layers.
        int[] depth = new int[_y.Length];
        foreach (int vertex in TopologicalOrder.Of(depth.Length, v => [.. _after[v]]))
        {
            foreach (int after in _after[vertex])
            {
                depth[after] = Math.Max(depth[after], depth[vertex] + 1);
            }
        }

        ILookup<int, int> layers = Enumerable.Range(0, depth.Length).ToLookup(v => depth[v]);
        int highest = (int)Math.Ceiling(Math.Max(12, 1.5 * Math.Sqrt(depth.Length)));
        for (int layer = 0; layers.Contains(layer); layer++)
        {
            int[] members = [.. layers[layer]];
            int columns = (members.Length + highest - 1) / highest;
            for (int column = 0; column < columns; column++)
            {
                int[] part = [.. members.Where((_, i) => i % columns == column)];
                _columns.Add(part);
                Settle(part, new double[part.Length]);
            }
        }
    }

    private void Sweep(bool isForward)
    {
        foreach (int[] column in isForward ? _columns : Enumerable.Reverse(_columns))
        {
            double Barycentre(int v) => (isForward ? _before : _after)[v].DefaultIfEmpty(v).Average(n => _y[n]);

            column.OrderBy(Barycentre).ToArray().CopyTo(column, 0);
            Settle(column, Array.ConvertAll(column, Barycentre));
        }
    }

    /// <summary>
    /// The places nearest to the wanted ones (least squares) that keep the order and a distance of 1: an isotonic
    /// regression by pooling adjacent violators.
    /// </summary>
    private void Settle(int[] column, double[] wanted)
    {
        var pools = new Stack<(double Sum, int Count)>();
        for (int i = 0; i < column.Length; i++)
        {
            (double Sum, int Count) pool = (wanted[i] - i, 1);
            while (pools.TryPeek(out (double Sum, int Count) last) && last.Sum / last.Count > pool.Sum / pool.Count)
            {
                pools.Pop();
                pool = (pool.Sum + last.Sum, pool.Count + last.Count);
            }

            pools.Push(pool);
        }

        foreach ((int i, double mean) in pools.Reverse()
            .SelectMany(pool => Enumerable.Repeat(pool.Sum / pool.Count, pool.Count)).Index())
        {
            _y[column[i]] = mean + i;
        }
    }

    private IEnumerable<TaskPlace> Places(int[] tasks)
    {
        double low = _y.Min();
        double height = Math.Max(1, _y.Max() - low);
        double width = Math.Max(1, _columns.Count - 1);
        // The first task is at the top, where a reader begins.
        return from column in _columns.Index()
               from vertex in column.Item
               orderby vertex
               select new TaskPlace(
                   new TaskId(tasks[vertex]), new(Aspect * column.Index / width, 1 - ((_y[vertex] - low) / height), 0));
    }
}
