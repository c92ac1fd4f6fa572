using System.Buffers;
using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Kernel.World;

/// <summary>
/// A uniform grid over X and Y, filled by counting sort. Positions are stored by cell, and within a cell by agent
/// number, so that a query compares contiguous positions with vector instructions. Heights are compared exactly but not
/// indexed, since swarms are wide and flat. The grid is filled again, in the same memory, when bodies have moved.
/// </summary>
/// <remarks>The loops that fill it run once a window: too seldom for the runtime to optimise them by itself.</remarks>
internal sealed class SpatialGrid(WorldView world, WorldSpec spec)
{
    private const int CellsPerAgent = 4;
    private const int FewNeighbours = 96;

    private readonly bool _wrapX = spec.WrapX > 0;
    private readonly bool _wrapY = spec.WrapY > 0;

    /// <summary>The agents in the grid, ascending.</summary>
    private readonly List<int> _agents = [];
    private double _minX;
    private double _minY;
    private double _cellX;
    private double _cellY;
    private int _columns;
    private int _rows;

    /// <summary>Keys of the agents found: the agent's number in the high 32 bits, so that they sort by number, and its
    /// index in the position arrays in the low 32 bits.</summary>
    private long[] _hits = new long[FewNeighbours];
    private long[] _sorted = new long[FewNeighbours];
    private int _hitCount;
    private int[] _starts = [];
    private int[] _cellOf = [];
    private long[] _keys = [];
    private Vec3[] _velocities = [];
    private bool _isInside;
    private double[] _x = [];
    private double[] _y = [];
    private double[] _z = [];

    /// <summary>Indexes the published bodies.</summary>
    /// <param name="radius">The usual radius of queries, in metres; affects only their speed.</param>
    /// <param name="within">The area in which all queries will lie; null for everywhere.</param>
    public void Fill(double radius, Area? within)
    {
        (double minX, double maxX, double minY, double maxY) = Select(within);
        int present = _agents.Count;
        _minX = _wrapX ? 0 : minX;
        _minY = _wrapY ? 0 : minY;
        double width = _wrapX ? spec.WrapX : Math.Max(maxX - minX, radius);
        double height = _wrapY ? spec.WrapY : Math.Max(maxY - minY, radius);
        double budget = Math.Max(16, (double)CellsPerAgent * present);
        double cell = Math.Max(radius, Math.Sqrt(width * height / budget));
        _columns = Cells(width / cell, budget);
        _rows = Cells(height / cell, budget);

        // On a torus, cells must tile the period exactly, so their width and height may differ a little.
        _cellX = _wrapX ? width / _columns : cell;
        _cellY = _wrapY ? height / _rows : cell;
        Reserve(present);
        Sort();
    }

    /// <summary>Finds all agents within a radius, in the order of their numbers.</summary>
    public void Collect(Vec3 at, double radius, int except, List<Neighbour> found)
    {
        Vec3 centre = Inside(at);
        (int left, int right) = Range(centre.X - _minX, radius, _cellX, _columns, _wrapX);
        (int bottom, int top) = Range(centre.Y - _minY, radius, _cellY, _rows, _wrapY);
        _hitCount = 0;
        for (int y = bottom; y <= top; y++)
        {
            int row = Wrapped(y, _rows) * _columns;
            if (right >= _columns)
            {
                Compare(centre, radius, row, row + right - _columns);
            }

            Compare(centre, radius, row + left, row + Math.Min(right, _columns - 1));
        }

        Report(at, radius, except, SortedHits(), found);
    }

    /// <summary>Finds the positions within the radius in adjacent cells of one row.</summary>
    private void Compare(Vec3 at, double radius, int firstCell, int lastCell)
    {
        int first = _starts[firstCell];
        int end = _starts[lastCell + 1];
        int count = _hitCount;
        if (_hits.Length < count + end - first + FewNeighbours)
        {
            Array.Resize(ref _hits, 2 * (count + end - first + FewNeighbours));
        }

        // The limit is slightly too large, because positions wrapped onto the torus are rounded; an exact comparison
        // follows.
        var limit = Vector256.Create(radius * radius * (1 + 1e-9));
        var x = Vector256.Create(at.X);
        var y = Vector256.Create(at.Y);
        var z = Vector256.Create(at.Z);
        for (int i = first; i < end; i += Vector256<double>.Count)
        {
            Vector256<double> dx = Shortest(Vector256.Create(_x, i) - x, spec.WrapX);
            Vector256<double> dy = Shortest(Vector256.Create(_y, i) - y, spec.WrapY);
            Vector256<double> dz = Vector256.Create(_z, i) - z;
            uint near = Vector256.LessThanOrEqual((dx * dx) + (dy * dy) + (dz * dz), limit)
                .ExtractMostSignificantBits() & ~(~0u << Math.Min(end - i, Vector256<double>.Count));

            // Branch-free, since the processor cannot predict which agents are near.
            Span<long> keys = _keys.AsSpan(i, Vector256<double>.Count);
            Span<long> hits = _hits;
            for (int lane = 0; lane < Vector256<double>.Count; lane++)
            {
                hits[count] = keys[lane];
                count += (int)(near >> lane) & 1;
            }

            Prefetch.ReadValue(_velocities[i]);
            Prefetch.ReadValue(_velocities[i + 2]);
        }

        _hitCount = count;
    }

    /// <summary>Lengths of the shortest ways between coordinates on a torus.</summary>
    private static Vector256<double> Shortest(Vector256<double> d, double period)
    {
        if (period <= 0)
        {
            return d;
        }

        var way = Vector256.Abs(d);
        return Vector256.Min(way, Vector256.Create(period) - way);
    }

