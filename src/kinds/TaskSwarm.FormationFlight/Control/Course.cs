using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Control;

/// <summary>The formation's reference frame: a moving origin and a level heading.</summary>
/// <param name="Origin">Position of the frame's origin, m.</param>
/// <param name="Velocity">Velocity of the origin, m/s.</param>
/// <param name="Heading">Level unit vector ahead.</param>
/// <param name="TurnRate">Turn rate of the heading, rad/s, positive to the left.</param>
internal readonly record struct Reference(Vec3 Origin, Vec3 Velocity, Vec3 Heading, double TurnRate)
{
    /// <summary>Position of a slot with <paramref name="offset"/>, m.</summary>
    public Vec3 Place(Vec3 offset) => Origin + VectorMath.Turn(offset, Heading);

    /// <summary>Velocity of a slot with <paramref name="offset"/>, rotation included, m/s.</summary>
    public Vec3 VelocityAt(Vec3 offset)
    {
        Vec3 arm = VectorMath.Turn(offset, Heading);
        return Velocity + new Vec3(-arm.Y * TurnRate, arm.X * TurnRate, 0);
    }
}

/// <summary>A trapezoidal speed profile: constant acceleration to a peak speed, cruise, constant braking.</summary>
/// <param name="Length">Distance, m.</param>
/// <param name="Entry">Speed at the start, m/s.</param>
/// <param name="Peak">Highest speed, m/s; above 0 unless the length is 0.</param>
/// <param name="Exit">Speed at the end, m/s.</param>
/// <param name="Acceleration">Of both ramps, m/s^2.</param>
internal readonly record struct SpeedProfile(double Length, double Entry, double Peak, double Exit, double Acceleration)
{
    /// <summary>Duration, s.</summary>
    public double Seconds => Length <= 0 ? 0 : (Length + LostFrom(Entry) + LostFrom(Exit)) / Peak;

    /// <summary>The fastest profile that does not exceed <paramref name="cruise"/> (m/s). The length must suffice to
    /// change from the entry speed to the exit speed.</summary>
    public static SpeedProfile Of(double length, double cruise, double acceleration, double entry = 0, double exit = 0)
    {
        double reachable = Math.Sqrt((acceleration * length) + (((entry * entry) + (exit * exit)) / 2));
        return new SpeedProfile(length, entry, Math.Min(cruise, reachable), exit, acceleration);
    }

    /// <summary>Distance (m) and speed (m/s) after some seconds; at rest before the start and after the end.</summary>
    public (double Distance, double Speed) At(double seconds)
    {
        double left = Seconds - seconds;
        if (seconds < 0 || left <= 0)
        {
            return (seconds < 0 ? 0 : Length, 0);
        }

        double rising = Entry + (Acceleration * seconds);
        double falling = Exit + (Acceleration * left);
        if (rising < Peak)
        {
            return ((Entry + rising) / 2 * seconds, rising);
        }

        if (falling < Peak)
        {
            return (Length - ((Exit + falling) / 2 * left), falling);
        }

        return ((Peak * seconds) - LostFrom(Entry), Peak);
    }

    /// <summary>By how much the ramp between a speed and the peak falls short of flying at the peak, m.</summary>
    private double LostFrom(double speed) => (Peak - speed) * (Peak - speed) / (2 * Acceleration);
}

/// <summary>
/// The motion of the formation's frame on a leg, as a function of the time since its departure. The origin stays on the
/// straight lines between the waypoints, and slows down for a corner until the jump of its velocity there is small. The
/// heading turns towards the direction of flight no faster than the outermost drone can follow.
/// </summary>
/// <remarks>Computed once, so the control period has no influence on it, and a drone that knows the departure knows the
/// frame exactly.</remarks>
[Immutable]
internal sealed class Course
{
    /// <summary>Largest change of velocity at a corner, m/s.</summary>
    private const double CornerJump = 0.5;
    private const double FastestTurn = 0.25;
    private const double TurnGain = 0.7;

    /// <summary>Speed that a turn may add at the outermost slot, m/s.</summary>
    private const double SweepSpeed = 2;
    private const double TurnStepSeconds = 0.1;
    private const double MaxTurnSteps = 200_000;
    private const double Settled = 1e-4;

    private readonly Reference _start;
    private readonly List<Line> _lines = [];
    private readonly List<Turning> _turns = [new(0, 0, 0)];

    /// <summary>Plans a course.</summary>
    /// <param name="start">The frame at rest before the departure.</param>
    /// <param name="steps">Points that the origin passes.</param>
    /// <param name="acceleration">That turning may add at the outermost slot, m/s^2 (> 0).</param>
    /// <param name="reach">Distance of the outermost slot from the origin, m; null for a fixed heading.</param>
    public Course(Reference start, IReadOnlyList<Step> steps, double acceleration, double? reach)
    {
        _start = start;
        PlanLines(steps);
        if (reach is double metres)
        {
            PlanTurns(Math.Max(1, metres), acceleration);
        }

        End = At(Seconds) with { Velocity = Vec3.Zero, TurnRate = 0 };
    }

