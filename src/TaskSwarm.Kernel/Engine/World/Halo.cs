using System.Runtime.CompilerServices;
using TaskSwarm.Kernel.Agents;

namespace TaskSwarm.Kernel.World;

/// <summary>
/// The area in which a node of a cluster knows the bodies of other nodes' agents (a ghost region). It grows to cover
/// the queries of the node's agents, until it is fixed. From then on, the node is sent only bodies that are in the area
/// or have just left it. So a body last seen outside is still outside, but its position may be stale. A query outside
/// the area makes the node fetch all bodies. Thread-safe.
/// </summary>
/// <remarks>In a world that wraps around at its edges, every node is sent all positions. If a reader implements
/// <c>OnWindow</c>, the coordinator is sent all positions, and the nodes wait for that code.</remarks>
/// <param name="isLocal">Whether an agent is this node's, so that its body is always known.</param>
/// <param name="fetch">Blocks until it has all bodies as they were when the window opened.</param>
internal sealed class Halo(Predicate<AgentId> isLocal, Func<BodyTable> fetch)
{
    private readonly Lock _lock = new();
    private readonly Lazy<BodyTable> _whole = new(fetch);
    private volatile StrongBox<Area> _area = new(Area.None);
    private bool _isFixed;

    /// <summary>Whether an agent has looked beyond the area. The halo must then be replaced after the window.</summary>
    public bool IsExceeded => _whole.IsValueCreated;

    public BodyTable Whole => _whole.Value;

    /// <summary>Stops the area from growing, after adding a margin, given as a fraction of its shorter side. Call it
    /// only while no agent reacts.</summary>
    public Area Fix(double margin)
    {
        _area = new(_area.Value.Widened(margin));
        _isFixed = true;
        return _area.Value;
    }

    public bool Knows(AgentId agent, Vec3 lastSeen) => isLocal(agent) || Covers(lastSeen, 0);

    public bool Covers(Vec3 at, double radius)
    {
        // Enlarge the radius slightly, so that rounding cannot hide a body on the border.
        radius *= 1 + 1e-6;
        if (_area.Value.Holds(at, radius))
        {
            return true;
        }

        lock (_lock)
        {
            if (!_isFixed)
            {
                _area = new(_area.Value.With(at, radius));
            }

            return !_isFixed;
        }
    }
}

/// <summary>An axis-aligned rectangle in X and Y, including its border, in metres.</summary>
internal readonly record struct Area(double Left, double Right, double Bottom, double Top)
{
    public static Area None => new(double.MaxValue, double.MinValue, double.MaxValue, double.MinValue);

    public double Width => Right - Left;

    public double Height => Top - Bottom;

    public bool Holds(Vec3 at, double radius) =>
        at.X - radius >= Left && at.X + radius <= Right && at.Y - radius >= Bottom && at.Y + radius <= Top;

    /// <summary>The area with a margin on all sides, given as a fraction of its shorter side.</summary>
    public Area Widened(double margin)
    {
        double by = margin * Math.Max(0, Math.Min(Width, Height));
        return new Area(Left - by, Right + by, Bottom - by, Top + by);
    }

    public Area With(Vec3 at, double radius) => new(
        Math.Min(Left, at.X - radius), Math.Max(Right, at.X + radius),
        Math.Min(Bottom, at.Y - radius), Math.Max(Top, at.Y + radius));
}
