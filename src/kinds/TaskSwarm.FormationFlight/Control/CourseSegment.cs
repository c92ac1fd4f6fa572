using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Control;

/// <summary>A straight line of a course before it is rounded and timed, with the corner at its start.</summary>
internal sealed class CourseSegment
{
    /// <summary>Smaller turns are rounding errors, rad.</summary>
    private const double Straight = 1e-6;

    private CourseSegment(Reference start, CourseSegment? before, Course.Step step, Vec3? heading)
    {
        Step = step;
        From = before?.Step.To ?? start.Origin;
        Start = before?.End ?? 0;
        Length = step.To.DistanceTo(From);
        Direction = (step.To - From).Normalized();
        Kink = before?.Direction.DistanceTo(Direction) >= Straight ? Direction - before.Direction : Vec3.Zero;
        Heading = before?.Heading ?? start.Heading;
        if (heading is Vec3 ahead)
        {
            Vec3 seen = VectorMath.TurnBack(ahead, Heading);
            double angle = StableMath.Atan2(seen.Y + 0.0, seen.X);
            Angle = Math.Abs(angle) < Straight ? 0 : angle;
            Heading = ahead;
        }
    }

    public Course.Step Step { get; }

    public Vec3 From { get; }

    public Vec3 Direction { get; }

    public double Length { get; }

    /// <summary>The length of all earlier segments, m.</summary>
    public double Start { get; }

    public double End => Start + Length;

    /// <summary>The direction in which the formation faces on this segment.</summary>
    public Vec3 Heading { get; }

    /// <summary>The change of <see cref="Direction"/> at its corner.</summary>
    public Vec3 Kink { get; }

    /// <summary>The change of <see cref="Heading"/> at its corner, rad, positive to the left.</summary>
    public double Angle { get; }

    /// <summary>The widest rounding that the mission allows at its corner.</summary>
    public CornerRounding Widest { get; private init; }

    /// <summary>The segments through the given waypoints. The formation turns only for lines that are longer than
    /// <paramref name="turnsFrom"/> metres.</summary>
    public static List<CourseSegment> Through(Reference start, IReadOnlyList<Course.Step> steps, double turnsFrom)
    {
        IEnumerable<Vec3?> headings = Course.HeadingsAlong(start.Origin, steps.Select(step => step.To), turnsFrom);
        List<CourseSegment> segments = [];
        CourseSegment? last = null;
        CornerRounding widest = CornerRounding.Tight;
        foreach ((Course.Step step, Vec3? heading) in steps.Zip(headings))
        {
            if (step.To.DistanceTo(last?.Step.To ?? start.Origin) < Course.Shortest)
            {
                widest = step.Widest < widest ? step.Widest : widest;
                continue;
            }

            last = new CourseSegment(start, last, step, heading) { Widest = widest };
            segments.Add(last);
            widest = step.Widest;
        }

        return segments;
    }
}
