using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Metrics;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Missions;

/// <summary>Plans a course on which a column follows its leader's track. The corners are rounded as for a lone drone,
/// and the column flies no faster than such a drone could at the place of any slot.</summary>
/// <remarks>The column stays straight for a whole leg if following the track would bring two slots too near to each
/// other, as seen from above. With the defaults, that happens in a turn by over 130°, and on a vertical line in
/// mid-course. It also stays straight if a slot would end where no drone can be, or if it has hundreds of drones, or
/// dozens on a course of thousands of waypoints, which would take too long to plan.</remarks>
internal sealed class ColumnPlanner(FlightPlan plan, CoursePlanner courses, Formation column)
{
    /// <summary>Slots keep at least this share of their spacing, which they do in corners of up to 150 degrees.
    /// </summary>
    private const double LeastShare = 0.25;

    /// <summary>A smaller change of slope does not count as a corner.</summary>
    private const double Level = 0.01;

    /// <summary>The limit on planning work, counted as track pieces times the number of slots squared.</summary>
    private const double MaxWork = 3e6;

    private const int SamplesInPiece = 4;

    private static readonly Formation Alone = new("leader", [Vec3.Zero]);

    private double Length => -column.Rear;

    /// <summary>The least distance between two slots on a course, as seen from above, m.</summary>
    /// <remarks>A piece ends when any slot reaches a corner, so a few samples of each suffice.</remarks>
    public static double LeastSpacing(Course course, Formation column) => course.Pieces
        .SelectMany(timed => Enumerable.Range(0, SamplesInPiece)
            .Select(sample => timed.Begins + (timed.Profile.Seconds * sample / SamplesInPiece)))
        .Append(course.Seconds).Select(course.At)
        .Min(frame => ProximityPairs.SmallestDistance(
            [.. column.Offsets.Select(offset => VectorMath.Horizontal(frame.ArmOf(offset)))]));

    /// <summary>
    /// The course through the given steps, continuing the previous leg if there is one. Null if it has no corner, or if
    /// the slots would come too close together or end where no drone can fly.
    /// </summary>
    public Course? Plan(Reference start, List<Course.Step> steps, FormationLeg? before)
    {
        List<CourseSegment> segments = CourseSegment.Through(start, steps, plan.Control.Tolerance);
        CourseSegment[] followed = [.. segments.SkipWhile(IsVertical).Reverse().SkipWhile(IsVertical).Reverse()];
        if (TrackOf(start, followed, before) is not { } track
            || (double)track.Knots.Count() * column.Count * column.Count > MaxWork)
        {
            return null;
        }

        Course leader = courses.RigidCourse(Alone, start, [.. StoppingAtEnds(segments, track)]);
        var course = new Course(start with { Track = track }, Timed(leader, track));
        double needed = Math.Max(LeastShare * column.SmallestSpacing(), plan.Ideal ? 0 : Margins.Separation(plan));
        bool endsFree = column.Offsets.All(offset => PreflightCheck.Obstruction(plan, course.End.Place(offset)) is null
            && plan.Airspace.Terrain.HeightOf(course.End.Place(offset)) > -Airspace.Touching);
        return endsFree && LeastSpacing(course, column) >= needed ? course : null;
    }

    private static bool IsVertical(CourseSegment segment) => Course.HeadingFor(segment.Direction) is null;

    /// <summary>
    /// The steps with a stop where the origin enters or leaves the track, since all slots change direction at once
    /// there.
    /// </summary>
    private static IEnumerable<Course.Step> StoppingAtEnds(List<CourseSegment> segments, LeaderTrack track)
    {
        foreach ((int i, CourseSegment segment) in segments.Index())
        {
            bool stops = segment.End == track.From || segment.End == track.To || i + 1 == segments.Count;
            yield return segment.Step with { Widest = stops ? CornerRounding.Stop : segments[i + 1].Widest };
        }
    }

    /// <summary>
    /// The speed and acceleration limits of a lone drone on a piece. A straight piece uses the leg's speed, since it
    /// may have been too short for the drone to reach that.
    /// </summary>
    private static SpeedPlanner.Limits LimitsOf(TimedPiece timed) => new(
        timed.Piece.Deviation.Shifts ? timed.Profile.Peak : timed.Piece.Segment.Step.Speed,
        timed.Profile.Acceleration, Slope: 1);

