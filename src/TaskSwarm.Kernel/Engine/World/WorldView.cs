using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.World;

/// <summary>
/// The world snapshot published at the start of the window. Agents read it concurrently; only the kernel writes it,
/// between windows.
/// </summary>
public sealed class WorldView
{
    private readonly WorldSpec _spec;
    private readonly SpatialGrid _grid;
    private readonly QueryAreaTracker _view = new();
    private int _indexed = -1;
    private WorldView? _whole;

    /// <summary>An empty world.</summary>
    public WorldView(WorldSpec spec)
        : this(spec, new BodyTable())
    {
    }

    private WorldView(WorldSpec spec, BodyTable table)
    {
        _spec = spec;
        Table = table;
        _grid = new SpatialGrid(this, spec);
    }

    /// <summary>The published state, which the views of all regions share.</summary>
    internal BodyTable Table { get; }

    /// <summary>Number of agents in the directory; numbers below it are valid.</summary>
    public int Count => Table.Count;

    /// <summary>Whether an agent has a position.</summary>
    public bool HasBody(AgentId agent) => Table.IsPresent(agent.Index);

    /// <summary>An agent's body; the origin at rest if it has none.</summary>
    public Body BodyOf(AgentId agent)
    {
        if (!HasBody(agent))
        {
            return default;
        }

        if (Table.Halo?.Knows(agent, Table.Bodies[agent.Index].Position) == false)
        {
            return Table.Halo.Whole.Bodies[agent.Index];
        }

        return Table.Bodies[agent.Index];
    }

    /// <summary>Whether an agent has left the run for good, as FIPA's agent management system (SC00023) would answer.
    /// An agent in repair has not left.</summary>
    public bool HasLeft(AgentId agent) => Table.HasLeft(agent.Index);

    /// <summary>When an agent crashed that has not restarted yet; <see cref="SimTime.Never"/> if it is up or has left.
    /// Its body stays as last published, unless it is an <see cref="IMovesWhileDown"/>. Protocols
    /// should learn of failures by heartbeats instead.</summary>
    public SimTime DownSince(AgentId agent) => Table.DownSince(agent.Index);

    /// <summary>The agent on whose machine another runs: itself, unless its role has been taken over.</summary>
    public AgentId MachineOf(AgentId agent) => Table.HolderOf(agent);

    /// <summary>The vector from one point to another; on a torus the shortest one.</summary>
    public Vec3 Displacement(Vec3 from, Vec3 to)
    {
        Vec3 d = to - from;
        return new Vec3(Wrap(d.X, _spec.WrapX), Wrap(d.Y, _spec.WrapY), d.Z);
    }

    /// <summary>Finds all agents within a radius, in the order of their numbers.</summary>
    /// <param name="at">The centre.</param>
    /// <param name="radius">Metres, positive.</param>
    /// <param name="except">The agent to exclude, usually the sensing one.</param>
    /// <param name="found">Cleared, then filled.</param>
    public void Neighbours(Vec3 at, double radius, AgentId except, List<Neighbour> found)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(radius);
        if (Table.Halo?.Covers(at, radius) == false)
        {
            if (_whole?.Table != Table.Halo.Whole)
            {
                _whole = new WorldView(_spec, Table.Halo.Whole);
            }

            _whole.Neighbours(at, radius, except, found);
            return;
        }

        bool isCovered = _view.Look(at, radius);
        if (_indexed != Table.Version || !isCovered)
        {
            // Results depend on the published bodies alone and are sorted by number, so neither the cell size nor the
            // area matters.
            _grid.Fill(radius, _view.Choose(at, radius, isCovered && _spec is { WrapX: <= 0, WrapY: <= 0 }));
            _indexed = Table.Version;
            Table.IsSensed = true;
        }

        _grid.Collect(at, radius, except.Index, found);
    }

    /// <summary>A view of the same bodies with its own spatial index, for one region. The region then neither waits for
    /// other regions, nor reads an index that another processor has just written.</summary>
    internal WorldView ForRegion() => new(_spec, Table);

    /// <summary>A view of all bodies, for a one-off read that should not enlarge the halo.</summary>
    internal WorldView Everywhere() => Table.Halo is Halo halo ? new WorldView(_spec, halo.Whole) : this;

    internal void Resize(int count) => Table.Count = count;

    internal void Publish(int index, in Body body) => Table.Publish(index, body);

    private static double Wrap(double d, double period)
    {
        if (period <= 0)
        {
            return d;
        }

        double half = period / 2;
        if (Math.Abs(d) > period + half)
        {
            return Math.IEEERemainder(d, period);
        }

        if (d > half)
        {
            d = d - period;
        }

        return d < -half ? d + period : d;
    }
}

/// <summary>The shape of space.</summary>
public sealed record WorldSpec
{
    /// <summary>Space without bounds.</summary>
    public static readonly WorldSpec Unbounded = new();

    /// <summary>Width in metres of a torus in X; 0: X does not wrap.</summary>
    public double WrapX { get; init; }

    /// <summary>Height in metres of a torus in Y; 0: Y does not wrap.</summary>
    public double WrapY { get; init; }
}

/// <summary>An agent found nearby.</summary>
/// <param name="Id">The agent.</param>
/// <param name="Offset">From the sensing point to it, in metres (the shortest way round on a torus).</param>
/// <param name="Velocity">Its velocity in metres per second.</param>
public readonly record struct Neighbour(AgentId Id, Vec3 Offset, Vec3 Velocity);
