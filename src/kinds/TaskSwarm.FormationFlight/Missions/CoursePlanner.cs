using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Missions;

/// <summary>Plans a formation's course from waypoint to waypoint, with its speeds and accelerations.</summary>
/// <remarks>The frame takes the ways of <see cref="LegWays"/>. Drones dodge what is still in their way, so that a fork
/// can add a hazard without moving the frame. It takes such a detour itself only if they might miss a waypoint.
/// </remarks>
internal sealed class CoursePlanner(FlightPlan plan, LegSection leg, int slots, IReadOnlyList<Vec3> ground)
{
    /// <summary>
    /// How long before a hazard a drone leaves the line, and the time that it loses at each corner of the detour, s.
    /// </summary>
    private const double DodgeSeconds = 3;

    /// <summary>The share of a drone's braking that its slot may take in a turn.</summary>
    private const double TurnShare = 0.6;

    /// <summary>The share of the thrust left after drag that the course may use.</summary>
    private const double SpareShare = 0.7;

    /// <summary>
    /// The widest rounding of corners. A leg with a swath gets tight ones, since wide ones would leave ground unseen.
    /// </summary>
    private CornerRounding Widest => leg.Swath is null ? CornerRounding.Wide : CornerRounding.Tight;

    private bool Avoids => !plan.Ideal && (plan.Control.Separation > 0 || plan.Airspace.Fence is not null);

    /// <summary>
    /// Plans the leg from a frame at rest. <paramref name="before"/> is the leg that ended in that frame, if any.
    /// </summary>
    public FormationLeg Plan(FormationCache shape, LegWays ways, Reference start, FormationLeg? before)
    {
        List<Course.Step> frame = [];
        List<Course.Step> flown = [];
        List<Detour> detours = [];
        HashSet<int> stops = [.. leg.Stops];
        for (int i = 0; i < leg.Waypoints.Count; i++)
        {
            Vec3 from = i == 0 ? start.Origin : leg.Waypoints[i - 1];
            Vec3 to = leg.Waypoints[i];
            if (AfterTakeOff(from, to) is Vec3 above)
            {
                Course.Step[] climb =
                    [.. Steps(from, [above], Math.Min(Lander.ClimbSpeed, leg.SpeedTo(i)), CornerRounding.Tight)];
                frame.AddRange(climb);
                flown.AddRange(climb);
                from = above;
            }

            // To find the way round an obstacle is the job of a user's own law.
            (List<Vec3> corners, Detour? planned) = ways.To(i, from, to, Avoids && plan.Control.Law != LawFamily.Own);
            detours.AddRange(planned is null ? [] : [planned]);
            foreach (Vec3 corner in corners)
            {
                List<Vec3>? way = Avoids ? Dodge(from, corner, leg.SpeedTo(i)) : [corner];
                bool isLate = i + 1 < leg.Waypoints.Count && MayBeLate(way, leg.SpeedTo(i));

                // A drone that is still behind after a detour would cut a wide corner by more than the frame does.
                CornerRounding passing = way is [_] ? Widest : CornerRounding.Tight;
                CornerRounding atEnd = corner == to && stops.Contains(i + 1) ? CornerRounding.Stop : passing;
                frame.AddRange(Steps(from, isLate ? way! : [corner], leg.SpeedTo(i), atEnd));
                flown.AddRange(Steps(from, way ?? [corner], leg.SpeedTo(i), atEnd));
                if (way is not [_])
                {
                    detours.Add(new Detour(i, from, corner, PathPlanner.Length(from, way)));
                }

                from = corner;
            }
        }

        start = detours is [{ Past: not null }, ..] ? FacingDetour(start, frame) : start;
        Course course = CourseOf(shape, start, frame, before);
        Course detoured = flown.SequenceEqual(frame) ? course : CourseOf(shape, start, flown, before);
        return new FormationLeg(shape, leg, course, slots, EnergyBudget.ForCourse(plan, detoured), detoured, detours)
        {
            Steps = frame,
        };
    }

    /// <summary>The course of a formation that keeps its shape at the corners.</summary>
    public Course RigidCourse(Formation shape, Reference start, List<Course.Step> steps)
    {
        double turnsFrom = leg.Heading is null ? plan.Control.Tolerance : double.PositiveInfinity;
        List<CourseSegment> segments = CourseSegment.Through(start, steps, turnsFrom);
        var clearance = new CornerClearanceCheck(plan, shape, ground);
        return new CornerPlanner(plan, TurnsOf(shape), clearance, start, segments).Plan();
    }

    /// <summary>The steps from the first point through the others, at the leg's initial speed.</summary>
    public IEnumerable<Course.Step> StepsThrough(List<Vec3> points) =>
        Steps(points[0], points[1..], leg.Waypoints.Count > 0 ? leg.SpeedTo(0) : leg.Fastest.Value, Widest);

    /// <summary>
    /// An acceleration at which drones with this braking hold their slots under any law and beside any hazard, m/s^2.
    /// </summary>
    private static double Gentle(double braking) => Math.Min(1, 0.4 * braking);

    /// <summary>
    /// The highest acceleration of a course, m/s^2. A single drone keeps a fifth of its braking for corrections; a
    /// formation keeps more, for turns and separation.
    /// </summary>
    private double Brisk(double braking) =>
        plan.Control.Law == LawFamily.VirtualStructure ? (slots == 1 ? 0.8 : 0.4) * braking : Gentle(braking);