    private LeaderTrack? TrackOf(Reference start, CourseSegment[] followed, FormationLeg? before)
    {
        Vec3 entry = followed is [var first, ..] ? first.From : start.Origin;
        List<Vec3> tail = [.. TailOf(start, before).Reverse().Select(arm => entry + arm)];

        // Only the leader halts at a stop of the mission; the others pass it slowly.
        List<Course.Step> steps =
        [
            .. courses.StepsThrough(tail),
            .. followed.Select(segment => segment.Step.Widest == CornerRounding.Stop
                ? segment.Step with { Widest = CornerRounding.Tight }
                : segment.Step),
        ];
        Vec3 heading = Course.HeadingFor(tail[1] - tail[0]) ?? start.Heading;
        var rear = new Reference(tail[0], Vec3.Zero, heading, 0);
        if (CourseSegment.Through(rear, steps, plan.Control.Tolerance).TrueForAll(segment => segment.Angle == 0)
            && followed.Skip(1).All(segment => Math.Abs(segment.Kink.Z) < Level))
        {
            return null;
        }

        Course alone = courses.RigidCourse(Alone, rear, steps);
        bool isSmooth = alone.Pieces.All(timed => timed.Piece.SpotTurn is null);
        (double from, double to) = followed is [] ? (0, 0) : (followed[0].Start, followed[^1].End);
        return isSmooth ? new LeaderTrack(alone, entry, from, to) : null;
    }

    /// <summary>
    /// The offsets from the origin to the corners of the line on which the column lies at the start, m. After another
    /// column leg, that line is the end of the previous track.
    /// </summary>
    private IEnumerable<Vec3> TailOf(Reference start, FormationLeg? before)
    {
        Course? earlier = before is { Shape.IsColumn: true } ? before.Course : null;
        IReadOnlyList<Vec3> points =
            earlier?.End.Track?.Points ?? [(earlier?.Goal ?? start).Heading * -Length, Vec3.Zero];
        yield return Vec3.Zero;
        double metres = 0;
        for (int i = points.Count - 2; i >= 0 && metres < Length; i--)
        {
            metres += points[i].DistanceTo(points[i + 1]);
            yield return points[i] - points[^1];
        }
    }

    /// <summary>Splits the leader's pieces wherever a slot enters a piece of the track, and times them again.</summary>
    private List<TimedPiece> Timed(Course leader, LeaderTrack track)
    {
        double[] behind = [.. column.Offsets.Where(offset => offset.X < 0).Select(offset => -offset.X)];
        var knots = new Queue<double>(track.Knots.SelectMany(knot => behind.Select(metres => knot + metres))
            .Where(knot => knot > track.From && knot < track.To).Order());
        List<CoursePiece> pieces = [];
        List<SpeedPlanner.Limits> limits = [];
        foreach (TimedPiece timed in leader.Pieces)
        {
            if (timed.Piece.SpotTurn is not null)
            {
                pieces.Add(timed.Piece);
                limits.Add(LimitsOf(timed) with { Speed = 0 });
                continue;
            }

            foreach (CoursePiece part in Split(timed.Piece, knots))
            {
                double middle = part.Start + (part.Length / 2);
                double[] following = middle > track.From && middle < track.To ? behind : [];
                SpeedPlanner.Limits[] all =
                    [LimitsOf(timed), .. following.Select(metres => LimitsOf(track.PieceAt(middle - metres)))];
                pieces.Add(part);
                limits.Add(new(all.Min(slot => slot.Speed), all.Min(slot => slot.Acceleration), Slope: 1));
            }
        }

        return SpeedPlanner.Time(pieces, [.. limits]);
    }

    /// <summary>
    /// Splits a piece at the knots (distances along the course, m) that lie on it, and dequeues them.
    /// </summary>
    private static IEnumerable<CoursePiece> Split(CoursePiece piece, Queue<double> knots)
    {
        double from = piece.Start;
        double end = piece.Start + piece.Length;
        while (knots.TryPeek(out double knot) && knot < end - Course.Shortest)
        {
            if (knots.Dequeue() > from + Course.Shortest)
            {
                yield return piece.Between(from, knot);
                from = knot;
            }
        }

        yield return piece.Between(from, end);
    }
}
