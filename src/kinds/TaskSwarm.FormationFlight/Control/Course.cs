using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Control;

/// <summary>
/// The motion of the formation's frame on a leg, as a function of the time since its departure. The origin follows the
/// straight lines between the waypoints, and the formation faces along them. It either rounds a corner and turns in
/// flight, or stops there and turns on the spot. A column may instead bend along a <see cref="LeaderTrack"/>.
/// </summary>
/// <remarks>The course is computed once, so it does not depend on the control period, and a drone that knows the
/// departure time knows the frame exactly.</remarks>
[Immutable]
internal sealed class Course
{
    /// <summary>Shorter lines are rounding errors, m.</summary>
    public const double Shortest = 1e-3;

    /// <summary>A unit vector whose horizontal part is shorter than this counts as vertical, and gives no heading.
    /// </summary>
    private const double Steep = 0.1;

    private readonly Reference _start;
    private readonly List<TimedPiece> _pieces;

    /// <summary>Makes the course of a frame that is at rest at its start.</summary>
    public Course(Reference start, List<TimedPiece> pieces)
    {
        _start = start;
        _pieces = pieces;
        Seconds = pieces is [.., var last] ? last.Ends : 0;
        Lines =
        [
            .. pieces.Where(timed => timed.Piece.SpotTurn is null).GroupBy(timed => timed.Piece.Segment)
                .Select(same => LineOf(same.Key, [.. same])),
        ];
        End = AtRest(At(Seconds));
        Vec3 heading = pieces.Count > 0 ? pieces[^1].Piece.Segment.Heading : start.Heading;
        Goal = new Reference(End.Origin, Vec3.Zero, heading, 0);
    }

    /// <summary>Time from the departure until the frame is at rest, s.</summary>
    public double Seconds { get; }

    /// <summary>The frame at rest after the leg.</summary>
    public Reference End { get; }

    /// <summary>The frame at rest from which the next leg starts. Unlike <see cref="End"/>, it faces along the last
    /// line even if the formation has swapped sides.</summary>
    public Reference Goal { get; }

    /// <summary>How the formation swaps sides; a swap that moves no slot if it never does.</summary>
    public FormationReversal Swap => End.Swap;

    /// <summary>The lines from waypoint to waypoint. Each begins and ends when the frame passes its waypoints. Next to
    /// a rounded corner, a line's speed profile has the true duration and peak, but only approximates the ramps.
    /// </summary>
    public IReadOnlyList<Line> Lines { get; }

    public bool EndsAtRest => Next is null;

    /// <summary>The course into which this one goes on without a stop; null if it ends at rest.</summary>
    private Course? Next { get; init; }

    /// <summary>The exact motion, in order.</summary>
    public IReadOnlyList<TimedPiece> Pieces => _pieces;

    /// <summary>The heading of a formation that flies in a direction; null if that is nearly vertical.</summary>
    public static Vec3? HeadingFor(Vec3 way) =>
        VectorMath.Horizontal(way) is var level && level.Length >= Math.Max(Shortest, Steep * way.Length)
            ? level.Normalized()
            : null;

    /// <summary>The heading for each line through the points; null where the formation keeps its heading. Lines that
    /// are horizontally shorter than <paramref name="tolerance"/> (m) give a heading only once they add up to that
    /// length.</summary>
    public static IEnumerable<Vec3?> HeadingsAlong(Vec3 start, IEnumerable<Vec3> points, double tolerance)
    {
        Vec3 from = start;
        Vec3 pending = Vec3.Zero;
        foreach (Vec3 to in points)
        {
            Vec3 level = HeadingFor(to - from) is null ? Vec3.Zero : VectorMath.Horizontal(to - from);
            pending = level.Length > tolerance ? level : pending + level;
            from = to;
            if (pending.Length > tolerance)
            {
                yield return pending.Normalized();
                pending = Vec3.Zero;
            }
            else
            {
                yield return null;
            }
        }
    }

    /// <summary>The frame some seconds after the departure; at its start for a negative time.</summary>
    public Reference At(double seconds)
    {
        if (seconds <= 0 || _pieces.Count == 0)
        {
            return _start;
        }

        if (Next is not null && seconds >= Seconds)
        {
            return Next.At(Math.Max(double.Epsilon, seconds - Seconds));
        }

        TimedPiece timed = _pieces[Sorted.LastUpTo(_pieces, seconds, static piece => piece.Begins)];
        (double distance, double speed) = timed.Profile.At(seconds - timed.Begins);
        Reference frame = timed.Piece.At(distance, speed);
        return _start.Track is { } track
            ? frame with { Track = track, Flown = timed.Piece.Start + distance, Pace = speed }
            : frame;
    }

    /// <summary>Cuts the course at waypoints into parts of the given lengths, m. Each goes on into the next, so a drone
    /// that has not heard of the next leg still knows the frame.</summary>
    public Course[] Split(double[] lengths)
    {
        var parts = new Course[lengths.Length];
        int end = _pieces.Count;
        for (int i = parts.Length - 1; i >= 0; i--)
        {
            double from = lengths.Take(i).Sum() - (Shortest / 2);
            int first = _pieces.FindIndex(timed => timed.Piece.Segment.Start > from);
            double begins = _pieces[first].Begins;
            List<TimedPiece> own =
                _pieces[first..end].ConvertAll(timed => timed with { Begins = timed.Begins - begins });
            parts[i] = new Course(AtRest(At(begins)), own) { Next = parts.ElementAtOrDefault(i + 1) };
            end = first;
        }

        return parts;
    }

    private static Reference AtRest(Reference frame) =>
        frame with { Velocity = Vec3.Zero, TurnRate = 0, SwapRate = 0, Pace = 0 };

    private static Line LineOf(CourseSegment segment, TimedPiece[] pieces) => new(
        pieces[0].Begins, segment.From, segment.Direction,
        SpeedProfile.Joining([.. pieces.Select(piece => piece.Profile)]));

    /// <summary>A waypoint, with the limits of speed and acceleration on the way to it.</summary>
    /// <param name="To">The point, m.</param>
    /// <param name="Speed">Cruise speed of the origin, m/s.</param>
    /// <param name="Acceleration">Acceleration of the origin along its path, m/s^2.</param>
    /// <param name="TurnAcceleration">Largest total acceleration of any slot at a rounded corner, m/s^2.</param>
    internal readonly record struct Step(Vec3 To, double Speed, double Acceleration, double TurnAcceleration)
    {
        /// <summary>The widest rounding that the mission allows at the point.</summary>
        public CornerRounding Widest { get; init; } = CornerRounding.Wide;
    }

    internal readonly record struct Line(double Begins, Vec3 From, Vec3 Direction, SpeedProfile Profile)
    {
        public double Ends => Begins + Profile.Seconds;
    }
}
