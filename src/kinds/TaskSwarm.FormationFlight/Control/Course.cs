using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Control;

/// <summary>
/// The motion of the formation's frame on a leg, as a function of the time since its departure. The origin stays on the
/// straight lines between the waypoints, and the formation faces along them. At a corner it waits until it has turned;
/// at a slight one it only slows down, until the jump of its velocity is small.
/// </summary>
/// <remarks>Computed once, so the control period has no influence on it, and a drone that knows the departure knows the
/// frame exactly.</remarks>
[Immutable]
internal sealed class Course
{
    /// <summary>Largest change of velocity at a corner, m/s.</summary>
    private const double CornerJump = 0.5;

    /// <summary>A unit vector with a shorter level part is vertical, and gives no heading.</summary>
    private const double Steep = 0.1;

    /// <summary>Shorter lines, m, and smaller turns, rad, are rounding errors.</summary>
    private const double Shortest = 1e-3, Straight = 1e-6;

    private readonly Reference _start;
    private readonly List<Line> _lines = [];
    private readonly List<TimedTurn> _turns = [];

    /// <summary>Plans a course.</summary>
    /// <param name="start">The frame at rest before the departure.</param>
    /// <param name="steps">Points that the origin passes.</param>
    /// <param name="turns">How the formation turns; null for a fixed heading.</param>
    public Course(Reference start, IReadOnlyList<Step> steps, TurnPlanner? turns)
    {
        _start = start;
        List<Way> ways = WaysOf(steps, turns, out Vec3 heading);
        TimeTurns(TimeLines(ways, turns?.Reach ?? 0));
        Swap = ways.Exists(way => way.Turn is { Swaps: true }) ? turns!.Swap : default;
        End = At(Seconds) with { Velocity = Vec3.Zero, TurnRate = 0, SwapRate = 0 };
        Goal = new Reference(End.Origin, Vec3.Zero, heading, 0);
    }

    /// <summary>Time from the departure until the frame is at rest, s.</summary>
    public double Seconds { get; private set; }

    /// <summary>The frame at rest after the leg.</summary>
    public Reference End { get; }

    /// <summary>The same as the next leg finds it: facing along the last line, whether sides were swapped or not.
    /// </summary>
    public Reference Goal { get; }

    /// <summary>How the formation swaps sides; nothing moves in it if it never does.</summary>
    public SideSwap Swap { get; }

    /// <summary>The straight parts: time of their start in seconds, direction and speeds.</summary>
    public IReadOnlyList<Line> Lines => _lines;

    /// <summary>The heading of a formation that flies in a direction; null if that is nearly vertical.</summary>
    public static Vec3? HeadingFor(Vec3 way) =>
        VectorMath.Horizontal(way) is var level && level.Length >= Math.Max(Shortest, Steep * way.Length)
            ? level.Normalized()
            : null;

    /// <summary>The frame some seconds after the departure; at its start for a negative time.</summary>
    public Reference At(double seconds)
    {
        if (seconds <= 0 || _lines.Count == 0)
        {
            return _start;
        }

        Line line = _lines[Sorted.LastUpTo(_lines, seconds, static l => l.Begins)];
        (double distance, double speed) = line.Profile.At(seconds - line.Begins);
        var frame = new Reference(line.From + (line.Direction * distance), line.Direction * speed, _start.Heading, 0);
        return _turns.Count > 0 && seconds >= _turns[0].Begins ? Turned(frame, seconds) : frame;
    }

    /// <summary>Turns in flight can overlap, so those under way are taken off the sum of all that have begun.</summary>
    private Reference Turned(Reference frame, double seconds)
    {
        int last = Sorted.LastUpTo(_turns, seconds, static turn => turn.Begins);
        double angle = _turns[last].AngleAfter;
        double swapped = _turns[last].SwappedAfter;
        double turnRate = 0;
        double swapRate = 0;
        for (int i = last; i >= 0 && _turns[i].AllEnd > seconds; i--)
        {
            TimedTurn timed = _turns[i];
            (double share, double rate) = timed.Turn.At(seconds - timed.Begins);
            angle -= timed.Turn.Angle * (1 - share);
            turnRate += timed.Turn.Angle * rate;
            swapped -= timed.SwapChange * (1 - share);
            swapRate += timed.SwapChange * rate;
        }

        return frame with
        {
            Heading = VectorMath.Turn(new Vec3(StableMath.Cos(angle), StableMath.Sin(angle), 0), _start.Heading),
            TurnRate = turnRate,
            Swap = Swap,
            Swapped = swapped,
            SwapRate = swapRate,
        };
    }

