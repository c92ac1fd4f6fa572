using System.ComponentModel;

namespace TaskSwarm.Kernel.World;

/// <summary>
/// A k-d tree (Bentley 1975) that finds which of a fixed set of points are near a place, searching the nearest box
/// first. Points are identified by their index in the list, and can be hidden from searches. The results do not depend
/// on the shape of the tree.
/// </summary>
/// <remarks>Built in O(n log² n); a search for k points takes O(k log n), however the points lie. Threads may share a
/// tree whose points are not hidden or shown any more. An agent keeps one in a transient field.</remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class PointTree
{
    /// <summary>The tree, stored implicitly: the root of each range of the array is its middle element, and the two
    /// halves are the subtrees.</summary>
    private readonly Node[] _nodes;
    private readonly int[] _nodeOf;

    /// <summary>A tree in which all points are shown.</summary>
    /// <param name="points">Finite positions; they may coincide.</param>
    public PointTree(IEnumerable<Vec3> points)
    {
        _nodes = [.. points.Select(static (at, index) => new Node { At = at, Index = index, IsShown = true })];
        _nodeOf = new int[_nodes.Length];
        Build(new Subtree(0, _nodes.Length), new double[_nodes.Length]);
    }

    /// <summary>Hides a point from searches or shows it again, in O(log n).</summary>
    /// <exception cref="IndexOutOfRangeException">There is no such point.</exception>
    public void SetShown(int point, bool isShown)
    {
        int node = _nodeOf[point];
        if (_nodes[node].IsShown == isShown)
        {
            return;
        }

        _nodes[node].IsShown = isShown;
        for (var tree = new Subtree(0, _nodes.Length); ; tree = node < tree.Root ? tree.Left : tree.Right)
        {
            _nodes[tree.Root].Shown += isShown ? 1 : -1;
            if (tree.Root == node)
            {
                return;
            }
        }
    }

    /// <summary>Enumerates the points that are shown, lazily, by ascending distance and then by index. During the
    /// enumeration, only points that it has already returned may be hidden.</summary>
    public IEnumerable<(int Point, double Distance)> Nearest(Vec3 place)
    {
        // The queue holds subtrees and single points; a point is queued as an empty subtree.
        var open = new PriorityQueue<Subtree, (double Distance, int Index)>();
        Open(new Subtree(0, _nodes.Length));
        while (open.TryDequeue(out Subtree tree, out (double Distance, int Index) rank))
        {
            if (tree.IsEmpty)
            {
                yield return (rank.Index, rank.Distance);
                continue;
            }

            if (_nodes[tree.Root].IsShown)
            {
                open.Enqueue(default, (place.DistanceTo(_nodes[tree.Root].At), _nodes[tree.Root].Index));
            }

            Open(tree.Left);
            Open(tree.Right);
        }

        void Open(Subtree tree)
        {
            if (HasShown(tree))
            {
                ref Node root = ref _nodes[tree.Root];
                open.Enqueue(tree, (Math.Sqrt(root.SquaredDistanceOfBox(place)), root.LowestIndex));
            }
        }
    }

    /// <summary>Finds the points that are shown and at most a distance away, by ascending index.</summary>
    /// <param name="place">The centre.</param>
    /// <param name="radius">In the unit of the points; not negative.</param>
    /// <param name="found">Cleared, then filled.</param>
    public void Within(Vec3 place, double radius, List<int> found)
    {
        ArgumentNullException.ThrowIfNull(found);
        found.Clear();
        Collect(new Subtree(0, _nodes.Length), place, radius, found);
        found.Sort();
    }

    private bool HasShown(Subtree tree) => !tree.IsEmpty && _nodes[tree.Root].Shown > 0;

    private void Collect(Subtree tree, Vec3 place, double radius, List<int> found)
    {
        if (!HasShown(tree) || Math.Sqrt(_nodes[tree.Root].SquaredDistanceOfBox(place)) > radius)
        {
            return;
        }

        if (_nodes[tree.Root].IsShown && place.DistanceTo(_nodes[tree.Root].At) <= radius)
        {
            found.Add(_nodes[tree.Root].Index);
        }

        Collect(tree.Left, place, radius, found);
        Collect(tree.Right, place, radius, found);
    }

    private void Build(Subtree tree, double[] keys)
    {
        if (tree.IsEmpty)
        {
            return;
        }

        Span<Node> nodes = _nodes.AsSpan(tree.From..tree.To);
        Vec3 low = nodes[0].At;
        Vec3 high = nodes[0].At;
        int lowest = int.MaxValue;
        foreach (ref Node node in nodes)
        {
            low = new Vec3(Math.Min(low.X, node.At.X), Math.Min(low.Y, node.At.Y), Math.Min(low.Z, node.At.Z));
            high = new Vec3(Math.Max(high.X, node.At.X), Math.Max(high.Y, node.At.Y), Math.Max(high.Z, node.At.Z));
            lowest = Math.Min(lowest, node.Index);
        }

        // Points that coincide are divided by index, the order in which they are found.
        Vec3 size = high - low;
        for (int i = 0; i < nodes.Length; i++)
        {
            if (low == high)
            {
                keys[i] = nodes[i].Index;
            }
            else if (size.X >= size.Y && size.X >= size.Z)
            {
                keys[i] = nodes[i].At.X;
            }
            else if (size.Y >= size.Z)
            {
                keys[i] = nodes[i].At.Y;
            }
            else
            {
                keys[i] = nodes[i].At.Z;
            }
        }

        keys.AsSpan(0, nodes.Length).Sort(nodes);
        ref Node root = ref _nodes[tree.Root];
        root.Low = low;
        root.High = high;
        root.LowestIndex = lowest;
        root.Shown = nodes.Length;
        _nodeOf[root.Index] = tree.Root;
        Build(tree.Left, keys);
        Build(tree.Right, keys);
    }

    private readonly record struct Subtree(int From, int To)
    {
        public bool IsEmpty => From == To;

        public int Root => From + ((To - From) / 2);

        public Subtree Left => new(From, Root);

        public Subtree Right => new(Root + 1, To);
    }

    /// <summary>
    /// A point, with the bounding box, the lowest index and the number of shown points of its subtree.
    /// </summary>
    private record struct Node(Vec3 At, int Index, bool IsShown, Vec3 Low, Vec3 High, int LowestIndex, int Shown)
    {
        public readonly double SquaredDistanceOfBox(Vec3 place) => (place - new Vec3(
            Math.Clamp(place.X, Low.X, High.X), Math.Clamp(place.Y, Low.Y, High.Y), Math.Clamp(place.Z, Low.Z, High.Z)))
            .LengthSquared;
    }
}