    /// <summary>The same position within the torus; bodies may be published outside.</summary>
    private Vec3 Inside(Vec3 p) => new(Inside(p.X, spec.WrapX), Inside(p.Y, spec.WrapY), p.Z);

    private static double Inside(double x, double period) =>
        period <= 0 || (x >= 0 && x < period) ? x : x - (Math.Floor(x / period) * period);

    private void Report(Vec3 at, double radius, int except, ReadOnlySpan<long> hits, List<Neighbour> found)
    {
        CollectionsMarshal.SetCount(found, hits.Length);
        Span<Neighbour> neighbours = CollectionsMarshal.AsSpan(found);
        int count = 0;
        foreach (long hit in hits)
        {
            int agent = (int)(hit >> 32);
            int place = (int)hit;
            Vec3 offset = world.Displacement(
                at, _isInside ? new Vec3(_x[place], _y[place], _z[place]) : world.Table.Bodies[agent].Position);
            if (agent != except && offset.LengthSquared <= radius * radius)
            {
                neighbours[count++] = new Neighbour(new AgentId(agent), offset, _velocities[place]);
            }
        }

        CollectionsMarshal.SetCount(found, count);
    }

    /// <returns>The bounding box of the selected agents.</returns>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private Area Select(Area? within)
    {
        Area extent = Area.None;
        _agents.Clear();
        ReadOnlySpan<Body> bodies = world.Table.Bodies;
        for (int i = 0; i < bodies.Length; i++)
        {
            if (within?.Holds(bodies[i].Position, 0) != false && world.Table.IsPresent(i))
            {
                extent = extent.With(bodies[i].Position, 0);
                _agents.Add(i);
            }
        }

        return _agents.Count == 0 ? default : extent;
    }

    private static int Cells(double wanted, double budget) => (int)Math.Clamp(Math.Floor(wanted), 1, budget);

    private static int Wrapped(int value, int period) =>
        (uint)value < (uint)period ? value : ((value % period) + period) % period;

    private static (int From, int To) Range(double at, double radius, double cell, int cells, bool wraps)
    {
        // The margin exceeds any rounding error at a cell's border: the agents found must not depend on the cell size,
        // which the first radius queried determines.
        double reach = radius + (cell * 1e-6);
        double perMetre = 1 / cell;
        double from = Math.Floor((at - reach) * perMetre);
        double to = Math.Floor((at + reach) * perMetre);
        if (!wraps)
        {
            return ((int)Math.Clamp(from, 0, cells - 1), (int)Math.Clamp(to, 0, cells - 1));
        }

        // On a small torus, a wide query would visit a cell twice.
        if (to - from >= cells)
        {
            return (0, cells - 1);
        }

        int first = Wrapped((int)from, cells);
        return (first, first + (int)(to - from));
    }

    private void Reserve(int present)
    {
        int cells = _columns * _rows;
        if (_starts.Length <= cells)
        {
            _starts = new int[cells + 1 + (cells / 8)];
        }

        Array.Clear(_starts, 0, cells + 1);

        // Add padding, since a vector that is loaded at the last position reads beyond it.
        int places = present + Vector256<double>.Count;
        if (_x.Length < places)
        {
            // Add spare capacity, since the number of agents in the area varies.
            places += places / 8;
            _keys = new long[places];
            _velocities = new Vec3[places];
            _x = new double[places];
            _y = new double[places];
            _z = new double[places];
            _cellOf = new int[places];
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Sort()
    {
        ReadOnlySpan<Body> bodies = world.Table.Bodies;
        ReadOnlySpan<int> agents = CollectionsMarshal.AsSpan(_agents);
        int cells = _columns * _rows;
        for (int i = 0; i < agents.Length; i++)
        {
            _starts[_cellOf[i] = CellOf(bodies[agents[i]].Position)]++;
        }

        for (int c = 1; c <= cells; c++)
        {
            _starts[c] += _starts[c - 1];
        }

        _isInside = true;

        // Fill each cell from its end, so that its entry in _starts ends up at the cell's first index.
        for (int i = agents.Length - 1; i >= 0; i--)
        {
            ref readonly Body body = ref bodies[agents[i]];
            int place = --_starts[_cellOf[i]];
            _keys[place] = ((long)agents[i] << 32) | (uint)place;
            Vec3 inside = Inside(body.Position);
            _isInside &= inside == body.Position;
            (_x[place], _y[place], _z[place]) = inside;
            _velocities[place] = body.Velocity;
        }
    }

    private int CellOf(Vec3 p)
    {
        double x = Math.Floor((p.X - _minX) / _cellX);
        double y = Math.Floor((p.Y - _minY) / _cellY);
        int column = _wrapX ? Wrapped((int)x, _columns) : (int)Math.Clamp(x, 0, _columns - 1);
        int row = _wrapY ? Wrapped((int)y, _rows) : (int)Math.Clamp(y, 0, _rows - 1);
        return (row * _columns) + column;
    }

    private ReadOnlySpan<long> SortedHits()
    {
        Span<long> hits = _hits.AsSpan(0, _hitCount);
        if (hits.Length > FewNeighbours)
        {
            hits.Sort();
            return hits;
        }

        // Rank sort: each hit's index is the number of smaller hits. It is branch-free, since the processor cannot
        // predict the order.
        Vector256.Create(long.MaxValue).CopyTo(_hits, hits.Length);
        foreach (long hit in hits)
        {
            var all = Vector256.Create(hit);
            int smaller = 0;
            for (int i = 0; i < hits.Length; i += Vector256<long>.Count)
            {
                smaller += BitOperations.PopCount(
                    Vector256.LessThan(Vector256.Create(_hits, i), all).ExtractMostSignificantBits());
            }

            _sorted[smaller] = hit;
        }

        return _sorted.AsSpan(0, hits.Length);
    }
}