    private List<Way> WaysOf(IReadOnlyList<Step> steps, TurnPlanner? turns, out Vec3 heading)
    {
        List<Way> ways = [];
        Vec3 at = _start.Origin;
        heading = _start.Heading;
        foreach (Step step in steps)
        {
            if (step.To.DistanceTo(at) < Shortest)
            {
                continue;
            }

            CornerTurn? turn = null;
            if (turns is not null && HeadingFor(step.To - at) is Vec3 ahead)
            {
                Vec3 seen = VectorMath.TurnBack(ahead, heading);
                double angle = StableMath.Atan2(seen.Y + 0.0, seen.X);
                turn = Math.Abs(angle) < Straight ? null : turns.For(angle);
                heading = ahead;
            }

            ways.Add(new Way(at, (step.To - at).Normalized(), step.To.DistanceTo(at), step, turn));
            at = step.To;
        }

        return ways;
    }

    /// <summary>The highest speed at the corner between two ways, m/s.</summary>
    private static double CornerSpeed(Way before, Way after, double reach)
    {
        if (after.Turn is { IsOnTheSpot: true })
        {
            return 0;
        }

        // Many slight corners make a curve, in which the outer slots have to fly faster.
        double sweep = Math.Abs(after.Turn?.Angle ?? 0) * reach;
        double inCurve = TurnPlanner.PassingSpeed * Math.Min(before.Length, after.Length) / sweep;
        double smooth = CornerJump / (after.Direction - before.Direction).Length;
        return Math.Min(Math.Min(inCurve, smooth), Math.Min(before.Step.Speed, after.Step.Speed));
    }

    /// <returns>The turns, with the times at which they begin.</returns>
    private List<(double Begins, CornerTurn Turn)> TimeLines(List<Way> ways, double reach)
    {
        double[] entries = new double[ways.Count + 1];
        for (int i = ways.Count - 1; i > 0; i--)
        {
            entries[i] = Math.Min(CornerSpeed(ways[i - 1], ways[i], reach), ways[i].Reachable(entries[i + 1]));
        }

        List<(double Begins, CornerTurn Turn)> turns = [];
        foreach ((int i, Way way) in ways.Index())
        {
            if (way.Turn is { IsOnTheSpot: true } waited)
            {
                turns.Add((Seconds, waited));
                Seconds += waited.Sweep.Seconds;
            }
            else if (way.Turn is { } passing)
            {
                turns.Add((Math.Max(0, Seconds - (passing.Sweep.Seconds / 2)), passing));
            }

            entries[i + 1] = Math.Min(entries[i + 1], way.Reachable(entries[i]));
            var profile = SpeedProfile.Of(
                way.Length, way.Step.Speed, way.Step.Acceleration, entries[i], entries[i + 1]);
            _lines.Add(new Line(Seconds, way.From, way.Direction, profile));
            Seconds += profile.Seconds;
        }

        return turns;
    }

    private void TimeTurns(List<(double Begins, CornerTurn Turn)> turns)
    {
        TimedTurn last = default;
        foreach ((double begins, CornerTurn turn) in turns.OrderBy(timed => timed.Begins))
        {
            int swapped = turn.Swaps ? 1 - last.SwappedAfter : last.SwappedAfter;
            double allEnd = Math.Max(last.AllEnd, begins + turn.Sweep.Seconds);
            last = new TimedTurn(
                begins, turn, last.AngleAfter + turn.Angle, swapped, swapped - last.SwappedAfter, allEnd);
            _turns.Add(last);
        }

        Seconds = Math.Max(Seconds, last.AllEnd);
    }

    /// <summary>A point, m, with the cruise speed, m/s, and the acceleration, m/s^2, on the way to it.</summary>
    internal readonly record struct Step(Vec3 To, double Speed, double Acceleration);

    internal readonly record struct Line(double Begins, Vec3 From, Vec3 Direction, SpeedProfile Profile);

    /// <summary>A line before it is timed, with the turn at its start.</summary>
    private readonly record struct Way(Vec3 From, Vec3 Direction, double Length, Step Step, CornerTurn? Turn)
    {
        /// <summary>The highest speed at one end for a speed at the other, m/s.</summary>
        public double Reachable(double speed) => Math.Sqrt((speed * speed) + (2 * Step.Acceleration * Length));
    }

    /// <summary>A turn of the course.</summary>
    /// <param name="Begins">Its start, s.</param>
    /// <param name="Turn">The turn.</param>
    /// <param name="AngleAfter">The sum of its angle and all earlier ones, rad.</param>
    /// <param name="SwappedAfter">1 if the sides are swapped after it, else 0.</param>
    /// <param name="SwapChange">By how much it changes that.</param>
    /// <param name="AllEnd">When it and all earlier ones have ended, s.</param>
    private readonly record struct TimedTurn(
        double Begins, CornerTurn Turn, double AngleAfter, int SwappedAfter, int SwapChange, double AllEnd);
}