    /// <summary>Whether a drone that dodges on a way might not be back in its slot at the end. This assumes four times
    /// the shortest detour: a drone chases its slot, so it may enter a dead end or pass on the far side.</summary>
    private bool MayBeLate(List<Vec3>? way, double speed) => way is [var turn, .., var to]
        && (((4 * PathPlanner.Length(turn, way)) - (3 * turn.DistanceTo(to)))
                / EnergyBudget.SpeedAlong(plan, (to - turn).Normalized(), plan.CruiseSpeed))
            + (DodgeSeconds * (way.Count - 2)) > turn.DistanceTo(to) / speed;

    /// <summary>Turns a frame that faces its first waypoint towards the first line that it really flies.</summary>
    private Reference FacingDetour(Reference start, List<Course.Step> steps)
    {
        Vec3 First(IEnumerable<Vec3> points) => Course.HeadingsAlong(start.Origin, points, plan.Control.Tolerance)
            .FirstOrDefault(heading => heading is not null) ?? start.Heading;
        return leg.Heading is null && First(leg.Waypoints).DistanceTo(start.Heading) < Course.Shortest
            ? start with { Heading = First(steps.Select(step => step.To)) }
            : start;
    }

    /// <summary>
    /// The top of the vertical take-off that precedes a line which would climb from the ground at a slant; else null.
    /// </summary>
    private Vec3? AfterTakeOff(Vec3 from, Vec3 to)
    {
        double grounded = 0.5 * plan.Scale;
        bool climbs = plan.Airspace.Terrain.HeightOf(from) < grounded && to.Z - from.Z >= grounded;
        if (plan.Ideal || !climbs || Course.HeadingFor(to - from) is null)
        {
            return null;
        }

        Vec3 above = from + (VectorMath.Up * Math.Min(to.Z - from.Z, TakeOff.Height * plan.Scale));
        return plan.Airspace.IsClear(from, above) ? above : null;
    }

    private Course CourseOf(FormationCache shape, Reference start, List<Course.Step> steps, FormationLeg? before)
    {
        Formation formation = shape.With(slots);

        // A survey keeps to the straight lines, on which its coverage is measured.
        if (shape.IsColumn && slots > 1 && leg is { Heading: null, Swath: null }
            && new ColumnPlanner(plan, this, formation).Plan(start, steps, before) is { } following)
        {
            return following;
        }

        return RigidCourse(formation, start, steps);
    }

    private TurnPlanner TurnsOf(Formation shape)
    {
        Vec3 upwind = VectorMath.DirectionOr(-VectorMath.Horizontal(plan.Wind.Mean), new Vec3(1, 0, 0));
        double fastest = EnergyBudget.SpeedAlong(plan, upwind, leg.Fastest.Value);
        return new TurnPlanner(shape, fastest, Gentle(plan.Model.Braking), Margins.SafeSpacing(plan));
    }

    /// <summary>The way of a drone that follows the line until a hazard is near; null if there is none.</summary>
    private List<Vec3>? Dodge(Vec3 from, Vec3 to, double speed)
    {
        if (plan.Airspace.IsClear(from, to))
        {
            return [to];
        }

        Vec3 clear = from;
        Vec3 blocked = to;
        while (clear.DistanceTo(blocked) > 1)
        {
            Vec3 middle = (clear + blocked) * 0.5;
            (clear, blocked) = plan.Airspace.IsClear(from, middle) ? (middle, blocked) : (clear, middle);
        }

        Vec3 turn = clear + (from - clear).ClampLength(DodgeSeconds * speed);
        return PathPlanner.Find(plan.Airspace, turn, to) is { } round ? [turn, .. round] : null;
    }

    private IEnumerable<Course.Step> Steps(Vec3 from, List<Vec3> way, double wanted, CornerRounding atEnd)
    {
        DroneModel model = plan.Model;
        foreach (Vec3 to in way)
        {
            Vec3 direction = (to - from).Normalized();
            double speed = EnergyBudget.SpeedAlong(plan, direction, wanted);
            double airspeed = Math.Max(plan.Wind.Mean.Length, (direction * speed).DistanceTo(plan.Wind.Mean));
            double spare = model.LevelAcceleration * (1 - StableMath.Pow(airspeed / model.TopAirspeed, 2));
            double braking = model.BrakingIn(Math.Abs(direction.Z));
            double gentle = Gentle(braking);
            double acceleration = Math.Clamp(SpareShare * spare, gentle, Brisk(braking));

            // With less acceleration in a curve than on a line, a sharp corner would be slower than a stop.
            double inTurns = Math.Max(
                acceleration / SpeedPlanner.CurveShare,
                Math.Min(SpareShare * spare, Math.Min(2 * acceleration, TurnShare * braking)));
            var step = new Course.Step(to, speed, acceleration, inTurns) { Widest = Widest };

            // The guard brakes for a hazard behind the waypoint earlier than the frame would, by up to this distance.
            double critical = Math.Min(speed, acceleration * plan.BrakingSeconds);
            Vec3 beyond = to + (direction * (critical * (plan.BrakingSeconds - (critical / (2 * acceleration)))));
            if (!plan.Airspace.IsFree(beyond) || !plan.Airspace.IsClear(to, beyond))
            {
                yield return step with { To = to + (from - to).ClampLength(speed * speed / (2 * gentle)) };
                step = step with { Acceleration = gentle };
            }

            yield return to == way[^1] ? step with { Widest = atEnd } : step;
            from = to;
        }
    }
}

/// <summary>
/// A blocked straight line to a waypoint. <paramref name="Metres"/> is the length of the path round the hazard;
/// infinite if there is none.
/// </summary>
internal sealed record Detour(int Waypoint, Vec3 From, Vec3 To, double Metres)
{
    /// <summary>The hazards that the whole formation flies round; null if each drone finds its own way.</summary>
    public IReadOnlyList<string>? Past { get; init; }
}
