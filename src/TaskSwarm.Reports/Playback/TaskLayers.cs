using TaskSwarm.Kernel.Allocation;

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
    private readonly int[] _layer = new int[count];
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
        layers.FindLayers();
        layers.FillColumns();
        for (int sweep = 0; sweep < Sweeps; sweep++)
        {
            layers.Sweep(sweep % 2 == 0);
        }

        return layers.Places().Select((at, i) => new TaskPlace(new TaskId(tasks[i]), at));
    }

    /// <summary>Vertices on a cycle do not push their successors into later layers.</summary>
    private void FindLayers()
    {
        foreach (int vertex in TopologicalOrder.Of(_layer.Length, v => [.. _after[v]]))
        {
            _after[vertex].ToList().ForEach(after => _layer[after] = Math.Max(_layer[after], _layer[vertex] + 1));
        }
    }

    /// <summary>A layer that is much higher than the picture takes several columns.</summary>
    private void FillColumns()
    {
        ILookup<int, int> layers = Enumerable.Range(0, _layer.Length).ToLookup(v => _layer[v]);
        int highest = (int)Math.Ceiling(Math.Max(12, 1.5 * Math.Sqrt(_layer.Length)));
        for (int layer = 0; layers.Contains(layer); layer++)
        {
            int[] members = [.. layers[layer]];
            int columns = (members.Length + highest - 1) / highest;
            for (int column = 0; column < columns; column++)
            {
                int[] part = [.. members.Where((_, i) => i % columns == column)];
                _columns.Add(part);
                Spread(part);
            }
        }
    }

    private void Sweep(bool isForward)
    {
        for (int i = 0; i < _columns.Count; i++)
        {
            int number = isForward ? i : _columns.Count - 1 - i;
            (int Vertex, double Wanted)[] column =
            [
                .. _columns[number].Select(v => (Vertex: v, Wanted: Barycentre(v, isForward ? _before[v] : _after[v])))
                    .OrderBy(v => v.Wanted),
            ];
            _columns[number] = [.. column.Select(v => v.Vertex)];
            Settle(_columns[number], [.. column.Select(v => v.Wanted)]);
        }
    }

    private double Barycentre(int vertex, IEnumerable<int> neighbours) =>
        neighbours.DefaultIfEmpty(vertex).Average(n => _y[n]);

    private void Spread(int[] column)
    {
        for (int i = 0; i < column.Length; i++)
        {
            _y[column[i]] = i - ((column.Length - 1) / 2.0);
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

        int at = column.Length;
        foreach ((double sum, int count) in pools)
        {
            for (int i = 0; i < count; i++)
            {
                at--;
                _y[column[at]] = (sum / count) + at;
            }
        }
    }

    private Vec3[] Places()
    {
        double low = _y.Min(), height = Math.Max(1, _y.Max() - low), width = Math.Max(1, _columns.Count - 1);
        var places = new Vec3[_y.Length];
        for (int column = 0; column < _columns.Count; column++)
        {
            foreach (int vertex in _columns[column])
            {
                // The first task is at the top, where a reader begins.
                places[vertex] = new Vec3(Aspect * column / width, 1 - ((_y[vertex] - low) / height), 0);
            }
        }

        return places;
    }
}
