using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Reports.Export.Trajectories;

/// <summary>The state of an agent and its light, 0xRRGGBB, at a time since the start of the export.</summary>
internal readonly record struct TrajectoryPoint(long Millis, Body Body, int Rgb)
{
    public double Seconds => Millis / 1000.0;
}

/// <summary>The recorded motion and lights of one agent, which can be read at any instant.</summary>
internal sealed class FlightPath(string name)
{
    /// <summary>So many usual steps without a sample are a gap, over which velocities say nothing.</summary>
    private const double Gap = 2.5;

    private readonly List<double> _times = [];
    private readonly List<Body> _bodies = [];
    private readonly List<double> _lightTimes = [];
    private readonly List<int> _lights = [];

    public string Name => name;

    public FlightMilestones Milestones { get; } = new();

    /// <summary>The commands for its autopilot, in their order.</summary>
    public List<AutopilotCommand> Commands { get; } = [];

    /// <summary>The places at which its autopilot may land instead of at home, m.</summary>
    public IReadOnlyList<Vec3> RallyPoints { get; set; } = [];

    /// <summary>The polygons of a geofence that only its own plans have.</summary>
    public IReadOnlyList<SceneArea> OwnFence { get; set; } = [];

    public bool IsEmpty => _times.Count == 0;

    public bool HasLights => _lights.Exists(rgb => rgb != 0);

    /// <summary>Time of the last sample, s.</summary>
    public double End => _times[^1];

    /// <summary>The usual time between samples, their median, s; 1 if there is only one.</summary>
    public double Step => field > 0 ? field : field = _times.Zip(_times.Skip(1), (from, to) => to - from).Order()
        .ElementAtOrDefault((_times.Count - 1) / 2) is > 0 and var median ? median : 1;

    /// <summary>Adds the next sample; one at the time of the last replaces that.</summary>
    public void Add(double seconds, Body body)
    {
        if (_times is [.., var last] && last == seconds)
        {
            _bodies[^1] = body;
            return;
        }

        _times.Add(seconds);
        _bodies.Add(body);
    }

    public void AddLight(double seconds, int rgb)
    {
        _lightTimes.Add(seconds);
        _lights.Add(rgb & 0xFFFFFF);
    }

    /// <summary>The light at a time, 0xRRGGBB.</summary>
    public int LightAt(double seconds) => LastUpTo(_lightTimes, seconds) is >= 0 and var i ? _lights[i] : 0;

    /// <summary>The state at a time, by cubic Hermite interpolation of positions and velocities. Before the first
    /// sample and after the last the agent rests.</summary>
    public Body At(double seconds)
    {
        int i = LastUpTo(_times, seconds);
        if (i >= 0 && seconds - _times[i] < 1e-7)
        {
            return _bodies[i];
        }

        if (i < 0 || i == _times.Count - 1)
        {
            return Body.At(_bodies[Math.Max(i, 0)].Position);
        }

        Body from = _bodies[i];
        Body to = _bodies[i + 1];
        double span = _times[i + 1] - _times[i];
        double t = seconds - _times[i];
        if (span > Gap * Step)
        {
            Vec3 mean = (to.Position - from.Position) / span;
            return new Body(from.Position + (mean * t), mean);
        }

        (Vec3 square, Vec3 cube) = Hermite(from, to, span);
        Vec3 at = from.Position + ((from.Velocity + ((square + (cube * t)) * t)) * t);

        // The ground stops a landing at once, which a cubic would follow below it.
        return new Body(
            at with { Z = Math.Max(at.Z, Math.Min(0, Math.Min(from.Position.Z, to.Position.Z))) },
            from.Velocity + (((square * 2) + (cube * (3 * t))) * t));
    }

    /// <summary>The coefficients of t^2 and t^3 of the cubic that leads from one state to another in a time, s.
    /// </summary>
    public static (Vec3 Square, Vec3 Cube) Hermite(Body from, Body to, double span)
    {
        Vec3 mean = (to.Position - from.Position) / span;
        return (
            ((mean * 3) - (from.Velocity * 2) - to.Velocity) / span,
            (from.Velocity + to.Velocity - (mean * 2)) / (span * span));
    }

    /// <summary>Index of the last time up to one, which may be off by rounding; -1 if there is none.</summary>
    private static int LastUpTo(List<double> times, double seconds) =>
        times.BinarySearch(seconds + 1e-8) is var found && found >= 0 ? found : ~found - 1;
}