    /// <summary>Time from the departure until the frame is at rest, s.</summary>
    public double Seconds { get; private set; }

    /// <summary>The frame at rest after the leg.</summary>
    public Reference End { get; }

    /// <summary>The straight parts: time of their start in seconds, direction and speeds.</summary>
    public IReadOnlyList<Line> Lines => _lines;

    /// <summary>The frame some seconds after the departure; at its start for a negative time.</summary>
    public Reference At(double seconds)
    {
        if (seconds <= 0 || _lines.Count == 0)
        {
            return _start;
        }

        Line line = _lines[Sorted.LastUpTo(_lines, seconds, static l => l.Begins)];
        (double distance, double speed) = line.Profile.At(seconds - line.Begins);
        int at = Sorted.LastUpTo(_turns, seconds, static t => t.At);
        Turning from = _turns[at];
        Turning to = _turns[Math.Min(at + 1, _turns.Count - 1)];
        double since = seconds - from.At;
        double rate = to.At > from.At ? from.Rate + ((to.Rate - from.Rate) * since / (to.At - from.At)) : 0;
        double angle = from.Angle + ((from.Rate + rate) / 2 * since);
        return new Reference(line.From + (line.Direction * distance), line.Direction * speed, HeadingAt(angle), rate);
    }

    private Vec3 HeadingAt(double angle) =>
        angle == 0 ? _start.Heading
            : VectorMath.Turn(new Vec3(StableMath.Cos(angle), StableMath.Sin(angle), 0), _start.Heading);

    private void PlanLines(IReadOnlyList<Step> steps)
    {
        const double Shortest = 1e-3;
        var ways = new List<(Vec3 From, Vec3 Direction, double Length, double Cruise, double Acceleration)>();
        Vec3 at = _start.Origin;
        foreach ((Vec3 to, double speed, double acceleration) in steps.Where(s => s.To.DistanceTo(at) >= Shortest))
        {
            ways.Add((at, (to - at).Normalized(), to.DistanceTo(at), speed, acceleration));
            at = to;
        }

        double Reachable(double speed, int i) =>
            Math.Sqrt((speed * speed) + (2 * ways[i].Acceleration * ways[i].Length));
        double[] entries = new double[ways.Count + 1];
        for (int i = ways.Count - 1; i > 0; i--)
        {
            double corner = CornerJump / (ways[i].Direction - ways[i - 1].Direction).Length;
            entries[i] = Math.Min(
                Math.Min(corner, Reachable(entries[i + 1], i)),
                Math.Min(ways[i].Cruise, ways[i - 1].Cruise));
        }

        for (int i = 0; i < ways.Count; i++)
        {
            (Vec3 from, Vec3 direction, double length, double cruise, double acceleration) = ways[i];
            entries[i + 1] = Math.Min(entries[i + 1], Reachable(entries[i], i));
            var profile = SpeedProfile.Of(length, cruise, acceleration, entries[i], entries[i + 1]);
            _lines.Add(new Line(Seconds, from, direction, profile));
            Seconds += profile.Seconds;
        }
    }

    private void PlanTurns(double reach, double acceleration)
    {
        double step = Math.Max(TurnStepSeconds, Seconds / MaxTurnSteps);
        double limit = Math.Min(FastestTurn, SweepSpeed / reach);
        double change = Math.Max(acceleration / reach * step, limit / MaxTurnSteps);
        double gain = Math.Min(TurnGain, 0.5 / step);
        Turning now = _turns[0];
        while (now.At < Seconds || now.Rate != 0)
        {
            int line = Sorted.LastUpTo(_lines, now.At, static l => l.Begins);
            double error = now.At < Seconds ? AngleTo(_lines[line].Direction, now.Angle) : 0;
            double wanted = Math.Abs(error) < Settled ? 0 : Math.Clamp(error * gain, -limit, limit);
            double rate = Math.Clamp(wanted, now.Rate - change, now.Rate + change);
            double next = line + 1 < _lines.Count ? _lines[line + 1].Begins : Seconds;
            now = rate == 0 && now.Rate == 0
                ? now with { At = next }
                : new Turning(now.At + step, now.Angle + ((now.Rate + rate) / 2 * step), rate);
            _turns.Add(now);
        }

        Seconds = now.At;
    }

    /// <summary>From the heading to a direction of flight, rad; 0 if that is nearly vertical.</summary>
    private double AngleTo(Vec3 direction, double angle)
    {
        Vec3 seen = VectorMath.Horizontal(VectorMath.TurnBack(direction, HeadingAt(angle)));
        return seen.Length < 0.1 ? 0 : StableMath.Atan2(seen.Y + 0.0, seen.X);
    }

    /// <summary>A point, m, with the cruise speed, m/s, and the acceleration, m/s^2, on the way to it.</summary>
    internal readonly record struct Step(Vec3 To, double Speed, double Acceleration);

    internal readonly record struct Line(double Begins, Vec3 From, Vec3 Direction, SpeedProfile Profile);

    /// <summary>Angle from the first heading and its rate at an instant; the rate is linear in between.</summary>
    private readonly record struct Turning(double At, double Angle, double Rate);
}
